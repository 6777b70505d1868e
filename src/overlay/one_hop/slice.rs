//! The slice leader: its log, and its notifications to other slice leaders and to its unit leaders.

use super::unit::Unit;
use super::{Kind, NONE, OneHop, Settings, Task, Variant};
use bivalent_engine::sim::Time;
use std::collections::VecDeque;

/// The time that a sender waits for an acknowledgement before it retries.
pub(super) const RETRY: Time = Time::millis(1_000);

/// Consecutive events from one slice's log, as a slice leader received them.
#[derive(Clone, Copy, Debug)]
pub(super) struct Entry {
    /// The slice that logged the events.
    pub(super) origin: u32,
    /// The index of the first event in that slice's log.
    pub(super) from: u32,
    /// The index after the last event.
    pub(super) to: u32,
    /// The time at which the leader received them.
    pub(super) at: Time,
    /// The totals of all earlier entries.
    before: Totals,
}

/// A number of events, and the sum of their times in microseconds.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Totals {
    pub(super) events: u64,
    pub(super) times: u64,
}

/// The dissemination state of a slice.
#[derive(Clone, Debug, Default)]
pub(super) struct Slice {
    /// The current leader. [`NONE`] between a leader's failure and the takeover.
    pub(super) current_leader: u32,
    /// The events that this slice was the first to log.
    pub(super) own: Vec<u32>,
    /// The prefix sums of the events in `own` that are sent to other slices.
    pub(super) crossing: Vec<u32>,
    /// The number of events that the leader has received from each slice.
    pub(super) received: Vec<u32>,
    /// The number of those events that all members have received.
    pub(super) shared: Vec<u32>,
    /// The entries that the leader has received and some members have not.
    pub(super) log: VecDeque<Entry>,
    /// The number of the first entry of the log.
    pub(super) first: u32,
    /// The totals of all entries so far.
    sum: Totals,
    /// The number of entries that have been sent to the units.
    pub(super) flushed: u32,
    /// True if a flush is scheduled.
    pub(super) is_flush_scheduled: bool,
    /// The offset of the slice that was notified last.
    pub(super) turn: u32,
    /// Events that were lost with a leader: (slice, from, to).
    pub(super) lost: Vec<(u32, u32, u32)>,
    /// The successive representatives at each point of the slice: (event, node). Only in the
    /// two-hop scheme.
    pub(super) representatives: Vec<Vec<(u32, u32)>>,
}

impl Slice {
    pub(super) fn new(slices: u32) -> Self {
        Self {
            current_leader: NONE,
            crossing: vec![0],
            received: vec![0; slices as usize],
            shared: vec![0; slices as usize],
            ..Self::default()
        }
    }

    /// The number that the next entry will have.
    pub(super) fn end(&self) -> u32 {
        self.first + self.log.len() as u32
    }

    /// The entries with these numbers.
    pub(super) fn entries(&self, from: u32, to: u32) -> impl Iterator<Item = &Entry> {
        let place = |number: u32| (number.saturating_sub(self.first) as usize).min(self.log.len());
        self.log.range(place(from)..place(to).max(place(from)))
    }

    /// Returns the number of events that have not been sent to the units.
    pub(super) fn unflushed(&self) -> u32 {
        self.entries(self.flushed, self.end()).map(|entry| entry.to - entry.from).sum()
    }

    /// Returns the totals of the entries before `number`.
    fn before(&self, number: u32) -> Totals {
        let place = number.saturating_sub(self.first) as usize;
        self.log.get(place).map_or(self.sum, |entry| entry.before)
    }

    /// Returns the totals of the entries `from..to`.
    pub(super) fn sum(&self, from: u32, to: u32) -> Totals {
        let (before, all) = (self.before(from), self.before(to));
        Totals { events: all.events - before.events, times: all.times - before.times }
    }

    /// Returns the number of own events in `from..to` that are sent to other slices.
    fn crossing_in(&self, from: u32, to: u32) -> u32 {
        self.crossing[to as usize] - self.crossing[from as usize]
    }

    pub(super) fn bytes(&self) -> u64 {
        let words = self.own.len() + self.crossing.len() + self.received.len() + self.shared.len();
        (words * 4 + self.log.len() * size_of::<Entry>()) as u64
    }
}

impl OneHop {
    pub(super) fn live_leader(&self, slice: u32) -> u32 {
        self.leader_among(slice, |node| self.nodes[node as usize].live)
    }

    /// Returns the leader of a slice among `members`, by this variant's rule.
    pub(super) fn leader_among(&self, slice: u32, members: impl Fn(u32) -> bool) -> u32 {
        let leader = match self.settings.variant {
            Variant::LeaderAnywhere => self.layout.slice_leader_anywhere(slice, members),
            _ => self.layout.slice_leader(slice, members),
        };
        leader.unwrap_or(NONE)
    }

    /// Returns the time between two notifications to other slice leaders.
    pub(super) fn notification_interval(&self) -> Time {
        let others = u64::from(self.layout.slices() - 1).max(1);
        match self.settings.variant {
            Variant::AllAtOnce => self.settings.t_big,
            _ => Time((self.settings.t_big.0 / others).max(1)),
        }
    }

    /// Appends an event to the log of `slice`, which starts its dissemination.
    pub(super) fn log_event(&mut self, slice: u32, event: u32) {
        self.update_representatives(self.layout.slice_of(self.history.event(event).node), event);
        let state = &mut self.slices[slice as usize];
        let number = state.own.len() as u32;
        state.own.push(event);
        let record = self.history.event_mut(event);
        record.logged.push((slice, number));
        let before = state.crossing[number as usize];
        state.crossing.push(before + u32::from(record.crosses));
        self.receive(slice, slice, number + 1);
    }

    /// Delivers the events of `origin` before index `upto` to the leader of `slice`.
    pub(super) fn receive(&mut self, slice: u32, origin: u32, upto: u32) {
        let from = self.slices[slice as usize].received[origin as usize];
        let mut sum = self.slices[slice as usize].sum;
        let before = sum;
        for event in self.events_of(slice, origin, from, upto) {
            sum.events += 1;
            sum.times += self.history.event(event).at.0;
        }
        let state = &mut self.slices[slice as usize];
        state.received[origin as usize] = upto;
        state.sum = sum;
        state.log.push_back(Entry { origin, from, to: upto, at: self.now, before });
        self.flush_later(slice);
    }

    pub(super) fn flush_later(&mut self, slice: u32) {
        let state = &mut self.slices[slice as usize];
        if !state.is_flush_scheduled && state.current_leader != NONE && state.flushed < state.end()
        {
            state.is_flush_scheduled = true;
            self.plan_in(self.settings.t_wait, Task::Flush(slice));
        }
    }

    /// Notifies the next other slice leader of the events that it lacks.
    pub(super) fn turn(&mut self, slice: u32) {
        let slices = self.layout.slices();
        let others: Vec<u32> = match self.settings.variant {
            Variant::AllAtOnce => (0..slices).filter(|&other| other != slice).collect(),
            _ => {
                let state = &mut self.slices[slice as usize];
                state.turn = state.turn % (slices - 1).max(1) + 1;
                vec![(slice + state.turn) % slices]
            }
        };
        for other in others {
            self.notify_slice(slice, other);
        }
        self.plan_in(self.notification_interval(), Task::NotifyNextSlice(slice));
    }

    pub(super) fn notify_slice(&mut self, from: u32, to: u32) {
        let state = &self.slices[from as usize];
        let (leader, upto) = (state.current_leader, state.own.len() as u32);
        let told = self.slices[to as usize].received[from as usize];
        if from == to || leader == NONE || told == upto {
            return;
        }
        let crossing = state.crossing_in(told, upto);
        if crossing == 0 {
            // Events that stay within their slice need no message.
            self.slices[to as usize].received[from as usize] = upto;
            return;
        }
        match self.reach_leader(leader, to, Kind::ToSlice, crossing) {
            LeaderContact::At(leader, span) => {
                self.plan_in(span, Task::ToSlice { from, to, leader, upto })
            }
            LeaderContact::Unreachable => self.plan_in(RETRY, Task::RetrySlice { from, to }),
            LeaderContact::Empty => {}
        }
    }

    pub(super) fn across(&mut self, from: u32, to: u32, leader: u32, upto: u32) {
        let state = &self.slices[to as usize];
        if state.current_leader != leader {
            self.plan_in(RETRY, Task::RetrySlice { from, to });
        } else if state.received[from as usize] < upto {
            let told = state.received[from as usize];
            self.note(Kind::ToSlice, self.slices[from as usize].current_leader, leader, |model| {
                let own = &model.slices[from as usize].own[told as usize..upto as usize];
                let crosses = |&&event: &&u32| model.history.event(event).crosses;
                own.iter().filter(crosses).copied().collect()
            });
            self.receive(to, from, upto);
        }
    }

    /// Sends a message to the leader of a slice according to the sender's table.
    ///
    /// A live node that is not the leader forwards it. If the receiver has failed, the sender
    /// removes it from its table.
    pub(super) fn reach_leader(
        &mut self,
        sender: u32,
        slice: u32,
        kind: Kind,
        events: u32,
    ) -> LeaderContact {
        let believed = self.believed_leader(sender, slice);
        if believed == NONE {
            return LeaderContact::Empty;
        }
        let current_leader = self.slices[slice as usize].current_leader;
        if sender == current_leader {
            return LeaderContact::At(current_leader, Time(0));
        }
        let first = self.send(kind, sender, believed, events);
        if !self.is_up(believed) {
            self.remove_failed(sender, believed);
            return LeaderContact::Unreachable;
        }
        if current_leader == NONE {
            return LeaderContact::Unreachable;
        }
        let second = self.send(kind, believed, current_leader, events);
        LeaderContact::At(current_leader, first + second)
    }

    /// Sends the batched events to the unit leaders.
    pub(super) fn flush(&mut self, slice: u32) {
        self.retire(slice);
        let state = &mut self.slices[slice as usize];
        state.is_flush_scheduled = false;
        if state.current_leader == NONE {
            return;
        }
        state.flushed = state.end();
        for unit in self.layout.units_of(slice) {
            self.notify_unit(unit);
        }
    }

    /// Adds the finished waves to the statistics. Otherwise the next flush does so.
    pub fn settle(&mut self) {
        (0..self.layout.slices()).for_each(|slice| self.retire(slice));
    }

    /// Moves the entries that all members have received to the shared history.
    pub(super) fn retire(&mut self, slice: u32) {
        let mut heard = self.slices[slice as usize].flushed;
        for unit in self.layout.units_of(slice) {
            heard = heard.min(self.retire_waves(unit));
        }
        let state = &mut self.slices[slice as usize];
        while state.first < heard {
            let Some(entry) = state.log.pop_front() else { break };
            state.shared[entry.origin as usize] = entry.to;
            state.first += 1;
        }
    }

    /// Handles the failure of a slice leader. Without recovery, the events that only it held are
    /// lost.
    pub(super) fn lose_leader(&mut self, slice: u32) {
        self.spread.leaders_lost += 1;
        self.update_leaders(slice, |model| model.slices[slice as usize].current_leader = NONE);
        if !self.settings.catch_up {
            self.forget_pending(slice);
        }
        self.plan_take_over(slice);
    }

    fn forget_pending(&mut self, slice: u32) {
        let state = &mut self.slices[slice as usize];
        let pending: Vec<Entry> = state.entries(state.flushed, state.end()).copied().collect();
        state.sum = state.before(state.flushed);
        state.log.truncate((state.flushed - state.first) as usize);
        state.lost.extend(pending.iter().map(|entry| (entry.origin, entry.from, entry.to)));
        self.spread.lost +=
            pending.iter().map(|entry| u64::from(entry.to - entry.from)).sum::<u64>();
        let told = self.slices[slice as usize].own.len() as u32;
        for other in (0..self.layout.slices()).filter(|&other| other != slice) {
            let to = &mut self.slices[other as usize];
            let from = std::mem::replace(&mut to.received[slice as usize], told);
            if from < told {
                to.lost.push((slice, from, told));
                self.spread.lost += u64::from(told - from);
            }
        }
    }

    /// Schedules the takeover by the failed leader's neighbour.
    pub(super) fn plan_take_over(&mut self, slice: u32) {
        let next = self.live_leader(slice);
        if next != NONE {
            self.agenda.plan(self.detection_time(next, self.now), Task::TakeOver(slice));
        }
    }

    pub(super) fn take_over(&mut self, slice: u32) {
        let leader = self.live_leader(slice);
        if self.slices[slice as usize].current_leader != NONE || leader == NONE {
            return;
        }
        self.update_leaders(slice, |model| model.slices[slice as usize].current_leader = leader);
        if self.settings.catch_up {
            self.count_recovery(slice, leader);
        }
        self.flush_later(slice);
    }

    /// Counts the messages in which a new leader recovers unsent events from the next slice's
    /// leader.
    fn count_recovery(&mut self, slice: u32, leader: u32) {
        let slices = self.layout.slices();
        let mut others =
            (1..slices).map(|step| self.slices[((slice + step) % slices) as usize].current_leader);
        let Some(other) = others.find(|&other| other != NONE) else { return };
        let pending = self.slices[slice as usize].unflushed();
        self.send(Kind::Table, leader, other, 0);
        self.send(Kind::Table, other, leader, pending);
    }

    /// Sends a unit leader the entries that it has not acknowledged.
    pub(super) fn notify_unit(&mut self, unit: u32) {
        let slice = self.layout.slice_of_unit(unit);
        let state = &self.slices[slice as usize];
        let (sender, upto) = (state.current_leader, state.flushed);
        let Unit { told, is_notifying, .. } = self.units[unit as usize];
        if sender == NONE || is_notifying || told >= upto {
            return;
        }
        let leader = self.believed_unit_leader(sender, unit);
        if leader == NONE {
            // The unit is empty. A node that joins it gets a complete table.
            self.units[unit as usize].told = upto;
            return;
        }
        let events = state.sum(told, upto).events as u32;
        let span = self.send(Kind::ToUnit, sender, leader, events);
        self.units[unit as usize].is_notifying = true;
        self.plan_in(span, Task::UnitNotified { unit, leader, sender, upto });
    }

    pub(super) fn unit_notified(&mut self, unit: u32, leader: u32, sender: u32, upto: u32) {
        let from = self.units[unit as usize].told;
        self.units[unit as usize].is_notifying = false;
        if !self.is_up(leader) {
            if self.is_up(sender) {
                self.remove_failed(sender, leader);
            }
            self.plan_in(RETRY, Task::NotifyUnit(unit));
            return;
        }
        self.units[unit as usize].told = upto;
        self.start_wave(unit, leader, sender, from, upto);
    }

    /// Returns the events in `from..to` of the log of `origin` that are sent to `slice`.
    fn events_of(&self, slice: u32, origin: u32, from: u32, to: u32) -> impl Iterator<Item = u32> {
        let own = &self.slices[origin as usize].own[from as usize..to as usize];
        let heard = move |event: &u32| origin == slice || self.history.event(*event).crosses;
        own.iter().copied().filter(heard)
    }

    /// Returns the events in the entries `from..to` of `slice`.
    pub(super) fn event_numbers(&self, slice: u32, from: u32, to: u32) -> Vec<u32> {
        let entries = self.slices[slice as usize].entries(from, to);
        entries
            .flat_map(|entry| self.events_of(slice, entry.origin, entry.from, entry.to))
            .collect()
    }

    /// Updates a slice's representatives after `event`. In the two-hop scheme, only events that
    /// change them are sent to other slices.
    pub(super) fn update_representatives(&mut self, slice: u32, event: u32) {
        let Some(points) = self.settings.representatives else { return };
        let mut named = std::mem::take(&mut self.slices[slice as usize].representatives);
        named.resize(points as usize + 1, Vec::new());
        let mut changed = false;
        for (point, names) in named.iter_mut().enumerate() {
            let name = self.at_point(slice, point as u32);
            if names.last().is_none_or(|&(_, last)| last != name) {
                names.push((event, name));
                changed = true;
            }
        }
        self.slices[slice as usize].representatives = named;
        if event != NONE {
            self.history.event_mut(event).crosses = changed;
        }
    }

    /// Returns the representative at a point: the leader for point 0, otherwise the point's
    /// successor.
    fn at_point(&self, slice: u32, point: u32) -> u32 {
        if point == 0 {
            return self.live_leader(slice);
        }
        let arc = self.layout.slice(slice);
        let points = self.settings.representatives.unwrap_or(1).max(1);
        let at = arc.start
            + (u64::from(arc.end - arc.start) * u64::from(point - 1) / u64::from(points)) as u32;
        let live = |&node: &u32| self.nodes[node as usize].live;
        (at..arc.end).find(live).or_else(|| (arc.start..at).find(live)).unwrap_or(NONE)
    }
}

/// The result of an attempt to reach a slice leader.
pub(super) enum LeaderContact {
    /// The message reaches this leader after this delay.
    At(u32, Time),
    Unreachable,
    /// The sender's table has no member in that slice.
    Empty,
}

impl Settings {
    /// True in the two-hop scheme.
    pub(super) fn two_hop(&self) -> bool {
        self.representatives.is_some()
    }
}
