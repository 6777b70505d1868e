//! Shows the rules, goes to their uses, and switches their clauses off and on.

use super::SessionHandle;
use crate::platform::media;
use crate::state::outcome::verdict;
use crate::state::{LayoutAction, LayoutState, PageAction};
use bivalent_wire::navigation::rules::Switch;
use bivalent_wire::{Answer, Command, say};

impl SessionHandle {
    /// Opens or closes the rules of the card.
    pub fn show_rules(&self, is_open: bool) {
        self.leave_story();
        self.dispatch(LayoutAction::Close);
        if media::is_narrow_layout() {
            return self.dispatch(LayoutAction::RulesTab(is_open));
        }
        LayoutState::save_rules_column(is_open);
        self.dispatch(LayoutAction::RulesColumn(is_open));
    }

    /// Uncovers the picture on a phone, where the rules take its place.
    pub fn return_to_picture(&self) {
        self.dispatch(LayoutAction::Close);
        self.dispatch(LayoutAction::RulesTab(false));
    }

    /// Pauses at the next use of the rule with this key and number.
    pub fn seek_rule(&self, key: &str, number: usize) {
        let command = Command::SeekRule { key: key.to_owned() };
        self.prepare(&command);

        self.send_request_then(command, move |session, answer| {
            if let Answer::Ran { met: false, .. } = answer {
                let language = session.state().language;
                let notice = say!(
                    language,
                    "Rule {number} is not used in this run.",
                    "这次运行没有用到规则 {number}。"
                );
                // A view whose step has changed would dismiss an earlier notice.
                session.on_next_frame(|session| session.dispatch(PageAction::ShowToast(notice)));
            } else {
                session.return_to_picture();
            }
        });
    }

    /// Starts the run again without a clause, and with the visitor's moves. A demonstration has none
    /// of those, so the opening takes its place.
    pub fn switch_off(&self, switch: &Switch) {
        let state = self.state();
        let Some(view) = state.run_view().filter(|_| state.shows_scripted_moves()) else {
            return self.restart_without(switch);
        };

        self.navigate_to(&view.screen.opening, false);
        let switch = switch.clone();
        self.when_answered(move |session| session.restart_without(&switch));
    }

    fn restart_without(&self, switch: &Switch) {
        let state = self.state();
        let Some((rules, view)) = state.rules().zip(state.run_view()) else { return };
        let settings = rules.switching_off(switch, view);
        self.dispatch(LayoutAction::RulesTab(false));
        self.execute_command(Command::Switch { settings, is_on: false });
        self.play_restarted_run();
    }

    /// Restores the correct algorithm, and plays the same moves up to the first step that differs. A
    /// challenge stays open, and its verdict may name a later step.
    pub fn replay_with_rule(&self) {
        let settings = self.state().restoring_settings();
        self.leave_story();
        self.return_to_picture();
        let command = Command::Switch { settings, is_on: true };
        self.prepare(&command);

        // The replay begins with this very answer, or the run's description would flash by.
        self.send_request_then(command, move |session, answer| {
            let Answer::View(view) = answer else { return };
            let difference = view.difference.as_ref().and_then(|difference| difference.step);
            let start = view.challenge.as_ref().map_or(0, |challenge| challenge.start);
            match verdict(view).map(|verdict| verdict.step).or(difference) {
                Some(step) if media::prefers_reduced_motion() => session.seek(step),
                // A bug may already have mattered in the steps that set a challenge's scene.
                Some(step) if step > 0 => session.replay(start.min(step - 1), step),
                None if view.difference.is_none() => session.play_restarted_run(),
                _ => {}
            }
        });
    }
}
