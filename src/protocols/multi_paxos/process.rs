//! A Multi-Paxos server, which acts as proposer, acceptor and learner.

use super::messages::{
    Ballot, Disk, Entry, Input, Message, Reason, ServerOutput, SlotValue, Timer, ballot_above,
};
use crate::shared::access::Workload;
use crate::shared::backoff::backoff_factor;
use crate::shared::service::{Client, ClientHost, ClientIgnoreReason, Request, StateMachine};
use bivalent_engine::check::{RegisterEvent, RegisterProtocol, StoreKey, Value, majority};
use bivalent_engine::sim::{Context, Effects, Process, ProcessId, ProcessSet, StateSize, Time};
use std::collections::BTreeMap;
use std::sync::Arc;

/// A bug that can be deliberately injected into Multi-Paxos. `settings::BUGS` describes each one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    None,
    PromiseAmnesia,
    VoteAmnesia,
    BallotReuse,
    PicksOldestValue,
    AcceptKeepsPromise,
    SkipPrepare,
    MarkUnchecked,
    SkipGaps,
    LeaveGaps,
    ExecutesTwice,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Config {
    pub bug: Bug,
    /// The number of commands that each new leader proposes.
    pub commands: u32,
    /// The election timeout of the server with the highest ID, in milliseconds.
    pub timeout: u32,
    /// True if the election timeout doubles in each round that chooses no entry.
    pub backoff: bool,
    pub heartbeats: bool,
    pub has_clients: bool,
    pub workload: Workload,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Role {
    Follower,
    /// The server is running Paxos phase 1 to become leader, for all log slots after index `after`.
    Preparing {
        ballot: Ballot,
        after: u32,
        promises: ProcessSet,
        /// The entry that the leader must adopt in each slot: the one with the highest ballot, or
        /// one known to be chosen.
        adopted: BTreeMap<u32, Entry>,
    },
    /// The server is the leader and runs Paxos phase 2 for each log slot.
    Leading {
        ballot: Ballot,
        /// For each log slot that is not chosen yet, the servers that have accepted its value.
        votes: BTreeMap<u32, ProcessSet>,
    },
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Server {
    pub config: Config,
    pub disk: Disk,
    pub role: Role,
    /// The highest applied index. All slots up to it are chosen.
    pub applied: u32,
    /// The most recent leader that the server has heard from.
    pub leader: Option<ProcessId>,
    /// The highest ballot reported in a rejection.
    pub highest_seen: Ballot,
    pub store: StateMachine,
    pub client: Client,
}

impl Server {
    pub fn new(config: Config) -> Self {
        Self {
            config,
            disk: Disk::default(),
            role: Role::Follower,
            applied: 0,
            leader: None,
            highest_seen: 0,
            store: StateMachine::default(),
            client: Client::default(),
        }
    }

    pub fn is_leader(&self) -> bool {
        matches!(self.role, Role::Leading { .. })
    }

    /// Returns the server's own ballot, or `None` for a follower.
    pub fn ballot(&self) -> Option<Ballot> {
        match self.role {
            Role::Follower => None,
            Role::Preparing { ballot, .. } | Role::Leading { ballot, .. } => Some(ballot),
        }
    }

    fn has_bug(&self, bug: Bug) -> bool {
        self.config.bug == bug
    }

    /// Returns the state to persist. The injected bugs `PromiseAmnesia` and `VoteAmnesia` omit
    /// parts of it.
    fn state_to_persist(&self) -> Disk {
        let disk = self.disk.clone();
        match self.config.bug {
            Bug::PromiseAmnesia => Disk { promised: 0, ..disk },
            Bug::VoteAmnesia => {
                let mut written = Disk { promised: disk.promised, ..Disk::default() };
                let chosen = disk.log.entries_after(0).filter(|(_, entry)| entry.is_chosen);
                chosen.for_each(|(index, entry)| written.log.set(index, entry));
                written
            }
            _ => disk,
        }
    }

    /// Runs a handler, and persists any changes before the handler's messages are sent.
    fn with_persistence(
        &mut self,
        fx: &mut Effects<Self>,
        handler: impl FnOnce(&mut Self, &mut Effects<Self>),
    ) {
        let before = self.disk.clone();
        handler(self, fx);
        let forgets = self.has_bug(Bug::BallotReuse) && self.role != Role::Follower;
        if self.disk != before && !forgets {
            fx.persist_first(self.state_to_persist());
        }
    }

    /// Restarts the election timer. Servers with higher IDs time out sooner, so that they do not
    /// all compete at once.
    fn reset_election_timer(&self, cx: Context, fx: &mut Effects<Self>) {
        let later = (cx.processes - 1 - cx.me.0) * (self.config.timeout / 5);
        let span = Time::millis(u64::from(self.config.timeout + later) * self.timeout_factor(cx));
        fx.set_timer(Timer::Election, span, span);
    }

    /// Returns the factor by which backoff has lengthened the timeouts of phase 1.
    fn timeout_factor(&self, cx: Context) -> u64 {
        // However late a leader's heartbeats are, they arrive at their usual intervals.
        if !self.config.backoff || self.leader.is_some() {
            return 1;
        }
        // The rounds stand in for a count of failures, which would multiply the states of a search.
        let round = |ballot: Ballot| ballot.saturating_sub(1) / cx.processes;
        let last_success = self.disk.log.get(self.applied).map_or(0, |entry| entry.ballot);
        let latest = self.disk.promised.max(self.highest_seen);
        backoff_factor(round(latest).saturating_sub(round(last_success)))
    }

    /// Abandons the server's own ballot, if any, and restarts the election timer.
    fn become_follower(&mut self, cx: Context, fx: &mut Effects<Self>) {
        if self.role != Role::Follower {
            self.role = Role::Follower;
            fx.cancel_timer(Timer::Heartbeat);
        }
        self.reset_election_timer(cx, fx);
    }

    /// Records `leader` as the current leader and becomes its follower.
    fn follow_leader(&mut self, cx: Context, leader: ProcessId, fx: &mut Effects<Self>) {
        self.leader = Some(leader);
        self.become_follower(cx, fx);
    }

    /// Applies the chosen entries in order, up to the first gap.
    fn apply(&mut self, fx: &mut Effects<Self>) {
        let before = self.applied;
        let mut command = None;
        let last = match self.has_bug(Bug::SkipGaps) {
            true => self.disk.log.entries_after(before).filter(|(_, it)| it.is_chosen).last(),
            false => None,
        };
        let last = last.map_or(0, |(index, _)| index);
        loop {
            let next = self.disk.log.get(self.applied + 1).filter(|entry| entry.is_chosen);
            if next.is_none() && self.applied >= last {
                break;
            }
            self.applied += 1;
            let Some(Entry { content, .. }) = next else { continue };
            command = content.command().or(command);
            if let SlotValue::Request(request) = content {
                let value = self.store.execute(request, self.has_bug(Bug::ExecutesTwice));
                if self.is_leader() {
                    fx.send(request.client, Message::ClientReply { number: request.number, value });
                }
            }
        }
        if self.applied > before {
            fx.output(ServerOutput::Applied(self.applied, command));
        }
    }
}

/// The methods of a server's Paxos proposer role.
impl Server {
    /// Starts phase 1 for all slots that are not applied yet.
    fn prepare(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let ballot = ballot_above(cx, self.disk.promised.max(self.highest_seen));
        let after = self.applied;
        self.disk.promised = ballot;
        let promises = ProcessSet::default();
        self.role = Role::Preparing { ballot, after, promises, adopted: BTreeMap::new() };
        self.leader = None;
        fx.send_all(cx.others(), &Message::Prepare { ballot, after });
        self.schedule_heartbeat(cx, fx);
        self.reset_election_timer(cx, fx);
        let own: Vec<_> = self.disk.log.entries_after(after).collect();
        self.on_promise(cx, cx.me, ballot, &own, fx);
    }

    fn schedule_heartbeat(&self, cx: Context, fx: &mut Effects<Self>) {
        let pause =
            Time::millis(u64::from(self.config.timeout / 3).max(1) * self.timeout_factor(cx));
        fx.set_timer(Timer::Heartbeat, pause, pause);
    }

    fn on_promise(
        &mut self,
        cx: Context,
        from: ProcessId,
        of: Ballot,
        entries: &[(u32, Entry)],
        fx: &mut Effects<Self>,
    ) {
        let is_oldest = self.has_bug(Bug::PicksOldestValue);
        let Role::Preparing { ballot, promises, adopted, .. } = &mut self.role else {
            let is_own = self.ballot() == Some(of);
            return fx.ignored(if is_own { Reason::QuorumReached } else { Reason::Stale(of) });
        };
        if *ballot != of {
            return fx.ignored(Reason::Stale(of));
        }
        promises.insert(from);
        for (index, entry) in entries {
            let known = adopted.entry(*index).or_insert(*entry);
            let binds = match is_oldest {
                true => entry.ballot < known.ballot,
                false => entry.ballot > known.ballot,
            };
            if entry.is_chosen || binds && !known.is_chosen {
                *known = *entry;
            }
        }
        if promises.len() >= majority(cx.processes) {
            self.become_leader(cx, fx);
        }
    }

    /// Starts phase 2: re-proposes the adopted entries, fills gaps with no-ops, and proposes new
    /// commands.
    fn become_leader(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let Role::Preparing { ballot, after, ref mut adopted, .. } = self.role else { return };
        let adopted = std::mem::take(adopted);
        let has_backed_off = self.timeout_factor(cx) > 1;
        self.role = Role::Leading { ballot, votes: BTreeMap::new() };
        self.leader = Some(cx.me);
        // The followers return to their usual timeout, so the first heartbeat must not be late.
        if has_backed_off {
            self.schedule_heartbeat(cx, fx);
        }
        fx.cancel_timer(Timer::Election);
        fx.output(ServerOutput::BecameLeader(ballot));
        let last = adopted.keys().next_back().copied().unwrap_or(after);
        for index in after + 1..=last {
            match adopted.get(&index) {
                Some(entry) if entry.is_chosen => self.disk.log.set(index, *entry),
                Some(entry) => self.propose(cx, index, entry.content, fx),
                None if self.has_bug(Bug::LeaveGaps) => {}
                None => self.propose(cx, index, SlotValue::NoOp, fx),
            }
        }
        self.apply(fx);
        let first = (ballot - 1).wrapping_mul(self.config.commands.max(1));
        for nth in 1..=self.config.commands {
            self.propose_next(cx, SlotValue::Command(Value(first.wrapping_add(nth))), fx);
        }
        if self.config.commands == 0 && last == after {
            self.send_heartbeats(cx, fx);
        }
    }

    /// Proposes a value in the next free slot.
    fn propose_next(&mut self, cx: Context, content: SlotValue, fx: &mut Effects<Self>) {
        self.propose(cx, self.disk.log.length() + 1, content, fx);
    }

    /// Starts phase 2 for one slot.
    fn propose(&mut self, cx: Context, index: u32, content: SlotValue, fx: &mut Effects<Self>) {
        let Some(ballot) = self.ballot() else { return };

        // The server may have learned the slot's value during phase 1. It must keep the entry marked
        // as chosen, because its later ballots skip applied slots, and followers ask it for them.
        if self.disk.log.get(index).is_some_and(|entry| entry.is_chosen) {
            return;
        }

        self.disk.log.set(index, Entry { ballot, content, is_chosen: false });
        let chosen = self.applied;
        fx.send_all(cx.others(), &Message::Accept { ballot, index, content, chosen });
        self.on_accepted(cx, cx.me, ballot, index, fx);
    }

    fn on_accepted(
        &mut self,
        cx: Context,
        from: ProcessId,
        of: Ballot,
        index: u32,
        fx: &mut Effects<Self>,
    ) {
        let Role::Leading { ballot, votes } = &mut self.role else {
            return fx.ignored(Reason::Stale(of));
        };
        if *ballot != of {
            return fx.ignored(Reason::Stale(of));
        }
        let entry = self.disk.log.get(index).filter(|entry| !entry.is_chosen);
        let Some(entry) = entry else { return fx.ignored(Reason::QuorumReached) };
        let voters = votes.entry(index).or_default();
        voters.insert(from);
        if voters.len() >= majority(cx.processes) {
            votes.remove(&index);
            self.disk.log.set(index, Entry { is_chosen: true, ..entry });
            self.apply(fx);
        }
    }

    /// Handles a rejection: the sender has promised a higher ballot.
    fn on_rejected(&mut self, cx: Context, promised: Ballot, fx: &mut Effects<Self>) {
        self.highest_seen = self.highest_seen.max(promised);
        if self.ballot().is_none_or(|ballot| ballot > promised) {
            return fx.ignored(Reason::Stale(promised));
        }

        // The sender has promised this very ballot, and rejects a message of an earlier one.
        if self.ballot() == Some(promised) {
            return fx.ignored(Reason::EarlierBallotRejected);
        }
        if !(self.has_bug(Bug::SkipPrepare) && self.is_leader()) {
            return self.become_follower(cx, fx);
        }
        let ballot = ballot_above(cx, self.highest_seen.max(self.disk.promised));
        self.disk.promised = ballot;
        self.role = Role::Leading { ballot, votes: BTreeMap::new() };
        let open: Vec<_> =
            self.disk.log.entries_after(0).filter(|(_, entry)| !entry.is_chosen).collect();
        open.into_iter().for_each(|(index, entry)| self.propose(cx, index, entry.content, fx));
    }

    fn send_heartbeats(&self, cx: Context, fx: &mut Effects<Self>) {
        if let Role::Leading { ballot, .. } = self.role
            && self.config.heartbeats
        {
            fx.send_all(cx.others(), &Message::Heartbeat { ballot, chosen: self.applied });
        }
        self.schedule_heartbeat(cx, fx);
    }

    /// Retransmits to the servers that have not replied, and sends heartbeats.
    fn on_heartbeat_timer(&mut self, cx: Context, fx: &mut Effects<Self>) {
        match self.role {
            Role::Follower => return,
            Role::Preparing { ballot, after, promises, .. } => {
                let silent = cx.others().filter(|p| !promises.contains(*p));
                fx.send_all(silent, &Message::Prepare { ballot, after });
            }
            Role::Leading { ballot, ref votes } => {
                for (&index, voters) in votes {
                    let Some(Entry { content, .. }) = self.disk.log.get(index) else { continue };
                    let chosen = self.applied;
                    let silent = cx.others().filter(|p| !voters.contains(*p));
                    fx.send_all(silent, &Message::Accept { ballot, index, content, chosen });
                }
            }
        }
        self.send_heartbeats(cx, fx);
    }
}

/// The methods of a server's Paxos acceptor and learner roles.
impl Server {
    /// Rejects `ballot` and returns false if a higher one was promised. Otherwise steps down if the
    /// server's own ballot is lower.
    fn admit_ballot(
        &mut self,
        cx: Context,
        from: ProcessId,
        ballot: Ballot,
        fx: &mut Effects<Self>,
    ) -> bool {
        let promised = self.disk.promised;
        if ballot < promised {
            fx.send(from, Message::Rejected { promised });
            return false;
        }
        if self.ballot().is_some_and(|own| own < ballot) {
            self.become_follower(cx, fx);
        }
        true
    }

    fn on_prepare(
        &mut self,
        cx: Context,
        from: ProcessId,
        (ballot, after): (Ballot, u32),
        fx: &mut Effects<Self>,
    ) {
        if self.admit_ballot(cx, from, ballot, fx) {
            if ballot > self.disk.promised {
                self.disk.promised = ballot;
                self.leader = None;
                self.reset_election_timer(cx, fx);
            }
            let entries = Arc::new(self.disk.log.entries_after(after).collect());
            fx.send(from, Message::Promise { ballot, entries });
        }
    }

    fn on_accept(
        &mut self,
        cx: Context,
        from: ProcessId,
        (ballot, index, content, chosen): (Ballot, u32, SlotValue, u32),
        fx: &mut Effects<Self>,
    ) {
        if !self.admit_ballot(cx, from, ballot, fx) {
            return;
        }
        if !self.has_bug(Bug::AcceptKeepsPromise) {
            self.disk.promised = ballot;
        }
        self.follow_leader(cx, from, fx);
        if self.disk.log.get(index).is_none_or(|entry| !entry.is_chosen) {
            self.disk.log.set(index, Entry { ballot, content, is_chosen: false });
        }
        self.mark_chosen(ballot, chosen, fx);
        fx.send(from, Message::Accepted { ballot, index });
    }

    /// Marks the entries up to index `chosen` as chosen, but only those accepted in `ballot`. An
    /// entry from another ballot may differ from the chosen value.
    fn mark_chosen(&mut self, ballot: Ballot, chosen: u32, fx: &mut Effects<Self>) {
        for index in self.applied + 1..=chosen.min(self.disk.log.length()) {
            let is_it = |it: &Entry| it.ballot == ballot || self.has_bug(Bug::MarkUnchecked);
            if let Some(entry) = self.disk.log.get(index).filter(is_it) {
                self.disk.log.set(index, Entry { is_chosen: true, ..entry });
            }
        }
        self.apply(fx);
    }

    fn on_heartbeat(
        &mut self,
        cx: Context,
        from: ProcessId,
        (ballot, chosen): (Ballot, u32),
        fx: &mut Effects<Self>,
    ) {
        if self.admit_ballot(cx, from, ballot, fx) {
            self.disk.promised = ballot;
            self.follow_leader(cx, from, fx);
            self.mark_chosen(ballot, chosen, fx);
            if self.applied < chosen {
                fx.send(from, Message::CatchUp { after: self.applied });
            }
        }
    }

    fn on_catch_up(&self, from: ProcessId, after: u32, fx: &mut Effects<Self>) {
        let chosen = self.disk.log.entries_after(after).filter(|(_, entry)| entry.is_chosen);
        fx.send(from, Message::Chosen { entries: Arc::new(chosen.collect()) });
    }

    fn on_chosen(&mut self, cx: Context, entries: &[(u32, Entry)], fx: &mut Effects<Self>) {
        // A higher ballot may have chosen another value than this server proposes. If it went on to
        // announce that slot as chosen, its followers would apply its own proposal.
        let highest = entries.iter().map(|(_, entry)| entry.ballot).max().unwrap_or(0);
        if self.ballot().is_some_and(|own| own < highest) {
            self.become_follower(cx, fx);
        }

        entries.iter().for_each(|(index, entry)| self.disk.log.set(*index, *entry));
        self.apply(fx);
    }

    fn on_client_request(&mut self, cx: Context, request: Request, fx: &mut Effects<Self>) {
        if self.is_leader() {
            return self.propose_next(cx, SlotValue::Request(request), fx);
        }
        fx.send(request.client, Message::NotLeader { number: request.number, leader: self.leader });
    }
}

impl Process for Server {
    type Message = Message;
    type Timer = Timer;
    type Stable = Disk;
    type Input = Input;
    type Output = ServerOutput;
    type Reason = Reason;

    fn size(&self) -> StateSize {
        const ENTRY_BYTES: u64 = 32;
        StateSize { log: ENTRY_BYTES * u64::from(self.disk.log.length()), variables: 0 }
    }

    fn start(&mut self, cx: Context, fx: &mut Effects<Self>) {
        if self.disk != Disk::default() {
            fx.persist(self.disk.clone());
        }
        self.reset_election_timer(cx, fx);
        self.schedule_next_operation(fx);
    }

    fn receive(&mut self, cx: Context, from: ProcessId, message: &Message, fx: &mut Effects<Self>) {
        self.with_persistence(fx, |it, fx| match message {
            Message::Prepare { ballot, after } => it.on_prepare(cx, from, (*ballot, *after), fx),
            Message::Promise { ballot, entries } => it.on_promise(cx, from, *ballot, entries, fx),
            Message::Accept { ballot, index, content, chosen } => {
                it.on_accept(cx, from, (*ballot, *index, *content, *chosen), fx);
            }
            Message::Accepted { ballot, index } => it.on_accepted(cx, from, *ballot, *index, fx),
            Message::Rejected { promised } => it.on_rejected(cx, *promised, fx),
            Message::Heartbeat { ballot, chosen } => {
                it.on_heartbeat(cx, from, (*ballot, *chosen), fx);
            }
            Message::CatchUp { after } => it.on_catch_up(from, *after, fx),
            Message::Chosen { entries } => it.on_chosen(cx, entries, fx),
            Message::ClientRequest(request) => it.on_client_request(cx, *request, fx),
            Message::ClientReply { number, value } => it.on_reply(*number, *value, fx),
            Message::NotLeader { number, leader } => it.on_not_leader(cx, *number, *leader, fx),
        });
    }

    fn timer(&mut self, cx: Context, timer: Timer, fx: &mut Effects<Self>) {
        self.with_persistence(fx, |it, fx| match timer {
            Timer::Election => it.prepare(cx, fx),
            Timer::Heartbeat => it.on_heartbeat_timer(cx, fx),
            Timer::NextOperation => it.invoke(cx, None, fx),
            Timer::ClientRetry => it.retry(cx, fx),
        });
    }

    fn is_routine_timer(timer: Timer) -> bool {
        timer == Timer::NextOperation
    }

    fn needs_timeout(&self, timer: Timer) -> bool {
        timer == Timer::ClientRetry && self.client.is_refused
    }

    fn input(&mut self, cx: Context, input: &Input, fx: &mut Effects<Self>) {
        self.with_persistence(fx, |it, fx| match *input {
            Input::Command(value) if it.is_leader() => {
                it.propose_next(cx, SlotValue::Command(value), fx)
            }
            Input::Command(_) => fx.ignored(Reason::NotLeader(it.leader)),
            Input::Lead => it.prepare(cx, fx),
            Input::Client(input) => it.invoke(cx, Some(input), fx),
        });
    }

    fn interrupted(&mut self, after: &Self) {
        self.client.begun = after.client.begun;
    }

    fn rebooted(&self) -> Self {
        Self { client: self.client.after_reboot(), ..Self::new(self.config) }
    }

    fn recover(&mut self, cx: Context, disk: &Disk, fx: &mut Effects<Self>) {
        self.disk = disk.clone();
        self.apply(fx);
        self.reset_election_timer(cx, fx);
        self.schedule_next_operation(fx);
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
        self.config.has_clients.then(|| Time::millis(4 * u64::from(self.config.timeout)))
    }

    fn request_message(request: Request) -> Message {
        Message::ClientRequest(request)
    }

    fn ignore_reason(why: ClientIgnoreReason) -> Reason {
        Reason::Client(why)
    }
}

impl RegisterProtocol for Server {
    fn register_event(output: &ServerOutput) -> Option<(StoreKey, RegisterEvent)> {
        output.to_register_event()
    }
}
