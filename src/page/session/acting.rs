//! Applies the user's actions, and plays on to their outcome, except in a paused workbench.

use super::SessionHandle;
use crate::platform::media;
use crate::state::playback::{AfterAnswer, Destination};
use crate::state::{LayoutAction, PageAction, SelectionAction, direct_action, is_single_step};
use bivalent_wire::intervention::{Action, ProcessId, format_actions};
use bivalent_wire::link::fragment::LinkFragment;
use bivalent_wire::{Answer, Command, Move, MoveRules};

/// Counts the interventions of a link.
fn count_actions(link: &str) -> usize {
    let Ok(link) = LinkFragment::read(link) else { return 0 };
    link.fields().find(|(key, _)| *key == "do").map_or(0, |(_, all)| all.split(';').count())
}

impl SessionHandle {
    /// Returns the rules for a move that the user makes now.
    fn move_rules(&self) -> MoveRules {
        self.notice_closed_menu();
        self.state().move_rules()
    }

    /// True if an action repeats a crash or a drop that the view does not show yet.
    fn repeats_pending_effect(&self, act: &str) -> bool {
        let state = self.state();
        let Some(view) = state.run_view() else { return false };
        let mut pending =
            state.selection.pending_effects.iter().filter_map(|item| direct_action(view, item));
        pending.any(|action| action.to_string() == act)
    }

    /// Applies a gesture or a button, and plays on to its outcome unless the workbench is paused.
    pub fn perform(&self, action: Move) {
        self.perform_move(action, self.move_rules());
    }

    fn perform_move(&self, action: Move, rules: MoveRules) {
        self.leave_story();
        // On a phone, the rules would cover the consequences.
        if self.state().layout.shows_rules_tab && media::is_narrow_layout() {
            self.dispatch(LayoutAction::RulesTab(false));
        }
        let then = match rules {
            MoveRules::FreePlay | MoveRules::Workbench => AfterAnswer::PlayToOutcome,
            MoveRules::Paused => AfterAnswer::Resume,
        };

        let command = Command::Perform { action, rules };
        let request = self.send_and_wait(command, then, |session, answer| {
            if let Answer::Error { message } = answer {
                return session.dispatch(PageAction::ShowToast(message.clone()));
            }
            session.dispatch(PageAction::Search(None));
            session.dispatch(SelectionAction::SetHighlight(None));
            // Only a challenge stands still after an action, so that the lies can still be sent.
            if session.state().open_challenge().is_none() {
                session.dispatch(SelectionAction::ForgetLies);
            }
            session.count_move(answer);
        });
        // A refusal is no error that should pause the run.
        self.client.borrow_mut().mark_from_script(request);
    }

    /// Applies user actions, given in text form, at the current step.
    pub fn apply_action_text(&self, act: impl Into<String>) {
        self.apply_text(act.into(), self.move_rules());
    }

    /// Goes to a step, and applies a user action there.
    pub fn apply_at_step(&self, step: u32, action: Action) {
        // The seek pauses playback, so only the state before it shows what the user wants.
        let rules = self.move_rules();
        self.send_request_then(Command::Seek { step }, move |session, _| {
            session.apply_text(action.to_string(), rules);
        });
    }

    fn apply_text(&self, act: String, rules: MoveRules) {
        if self.repeats_pending_effect(&act) {
            return;
        }

        let state = self.state();
        let is_overlay = state.run_view().is_some_and(|view| view.overlay.is_some());
        let resumes = state.course.open_lesson.is_some() || (is_overlay && act.starts_with("ask."));
        self.send_actions(&act, rules, resumes);
    }

    /// Applies user actions, such as injected faults, at the current step, as one undo entry.
    pub fn apply_actions(&self, actions: &[Action]) {
        self.apply_action_text(format_actions(actions));
    }

    /// Makes one process send a message to another, after a drag between them.
    pub fn send_message(&self, from: u32, to: u32) {
        let request = Action::Input(ProcessId(from), format!("send.{to}"));
        self.send_actions(&request.to_string(), self.move_rules(), true);
    }

    /// Sends the message of a challenge just before the receive at `step`, where the user drew it.
    pub fn send_message_before(&self, step: u32, from: u32, to: u32) {
        self.perform(Move::Gesture(format!("{step}:ask.{from}.send.{to}")));
    }

    /// Applies user actions at the current step, and stays there.
    pub fn edit_run(&self, act: String) {
        self.send_request(self.state().edit_command(act));
    }

    /// Sends the command for actions. If they are no move and `resumes` is true, a run that had
    /// finished then plays again.
    fn send_actions(&self, act: &str, rules: MoveRules, resumes: bool) {
        let state = self.state();
        let command = match state.action_command(act.to_owned(), rules) {
            Command::Perform { action, rules } => return self.perform_move(action, rules),
            command => command,
        };

        // A round of maintenance plays like a lookup, even if the run was paused.
        let is_upkeep = act.ends_with(".upkeep");
        let resumes = resumes && state.run_view().is_some_and(|view| view.quiescent || is_upkeep);
        let task = state.course.open_lesson.as_ref().and_then(|it| it.section()?.task.as_ref());
        let solution = task.filter(|_| !is_single_step(act)).map(|task| task.solution.clone());

        self.send_request_then(command, move |session, answer| {
            let Answer::View(view) = answer else { return };
            // A lesson's section ends at the same step, whatever the reader does on the way.
            let state = session.state();
            if let Some(stop) = state.playback.stop().filter(|_| state.is_reading()) {
                session.aim(view, Destination::Step(stop));
            }

            // A task that takes several actions stays paused until the last of them.
            let is_last_move = view.timed
                && solution.is_some_and(|it| count_actions(&view.link) >= count_actions(&it));
            if (resumes || is_last_move) && !view.quiescent {
                session.on_next_frame(|session| session.play_from(None));
            }
        });
    }
}
