//! Keeps a touch that drags something from scrolling the page.
//!
//! CSS cannot do this for a part of a drawing: a canvas has no inner elements, and WebKit ignores
//! `touch-action` on those of an SVG.

use wasm_bindgen::{JsCast, closure::Closure};
use web_sys::{AddEventListenerOptions, Element};
use yew::prelude::*;

/// The duration from which a touch is a long press, in milliseconds.
pub const LONG_PRESS_MS: i32 = 500;

/// Prevents a touch within `node` from scrolling while `is_dragging` returns true. The closure of
/// the first render is kept.
#[hook]
pub fn use_touch_drag<F: Fn() -> bool + 'static>(node: &NodeRef, is_dragging: F) {
    use_effect_with(node.clone(), move |node| {
        let listener = Closure::<dyn Fn(Event)>::new(move |event: Event| {
            if event.cancelable() && is_dragging() {
                event.prevent_default();
            }
        });
        // Yew's listeners are passive. Cancelling `touchstart` instead would also suppress taps.
        let options = AddEventListenerOptions::new();
        options.set_passive(false);
        let element = node.cast::<Element>();
        if let Some(element) = &element {
            // Adding a function as a listener cannot fail.
            let _ = element.add_event_listener_with_callback_and_add_event_listener_options(
                "touchmove",
                listener.as_ref().unchecked_ref(),
                &options,
            );
        }
        move || {
            if let Some(element) = element {
                let listener = listener.as_ref().unchecked_ref();
                let _ = element.remove_event_listener_with_callback("touchmove", listener);
            }
        }
    });
}
