//! State that outlives its component, so that closing a dialog keeps what was typed into it.

use crate::context::use_page_context;
use std::any::Any;
use std::cell::RefCell;
use std::collections::BTreeMap;
use yew::prelude::*;

/// A state's latest value, and the number of the document that was open.
type Kept = (u32, Box<dyn Any>);

thread_local! {
    static KEPT: RefCell<BTreeMap<&'static str, Kept>> = const { RefCell::new(BTreeMap::new()) };
}

/// Returns a state that starts with the last value that the user gave the state `name`, unless
/// another document has been opened since.
#[hook]
pub fn use_kept_state<T, F>(name: &'static str, initial: F) -> UseStateHandle<T>
where
    T: Clone + PartialEq + 'static,
    F: FnOnce() -> T,
{
    let document = use_page_context().session.opened_count();
    let state = use_state_eq(|| {
        let last = KEPT.with_borrow(|kept| {
            let (_, value) = kept.get(name).filter(|(owner, _)| *owner == document)?;
            value.downcast_ref::<T>().cloned()
        });
        last.unwrap_or_else(initial)
    });

    // An untouched form follows the run, which may have changed by the time it is opened again.
    let first = use_memo((), |()| (*state).clone());
    KEPT.with_borrow_mut(|kept| {
        let is_kept = kept.get(name).is_some_and(|(owner, _)| *owner == document);
        if is_kept || *state != *first {
            kept.insert(name, (document, Box::new((*state).clone())));
        }
    });
    state
}
