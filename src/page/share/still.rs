//! Exports a figure's poster, as SVG or PNG.

use super::download::ExportResult;
use super::figure::Shot;
use crate::platform::client::WorkerConnection;
use crate::platform::job::use_job;
use crate::platform::{browser, files};
use base64ct::{Base64, Encoding};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Answer, ColourTheme, ExportFormat, ExportedFile, FileContent, phrase};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement, HtmlImageElement};
use yew::prelude::*;

/// The number of PNG pixels per CSS pixel.
const PNG_SCALE: u32 = 2;

const NO_PNG: Phrase = phrase!(
    "This browser could not make the PNG. Choose SVG instead.",
    "浏览器无法生成这张 PNG，请改用 SVG。"
);

/// The subject of a still picture.
#[derive(Clone, PartialEq)]
pub enum Still {
    /// A poster that is already drawn, as SVG.
    Drawn(ExportedFile),
    /// The poster of the figure at this link.
    Poster(AttrValue),
}

/// Exports `still`, and again whenever it changes.
#[hook]
pub fn use_still(
    still: Option<Still>,
    format: ExportFormat,
    shade: ColourTheme,
    language: Language,
) -> ExportResult {
    use_job((still, format, shade, language), move |(still, ..), report| {
        let finish = move |svg: Result<ExportedFile, String>| {
            let report = report.clone();
            spawn_local(async move {
                report.emit(match svg {
                    Ok(svg) if format == ExportFormat::Png => png_of(&svg, language).await,
                    other => other,
                });
            });
        };
        draw(still.clone()?, shade, language, finish.into())
    })
}

/// Passes the picture to `then`, as SVG. Returns the worker that draws it, if it needs one.
fn draw(
    still: Still,
    shade: ColourTheme,
    language: Language,
    then: Callback<Result<ExportedFile, String>>,
) -> Option<WorkerConnection> {
    let link = match still {
        Still::Drawn(svg) => {
            then.emit(Ok(svg));
            return None;
        }
        Still::Poster(link) => link,
    };

    let commands = Shot { link, frame: None }.commands(shade, language);
    let receive = move |answer| match answer {
        Ok(Answer::Figure(files)) => then.emit(Ok(files.poster)),
        Ok(_) => {}
        Err(message) => then.emit(Err(message)),
    };
    WorkerConnection::for_commands(language, commands, Callback::from(receive))
}

/// Converts an SVG file to a PNG file.
pub async fn png_of(svg: &ExportedFile, language: Language) -> Result<ExportedFile, String> {
    let bytes = rasterize(&String::from_utf8_lossy(svg.content.bytes())).await;
    let bytes = bytes.ok_or_else(|| NO_PNG.say(language).to_owned())?;
    let name = svg.name.replace(".svg", ".png");
    Ok(ExportedFile::new(name, ExportFormat::Png.media(), FileContent::Bytes(bytes)))
}

/// Rasterizes SVG text to a PNG.
async fn rasterize(svg: &str) -> Option<Vec<u8>> {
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
    let (width, height) = (f64::from(width), f64::from(height));
    to.draw_image_with_html_image_element_and_dw_and_dh(&image, 0.0, 0.0, width, height).ok()?;
    Base64::decode_vec(canvas.to_data_url().ok()?.split_once(',')?.1).ok()
}
