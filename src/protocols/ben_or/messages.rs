//! The messages, timer and persistent state of Ben-Or's protocol.

use bivalent_engine::check::Value;
use bivalent_engine::sim::ProcessId;
use std::collections::BTreeMap;

/// The two phases of a round.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Phase {
    /// Each process reports its value.
    #[default]
    Report,
    /// Each process votes for the value that a majority reported, if there is one.
    Vote,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RoundPhase {
    /// The round number, from 1.
    pub round: u32,
    pub phase: Phase,
}

impl Default for RoundPhase {
    fn default() -> Self {
        Self { round: 1, phase: Phase::Report }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// The sender's report or vote in this round and phase. `None` is the paper's `?`.
    ReportOrVote(RoundPhase, Option<Value>),
    /// The sender has decided this value.
    Decided(Value),
    /// Requests a retransmission of the receiver's message for this round and phase.
    Resend(RoundPhase),
    /// Reply to `Resend` from a process in a later round: that round, and the value that it
    /// reported there.
    CatchUp(u32, Value),
}

/// The timer on which a process requests the retransmission of missing messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RetryTimer;

/// The state of a process. All of it is persistent.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    pub proposed: Option<Value>,
    pub stage: RoundPhase,
    /// The value reported in the current round.
    pub value: Option<Value>,
    /// The messages received for the current and later phases, and the process's own messages in
    /// this round.
    pub received: BTreeMap<(RoundPhase, ProcessId), Option<Value>>,
    pub decided: Option<Value>,
}

/// The protocol has no inputs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Input {}

/// The reason why a message was ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    /// The process has already left the phase that the message belongs to.
    Stale(RoundPhase),
    AlreadyReceived(ProcessId),
    AlreadyDecided(Value),
    /// The process has not yet reached the phase that the message asks about.
    NotReached(RoundPhase),
}
