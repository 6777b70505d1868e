//! Playback: when a run that plays takes its next step.
//!
//! It is paced by events, not by virtual time, so that a reader can follow runs in which everything
//! happens at one moment. It is a function of time and view and knows no browser.

use bivalent_draw::Motion;
use bivalent_wire::View;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

/// The speeds offered, and how many times as fast as normal each is.
pub const SPEEDS: [(Phrase, f64); 5] = [
    (phrase!("Slow", "慢速"), 0.5),
    (phrase!("Normal", "正常"), 1.0),
    (phrase!("Fast", "4 倍"), 4.0),
    (phrase!("Very fast", "16 倍"), 16.0),
    (phrase!("Fastest", "最快"), 2000.0),
];

/// The speed at which a page begins: a place in [`SPEEDS`].
pub const NORMAL: usize = 1;

/// Beyond this factor single events cannot be followed: messages flow instead of taking turns, and
/// several steps may be taken between two frames.
const FOLLOWABLE: f64 = 10.0;

/// The longest that playing to a step takes, in milliseconds: what would take longer plays faster.
const LONGEST_JOURNEY_MS: f64 = 20_000.0;

/// How long an event that matters takes at normal speed, in milliseconds.
const USUAL_EVENT_MS: f64 = 500.0;

/// With reduced motion, steps never follow each other faster than this.
const LEAST_STILL_MS: f64 = 500.0;

/// The longest time between two frames that counts: a page in the background does not race.
const LONGEST_FRAME_MS: f64 = 100.0;

/// What playback asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wish {
    Nothing,
    /// So many steps, up to a violation.
    Steps(u32),
    /// To stop: nothing more will happen.
    Stop,
}

/// What is shown of a run that plays.
#[derive(Clone, Debug, Default)]
pub struct Playback {
    /// What is shown: a step, and as its fraction how much of the next one has been played.
    pub playhead: f64,
    /// The request that is pending; there is never a second one.
    pub asked: Option<u32>,
    /// How many times as fast a long way is played; what is below 1 slows nothing down.
    hurry: f64,
    last: Option<f64>,
}

impl Playback {
    /// Starts to play; `journey` is how many steps are to be played, if that is known.
    pub fn start(&mut self, journey: Option<u32>) {
        let journey = f64::from(journey.unwrap_or(0)) * USUAL_EVENT_MS;
        self.hurry = journey / LONGEST_JOURNEY_MS;
        self.last = None;
    }

    /// How what is on the stage moves.
    pub fn motion(&self, playing: bool, speed: usize) -> Motion {
        Motion { playhead: self.playhead, playing, flows: !is_followable(speed) }
    }

    /// Learns of the step that is shown now.
    pub fn arrive(&mut self, step: u32) {
        if self.playhead.floor() != f64::from(step) {
            self.playhead = f64::from(step);
        }
    }

    /// Moves on to the time `now` in milliseconds, at a speed out of [`SPEEDS`]; `still` is for readers
    /// who want less motion.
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

/// Whether single events can be followed at a speed, a place in [`SPEEDS`].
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
