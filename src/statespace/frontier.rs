//! The frontier of the search: configurations that are known and not yet expanded.

/// A queue (breadth first) or a stack (depth first) of rows.
pub(crate) struct Frontier {
    /// True for a stack.
    is_deep: bool,
    /// The rows of the present depth, each after its length.
    level: Vec<u32>,
    at: usize,
    /// The rows of the next depth in the same form. In a stack, all rows, each followed by its number, its depth and
    /// its length.
    next: Vec<u32>,
    taken: u32,
    depth: u32,
}

impl Frontier {
    pub fn new(first: &[u32], is_deep: bool) -> Self {
        let mut next = vec![first.len() as u32];
        next.extend(first);
        let mut frontier = Self { is_deep, level: Vec::new(), at: 0, next, taken: 0, depth: 0 };
        if is_deep {
            frontier.next.extend([0, 0, first.len() as u32]);
        } else {
            std::mem::swap(&mut frontier.level, &mut frontier.next);
        }
        frontier
    }

    /// True if the newest row is taken first.
    pub fn is_deep(&self) -> bool {
        self.is_deep
    }

    /// The depth of the row that was taken last.
    pub fn depth(&self) -> u32 {
        self.depth
    }

    /// The capacity, in numbers.
    pub fn room(&self) -> usize {
        self.level.capacity() + self.next.capacity()
    }

    /// Takes the next row out. Returns its number, if there is one.
    pub fn take(&mut self, row: &mut Vec<u32>) -> Option<u32> {
        row.clear();
        if self.is_deep {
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
        let (start, length) = (self.at + 1, self.level[self.at] as usize);
        self.at = start + length;
        row.extend_from_slice(&self.level[start..self.at]);
        self.taken += 1;
        Some(self.taken - 1)
    }

    /// Adds the row with this number, which `write` appends after its length. Returns how long it is.
    pub fn add(&mut self, number: u32, write: impl FnOnce(&mut Vec<u32>)) -> usize {
        let start = self.next.len();
        write(&mut self.next);
        let length = self.next.len() - start;
        if self.is_deep {
            self.next.extend([number, self.depth + 1, length as u32 - 1]);
        }
        length
    }
}
