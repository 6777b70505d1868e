//! What the processes send, are asked and tell.

use crate::access::KEYS;
use bivalent_engine::check::{Key, Value};

/// The whole store after so many writes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    /// The number of the last write.
    pub number: u32,
    pub values: [u32; KEYS],
}

impl State {
    pub fn get(&self, Key(key): Key) -> Value {
        Value(self.values[usize::from(key) % KEYS])
    }

    pub fn set(&mut self, Key(key): Key, Value(value): Value) {
        self.number += 1;
        self.values[usize::from(key) % KEYS] = value;
    }
}

/// What somebody wants of the store.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Wish {
    pub key: Key,
    /// What is to be written; nothing if it is to be read.
    pub writes: Option<Value>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// A wish, with its number among those of its sender.
    Request(u32, Wish),
    /// The wish of this number is done; what was read or written.
    Reply(u32, Value),
    /// The primary's store, to be kept.
    Copy(State),
    /// The store is kept as of this write.
    Kept(u32),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// It begins its next operation.
    Next,
    /// It asks the primary again.
    Again,
    /// The primary sends its store again to those who lack it.
    Spread,
}

/// Why something was ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    /// It is at another operation.
    Busy,
    /// It has had this answer.
    NotNeeded,
    /// Its own store is newer.
    Old,
}
