//! The variables that runs have changed. A fix under which no variable of a property changes may
//! satisfy that property by doing nothing.

use crate::value::Value;
use std::cell::RefCell;
use std::collections::BTreeSet;

thread_local! {
    static CHANGED: RefCell<BTreeSet<usize>> = const { RefCell::new(BTreeSet::new()) };
}

/// Returns the indexes of the variables that a process in this thread has changed since the
/// previous call.
pub fn take_changed_variables() -> BTreeSet<usize> {
    CHANGED.take()
}

pub fn note_changes(before: &[Value], after: &[Value]) {
    CHANGED.with_borrow_mut(|changed| {
        for (index, (old, new)) in before.iter().zip(after).enumerate() {
            if old != new {
                changed.insert(index);
            }
        }
    });
}
