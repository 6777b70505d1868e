//! Estimates whether a violation was still avoidable at an earlier step.

use crate::Session;
use bivalent_engine::check::Status;

/// The number of alternative runs from a step, and the maximum number of steps in each.
const RUNS: u32 = 50;
const STEPS: u32 = 300;

impl Session {
    /// Continues the run from `step` under other random schedules. Returns (runs that violate the
    /// property, runs in total).
    pub fn retry(&mut self, property: &str, step: u32) -> (u32, u32) {
        let machine = self.tree.machine_mut();
        let here = machine.step();
        machine.seek(step.min(here));
        let then = machine.moment().clone();
        machine.seek(here);
        let is_violated = |seed: &u32| {
            let mut other = then.in_another_order(u64::from(*seed));
            let mut steps = (0..STEPS).map(|_| {
                let is_violated = other.statuses().any(|it| it == (property, Status::Violated));
                (is_violated, other.step())
            });
            steps.find(|(is_violated, goes_on)| *is_violated || !goes_on).is_some_and(|(is, _)| is)
        };
        ((0..RUNS).filter(is_violated).count() as u32, RUNS)
    }
}
