//! Checks that a fix leaves no call unanswered.

use crate::Session;
use bivalent_modelcheck::explore::{Check, Deadlock};
use bivalent_protocols::own::{self, Wait};
use bivalent_wire::FaultBudget;
use bivalent_wire::search::schedule::tuning::DEFAULT_FAULT_BUDGET;
use bivalent_wire::what_if::FixCheck;

/// Checks the runs of `fixed` within the bounds of its `proof`. A line at which a call can wait
/// forever in the `original` too, such as that of a long poll, is part of the design.
pub fn check(fixed: &Session, original: &Session, proof: FixCheck) -> Check<Deadlock> {
    // Without faults, nothing else blocks a handler.
    if !own::waits_for_conditions(fixed.link().scenario.settings.text_value(&own::CODE)) {
        return Check::Proved;
    }

    let faults = FaultBudget {
        timeouts: proof.timeouts.min(DEFAULT_FAULT_BUDGET.timeouts.into()) as u8,
        duplicates: proof.duplicates.min(DEFAULT_FAULT_BUDGET.duplicates.into()) as u8,
        ..FaultBudget::default()
    };
    let is_long_poll = |line| {
        let is_at_line = |wait: &Wait| wait.owes_reply && wait.line == line;
        matches!(original.driver().check_waits(faults, 0, &is_at_line), Check::Refuted(_))
    };

    let mut long_polls = Vec::new();
    loop {
        let must_end = |wait: &Wait| wait.owes_reply && !long_polls.contains(&wait.line);
        match fixed.driver().check_waits(faults, 0, &must_end) {
            Check::Refuted(found) if is_long_poll(found.line) => long_polls.push(found.line),
            result => return result,
        }
    }
}
