//! Listens to the events of the window, and dispatches them.

use super::browser::window;
use wasm_bindgen::convert::FromWasmAbi;
use wasm_bindgen::{JsCast, JsValue, closure::Closure};
use web_sys::Event;

/// Dispatches a plain event on the window.
pub fn dispatch_window_event(event: &str) {
    if let (Some(window), Ok(event)) = (window(), web_sys::Event::new(event)) {
        // The event cannot be cancelled, so the result carries no information.
        let _ = window.dispatch_event(&event);
    }
}

/// Adds a window event listener for the lifetime of the page.
pub fn add_permanent_listener<E: FromWasmAbi + 'static>(
    name: &'static str,
    listener: impl Fn(E) + 'static,
) {
    std::mem::forget(listen(name, Closure::<dyn Fn(E)>::new(listener), false));
}

/// Listens to a window event until the returned function is called.
pub fn add_removable_listener(
    name: &'static str,
    listener: impl Fn(Event) + 'static,
) -> impl FnOnce() {
    listen(name, Closure::<dyn Fn(Event)>::new(listener), false)
}

/// Adds a window event listener that runs before those of any element, for the lifetime of the page.
pub fn add_capturing_listener<E: FromWasmAbi + 'static>(
    name: &'static str,
    listener: impl Fn(E) + 'static,
) {
    std::mem::forget(add_removable_capturing_listener(name, listener));
}

/// Listens to a window event before any element does, until the returned function is called.
pub fn add_removable_capturing_listener<E: FromWasmAbi + 'static>(
    name: &'static str,
    listener: impl Fn(E) + 'static,
) -> impl FnOnce() {
    listen(name, Closure::<dyn Fn(E)>::new(listener), true)
}

/// Adds a window event listener, and returns a function that removes it.
fn listen(name: &'static str, listener: impl AsRef<JsValue>, captures: bool) -> impl FnOnce() {
    // Adding or removing a function as a listener cannot fail.
    if let Some(window) = window() {
        let listener = listener.as_ref().unchecked_ref();
        let _ = window.add_event_listener_with_callback_and_bool(name, listener, captures);
    }
    move || {
        if let Some(window) = window() {
            let listener = listener.as_ref().unchecked_ref();
            let _ = window.remove_event_listener_with_callback_and_bool(name, listener, captures);
        }
    }
}
