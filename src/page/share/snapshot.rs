//! Exports the stage as a standalone image by inlining its computed styles.

use crate::platform::{browser, files};
use base64ct::{Base64, Encoding};
use bivalent_wire::{Content, File};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{
    CanvasRenderingContext2d, Document, Element, HtmlCanvasElement, HtmlImageElement, Window,
    XmlSerializer,
};

const SVG: &str = "http://www.w3.org/2000/svg";

/// The CSS properties to inline.
const STYLES: [&str; 13] = [
    "fill",
    "stroke",
    "stroke-width",
    "stroke-dasharray",
    "stroke-linecap",
    "stroke-linejoin",
    "paint-order",
    "opacity",
    "font-family",
    "font-size",
    "font-weight",
    "text-anchor",
    "letter-spacing",
];

/// The attributes that only the live page needs.
const OF_THE_PAGE: [&str; 11] = [
    "class",
    "role",
    "tabindex",
    "aria-label",
    "aria-haspopup",
    "aria-hidden",
    "data-process",
    "data-message",
    "data-link",
    "data-timer",
    "data-roving",
];

/// The number of PNG pixels per CSS pixel.
const FINE: u32 = 2;

/// Returns the stage as a PNG or SVG file, or `None` if there is no stage.
pub async fn file(name: &str, in_pixels: bool) -> Option<File> {
    let svg = copy()?;
    let (end, media, content) = match in_pixels {
        true => ("png", "image/png", Content::Bytes(pixels(&svg).await?)),
        false => ("svg", "image/svg+xml", Content::Text(svg)),
    };
    Some(File { name: format!("{name}.{end}"), media: media.to_owned(), content, remark: None })
}

/// Returns the stage as standalone SVG text.
fn copy() -> Option<String> {
    let (window, document) = (browser::window()?, browser::document()?);
    let stage = document.query_selector(".stage-drawing").ok()??;
    let copy = dressed(&window, &stage)?;
    let size = stage.get_bounding_client_rect();
    let set = |name, value: &str| copy.set_attribute(name, value).ok();
    set("xmlns", SVG)?;
    set("width", &size.width().to_string())?;
    set("height", &size.height().to_string())?;
    let ground = document.create_element_ns(Some(SVG), "rect").ok()?;
    let ground_colour = background(&window, &document)?;
    let look = [("fill", ground_colour.as_str()), ("width", "100%"), ("height", "100%")];
    look.iter().try_for_each(|(name, value)| ground.set_attribute(name, value).ok())?;
    copy.prepend_with_node_1(&ground).ok()?;
    if let Some(crowd) = document.query_selector(".crowd-of").ok()? {
        let crowd = dressed(&window, &crowd)?;
        ground.after_with_node_1(&crowd).ok()?;
    }
    XmlSerializer::new().ok()?.serialize_to_string(&copy).ok()
}

/// Returns a deep copy of `element` with the styles of its descendants inlined.
fn dressed(window: &Window, element: &Element) -> Option<Element> {
    let copy: Element = element.clone_node_with_deep(true).ok()?.dyn_into().ok()?;
    let seen = element.query_selector_all("*").ok()?;
    let copies = copy.query_selector_all("*").ok()?;
    for place in 0..seen.length() {
        let [one, its_copy] = [&seen, &copies].map(|all| all.item(place)?.dyn_into().ok());
        dress(window, &one?, &its_copy?)?;
    }
    OF_THE_PAGE.iter().try_for_each(|name| copy.remove_attribute(name).ok())?;
    Some(copy)
}

/// Writes the computed style of `original` into `copy`, or removes `copy` if the original is
/// hidden.
fn dress(window: &Window, seen: &Element, copy: &Element) -> Option<()> {
    let style = window.get_computed_style(seen).ok()??;
    let value = |name| style.get_property_value(name).unwrap_or_default();
    if value("visibility") == "hidden" {
        copy.remove();
        return Some(());
    }
    // Use attributes, because the content security policy forbids inline styles.
    STYLES.iter().try_for_each(|name| copy.set_attribute(name, &value(name)).ok())?;
    OF_THE_PAGE.iter().try_for_each(|name| copy.remove_attribute(name).ok())
}

fn background(window: &Window, document: &Document) -> Option<String> {
    let style = window.get_computed_style(&*document.body()?).ok()??;
    style.get_property_value("background-color").ok()
}

/// Rasterizes SVG text to a PNG.
async fn pixels(svg: &str) -> Option<Vec<u8>> {
    let image = HtmlImageElement::new().ok()?;
    image.set_src(&files::drawing(svg));
    JsFuture::from(image.decode()).await.ok()?;
    let canvas = browser::document()?.create_element("canvas").ok()?;
    let canvas: HtmlCanvasElement = canvas.dyn_into().ok()?;
    let (width, height) = (image.natural_width() * FINE, image.natural_height() * FINE);
    canvas.set_width(width);
    canvas.set_height(height);
    let to: CanvasRenderingContext2d = canvas.get_context("2d").ok()??.dyn_into().ok()?;
    let (width, height) = (f64::from(width), f64::from(height));
    to.draw_image_with_html_image_element_and_dw_and_dh(&image, 0.0, 0.0, width, height).ok()?;
    Base64::decode_vec(canvas.to_data_url().ok()?.split_once(',')?.1).ok()
}
