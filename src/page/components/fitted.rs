//! Scales a picture as a whole into its box on the simple screen.

use crate::context::use_page_context;
use crate::platform::viewport::use_element_size;
use crate::platform::{browser, media};
use crate::state::PageState;
use bivalent_draw::{Look, MIN_FONT_SIZE, Size, Surface, SvgElement};
use bivalent_wire::compact::parse_decimal;
use bivalent_wire::presentation::ViewKind;
use web_sys::HtmlElement;
use yew::prelude::*;

/// The font size of the small labels in pictures.
const LABEL_SIZE: f64 = 11.0;

/// The box for which a presentation lays out each picture. Two of them magnified to a screen of
/// 1280 × 720 have labels of at least 16 px.
const SLIDE_BOX: Size = Size::new(384.0, 342.0);

/// Returns the smallest scale of a picture: `usual`, or on a phone one that keeps its labels legible.
pub fn min_zoom(usual: f64) -> f64 {
    if media::is_narrow_layout() { MIN_FONT_SIZE / LABEL_SIZE } else { usual }
}

/// Returns the scale at which the smallest text of a drawing is just legible.
pub fn legible_zoom(element: &SvgElement) -> f64 {
    let size = element.attributes.iter().find(|(name, _)| *name == "font-size");
    let size = size.and_then(|(_, size)| parse_decimal(size)).unwrap_or(LABEL_SIZE);
    element.children.iter().map(legible_zoom).fold(MIN_FONT_SIZE / size, f64::max)
}

/// Returns the factor by which a presentation magnifies a picture in `room`, even if the picture
/// then shows less. It is 1 on other screens.
pub fn slide_zoom(state: &PageState, room: Size) -> f64 {
    if state.layout.is_presenting() { SLIDE_BOX.zoom_into(room).max(1.0) } else { 1.0 }
}

/// Returns the largest factor by which the simple screen magnifies a picture in `room`.
pub fn max_zoom(state: &PageState, room: Size) -> f64 {
    1.5 * slide_zoom(state, room)
}

/// True if pictures have their controls and explanations: in the workbench, and in lessons and
/// exercises, whose tasks need them.
pub fn shows_details(state: &PageState) -> bool {
    !state.shows_card() || state.has_lesson_layout()
}

/// Describes the current screen for `draw`. Of its `pictures`, those that are not `shown` have tabs.
pub fn look(state: &PageState, pictures: &[ViewKind], shown: &[ViewKind]) -> Look {
    let card = if state.has_lesson_layout() { Surface::Lesson } else { Surface::Card };
    let surface = if state.shows_card() { card } else { Surface::Workbench };
    Look { has_second_picture: pictures.len() > 1, ..Look::new(surface, shown) }
}

#[derive(PartialEq, Properties)]
pub struct FittedProps {
    pub children: Html,
    /// The smallest scale on a large screen. Content that needs less scrolls.
    #[prop_or_default]
    pub min_zoom: f64,
}

/// Centres and scales HTML content on the simple screen. The workbench shows it unchanged.
#[component]
pub fn Fitted(props: &FittedProps) -> Html {
    let state = use_page_context().session.state();
    let (room, content) = (use_node_ref(), use_node_ref());
    let (room_size, content_size) = (use_element_size(&room), use_element_size(&content));
    let fitting = content_size.zoom_into(room_size).min(max_zoom(&state, room_size));
    let zoom = fitting.max(min_zoom(props.min_zoom));
    let scrolls = fitting < zoom;
    use_effect_with((content.clone(), zoom, content_size), |(content, zoom, size)| {
        if let Some(content) = content.cast::<HtmlElement>().filter(|_| size.height > 0.0) {
            browser::set_style(&content, "--zoom", &format!("{zoom:.3}"));
        }
    });
    if !state.shows_card() {
        return props.children.clone();
    }
    html! {
        <div class={classes!("fitted", scrolls.then_some("scrolls"))} ref={room}>
            <div class="fitted-content" ref={content}>{ props.children.clone() }</div>
        </div>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn smallest_text_limits_how_far_a_drawing_shrinks() {
        let text = |size| SvgElement::new("text", "").with_attribute("font-size", size);
        let drawing = |size| SvgElement::new("g", "").with_children([text(12), text(size)]);
        assert!(legible_zoom(&drawing(12)) < 1.0);
        assert!(legible_zoom(&drawing(10)) >= 1.0);
    }
}
