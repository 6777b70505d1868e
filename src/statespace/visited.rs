//! The visited set, which stores states by fingerprint.

/// The number of segments of the visited set. They grow one at a time, so that the set never needs
/// memory for a second copy of itself.
const SEGMENTS: usize = 256;
const INITIAL_CAPACITY: usize = 16;

/// A hash set of 64-bit fingerprints with open addressing and linear probing; 0 is an empty slot.
pub struct VisitedSet {
    segments: Vec<Segment>,
    count: usize,
}

struct Segment {
    slots: Vec<u64>,
    count: usize,
}

impl Default for VisitedSet {
    fn default() -> Self {
        let segment = |_| Segment { slots: vec![0; INITIAL_CAPACITY], count: 0 };
        Self { segments: (0..SEGMENTS).map(segment).collect(), count: 0 }
    }
}

impl VisitedSet {
    /// The number of fingerprints.
    pub fn len(&self) -> usize {
        self.count
    }

    /// True if the set is empty.
    pub fn is_empty(&self) -> bool {
        self.count == 0
    }

    /// Adds a fingerprint. Returns true if it is new.
    #[inline]
    pub fn insert(&mut self, fingerprint: u64) -> bool {
        let fingerprint = fingerprint.max(1);
        let segment = &mut self.segments[(fingerprint >> 56) as usize];
        let index = segment.find_slot(fingerprint);
        if segment.slots[index] == fingerprint {
            return false;
        }
        segment.slots[index] = fingerprint;
        segment.count += 1;
        self.count += 1;
        if segment.count * 8 >= segment.slots.len() * 7 {
            segment.grow();
        }
        true
    }

    /// The allocated memory, in bytes.
    pub fn memory_bytes(&self) -> usize {
        self.segments.iter().map(|segment| segment.slots.capacity() * size_of::<u64>()).sum()
    }
}

impl Segment {
    /// Returns the slot that holds a fingerprint, or the empty slot where it belongs.
    #[inline]
    fn find_slot(&self, fingerprint: u64) -> usize {
        let capacity = self.slots.len();
        let mut index = ((u128::from(fingerprint << 8) * capacity as u128) >> 64) as usize;
        while self.slots[index] != 0 && self.slots[index] != fingerprint {
            index = if index + 1 == capacity { 0 } else { index + 1 };
        }
        index
    }

    #[cold]
    fn grow(&mut self) {
        let capacity = self.slots.len() * 4 / 3;
        for fingerprint in std::mem::replace(&mut self.slots, vec![0; capacity]) {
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
        assert_eq!(seen.len(), 199_999);
    }
}
