//! The Rust side of the scripting API: events sent to scripts and calls received from them.
//!
//! The other side, `www/script.js`, validates calls and tracks their callers.

mod news;

use self::news::{ScriptEvent, script_events};
use crate::platform::boot;
use bivalent_wire::{IdentityRc, PropertyStatus, RunView, VerdictStatus};
use serde::Serialize;
use wasm_bindgen::JsValue;
use yew::prelude::*;

/// The window event that makes an embedded page reread its options from the URL.
pub const RELOAD_SETTINGS_EVENT: &str = "bivalent-settings";

/// Sends scripts the `stop` event whenever `is_playing` becomes false.
#[hook]
pub fn use_stop_event(is_playing: bool, view: Option<&IdentityRc<RunView>>) {
    let was_playing = use_mut_ref(|| false);
    let view = view.cloned();
    use_effect_with(is_playing, move |is_playing| {
        let has_stopped = was_playing.replace(*is_playing) && !is_playing;
        if let Some(view) = view.filter(|_| has_stopped) {
            emit_event("stop", &RunPosition::from_view(&view));
        }
    });
}

/// Sends scripts an event for each change between two consecutive views of the run.
pub fn emit_change_events(before: Option<&RunView>, after: &RunView) {
    let step = after.step;
    for item in script_events(before, after) {
        match item {
            ScriptEvent::Step => emit_event("step", &RunPosition::from_view(after)),
            ScriptEvent::Verdict { property: status, was } => {
                let PropertyStatus { name: property, title, verdict, why, .. } = status;
                emit_event(
                    "verdict",
                    &VerdictChange { step, property, title, verdict: *verdict, was, why },
                );
            }
            ScriptEvent::Decided { process, value } => {
                emit_event("decided", &Decision { step, process, value });
            }
        }
    }
}

/// Sends scripts the `error` event with this message.
pub fn emit_error(message: &str) {
    emit_event("error", &ErrorDetail { message });
}

/// Sends scripts the `failed` event, which means that the embedded page has no run to show.
pub fn emit_load_failure(message: &str) {
    emit_event("failed", &ErrorDetail { message });
}

/// Sends scripts the `size` event with the embedded page's preferred height in pixels.
pub fn emit_height(height: f64) {
    emit_event("size", &SizeDetail { height });
}

/// Asks the element around an embed to show its player again.
pub fn emit_back() {
    emit_event("back", &());
}

fn emit_event(event: &str, detail: &impl Serialize) {
    boot::call_boot_script("tell", &[event.into(), to_js(detail)]);
}

pub fn to_js(value: &impl Serialize) -> JsValue {
    // Converting strings and safe integers cannot fail.
    serde_wasm_bindgen::to_value(value).unwrap_or_default()
}

// The types of embed/element.d.ts.

/// The current step and time of a run, as reported to scripts (`RunPosition` in the embed API).
#[derive(Serialize)]
pub struct RunPosition<'a> {
    step: u32,
    steps: u32,
    time: f64,
    over: bool,
    happened: &'a str,
}

impl<'a> RunPosition<'a> {
    pub fn from_view(view: &'a RunView) -> Self {
        let RunView { step, steps, now, quiescent, happened, .. } = view;
        Self { step: *step, steps: *steps, time: *now as f64, over: *quiescent, happened }
    }
}

#[derive(Serialize)]
struct VerdictChange<'a> {
    step: u32,
    property: &'a str,
    title: &'a str,
    verdict: VerdictStatus,
    was: VerdictStatus,
    why: &'a str,
}

#[derive(Serialize)]
struct Decision {
    step: u32,
    process: u32,
    value: u32,
}

#[derive(Serialize)]
struct ErrorDetail<'a> {
    message: &'a str,
}

#[derive(Serialize)]
struct SizeDetail {
    height: f64,
}
