//! The frontier of the search: states that are visited but not yet expanded.

/// A queue (breadth first) or a stack (depth first) of state vectors.
pub(crate) struct Frontier {
    /// True if the frontier is a stack, as in depth-first search.
    is_depth_first: bool,
    /// The states of the current depth, each prefixed by its length.
    level: Vec<u32>,
    at: usize,
    /// The states of the next depth, in the same form. For a stack: all states, each followed by
    /// its index, its depth and its length.
    next: Vec<u32>,
    taken: u32,
    depth: u32,
}

impl Frontier {
    pub fn new(first: &[u32], is_depth_first: bool) -> Self {
        let mut next = vec![first.len() as u32];
        next.extend(first);
        let mut frontier =
            Self { is_depth_first, level: Vec::new(), at: 0, next, taken: 0, depth: 0 };
        if is_depth_first {
            frontier.next.extend([0, 0, first.len() as u32]);
        } else {
            std::mem::swap(&mut frontier.level, &mut frontier.next);
        }
        frontier
    }

    /// True if the newest state is taken first.
    pub fn is_depth_first(&self) -> bool {
        self.is_depth_first
    }

    /// The depth of the state that was popped last.
    pub fn depth(&self) -> u32 {
        self.depth
    }

    /// The allocated capacity, in `u32` words.
    pub fn capacity(&self) -> usize {
        self.level.capacity() + self.next.capacity()
    }

    /// Removes the next state and copies it into `row`. Returns its index, or `None` if the
    /// frontier is empty.
    pub fn pop(&mut self, row: &mut Vec<u32>) -> Option<u32> {
        row.clear();
        if self.is_depth_first {
            let [.., number, depth, length] = self.next[..] else { return None };
            let end = self.next.len() - 3;
            let start = end - length as usize;
            row.extend_from_slice(&self.next[start..end]);
            self.next.truncate(start - 1);
            self.depth = depth;
            return Some(number);
        }
        if self.at == self.level.len() {
            if self.next.is_empty() {
                return None;
            }
            std::mem::swap(&mut self.level, &mut self.next);
            self.next.clear();
            (self.at, self.depth) = (0, self.depth + 1);
        }
        let start = self.at + 1;
        let length = self.level[self.at] as usize;
        self.at = start + length;
        row.extend_from_slice(&self.level[start..self.at]);
        self.taken += 1;
        Some(self.taken - 1)
    }

    /// Adds a state to the frontier under the number `index`; `write` appends its length-prefixed
    /// vector. Returns the number of words written.
    pub fn push(&mut self, index: u32, write: impl FnOnce(&mut Vec<u32>)) -> usize {
        let start = self.next.len();
        write(&mut self.next);
        let length = self.next.len() - start;
        if self.is_depth_first {
            self.next.extend([index, self.depth + 1, length as u32 - 1]);
        }
        length
    }
}
