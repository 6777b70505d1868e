//! Presents the transition tables and their model to a search.

use crate::FaultCounts;
use crate::lookup::{Evaluating, Lookup};
use crate::misses::{Miss, Misses};
use crate::space::{Evaluator, Listing, StateSpace};
use crate::state_vector::{EnabledMove, StateVector};
use crate::tables::{Id, Model, TransitionTables, splitmix64};
use std::ops::Range;

/// The lowest bit of a miss's first number, which tells the two kinds of transitions apart.
const REACTION: u64 = 0;
const MONITOR_STEP: u64 = 1;

/// The mark of a state of which `own_first` omits some moves.
pub(crate) const OMITS_MOVES: u8 = 1;

/// The global states of a model.
pub(crate) struct TableSpace<'a> {
    pub tables: &'a mut TransitionTables,
    pub processes: usize,
    pub own_first: bool,
}

impl TableSpace<'_> {
    /// Adds the marks, the ample set and the fingerprints to a listing that has its moves.
    #[inline]
    fn complete(&self, state: &StateVector, omits_moves: bool, listing: &mut Listing<EnabledMove>) {
        let budget_left = FaultCounts::unpack(state.budget_left);
        listing.marks = (u8::from(omits_moves) * OMITS_MOVES) | budget_left.marks();

        let (Listing { moves, fingerprints, scratch, .. }, tables) = (&mut *listing, &*self.tables);
        let fingerprint = state.fingerprint(tables);
        let successor = |one| state.successor_fingerprint(fingerprint, one, tables, scratch);
        fingerprints.extend(moves.iter().map(successor));
        listing.ample_process = state.ample_process(tables, moves).filter(|_| !self.own_first);
    }
}

impl StateSpace<EnabledMove> for TableSpace<'_> {
    fn list_moves(&self, state: &[u32], listing: &mut Listing<EnabledMove>) {
        let state = StateVector::from_words(state, self.processes);
        let lookup = &mut Recording(self.tables, &mut listing.misses);
        let omits_moves = state.list_moves(lookup, self.own_first, &mut listing.moves);
        if !listing.misses.has_missed {
            self.complete(&state, omits_moves, listing);
        }
    }

    fn write_successor(&self, state: &[u32], one: &EnabledMove, to: &mut Vec<u32>) -> bool {
        StateVector::from_words(state, self.processes).write_successor(one, self.tables, to);
        self.tables.is_violation(one.monitor_state)
    }

    fn has_ample_sets(&self) -> bool {
        self.tables.dependencies.is_some()
    }

    fn process_of(&self, one: &EnabledMove) -> u32 {
        self.tables.outcome(one.outcome).process
    }
}

/// A model with its tables.
pub(crate) struct TableEvaluator<'a>(pub &'a mut dyn Model, pub TableSpace<'a>);

impl Evaluator<EnabledMove> for TableEvaluator<'_> {
    fn space(&self) -> &dyn StateSpace<EnabledMove> {
        &self.1
    }

    fn expand(&mut self, state: &[u32], listing: &mut Listing<EnabledMove>) -> bool {
        let Self(model, space) = self;
        if model.is_at_resource_limit() {
            return false;
        }
        let state = StateVector::from_words(state, space.processes);
        let lookup = &mut Evaluating(*model, space.tables);
        let omits_moves = state.list_moves(lookup, space.own_first, &mut listing.moves);
        listing.fingerprints.clear();
        space.complete(&state, omits_moves, listing);
        true
    }

    fn evaluate(&mut self, misses: &[Miss]) -> Option<u64> {
        let Self(model, TableSpace { tables, .. }) = self;
        let mut checksum = 0;
        let mut add = |hash: u64| checksum = splitmix64(checksum ^ hash);
        for &[row, column] in misses {
            let evaluations = tables.evaluations;
            let (id, column) = ((row >> 1) as Id, column as Id);
            if row & 1 == REACTION {
                for outcome in tables.react(*model, id, column.checked_sub(1)) {
                    add(tables.outcome(outcome).fingerprint_delta);
                }
            } else {
                let after = tables.step_monitors(*model, id, column);
                add(tables.monitor_delta(id, after));
            }
            if tables.evaluations > evaluations && model.is_at_resource_limit() {
                return None;
            }
        }
        Some(checksum)
    }
}

/// A lookup that only reads the tables, and records its misses.
struct Recording<'a>(&'a TransitionTables, &'a mut Misses);

impl Lookup for Recording<'_> {
    #[inline]
    fn tables(&self) -> &TransitionTables {
        self.0
    }

    // The search calls this for every message of every state, and LLVM ignores a mere hint.
    #[inline(always)]
    fn react(&mut self, state: Id, message: Option<Id>) -> Range<u32> {
        self.0.cached_reaction(state, message).unwrap_or_else(|| {
            let column = message.map_or(0, |id| u64::from(id) + 1);
            self.1.record([u64::from(state) << 1 | REACTION, column]);
            0..0
        })
    }

    #[inline]
    fn step_monitors(&mut self, monitor_state: Id, transition: Id) -> Id {
        self.0.cached_monitor_step(monitor_state, transition).unwrap_or_else(|| {
            self.1.record([u64::from(monitor_state) << 1 | MONITOR_STEP, transition.into()]);
            monitor_state
        })
    }

    #[inline]
    fn has_missed(&self) -> bool {
        self.1.has_missed
    }
}
