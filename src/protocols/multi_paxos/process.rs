//! A Multi-Paxos server, which acts as proposer, acceptor and learner.

use super::messages::{
    Ballot, Content, Disk, Entry, Input, Message, Notice, Reason, Timer, ballot_above,
};
use crate::access::{Habit, Output};
use crate::service::{Client, Hosts, Refusal, Request, Store};
use bivalent_engine::check::{Event, Key, Registers, Value};
use bivalent_engine::sim::{Context, Effects, Process, ProcessId, ProcessSet, Time};
use std::collections::BTreeMap;
use std::sync::Arc;

/// A seeded bug. `settings::BUGS` describes each one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    None,
    PromiseAmnesia,
    VoteAmnesia,
    BallotReuse,
    WrongPick,
    NoRaise,
    SkipPrepare,
    MarkUnchecked,
    SkipGaps,
    LeaveGaps,
    RunTwice,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rules {
    pub bug: Bug,
    /// The number of commands that each new leader proposes.
    pub commands: u32,
    /// The election timeout of the server with the highest ID, in milliseconds.
    pub timeout: u32,
    pub heartbeats: bool,
    pub has_clients: bool,
    pub habit: Habit,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Role {
    Follower,
    /// Phase 1, for all slots after index `after`.
    Preparing {
        ballot: Ballot,
        after: u32,
        promises: ProcessSet,
        /// The entry that the leader must adopt in each slot: the one with the highest ballot, or
        /// one known to be chosen.
        bound: BTreeMap<u32, Entry>,
    },
    /// Phase 2, for each slot.
    Leading {
        ballot: Ballot,
        /// The acceptors of each slot that is not chosen yet.
        votes: BTreeMap<u32, ProcessSet>,
    },
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Server {
    pub rules: Rules,
    pub disk: Disk,
    pub role: Role,
    /// The highest applied index. All slots up to it are chosen.
    pub applied: u32,
    /// The most recent leader that the server has heard from.
    pub leader: Option<ProcessId>,
    /// The highest ballot reported in a rejection.
    pub heard: Ballot,
    pub store: Store,
    pub client: Client,
}

pub fn majority(n: u32) -> u32 {
    n / 2 + 1
}

impl Server {
    pub fn new(rules: Rules) -> Self {
        Self {
            rules,
            disk: Disk::default(),
            role: Role::Follower,
            applied: 0,
            leader: None,
            heard: 0,
            store: Store::default(),
            client: Client::default(),
        }
    }

    pub fn leads(&self) -> bool {
        matches!(self.role, Role::Leading { .. })
    }

    /// Returns the server's own ballot, or `None` for a follower.
    pub fn ballot(&self) -> Option<Ballot> {
        match self.role {
            Role::Follower => None,
            Role::Preparing { ballot, .. } | Role::Leading { ballot, .. } => Some(ballot),
        }
    }

    fn has(&self, bug: Bug) -> bool {
        self.rules.bug == bug
    }

    /// Returns the state to persist. The amnesia bugs omit parts of it.
    fn written(&self) -> Disk {
        let disk = self.disk.clone();
        match self.rules.bug {
            Bug::PromiseAmnesia => Disk { promised: 0, ..disk },
            Bug::VoteAmnesia => {
                let mut written = Disk { promised: disk.promised, ..Disk::default() };
                let chosen = disk.log.after(0).filter(|(_, entry)| entry.is_chosen);
                chosen.for_each(|(index, entry)| written.log.set(index, entry));
                written
            }
            _ => disk,
        }
    }

    /// Runs a handler, and persists any changes before the handler's messages are sent.
    fn react(&mut self, fx: &mut Effects<Self>, act: impl FnOnce(&mut Self, &mut Effects<Self>)) {
        let before = self.disk.clone();
        act(self, fx);
        let forgets = self.has(Bug::BallotReuse) && self.role != Role::Follower;
        if self.disk != before && !forgets {
            fx.persist_first(self.written());
        }
    }

    /// Restarts the election timer. Servers with higher IDs time out sooner, so that they do not
    /// all compete at once.
    fn wait(&self, cx: Context, fx: &mut Effects<Self>) {
        let later = (cx.processes - 1 - cx.me.0) * (self.rules.timeout / 5);
        let span = Time::millis((self.rules.timeout + later).into());
        fx.set_timer(Timer::Lead, span, span);
    }

    /// Abandons the server's own ballot, if any, and restarts the election timer.
    fn follow(&mut self, cx: Context, fx: &mut Effects<Self>) {
        if self.role != Role::Follower {
            self.role = Role::Follower;
            fx.cancel_timer(Timer::Beat);
        }
        self.wait(cx, fx);
    }

    /// Records a message from the leader of a current ballot.
    fn hear(&mut self, cx: Context, leader: ProcessId, fx: &mut Effects<Self>) {
        self.leader = Some(leader);
        self.follow(cx, fx);
    }

    /// Applies the chosen entries in order, up to the first gap.
    fn apply(&mut self, fx: &mut Effects<Self>) {
        let (before, mut command) = (self.applied, None);
        let last = match self.has(Bug::SkipGaps) {
            true => self.disk.log.after(before).filter(|(_, it)| it.is_chosen).last(),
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
            if let Content::Request(request) = content {
                let value = self.store.execute(request, self.has(Bug::RunTwice));
                if self.leads() {
                    fx.send(request.client, Message::Done { number: request.number, value });
                }
            }
        }
        if self.applied > before {
            fx.output(Notice::Commits(self.applied, command));
        }
    }
}

/// The proposer role.
impl Server {
    /// Starts phase 1 for all slots that are not applied yet.
    fn prepare(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let (ballot, after) = (ballot_above(cx, self.disk.promised.max(self.heard)), self.applied);
        self.disk.promised = ballot;
        let promises = ProcessSet::default();
        self.role = Role::Preparing { ballot, after, promises, bound: BTreeMap::new() };
        self.leader = None;
        fx.send_all(cx.others(), &Message::Prepare { ballot, after });
        self.beat(fx);
        self.wait(cx, fx);
        let own: Vec<_> = self.disk.log.after(after).collect();
        self.on_promise(cx, cx.me, ballot, &own, fx);
    }

    fn beat(&self, fx: &mut Effects<Self>) {
        let pause = Time::millis(u64::from(self.rules.timeout / 3).max(1));
        fx.set_timer(Timer::Beat, pause, pause);
    }

    fn on_promise(
        &mut self,
        cx: Context,
        from: ProcessId,
        of: Ballot,
        entries: &[(u32, Entry)],
        fx: &mut Effects<Self>,
    ) {
        let is_oldest = self.has(Bug::WrongPick);
        let Role::Preparing { ballot, promises, bound, .. } = &mut self.role else {
            return fx.ignored(if self.ballot() == Some(of) {
                Reason::Enough
            } else {
                Reason::Stale(of)
            });
        };
        if *ballot != of {
            return fx.ignored(Reason::Stale(of));
        }
        promises.insert(from);
        for (index, entry) in entries {
            let known = bound.entry(*index).or_insert(*entry);
            let binds = match is_oldest {
                true => entry.ballot < known.ballot,
                false => entry.ballot > known.ballot,
            };
            if entry.is_chosen || binds && !known.is_chosen {
                *known = *entry;
            }
        }
        if promises.len() >= majority(cx.processes) {
            self.lead(cx, fx);
        }
    }

    /// Starts phase 2: re-proposes the adopted entries, fills gaps with no-ops, and proposes new
    /// commands.
    fn lead(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let Role::Preparing { ballot, after, bound, .. } = &mut self.role else { return };
        let (ballot, after, bound) = (*ballot, *after, std::mem::take(bound));
        self.role = Role::Leading { ballot, votes: BTreeMap::new() };
        self.leader = Some(cx.me);
        fx.cancel_timer(Timer::Lead);
        fx.output(Notice::Leads(ballot));
        let last = bound.keys().next_back().copied().unwrap_or(after);
        for index in after + 1..=last {
            match bound.get(&index) {
                Some(entry) if entry.is_chosen => self.disk.log.set(index, *entry),
                Some(entry) => self.propose(cx, index, entry.content, fx),
                None if self.has(Bug::LeaveGaps) => {}
                None => self.propose(cx, index, Content::Empty, fx),
            }
        }
        self.apply(fx);
        let first = (ballot - 1).wrapping_mul(self.rules.commands.max(1));
        for nth in 1..=self.rules.commands {
            self.take(cx, Content::Command(Value(first.wrapping_add(nth))), fx);
        }
        if self.rules.commands == 0 && last == after {
            self.greet(cx, fx);
        }
    }

    /// Proposes a value in the next free slot.
    fn take(&mut self, cx: Context, content: Content, fx: &mut Effects<Self>) {
        self.propose(cx, self.disk.log.length() + 1, content, fx);
    }

    /// Starts phase 2 for one slot.
    fn propose(&mut self, cx: Context, index: u32, content: Content, fx: &mut Effects<Self>) {
        let Some(ballot) = self.ballot() else { return };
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
        let Some(entry) = entry else { return fx.ignored(Reason::Enough) };
        let voters = votes.entry(index).or_default();
        voters.insert(from);
        if voters.len() >= majority(cx.processes) {
            votes.remove(&index);
            self.disk.log.set(index, Entry { is_chosen: true, ..entry });
            self.apply(fx);
        }
    }

    /// Handles a rejection: the sender has promised a higher ballot.
    fn on_refused(&mut self, cx: Context, promised: Ballot, fx: &mut Effects<Self>) {
        self.heard = self.heard.max(promised);
        if self.ballot().is_none_or(|ballot| ballot > promised) {
            return fx.ignored(Reason::Stale(promised));
        }
        if !(self.has(Bug::SkipPrepare) && self.leads()) {
            return self.follow(cx, fx);
        }
        let ballot = ballot_above(cx, self.heard.max(self.disk.promised));
        self.disk.promised = ballot;
        self.role = Role::Leading { ballot, votes: BTreeMap::new() };
        let open: Vec<_> = self.disk.log.after(0).filter(|(_, entry)| !entry.is_chosen).collect();
        open.into_iter().for_each(|(index, entry)| self.propose(cx, index, entry.content, fx));
    }

    fn greet(&self, cx: Context, fx: &mut Effects<Self>) {
        if let Role::Leading { ballot, .. } = self.role
            && self.rules.heartbeats
        {
            fx.send_all(cx.others(), &Message::Heartbeat { ballot, chosen: self.applied });
        }
        self.beat(fx);
    }

    /// Retransmits to the servers that have not replied, and sends heartbeats.
    fn remind(&mut self, cx: Context, fx: &mut Effects<Self>) {
        match &self.role {
            Role::Follower => return,
            Role::Preparing { ballot, after, promises, .. } => {
                let silent = cx.others().filter(|p| !promises.contains(*p));
                fx.send_all(silent, &Message::Prepare { ballot: *ballot, after: *after });
            }
            Role::Leading { ballot, votes } => {
                for (index, voters) in votes {
                    let Some(Entry { content, .. }) = self.disk.log.get(*index) else { continue };
                    let (ballot, index, chosen) = (*ballot, *index, self.applied);
                    let silent = cx.others().filter(|p| !voters.contains(*p));
                    fx.send_all(silent, &Message::Accept { ballot, index, content, chosen });
                }
            }
        }
        self.greet(cx, fx);
    }
}

/// The acceptor and learner roles.
impl Server {
    /// Rejects `ballot` and returns false if a higher one was promised. Otherwise steps down if the
    /// server's own ballot is lower.
    fn joins(
        &mut self,
        cx: Context,
        from: ProcessId,
        ballot: Ballot,
        fx: &mut Effects<Self>,
    ) -> bool {
        let promised = self.disk.promised;
        if ballot < promised {
            fx.send(from, Message::Refused { promised });
            return false;
        }
        if self.ballot().is_some_and(|own| own < ballot) {
            self.follow(cx, fx);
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
        if self.joins(cx, from, ballot, fx) {
            if ballot > self.disk.promised {
                self.disk.promised = ballot;
                self.leader = None;
                self.wait(cx, fx);
            }
            let entries = Arc::new(self.disk.log.after(after).collect());
            fx.send(from, Message::Promise { ballot, entries });
        }
    }

    fn on_accept(
        &mut self,
        cx: Context,
        from: ProcessId,
        (ballot, index, content, chosen): (Ballot, u32, Content, u32),
        fx: &mut Effects<Self>,
    ) {
        if !self.joins(cx, from, ballot, fx) {
            return;
        }
        if !self.has(Bug::NoRaise) {
            self.disk.promised = ballot;
        }
        self.hear(cx, from, fx);
        if self.disk.log.get(index).is_none_or(|entry| !entry.is_chosen) {
            self.disk.log.set(index, Entry { ballot, content, is_chosen: false });
        }
        self.mark(ballot, chosen, fx);
        fx.send(from, Message::Accepted { ballot, index });
    }

    /// Marks the entries up to index `chosen` as chosen, but only those accepted in `ballot`. An
    /// entry from another ballot may differ from the chosen value.
    fn mark(&mut self, ballot: Ballot, chosen: u32, fx: &mut Effects<Self>) {
        for index in self.applied + 1..=chosen.min(self.disk.log.length()) {
            let is_it = |it: &Entry| it.ballot == ballot || self.has(Bug::MarkUnchecked);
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
        if self.joins(cx, from, ballot, fx) {
            self.disk.promised = ballot;
            self.hear(cx, from, fx);
            self.mark(ballot, chosen, fx);
            if self.applied < chosen {
                fx.send(from, Message::Behind { after: self.applied });
            }
        }
    }

    fn on_behind(&self, from: ProcessId, after: u32, fx: &mut Effects<Self>) {
        let chosen = self.disk.log.after(after).filter(|(_, entry)| entry.is_chosen);
        fx.send(from, Message::Chosen { entries: Arc::new(chosen.collect()) });
    }

    fn on_chosen(&mut self, entries: &[(u32, Entry)], fx: &mut Effects<Self>) {
        entries.iter().for_each(|(index, entry)| self.disk.log.set(*index, *entry));
        self.apply(fx);
    }

    fn on_ask(&mut self, cx: Context, request: Request, fx: &mut Effects<Self>) {
        match self.leads() {
            true => self.take(cx, Content::Request(request), fx),
            false => {
                let (number, leader) = (request.number, self.leader);
                fx.send(request.client, Message::Elsewhere { number, leader });
            }
        }
    }
}

impl Process for Server {
    type Message = Message;
    type Timer = Timer;
    type Stable = Disk;
    type Input = Input;
    type Output = Notice;
    type Reason = Reason;

    fn size(&self) -> bivalent_engine::sim::StateSize {
        const ENTRY_BYTES: u64 = 32;
        bivalent_engine::sim::StateSize {
            log: ENTRY_BYTES * u64::from(self.disk.log.length()),
            variables: 0,
        }
    }

    fn start(&mut self, cx: Context, fx: &mut Effects<Self>) {
        if self.disk != Disk::default() {
            fx.persist(self.disk.clone());
        }
        self.wait(cx, fx);
        self.rest(fx);
    }

    fn receive(&mut self, cx: Context, from: ProcessId, message: &Message, fx: &mut Effects<Self>) {
        self.react(fx, |it, fx| match message {
            Message::Prepare { ballot, after } => it.on_prepare(cx, from, (*ballot, *after), fx),
            Message::Promise { ballot, entries } => it.on_promise(cx, from, *ballot, entries, fx),
            Message::Accept { ballot, index, content, chosen } => {
                it.on_accept(cx, from, (*ballot, *index, *content, *chosen), fx);
            }
            Message::Accepted { ballot, index } => it.on_accepted(cx, from, *ballot, *index, fx),
            Message::Refused { promised } => it.on_refused(cx, *promised, fx),
            Message::Heartbeat { ballot, chosen } => {
                it.on_heartbeat(cx, from, (*ballot, *chosen), fx);
            }
            Message::Behind { after } => it.on_behind(from, *after, fx),
            Message::Chosen { entries } => it.on_chosen(entries, fx),
            Message::Ask(request) => it.on_ask(cx, *request, fx),
            Message::Done { number, value } => it.on_done(*number, *value, fx),
            Message::Elsewhere { number, leader } => it.on_elsewhere(cx, *number, *leader, fx),
        });
    }

    fn timer(&mut self, cx: Context, timer: Timer, fx: &mut Effects<Self>) {
        self.react(fx, |it, fx| match timer {
            Timer::Lead => it.prepare(cx, fx),
            Timer::Beat => it.remind(cx, fx),
            Timer::Next => it.begin(cx, None, fx),
            Timer::Again => it.repeat(cx, fx),
        });
    }

    fn is_ordinary(timer: Timer) -> bool {
        timer == Timer::Next
    }

    fn needs(&self, timer: Timer) -> bool {
        timer == Timer::Again && self.client.is_refused
    }

    fn input(&mut self, cx: Context, input: &Input, fx: &mut Effects<Self>) {
        self.react(fx, |it, fx| match *input {
            Input::Command(value) if it.leads() => it.take(cx, Content::Command(value), fx),
            Input::Command(_) => fx.ignored(Reason::NoLeader(it.leader)),
            Input::Lead => it.prepare(cx, fx),
            Input::Client(input) => it.begin(cx, Some(input), fx),
        });
    }

    fn interrupted(&mut self, after: &Self) {
        self.client.begun = after.client.begun;
    }

    fn rebooted(&self) -> Self {
        Self { client: self.client.rebooted(), ..Self::new(self.rules) }
    }

    fn recover(&mut self, cx: Context, disk: &Disk, fx: &mut Effects<Self>) {
        self.disk = disk.clone();
        self.apply(fx);
        self.wait(cx, fx);
        self.rest(fx);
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
        self.rules.has_clients.then(|| Time::millis(4 * u64::from(self.rules.timeout)))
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

impl Registers for Server {
    fn event(output: &Notice) -> Option<(Key, Event)> {
        output.event()
    }
}
