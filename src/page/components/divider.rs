//! A draggable divider between two panes.

use super::Controller;
use crate::platform::{browser, storage};
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// The distance that an arrow key moves the divider, in percent. Shift multiplies it by ten.
const KEY_STEP_PERCENT: i32 = 1;

/// The limits of the position, in percent.
const LOW: i32 = 30;
const HIGH: i32 = 75;

const STORAGE_KEY: &str = "bivalent.split.places";

#[derive(PartialEq, Properties)]
pub struct DividerProps {
    /// The divider's label for screen readers.
    pub label: AttrValue,
    /// The default position, in percent of the container.
    pub usual: i32,
    /// The element that contains the panes.
    pub room: NodeRef,
}

/// A divider that is moved with the pointer or the arrow keys. A double click or Enter resets it.
#[component]
pub fn Divider(props: &DividerProps) -> Html {
    let usual = props.usual;
    let position = use_state_eq(|| saved_position().unwrap_or(usual).clamp(LOW, HIGH));
    let is_dragging = use_mut_ref(|| false);
    use_effect_with((props.room.clone(), *position), |(room, position)| {
        if let Some(room) = room.cast::<HtmlElement>() {
            browser::set_style(&room, "--split-places", &position.to_string());
        }
    });
    let at = *position;
    let handle = Handle { room: props.room.clone(), usual, position, is_dragging };
    html! {
        <div class="divider" role="separator"
            tabindex="0" aria-label={props.label.clone()}
            aria-orientation="vertical"
            aria-valuenow={at.to_string()} aria-valuemin={LOW.to_string()}
            aria-valuemax={HIGH.to_string()} title={props.label.clone()}
            onpointerdown={handle.on(Handle::grab)} onpointermove={handle.on(Handle::follow)}
            onpointerup={handle.on(Handle::release)} onpointercancel={handle.on(Handle::cancel)}
            ondblclick={handle.on(|handle, _| handle.save(handle.usual))} onkeydown={handle.on(Handle::handle_key)} />
    }
}

/// The handlers of pointer and keyboard input.
#[derive(Clone)]
struct Handle {
    room: NodeRef,
    usual: i32,
    position: UseStateHandle<i32>,
    is_dragging: Rc<RefCell<bool>>,
}

impl Controller for Handle {}

impl Handle {
    fn put(&self, at: i32) {
        self.position.set(at.clamp(LOW, HIGH));
    }

    /// Moves the divider, and keeps its position for the next visit.
    fn save(&self, at: i32) {
        self.put(at);
        storage::save_local(STORAGE_KEY, &at.clamp(LOW, HIGH).to_string());
    }

    fn grab(&self, event: &PointerEvent) {
        if let Some(line) = event.target_dyn_into::<Element>() {
            // If the capture fails, dragging only stops when the pointer outruns the divider.
            let _ = line.set_pointer_capture(event.pointer_id());
            *self.is_dragging.borrow_mut() = true;
        }
    }

    fn follow(&self, event: &PointerEvent) {
        if let (true, Some(at)) = (*self.is_dragging.borrow(), pointer_percent(&self.room, event)) {
            self.put(at);
        }
    }

    fn release(&self, event: &PointerEvent) {
        if let (true, Some(at)) = (self.is_dragging.take(), pointer_percent(&self.room, event)) {
            self.save(at);
        }
    }

    fn cancel(&self, _: &PointerEvent) {
        if self.is_dragging.take() {
            self.put(saved_position().unwrap_or(self.usual));
        }
    }

    fn handle_key(&self, event: &KeyboardEvent) {
        let distance = if event.shift_key() { 10 * KEY_STEP_PERCENT } else { KEY_STEP_PERCENT };
        let to = match event.key().as_str() {
            "ArrowLeft" => *self.position - distance,
            "ArrowRight" => *self.position + distance,
            "Home" => LOW,
            "End" => HIGH,
            "Enter" => self.usual,
            _ => return,
        };
        event.prevent_default();
        self.save(to);
    }
}

fn saved_position() -> Option<i32> {
    storage::load_local(STORAGE_KEY)?.parse().ok()
}

/// Returns the pointer's position in percent of the container.
fn pointer_percent(room: &NodeRef, event: &PointerEvent) -> Option<i32> {
    let rect = room.cast::<Element>()?.get_bounding_client_rect();
    let (at, size) = (f64::from(event.client_x()) - rect.left(), rect.width());
    (size > 0.0).then(|| (at / size * 100.0).round() as i32)
}
