//! Timeouts, frames and the clock.

use super::browser::window;
use std::rc::Rc;
use wasm_bindgen::{JsCast, closure::Closure};

/// Calls `then` before the next frame, with the time in milliseconds.
pub fn next_frame(then: impl FnOnce(f64) + 'static) {
    let callback = Closure::once_into_js(then);
    if let Some(window) = window() {
        // This fails only if the callback is not a function.
        let _ = window.request_animation_frame(callback.unchecked_ref());
    }
}

/// Calls `then` after a delay.
pub fn set_timeout(milliseconds: i32, then: impl FnOnce() + 'static) {
    let callback = Closure::once_into_js(then);
    if let Some(window) = window() {
        let _ = window.set_timeout_with_callback_and_timeout_and_arguments_0(
            callback.unchecked_ref(),
            milliseconds,
        );
    }
}

/// Calls `then` after a delay, unless the returned guard has been dropped by then.
#[must_use]
pub fn set_cancellable_timeout(milliseconds: i32, then: impl FnOnce() + 'static) -> Rc<()> {
    let guard = Rc::new(());
    let watched = Rc::downgrade(&guard);
    set_timeout(milliseconds, move || {
        if watched.strong_count() > 0 {
            then();
        }
    });
    guard
}

/// Returns the time since the page was loaded, in milliseconds.
pub fn now_ms() -> f64 {
    window().and_then(|window| window.performance()).map_or(0.0, |clock| clock.now())
}
