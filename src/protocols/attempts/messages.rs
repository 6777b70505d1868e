//! The messages, inputs, outputs and persistent state of the naive consensus algorithms.

use bivalent_engine::check::{ConsensusEvent, Value};
use bivalent_engine::sim::{ProcessId, ProcessSet};
use std::collections::BTreeMap;

/// A message between processes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// The sender's proposal.
    Value(Value),
    /// The sender has accepted the given value.
    Accepted(Value),
    /// The decision of p0, the process that decides for all.
    Decision(Value),
}

/// No timers: these algorithms never retry automatically.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {}

/// The entire state of a process. All of it is persistent, so a crash loses only the messages that
/// arrive while the process is down, and no failure is due to lost state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    pub proposed: Option<Value>,
    /// The proposal received from each process.
    pub received: BTreeMap<ProcessId, Value>,
    /// The value accepted most recently.
    pub accepted: Option<Value>,
    /// The processes known to have accepted each value.
    pub votes: BTreeMap<Value, ProcessSet>,
    pub decided: Option<Value>,
}

/// A request from the user to a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Input {
    Propose(Value),
    /// Resends the messages sent so far.
    Resend,
}

/// A consensus event that a process reports: a proposal, a vote or a decision.
pub type Output = ConsensusEvent;

/// The reason why a message or input was ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    /// The process has already proposed this value.
    AlreadyProposed(Value),
    AlreadyDecided(Value),
    /// The process has already received a value from this sender.
    AlreadyReceived(ProcessId),
    /// The process has accepted this value, and accepts only once.
    AlreadyAccepted(Value),
    NothingToSend,
}
