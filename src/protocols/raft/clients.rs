//! Client interaction, from chapter 6 of the dissertation.
//!
//! Reads need not go through the log, but a deposed leader may not know that it was replaced. The
//! leader therefore first confirms its leadership with a majority (ReadIndex), or relies on a
//! lease, during which a majority will not elect another leader.

use super::messages::{EntryPayload, Message, Reason, ServerOutput, Timer};
use super::process::Server;
use crate::shared::access::Workload;
use crate::shared::service::{Client, ClientHost, ClientIgnoreReason, Request};
use bivalent_engine::check::{RegisterEvent, RegisterProtocol, StoreKey};
use bivalent_engine::sim::{Context, Effects, ProcessId, ProcessSet, Time};
use std::collections::BTreeMap;

/// The way in which a leader serves reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ReadMode {
    /// Reads are appended to the log, like writes.
    Log,
    /// The leader confirms its leadership with a majority for each read.
    ReadIndex,
    /// The leader confirms its leadership once per lease period.
    Lease,
}

/// A read that the leader has not answered yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct PendingRead {
    client: ProcessId,
    number: u32,
    /// The round of leadership confirmations that this read waits for. `None` until the leader
    /// knows its commit index.
    round: Option<u32>,
}

/// A leader's state for ReadIndex and lease reads.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct ReadState {
    pending: Vec<PendingRead>,
    /// The number of the latest round in which the leader asked the others to confirm its
    /// leadership.
    round: u32,
    /// The latest round that each server has confirmed.
    confirmed: BTreeMap<ProcessId, u32>,
    /// The round whose confirmation grants the lease. `None` after the lease expires.
    lease: Option<u32>,
}

impl ReadState {
    /// Returns the servers that have confirmed this leader in the oldest round that a waiting read
    /// or the lease depends on.
    pub fn confirming_servers(&self) -> ProcessSet {
        let rounds = self.pending.iter().filter_map(|it| it.round).chain(self.lease);
        rounds.min().map_or_default(|round| self.confirmed_by(round))
    }

    /// Returns the servers that have confirmed `round` or a later one.
    fn confirmed_by(&self, round: u32) -> ProcessSet {
        self.confirmed.iter().filter(|(_, it)| **it >= round).map(|(p, _)| *p).collect()
    }
}

impl ClientHost for Server {
    const NEXT_OPERATION_TIMER: Timer = Timer::NextOperation;
    const RETRY_TIMER: Timer = Timer::ClientRetry;

    fn client(&mut self) -> &mut Client {
        &mut self.client
    }

    fn leader(&self) -> Option<ProcessId> {
        self.leader
    }

    fn workload(&self) -> Workload {
        self.config.workload
    }

    fn client_timeout(&self) -> Option<Time> {
        self.config.read_mode.map(|_| Time::millis(2 * u64::from(self.config.election_timeout.1)))
    }

    fn request_message(request: Request) -> Message {
        Message::ClientRequest(request)
    }

    fn ignore_reason(why: ClientIgnoreReason) -> Reason {
        Reason::Client(why)
    }
}

/// Handling of client requests.
impl Server {
    /// Applies a client request to the state machine. The leader also replies.
    pub fn apply_client_request(&mut self, request: Request, fx: &mut Effects<Self>) {
        let value = self.store.execute(request, !self.config.bug.filters_duplicate_requests());
        if self.is_leader() {
            fx.send(request.client, Message::ClientReply { number: request.number, value });
        }
    }

    pub fn on_client_request(&mut self, cx: Context, request: Request, fx: &mut Effects<Self>) {
        let Request { client, number, writes } = request;
        if !self.is_leader() || self.leader_state.transfer_target.is_some() {
            let leader = self.leader.filter(|_| !self.is_leader());
            return fx.send(client, Message::NotLeader { number, leader });
        }
        match self.config.read_mode {
            _ if writes.is_none() && !self.config.bug.confirms_leadership_for_reads() => {
                fx.send(client, Message::ClientReply { number, value: self.store.value });
            }
            Some(ReadMode::ReadIndex | ReadMode::Lease) if writes.is_none() => {
                self.leader_state.reads.pending.push(PendingRead { client, number, round: None });
                self.start_read_round(cx, fx);
            }
            _ => self.append_and_replicate(cx, EntryPayload::Request(request), fx),
        }
    }

    /// Assigns waiting reads to a round of leadership confirmations, once the leader has committed
    /// an entry of its own term.
    pub fn start_read_round(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let is_new = self.leader_state.reads.pending.iter().any(|it| it.round.is_none());
        if !is_new || (self.config.bug.commits_before_reads() && !self.has_committed_in_term()) {
            return;
        }
        let may_lease = !self.leader_state.sent_any_timeout_now
            || !self.config.bug.gives_up_lease_on_transfer();
        let reads = &mut self.leader_state.reads;
        // A lease also serves reads that arrive after its round.
        if reads.lease.is_none() {
            reads.round += 1;
        }
        let round = reads.round;
        reads.pending.iter_mut().for_each(|it| it.round = it.round.or(Some(round)));
        if self.config.read_mode == Some(ReadMode::Lease) && reads.lease.is_none() && may_lease {
            reads.lease = Some(round);
            // Shorter than the minimum election timeout, to allow for clock drift.
            let span = Time::millis(u64::from(self.config.election_timeout.0) * 4 / 5);
            fx.set_timer(Timer::Lease, span, span);
        }
        self.answer_reads(cx, fx);
        self.request_confirmations(cx, fx);
    }

    /// Ends the lease. Pending reads need a new round, including those that the lease was to serve.
    pub fn end_lease(&mut self, cx: Context, fx: &mut Effects<Self>) {
        if self.leader_state.reads.lease.take().is_some() {
            self.leader_state.reads.pending.iter_mut().for_each(|it| it.round = None);
            self.start_read_round(cx, fx);
        }
    }

    /// True if a majority has confirmed the lease's round, and will therefore not elect another
    /// leader yet.
    pub fn holds_lease(&self, me: ProcessId, n: u32) -> bool {
        let reads = &self.leader_state.reads;
        let mine = ProcessSet::from_iter([me]);
        let has = |round| self.members(n).is_quorum(reads.confirmed_by(round).union(mine));
        self.is_leader() && reads.lease.is_some_and(has)
    }

    /// If a read is waiting, sends `ConfirmLeader` to the servers that have not confirmed this
    /// leader in the current round.
    pub fn request_confirmations(&self, cx: Context, fx: &mut Effects<Self>) {
        let reads = &self.leader_state.reads;
        if reads.pending.iter().any(|it| it.round.is_some()) {
            let silent = self.other_voters(cx).without(reads.confirmed_by(reads.round));
            let term = self.disk.current_term;
            let round = reads.round;
            fx.send_all(silent.iter(), &Message::ConfirmLeader { term, round });
        }
    }

    pub fn on_confirm_leader(
        &mut self,
        from: ProcessId,
        term: u32,
        round: u32,
        fx: &mut Effects<Self>,
    ) {
        if term == self.disk.current_term {
            self.follow_leader(from, fx);
        }
        let reply =
            Message::ConfirmLeaderReply { term: self.disk.current_term, request_term: term, round };
        fx.send(from, reply);
    }

    pub fn on_confirm_leader_reply(
        &mut self,
        cx: Context,
        from: ProcessId,
        request_term: u32,
        round: u32,
        fx: &mut Effects<Self>,
    ) {
        if !self.is_leader() {
            return fx.ignored(Reason::NotLeader(self.leader));
        }

        // Rounds start over in each term. The reply's own term does not identify the round, because
        // a delayed request of an earlier term is answered with the current one.
        if request_term != self.disk.current_term {
            return fx.ignored(Reason::StaleTerm(request_term));
        }

        let last = self.leader_state.reads.confirmed.entry(from).or_default();
        *last = round.max(*last);
        self.answer_reads(cx, fx);
    }

    /// Answers the reads for which a majority has confirmed this server's leadership.
    fn answer_reads(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let members = self.members(cx.processes);
        let value = self.store.value;
        let reads = &mut self.leader_state.reads;
        let mine = ProcessSet::from_iter([cx.me]);
        let waiting = std::mem::take(&mut reads.pending);
        let is_due = |it: &PendingRead| {
            it.round.is_some_and(|round| members.is_quorum(reads.confirmed_by(round).union(mine)))
        };
        let (due, left): (Vec<_>, Vec<_>) = waiting.into_iter().partition(is_due);
        reads.pending = left;
        for PendingRead { client, number, .. } in due {
            fx.send(client, Message::ClientReply { number, value });
        }
    }
}

impl RegisterProtocol for Server {
    fn register_event(output: &ServerOutput) -> Option<(StoreKey, RegisterEvent)> {
        output.to_register_event()
    }
}
