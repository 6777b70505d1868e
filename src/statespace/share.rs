//! Distributed search: each worker expands the states whose fingerprints are assigned to it.

use crate::tables::{Model, Tables};
use crate::walk::{Row, Walk};

/// A state sent to the worker that owns it: its fingerprint, the move indices that lead to it, and
/// its vector.
pub type Visit = (u64, Vec<u32>, Vec<u32>);

impl Walk {
    /// Returns the initial state.
    pub fn first(&self, tables: &Tables) -> Visit {
        (Row::of(&self.start, self.processes).print(tables), Vec::new(), self.start.clone())
    }

    /// True if a property is violated in this state.
    pub fn is_broken(&self, tables: &Tables, (_, _, row): &Visit) -> bool {
        tables.is_broken(Row::of(row, self.processes).memory)
    }

    /// Passes every successor state to `emit`.
    pub fn expand(
        &self,
        model: &mut dyn Model,
        tables: &mut Tables,
        (print, moves, here): &Visit,
        hand_on: &mut dyn FnMut(Visit),
    ) {
        let (row, mut possible) = (Row::of(here, self.processes), Vec::new());
        row.moves(model, tables, false, &mut possible);
        for (nth, one) in possible.iter().enumerate() {
            let mut next = Vec::new();
            row.write(one, tables, &mut next);
            let way = moves.iter().copied().chain([nth as u32]).collect();
            hand_on((print.wrapping_add(one.weight), way, next.split_off(1)));
        }
    }
}
