//! What scripts hear of a run and may ask of it; `www/script.js` is the other end.
//!
//! That one checks what is asked for before it gets here, and knows who asks.

mod news;

use self::news::{News, news};
use crate::platform::browser;
use bivalent_wire::{Lane, Status, View};
use serde::Serialize;
use wasm_bindgen::JsValue;

/// The event by which an embed hears that the page around it wants it otherwise, as its address says now.
pub const SETTINGS: &str = "bivalent-settings";

/// Tells scripts what is new in a view since the one that was shown before.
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

/// Tells scripts that something could not be done.
pub fn complain(message: &str) {
    tell("error", &Problem { message });
}

/// Tells the page around an embed that there is no run to show.
pub fn fail(message: &str) {
    tell("failed", &Problem { message });
}

/// Tells the page around an embed how high it would like to be, in pixels.
pub fn want_height(height: f64) {
    tell("size", &Size { height });
}

fn tell(event: &str, detail: &impl Serialize) {
    browser::boot("tell", &[event.into(), to_script(detail)]);
}

pub fn to_script(value: &impl Serialize) -> JsValue {
    // Texts and numbers that a script can hold are never refused.
    serde_wasm_bindgen::to_value(value).unwrap_or_default()
}

// The types of embed/element.d.ts.

/// Where a run stands.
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
