//! Playback timing: decides when a playing run takes its next step.
//!
//! While messages of a timed run are in flight, playback follows one continuous clock. Otherwise it
//! is paced by events. It depends only on the time and the view, and uses no browser APIs.

use bivalent_draw::{Playhead, StageMotion, is_under_way};
use bivalent_wire::link::figure::STRETCH_MS;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{MessageView, NextStep, RunView, phrase, say};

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

/// The highest speed factor at which a viewer can follow single events. Above it, a frame may take
/// several steps.
const MAX_FOLLOWABLE_FACTOR: f64 = 10.0;

/// The time within which playback reaches a given step, in milliseconds.
pub const PLAY_TO_MS: f64 = 20_000.0;

/// The time within which a challenge or the workbench reaches the outcome of an action, in
/// milliseconds. Free play has this time after [`UNHURRIED_MS`].
pub const OUTCOME_MS: f64 = 4_500.0;

/// The time for which free play keeps the run's own pace after an action, in milliseconds. Most
/// outcomes come sooner.
pub const UNHURRIED_MS: f64 = 8_500.0;

/// The time by which that grows if an overlay also repairs itself, in milliseconds.
pub const REPAIR_MS: f64 = 5_000.0;

/// The time that is allowed for the rest of a playback that is overdue, in milliseconds.
const OVERDUE_MS: f64 = 100.0;

/// The playback time of one significant event at normal speed, in milliseconds.
pub const EVENT_MS: f64 = 500.0;

/// The playback time of a message on a typical link at normal speed, in milliseconds.
const LINK_MS: f64 = 1200.0;

/// The playback time of a slow message while no faster one is in flight, as a multiple of a typical
/// message's. Waiting for it is idle time, but it must still look slow.
const SLOW_LINK_FACTOR: f64 = 3.0;

/// The length of a typical link, in the units of process positions.
const TYPICAL_DISTANCE: u64 = 600;

/// The minimum playback time of a typical link per message in flight, which slows the clock in a
/// crowd. In milliseconds.
const CROWD_MS: f64 = 40.0;

/// The maximum playback time between two events on the clock at normal speed, in milliseconds.
const MAX_GAP_MS: f64 = 2000.0;

/// The time for which the clock runs on while it waits for the worker, in milliseconds.
const MAX_LEAD_MS: f64 = 200.0;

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
pub struct Pacer {
    pub playhead: Playhead,
    /// True if the next step is played on the clock.
    on_clock: bool,
    /// The step that is shown.
    shown: u32,
    /// The id of the unanswered request for more steps. There is at most one.
    pub pending_request: Option<u32>,
    deadline: Option<Deadline>,
    /// The deadline of the next stop, which takes the place of the other.
    stretch: Option<Deadline>,
    last_tick: Option<f64>,
}

/// A step that playback must reach in time. It plays faster if necessary, but never slower.
#[derive(Clone, Copy, Debug)]
pub struct Deadline {
    pub step: u32,
    /// The time for which playback does not hurry yet, in milliseconds at normal speed.
    pub unhurried_ms: f64,
    /// The time that is left after that.
    pub within_ms: f64,
}

impl Deadline {
    pub fn new(step: u32, within_ms: f64) -> Self {
        Self { step, unhurried_ms: 0.0, within_ms }
    }
}

impl Pacer {
    pub fn start(&mut self, deadline: Option<Deadline>) {
        (self.deadline, self.stretch, self.last_tick) = (deadline, None, None);
    }

    /// Begins the stretch to a stop, unless playback is already on it. Its last steps may take some
    /// tenths of a second more than [`STRETCH_MS`].
    pub fn head_for(&mut self, waypoint: Option<u32>) {
        if self.stretch.map(|stretch| stretch.step) != waypoint {
            self.stretch = waypoint.map(|step| Deadline::new(step, f64::from(STRETCH_MS)));
        }
    }

    /// Replaces the time that is left until the deadline, if there is one.
    pub fn allow(&mut self, within_ms: f64) {
        self.deadline = self.deadline.map(|deadline| Deadline { within_ms, ..deadline });
    }

    /// Deducts the elapsed time, and returns the factor by which playback must hurry from `step` on.
    fn speedup(&mut self, step: u32, elapsed: f64) -> f64 {
        let Some(deadline) = self.stretch.as_mut().or(self.deadline.as_mut()) else { return 1.0 };
        if deadline.unhurried_ms > 0.0 {
            deadline.unhurried_ms -= elapsed;
            return 1.0;
        }

        deadline.within_ms = (deadline.within_ms - elapsed).max(OVERDUE_MS);
        let needed = f64::from(deadline.step.saturating_sub(step)) * EVENT_MS;
        (needed / deadline.within_ms).max(1.0)
    }

    /// Returns the state that the network view needs to animate messages.
    pub fn animation_state(&self, playing: bool) -> StageMotion {
        StageMotion { playhead: self.playhead, playing, on_clock: self.on_clock }
    }

    /// Moves the playback position to the step of `view`, unless it is already within that step.
    /// The clock of a playing run does not go back for a step that it has passed.
    pub fn show(&mut self, view: &RunView, is_playing: bool) {
        let [start, end] = [0.0, 1.0].map(|fraction| Playhead::within(view, fraction));
        let Playhead { step, time } = self.playhead;
        let was_on_clock = self.on_clock;
        self.on_clock = follows_clock(view).unwrap_or(was_on_clock && view.step > 0);
        let runs_on = is_playing && was_on_clock && self.on_clock && self.shown <= view.step;
        let is_within = step.floor() == start.step;
        self.playhead = Playhead {
            step: if is_within { step } else { start.step },
            time: match (runs_on, is_within) {
                (true, _) => time.max(start.time),
                (false, true) => time.min(end.time).max(start.time),
                (false, false) => start.time,
            },
        };
        self.shown = view.step;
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
        let is_waiting = self.pending_request.is_some();
        let Some(coming) = &view.coming else {
            return if is_waiting { PacingDecision::Wait } else { PacingDecision::Stop };
        };
        let factor = speed_factor(speed) * self.speedup(view.step, elapsed * speed_factor(speed));
        let is_followable = factor <= MAX_FOLLOWABLE_FACTOR;
        let on_clock = self.on_clock && !reduced_motion;
        let mut fraction = self.playhead.step - f64::from(view.step);
        // Only known events can be counted on the clock, which is too few for the highest speeds.
        if !on_clock || !is_followable {
            let least = if reduced_motion { MIN_REDUCED_MOTION_MS } else { 0.0 };
            fraction += elapsed / (f64::from(coming.duration()) / factor).max(least);
        }
        if is_followable {
            fraction = fraction.min(1.0);
        }
        let mut playhead = Playhead::within(view, fraction);
        let mut steps = fraction as u32;
        if on_clock {
            let rate = factor * clock_rate(view, coming);
            let lead = factor * MAX_LEAD_MS * usual_rate(view);
            playhead.time = (self.playhead.time + elapsed * rate).min(coming.time as f64 + lead);
            steps = steps.max(steps_due(view, coming, playhead.time));
        }
        self.playhead = playhead;
        if is_waiting || steps == 0 { PacingDecision::Wait } else { PacingDecision::Steps(steps) }
    }
}

/// Returns true if messages are in flight and the next step happens when it is due. Returns `None`
/// for an intervention that takes no time, which continues in the manner of the previous step.
fn follows_clock(view: &RunView) -> Option<bool> {
    let has_traffic = view.messages.iter().any(|message| is_under_way(view, message));
    if !view.timed || view.by_hand || !has_traffic {
        return Some(false);
    }
    let coming = view.coming.as_ref()?;
    let message = coming.message.as_ref().and_then(|id| view.message(id));
    let mut timers = view.processes.iter().flat_map(|process| &process.timers);
    let timer = timers.find(|timer| coming.timer.as_ref() == Some(&timer.id));
    match message.map(|message| message.due).or(timer.map(|timer| timer.due)) {
        Some(due) => Some(due == coming.time),
        None => (coming.time > view.now).then_some(true),
    }
}

/// Returns the virtual microseconds that pass per millisecond at normal speed.
fn usual_rate(view: &RunView) -> f64 {
    let extra_ms = f64::from(view.jitter) / 2.0 + f64::from(view.quality.slow);
    let latency = view.base as f64 + (view.per_unit * TYPICAL_DISTANCE) as f64 + extra_ms * 1000.0;
    latency.max(1000.0) / link_ms(view)
}

/// Returns the playback time of a message on a typical link, which is longer in a crowd.
fn link_ms(view: &RunView) -> f64 {
    LINK_MS.max(CROWD_MS * view.messages.len() as f64)
}

/// Returns the usual rate, or a higher one if the next event is far away or all messages are slow.
fn clock_rate(view: &RunView, coming: &NextStep) -> f64 {
    let gap = coming.time.saturating_sub(view.now);
    let over_gap = gap as f64 / MAX_GAP_MS;
    let over_slow_links = shortest_flight(view) / (SLOW_LINK_FACTOR * link_ms(view));
    usual_rate(view).max(over_gap).max(over_slow_links)
}

/// Returns the latency of the fastest message that the viewer must be able to follow, in virtual
/// microseconds.
///
/// While an action's outcome waits for a slow message, the other processes can exchange hundreds of
/// heartbeats. That is idle time, so those do not count.
fn shortest_flight(view: &RunView) -> f64 {
    let latency = |message: &MessageView| message.due.saturating_sub(message.sent) as f64;
    let in_flight = || view.messages.iter().filter(|message| is_under_way(view, message));
    let longest = in_flight().map(latency).fold(0.0, f64::max);

    let is_ahead = view.outcome.as_ref().is_some_and(|outcome| outcome.step > view.step);
    let awaits_outcome = is_ahead && view.script.is_changed && view.challenge.is_none();
    let is_idle = |message: &MessageView| {
        let is_much_faster = latency(message) * SLOW_LINK_FACTOR < longest;
        awaits_outcome && message.label.is_routine && is_much_faster
    };
    in_flight().filter(|message| !is_idle(message)).map(latency).fold(longest, f64::min)
}

/// Returns a lower bound on the number of steps that happen up to a virtual time.
fn steps_due(view: &RunView, coming: &NextStep, time: f64) -> u32 {
    let arrived = view.messages.iter().filter(|it| it.due as f64 <= time && is_under_way(view, it));
    if coming.time as f64 <= time { arrived.count().max(1) as u32 } else { 0 }
}

/// Returns true if a viewer can follow single events at `speed`, an index into [`PLAYBACK_SPEEDS`].
pub fn shows_individual_events(speed: usize) -> bool {
    speed_factor(speed) <= MAX_FOLLOWABLE_FACTOR
}

/// Returns a speed in a few characters: `4×`.
pub fn speed_symbol(speed: usize, language: Language) -> String {
    // The last speed is limited by the device, and not by its factor.
    if speed + 1 == PLAYBACK_SPEEDS.len() {
        return say!(language, "Max", "最快");
    }
    format!("{}×", speed_factor(speed))
}

pub fn speed_factor(speed: usize) -> f64 {
    PLAYBACK_SPEEDS.get(speed).map_or(1.0, |(_, factor)| *factor)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn view(step: u32) -> RunView {
        let coming = NextStep { matters: true, process: Some(0), ..NextStep::default() };
        RunView { step, coming: Some(coming), ..RunView::default() }
    }

    #[test]
    fn step_is_requested_once_when_due() {
        let mut pacer = Pacer::default();
        let frames = |pacer: &mut Pacer, from: u32| {
            (0..).map(|nth| f64::from(from + nth * 100)).find(|now| {
                pacer.tick(*now, &view(0), NORMAL_SPEED_INDEX, false) != PacingDecision::Wait
            })
        };
        assert_eq!(frames(&mut pacer, 0), Some(500.0));
        pacer.pending_request = Some(1);
        assert_eq!(pacer.tick(600.0, &view(0), NORMAL_SPEED_INDEX, false), PacingDecision::Wait);
        assert_eq!(pacer.playhead.step, 1.0, "the picture waits for the answer");
    }

    #[test]
    fn distant_target_plays_faster() {
        let mut pacer = Pacer::default();
        pacer.start(Some(Deadline::new(400, PLAY_TO_MS)));
        pacer.tick(0.0, &view(0), NORMAL_SPEED_INDEX, false);
        assert_eq!(pacer.tick(50.0, &view(0), NORMAL_SPEED_INDEX, false), PacingDecision::Steps(1));
        pacer.start(None);
        pacer.show(&view(1), true);
        pacer.tick(100.0, &view(1), NORMAL_SPEED_INDEX, false);
        assert_eq!(pacer.tick(150.0, &view(1), NORMAL_SPEED_INDEX, false), PacingDecision::Wait);
    }

    #[test]
    fn reduced_motion_limits_the_fastest_speed() {
        let mut pacer = Pacer::default();
        let fastest = PLAYBACK_SPEEDS.len() - 1;
        pacer.tick(0.0, &view(0), fastest, true);
        assert_eq!(pacer.tick(100.0, &view(0), fastest, true), PacingDecision::Wait);
    }

    #[test]
    fn playhead_follows_the_displayed_step() {
        let playhead = Playhead { step: 7.4, time: 0.0 };
        let mut pacer = Pacer { playhead, ..Pacer::default() };
        pacer.show(&view(7), false);
        assert_eq!(pacer.playhead.step, 7.4);
        pacer.show(&view(3), false);
        assert_eq!(pacer.playhead.step, 3.0);
    }
}
