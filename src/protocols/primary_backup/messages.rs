//! The messages and timers of primary-backup replication.

use crate::access::KEYS;
use bivalent_engine::check::{Key, Value};

/// The whole store after a number of writes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    /// The number of writes applied.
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

/// A read or write of one key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Wish {
    pub key: Key,
    /// The value to write, or `None` for a read.
    pub writes: Option<Value>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// An operation, with the sender's serial number for it.
    Request(u32, Wish),
    /// The reply to the request with this serial number: the value read or written.
    Reply(u32, Value),
    /// The primary's store, sent to a backup.
    Copy(State),
    /// The backup has stored this version.
    Kept(u32),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The process invokes its next operation.
    Next,
    /// The process resends its request to the primary.
    Again,
    /// The primary resends its store to the backups that lack it.
    Spread,
}

/// The reason why a message, timer or input was ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    /// Another operation is pending.
    Busy,
    /// The reply is for an operation that has already completed.
    NotNeeded,
    /// The local store is at least as new.
    Old,
}
