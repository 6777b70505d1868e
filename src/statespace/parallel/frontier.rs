//! The frontier: the states to expand, compressed and dealt out to the processes in chunks.

use crate::varint;
use std::collections::VecDeque;

/// The maximum number of states in a block.
pub(super) const MAX_BLOCK_STATES: u64 = 256;

/// Consecutive states, each written by [`encode`].
pub(super) type Block = Vec<u8>;

/// Appends a state vector to a block. Its words from the index `head` on are sorted, so they are
/// stored as differences.
#[inline]
pub(super) fn encode(block: &mut Block, words: &[u32], head: usize) {
    varint::write(block, words.len() as u64);
    let (head, messages) = words.split_at(head.min(words.len()));
    head.iter().for_each(|word| varint::write(block, (*word).into()));
    let mut previous = 0;
    for message in messages {
        varint::write(block, (message - previous).into());
        previous = *message;
    }
}

/// Removes the first state from `block` and appends its vector to `words`.
#[inline]
pub(super) fn decode(block: &mut &[u8], words: &mut Vec<u32>, head: usize) {
    let length = varint::read(block) as usize;
    words.extend((0..head.min(length)).map(|_| varint::read(block) as u32));
    let mut message = 0;
    words.extend((head..length).map(|_| {
        message += varint::read(block) as u32;
        message
    }));
}

/// Consecutive states of one depth, which one thread expands.
pub(super) struct Chunk {
    /// The number of the first state.
    pub first: u64,
    pub len: usize,
    /// The process that holds the states.
    pub owner: usize,
    /// The states; empty in the other processes.
    pub blocks: Vec<Block>,
}

/// The chunks of the current and the next depth. Every process knows the size of every chunk.
#[derive(Default)]
pub(super) struct Frontier {
    /// The number of states in a full block. A chunk is full at twice as many.
    pub block_states: usize,
    level: VecDeque<Chunk>,
    next: VecDeque<Chunk>,
    /// The depth of `level`; `None` before the first.
    depth: Option<u32>,
    chunk_count: usize,
    block_bytes: usize,
}

impl Frontier {
    pub fn new(block_states: usize) -> Self {
        Self { block_states, ..Self::default() }
    }

    /// The depth of the states that were taken last.
    pub fn depth(&self) -> u32 {
        self.depth.unwrap_or_default()
    }

    pub fn memory_bytes(&self) -> usize {
        self.block_bytes + (self.level.capacity() + self.next.capacity()) * size_of::<Chunk>()
    }

    /// Makes room at the next depth for a block of `len` states, numbered from `first`. Returns the
    /// index of its chunk and the process that has to [`Self::store`] it.
    pub fn reserve(&mut self, first: u64, len: usize, processes: usize) -> (usize, usize) {
        if self.next.back().is_none_or(|chunk| chunk.len >= 2 * self.block_states) {
            let owner = self.chunk_count % processes;
            self.chunk_count += 1;
            self.next.push_back(Chunk { first, len: 0, owner, blocks: Vec::new() });
        }
        let index = self.next.len() - 1;
        self.next[index].len += len;
        (index, self.next[index].owner)
    }

    pub fn store(&mut self, chunk: usize, block: Block) {
        self.block_bytes += block.len();
        self.next[chunk].blocks.push(block);
    }

    /// Removes chunks of one depth until they hold `states` states. Returns at least one chunk
    /// unless the frontier is empty.
    pub fn take(&mut self, states: usize) -> Vec<Chunk> {
        if self.level.is_empty() && !self.next.is_empty() {
            std::mem::swap(&mut self.level, &mut self.next);
            self.depth = Some(self.depth.map_or(0, |depth| depth + 1));
        }
        let (mut chunks, mut taken) = (Vec::new(), 0);
        while taken < states.max(1)
            && let Some(chunk) = self.level.pop_front()
        {
            taken += chunk.len;
            self.block_bytes -= chunk.blocks.iter().map(Vec::len).sum::<usize>();
            chunks.push(chunk);
        }
        chunks
    }
}
