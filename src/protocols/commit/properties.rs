//! Monitors for the properties of atomic commitment (Bernstein, Hadzilacos and Goodman 1987,
//! section 7.3) and for its assumptions.

use super::messages::{AbortCause, CommitOutput, LogRecord, Outcome, TransactionState};
use super::process::{COORDINATOR, CommitProcess, RESPONSE_TIMEOUT};
use bivalent_engine::check::{Monitor, PropertyVerdict, VerdictStatus};
use bivalent_engine::sim::{GlobalState, LocalState, ProcessId, ProcessSet, Schedule, digest_of};
use bivalent_wire::property::{AGREEMENT, ASSUMPTIONS};
use bivalent_wire::words::{Clause, Language, Phrase, list};
use bivalent_wire::{phrase, say};

pub fn logged_outcome(record: &LogRecord) -> Option<Outcome> {
    match record.stage {
        TransactionState::Decided(outcome) => Some(outcome),
        TransactionState::Working | TransactionState::Prepared => None,
    }
}

/// The step and process of the first commit or abort.
type FirstDecision = Option<(u32, ProcessId)>;

/// Monitors agreement: no process commits while another aborts, even on an operator's order.
#[derive(Clone, Debug, Default)]
pub struct Agreement {
    committed: FirstDecision,
    aborted: FirstDecision,
    heuristic: ProcessSet,
}

impl Monitor<CommitProcess> for Agreement {
    fn property(&self) -> (&'static str, Phrase) {
        (AGREEMENT, phrase!("agreement", "一致性"))
    }

    fn on_state(&mut self, step: u32, p: ProcessId, local_state: LocalState<'_, CommitProcess>) {
        match logged_outcome(local_state.stable) {
            Some(Outcome::Commit) => self.committed.get_or_insert((step, p)),
            Some(Outcome::Abort) => self.aborted.get_or_insert((step, p)),
            None => return,
        };
        if local_state.stable.is_heuristic {
            self.heuristic.insert(p);
        }
    }

    fn conflicting_processes(&self) -> ProcessSet {
        match (self.committed, self.aborted) {
            (Some((_, p)), Some((_, q))) => ProcessSet::from_iter([p, q]),
            _ => ProcessSet::default(),
        }
    }

    fn is_violated(&self) -> Option<bool> {
        Some(self.committed.is_some() && self.aborted.is_some())
    }

    fn verdict(
        &self,
        engine: &dyn GlobalState<CommitProcess>,
        language: Language,
    ) -> PropertyVerdict {
        let status = self.status(engine);
        let both = self.committed.iter().chain(&self.aborted);
        let witness: Vec<u32> = both.map(|(step, _)| *step).collect();
        let why = match (self.committed, self.aborted) {
            (Some((at, p)), Some((then, q))) => {
                let told = say!(
                    language,
                    "{p} committed at step {at}, and {q} aborted at step {then}",
                    "{p} 在第 {at} 步提交，而 {q} 在第 {then} 步中止"
                );
                let who = list(language, self.heuristic.iter());
                match self.heuristic.is_empty() {
                    true => say!(language, "{told}.", "{told}。"),
                    false => say!(
                        language,
                        "{told}. Decided by an operator: {who}.",
                        "{told}。由操作员决定的：{who}。"
                    ),
                }
            }
            (Some((at, p)), None) => say!(
                language,
                "{p} committed at step {at}, and no process has aborted.",
                "{p} 在第 {at} 步提交，没有进程中止。"
            ),
            (None, Some((at, p))) => say!(
                language,
                "{p} aborted at step {at}, and no process has committed.",
                "{p} 在第 {at} 步中止，没有进程提交。"
            ),
            (None, None) => {
                say!(language, "No process has committed or aborted yet.", "还没有进程提交或中止。")
            }
        };
        PropertyVerdict::new(status, why, &witness)
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&(self.committed.is_some(), self.aborted.is_some()))
    }
}

/// Unanimity: a process commits only if all voted yes, and aborts only if some process voted no or
/// failed.
#[derive(Clone, Debug, Default)]
pub struct Unanimity {
    yes: ProcessSet,
    /// The first unilateral abort: step, process and cause.
    cause: Option<(u32, ProcessId, AbortCause)>,
    /// The first commit or abort that the votes do not justify: step, process, decision and the
    /// missing yes votes.
    violation: Option<(u32, ProcessId, Outcome, ProcessSet)>,
}

impl Monitor<CommitProcess> for Unanimity {
    fn property(&self) -> (&'static str, Phrase) {
        ("unanimity", phrase!("unanimity", "全票原则"))
    }

    fn on_output(&mut self, step: u32, p: ProcessId, notice: &CommitOutput) {
        match notice {
            CommitOutput::VotedYes => _ = self.yes.insert(p),
            CommitOutput::UnilateralAbort(cause) => _ = self.cause.get_or_insert((step, p, *cause)),
            CommitOutput::Decided(_) | CommitOutput::Contradicted(_) => {}
        }
    }

    fn on_state(&mut self, step: u32, p: ProcessId, local_state: LocalState<'_, CommitProcess>) {
        let Some(outcome) = logged_outcome(local_state.stable) else { return };
        let missing =
            ProcessSet::from_count(local_state.process.config.processes).without(self.yes);
        let is_explained = match outcome {
            Outcome::Commit => missing.is_empty(),
            Outcome::Abort => self.cause.is_some() || local_state.stable.is_heuristic,
        };
        if !is_explained && self.violation.is_none() {
            self.violation = Some((step, p, outcome, missing));
        }
    }

    fn is_violated(&self) -> Option<bool> {
        Some(self.violation.is_some())
    }

    fn verdict(
        &self,
        engine: &dyn GlobalState<CommitProcess>,
        language: Language,
    ) -> PropertyVerdict {
        let status = self.status(engine);
        let yes = list(language, self.yes.iter());
        let why = match (self.violation, self.cause) {
            (Some((at, p, Outcome::Commit, missing)), _) => {
                let who = list(language, missing.iter());
                say!(
                    language,
                    "{p} committed at step {at} without a yes vote from {who}.",
                    "{p} 在第 {at} 步提交，却没有 {who} 的赞成票。"
                )
            }
            (Some((at, p, Outcome::Abort, _)), _) => say!(
                language,
                "{p} aborted at step {at}, although no process voted no or failed.",
                "{p} 在第 {at} 步中止，但没有进程反对，也没有进程出故障。"
            ),
            (None, Some((at, p, cause))) => describe_cause(at, p, cause, language),
            (None, None) if self.yes.len() == engine.processes() => {
                say!(language, "All have voted yes.", "全体都投了赞成票。")
            }
            (None, None) if self.yes.is_empty() => {
                say!(language, "No process has voted yet.", "还没有进程投票。")
            }
            (None, None) => say!(
                language,
                "No process may commit until all have voted yes; so far: {yes}.",
                "全体赞成之前，任何进程都不能提交；目前 {yes} 已投赞成票。"
            ),
        };
        let step = self.violation.map(|(at, ..)| at).or(self.cause.map(|(at, ..)| at));
        PropertyVerdict { status, why, witness: Vec::from_iter(step) }
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&(self.yes, self.cause.is_some(), self.violation.is_some()))
    }
}

/// Describes the event that justifies an abort.
fn describe_cause(at: u32, p: ProcessId, cause: AbortCause, language: Language) -> String {
    match cause {
        AbortCause::VotedNo => say!(
            language,
            "{p} voted no at step {at}, which justifies the abort.",
            "{p} 在第 {at} 步投了反对票。因此有进程中止。"
        ),
        AbortCause::Timeout => say!(
            language,
            "{p} timed out at step {at}, which justifies the abort.",
            "{p} 在第 {at} 步超时。因此有进程中止。"
        ),
        AbortCause::EmptyLog => say!(
            language,
            "{p} restarted at step {at} with an empty log, which justifies the abort.",
            "{p} 在第 {at} 步重启，日志为空。因此有进程中止。"
        ),
        AbortCause::DecisionRequested => say!(
            language,
            "{p} had not voted when it was asked for the outcome at step {at}, which justifies the abort.",
            "{p} 在第 {at} 步被问到结果时还没有投票。因此有进程中止。"
        ),
        AbortCause::Operator => say!(
            language,
            "{p} was told to abort at step {at}, before it had prepared.",
            "{p} 尚未准备，就在第 {at} 步被要求中止。"
        ),
    }
}

/// Monitors the protocol's assumptions. Safety requires that no operator overrides the vote and no
/// disk is lost. Termination also requires that all processes are up and messages arrive.
#[derive(Clone, Debug, Default)]
pub struct Assumptions {
    has_bug: bool,
    heuristic: ProcessSet,
    steps: Vec<u32>,
}

impl Assumptions {
    pub fn new(has_bug: bool) -> Self {
        Self { has_bug, ..Self::default() }
    }

    /// True if all processes are up and all messages arrive in time.
    fn is_healthy(engine: &dyn GlobalState<CommitProcess>) -> bool {
        engine.schedule() == Schedule::Timed
            && engine.ids().all(|p| engine.stays_up(p))
            && engine.untimely_links(RESPONSE_TIMEOUT).is_empty()
    }
}

impl Monitor<CommitProcess> for Assumptions {
    fn property(&self) -> (&'static str, Phrase) {
        (ASSUMPTIONS, phrase!("assumptions", "前提"))
    }

    fn on_state(&mut self, step: u32, p: ProcessId, local_state: LocalState<'_, CommitProcess>) {
        if local_state.stable.is_heuristic && self.heuristic.insert(p) {
            self.steps.push(step);
        }
    }

    fn status(&self, engine: &dyn GlobalState<CommitProcess>) -> VerdictStatus {
        let is_unsafe = !self.heuristic.is_empty() || !engine.storage_losses().is_empty();
        if is_unsafe || engine.surviving().len() < engine.processes() {
            return VerdictStatus::Impossible;
        }
        if Self::is_healthy(engine) { VerdictStatus::Holds } else { VerdictStatus::Pending }
    }

    fn verdict(
        &self,
        engine: &dyn GlobalState<CommitProcess>,
        language: Language,
    ) -> PropertyVerdict {
        let status = self.status(engine);
        let lost: ProcessSet = engine.storage_losses().iter().map(|(_, p)| *p).collect();
        let hands = list(language, self.heuristic.iter());
        let disks = list(language, lost.iter());
        let why = match (status, self.heuristic.is_empty(), lost.is_empty()) {
            (VerdictStatus::Holds, ..) => say!(
                language,
                "Every process is running, and messages arrive in time.",
                "所有进程都在参与，消息按时到达。"
            ),
            (VerdictStatus::Impossible, true, true) => {
                let gone = list(language, engine.stopped().iter());
                let guarantee = match self.has_bug {
                    true => say!(
                        language,
                        "With the injected bug, nothing is guaranteed",
                        "由于注入了缺陷，没有任何保证"
                    ),
                    false => say!(
                        language,
                        "Agreement is still guaranteed, termination is not",
                        "仍保证一致性，但不再保证可终止性"
                    ),
                };
                say!(
                    language,
                    "{gone} crashed permanently. {guarantee}.",
                    "{gone} 已永久崩溃。{guarantee}。"
                )
            }
            (_, true, true) => say!(
                language,
                "Not every process is reachable in time: a participant that voted yes may block.",
                "并非所有进程都能按时联系到：投了赞成票的参与者可能阻塞。"
            ),
            (_, false, true) => say!(
                language,
                "An operator overrode the vote at {hands}. Agreement is no longer guaranteed.",
                "操作员在 {hands} 上绕过投票做出了决定。不再保证一致性。"
            ),
            (_, true, false) => say!(
                language,
                "Stable storage was lost at {disks}. Agreement is no longer guaranteed.",
                "{disks} 的磁盘数据已丢失。不再保证一致性。"
            ),
            (_, false, false) => say!(
                language,
                "An operator overrode the vote ({hands}), and stable storage was lost ({disks}). Agreement is no longer guaranteed.",
                "操作员绕过投票做出了决定（{hands}），还有磁盘数据丢失（{disks}）。不再保证一致性。"
            ),
        };
        let forgotten = engine.storage_losses().iter().map(|(step, _)| *step);
        let witness: Vec<u32> = self.steps.iter().copied().chain(forgotten).collect();
        PropertyVerdict::new(status, why, &witness)
    }

    fn broken_assumption(
        &self,
        _: &dyn GlobalState<CommitProcess>,
        language: Language,
    ) -> Option<Clause> {
        (!self.heuristic.is_empty()).then(|| {
            Clause::new(say!(
                language,
                "two-phase commit assumes that no operator intervenes, but one did",
                "两阶段提交假定没有人工干预，而这里有操作员介入"
            ))
        })
    }

    fn depends_on_algorithm(&self) -> bool {
        false
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&self.heuristic)
    }
}

/// True if `p`, once it is up, can tell others whether the transaction committed, or can still
/// decide that itself.
pub(super) fn can_report_outcome(p: ProcessId, local_state: LocalState<'_, CommitProcess>) -> bool {
    let record = local_state.persistent_state(|process| &process.record);
    !record.is_heuristic && (p == COORDINATOR || record.stage != TransactionState::Prepared)
}
