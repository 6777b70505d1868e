//! Tells the consequences of an action one remark at a time, and leaves time to read each.
//!
//! The run never waits for the reader. A remark that is overtaken before its turn is left out.

use super::SessionHandle;
use crate::platform::browser;
use crate::state::PlaybackAction;
use crate::state::outcome::paced_outcome_step;
use crate::state::playback::Mode;
use crate::state::remark::{REMARK_MS, Remark, latest_remark, stop_captions};

impl SessionHandle {
    /// Shows the remark that is due, unless the present one is still being read.
    pub(super) fn update_remark(&self) {
        let playback = &self.state().playback;
        let is_being_read =
            playback.remark.is_some() && self.player.borrow().remark_timer.is_some();
        if is_being_read || matches!(playback.mode(), Mode::Awaiting(_)) {
            return;
        }

        let due = self.due_remark();
        if due == playback.remark {
            return;
        }
        if due.is_some() {
            self.start_remark_timer();
        }
        self.dispatch(PlaybackAction::Remark(due));
    }

    /// Returns the latest remark, while the run plays towards its outcome.
    fn due_remark(&self) -> Option<Remark> {
        let state = self.state();
        let view = state.run_view()?;
        let is_ahead = paced_outcome_step(&state)? > view.step;
        if !state.playback.is_playing() || !is_ahead {
            return None;
        }
        latest_remark(view, &stop_captions(view), true)
    }

    fn start_remark_timer(&self) {
        let timer = self.player.borrow_mut().new_timer();
        self.player.borrow_mut().remark_timer = Some(timer);

        let session = self.clone();
        browser::set_timeout(REMARK_MS, move || {
            let ended = session.player.borrow_mut().remark_timer.take_if(|it| *it == timer);
            if ended.is_some() {
                session.update_remark();
            }
        });
    }
}
