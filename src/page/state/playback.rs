//! Whether the run plays, and to where. Only [`PlaybackState::apply`] changes that, and it uses no
//! browser APIs. The requests and timers are in `session::player`.

use super::pacing;
use super::remark::Remark;
use bivalent_wire::StopCondition;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    Paused,
    Playing,
    /// A pause that this timer ends: at a caption, or before a figure repeats.
    Holding {
        timer: u32,
        repeats: bool,
    },
    /// A pause in which the user chooses an action. It counts as taken during playback.
    Choosing(Chooser),
    Awaiting(Wait),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Chooser {
    /// The pointer has pressed a process, or is dragging.
    Gesture,
    Menu,
}

/// The wait for the worker's answer to a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Wait {
    pub request: u32,
    /// True if the controls show a playing run meanwhile.
    pub is_playing: bool,
    pub on_answer: AfterAnswer,
    pub on_error: AfterAnswer,
}

/// What playback does after a [`Wait`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AfterAnswer {
    Pause,
    /// Plays if the controls say so.
    Resume,
    /// Plays a run that has opened at its beginning.
    Autoplay,
    PlayTo(u32),
    PlayToOutcome,
}

/// The point for which playback heads. Nothing else pauses it on the way.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Destination {
    Step(u32),
    /// The end of the running lookup.
    Lookup {
        pauses: bool,
    },
}

/// The facts about a view that can end playback.
#[derive(Clone, Copy, Debug, Default)]
pub struct Position {
    pub branch: u32,
    pub step: u32,
    pub is_over: bool,
    pub has_lookup: bool,
    /// True if the run plays on past the step of its destination.
    pub plays_on: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct PlaybackState {
    mode: Mode,
    /// The destination, after the branch for which it was chosen.
    destination: Option<(u32, Destination)>,
    /// The condition of the active "Run until" command, and the step at which it started.
    pub running_until: Option<(StopCondition, u32)>,
    /// The playback speed, as an index into [`PLAYBACK_SPEEDS`](pacing::PLAYBACK_SPEEDS).
    pub speed: usize,
    /// The remark that the sentence shows while a demonstration or the consequences of an action
    /// play. It may lag behind the run, so that there is time to read it.
    pub remark: Option<Remark>,
}

/// An event that changes the [`PlaybackState`].
#[derive(Clone, Debug)]
pub enum PlaybackAction {
    Play,
    Pause,
    /// Stops a playing run. Unlike a pause, this lets a remark have its time.
    Halt,
    /// Pauses because another run replaces this one. Its branches reuse the same numbers.
    Leave,
    Aim {
        branch: u32,
        destination: Destination,
    },
    Show(Position),
    Hold {
        timer: u32,
        repeats: bool,
    },
    EndHold,
    Choose(Chooser),
    EndChoice(Chooser),
    Await {
        request: u32,
        then: AfterAnswer,
    },
    /// Reports the answer to a request, or its error.
    Answer(u32),
    /// Starts or ends a "Run until" command.
    RunUntil(Option<StopCondition>),
    Speed(usize),
    /// Shows a remark, or leaves the sentence to the current step.
    Remark(Option<Remark>),
}

impl Default for PlaybackState {
    fn default() -> Self {
        Self {
            mode: Mode::Paused,
            destination: None,
            running_until: None,
            speed: pacing::NORMAL_SPEED_INDEX,
            remark: None,
        }
    }
}

impl PlaybackState {
    pub fn mode(&self) -> Mode {
        self.mode
    }

    /// True if the run takes steps.
    pub fn is_advancing(&self) -> bool {
        self.mode == Mode::Playing
    }

    /// True if the run takes steps, or has stopped only until the worker answers.
    pub fn is_playing(&self) -> bool {
        matches!(self.mode, Mode::Playing | Mode::Awaiting(Wait { is_playing: true, .. }))
    }

    /// True if playback is only passing through the current step.
    pub fn is_passing(&self) -> bool {
        self.is_playing() || matches!(self.mode, Mode::Holding { repeats: false, .. })
    }

    /// True if the controls offer *Play*.
    pub fn is_paused(&self) -> bool {
        !self.is_playing() && !matches!(self.mode, Mode::Holding { .. })
    }

    /// True until a replay has gone back to its first step.
    pub fn is_rewinding(&self) -> bool {
        matches!(self.mode, Mode::Awaiting(Wait { on_answer: AfterAnswer::PlayTo(_), .. }))
    }

    /// True if a replay will rewind the view with which `request` is answered.
    pub fn rewinds_after(&self, request: u32) -> bool {
        let is_earlier = matches!(self.mode, Mode::Awaiting(wait) if request < wait.request);
        self.is_rewinding() && is_earlier
    }

    pub fn has_destination(&self) -> bool {
        self.destination.is_some()
    }

    /// Returns the step at which playback will pause.
    pub fn stop(&self) -> Option<u32> {
        let (_, Destination::Step(step)) = self.destination? else { return None };
        Some(step)
    }

    /// Applies an event while the run is at `step`.
    pub fn apply(&mut self, action: PlaybackAction, step: u32) {
        use PlaybackAction::*;
        match (action, self.mode) {
            // A step that playback requested now would follow the action, and could pass its outcome.
            (Play, Mode::Awaiting(wait)) => {
                self.mode = Mode::Awaiting(Wait { is_playing: true, ..wait })
            }
            (Play, _) => self.mode = Mode::Playing,
            (Pause, _) => self.pause(Mode::Paused),
            (Halt, Mode::Playing) | (EndHold, Mode::Holding { .. }) => self.mode = Mode::Paused,
            (Leave, _) => *self = Self { speed: self.speed, ..Self::default() },

            (Aim { branch, destination }, _) => self.destination = Some((branch, destination)),
            (Show(position), _) => self.show(position),

            // A figure also holds where the run has just halted: at a violation, or at its end.
            (Hold { timer, repeats }, Mode::Playing | Mode::Paused) => {
                self.mode = Mode::Holding { timer, repeats }
            }
            (Choose(chooser), Mode::Choosing(_)) => self.mode = Mode::Choosing(chooser),
            (Choose(_), _) if self.is_paused() => self.pause(Mode::Paused),
            (Choose(chooser), _) => self.pause(Mode::Choosing(chooser)),
            (EndChoice(ended), Mode::Choosing(open)) if ended == open => self.mode = Mode::Paused,

            (Await { request, then }, mode) => {
                // If the second of two quick actions is refused, the first still has its outcome.
                let on_error =
                    if let Mode::Awaiting(it) = mode { it.on_answer } else { AfterAnswer::Resume };
                let is_playing = !self.is_paused();
                self.mode = Mode::Awaiting(Wait { request, is_playing, on_answer: then, on_error });
            }
            (Answer(id), Mode::Awaiting(wait)) if id == wait.request => self.pause(Mode::Paused),
            (Halt | Hold { .. } | EndHold | EndChoice(_) | Answer(_), _) => {}

            (RunUntil(until), _) => self.running_until = until.map(|until| (until, step)),
            (Speed(speed), _) => self.speed = speed,
            (Remark(remark), _) => self.remark = remark,
        }
    }

    /// Ends "Run until", and leaves the sentence to the current step. Only a step remains a
    /// destination for *Play*.
    fn pause(&mut self, mode: Mode) {
        (self.mode, self.remark, self.running_until) = (mode, None, None);
        self.destination.take_if(|(_, it)| matches!(it, Destination::Lookup { .. }));
    }

    fn show(&mut self, position: Position) {
        self.destination.take_if(|(branch, _)| *branch != position.branch);
        let (is_reached, pauses) = match self.destination {
            Some((_, Destination::Step(step))) => (position.step >= step, !position.plays_on),
            Some((_, Destination::Lookup { pauses })) => (!position.has_lookup, pauses),
            None => (false, false),
        };

        if is_reached {
            self.destination = None;
        }
        if position.is_over || (is_reached && pauses) {
            self.apply(PlaybackAction::Halt, position.step);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_pause_ends_run_until() {
        use PlaybackAction::*;
        for pause in [Pause, Choose(Chooser::Menu), Choose(Chooser::Gesture), Leave] {
            let mut playback = PlaybackState::default();
            playback.apply(RunUntil(Some(StopCondition::Violation)), 3);
            playback.apply(pause.clone(), 503);
            assert_eq!(playback.running_until, None, "{pause:?}");
        }
    }
}
