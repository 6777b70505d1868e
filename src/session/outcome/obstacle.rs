//! The structural reasons why waiting processes cannot be served. A slow run has none.

use super::request::request_targets;
use crate::run::Cursor;
use bivalent_engine::check::{VerdictClaim, VerdictStatus, can_hear_from, link_works};
use bivalent_engine::run::{ProtocolText, Purpose, Quorum};
use bivalent_engine::sim::{
    PARTS_PER_THOUSAND, Process, ProcessId, ProcessSet, ProcessStatus, Time,
};
use bivalent_wire::words::Language;

/// The Byzantine behaviour that certainly helps no quorum.
const SILENT_BEHAVIOUR: &str = "silent";

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Obstacle {
    /// No correct process is up.
    NoProcess,
    /// No process can make a request.
    NoClient,
    /// Only this number of servers takes part, which is less than a quorum.
    TooFew(u32),
    /// No connected group has a quorum.
    Fragmented,
    /// A group has a quorum, but the waiting processes are outside it.
    CutOff,
    /// The protocol explains it in its own terms.
    OfProtocol,
    /// The waiting processes need messages from these, which they cannot reach.
    Unreachable(ProcessSet),
    /// Nothing more happens.
    Silence,
    /// The goal's monitor has proved that it cannot be reached.
    Impossible,
    /// The lookup has ended without a result.
    LostLookup,
}

impl Obstacle {
    /// Looks for a reason that applies to every process of `waiting`.
    pub fn find(now: &Cursor, waiting: ProcessSet) -> Option<Self> {
        let (engine, running) = (now.engine(), now.running());
        if running.is_empty() {
            return Some(Self::NoProcess);
        }
        if waiting.is_empty() {
            let has_client = !request_targets(&now.state).intersection(running).is_empty();
            return (!has_client || engine.is_quiescent()).then_some(Self::NoClient);
        }
        let explained = || now.protocol().explain_blocking(engine, waiting, Language::English);
        let is_impossible = || {
            now.goal.purpose.decides_once()
                && waiting == running
                && now.goal_monitors().any(|goal| goal.status(engine) == VerdictStatus::Impossible)
        };
        (now.goal.quorum.and_then(|quorum| missing_quorum(now, quorum, waiting)))
            .or_else(|| explained().map(|_| Self::OfProtocol))
            .or_else(|| unreachable_senders(now, waiting).map(Self::Unreachable))
            .or_else(|| engine.is_quiescent().then_some(Self::Silence))
            .or_else(|| is_impossible().then_some(Self::Impossible))
    }
}

/// True if a message that was sent by `time` is still to arrive. It may come from beyond a fault.
pub(super) fn awaits_old_message(now: &Cursor, time: Time) -> bool {
    let (engine, running) = (now.engine(), now.running());
    !engine.is_quiescent()
        && engine.configuration().buffer.iter().any(|(key, envelope)| {
            let flight = engine.delivery_state(key);
            flight.sent <= time
                && !flight.held
                && running.contains(envelope.to)
                && !engine.network().is_cut(envelope.id.from, envelope.to)
        })
}

/// Returns the processes that may answer a message.
pub(super) fn responsive(now: &Cursor) -> ProcessSet {
    now.processes(|state| {
        let behaviour =
            state.behaviour().and_then(|index| state.process.behaviours().get(usize::from(index)));
        state.status == ProcessStatus::Up && behaviour != Some(&SILENT_BEHAVIOUR)
    })
}

/// Returns the groups of responsive processes that can exchange messages, directly or not.
pub(super) fn connected_groups(now: &Cursor) -> Vec<ProcessSet> {
    groups_among(now, responsive(now))
}

/// Divides some processes into the groups that working links connect.
pub(super) fn groups_among(now: &Cursor, mut left: ProcessSet) -> Vec<ProcessSet> {
    let mut groups = Vec::new();
    while let Some(p) = left.iter().next() {
        let reached = closure(p, left, &|from, to| link_works(now.engine(), from, to));
        let group = closure(p, reached, &|to, from| link_works(now.engine(), from, to));
        left = left.without(group);
        groups.push(group);
    }
    groups
}

fn closure(
    start: ProcessId,
    among: ProcessSet,
    is_linked: &dyn Fn(ProcessId, ProcessId) -> bool,
) -> ProcessSet {
    let mut found = ProcessSet::from_iter([start]);
    let mut frontier = vec![start];
    while let Some(p) = frontier.pop() {
        for q in among.without(found).iter().filter(|q| is_linked(p, *q)) {
            found.insert(q);
            frontier.push(q);
        }
    }
    found
}

fn missing_quorum(now: &Cursor, quorum: Quorum, waiting: ProcessSet) -> Option<Obstacle> {
    let servers_in = |group: ProcessSet| group.intersection(quorum.servers).len();
    let groups =
        connected_groups(now).into_iter().filter(|group| servers_in(*group) >= quorum.size);
    let with_quorum = groups.fold(ProcessSet::default(), ProcessSet::union);
    if !with_quorum.intersection(waiting).is_empty() || may_be_told(now, waiting) {
        return None;
    }
    Some(match servers_in(responsive(now)) {
        up if up < quorum.size => Obstacle::TooFew(up),
        _ if with_quorum.is_empty() => Obstacle::Fragmented,
        _ => Obstacle::CutOff,
    })
}

/// True if only bad luck may have kept a served process from telling a waiting one.
fn may_be_told(now: &Cursor, waiting: ProcessSet) -> bool {
    let network = now.engine().network();
    let is_unreliable = |from, to| {
        let is_lossy = (1..PARTS_PER_THOUSAND).contains(&network.quality(from, to).loss);
        link_works(now.engine(), from, to)
            && (is_lossy || now.goal.purpose == Purpose::Log && !now.engine().is_timed())
    };
    let served = responsive(now).without(waiting);
    served.iter().any(|from| waiting.iter().any(|to| is_unreliable(from, to)))
}

/// Returns the senders that the waiting processes cannot do without, if each lacks one.
fn unreachable_senders(now: &Cursor, waiting: ProcessSet) -> Option<ProcessSet> {
    let engine = now.engine();
    if !now.goal.never_gives_up && !engine.is_quiescent() {
        return None;
    }
    let (mut starved, mut senders) = (ProcessSet::default(), ProcessSet::default());
    for claim in now.goal_monitors().flat_map(|goal| goal.claims(engine)) {
        let VerdictClaim::Awaits { who, need, from, .. } = claim else { continue };
        let absent: ProcessSet =
            from.iter().filter(|q| !can_hear_from(engine, who, *q, false)).collect();
        if waiting.contains(who) && !absent.is_empty() && from.len() - absent.len() < need {
            starved.insert(who);
            senders = senders.union(absent);
        }
    }
    (starved == waiting).then_some(senders)
}
