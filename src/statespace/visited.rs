//! The visited set, which stores states by fingerprint.

/// The number of segments of the visited set. They grow one at a time, so that the set never needs
/// memory for a second copy of itself.
const SEGMENTS: usize = 256;
/// The shift that turns a fingerprint into the index of its segment.
const SEGMENT_SHIFT: u32 = u64::BITS - SEGMENTS.ilog2();
const INITIAL_CAPACITY: usize = 16;

/// A hash set of 64-bit fingerprints with open addressing and linear probing; 0 is an empty slot.
pub(crate) struct VisitedSet {
    segments: Vec<Segment>,
}

/// A part of a set, whose fingerprints are not 0. Their highest byte does not affect their slots.
pub(crate) struct Segment {
    slots: Vec<u64>,
    count: usize,
}

impl Default for VisitedSet {
    fn default() -> Self {
        let segment = |_| Segment::with_capacity(INITIAL_CAPACITY);
        Self { segments: (0..SEGMENTS).map(segment).collect() }
    }
}

impl VisitedSet {
    /// Adds a fingerprint. Returns true if it is new.
    #[inline]
    pub fn insert(&mut self, fingerprint: u64) -> bool {
        let fingerprint = fingerprint.max(1);
        let segment = &mut self.segments[(fingerprint >> SEGMENT_SHIFT) as usize];
        if !segment.insert(fingerprint) {
            return false;
        }

        if segment.count * 8 >= segment.slots.len() * 7 {
            segment.resize(segment.slots.len() * 4 / 3);
        }
        true
    }

    /// Loads the slots of fingerprints that are about to be inserted. Loads without a branch between
    /// them wait for memory at the same time.
    #[inline]
    pub fn prefetch(&self, fingerprints: &[u64]) {
        let peek = |it: u64| self.segments[(it >> SEGMENT_SHIFT) as usize].peek(it);
        std::hint::black_box(fingerprints.iter().fold(0, |sum, it| sum ^ peek(*it)));
    }

    /// The allocated memory, in bytes.
    pub fn memory_bytes(&self) -> usize {
        self.segments.iter().map(Segment::memory_bytes).sum()
    }
}

impl Segment {
    pub fn with_capacity(capacity: usize) -> Self {
        Self { slots: vec![0; capacity], count: 0 }
    }

    pub fn memory_bytes(&self) -> usize {
        self.slots.capacity() * size_of::<u64>()
    }

    /// Adds a fingerprint, for which there must be room. Returns true if it is new.
    #[inline]
    pub fn insert(&mut self, fingerprint: u64) -> bool {
        let index = self.find_slot(fingerprint);
        if self.slots[index] == fingerprint {
            return false;
        }
        self.slots[index] = fingerprint;
        self.count += 1;
        true
    }

    /// Makes room for `more` fingerprints, so that at most three quarters of the slots are used.
    #[cfg(feature = "parallel")]
    #[inline]
    pub fn reserve(&mut self, more: usize) {
        let mut capacity = self.slots.len();
        while (self.count + more) * 4 > capacity * 3 {
            capacity += capacity / 2;
        }
        if capacity > self.slots.len() {
            self.resize(capacity);
        }
    }

    /// Reads the first slot that a search for a fingerprint tries.
    #[inline]
    pub fn peek(&self, fingerprint: u64) -> u64 {
        self.slots[self.first_slot(fingerprint)]
    }

    #[inline]
    fn first_slot(&self, fingerprint: u64) -> usize {
        ((u128::from(fingerprint << 8) * self.slots.len() as u128) >> 64) as usize
    }

    /// Returns the slot that holds a fingerprint, or the empty slot where it belongs.
    #[inline]
    fn find_slot(&self, fingerprint: u64) -> usize {
        let capacity = self.slots.len();
        let mut index = self.first_slot(fingerprint);
        while self.slots[index] != 0 && self.slots[index] != fingerprint {
            index = if index + 1 == capacity { 0 } else { index + 1 };
        }
        index
    }

    #[cold]
    fn resize(&mut self, capacity: usize) {
        // Writing the zeros maps each page once. A page that is read first faults twice, and the
        // second fault interrupts all other threads.
        let mut slots = Vec::with_capacity(capacity);
        slots.resize(capacity, std::hint::black_box(0));
        for fingerprint in std::mem::replace(&mut self.slots, slots) {
            if fingerprint != 0 {
                let index = self.find_slot(fingerprint);
                self.slots[index] = fingerprint;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn visited_set_contains_exactly_the_inserted_fingerprints() {
        let mut seen = VisitedSet::default();
        let fingerprint = |n: u64| n.wrapping_mul(0x9E37_79B9_7F4A_7C15);
        assert!((1..100_000).all(|n| seen.insert(fingerprint(n))));
        assert!((1..100_000).all(|n| !seen.insert(fingerprint(n))));
        assert!((100_000..200_000).all(|n| seen.insert(fingerprint(n))));
        assert_eq!(seen.segments.iter().map(|it| it.count).sum::<usize>(), 199_999);
    }
}
