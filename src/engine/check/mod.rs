//! Monitors: which properties hold in a run, and why.
//!
//! A [`Monitor`] observes a run and gives a [`Verdict`] with its evidence. Properties are stated
//! over a *problem trait* ([`Consensus`], [`LogicalClock`], [`Replication`], [`Safekeeping`],
//! [`Registers`]), so that one monitor serves every protocol that solves the problem. This module
//! is independent of how a run is scheduled or drawn.

mod answers;
mod clock_condition;
mod consensus;
mod facts;
mod hybrid;
mod replication;
mod safekeeping;
mod shared_register;
mod verdict;
mod waits;

pub use answers::Event;
pub use bivalent_wire::Status;
pub use clock_condition::{ClockCondition, Local, LogicalClock, Stamp};
pub use consensus::{
    Agreement, Ballot, Consensus, Integrity, Missing, Notice, Obstacle, Prospect, Termination,
    Terms, Validity, Value, consensus_monitors, last_words, too_few_left, under_way,
};
pub use facts::{
    Invariant, always, always_eventually, always_eventually_together, at_most_one, eventually,
    invariant,
};
pub use hybrid::hybrid_monitors;
pub use replication::{
    Answered, Asks, Assumptions, BoundedLog, Deed, ExactlyOnce, KEYS, Key, OneExecution, Operation,
    Replication, RequestId, Requested, Rule, SameRequest, Sequence, Store, Tolerance, TotalOrder,
    Watch, faulty_by,
};
pub use safekeeping::{Held, Incident, Safekeeping, safekeeping_monitors};
pub use shared_register::{
    Moment, Registers, SharedRegister, consistency_monitors, register_monitors,
};
pub use verdict::{Claim, Monitor, Verdict};
pub use waits::Wait;
