//! The set of search states already visited, each stored as a fixed-width row of numbers.

const NONE: u32 = u32::MAX;

/// A hash set of search states, each stored as a fixed-width row of numbers with the index of its
/// predecessor.
///
/// A row is dominated, and not stored, if another has the same first `fixed` numbers and no greater
/// number after them.
#[derive(Default)]
pub(crate) struct VisitedSet {
    width: usize,
    fixed: usize,
    numbers: Vec<u32>,
    origins: Vec<(u32, u32)>,
    /// Hash chains: the latest row of each bucket, and for each row the previous one in its bucket.
    buckets: Vec<u32>,
    before: Vec<u32>,
    /// The work done so far, counted in 32-bit numbers written or compared.
    pub work: usize,
}

impl VisitedSet {
    pub fn new(width: usize, fixed: usize) -> Self {
        Self { width, fixed, buckets: vec![NONE; 64], ..Self::default() }
    }

    pub fn len(&self) -> usize {
        self.origins.len()
    }

    pub fn get(&self, row: u32) -> &[u32] {
        &self.numbers[row as usize * self.width..][..self.width]
    }

    /// Returns the index of the search state from which `row` was reached, and the choice that led
    /// to it; `None` for the initial state.
    pub fn predecessor(&self, row: u32) -> Option<(u32, u32)> {
        Some(self.origins[row as usize]).filter(|(from, _)| *from != NONE)
    }

    /// Adds the initial search state and returns its index.
    pub fn insert_initial(&mut self, row: &[u32]) -> u32 {
        self.add(row, (NONE, NONE))
    }

    /// Adds a search state and returns its index, or returns `None` if a stored state is equal or
    /// subsumes it.
    pub fn insert(&mut self, row: &[u32], origin: (u32, u32)) -> Option<u32> {
        let mut other = self.buckets[self.bucket(row)];
        while other != NONE {
            self.work += self.width;
            let known = self.get(other);
            let is_like = known[..self.fixed] == row[..self.fixed];
            if is_like && known[self.fixed..].iter().zip(&row[self.fixed..]).all(|(a, b)| a <= b) {
                return None;
            }
            other = self.before[other as usize];
        }
        Some(self.add(row, origin))
    }

    fn add(&mut self, row: &[u32], origin: (u32, u32)) -> u32 {
        if self.len() == self.buckets.len() {
            self.grow();
        }
        let number = self.len() as u32;
        let bucket = self.bucket(row);
        self.numbers.extend_from_slice(row);
        self.origins.push(origin);
        self.before.push(self.buckets[bucket]);
        self.buckets[bucket] = number;
        // Count the row's origin and bucket entry too.
        self.work += self.width + 4;
        number
    }

    #[cold]
    fn grow(&mut self) {
        self.buckets = vec![NONE; self.buckets.len() * 2];
        for row in 0..self.len() as u32 {
            let bucket = self.bucket(self.get(row));
            self.before[row as usize] = self.buckets[bucket];
            self.buckets[bucket] = row;
        }
    }

    fn bucket(&self, row: &[u32]) -> usize {
        let mix = |hash: u64, number: &u32| {
            (hash.rotate_left(5) ^ u64::from(*number)).wrapping_mul(0x9E37_79B9_7F4A_7C15)
        };
        let hash = row[..self.fixed].iter().fold(0, mix);
        // The upper bits depend on every number.
        (hash >> 32) as usize & (self.buckets.len() - 1)
    }
}
