//! Termination: every correct process decides eventually.

use super::{Consensus, ConsensusEvent, ProgressObstacle, Value, WaitingFor};
use crate::check::waits::{append_blocking_faults, can_hear_from, group_by_reason};
use crate::check::{MessageWait, Monitor, PropertyVerdict, VerdictClaim, VerdictStatus};
use crate::sim::{GlobalState, LocalState, ProcessId, ProcessSet, ProcessStatus, digest_of};
use bivalent_wire::property::TERMINATION;
use bivalent_wire::words::{Language, Phrase, list, one_of};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;

/// The maximum number of undecided processes for which the explanation says what they wait for. The
/// rest are only counted.
const MAX_LISTED_WAITS: usize = 7;

/// Termination: every correct process decides eventually. A process is correct unless it has
/// crashed permanently; one that may recover must decide after recovery.
///
/// A finite run never violates it. It holds once all correct processes have decided, is impossible
/// if one of them never can, and is not yet satisfied (`Pending`) otherwise.
#[derive(Clone, Debug, Default)]
pub struct Termination {
    decided: BTreeMap<ProcessId, u32>,
    /// The correct processes without a decision.
    undecided: ProcessSet,
    /// The step at which each process crashed permanently.
    stopped: BTreeMap<ProcessId, u32>,
    /// The step of each process's last vote.
    voted: BTreeMap<ProcessId, u32>,
    is_required: bool,
}

impl Termination {
    /// Creates a monitor whose property [must hold eventually](Monitor::must_hold_eventually).
    pub fn required() -> Self {
        Self { is_required: true, ..Self::default() }
    }

    /// The processes that have to decide and have not.
    fn must_still_decide<'a, P: Consensus>(
        &'a self,
        configuration: &'a dyn GlobalState<P>,
    ) -> impl Iterator<Item = ProcessId> + 'a {
        configuration.ids().filter(|p| {
            configuration.state_of(*p).status != ProcessStatus::Stopped
                && !self.decided.contains_key(p)
        })
    }

    /// True if a process can never decide in the failure model in force.
    fn can_never_decide<P: Consensus>(engine: &dyn GlobalState<P>, p: ProcessId) -> bool {
        if P::can_decide(engine, p, ProcessSet::default()) {
            return false;
        }

        let wiped = engine.may_lose_storage();
        wiped.is_empty() || !P::can_decide(engine, p, wiped)
    }

    fn describe_all_decided<P: Consensus>(
        &self,
        engine: &dyn GlobalState<P>,
        language: Language,
    ) -> String {
        let who = list(language, self.decided.keys());
        let gone = |p: &ProcessId| !self.decided.contains_key(p);
        let gone: Vec<ProcessId> = engine.ids().filter(gone).collect();
        let excused = list(language, &gone);
        match (self.decided.len(), gone.len()) {
            (0, _) => say!(
                language,
                "Every process crashed permanently, so none has to decide.",
                "所有进程都已永久崩溃，因此没有进程必须做出决定。",
            ),
            (1, 0) => say!(language, "{who} has decided.", "{who} 已做出决定。"),
            (_, 0) => {
                say!(language, "Every process has decided: {who}.", "所有进程都已做出决定：{who}。",)
            }
            (1, _) => say!(
                language,
                "{who} has decided. Crashed permanently, and so exempt: {excused}.",
                "{who} 已做出决定。{excused} 已永久崩溃，不必做出决定。",
            ),
            _ => say!(
                language,
                "{who} have decided. Crashed permanently, and so exempt: {excused}.",
                "{who} 已做出决定。{excused} 已永久崩溃，不必做出决定。",
            ),
        }
    }

    /// Explains which processes can never decide and why. Also returns the steps of the crashes and
    /// votes that cause this.
    fn impossible<P: Consensus>(
        &self,
        engine: &dyn GlobalState<P>,
        language: Language,
    ) -> (String, Vec<u32>) {
        let hopeless =
            self.must_still_decide(engine).filter(|p| Self::can_never_decide(engine, *p));
        let obstacles = hopeless.map(|p| (p, P::explain_obstacle(engine, p, language)));
        let blocked = group_by_reason(obstacles, language);
        let text = blocked.iter().map(|(who, ProgressObstacle { why, .. })| {
            say!(language, "{who} can never decide: {why}", "{who} 再也无法做出决定：{why}")
        });
        let text = text.collect::<Vec<_>>().join(&say!(language, "; ", "；"));
        let steps = blocked.iter().flat_map(|(_, ProgressObstacle { crashed, voters, .. })| {
            let crashes = crashed.iter().filter_map(|p| self.stopped.get(&p));
            crashes.chain(voters.iter().filter_map(|p| self.voted.get(&p)))
        });
        (say!(language, "{text}.", "{text}。"), steps.copied().collect())
    }

    fn pending<P: Consensus>(&self, engine: &dyn GlobalState<P>, language: Language) -> String {
        // Processes that are up but blocked unless another loses its stable storage are named together.
        let is_blocked = |p: &ProcessId| {
            !engine.state_of(*p).status.is_down()
                && !P::can_decide(engine, *p, ProcessSet::default())
        };
        let (blocked_ones, owing): (Vec<ProcessId>, Vec<ProcessId>) =
            self.must_still_decide(engine).partition(is_blocked);
        let obstacles = blocked_ones.iter().map(|&p| (p, P::explain_obstacle(engine, p, language)));
        let reasons = group_by_reason(obstacles, language).into_iter();
        let blocked = reasons.map(|(who, ProgressObstacle { why, .. })| {
            say!(
                language,
                "{who} can decide only if a process restarts with an empty disk and takes part again: {why}",
                "只有某个进程丢失磁盘数据后重启并重新参与，{who} 才能做出决定：{why}",
            )
        });
        let text = owing.iter().take(MAX_LISTED_WAITS).map(|p| describe_wait(engine, *p, language));
        let mut waits: Vec<String> = blocked.chain(text).collect();
        match owing.len().saturating_sub(MAX_LISTED_WAITS) {
            0 => {}
            1 => waits.push(say!(language, "one more has not decided", "另有 1 个进程尚未决定",)),
            more => waits.push(say!(
                language,
                "{more} more have not decided",
                "另有 {more} 个进程尚未决定",
            )),
        }
        let waits = waits.join(&say!(language, "; ", "；"));
        match engine.is_quiescent() {
            true => say!(
                language,
                "{waits}. Nothing more happens unless you intervene.",
                "{waits}。运行已结束。你可以继续干预。",
            ),
            false => say!(language, "{waits}.", "{waits}。"),
        }
    }
}

/// True if `p` can currently reach a quorum.
fn reaches_quorum<P: Consensus>(engine: &dyn GlobalState<P>, p: ProcessId) -> bool {
    let reached = engine.ids().filter(|q| can_hear_from(engine, p, *q, false));
    reached.count() as u32 >= P::quorum_size(engine)
}

/// The decision that messages in transit announce to a process, and their senders.
fn decision_in_transit<P: Consensus>(
    engine: &dyn GlobalState<P>,
    p: ProcessId,
) -> Option<(Value, ProcessSet)> {
    let messages = engine.messages().map(|(_, envelope)| envelope);
    let may_retry = P::retries_by_itself(engine, p) && reaches_quorum(engine, p);
    let counts = |from| !may_retry || can_hear_from(engine, p, from, true);
    let text = messages.filter(|one| one.to == p && counts(one.id.from));
    let mut text = text.filter_map(|one| Some((one.id.from, P::announced_decision(one.message)?)));
    let (first, value) = text.next()?;
    let others = text.filter(|(_, other)| *other == value).map(|(from, _)| from);
    Some((value, others.chain([first]).collect()))
}

/// Returns the event that a running process is waiting for. For a process that retries by itself
/// and can hear from too few senders, that is its next attempt.
fn effective_wait<P: Consensus>(engine: &dyn GlobalState<P>, p: ProcessId) -> WaitingFor {
    let missing = P::waiting_for(engine, p);
    let (from, sent, need) = match missing {
        WaitingFor::Messages(MessageWait { from, sent, need, .. }) => (from, sent, need),
        WaitingFor::Decision(from) => (from, ProcessSet::default(), 1),
        _ => return missing,
    };
    let helpers =
        from.iter().filter(|q| can_hear_from(engine, p, *q, sent.contains(*q))).count() as u32;
    let may_retry = || P::retries_by_itself(engine, p) && reaches_quorum(engine, p);
    if helpers < need && may_retry() { WaitingFor::Retry } else { missing }
}

/// Describes the event that a process is waiting for.
fn describe_wait<P: Consensus>(
    engine: &dyn GlobalState<P>,
    p: ProcessId,
    language: Language,
) -> String {
    let nobody = ProcessSet::default();
    let hindered = |sentence, who| append_blocking_faults(engine, sentence, p, who, language);
    match engine.state_of(p).status {
        ProcessStatus::Up => {}
        ProcessStatus::Paused => {
            return say!(
                language,
                "{p} is paused, and still has to decide when it resumes",
                "{p} 已暂停，继续运行后仍须做出决定",
            );
        }
        _ => {
            return say!(
                language,
                "{p} is down, and still has to decide if it restarts",
                "{p} 已崩溃，若重启则仍须做出决定",
            );
        }
    }
    if let Some((value, from)) = decision_in_transit(engine, p) {
        let who = one_of(language, from.iter());
        let what = P::TERMINOLOGY.outcome.say(language);
        let sentence = say!(
            language,
            "{p} waits for {what} {value} from {who}",
            "{p} 在等待 {who} 的“{what} {value}”",
        );
        return hindered(sentence, (from, from, nobody, nobody));
    }
    match effective_wait(engine, p) {
        WaitingFor::Proposal => say!(language, "{p} waits for a proposal", "{p} 在等待提议"),
        WaitingFor::Coin if reaches_quorum(engine, p) => {
            say!(language, "{p} waits for its coin flip", "{p} 在等待抛硬币的结果")
        }
        WaitingFor::Coin => {
            let sentence = say!(
                language,
                "{p} waits for its coin flip, but cannot reach a quorum",
                "{p} 在等待抛硬币的结果，但能联系到的进程不足法定人数",
            );
            hindered(sentence, (engine.surviving(), nobody, nobody, nobody))
        }
        WaitingFor::Retry if reaches_quorum(engine, p) => {
            say!(language, "{p} will retry", "{p} 将重新尝试")
        }
        WaitingFor::Retry => {
            let sentence = say!(
                language,
                "{p} will retry, but cannot reach a quorum",
                "{p} 将重新尝试，但能联系到的进程不足法定人数",
            );
            hindered(sentence, (engine.surviving(), nobody, nobody, nobody))
        }
        WaitingFor::Request(what) => {
            let what = what.say(language);
            say!(
                language,
                "{p} decides only if it is asked to {what}",
                "只有要求 {p} {what}，它才会做出决定",
            )
        }
        WaitingFor::Decision(from) if from.is_empty() => {
            say!(language, "{p} has not decided", "{p} 还没有做出决定")
        }
        WaitingFor::Decision(from) => {
            let who = one_of(language, from.iter());
            let sentence = say!(
                language,
                "{p} waits to learn the outcome from {who}",
                "{p} 在等待 {who} 告知结果",
            );
            hindered(sentence, (from, nobody, nobody, nobody))
        }
        WaitingFor::Messages(wait) => wait.describe(engine, language),
    }
}

/// Returns what process `who` waits for, as a prediction that tests can check.
fn claim<P: Consensus>(engine: &dyn GlobalState<P>, who: ProcessId) -> Option<VerdictClaim> {
    if engine.state_of(who).status != ProcessStatus::Up {
        return None;
    }
    if let Some((_, from)) = decision_in_transit(engine, who) {
        return Some(VerdictClaim::Awaits { who, kind: P::TERMINOLOGY.outcome, need: 1, from });
    }
    Some(match effective_wait(engine, who) {
        WaitingFor::Messages(wait) => wait.claim(),
        WaitingFor::Decision(from) if from.is_empty() => return None,
        WaitingFor::Decision(from) => {
            VerdictClaim::Awaits { who, kind: P::TERMINOLOGY.outcome, need: 1, from }
        }
        WaitingFor::Retry | WaitingFor::Coin => VerdictClaim::Retries { who },
        WaitingFor::Proposal | WaitingFor::Request(_) => VerdictClaim::Stuck { who },
    })
}

impl<P: Consensus> Monitor<P> for Termination {
    fn property(&self) -> (&'static str, Phrase) {
        (TERMINATION, phrase!("termination", "可终止性"))
    }

    fn on_output(&mut self, step: u32, process: ProcessId, output: &P::Output) {
        if let Some(ConsensusEvent::Voted { .. }) = P::consensus_event(output) {
            self.voted.insert(process, step);
        }
    }

    fn on_state(&mut self, step: u32, process: ProcessId, state: LocalState<'_, P>) {
        if state.status == ProcessStatus::Stopped {
            self.stopped.entry(process).or_insert(step);
        }
        if P::decision(state).is_some() {
            self.decided.entry(process).or_insert(step);
        }

        let is_owing =
            state.status != ProcessStatus::Stopped && !self.decided.contains_key(&process);
        self.undecided.set(process, is_owing);
    }

    fn input_digest(&self, _: &[P::Output], state: LocalState<'_, P>) -> Option<u128> {
        Some(digest_of(&(P::decision(state).is_some(), state.status == ProcessStatus::Stopped)))
    }

    fn must_hold_eventually(&self) -> bool {
        self.is_required
    }

    fn waiting_processes(&self) -> ProcessSet {
        self.undecided
    }

    fn is_goal_reached(&self) -> Option<bool> {
        Some(self.undecided.is_empty())
    }

    fn status(&self, engine: &dyn GlobalState<P>) -> VerdictStatus {
        let mut owing = self.must_still_decide(engine).peekable();
        if owing.peek().is_none() {
            return VerdictStatus::Holds;
        }
        match !P::all_can_decide(engine) && owing.any(|p| Self::can_never_decide(engine, p)) {
            true => VerdictStatus::Impossible,
            false => VerdictStatus::Pending,
        }
    }

    fn verdict(&self, engine: &dyn GlobalState<P>, language: Language) -> PropertyVerdict {
        let status = Monitor::<P>::status(self, engine);
        let decisions = || self.decided.values().copied().collect();
        let (why, witness): (String, Vec<u32>) = match status {
            VerdictStatus::Holds => (self.describe_all_decided(engine, language), decisions()),
            VerdictStatus::Impossible => self.impossible(engine, language),
            _ => (self.pending(engine, language), decisions()),
        };
        PropertyVerdict::new(status, why, &witness)
    }

    fn claims(&self, engine: &dyn GlobalState<P>) -> Vec<VerdictClaim> {
        let owing = || self.must_still_decide(engine);
        match Monitor::<P>::status(self, engine) {
            VerdictStatus::Pending => owing()
                .filter(|p| P::can_decide(engine, *p, ProcessSet::default()))
                .filter_map(|p| claim(engine, p))
                .collect(),
            _ => Vec::new(),
        }
    }

    fn fingerprint(&self) -> u128 {
        let decided: Vec<&ProcessId> = self.decided.keys().collect();
        digest_of(&(decided, self.undecided))
    }
}
