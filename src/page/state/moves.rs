//! Chooses the command that applies an action of the user.

use super::PageState;
use super::playback::Mode;
use bivalent_wire::intervention::Action;
use bivalent_wire::{Command, Move, MoveRules};

/// The Byzantine behaviour in which the user forges each message.
const FORGED_BY_HAND: &str = "hand";

/// True if an action schedules one event or prepares another action, so that the run must wait.
pub fn is_single_step(text: &str) -> bool {
    text.parse::<Action>().is_ok_and(|action| match action {
        Action::Deliver(_) | Action::Fire(_) | Action::Choose(..) | Action::Forge(..) => true,
        Action::SetFailures(..) | Action::SetCrashSemantics(_) => true,
        Action::SetBehaviour(_, behaviour) => behaviour == FORGED_BY_HAND,
        _ => false,
    })
}

impl PageState {
    /// Returns the rules for the user's next move.
    pub fn move_rules(&self) -> MoveRules {
        if !self.shows_card() {
            // The pause in which the user chooses the move counts as playback.
            let is_choosing = matches!(self.playback.mode(), Mode::Choosing(_));
            let is_paused = self.playback.is_paused() && !is_choosing;
            return if is_paused { MoveRules::Paused } else { MoveRules::Workbench };
        }

        // In free play, the engine would apply the rules of a challenge that the screen hides.
        let hides_challenge = self.has_challenge() && self.open_challenge().is_none();
        // A move ends a story, whose run may not fit the card afterwards.
        let leaves_card =
            self.is_story() && !self.fits_simple_screen() && !self.layout.is_presenting();
        if hides_challenge || leaves_card { MoveRules::Workbench } else { MoveRules::FreePlay }
    }

    /// Returns the command for actions in the syntax of links. They are a move by `rules` in a
    /// challenge, and wherever they have an outcome.
    pub fn action_command(&self, act: String, rules: MoveRules) -> Command {
        let has_outcome = self.plays_to_outcome() && (self.shows_card() || !is_single_step(&act));
        if has_outcome || self.open_challenge().is_some() {
            return Command::Perform { action: Move::Gesture(act), rules };
        }
        self.edit_command(act)
    }

    /// Returns the command that applies actions at the current step, and adds nothing to them.
    pub fn edit_command(&self, act: String) -> Command {
        match self.script() {
            Some(_) => Command::Intervene { act },
            None => Command::Act { act },
        }
    }
}
