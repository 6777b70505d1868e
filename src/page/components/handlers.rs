//! Event handlers that many components need, and the functions that read their events.

use crate::platform::press;
use crate::session::SessionHandle;
use bivalent_draw::Point;
use web_sys::Element;
use yew::prelude::*;

/// A shared handle to the state that the handlers of some events need.
pub trait Controller: Clone + 'static {
    /// Returns a callback that passes its event to `handler`.
    fn on<E: 'static>(&self, handler: fn(&Self, &E)) -> Callback<E> {
        let controller = self.clone();
        Callback::from(move |event| handler(&controller, &event))
    }
}

impl Controller for SessionHandle {}

/// Returns a state that can be set at once, and that takes on `value` whenever that changes.
#[hook]
pub fn use_following_state<T: Clone + PartialEq + 'static>(value: T) -> UseStateHandle<T> {
    let state = use_state_eq(|| value.clone());
    let setter = state.setter();
    use_effect_with(value, move |value| setter.set(value.clone()));
    state
}

/// Returns a callback that stores its argument in `state`.
pub fn state_setter<T: 'static>(state: &UseStateHandle<T>) -> Callback<T> {
    let state = state.setter();
    Callback::from(move |value| state.set(value))
}

/// Returns a handler that ignores its event and stores `value` in `state`.
pub fn on_set<E, T: Clone + 'static>(state: &UseStateHandle<T>, value: T) -> Callback<E> {
    let state = state.setter();
    Callback::from(move |_| state.set(value.clone()))
}

/// Returns a key handler that calls `close` on Escape, provided that something `is_open`.
pub fn on_escape(is_open: bool, close: Callback<()>) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        if is_open && event.key() == "Escape" {
            event.prevent_default();
            close.emit(());
        }
    })
}

/// Returns the direction of an arrow key, as steps to the right and down.
pub fn arrow_direction(key: &str) -> Option<(i32, i32)> {
    match key {
        "ArrowLeft" => Some((-1, 0)),
        "ArrowRight" => Some((1, 0)),
        "ArrowUp" => Some((0, -1)),
        "ArrowDown" => Some((0, 1)),
        _ => None,
    }
}

/// Returns the pointer's position within an element that is magnified by `zoom`.
pub fn position_in(node: &NodeRef, zoom: f64, event: &MouseEvent) -> Option<Point> {
    let area = node.cast::<Element>()?.get_bounding_client_rect();
    let (x, y) = (f64::from(event.client_x()), f64::from(event.client_y()));
    Some(Point::new((x - area.left()) / zoom, (y - area.top()) / zoom))
}

/// Returns an attribute of the event's target, or of its nearest ancestor that has it.
pub fn attribute_at(event: &Event, name: &str) -> Option<String> {
    press::closest(event, &format!("[{name}]"))?.get_attribute(name)
}

/// Returns the result of [`attribute_at`] as a number.
pub fn number_at(event: &Event, name: &str) -> Option<u32> {
    attribute_at(event, name)?.parse().ok()
}
