//! Decides whether the focused element consumes a key.

use super::press::is_target_within;
use web_sys::KeyboardEvent;

/// The elements that use key presses for text or to change a value.
const FIELD_SELECTOR: &str = "input:not([type=range]), select, textarea, [contenteditable]";

/// Prefixes of the keys that move a slider. Other keys remain shortcuts there.
const SLIDER_KEYS: [&str; 4] = ["Arrow", "Page", "Home", "End"];

/// Returns true if the focused element handles this key itself.
pub fn is_handled_by_target(event: &KeyboardEvent) -> bool {
    let slides = || SLIDER_KEYS.iter().any(|key| event.key().starts_with(key));
    is_target_within(event, FIELD_SELECTOR) || (is_target_within(event, "input") && slides())
}

/// The elements that the space bar activates.
pub const BUTTON_SELECTOR: &str = "button, a, summary, [role=button]";
