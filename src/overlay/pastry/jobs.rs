//! Long operations on a large overlay, which run in slices.

use super::Pastry;
use crate::population::shuffle;
use crate::{Node, Progress};
use bivalent_engine::sim::{KeyedRng, RngStream};

/// The key of the random draws for the order of joins.
const JOIN_ORDER: u64 = 0x6f72;

pub trait Job {
    /// Takes about `budget` steps: lookups made or messages delivered.
    fn advance(&mut self, pastry: &mut Pastry, budget: u64) -> Progress;

    /// Runs the job to completion.
    fn finish(&mut self, pastry: &mut Pastry) {
        while !self.advance(pastry, 1 << 10).is_done() {}
    }
}

impl Pastry {
    /// Takes up to `budget` steps. A step delivers a message or, if the queue is empty, calls
    /// `start_next`. Returns true once that returns false.
    pub(super) fn run_in_sequence(
        &mut self,
        budget: u64,
        mut start_next: impl FnMut(&mut Self) -> bool,
    ) -> bool {
        (0..budget).any(|_| !self.network.step() && !start_next(self))
    }

    /// Returns the nodes that are down, in a random order.
    pub fn join_order(&self) -> Vec<Node> {
        let all = 0..self.population().len();
        let mut nodes: Vec<Node> = all.filter(|node| !self.network.up().contains(*node)).collect();
        let mut rng = KeyedRng::keyed(self.settings().seed, RngStream::Workload, 0, JOIN_ORDER);
        shuffle(&mut nodes, &mut rng);
        nodes
    }
}

/// Joins in batches. Each batch starts when the previous one has finished.
#[derive(Clone, Debug)]
pub struct Joins {
    order: Vec<Node>,
    next: usize,
    batch: usize,
}

impl Joins {
    /// Lets `nodes` join in order, `batch` at a time.
    pub fn new(nodes: Vec<Node>, batch: u32) -> Self {
        Self { order: nodes, next: 0, batch: batch.max(1) as usize }
    }

    /// Lets all nodes that are down join, `batch` at a time.
    pub fn all(pastry: &Pastry, batch: u32) -> Self {
        Self::new(pastry.join_order(), batch)
    }
}

impl Job for Joins {
    fn advance(&mut self, pastry: &mut Pastry, budget: u64) -> Progress {
        let is_done = pastry.run_in_sequence(budget, |pastry| {
            // The first node founds the overlay alone.
            let size = if pastry.members().is_empty() { 1 } else { self.batch };
            let batch = &self.order[self.next..(self.next + size).min(self.order.len())];
            batch.iter().for_each(|node| pastry.network.join(*node));
            self.next += batch.len();
            !batch.is_empty()
        });
        let done = if is_done { self.next } else { self.next.saturating_sub(1) };
        Progress { done: done as u64, total: self.order.len() as u64 }
    }
}

/// One round of keep-alives by each member in turn, with the repairs that follow.
#[derive(Clone, Debug, Default)]
pub struct Upkeep {
    next: Node,
}

impl Job for Upkeep {
    fn advance(&mut self, pastry: &mut Pastry, budget: u64) -> Progress {
        let end = pastry.population().len();
        let is_done = pastry.run_in_sequence(budget, |pastry| {
            let has_next = self.next < end;
            if has_next {
                pastry.network.run_tasks(self.next);
                self.next += 1;
            }
            has_next
        });
        let done = if is_done { end } else { self.next.min(end.saturating_sub(1)) };
        Progress { done: done.into(), total: end.into() }
    }
}
