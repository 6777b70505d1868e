//! Compares a fix that has earned the tick with its original. This can only lower the tick to a
//! question mark, because a fix under which nothing happens violates no safety property either.

use super::search::{Searched, play};
use super::{activity, failure};
use crate::Session;
use crate::notation::block::has_property;
use bivalent_modelcheck::explore::{Check, Deadlock};
use bivalent_protocols::python::Wait;
use bivalent_wire::DEFAULT_FAULT_BUDGET;
use bivalent_wire::FaultBudget;
use bivalent_wire::link::what_if::{FixCheck, FixResult};
use bivalent_wire::words::Language;

/// Returns `proof`, or the doubt that replaces it. `original` is at the step of its failure, and is
/// moved. If the doubt has a run, the start of `fixed` continues with it.
pub fn lower(
    proof: FixCheck,
    fixed: &mut Searched,
    original: &mut Session,
    language: Language,
) -> Result<FixCheck, String> {
    let lowered = |result| Ok(FixCheck { result, ..proof });
    let (end, failed_assertion) = (original.current_step(), failure::assertion(original));
    let observed = fixed.portfolio.observations();

    // An empty program violates nothing. A runtime error in the original stands in for a property.
    if !has_property(original) && failure::property(original).is_none() {
        return Ok(FixCheck::default());
    }

    if observed.unanswered_call_line.is_some() {
        original.seek(0);
        match check_calls(&fixed.start, original, proof) {
            Check::Proved => original.seek(end),
            Check::Refuted(deadlock) => {
                play(&mut fixed.start, &deadlock.actions, language)?;
                return lowered(FixResult::Deadlocks);
            }
            Check::GaveUp(_) => return lowered(FixResult::NotProved),
        }
    }

    if observed.unreached_assertions.iter().any(|it| Some(it.line) == failed_assertion) {
        let assertion_line = failed_assertion.unwrap_or(0);
        return Ok(FixCheck { result: FixResult::SkipsAssertion, assertion_line, ..proof });
    }

    let is_changed = |index: &usize| observed.changed_variables.contains(&(*index as u32));
    match activity::working_variables(original) {
        Some(working) if !working.iter().any(is_changed) => lowered(FixResult::Idle),
        _ => Ok(proof),
    }
}

/// Checks that the runs of `fixed` within the bounds of its `proof` answer every call. A line at
/// which a call can wait forever in the `original` too, such as that of a long poll, is part of the
/// design.
fn check_calls(fixed: &Session, original: &Session, proof: FixCheck) -> Check<Deadlock> {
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
