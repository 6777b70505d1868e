//! Carries out the cues of the [`Narrator`](crate::state::narrator::Narrator).

use super::SessionHandle;
use crate::platform::timers;
use crate::state::PlaybackAction;
use crate::state::narrator::Pause;
use crate::state::playback::Mode;
use bivalent_wire::link::figure::Figure;
use std::rc::Rc;

impl SessionHandle {
    pub fn set_figure(&self, figure: Option<Rc<Figure>>) {
        self.player.borrow_mut().narrator.set_figure(figure);
    }

    /// Shows the remark that is due, and pauses for it. Returns the step that playback must not pass.
    pub(super) fn follow_cue(&self, was_playing: bool) -> Option<u32> {
        let state = self.state();
        let cue = self.player.borrow_mut().narrator.cue(&state, was_playing, timers::now_ms());
        if cue.remark != state.playback.remark {
            self.dispatch(PlaybackAction::Remark(cue.remark));
        }

        self.player.borrow_mut().pacer.head_for(cue.waypoint);

        match cue.pause {
            Some(Pause::Timed { milliseconds, from }) => self.hold(milliseconds, from),
            Some(Pause::UntilPlay) => self.pause(),
            None => {}
        }
        cue.limit
    }

    /// Pauses for a while, then plays from step `from` or from the current step.
    fn hold(&self, milliseconds: u32, from: Option<u32>) {
        let (timer, repeats) = (self.player.borrow_mut().new_timer(), from.is_some());
        self.stop(PlaybackAction::Hold { timer, repeats });

        let session = self.clone();
        timers::set_timeout(milliseconds as i32, move || {
            let state = session.state();
            if state.playback.mode() != (Mode::Holding { timer, repeats }) {
                return;
            }

            // A reader who opened a menu or chose a lie is about to intervene.
            let intervenes = state.selection.is_menu_open || state.has_chosen_lies();
            if intervenes || state.layout.dialog.is_some() {
                return session.pause();
            }
            session.dispatch(PlaybackAction::EndHold);
            session.play_from(from);
        });
    }

    /// Keeps a figure that is no longer shown from playing on. The demonstration that has replaced it
    /// may already be waiting at its first stop.
    pub fn end_hold_of_figure(&self) {
        let state = self.state();
        let is_holding = matches!(state.playback.mode(), Mode::Holding { .. });
        if is_holding && state.demonstration().is_none() {
            self.pause();
        }
    }
}
