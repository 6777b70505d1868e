//! Keeps the keyboard focus nearby when the control that has it is removed or disabled.

use super::browser;
use std::cell::RefCell;
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent};

/// The regions whose controls are watched. Dialogs, menus and drawings move the focus themselves.
const REGIONS: &str = ".top-tabs, .actions, .side, .status-line, .timeline, .hero-actions, \
    .card-foot, .rules, .lesson-screen";

thread_local! {
    /// The control that the last key activated, and its ancestors.
    static ACTIVATED: RefCell<Vec<Element>> = const { RefCell::new(Vec::new()) };
}

/// Starts to record the controls that the user activates with the keyboard.
pub fn watch_activations() {
    browser::add_permanent_listener("keydown", |event: KeyboardEvent| {
        let control = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        let is_watched = |control: &Element| {
            matches!(event.key().as_str(), "Enter" | " ")
                && control.closest(REGIONS).is_ok_and(|region| region.is_some())
        };
        let ancestors = std::iter::successors(control.filter(is_watched), |it| it.parent_element());
        ACTIVATED.set(ancestors.collect());
    });
    browser::add_permanent_listener("pointerdown", |_: web_sys::Event| ACTIVATED.set(Vec::new()));
}

/// Focuses the closest remaining ancestor of the activated control, if the focus was lost with it.
/// Tab continues from there, and a repeated Enter activates nothing else.
pub fn recover_after_render() {
    if ACTIVATED.with_borrow(Vec::is_empty) {
        return;
    }
    // Components that choose a better target do so by the next frame.
    browser::next_frame(|_| {
        browser::next_frame(|_| {
            if !browser::is_focus_lost() && !browser::has_element(":disabled:focus") {
                return;
            }
            let is_shown = |it: &Element| it.is_connected() && it.client_height() > 0;
            if let Some(ancestor) = ACTIVATED.take().into_iter().skip(1).find(is_shown) {
                if !ancestor.has_attribute("tabindex") {
                    // This fails only for an invalid name.
                    let _ = ancestor.set_attribute("tabindex", "-1");
                }
                browser::focus_on(&ancestor);
            }
        });
    });
}

/// Focuses the title of the next screen, if the focus has gone with the previous one.
pub fn continue_at_title() {
    browser::next_frame(|_| {
        if browser::is_focus_lost() {
            browser::focus_when_rendered("main h1");
        }
    });
}
