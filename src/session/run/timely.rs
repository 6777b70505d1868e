//! Tells a run that is about asynchrony from one whose script merely needs it.
//!
//! A scenario or a counterexample uses the asynchronous schedule to choose the order of events.
//! Beyond its script, that schedule would fire timeouts at random, so free play replaces it.

use super::Run;
use crate::actions::TIMELY;
use bivalent_engine::sim::{Action, Schedule};
use bivalent_wire::has_graph;

impl Run {
    /// True if some of the run's interventions choose the order of events.
    pub(crate) fn has_scripted_order(&self) -> bool {
        self.scenario().interventions.iter().any(|it| it.action.is_scheduling())
    }

    /// True if the run is asynchronous at some step, and only for the sake of its script.
    pub(crate) fn has_asynchronous_script(&self) -> bool {
        // FLP's game and a user's program have chosen their timing model.
        let scenario = self.scenario();
        if has_graph(scenario.name.as_deref()) || self.protocol().screen().is_none() {
            return false;
        }

        let has = |action: Action| scenario.interventions.iter().any(|it| it.action == action);
        let begins_so = scenario.schedule == Schedule::Asynchronous && self.has_scripted_order();
        let becomes_so = has(Action::SetSchedule(Schedule::Asynchronous));
        // A network that has stayed asynchronous through an action is the user's choice.
        let is_chosen = self.has_acted() && !has(TIMELY);
        (begins_so || becomes_so) && !is_chosen
    }

    /// True if the run is asynchronous at the current step, and only for the sake of its script.
    pub(crate) fn is_asynchronous_for_script(&self) -> bool {
        let has_ended = self.past_interventions().iter().any(|it| it.action == TIMELY);
        let is_timed = self.engine().is_timed();
        !is_timed && !has_ended && self.has_asynchronous_script()
    }
}
