//! Exports a figure as an animated SVG, a GIF, a strip of panels or an archive of slides.
//!
//! The work runs in dedicated workers, so that the page stays usable and can cancel it: an engine
//! makes the animated SVG, and the raster program converts that to a GIF.

use super::archive::zip;
use super::download::ExportResult;
use super::still::png_of;
use crate::platform::boot;
use crate::platform::client::WorkerConnection;
use bivalent_wire::link::figure::EncodedGif;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{
    Answer, ColourTheme, Command, ExportFormat, ExportedFile, FigureOptions, FileContent,
};
use bivalent_wire::{phrase, say};
use js_sys::{Array, Uint8Array};
use std::cell::OnceCell;
use std::rc::{Rc, Weak};
use wasm_bindgen::{JsCast, JsValue, closure::Closure};
use wasm_bindgen_futures::spawn_local;
use web_sys::{MessageEvent, Worker};
use yew::prelude::*;

const NOT_LOADED: Phrase = phrase!(
    "The program that makes this file could not be loaded. Check your connection and try again, or reload the page.",
    "未能加载生成此文件的程序。请检查网络连接后重试，或者刷新页面。"
);

#[derive(Clone, Copy, PartialEq)]
pub enum AnimationFormat {
    Svg,
    Gif,
    /// A GIF with the layout for phones.
    NarrowGif,
    Panels,
    Slides,
}

/// Exports the figure of `link`, and again whenever it changes. Returns the result and the
/// percentage done, if it is known. A `format` of `None` cancels the export, and another
/// `attempt` repeats it.
#[hook]
pub fn use_animation(
    link: &AttrValue,
    format: Option<AnimationFormat>,
    shade: ColourTheme,
    language: Language,
    attempt: u32,
) -> (ExportResult, Option<u32>) {
    let file = use_state_eq(ExportResult::default);
    let percent = use_state_eq(|| None);
    let listener = Listener { file: file.setter(), percent: percent.setter(), language };
    use_effect_with((link.clone(), format, shade, language, attempt), move |(link, ..)| {
        listener.file.set(None);
        listener.percent.set(None);
        let engine = format.and_then(|format| start(link, format, shade, listener));
        move || drop(engine)
    });
    ((*file).clone(), *percent)
}

/// The receiver of an export's progress and result.
#[derive(Clone)]
struct Listener {
    file: UseStateSetter<ExportResult>,
    percent: UseStateSetter<Option<u32>>,
    language: Language,
}

impl Listener {
    /// Returns `worker`, and reports an error if there is none.
    fn require<T>(&self, worker: Option<T>) -> Option<T> {
        if worker.is_none() {
            self.fail_to_load();
        }
        worker
    }

    fn fail_to_load(&self) {
        self.file.set(Some(Err(NOT_LOADED.say(self.language).to_owned())));
    }
}

/// Starts an export. Dropping the result ends its workers.
fn start(
    link: &str,
    format: AnimationFormat,
    shade: ColourTheme,
    listener: Listener,
) -> Option<WorkerConnection> {
    let small = format == AnimationFormat::NarrowGif;
    let figure = FigureOptions { shade, small, ..FigureOptions::default() };
    let export = match format {
        AnimationFormat::Slides => Command::Slides { figure },
        AnimationFormat::Panels => Command::Export { format: ExportFormat::Panels, figure },
        _ => Command::Export { format: ExportFormat::AnimatedSvg, figure },
    };
    let commands = vec![Command::Open { link: link.to_owned() }, export];
    let on_answer = {
        let listener = listener.clone();
        let encoder = Rc::new(OnceCell::new());
        move |answer| match answer {
            Ok(Answer::File(svg)) if small || format == AnimationFormat::Gif => {
                encoder.get_or_init(|| listener.require(GifWorker::start(svg, listener.clone())));
            }
            Ok(Answer::File(svg)) => listener.file.set(Some(Ok(svg))),
            Ok(Answer::Slides(slides)) => {
                spawn_local(pack_slides(slides, listener.clone(), Rc::downgrade(&encoder)));
            }
            Ok(_) => {}
            Err(message) => listener.file.set(Some(Err(message))),
        }
    };
    listener.require(WorkerConnection::for_commands(listener.language, commands, on_answer.into()))
}

/// Packs the slides with a PNG of each. Stops when `export` is dropped, which cancelling does.
async fn pack_slides<T>(slides: Vec<ExportedFile>, listener: Listener, export: Weak<T>) {
    let mut pngs = Vec::new();
    for slide in &slides {
        let png = png_of(slide, listener.language).await;
        match png {
            _ if export.strong_count() == 0 => return,
            Ok(png) => pngs.push(png),
            Err(message) => return listener.file.set(Some(Err(message))),
        }
        listener.percent.set(Some((100 * pngs.len() / slides.len()) as u32));
    }

    let files: Vec<&ExportedFile> = slides.iter().chain(&pngs).collect();
    let (stem, _number) = slides[0].name.rsplit_once('-').unwrap_or_default();
    let name = format!("{stem}-slides.zip");
    listener.file.set(Some(Ok(zip(name, &files))));
}

/// A worker that converts an animated SVG to a GIF; see www/raster.js.
struct GifWorker {
    worker: Worker,
    _on_event: Closure<dyn Fn(MessageEvent)>,
}

impl GifWorker {
    fn start(svg: ExportedFile, listener: Listener) -> Option<Self> {
        let worker: Worker = boot::call_boot_script("gifEncoder", &[])?.dyn_into().ok()?;
        let FileContent::Text(text) = &svg.content else { return None };
        worker.post_message(&JsValue::from_str(text)).ok()?;
        let on_event = Closure::<dyn Fn(MessageEvent)>::new(move |event: MessageEvent| {
            if event.type_() == "error" {
                listener.fail_to_load();
            } else if let Some(percent) = event.data().as_f64() {
                listener.percent.set(Some(percent as u32));
            } else {
                listener.file.set(Some(gif_file(&svg.name, event.data(), listener.language)));
            }
        });
        worker.set_onmessage(Some(on_event.as_ref().unchecked_ref()));
        worker.set_onerror(Some(on_event.as_ref().unchecked_ref()));
        Some(Self { worker, _on_event: on_event })
    }
}

impl Drop for GifWorker {
    fn drop(&mut self) {
        self.worker.set_onmessage(None);
        self.worker.set_onerror(None);
        self.worker.terminate();
    }
}

/// Converts the worker's last message to a file or an error message.
fn gif_file(svg_name: &str, result: JsValue, language: Language) -> Result<ExportedFile, String> {
    if let Some(why) = result.as_string() {
        return Err(say!(
            language,
            "This GIF could not be made ({why}). Choose fewer steps.",
            "无法生成此 GIF（{why}）。请减少步数。"
        ));
    }
    let result: Array = result.unchecked_into();
    let count = |index| result.get(index).as_f64().unwrap_or_default() as usize;
    let gif = EncodedGif {
        bytes: result.get(0).unchecked_into::<Uint8Array>().to_vec(),
        missing: result.get(1).as_string().unwrap_or_default(),
        frames: count(2),
        merged: count(3),
        exceeds_limits: result.get(4).is_truthy(),
    };
    Ok(gif.into_file(svg_name, language))
}
