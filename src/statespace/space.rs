//! The interface between a search and the system that it searches.

use crate::misses::{self, Miss, Misses};

/// The global states of a system, as vectors of ids, and their moves of type `M`.
///
/// Threads share it, so it only reads a cache of transitions. The [`Evaluator`] fills that cache.
pub trait StateSpace<M>: Sync {
    /// Lists the moves of a state, or the transitions that the cache lacks for that.
    fn list_moves(&self, state: &[u32], listing: &mut Listing<M>);

    /// Appends the state after a listed move to `to`, prefixed by its length. Returns true if that
    /// state violates a property.
    fn write_successor(&self, state: &[u32], one: &M, to: &mut Vec<u32>) -> bool;

    /// True if some states have a [`Listing::ample_process`].
    fn has_ample_sets(&self) -> bool {
        false
    }

    /// The process that takes a move. Needed only for ample sets.
    fn process_of(&self, _one: &M) -> u32 {
        0
    }
}

/// The owner of a [`StateSpace`] and its cache.
pub trait Evaluator<M> {
    /// The state space, with the transitions that are cached so far.
    fn space(&self) -> &dyn StateSpace<M>;

    /// Adds transitions to the cache; `misses` may have repetitions. The ids that result must
    /// depend only on the sequence of these calls. Returns a hash of the results, or `None` if a
    /// resource limit is reached.
    fn evaluate(&mut self, misses: &[Miss]) -> Option<u64>;

    /// Lists the moves of a state, and fills the cache as needed. Returns false if a resource limit
    /// is reached.
    fn expand(&mut self, state: &[u32], listing: &mut Listing<M>) -> bool {
        loop {
            listing.moves.clear();
            listing.fingerprints.clear();
            self.space().list_moves(state, listing);
            if !std::mem::take(&mut listing.misses.has_missed) {
                return true;
            }
            let misses = misses::decode(&[std::mem::take(&mut listing.misses.encoded)]);
            if self.evaluate(&misses).is_none() {
                return false;
            }
        }
    }
}

/// The moves of one state. Its lists are empty when [`StateSpace::list_moves`] begins.
pub struct Listing<M> {
    /// The enabled moves.
    pub moves: Vec<M>,
    /// The fingerprint of each move's successor.
    pub fingerprints: Vec<u64>,
    /// The transitions that were not cached. If there is one, the other fields are ignored.
    pub misses: Misses,
    /// The process whose moves form an ample set, for partial-order reduction.
    pub ample_process: Option<u32>,
    /// Facts about the state, as bits. The search reports which held for any state.
    pub marks: u8,
    /// A buffer that the state space may use.
    pub scratch: Vec<u32>,
}

impl<M> Default for Listing<M> {
    fn default() -> Self {
        Self {
            moves: Vec::new(),
            fingerprints: Vec::new(),
            misses: Misses::default(),
            ample_process: None,
            marks: 0,
            scratch: Vec::new(),
        }
    }
}
