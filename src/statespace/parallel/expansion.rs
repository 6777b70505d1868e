//! The work of one thread on one chunk: listing the moves, and writing the new successors.

use super::frontier::{self, Block, Chunk};
use super::parents::write_pointer;
use super::visited::{Key, Query, key};
use crate::space::{Listing, StateSpace};
use std::ops::Range;

const RECENT_KEYS: usize = 2048;

/// A state that is being expanded.
#[derive(Default)]
struct Parent {
    words: Range<usize>,
    moves: Range<usize>,
    /// The process whose moves form an ample set.
    ample: Option<u32>,
    has_new_successor: bool,
}

/// A move, as indices into `parents` and `moves`.
#[derive(Clone, Copy, Default)]
struct Edge {
    parent: u32,
    index: u32,
}

/// The expansion of one chunk. Its buffers are reused for later chunks.
#[repr(align(128))]
pub(super) struct Expansion<M> {
    /// The number of words of a state vector before its sorted part.
    head: usize,
    block_states: usize,
    /// The number of the chunk's first state.
    pub first: u64,
    /// The chunk's states, until they are decoded into `words`.
    input: Vec<Block>,
    words: Vec<u32>,
    parents: Vec<Parent>,
    /// The parents whose moves are not listed yet.
    pending: Vec<u32>,
    listing: Listing<M>,
    moves: Vec<M>,
    /// The key of each move's successor.
    keys: Vec<Key>,
    pub query: Query,
    /// The move behind each key of `query`.
    queried: Vec<Edge>,
    /// The moves that lead to new states.
    accepted: Vec<Edge>,
    /// The new states.
    pub output: Vec<Block>,
    /// The parent pointers of the new states.
    pub pointers: Vec<u8>,
    /// True if the last new state violates a property.
    pub ends_in_violation: bool,
    pub marks: u8,
}

impl<M> Expansion<M> {
    pub fn new(head: usize, block_states: usize) -> Self {
        Self {
            head,
            block_states,
            first: 0,
            input: Vec::new(),
            words: Vec::new(),
            parents: Vec::new(),
            pending: Vec::new(),
            listing: Listing::default(),
            moves: Vec::new(),
            keys: Vec::new(),
            query: Query::default(),
            queried: Vec::new(),
            accepted: Vec::new(),
            output: Vec::new(),
            pointers: Vec::new(),
            ends_in_violation: false,
            marks: 0,
        }
    }

    /// Returns the encoded misses since the last call.
    pub fn take_misses(&mut self) -> Vec<u8> {
        std::mem::take(&mut self.listing.misses.encoded)
    }

    pub fn load(&mut self, chunk: Chunk) {
        (self.first, self.input) = (chunk.first, chunk.blocks);
        self.words.clear();
        self.parents.clear();
        self.moves.clear();
        self.keys.clear();
        self.accepted.clear();
    }

    pub fn move_count(&self) -> usize {
        self.moves.len()
    }

    pub fn new_count(&self) -> usize {
        self.accepted.len()
    }

    pub fn memory_bytes(&self) -> usize {
        self.words.capacity() * size_of::<u32>()
            + self.parents.capacity() * size_of::<Parent>()
            + self.moves.capacity() * size_of::<M>()
            + self.keys.capacity() * size_of::<Key>()
            + (self.queried.capacity() + self.accepted.capacity()) * size_of::<Edge>()
            + self.query.memory_bytes()
    }

    /// Lists the moves of the states that need only cached transitions, and records the misses of
    /// the others. Once all moves are listed, fills the query with the ample ones.
    pub fn list_moves(&mut self, space: &dyn StateSpace<M>) {
        for block in std::mem::take(&mut self.input) {
            let mut block = &block[..];
            while !block.is_empty() {
                let start = self.words.len();
                frontier::decode(&mut block, &mut self.words, self.head);
                self.pending.push(self.parents.len() as u32);
                self.parents.push(Parent { words: start..self.words.len(), ..Parent::default() });
            }
        }
        if self.pending.is_empty() {
            return;
        }
        let listing = &mut self.listing;
        self.pending.retain(|index| {
            let parent = &mut self.parents[*index as usize];
            space.list_moves(&self.words[parent.words.clone()], listing);
            if std::mem::take(&mut listing.misses.has_missed) {
                listing.moves.clear();
                listing.fingerprints.clear();
                return true;
            }
            self.marks |= listing.marks;
            parent.ample = listing.ample_process;
            parent.moves = self.moves.len()..self.moves.len() + listing.moves.len();
            self.keys.extend(listing.fingerprints.drain(..).map(key));
            self.moves.append(&mut listing.moves);
            false
        });
        if self.pending.is_empty() {
            self.fill_query(|parent, one| is_ample(parent, one, space));
        }
    }

    /// Fills the query with the moves that partial-order reduction has postponed but cannot omit.
    /// This is the cycle proviso: if an ample set leads only to visited states, a cycle could
    /// postpone the other moves forever.
    pub fn query_postponed_moves(&mut self, space: &dyn StateSpace<M>) {
        self.fill_query(|parent, one| !parent.has_new_successor && !is_ample(parent, one, space));
    }

    fn fill_query(&mut self, is_selected: impl Fn(&Parent, &M) -> bool) {
        let keys = &mut self.query.keys;
        keys.resize(self.moves.len(), 0);
        self.queried.resize(self.moves.len(), Edge::default());
        // A direct-mapped cache of the keys in the query. Neighbouring states have many successors
        // in common.
        let mut recent = [0; RECENT_KEYS];
        let mut count = 0;
        for (nth, parent) in self.parents.iter().enumerate() {
            for index in parent.moves.clone().filter(|it| is_selected(parent, &self.moves[*it])) {
                let key = self.keys[index];
                keys[count] = key;
                self.queried[count] = Edge { parent: nth as u32, index: index as u32 };
                // A repeated key is overwritten by the next, which avoids an unpredictable branch.
                let slot = &mut recent[(key >> 24) as usize % RECENT_KEYS];
                count += usize::from(std::mem::replace(slot, key) != key);
            }
        }
        keys.truncate(count);
    }

    /// Keeps the moves that lead to new states, according to the answered query.
    pub fn accept_new(&mut self) {
        for (edge, _) in self.queried.iter().zip(&self.query.is_new).filter(|(_, is_new)| **is_new)
        {
            self.parents[edge.parent as usize].has_new_successor = true;
            self.accepted.push(*edge);
        }
    }

    /// Writes the new states and their parent pointers, up to the first violation.
    pub fn write_successors(&mut self, space: &dyn StateSpace<M>) {
        self.pointers.clear();
        let (mut block, mut successor, mut count) = (Block::new(), Vec::new(), 0);
        for edge in &self.accepted {
            let Parent { words, moves, .. } = &self.parents[edge.parent as usize];
            let (state, one) = (&self.words[words.clone()], &self.moves[edge.index as usize]);
            successor.clear();
            self.ends_in_violation = space.write_successor(state, one, &mut successor);
            frontier::encode(&mut block, &successor[1..], self.head);
            write_pointer(&mut self.pointers, edge.parent, edge.index - moves.start as u32);
            count += 1;
            if self.ends_in_violation {
                break;
            }
            if count % self.block_states == 0 || count == self.accepted.len() {
                self.output.push(block.clone());
                block.clear();
            }
        }
        self.accepted.truncate(count);
    }
}

/// True if a move belongs to the ample set. Without partial-order reduction, all moves do.
#[inline]
fn is_ample<M>(parent: &Parent, one: &M, space: &dyn StateSpace<M>) -> bool {
    parent.ample.is_none_or(|process| space.process_of(one) == process)
}
