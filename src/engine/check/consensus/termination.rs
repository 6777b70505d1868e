//! Termination: every correct process decides eventually.

use super::{Consensus, Missing, Notice, Obstacle, Prospect, Value};
use crate::check::waits::{can_help, hindered};
use crate::check::{Claim, Monitor, Status, Verdict, Wait};
use crate::sim::{GlobalState, LocalState, ProcessId, ProcessSet, Status as Life, digest_of};
use bivalent_wire::property::TERMINATION;
use bivalent_wire::words::{Language, Phrase, list, one_of};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;

/// The maximum number of processes whose waits are listed. The rest are only counted.
const FEW: usize = 7;

/// Termination: every correct process decides eventually. A process is correct unless it has
/// crashed permanently; one that may recover must decide after recovery.
///
/// A finite run never violates it. It holds once all correct processes have decided, is impossible
/// if one of them never can, and is pending otherwise. The verdict gives the obstacle or the
/// awaited messages.
#[derive(Clone, Debug, Default)]
pub struct Termination {
    decided: BTreeMap<ProcessId, u32>,
    /// The correct processes without a decision.
    undecided: ProcessSet,
    /// The step at which each process crashed permanently.
    stopped: BTreeMap<ProcessId, u32>,
    /// The step of each process's last vote.
    voted: BTreeMap<ProcessId, u32>,
}

impl Termination {
    /// The processes that have to decide and have not.
    fn owing<'a, P: Consensus>(
        &'a self,
        configuration: &'a dyn GlobalState<P>,
    ) -> impl Iterator<Item = ProcessId> + 'a {
        configuration.ids().filter(|p| {
            configuration.slot(*p).status != Life::Stopped && !self.decided.contains_key(p)
        })
    }

    /// True if a process can never decide in the failure model in force.
    fn is_hopeless<P: Consensus>(engine: &dyn GlobalState<P>, p: ProcessId) -> bool {
        match P::prospect(engine, p) {
            Prospect::Open => false,
            Prospect::IfForgotten => {
                let who = engine.forgetful();
                who.is_empty() || !P::helps_to_forget(engine, p, who)
            }
            Prospect::Closed => true,
        }
    }

    fn settled_well<P: Consensus>(
        &self,
        engine: &dyn GlobalState<P>,
        language: Language,
    ) -> String {
        let configuration = engine;
        let who = list(language, self.decided.keys());
        let gone = |p: &ProcessId| !self.decided.contains_key(p);
        let gone: Vec<ProcessId> = configuration.ids().filter(gone).collect();
        let excused = list(language, &gone);
        match (self.decided.len(), gone.len()) {
            (0, _) => say!(
                language,
                "Every process crashed for good, so none has to decide.",
                "所有进程都已永久停止，因此没有进程必须做出决定。",
            ),
            (1, 0) => say!(language, "{who} has decided.", "{who} 已做出决定。"),
            (_, 0) => {
                say!(language, "Every process has decided: {who}.", "所有进程都已做出决定：{who}。",)
            }
            (1, _) => say!(
                language,
                "{who} has decided. Crashed for good, and so excused: {excused}.",
                "{who} 已做出决定。已永久停止、不必决定的：{excused}。",
            ),
            _ => say!(
                language,
                "{who} have decided. Crashed for good, and so excused: {excused}.",
                "{who} 已做出决定。已永久停止、不必决定的：{excused}。",
            ),
        }
    }

    /// Explains why a process can never decide, with the evidence.
    fn impossible<P: Consensus>(
        &self,
        engine: &dyn GlobalState<P>,
        language: Language,
    ) -> (String, Vec<u32>) {
        let owing = self.owing(engine);
        let hopeless: Vec<ProcessId> = owing.filter(|p| Self::is_hopeless(engine, *p)).collect();
        let blocked = blocked(engine, &hopeless, language);
        let told = blocked.iter().map(|(who, Obstacle { why, .. })| {
            say!(language, "{who} can never decide: {why}", "{who} 再也无法做出决定：{why}")
        });
        let told = told.collect::<Vec<_>>().join(&say!(language, "; ", "；"));
        let steps = blocked.iter().flat_map(|(_, Obstacle { gone, voters, .. })| {
            let crashes = gone.iter().filter_map(|p| self.stopped.get(&p));
            crashes.chain(voters.iter().filter_map(|p| self.voted.get(&p)))
        });
        (say!(language, "{told}.", "{told}。"), steps.copied().collect())
    }

    fn pending<P: Consensus>(&self, engine: &dyn GlobalState<P>, language: Language) -> String {
        let configuration = engine;
        // Processes that are up but blocked unless another loses its stable storage are named together.
        let is_blocked = |p: &ProcessId| {
            !configuration.slot(*p).status.is_down()
                && P::prospect(configuration, *p) != Prospect::Open
        };
        let (blocked_ones, owing): (Vec<ProcessId>, Vec<ProcessId>) =
            self.owing(configuration).partition(is_blocked);
        let blocked = blocked(engine, &blocked_ones, language).into_iter().map(|(who, obstacle)| {
            let why = obstacle.why;
            say!(
                language,
                "{who} can decide only if a process comes back with an empty disk and takes part again: {why}",
                "只有某个进程丢失磁盘数据后重启并重新参与，{who} 才能做出决定：{why}",
            )
        });
        let told = owing.iter().take(FEW).map(|p| awaited(engine, *p, language));
        let mut waits: Vec<String> = blocked.chain(told).collect();
        match owing.len().saturating_sub(FEW) {
            0 => {}
            1 => {
                waits.push(say!(language, "another one has not decided", "另有 1 个进程尚未决定",))
            }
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
                "{waits}. Nothing more happens unless you act.",
                "{waits}。运行已结束。你可以继续干预。",
            ),
            false => say!(language, "{waits}.", "{waits}。"),
        }
    }
}

/// Explains why these processes cannot decide, grouped by reason: (processes, reason).
fn blocked<P: Consensus>(
    engine: &dyn GlobalState<P>,
    all: &[ProcessId],
    language: Language,
) -> Vec<(String, Obstacle)> {
    let mut reasons: Vec<(Vec<ProcessId>, Obstacle)> = Vec::new();
    for p in all {
        let why = P::obstacle(engine, *p, language);
        match reasons.iter_mut().find(|(_, known)| *known == why) {
            Some((who, _)) => who.push(*p),
            None => reasons.push((vec![*p], why)),
        }
    }
    reasons.into_iter().map(|(who, why)| (list(language, who), why)).collect()
}

/// True if `p` can currently reach a quorum.
fn reaches_enough<P: Consensus>(engine: &dyn GlobalState<P>, p: ProcessId) -> bool {
    let configuration = engine;
    let reached = configuration.ids().filter(|q| can_help(engine, p, *q, false));
    reached.count() as u32 >= P::quorum(configuration)
}

/// The decision that messages in transit announce to a process, and their senders.
fn told<P: Consensus>(engine: &dyn GlobalState<P>, p: ProcessId) -> Option<(Value, ProcessSet)> {
    let messages = engine.messages().map(|(_, envelope)| envelope);
    let may_retry = P::retries(engine, p) && reaches_enough(engine, p);
    let counts = |from| !may_retry || can_help(engine, p, from, true);
    let told = messages.filter(|one| one.to == p && counts(one.id.from));
    let mut told = told.filter_map(|one| Some((one.id.from, P::outcome(one.message)?)));
    let (first, value) = told.next()?;
    let others = told.filter(|(_, other)| *other == value).map(|(from, _)| from);
    Some((value, others.chain([first]).collect()))
}

/// Returns the event that a running process is waiting for. If too few senders can reach it and it
/// retries by itself, that is its next attempt.
fn missing<P: Consensus>(engine: &dyn GlobalState<P>, p: ProcessId) -> Missing {
    let missing = P::missing(engine, p);
    let (from, sent, need) = match missing {
        Missing::Answers(Wait { from, sent, need, .. }) => (from, sent, need),
        Missing::Outcome(from) => (from, ProcessSet::default(), 1),
        _ => return missing,
    };
    let helpers = from.iter().filter(|q| can_help(engine, p, *q, sent.contains(*q))).count() as u32;
    let may_retry = || P::retries(engine, p) && reaches_enough(engine, p);
    if helpers < need && may_retry() { Missing::Retry } else { missing }
}

/// Describes the event that a process is waiting for.
fn awaited<P: Consensus>(engine: &dyn GlobalState<P>, p: ProcessId, language: Language) -> String {
    let configuration = engine;
    let nobody = ProcessSet::default();
    let hindered = |sentence, who| hindered(engine, sentence, p, who, language);
    match configuration.slot(p).status {
        Life::Up => {}
        Life::Paused => {
            return say!(
                language,
                "{p} is paused, and still has to decide when it goes on",
                "{p} 已暂停，继续运行后还要做出决定",
            );
        }
        _ => {
            return say!(
                language,
                "{p} is down, and still has to decide if it comes back",
                "{p} 已崩溃，如果恢复，还要做出决定",
            );
        }
    }
    if let Some((value, from)) = told(engine, p) {
        let (who, what) = (one_of(language, from.iter()), P::TERMS.outcome.say(language));
        let sentence = say!(
            language,
            "{p} waits for {what} {value} from {who}",
            "{p} 在等待 {who} 的“{what} {value}”",
        );
        return hindered(sentence, (from, from, nobody, nobody));
    }
    match missing(engine, p) {
        Missing::Proposal => say!(language, "{p} waits for a proposal", "{p} 在等待提议"),
        Missing::Coin if reaches_enough(engine, p) => {
            say!(language, "{p} waits for its coin to fall", "{p} 在等硬币落下")
        }
        Missing::Coin => {
            let sentence = say!(
                language,
                "{p} waits for its coin to fall, but reaches too few",
                "{p} 在等硬币落下，但能联系到的进程太少",
            );
            hindered(sentence, (configuration.left(), nobody, nobody, nobody))
        }
        Missing::Retry if reaches_enough(engine, p) => {
            say!(language, "{p} will try again", "{p} 将重新尝试")
        }
        Missing::Retry => {
            let sentence = say!(
                language,
                "{p} will try again, but reaches too few",
                "{p} 将重新尝试，但能联系到的进程太少",
            );
            hindered(sentence, (configuration.left(), nobody, nobody, nobody))
        }
        Missing::Asked(what) => {
            let what = what.say(language);
            say!(
                language,
                "{p} decides only if it is asked to {what}",
                "只有要求 {p} {what}，它才会做出决定",
            )
        }
        Missing::Outcome(from) if from.is_empty() => {
            say!(language, "{p} has not decided", "{p} 还没有做出决定")
        }
        Missing::Outcome(from) => {
            let who = one_of(language, from.iter());
            let sentence = say!(
                language,
                "{p} waits to hear the outcome from {who}",
                "{p} 在等待 {who} 告知结果",
            );
            hindered(sentence, (from, nobody, nobody, nobody))
        }
        Missing::Answers(wait) => wait.told(engine, language),
    }
}

/// Returns the wait of a process as a claim that tests can check.
fn claim<P: Consensus>(engine: &dyn GlobalState<P>, who: ProcessId) -> Option<Claim> {
    let configuration = engine;
    if configuration.slot(who).status != Life::Up {
        return None;
    }
    if let Some((_, from)) = told(engine, who) {
        return Some(Claim::Awaits { who, kind: P::TERMS.outcome, need: 1, from });
    }
    Some(match missing(engine, who) {
        Missing::Answers(wait) => wait.claim(),
        Missing::Outcome(from) if from.is_empty() => return None,
        Missing::Outcome(from) => Claim::Awaits { who, kind: P::TERMS.outcome, need: 1, from },
        Missing::Retry | Missing::Coin => Claim::Retries { who },
        Missing::Proposal | Missing::Asked(_) => Claim::Stuck { who },
    })
}

impl<P: Consensus> Monitor<P> for Termination {
    fn name(&self) -> &'static str {
        TERMINATION
    }

    fn title(&self) -> Phrase {
        phrase!("termination", "可终止性")
    }

    fn output(&mut self, step: u32, process: ProcessId, output: &P::Output) {
        if let Some(Notice::Voted { .. }) = P::notice(output) {
            self.voted.insert(process, step);
        }
    }

    fn state(&mut self, step: u32, process: ProcessId, slot: LocalState<'_, P>) {
        if slot.status == Life::Stopped {
            self.stopped.entry(process).or_insert(step);
        }
        if P::decision(slot).is_some() {
            self.decided.entry(process).or_insert(step);
        }
        let this = ProcessSet::from_iter([process]);
        let is_owing = slot.status != Life::Stopped && !self.decided.contains_key(&process);
        self.undecided =
            self.undecided.without(this).or(if is_owing { this } else { ProcessSet::default() });
    }

    fn heeds(&self, _: &[P::Output], slot: LocalState<'_, P>) -> Option<u128> {
        Some(digest_of(&(P::decision(slot).is_some(), slot.status == Life::Stopped)))
    }

    fn has_come(&self) -> Option<bool> {
        Some(self.undecided.is_empty())
    }

    fn status(&self, engine: &dyn GlobalState<P>) -> Status {
        let mut owing = self.owing(engine).peekable();
        if owing.peek().is_none() {
            return Status::Holds;
        }
        match owing.any(|p| Self::is_hopeless(engine, p)) {
            true => Status::Impossible,
            false => Status::Pending,
        }
    }

    fn verdict(&self, engine: &dyn GlobalState<P>, language: Language) -> Verdict {
        let status = Monitor::<P>::status(self, engine);
        let decisions = || self.decided.values().copied().collect();
        let (why, mut witness): (String, Vec<u32>) = match status {
            Status::Holds => (self.settled_well(engine, language), decisions()),
            Status::Impossible => self.impossible(engine, language),
            _ => (self.pending(engine, language), decisions()),
        };
        witness.sort_unstable();
        witness.dedup();
        Verdict { status, why, witness }
    }

    fn claims(&self, engine: &dyn GlobalState<P>) -> Vec<Claim> {
        let owing = || self.owing(engine);
        match Monitor::<P>::status(self, engine) {
            Status::Pending => owing()
                .filter(|p| P::prospect(engine, *p) == Prospect::Open)
                .filter_map(|p| claim(engine, p))
                .collect(),
            _ => Vec::new(),
        }
    }

    fn memory(&self) -> u128 {
        let decided: Vec<&ProcessId> = self.decided.keys().collect();
        digest_of(&(decided, self.undecided))
    }

    fn boxed(&self) -> Box<dyn Monitor<P>> {
        Box::new(self.clone())
    }
}
