//! What the processes send, are asked and tell, and what is on their disks.

use bivalent_engine::check::Value;
use bivalent_engine::sim::ProcessId;
use std::collections::BTreeMap;

/// The two phases of a round.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Phase {
    /// Each reports its value.
    #[default]
    Reports,
    /// Each votes for the value that a majority reported, if it saw one.
    Votes,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Stage {
    /// From 1.
    pub round: u32,
    pub phase: Phase,
}

impl Default for Stage {
    fn default() -> Self {
        Self { round: 1, phase: Phase::Reports }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// What its sender reports or votes for at this stage; nothing is `?` in the paper.
    Says(Stage, Option<Value>),
    /// I have decided this.
    Decided(Value),
    /// Say again what you said at this stage.
    Repeat(Stage),
    /// I am in this round already, and reported this in it.
    Ahead(u32, Value),
}

/// It waits for answers, and asks for them again.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Again;

/// All that a process knows, which is on its disk too.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Memory {
    pub proposed: Option<Value>,
    pub stage: Stage,
    /// What it reports in this round.
    pub value: Option<Value>,
    /// What was said at this stage and later ones, and what it said itself in this round.
    pub heard: BTreeMap<(Stage, ProcessId), Option<Value>>,
    pub decided: Option<Value>,
}

/// Nothing can be asked of a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Input {}

/// Why a stimulus was ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    /// It is past this stage.
    Over(Stage),
    Heard(ProcessId),
    Decided(Value),
    /// It has not come to this stage yet.
    NotYet(Stage),
}
