//! Decides which tokens have a name beside them, on which side, and for how long.
//!
//! Each distinct name is written once, unless there are few messages. The positions of the tokens
//! are known in advance, so a name takes the token and the side that stay free longest. A name that
//! jumps cannot be read. One that is blocked is therefore left out, and returns only on the same side.

use super::layout::{MessageToken, StageLayout};
use super::marker::{is_routine, is_tampered_with};
use super::motion::{DEPARTURE_DURATION, Origin, Playhead};
use super::name_tag::{NameTag, Side, words_of};
use crate::scene::geometry::{Point, Rect};
use bivalent_wire::compact::CompactSort;
use bivalent_wire::{MessageView, ProcessView};
use std::ops::{Range, RangeInclusive};

/// Up to this many messages all have their names: (on a wide stage, on a narrow one).
const MAX_ALL_NAMED: (usize, usize) = (4, 2);

/// The number of intervals into which a forecast divides a typical flight, or one step.
const FLIGHT_INTERVALS: u32 = 16;
const STEP_INTERVALS: u32 = 8;

/// The fewest intervals of a flight for which a name appears. A shorter time is only a flicker.
const MIN_INTERVALS: usize = 3;

/// The least distance from a name to another name or token, and that from a routine message's name.
const CLEARANCE: f64 = 0.5;
const MINOR_CLEARANCE: f64 = 6.0;

/// The distances from a process's outline that its quorum ring and its timers take.
const QUORUM_RING: f64 = 11.0;
const TIMER_RING: f64 = 4.0;

/// A name that is shown during a part of a layout's time.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct ShownName {
    pub side: Side,
    /// The area, relative to the token.
    pub area: Rect,
    /// The moments at which it is shown, in the unit of [`StageLayout::moment`].
    pub moments: RangeInclusive<f64>,
}

/// The positions of the tokens at some moments from now on.
struct Forecast {
    moments: Vec<f64>,
    /// For each moment and message, the centre of its token, if that is drawn.
    positions: Vec<Vec<Option<Point>>>,
    /// The radius of each message's token.
    radii: Vec<f64>,
    /// The indexes of the moments at which a name can be chosen.
    choices: Range<usize>,
}

/// A token that can have a name.
struct Candidate {
    /// The index in `RunView::messages`.
    index: usize,
    tag: NameTag,
    areas: Vec<(Side, Rect)>,
    /// True if the previous frame showed the name.
    is_being_read: bool,
    /// True if it needs no name while another token has the same one.
    shares_name: bool,
}

/// The place of a candidate's name, and the indexes of the moments at which it stands there.
struct Choice<'a> {
    candidate: &'a Candidate,
    side: Side,
    area: Rect,
    span: Range<usize>,
}

impl MessageToken {
    /// Returns the steps, or the times on the clock, between which the token has its name.
    pub fn name_moments(&self) -> Option<&RangeInclusive<f64>> {
        self.name.as_ref().map(|name| &name.moments)
    }
}

impl StageLayout {
    /// Returns a playback position as one number: the time on the clock, and otherwise the step.
    pub(super) fn moment(&self, playhead: Playhead) -> f64 {
        if self.runs_on_clock() { playhead.time } else { playhead.step }
    }

    /// Returns the area of a token's name, relative to the token, if it is shown at `playhead`.
    pub fn shown_name(&self, token: &MessageToken, playhead: Playhead) -> Option<Rect> {
        let name = token.name.as_ref()?;
        name.moments.contains(&self.moment(playhead)).then_some(name.area)
    }

    /// Returns the areas of all names that are shown at `playhead`.
    pub fn shown_names(&self, positions: &[Point], playhead: Playhead) -> Vec<Rect> {
        let area = |token: &MessageToken| {
            Some(self.shown_name(token, playhead)?.translated_by(positions[token.message_index]))
        };
        self.drawn_tokens().filter_map(area).collect()
    }

    /// Returns the name that a message should have, if there is room.
    pub(super) fn wanted_name(&self, message: &MessageView, count: usize) -> Option<NameTag> {
        let is_faded = self.omissions.is_undelivered(message) && !is_tampered_with(message);
        if is_faded || self.recedes(message) || self.gives_way(message) {
            return None;
        }
        self.name_tag(message, count)
    }

    /// True if a message needs no name while another has the same one.
    pub(super) fn shares_name(&self, message: &MessageView) -> bool {
        if is_routine(message) {
            return true;
        }
        // In a challenge, the only named message would look like the answer.
        let awaits_move = self.view.challenge.as_ref().is_some_and(|it| it.awaits_counted_move());
        let is_special = is_tampered_with(message) || message.label.claim.is_some();
        if awaits_move || is_special || self.is_delivered_by_hand() {
            return false;
        }

        let (wide, narrow) = MAX_ALL_NAMED;
        let shown = self.view.messages.iter().filter(|it| !self.omissions.hides_message(it));
        let count = shown.filter(|it| !is_routine(it) && !self.gives_way(it)).count();
        count > if self.viewport.is_narrow() { narrow } else { wide }
    }

    /// Gives the tokens their names.
    pub(super) fn place_names(&mut self, origins: &[Origin]) {
        let candidates = self.candidates(origins);
        if candidates.is_empty() {
            return;
        }

        let forecast = self.forecast();
        let mut choices = Vec::new();
        for now in forecast.choices.clone() {
            self.choose_names(now, &candidates, &forecast, &mut choices);
        }

        for Choice { candidate, side, area, span } in choices {
            let moments = &forecast.moments;
            // Between a free moment and a blocked one, the name changes halfway.
            let before = |nth: usize| f64::midpoint(moments[nth - 1], moments[nth]);
            let first = if span.start == 0 { f64::MIN } else { before(span.start) };
            let last = if span.end == moments.len() { f64::MAX } else { before(span.end) };

            let mut tokens = self.channels.iter_mut().flat_map(|channel| &mut channel.tokens);
            if let Some(token) = tokens.find(|token| token.message_index == candidate.index) {
                token.name = Some(ShownName { side, area, moments: first..=last });
            }
        }
    }

    /// Returns the tokens that can have a name, in the order in which they choose.
    fn candidates(&self, origins: &[Origin]) -> Vec<Candidate> {
        let mut candidates = Vec::new();
        if self.is_crowded() {
            return candidates;
        }

        let mut tokens: Vec<&MessageToken> = self.drawn_tokens().collect();
        tokens.compact_sort_by_key(|token| {
            let index = token.message_index;
            let is_minor = is_routine(&self.view.messages[index]);
            (is_minor, !origins[index].is_named, token.reserved.is_none())
        });
        for token in tokens {
            let index = token.message_index;
            let message = &self.view.messages[index];
            let Some(tag) = self.wanted_name(message, token.count) else { continue };

            let is_being_read = origins[index].is_named;
            let mut areas = self.name_areas(message, &tag);
            if token.side.is_some() && (is_being_read || self.runs_on_clock()) {
                areas.retain(|(side, _)| Some(*side) == token.side);
            } else {
                areas.compact_sort_by_key(|(side, _)| Some(*side) != token.reserved);
            }
            let shares_name = self.shares_name(message);
            candidates.push(Candidate { index, tag, areas, is_being_read, shares_name });
        }
        candidates
    }

    fn forecast(&self) -> Forecast {
        let start = self.start_playhead();
        let (playheads, choices): (Vec<Playhead>, _) = if self.runs_on_clock() {
            // The next step brings a new layout, which decides about the time after it.
            let left = (Playhead::within(&self.view, 1.0).time - start.time).max(0.0);
            let interval = self.typical_flight().max(left).max(1.0) / f64::from(FLIGHT_INTERVALS);
            let at = |nth| Playhead { time: start.time + f64::from(nth) * interval, ..start };
            ((0..=FLIGHT_INTERVALS).map(at).collect(), 0..(left / interval) as usize + 1)
        } else if self.motion.is_some_and(|motion| motion.playing) {
            // A still picture shows the moment at which the new messages have come to rest.
            let at = |nth| Playhead::within(&self.view, f64::from(nth) / f64::from(STEP_INTERVALS));
            let rest = (DEPARTURE_DURATION * f64::from(STEP_INTERVALS)) as usize;
            ((0..=STEP_INTERVALS).map(at).collect(), rest..rest + 1)
        } else {
            (vec![start], 0..1)
        };

        let mut positions = Vec::new();
        for (nth, playhead) in playheads.iter().enumerate() {
            let all = self.message_positions(*playhead);
            let mut drawn = vec![None; all.len()];
            for token in self.drawn_tokens() {
                let message = &self.view.messages[token.message_index];
                let is_due = self.moves_on_clock(message) && message.due as f64 <= playhead.time;
                if nth == 0 || !is_due {
                    drawn[token.message_index] = Some(all[token.message_index]);
                }
            }
            positions.push(drawn);
        }
        let moments = playheads.into_iter().map(|it| self.moment(it)).collect();
        let radii = self.view.messages.iter().map(|it| self.token_radius(it)).collect();
        Forecast { moments, positions, radii, choices }
    }

    /// Returns the median duration of the moving messages' flights, in microseconds.
    fn typical_flight(&self) -> f64 {
        let moving = self.view.messages.iter().filter(|it| self.moves_on_clock(it));
        let between = moving.filter(|it| it.from != it.to);
        let mut flights: Vec<u64> = between.map(|it| it.due.saturating_sub(it.sent)).collect();
        flights.compact_sort();
        flights.get(flights.len() / 2).map_or(0.0, |flight| *flight as f64)
    }

    /// Adds the names that are missing at the moment with the index `now`, where they have room.
    fn choose_names<'a>(
        &self,
        now: usize,
        candidates: &'a [Candidate],
        forecast: &Forecast,
        choices: &mut Vec<Choice<'a>>,
    ) {
        let mut tried: Vec<&NameTag> = Vec::new();
        for candidate in candidates {
            let continues = candidate.is_being_read && now == forecast.choices.start;
            let is_shared = candidate.shares_name && !continues;
            let is_written = |it: &Choice| it.candidate.tag == candidate.tag && it.span.end > now;
            if is_shared && (tried.contains(&&candidate.tag) || choices.iter().any(is_written)) {
                continue;
            }
            tried.extend(is_shared.then_some(&candidate.tag));

            let can_bear = |other: &&Candidate| {
                let is_rival = is_shared && other.tag == candidate.tag;
                let has_name = choices.iter().any(|it| it.candidate.index == other.index);
                (other.index == candidate.index || is_rival) && !has_name
            };
            let mut best: Option<Choice> = None;
            for bearer in candidates.iter().filter(can_bear) {
                for &(side, area) in &bearer.areas {
                    let span = self.free_span(bearer.index, area, now, forecast, choices);
                    if span.end > best.as_ref().map_or(now, |best| best.span.end) {
                        best = Some(Choice { candidate: bearer, side, area, span });
                    }
                }
            }

            let may_be_brief = continues || !self.runs_on_clock();
            choices.extend(best.filter(|best| may_be_brief || best.span.len() > MIN_INTERVALS));
        }
    }

    /// Returns the indexes of the moments around `now` at which `area` beside a token is free.
    fn free_span(
        &self,
        index: usize,
        area: Rect,
        now: usize,
        forecast: &Forecast,
        choices: &[Choice],
    ) -> Range<usize> {
        // A grey name beside a large token would seem to belong to that.
        let is_minor = self.is_minor(&self.view.messages[index]);
        let clearance = if is_minor { MINOR_CLEARANCE } else { CLEARANCE };

        let is_free = |moment: usize| {
            let positions = &forecast.positions[moment];
            let Some(at) = positions[index] else { return false };
            let area = area.translated_by(at);
            let padded = area.grown_by(clearance);

            let covers_token = |(other, at): (usize, &Option<Point>)| {
                other != index
                    && at.is_some_and(|at| padded.distance_to(at) < forecast.radii[other])
            };
            let covers_name = |choice: &Choice| {
                let at =
                    positions[choice.candidate.index].filter(|_| choice.span.contains(&moment));
                at.is_some_and(|at| choice.area.translated_by(at).intersects(&padded))
            };
            self.has_room_for_name(&area)
                && !choices.iter().any(covers_name)
                && !positions.iter().enumerate().any(covers_token)
        };

        let mut span = now..now;
        while span.end < forecast.moments.len() && is_free(span.end) {
            span.end += 1;
        }
        // On the clock, the earlier moments have had their own choice.
        while !span.is_empty() && !self.runs_on_clock() && span.start > 0 && is_free(span.start - 1)
        {
            span.start -= 1;
        }
        span
    }

    /// True if a name in `area` covers nothing that stands still.
    pub(super) fn has_room_for_name(&self, area: &Rect) -> bool {
        let words = words_of(*area);
        let covers_process = |(process, at): (&ProcessView, &Point)| {
            let ring = if process.gathering.is_some() { QUORUM_RING } else { TIMER_RING };
            words.distance_to(*at) < self.viewport.radius + ring
        };
        self.viewport.content_area().contains(&words)
            && !words.intersects_any(&self.taken)
            && !self.losses.iter().any(|loss| loss.area().intersects(&words))
            && !self.view.processes.iter().zip(&self.points).any(covers_process)
    }
}
