//! Tells the consequences of an action one remark at a time, and leaves time to read each.
//!
//! The run never waits for the reader. A remark that is overtaken before its turn is left out.

use super::SessionHandle;
use crate::platform::browser;
use crate::state::PlaybackAction;
use crate::state::outcome::paced_outcome_step;
use crate::state::remark::{REMARK_MS, Remark, latest_remark, stop_captions};

/// The timer of the remark that is shown.
#[derive(Default)]
pub(super) struct RemarkTimer {
    /// The number of timers so far. Only the latest counts.
    started: u32,
    is_running: bool,
}

impl SessionHandle {
    /// Shows the remark that is due, unless the present one is still being read.
    pub(super) fn update_remark(&self) {
        if self.player.borrow().remark_timer.is_running || self.state().playback.awaits_action {
            return;
        }

        let due = self.due_remark();
        if due == self.state().playback.remark {
            return;
        }
        if due.is_some() {
            self.start_remark_timer();
        }
        self.dispatch(PlaybackAction::Remark(due));
    }

    /// Leaves the sentence to the current step at once.
    pub(super) fn release_sentence(&self) {
        self.player.borrow_mut().remark_timer.is_running = false;
        if self.state().playback.remark.is_some() {
            self.dispatch(PlaybackAction::Remark(None));
        }
        if self.state().playback.awaits_action {
            self.dispatch(PlaybackAction::AwaitAction(false));
        }
    }

    /// Returns the latest remark, while the run plays towards its outcome.
    fn due_remark(&self) -> Option<Remark> {
        let state = self.state();
        let view = state.run_view()?;
        let is_ahead = paced_outcome_step(&state)? > view.step;
        if !state.playback.playing || !is_ahead {
            return None;
        }
        latest_remark(view, &stop_captions(view), true)
    }

    fn start_remark_timer(&self) {
        let started = {
            let timer = &mut self.player.borrow_mut().remark_timer;
            *timer = RemarkTimer { started: timer.started.wrapping_add(1), is_running: true };
            timer.started
        };

        let session = self.clone();
        browser::set_timeout(REMARK_MS, move || {
            let is_latest = session.player.borrow().remark_timer.started == started;
            if is_latest {
                session.player.borrow_mut().remark_timer.is_running = false;
                session.update_remark();
            }
        });
    }
}
