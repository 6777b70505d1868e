//! The model checker's part in a search on several workers, within a memory limit.

use super::{ModelChecker, Reductions};
use bivalent_engine::run::Protocol;
use bivalent_statespace::Cluster;
use std::sync::Arc;

/// The approximate memory of one cached transition, in bytes.
const BYTES_PER_TRANSITION: u64 = 48;

impl<P: Protocol> ModelChecker<P> {
    /// Moves a breadth-first search that has not begun to the threads of the current `rayon` pool
    /// and the processes of `cluster`. All processes must then make the same calls. Each call
    /// gives the model what the rest of the search has left of `max_bytes`.
    pub fn parallelize(&mut self, cluster: &Arc<Cluster>, max_bytes: u64) {
        match self.global_search() {
            Some(search) => search.parallelize(cluster, max_bytes),
            None => self.explorer.parallelize(cluster, max_bytes),
        }
        let others = self.explorer.progress().bytes + self.tables.memory_bytes() as u64;
        self.model.max_bytes = max_bytes.saturating_sub(others);
    }

    /// Like [`Self::apply_reductions`], but gives up at about `max_bytes`.
    pub(crate) fn reduce_within(
        &mut self,
        reductions: Reductions,
        max_calls: usize,
        max_bytes: u64,
    ) {
        self.model.max_bytes = max_bytes / 2;
        let affordable = usize::try_from(max_bytes / 2 / BYTES_PER_TRANSITION);
        self.apply_reductions(reductions, max_calls.min(affordable.unwrap_or(usize::MAX)));
    }

    /// Restarts the search as a breadth-first search with the same reductions.
    pub(crate) fn switch_to_breadth_first(&mut self) {
        self.explorer = self.new_explorer();
        self.is_depth_first = false;
    }

    /// The approximate memory use of the process that uses most, in bytes. Unlike
    /// [`Self::total_bytes`], it includes the transition cache.
    pub(crate) fn process_bytes(&self) -> u64 {
        self.total_bytes() + self.tables.memory_bytes() as u64
    }
}
