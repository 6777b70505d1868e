//! What the processes send, are asked and tell, and what is on their disks.

use bivalent_engine::check::Value;
use bivalent_engine::sim::{ProcessId, ProcessSet};
use std::collections::BTreeMap;

/// What a process would decide, and in which round it took that over from a coordinator: 0 if from nobody.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Estimate {
    pub since: u32,
    pub value: Value,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// To the coordinator of this round: my estimate is this.
    Estimate(u32, Estimate),
    /// From it: take this over.
    Proposal(u32, Value),
    /// To it: I have.
    Ack(u32),
    /// To it: I have not, for I suspect you.
    Nack(u32),
    /// This is decided.
    Decide(Value),
    /// I am here, in this round.
    Here(u32),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// Say again what nobody answered, and that it is here.
    Again,
    /// Nothing was heard of the coordinator for so long.
    Silence,
}

/// What a process does in its round.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Task {
    /// It waits for the coordinator's proposal.
    #[default]
    Waits,
    /// It is the coordinator, and waits for estimates.
    Collects,
    /// It is the coordinator, has proposed its estimate, and waits for answers.
    Asks { acks: ProcessSet, nacks: ProcessSet },
}

/// What a process knows, which is on its disk too.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Memory {
    pub proposed: Option<Value>,
    pub estimate: Option<Estimate>,
    /// From 1.
    pub round: u32,
    pub task: Task,
    /// The estimates that it was sent for this round and later ones.
    pub estimates: BTreeMap<(u32, ProcessId), Estimate>,
    /// The proposals of rounds that it has not come to.
    pub proposals: BTreeMap<u32, Value>,
    pub decided: Option<Value>,
}

/// What can be asked of a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Input {
    /// To take this process to have crashed.
    Suspect(ProcessId),
}

/// Why a stimulus was ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    /// This round is over for it.
    Over(u32),
    Decided(Value),
    /// It has heard this already, or from enough others.
    NotNeeded,
    /// It suspects this process already, or is asked to suspect itself.
    CannotSuspect(ProcessId),
}
