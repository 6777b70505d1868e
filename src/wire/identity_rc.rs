//! A shared pointer that is compared by address.

use std::ops::Deref;
use std::rc::Rc;

/// A reference-counted pointer to a large value. Equality compares the address, not the contents.
#[derive(Default)]
pub struct IdentityRc<T>(Rc<T>);

impl<T> IdentityRc<T> {
    pub fn new(value: T) -> Self {
        Self(Rc::new(value))
    }
}

impl<T: Clone> IdentityRc<T> {
    /// Returns a mutable reference, cloning the value first if it is shared.
    pub fn make_mut(&mut self) -> &mut T {
        Rc::make_mut(&mut self.0)
    }
}

impl<T> Clone for IdentityRc<T> {
    fn clone(&self) -> Self {
        Self(Rc::clone(&self.0))
    }
}

impl<T> PartialEq for IdentityRc<T> {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl<T> Deref for IdentityRc<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}
