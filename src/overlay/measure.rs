//! Histograms and lookup statistics, in integers. Fractions are thousandths unless stated.

use super::Node;
use super::peer::LookupTrace;
use super::population::{NodeSet, Population};

/// A histogram of small integers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Histogram {
    counts: Vec<u64>,
    total: u64,
    sum: u128,
}

impl Histogram {
    pub fn add(&mut self, value: u64) {
        let index = usize::try_from(value).unwrap_or(usize::MAX).min(Self::LAST_BIN);
        if index >= self.counts.len() {
            self.counts.resize(index + 1, 0);
        }
        self.counts[index] += 1;
        self.total += 1;
        self.sum += u128::from(value);
    }

    /// The last bin, which also counts all larger values. The mean stays exact.
    pub const LAST_BIN: usize = 1 << 16;

    /// Returns the number of values.
    pub fn total(&self) -> u64 {
        self.total
    }

    pub fn sum(&self) -> u128 {
        self.sum
    }

    /// Returns the count of each value, from 0 to the largest.
    pub fn counts(&self) -> &[u64] {
        &self.counts
    }

    /// Returns the mean in thousandths, or 0 if there are no values.
    pub fn mean(&self) -> u64 {
        ratio(self.sum, u128::from(self.total), 1000)
    }

    /// Returns the share of one value, scaled to `whole`.
    pub fn share(&self, value: usize, whole: u64) -> u64 {
        let count = self.counts.get(value).copied().unwrap_or(0);
        ratio(count.into(), self.total.into(), whole)
    }

    /// Returns a percentile by the nearest-rank method.
    pub fn percentile(&self, percent: u64) -> u64 {
        let rank = (u128::from(self.total) * u128::from(percent)).div_ceil(100).max(1);
        let mut seen = 0;
        let index = self.counts.iter().position(|count| {
            seen += u128::from(*count);
            seen >= rank
        });
        index.unwrap_or(0) as u64
    }

    pub fn max(&self) -> u64 {
        self.counts.len().saturating_sub(1) as u64
    }
}

/// The measurements of one lookup that all overlays have in common.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LookupResult {
    /// True if it found the live owner of its key.
    pub right: bool,
    /// The hops, including the last one to the owner.
    pub hops: u32,
    /// The requests and forwards.
    pub messages: u32,
    /// The messages that timed out.
    pub timeouts: u32,
    /// The length of the route, in thousandths of a unit.
    pub travelled: u64,
    /// The direct distance to the owner.
    pub direct: u64,
}

/// The statistics of many lookups.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LookupStats {
    /// The hops of the successful lookups.
    pub hops: Histogram,
    /// The messages of each lookup.
    pub messages: Histogram,
    /// The lookups with a timeout.
    pub delayed: u64,
    /// The lookups that did not find the live owner.
    pub failed: u64,
    /// The total route length of the successful lookups.
    pub travelled: u64,
    /// Their total direct distance.
    pub direct: u64,
}

impl LookupResult {
    /// Measures a lookup whose path ends with the node that it found, and whose key belongs to `owner`.
    pub fn of(trace: &LookupTrace, population: &Population, owner: Option<Node>) -> Self {
        let source = trace.path[0];
        let legs = trace.path.array_windows();
        Self {
            right: owner.is_some() && trace.owner == owner,
            hops: trace.path.len() as u32 - 1,
            messages: trace.requests,
            timeouts: trace.timeouts,
            travelled: legs.map(|&[from, to]| population.distance(from, to)).sum(),
            direct: population.distance(source, owner.unwrap_or(source)),
        }
    }
}

impl LookupStats {
    pub fn add(&mut self, result: &LookupResult) {
        self.messages.add(result.messages.into());
        self.delayed += u64::from(result.timeouts > 0);
        if result.right {
            self.hops.add(result.hops.into());
            self.travelled += result.travelled;
            self.direct += result.direct;
        } else {
            self.failed += 1;
        }
    }

    /// Returns the number of lookups.
    pub fn total(&self) -> u64 {
        self.messages.total()
    }

    /// Returns the ratio of route length to direct distance, in thousandths.
    pub fn stretch(&self) -> u64 {
        ratio(self.travelled.into(), self.direct.into(), 1000)
    }
}

/// Measures the table size of about `sample` evenly spaced nodes.
pub fn table_sizes(nodes: &NodeSet, sample: u32, size: impl Fn(Node) -> u32) -> Histogram {
    let mut sizes = Histogram::default();
    let step = (nodes.len() / sample).max(1) as usize;
    nodes.iter().step_by(step).for_each(|node| sizes.add(size(node).into()));
    sizes
}

/// Returns `part / all` scaled to `whole` and rounded, or 0 if `all` is 0.
pub fn ratio(part: u128, all: u128, whole: u64) -> u64 {
    match all {
        0 => 0,
        all => u64::try_from((part * u128::from(whole) + all / 2) / all).unwrap_or(u64::MAX),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn mean_and_percentiles_match_the_sorted_values() {
        let values = [3u64, 1, 4, 1, 5, 9, 2, 6, 5, 3];
        let mut all = Histogram::default();
        values.into_iter().for_each(|value| all.add(value));
        assert_eq!((all.mean(), all.max(), all.total(), all.sum()), (3900, 9, 10, 39));
        assert_eq!((all.percentile(0), all.percentile(1), all.percentile(50)), (1, 1, 3));
        assert_eq!((all.percentile(51), all.percentile(99), all.percentile(100)), (4, 9, 9));
        assert_eq!(all.share(5, 10_000), 2000);
        assert_eq!(Histogram::default().percentile(50), 0);
    }
}
