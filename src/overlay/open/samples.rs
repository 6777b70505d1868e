//! Measurements over virtual time. Samples are merged as time passes, which bounds their number.

use crate::measure::ratio;
use bivalent_wire::overlays::overlay::IntervalStatsView;

/// The measurements of one interval.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Sample {
    /// The end of the interval, in microseconds.
    pub until: u64,
    pub lookups: u64,
    /// Lookups that failed or ended at the wrong node.
    pub failed: u64,
    /// The hops of the other lookups, summed.
    pub hops: u64,
    pub bytes: u64,
    /// Nodes that were up at the end.
    pub live: u32,
}

impl Sample {
    fn merged(self, later: Sample) -> Sample {
        Sample {
            lookups: self.lookups + later.lookups,
            failed: self.failed + later.failed,
            hops: self.hops + later.hops,
            bytes: self.bytes + later.bytes,
            ..later
        }
    }

    /// Returns the measurements between `earlier` totals and these.
    pub fn since(self, earlier: Sample) -> Sample {
        Sample {
            lookups: self.lookups - earlier.lookups,
            failed: self.failed - earlier.failed,
            hops: self.hops - earlier.hops,
            bytes: self.bytes - earlier.bytes,
            ..self
        }
    }
}

/// Samples of equal length. Only the last one may be shorter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Samples {
    seconds: u32,
    /// The length of the last sample.
    last: u32,
    all: Vec<Sample>,
}

/// At this number of samples, pairs are merged.
const MAX_SAMPLES: usize = 240;

impl Default for Samples {
    fn default() -> Self {
        Self { seconds: 1, last: 1, all: Vec::new() }
    }
}

impl Samples {
    /// Adds the measurements of one second.
    pub fn add(&mut self, second: Sample) {
        match self.all.last_mut() {
            Some(last) if self.last < self.seconds => {
                *last = last.merged(second);
                self.last += 1;
            }
            _ => {
                self.all.push(second);
                self.last = 1;
            }
        }
        if self.all.len() == MAX_SAMPLES && self.last == self.seconds {
            self.all = self.all.chunks(2).map(|pair| pair[0].merged(pair[1])).collect();
            self.seconds *= 2;
            self.last = self.seconds;
        }
    }

    pub fn view(&self) -> Vec<IntervalStatsView> {
        let sample = |sample: &Sample| IntervalStatsView {
            until: sample.until,
            lookups: sample.lookups,
            failed: sample.failed,
            hops: ratio(sample.hops.into(), (sample.lookups - sample.failed).into(), 1000),
            bytes: sample.bytes,
            live: sample.live,
        };
        self.all.iter().map(sample).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn merging_bounds_the_samples_and_keeps_the_totals() {
        let mut samples = Samples::default();
        for second in 1..=10_000u64 {
            samples.add(Sample {
                until: second,
                lookups: 3,
                failed: 1,
                hops: 4,
                bytes: 5,
                live: 7,
            });
        }
        let view = samples.view();
        assert!(view.len() <= MAX_SAMPLES && view.len() >= MAX_SAMPLES / 2 - 1);
        assert_eq!(view.iter().map(|sample| sample.lookups).sum::<u64>(), 30_000);
        assert_eq!(view.last().map(|sample| (sample.until, sample.hops)), Some((10_000, 2000)));
        let whole = &view[..view.len() - 1];
        assert!(whole.iter().all(|sample| sample.bytes == whole[0].bytes));
    }
}
