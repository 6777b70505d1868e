//! Estimates whether a property violation was still avoidable at an earlier step.

use crate::OpenRun;
use bivalent_engine::check::VerdictStatus;

/// The number of random schedules tried from a step, and the maximum number of steps in each.
const RUNS: u32 = 50;
const MAX_STEPS_PER_RUN: u32 = 300;

impl OpenRun {
    /// Continues the run from `step` under other random schedules. Returns (runs that violate the
    /// property, runs in total).
    pub fn count_violating_schedules(&mut self, property: &str, step: u32) -> (u32, u32) {
        let machine = self.tree.current_run_mut();
        let here = machine.step();
        machine.seek(step.min(here));
        let then = machine.state().clone();
        machine.seek(here);
        let is_violated = |seed: &u32| {
            let mut other = then.with_random_schedule(u64::from(*seed));
            let mut steps = (0..MAX_STEPS_PER_RUN).map(|_| {
                let is_violated =
                    other.statuses().any(|it| it == (property, VerdictStatus::Violated));
                (is_violated, other.step())
            });
            steps.find(|(is_violated, goes_on)| *is_violated || !goes_on).is_some_and(|(is, _)| is)
        };
        ((0..RUNS).filter(is_violated).count() as u32, RUNS)
    }
}
