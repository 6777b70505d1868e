//! Symbolic signatures, which are unforgeable by construction.

use super::ProcessId;
use super::process::Context;
use std::ops::Deref;

/// A value signed by a process.
///
/// Only [`Context::sign`] creates one, always in the name of the context's process, and it is immutable. So a
/// Byzantine process can copy, replay or withhold what others signed, but never forge it. All theorems on
/// authenticated Byzantine faults assume that.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Signed<T> {
    value: T,
    by: ProcessId,
}

impl<T> Signed<T> {
    pub fn signer(&self) -> ProcessId {
        self.by
    }
}

impl<T> Deref for Signed<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.value
    }
}

impl Context {
    /// Signs a value.
    pub fn sign<T>(&self, value: T) -> Signed<T> {
        Signed { value, by: self.me }
    }
}
