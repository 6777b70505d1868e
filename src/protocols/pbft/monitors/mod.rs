//! Monitors for state machine replication with Byzantine replicas.
//!
//! Every property here is about *correct* replicas and clients: those that never were Byzantine and never lost their
//! stable storage. A replica that turns Byzantine is excluded from then on.

mod agreement;
mod assumptions;
mod bounded_log;
mod event_rule;
mod exactly_once;
pub(super) mod executions;
mod replies;
mod termination;
mod total_order;
mod validity;

pub use agreement::CommitAgreement;
pub use assumptions::AssumptionMonitor;
pub use bounded_log::BoundedLog;
pub use event_rule::{EventRule, RuleMonitor};
pub use exactly_once::ExactlyOnce;
pub use replies::ReplyConsistency;
pub use termination::RequestTermination;
pub use total_order::TotalOrder;
pub use validity::RequestValidity;

use super::messages::Request;
use super::process::run_config;
use crate::pbft::config::Config;
use crate::pbft::messages::Output;
use crate::pbft::process::PbftProcess;
use bivalent_engine::check::{KeyValueOperation, PropertyVerdict, VerdictStatus};
use bivalent_engine::sim::{GlobalState, ProcessId, ProcessSet, Signed, digest_of};
use bivalent_wire::say;
use bivalent_wire::words::{Language, list};
use std::fmt;
use std::hash::{Hash, Hasher};

/// The ID of a request: its client and request number. Shown as `p4#2`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RequestId {
    pub client: ProcessId,
    /// The timestamp, which increases with each request of the client.
    pub timestamp: u32,
}

impl RequestId {
    pub fn of(request: &Signed<Request>) -> Self {
        Self { client: request.signer(), timestamp: request.timestamp }
    }
}

impl fmt::Display for RequestId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}#{}", self.client, self.timestamp)
    }
}

/// A sequence number, from 1.
pub type SequenceNumber = u32;

/// The operation that a client requests. It is left out of a run's digest, so that the digests in
/// older scenario URLs stay valid.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RequestedOperation(pub KeyValueOperation);

impl Hash for RequestedOperation {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

/// An output of a replica or a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ReplicationEvent {
    /// A client issued a request.
    Issued {
        request: RequestId,
        operation: RequestedOperation,
        /// True for a read-only request, which gets no sequence number.
        read: bool,
    },
    /// A replica took part in assigning a sequence number.
    Assigned {
        sequence: SequenceNumber,
        /// The replica's high water mark: the highest sequence number that it may accept.
        high: SequenceNumber,
    },
    /// A replica committed a request at a sequence number.
    Committed {
        sequence: SequenceNumber,
        view: u32,
        /// The digest of the request.
        digest: u64,
    },
    /// A replica executed a sequence number, irrevocably.
    Executed {
        sequence: SequenceNumber,
        /// `None` for the null request.
        request: Option<RequestId>,
        /// The operation; `None` if the request had been executed before.
        operation: Option<KeyValueOperation>,
        /// The digest of the replica's state after the execution.
        state: u64,
    },
    /// A replica fetched from others the state as of `sequence`.
    Restored { sequence: SequenceNumber },
    /// A client accepted a result.
    Accepted {
        request: RequestId,
        /// The operation that the client requested.
        operation: KeyValueOperation,
        /// True for a read-only request, which gets no sequence number.
        read: bool,
        result: u32,
    },
    /// A replica recovered without its stable storage. No guarantee covers it any more.
    LostStorage,
}

/// Describes the replicas that were Byzantine or had lost their storage by `step`, and notes if
/// they exceed the tolerated number. Also returns the steps at which they became faulty. `None` if
/// there are none.
pub fn describe_faulty_replicas(
    engine: &dyn GlobalState<PbftProcess>,
    step: u32,
    language: Language,
) -> Option<(String, Vec<u32>)> {
    let Config { replicas, faults, .. } = *run_config(engine);
    let is_meant = |(since, p): &&(u32, ProcessId)| *since <= step && p.0 < replicas;
    let lied = || engine.byzantine_onsets().iter().filter(is_meant);
    let forgot = || engine.storage_losses().iter().filter(is_meant);
    let one = |(since, p): &(u32, ProcessId)| {
        say!(language, "{p} (step {since})", "{p}（第 {since} 步）")
    };
    let mut told = Vec::new();
    if lied().next().is_some() {
        let who = list(language, lied().map(one));
        told.push(say!(language, "{who} had become Byzantine", "{who}已成为拜占庭节点"));
    }
    if forgot().next().is_some() {
        let who = list(language, forgot().map(one));
        told.push(say!(language, "{who} had restarted with an empty disk", "{who}丢失了磁盘数据"));
    }
    if told.is_empty() {
        return None;
    }
    let count = lied().chain(forgot()).map(|(_, p)| *p).collect::<ProcessSet>().len();
    let told = told.join(&say!(language, ", ", "，"));
    let steps = lied().chain(forgot()).map(|(since, _)| *since).collect();
    let told = match count > faults {
        true => say!(
            language,
            "By then {told}: more than the {faults} that can be tolerated",
            "在此之前 {told}：超过了能容忍的 {faults} 个",
        ),
        false => say!(language, "By then {told}", "在此之前 {told}"),
    };
    Some((told, steps))
}

/// If `verdict` is a violation, adds the replicas that were faulty by then to its explanation.
fn with_faulty_replicas(
    engine: &dyn GlobalState<PbftProcess>,
    verdict: PropertyVerdict,
    language: Language,
) -> PropertyVerdict {
    let last = verdict.witness.last().copied().unwrap_or_default();
    let is_violated = verdict.status == VerdictStatus::Violated;
    let cause = describe_faulty_replicas(engine, last, language).filter(|_| is_violated);
    verdict.with_cause(cause, language)
}

/// Digest of the part of a step that matters for replication, as in [`bivalent_engine::check::Monitor::input_digest`].
fn replication_digest(outputs: &[Output]) -> Option<u128> {
    let events: Vec<&Output> = outputs.iter().filter(|output| output.event().is_some()).collect();
    (!events.is_empty()).then(|| digest_of(&events))
}
