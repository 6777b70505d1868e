//! A Raft server's log.

use super::membership::MembershipChange;
use super::messages::{Entry, EntryPayload, LogPosition};
use crate::shared::blocks::BlockList;
use std::sync::Arc;

/// A log, indexed from 1. The entries up to `start` have been compacted into the snapshot.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Log {
    start: LogPosition,
    entries: BlockList<Entry>,
    /// The membership changes in the log, as (index, change).
    changes: Arc<Vec<(u32, MembershipChange)>>,
}

impl Log {
    /// Creates an empty log that follows a snapshot.
    pub fn after_snapshot(start: LogPosition) -> Self {
        Self { start, ..Self::default() }
    }

    /// Returns the position of the last entry included in the snapshot.
    pub fn snapshot_position(&self) -> LogPosition {
        self.start
    }

    pub fn length(&self) -> u32 {
        self.start.index + self.entries.len() as u32
    }

    fn offset(&self, index: u32) -> Option<usize> {
        index.checked_sub(self.start.index + 1).map(|offset| offset as usize)
    }

    /// Returns the entry at `index`, or `None` if there is none or it has been compacted.
    pub fn get(&self, index: u32) -> Option<Entry> {
        self.entries.get(self.offset(index)?).copied()
    }

    /// Returns the index and term of the entry at `index`. The term is 0 if the entry is unknown.
    pub fn position_at(&self, index: u32) -> LogPosition {
        if index == self.start.index {
            return self.start;
        }
        LogPosition { term: self.get(index).map_or(0, |entry| entry.term), index }
    }

    pub fn last(&self) -> LogPosition {
        self.position_at(self.length())
    }

    /// Returns the entries after `index`, in order.
    pub fn entries_after(&self, index: u32) -> impl DoubleEndedIterator<Item = Entry> {
        (index + 1..=self.length()).filter_map(|index| self.get(index))
    }

    /// Returns the first index whose term is at least `term`, or the next free index.
    pub fn first_index_of_term(&self, term: u32) -> u32 {
        // Binary search works because terms never decrease.
        let mut low = self.start.index + 1;
        let mut high = self.length() + 1;
        while low < high {
            let middle = low.midpoint(high);
            if self.position_at(middle).term < term { low = middle + 1 } else { high = middle }
        }
        low
    }

    /// Returns the last index whose term is at most `term`.
    pub fn last_index_of_term(&self, term: u32) -> u32 {
        self.first_index_of_term(term + 1) - 1
    }

    /// Returns the membership changes in the log, with their indices.
    pub fn membership_changes(&self) -> &[(u32, MembershipChange)] {
        &self.changes
    }

    pub fn push(&mut self, entry: Entry) {
        self.entries.push(entry);
        if let EntryPayload::Change(change) = entry.content {
            let index = self.length();
            Arc::make_mut(&mut self.changes).push((index, change));
        }
    }

    /// Removes the entries after `index`.
    pub fn truncate(&mut self, index: u32) {
        self.entries.truncate(index.saturating_sub(self.start.index) as usize);
        if self.changes.last().is_some_and(|(at, _)| *at > index) {
            Arc::make_mut(&mut self.changes).retain(|(at, _)| *at <= index);
        }
    }

    /// Discards the entries up to `index`, which a snapshot now covers.
    pub fn compact(&mut self, index: u32) {
        let mut rest = Self::after_snapshot(self.position_at(index));
        self.entries_after(index).for_each(|entry| rest.push(entry));
        *self = rest;
    }

    /// Returns the last index up to which both logs match, given that they match up to `known`.
    /// Compacted entries are assumed to match.
    pub fn common_prefix_end(&self, other: &Self, known: u32) -> u32 {
        if self.start == other.start && known <= self.start.index {
            return self.start.index + self.entries.common_prefix_len(&other.entries) as u32;
        }
        let from = known.max(self.start.index).max(other.start.index);
        let last = self.length().min(other.length());
        (from + 1..=last)
            .find(|index| self.get(*index) != other.get(*index))
            .map_or(last.max(from), |it| it - 1)
    }

    /// True if both logs point to the same memory, which proves them equal without comparing
    /// entries.
    pub fn ptr_eq(&self, other: &Self) -> bool {
        self.start == other.start && self.entries.ptr_eq(&other.entries)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::messages::EntryPayload;

    fn log(terms: impl IntoIterator<Item = u32>) -> Log {
        let mut log = Log::default();
        terms.into_iter().for_each(|term| log.push(Entry { term, content: EntryPayload::NoOp }));
        log
    }

    #[test]
    fn log_behaves_like_a_vec_across_block_boundaries() {
        for length in [0, 1, 127, 128, 129, 256, 1000] {
            let terms: Vec<u32> = (0..length).map(|nth| 1 + nth / 3).collect();
            let whole = log(terms.clone());
            assert!(whole.entries_after(0).map(|it| it.term).eq(terms.iter().copied()));
            for cut in [0, 1, 127, 128, 129, 255, 256, 999, 1000] {
                let mut part = whole.clone();
                part.truncate(cut);
                assert_eq!(
                    part,
                    log(terms.iter().copied().take(cut as usize)),
                    "{length} cut to {cut}"
                );
                assert_eq!(part.common_prefix_end(&whole, 0), cut.min(length));
            }
            for term in [1, 2, 50, 1000] {
                let before = terms.iter().filter(|it| **it < term).count() as u32;
                assert_eq!(whole.first_index_of_term(term), before + 1);
            }
        }
    }
}
