//! Monitors for the properties of atomic commitment (Bernstein, Hadzilacos and Goodman 1987,
//! section 7.3) and for its assumptions.

use super::messages::{Cause, Notice, Outcome, Record, Stage};
use super::process::{COORDINATOR, Member, PATIENCE};
use bivalent_engine::check::{Monitor, Status, Verdict};
use bivalent_engine::sim::{
    GlobalState, LocalState, ProcessId, ProcessSet, Schedule, Status as Life, digest_of,
};
use bivalent_wire::property::{AGREEMENT, ASSUMPTIONS};
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{phrase, say};

pub fn outcome(record: &Record) -> Option<Outcome> {
    match record.stage {
        Stage::Ended(outcome) => Some(outcome),
        Stage::Working | Stage::Prepared => None,
    }
}

/// The step and process of the first commit or abort.
type First = Option<(u32, ProcessId)>;

/// Agreement: no two processes reach different outcomes, heuristic decisions included.
#[derive(Clone, Debug, Default)]
pub struct Agreement {
    committed: First,
    aborted: First,
    by_hand: ProcessSet,
}

impl Monitor<Member> for Agreement {
    fn name(&self) -> &'static str {
        AGREEMENT
    }

    fn title(&self) -> Phrase {
        phrase!("agreement", "一致性")
    }

    fn state(&mut self, step: u32, p: ProcessId, slot: LocalState<'_, Member>) {
        match outcome(slot.stable) {
            Some(Outcome::Commit) => self.committed.get_or_insert((step, p)),
            Some(Outcome::Abort) => self.aborted.get_or_insert((step, p)),
            None => return,
        };
        if slot.stable.is_by_hand {
            self.by_hand.insert(p);
        }
    }

    fn is_broken(&self) -> Option<bool> {
        Some(self.committed.is_some() && self.aborted.is_some())
    }

    fn verdict(&self, engine: &dyn GlobalState<Member>, language: Language) -> Verdict {
        let status = self.status(engine);
        let both = self.committed.iter().chain(&self.aborted);
        let mut witness: Vec<u32> = both.map(|(step, _)| *step).collect();
        witness.sort_unstable();
        witness.dedup();
        let why = match (self.committed, self.aborted) {
            (Some((at, p)), Some((then, q))) => {
                let told = say!(
                    language,
                    "{p} committed at step {at}, and {q} aborted at step {then}",
                    "{p} 在第 {at} 步提交，而 {q} 在第 {then} 步中止"
                );
                let who = list(language, self.by_hand.iter());
                match self.by_hand.is_empty() {
                    true => say!(language, "{told}.", "{told}。"),
                    false => say!(
                        language,
                        "{told}. By an operator's decision: {who}.",
                        "{told}。由操作员决定的：{who}。"
                    ),
                }
            }
            (Some((at, p)), None) => say!(
                language,
                "{p} committed at step {at}, and nobody has aborted.",
                "{p} 在第 {at} 步提交，没有进程中止。"
            ),
            (None, Some((at, p))) => say!(
                language,
                "{p} aborted at step {at}, and nobody has committed.",
                "{p} 在第 {at} 步中止，没有进程提交。"
            ),
            (None, None) => {
                say!(language, "Nobody has committed or aborted yet.", "还没有进程提交或中止。")
            }
        };
        Verdict { status, why, witness }
    }

    fn memory(&self) -> u128 {
        digest_of(&(self.committed.is_some(), self.aborted.is_some()))
    }

    fn boxed(&self) -> Box<dyn Monitor<Member>> {
        Box::new(self.clone())
    }
}

/// Unanimity: a process commits only if all voted yes, and aborts only if some process voted no or
/// failed.
#[derive(Clone, Debug, Default)]
pub struct Unanimity {
    yes: ProcessSet,
    /// The first unilateral abort: step, process and cause.
    cause: Option<(u32, ProcessId, Cause)>,
    /// The first outcome that the votes do not justify: step, process, outcome and the missing yes
    /// votes.
    wrong: Option<(u32, ProcessId, Outcome, ProcessSet)>,
}

impl Monitor<Member> for Unanimity {
    fn name(&self) -> &'static str {
        "unanimity"
    }

    fn title(&self) -> Phrase {
        phrase!("unanimity", "全体赞成")
    }

    fn output(&mut self, step: u32, p: ProcessId, notice: &Notice) {
        match notice {
            Notice::VotedYes => {
                self.yes.insert(p);
            }
            Notice::Aborts(cause) => {
                self.cause.get_or_insert((step, p, *cause));
            }
            Notice::Decided(_) | Notice::Contradicted(_) => {}
        }
    }

    fn state(&mut self, step: u32, p: ProcessId, slot: LocalState<'_, Member>) {
        let Some(outcome) = outcome(slot.stable) else { return };
        let missing = ProcessSet::first(slot.process.rules.processes).without(self.yes);
        let is_explained = match outcome {
            Outcome::Commit => missing.is_empty(),
            Outcome::Abort => self.cause.is_some() || slot.stable.is_by_hand,
        };
        if !is_explained && self.wrong.is_none() {
            self.wrong = Some((step, p, outcome, missing));
        }
    }

    fn is_broken(&self) -> Option<bool> {
        Some(self.wrong.is_some())
    }

    fn verdict(&self, engine: &dyn GlobalState<Member>, language: Language) -> Verdict {
        let status = self.status(engine);
        let yes = list(language, self.yes.iter());
        let (why, witness) = match (self.wrong, self.cause) {
            (Some((at, p, Outcome::Commit, missing)), _) => {
                let who = list(language, missing.iter());
                let why = say!(
                    language,
                    "{p} committed at step {at} without a yes from {who}.",
                    "{p} 在第 {at} 步提交，却没有 {who} 的赞成票。"
                );
                (why, vec![at])
            }
            (Some((at, p, Outcome::Abort, _)), _) => {
                let why = say!(
                    language,
                    "{p} aborted at step {at}, though nobody voted no or failed.",
                    "{p} 在第 {at} 步中止，但没有进程反对，也没有进程出故障。"
                );
                (why, vec![at])
            }
            (None, Some((at, p, cause))) => (because(at, p, cause, language), vec![at]),
            (None, None) if self.yes.len() == engine.processes() => {
                (say!(language, "All have voted yes.", "全体都投了赞成票。"), Vec::new())
            }
            (None, None) if self.yes.is_empty() => {
                (say!(language, "Nobody has voted yet.", "还没有进程投票。"), Vec::new())
            }
            (None, None) => {
                let why = say!(
                    language,
                    "Nobody may commit before all have voted yes; so far: {yes}.",
                    "全体赞成之前，谁都不能提交；已投赞成票的：{yes}。"
                );
                (why, Vec::new())
            }
        };
        Verdict { status, why, witness }
    }

    fn memory(&self) -> u128 {
        digest_of(&(self.yes, self.cause.is_some(), self.wrong.is_some()))
    }

    fn boxed(&self) -> Box<dyn Monitor<Member>> {
        Box::new(self.clone())
    }
}

/// Describes the event that justifies an abort.
fn because(at: u32, p: ProcessId, cause: Cause, language: Language) -> String {
    match cause {
        Cause::VotedNo => say!(
            language,
            "{p} voted no at step {at}. That explains why somebody aborted.",
            "{p} 在第 {at} 步投了反对票。因此有进程中止。"
        ),
        Cause::Timeout => say!(
            language,
            "{p} gave up waiting at step {at}. That explains why somebody aborted.",
            "{p} 在第 {at} 步不再等待。因此有进程中止。"
        ),
        Cause::EmptyLog => say!(
            language,
            "{p} came back at step {at} with nothing in its log. That explains why somebody aborted.",
            "{p} 在第 {at} 步恢复，日志中什么也没有。因此有进程中止。"
        ),
        Cause::Asked => say!(
            language,
            "{p} had not voted when it was asked for the outcome at step {at}. That explains why somebody aborted.",
            "{p} 在第 {at} 步被问到结果时还没有投票。因此有进程中止。"
        ),
        Cause::Operator => say!(
            language,
            "{p} was told to abort at step {at} before it had promised anything.",
            "{p} 在作出承诺之前，于第 {at} 步被要求中止。"
        ),
    }
}

/// Monitors the protocol's assumptions. Safety requires that no operator overrides the vote and no
/// disk is lost. Termination also requires that all processes are up and messages arrive.
#[derive(Clone, Debug, Default)]
pub struct Assumptions {
    has_bug: bool,
    by_hand: ProcessSet,
    steps: Vec<u32>,
}

impl Assumptions {
    pub fn new(has_bug: bool) -> Self {
        Self { has_bug, ..Self::default() }
    }

    /// True if all processes are up and all messages arrive in time.
    fn is_calm(engine: &dyn GlobalState<Member>) -> bool {
        let is_up = |p: ProcessId| engine.slot(p).status == Life::Up && engine.doom(p).is_none();
        engine.schedule() == Schedule::Timed
            && engine.ids().all(is_up)
            && engine.untimely(PATIENCE).is_empty()
    }
}

impl Monitor<Member> for Assumptions {
    fn name(&self) -> &'static str {
        ASSUMPTIONS
    }

    fn title(&self) -> Phrase {
        phrase!("assumptions", "前提")
    }

    fn state(&mut self, step: u32, p: ProcessId, slot: LocalState<'_, Member>) {
        if slot.stable.is_by_hand && self.by_hand.insert(p) {
            self.steps.push(step);
        }
    }

    fn status(&self, engine: &dyn GlobalState<Member>) -> Status {
        match () {
            () if !self.by_hand.is_empty() || !engine.forgotten().is_empty() => Status::Impossible,
            () if engine.left().len() < engine.processes() => Status::Impossible,
            () if Self::is_calm(engine) => Status::Holds,
            () => Status::Pending,
        }
    }

    fn verdict(&self, engine: &dyn GlobalState<Member>, language: Language) -> Verdict {
        let status = self.status(engine);
        let lost: ProcessSet = engine.forgotten().iter().map(|(_, p)| *p).collect();
        let (hands, disks) = (list(language, self.by_hand.iter()), list(language, lost.iter()));
        let why = match (status, self.by_hand.is_empty(), lost.is_empty()) {
            (Status::Holds, ..) => say!(
                language,
                "All take part, and messages arrive in time.",
                "所有进程都在参与，消息按时到达。"
            ),
            (Status::Impossible, true, true) => {
                let gone = ProcessSet::first(engine.processes()).without(engine.left());
                let gone = list(language, gone.iter());
                let guarantee = match self.has_bug {
                    true => say!(
                        language,
                        "With the injected bug, nothing is promised",
                        "由于引入了缺陷，没有任何保证"
                    ),
                    false => say!(
                        language,
                        "Agreement is still promised, termination is not",
                        "仍保证一致性，但不再保证可终止性"
                    ),
                };
                say!(
                    language,
                    "{gone} crashed for good. {guarantee}.",
                    "{gone} 已永久停止。{guarantee}。"
                )
            }
            (_, true, true) => say!(
                language,
                "Not everybody is reached in time: who has voted yes may have to wait.",
                "并非所有进程都能按时联系到：投了赞成票的进程可能只好等待。"
            ),
            (_, false, true) => say!(
                language,
                "An operator decided instead of the vote. Where: {hands}. Agreement is not promised any more.",
                "操作员代替投票做出了决定。所在进程：{hands}。不再保证一致性。"
            ),
            (_, true, false) => say!(
                language,
                "Disks were lost. Whose: {disks}. Agreement is not promised any more.",
                "有磁盘数据丢失。所属进程：{disks}。不再保证一致性。"
            ),
            (_, false, false) => say!(
                language,
                "An operator decided instead of the vote ({hands}), and disks were lost ({disks}). Agreement is not promised any more.",
                "操作员代替投票做出了决定（{hands}），还有磁盘数据丢失（{disks}）。不再保证一致性。"
            ),
        };
        let forgotten = engine.forgotten().iter().map(|(step, _)| *step);
        let mut witness: Vec<u32> = self.steps.iter().copied().chain(forgotten).collect();
        witness.sort_unstable();
        witness.dedup();
        Verdict { status, why, witness }
    }

    fn rests_on_rules(&self) -> bool {
        false
    }

    fn memory(&self) -> u128 {
        digest_of(&self.by_hand)
    }

    fn boxed(&self) -> Box<dyn Monitor<Member>> {
        Box::new(self.clone())
    }
}

/// True if `p`, once it is up, can report the outcome to others or bring it about.
pub(super) fn can_tell(p: ProcessId, slot: LocalState<'_, Member>) -> bool {
    let record = if slot.status.is_down() { *slot.stable } else { slot.process.record };
    !record.is_by_hand && (p == COORDINATOR || record.stage != Stage::Prepared)
}
