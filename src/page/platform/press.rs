//! The rule for clicks and drags, which every picture follows with a mouse and with a finger.

use super::browser;
use std::cell::RefCell;
use web_sys::Element;
use yew::prelude::*;

/// The distance in screen pixels by which a click may slip.
const CLICK_RADIUS: f64 = 12.0;

/// The longest pause between the two taps of a double tap, in milliseconds.
const DOUBLE_TAP_MS: f64 = 300.0;

/// The buttons that ignore the second click of a double click, because it would be another move.
const SINGLE_CLICK_BUTTONS: &str = "[data-once]";

thread_local! {
    static LATEST: RefCell<Option<Press>> = const { RefCell::new(None) };
}

/// A press of a mouse button, a finger or a pen.
struct Press {
    at: (i32, i32),
    /// The time of the release, in milliseconds. `None` until then, and after a drag.
    released: Option<f64>,
    is_repeated: bool,
    /// The text of the button that was pressed, if any.
    label: Option<String>,
    /// True if the press before this one was on a button with another text, or on none.
    is_label_new: bool,
}

impl Press {
    fn distance_to(&self, event: &MouseEvent) -> f64 {
        f64::from(event.client_x() - self.at.0).hypot(f64::from(event.client_y() - self.at.1))
    }
}

/// True if a pointer that is this many screen pixels away from its press drags instead of clicking.
pub fn is_drag(screen_pixels: f64) -> bool {
    screen_pixels > CLICK_RADIUS
}

/// True if the latest press is the second of a double click or a double tap.
pub fn is_repeated() -> bool {
    LATEST.with_borrow(|press| press.as_ref().is_some_and(|press| press.is_repeated))
}

/// Starts to follow the presses on the whole page.
pub fn watch() {
    browser::add_capturing_listener("pointerdown", note_press);
    browser::add_capturing_listener("mousedown", note_click_count);
    browser::add_capturing_listener("pointerup", note_release);
    browser::add_capturing_listener("click", ignore_second_click);
}

fn note_press(event: PointerEvent) {
    let before = LATEST.take();
    let label = button_of(&event).and_then(|button| button.text_content());

    // A browser counts a mouse's clicks by the system's settings, but counts taps too late or never.
    let is_second_tap = |before: &Press| {
        let is_soon = before.released.is_some_and(|it| event.time_stamp() - it < DOUBLE_TAP_MS);
        // Both taps may slip, in opposite directions.
        is_soon && before.distance_to(&event) <= 2.0 * CLICK_RADIUS
    };
    let is_repeated = event.pointer_type() != "mouse" && before.as_ref().is_some_and(is_second_tap);

    let is_label_new = before.is_some_and(|before| before.label != label);
    let at = (event.client_x(), event.client_y());
    LATEST.set(Some(Press { at, released: None, is_repeated, label, is_label_new }));
}

fn note_click_count(event: MouseEvent) {
    LATEST.with_borrow_mut(|press| {
        // A finger causes this event only after its release.
        if let Some(press) = press.as_mut().filter(|press| press.released.is_none()) {
            press.is_repeated = event.detail() > 1;
        }
    });
}

fn note_release(event: PointerEvent) {
    LATEST.with_borrow_mut(|press| {
        if let Some(press) = press.as_mut().filter(|press| !is_drag(press.distance_to(&event))) {
            press.released = Some(event.time_stamp());
        }
    });
}

/// Withholds the second click of a double click from a fault's button, and from a button that has
/// taken the place of what the first click hit.
fn ignore_second_click(event: MouseEvent) {
    let is_from_keyboard = event.detail() == 0;
    let Some(button) = button_of(&event).filter(|_| is_repeated() && !is_from_keyboard) else {
        return;
    };

    let is_new = LATEST.with_borrow(|press| press.as_ref().is_some_and(|it| it.is_label_new));
    if is_new || button.matches(SINGLE_CLICK_BUTTONS).unwrap_or(false) {
        event.stop_propagation();
        event.prevent_default();
    }
}

fn button_of(event: &Event) -> Option<Element> {
    event.target_dyn_into::<Element>()?.closest("button, [data-once]").ok()?
}

/// Calls `cancel` when the user presses Escape. If it returns true, it has ended a drag, and the key
/// closes nothing else.
#[hook]
pub fn use_escape(cancel: Callback<(), bool>) {
    let latest = use_mut_ref(|| cancel.clone());
    latest.replace(cancel);

    use_effect_with((), move |()| {
        browser::add_removable_capturing_listener("keydown", move |event: KeyboardEvent| {
            let cancel = latest.borrow().clone();
            if event.key() == "Escape" && cancel.emit(()) {
                event.stop_propagation();
                event.prevent_default();
            }
        })
    });
}
