//! Exports the network view as a standalone image by inlining its computed styles.

use crate::platform::{browser, files};
use base64ct::{Base64, Encoding};
use bivalent_wire::{ExportedFile, FileContent};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{
    CanvasRenderingContext2d, Document, Element, HtmlCanvasElement, HtmlImageElement, Window,
    XmlSerializer,
};

const SVG_NAMESPACE: &str = "http://www.w3.org/2000/svg";

/// The CSS properties that are copied into the exported SVG.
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

/// The attributes that are removed from the exported SVG, since only the live page needs them.
const PAGE_ONLY_ATTRIBUTES: [&str; 11] = [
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
const PNG_SCALE: u32 = 2;

/// Returns the network view as a PNG or SVG file, or `None` if it is not on the page.
pub async fn export_network_image(name: &str, as_png: bool) -> Option<ExportedFile> {
    let svg = stage_svg()?;
    let (end, media, content) = match as_png {
        true => ("png", "image/png", FileContent::Bytes(rasterize(&svg).await?)),
        false => ("svg", "image/svg+xml", FileContent::Text(svg)),
    };
    Some(ExportedFile {
        name: format!("{name}.{end}"),
        media: media.to_owned(),
        content,
        remark: None,
    })
}

/// Returns the network view as standalone SVG text.
fn stage_svg() -> Option<String> {
    let window = browser::window()?;
    let document = browser::document()?;
    let stage = document.query_selector(".stage-drawing").ok()??;
    let copy = styled_copy(&window, &stage)?;
    let size = stage.get_bounding_client_rect();
    let set = |name, value: &str| copy.set_attribute(name, value).ok();
    set("xmlns", SVG_NAMESPACE)?;
    set("width", &size.width().to_string())?;
    set("height", &size.height().to_string())?;
    let backdrop = document.create_element_ns(Some(SVG_NAMESPACE), "rect").ok()?;
    let ground_colour = background(&window, &document)?;
    let look = [("fill", ground_colour.as_str()), ("width", "100%"), ("height", "100%")];
    look.iter().try_for_each(|(name, value)| backdrop.set_attribute(name, value).ok())?;
    copy.prepend_with_node_1(&backdrop).ok()?;
    if let Some(crowd) = document.query_selector(".crowd-of").ok()? {
        let crowd = styled_copy(&window, &crowd)?;
        backdrop.after_with_node_1(&crowd).ok()?;
    }
    XmlSerializer::new().ok()?.serialize_to_string(&copy).ok()
}

/// Returns a deep copy of `element` with the styles of its descendants inlined.
fn styled_copy(window: &Window, element: &Element) -> Option<Element> {
    let copy: Element = element.clone_node_with_deep(true).ok()?.dyn_into().ok()?;
    let seen = element.query_selector_all("*").ok()?;
    let copies = copy.query_selector_all("*").ok()?;
    for index in 0..seen.length() {
        let [one, its_copy] = [&seen, &copies].map(|all| all.item(index)?.dyn_into().ok());
        inline_style(window, &one?, &its_copy?)?;
    }
    PAGE_ONLY_ATTRIBUTES.iter().try_for_each(|name| copy.remove_attribute(name).ok())?;
    Some(copy)
}

/// Writes the computed style of `original` into `copy`, or removes `copy` if the original is
/// hidden.
fn inline_style(window: &Window, original: &Element, copy: &Element) -> Option<()> {
    let style = window.get_computed_style(original).ok()??;
    let value = |name| style.get_property_value(name).unwrap_or_default();
    if value("visibility") == "hidden" {
        copy.remove();
        return Some(());
    }
    // Use attributes, because the content security policy forbids inline styles.
    STYLES.iter().try_for_each(|name| copy.set_attribute(name, &value(name)).ok())?;
    PAGE_ONLY_ATTRIBUTES.iter().try_for_each(|name| copy.remove_attribute(name).ok())
}

fn background(window: &Window, document: &Document) -> Option<String> {
    let style = window.get_computed_style(&*document.body()?).ok()??;
    style.get_property_value("background-color").ok()
}

/// Rasterizes SVG text to a PNG.
pub async fn rasterize(svg: &str) -> Option<Vec<u8>> {
    let image = HtmlImageElement::new().ok()?;
    image.set_src(&files::svg_data_url(svg));
    JsFuture::from(image.decode()).await.ok()?;
    let canvas = browser::document()?.create_element("canvas").ok()?;
    let canvas: HtmlCanvasElement = canvas.dyn_into().ok()?;
    let width = image.natural_width() * PNG_SCALE;
    let height = image.natural_height() * PNG_SCALE;
    canvas.set_width(width);
    canvas.set_height(height);
    let to: CanvasRenderingContext2d = canvas.get_context("2d").ok()??.dyn_into().ok()?;
    let width = f64::from(width);
    let height = f64::from(height);
    to.draw_image_with_html_image_element_and_dw_and_dh(&image, 0.0, 0.0, width, height).ok()?;
    Base64::decode_vec(canvas.to_data_url().ok()?.split_once(',')?.1).ok()
}
