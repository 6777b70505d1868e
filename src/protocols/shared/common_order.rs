//! The check behind every total order property: correct processes have the same entry at each
//! position of a sequence.

use bivalent_engine::sim::{ProcessId, ProcessSet, digest_of};
use std::collections::{BTreeMap, BTreeSet};
use std::hash::Hash;
use std::sync::Arc;

/// The number of positions in a block. Clones share blocks, so that snapshots of a long run are cheap.
const BLOCK_SIZE: u32 = 32;

type Block<E, D> = BTreeMap<u32, Report<E, D>>;

/// An entry at one position, and the processes that have it there.
#[derive(Clone, Debug)]
pub struct Report<E, D = ()> {
    pub entry: E,
    /// A description of the entry's first report. It is not compared.
    pub detail: D,
    /// Each process with the step of its first report, the earliest first. Never empty.
    pub by: Vec<(ProcessId, u32)>,
}

/// Two different entries at one position.
#[derive(Clone, Debug)]
pub struct Divergence<E, D = ()> {
    pub position: u32,
    pub earlier: Report<E, D>,
    pub later: Report<E, D>,
}

/// The entries that correct processes have reported, and the first divergence.
#[derive(Clone, Debug)]
pub struct CommonOrder<E, D = ()> {
    blocks: BTreeMap<u32, Arc<Block<E, D>>>,
    faulty: ProcessSet,
    divergence: Option<Divergence<E, D>>,
}

impl<E, D> Report<E, D> {
    pub fn processes(&self) -> impl Iterator<Item = ProcessId> {
        self.by.iter().map(|(p, _)| *p)
    }
}

impl<E, D> Divergence<E, D> {
    /// Returns the processes that have either entry.
    pub fn processes(&self) -> ProcessSet {
        self.earlier.processes().chain(self.later.processes()).collect()
    }

    /// Returns the steps of all reports of either entry, in increasing order.
    pub fn steps(&self) -> Vec<u32> {
        let all = self.earlier.by.iter().chain(&self.later.by).map(|(_, step)| *step);
        all.collect::<BTreeSet<u32>>().into_iter().collect()
    }
}

impl<E, D> Default for CommonOrder<E, D> {
    fn default() -> Self {
        Self { blocks: BTreeMap::new(), faulty: ProcessSet::default(), divergence: None }
    }
}

impl<E: Clone + PartialEq + Hash, D: Clone> CommonOrder<E, D> {
    /// Records that `p` has `entry` at `position`, unless `p` is faulty.
    pub fn record(&mut self, position: u32, (p, step): (ProcessId, u32), entry: E, detail: D) {
        if self.faulty.contains(p) {
            return;
        }
        let block = Arc::make_mut(self.blocks.entry(position / BLOCK_SIZE).or_default());
        let later = Report { entry, detail, by: vec![(p, step)] };
        match block.get_mut(&position) {
            None => {
                block.insert(position, later);
            }
            Some(known) if known.entry != later.entry => {
                let earlier = known.clone();
                self.divergence.get_or_insert(Divergence { position, earlier, later });
            }
            Some(known) if known.processes().any(|q| q == p) => {}
            Some(known) => known.by.push((p, step)),
        }
    }

    /// Withdraws the reports of `p` and ignores its later ones. A divergence from the time when it
    /// was correct remains.
    pub fn exclude_faulty(&mut self, p: ProcessId) {
        if !self.faulty.insert(p) {
            return;
        }
        for block in self.blocks.values_mut() {
            Arc::make_mut(block).retain(|_, report| {
                report.by.retain(|(q, _)| *q != p);
                !report.by.is_empty()
            });
        }
    }

    pub fn is_faulty(&self, p: ProcessId) -> bool {
        self.faulty.contains(p)
    }

    pub fn divergence(&self) -> Option<&Divergence<E, D>> {
        self.divergence.as_ref()
    }

    /// Returns the positions that have an entry, in increasing order.
    pub fn positions(&self) -> impl DoubleEndedIterator<Item = u32> {
        self.blocks.values().flat_map(|block| block.keys().copied())
    }

    pub fn fingerprint(&self) -> u128 {
        let reports = self.blocks.values().flat_map(|block| block.iter());
        let entries: Vec<(u32, &E)> = reports.map(|(at, report)| (*at, &report.entry)).collect();
        digest_of(&(entries, self.faulty, self.divergence.is_some()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_entries_of_correct_processes_diverge() {
        let mut order = CommonOrder::default();
        let [p, q, r] = [0, 1, 2].map(ProcessId);
        order.record(40, (p, 1), 'a', ());
        let snapshot = order.clone();
        order.exclude_faulty(p);
        order.record(40, (q, 2), 'b', ());
        order.record(40, (p, 3), 'c', ());
        assert!(order.divergence().is_none());

        order = snapshot;
        order.record(40, (r, 2), 'a', ());
        order.record(40, (q, 3), 'b', ());
        order.exclude_faulty(q);
        let divergence = order.divergence().expect("q was correct at step 3");
        assert_eq!((divergence.position, divergence.steps()), (40, vec![1, 2, 3]));
    }
}
