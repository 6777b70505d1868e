//! Runs within the assumptions: random faults, then healing, then progress.
//!
//! A run has stalled only if continuations with negligible latency make no progress either. A
//! safety violation that turns up soon after a stall is reported instead. Runs that break an
//! assumption are discarded, and the result counts them.

use super::plan::{Item, shrink};
use super::proof::prove;
use super::run::Run;
use super::{Ending, Finding, Simulation};
use crate::explore::{CounterexampleKind, CounterexampleTrace};
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::RunState;
use bivalent_engine::sim::Action;
use bivalent_protocols::AnyProtocol;

/// The steps after the faults within which almost every run recovers.
pub(super) const RECOVERY_STEPS: u32 = 1_000;

/// A run has stalled if it makes no progress in `STALL_STEPS` steps, and neither do `STALL_SEEDS`
/// continuations with negligible latency.
pub(super) const STALL_STEPS: u32 = 10_000;
const STALL_SEEDS: u32 = 5;

/// The steps of a stall that its counterexample shows.
const SHOWN_STEPS: u32 = 60;

/// The maximum number of steps between the last fault and the last request.
const STEPS_BEFORE_REQUEST: u32 = 100;

/// The steps for which a run continues even if nothing is awaited, because its workload may go on.
const MIN_STEPS: u32 = 20;

/// The steps after the faults in which a safety property is watched.
const WATCHED_STEPS: u32 = 200;

/// The cost of starting a run, in steps.
const STEPS_PER_START: u64 = 50;

pub(super) enum NoFinding {
    Passed,
    /// The run broke an assumption or reached the memory limit, and says nothing.
    Discarded,
}

/// The result of simulating several runs.
#[derive(Default)]
pub(crate) struct Sample {
    pub passed: u32,
    pub discarded: u32,
    pub finding: Option<Finding>,
}

impl Simulation<'_> {
    /// Simulates runs with consecutive seeds for about `steps` steps, or until one fails. Seed 0
    /// has no faults.
    pub fn sample(&self, first_seed: u64, steps: u64) -> Sample {
        let (mut started, mut sample, end) = (0, Sample::default(), self.work() + steps);
        while self.work() + started * STEPS_PER_START < end {
            let seed = first_seed.wrapping_add(started);
            let plan = if seed == 0 { Vec::new() } else { self.draw_plan(seed) };
            let outcome = match self.guarantee.is_liveness {
                true => self.check_recovery(plan),
                false => self.check_safety(plan).ok_or(NoFinding::Passed),
            };
            match outcome {
                Ok(finding) => return Sample { finding: Some(finding), ..sample },
                Err(NoFinding::Passed) => sample.passed += 1,
                Err(NoFinding::Discarded) => sample.discarded += 1,
            }
            started += 1;
        }
        sample
    }

    pub(super) fn is_violated(&self, run: &Run) -> bool {
        !self.guarantee.is_liveness && run.status() == VerdictStatus::Violated
    }

    fn check_safety(&self, plan: Vec<Item>) -> Option<Finding> {
        let violation = |plan: &[Item]| {
            let mut run = self.execute(plan);
            run.run_until(WATCHED_STEPS, |run| self.is_violated(run)).then_some(run)
        };
        violation(&plan)?;
        let run = violation(&shrink(plan, |plan| violation(plan).is_some()))?;
        Some(Finding { run, ending: Ending::Violated, broken: None })
    }

    fn check_recovery(&self, plan: Vec<Item>) -> Result<Finding, NoFinding> {
        let check = |plan: &[Item]| {
            let found = self.judge(self.suspect(plan).ok_or(NoFinding::Passed)?)?;
            if found.broken.is_none() { Ok(found) } else { Err(NoFinding::Discarded) }
        };
        let found = check(&plan)?;
        if !found.is_conclusive() {
            return Ok(found);
        }
        let shrunk = check(&shrink(plan, |plan| self.suspect(plan).is_some()));
        Ok(shrunk.ok().filter(Finding::is_conclusive).unwrap_or(found))
    }

    /// True if requests continue after the faults. They would repair a property such as totality,
    /// which must hold without them.
    fn makes_late_requests(&self) -> bool {
        self.guarantee.requests.is_some()
            && !self.guarantee.related.contains(&self.guarantee.property)
    }

    /// Runs a plan and one more request. If the run does not recover soon, returns it as it was
    /// after its last intervention.
    fn suspect(&self, plan: &[Item]) -> Option<Run> {
        let mut run = self.execute(plan);
        let mut stable = run.clone();
        run.run(MIN_STEPS);
        if self.makes_late_requests() {
            let was_satisfied = run.run_until(STEPS_BEFORE_REQUEST, Run::is_satisfied);
            self.request(&mut run, 0);
            if was_satisfied {
                stable = run.clone();
            }
        }
        (!run.run_until(RECOVERY_STEPS, Run::is_satisfied)).then_some(stable)
    }

    /// Decides whether a run whose faults have ended is only slow, has stalled, or never terminates.
    pub(super) fn judge(&self, mut run: Run) -> Result<Finding, NoFinding> {
        let mut late = run.clone();
        late.run(RECOVERY_STEPS);
        let recovers = |seed: u32| {
            let mut fast = late.clone();
            fast.state = late.state.with_negligible_latency(seed.into());
            // Some leaders commit old entries only together with a new one.
            (0..STALL_STEPS / RECOVERY_STEPS).any(|_| {
                makes_progress(&mut fast, RECOVERY_STEPS) || {
                    if self.makes_late_requests() {
                        self.request(&mut fast, seed);
                    }
                    false
                }
            })
        };
        if (0..STALL_SEEDS).any(recovers) || makes_progress(&mut late, STALL_STEPS) {
            return Err(NoFinding::Passed);
        }
        if late.engine().memory_overrun().is_some() {
            return Err(NoFinding::Discarded);
        }
        let broken = self.broken_by(&late);
        // After a safety violation, the missing progress is only a symptom.
        let end = run.step_count() + SHOWN_STEPS;
        let full = self.replay(&run, end).ok_or(NoFinding::Discarded)?;
        let is_safe = full.state().monitors().iter().all(|it| it.is_violated() != Some(true));
        if is_safe && let Some((run, ending)) = prove(run.clone()) {
            return Ok(Finding { run, ending, broken });
        }
        let without_bug = self.steps_without_bug(&run).filter(|_| is_safe);
        run.run(SHOWN_STEPS);
        Ok(Finding { run, ending: Ending::Stall { without_bug }, broken })
    }

    /// Returns the number of steps in which the correct algorithm recovers from the same faults.
    pub(super) fn steps_without_bug(&self, run: &Run) -> Option<u32> {
        let stable = run.interventions.last().map_or(self.start.step_count(), |it| it.step);
        let mut correct = self.without_bug(run, stable)?;
        correct
            .run_until(STALL_STEPS, Run::is_satisfied)
            .then(|| correct.step_count().saturating_sub(stable))
    }

    /// Replays a counterexample to another property. Returns it if it soon violates this one too.
    pub fn watch(&self, found: &CounterexampleTrace) -> Option<Finding> {
        let mut run = self.start.clone();
        let is_violated = found.trace.iter().all(|one| run.act(one.action.clone()))
            && run.run_until(WATCHED_STEPS, |run| self.is_violated(run));
        is_violated.then_some(Finding { run, ending: Ending::Violated, broken: None })
    }

    /// Replays a counterexample of the exhaustive search. Returns it if it keeps to the assumptions.
    pub fn confirm(&self, found: &CounterexampleTrace) -> Option<Finding> {
        let mut run = self.start.clone();
        let is_replayed = found.trace.iter().all(|it| run.act(it.action.clone()));
        let ending = match found.kind {
            CounterexampleKind::Loop { steps } => {
                let mut cycle = found.trace.iter().rev().take(steps);
                let is_untimed = cycle.all(|it| matches!(it.action, Action::Deliver(_)));
                is_untimed.then_some(Ending::Loop { steps: steps as u32 })?
            }
            _ => run.engine().is_quiescent().then_some(Ending::Stuck)?,
        };
        let is_valid = is_replayed && !run.is_satisfied() && self.broken_by(&run).is_none();
        is_valid.then_some(Finding { run, ending, broken: None })
    }

    /// Returns the start with only the checked monitor, unless it has faults that must end first.
    pub fn stable_start(&self) -> Option<&RunState<AnyProtocol>> {
        let repairs = self.execute(&[]).interventions;
        let is_stable = repairs.iter().all(|it| matches!(it.action, Action::SetSchedule(_)));
        is_stable.then_some(&self.start.state)
    }
}

/// True if, within `steps` steps, the property is satisfied or each waiting process is served.
fn makes_progress(run: &mut Run, steps: u32) -> bool {
    let mut unserved = Some(run.monitor().waiting_processes()).filter(|it| !it.is_empty());
    run.run_until(steps, |run| {
        unserved = unserved.map(|it| it.intersection(run.monitor().waiting_processes()));
        run.is_satisfied() || unserved.is_some_and(|it| it.is_empty())
    })
}
