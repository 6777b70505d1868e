//! The playback controls: playing or paused, the speed, and "Run until".

use super::pacing;
use super::remark::Remark;
use bivalent_wire::StopCondition;

/// The state of the playback controls.
#[derive(Clone, PartialEq)]
pub struct PlaybackState {
    /// The condition of the active "Run until" command, and the step at which it started.
    pub running_until: Option<(StopCondition, u32)>,
    /// True during playback.
    pub playing: bool,
    /// True during a pause from which playback resumes by itself, such as that at a caption.
    pub is_holding: bool,
    /// True if playback has stopped only until the worker answers an action.
    pub awaits_action: bool,
    /// The playback speed, as an index into [`PLAYBACK_SPEEDS`](pacing::PLAYBACK_SPEEDS).
    pub speed: usize,
    /// The remark that the sentence shows while the consequences of an action play. It may lag
    /// behind the run, so that there is time to read it.
    pub remark: Option<Remark>,
}

/// A change of the [`PlaybackState`].
pub enum PlaybackAction {
    /// Starts or ends a "Run until" command.
    RunUntil(Option<StopCondition>),
    /// Starts (true) or pauses (false) playback.
    Play(bool),
    /// Starts or ends a pause from which playback resumes by itself.
    Hold(bool),
    /// Starts or ends the wait for the answer to an action.
    AwaitAction(bool),
    Speed(usize),
    /// Shows a remark, or leaves the sentence to the current step.
    Remark(Option<Remark>),
}

impl Default for PlaybackState {
    fn default() -> Self {
        Self {
            running_until: None,
            playing: false,
            is_holding: false,
            awaits_action: false,
            speed: pacing::NORMAL_SPEED_INDEX,
            remark: None,
        }
    }
}

impl PlaybackState {
    /// True if the run stands still until the user moves it.
    pub fn is_paused(&self) -> bool {
        !self.playing && !self.is_holding
    }

    /// Applies an action while the run is at `step`.
    pub(super) fn apply(&mut self, action: PlaybackAction, step: u32) {
        match action {
            PlaybackAction::RunUntil(until) => {
                self.running_until = until.map(|until| (until, step))
            }
            PlaybackAction::Play(playing) => {
                self.playing = playing;
                self.awaits_action &= !playing;
            }
            PlaybackAction::Hold(is_holding) => self.is_holding = is_holding,
            PlaybackAction::AwaitAction(awaits) => self.awaits_action = awaits,
            PlaybackAction::Speed(speed) => self.speed = speed,
            PlaybackAction::Remark(remark) => self.remark = remark,
        }
    }
}
