//! The replicated service: a small key-value store.

use crate::check::Event;
use bivalent_consistency::RegisterAction;
use std::fmt;

/// The number of keys.
pub const KEYS: usize = 3;

/// A key, shown as a letter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Key(pub u8);

impl fmt::Display for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(["a", "b", "c"][usize::from(self.0) % KEYS])
    }
}

/// An operation on the store.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Operation {
    /// Sets the value. Returns the old one.
    Put(Key, u32),
    /// Adds to the value. Returns the sum. It does not commute with `Put`.
    Add(Key, u32),
    /// Returns the value.
    Get(Key),
}

impl Operation {
    pub fn key(self) -> Key {
        let (Self::Put(key, _) | Self::Add(key, _) | Self::Get(key)) = self;
        key
    }

    /// Returns the equivalent invocation on a register.
    pub fn asked(self) -> RegisterAction {
        match self {
            Self::Put(_, new) => RegisterAction::Write(i64::from(new).into()),
            Self::Add(_, more) => RegisterAction::Add(more.into()),
            Self::Get(_) => RegisterAction::Read(None),
        }
    }

    /// Returns the equivalent response of a register. Operations that return the old value or the
    /// sum become compare-and-sets.
    pub fn answered(self, result: u32) -> Event {
        let (expected, new) = match self {
            Self::Put(_, new) => (result, new),
            Self::Add(_, more) => (result.wrapping_sub(more), result),
            Self::Get(_) => {
                return Event::Ends(RegisterAction::Read(Some(i64::from(result).into())));
            }
        };
        let (expected, new) = (i64::from(expected).into(), i64::from(new).into());
        Event::Ends(RegisterAction::CompareAndSet { expected, new, was_set: Some(true) })
    }
}

impl fmt::Display for Operation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Operation::Put(key, value) => write!(f, "{key} := {value}"),
            Operation::Add(key, value) => write!(f, "{key} += {value}"),
            Operation::Get(key) => write!(f, "{key}?"),
        }
    }
}

/// A key-value store in which all values start at 0.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Store(pub [u32; KEYS]);

impl Store {
    /// Executes an operation. Returns the result.
    pub fn apply(&mut self, operation: Operation) -> u32 {
        let value = &mut self.0[usize::from(operation.key().0) % KEYS];
        match operation {
            Operation::Put(_, new) => std::mem::replace(value, new),
            Operation::Add(_, more) => {
                *value = value.wrapping_add(more);
                *value
            }
            Operation::Get(_) => *value,
        }
    }
}

impl fmt::Display for Store {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [a, b, c] = self.0;
        write!(f, "a={a} b={b} c={c}")
    }
}
