//! Parent pointers, from which the path to a state is rebuilt.

use super::cluster::Cluster;
use crate::varint;
use std::ops::Range;

/// The parent pointers of the new successors of one chunk.
struct Run {
    states: Range<u64>,
    /// The number of the chunk's first state.
    first_parent: u64,
    /// For each state, the parent's index in the chunk and the index of the move.
    pointers: Box<[u8]>,
}

/// The parent pointers of the states that this process has generated, in increasing order.
#[derive(Default)]
pub(super) struct Parents {
    runs: Vec<Run>,
    pointer_bytes: usize,
}

/// Appends a parent pointer in the form that [`Parents::add`] takes.
#[inline]
pub(super) fn write_pointer(pointers: &mut Vec<u8>, parent: u32, nth_move: u32) {
    varint::write(pointers, parent.into());
    varint::write(pointers, nth_move.into());
}

impl Parents {
    pub fn add(&mut self, states: Range<u64>, first_parent: u64, pointers: &[u8]) {
        if !states.is_empty() {
            self.pointer_bytes += pointers.len();
            self.runs.push(Run { states, first_parent, pointers: pointers.into() });
        }
    }

    pub fn memory_bytes(&self) -> usize {
        self.pointer_bytes + self.runs.capacity() * size_of::<Run>()
    }

    /// Returns the parent of a state and the move from there, if this process has them.
    fn find(&self, state: u64) -> Option<[u64; 2]> {
        let run = self.runs.get(self.runs.partition_point(|run| run.states.end <= state))?;
        let index = state.checked_sub(run.states.start)?;
        let mut pointers = &run.pointers[..];
        let mut read = || [varint::read(&mut pointers), varint::read(&mut pointers)];
        (0..index).for_each(|_| _ = read());
        let [parent, nth_move] = read();
        Some([run.first_parent + parent, nth_move])
    }

    /// Returns the moves from the initial state to `state`. All processes must call this.
    pub fn path_to(&self, cluster: &Cluster, mut state: u64) -> Vec<u32> {
        let mut moves = Vec::new();
        while state > 0 {
            // One process has the pointer, and the others send zeros.
            let answers = cluster.all_gather(state, self.find(state).unwrap_or_default());
            let [parent, nth_move] = answers.into_iter().max().unwrap_or_default();
            moves.push(nth_move as u32);
            state = parent;
        }
        moves.reverse();
        moves
    }
}
