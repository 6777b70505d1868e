//! Chooses the lies of Byzantine processes, and sends them as one gesture.

use super::SessionHandle;
use crate::state::{PageAction, SelectionAction};
use bivalent_draw::LieChoice;
use bivalent_wire::{Answer, Command, Move, MoveRules};

impl SessionHandle {
    /// Chooses a version of a message. The run waits until it is sent.
    pub fn choose_lie(&self, id: String, choice: LieChoice) {
        self.pause();
        // The result of a search would hide the button that sends the lie.
        self.dispatch(PageAction::Search(None));
        self.dispatch(SelectionAction::ChooseLie(id, choice));
    }

    /// Applies the chosen lies, and plays on to their outcome.
    pub fn send_lies(&self) {
        let state = self.state();
        let actions: Vec<String> = state.chosen_lies().into_iter().map(|(_, act)| act).collect();
        let action = Move::Gesture(actions.join(";"));
        if state.open_challenge().is_none() {
            return self.perform(action);
        }
        if actions.is_empty() {
            return self.let_time_pass();
        }

        let command = Command::Perform { action, rules: MoveRules::FreePlay };
        self.send_request_then(command, |session, answer| {
            session.dispatch(SelectionAction::ForgetLies);
            if matches!(answer, Answer::View(_)) {
                session.let_time_pass();
            }
        });
    }

    /// Forgets the chosen lies. Returns true if there were any, and the run must stay as it is.
    pub(super) fn undo_lies(&self) -> bool {
        let has_lies = self.state().has_chosen_lies();
        self.dispatch(SelectionAction::ForgetLies);
        has_lies
    }
}
