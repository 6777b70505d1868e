//! What the processes send and tell, and what is on their disks.

use bivalent_engine::check::Value;
use bivalent_engine::sim::{ProcessId, ProcessSet};
use std::collections::BTreeMap;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// First stage: I am alive.
    Alive,
    /// Second stage: this is what I propose, and these I heard of in the first.
    Heard(Told),
    /// Say again what you said last.
    Repeat,
}

/// What a process says of itself in the second stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Told {
    pub value: Value,
    pub heard: ProcessSet,
}

/// It waits for others, and asks them again.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Again;

/// All that a process knows, which is on its disk too.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Memory {
    pub proposed: Option<Value>,
    /// Of whom it heard in the first stage.
    pub heard: ProcessSet,
    /// What it was told in the second, and what it told itself.
    pub told: BTreeMap<ProcessId, Told>,
    pub decided: Option<Value>,
}

/// Nothing can be asked of a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Input {}

/// Why a stimulus was ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    /// It has heard of enough processes, or of this one.
    NotNeeded,
    Decided(Value),
}
