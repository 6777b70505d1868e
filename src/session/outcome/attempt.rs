//! Tries a gesture with the requests that it needs.

use super::request::{Request, RequestStatus, is_usual};
use super::survivor::gives_values;
use super::trial::{Trial, budget};
use crate::actions::is_one_drag;
use crate::overlay::{FailedJoins, Maintenance, RequestKind, asked_to_join, at_rest, reconnects};
use crate::run::{Cursor, Run};
use bivalent_engine::run::Intervention;
use bivalent_engine::sim::{Action, ProcessSet};
use bivalent_wire::overlays::identifiers::LookupStatus;

/// A gesture, and the trial that follows it.
pub(super) struct Attempt {
    pub actions: Vec<Action>,
    pub before: Cursor,
    pub after: Cursor,
    /// The run at the end of a lookup that the gesture has interrupted, if the trial repeats it.
    pub interrupted_end: Option<Cursor>,
    pub request: Request,
    pub trial: Trial,
}

impl Attempt {
    /// Tries the last gesture among these interventions of a run. It adds no request until the run
    /// has reached the step `postponed_to`.
    pub fn new(
        run: &Run,
        interventions: &[Intervention],
        maintenance: Maintenance,
        mut postponed_to: u32,
    ) -> Option<Self> {
        let gesture = last_gesture(interventions);
        let (first, last) = (gesture.first()?, gesture.last()?);
        let before = Cursor::at(run, first.step.checked_sub(1)?);
        if before.step() + 1 < first.step {
            return None;
        }

        let actions: Vec<Action> = gesture.iter().map(|part| part.action.clone()).collect();
        let (mut request, mut after, actions) = match before.after(&actions) {
            Some(after) => (Request::testing(&last.action, &before, &after), after, actions),
            None => {
                let after = Cursor::at(run, last.step);
                (Request::passive_after(&before, &after), after, Vec::new())
            }
        };

        let heals = maintenance != Maintenance::Manual && reconnects(&last.action);
        let aftermath = heals.then(|| at_rest(after.clone())).flatten();
        let baseline = aftermath.as_ref().unwrap_or(&before);
        let outside = aftermath.as_ref().map(|end| FailedJoins::ahead_of(end).all());
        let outside = outside.unwrap_or_default();

        // A link that lacks the repetition keeps the result that it shows.
        let recorded = &run.scenario().interventions;
        let later = recorded.get(interventions.len()..).unwrap_or_default();
        let has_lookup = later.iter().any(|done| is_usual(&done.action, after.goal));
        let may_repeat = heals && (maintenance == Maintenance::Planned || has_lookup);
        let interrupted_end = may_repeat.then(|| end_of_useless_lookup(&after, request, outside));
        let interrupted_end = interrupted_end.flatten();
        if interrupted_end.is_some() {
            request = request.repeated();
        }

        // A lookup would miss a node that is back or new, until maintenance has made it known.
        let adds_node = last.action.is_repair() || asked_to_join(&last.action).is_some();
        if adds_node && request.status == RequestStatus::Due {
            if let Some(repaired) = maintenance.after(&after, baseline, recorded, outside) {
                after = after.following(&repaired);
                if interrupted_end.is_none() {
                    request = Request::testing(&last.action, &before, &after);
                }
            }
            postponed_to = postponed_to.max(maintenance.step_before_lookup(&after, recorded));
        }

        let next = recorded.get(interventions.len()).map(|next| &next.action);
        let gives_values = !request.is_passive && gives_values(run);
        let request = request.numbered_like(next, &after).giving_values(gives_values);
        let steps = budget(after.scenario.processes);
        let mut trial = Trial::run(&after, request.postponed(postponed_to), steps);

        // A wrong answer is the result of a fault, and a repair would take away its picture.
        let is_misdelivered = trial.lookup_status() == Some(LookupStatus::Misdelivered);
        let may_repair = !is_misdelivered || reconnects(&last.action);
        let repaired =
            || maintenance.after(&trial.cursor, baseline, recorded, ProcessSet::default());
        if may_repair && let Some(end) = repaired() {
            trial.follow(&end);
        }
        Some(Self { actions, before, after, interrupted_end, request, trial })
    }
}

/// Returns the run at the end of the lookup that is in progress at a healing, unless it can serve as
/// the test of that healing. It cannot if it goes wrong, or if nodes that are `outside` have yet to join.
fn end_of_useless_lookup(after: &Cursor, request: Request, outside: ProcessSet) -> Option<Cursor> {
    if !matches!(request.status, RequestStatus::Made(_)) {
        return None;
    }

    // A new violation is the healing's result, and so is the fate of a put or a get.
    let trial = Trial::run(after, request, budget(after.scenario.processes));
    let lookup = trial.lookup.filter(|it| it.kind == RequestKind::Lookup && !trial.is_violated)?;

    let is_wrong = lookup.trace.status != LookupStatus::Correct;
    (is_wrong || !outside.is_empty()).then_some(trial.cursor)
}

fn last_gesture(interventions: &[Intervention]) -> &[Intervention] {
    match interventions {
        // A drag to the edge of the stage both moves a process and slows it.
        [.., one, next] if is_one_drag(one, next) => &interventions[interventions.len() - 2..],
        [.., last] => std::slice::from_ref(last),
        [] => &[],
    }
}
