//! The engines' web worker, which runs the simulations and answers the page's
//! requests.
//!
//! # Small engines
//!
//! The engine is the largest download, so a release build also has the small engines of `engines/`.
//! Each contains a few protocols, the large overlays, or histories. None has the model checker,
//! exports, imports, tasks or users' programs. The registry of protocols assigns each protocol to an
//! engine, and `www/engines.js` chooses the engine for a link.
//!
//! The libraries are compiled only once. Each entry point sets flags for the parts that it needs,
//! and link-time optimization removes the rest. A command that only the full engine needs belongs
//! in `Worker::execute`.
//!
//! If a small engine cannot execute a request, another engine takes over without a reload of the
//! page. To open another algorithm, that is the algorithm's small engine, unless the full one has
//! been downloaded already. For anything else it is the full engine, which replays the session's
//! commands so that branches and undo survive.

mod recorder;

use bivalent_playground::export::RasterImage;
use bivalent_playground::handover::{Handover, SmallWorker};
use bivalent_playground::parts;
use bivalent_playground::worker::Worker;
use bivalent_wire::{Command, ExportFormat, Request, Response, pack, unpack};
use js_sys::{Array, ArrayBuffer, Function, Promise, Reflect, Uint8Array};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue, closure::Closure};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{DedicatedWorkerGlobalScope, MessageEvent};

/// Answers the page's requests with the full engine. An `ArrayBuffer` in place of a request is the
/// [`Handover`] of a small engine, and an array asks for the figure of a fenced block.
///
/// While it searches for the editor, the worker posts its progress as plain numbers.
pub fn serve_full() {
    parts::link_all();
    let worker = Rc::new(RefCell::new(Worker::default()));
    listen(move |scope, data| {
        if let Some(request) = data.dyn_ref::<Array>() {
            return recorder::answer(scope, request);
        }
        if let Some(handover) = decode_handover(data) {
            *worker.borrow_mut() = handover.resume();
        }
        let Some(request) = decode_request(data) else { return };
        if needs_rasterizer(&request.command) {
            return export_png(worker.clone(), request, scope.clone());
        }
        if matches!(request.command, Command::CheckFurther) {
            let scope = scope.clone();
            // Posting a number cannot fail.
            let report = move |percent: u32| _ = scope.post_message(&percent.into());
            worker.borrow_mut().on_check_progress(report);
        }
        worker.borrow_mut().handle(request, &mut |response| post_response(scope, &response));
    });
}

/// Answers the page's requests with the parts that the caller has linked.
///
/// If a request needs another engine, the worker posts an array of a [`Handover`] and the link to
/// open, if any, and ignores further requests. www/engines.js then replaces the worker, or sends
/// `null` if it cannot.
pub fn serve_small() {
    let mut worker = SmallWorker::default();
    let mut blocked_on = None;
    listen(move |scope, data| {
        if let Some(handover) = decode_handover(data) {
            worker = handover.resume_small();
        }
        match (blocked_on, decode_request(data)) {
            (Some(id), None) => {
                blocked_on = None;
                post_response(scope, &worker.refuse(id));
            }
            (None, Some(request)) => {
                let id = request.id;
                match worker.handle(request) {
                    Ok(response) => post_response(scope, &response),
                    Err(handover) => {
                        blocked_on = Some(id);
                        let packed = Uint8Array::from(&pack(&handover)[..]).buffer();
                        let _ = scope.post_message(&Array::of2(&packed, &handover.link().into()));
                    }
                }
            }
            _ => {}
        }
    });
}

/// Passes each message to `receive` for as long as the worker lives.
fn listen(mut receive: impl FnMut(&DedicatedWorkerGlobalScope, &JsValue) + 'static) {
    let Ok(scope) = js_sys::global().dyn_into::<DedicatedWorkerGlobalScope>() else { return };
    std::panic::set_hook(Box::new(report_panic));
    let answering = scope.clone();
    let on_message = Closure::<dyn FnMut(MessageEvent)>::new(move |event: MessageEvent| {
        receive(&answering, &event.data());
    });
    scope.set_onmessage(Some(on_message.as_ref().unchecked_ref()));
    on_message.forget();
}

fn decode_handover(data: &JsValue) -> Option<Handover> {
    unpack(&Uint8Array::new(data.dyn_ref::<ArrayBuffer>()?).to_vec())
}

fn decode_request(data: &JsValue) -> Option<Request> {
    unpack(&data.dyn_ref::<Uint8Array>()?.to_vec())
}

fn needs_rasterizer(command: &Command) -> bool {
    match command {
        Command::At { query, .. } => needs_rasterizer(query),
        _ => matches!(command, Command::Export { format: ExportFormat::Png, .. }),
    }
}

/// Answers a PNG export once the rasterizer is loaded. Other requests are served in the meantime.
fn export_png(worker: Rc<RefCell<Worker>>, request: Request, scope: DedicatedWorkerGlobalScope) {
    spawn_local(async move {
        let raster = load_rasterizer(&scope).await;
        let mut worker = worker.borrow_mut();
        if let Ok(raster) = raster {
            worker.set_rasterizer(Rc::new(move |svg, scale| {
                let drawn = raster.call2(&JsValue::NULL, &svg.into(), &scale.into());
                picture_from_js(&drawn.map_err(js_error_message)?).map_err(js_error_message)
            }));
        }
        worker.handle(request, &mut |response| post_response(&scope, &response));
    });
}

/// Returns the rasterizer function, which www/engine.js loads.
async fn load_rasterizer(scope: &DedicatedWorkerGlobalScope) -> Result<Function, JsValue> {
    let fetch = Reflect::get(scope, &"bivalentRaster".into())?.dyn_into::<Function>()?;
    let raster = JsFuture::from(fetch.call0(scope)?.dyn_into::<Promise>()?).await?;
    raster.dyn_into()
}

/// Converts the object that the rasterizer module returns.
fn picture_from_js(drawn: &JsValue) -> Result<RasterImage, JsValue> {
    let png = Reflect::get(drawn, &"png".into())?.dyn_into::<Uint8Array>()?.to_vec();
    let missing = Reflect::get(drawn, &"missing".into())?.as_f64().unwrap_or_default();
    Ok(RasterImage { png, missing: missing as usize })
}

/// Returns the message of a JavaScript error.
fn js_error_message(error: JsValue) -> String {
    error.dyn_into::<js_sys::Error>().map_or_else(
        |other| other.as_string().unwrap_or_default(),
        |error| String::from(error.message()),
    )
}

fn post_response(scope: &DedicatedWorkerGlobalScope, response: &Response) {
    let response = Uint8Array::from(&pack(response)[..]);
    // Transfer the buffer instead of copying it.
    let posted = scope.post_message_with_transfer(&response, &Array::of1(&response.buffer()));
    if let Err(error) = posted {
        web_sys::console::error_1(&error);
    }
}

/// The panic hook. It sends the panic message to the page, which would otherwise see only an
/// `unreachable` trap.
fn report_panic(info: &std::panic::PanicHookInfo<'_>) {
    console_error_panic_hook::hook(info);
    if let Ok(scope) = js_sys::global().dyn_into::<DedicatedWorkerGlobalScope>() {
        let _ = scope.post_message(&info.to_string().into());
    }
}
