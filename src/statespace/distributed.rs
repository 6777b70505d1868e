//! Distributed search: each worker expands the states whose fingerprints are assigned to it.

use crate::exhaustive::{Explorer, StateVector};
use crate::tables::{Model, TransitionTables};

/// A global state sent to the worker that owns it: its fingerprint, the path to it as indices of
/// enabled transitions, and its state vector.
pub type WorkItem = (u64, Vec<u32>, Vec<u32>);

impl Explorer {
    /// Returns the initial global state as the first work item of a distributed search.
    pub fn initial_item(&self, tables: &TransitionTables) -> WorkItem {
        (
            StateVector::from_words(&self.start, self.processes).fingerprint(tables),
            Vec::new(),
            self.start.clone(),
        )
    }

    /// True if a property is violated in the global state of the work item.
    pub fn is_violation(&self, tables: &TransitionTables, (_, _, row): &WorkItem) -> bool {
        tables.is_violation(StateVector::from_words(row, self.processes).monitor_state)
    }

    /// Passes every successor state to `emit`.
    pub fn expand(
        &self,
        model: &mut dyn Model,
        tables: &mut TransitionTables,
        (fingerprint, moves, here): &WorkItem,
        emit: &mut dyn FnMut(WorkItem),
    ) {
        let row = StateVector::from_words(here, self.processes);
        let mut enabled = Vec::new();
        row.enabled_moves(model, tables, false, &mut enabled);
        for (nth, one) in enabled.iter().enumerate() {
            let mut next = Vec::new();
            row.write_successor(one, tables, &mut next);
            let trace = moves.iter().copied().chain([nth as u32]).collect();
            emit((fingerprint.wrapping_add(one.fingerprint_delta), trace, next.split_off(1)));
        }
    }
}
