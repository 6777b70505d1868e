//! What the processes send and tell, and what is on their disks.

use bivalent_engine::check::Value;
use bivalent_engine::sim::ProcessId;
use std::collections::{BTreeMap, BTreeSet};

/// What a process says in a round.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Says {
    /// To the phase's coordinator: I could accept these values.
    Acceptable(BTreeSet<Value>),
    /// From the coordinator: lock this value.
    Lock(Value),
    /// To the coordinator: I have locked it.
    Locked,
    /// To all: these are my locks, each with its phase.
    Locks(BTreeMap<Value, u32>),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// Something that was said in this round, with all values that the sender knows to be proposed.
    Round(u32, Says, BTreeSet<Value>),
    /// I have decided this.
    Decided(Value),
}

/// The round is over.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RoundOver;

/// All that a process knows, which is on its disk too.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Memory {
    pub proposed: Option<Value>,
    /// From 1.
    pub round: u32,
    /// The values that it knows to be proposed: `PROPER` in the paper.
    pub proper: BTreeSet<Value>,
    /// The values that it has locked, each with the phase in which it did so last.
    pub locks: BTreeMap<Value, u32>,
    /// What it was told in this round.
    pub heard: BTreeMap<ProcessId, Says>,
    /// As a coordinator: the value that all are to lock in this phase.
    pub chosen: Option<Value>,
    pub decided: Option<Value>,
}

/// Nothing can be asked of a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Input {}

/// Why a stimulus was ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    /// The message comes after the end of its round.
    Late(u32),
    /// This process has said so already.
    Heard(ProcessId),
    Decided(Value),
}
