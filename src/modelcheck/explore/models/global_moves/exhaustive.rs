//! Presents a [`System`] to the exhaustive [`Search`], and looks for fair loops among its states.

use super::cycles::{can_always_continue_fairly, has_steered_cycle};
use super::fairness::{Ending, Trace};
use super::graph::{Edge, Graph};
use super::reduction::DeadMessages;
use super::state::{Move, State};
use super::system::{Successor, System};
use crate::explore::cache::Miss;
use crate::explore::{Obstacle, TargetKind};
use bivalent_engine::run::Protocol;
use bivalent_engine::sim::digest_of;
use bivalent_statespace::{
    Evaluator, FaultCounts, Listing, Progress, Search, SearchStatus, StateSpace,
};
use bivalent_wire::property::TERMINATION;
use std::sync::{Mutex, MutexGuard, PoisonError};

/// The number of cache misses that are computed between two checks of the memory limit.
const MISSES_PER_CHECK: usize = 256;

/// The number of visited states at which loops are first looked for. It doubles each time.
const FIRST_LOOP_CHECK: usize = 1024;

/// The marks of a state with a move that counts as a timeout, and of one with a crash.
pub const HAS_TIMEOUT: u8 = 1;
pub const HAS_CRASH: u8 = 2;

/// The states of a system.
pub struct Space<P: Protocol> {
    pub system: System<P>,
    /// `None` without reduction.
    dead: Option<DeadMessages>,
    /// The expanded states; empty unless liveness is checked.
    graph: Mutex<Graph>,
    /// True if nothing can be violated once all goals are reached.
    ends_at_goal: bool,
    max_bytes: u64,
    #[cfg(feature = "cli")]
    uses_threads: bool,
}

impl<P: Protocol> Space<P> {
    fn graph(&self) -> MutexGuard<'_, Graph> {
        self.graph.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The approximate memory use in bytes, identical on every platform.
    fn bytes(&self) -> u64 {
        self.system.cache.bytes() + self.graph().bytes + self.dead.as_ref().map_or(0, |it| it.bytes)
    }

    /// Applies a move, and then delivers dead messages. Passes those deliveries to `record`.
    fn apply(
        &self,
        state: &State,
        one: Move,
        record: impl FnMut(Move),
    ) -> Result<Option<Successor>, Miss> {
        let mut next = self.system.try_apply(state, one)?;
        if let (Some(dead), Some(next)) = (&self.dead, &mut next) {
            dead.deliver(&self.system, &mut next.state, record);
        }
        Ok(next)
    }

    /// Inserts the deliveries of dead messages into a trace, unless they may as well stay in transit.
    fn complete(&self, Trace { moves, mut ending }: Trace) -> Option<Trace> {
        let (mut state, mut all, mut starts) = (self.system.start.clone(), Vec::new(), Vec::new());
        let must_arrive = self.system.rules().distinguishes_loss();
        for one in moves {
            starts.push(all.len());
            all.push(one);
            state =
                self.apply(&state, one, |it| all.extend(must_arrive.then_some(it))).ok()??.state;
        }
        if let Ending::Loop { length, .. } = &mut ending {
            *length = all.len() - starts[starts.len() - *length];
        }
        Some(Trace { moves: all, ending })
    }

    fn map<T: Send>(
        &self,
        misses: &[[u64; 2]],
        work: impl Fn(&[u64; 2]) -> T + Send + Sync,
    ) -> Vec<T> {
        #[cfg(feature = "cli")]
        if self.uses_threads {
            use rayon::prelude::*;
            return misses.par_iter().with_min_len(8).map(work).collect();
        }
        misses.iter().map(work).collect()
    }
}

impl<P: Protocol> StateSpace<Move> for Space<P> {
    fn list_moves(&self, words: &[u32], listing: &mut Listing<Move>) {
        let (system, state) = (&self.system, State::read(words));
        let (mut moves, mut edges) = (Vec::new(), system.rules().checks_liveness.then(Vec::new));
        let is_over = self.ends_at_goal && system.unmet(&state).is_empty();
        let has_timeout = !is_over && system.list_moves(&state, &mut moves);
        let (budget, usage) = (system.rules().budget, state.usage);
        let budget_left = FaultCounts {
            timeouts: budget.timeouts.saturating_sub(usage.timeouts),
            duplicates: budget.duplicates.saturating_sub(usage.duplicates),
            ..FaultCounts::NONE
        };
        listing.marks = (u8::from(has_timeout) * HAS_TIMEOUT)
            | (u8::from(usage.crashes > 0) * HAS_CRASH)
            | budget_left.marks();

        for one in moves {
            system.variants(&state, one, |one| match self.apply(&state, one, drop) {
                Ok(Some(next)) => {
                    let to = next.state.loop_fingerprint();
                    listing.moves.push(one);
                    listing.fingerprints.push(to.wrapping_add(next.state.timeouts_hash()));
                    if let Some(edges) = &mut edges {
                        edges.push(Edge { to, one, step: next.step, repetition: next.repetition });
                    }
                }
                Ok(None) => {}
                Err(miss) => {
                    listing.misses.record(miss.to_numbers());
                    edges = None;
                }
            });
        }
        if let Some(edges) = edges {
            let is_cut_off = has_timeout && budget_left.timeouts == 0 && system.is_quiet(&state);
            self.graph().insert(&state, words, edges, is_cut_off);
        }
    }

    fn write_successor(&self, state: &[u32], one: &Move, to: &mut Vec<u32>) -> bool {
        let next = self.apply(&State::read(state), *one, drop).ok().flatten();
        let next = next.expect("a listed move is cached and enabled").state;
        let start = to.len();
        to.push(0);
        next.write(to);
        to[start] = (to.len() - start - 1) as u32;
        self.system.ending(&next).is_some()
    }
}

impl<P: Protocol> Evaluator<Move> for Space<P> {
    fn space(&self) -> &dyn StateSpace<Move> {
        self
    }

    fn evaluate(&mut self, misses: &[[u64; 2]]) -> Option<u64> {
        let mut misses = misses.to_vec();
        misses.sort_unstable();
        misses.dedup();
        for batch in misses.chunks(MISSES_PER_CHECK) {
            let cache = &self.system.cache;
            let results = self.map(batch, |numbers| {
                let miss = Miss::from_numbers(*numbers);
                (!cache.environment.is_out_of_operations()).then(|| (miss, cache.compute(miss)))
            });
            for result in results {
                let (miss, computed) = result?;
                self.system.cache.insert(miss, computed);
            }
            if self.bytes() > self.max_bytes {
                return None;
            }
        }
        // The size counts the interned values and their words, so it reveals different results.
        Some(digest_of(&self.system.cache.bytes()) as u64)
    }
}

pub struct GlobalSearch<P: Protocol> {
    pub space: Space<P>,
    search: Search<Move>,
    next_loop_check: usize,
    found: Option<Trace>,
    pub is_exhausted: bool,
}

impl<P: Protocol> GlobalSearch<P> {
    pub fn new(system: System<P>, dead: Option<DeadMessages>, is_depth_first: bool) -> Self {
        let mut start = Vec::new();
        system.start.write(&mut start);
        let search = Search::new(start, system.start.fingerprint(), usize::MAX);
        let checks_liveness = system.rules().checks_liveness;
        let monitors = &system.cache.monitor_set(0).monitors;
        let ends_at_goal = system.cache.environment.target == TargetKind::Nontermination
            && monitors.iter().all(|it| it.name() == TERMINATION);

        Self {
            search: if is_depth_first { search.into_depth_first() } else { search },
            next_loop_check: if checks_liveness { FIRST_LOOP_CHECK } else { usize::MAX },
            found: system.ending(&system.start).map(|ending| Trace { moves: Vec::new(), ending }),
            is_exhausted: false,
            space: Space {
                ends_at_goal,
                system,
                dead,
                graph: Mutex::default(),
                max_bytes: u64::MAX,
                #[cfg(feature = "cli")]
                uses_threads: false,
            },
        }
    }

    /// Restarts the search depth first, with the same reduction.
    pub fn into_depth_first(self) -> Self {
        Self::new(self.space.system, self.space.dead, true)
    }

    pub fn counterexample(&self) -> Option<Trace> {
        self.space.complete(self.found.clone()?)
    }

    /// See [`Search::parallelize`]. Loops need the whole graph, so each process searches for them alone.
    #[cfg(feature = "cli")]
    pub fn parallelize(&mut self, cluster: &std::sync::Arc<crate::Cluster>, max_bytes: u64) {
        self.space.uses_threads = true;
        match self.space.system.rules().checks_liveness {
            true => self.search.parallelize(&Default::default(), max_bytes),
            false => self.search.parallelize(cluster, max_bytes),
        }
    }

    pub fn progress(&self) -> Progress {
        let progress = self.search.progress();
        Progress { bytes: progress.bytes + self.space.bytes(), ..progress }
    }

    /// Visits about `more` further states; fewer if a resource limit is reached.
    pub fn advance(&mut self, more: usize, max_bytes: u64) -> SearchStatus {
        self.space.max_bytes = max_bytes;
        let until = self.search.progress().states.saturating_add(more);
        while self.found.is_none() {
            let more =
                until.min(self.next_loop_check).saturating_sub(self.search.progress().states);
            let status = self.search.advance(&mut self.space, more);
            let states = self.search.progress().states;
            self.is_exhausted = status == SearchStatus::Exhausted;
            let is_due = states >= self.next_loop_check;
            if let SearchStatus::Violation(index) = status {
                self.found = self.trace_to(index);
            } else if is_due || status == SearchStatus::Exhausted {
                self.next_loop_check = 2 * states;
                self.found = self.space.graph().find_fair_loop(&self.space.system);
            }
            if self.found.is_none() && (status != SearchStatus::InProgress || !is_due) {
                return status;
            }
        }
        SearchStatus::Violation(0)
    }

    fn trace_to(&self, index: u32) -> Option<Trace> {
        let (system, path) = (&self.space.system, self.search.path_to(&self.space, index));
        let (before, last) = path.last()?;
        let end = self.space.apply(&State::read(before), *last, drop).ok()??.state;
        let moves = path.iter().map(|(_, one)| *one).collect();
        Some(Trace { moves, ending: system.ending(&end)? })
    }

    /// Returns the reason why an exhausted search without a counterexample does not prove liveness.
    pub fn liveness_obstacle(&self) -> Option<Obstacle> {
        let (graph, system) = (self.space.graph(), &self.space.system);
        if !graph.is_conclusive(system) {
            return Some(Obstacle::CutOff);
        }
        if graph.goals(system).into_iter().any(|goal| has_steered_cycle(&graph, system, goal)) {
            return Some(Obstacle::SteeredTimers);
        }
        (!can_always_continue_fairly(&graph, system)).then_some(Obstacle::NoFairRun)
    }
}
