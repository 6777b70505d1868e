//! Progress analysis for Multi-Paxos: what servers can still learn once no majority survives.

use super::messages::{Ballot, Entry, Log, Message};
use super::process::{Bug, Role, Server};
use crate::shared::progress::{LogReplica, ReplicationState};
use bivalent_engine::check::majority;
use bivalent_engine::sim::{GlobalState, LocalState, ProcessId, ProcessSet};

impl LogReplica for Server {
    /// A follower keeps an entry that a later leader never heard of, until that leader needs the slot.
    const KEEPS_SUPERSEDED_ENTRIES: bool = true;

    fn replication(state: LocalState<'_, Self>) -> ReplicationState {
        let server = state.process;
        let open = server.disk.log.entries_after(server.applied);
        ReplicationState {
            commit_index: server.applied,
            uncommitted: open.map(|(_, entry)| rank(entry)).max(),
            leads: server.ballot().filter(|_| server.is_leader()),
            leaders_append: server.config.commands > 0,
            members: ProcessSet::from_count(ProcessSet::CAPACITY),
            recency: (0, 0, false),
        }
    }

    fn is_committing(&self) -> bool {
        self.disk.log.get(self.applied + 1).is_some_and(|it| Some(it.ballot) == self.ballot())
    }

    fn stuck(all: &dyn GlobalState<Self>, _: ProcessSet, _: u32) -> ProcessSet {
        let Some(minority) = Minority::new(all) else { return ProcessSet::default() };
        let left = all.surviving();
        let config = all.state_of(ProcessId(0)).process.config;
        // A new leader would propose commands that no majority can accept.
        let minority = Minority { may_elect: config.commands == 0, ..minority };
        let newest = left.iter().filter_map(|p| minority.leading_ballot(p)).max().unwrap_or(0);
        let minority = Minority { mute_ballot: (!config.heartbeats).then_some(newest), ..minority };
        let needs = |p: ProcessId| {
            let awaited = minority.log(p).entries_after(0).filter(|(_, it)| rank(*it) >= newest);
            awaited.last().map_or(0, |(index, _)| index)
        };
        let needs: Vec<(ProcessId, u32)> = left.iter().map(|p| (p, needs(p))).collect();
        // A server that loses its disk no longer waits for its own entries.
        let forgetful = all.may_lose_storage();
        let stuck_below = |target: u32| -> ProcessSet {
            let gets_there = |p, need| {
                need <= target && minority.may_apply(p, Memory::Kept, target)
                    || forgetful.contains(p) && minority.may_apply(p, Memory::Lost, target)
            };
            needs.iter().filter(|(p, need)| !gets_there(*p, *need)).map(|(p, _)| *p).collect()
        };
        let least = u32::from(config.commands > 0);
        let targets = || needs.iter().map(|(_, need)| least.max(*need)).chain([least]);
        match targets().any(|target| stuck_below(target).is_empty()) {
            true => ProcessSet::default(),
            false => stuck_below(targets().max().unwrap_or(least)),
        }
    }

    /// True if no server can apply another entry as leader.
    fn lacks_quorum(all: &dyn GlobalState<Self>) -> bool {
        let Some(minority) = Minority::new(all) else { return false };
        let is_powerless = |p: ProcessId| {
            let server = all.state_of(p).process;
            minority.leading_ballot(p).is_none()
                || !minority.may_apply(p, Memory::Kept, server.applied + 1)
        };
        all.surviving().iter().all(is_powerless)
    }

    /// True if `p` can still apply its log up to `index`.
    fn may_catch_up(all: &dyn GlobalState<Self>, p: ProcessId, index: u32) -> bool {
        Minority::new(all).is_none_or(|it| {
            it.may_apply(p, Memory::Kept, index)
                || all.may_lose_storage().contains(p) && it.may_apply(p, Memory::Lost, index)
        })
    }
}

/// Returns the highest ballot whose leader does not supersede the entry.
fn rank(entry: Entry) -> Ballot {
    if entry.is_chosen { Ballot::MAX } else { entry.ballot }
}

/// The fate of a server's log and promise.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Memory {
    Kept,
    Lost,
}

/// A cluster without a surviving majority. Ballots can finish only with the replies that crashed
/// servers have already sent.
struct Minority<'a> {
    all: &'a dyn GlobalState<Server>,
    /// False if a server that is in phase 1 must not finish it.
    may_elect: bool,
    /// The ballot whose leader cannot bring a follower up to date. Without heartbeats, only a further
    /// proposal says what is chosen, and the follower then waits for that one.
    mute_ballot: Option<Ballot>,
}

impl<'a> Minority<'a> {
    /// Returns `None` if a majority survives, or if an injected bug voids the analysis.
    fn new(all: &'a dyn GlobalState<Server>) -> Option<Self> {
        let is_correct = all.state_of(ProcessId(0)).process.config.bug == Bug::None;
        let is_minority = all.surviving().len() < majority(all.processes());
        (is_correct && is_minority).then_some(Self { all, may_elect: true, mute_ballot: None })
    }

    fn log(&self, p: ProcessId) -> &'a Log {
        &self.all.state_of(p).persistent_state(|server| &server.disk).log
    }

    fn promised(&self, p: ProcessId) -> Ballot {
        self.all.state_of(p).persistent_state(|server| &server.disk).promised
    }

    /// Returns the messages in flight to `p`, with their senders.
    fn inbox(&self, p: ProcessId) -> impl Iterator<Item = (ProcessId, &'a Message)> + use<'a> {
        self.all.messages_to(p).map(|it| (it.id.from, it.message))
    }

    /// True if `p` can complete a majority for `ballot` from the replies that it has, those in
    /// flight, and those of the survivors.
    fn may_collect(
        &self,
        p: ProcessId,
        ballot: Ballot,
        received: ProcessSet,
        is_reply: impl Fn(&Message) -> bool,
    ) -> bool {
        let coming = self.inbox(p).filter(|(_, it)| is_reply(it)).map(|(from, _)| from);
        let willing = self.all.surviving().iter().filter(|q| self.promised(*q) <= ballot);
        let possible = received.union(coming.chain(willing).collect());
        possible.union(self.all.may_lose_storage()).len() >= majority(self.all.processes())
    }

    /// Returns the ballot in which `p` is leader or can become leader.
    fn leading_ballot(&self, p: ProcessId) -> Option<Ballot> {
        let state = self.all.state_of(p);
        match state.process.role {
            _ if state.status.is_down() => None,
            Role::Follower => None,
            Role::Preparing { ballot, promises, .. } => {
                let is_promise = |it: &Message| matches!(it, Message::Promise { ballot: of, .. } if *of == ballot);
                (self.may_elect && self.may_collect(p, ballot, promises, is_promise))
                    .then_some(ballot)
            }
            Role::Leading { ballot, .. } => Some(ballot),
        }
    }

    /// True if `p` can learn the values of all slots up to `target`.
    fn may_apply(&self, p: ProcessId, memory: Memory, target: u32) -> bool {
        let state = self.all.state_of(p);
        let is_known = memory == Memory::Kept && !state.status.is_down();
        let applied = if is_known { state.process.applied } else { 0 };
        (applied + 1..=target).all(|index| {
            let teaches = |leader: ProcessId| {
                let ballot = self.leading_ballot(leader).filter(|_| leader != p);
                // A repeated proposal for a slot that `p` can learn otherwise adds nothing to wait for.
                let mut later = self.log(leader).entries_after(index);
                ballot.is_some_and(|it| memory == Memory::Lost || self.promised(p) <= it)
                    && (ballot != self.mute_ballot
                        || later.any(|(slot, _)| self.may_find_out(p, memory, slot)))
                    && self.may_find_out(leader, Memory::Kept, index)
            };
            self.may_find_out(p, memory, index) || self.all.surviving().iter().any(teaches)
        })
    }

    /// True if `p` can learn the value of a slot without following a surviving leader.
    fn may_find_out(&self, p: ProcessId, memory: Memory, index: u32) -> bool {
        let own = self.log(p).get(index).filter(|_| memory == Memory::Kept);
        own.is_some_and(|entry| entry.is_chosen)
            || self.may_be_told(p, memory, index)
            || memory == Memory::Kept && self.may_learn_as_leader(p, index)
    }

    /// True if the messages in flight can tell `p` the value of a slot.
    fn may_be_told(&self, p: ProcessId, memory: Memory, index: u32) -> bool {
        let is_kept = memory == Memory::Kept;
        let may_hold = |ballot: Ballot| {
            let brings = |it: &Message| matches!(it, Message::Accept { ballot: of, index: at, .. } if (*of, *at) == (ballot, index));
            is_kept && self.log(p).get(index).is_some_and(|entry| entry.ballot == ballot)
                || self.inbox(p).any(|(_, it)| brings(it))
        };
        // A survivor answers a request to catch up even if it no longer leads.
        let answers = |q: ProcessId| {
            self.all.surviving().contains(q)
                && self.log(q).get(index).is_some_and(|it| it.is_chosen)
        };
        let has_asked = |q: ProcessId| {
            self.inbox(q).any(|(from, it)| {
                from == p && matches!(it, Message::CatchUp { after } if *after < index)
            })
        };
        let tells = |(from, message): (ProcessId, &Message)| match *message {
            Message::Chosen { ref entries } => lists_as_chosen(entries, index),
            Message::Accept { ballot, .. } | Message::Heartbeat { ballot, .. }
                if is_kept && ballot < self.promised(p) =>
            {
                false
            }
            Message::Accept { ballot, chosen, .. } => chosen >= index && may_hold(ballot),
            Message::Heartbeat { ballot, chosen } => {
                chosen >= index && may_hold(ballot) || chosen > 0 && answers(from)
            }
            _ => false,
        };
        self.inbox(p).any(tells) || self.all.ids().any(|q| answers(q) && has_asked(q))
    }

    /// True if the ballot of `p` can show it that a slot is chosen.
    fn may_learn_as_leader(&self, p: ProcessId, index: u32) -> bool {
        let Some(ballot) = self.leading_ballot(p) else { return false };
        match &self.all.state_of(p).process.role {
            Role::Leading { votes, .. } => votes.get(&index).is_some_and(|voters| {
                self.may_collect(p, ballot, *voters, |it| {
                    *it == Message::Accepted { ballot, index }
                })
            }),
            Role::Preparing { adopted, .. } => {
                let reports = |(_, it): (_, &Message)| matches!(it, Message::Promise { ballot: of, entries } if *of == ballot && lists_as_chosen(entries, index));
                let knows = |q: ProcessId| self.log(q).get(index).is_some_and(|it| it.is_chosen);
                adopted.get(&index).is_some_and(|entry| entry.is_chosen)
                    || self.inbox(p).any(reports)
                    || self.all.surviving().iter().any(knows)
            }
            Role::Follower => false,
        }
    }
}

fn lists_as_chosen(entries: &[(u32, Entry)], index: u32) -> bool {
    entries.iter().any(|(at, entry)| *at == index && entry.is_chosen)
}
