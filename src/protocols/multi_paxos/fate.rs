//! Which entries can still change.
//!
//! An entry is lost when a new leader proposes another one in its place. By phase 1 it hears what a majority has accepted,
//! and is bound by the entry of the highest ballot. So an entry **can change** if some majority does not have it there, or
//! has another one of a higher ballot. It **stays** once a majority has accepted it in one ballot: whoever asks a majority
//! from then on hears of it. Between the two nobody new could miss it, but it is not chosen yet.

use super::messages::{Ballot, Content, Disk, Entry};
use super::process::{Server, majority};
use bivalent_engine::sim::{GlobalState, ProcessId, ProcessSet};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    /// These could promise a new leader their votes, and leave it free to propose something else.
    CanChange(ProcessSet),
    /// A majority has accepted it in one ballot.
    Stays,
    /// A majority has accepted another one.
    Lost,
    /// Neither is so.
    Depends,
}

/// The disks of all servers, with those that can still take part.
pub struct Outlook<'a> {
    disks: Vec<(ProcessId, &'a Disk)>,
    left: ProcessSet,
    need: u32,
}

impl<'a> Outlook<'a> {
    pub fn of(all: &'a dyn GlobalState<Server>) -> Self {
        let disk = |p| (p, all.slot(p).known(|server| &server.disk));
        Self {
            disks: all.ids().map(disk).collect(),
            left: all.left(),
            need: majority(all.processes()),
        }
    }

    pub fn fate(&self, index: u32, content: Content) -> Fate {
        let all = || self.disks.iter().map(|(p, disk)| (*p, disk.log.get(index)));
        let entries = || all().filter_map(|(_, entry)| entry);
        let is_chosen = |entry: &Entry| {
            let has_it = |it: &Entry| (it.ballot, it.content) == (entry.ballot, entry.content);
            entry.is_chosen || entries().filter(has_it).count() as u32 >= self.need
        };
        if let Some(chosen) = entries().find(is_chosen) {
            return if chosen.content == content { Fate::Stays } else { Fate::Lost };
        }
        // A leader is not bound to it that hears of it only in lower ballots than of another entry, or not at all.
        let others = all().filter(|(p, _)| self.left.contains(*p));
        let others = others.filter_map(|(p, entry)| Some((Some(p), entry?)));
        let others = others.filter(|(_, entry)| entry.content != content);
        let bounds = others.map(|(p, entry)| (p, entry.ballot)).chain([(None, 0)]);
        let free = |(other, ballot): (Option<ProcessId>, Ballot)| {
            let misses =
                |it: Option<Entry>| it.is_none_or(|it| it.content != content || it.ballot < ballot);
            let free = all().filter(|(_, entry)| misses(*entry)).map(|(p, _)| p);
            let free = free.filter(|p| self.left.contains(*p) && Some(*p) != other);
            let enough: ProcessSet =
                other.into_iter().chain(free).take(self.need as usize).collect();
            (enough.len() >= self.need).then_some(enough)
        };
        bounds.into_iter().find_map(free).map_or(Fate::Depends, Fate::CanChange)
    }

    /// What servers have at an index.
    pub fn contents(&self, index: u32) -> Vec<Entry> {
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

    /// The last index at which anybody has an entry.
    pub fn length(&self) -> u32 {
        self.disks.iter().map(|(_, disk)| disk.log.length()).max().unwrap_or_default()
    }
}
