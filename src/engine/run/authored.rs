//! Keeps an author's title and captions away from runs that they do not describe.

use super::protocol::Protocol;
use super::scenario::Scenario;
use super::time_machine::TimeMachine;
use bivalent_wire::link::figure::Figure;

/// The maximum number of steps at which two runs are compared. Longer ones count as different.
const MAX_COMPARED_STEPS: u32 = 2000;

/// Removes the words of `changed` that were written about `original` and no longer apply: the title,
/// the description, a comparison, and the captions and notes from the first different step on. The
/// author's run has `length` steps.
pub(super) fn remove_outdated_words<P: Protocol>(
    protocol: &P,
    original: &Scenario,
    length: u32,
    changed: &mut Scenario,
) {
    let Figure { title, about, comparison, .. } = &changed.figure;
    let has_heading = title.is_some() || about.is_some() || comparison.is_some();
    if !has_heading && changed.notes.is_empty() && changed.figure.points.is_empty() {
        return;
    }
    let different_from = match original.parts_from(changed) {
        // Another setting or an edit of the program may leave every event as it was.
        Some(0) => first_different_step(protocol, original, changed, length),
        step => step,
    };
    if let Some(first) = different_from {
        (changed.figure.title, changed.figure.about) = (None, None);
        if changed.figure.comparison.is_some() {
            changed.figure.remove_what_ifs();
        }
        changed.notes.retain(|step, _| *step < first);
        changed.figure.points.retain(|point| point.step < first);
    }
}

/// Returns the first step at which two runs differ in an event or a verdict.
fn first_different_step<P: Protocol>(
    protocol: &P,
    original: &Scenario,
    changed: &Scenario,
    length: u32,
) -> Option<u32> {
    let open = |scenario| TimeMachine::new(protocol.clone(), scenario);
    let (Ok(mut ours), Ok(mut theirs)) = (open(original), open(changed)) else { return Some(0) };
    let last_caption = original.notes.keys().next_back().copied();
    let last_point = original.figure.points.last().map(|last| last.step);
    let last_word = last_caption.max(last_point).unwrap_or(0);
    let end = length.max(last_word).max(original.last_intervention_step());

    for step in 0..=end.min(MAX_COMPARED_STEPS) {
        ours.seek(step);
        theirs.seek(step);
        let has_same_events = ours.engine().digest() == theirs.engine().digest();
        let has_same_verdicts = ours.state().statuses().eq(theirs.state().statuses());
        if !has_same_events || !has_same_verdicts {
            return Some(step);
        }
    }
    (end > MAX_COMPARED_STEPS).then_some(MAX_COMPARED_STEPS)
}
