//! Moves the focus, keeps it nearby when its control is removed or disabled, and knows whether a
//! pointer has put it where it is.

use super::{browser, listeners, press, timers};
use std::cell::RefCell;
use wasm_bindgen::JsCast;
use web_sys::{
    Element, Event, HtmlDialogElement, HtmlElement, KeyboardEvent, MouseEvent, SvgElement,
};
use yew::TargetCast;

/// The regions whose controls are watched. Dialogs, menus and drawings move the focus themselves.
const REGIONS: &str = ".top-tabs, .actions, .side, .status-line, .timeline, .hero-actions, \
    .card-foot, .rules, .lesson-screen";

/// The elements that a press focuses, except the fields in which the user types.
const PRESSABLE: &str = "a, button, select, summary, [type=checkbox], [type=radio], \
    [tabindex]:not(input, textarea, [contenteditable])";

/// The elements that borrow the focus from the control that opens them, and have keys of their own.
const OVERLAYS: &str = "dialog, .menu, .arrow-menu";

thread_local! {
    /// The control that the last key activated, and its ancestors.
    static ACTIVATED: RefCell<Vec<Element>> = const { RefCell::new(Vec::new()) };

    /// The control that has the focus, or has lent it to a dialog or a menu, if a pointer has pressed it.
    static PRESSED: RefCell<Option<Element>> = const { RefCell::new(None) };
}

/// Starts to tell a pointer's focus from any other. `:focus-visible` cannot, since the first key
/// turns it on.
pub fn watch_presses() {
    listeners::add_capturing_listener("mousedown", |event: Event| {
        let has_lent_focus = is_in_overlay(&event) && PRESSED.with_borrow(Option::is_some);
        if !has_lent_focus {
            PRESSED.set(press::closest(&event, PRESSABLE));
        }
    });
    // A label focuses its control only after the click.
    listeners::add_capturing_listener("click", |event: MouseEvent| {
        let is_pressed = event.detail() > 0 && !is_in_overlay(&event);
        if let Some(label) = press::closest(&event, "label").filter(|_| is_pressed) {
            PRESSED.set(label.query_selector(PRESSABLE).ok().flatten());
        }
    });

    listeners::add_capturing_listener("focusin", |event: Event| {
        if !is_from_pointer(&event) && !is_in_overlay(&event) {
            PRESSED.set(None);
        }
    });
    listeners::add_capturing_listener("keydown", |event: KeyboardEvent| {
        if event.key() == "Tab" {
            PRESSED.set(None);
        }
    });
}

fn is_in_overlay(event: &Event) -> bool {
    press::closest(event, OVERLAYS).is_some()
}

/// True if a pointer's press has focused the target of an event, outside any dialog or menu.
pub fn is_from_pointer(event: &Event) -> bool {
    let target = event.target_dyn_into::<Element>();
    PRESSED.with_borrow(|pressed| pressed.is_some() && *pressed == target) && !is_in_overlay(event)
}

/// Focuses the successor of an element that goes away. A pointer's focus stays a pointer's.
pub fn pass_to(selector: &str) {
    let was_pressed = PRESSED.take().is_some();
    focus(selector);
    if was_pressed {
        PRESSED.set(focused_element());
    }
}

/// Starts to record the controls that the user activates with the keyboard.
pub fn watch_activations() {
    listeners::add_permanent_listener("keydown", |event: KeyboardEvent| {
        let control = event.target_dyn_into::<Element>();
        let is_watched = |control: &Element| {
            matches!(event.key().as_str(), "Enter" | " ")
                && control.closest(REGIONS).is_ok_and(|region| region.is_some())
        };
        let ancestors = std::iter::successors(control.filter(is_watched), |it| it.parent_element());
        ACTIVATED.set(ancestors.collect());
    });
    listeners::add_permanent_listener("pointerdown", |_: Event| ACTIVATED.set(Vec::new()));
}

/// Focuses the closest remaining ancestor of the activated control, if the focus was lost with it.
/// Tab continues from there, and a repeated Enter activates nothing else.
pub fn recover_after_render() {
    if ACTIVATED.with_borrow(Vec::is_empty) {
        return;
    }
    // Components that choose a better target do so by the next frame.
    timers::next_frame(|_| {
        timers::next_frame(|_| {
            if !is_focus_lost() && !browser::has_element(":disabled:focus") {
                return;
            }
            let is_shown = |it: &Element| it.is_connected() && it.client_height() > 0;
            if let Some(ancestor) = ACTIVATED.take().into_iter().skip(1).find(is_shown) {
                if !ancestor.has_attribute("tabindex") {
                    // This fails only for an invalid name.
                    let _ = ancestor.set_attribute("tabindex", "-1");
                }
                focus_on(&ancestor);
            }
        });
    });
}

/// Focuses the title of the next screen, if the focus has gone with the previous one.
pub fn continue_at_title() {
    timers::next_frame(|_| {
        if is_focus_lost() {
            focus_when_rendered("main h1");
        }
    });
}

/// Returns the element that has the focus.
pub fn focused_element() -> Option<Element> {
    browser::document()?.active_element()
}

/// Returns true if no element has the focus, as happens when the focused element is removed.
pub fn is_focus_lost() -> bool {
    focused_element().is_none_or(|element| element.tag_name().eq_ignore_ascii_case("body"))
}

/// Focuses the first element that matches `selector`.
pub fn focus(selector: &str) {
    if let Some(element) = browser::find(selector) {
        focus_on(&element);
    }
}

/// Focuses an HTML or SVG element.
pub fn focus_on(element: &Element) {
    if let Some(element) = element.dyn_ref::<HtmlElement>() {
        let _ = element.focus();
    } else if let Some(element) = element.dyn_ref::<SvgElement>() {
        let _ = element.focus();
    }
}

/// Focuses the element that matches `selector` once it is rendered, which can take several frames.
pub fn focus_when_rendered(selector: &'static str) {
    const MAX_FRAMES: u32 = 30;
    fn retry(selector: &'static str, frames: u32) {
        timers::next_frame(move |_| match browser::has_element(selector) || frames == 0 {
            true => focus(selector),
            false => retry(selector, frames - 1),
        });
    }
    retry(selector, MAX_FRAMES);
}

/// Takes the focus from the element that has it. The Tab key continues from there.
pub fn blur_focused() {
    let Some(element) = focused_element() else { return };
    if let Some(element) = element.dyn_ref::<HtmlElement>() {
        let _ = element.blur();
    } else if let Some(element) = element.dyn_ref::<SvgElement>() {
        let _ = element.blur();
    }
}

/// Closes the open dialog, if any, after a run was selected in it. The focus moves to the run's
/// title instead of the button that opened the dialog, so that the space bar plays the run.
pub fn close_open_dialog() {
    let open = browser::find("dialog[open]");
    if let Some(dialog) = open.and_then(|it| it.dyn_into::<HtmlDialogElement>().ok()) {
        dialog.close();
        focus("h1");
    }
}
