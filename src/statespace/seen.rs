//! The visited set, which stores states by fingerprint.

/// The set grows one segment at a time, so that it never needs memory for a second copy of itself.
const SEGMENTS: usize = 256;
const FIRST_ROOM: usize = 16;

/// A hash set of 64-bit fingerprints with open addressing and linear probing; 0 is an empty slot.
pub struct Seen {
    segments: Vec<Segment>,
    count: usize,
}

struct Segment {
    places: Vec<u64>,
    count: usize,
}

impl Default for Seen {
    fn default() -> Self {
        let segment = |_| Segment { places: vec![0; FIRST_ROOM], count: 0 };
        Self { segments: (0..SEGMENTS).map(segment).collect(), count: 0 }
    }
}

impl Seen {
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
    pub fn insert(&mut self, print: u64) -> bool {
        let print = print.max(1);
        let segment = &mut self.segments[(print >> 56) as usize];
        let place = segment.place_of(print);
        if segment.places[place] == print {
            return false;
        }
        segment.places[place] = print;
        segment.count += 1;
        self.count += 1;
        if segment.count * 8 >= segment.places.len() * 7 {
            segment.grow();
        }
        true
    }

    /// The allocated memory, in bytes.
    pub fn bytes(&self) -> usize {
        self.segments.iter().map(|segment| segment.places.capacity() * size_of::<u64>()).sum()
    }
}

impl Segment {
    /// Returns the slot that holds a fingerprint, or the empty slot where it belongs.
    #[inline]
    fn place_of(&self, print: u64) -> usize {
        let room = self.places.len();
        let mut place = ((u128::from(print << 8) * room as u128) >> 64) as usize;
        while self.places[place] != 0 && self.places[place] != print {
            place = if place + 1 == room { 0 } else { place + 1 };
        }
        place
    }

    #[cold]
    fn grow(&mut self) {
        let room = self.places.len() * 4 / 3;
        for print in std::mem::replace(&mut self.places, vec![0; room]) {
            if print != 0 {
                let place = self.place_of(print);
                self.places[place] = print;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_knows_exactly_what_was_added() {
        let mut seen = Seen::default();
        let print = |n: u64| n.wrapping_mul(0x9E37_79B9_7F4A_7C15);
        assert!((1..100_000).all(|n| seen.insert(print(n))));
        assert!((1..100_000).all(|n| !seen.insert(print(n))));
        assert!((100_000..200_000).all(|n| seen.insert(print(n))));
        assert_eq!(seen.len(), 199_999);
    }
}
