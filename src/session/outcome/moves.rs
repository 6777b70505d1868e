//! Divides a run into the user's moves, and the requests that the app has added to them.
//!
//! A link does not mark added requests, but the trial of their move makes them again.

use super::attempt::Attempt;
use super::repair::Maintenance;
use crate::OpenRun;
use crate::perform::is_request;
use crate::upkeep::asked_to_maintain;
use crate::view::screen::ActionKinds;
use bivalent_engine::run::Intervention;
use bivalent_protocols::shared::screen::OPENING;

/// The number of latest interventions among which added requests are sought. Each may cost a trial.
const MAX_EXAMINED: usize = 48;

impl OpenRun {
    /// Returns the first step of each move. Adjacent interventions are one move.
    pub(super) fn moves(&self) -> Vec<u32> {
        let all = &self.scenario().interventions;
        let (kinds, added) = (ActionKinds::of(all), self.added_requests());
        let is_own = |done: &&Intervention| {
            kinds.get(done).is_some() && !added.contains(done) && !self.is_wave(done)
        };

        let steps: Vec<u32> = all.iter().filter(is_own).map(|done| done.step).collect();
        steps.chunk_by(|one, next| one + 1 == *next).map(|group| group[0]).collect()
    }

    /// Returns the step of the first action that is neither scripted nor a choice of order.
    pub(super) fn first_own_step(&self) -> Option<u32> {
        let (all, scripted) =
            (&self.scenario().interventions, self.script.built_in_interventions());
        let kinds = ActionKinds::of(all);
        let first = all.iter().find(|done| kinds.get(done).is_some() && !scripted.contains(done));
        first.map(|done| done.step)
    }

    /// True for a request for maintenance, in an overlay that repairs itself.
    pub(super) fn is_wave(&self, done: &Intervention) -> bool {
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
        let recognize = || (self.scenario().clone(), self.recognize_added_requests());
        cached.get_or_insert_with(recognize).1.clone()
    }

    /// Returns the added requests that are called tests. The captions of a link other than an
    /// opening refer to its requests as their author has seen them.
    pub(crate) fn test_requests(&self) -> Vec<Intervention> {
        let is_opening = self.scenario().name.as_deref() == Some(OPENING);
        if is_opening || self.performed().is_some() { self.added_requests() } else { Vec::new() }
    }

    fn recognize_added_requests(&self) -> Vec<Intervention> {
        if !self.goal().purpose.is_service() && !self.gives_values() {
            return Vec::new();
        }

        let all = &self.scenario().interventions;
        let first = all.len().saturating_sub(MAX_EXAMINED).max(1);
        let mut added = Vec::from_iter(self.repeated_proposal());
        let (mut until_move, mut attempt) = (first, None);
        for (index, done) in all.iter().enumerate().skip(first) {
            let may_be_added =
                is_request(&done.action) && !self.script.built_in_interventions().contains(done);
            let try_move = || Attempt::new(self, &all[..until_move], Maintenance::of(self), 0);
            let is_made = |attempt: &Attempt| {
                attempt.trial.cursor.scenario.interventions.get(index) == Some(done)
            };

            if may_be_added && attempt.get_or_insert_with(try_move).as_ref().is_some_and(is_made) {
                added.push(done.clone());
            } else {
                (until_move, attempt) = (index + 1, None);
            }
        }
        added
    }
}
