//! The Rust side of the scripting API: events sent to scripts and calls received from them.
//!
//! The other side, `www/script.js`, validates calls and tracks their callers.

mod news;

use self::news::{News, news};
use crate::platform::browser;
use bivalent_wire::{Lane, Status, View};
use serde::Serialize;
use wasm_bindgen::JsValue;

/// The window event that makes an embed reread its options from the URL.
pub const SETTINGS: &str = "bivalent-settings";

/// Emits an event for each change between two consecutive views.
pub fn report(before: Option<&View>, after: &View) {
    let step = after.step;
    for item in news(before, after) {
        match item {
            News::Step => tell("step", &Moment::of(after)),
            News::Verdict { lane, was } => {
                let Lane { name: property, title, verdict, why, .. } = lane;
                tell(
                    "verdict",
                    &VerdictChange { step, property, title, verdict: *verdict, was, why },
                );
            }
            News::Decided { process, value } => {
                tell("decided", &Decision { step, process, value });
            }
        }
    }
}

/// Emits the `error` event.
pub fn complain(message: &str) {
    tell("error", &Problem { message });
}

/// Emits the `failed` event: the embed has no run to show.
pub fn fail(message: &str) {
    tell("failed", &Problem { message });
}

/// Emits the `size` event with the embed's preferred height in pixels.
pub fn want_height(height: f64) {
    tell("size", &Size { height });
}

fn tell(event: &str, detail: &impl Serialize) {
    browser::boot("tell", &[event.into(), to_script(detail)]);
}

pub fn to_script(value: &impl Serialize) -> JsValue {
    // Converting strings and safe integers cannot fail.
    serde_wasm_bindgen::to_value(value).unwrap_or_default()
}

// The types of embed/element.d.ts.

/// The position of a run: `Moment` in the embed API.
#[derive(Serialize)]
pub struct Moment<'a> {
    step: u32,
    steps: u32,
    time: f64,
    over: bool,
    happened: &'a str,
}

impl<'a> Moment<'a> {
    pub fn of(view: &'a View) -> Self {
        let View { step, steps, now, quiescent, happened, .. } = view;
        Self { step: *step, steps: *steps, time: *now as f64, over: *quiescent, happened }
    }
}

#[derive(Serialize)]
struct VerdictChange<'a> {
    step: u32,
    property: &'a str,
    title: &'a str,
    verdict: Status,
    was: Status,
    why: &'a str,
}

#[derive(Serialize)]
struct Decision {
    step: u32,
    process: u32,
    value: u32,
}

#[derive(Serialize)]
struct Problem<'a> {
    message: &'a str,
}

#[derive(Serialize)]
struct Size {
    height: f64,
}
