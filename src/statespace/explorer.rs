//! The exhaustive search of the transition tables.

use crate::exhaustive::{Progress, Search, SearchStatus};
use crate::state_vector::{EnabledMove, StateVector};
use crate::table_space::{OMITS_MOVES, TableEvaluator, TableSpace};
use crate::tables::{Id, Model, TransitionTables};
use crate::{FaultCounts, InitialState};

/// One step of an execution found by the search, with its message and transition given as ids.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TraceStep {
    /// The delivered message, if any.
    pub message: Option<Id>,
    /// True if the network duplicated the message, so that a copy stays in transit.
    pub is_duplicate: bool,
    /// The model's id of the transition.
    pub transition: Id,
}

/// A [`Search`] of the global states of a [`Model`].
pub struct Explorer {
    pub(crate) processes: usize,
    own_first: bool,
    pub(crate) search: Search<EnabledMove>,
}

impl Explorer {
    /// Creates a breadth-first search from an initial state.
    ///
    /// With `own_first`, a process receives the messages it sent to itself before any other. This
    /// omits the runs in which those are delayed and lets the search go much deeper.
    pub fn new(
        tables: &TransitionTables,
        (states, monitor_state, mut messages): InitialState,
        budget: FaultCounts,
        own_first: bool,
    ) -> Self {
        messages.retain(|message| !tables.is_dead(states[tables.receiver(*message).0], *message));
        messages.sort_unstable();
        let processes = states.len();
        let start: Vec<u32> =
            states.into_iter().chain([budget.pack(), monitor_state]).chain(messages).collect();
        let state = StateVector::from_words(&start, processes);
        let (fingerprint, head) =
            (state.canonical_fingerprint(tables), start.len() - state.messages.len());
        Self { processes, own_first, search: Search::new(start, fingerprint, head) }
    }

    /// See [`Search::into_depth_first`].
    pub fn into_depth_first(self) -> Self {
        Self { search: self.search.into_depth_first(), ..self }
    }

    /// See [`Search::parallelize`].
    #[cfg(feature = "parallel")]
    pub fn parallelize(&mut self, cluster: &std::sync::Arc<crate::Cluster>, max_bytes: u64) {
        self.search.parallelize(cluster, max_bytes);
    }

    /// The progress of the search. Its marks include the [`FaultCounts::marks`].
    pub fn progress(&self) -> Progress {
        self.search.progress()
    }

    /// True if `own_first` has omitted a move.
    pub fn has_omitted_moves(&self) -> bool {
        self.progress().marks & OMITS_MOVES != 0
    }

    /// See [`Search::advance`].
    pub fn advance(
        &mut self,
        model: &mut dyn Model,
        tables: &mut TransitionTables,
        more: usize,
    ) -> SearchStatus {
        let space = TableSpace { tables, processes: self.processes, own_first: self.own_first };
        self.search.advance(&mut TableEvaluator(model, space), more)
    }

    /// Returns the trace to the violation `to` that [`Self::advance`] has returned.
    pub fn trace_to(&self, tables: &mut TransitionTables, to: u32) -> Vec<TraceStep> {
        let space = TableSpace { tables, processes: self.processes, own_first: self.own_first };
        let path = self.search.path_to(&space, to);
        let step = |(state, one): &(Vec<u32>, _)| {
            StateVector::from_words(state, self.processes).trace_step(one, tables)
        };
        path.iter().map(step).collect()
    }
}
