//! The lies that the user chooses by clicking a Byzantine process's messages. They are drawn over
//! the run, which changes only when they are sent.

use super::{PageState, Screen};
use bivalent_draw::LieChoice;
use bivalent_wire::compact::CompactCollect;
use bivalent_wire::intervention::{Action, MessageId};
use bivalent_wire::{Gesture, MessageView, RunView};
use std::collections::BTreeMap;

impl PageState {
    /// Returns the chosen version of a message, or `None` if a click does not choose one.
    pub fn lie_choice(&self, message: &MessageView) -> Option<LieChoice> {
        message.lie.as_ref()?;
        let is_offered = match self.open_challenge() {
            // A challenge allows one lie per message.
            Some(challenge) => challenge.accepts(Gesture::Lie) && !message.forged,
            // The other screens have no button that sends the lies.
            None => self.screen == Screen::Play && self.shows_card() && self.plays_to_outcome(),
        };

        let chosen = self.selection.lies.get(&message.id).copied();
        is_offered.then_some(chosen.unwrap_or(LieChoice::AsSent))
    }

    /// Returns [`Self::lie_choice`] for each message that has one, by ID.
    pub fn lie_choices(&self) -> BTreeMap<String, LieChoice> {
        let messages = self.run_view().into_iter().flat_map(|view| &view.messages);
        messages.filter_map(|it| Some((it.id.clone(), self.lie_choice(it)?))).compact_collect()
    }

    /// Returns the messages that the user has changed or withheld, each with the action that does so.
    pub fn chosen_lies(&self) -> Vec<(&MessageView, String)> {
        let mut chosen = Vec::new();
        for message in self.run_view().into_iter().flat_map(|view| &view.messages) {
            let action = match self.lie_choice(message) {
                Some(LieChoice::OtherVersion) => message.lie.as_ref().map(|lie| lie.act.clone()),
                Some(LieChoice::Withheld) => {
                    let drop: Option<Action> = MessageId::parse(&message.id).map(Action::Drop);
                    drop.map(|drop| drop.to_string())
                }
                Some(LieChoice::AsSent) | None => None,
            };
            chosen.extend(action.map(|action| (message, action)));
        }
        chosen
    }

    pub fn has_chosen_lies(&self) -> bool {
        !self.selection.lies.is_empty() && !self.chosen_lies().is_empty()
    }

    /// True if the chosen lies take all the moves that the open challenge has left.
    pub fn lies_spend_budget(&self) -> bool {
        let Some(challenge) = self.open_challenge() else { return false };
        let spent = challenge.spent as usize + self.chosen_lies().len();
        challenge.budget.is_some_and(|budget| spent >= budget as usize)
    }
}

/// Returns the word for the other version of a message: the name of its value, or else its claim.
pub fn other_claim(view: &RunView, message: &MessageView) -> Option<String> {
    let lie = message.lie.as_ref()?;
    let Some(value) = lie.mark else { return lie.label.claim.clone() };

    // With a log, a value without a name is drawn as a bare shape, and its number means nothing.
    let name = view.value_name(value);
    let is_shown = view.log.is_none() || name != value.to_string();
    is_shown.then_some(name)
}
