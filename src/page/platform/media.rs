//! Media queries, and the size and resolution of the screen.

use super::browser::{document, root_element, window};
use web_sys::MediaQueryList;

/// The media query of the narrow (phone) layout. It must match the style sheet.
pub const NARROW_LAYOUT_MEDIA_QUERY: &str = "(max-width: 56.1875em)";

/// The media query for a dark colour scheme.
pub const DARK_THEME_MEDIA_QUERY: &str = "(prefers-color-scheme: dark)";

/// Returns true if a media query currently matches.
pub fn matches_media(query: &str) -> bool {
    media_query_list(query).is_some_and(|list| list.matches())
}

pub fn media_query_list(query: &str) -> Option<MediaQueryList> {
    window()?.match_media(query).ok()?
}

/// Returns true if the narrow (phone) layout applies.
pub fn is_narrow_layout() -> bool {
    matches_media(NARROW_LAYOUT_MEDIA_QUERY)
}

/// Returns true if the user prefers reduced motion. The query is cached because this is called on
/// every frame.
pub fn prefers_reduced_motion() -> bool {
    thread_local! {
        static REDUCED: Option<MediaQueryList> = media_query_list("(prefers-reduced-motion: reduce)");
    }
    REDUCED.with(|list| list.as_ref().is_some_and(MediaQueryList::matches))
}

/// Returns true if the primary pointer is coarse, as on a touch screen.
pub fn has_coarse_pointer() -> bool {
    matches_media("(pointer: coarse)")
}

/// Returns the number of device pixels per CSS pixel.
pub fn pixel_ratio() -> f64 {
    window().map_or(1.0, |window| window.device_pixel_ratio())
}

/// Returns the height of the viewport in CSS pixels.
pub fn viewport_height() -> f64 {
    root_element().map_or(0.0, |root| f64::from(root.client_height()))
}

/// Returns the root font size as a multiple of the default 16 px.
pub fn font_scale() -> f64 {
    let style = root_element().and_then(|root| window()?.get_computed_style(&root).ok()?);
    let size = style.and_then(|style| style.get_property_value("font-size").ok());
    let pixels =
        size.and_then(|size| bivalent_wire::compact::parse_decimal(size.trim_end_matches("px")));
    pixels.map_or(1.0, |pixels| pixels / 16.0)
}

/// Enters or leaves full screen.
pub fn set_fullscreen(is_on: bool) {
    let Some(document) = document() else { return };
    if is_on {
        // If the browser refuses, the page still fills its window.
        let _ = document.document_element().map(|root| root.request_fullscreen());
    } else if is_fullscreen() {
        document.exit_fullscreen();
    }
}

pub fn is_fullscreen() -> bool {
    document().is_some_and(|document| document.fullscreen_element().is_some())
}
