//! The messages, timers and persistent state of the ABD register.

use crate::shared::access::{KEY_COUNT, OptionalKey};
use bivalent_engine::check::Value;
use bivalent_engine::sim::ProcessId;

/// The persistent state of a process. Each field has an element per key, and a single register
/// uses the first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// The versions that the local replica holds.
    pub versions: [Version; KEY_COUNT],
    /// At a process without a replica: the sequence number of its last write.
    pub last_written: [u32; KEY_COUNT],
}

/// A register's value, with the tag of the write that produced it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Version {
    /// The write's (sequence number, writer). A greater tag is newer.
    pub tag: (u32, ProcessId),
    pub value: u32,
}

impl Default for Version {
    /// Returns the initial version, before any write.
    fn default() -> Self {
        Self { tag: (0, ProcessId(0)), value: 0 }
    }
}

impl Version {
    pub fn value(self) -> Value {
        Value(self.value)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Message {
    pub key: OptionalKey,
    /// The serial number of the client operation that this message belongs to.
    pub operation: u32,
    pub body: Body,
}

impl Message {
    /// Returns the version in the message, if any.
    pub fn version(&self) -> Option<Version> {
        match self.body {
            Body::QueryReply(version) | Body::Update(version) => Some(version),
            Body::Query | Body::UpdateAck => None,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Body {
    /// Phase 1: asks for the replica's version.
    Query,
    /// Reply to `Query`: the replica's version.
    QueryReply(Version),
    /// Phase 2: asks the replica to store this version, unless its own is newer.
    Update(Version),
    /// Reply to `Update`: the replica's version is now at least as new.
    UpdateAck,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The process invokes its next operation.
    NextOperation,
    /// The process resends its request to the replicas that have not replied.
    Retry,
}

/// The reason why a message, timer or input was ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    /// The process is still waiting for an earlier operation to complete.
    Busy,
    /// The reply is a duplicate, or belongs to a completed phase.
    StaleReply,
}
