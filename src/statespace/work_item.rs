//! Global states in a form that any worker can expand, for callers that schedule a search themselves.

use crate::explorer::{Explorer, TraceStep};
use crate::state_vector::{EnabledMove, StateVector};
use crate::tables::{Model, TransitionTables};

/// A global state: its fingerprint, the path to it, and `[1]` if it violates a property.
///
/// It contains no ids, because each worker assigns its own. The path numbers the moves of a state
/// in the order of their successors' fingerprints.
pub type WorkItem = (u64, Vec<u32>, Vec<u32>);

impl Explorer {
    /// Returns the initial state.
    pub fn initial_item(&self, tables: &TransitionTables) -> WorkItem {
        let fingerprint =
            StateVector::from_words(&self.search.start, self.processes).fingerprint(tables);
        (fingerprint, Vec::new(), Vec::new())
    }

    /// Passes every successor state to `emit`.
    pub fn expand(
        &self,
        model: &mut dyn Model,
        tables: &mut TransitionTables,
        (fingerprint, path, _): &WorkItem,
        emit: &mut dyn FnMut(WorkItem),
    ) {
        let (_, words) = self.follow_path(model, tables, path);
        let moves = sorted_moves(&StateVector::from_words(&words, self.processes), model, tables);
        for (nth, one) in moves.iter().enumerate() {
            emit((
                fingerprint.wrapping_add(one.fingerprint_delta),
                path.iter().copied().chain([nth as u32]).collect(),
                tables.is_violation(one.monitor_state).then_some(1).into_iter().collect(),
            ));
        }
    }

    /// Returns the trace along the path of a work item, and the vector of its last state.
    pub fn follow_path(
        &self,
        model: &mut dyn Model,
        tables: &mut TransitionTables,
        path: &[u32],
    ) -> (Vec<TraceStep>, Vec<u32>) {
        let (mut trace, mut words) = (Vec::new(), self.search.start.clone());
        for nth in path {
            let state = StateVector::from_words(&words, self.processes);
            let one = sorted_moves(&state, model, tables).swap_remove(*nth as usize);
            trace.push(state.trace_step(&one, tables));
            let mut next = Vec::new();
            state.write_successor(&one, tables, &mut next);
            words = next.split_off(1);
        }
        (trace, words)
    }
}

fn sorted_moves(
    state: &StateVector,
    model: &mut dyn Model,
    tables: &mut TransitionTables,
) -> Vec<EnabledMove> {
    let mut moves = Vec::new();
    state.enabled_moves(model, tables, false, &mut moves);
    moves.sort_by_key(|one| one.fingerprint_delta);
    moves
}
