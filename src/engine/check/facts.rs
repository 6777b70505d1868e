//! Generic invariants and liveness properties over one fact per process.
//!
//! They suffice for a protocol whose problem has no trait of its own. After every step a value (the
//! fact) is extracted from each process's state, and a predicate over all facts returns the
//! processes that violate the property.

use super::waits::group_by_reason;
use crate::check::{Monitor, PropertyVerdict, VerdictStatus, describe_pending};
use crate::sim::{
    GlobalState, LocalState, Process, ProcessId, ProcessSet, ProcessStatus, digest_of,
};
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{phrase, say};
use std::hash::Hash;

/// The verdict on an invariant that was never violated.
const NEVER_VIOLATED: Phrase = phrase!("It has held at every step.", "到目前为止，每一步都成立。");

/// A function that extracts a fact from the state of a process.
type Fact<P, F> = fn(LocalState<'_, P>) -> F;

/// Creates the monitor of an invariant over one value per process, which `fact` extracts.
/// `violation` returns the processes whose values together violate the invariant, or an empty set
/// while it holds. `describe` says in a sentence what these processes do, given their names.
pub fn always_monitor<P: Process, F: Clone + Default + Hash + Send + Sync + 'static>(
    name: &'static str,
    title: Phrase,
    fact: Fact<P, F>,
    violation: fn(&[F]) -> ProcessSet,
    describe: fn(&str, Language) -> String,
) -> Box<dyn Monitor<P>> {
    let (violators, facts) = (violation, Vec::new());
    Box::new(Always { name, title, fact, violators, describe, facts, violation: None })
}

/// Checks mutual exclusion, given one flag per process: returns the processes whose flag is set, if
/// there is more than one.
pub fn mutual_exclusion_violators(facts: &[bool]) -> ProcessSet {
    let such = (0..).zip(facts).filter(|(_, predicate)| **predicate).map(|(p, _)| ProcessId(p));
    let such: ProcessSet = such.collect();
    if such.len() > 1 { such } else { ProcessSet::default() }
}

#[derive(Clone)]
struct Always<P: Process, F> {
    name: &'static str,
    title: Phrase,
    fact: Fact<P, F>,
    violators: fn(&[F]) -> ProcessSet,
    describe: fn(&str, Language) -> String,
    facts: Vec<F>,
    /// The first violation: its step, and the processes that caused it.
    violation: Option<(u32, ProcessSet)>,
}

impl<P: Process, F: Clone + Default + Hash + Send + Sync + 'static> Monitor<P> for Always<P, F> {
    fn property(&self) -> (&'static str, Phrase) {
        (self.name, self.title)
    }

    fn on_state(&mut self, _: u32, p: ProcessId, slot: LocalState<'_, P>) {
        let index = p.0 as usize;
        self.facts.resize_with(self.facts.len().max(index + 1), F::default);
        self.facts[index] = (self.fact)(slot);
    }

    fn on_step_end(&mut self, engine: &dyn GlobalState<P>) {
        let who = (self.violators)(&self.facts);
        if self.violation.is_none() && !who.is_empty() {
            self.violation = Some((engine.step_count(), who));
        }
    }

    fn input_digest(&self, _: &[P::Output], slot: LocalState<'_, P>) -> Option<u128> {
        Some(digest_of(&(self.fact)(slot)))
    }

    fn is_violated(&self) -> Option<bool> {
        Some(self.violation.is_some() || !(self.violators)(&self.facts).is_empty())
    }

    fn verdict(&self, engine: &dyn GlobalState<P>, language: Language) -> PropertyVerdict {
        let (why, witness) = match self.violation {
            Some((step, who)) => {
                ((self.describe)(&list(language, who.iter()), language), vec![step])
            }
            None => (NEVER_VIOLATED.say(language).to_owned(), Vec::new()),
        };
        PropertyVerdict { status: self.status(engine), why, witness }
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&(&self.facts, self.violation.is_some()))
    }
}

/// An invariant that keeps state of its own, such as observations from earlier steps or other
/// processes.
pub trait Invariant<P: Process>: Clone + Default + Send + Sync + 'static {
    const NAME: &'static str;
    const TITLE: Phrase;
    /// The details of a violation.
    type Violation: Clone + Send + Sync;

    /// Checks the state of a process after a step.
    fn check(
        &mut self,
        step: u32,
        p: ProcessId,
        state: LocalState<'_, P>,
    ) -> Option<Self::Violation>;

    /// Describes a violation. Returns the text and the steps that show the violation.
    fn describe(violation: &Self::Violation, language: Language) -> (String, Vec<u32>);

    /// See [`Monitor::conflicting_processes`].
    fn conflicting_processes(_: &Self::Violation) -> ProcessSet {
        ProcessSet::default()
    }

    /// Returns a digest of the part of a process's state that the invariant depends on.
    fn input_digest(state: LocalState<'_, P>) -> u128 {
        digest_of(&state)
    }

    /// Returns a digest of the invariant's own state, as far as that can affect later verdicts.
    fn fingerprint(&self) -> u128;
}

/// The monitor of an [`Invariant`].
pub fn invariant_monitor<P: Process, I: Invariant<P>>() -> Box<dyn Monitor<P>> {
    Box::new(InvariantMonitor { invariant: I::default(), violation: None::<I::Violation> })
}

#[derive(Clone)]
struct InvariantMonitor<I, V> {
    invariant: I,
    violation: Option<V>,
}

impl<P: Process, I: Invariant<P>> Monitor<P> for InvariantMonitor<I, I::Violation> {
    fn property(&self) -> (&'static str, Phrase) {
        (I::NAME, I::TITLE)
    }

    fn on_state(&mut self, step: u32, p: ProcessId, slot: LocalState<'_, P>) {
        let violation = self.invariant.check(step, p, slot);
        self.violation = self.violation.take().or(violation);
    }

    fn conflicting_processes(&self) -> ProcessSet {
        self.violation.as_ref().map_or_default(I::conflicting_processes)
    }

    fn input_digest(&self, _: &[P::Output], slot: LocalState<'_, P>) -> Option<u128> {
        Some(I::input_digest(slot))
    }

    fn is_violated(&self) -> Option<bool> {
        Some(self.violation.is_some())
    }

    fn verdict(&self, engine: &dyn GlobalState<P>, language: Language) -> PropertyVerdict {
        let (why, witness) = match &self.violation {
            Some(violation) => I::describe(violation, language),
            None => (NEVER_VIOLATED.say(language).to_owned(), Vec::new()),
        };
        PropertyVerdict { status: self.status(engine), why, witness }
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&(self.invariant.fingerprint(), self.violation.is_some()))
    }
}

/// A liveness property: a predicate must hold at every process that has not crashed permanently.
#[derive(Clone)]
pub struct Liveness<P: Process> {
    pub name: &'static str,
    pub title: Phrase,
    pub predicate: Fact<P, bool>,
    /// Returns the waiting processes that can never satisfy the predicate, each with the reason.
    pub obstacles: ObstaclesOf<P>,
    /// Describes what the waiting processes lack, in a clause.
    pub missing: fn(&dyn GlobalState<P>, ProcessSet, Language) -> String,
}

type ObstaclesOf<P> = fn(&dyn GlobalState<P>, ProcessSet) -> Vec<(ProcessId, Phrase)>;

/// Creates the monitor of a liveness property that each process must satisfy once.
pub fn eventually_monitor<P: Process>(property: Liveness<P>) -> Box<dyn Monitor<P>> {
    let nobody = ProcessSet::default();
    Box::new(Eventually { property, waiting: nobody, done: Some(nobody) })
}

/// Creates the monitor of a recurring liveness property. Unlike with [`eventually_monitor`], it
/// becomes unsatisfied again whenever the predicate is false at some process.
pub fn always_eventually_monitor<P: Process>(property: Liveness<P>) -> Box<dyn Monitor<P>> {
    Box::new(Eventually { property, waiting: ProcessSet::default(), done: None })
}

#[derive(Clone)]
struct Eventually<P: Process> {
    property: Liveness<P>,
    waiting: ProcessSet,
    /// The processes at which the predicate has held, if once is enough.
    done: Option<ProcessSet>,
}

impl<P: Process> Eventually<P> {
    fn is_waiting(&self, slot: LocalState<'_, P>) -> bool {
        slot.status != ProcessStatus::Stopped && !(self.property.predicate)(slot)
    }

    /// Returns the waiting processes that can never reach the goal, with the reasons.
    fn obstacles(&self, engine: &dyn GlobalState<P>) -> Vec<(ProcessId, Phrase)> {
        (self.property.obstacles)(engine, self.waiting)
    }
}

impl<P: Process> Monitor<P> for Eventually<P> {
    fn property(&self) -> (&'static str, Phrase) {
        (self.property.name, self.property.title)
    }

    fn on_state(&mut self, _: u32, p: ProcessId, slot: LocalState<'_, P>) {
        let owes = self.is_waiting(slot);
        if let Some(done) = &mut self.done
            && slot.status != ProcessStatus::Stopped
            && !owes
        {
            done.insert(p);
        }
        self.waiting.set(p, owes && !self.done.is_some_and(|done| done.contains(p)));
    }

    fn input_digest(&self, _: &[P::Output], slot: LocalState<'_, P>) -> Option<u128> {
        Some(u128::from(self.is_waiting(slot)))
    }

    fn is_goal_reached(&self) -> Option<bool> {
        Some(self.waiting.is_empty())
    }

    fn waiting_processes(&self) -> ProcessSet {
        self.waiting
    }

    fn status(&self, engine: &dyn GlobalState<P>) -> VerdictStatus {
        match (self.waiting.is_empty(), self.obstacles(engine).is_empty()) {
            (true, _) => VerdictStatus::Holds,
            (false, true) => VerdictStatus::Pending,
            (false, false) => VerdictStatus::Impossible,
        }
    }

    fn verdict(&self, engine: &dyn GlobalState<P>, language: Language) -> PropertyVerdict {
        let obstacles = self.obstacles(engine);
        let why = match (self.waiting.is_empty(), obstacles.is_empty()) {
            (true, _) => say!(language, "No process is waiting.", "没有进程在等待。"),
            (false, false) => describe_obstacles(&obstacles, language),
            (false, true) => {
                let missing = (self.property.missing)(engine, self.waiting, language);
                describe_pending(engine, self.waiting, &missing, language)
            }
        };
        PropertyVerdict { status: self.status(engine), why, witness: Vec::new() }
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&(self.waiting, self.done))
    }
}

/// Writes one sentence for each distinct obstacle, naming the processes that it blocks.
pub fn describe_obstacles(obstacles: &[(ProcessId, Phrase)], language: Language) -> String {
    let groups = group_by_reason(obstacles.iter().copied(), language);
    let sentences = groups.into_iter().map(|(who, why)| {
        let why = why.say(language);
        say!(language, "Never at {who}: {why}.", "在 {who} 上永远无法满足：{why}。")
    });
    sentences.collect::<Vec<_>>().join(language.gap())
}
