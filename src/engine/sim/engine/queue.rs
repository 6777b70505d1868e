//! The event queue.

use super::{ASYNCHRONOUS_TICK, Engine};
use crate::sim::{
    CrashRetention, Envelope, KeyedRng, MessageId, Process, ProcessId, ProcessStatus, RngStream,
    Time, TimerId,
};
use bivalent_wire::compact::CompactCollect;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// A scheduled event: (due time, ticket, event). The ticket is a serial number; the entry is stale
/// once its message or timer has another one.
pub(super) type QueueEntry = Reverse<(Time, u64, PendingEvent)>;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum PendingEvent {
    Message(u32),
    Timer(u32),
}

/// The ticket (queue serial number) of a message or timer that is not in the event queue.
pub(super) const NOT_QUEUED: u64 = u64::MAX;

/// The minimum size of the event queue at which stale entries are removed.
pub(super) const MIN_COMPACT_SIZE: usize = 256;

impl<P: Process> Engine<P> {
    /// The first pending random choice of a process that is not paused.
    pub(super) fn next_choice(&self) -> Option<usize> {
        let is_up = |p: &ProcessId| self.configuration.state_of(*p).status == ProcessStatus::Up;
        self.env.pending_choosers.iter().position(is_up)
    }

    /// Pops the earliest event of a timed schedule.
    pub(super) fn pop_earliest(&mut self) -> Option<(PendingEvent, u64)> {
        while let Some(Reverse((due, ticket, pending))) = self.env.queue.pop() {
            let Some(process) = self.process_of(pending, ticket) else { continue };
            if self.must_wait(process, pending) || self.is_behind(pending) {
                self.set_aside(pending, ticket);
                continue;
            }
            self.env.now = self.env.now.max(due);
            return Some((pending, ticket));
        }
        None
    }

    /// Advances time to the deadline of a timer that is fired by hand, if no other timer is due
    /// before it. Synchronous rounds then stay aligned.
    pub(super) fn advance_to_earliest_timer(&mut self, id: TimerId) {
        let configuration = &self.configuration;
        let states = configuration.process_ids().map(|p| configuration.state_of(p));
        let live = states.filter(|state| !state.status.is_down());
        let earliest = live.flat_map(|state| &state.timers).map(|timer| timer.due).min();
        let own = configuration.state_of(id.process).timers.iter().find(|it| it.nth == id.nth);
        if let Some(due) = own.map(|timer| timer.due).filter(|due| Some(*due) == earliest) {
            self.env.now = self.env.now.max(due);
        }
    }

    /// Returns the part of `duration` that can pass without making any event late. Only a Byzantine
    /// process is free to be late with its messages.
    pub fn possible_wait(&self, duration: Time) -> Time {
        let all = &self.configuration;
        let mut until = self.env.now + duration;
        for state in all.process_ids().map(|p| all.state_of(p)) {
            if state.status == ProcessStatus::Up {
                until = state.timers.iter().map(|timer| timer.due).fold(until, Time::min);
            }
        }

        for (key, Envelope { id, to, .. }) in all.buffer.iter() {
            let flight = self.env.deliveries[key as usize];
            let may_be_late = flight.held
                || self.must_wait(*to, PendingEvent::Message(key))
                || all.state_of(id.from).behaviour().is_some();
            if !may_be_late {
                until = until.min(flight.due);
            }
        }
        until.since(self.env.now)
    }

    /// Advances time to the deadline of a pending timer, without taking a step.
    pub fn advance_to_deadline(&mut self, id: TimerId) {
        let Some(state) = self.configuration.get(id.process) else { return };
        if let Some(timer) = state.timers.iter().find(|timer| timer.nth == id.nth) {
            self.env.now = self.env.now.max(timer.due);
        }
    }

    /// Stops the timers until the next message arrives, so that messages take no time as
    /// [`Timing::OnTime`](crate::sim::Timing::OnTime) assumes. Timers that are due fire first, and
    /// none waits for a message that the user has delayed.
    pub(super) fn postpone_timers(&mut self) {
        let now = self.env.now;
        let mut arrival: Option<Time> = None;
        for (key, Envelope { id, to, .. }) in self.configuration.buffer.iter() {
            let flight = self.env.deliveries[key as usize];
            let network = &self.env.network;
            let latency = network
                .max_latency_with(network.quality(id.from, *to), self.distance(id.from, *to));
            let is_punctual = flight.due <= now + latency;
            if flight.ticket != NOT_QUEUED && is_punctual {
                arrival = Some(arrival.map_or(flight.due, |first| first.min(flight.due)));
            }
        }
        let Some(pause) = arrival.map(|due| due.since(now)).filter(|pause| pause.0 > 0) else {
            return;
        };
        let is_due = |p| {
            let mut timers = self.configuration.state_of(p).timers.iter();
            timers.any(|timer| timer.ticket != NOT_QUEUED && timer.due <= now)
        };
        if self.configuration.process_ids().any(is_due) {
            return;
        }
        for p in self.configuration.process_ids() {
            self.reschedule_timers(p, |due| due + pause);
        }
    }

    /// The process of a queue entry; `None` if the entry is stale.
    pub(super) fn process_of(&self, pending: PendingEvent, ticket: u64) -> Option<ProcessId> {
        let (process, is_valid) = match pending {
            PendingEvent::Message(key) => {
                let envelope = self.configuration.buffer.get(key)?;
                (envelope.to, self.env.deliveries[key as usize].ticket == ticket)
            }
            PendingEvent::Timer(p) => {
                let timers = &self.configuration.state_of(ProcessId(p)).timers;
                (ProcessId(p), timers.iter().any(|t| t.ticket == ticket))
            }
        };
        is_valid.then_some(process)
    }

    /// Removes stale entries, so that snapshots stay small: an asynchronous schedule never pops any, and cancelled
    /// timers stay in the queue.
    fn compact_queue(&mut self) {
        let mut queue = std::mem::take(&mut self.env.queue);
        queue.retain(|Reverse((_, ticket, pending))| self.process_of(*pending, *ticket).is_some());
        self.env.queue = queue;
        if !self.env.copies.is_empty() {
            let in_transit = self.configuration.buffer.iter();
            let names: BTreeSet<_> =
                in_transit.map(|(_, e)| (e.id.from, e.id.nth)).compact_collect();
            self.env.copies.retain(|name, _| names.contains(name));
        }
        self.env.compact_at = 2 * (self.env.queue.len() + self.env.copies.len()) + MIN_COMPACT_SIZE;
    }

    /// True if an event at `p` has to wait until the process is running.
    pub(super) fn must_wait(&self, p: ProcessId, pending: PendingEvent) -> bool {
        match (self.configuration.state_of(p).status, pending) {
            (ProcessStatus::Up, _) => false,
            (ProcessStatus::Paused, _) | (_, PendingEvent::Timer(_)) => true,
            (ProcessStatus::Crashed, PendingEvent::Message(_)) => {
                self.env.crashes.inbound == CrashRetention::Kept
            }
            (ProcessStatus::Stopped, PendingEvent::Message(_)) => false,
        }
    }

    /// On a FIFO link, the message that has to arrive before this one.
    pub(super) fn fifo_predecessor(&self, envelope: &Envelope<P::Message>) -> Option<MessageId> {
        if !self.env.network.fifo {
            return None;
        }
        let (id, to) = (envelope.id, envelope.to);
        let in_transit = self.configuration.buffer.iter().map(|(_, other)| other);
        let same_link = in_transit.filter(|other| other.id.from == id.from && other.to == to);
        same_link.map(|other| other.id).min().filter(|first| *first != id)
    }

    fn is_behind(&self, pending: PendingEvent) -> bool {
        let PendingEvent::Message(key) = pending else { return false };
        let envelope = self.configuration.buffer.get(key);
        envelope.is_some_and(|envelope| self.fifo_predecessor(envelope).is_some())
    }

    /// After a message has left a FIFO link, schedules the one behind it if that was waiting.
    pub(super) fn advance_fifo(&mut self, from: ProcessId, to: ProcessId) {
        if !self.env.network.fifo {
            return;
        }
        let in_transit = self.configuration.buffer.iter();
        let same_link = in_transit.filter(|(_, other)| other.id.from == from && other.to == to);
        let Some((key, _)) = same_link.min_by_key(|(_, other)| other.id) else { return };
        let flight = self.env.deliveries[key as usize];
        if flight.ticket == NOT_QUEUED && !flight.held {
            self.requeue_message(key);
        }
    }

    /// The first message of each FIFO link.
    fn first_of_links(&self) -> BTreeMap<(ProcessId, ProcessId), MessageId> {
        let mut first = BTreeMap::new();
        if self.env.network.fifo {
            for (_, Envelope { id, to, .. }) in self.configuration.buffer.iter() {
                let known = first.entry((id.from, *to)).or_insert(*id);
                *known = (*known).min(*id);
            }
        }
        first
    }

    /// Takes an event out of the queue until its process is running or it is first on its FIFO
    /// link.
    fn set_aside(&mut self, pending: PendingEvent, ticket: u64) {
        match pending {
            PendingEvent::Message(key) => self.env.deliveries[key as usize].ticket = NOT_QUEUED,
            PendingEvent::Timer(p) => {
                let timers = &mut self.configuration.state_mut(ProcessId(p)).timers;
                for timer in timers.iter_mut().filter(|it| it.ticket == ticket) {
                    timer.ticket = NOT_QUEUED;
                }
            }
        }
    }

    /// All enabled events of an asynchronous schedule.
    pub(super) fn enabled_events(&self) -> impl Iterator<Item = (PendingEvent, u64)> {
        let first = self.first_of_links();
        let messages = self.configuration.buffer.iter().filter_map(move |(key, envelope)| {
            let flight = self.env.deliveries[key as usize];
            let pending = PendingEvent::Message(key);
            let is_first =
                first.get(&(envelope.id.from, envelope.to)).is_none_or(|id| *id == envelope.id);
            let may = is_first && !flight.held && !self.must_wait(envelope.to, pending);
            may.then_some((pending, flight.ticket))
        });
        let is_up = |p: &ProcessId| self.configuration.state_of(*p).status == ProcessStatus::Up;
        let running = self.configuration.process_ids().filter(is_up);
        messages.chain(running.flat_map(|p| {
            let timers = &self.configuration.state_of(p).timers;
            timers.iter().map(move |t| (PendingEvent::Timer(p.0), t.ticket))
        }))
    }

    /// Picks an enabled event at random and advances the time.
    pub(super) fn pick_random_event(&mut self) -> Option<(PendingEvent, u64)> {
        let count = self.enabled_events().count() as u32;
        let mut rng =
            KeyedRng::keyed(self.env.seed, RngStream::Schedule, 0, u64::from(self.env.step));
        let picked = self.enabled_events().nth(rng.below(count) as usize)?;
        self.env.now += ASYNCHRONOUS_TICK;
        Some(picked)
    }

    pub(super) fn enqueue(&mut self, due: Time, pending: PendingEvent) -> u64 {
        if self.env.queue.len() + self.env.copies.len() >= self.env.compact_at {
            self.compact_queue();
        }
        self.env.next_ticket += 1;
        let ticket = self.env.next_ticket;
        self.env.queue.push(Reverse((due, ticket, pending)));
        ticket
    }

    /// Schedules the events that waited for `p`.
    pub(super) fn requeue_events_of(&mut self, p: ProcessId) {
        self.requeue(|q| q == p);
    }

    /// Reschedules all pending events of the processes for which `of` returns true.
    pub(super) fn requeue(&mut self, of: impl Fn(ProcessId) -> bool) {
        let now = self.env.now;
        let inbound = self.configuration.buffer.iter().filter(|(_, e)| of(e.to));
        for key in inbound.map(|(key, _)| key).collect::<Vec<_>>() {
            if !self.env.deliveries[key as usize].held {
                self.requeue_message(key);
            }
        }
        for p in self.configuration.process_ids().filter(|p| of(*p)) {
            self.reschedule_timers(p, |due| due.max(now));
        }
    }

    /// Queues a message again, for its due time or for now if that has passed.
    fn requeue_message(&mut self, key: u32) {
        let due = self.env.deliveries[key as usize].due.max(self.env.now);
        let ticket = self.enqueue(due, PendingEvent::Message(key));
        let flight = &mut self.env.deliveries[key as usize];
        (flight.due, flight.ticket) = (due, ticket);
    }

    /// Queues all timers of `p` again, each for the time that `new_due` gives for its old one.
    fn reschedule_timers(&mut self, p: ProcessId, new_due: impl Fn(Time) -> Time) {
        for i in 0..self.configuration.state_of(p).timers.len() {
            let due = new_due(self.configuration.state_of(p).timers[i].due);
            let ticket = self.enqueue(due, PendingEvent::Timer(p.0));
            let pending = &mut self.configuration.state_mut(p).timers[i];
            (pending.due, pending.ticket) = (due, ticket);
        }
    }
}
