//! Verdicts and monitors.

use super::value::Value;
use crate::sim::{
    GlobalState, LocalState, MessageId, Process, ProcessId, ProcessSet, SearchRequest, digest_of,
};
use bivalent_wire::compact::CompactSort;
use bivalent_wire::words::{Clause, Language, Phrase, list};
use bivalent_wire::{DiagnosticView, OperationView, TimeSeriesView, VerdictStatus};
use bivalent_wire::{phrase, say};
use dyn_clone::DynClone;

/// The status of a property, with the evidence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PropertyVerdict {
    pub status: VerdictStatus,
    /// The reason for the status, in a sentence.
    pub why: String,
    /// The evidence: steps that prove the status, in increasing order.
    pub witness: Vec<u32>,
}

/// A prediction that a monitor makes when it explains a property's status, as data, so that tests
/// can check it against runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VerdictClaim {
    /// Process `who` can make progress once it receives a message of this `kind` from `need` of the
    /// processes in `from`, which is still possible.
    Awaits { who: ProcessId, kind: Phrase, need: u32, from: ProcessSet },
    /// Process `who` retries by itself and needs no user action to make progress.
    Retries { who: ProcessId },
    /// Process `who` makes no progress unless the user acts.
    Stuck { who: ProcessId },
    /// No value other than `value` will be decided unless a process loses its stable storage.
    ValueLocked { value: Value },
}

impl PropertyVerdict {
    /// Creates a verdict from steps in any order, which may repeat.
    pub fn new(status: VerdictStatus, why: String, steps: &[u32]) -> Self {
        let mut witness = steps.to_vec();
        witness.compact_sort();
        witness.dedup();
        Self { status, why, witness }
    }

    /// Appends a cause to the explanation, if there is one, and adds the steps that show it.
    pub fn with_cause(self, cause: Option<(String, Vec<u32>)>, language: Language) -> Self {
        let Some((cause, steps)) = cause else { return self };
        let Self { status, why, witness } = self;
        let why = say!(language, "{why} {cause}.", "{why}{cause}。");
        Self::new(status, why, &[witness, steps].concat())
    }
}

/// Returns a monitor's verdict. The reason for a violation names the disks that were lost before
/// it, unless the monitor has named those that matter.
pub fn verdict_with_lost_disks<P: Process>(
    monitor: &dyn Monitor<P>,
    engine: &dyn GlobalState<P>,
    language: Language,
) -> PropertyVerdict {
    let verdict = monitor.verdict(engine, language);
    let is_named = engine.storage_losses().iter().any(|(step, _)| verdict.witness.contains(step));
    // A restart can also be evidence because the property fails in that very step.
    let is_named = is_named && verdict.why.contains(phrase!("disk", "磁盘").say(language));
    if verdict.status != VerdictStatus::Violated || !monitor.depends_on_algorithm() || is_named {
        return verdict;
    }
    let step = verdict.witness.last().copied().unwrap_or(engine.step_count());
    let cause = describe_storage_losses(engine, engine.ids().collect(), step, language);
    verdict.with_cause(cause, language)
}

/// Describes which processes in `who` had lost their stable storage by step `before`, and returns
/// the steps of those losses. `None` if none had.
pub(super) fn describe_storage_losses<P: Process>(
    engine: &dyn GlobalState<P>,
    who: ProcessSet,
    before: u32,
    language: Language,
) -> Option<(String, Vec<u32>)> {
    let is_of_them = |(step, p): &&(u32, ProcessId)| *step <= before && who.contains(*p);
    let lost: Vec<(u32, ProcessId)> =
        engine.storage_losses().iter().filter(is_of_them).copied().collect();
    let steps: Vec<u32> = lost.iter().map(|(step, _)| *step).collect();
    let one =
        |(step, p): &(u32, ProcessId)| say!(language, "{p} (step {step})", "{p}（第 {step} 步）");
    let all = list(language, lost.iter().map(one));
    let told = match steps.len() {
        0 => return None,
        1 => say!(
            language,
            "{all} had lost its disk, and with it all its state",
            "在此之前 {all}丢失了磁盘数据，状态全部丢失",
        ),
        _ => say!(
            language,
            "{all} had lost their disks, and with them all their state",
            "在此之前 {all}丢失了磁盘数据，状态全部丢失",
        ),
    };
    Some((told, steps))
}

/// The condition that a property puts on its [goal](Monitor::is_goal_reached).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum GoalKind {
    /// Every fair run ends in the goal, or reaches it infinitely often.
    #[default]
    Recurring,
    /// Every fair run stays in the goal from some step on.
    Stable,
    /// Some run reaches the goal.
    Reachable,
}

/// The facts about a property that decide how it is searched, and what the result may claim.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SearchTraits {
    pub goal: GoalKind,
    /// True if the property can be violated because a process is down.
    pub reads_crashes: bool,
    /// True if the property is not evaluated while a process is down.
    pub is_suspended_by_crashes: bool,
    /// True if the property is not evaluated once a process is Byzantine.
    pub is_suspended_by_byzantine: bool,
    /// True if the algorithm does not promise the property, so that a search skips it unless it is
    /// [selected](Monitor::select).
    pub is_on_request: bool,
    /// True if a violation is only a stage on the way to that of another property.
    pub is_precursor: bool,
    /// True if the property stands for the `assert` statements of a program.
    pub has_assertions: bool,
    /// The number of messages that the monitor can record, once it has had to ignore a further one.
    pub exceeded_capacity: Option<usize>,
}

/// A runtime monitor of one property.
///
/// It keeps only the state that it needs, which is part of every snapshot. In the model checker,
/// [`Monitor::fingerprint`] is part of the configuration's fingerprint, so that no violation is lost
/// where paths merge.
pub trait Monitor<P: Process>: DynClone + Send + Sync {
    /// The property's name in scripts and JSON, and its display name.
    fn property(&self) -> (&'static str, Phrase);

    /// Called when a step begins, with its process if it has one.
    fn on_step_start(&mut self, _process: Option<ProcessId>) {}

    /// Called when a process produces an output.
    fn on_output(&mut self, _step: u32, _process: ProcessId, _output: &P::Output) {}

    /// Called when a message or a duplicate is sent.
    fn on_send(&mut self, _step: u32, _id: MessageId) {}

    /// Called when a message arrives.
    fn on_deliver(&mut self, _step: u32, _id: MessageId, _to: ProcessId) {}

    /// Called when a process becomes Byzantine or follows its protocol again. It counts as faulty
    /// in either case.
    fn on_byzantine(&mut self, _step: u32, _process: ProcessId) {}

    /// Called with the new state of each process that a step affected.
    fn on_state(&mut self, _step: u32, _process: ProcessId, _slot: LocalState<'_, P>) {}

    /// Called with the global state at the end of a step.
    fn on_step_end(&mut self, _engine: &dyn GlobalState<P>) {}

    /// Returns a digest of the part of a step that this monitor depends on, given a process's
    /// outputs and new state. `None` if the step cannot affect it. The model checker consults the
    /// monitor only once per digest.
    fn input_digest(&self, outputs: &[P::Output], state: LocalState<'_, P>) -> Option<u128> {
        Some(digest_of(&(outputs, state)))
    }

    /// True if the property is violated. `None` if that does not follow from outputs and states
    /// alone, so that the model checker cannot check it.
    fn is_violated(&self) -> Option<bool> {
        None
    }

    /// True if the goal of a liveness property is reached. `None` if that does not follow from
    /// states alone, so that the model checker cannot look for it.
    fn is_goal_reached(&self) -> Option<bool> {
        None
    }

    /// Returns the processes that do not yet satisfy a liveness property, if each satisfies it
    /// separately. Empty otherwise.
    fn waiting_processes(&self) -> ProcessSet {
        ProcessSet::default()
    }

    /// Returns the processes that contradict each other in a violation, such as two leaders of one
    /// term. Empty if the property holds, or if the monitor does not name them.
    fn conflicting_processes(&self) -> ProcessSet {
        ProcessSet::default()
    }

    /// True if a timing assumption that safety depends on was violated. The model checker has no
    /// time, and discards such runs. `None` if this monitor does not check timing; otherwise the
    /// result must follow from states alone.
    fn violates_timing(&self) -> Option<bool> {
        None
    }

    /// True for a liveness property that reliable links must guarantee. A run that ends while
    /// [`Monitor::is_goal_reached`] is false, or cycles fairly while it stays false, is then a
    /// counterexample.
    fn must_hold_eventually(&self) -> bool {
        false
    }

    fn search_traits(&self) -> SearchTraits {
        SearchTraits::default()
    }

    /// Called when the user asks for a search of this property alone.
    fn select(&mut self) {}

    /// Returns the requests that a search must make of a process to test this property.
    fn search_requests(&self, _process: &P) -> Vec<SearchRequest> {
        Vec::new()
    }

    /// Checks the protocol's assumptions against the states passed to [`Monitor::on_state`] and the
    /// messages in transit to live processes, each with its receiver. A search does not enter a
    /// state in which the result is `Some(false)`. `None` if this monitor checks no assumption.
    fn assumptions_hold(&self, _in_transit: &[(ProcessId, &P::Message)]) -> Option<bool> {
        None
    }

    /// True if [`Monitor::assumptions_hold`] applies only to the state directly after a crash.
    fn constrains_only_crashes(&self) -> bool {
        false
    }

    /// Returns a request that shows the harm of a violation, such as a lookup that gets a wrong
    /// answer: the process to ask, and the request as written in scenario URLs. A search appends it
    /// to its counterexample.
    fn demonstration(&self, _engine: &dyn GlobalState<P>) -> Option<(ProcessId, String)> {
        None
    }

    /// The status of the property.
    fn status(&self, _engine: &dyn GlobalState<P>) -> VerdictStatus {
        if self.is_violated() == Some(true) {
            VerdictStatus::Violated
        } else {
            VerdictStatus::Holds
        }
    }

    /// The status, with its reason and evidence.
    fn verdict(&self, engine: &dyn GlobalState<P>, language: Language) -> PropertyVerdict;

    /// True if this property depends on the algorithm's rules, so that a deliberately enabled bug
    /// can cause a violation.
    fn depends_on_algorithm(&self) -> bool {
        true
    }

    /// Returns the line of the program's `assert` that violates this property, if one does.
    fn failed_assertion(&self) -> Option<u32> {
        None
    }

    /// Returns the runtime error that keeps a program's goal from being evaluated in this state.
    fn goal_error(&self, _: Language) -> Option<DiagnosticView> {
        None
    }

    /// Returns the predictions that the verdict's explanation makes, for tests to check.
    fn claims(&self, _engine: &dyn GlobalState<P>) -> Vec<VerdictClaim> {
        Vec::new()
    }

    /// Returns the history of client operations that the monitor checks, if any. Times are steps.
    fn history(&self) -> Vec<OperationView> {
        Vec::new()
    }

    /// Returns the time series that the monitor checks, if any.
    fn time_series(&self, _: Language) -> Option<TimeSeriesView> {
        None
    }

    /// Says which assumption of the algorithm the run has broken, and what the algorithm tolerates.
    /// The clause names the algorithm.
    fn broken_assumption(&self, _engine: &dyn GlobalState<P>, _: Language) -> Option<Clause> {
        None
    }

    /// Returns the headline and the reason for a run that has no goal and no failure, if this
    /// property has more to say than that it holds.
    fn summary(&self, _engine: &dyn GlobalState<P>, _: Language) -> Option<(Clause, String)> {
        None
    }

    /// Returns a digest of the monitor's state, as far as that can affect later verdicts.
    fn fingerprint(&self) -> u128;
}

dyn_clone::clone_trait_object!(<P> Monitor<P> where P: Process);

impl<P: Process> dyn Monitor<P> + '_ {
    pub fn name(&self) -> &'static str {
        self.property().0
    }

    pub fn title(&self) -> Phrase {
        self.property().1
    }
}
