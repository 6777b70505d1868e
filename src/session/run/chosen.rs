//! Recognizes a run whose author has chosen its steps one by one, by hand or with a Paxos table.

use super::Run;
use bivalent_engine::run::Intervention;
use bivalent_engine::sim::Action;
use bivalent_protocols::paxos::table;

/// Returns the interventions that choose the last steps of a script, which ends at the step `end`.
///
/// `None` unless they choose every step of its second half, and deliver messages there.
pub fn chosen_steps(interventions: &[Intervention], end: u32) -> Option<&[Intervention]> {
    let steps = interventions.iter().rev().zip((1..=end).rev());
    let count = steps.take_while(|(intervention, step)| intervention.step == *step).count();
    let chosen = &interventions[interventions.len() - count..];

    let delivers = chosen.iter().any(|it| matches!(it.action, Action::Deliver(_)));
    (delivers && 2 * count as u32 >= end).then_some(chosen)
}

impl Run {
    /// True if the author has chosen the steps up to the current one. To let such a run go on by
    /// itself is no part of their story, so it has no forecast.
    pub fn is_within_script(&self) -> bool {
        let end = self.last_intervention_step();
        let is_chosen = chosen_steps(&self.scenario().interventions, end).is_some();
        is_chosen && self.current_step() <= end && !self.is_changed()
    }

    /// True if the run replays a Paxos table, and neither its link nor the user has added to it.
    ///
    /// Its processes do nothing by themselves, because the importer has arranged that. So it says
    /// what is chosen, but nothing about progress.
    pub(crate) fn is_table(&self) -> bool {
        table::is_replay(self.scenario())
            && self.link_step <= self.last_intervention_step()
            && !self.is_changed()
    }
}
