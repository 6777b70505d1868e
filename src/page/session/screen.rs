//! Enters screens.

use super::SessionHandle;
use crate::platform::{focus, location, media};
use crate::state::address::EXERCISE;
use crate::state::outcome::{ends_counterexample, opens_as_story};
use crate::state::{LayoutAction, PageAction, Screen, TabAction};
use bivalent_wire::link::figure::Figure;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::{Answer, Command, RunView, Story};

/// True if the run's link sets something that only the workbench shows.
fn asks_for_workbench(view: &RunView) -> bool {
    let figure = Figure::of_link(&view.link);
    let sets_diagram = view.clocks.any() || !figure.hidden.is_empty() || figure.time.is_some();
    let shows = |picture| view.screen.pictures.contains(&picture);
    view.clocks.hidden
        || (sets_diagram && !shows(ViewKind::Diagram))
        || figure.view.is_some_and(|picture| !shows(picture))
}

/// True if the link in the address bar is a story, whatever its run turns out to be.
pub(super) fn has_written_story() -> bool {
    Figure::of_link(&location::url_fragment()).tells_a_story()
}

impl SessionHandle {
    /// Shows a screen. The caller has chosen its history entry.
    pub(super) fn enter(&self, screen: Screen) {
        self.dispatch(PageAction::Enter(screen));
    }

    /// Closes the dialog or the menu in which the user has chosen something to open.
    pub fn leave_dialog(&self) {
        focus::close_open_dialog();
        self.dispatch(LayoutAction::Close);
    }

    /// Returns a function for the answer that opens a document, which enters its screen. Until then
    /// the present screen stays, so that the previous document does not flash by on the next.
    pub(super) fn enter_when_opened(&self, screen: Screen) -> impl FnOnce(&Answer) + use<> {
        let (session, entry) = (self.clone(), self.screen_entry());
        move |answer| {
            let has_moved_on = session.screen_entry() != entry;
            if !has_moved_on && !matches!(answer, Answer::Error { .. }) {
                session.enter(session.screen_for(screen, answer));
            }
        }
    }

    /// Returns the screen for a document whose address asks for `requested`.
    fn screen_for(&self, requested: Screen, answer: &Answer) -> Screen {
        let view = if let Answer::View(view) = answer { Some(&**view) } else { None };
        let has_question = self.state().course.open_question.is_some();
        let has_challenge = view.is_some_and(|view| view.challenge.is_some());
        let is_told = |view: &RunView| {
            let is_shared = self.address_asks_for_story() && Story::has_actions(view);
            is_shared || ends_counterexample(view) || opens_as_story(view)
        };

        match requested {
            Screen::Story | Screen::Play if has_question || has_challenge => Screen::Play,
            Screen::Story if location::query_parameter(EXERCISE).is_some() => Screen::Story,
            Screen::Story if has_written_story() || view.is_some_and(is_told) => Screen::Story,
            // The page names the workbench in its own addresses, so this run was on the card.
            Screen::Play if self.address.is_revisited.get() => Screen::Play,
            Screen::Story | Screen::Play if view.is_some_and(asks_for_workbench) => {
                Screen::Workbench
            }
            Screen::Story => Screen::Play,
            other => other,
        }
    }

    /// Shows the open run on the simple screen or in the workbench, in a new history entry.
    pub fn move_run_to(&self, screen: Screen) {
        self.pause();
        self.save_open_run();
        if screen == Screen::Workbench {
            self.dispatch(TabAction::MoveToWorkbench);
        }

        self.dispatch(LayoutAction::Close);
        self.enter(screen);
        self.push_screen_of_run();

        // A challenge hides messages, timers and verdicts, all of which the workbench must show.
        if screen == Screen::Workbench && self.state().has_challenge() {
            self.execute_command(Command::OpenLeniently { link: self.current_scenario_url() });
        }
    }

    /// Opens the link of a story's forecast, and plays it from step `start`. Back returns to the story.
    pub fn play_beyond_story(&self, link: &str, start: u32) {
        self.navigate_on(Screen::Play, link, false);
        if media::prefers_reduced_motion() {
            return;
        }

        // The worker answers in order, so the run is open at its outcome by then.
        self.send_request_then(Command::View, move |session, answer| {
            if let Answer::View(view) = answer {
                session.replay(start.min(view.step), view.step);
            }
        });
    }

    /// Makes a story's run the reader's own. Back returns to the story.
    pub fn leave_story(&self) {
        if self.state().is_story() {
            self.move_run_to(Screen::Play);
        }
    }
}
