//! A draggable divider between two panes.

use crate::platform::{browser, storage};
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
    let put = {
        let position = position.setter();
        move |at: i32, should_save: bool| {
            let at = at.clamp(LOW, HIGH);
            position.set(at);
            if should_save {
                storage::save_local(STORAGE_KEY, &at.to_string());
            }
        }
    };
    let onpointerdown = {
        let is_dragging = is_dragging.clone();
        Callback::from(move |event: PointerEvent| {
            if let Some(line) = event.target_dyn_into::<Element>() {
                // If the capture fails, dragging only stops when the pointer outruns the divider.
                let _ = line.set_pointer_capture(event.pointer_id());
                *is_dragging.borrow_mut() = true;
            }
        })
    };
    let onpointermove = {
        let is_dragging = is_dragging.clone();
        let room = props.room.clone();
        let put = put.clone();
        Callback::from(move |event: PointerEvent| {
            if let (true, Some(at)) = (*is_dragging.borrow(), pointer_percent(&room, &event)) {
                put(at, false);
            }
        })
    };
    let onpointercancel = {
        let is_dragging = is_dragging.clone();
        let put = put.clone();
        Callback::from(move |_: PointerEvent| {
            if is_dragging.replace(false) {
                put(saved_position().unwrap_or(usual), false);
            }
        })
    };
    let onpointerup = {
        let room = props.room.clone();
        let put = put.clone();
        Callback::from(move |event: PointerEvent| {
            if let (true, Some(at)) = (is_dragging.replace(false), pointer_percent(&room, &event)) {
                put(at, true);
            }
        })
    };
    let reset = put.clone();
    let ondblclick = move |_: MouseEvent| reset(usual, true);
    let at = *position;
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        let distance = if event.shift_key() { 10 * KEY_STEP_PERCENT } else { KEY_STEP_PERCENT };
        let to = match event.key().as_str() {
            "ArrowLeft" => at - distance,
            "ArrowRight" => at + distance,
            "Home" => LOW,
            "End" => HIGH,
            "Enter" => usual,
            _ => return,
        };
        event.prevent_default();
        put(to, true);
    });
    html! {
        <div class="divider" role="separator"
            tabindex="0" aria-label={props.label.clone()}
            aria-orientation="vertical"
            aria-valuenow={at.to_string()} aria-valuemin={LOW.to_string()}
            aria-valuemax={HIGH.to_string()} title={props.label.clone()}
            {onpointerdown} {onpointermove} {onpointerup} {onpointercancel} {ondblclick} {onkeydown} />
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
