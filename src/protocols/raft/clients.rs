//! Client interaction, from chapter 6 of the dissertation.
//!
//! Reads need not go through the log, but a deposed leader may not know that it was replaced. The
//! leader therefore first confirms its leadership with a majority (ReadIndex), or relies on a
//! lease, during which a majority will not elect another leader.

use super::messages::{Content, Message, Notice, Reason, Timer};
use super::process::{Bug, Server};
use crate::access::{Habit, Output};
use crate::service::{Client, Hosts, Refusal, Request};
use bivalent_engine::check::{Event, Key, Registers};
use bivalent_engine::sim::{Context, Effects, ProcessId, ProcessSet, Time};
use std::collections::BTreeMap;

/// The way in which a leader serves reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reads {
    /// Reads are appended to the log, like writes.
    Log,
    /// The leader confirms its leadership with a majority for each read.
    Index,
    /// The leader confirms its leadership once per lease period.
    Lease,
}

/// A read that the leader has not answered yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Waiting {
    client: ProcessId,
    number: u32,
    /// The confirmation round that this read waits for. `None` until the leader knows its commit
    /// index.
    round: Option<u32>,
}

/// A leader's state for ReadIndex and lease reads.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Reading {
    waiting: Vec<Waiting>,
    /// The latest confirmation round started.
    round: u32,
    /// The latest round that each server has confirmed.
    confirmed: BTreeMap<ProcessId, u32>,
    /// The round whose confirmation grants the lease. `None` after the lease expires.
    lease: Option<u32>,
}

impl Reading {
    /// The servers that have confirmed the oldest round that a waiting read or the lease depends on.
    pub fn confirmers(&self) -> ProcessSet {
        let rounds = self.waiting.iter().filter_map(|it| it.round).chain(self.lease);
        rounds.min().map(|round| self.confirmed(round)).unwrap_or_default()
    }

    /// Returns the servers that have confirmed `round` or a later one.
    fn confirmed(&self, round: u32) -> ProcessSet {
        self.confirmed.iter().filter(|(_, it)| **it >= round).map(|(p, _)| *p).collect()
    }
}

impl Hosts for Server {
    const NEXT: Timer = Timer::Next;
    const AGAIN: Timer = Timer::Again;

    fn client(&mut self) -> &mut Client {
        &mut self.client
    }

    fn leader(&self) -> Option<ProcessId> {
        self.leader
    }

    fn habit(&self) -> Habit {
        self.rules.habit
    }

    fn patience(&self) -> Option<Time> {
        self.rules.reads.map(|_| Time::millis(2 * u64::from(self.rules.timeout.1)))
    }

    fn ask(request: Request) -> Message {
        Message::Ask(request)
    }

    fn notice(output: Output) -> Notice {
        Notice::Client(output)
    }

    fn refusal(why: Refusal) -> Reason {
        Reason::Client(why)
    }
}

/// Handling of client requests.
impl Server {
    /// Applies a client request to the state machine. The leader also replies.
    pub fn execute(&mut self, request: Request, fx: &mut Effects<Self>) {
        let value = self.store.execute(request, self.has(Bug::RunTwice));
        if self.leads() {
            fx.send(request.client, Message::Done { number: request.number, value });
        }
    }

    pub fn on_ask(&mut self, cx: Context, request: Request, fx: &mut Effects<Self>) {
        let Request { client, number, writes } = request;
        if !self.leads() || self.duty.successor.is_some() {
            let leader = self.leader.filter(|_| !self.leads());
            return fx.send(client, Message::Elsewhere { number, leader });
        }
        match self.rules.reads {
            _ if writes.is_none() && self.has(Bug::ReadLocal) => {
                fx.send(client, Message::Done { number, value: self.store.value });
            }
            Some(Reads::Index | Reads::Lease) if writes.is_none() => {
                self.duty.reading.waiting.push(Waiting { client, number, round: None });
                self.confirm(cx, fx);
            }
            _ => self.take(cx, Content::Request(request), fx),
        }
    }

    /// Assigns a confirmation round to the reads that have none, once the leader has committed an
    /// entry of its own term.
    pub fn confirm(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let is_new = self.duty.reading.waiting.iter().any(|it| it.round.is_none());
        if !is_new || !(self.has_committed_own() || self.has(Bug::ReadIndexEarly)) {
            return;
        }
        let may_lease = !self.duty.has_offered || self.has(Bug::LeaseAfterTransfer);
        let reading = &mut self.duty.reading;
        // A lease also serves reads that arrive after its round.
        if reading.lease.is_none() {
            reading.round += 1;
        }
        let round = reading.round;
        reading.waiting.iter_mut().for_each(|it| it.round = it.round.or(Some(round)));
        if self.rules.reads == Some(Reads::Lease) && reading.lease.is_none() && may_lease {
            reading.lease = Some(round);
            // Shorter than the minimum election timeout, to allow for clock drift.
            let span = Time::millis(u64::from(self.rules.timeout.0) * 4 / 5);
            fx.set_timer(Timer::Lease, span, span);
        }
        self.answer_reads(cx, fx);
        self.ask_again(cx, fx);
    }

    /// Ends the lease. Pending reads need a new round, including those that the lease was to serve.
    pub fn end_lease(&mut self, cx: Context, fx: &mut Effects<Self>) {
        if self.duty.reading.lease.take().is_some() {
            self.duty.reading.waiting.iter_mut().for_each(|it| it.round = None);
            self.confirm(cx, fx);
        }
    }

    /// True if a majority has confirmed the lease's round, and will therefore not elect another
    /// leader yet.
    pub fn holds_lease(&self, me: ProcessId, n: u32) -> bool {
        let reading = &self.duty.reading;
        let mine = ProcessSet::from_iter([me]);
        let has = |round| self.members(n).agree(reading.confirmed(round).or(mine));
        self.leads() && reading.lease.is_some_and(has)
    }

    /// Asks the servers that have not confirmed the current round, if any read is waiting.
    pub fn ask_again(&self, cx: Context, fx: &mut Effects<Self>) {
        let reading = &self.duty.reading;
        if reading.waiting.iter().any(|it| it.round.is_some()) {
            let silent = self.others(cx).without(reading.confirmed(reading.round));
            let (term, round) = (self.disk.term, reading.round);
            fx.send_all(silent.iter(), &Message::Confirm { term, round });
        }
    }

    pub fn on_confirm(&mut self, from: ProcessId, term: u32, round: u32, fx: &mut Effects<Self>) {
        if term == self.disk.term {
            self.hear(from, fx);
        }
        fx.send(from, Message::Confirmed { term: self.disk.term, round });
    }

    pub fn on_confirmed(
        &mut self,
        cx: Context,
        from: ProcessId,
        round: u32,
        fx: &mut Effects<Self>,
    ) {
        if !self.leads() {
            return fx.ignored(Reason::NoLeader(self.leader));
        }
        let last = self.duty.reading.confirmed.entry(from).or_default();
        *last = round.max(*last);
        self.answer_reads(cx, fx);
    }

    /// Answers the reads whose round a majority has confirmed.
    fn answer_reads(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let (members, value) = (self.members(cx.processes), self.store.value);
        let reading = &mut self.duty.reading;
        let mine = ProcessSet::from_iter([cx.me]);
        let waiting = std::mem::take(&mut reading.waiting);
        let is_due = |it: &Waiting| {
            it.round.is_some_and(|round| members.agree(reading.confirmed(round).or(mine)))
        };
        let (due, left): (Vec<_>, Vec<_>) = waiting.into_iter().partition(is_due);
        reading.waiting = left;
        for Waiting { client, number, .. } in due {
            fx.send(client, Message::Done { number, value });
        }
    }
}

impl Registers for Server {
    fn event(output: &Notice) -> Option<(Key, Event)> {
        output.event()
    }
}
