//! Divides a run into the user's moves, and the requests that the app has added to them.
//!
//! A link does not mark added requests, but the trial of their move makes them again.

use super::attempt::Attempt;
use super::trial::MAX_REQUESTS;
use crate::OpenRun;
use crate::overlay::join::is_repeated_join;
use crate::overlay::repair::Maintenance;
use crate::overlay::upkeep::asked_to_maintain;
use crate::perform::is_request;
use crate::view::screen::ActionKinds;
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

impl OpenRun {
    /// Returns the first step of each move. Adjacent interventions are one move.
    pub(crate) fn moves(&self) -> Vec<u32> {
        let all = &self.scenario().interventions;
        let (kinds, added) = (ActionKinds::of(all), self.added_requests());
        let is_own = |done: &&Intervention| {
            kinds.get(done).is_some() && !added.contains(done) && !self.is_wave(done)
        };

        let steps: Vec<u32> = all.iter().filter(is_own).map(|done| done.step).collect();
        steps.chunk_by(|one, next| one + 1 == *next).map(|group| group[0]).collect()
    }

    /// Returns the step of the first action that is neither scripted nor a choice of order.
    pub(crate) fn first_own_step(&self) -> Option<u32> {
        let (all, scripted) =
            (&self.scenario().interventions, self.script.built_in_interventions());
        let kinds = ActionKinds::of(all);
        let first = all.iter().find(|done| kinds.get(done).is_some() && !scripted.contains(done));
        first.map(|done| done.step)
    }

    /// True for a request for maintenance, in an overlay that repairs itself.
    pub(crate) fn is_wave(&self, done: &Intervention) -> bool {
        self.repairs_itself() && asked_to_maintain(&done.action, self.goal()).is_some()
    }

    /// Returns the interventions that the app has added for the user.
    pub(crate) fn added_requests(&self) -> Vec<Intervention> {
        if let Some(performed) = self.performed() {
            return performed.added_requests.clone();
        }
        if !self.can_look_ahead() {
            return Vec::new();
        }

        let mut cached = self.outcomes.added_requests.borrow_mut();
        cached.take_if(|(known, _)| known != self.scenario());
        let recognize = || {
            let first = self.scenario().interventions.len().saturating_sub(MAX_EXAMINED);
            let mut added = Vec::from_iter(self.repeated_proposal());
            added.extend(self.divide(first, Maintenance::of(self)).added);
            (self.scenario().clone(), added)
        };
        cached.get_or_insert_with(recognize).1.clone()
    }

    /// Returns the added requests that are called tests. The captions of a link other than an
    /// opening refer to its requests as their author has seen them.
    pub(crate) fn test_requests(&self) -> Vec<Intervention> {
        let is_opening = self.scenario().name.as_deref() == Some(OPENING);
        if is_opening || self.performed().is_some() { self.added_requests() } else { Vec::new() }
    }

    /// Tries the user's last move. It depends on the scenario alone, so that a link's reader gets
    /// the same outcome as its sender.
    pub(super) fn try_last_move(&self, maintenance: Maintenance) -> Option<Attempt> {
        let all = &self.scenario().interventions;

        // Only maintenance and the requests of one trial can follow that move.
        let (mut first, mut requests) = (all.len(), 0);
        for done in all.iter().rev().take_while(|done| is_request(&done.action)) {
            let is_repair = self.is_wave(done) || is_repeated_join(done, all);
            requests += usize::from(!is_repair);
            if requests > MAX_REQUESTS {
                break;
            }
            first -= 1;
        }

        let Division { until_move, attempt, .. } = self.divide(first, maintenance);
        attempt.or_else(|| Attempt::new(self, &all[..until_move], maintenance, 0))
    }

    /// Divides the interventions from the index `first` on. A request counts as added if the trial
    /// of the move before it makes the same one in the same step.
    fn divide(&self, first: usize, maintenance: Maintenance) -> Division {
        let all = &self.scenario().interventions;
        if all.is_empty() || !self.goal().purpose.is_service() && !self.gives_values() {
            return Division { added: Vec::new(), until_move: all.len(), attempt: None };
        }

        let first = first.max(1);
        let (mut added, mut until_move, mut attempt) = (Vec::new(), first, None);
        for (index, done) in all.iter().enumerate().skip(first) {
            let continues_own_wave = maintenance != Maintenance::Manual
                && until_move == index
                && self.is_wave(&all[index - 1])
                && self.is_wave(done);
            let may_be_added = is_request(&done.action)
                && !self.script.built_in_interventions().contains(done)
                && !continues_own_wave;

            let try_move = || Attempt::new(self, &all[..until_move], maintenance, 0);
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
}
