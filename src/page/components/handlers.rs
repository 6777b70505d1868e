//! Event handlers that many components need.

use yew::prelude::*;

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
