//! Monitors: which properties hold in a run, and why.
//!
//! A [`Monitor`] observes a run and gives a [`PropertyVerdict`] with its evidence. Properties are stated
//! over a *problem trait* ([`Consensus`], [`LogicalClock`], [`RegisterProtocol`]), so that
//! one monitor serves every protocol that solves the problem. This module
//! is independent of how a run is scheduled or drawn.
//!
//! # Choosing a monitor
//!
//! A consensus protocol gets its monitors by implementing [`Consensus`]. It only has to report
//! whether it can still terminate, and what it is waiting for. Other protocols combine these:
//!
//! | Monitor | Checks |
//! |---|---|
//! | [`always_monitor`] | An invariant over one fact per process, such as "at most one leader" |
//! | [`invariant_monitor`] | An invariant that depends on earlier states |
//! | [`eventually_monitor`] | A condition that must hold eventually |
//! | [`always_eventually_monitor`] | A condition that must hold again and again |
//!
//! The monitors of a replicated log are in the module `shared::broadcast` of the protocols.

mod clock_condition;
mod consensus;
mod facts;
mod hybrid;
mod register_history;
mod shared_register;
mod store;
mod value;
mod verdict;
mod waits;

pub use bivalent_wire::VerdictStatus;
pub use clock_condition::{ClockCondition, ClockEventKind, LogicalClock, StampedEvent};
pub use consensus::{
    Agreement, Ballot, Consensus, ConsensusEvent, ConsensusTerminology, Integrity,
    ProgressObstacle, Termination, Validity, WaitingFor, consensus_monitors,
    explain_too_few_survivors, majority, senders_in_transit, waiting_for_crashed_senders,
};
pub use facts::{
    Invariant, Liveness, always_eventually_monitor, always_monitor, describe_obstacles,
    eventually_monitor, invariant_monitor, mutual_exclusion_violators,
};
pub use hybrid::hybrid_clock_monitors;
pub use register_history::RegisterEvent;
pub use shared_register::{
    ReadWriteEvent, RegisterProtocol, SharedRegister, consistency_monitors, register_monitors,
};
pub use store::{KEY_COUNT, KeyValueOperation, KeyValueStore, StoreKey};
pub use value::Value;
pub use verdict::{
    GoalKind, Monitor, PropertyVerdict, SearchTraits, VerdictClaim, verdict_with_lost_disks,
};
pub use waits::{MessageWait, can_hear_from, describe_pending, link_works, with_blocking_faults};
