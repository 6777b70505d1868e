//! The properties of a program that calls `decide`: those of consensus, of atomic commit, or of
//! Byzantine agreement.

use super::messages::Output;
use super::process::{Global, Local, ScriptProcess};
use bivalent_engine::check::{
    Consensus, ConsensusEvent, Monitor, PropertyVerdict, Termination, Value, VerdictStatus,
    consensus_monitors,
};
use bivalent_engine::sim::{ProcessId, ProcessSet, ProcessStatus, digest_of};
use bivalent_python::{Count, Problem, Program};
use bivalent_wire::property::{AGREEMENT, TERMINATION, VALIDITY};
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{phrase, say};

/// The vote and the outcome "abort" in atomic commit. Any other value means "commit".
const ABORT: Value = Value(0);

/// Returns the monitors of agreement, validity, termination and integrity.
pub fn monitors(program: &Program) -> Vec<Box<dyn Monitor<ScriptProcess>>> {
    let declared = &program.declarations;
    let validity = match declared.problem {
        Some(Problem::AtomicCommit) => {
            let are_timeouts_exact =
                declared.lossy == Some(false) && declared.on_time == Some(true);
            Rule::CommitValidity { may_always_abort: !are_timeouts_exact }
        }
        _ => Rule::Unanimity,
    };
    // A program with buttons may rightly wait for one.
    let is_required = program.inputs.is_empty();
    let monitor = |rule| -> Box<dyn Monitor<ScriptProcess>> {
        Box::new(Decisions { rule, processes: Vec::new(), has_seen_all: false, violation: None })
    };
    if !matches!(declared.byzantine, None | Some(Count::Number(0))) {
        return [Rule::Agreement, validity, Rule::Termination { is_required }, Rule::Integrity]
            .map(monitor)
            .into();
    }
    let mut all = consensus_monitors();
    for slot in &mut all {
        match slot.name() {
            VALIDITY if validity != Rule::Unanimity => *slot = monitor(validity),
            TERMINATION if is_required => *slot = Box::new(Termination::required()),
            _ => {}
        }
    }
    all
}

/// A property of the processes that are not Byzantine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Rule {
    /// No two of them decide differently.
    Agreement,
    /// If all that propose a value propose the same one, they decide it.
    Unanimity,
    /// None commits if one votes to abort. None aborts if all vote to commit and none fails, unless
    /// `may_always_abort`: a lost or late message is a reason to abort that no state shows.
    CommitValidity { may_always_abort: bool },
    /// Each decides, unless it crashes permanently.
    Termination { is_required: bool },
    /// None changes its decision.
    Integrity,
}

/// The part of a process's history that the properties depend on.
#[derive(Clone, Copy, Debug, Default, Hash)]
struct Record {
    proposal: Option<Value>,
    /// The first decision.
    decision: Option<Value>,
    /// The first decision that differs from `decision`.
    changed_to: Option<Value>,
    has_crashed: bool,
    is_stopped: bool,
    is_byzantine: bool,
}

impl Record {
    fn decide(&mut self, value: Value) {
        if *self.decision.get_or_insert(value) != value {
            self.changed_to.get_or_insert(value);
        }
    }
}

/// The evidence of a violation.
#[derive(Clone, Copy, Debug)]
enum Violation {
    Disagreement([(ProcessId, Value); 2]),
    NotUnanimous { p: ProcessId, decided: Value, proposed: Value },
    Overruled { committed: ProcessId, against: ProcessId },
    NeedlessAbort(ProcessId),
    Changed(ProcessId, [Value; 2]),
}

/// The monitor of one [`Rule`]. It forgets the earlier decisions of a process that becomes
/// Byzantine, which the monitors of the built-in protocols do not.
#[derive(Clone)]
struct Decisions {
    rule: Rule,
    processes: Vec<Record>,
    has_seen_all: bool,
    /// The first violation, and its step.
    violation: Option<(u32, Violation)>,
}

impl Decisions {
    fn record_mut(&mut self, p: ProcessId) -> &mut Record {
        let index = p.0 as usize;
        self.processes.resize(self.processes.len().max(index + 1), Record::default());
        &mut self.processes[index]
    }

    /// Returns the processes that are not Byzantine.
    fn loyal(&self) -> impl Iterator<Item = (ProcessId, &Record)> {
        (0..).map(ProcessId).zip(&self.processes).filter(|(_, record)| !record.is_byzantine)
    }

    fn undecided(&self) -> impl Iterator<Item = ProcessId> {
        self.loyal().filter(|(_, it)| it.decision.is_none() && !it.is_stopped).map(|(p, _)| p)
    }

    fn is_termination(&self) -> bool {
        matches!(self.rule, Rule::Termination { .. })
    }

    fn find_violation(&self) -> Option<Violation> {
        let decisions = || self.loyal().filter_map(|(p, it)| Some((p, it.decision?)));
        let proposals = || self.loyal().filter_map(|(p, it)| Some((p, it.proposal?)));
        match self.rule {
            Rule::Agreement => {
                let first = decisions().next()?;
                let other = decisions().find(|(_, value)| *value != first.1)?;
                Some(Violation::Disagreement([first, other]))
            }
            Rule::Unanimity => {
                let (_, proposed) = proposals().next()?;
                let (p, decided) = decisions().find(|(_, value)| *value != proposed)?;
                let is_unanimous = proposals().all(|(_, value)| value == proposed);
                is_unanimous.then_some(Violation::NotUnanimous { p, decided, proposed })
            }
            Rule::CommitValidity { may_always_abort } => {
                if let Some((against, _)) = proposals().find(|(_, vote)| *vote == ABORT) {
                    let (committed, _) = decisions().find(|(_, outcome)| *outcome != ABORT)?;
                    return Some(Violation::Overruled { committed, against });
                }
                let (aborted, _) = decisions().find(|(_, outcome)| *outcome == ABORT)?;
                let is_reason =
                    |it: &Record| it.proposal.is_none() || it.has_crashed || it.is_byzantine;
                let has_reason = may_always_abort || self.processes.iter().any(is_reason);
                (!has_reason).then_some(Violation::NeedlessAbort(aborted))
            }
            Rule::Termination { .. } => None,
            Rule::Integrity => self
                .loyal()
                .find_map(|(p, it)| Some(Violation::Changed(p, [it.decision?, it.changed_to?]))),
        }
    }

    /// Describes a property that is not violated.
    fn describe_progress(&self, language: Language) -> String {
        let undecided = list(language, self.undecided());
        match self.rule {
            Rule::Agreement => say!(
                language,
                "No two correct processes have decided differently.",
                "正确进程做出的决定没有分歧。"
            ),
            Rule::Unanimity => say!(
                language,
                "No correct process has decided against a unanimous proposal of the correct processes.",
                "没有正确进程的决定违背了正确进程一致提议的值。"
            ),
            Rule::CommitValidity { .. } => {
                say!(language, "No outcome contradicts the votes.", "没有与投票相矛盾的结果。")
            }
            Rule::Termination { .. } if undecided.is_empty() => {
                say!(language, "Every correct process has decided.", "所有正确进程都已做出决定。")
            }
            Rule::Termination { .. } => {
                say!(language, "Still to decide: {undecided}.", "尚未做出决定的进程：{undecided}。")
            }
            Rule::Integrity => say!(
                language,
                "No correct process changed a decision.",
                "没有正确进程改变过自己的决定。"
            ),
        }
    }
}

impl Violation {
    fn describe(self, language: Language) -> String {
        match self {
            Self::Disagreement([(p, one), (q, other)]) => say!(
                language,
                "{p} decided {one} and {q} decided {other}, and both are correct.",
                "{p} 决定了 {one}，{q} 决定了 {other}，而它们都是正确进程。"
            ),
            Self::NotUnanimous { p, decided, proposed } => say!(
                language,
                "{p} decided {decided}, but correct processes proposed only {proposed}.",
                "{p} 决定了 {decided}，但正确进程只提议过 {proposed}。"
            ),
            Self::Overruled { committed, against } => say!(
                language,
                "{committed} committed, but {against} voted to abort.",
                "{committed} 提交了，但 {against} 投票要求中止。"
            ),
            Self::NeedlessAbort(p) => say!(
                language,
                "{p} aborted, but all processes voted to commit and none failed.",
                "{p} 中止了，但所有进程都投票同意提交，也没有进程发生故障。"
            ),
            Self::Changed(p, [first, second]) => {
                say!(
                    language,
                    "{p} decided {first}, and later {second}.",
                    "{p} 先决定了 {first}，后来又决定了 {second}。"
                )
            }
        }
    }
}

/// Returns the current state of a process as a record.
fn observe(state: Local<'_>) -> Record {
    Record {
        proposal: ScriptProcess::proposal(state),
        decision: ScriptProcess::decision(state),
        changed_to: None,
        has_crashed: state.status.is_down() || state.process.has_restarted,
        is_stopped: state.status == ProcessStatus::Stopped,
        is_byzantine: state.is_byzantine,
    }
}

impl Monitor<ScriptProcess> for Decisions {
    fn property(&self) -> (&'static str, Phrase) {
        match self.rule {
            Rule::Agreement => (AGREEMENT, phrase!("agreement", "一致性")),
            Rule::Unanimity | Rule::CommitValidity { .. } => {
                (VALIDITY, phrase!("validity", "有效性"))
            }
            Rule::Termination { .. } => (TERMINATION, phrase!("termination", "可终止性")),
            Rule::Integrity => ("integrity", phrase!("integrity", "完整性")),
        }
    }

    fn on_output(&mut self, _: u32, p: ProcessId, output: &Output) {
        if let Output::Notice(ConsensusEvent::Decided { value, .. }) = output {
            self.record_mut(p).decide(*value);
        }
    }

    fn on_state(&mut self, step: u32, p: ProcessId, state: Local<'_>) {
        let now = observe(state);
        // All processes start in one step, and a rule must not judge only the first few.
        self.has_seen_all |= p.0 + 1 == state.process.inner.process_count();
        let record = self.record_mut(p);
        now.decision.into_iter().for_each(|value| record.decide(value));
        *record = match now.is_byzantine {
            true => Record { is_byzantine: true, ..Record::default() },
            false => Record {
                proposal: record.proposal.or(now.proposal),
                has_crashed: record.has_crashed || now.has_crashed,
                is_stopped: now.is_stopped,
                ..*record
            },
        };
        if self.violation.is_none() && self.has_seen_all {
            self.violation = self.find_violation().map(|violation| (step, violation));
        }
    }

    fn input_digest(&self, outputs: &[Output], state: Local<'_>) -> Option<u128> {
        let events: Vec<_> = outputs.iter().filter_map(ScriptProcess::consensus_event).collect();
        Some(digest_of(&(events, observe(state))))
    }

    fn conflicting_processes(&self) -> ProcessSet {
        match self.violation {
            Some((_, Violation::Disagreement([(p, _), (q, _)]))) => ProcessSet::from_iter([p, q]),
            _ => ProcessSet::default(),
        }
    }

    fn is_violated(&self) -> Option<bool> {
        (!self.is_termination()).then(|| self.violation.is_some())
    }

    fn waiting_processes(&self) -> ProcessSet {
        self.undecided().filter(|_| self.is_termination()).collect()
    }

    fn is_goal_reached(&self) -> Option<bool> {
        self.is_termination().then(|| self.undecided().next().is_none())
    }

    fn must_hold_eventually(&self) -> bool {
        self.rule == Rule::Termination { is_required: true }
    }

    fn status(&self, _: Global<'_>) -> VerdictStatus {
        match self.violation {
            Some(_) => VerdictStatus::Violated,
            None if self.is_goal_reached() == Some(false) => VerdictStatus::Pending,
            None => VerdictStatus::Holds,
        }
    }

    fn verdict(&self, engine: Global<'_>, language: Language) -> PropertyVerdict {
        let (why, witness) = match self.violation {
            Some((step, violation)) => (violation.describe(language), vec![step]),
            None => (self.describe_progress(language), Vec::new()),
        };
        PropertyVerdict { status: self.status(engine), why, witness }
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&(&self.processes, self.violation.is_some()))
    }
}
