//! Monitors: which properties hold in a run, and why.
//!
//! A [`Monitor`] observes a run and gives a [`PropertyVerdict`] with its evidence. Properties are stated
//! over a *problem trait* ([`Consensus`], [`LogicalClock`], [`Replication`], [`ReplicatedBalance`],
//! [`RegisterProtocol`]), so that one monitor serves every protocol that solves the problem. This module
//! is independent of how a run is scheduled or drawn.

mod clock_condition;
mod consensus;
mod dependability;
mod facts;
mod hybrid;
mod register_history;
mod replication;
mod shared_register;
mod value;
mod verdict;
mod waits;

pub use bivalent_wire::VerdictStatus;
pub use clock_condition::{ClockCondition, ClockEventKind, LogicalClock, StampedEvent};
pub use consensus::{
    Agreement, Ballot, Consensus, ConsensusEvent, ConsensusTerminology, DecisionProspect,
    Integrity, ProgressObstacle, Termination, Validity, WaitingFor, consensus_monitors,
    explain_too_few_survivors, senders_in_transit, waiting_for_crashed_senders,
};
pub use dependability::{BalanceEvent, BalanceReading, ReplicatedBalance, dependability_monitors};
pub use facts::{
    Invariant, always_eventually_monitor, always_monitor, batched_always_eventually_monitor,
    eventually_monitor, invariant_monitor, mutual_exclusion_violators,
};
pub use hybrid::hybrid_clock_monitors;
pub use register_history::RegisterEvent;
pub use replication::{
    AssumptionMonitor, BoundedLog, CommitAgreement, EventRule, ExactlyOnce, FaultTolerance,
    KEY_COUNT, KeyValueOperation, KeyValueStore, Replication, ReplicationEvent, ReplyConsistency,
    RequestId, RequestTermination, RequestValidity, RequestedOperation, RuleMonitor,
    SequenceNumber, StoreKey, TotalOrder, describe_faulty_replicas,
};
pub use shared_register::{
    ReadWriteEvent, RegisterProtocol, SharedRegister, consistency_monitors, register_monitors,
};
pub use value::Value;
pub use verdict::{Monitor, PropertyVerdict, VerdictClaim};
pub use waits::MessageWait;
