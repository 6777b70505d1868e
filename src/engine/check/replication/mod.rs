//! State machine replication with Byzantine replicas.
//!
//! Every property here is about *correct* replicas and clients: those that never were Byzantine and never lost their
//! stable storage. A replica that turns Byzantine is excluded from then on.

mod answered;
mod assumptions;
mod bounded_log;
mod claims;
mod exactly_once;
mod one_execution;
mod requested;
mod same_request;
mod store;
mod total_order;
mod watch;

pub use answered::Answered;
pub use assumptions::Assumptions;
pub use bounded_log::BoundedLog;
pub use exactly_once::ExactlyOnce;
pub use one_execution::OneExecution;
pub use requested::Requested;
pub use same_request::SameRequest;
pub use store::{KEYS, Key, Operation, Store};
pub use total_order::TotalOrder;
pub use watch::{Rule, Watch};

use crate::check::{Status, Verdict, Wait};
use crate::sim::{GlobalState, LocalState, Process, ProcessId, ProcessSet, Time, digest_of};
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

impl fmt::Display for RequestId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}#{}", self.client, self.timestamp)
    }
}

/// A sequence number, from 1.
pub type Sequence = u32;

/// The operation that a client requests. It is not part of a run's digest, since older links have check digests
/// without it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Asks(pub Operation);

impl Hash for Asks {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

/// An output of a replica or a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Deed {
    /// A client issued a request.
    Issued {
        request: RequestId,
        asks: Asks,
        /// True for a read-only request, which gets no sequence number.
        read: bool,
    },
    /// A replica took part in assigning a sequence number.
    Took {
        place: Sequence,
        /// Its high water mark.
        high: Sequence,
    },
    /// A replica committed a request at a sequence number.
    Committed {
        place: Sequence,
        view: u32,
        /// The digest of the request.
        digest: u64,
    },
    /// A replica executed a sequence number, irrevocably.
    Executed {
        place: Sequence,
        /// `None` for the null request.
        request: Option<RequestId>,
        /// The operation; `None` if the request had been executed before.
        done: Option<Operation>,
        /// The digest of the state after it.
        state: u64,
    },
    /// A replica fetched the state after this sequence number from others.
    Restored { place: Sequence },
    /// A client accepted a result.
    Accepted {
        request: RequestId,
        /// The operation that it requested.
        operation: Operation,
        /// True for a read-only request, which gets no sequence number.
        read: bool,
        result: u32,
    },
    /// A replica recovered without its stable storage. No guarantee covers it any more.
    Forgot,
}

/// The fault tolerance of a configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tolerance {
    /// The number of replicas, n. They are numbered from 0.
    pub replicas: u32,
    /// f, the number of Byzantine replicas that are tolerated.
    pub faults: u32,
    /// The quorum size.
    pub quorum: u32,
    /// The number of matching replies that a client waits for.
    pub answers: u32,
    /// The timeout after which a replica suspects the primary.
    pub patience: Time,
}

/// The problem trait of state machine replication: replicas, some of which may be Byzantine,
/// execute client requests as a single correct server would.
pub trait Replication: Process {
    /// The replication event in an output.
    fn deed(output: &Self::Output) -> Option<Deed>;

    /// The tolerance that the process is configured for; the same for all.
    fn tolerance(&self) -> Tolerance;

    /// The pending request of a client. For one that is down, the one that it will repeat after recovery.
    fn awaits(slot: LocalState<'_, Self>) -> Option<RequestId>;

    /// True if a request can still be answered without the replicas that crashed permanently.
    fn can_answer(configuration: &dyn GlobalState<Self>, request: RequestId) -> bool;

    /// The wait-for chain of the request.
    fn missing(configuration: &dyn GlobalState<Self>, request: RequestId) -> Vec<Wait>;
}

/// The tolerance that the processes of a run are configured for.
fn tolerance<P: Replication>(engine: &dyn GlobalState<P>) -> Tolerance {
    engine.slot(ProcessId(0)).process.tolerance()
}

/// Describes the replicas that were Byzantine or had lost their storage by `step`, and notes if
/// they exceed the tolerated number. Also returns the steps at which they became faulty. `None` if
/// there are none.
pub fn faulty_by<P: Replication>(
    engine: &dyn GlobalState<P>,
    step: u32,
    language: Language,
) -> Option<(String, Vec<u32>)> {
    let Tolerance { replicas, faults, .. } = tolerance(engine);
    let is_meant = |(since, p): &&(u32, ProcessId)| *since <= step && p.0 < replicas;
    let lied = || engine.turned().iter().filter(is_meant);
    let forgot = || engine.forgotten().iter().filter(is_meant);
    let one = |(since, p): &(u32, ProcessId)| {
        say!(language, "{p} (step {since})", "{p}（第 {since} 步）")
    };
    let mut told = Vec::new();
    if lied().next().is_some() {
        let who = list(language, lied().map(one));
        told.push(say!(language, "{who} had turned traitor", "{who}已叛变"));
    }
    if forgot().next().is_some() {
        let who = list(language, forgot().map(one));
        told.push(say!(language, "{who} had come back with an empty disk", "{who}丢失了磁盘数据"));
    }
    if told.is_empty() {
        return None;
    }
    let (count, told) = (
        lied().chain(forgot()).map(|(_, p)| *p).collect::<ProcessSet>().len(),
        told.join(&say!(language, ", ", "，")),
    );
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

/// Adds the faulty replicas to a violation.
fn blaming<P: Replication>(
    engine: &dyn GlobalState<P>,
    verdict: Verdict,
    language: Language,
) -> Verdict {
    let last = verdict.witness.last().copied().unwrap_or_default();
    let is_violated = verdict.status == Status::Violated;
    match faulty_by(engine, last, language).filter(|_| is_violated) {
        Some(cause) => verdict.because(cause, language),
        None => verdict,
    }
}

/// Digest of the part of a step that matters for replication, as in [`crate::check::Monitor::heeds`].
fn heeded<P: Replication>(told: &[P::Output]) -> Option<u128> {
    let deeds: Vec<&P::Output> = told.iter().filter(|output| P::deed(output).is_some()).collect();
    (!deeds.is_empty()).then(|| digest_of(&deeds))
}
