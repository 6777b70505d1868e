//! Follows the focus: keeps it nearby when its control is removed or disabled, and knows whether a
//! pointer has put it where it is.

use super::{browser, press};
use std::cell::RefCell;
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent};

/// The regions whose controls are watched. Dialogs, menus and drawings move the focus themselves.
const REGIONS: &str = ".top-tabs, .actions, .side, .status-line, .timeline, .hero-actions, \
    .card-foot, .rules, .lesson-screen";

thread_local! {
    /// The control that the last key activated, and its ancestors.
    static ACTIVATED: RefCell<Vec<Element>> = const { RefCell::new(Vec::new()) };

    /// The element that has the focus, or had it last, if a pointer's press has focused it.
    static PRESSED: RefCell<Option<Element>> = const { RefCell::new(None) };
}

/// Starts to tell a pointer's focus from any other. `:focus-visible` cannot, since the first key
/// turns it on.
pub fn watch_presses() {
    browser::add_capturing_listener("mousedown", |event: web_sys::Event| {
        PRESSED.set(press::closest(&event, "button, [tabindex]"));
    });
    browser::add_capturing_listener("focusin", |event: web_sys::Event| {
        if !is_from_pointer(&event) {
            PRESSED.set(None);
        }
    });
}

/// True if a pointer's press has focused the target of an event.
pub fn is_from_pointer(event: &web_sys::Event) -> bool {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    PRESSED.with_borrow(|pressed| pressed.is_some() && *pressed == target)
}

/// Focuses the successor of an element that goes away. A pointer's focus stays a pointer's.
pub fn pass_to(selector: &str) {
    let was_pressed = PRESSED.take().is_some();
    browser::focus(selector);
    if was_pressed {
        PRESSED.set(browser::document().and_then(|document| document.active_element()));
    }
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
