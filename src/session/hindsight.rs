//! Whether what went wrong could still have been avoided at an earlier step.

use crate::Session;
use bivalent_engine::check::Status;

/// How many other runs are played from a step, and how many steps each may have.
const RUNS: u32 = 50;
const STEPS: u32 = 300;

impl Session {
    /// Plays on from a step with everything in another order; in how many runs a property is violated, and of how
    /// many.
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
