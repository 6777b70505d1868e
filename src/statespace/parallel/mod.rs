//! Breadth-first search on several threads and processes, with a result that depends on neither.
//!
//! States are numbered in breadth-first order, and the frontier is a queue of chunks of consecutive
//! states. The search proceeds in supersteps. Each takes chunks from the front of the queue:
//!
//! 1. Threads list the moves of each state from the read-only transition cache, and record its
//!    misses. Every process evaluates the misses of all chunks in the order of the chunks, and so
//!    assigns the same ids to local states, messages and monitor states. Then the states that had a
//!    miss are tried again.
//! 2. The successors' fingerprints go to their owners in the partitioned visited set. Of equal
//!    fingerprints, the first in breadth-first order is new.
//! 3. Threads write the new successors, which join the queue in the same order.
//!
//! The number of workers decides who does the work, but not its order, nor where a superstep ends.
//! So even the choices that depend on order are the same for any number of workers: the
//! representative of equivalent states, the cycle proviso, and the counterexample.
//!
//! The threads are those of the current `rayon` pool. Only the calling thread uses the
//! [`Evaluator`].

mod cluster;
mod expansion;
mod frontier;
mod parents;
#[cfg(test)]
mod tests;
mod threads;
mod visited;

pub use cluster::{Cluster, Network};

use crate::exhaustive::{Progress, SearchStatus};
use crate::space::Evaluator;
use crate::tables::splitmix64;
use crate::{misses, varint};
use cluster::interleave;
use expansion::Expansion;
use frontier::{Block, Frontier, MAX_BLOCK_STATES};
use parents::Parents;
use std::sync::Arc;
use visited::{PartitionedSet, key};

/// The least number of moves that a superstep aims for.
const MIN_SUPERSTEP_MOVES: u64 = 1 << 18;

/// The number of visited states per move of a superstep. Large searches get long supersteps, which
/// keep many workers busy, while their buffers stay a small part of the memory.
const STATES_PER_SUPERSTEP_MOVE: u64 = 64;

/// The approximate size of a move in the buffers of a superstep, without its successor, in bytes.
const BYTES_PER_MOVE: u64 = 100;

/// The ratio of the memory limit to the memory that one superstep may add.
const SUPERSTEPS_PER_LIMIT: u64 = 8;

/// This process's part of a parallel search with moves of type `M`. All processes must make the
/// same calls.
pub struct ParallelSearch<M> {
    cluster: Arc<Cluster>,
    head: usize,
    /// The number of moves in a superstep that the memory limit allows.
    max_moves: u64,
    visited: PartitionedSet,
    frontier: Frontier,
    parents: Parents,
    /// One expansion for each of this process's chunks in a superstep; further ones are spare.
    expansions: Vec<Expansion<M>>,
    /// A hash of the transitions that the model has computed. Equal in all processes.
    checksum: u64,
    expanded_count: u64,
    move_count: u64,
    /// The result, once the search cannot continue.
    end: Option<SearchStatus>,
    /// The number of states that all processes together have visited.
    visited_count: u64,
    /// The memory use of the process that uses most, in bytes.
    memory_bytes: u64,
    /// The union of the [marks](crate::Listing::marks) of the expanded states.
    marks: u8,
}

impl<M: Send> ParallelSearch<M> {
    /// See [`Search::new`](crate::Search::new).
    pub fn new(
        cluster: Arc<Cluster>,
        start: &[u32],
        (fingerprint, head): (u64, usize),
        max_bytes: u64,
    ) -> Self {
        // A state has about as many moves as words, and a word is stored in about two bytes.
        let words = start.len() as u64;
        let max_moves = max_bytes / SUPERSTEPS_PER_LIMIT / (BYTES_PER_MOVE + 2 * words);
        let mut frontier =
            Frontier::new((max_moves / words / 2).clamp(1, MAX_BLOCK_STATES) as usize);
        let (chunk, owner) = frontier.reserve(0, 1, cluster.process_count());
        if owner == cluster.process() {
            let mut block = Block::new();
            frontier::encode(&mut block, start, head);
            frontier.store(chunk, block);
        }
        Self {
            visited: PartitionedSet::new(&cluster, key(fingerprint)),
            cluster,
            head,
            max_moves,
            frontier,
            parents: Parents::default(),
            expansions: Vec::new(),
            checksum: fingerprint,
            expanded_count: 0,
            move_count: 0,
            end: None,
            visited_count: 1,
            memory_bytes: 0,
            marks: 0,
        }
    }

    pub fn progress(&self) -> Progress {
        Progress {
            states: self.visited_count as usize,
            depth: self.frontier.depth(),
            bytes: self.memory_bytes,
            marks: self.marks,
            is_halted: self.end == Some(SearchStatus::InProgress),
        }
    }

    /// Returns the path to the state visited last, which is the violation if there is one. Each
    /// entry is an index into the listed moves.
    pub fn path_to_last(&self) -> Vec<u32> {
        self.parents.path_to(&self.cluster, self.visited_count - 1)
    }

    /// Runs supersteps until `more` further states are visited, or a part of the memory is filled.
    pub fn advance(&mut self, evaluator: &mut dyn Evaluator<M>, more: usize) -> SearchStatus {
        let until = self.visited_count.saturating_add(self.max_moves.clamp(1, more.max(1) as u64));
        while self.end.is_none() && self.visited_count < until {
            self.end = self.superstep(evaluator);
        }
        self.end.unwrap_or(SearchStatus::InProgress)
    }

    /// Expands the next chunks. Returns the result if the search cannot continue, which is
    /// `InProgress` if the model has reached its resource limit.
    fn superstep(&mut self, evaluator: &mut dyn Evaluator<M>) -> Option<SearchStatus> {
        let moves = MIN_SUPERSTEP_MOVES.max(self.visited_count / STATES_PER_SUPERSTEP_MOVE);
        let moves_per_state = self.move_count / self.expanded_count.max(1) + 1;
        let chunks = self.frontier.take((moves.min(self.max_moves) / moves_per_state) as usize);
        if chunks.is_empty() {
            return Some(SearchStatus::Exhausted);
        }
        self.expanded_count += chunks.iter().map(|chunk| chunk.len as u64).sum::<u64>();
        let owners: Vec<usize> = chunks.iter().map(|chunk| chunk.owner).collect();
        let mut count = 0;
        for chunk in chunks.into_iter().filter(|chunk| chunk.owner == self.cluster.process()) {
            if count == self.expansions.len() {
                self.expansions.push(Expansion::new(self.head, self.frontier.block_states));
            }
            self.expansions[count].load(chunk);
            count += 1;
        }
        if !self.list_moves(evaluator, &owners, count) {
            return Some(SearchStatus::InProgress);
        }
        let space = evaluator.space();
        self.look_up(&owners, count);
        if space.has_ample_sets() {
            self.for_each(count, |expansion| {
                expansion.accept_new();
                expansion.query_postponed_moves(space);
            });
            self.look_up(&owners, count);
        }
        self.for_each(count, |expansion| {
            expansion.accept_new();
            expansion.write_successors(space);
        });
        self.enqueue(&owners, count)
    }

    /// Calls `work` on the first `count` expansions in parallel.
    fn for_each(&mut self, count: usize, work: impl Fn(&mut Expansion<M>) + Sync) {
        threads::for_each(&mut self.expansions[..count], |_, expansion| work(expansion));
    }

    /// Lists the moves of all states. Returns false if the model reaches its resource limit.
    fn list_moves(
        &mut self,
        evaluator: &mut dyn Evaluator<M>,
        owners: &[usize],
        count: usize,
    ) -> bool {
        loop {
            let space = evaluator.space();
            self.for_each(count, |expansion| expansion.list_moves(space));
            let own = self.expansions[..count].iter_mut().map(Expansion::take_misses).collect();
            let all = interleave(self.cluster.broadcast(self.checksum, own), owners);
            let misses = misses::decode(&all);
            if misses.is_empty() {
                return true;
            }
            let Some(hash) = evaluator.evaluate(&misses) else { return false };
            self.checksum = splitmix64(self.checksum ^ hash);
        }
    }

    fn look_up(&mut self, owners: &[usize], count: usize) {
        let mut queries: Vec<_> =
            self.expansions[..count].iter_mut().map(|it| &mut it.query).collect();
        self.visited.insert(&self.cluster, self.checksum, owners, &mut queries);
    }

    /// Numbers the new states and sends them to the processes that will expand them. Stops at the
    /// first violation and returns it.
    fn enqueue(&mut self, owners: &[usize], count: usize) -> Option<SearchStatus> {
        let (me, processes) = (self.cluster.process(), self.cluster.process_count());
        let summary = |it: &Expansion<M>| {
            let (violation, marked) = (it.ends_in_violation.into(), it.marks.into());
            varint::encode(&[it.new_count() as u64, it.move_count() as u64, violation, marked])
        };
        let mut own = vec![varint::encode(&[self.local_bytes() as u64])];
        own.extend(self.expansions[..count].iter().map(summary));
        let mut incoming = self.cluster.broadcast(self.checksum, own);
        let bytes = incoming.iter_mut().filter_map(|parts| parts.pop_front());
        self.memory_bytes = bytes.map(|it| varint::decode::<1>(&it)[0]).max().unwrap_or_default();

        let mut expansions = self.expansions.iter_mut();
        let mut outgoing = vec![Vec::new(); processes];
        let (mut senders, mut chunks) = (Vec::new(), Vec::new());
        for (summary, &owner) in interleave(incoming, owners).iter().zip(owners) {
            let [new, moves, violation, marked] = varint::decode(summary);
            let states = self.visited_count..self.visited_count + new;
            self.visited_count = states.end;
            self.move_count += moves;
            self.marks |= marked as u8;
            let mut blocks = Vec::new().into_iter();
            if owner == me
                && let Some(expansion) = expansions.next()
            {
                self.parents.add(states.clone(), expansion.first, &expansion.pointers);
                blocks = std::mem::take(&mut expansion.output).into_iter();
            }
            if violation == 1 {
                return Some(SearchStatus::Violation((states.end - 1) as u32));
            }
            for first in states.clone().step_by(self.frontier.block_states) {
                let len = self.frontier.block_states.min((states.end - first) as usize);
                let (chunk, receiver) = self.frontier.reserve(first, len, processes);
                outgoing[receiver].extend(blocks.next());
                if receiver == me {
                    senders.push(owner);
                    chunks.push(chunk);
                }
            }
        }
        let blocks = interleave(self.cluster.all_to_all(self.checksum, outgoing), &senders);
        chunks.into_iter().zip(blocks).for_each(|(chunk, block)| self.frontier.store(chunk, block));
        None
    }

    fn local_bytes(&self) -> usize {
        let buffers: usize = self.expansions.iter().map(Expansion::memory_bytes).sum();
        self.visited.memory_bytes()
            + self.frontier.memory_bytes()
            + self.parents.memory_bytes()
            + buffers
    }
}
