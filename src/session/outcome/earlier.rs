//! Finds the step at which an action that came too late matters most.

use super::request::{Request, affected};
use super::trial::{Trial, budget};
use crate::run::Cursor;
use bivalent_engine::sim::Action;

/// The maximum number of steps that are tried. In a longer run they are evenly spaced.
const MAX_TRIED_STEPS: u32 = 32;

/// The divisor of a trial's budget. These trials only rank steps, so a slow run may count as stuck.
const BUDGET_DIVISOR: u32 = 8;

/// What an action does to other processes, the worst first.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Harm {
    violates: bool,
    others_waiting: u32,
    changes_value: bool,
}

/// Returns the latest step from `now` on after which the actions do the most harm. If they harm no
/// other process, returns the earliest, which leaves room for further faults.
pub(super) fn find(mut now: Cursor, actions: &[Action]) -> Option<u32> {
    let (action, full_budget) = (actions.last()?, budget(now.scenario.processes));
    let undisturbed = Trial::run(&now, Request::default(), full_budget);
    let (end, value) = (undisturbed.served_at?, undisturbed.cursor.decided_value());
    let stride = (end - now.step()).div_ceil(MAX_TRIED_STEPS).max(1);
    let mut worst: Option<(Harm, u32)> = None;
    for step in (now.step()..end).step_by(stride as usize) {
        now.seek(step);
        let Some(after) = now.after(actions) else { continue };
        if after.effects.ignored.is_some() || now.waiting().is_empty() {
            continue;
        }
        let trial =
            Trial::run(&after, Request::default(), end - step + full_budget / BUDGET_DIVISOR);
        let harm = Harm {
            violates: trial.is_violated,
            others_waiting: trial.waiting().without(affected(action)).len(),
            changes_value: trial.cursor.decided_value() != value,
        };
        if worst.is_none_or(|(known, _)| harm >= known && harm != Harm::default()) {
            worst = Some((harm, step));
        }
    }
    worst.map(|(_, step)| step)
}
