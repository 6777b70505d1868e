//! The replicated service: a small key-value store.

use super::register_history::to_history_value;
use crate::check::RegisterEvent;
use bivalent_consistency::RegisterAction;
use std::fmt;

/// The number of keys in the replicated key-value store.
pub const KEY_COUNT: usize = 3;

/// A key, shown as a letter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct StoreKey(pub u8);

impl fmt::Display for StoreKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(["a", "b", "c"][usize::from(self.0) % KEY_COUNT])
    }
}

/// An operation on the store.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum KeyValueOperation {
    /// Sets the value. Returns the old one.
    Put(StoreKey, u32),
    /// Adds to the value. Returns the sum. It does not commute with `Put`.
    Add(StoreKey, u32),
    /// Returns the value.
    Get(StoreKey),
}

impl KeyValueOperation {
    pub fn key(self) -> StoreKey {
        let (Self::Put(key, _) | Self::Add(key, _) | Self::Get(key)) = self;
        key
    }

    /// Returns the equivalent invocation on a register.
    pub fn to_invocation(self) -> RegisterAction {
        match self {
            Self::Put(_, new) => RegisterAction::Write(to_history_value(new)),
            Self::Add(_, more) => RegisterAction::Add(more.into()),
            Self::Get(_) => RegisterAction::Read(None),
        }
    }

    /// Returns the equivalent response of a register. Operations that return the old value or the
    /// sum become compare-and-sets.
    pub fn to_response(self, result: u32) -> RegisterEvent {
        let (expected, new) = match self {
            Self::Put(_, new) => (result, new),
            Self::Add(_, more) => (result.wrapping_sub(more), result),
            Self::Get(_) => {
                let read = Some(to_history_value(result));
                return RegisterEvent::Respond(RegisterAction::Read(read));
            }
        };
        let [expected, new] = [expected, new].map(to_history_value);
        RegisterEvent::Respond(RegisterAction::CompareAndSet { expected, new, was_set: Some(true) })
    }
}

impl fmt::Display for KeyValueOperation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            KeyValueOperation::Put(key, value) => write!(f, "{key} := {value}"),
            KeyValueOperation::Add(key, value) => write!(f, "{key} += {value}"),
            KeyValueOperation::Get(key) => write!(f, "{key}?"),
        }
    }
}

/// A key-value store in which all values start at 0.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct KeyValueStore(pub [u32; KEY_COUNT]);

impl KeyValueStore {
    /// Executes an operation. Returns the result.
    pub fn apply(&mut self, operation: KeyValueOperation) -> u32 {
        let value = &mut self.0[usize::from(operation.key().0) % KEY_COUNT];
        match operation {
            KeyValueOperation::Put(_, new) => std::mem::replace(value, new),
            KeyValueOperation::Add(_, more) => {
                *value = value.wrapping_add(more);
                *value
            }
            KeyValueOperation::Get(_) => *value,
        }
    }
}

impl fmt::Display for KeyValueStore {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [a, b, c] = self.0;
        write!(f, "a={a} b={b} c={c}")
    }
}
