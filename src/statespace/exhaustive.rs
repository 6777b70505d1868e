//! Exhaustive search of a state space, breadth first or depth first.

use crate::frontier::Frontier;
#[cfg(feature = "parallel")]
use crate::parallel::{Cluster, ParallelSearch};
use crate::space::{Evaluator, Listing, StateSpace};
use crate::visited::VisitedSet;

/// The typical length of a state vector, in words.
const TYPICAL_STATE_WORDS: usize = 50;

/// The status of an exhaustive search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SearchStatus {
    /// The search has states left to expand.
    InProgress,
    /// Every state within the fault budget was visited, and none violates a property.
    Exhausted,
    /// A property is violated in the visited state with this index.
    Violation(u32),
}

/// The progress of an exhaustive search.
#[derive(Clone, Copy, Debug)]
pub struct Progress {
    /// The number of visited states.
    pub states: usize,
    /// The depth of the states being expanded.
    pub depth: u32,
    /// The memory of the visited set, the frontier and the back pointers.
    pub bytes: u64,
    /// The union of the [marks](Listing::marks) of the expanded states.
    pub marks: u8,
    /// True if the search cannot continue, because its evaluator has reached a resource limit.
    pub is_halted: bool,
}

/// An exhaustive search with moves of type `M`. It can be paused and resumed.
pub struct Search<M> {
    pub(crate) start: Vec<u32>,
    visited: VisitedSet,
    /// For each visited state, the index of its predecessor and of the move from there.
    parents: Vec<(u32, u32)>,
    frontier: Frontier,
    listing: Listing<M>,
    marks: u8,
    is_halted: bool,
    /// The arguments of [`Self::new`] that the parallel search needs.
    #[cfg(feature = "parallel")]
    fingerprint_and_head: (u64, usize),
    /// The search that runs in place of this one, after [`Self::parallelize`].
    #[cfg(feature = "parallel")]
    parallel: Option<Box<ParallelSearch<M>>>,
}

impl<M: Send> Search<M> {
    /// Creates a breadth-first search from a state with the given fingerprint. The words of every
    /// state from the index `head` on must be sorted.
    #[cfg_attr(not(feature = "parallel"), expect(unused_variables))]
    pub fn new(start: Vec<u32>, fingerprint: u64, head: usize) -> Self {
        let mut visited = VisitedSet::default();
        visited.insert(fingerprint);
        Self {
            frontier: Frontier::new(&start, false),
            start,
            visited,
            parents: vec![(0, 0)],
            listing: Listing::default(),
            marks: 0,
            is_halted: false,
            #[cfg(feature = "parallel")]
            fingerprint_and_head: (fingerprint, head),
            #[cfg(feature = "parallel")]
            parallel: None,
        }
    }

    /// Switches to depth-first search, which finds deep violations sooner but not by a shortest
    /// trace.
    pub fn into_depth_first(self) -> Self {
        Self { frontier: Frontier::new(&self.start, true), ..self }
    }

    /// Moves a breadth-first search that has not begun to the threads of the current `rayon` pool
    /// and the processes of `cluster`. Does nothing to any other search.
    ///
    /// From then on, all processes must make the same calls. The search keeps its buffers to a
    /// part of `max_bytes`.
    #[cfg(feature = "parallel")]
    pub fn parallelize(&mut self, cluster: &std::sync::Arc<Cluster>, max_bytes: u64) {
        if self.parallel.is_none() && self.parents.len() == 1 && !self.frontier.is_depth_first() {
            let (cluster, start) = (cluster.clone(), &self.start);
            let search = ParallelSearch::new(cluster, start, self.fingerprint_and_head, max_bytes);
            self.parallel = Some(Box::new(search));
        }
    }

    /// Returns the progress so far.
    pub fn progress(&self) -> Progress {
        #[cfg(feature = "parallel")]
        if let Some(search) = &self.parallel {
            return search.progress();
        }
        let words = self.frontier.capacity() + 2 * self.parents.capacity();
        Progress {
            states: self.parents.len(),
            depth: self.frontier.depth(),
            bytes: (self.visited.memory_bytes() + words * size_of::<u32>()) as u64,
            marks: self.marks,
            is_halted: self.is_halted,
        }
    }

    /// Visits about `more` further states; fewer if they are large or a resource limit is reached.
    pub fn advance(&mut self, evaluator: &mut impl Evaluator<M>, more: usize) -> SearchStatus {
        #[cfg(feature = "parallel")]
        if let Some(search) = &mut self.parallel {
            return search.advance(evaluator, more);
        }
        let until = self.parents.len().saturating_add(more);
        let mut words_left = more.saturating_mul(TYPICAL_STATE_WORDS);
        let mut state = Vec::new();
        while self.parents.len() < until && words_left > 0 && !self.is_halted {
            let Some(number) = self.frontier.pop(&mut state) else {
                return SearchStatus::Exhausted;
            };
            if !evaluator.expand(&state, &mut self.listing) {
                self.is_halted = true;
                break;
            }
            self.marks |= self.listing.marks;
            let (space, Listing { moves, fingerprints, ample_process, .. }) =
                (evaluator.space(), &self.listing);
            let is_ample = |nth: &usize| {
                ample_process.is_none_or(|process| space.process_of(&moves[*nth]) == process)
            };
            // The last state pushed is expanded first, so reverse to try deliveries before faults.
            let is_reversed = self.frontier.is_depth_first();
            let all = || {
                (0..moves.len()).map(|nth| if is_reversed { moves.len() - 1 - nth } else { nth })
            };
            self.visited.prefetch(fingerprints);
            let mut found_new = false;
            for nth in all().filter(is_ample).chain(all().filter(|nth| !is_ample(nth))) {
                // Cycle proviso: if the ample set leads only to visited states, explore the other
                // moves too, so that no cycle postpones them forever.
                if found_new && !is_ample(&nth) {
                    break;
                }
                if !self.visited.insert(fingerprints[nth]) {
                    continue;
                }
                found_new = true;
                let new = u32::try_from(self.parents.len())
                    .expect("a search on one thread runs out of memory before 2³² states");
                let mut is_violation = false;
                self.parents.push((number, nth as u32));
                let length = self
                    .frontier
                    .push(new, |to| is_violation = space.write_successor(&state, &moves[nth], to));
                words_left = words_left.saturating_sub(length);
                if is_violation {
                    return SearchStatus::Violation(new);
                }
            }
        }
        SearchStatus::InProgress
    }

    /// Returns the moves to the violation `to` that [`Self::advance`] has returned, each with the
    /// state before it.
    pub fn path_to(&self, space: &dyn StateSpace<M>, to: u32) -> Vec<(Vec<u32>, M)> {
        let mut state = self.start.clone();
        let follow = |nth: u32| {
            let (mut listing, mut next) = (Listing::default(), Vec::new());
            space.list_moves(&state, &mut listing);
            let one = listing.moves.swap_remove(nth as usize);
            space.write_successor(&state, &one, &mut next);
            (std::mem::replace(&mut state, next.split_off(1)), one)
        };
        self.move_indices(to).into_iter().map(follow).collect()
    }

    fn move_indices(&self, mut to: u32) -> Vec<u32> {
        #[cfg(feature = "parallel")]
        if let Some(search) = &self.parallel {
            return search.path_to_last();
        }
        let mut indices = Vec::new();
        while to > 0 {
            let (parent, nth) = self.parents[to as usize];
            indices.push(nth);
            to = parent;
        }
        indices.reverse();
        indices
    }
}
