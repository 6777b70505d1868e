//! Chooses the step at which a shared link ends.

use super::SessionHandle;
use crate::state::outcome::halting_step;
use crate::state::playback::AfterAnswer;
use crate::state::{BeforeShare, LayoutAction, PageState, PlaybackAction};
use bivalent_wire::Command;

/// Returns the end of a story, or the step for which the run is playing: the end of a prepared run,
/// or on the simple screen an action's outcome.
fn destination(state: &PageState) -> Option<u32> {
    let view = state.run_view()?;

    // Cut at the reader's step, a derived story would lose its outcome and get another title.
    let is_derived_story = state.is_story() && view.notes.is_empty();
    if state.playback.is_paused() && !is_derived_story {
        return None;
    }

    // The end of a challenge's, a lesson's or a question's run is for its reader to find.
    let hides_end = state.open_challenge().is_some() || state.is_reading();
    if state.is_story() {
        state.figure.whole.as_ref().map(|whole| whole.step)
    } else if view.script.is_changed {
        halting_step(view).filter(|_| state.shows_card())
    } else if hides_end {
        None
    } else {
        let end = view.script.length.max(halting_step(view).unwrap_or(0));
        (end > view.step).then_some(end)
    }
}

impl SessionHandle {
    /// Stops the run at the step where its link should end, and opens the share dialog.
    ///
    /// That is the step that the user sees, unless the run has a `destination`.
    pub fn open_share_dialog(&self) {
        let state = self.state();
        let stays = !state.shows_card() && destination(&state).is_none();
        if stays || state.run_view().is_none() {
            self.pause();
            return self.dispatch(LayoutAction::OpenShare(None));
        }

        // The worker answers in order, so an action that is on its way has its outcome by then.
        self.send_request_then(Command::View, |session, _| {
            let state = session.state();
            let end = destination(&state);
            let shown = state.run_view().map(|view| view.step);
            let left = shown.filter(|shown| end.is_some_and(|end| end != *shown));
            let was_playing = !state.playback.is_paused();
            let before = left.map(|step| BeforeShare { step, was_playing });
            session.pause();

            let command = end.map_or(Command::View, |step| Command::Seek { step });
            session.send_request_then(command, move |session, _| {
                session.dispatch(LayoutAction::OpenShare(before));
            });
        });
    }

    /// Restores playback. Only the user pauses a run, because a paused run is shared at its step.
    pub(super) fn return_from_share(&self, BeforeShare { step, was_playing }: BeforeShare) {
        if !was_playing {
            return self.seek(step);
        }
        self.send_and_wait(Command::Seek { step }, AfterAnswer::Resume, |_, _| {});
        self.dispatch(PlaybackAction::Play);
    }
}
