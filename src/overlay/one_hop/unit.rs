//! Dissemination within a unit: from the leader outwards, one keep-alive per node.

use super::slice::Totals;
use super::{Kind, NONE, OneHop, Role, Variant};
use crate::queue::NODE_BYTES;
use Direction::{Clockwise, CounterClockwise};
use bivalent_engine::sim::Time;
use std::collections::VecDeque;

/// A past or scheduled delivery of a wave to a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Delivery {
    pub node: u32,
    /// The sender of the keep-alive.
    pub from: u32,
    /// The microseconds since the start of the wave, or [`Delivery::NEVER`].
    pub after: u32,
}

impl Delivery {
    /// The batch was lost with the only node that held it.
    pub const NEVER: u32 = u32::MAX;
}

/// A batch of events that travels along a unit.
///
/// Keep-alives are periodic, so all deliveries are computed when the wave starts. If a node fails,
/// those beyond it are computed again.
#[derive(Clone, Debug)]
pub struct Wave {
    /// The first entry of the slice's log in the batch.
    pub from: u32,
    /// The entry after the last.
    pub to: u32,
    /// The totals of these entries.
    pub(super) sum: Totals,
    /// The time at which the unit leader received the batch.
    pub start: Time,
    pub leader: u32,
    /// The slice leader that sent it.
    pub sender: u32,
    /// The clockwise and the counter-clockwise deliveries, nearest first.
    pub paths: [Vec<Delivery>; 2],
    /// The time of the last delivery.
    pub done: Time,
}

impl Wave {
    /// Returns the time of the delivery to `node`, or [`Time::NEVER`].
    pub fn reaches(&self, node: u32) -> Time {
        if node == self.leader {
            return self.start;
        }
        // The first path has the nodes after the leader, and the second those before it.
        let path = &self.paths[usize::from(node < self.leader)];
        path.iter().find(|reached| reached.node == node).map_or(Time::NEVER, |r| self.time(r))
    }

    /// Returns the time of a delivery.
    pub fn time(&self, reached: &Delivery) -> Time {
        match reached.after {
            Delivery::NEVER => Time::NEVER,
            after => self.start + Time(u64::from(after)),
        }
    }

    /// Updates `done`.
    pub fn settle(&mut self) {
        let last = self.paths.iter().flatten().map(|reached| reached.after);
        let last = last.filter(|&after| after != Delivery::NEVER).max().unwrap_or(0);
        self.done = self.start + Time(u64::from(last));
    }
}

/// The dissemination state of a unit.
#[derive(Clone, Debug)]
pub(super) struct Unit {
    pub(super) leader: u32,
    /// The number of log entries that a leader of this unit has received.
    pub(super) told: u32,
    /// True while a message to the leader is in transit.
    pub(super) is_notifying: bool,
    /// The time of the latest failure in the unit.
    pub(super) last_failure: Time,
    /// The waves that have not reached all members.
    pub(super) waves: VecDeque<Wave>,
}

impl Default for Unit {
    fn default() -> Self {
        let waves = VecDeque::new();
        Self { leader: NONE, told: 0, is_notifying: false, last_failure: Time(0), waves }
    }
}

impl Unit {
    /// True if a member has received the log entry.
    pub(super) fn heard(&self, node: u32, entry: u32, now: Time) -> bool {
        let carries = |wave: &&Wave| (wave.from..wave.to).contains(&entry);
        match self.waves.iter().find(carries) {
            Some(wave) => wave.reaches(node) <= now,
            None => entry < self.waves.front().map_or(self.told, |wave| wave.from),
        }
    }

    pub(super) fn bytes(&self) -> u64 {
        let reached: usize = self.waves.iter().flat_map(|wave| &wave.paths).map(Vec::len).sum();
        (size_of::<Self>() + self.waves.len() * size_of::<Wave>()) as u64
            + (reached * size_of::<Delivery>()) as u64
    }
}

/// The direction of a wave.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Direction {
    Clockwise = 0,
    CounterClockwise = 1,
}

impl OneHop {
    pub(super) fn live_unit_leader(&self, unit: u32) -> u32 {
        self.layout.unit_leader(unit, |node| self.nodes[node as usize].live).unwrap_or(NONE)
    }

    /// Starts a wave, which leaves in both directions with the unit leader's next keep-alives.
    pub(super) fn start_wave(&mut self, unit: u32, leader: u32, sender: u32, from: u32, to: u32) {
        let slice = self.layout.slice_of_unit(unit);
        let mut wave = Wave {
            from,
            to,
            sum: self.slices[slice as usize].sum(from, to),
            start: self.now,
            leader,
            sender,
            paths: [Vec::new(), Vec::new()],
            done: self.now,
        };
        for direction in [Clockwise, CounterClockwise] {
            self.walk(unit, &mut wave, direction, leader, self.now);
        }
        wave.settle();
        self.units[unit as usize].waves.push_back(wave);
    }

    /// Schedules the deliveries from a node that has the batch at `at` to the end of its unit.
    fn walk(&self, unit: u32, wave: &mut Wave, direction: Direction, from: u32, at: Time) {
        let (mut from, mut at) = (from, at);
        while let Some(next) = self.next_live(unit, direction, from) {
            at = self.keep_alive_time(unit, from, next, at) + self.latency(from, next);
            let after = at.since(wave.start).0.min(u64::from(u32::MAX) - 1) as u32;
            wave.paths[direction as usize].push(Delivery { node: next, from, after });
            from = next;
        }
    }

    /// Returns the next member in a direction, up to the border of the unit.
    fn next_live(&self, unit: u32, direction: Direction, from: u32) -> Option<u32> {
        let live = |&node: &u32| self.nodes[node as usize].live;
        let mut arc = self.layout.unit(unit);
        if self.settings.variant == Variant::CrossesUnits {
            let beyond_border = (arc.end..self.pool()).find(live);
            arc.end = beyond_border.map_or(arc.end, |neighbour| neighbour + 1);
        }
        match direction {
            Clockwise => (from + 1..arc.end).find(live),
            CounterClockwise => (arc.start..from).rev().find(live),
        }
    }

    /// Returns the time of the first keep-alive from `from` to `next` at or after `at`. Keep-alives
    /// go to a failed node between them until its failure is detected.
    fn keep_alive_time(&self, unit: u32, from: u32, next: u32, at: Time) -> Time {
        let mut next_keep_alive = self.next_keep_alive(from, at);
        let longest = Time(self.settings.t_small.0 * u64::from(self.settings.attempts));
        if self.units[unit as usize].last_failure + longest < next_keep_alive {
            return next_keep_alive;
        }
        let between = from.min(next) + 1..from.max(next);
        for dead in between {
            let died = self.nodes[dead as usize].died_at;
            if died > Time(0) && died + longest >= next_keep_alive {
                next_keep_alive = next_keep_alive.max(self.detection_time(from, died));
            }
        }
        next_keep_alive
    }

    /// Delays the waves that have not passed a failed node until its neighbours detect the failure.
    pub(super) fn break_waves(&mut self, unit: u32, node: u32) {
        self.units[unit as usize].last_failure = self.now;
        let mut waves = std::mem::take(&mut self.units[unit as usize].waves);
        for wave in &mut waves {
            if wave.leader == node {
                if self.next_keep_alive(node, wave.start) > self.now {
                    self.resume(unit, wave, Clockwise, 0, node);
                    self.resume(unit, wave, CounterClockwise, 0, node);
                }
            } else {
                let direction = if node > wave.leader { Clockwise } else { CounterClockwise };
                let path = &wave.paths[direction as usize];
                if let Some(nth) = path.iter().position(|reached| reached.node == node) {
                    let passed = path[nth].after != Delivery::NEVER
                        && self.next_keep_alive(node, wave.time(&path[nth])) <= self.now;
                    if !passed {
                        self.resume(unit, wave, direction, nth, node);
                    }
                }
            }
            wave.settle();
        }
        self.units[unit as usize].waves = waves;
    }

    /// Reschedules a wave beyond a failed node. If that node did not acknowledge the batch, the
    /// sender retries with the next node. Otherwise only recovery can deliver it.
    fn resume(&self, unit: u32, wave: &mut Wave, direction: Direction, nth: usize, dead: u32) {
        let path = &mut wave.paths[direction as usize];
        let was_acknowledged =
            dead == wave.leader || wave.start + Time(u64::from(path[nth].after)) <= self.now;
        let beyond = path.split_off(nth);
        let mut earlier = path.iter().rev().map(|reached| reached.node);
        let before = earlier.find(|&node| self.is_up(node)).unwrap_or(wave.leader);
        let lost = was_acknowledged && !self.settings.catch_up;
        if lost || beyond.iter().any(|reached| reached.after == Delivery::NEVER) {
            let never = |reached: Delivery| Delivery { after: Delivery::NEVER, ..reached };
            path.extend(beyond.into_iter().filter(|reached| reached.node != dead).map(never));
            return;
        }
        let Some(next) = self.next_live(unit, direction, dead) else { return };
        let sender = if before == dead || !self.is_up(before) { wave.sender } else { before };
        let found = self.detection_time(if was_acknowledged { next } else { sender }, self.now);
        let at = found + self.latency(sender, next);
        let after = at.since(wave.start).0.min(u64::from(u32::MAX) - 1) as u32;
        path.push(Delivery { node: next, from: sender, after });
        self.walk(unit, wave, direction, next, at);
    }

    /// Removes the finished waves. Returns the first log entry that some member lacks.
    pub(super) fn retire_waves(&mut self, unit: u32) -> u32 {
        while let Some(wave) = self.units[unit as usize].waves.front() {
            if wave.done > self.now {
                return wave.from;
            }
            if let Some(wave) = self.units[unit as usize].waves.pop_front() {
                self.retire_wave(unit, &wave);
            }
        }
        self.units[unit as usize].told
    }

    /// Adds a finished wave to the statistics.
    fn retire_wave(&mut self, unit: u32, wave: &Wave) {
        let slice = self.layout.slice_of_unit(unit);
        let Totals { events, times } = wave.sum;
        let leaders =
            (self.slices[slice as usize].current_leader, self.units[unit as usize].leader);
        let role = |node: u32| match node {
            node if node == leaders.0 => Role::SliceLeader,
            node if node == leaders.1 => Role::UnitLeader,
            _ => Role::Ordinary,
        };
        // The bytes that a batch adds to a keep-alive.
        let bytes = NODE_BYTES * events;
        let leader = Delivery { node: wave.leader, from: wave.sender, after: 0 };
        for reached in std::iter::once(&leader).chain(wave.paths.iter().flatten()) {
            if reached.after == Delivery::NEVER {
                let events = self.event_numbers(slice, wave.from, wave.to);
                self.miss(reached.node, &events);
                continue;
            }
            if reached.node == wave.sender {
                continue; // The slice leader has the events already.
            }
            self.spread.heard += events;
            self.spread.delay += u128::from(wave.time(reached).0 * events - times);
            if reached.node != wave.leader {
                let (sender, receiver) = (role(reached.from), role(reached.node));
                self.traffic.message(Kind::KeepAlive, sender, receiver, bytes);
            }
            // The node also gets the batch from its own unit.
            let elsewhere = self.layout.unit_of(reached.node) != unit;
            self.spread.twice += if elsewhere { events } else { 0 };
        }
        if self.settings.log || self.watched.is_some() {
            let events = self.event_numbers(slice, wave.from, wave.to);
            if self.settings.log || self.watched.is_some_and(|event| events.contains(&event)) {
                let steps = self.steps_of(wave, &events);
                self.steps.extend(steps);
            }
        }
    }

    fn miss(&mut self, node: u32, events: &[u32]) {
        if self.is_up(node) {
            self.spread.lost += events.len() as u64;
            self.missed.extend(events.iter().map(|&event| (node, event)));
        }
    }
}
