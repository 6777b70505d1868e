//! The messages and timers of primary-backup replication.

use crate::shared::access::KEY_COUNT;
use bivalent_engine::check::{StoreKey, Value};

/// A copy of the whole key-value store, with a version that counts its writes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct VersionedStore {
    /// The number of writes applied.
    pub version: u32,
    pub values: [u32; KEY_COUNT],
}

impl VersionedStore {
    pub fn get(&self, StoreKey(key): StoreKey) -> Value {
        Value(self.values[usize::from(key) % KEY_COUNT])
    }

    pub fn set(&mut self, StoreKey(key): StoreKey, Value(value): Value) {
        self.version += 1;
        self.values[usize::from(key) % KEY_COUNT] = value;
    }
}

/// A read or write of one key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct StoreOperation {
    pub key: StoreKey,
    /// The value to write, or `None` for a read.
    pub writes: Option<Value>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// An operation, with the sender's serial number for it.
    Request(u32, StoreOperation),
    /// The reply to the request with this serial number: the value read or written.
    Reply(u32, Value),
    /// The primary's store, sent to a backup.
    Replicate(VersionedStore),
    /// The backup has stored this version.
    Ack(u32),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The process invokes its next operation.
    NextOperation,
    /// The process resends its request to the primary.
    Retry,
    /// The primary resends its store to the backups that lack it.
    Replicate,
}

/// The reason why a message, timer or input was ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    /// The process is still waiting for an earlier operation to complete.
    Busy,
    /// The reply is for an operation that has already completed.
    StaleReply,
    /// The backup's store is at least as new as the one received.
    Outdated,
}
