//! Timestamps of hybrid logical clocks (Kulkarni et al. 2014).

use std::fmt;

/// A timestamp of a hybrid clock, in the order of their fields. Written `12+3`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Hybrid {
    /// The highest reading of a physical clock that the event knows of (l in the paper).
    pub reading: u64,
    /// Tells events apart that know of no higher one (c in the paper).
    pub count: u32,
}

impl fmt::Display for Hybrid {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { reading, count } = self;
        if *count == 0 { write!(f, "{reading}") } else { write!(f, "{reading}+{count}") }
    }
}

impl Hybrid {
    /// The ticks of a hybrid clock as people read it, in microseconds.
    pub const TICK: u64 = 1000;

    /// The timestamp of an event at this reading of its physical clock, where `self` is the latest that it knows of.
    pub fn next(self, reading: u64) -> Self {
        match reading > self.reading {
            true => Self { reading, count: 0 },
            false => Self { count: self.count + 1, ..self },
        }
    }
}
