//! Deques. A deque is a list, except that a loop over it fails once it has grown or shrunk.
//!
//! A deque counts these changes. The count would make states differ that behave alike, so it is
//! neither compared nor hashed. Instead, an iterator drops its deque when it gets a version with
//! another count, and that is part of the state.

use super::{Items, Value};
use crate::class::DEQUE_ITERATOR;
use std::sync::Arc;

impl<T> Items<T> {
    pub(crate) fn is_deque(&self) -> bool {
        self.resizes.is_some()
    }

    /// Makes the loops over a deque fail. It has no effect on other collections.
    pub(super) fn end_loops(&mut self) {
        self.resizes = self.resizes.map(|count| count.wrapping_add(1));
    }
}

impl Value {
    /// Turns a new list into a deque.
    pub(crate) fn into_deque(mut self) -> Self {
        if let Self::List(items) = &mut self {
            Arc::make_mut(items).resizes = Some(0);
        }
        self
    }

    fn resizes(&self) -> Option<u32> {
        if let Self::List(items) = self { items.resizes } else { None }
    }

    pub(crate) fn is_deque(&self) -> bool {
        self.resizes().is_some()
    }

    /// Returns the new collection as the next version of the object `old`.
    pub(crate) fn into_version_of(mut self, old: &Self) -> Self {
        if let (Self::List(items), Self::List(old)) = (&mut self, old) {
            let items = Arc::make_mut(items);
            items.resizes = old.resizes;
            if items.len() != old.len() {
                items.end_loops();
            }
        }
        self.with_identity(old.identity())
    }

    /// Returns an iterator over a deque. It is a record whose only field is that deque, or `None`.
    pub(crate) fn deque_iterator(&self) -> Self {
        Self::Record(Arc::new(Items::of_class(vec![self.clone()], DEQUE_ITERATOR.clone())))
    }

    /// True if a loop that began with this deque can continue with its version `new`.
    pub(crate) fn lets_loop_continue(&self, new: &Self) -> bool {
        self.is_deque() && self.resizes() == new.resizes()
    }

    /// True for an iterator whose loop cannot continue once its deque is replaced by `new`.
    pub(super) fn is_iterator_ended_by(&self, new: &Self) -> bool {
        let Self::Record(fields) = self else { return false };
        new.is_deque()
            && fields.class() == Some(&*DEQUE_ITERATOR)
            && !fields[0].lets_loop_continue(new)
    }
}
