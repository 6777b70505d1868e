//! The motion of messages along their tracks.
//!
//! On the clock, every message moves steadily and arrives when it is due, unless it is queued on a
//! slow link. Otherwise a message leaves its sender, waits at a free spot, and travels the rest
//! during the step that delivers it.

use super::layout::{MessageToken, StageLayout};
use super::name_tag::Side;
use super::placement::Spot;
use crate::scene::geometry::Point;
use bivalent_wire::{IdentityRc, MessageView, ProcessStatus, RunView};
use std::collections::BTreeMap;
use std::rc::Rc;

/// The fraction of a step in which a new message moves to its waiting position.
pub(super) const DEPARTURE_DURATION: f64 = 0.5;

/// The stretch of a track onto which a still picture maps a flight, so that labels have room.
const STILL_RANGE: (f64, f64) = (0.25, 0.75);

/// A position of playback.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Playhead {
    /// A step number plus the fraction of the next step that has been played.
    pub step: f64,
    /// The virtual time, in microseconds.
    pub time: f64,
}

impl Playhead {
    /// Returns the position at which a fraction of the step after `view` has been played.
    pub fn within(view: &RunView, fraction: f64) -> Self {
        let now = view.now as f64;
        let next = view.coming.as_ref().map_or(now, |coming| coming.time as f64);
        Self { step: f64::from(view.step) + fraction, time: now + (next - now) * fraction.min(1.0) }
    }
}

/// The playback state that animates the network drawing.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct StageMotion {
    pub playhead: Playhead,
    /// True while the run is playing.
    pub playing: bool,
    /// True if all messages move on one clock, instead of one per step.
    pub on_clock: bool,
}

/// True if a message will arrive when it is due, unless the user intervenes.
pub fn is_under_way(view: &RunView, message: &MessageView) -> bool {
    let receiver = view.processes.get(message.to as usize);
    !message.held
        && message.due >= view.now
        && receiver.is_none_or(|receiver| receiver.status != ProcessStatus::Paused)
}

/// The previous frame, from which messages continue to move.
#[derive(Default)]
pub struct PreviousFrame {
    pub layout: Option<Rc<StageLayout>>,
    pub playhead: Playhead,
    /// The positions of the messages, in the order of `RunView::messages`.
    pub positions: Vec<Point>,
}

impl PreviousFrame {
    /// True if `view` is the view of the previous frame or a later step.
    pub(super) fn leads_to(&self, view: &IdentityRc<RunView>) -> bool {
        let follows =
            |picture: &Rc<StageLayout>| picture.view == *view || picture.view.step < view.step;
        self.layout.as_ref().is_some_and(follows)
    }

    /// Returns the token of each message, and the token that is drawn for it.
    fn tokens(&self) -> BTreeMap<&str, (&MessageToken, &MessageToken)> {
        let mut tokens = BTreeMap::new();
        let Some(picture) = &self.layout else { return tokens };
        for channel in &picture.channels {
            for token in &channel.tokens {
                let id = picture.view.messages[token.message_index].id.as_str();
                tokens.insert(id, (token, &channel.tokens[token.representative]));
            }
        }
        tokens
    }

    /// Returns the side on which a token's name has stood, and true if it still stands there.
    fn name_of(&self, token: &MessageToken) -> (Option<Side>, bool) {
        let moment = self.layout.as_ref().map_or(0.0, |picture| picture.moment(self.playhead));
        match &token.name {
            Some(name) if *name.moments.start() <= moment => {
                (Some(name.side), name.moments.contains(&moment))
            }
            _ => (token.side, false),
        }
    }
}

/// The state that a message keeps from the previous frame.
#[derive(Clone, Copy)]
pub(super) struct Origin {
    /// The fraction of the way that it has travelled, if it continues from there.
    part: Option<f64>,
    /// The virtual time of the previous frame, if the clock has run on since.
    since: Option<f64>,
    /// The position at or near which it should wait.
    pub rest: Option<Spot>,
    /// The side on which its name has stood.
    pub side: Option<Side>,
    /// True if its name was shown.
    pub is_named: bool,
}

/// A message's linear movement. Each end pairs a playback position with a fraction of the way.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Trajectory {
    /// True if the playback positions are virtual times, false if they are steps.
    on_clock: bool,
    start: (f64, f64),
    end: (f64, f64),
}

impl Trajectory {
    pub(super) fn at(&self, playhead: Playhead) -> f64 {
        let now = if self.on_clock { playhead.time } else { playhead.step };
        let ((start, from), (end, to)) = (self.start, self.end);
        if now >= end || start >= end {
            return to;
        }
        from + (to - from) * ((now - start) / (end - start)).max(0.0)
    }
}

impl StageLayout {
    pub(super) fn runs_on_clock(&self) -> bool {
        self.motion.is_some_and(|it| it.playing && it.on_clock)
    }

    /// True if a message moves with the clock, and therefore needs no waiting position.
    pub(super) fn moves_on_clock(&self, message: &MessageView) -> bool {
        self.runs_on_clock() && is_under_way(&self.view, message) && !self.is_queued(message)
    }

    /// Returns the origin of each message, in the order of `RunView::messages`.
    pub(super) fn origins(&self, before: &PreviousFrame) -> Vec<Origin> {
        let tokens = before.tokens();
        let follows = before.leads_to(&self.view);
        let earlier = before.layout.as_ref().and_then(|picture| picture.motion).unwrap_or_default();
        let is_same_view = before.layout.as_ref().is_some_and(|picture| picture.view == self.view);
        let motion = self.motion.unwrap_or_default();
        let origin = |message: &MessageView| {
            let (token, drawn) = tokens.get(message.id.as_str()).copied().unzip();
            let part = token.filter(|_| follows).map(|it| it.trajectory.at(before.playhead));
            let rest = token.map(|token| token.rest);
            let at = |part| Some(Spot { part, ..rest.unwrap_or_default() });
            let rest = match part {
                // A message that stops moving stays where it is, if it has room there.
                Some(part) if earlier.playing && (earlier.on_clock || !motion.playing) => at(part),
                Some(_) if is_same_view => rest,
                _ if motion.on_clock && is_under_way(&self.view, message) => {
                    let flown = self.view.now.saturating_sub(message.sent) as f64
                        / message.due.saturating_sub(message.sent).max(1) as f64;
                    let (first, last) = STILL_RANGE;
                    at((first + (last - first) * flown).max(part.unwrap_or(0.0)))
                }
                _ => rest,
            };
            let since = (earlier.playing && earlier.on_clock).then_some(before.playhead.time);
            let (side, is_named) = drawn.map_or_default(|it| before.name_of(it));
            Origin { part, since, rest, side, is_named }
        };
        self.view.messages.iter().map(origin).collect()
    }

    /// Returns the movement of a message that waits at `rest`. `follows` is true if the previous
    /// frame leads to this one.
    pub(super) fn trajectory(
        &self,
        message: &MessageView,
        origin: Origin,
        rest: f64,
        follows: bool,
    ) -> Trajectory {
        let Some(StageMotion { playhead, playing: true, .. }) = self.motion else {
            return Trajectory { on_clock: false, start: (0.0, rest), end: (0.0, rest) };
        };
        if self.moves_on_clock(message) {
            let since = origin.since.map_or(playhead.time, |it| it.min(playhead.time));
            let start = origin.part.map_or((message.sent as f64, 0.0), |it| (since, it));
            return Trajectory { on_clock: true, start, end: (message.due as f64, 1.0) };
        }
        let step = f64::from(self.view.step);
        let is_new = follows || message.sent_step == self.view.step;
        let from = origin.part.unwrap_or(if is_new { 0.0 } else { rest });
        let coming = self.view.coming.as_ref().and_then(|coming| coming.message.as_ref());
        let end = match self.motion {
            Some(StageMotion { on_clock: true, .. }) => (playhead.step, rest),
            _ if coming == Some(&message.id) => (step + 1.0, 1.0),
            _ => (step + DEPARTURE_DURATION, rest),
        };
        Trajectory { on_clock: false, start: (playhead.step, from), end }
    }
}
