//! Finds the messages that a scripted run leaves in flight for ever.

use bivalent_engine::run::Intervention;
use bivalent_engine::sim::{Action, MessageId};
use bivalent_session::chosen_steps;
use bivalent_wire::RunView;
use bivalent_wire::presentation::ViewKind;
use std::collections::BTreeSet;

/// Returns the IDs of the messages in `view` that no later step of its script touches.
pub fn undelivered(view: &RunView, interventions: &[Intervention]) -> Vec<String> {
    // A visitor who makes the moves may deliver any message next.
    let is_played =
        view.script.is_changed || view.challenge.is_some() || view.opens.0 == ViewKind::Game;
    let end = view.script.length;
    if is_played || view.step > end {
        return Vec::new();
    }

    let Some(chosen) = chosen_steps(interventions, end) else { return Vec::new() };

    // Before the chosen steps, messages arrive by themselves.
    if view.step < end - chosen.len() as u32 {
        return Vec::new();
    }

    let later = chosen.iter().filter(|it| it.step > view.step);
    let touched: BTreeSet<String> =
        later.filter_map(|it| Some(message_of(&it.action)?.to_string())).collect();
    view.messages.iter().map(|it| it.id.clone()).filter(|id| !touched.contains(id)).collect()
}

fn message_of(action: &Action<String>) -> Option<MessageId> {
    if let Action::Forge(id, ..) = action { Some(*id) } else { action.affected_message() }
}
