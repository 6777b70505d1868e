//! Playback timing: decides when a playing run takes its next step.
//!
//! Playback is paced by events instead of virtual time, so that runs with many simultaneous events
//! can be followed. It depends only on the time and the view, and uses no browser APIs.

use bivalent_draw::Motion;
use bivalent_wire::View;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

/// The playback speeds: a label and a factor relative to normal speed.
pub const SPEEDS: [(Phrase, f64); 5] = [
    (phrase!("Slow", "慢速"), 0.5),
    (phrase!("Normal", "正常"), 1.0),
    (phrase!("Fast", "4 倍"), 4.0),
    (phrase!("Very fast", "16 倍"), 16.0),
    (phrase!("Fastest", "最快"), 2000.0),
];

/// The initial speed, as an index into [`SPEEDS`].
pub const NORMAL: usize = 1;

/// The highest speed factor at which single events can be followed. Above it, messages move
/// continuously and a frame may take several steps.
const FOLLOWABLE: f64 = 10.0;

/// The maximum duration of playing to a given step, in milliseconds. Longer stretches play faster.
const LONGEST_JOURNEY_MS: f64 = 20_000.0;

/// The duration of a significant event at normal speed, in milliseconds.
const USUAL_EVENT_MS: f64 = 500.0;

/// The minimum time between steps with reduced motion.
const LEAST_STILL_MS: f64 = 500.0;

/// The cap on the time between two frames, so that a background tab does not jump ahead.
const LONGEST_FRAME_MS: f64 = 100.0;

/// The action that playback requests for a frame.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wish {
    Nothing,
    /// Take this many steps, stopping early at a violation.
    Steps(u32),
    /// Stop, because no events remain.
    Stop,
}

/// The playback position and pacing of a run.
#[derive(Clone, Debug, Default)]
pub struct Playback {
    /// The displayed step. The fractional part is the progress of the next step's animation.
    pub playhead: f64,
    /// The id of the pending step request. There is at most one.
    pub asked: Option<u32>,
    /// An extra speed factor for playing to a distant step. Values below 1 have no effect.
    hurry: f64,
    last: Option<f64>,
}

impl Playback {
    /// Starts playback. `distance` is the number of steps to play, if known.
    pub fn start(&mut self, journey: Option<u32>) {
        let journey = f64::from(journey.unwrap_or(0)) * USUAL_EVENT_MS;
        self.hurry = journey / LONGEST_JOURNEY_MS;
        self.last = None;
    }

    /// Returns the animation state for the stage.
    pub fn motion(&self, playing: bool, speed: usize) -> Motion {
        Motion { playhead: self.playhead, playing, flows: !is_followable(speed) }
    }

    /// Moves the playhead to `step` unless it is already within that step.
    pub fn arrive(&mut self, step: u32) {
        if self.playhead.floor() != f64::from(step) {
            self.playhead = f64::from(step);
        }
    }

    /// Advances the playhead to the time `now`, in milliseconds. `speed` is an index into
    /// [`SPEEDS`].
    pub fn tick(&mut self, now: f64, view: &View, speed: usize, still: bool) -> Wish {
        let elapsed = self.last.map_or(0.0, |last| (now - last).clamp(0.0, LONGEST_FRAME_MS));
        self.last = Some(now);
        let step = f64::from(view.step);
        if let Some(coming) = &view.coming {
            let duration = f64::from(coming.duration()) / (factor(speed) * self.hurry.max(1.0));
            let least = if still { LEAST_STILL_MS } else { 0.0 };
            self.playhead += elapsed / duration.max(least);
        }
        if is_followable(speed) {
            self.playhead = self.playhead.min(step + 1.0);
        }
        match (self.playhead - step) as u32 {
            _ if self.asked.is_some() => Wish::Nothing,
            _ if view.coming.is_none() => Wish::Stop,
            0 => Wish::Nothing,
            steps => Wish::Steps(steps),
        }
    }
}

/// Returns true if single events can be followed at `speed`, an index into [`SPEEDS`].
pub fn is_followable(speed: usize) -> bool {
    factor(speed) <= FOLLOWABLE
}

fn factor(speed: usize) -> f64 {
    SPEEDS.get(speed).map_or(1.0, |(_, factor)| *factor)
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivalent_wire::Coming;

    fn view(step: u32) -> View {
        let coming = Coming { matters: true, process: Some(0), ..Coming::default() };
        View { step, coming: Some(coming), ..View::default() }
    }

    #[test]
    fn one_step_is_asked_for_when_its_time_has_passed_and_never_twice() {
        let mut playback = Playback::default();
        let frames = |playback: &mut Playback, from: u32| {
            (0..)
                .map(|nth| f64::from(from + nth * 100))
                .find(|now| playback.tick(*now, &view(0), NORMAL, false) != Wish::Nothing)
        };
        assert_eq!(frames(&mut playback, 0), Some(500.0));
        playback.asked = Some(1);
        assert_eq!(playback.tick(600.0, &view(0), NORMAL, false), Wish::Nothing);
        assert_eq!(playback.playhead, 1.0, "the picture waits for the answer");
    }

    #[test]
    fn a_long_way_to_a_step_plays_faster() {
        let mut playback = Playback::default();
        playback.start(Some(400));
        playback.tick(0.0, &view(0), NORMAL, false);
        assert_eq!(playback.tick(50.0, &view(0), NORMAL, false), Wish::Steps(1));
        playback.start(None);
        playback.arrive(1);
        playback.tick(100.0, &view(1), NORMAL, false);
        assert_eq!(playback.tick(150.0, &view(1), NORMAL, false), Wish::Nothing);
    }

    #[test]
    fn with_reduced_motion_no_speed_flickers() {
        let (mut playback, fastest) = (Playback::default(), SPEEDS.len() - 1);
        playback.tick(0.0, &view(0), fastest, true);
        assert_eq!(playback.tick(100.0, &view(0), fastest, true), Wish::Nothing);
    }

    #[test]
    fn a_view_of_another_step_takes_the_playhead_along() {
        let mut playback = Playback { playhead: 7.4, ..Playback::default() };
        playback.arrive(7);
        assert_eq!(playback.playhead, 7.4);
        playback.arrive(3);
        assert_eq!(playback.playhead, 3.0);
    }
}
