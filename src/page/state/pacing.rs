//! Playback timing: decides when a playing run takes its next step.
//!
//! Playback is paced by events instead of virtual time, so that runs with many simultaneous events
//! can be followed. It depends only on the time and the view, and uses no browser APIs.

use bivalent_draw::StageMotion;
use bivalent_wire::RunView;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

/// The playback speeds: a label and a factor relative to normal speed.
pub const PLAYBACK_SPEEDS: [(Phrase, f64); 5] = [
    (phrase!("Slow", "慢速"), 0.5),
    (phrase!("Normal", "正常"), 1.0),
    (phrase!("Fast", "4 倍"), 4.0),
    (phrase!("Very fast", "16 倍"), 16.0),
    (phrase!("Fastest", "最快"), 2000.0),
];

/// The initial playback speed, as an index into [`PLAYBACK_SPEEDS`].
pub const NORMAL_SPEED_INDEX: usize = 1;

/// The highest speed factor at which a viewer can follow single events. Above it, messages move
/// continuously and a frame may take several steps.
const MAX_FOLLOWABLE_FACTOR: f64 = 10.0;

/// The maximum duration of playing to a given step, in milliseconds. Longer stretches play faster.
const MAX_PLAY_TO_MS: f64 = 20_000.0;

/// The playback time of one significant event at normal speed, in milliseconds.
const EVENT_MS: f64 = 500.0;

/// The minimum time between steps if the user prefers reduced motion, in milliseconds.
const MIN_REDUCED_MOTION_MS: f64 = 500.0;

/// The cap on the time between two frames, so that a background tab does not jump ahead.
const MAX_FRAME_MS: f64 = 100.0;

/// The decision, made once per frame, whether playback waits, takes steps or stops.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PacingDecision {
    Wait,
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
    /// The id of the unanswered request for more steps. There is at most one.
    pub pending_request: Option<u32>,
    /// An extra speed factor for playing to a distant step. Values below 1 have no effect.
    speedup: f64,
    last_tick: Option<f64>,
}

impl Playback {
    /// Starts playback. `distance` is the number of steps to play, if known.
    pub fn start(&mut self, distance: Option<u32>) {
        let distance = f64::from(distance.unwrap_or(0)) * EVENT_MS;
        self.speedup = distance / MAX_PLAY_TO_MS;
        self.last_tick = None;
    }

    /// Returns the state that the network view needs to animate messages.
    pub fn animation_state(&self, playing: bool, speed: usize) -> StageMotion {
        StageMotion { playhead: self.playhead, playing, flows: !shows_individual_events(speed) }
    }

    /// Moves the playback position to the start of `step`, unless it is already within that step.
    pub fn sync_to_step(&mut self, step: u32) {
        if self.playhead.floor() != f64::from(step) {
            self.playhead = f64::from(step);
        }
    }

    /// Advances playback to the time `now`, in milliseconds, and decides whether to take more
    /// steps. `speed` is an index into [`PLAYBACK_SPEEDS`].
    pub fn tick(
        &mut self,
        now: f64,
        view: &RunView,
        speed: usize,
        reduced_motion: bool,
    ) -> PacingDecision {
        let elapsed = self.last_tick.map_or(0.0, |last| (now - last).clamp(0.0, MAX_FRAME_MS));
        self.last_tick = Some(now);
        let step = f64::from(view.step);
        if let Some(coming) = &view.coming {
            let duration = f64::from(coming.duration()) / (factor(speed) * self.speedup.max(1.0));
            let least = if reduced_motion { MIN_REDUCED_MOTION_MS } else { 0.0 };
            self.playhead += elapsed / duration.max(least);
        }
        if shows_individual_events(speed) {
            self.playhead = self.playhead.min(step + 1.0);
        }
        match (self.playhead - step) as u32 {
            _ if self.pending_request.is_some() => PacingDecision::Wait,
            _ if view.coming.is_none() => PacingDecision::Stop,
            0 => PacingDecision::Wait,
            steps => PacingDecision::Steps(steps),
        }
    }
}

/// Returns true if a viewer can follow single events at `speed`, an index into [`PLAYBACK_SPEEDS`].
pub fn shows_individual_events(speed: usize) -> bool {
    factor(speed) <= MAX_FOLLOWABLE_FACTOR
}

fn factor(speed: usize) -> f64 {
    PLAYBACK_SPEEDS.get(speed).map_or(1.0, |(_, factor)| *factor)
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivalent_wire::NextStep;

    fn view(step: u32) -> RunView {
        let coming = NextStep { matters: true, process: Some(0), ..NextStep::default() };
        RunView { step, coming: Some(coming), ..RunView::default() }
    }

    #[test]
    fn step_is_requested_once_when_due() {
        let mut playback = Playback::default();
        let frames = |playback: &mut Playback, from: u32| {
            (0..).map(|nth| f64::from(from + nth * 100)).find(|now| {
                playback.tick(*now, &view(0), NORMAL_SPEED_INDEX, false) != PacingDecision::Wait
            })
        };
        assert_eq!(frames(&mut playback, 0), Some(500.0));
        playback.pending_request = Some(1);
        assert_eq!(playback.tick(600.0, &view(0), NORMAL_SPEED_INDEX, false), PacingDecision::Wait);
        assert_eq!(playback.playhead, 1.0, "the picture waits for the answer");
    }

    #[test]
    fn distant_target_plays_faster() {
        let mut playback = Playback::default();
        playback.start(Some(400));
        playback.tick(0.0, &view(0), NORMAL_SPEED_INDEX, false);
        assert_eq!(
            playback.tick(50.0, &view(0), NORMAL_SPEED_INDEX, false),
            PacingDecision::Steps(1)
        );
        playback.start(None);
        playback.sync_to_step(1);
        playback.tick(100.0, &view(1), NORMAL_SPEED_INDEX, false);
        assert_eq!(playback.tick(150.0, &view(1), NORMAL_SPEED_INDEX, false), PacingDecision::Wait);
    }

    #[test]
    fn reduced_motion_limits_the_fastest_speed() {
        let mut playback = Playback::default();
        let fastest = PLAYBACK_SPEEDS.len() - 1;
        playback.tick(0.0, &view(0), fastest, true);
        assert_eq!(playback.tick(100.0, &view(0), fastest, true), PacingDecision::Wait);
    }

    #[test]
    fn playhead_follows_the_displayed_step() {
        let mut playback = Playback { playhead: 7.4, ..Playback::default() };
        playback.sync_to_step(7);
        assert_eq!(playback.playhead, 7.4);
        playback.sync_to_step(3);
        assert_eq!(playback.playhead, 3.0);
    }
}
