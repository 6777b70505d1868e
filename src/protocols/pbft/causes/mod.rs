//! Finds the cause of a violation or a stall in a run of PBFT.

mod lost_request;

use super::bugs::Bug;
use super::config::Config;
use super::digest::Digest;
use super::messages::{Message, Output, SignedRequest, View};
use super::monitors::{ReplicationEvent, RequestId, SequenceNumber};
use super::process::PbftProcess;
use super::replica::signers;
use super::state::ReplicaState;
use bivalent_engine::run::{Cause, Trace};
use bivalent_engine::sim::{GlobalState, ProcessId, ProcessSet};
use bivalent_wire::say;
use bivalent_wire::words::{Language, list, quoted};

type Run<'a> = Trace<'a, PbftProcess>;

/// An event at a correct process, with its step.
type Report = (u32, ProcessId, ReplicationEvent);

pub fn find(run: &Run, language: Language) -> Option<Cause> {
    let report = |&(step, p, output): &(u32, ProcessId, &Output)| match output {
        Output::Event(event) if !run.byzantine.contains(p) => Some((step, p, *event)),
        _ => None,
    };
    let reports: Vec<Report> = run.outputs.iter().filter_map(report).collect();
    let (end, ..) = *reports.last()?;
    let mut last = reports.iter().filter(|(step, ..)| *step == end);
    last.find_map(|second| match second.2 {
        ReplicationEvent::Accepted { .. } => byzantine_reply(run, end, second.1, language),
        _ => reports.iter().find_map(|first| divergence(run, *first, *second, language)),
    })
}

/// Explains why two replicas committed or executed different requests, if they did.
fn divergence(run: &Run, first: Report, second: Report, language: Language) -> Option<Cause> {
    use ReplicationEvent::{Committed, Executed};
    let ((early, p, one), (late, q, other)) = (first, second);
    match (one, other) {
        (Committed { sequence, digest, .. }, Committed { sequence: s, digest: d, .. })
            if sequence == s && digest != d =>
        {
            Conflict::new(run, sequence, [first, second], language)?.explain()
        }
        (Executed { sequence, request, .. }, Executed { sequence: s, request: r, .. })
            if sequence == s && request != r =>
        {
            let cause = equivocation(run, sequence, [p, q], language)?;
            let cause =
                cause.show(early, say!(language, "{p} commits a request", "{p} 提交一个请求"));
            Some(cause.show(late, say!(language, "{q} commits another", "{q} 提交另一个请求")))
        }
        _ => None,
    }
}

/// The commit of a request at a correct replica.
#[derive(Clone, Copy)]
struct Commit {
    step: u32,
    replica: ProcessId,
    view: View,
    digest: Digest,
}

impl Commit {
    fn of_report(run: &Run, (step, replica, event): Report) -> Option<Self> {
        let ReplicationEvent::Committed { view, digest: prefix, .. } = event else { return None };
        // The event has only a prefix of the digest, but a request prepares before it commits.
        let digest = run.outputs.iter().find_map(|(.., output)| match output {
            Output::Prepared(.., digest) if digest.prefix_u64() == prefix => Some(*digest),
            _ => None,
        })?;
        Some(Self { step, replica, view, digest })
    }
}

/// Two commits of different requests at one sequence number.
struct Conflict<'a> {
    run: &'a Run<'a>,
    config: &'a Config,
    /// The replicas that were Byzantine or lost their disks.
    faulty: ProcessSet,
    sequence: SequenceNumber,
    /// The commit in the lower view, or the earlier one if the views are equal.
    old: Commit,
    new: Commit,
    language: Language,
}

impl<'a> Conflict<'a> {
    fn new(
        run: &'a Run<'a>,
        sequence: SequenceNumber,
        [first, second]: [Report; 2],
        language: Language,
    ) -> Option<Self> {
        let (first, second) = (Commit::of_report(run, first)?, Commit::of_report(run, second)?);
        let (old, new) = if first.view <= second.view { (first, second) } else { (second, first) };

        let config = run.states.first()?.2.config();
        let lost_storage = Output::Event(ReplicationEvent::LostStorage);
        let wiped = run.outputs.iter().filter(|it| *it.2 == lost_storage).map(|it| it.1);
        let faulty = wiped.chain(run.byzantine.iter()).filter(|p| config.is_replica(*p)).collect();
        Some(Self { run, config, faulty, sequence, old, new, language })
    }

    fn explain(&self) -> Option<Cause> {
        let Self { run, sequence, old, new, language, .. } = *self;
        let cause = if old.view == new.view {
            let replicas = [old.replica, new.replica];
            let cause = equivocation(run, sequence, replicas, language)?;
            match self.small_quorums_in_one_view() {
                Some(deeper) => Cause { steps: cause.steps, ..deeper },
                None => cause,
            }
        } else {
            self.explain_view_change()?
        };

        let show = |cause: Cause, commit: Commit| {
            let (p, request) = (commit.replica, self.name(commit.digest));
            cause.show(commit.step, say!(language, "{p} commits {request}", "{p} 提交{request}"))
        };
        Some(show(show(cause, old), new))
    }

    /// Returns the injected bug, unless too many replicas are faulty even for the correct protocol.
    fn suspected_bug(&self) -> Option<Bug> {
        self.config.bug.0.filter(|_| self.faulty.len() <= self.config.faults)
    }

    /// Explains how an equivocating primary got both requests committed, if quorums are too small.
    fn small_quorums_in_one_view(&self) -> Option<Cause> {
        let Self { sequence, old, new, language, .. } = *self;
        let (these, those) = (self.voters(old)?, self.voters(new)?);
        if self.suspected_bug() != Some(Bug::QuorumOffByOne) || self.share_correct(these, those) {
            return None;
        }

        let primary = self.config.primary(old.view);
        let (p, x, these) = (old.replica, self.name(old.digest), list(language, these.iter()));
        let (q, y, those) = (new.replica, self.name(new.digest), list(language, those.iter()));
        let explanation = say!(
            language,
            "{p} committed {x} at sequence number {sequence} with the votes of {these}, and {q} committed {y} with those of {those}. The primary {primary} had proposed both, and no correct replica is in both quorums.",
            "{p} 凭 {these} 的票在序号 {sequence} 提交了{x}，{q} 凭 {those} 的票提交了{y}。主节点 {primary} 同时提议了这两个请求，而两个法定人数的交集中没有正确的副本。"
        );
        Some(Cause::new(self.small_quorums_title(), explanation))
    }

    fn small_quorums_title(&self) -> String {
        let size = self.config.quorum;
        say!(self.language, "A quorum of {size} is too small", "法定人数只有 {size}，数量不足")
    }

    /// True if a correct replica is in both sets.
    fn share_correct(&self, these: ProcessSet, those: ProcessSet) -> bool {
        !these.intersection(those).without(self.faulty).is_empty()
    }

    /// Returns the states of the correct replicas, each with the step that led to it.
    fn correct_states(&self) -> impl Iterator<Item = (u32, ProcessId, &'a ReplicaState)> {
        let states = self.run.states.iter().filter(|(_, p, _)| !self.run.byzantine.contains(*p));
        states.filter_map(|&(step, p, it)| Some((step, p, &*it.as_replica()?.state)))
    }

    /// Returns the replicas whose COMMITs were counted for a commit.
    fn voters(&self, commit: Commit) -> Option<ProcessSet> {
        let mut states = self.correct_states();
        let (.., state) =
            states.find(|(step, p, _)| (*step, *p) == (commit.step, commit.replica))?;
        let mut votes = state.log.get(&self.sequence)?.commits.clone();
        votes.retain(|vote| (vote.view, vote.digest) == (commit.view, commit.digest));
        Some(signers(&votes))
    }

    /// Returns the request with this digest, if a correct replica knew it.
    fn request(&self, digest: Digest) -> Option<&'a SignedRequest> {
        self.correct_states().find_map(|(.., state)| state.bodies.get(&digest))
    }

    /// Names a request by its operation, as the diagram does.
    fn name(&self, digest: Digest) -> String {
        if digest == Digest::NULL {
            return say!(self.language, "the null request", "空请求");
        }
        let Some(request) = self.request(digest) else {
            return say!(self.language, "an unknown request", "一个未知的请求");
        };

        let operation = |commit: Commit| self.request(commit.digest).map(|it| it.operation);
        if operation(self.old) == operation(self.new) {
            // Only their IDs tell the two requests apart.
            let id = RequestId::of(request);
            return quoted(&format!("{id} {}", request.operation));
        }
        quoted(&request.operation.to_string())
    }
}

/// Finds conflicting PRE-PREPAREs of one view that the two replicas received.
fn equivocation(
    run: &Run,
    sequence: SequenceNumber,
    [p, q]: [ProcessId; 2],
    language: Language,
) -> Option<Cause> {
    let proposals = |to: ProcessId| {
        run.received.iter().filter_map(move |it| match it.message {
            Message::PrePrepare(vote, request) if it.to == to && vote.sequence == sequence => {
                Some((it.step, vote, request))
            }
            _ => None,
        })
    };
    proposals(p).find_map(|(first, vote, request)| {
        let (second, ..) = proposals(q).find(|(_, other, attached)| {
            let differs = other.digest != vote.digest
                || request.is_some() && attached.is_some() && *attached != request;
            other.view == vote.view && differs
        })?;
        let primary = vote.signer();
        let title = say!(
            language,
            "The primary {primary} equivocated",
            "主节点 {primary} 发出了矛盾的消息"
        );
        let explanation = say!(
            language,
            "It sent {p} and {q} different requests for sequence number {sequence}, and each of them collected enough votes for its own.",
            "它就序号 {sequence} 给 {p} 和 {q} 发送了不同的请求，两者各自都凑够了票数。"
        );
        let cause = Cause::new(title, explanation);
        let cause = cause.blame(first, say!(language, "{p} gets one request", "{p} 收到一个请求"));
        Some(cause.blame(second, say!(language, "{q} gets another", "{q} 收到另一个请求")))
    })
}

/// Finds a Byzantine replica's reply among those on which a client accepted a wrong result.
fn byzantine_reply(run: &Run, end: u32, client: ProcessId, language: Language) -> Option<Cause> {
    let replies = || {
        run.received.iter().filter_map(|it| match it.message {
            Message::Reply(reply) if it.to == client => Some((it.step, reply)),
            _ => None,
        })
    };
    let (_, last) = replies().find(|(step, _)| *step == end && run.property == "replies")?;
    let (step, reply) = replies().find(|(_, it)| {
        (it.timestamp, it.outcome) == (last.timestamp, last.outcome)
            && run.byzantine.contains(it.signer())
    })?;
    let p = reply.signer();
    let title =
        say!(language, "{client} trusted a Byzantine reply", "{client} 相信了拜占庭节点的应答");
    let explanation = say!(
        language,
        "It accepted a wrong result from too few correct replicas, counting the reply of {p}.",
        "支持这个错误结果的正确副本太少，它却算上 {p} 的应答接受了结果。"
    );
    let cause = Cause::new(title, explanation);
    let cause =
        cause.blame(step, say!(language, "{client} gets {p}'s reply", "{client} 收到 {p} 的应答"));
    Some(cause.show(end, say!(language, "{client} accepts the result", "{client} 接受结果")))
}

/// Names the gap that a new view left in the sequence numbers, and the replicas that wait at it.
pub fn explain_stall(all: &dyn GlobalState<PbftProcess>, language: Language) -> Option<String> {
    let gap_at = |p: ProcessId| {
        let local = all.state_of(p);
        if local.status.is_down() || local.is_byzantine {
            return None;
        }
        gap(&local.process.as_replica()?.state)
    };
    let first = all.ids().find_map(gap_at)?;
    let who = list(language, all.ids().filter(|p| gap_at(*p) == Some(first)));
    Some(say!(
        language,
        "A new view left sequence number {first} empty, so {who} cannot execute the requests after it.",
        "新视图把序号 {first} 空了下来，所以 {who} 无法执行排在它后面的请求。"
    ))
}

/// Returns the next sequence number to execute, if the replica's last NEW-VIEW skips it.
fn gap(state: &ReplicaState) -> Option<SequenceNumber> {
    let next = state.last_executed + 1;
    let new_view = state.new_view.as_ref()?;
    let following = new_view.pre_prepares.iter().find(|vote| vote.sequence >= next)?;
    let is_checkpointed = new_view.view_changes.iter().any(|change| change.stable >= next);
    (following.sequence > next && !is_checkpointed).then_some(next)
}
