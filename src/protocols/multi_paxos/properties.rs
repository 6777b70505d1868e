//! The properties of Multi-Paxos: agreement in each slot, and the order in which servers apply
//! their logs.

use super::messages::{Entry, Message, SlotValue};
use super::process::{Bug, Role, Server, majority};
use crate::broadcast::AtomicBroadcast;
use crate::progress::{LogReplica, ReplicationState};
use crate::service::{Client, Request, StateMachine};
use bivalent_engine::check::Invariant;
use bivalent_engine::sim::{GlobalState, LocalState, ProcessId, ProcessSet, digest_of};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;

impl AtomicBroadcast for Server {
    type Entry = SlotValue;

    const ORDER_PROPERTY: (&'static str, Phrase) = ("order", phrase!("total order", "全序"));

    fn delivered(&self) -> u32 {
        self.applied
    }

    fn entry(&self, index: u32) -> Option<SlotValue> {
        let chosen = self.disk.log.get(index).filter(|entry| entry.is_chosen);
        Some(chosen.map_or(SlotValue::NoOp, |entry| entry.content))
    }

    fn stores(disk: &Self::Stable, index: u32) -> bool {
        disk.log.get(index).is_some()
    }

    fn carries(message: &Self::Message, index: u32) -> bool {
        match message {
            Self::Message::Accept { index: at, .. } => *at == index,
            Self::Message::Promise { entries, .. } | Self::Message::Chosen { entries } => {
                entries.iter().any(|(at, _)| *at == index)
            }
            _ => false,
        }
    }

    fn lacks_quorum(all: &dyn GlobalState<Self>) -> bool {
        let left = all.surviving();
        let need = majority(all.processes());
        let is_powerless = |server: &Server| match &server.role {
            _ if server.config.bug != Bug::None => false,
            Role::Follower => true,
            Role::Preparing { promises, .. } => promises.union(left).len() < need,
            Role::Leading { votes, .. } => {
                votes.values().all(|voters| voters.union(left).len() < need)
                    && !is_known_chosen(all, server.applied + 1)
            }
        };
        left.len() < need && left.iter().all(|p| is_powerless(all.state_of(p).process))
    }

    fn may_catch_up(all: &dyn GlobalState<Self>, p: ProcessId, index: u32) -> bool {
        let own = all.state_of(p).stable.log.get(index).is_some_and(|entry| entry.is_chosen);
        own || may_learn(all) && is_known_chosen(all, index)
    }

    fn is_reply(message: &Message) -> bool {
        matches!(message, Message::ClientReply { .. })
    }

    fn request(entry: SlotValue) -> Option<Request> {
        if let SlotValue::Request(request) = entry { Some(request) } else { None }
    }

    fn store(&self) -> &StateMachine {
        &self.store
    }

    fn client(&self) -> &Client {
        &self.client
    }

    fn order_digest(state: LocalState<'_, Self>) -> u128 {
        digest_of(&(state.process.applied, &state.process.disk.log))
    }
}

/// The invariant that no two different entries are chosen at the same log index.
#[derive(Clone, Debug, Default)]
pub struct SlotAgreement {
    /// The value chosen at each index, with the first server that learned it and the step.
    chosen: BTreeMap<u32, (SlotValue, ProcessId, u32)>,
    /// The index up to which each server's log has been checked.
    checked_up_to: BTreeMap<ProcessId, u32>,
}

impl Invariant<Server> for SlotAgreement {
    const NAME: &'static str = "one-value";
    const TITLE: Phrase = phrase!("one value per slot", "每个槽位只选定一个值");
    /// The log index, and the (server, step) of the two conflicting values.
    type Violation = (u32, (ProcessId, u32), (ProcessId, u32));

    fn check(
        &mut self,
        step: u32,
        p: ProcessId,
        state: LocalState<'_, Server>,
    ) -> Option<Self::Violation> {
        let Server { disk, applied, .. } = state.process;
        // Applied entries do not change.
        let before = self.checked_up_to.insert(p, *applied).unwrap_or_default().min(*applied);
        let mut breach = None;
        for (index, entry) in disk.log.entries_after(before).filter(|(_, entry)| entry.is_chosen) {
            let (known, q, then) = *self.chosen.entry(index).or_insert((entry.content, p, step));
            if known != entry.content {
                breach = breach.or(Some((index, (q, then), (p, step))));
            }
        }
        breach
    }

    fn describe(
        (index, (p, then), (q, step)): &Self::Violation,
        language: Language,
    ) -> (String, Vec<u32>) {
        let description = say!(
            language,
            "In slot {index}, {p} learned that one entry was chosen (step {then}), and {q} another (step {step}).",
            "在槽位 {index}，{p} 认为选定了一个条目（第 {then} 步），{q} 认为选定的是另一个（第 {step} 步）。"
        );
        (description, vec![*then, *step])
    }

    fn input_digest(state: LocalState<'_, Server>) -> u128 {
        Server::order_digest(state)
    }

    fn fingerprint(&self) -> u128 {
        let chosen: Vec<_> = self.chosen.iter().map(|(index, it)| (*index, it.0)).collect();
        digest_of(&(chosen, &self.checked_up_to))
    }
}

impl LogReplica for Server {
    fn replication(state: LocalState<'_, Self>) -> ReplicationState {
        let Server { disk, applied, .. } = state.process;
        // Leftover entries from an earlier ballot do not count, because a later leader may
        // overwrite them.
        let is_open = |entry: Entry| entry.is_chosen || entry.ballot == disk.promised;
        ReplicationState {
            commit_index: *applied,
            has_uncommitted_entries: disk
                .log
                .entries_after(*applied)
                .any(|(_, entry)| is_open(entry)),
            members: ProcessSet::from_count(ProcessSet::CAPACITY),
            recency: (0, 0, false),
        }
    }

    fn stuck(all: &dyn GlobalState<Self>, waiting: ProcessSet, target: u32) -> ProcessSet {
        if all.surviving().len() >= majority(all.processes()) || may_learn(all) {
            return ProcessSet::default();
        }
        waiting.iter().filter(|p| !has_all_chosen(all.state_of(*p), target)).collect()
    }
}

/// True if a server has all chosen entries up to `target`, and no gap before a later chosen one.
/// Entries that are only accepted do not count, because it waits for them only while their ballot
/// lasts. For a server that is down, its disk is used.
fn has_all_chosen(local_state: LocalState<'_, Server>, target: u32) -> bool {
    let log = &local_state.persistent_state(|server| &server.disk).log;
    let is_chosen = |index: &u32| log.get(*index).is_some_and(|entry| entry.is_chosen);
    let known = match local_state.status.is_down() {
        true => (1..=log.length()).take_while(is_chosen).count() as u32,
        false => local_state.process.applied,
    };
    known >= target.max(1) && log.entries_after(known).all(|(_, entry)| !entry.is_chosen)
}

/// True if a surviving server or an in-flight message knows that the entry at `index` is chosen.
fn is_known_chosen(all: &dyn GlobalState<Server>, index: u32) -> bool {
    let knows = |local_state: LocalState<'_, Server>| {
        let logs = [&local_state.process.disk.log, &local_state.stable.log];
        logs.iter().any(|log| log.get(index).is_some_and(|entry| entry.is_chosen))
    };
    let says = |message: &Message| match message {
        Message::Accept { chosen, .. } | Message::Heartbeat { chosen, .. } => *chosen >= index,
        Message::Promise { entries, .. } | Message::Chosen { entries } => {
            entries.iter().any(|(at, entry)| *at == index && entry.is_chosen)
        }
        _ => false,
    };
    all.surviving().iter().any(|p| knows(all.state_of(p)))
        || all.messages().any(|(_, one)| says(one.message))
}

/// True if a minority may still learn a chosen entry, from a leader or from messages that crashed
/// servers have sent.
fn may_learn(all: &dyn GlobalState<Server>) -> bool {
    let left = all.surviving();
    let need = majority(all.processes());
    let may_tell = |server: &Server| match &server.role {
        Role::Follower => false,
        Role::Preparing { promises, .. } => promises.union(left).len() >= need,
        Role::Leading { votes, .. } => {
            server.disk.log.entries_after(0).any(|(_, entry)| entry.is_chosen)
                || votes.values().any(|voters| voters.union(left).len() >= need)
        }
    };
    let helps = |from: ProcessId, message: &Message| match message {
        Message::Promise { .. } | Message::Accepted { .. } => !left.contains(from),
        Message::Accept { chosen, .. } | Message::Heartbeat { chosen, .. } => *chosen > 0,
        Message::CatchUp { .. } | Message::Chosen { .. } => true,
        Message::Prepare { .. }
        | Message::Rejected { .. }
        | Message::ClientRequest(_)
        | Message::ClientReply { .. }
        | Message::NotLeader { .. } => false,
    };
    left.iter().any(|p| may_tell(all.state_of(p).process))
        || all.messages().any(|(_, one)| left.contains(one.to) && helps(one.id.from, one.message))
}
