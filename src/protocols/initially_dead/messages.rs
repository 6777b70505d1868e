//! The messages, timer and persistent state of the protocol for initially dead processes.

use bivalent_engine::check::Value;
use bivalent_engine::sim::{ProcessId, ProcessSet};
use std::collections::BTreeMap;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// Announces that the sender is alive (stage 1 of the protocol).
    Alive,
    /// Stage 2: the sender's proposal and the processes that it heard from in stage 1.
    Report(Report),
    /// Requests a retransmission of the receiver's latest message.
    Resend,
}

/// A process's stage 2 message: its proposal and the processes that it heard from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Report {
    pub value: Value,
    pub heard: ProcessSet,
}

/// The timer on which a process requests the retransmission of missing messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RetryTimer;

/// The state of a process. All of it is persistent.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    pub proposed: Option<Value>,
    /// The processes heard from in stage 1.
    pub heard: ProcessSet,
    /// The stage 2 reports received, including this process's own.
    pub reports: BTreeMap<ProcessId, Report>,
    pub decided: Option<Value>,
}

/// The protocol has no inputs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Input {}

/// The reason why a message was ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    /// The message is a duplicate, or stage 1 is already complete.
    Redundant,
    AlreadyDecided(Value),
}
