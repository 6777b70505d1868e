//! Timestamps of hybrid logical clocks (Kulkarni et al. 2014).

use std::fmt;

/// A hybrid logical clock timestamp, ordered by its fields and written `12+3`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct HybridTimestamp {
    /// The highest physical clock reading in the event's causal past (l in the paper).
    pub reading: u64,
    /// The counter that orders events with the same `reading` (c in the paper).
    pub count: u32,
}

impl fmt::Display for HybridTimestamp {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { reading, count } = self;
        if *count == 0 { write!(f, "{reading}") } else { write!(f, "{reading}+{count}") }
    }
}

impl HybridTimestamp {
    /// The resolution of displayed hybrid timestamps, in microseconds.
    pub const TICK: u64 = 1000;

    /// Returns the timestamp of an event whose physical clock shows `reading`, where `self` is the
    /// highest timestamp among its causes.
    pub fn next(self, reading: u64) -> Self {
        match reading > self.reading {
            true => Self { reading, count: 0 },
            false => Self { count: self.count + 1, ..self },
        }
    }
}
