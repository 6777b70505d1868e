//! The rule for clicks and drags, which every picture follows with a mouse and with a finger.
//!
//! A press that stays near its start is a click on the item that was pressed. One gesture makes at
//! most one move, so a drag causes no click, and the second click of a double click repeats no fault.
//! A long press takes effect at its release, because a finger that rests may still begin a drag.

use super::listeners;
use super::touch::is_second_finger;
use std::cell::RefCell;
use wasm_bindgen::convert::FromWasmAbi;
use web_sys::Element;
use yew::prelude::*;

/// The distance in screen pixels by which a click may slip.
const CLICK_RADIUS: f64 = 12.0;

/// The longest pause between the two taps of a double tap, in milliseconds.
const DOUBLE_TAP_MS: f64 = 300.0;

/// The duration from which a touch is a long press, in milliseconds.
const LONG_PRESS_MS: f64 = 500.0;

/// The buttons for which a second click would be another move: a fault's button, a bit, a process's
/// name, and the other buttons that are drawn in a picture.
const SINGLE_CLICK_BUTTONS: &str = "[data-once], [data-act], [data-replica]";

/// The parts of a chart that are too thin for a click to be sure to end on them.
const THIN_PARTS: &str = "[data-arrow], .phases-drawing [data-step]";

/// The elements that may appear under a finger between its release and its click.
const CONTROLS: &str = "button, .menu, .popover-backdrop";

thread_local! {
    static LATEST: RefCell<Press> = RefCell::default();
}

/// A press of a mouse button, a finger or a pen.
#[derive(Default)]
struct Press {
    at: (i32, i32),
    is_touch: bool,
    /// The time of the press, in milliseconds.
    began: f64,
    /// The time of the release, in milliseconds.
    released: Option<f64>,
    is_dragged: bool,
    is_repeated: bool,
    /// True if a picture has dealt with the press, and its `click` event is still to come.
    is_consumed: bool,
    /// The small button that holds the pointer, so that a click which slips off it still counts.
    holder: Option<Element>,
    /// The text of the button that was pressed, if any.
    label: Option<String>,
    /// True if the press before this one was on a button with another text, or on none.
    is_label_new: bool,
}

impl Press {
    fn distance_to(&self, event: &MouseEvent) -> f64 {
        f64::from(event.client_x() - self.at.0).hypot(f64::from(event.client_y() - self.at.1))
    }

    /// True if `next` makes a double tap of this press.
    fn is_first_tap_of(&self, next: &PointerEvent) -> bool {
        let is_soon = self.released.is_some_and(|it| next.time_stamp() - it < DOUBLE_TAP_MS);
        // Both taps may slip, in opposite directions.
        let is_near = self.distance_to(next) <= 2.0 * CLICK_RADIUS;
        is_soon && is_near && !self.is_dragged && self.is_touch
    }
}

/// True if a pointer that is this many screen pixels away from its press drags instead of clicking.
pub fn is_drag(screen_pixels: f64) -> bool {
    screen_pixels > CLICK_RADIUS
}

/// True if the latest press has become a drag. It stays one if the pointer returns.
pub fn is_dragged() -> bool {
    LATEST.with_borrow(|press| press.is_dragged)
}

/// True if a finger or a pen has rested for a while, and was then lifted in the same place.
pub fn is_long() -> bool {
    LATEST.with_borrow(|press| {
        let has_rested = press.released.is_some_and(|end| end - press.began >= LONG_PRESS_MS);
        press.is_touch && has_rested && !press.is_dragged
    })
}

/// True while a finger or a pen is down. Android then sends `contextmenu` before the release.
pub fn is_touching() -> bool {
    LATEST.with_borrow(|press| press.is_touch && press.released.is_none())
}

/// True if the latest press is the second of a double click or a double tap.
pub fn is_repeated() -> bool {
    LATEST.with_borrow(|press| press.is_repeated)
}

/// Notes that the latest press has had its effect, so that its `click` event activates no control.
pub fn consume() {
    LATEST.with_borrow_mut(|press| press.is_consumed = true);
}

pub fn is_consumed() -> bool {
    LATEST.with_borrow(|press| press.is_consumed)
}

/// Returns true for the one `click` event that follows [`consume`].
pub fn take_consumed() -> bool {
    LATEST.with_borrow_mut(|press| std::mem::take(&mut press.is_consumed))
}

/// Starts to follow the presses on the whole page.
pub fn watch() {
    listeners::add_capturing_listener("pointerdown", note_press);
    listeners::add_capturing_listener("mousedown", note_mouse_down);
    listeners::add_capturing_listener("pointermove", note_move);
    listeners::add_capturing_listener("pointerup", note_release);
    listeners::add_capturing_listener("click", filter_click);
}

fn note_press(event: PointerEvent) {
    if is_second_finger(&event) {
        return;
    }

    let holder = closest(&event, SINGLE_CLICK_BUTTONS).or_else(|| closest(&event, THIN_PARTS));
    if let Some(holder) = &holder {
        // If the capture fails, the click only has to end on the button.
        let _ = holder.set_pointer_capture(event.pointer_id());
    }

    let before = LATEST.take();
    let is_touch = event.pointer_type() != "mouse";
    let label = closest(&event, "button").and_then(|button| button.text_content());
    LATEST.set(Press {
        at: (event.client_x(), event.client_y()),
        is_touch,
        began: event.time_stamp(),
        // A browser counts a mouse's clicks by the system's settings, but taps too late or never.
        is_repeated: is_touch && before.is_first_tap_of(&event),
        is_label_new: label.is_some() && label != before.label,
        holder,
        label,
        ..Press::default()
    });
}

fn note_mouse_down(event: MouseEvent) {
    LATEST.with_borrow_mut(|press| match press.released {
        None => press.is_repeated = event.detail() > 1,
        // A finger causes this event after its release. It would take the focus from a new menu.
        Some(_) if press.is_consumed => event.prevent_default(),
        Some(_) => {}
    });
}

fn note_move(event: PointerEvent) {
    let holder = LATEST.with_borrow_mut(|press| {
        let is_down = press.released.is_none() && event.buttons() != 0 && !is_second_finger(&event);
        press.is_dragged |= is_down && is_drag(press.distance_to(&event));
        press.holder.take_if(|_| press.is_dragged)
    });
    if let Some(holder) = holder {
        // This fails only if the pointer is gone.
        let _ = holder.release_pointer_capture(event.pointer_id());
    }
}

fn note_release(event: PointerEvent) {
    LATEST.with_borrow_mut(|press| press.released = Some(event.time_stamp()));
}

/// Withholds a click from a control if its gesture has already made a move.
fn filter_click(event: MouseEvent) {
    let is_from_keyboard = event.detail() == 0;
    if is_from_keyboard {
        return;
    }

    let has_just_appeared = LATEST.with_borrow(|press| press.is_label_new);
    let counts_once = has_just_appeared || closest(&event, SINGLE_CLICK_BUTTONS).is_some();
    let is_leftover = closest(&event, CONTROLS).is_some() && take_consumed();
    if is_leftover || is_repeated() && counts_once {
        event.stop_propagation();
        event.prevent_default();
    }
}

/// Returns the event's target or its nearest ancestor that matches a selector.
pub fn closest(event: &Event, selector: &str) -> Option<Element> {
    event.target_dyn_into::<Element>()?.closest(selector).ok()?
}

/// True if the event's target is, or is inside, an element that matches `selector`.
pub fn is_target_within(event: &Event, selector: &str) -> bool {
    closest(event, selector).is_some()
}

/// Calls `cancel` when the user presses Escape. If it returns true, it has ended a drag, and the key
/// closes nothing else.
#[hook]
pub fn use_escape(cancel: Callback<(), bool>) {
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Escape" && cancel.emit(()) {
            consume();
            event.stop_propagation();
            event.prevent_default();
        }
    });
    use_window_event("keydown", onkeydown);
}

/// Passes the events of the whole page to the latest `listener`, before any element gets them.
#[hook]
pub fn use_window_event<E: FromWasmAbi + 'static>(name: &'static str, listener: Callback<E>) {
    let latest = use_mut_ref(|| listener.clone());
    latest.replace(listener);

    use_effect_with((), move |()| {
        listeners::add_removable_capturing_listener(name, move |event: E| {
            let listener = latest.borrow().clone();
            listener.emit(event);
        })
    });
}

/// Keeps the browser from following a clicked link and returns true, unless a modifier key asks
/// for a new tab or window.
pub fn intercept_click(event: &MouseEvent) -> bool {
    let is_plain = !(event.ctrl_key() || event.meta_key() || event.shift_key());
    if is_plain {
        event.prevent_default();
    }
    is_plain
}
