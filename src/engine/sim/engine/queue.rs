//! The event queue.

use super::{ASYNCHRONOUS_TICK, Engine};
use crate::sim::{Dice, Envelope, Keep, MessageId, Part, Process, ProcessId, Status, Time};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// A scheduled event. It is stale if its ticket no longer matches the message or timer.
pub(super) type Due = Reverse<(Time, u64, Pending)>;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Pending {
    Message(u32),
    Timer(u32),
}

/// The ticket of a message or timer that is not in the queue.
pub(super) const WAITING: u64 = u64::MAX;

/// The minimum number of entries at which stale ones are removed.
pub(super) const TIDY: usize = 256;

impl<P: Process> Engine<P> {
    /// The first pending random choice of a process that is not paused.
    pub(super) fn next_choice(&self) -> Option<usize> {
        self.around.to_choose.iter().position(|&p| self.configuration.slot(p).status == Status::Up)
    }

    /// Pops the earliest event of a timed schedule.
    pub(super) fn earliest(&mut self) -> Option<(Pending, u64)> {
        while let Some(Reverse((due, ticket, pending))) = self.around.queue.pop() {
            let Some(process) = self.whose(pending, ticket) else { continue };
            if self.must_wait(process, pending) || self.is_behind(pending) {
                self.set_aside(pending, ticket);
                continue;
            }
            self.around.now = self.around.now.max(due);
            return Some((pending, ticket));
        }
        None
    }

    /// The process of a queue entry; `None` if the entry is stale.
    fn whose(&self, pending: Pending, ticket: u64) -> Option<ProcessId> {
        let (process, is_valid) = match pending {
            Pending::Message(key) => {
                let envelope = self.configuration.buffer.get(key)?;
                (envelope.to, self.around.flights[key as usize].ticket == ticket)
            }
            Pending::Timer(p) => {
                let timers = &self.configuration.slot(ProcessId(p)).timers;
                (ProcessId(p), timers.iter().any(|t| t.ticket == ticket))
            }
        };
        is_valid.then_some(process)
    }

    /// Removes stale entries, so that snapshots stay small: an asynchronous schedule never pops any, and cancelled
    /// timers stay in the queue.
    fn tidy(&mut self) {
        let mut queue = std::mem::take(&mut self.around.queue);
        queue.retain(|Reverse((_, ticket, pending))| self.whose(*pending, *ticket).is_some());
        self.around.queue = queue;
        if !self.around.copies.is_empty() {
            let under_way = self.configuration.buffer.iter();
            let names: BTreeSet<_> = under_way.map(|(_, e)| (e.id.from, e.id.nth)).collect();
            self.around.copies.retain(|name, _| names.contains(name));
        }
        self.around.tidy_at = 2 * (self.around.queue.len() + self.around.copies.len()) + TIDY;
    }

    /// True if an event at `p` has to wait until the process is running.
    pub(super) fn must_wait(&self, p: ProcessId, pending: Pending) -> bool {
        match (self.configuration.slot(p).status, pending) {
            (Status::Up, _) => false,
            (Status::Paused, _) | (_, Pending::Timer(_)) => true,
            (Status::Crashed, Pending::Message(_)) => self.around.crashes.inbound == Keep::Kept,
            (Status::Stopped, Pending::Message(_)) => false,
        }
    }

    /// On a FIFO link, the message that has to arrive before this one.
    pub(super) fn ahead_of(&self, envelope: &Envelope<P::Message>) -> Option<MessageId> {
        if !self.around.network.fifo {
            return None;
        }
        let (id, to) = (envelope.id, envelope.to);
        let under_way = self.configuration.buffer.iter().map(|(_, other)| other);
        let same_link = under_way.filter(|other| other.id.from == id.from && other.to == to);
        same_link.map(|other| other.id).min().filter(|first| *first != id)
    }

    fn is_behind(&self, pending: Pending) -> bool {
        let Pending::Message(key) = pending else { return false };
        let envelope = self.configuration.buffer.get(key);
        envelope.is_some_and(|envelope| self.ahead_of(envelope).is_some())
    }

    /// After a message has left a FIFO link, schedules the one behind it if that was waiting.
    pub(super) fn move_up(&mut self, from: ProcessId, to: ProcessId) {
        if !self.around.network.fifo {
            return;
        }
        let under_way = self.configuration.buffer.iter();
        let same_link = under_way.filter(|(_, other)| other.id.from == from && other.to == to);
        let Some((key, _)) = same_link.min_by_key(|(_, other)| other.id) else { return };
        let flight = self.around.flights[key as usize];
        if flight.ticket == WAITING && !flight.held {
            let due = flight.due.max(self.around.now);
            let ticket = self.enqueue(due, Pending::Message(key));
            let flight = &mut self.around.flights[key as usize];
            (flight.due, flight.ticket) = (due, ticket);
        }
    }

    /// The first message of each FIFO link.
    fn first_of_links(&self) -> BTreeMap<(ProcessId, ProcessId), MessageId> {
        let mut first = BTreeMap::new();
        if self.around.network.fifo {
            for (_, Envelope { id, to, .. }) in self.configuration.buffer.iter() {
                let known = first.entry((id.from, *to)).or_insert(*id);
                *known = (*known).min(*id);
            }
        }
        first
    }

    /// Takes an event out of the queue until its process is running or it is first on its FIFO
    /// link.
    fn set_aside(&mut self, pending: Pending, ticket: u64) {
        match pending {
            Pending::Message(key) => self.around.flights[key as usize].ticket = WAITING,
            Pending::Timer(p) => {
                let timers = &mut self.configuration.slot_mut(ProcessId(p)).timers;
                timers.iter_mut().filter(|t| t.ticket == ticket).for_each(|t| t.ticket = WAITING);
            }
        }
    }

    /// All enabled events of an asynchronous schedule.
    pub(super) fn live(&self) -> impl Iterator<Item = (Pending, u64)> {
        let first = self.first_of_links();
        let messages = self.configuration.buffer.iter().filter_map(move |(key, envelope)| {
            let flight = self.around.flights[key as usize];
            let pending = Pending::Message(key);
            let is_first =
                first.get(&(envelope.id.from, envelope.to)).is_none_or(|id| *id == envelope.id);
            let may = is_first && !flight.held && !self.must_wait(envelope.to, pending);
            may.then_some((pending, flight.ticket))
        });
        let timers =
            self.configuration.ids().filter(|p| self.configuration.slot(*p).status == Status::Up);
        messages.chain(timers.flat_map(|p| {
            let timers = &self.configuration.slot(p).timers;
            timers.iter().map(move |t| (Pending::Timer(p.0), t.ticket))
        }))
    }

    /// Picks an enabled event at random and advances the time.
    pub(super) fn any(&mut self) -> Option<(Pending, u64)> {
        let count = self.live().count() as u32;
        let mut dice =
            Dice::keyed(self.around.seed, Part::Schedule, 0, u64::from(self.around.step));
        let picked = self.live().nth(dice.below(count) as usize)?;
        self.around.now += ASYNCHRONOUS_TICK;
        Some(picked)
    }

    fn ticket(&mut self) -> u64 {
        self.around.next_ticket += 1;
        self.around.next_ticket
    }

    pub(super) fn enqueue(&mut self, due: Time, pending: Pending) -> u64 {
        if self.around.queue.len() + self.around.copies.len() >= self.around.tidy_at {
            self.tidy();
        }
        let ticket = self.ticket();
        self.around.queue.push(Reverse((due, ticket, pending)));
        ticket
    }

    /// Schedules the events that waited for `p`.
    pub(super) fn wake(&mut self, p: ProcessId) {
        self.requeue(|q| q == p);
    }

    /// Schedules all pending events of the selected processes anew.
    pub(super) fn requeue(&mut self, of: impl Fn(ProcessId) -> bool) {
        let now = self.around.now;
        let keys: Vec<u32> = self
            .configuration
            .buffer
            .iter()
            .filter(|(key, e)| of(e.to) && !self.around.flights[*key as usize].held)
            .map(|(key, _)| key)
            .collect();
        for key in keys {
            let due = self.around.flights[key as usize].due.max(now);
            self.around.flights[key as usize].ticket = self.enqueue(due, Pending::Message(key));
            self.around.flights[key as usize].due = due;
        }
        for p in self.configuration.ids().filter(|p| of(*p)) {
            for i in 0..self.configuration.slot(p).timers.len() {
                let due = self.configuration.slot(p).timers[i].due.max(now);
                let ticket = self.enqueue(due, Pending::Timer(p.0));
                let pending = &mut self.configuration.slot_mut(p).timers[i];
                (pending.due, pending.ticket) = (due, ticket);
            }
        }
    }
}
