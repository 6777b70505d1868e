//! Divides a run into the user's moves, and the requests that the app has added to them.
//!
//! A link does not mark added requests, but the trial of their move makes them again.

use super::attempt::Attempt;
use super::survivor::{gives_values, repeated_proposal};
use super::trial::MAX_REQUESTS;
use super::{Outcomes, can_look_ahead};
use crate::actions::{ActionKinds, is_request};
use crate::overlay::{Maintenance, asked_to_maintain, is_repeated_join, repairs_itself};
use crate::run::Run;
use bivalent_engine::run::Intervention;
use bivalent_protocols::shared::screen::OPENING;

/// The number of latest interventions among which added requests are sought. Each may cost a trial.
const MAX_EXAMINED: usize = 48;

/// The latest interventions of a run, divided into moves and added requests.
struct Division {
    added: Vec<Intervention>,
    /// The number of interventions up to and including the last move.
    until_move: usize,
    /// The trial of that move, if the division has needed it.
    attempt: Option<Attempt>,
}

impl Outcomes<'_> {
    /// Returns the first step of each move. Adjacent interventions are one move.
    pub(crate) fn moves(self) -> Vec<u32> {
        let all = &self.run.scenario().interventions;
        let (kinds, added) = (ActionKinds::of(all), self.added_requests());
        let is_own = |done: &&Intervention| {
            kinds.get(done).is_some() && !added.contains(done) && !is_wave(self.run, done)
        };

        let steps: Vec<u32> = all.iter().filter(is_own).map(|done| done.step).collect();
        steps.chunk_by(|one, next| one + 1 == *next).map(|group| group[0]).collect()
    }

    /// Returns the interventions that the app has added for the user.
    pub(crate) fn added_requests(self) -> Vec<Intervention> {
        if let Some(performed) = self.run.performed() {
            return performed.added_requests.clone();
        }
        if !can_look_ahead(self.run) {
            return Vec::new();
        }

        let mut cached = self.cache.added_requests.borrow_mut();
        cached.take_if(|(known, _)| known != self.run.scenario());
        let recognize = || {
            let first = self.run.scenario().interventions.len().saturating_sub(MAX_EXAMINED);
            let mut added = Vec::from_iter(repeated_proposal(self.run));
            added.extend(divide(self.run, first, Maintenance::of(self.run)).added);
            (self.run.scenario().clone(), added)
        };
        cached.get_or_insert_with(recognize).1.clone()
    }

    /// Returns the added requests that are called tests. The captions of a link other than an
    /// opening refer to its requests as their author has seen them.
    pub(crate) fn test_requests(self) -> Vec<Intervention> {
        let is_opening = self.run.scenario().name.as_deref() == Some(OPENING);
        if is_opening || self.run.performed().is_some() {
            self.added_requests()
        } else {
            Vec::new()
        }
    }
}

/// Returns the step of the first action that is neither scripted nor a choice of order.
pub(crate) fn first_own_step(run: &Run) -> Option<u32> {
    let (all, scripted) = (&run.scenario().interventions, run.script.built_in_interventions());
    let kinds = ActionKinds::of(all);
    let first = all.iter().find(|done| kinds.get(done).is_some() && !scripted.contains(done));
    first.map(|done| done.step)
}

/// True for a request for maintenance, in an overlay that repairs itself.
pub(crate) fn is_wave(run: &Run, done: &Intervention) -> bool {
    repairs_itself(run) && asked_to_maintain(&done.action, run.goal()).is_some()
}

/// Tries the user's last move. It depends on the scenario alone, so that a link's reader gets
/// the same outcome as its sender.
pub(super) fn try_last_move(run: &Run, maintenance: Maintenance) -> Option<Attempt> {
    let all = &run.scenario().interventions;

    // Only maintenance and the requests of one trial can follow that move.
    let (mut first, mut requests) = (all.len(), 0);
    for done in all.iter().rev().take_while(|done| is_request(&done.action)) {
        let is_repair = is_wave(run, done) || is_repeated_join(done, all);
        requests += usize::from(!is_repair);
        if requests > MAX_REQUESTS {
            break;
        }
        first -= 1;
    }

    let Division { until_move, attempt, .. } = divide(run, first, maintenance);
    attempt.or_else(|| Attempt::new(run, &all[..until_move], maintenance, 0))
}

/// Divides the interventions from the index `first` on. A request counts as added if the trial
/// of the move before it makes the same one in the same step.
fn divide(run: &Run, first: usize, maintenance: Maintenance) -> Division {
    let all = &run.scenario().interventions;
    if all.is_empty() || !run.goal().purpose.is_service() && !gives_values(run) {
        return Division { added: Vec::new(), until_move: all.len(), attempt: None };
    }

    let first = first.max(1);
    let (mut added, mut until_move, mut attempt) = (Vec::new(), first, None);
    for (index, done) in all.iter().enumerate().skip(first) {
        let continues_own_wave = maintenance != Maintenance::Manual
            && until_move == index
            && is_wave(run, &all[index - 1])
            && is_wave(run, done);
        let may_be_added = is_request(&done.action)
            && !run.script.built_in_interventions().contains(done)
            && !continues_own_wave;

        let try_move = || Attempt::new(run, &all[..until_move], maintenance, 0);
        let is_made = |attempt: &Attempt| {
            attempt.trial.cursor.scenario.interventions.get(index) == Some(done)
        };
        if may_be_added && attempt.get_or_insert_with(try_move).as_ref().is_some_and(is_made) {
            added.push(done.clone());
        } else {
            (until_move, attempt) = (index + 1, None);
        }
    }
    Division { added, until_move, attempt: attempt.flatten() }
}
