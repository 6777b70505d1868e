//! The five safety properties of the paper's figure 3. State Machine Safety is the total order of
//! [`crate::shared::broadcast`].

use super::log::Log;
use super::messages::{Entry, EntryPayload, LogPosition};
use super::process::Server;
use crate::shared::blocks::BlockList;
use crate::shared::broadcast::AtomicBroadcast;
use crate::shared::service::{Client, Request, StateMachine};
use bivalent_engine::check::Invariant;
use bivalent_engine::run::MAX_PROCESSES;
use bivalent_engine::sim::{LocalState, ProcessId, ProcessSet, digest_of};
use bivalent_wire::property::LEADER_COMPLETENESS;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;

impl AtomicBroadcast for Server {
    type Entry = Entry;

    const ORDER_PROPERTY: (&'static str, Phrase) =
        ("state-machine-safety", phrase!("state machine safety", "状态机安全性"));

    fn delivered(&self) -> u32 {
        self.commit_index
    }

    fn entry(&self, index: u32) -> Option<Entry> {
        self.disk.log.get(index)
    }

    fn stores(disk: &Self::Stable, index: u32) -> bool {
        disk.log.length() >= index
    }

    fn carries(message: &Self::Message, index: u32) -> bool {
        match message {
            Self::Message::AppendEntries { prev_log, entries, .. } => {
                prev_log.index < index && index - prev_log.index <= entries.len() as u32
            }
            Self::Message::InstallSnapshot { last_included, .. } => last_included.index >= index,
            _ => false,
        }
    }

    fn is_reply(message: &Self::Message) -> bool {
        matches!(message, Self::Message::ClientReply { .. })
    }

    fn request(entry: Entry) -> Option<Request> {
        if let EntryPayload::Request(request) = entry.content { Some(request) } else { None }
    }

    fn store(&self) -> &StateMachine {
        &self.store
    }

    fn client(&self) -> &Client {
        &self.client
    }

    fn is_member(&self, p: ProcessId) -> bool {
        self.members(MAX_PROCESSES).voters().contains(p)
    }

    /// Covers all that the properties depend on: leadership, term, log and commit index.
    fn order_digest(state: LocalState<'_, Self>) -> u128 {
        let Server { disk, commit_index, .. } = state.process;
        digest_of(&(state.process.is_leader(), disk.current_term, &disk.log, commit_index))
    }
}

/// A leader, and the step at which it was first seen.
type LeaderSince = (ProcessId, u32);

/// Election Safety: at most one leader is elected in a term.
#[derive(Clone, Debug, Default)]
pub struct ElectionSafety(BTreeMap<u32, LeaderSince>);

impl Invariant<Server> for ElectionSafety {
    const NAME: &'static str = "election-safety";
    const TITLE: Phrase = phrase!("election safety", "选举安全性");
    /// The term that has two leaders, and each leader with the step at which it was first seen.
    type Violation = (u32, LeaderSince, LeaderSince);

    fn check(
        &mut self,
        step: u32,
        p: ProcessId,
        state: LocalState<'_, Server>,
    ) -> Option<Self::Violation> {
        let term = state.process.disk.current_term;
        if !state.process.is_leader() {
            return None;
        }
        let first = *self.0.entry(term).or_insert((p, step));
        (first.0 != p).then_some((term, first, (p, step)))
    }

    fn conflicting_processes((_, (p, _), (q, _)): &Self::Violation) -> ProcessSet {
        ProcessSet::from_iter([*p, *q])
    }

    fn describe(
        (term, (p, first), (q, second)): &Self::Violation,
        language: Language,
    ) -> (String, Vec<u32>) {
        let description = say!(
            language,
            "Term {term} has two leaders: {p} since step {first}, and {q} since step {second}.",
            "任期 {term} 有两个领导者：{p}（自第 {first} 步）和 {q}（自第 {second} 步）。"
        );
        (description, vec![*first, *second])
    }

    fn input_digest(state: LocalState<'_, Server>) -> u128 {
        digest_of(&(state.process.is_leader(), state.process.disk.current_term))
    }

    fn fingerprint(&self) -> u128 {
        let leaders: Vec<(u32, ProcessId)> =
            self.0.iter().map(|(term, it)| (*term, it.0)).collect();
        digest_of(&leaders)
    }
}

/// Leader Append-Only: a leader never overwrites or deletes entries in its log.
#[derive(Clone, Debug, Default)]
pub struct LeaderAppendOnly(BTreeMap<ProcessId, (u32, Log)>);

impl Invariant<Server> for LeaderAppendOnly {
    const NAME: &'static str = "append-only";
    const TITLE: Phrase = phrase!("leader append-only", "领导者只追加");
    /// The step at which a leader overwrote or deleted entries, and that leader.
    type Violation = (u32, ProcessId);

    fn check(
        &mut self,
        step: u32,
        p: ProcessId,
        state: LocalState<'_, Server>,
    ) -> Option<Self::Violation> {
        let disk = &state.process.disk;
        if !state.process.is_leader() {
            self.0.remove(&p);
            return None;
        }
        let (term, before) = self.0.insert(p, (disk.current_term, disk.log.clone()))?;
        let is_kept = before.common_prefix_end(&disk.log, 0) >= before.length();
        (term == disk.current_term && !is_kept).then_some((step, p))
    }

    fn describe((step, p): &Self::Violation, language: Language) -> (String, Vec<u32>) {
        let description = say!(
            language,
            "Leader {p} overwrote or deleted entries in its log at step {step}.",
            "领导者 {p} 在第 {step} 步覆盖或删除了自己日志中的条目。"
        );
        (description, vec![*step])
    }

    fn input_digest(state: LocalState<'_, Server>) -> u128 {
        Server::order_digest(state)
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&self.0)
    }
}

/// Log Matching: if two logs have an entry with the same index and term, they are identical up to
/// that index.
#[derive(Clone, Debug, Default)]
pub struct LogMatching {
    logs: BTreeMap<ProcessId, Log>,
    /// The index up to which each pair of logs is identical. The lower server ID comes first.
    common_prefix: BTreeMap<(ProcessId, ProcessId), u32>,
}

impl Invariant<Server> for LogMatching {
    const NAME: &'static str = "log-matching";
    const TITLE: Phrase = phrase!("log matching", "日志匹配");
    /// The step of the violation, the two servers, the first index at which their logs differ, and
    /// the first position from there on that both logs have.
    type Violation = (u32, ProcessId, ProcessId, u32, LogPosition);

    fn check(
        &mut self,
        step: u32,
        p: ProcessId,
        state: LocalState<'_, Server>,
    ) -> Option<Self::Violation> {
        let log = &state.process.disk.log;
        let before = self.logs.get(&p);
        if before.is_some_and(|before| before.ptr_eq(log)) {
            return None;
        }
        let kept = before.map_or(0, |before| before.common_prefix_end(log, 0));
        self.logs.insert(p, log.clone());
        let others = self.logs.iter().filter(|(q, _)| **q != p);
        others.fold(None, |breach, (q, other)| {
            let equal = self.common_prefix.entry((p.min(*q), p.max(*q))).or_default();
            *equal = log.common_prefix_end(other, kept.min(*equal));
            let mut behind = *equal + 1..=log.length().min(other.length());
            let shared = behind.find(|index| log.position_at(*index) == other.position_at(*index));
            breach.or(shared.map(|index| (step, p, *q, *equal + 1, log.position_at(index))))
        })
    }

    fn describe(
        &(step, p, q, first, LogPosition { index, term }): &Self::Violation,
        language: Language,
    ) -> (String, Vec<u32>) {
        let description = match index == first {
            true => say!(
                language,
                "At step {step}, the entries of {p} and {q} at index {index} both have term {term}, but different commands.",
                "第 {step} 步时，{p} 与 {q} 在索引 {index} 处的条目任期都是 {term}，命令却不同。"
            ),
            false => say!(
                language,
                "At step {step}, the entries of {p} and {q} at index {index} both have term {term}, but their logs differ earlier, at index {first}.",
                "第 {step} 步时，{p} 与 {q} 在索引 {index} 处的条目任期都是 {term}，更早的索引 {first} 处的条目却不同。"
            ),
        };
        (description, vec![step])
    }

    fn input_digest(state: LocalState<'_, Server>) -> u128 {
        digest_of(&state.process.disk.log)
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&self.logs)
    }
}

/// The first commitment of an entry at some index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Commitment {
    entry: Entry,
    leader: ProcessId,
    /// The leader's term, which may be later than the entry's.
    term: u32,
    step: u32,
}

/// The state of a leader after its latest step.
#[derive(Clone, Debug, Hash)]
struct Leader {
    term: u32,
    log: Log,
    commit_index: u32,
}

/// Leader Completeness: an entry committed in a term is in the log of every leader of a later term.
#[derive(Clone, Debug, Default)]
pub struct LeaderCompleteness {
    /// The commitments, with index 1 at position 0. `None` if the entry was not seen.
    committed: BlockList<Option<Commitment>>,
    leaders: BTreeMap<ProcessId, Leader>,
}

impl LeaderCompleteness {
    /// Returns the first committed entry at or after `from` that a leader lacks, as (index, step,
    /// term of commitment).
    fn first_missing(&self, from: u32, leader: &Leader) -> Option<(u32, u32, u32)> {
        let from = from.max(leader.log.snapshot_position().index + 1);
        (from..=self.committed.len() as u32).find_map(|index| {
            let Commitment { entry, term, step, .. } = self.commitment(index)?;
            let is_missing = term < leader.term && leader.log.get(index) != Some(entry);
            is_missing.then_some((index, step, term))
        })
    }

    /// Returns the first index at or after `from` at which `leader` has committed one entry and the
    /// leader of a later term another, with that other commitment.
    fn first_conflict(&self, from: u32, leader: &Leader) -> Option<(u32, Commitment)> {
        (from..=leader.commit_index).find_map(|index| {
            let other = self.commitment(index)?;
            let conflicts = other.term > leader.term && other.entry != leader.log.get(index)?;
            conflicts.then_some((index, other))
        })
    }

    fn commitment(&self, index: u32) -> Option<Commitment> {
        *self.committed.get(index as usize - 1)?
    }
}

impl Invariant<Server> for LeaderCompleteness {
    const NAME: &'static str = LEADER_COMPLETENESS;
    const TITLE: Phrase = phrase!("leader completeness", "领导者完整性");
    /// The step of the violation, the leader, its term, and the committed entry that it lacks as
    /// (index, step, term of commitment).
    type Violation = (u32, ProcessId, u32, (u32, u32, u32));

    fn check(
        &mut self,
        step: u32,
        p: ProcessId,
        state: LocalState<'_, Server>,
    ) -> Option<Self::Violation> {
        let Server { disk, commit_index, .. } = state.process;
        if !state.process.is_leader() {
            self.leaders.remove(&p);
            return None;
        }

        let term = disk.current_term;
        let known = self.committed.len() as u32;
        for index in known + 1..=*commit_index {
            let entry = disk.log.get(index);
            self.committed.push(entry.map(|entry| Commitment { entry, leader: p, term, step }));
        }
        let now = Leader { term, log: disk.log.clone(), commit_index: *commit_index };
        let before = self.leaders.insert(p, now).filter(|before| before.term == term);

        // A deposed leader may commit at an index that a later leader has already filled. That
        // leader then lacks this entry.
        if let Some(before) = &before
            && let Some((index, other)) =
                self.first_conflict(before.commit_index + 1, &self.leaders[&p])
        {
            return Some((step, other.leader, other.term, (index, step, term)));
        }

        // A new leader is checked against all committed entries, and a newly committed entry
        // against all leaders.
        self.leaders.iter().find_map(|(q, leader)| {
            let from = if *q == p && before.is_none() { 1 } else { known + 1 };
            Some((step, *q, leader.term, self.first_missing(from, leader)?))
        })
    }

    fn describe(
        (step, p, term, (index, then, since)): &Self::Violation,
        language: Language,
    ) -> (String, Vec<u32>) {
        let description = say!(
            language,
            "Entry {index} was committed in term {since} at step {then}, but {p}, the leader of term {term}, does not have it.",
            "条目 {index} 已在第 {then} 步（任期 {since}）提交，任期 {term} 的领导者 {p} 却没有该条目。"
        );
        let mut steps = vec![*then, *step];
        steps.dedup();
        (description, steps)
    }

    fn input_digest(state: LocalState<'_, Server>) -> u128 {
        Server::order_digest(state)
    }

    fn fingerprint(&self) -> u128 {
        let committed = self.committed.iter().map(|it| it.map(|it| (it.term, it.entry)));
        digest_of(&(committed.collect::<Vec<_>>(), &self.leaders))
    }
}
