//! Determines which log entries can still be replaced.
//!
//! An entry is lost when a new leader proposes a different one in its slot. In phase 1, the leader
//! learns what a majority has accepted and must adopt the entry with the highest ballot. An entry
//! therefore **can change** if some majority lacks it or has a different entry with a higher
//! ballot. It is **chosen** once a majority has accepted it in one ballot, because every later
//! majority includes it. In between, no new leader could miss the entry, but it is not chosen yet.

use super::messages::{Ballot, Disk, Entry, SlotValue};
use super::process::Server;
use bivalent_engine::check::majority;
use bivalent_engine::sim::{GlobalState, ProcessId, ProcessSet};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Durability {
    /// The entry can be replaced: a new leader that gets phase 1 promises from these servers may
    /// propose a different one.
    CanChange(ProcessSet),
    /// A majority has accepted the entry in one ballot.
    Chosen,
    /// A different entry has been chosen for the same log slot.
    Lost,
    /// The entry is not chosen, but no majority of the survivors would let a new leader replace it.
    Undetermined,
}

/// The disks of all servers, and the servers that have not crashed permanently.
pub struct ClusterLogs<'a> {
    disks: Vec<(ProcessId, &'a Disk)>,
    survivors: ProcessSet,
    quorum: u32,
}

impl<'a> ClusterLogs<'a> {
    pub fn new(all: &'a dyn GlobalState<Server>) -> Self {
        let disk = |p| (p, all.state_of(p).persistent_state(|server| &server.disk));
        Self {
            disks: all.ids().map(disk).collect(),
            survivors: all.surviving(),
            quorum: majority(all.processes()),
        }
    }

    pub fn durability(&self, index: u32, content: SlotValue) -> Durability {
        let all = || self.disks.iter().map(|(p, disk)| (*p, disk.log.get(index)));
        let entries = || all().filter_map(|(_, entry)| entry);
        let is_chosen = |entry: &Entry| {
            let has_it = |it: &Entry| (it.ballot, it.content) == (entry.ballot, entry.content);
            entry.is_chosen || entries().filter(has_it).count() as u32 >= self.quorum
        };
        if let Some(chosen) = entries().find(is_chosen) {
            return if chosen.content == content { Durability::Chosen } else { Durability::Lost };
        }
        // A leader need not adopt the entry if no promise reports it, or if one reports a different
        // entry with a higher ballot.
        let others = all().filter(|(p, _)| self.survivors.contains(*p));
        let others = others.filter_map(|(p, entry)| Some((Some(p), entry?)));
        let others = others.filter(|(_, entry)| entry.content != content);
        let bounds = others.map(|(p, entry)| (p, entry.ballot)).chain([(None, 0)]);
        let free = |(other, ballot): (Option<ProcessId>, Ballot)| {
            let misses =
                |it: Option<Entry>| it.is_none_or(|it| it.content != content || it.ballot < ballot);
            let free = all().filter(|(_, entry)| misses(*entry)).map(|(p, _)| p);
            let free = free.filter(|p| self.survivors.contains(*p) && Some(*p) != other);
            let enough: ProcessSet =
                other.into_iter().chain(free).take(self.quorum as usize).collect();
            (enough.len() >= self.quorum).then_some(enough)
        };
        bounds.into_iter().find_map(free).map_or(Durability::Undetermined, Durability::CanChange)
    }

    /// Returns the distinct entries that servers have at `index`, highest ballot first.
    pub fn distinct_entries(&self, index: u32) -> Vec<Entry> {
        let mut all: Vec<Entry> =
            self.disks.iter().filter_map(|(_, disk)| disk.log.get(index)).collect();
        all.sort_by_key(|entry| std::cmp::Reverse(entry.ballot));
        let mut found: Vec<Entry> = Vec::new();
        for entry in all {
            if found.iter().all(|known| known.content != entry.content) {
                found.push(entry);
            }
        }
        found
    }

    /// Returns the last index at which any server has an entry.
    pub fn max_length(&self) -> u32 {
        self.disks.iter().map(|(_, disk)| disk.log.length()).max().unwrap_or_default()
    }
}
