//! A draggable divider between two panes.

use crate::platform::browser;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// The distance that an arrow key moves the divider, in percent. Shift multiplies it by ten.
const NUDGE: i32 = 1;

#[derive(PartialEq, Properties)]
pub struct DividerProps {
    /// The name under which the position is saved and exposed to CSS as `--split-NAME`.
    pub name: &'static str,
    /// The accessible name.
    pub label: AttrValue,
    /// True for a vertical divider, between left and right.
    pub upright: bool,
    /// The default position, in percent of the container.
    pub usual: i32,
    /// The minimum position, in percent.
    pub low: i32,
    /// The maximum position, in percent.
    pub high: i32,
    pub room: NodeRef,
}

/// A divider that is moved with the pointer or the arrow keys. A double click or Enter resets it.
#[component]
pub fn Divider(props: &DividerProps) -> Html {
    let (name, usual, low, high) = (props.name, props.usual, props.low, props.high);
    let place = use_state_eq(|| kept(name).unwrap_or(usual).clamp(low, high));
    let held = use_mut_ref(|| false);
    use_effect_with((props.room.clone(), *place), move |(room, place)| {
        if let Some(room) = room.cast::<HtmlElement>() {
            browser::style(&room, &format!("--split-{name}"), &place.to_string());
        }
    });
    let put = {
        let place = place.setter();
        move |at: i32, keeping: bool| {
            let at = at.clamp(low, high);
            place.set(at);
            if keeping {
                browser::keep(&key(name), &at.to_string());
            }
        }
    };
    let upright = props.upright;
    let onpointerdown = {
        let held = held.clone();
        Callback::from(move |event: PointerEvent| {
            if let Some(line) = event.target_dyn_into::<Element>() {
                // If the capture fails, dragging only stops when the pointer outruns the divider.
                let _ = line.set_pointer_capture(event.pointer_id());
                *held.borrow_mut() = true;
            }
        })
    };
    let onpointermove = {
        let (held, room, put) = (held.clone(), props.room.clone(), put.clone());
        Callback::from(move |event: PointerEvent| {
            if let (true, Some(at)) = (*held.borrow(), under(&room, &event, upright)) {
                put(at, false);
            }
        })
    };
    let onpointerup = {
        let (room, put) = (props.room.clone(), put.clone());
        Callback::from(move |event: PointerEvent| {
            if let (true, Some(at)) = (held.replace(false), under(&room, &event, upright)) {
                put(at, true);
            }
        })
    };
    let ondblclick = {
        let put = put.clone();
        Callback::from(move |_: MouseEvent| put(usual, true))
    };
    let (at, onkeydown) = (*place, put);
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        let far = if event.shift_key() { 10 * NUDGE } else { NUDGE };
        let to = match event.key().as_str() {
            "ArrowLeft" if upright => at - far,
            "ArrowRight" if upright => at + far,
            "ArrowUp" if !upright => at - far,
            "ArrowDown" if !upright => at + far,
            "Home" => low,
            "End" => high,
            "Enter" => usual,
            _ => return,
        };
        event.prevent_default();
        onkeydown(to, true);
    });
    html! {
        <div class={classes!("divider", if upright { "upright" } else { "level" })} role="separator"
            tabindex="0" aria-label={props.label.clone()}
            aria-orientation={if upright { "vertical" } else { "horizontal" }}
            aria-valuenow={at.to_string()} aria-valuemin={low.to_string()}
            aria-valuemax={high.to_string()} title={props.label.clone()}
            {onpointerdown} {onpointermove} {onpointerup} {ondblclick} {onkeydown} />
    }
}

fn key(name: &str) -> String {
    format!("bivalent.split.{name}")
}

fn kept(name: &str) -> Option<i32> {
    browser::kept(&key(name))?.parse().ok()
}

/// Returns the pointer's position in percent of the container.
fn under(room: &NodeRef, event: &PointerEvent, upright: bool) -> Option<i32> {
    let rect = room.get()?.dyn_into::<Element>().ok()?.get_bounding_client_rect();
    let (at, size) = match upright {
        true => (f64::from(event.client_x()) - rect.left(), rect.width()),
        false => (f64::from(event.client_y()) - rect.top(), rect.height()),
    };
    (size > 0.0).then(|| (at / size * 100.0).round() as i32)
}
