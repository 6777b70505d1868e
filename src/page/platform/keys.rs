//! Decides whether the focused element consumes a key.

use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent};

/// Where keys are letters of a text or change a value.
const FIELDS: &str = "input:not([type=range]), select, textarea, [contenteditable]";

/// The keys that move a slider; the others mean there what they mean anywhere.
const SLIDING: [&str; 4] = ["Arrow", "Page", "Home", "End"];

/// Whether what has the focus makes something of a key.
pub fn is_taken(event: &KeyboardEvent) -> bool {
    let slides = || SLIDING.iter().any(|key| event.key().starts_with(key));
    within(event, FIELDS) || (within(event, "input") && slides())
}

/// What the space bar presses.
pub const PRESSED_BY_SPACE: &str = "button, a, summary, [role=button]";

pub fn within(event: &KeyboardEvent, selector: &str) -> bool {
    let element = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    element.and_then(|element| element.closest(selector).ok().flatten()).is_some()
}
