//! Deterministic random numbers: PCG32, keyed by their purpose.

/// The purpose of a random number. Each purpose has its own stream, so that an extra draw for the
/// network does not change the workload.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum RngStream {
    /// The latency, loss and duplication of a message, keyed by its sender and send number.
    Network,
    /// The duration of a timer, keyed by its process and its number.
    Timer,
    /// A random choice of a process, keyed by the process and its number.
    Choice,
    /// The next event of an asynchronous schedule, keyed by the step.
    Schedule,
    /// The preparation of a scenario: positions, proposals, injected faults.
    Workload,
}

/// A PCG32 generator (O'Neill 2014, XSH RR 64/32). Its output is stable across versions.
///
/// [`KeyedRng::keyed`] derives a generator from a seed and the purpose of the draw. So dropping one
/// message changes no other message's latency, and two branches of a run differ only where they
/// must.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct KeyedRng {
    state: u64,
    increment: u64,
}

const MULTIPLIER: u64 = 6_364_136_223_846_793_005;

impl KeyedRng {
    /// Creates the generator of the reference implementation for `seed` and `stream`.
    pub fn new(seed: u64, stream: u64) -> Self {
        let mut rng = Self { state: 0, increment: (stream << 1) | 1 };
        rng.next_u32();
        rng.state = rng.state.wrapping_add(seed);
        rng.next_u32();
        rng
    }

    /// Creates the generator for one draw of the run with `seed`: in the given stream, for the
    /// `nth` event of a process.
    pub fn keyed(seed: u64, part: RngStream, process: u32, nth: u64) -> Self {
        let stream = mix((part as u64) << 32 | u64::from(process));
        Self::new(mix(seed ^ mix(nth.wrapping_add(1))), stream)
    }

    pub fn next_u32(&mut self) -> u32 {
        let old = self.state;
        self.state = old.wrapping_mul(MULTIPLIER).wrapping_add(self.increment);
        let xorshifted = (((old >> 18) ^ old) >> 27) as u32;
        xorshifted.rotate_right((old >> 59) as u32)
    }

    /// A uniform random number below `bound`, without bias (rejection sampling). 0 if `bound` is 0.
    pub fn below(&mut self, bound: u32) -> u32 {
        if bound <= 1 {
            return 0;
        }
        let threshold = bound.wrapping_neg() % bound;
        loop {
            let draw = self.next_u32();
            if draw >= threshold {
                return draw % bound;
            }
        }
    }

    /// Returns a uniform random number in `low..=high`, or `low` if the range is empty. Ranges are
    /// truncated to 2^32 - 1 values.
    pub fn between(&mut self, low: u64, high: u64) -> u64 {
        let span = high.saturating_sub(low).min(u64::from(u32::MAX) - 1);
        low + u64::from(self.below(span as u32 + 1))
    }

    /// True with probability `per_thousand` / 1000. Does not draw for 0 and 1000.
    pub fn chance(&mut self, per_thousand: u16) -> bool {
        match per_thousand {
            0 => false,
            1000.. => true,
            p => self.below(1000) < u32::from(p),
        }
    }

    /// Returns a uniformly chosen element.
    ///
    /// # Panics
    /// Panics if the slice is empty.
    pub fn pick<'a, T>(&mut self, all: &'a [T]) -> &'a T {
        &all[self.below(all.len() as u32) as usize]
    }

    /// Shuffles a slice (Fisher-Yates).
    pub fn shuffle<T>(&mut self, all: &mut [T]) {
        for last in 1..all.len() {
            all.swap(last, self.below(last as u32 + 1) as usize);
        }
    }
}

/// SplitMix64's finaliser (Steele, Lea, Flood 2014): spreads similar keys over all 64 bits.
fn mix(mut z: u64) -> u64 {
    z = z.wrapping_add(0x9E37_79B9_7F4A_7C15);
    z = (z ^ (z >> 30)).wrapping_mul(0xBF58_476D_1CE4_E5B9);
    z = (z ^ (z >> 27)).wrapping_mul(0x94D0_49BB_1331_11EB);
    z ^ (z >> 31)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pcg32_matches_reference_output() {
        // The first outputs of the reference implementation's demo, seed 42 and stream 54.
        let mut rng = KeyedRng::new(42, 54);
        let drawn: Vec<u32> = (0..6).map(|_| rng.next_u32()).collect();
        assert_eq!(
            drawn,
            [0xa15c_02b7, 0x7b47_f409, 0xba1d_3330, 0x83d2_f293, 0xbfa4_784b, 0xcbed_606e]
        );
    }

    #[test]
    fn between_covers_exactly_its_range() {
        let mut seen = [false; 5];
        for nth in 0..200 {
            let drawn = KeyedRng::keyed(7, RngStream::Timer, 3, nth).between(10, 14);
            seen[usize::try_from(drawn - 10).expect("a drawn value stays in its range")] = true;
        }
        assert_eq!(seen, [true; 5]);
    }

    #[test]
    fn adjacent_keys_give_distinct_draws() {
        let first = |process, nth| KeyedRng::keyed(1, RngStream::Network, process, nth).next_u32();
        let mut drawn: Vec<u32> = (0..40).flat_map(|w| (0..40).map(move |n| first(w, n))).collect();
        drawn.sort_unstable();
        drawn.dedup();
        assert_eq!(drawn.len(), 1600);
    }
}
