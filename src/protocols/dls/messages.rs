//! The messages, timer and persistent state of the DLS protocol.

use bivalent_engine::check::Value;
use bivalent_engine::sim::ProcessId;
use std::collections::{BTreeMap, BTreeSet};

/// The content of a message within a round.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Payload {
    /// To the coordinator of the phase: the values acceptable to the sender.
    Acceptable(BTreeSet<Value>),
    /// From the coordinator: a request to lock this value.
    Lock(Value),
    /// To the coordinator: the sender has locked the value.
    Ack,
    /// To all: the sender's locks, each with its phase.
    Locks(BTreeMap<Value, u32>),
}

impl Payload {
    /// Returns the values, if this is a list of acceptable ones.
    pub fn list(&self) -> Option<&BTreeSet<Value>> {
        if let Self::Acceptable(values) = self { Some(values) } else { None }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// A message of one round: the round number, the payload, and all values that the sender knows
    /// were proposed (`PROPER` in the paper).
    Round(u32, Payload, BTreeSet<Value>),
    /// The sender has decided this value.
    Decided(Value),
}

/// The timer that ends a round.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RoundTimer;

/// The state of a process. All of it is persistent.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    pub proposed: Option<Value>,
    /// The current round, from 1.
    pub round: u32,
    /// The values known to have been proposed: `PROPER` in the paper.
    pub proper: BTreeSet<Value>,
    /// The locked values, each with the phase in which it was last locked.
    pub locks: BTreeMap<Value, u32>,
    /// The messages received in the current round.
    pub received: BTreeMap<ProcessId, Payload>,
    /// At the coordinator: the value that it asks all to lock in this phase.
    pub chosen: Option<Value>,
    pub decided: Option<Value>,
}

/// The protocol has no inputs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Input {}

/// The reason why a message was ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    /// The message arrived after its round had ended.
    Late(u32),
    /// A message from this sender was already received in this round.
    AlreadyReceived(ProcessId),
    AlreadyDecided(Value),
}
