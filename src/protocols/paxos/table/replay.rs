//! Performs the entries of a table on the simulator.
//!
//! Entries happen from left to right where possible. A proposer acts only when an entry needs its
//! message, and then receives the promises that lead to the entry's value. It runs one ballot at a
//! time, so it may have to wait for promises that are further right. If that deadlocks, the entries
//! are taken in the order of their ballots, in which every correct acceptor grants them.

use super::super::Paxos;
use super::super::bugs::{BUGS, BugSelection};
use super::super::messages::{Disk, Input, Message, Vote};
use super::super::process::{PaxosProcess, ProposerState};
use super::{Entry, Event, Table};
use bivalent_engine::check::{Ballot, Value, majority};
use bivalent_engine::run::Protocol;
use bivalent_engine::sim::{Action, Engine, Envelope, MessageId, NullObserver, ProcessId};
use std::collections::{BTreeMap, BTreeSet};

/// A run that has performed some entries. Its methods return `None` if they are impossible, and may
/// then have changed it.
#[derive(Clone)]
pub struct TableRun<'a> {
    pub table: &'a Table,
    bug: BugSelection,
    pub engine: Engine<PaxosProcess>,
    pub actions: Vec<Action<Input>>,
    /// For each entry, true if it has happened.
    pub is_done: Vec<bool>,
    /// The ballots that have not started.
    pub waiting: BTreeSet<Ballot>,
    pub proposed: BTreeMap<Ballot, Value>,
    /// The number of restarts that an injected bug needs and the table omits.
    pub added_restarts: u32,
}

impl<'a> TableRun<'a> {
    /// Performs as many entries as possible, with the bug of this index.
    pub fn of(table: &'a Table, bug: usize) -> Self {
        let scenario = table.settings(bug);
        let processes =
            scenario.ids().map(|p| Paxos.process(p, scenario.processes, &scenario.settings));
        let start = Self {
            table,
            bug: BUGS[bug].0,
            engine: Engine::new(scenario.surroundings(), processes, &mut NullObserver),
            actions: Vec::new(),
            is_done: vec![false; table.entries.len()],
            waiting: table.entries.iter().filter_map(|entry| entry.event.ballot()).collect(),
            proposed: BTreeMap::new(),
            added_restarts: 0,
        };
        let by_column = start.clone().run(|_| None);
        if by_column.is_complete() {
            return by_column;
        }
        let by_ballot = start.run(|index| Self::phase(table, index));
        if by_ballot.progress() >= by_column.progress() { by_ballot } else { by_column }
    }

    /// Returns the latest ballot and phase of an acceptor up to an entry, and true if the entry is
    /// no request and can therefore wait until the phase is over.
    fn phase(table: &Table, index: usize) -> Option<(Ballot, bool, bool)> {
        let entry = &table.entries[index];
        let past = table.entries[..=index].iter().filter(|it| it.acceptor == entry.acceptor);
        let phase = |it: &Entry| {
            let can_wait = entry.event.ballot().is_none();
            Some((it.event.ballot()?, matches!(it.event, Event::Accept(..)), can_wait))
        };
        past.filter_map(phase).max()
    }

    fn run(mut self, priority: impl Fn(usize) -> Option<(Ballot, bool, bool)>) -> Self {
        loop {
            let mut next = self.next_entries();
            next.sort_by_key(|index| priority(*index));
            let Some(after) = next.into_iter().find_map(|index| self.clone().perform(index)) else {
                return self;
            };
            self = after;
        }
    }

    pub fn is_complete(&self) -> bool {
        !self.is_done.contains(&false)
    }

    pub fn progress(&self) -> usize {
        self.is_done.iter().filter(|it| **it).count()
    }

    /// Returns the index of each acceptor's next entry, from left to right.
    pub fn next_entries(&self) -> Vec<usize> {
        let entries = &self.table.entries;
        let mut next: Vec<usize> = (0..entries.len()).filter(|it| !self.is_done[*it]).collect();
        next.dedup_by_key(|index| entries[*index].acceptor);
        next.sort_by_key(|index| entries[*index].column);
        next
    }

    pub fn process(&self, p: ProcessId) -> &PaxosProcess {
        &self.engine.configuration().state_of(p).process
    }

    pub fn is_down(&self, p: ProcessId) -> bool {
        self.engine.configuration().state_of(p).status.is_down()
    }

    pub fn majority(&self) -> usize {
        majority(self.table.names.len() as u32) as usize
    }

    fn messages_to(&self, p: ProcessId) -> impl Iterator<Item = &Envelope<Message>> {
        self.engine.configuration().buffer.iter().map(|(_, it)| it).filter(move |it| it.to == p)
    }

    fn find(&self, to: ProcessId, message: Message) -> Option<MessageId> {
        self.messages_to(to).find(|it| it.message == message).map(|it| it.id)
    }

    fn act(&mut self, action: Action<Input>) {
        self.actions.push(action.clone());
        self.engine.intervene(action, &mut NullObserver);
    }

    /// Delivers a message, and leaves a duplicate in the network if `is_needed_again`.
    fn deliver(&mut self, id: MessageId, is_needed_again: bool) {
        if is_needed_again {
            self.act(Action::Duplicate(id));
        }
        self.act(Action::Deliver(id));
    }

    fn perform(mut self, index: usize) -> Option<Self> {
        let entry = &self.table.entries[index];
        let p = entry.acceptor;
        let mut later = self.table.entries[index + 1..].iter().take_while(|it| it.acceptor == p);
        match entry.event {
            Event::Restart => self.restart(p)?,
            _ if self.is_down(p) => return None,
            Event::Want(_) => {}
            Event::Crash => {
                // A process that stays down runs all its ballots first.
                let last = self.waiting.iter().rfind(|ballot| ballot.leader == p).copied();
                if let Some(last) = last.filter(|_| later.next().is_none()) {
                    self.start(last)?;
                }
                self.finish_ballot(p)?;
                self.act(Action::Crash(p));
            }
            Event::Decide(value) => self.decide(p, value)?,
            Event::Prepare(ballot) | Event::Accept(ballot, _) => {
                self.start(ballot)?;
                let message = match entry.event {
                    Event::Accept(_, value) => {
                        Message::Accept(ballot, self.proposal(p, ballot, value)?)
                    }
                    _ => Message::Prepare(ballot),
                };
                if !entry.is_rejected && self.must_forget(p, message) {
                    self.added_restarts += 1;
                    self.restart(p)?;
                }
                let is_repeated = later.any(|it| it.event == entry.event);
                let in_flight = self.engine.configuration().buffer.len() + usize::from(is_repeated);
                self.deliver(self.find(p, message)?, is_repeated);
                let has_replied = self.engine.configuration().buffer.len() == in_flight;
                (has_replied != entry.is_rejected).then_some(())?;
            }
        }
        self.is_done[index] = true;
        Some(self)
    }

    /// True if the acceptor's state contradicts the table, and the bug loses that part in a restart.
    fn must_forget(&self, p: ProcessId, message: Message) -> bool {
        let contradicts = |disk: Disk| match message {
            Message::Prepare(ballot) => {
                let value = self.table.values_of(ballot).first().copied().flatten();
                disk.promised >= Some(ballot)
                    || disk.accepted.zip(value).is_some_and(|(vote, value)| vote.value != value)
            }
            Message::Accept(ballot, _) => disk.promised > Some(ballot),
            _ => false,
        };
        let disk = self.process(p).disk;
        contradicts(disk) && !contradicts(self.bug.state_to_persist(disk))
    }

    fn restart(&mut self, p: ProcessId) -> Option<()> {
        if !self.is_down(p) {
            self.finish_ballot(p)?;
            self.act(Action::Crash(p));
        }
        self.act(Action::Recover(p, None));
        Some(())
    }

    /// Starts a ballot unless it has started, after the lower ballots of its proposer.
    fn start(&mut self, last: Ballot) -> Option<()> {
        let p = last.leader;
        while let Some(&ballot) = self.waiting.range(..=last).find(|it| it.leader == p) {
            (!self.is_down(p)).then_some(())?;
            self.finish_ballot(p)?;
            self.waiting.remove(&ballot);
            let value = self.table.values_of(ballot).first().copied().flatten();
            let own = value
                .filter(|value| !self.bug.adopts_votes() || !self.table.reports(ballot, *value));
            let wanted = self.table.entries.iter().find_map(|entry| match entry.event {
                Event::Want(value) if entry.acceptor == p => Some(value),
                _ => None,
            });
            self.act(Action::Input(p, Input::StartRound(ballot.round, own.or(wanted))));
        }
        Some(())
    }

    /// Lets a proposer send the messages that later entries need, before it leaves its ballot.
    fn finish_ballot(&mut self, p: ProcessId) -> Option<()> {
        if let ProposerState::Preparing { ballot, .. } = self.process(p).proposer
            && let Some(value) = self.table.values_of(ballot).first()
        {
            self.propose(ballot, *value)?;
        }
        if let ProposerState::Proposing { value, .. } = self.process(p).proposer
            && self.table.entries.iter().any(|entry| entry.event == Event::Decide(value))
            && let Some(after) = self.clone().announce(p, value)
        {
            *self = after;
        }
        Some(())
    }

    /// Returns the value of the ballot's request to an acceptor, which is sent if necessary.
    fn proposal(&mut self, to: ProcessId, ballot: Ballot, value: Option<Value>) -> Option<Value> {
        if !self.proposed.contains_key(&ballot) {
            self.propose(ballot, *self.table.values_of(ballot).first()?)?;
        }
        let value = value.or(self.proposed.get(&ballot).copied())?;
        if self.find(to, Message::Accept(ballot, value)).is_none() && self.reuses_ballots() {
            self.added_restarts += 1;
            self.restart(ballot.leader)?;
            self.act(Action::Input(ballot.leader, Input::StartRound(ballot.round, Some(value))));
            self.propose(ballot, Some(value))?;
        }
        Some(value)
    }

    fn reuses_ballots(&self) -> bool {
        self.bug.state_to_persist(Disk { last_tried: 1, ..Disk::default() }).last_tried == 0
    }

    /// Returns the promises in flight that the proposer of a ballot would count.
    fn promises(&self, ballot: Ballot) -> Vec<(MessageId, Option<Vote>)> {
        let promise = |it: &Envelope<Message>| match it.message {
            Message::Promise(of, vote) if self.bug.counts_promise(ballot, of) => {
                Some((it.id, vote))
            }
            _ => None,
        };
        let mut all: Vec<_> = self.messages_to(ballot.leader).filter_map(promise).collect();
        all.sort_by_key(|(id, _)| id.from);
        all
    }

    /// Returns each value that the proposer can adopt, with promises that lead to it. `None` stands
    /// for its own value.
    pub fn choices(&self, ballot: Ballot) -> BTreeMap<Option<Value>, Vec<MessageId>> {
        let mut promises = self.promises(ballot);
        if !self.bug.adopts_votes() && self.process(ballot.leader).own_value.is_some() {
            promises.iter_mut().for_each(|(_, vote)| *vote = None);
        }
        let mut choices = BTreeMap::new();
        for &(first, vote) in &promises {
            let yields = |other: Option<Vote>| {
                other.is_none_or(|other| {
                    vote.is_some_and(|it| self.bug.vote_to_adopt(it, other) == it)
                })
            };
            let mut quorum = vec![first];
            for &(id, other) in &promises {
                if yields(other) && quorum.iter().all(|it| it.from != id.from) {
                    quorum.push(id);
                }
            }
            if quorum.len() >= self.majority() || self.bug.counts_duplicates() {
                quorum.truncate(self.majority());
                choices.entry(vote.map(|it| it.value)).or_insert(quorum);
            }
        }
        choices
    }

    /// Completes phase 1 with a value, or with the only possible one.
    fn propose(&mut self, ballot: Ballot, value: Option<Value>) -> Option<()> {
        let p = ballot.leader;
        let choices = self.choices(ballot);
        let quorum = match value {
            Some(_) => choices.get(&value).or(choices.get(&None))?,
            None => choices.values().next().filter(|_| choices.len() == 1)?,
        };
        let mut later = self.waiting.iter().filter(|it| it.leader == p);
        let is_needed_again =
            self.reuses_ballots() || later.any(|it| self.bug.counts_promise(*it, ballot));
        for _ in quorum.len()..self.majority() {
            self.act(Action::Duplicate(quorum[0]));
            let mut all = self.promises(ballot).into_iter().map(|(id, _)| id);
            self.deliver(all.find(|id| id.from == quorum[0].from && *id != quorum[0])?, false);
        }
        quorum.iter().for_each(|id| self.deliver(*id, is_needed_again));
        let ProposerState::Proposing { ballot: of, value: sent, .. } = self.process(p).proposer
        else {
            return None;
        };
        self.proposed.insert(ballot, sent);
        (of == ballot && value.is_none_or(|value| value == sent)).then_some(())
    }

    /// Delivers votes to a proposer until it announces that `value` is chosen.
    fn announce(mut self, p: ProcessId, value: Value) -> Option<Self> {
        let ProposerState::Proposing { ballot, .. } = self.process(p).proposer else { return None };
        let is_across = self.bug.counts_votes_across_ballots();
        while self.process(p).proposer != ProposerState::Idle {
            let counts = |it: &&Envelope<Message>| matches!(it.message, Message::Accepted(of, voted) if voted == value && (of == ballot || is_across));
            let vote = self.messages_to(p).find(counts).filter(|_| !self.is_down(p))?.id;
            self.deliver(vote, self.bug.counts_duplicates());
        }
        Some(self)
    }

    fn decide(&mut self, p: ProcessId, value: Value) -> Option<()> {
        let knows = |run: &Self, p| run.process(p).disk.outcome == Some(value);
        let news = |run: &Self| {
            let tells = |it: &&Envelope<Message>| matches!(it.message, Message::Chosen(_, of, _) if of == value);
            run.messages_to(p).find(tells).map(|it| it.id)
        };
        if !knows(self, p) && news(self).is_none() {
            let mut all = self.engine.configuration().process_ids();
            *self = all.find_map(|q| self.clone().announce(q, value))?;
        }
        if !knows(self, p) {
            self.finish_ballot(p)?;
        }
        // Its own ballot may just have told it.
        if !knows(self, p) {
            self.deliver(news(self)?, false);
        }
        knows(self, p).then_some(())
    }
}
