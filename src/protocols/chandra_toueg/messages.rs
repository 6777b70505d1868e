//! The messages, timers, inputs and persistent state of Chandra-Toueg consensus.

use bivalent_engine::check::Value;
use bivalent_engine::sim::{ProcessId, ProcessSet};
use std::collections::BTreeMap;

/// A process's estimate of the decision. Its timestamp is the round in which it was adopted from a
/// coordinator, or 0 for the initial value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Estimate {
    pub timestamp: u32,
    pub value: Value,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// Phase 1: the sender's estimate, sent to the coordinator of this round.
    Estimate(u32, Estimate),
    /// Phase 2: the coordinator's proposal for this round.
    Proposal(u32, Value),
    /// Phase 3: the sender adopted the proposal of this round.
    Ack(u32),
    /// Phase 3: the sender suspects the coordinator of this round.
    Nack(u32),
    /// Phase 4: the decided value.
    Decide(Value),
    /// A heartbeat with the sender's current round.
    Heartbeat(u32),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// Retransmits unanswered messages and sends heartbeats.
    Retransmit,
    /// The failure detector's timeout for the coordinator.
    Suspicion,
}

/// The progress of a process within its current round.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum RoundState {
    /// Waiting for the coordinator's proposal.
    #[default]
    AwaitingProposal,
    /// The coordinator is waiting for estimates.
    CollectingEstimates,
    /// The coordinator has proposed its estimate and is waiting for replies.
    AwaitingAcks { acks: ProcessSet, nacks: ProcessSet },
}

/// The persistent state of a process.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    pub proposed: Option<Value>,
    pub estimate: Option<Estimate>,
    /// The current round, from 1.
    pub round: u32,
    pub round_state: RoundState,
    /// The estimates received for the current and later rounds, by (round, sender).
    pub estimates: BTreeMap<(u32, ProcessId), Estimate>,
    /// The proposals received for future rounds.
    pub proposals: BTreeMap<u32, Value>,
    pub decided: Option<Value>,
}

/// A request from the user to a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Input {
    /// Makes the receiving process suspect that the given process has crashed.
    Suspect(ProcessId),
}

/// The reason why a message or input was ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    /// The process has already left the round that the message belongs to.
    StaleRound(u32),
    AlreadyDecided(Value),
    /// The message is a duplicate, or a majority has already replied.
    Redundant,
    /// The process to be suspected is already suspected, or is the suspecting process itself.
    CannotSuspect(ProcessId),
}
