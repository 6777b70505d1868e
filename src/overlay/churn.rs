//! Churn: one schedule of arrivals and failures for every overlay.
//!
//! The nodes are a fixed pool. Each alternates between up and down, for exponentially distributed
//! times. The schedule depends only on the seed, so different overlays can be given the same one.

use crate::population::choose_exactly;
use bivalent_engine::sim::{KeyedRng, RngStream, Time};
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// ln 2, with 32 fractional bits.
const LN_2: u128 = 2_977_044_472;

/// Draws from the exponential distribution with the given mean.
///
/// It uses fixed-point arithmetic, because floating-point logarithms differ between platforms.
pub fn exponential(rng: &mut KeyedRng, mean: Time) -> Time {
    let uniform = u64::from(rng.next_u32()) + 1;
    let logarithm = (u128::from((32 << 32) - log2(uniform)) * LN_2) >> 32;
    Time(((u128::from(mean.0) * logarithm) >> 32) as u64)
}

/// Returns the binary logarithm of a positive number, with 32 fractional bits.
fn log2(number: u64) -> u64 {
    let whole = 63 - number.leading_zeros();
    let mut square = number << (63 - whole);
    let mut log = u64::from(whole);
    for _ in 0..32 {
        let wide = (u128::from(square) * u128::from(square)) >> 63;
        let doubled = u64::from(wide >> 64 != 0);
        square = (wide >> doubled) as u64;
        log = log << 1 | doubled;
    }
    log
}

/// Chooses a uniformly random half of a pool as the nodes that are up at the start.
pub fn half(pool: u32, seed: u64) -> Vec<bool> {
    let mut rng = KeyedRng::keyed(seed, RngStream::Workload, pool, u64::MAX);
    choose_exactly(pool / 2, pool, &mut rng)
}

/// The arrivals and failures of a pool of nodes, in time order.
#[derive(Clone, Debug)]
pub struct Churn {
    seed: u64,
    session: Time,
    absence: Time,
    /// The number of changes of each node so far.
    changes: Vec<u32>,
    due: BinaryHeap<Reverse<(Time, u32, bool)>>,
}

impl Churn {
    /// Creates the schedule. `up` is the initial state of each node; its age does not matter, because
    /// the distribution is memoryless.
    pub fn new(seed: u64, up: &[bool], session: Time, absence: Time) -> Self {
        let mut churn = Self {
            seed,
            session,
            absence,
            changes: vec![0; up.len()],
            due: BinaryHeap::with_capacity(up.len()),
        };
        for (node, &up) in up.iter().enumerate() {
            churn.schedule(Time(0), node as u32, !up);
        }
        churn
    }

    /// Creates an empty schedule.
    pub fn none() -> Self {
        Self::new(0, &[], Time(0), Time(0))
    }

    /// Returns the time of the next change.
    pub fn next_at(&self) -> Time {
        self.due.peek().map_or(Time::NEVER, |Reverse((at, _, _))| *at)
    }

    /// Removes the next change, as (time, node, true if it comes up).
    pub fn pop(&mut self) -> Option<(Time, u32, bool)> {
        let Reverse((at, node, up)) = self.due.pop()?;
        self.schedule(at, node, !up);
        Some((at, node, up))
    }

    fn schedule(&mut self, now: Time, node: u32, up: bool) {
        let nth = &mut self.changes[node as usize];
        let mut rng = KeyedRng::keyed(self.seed, RngStream::Workload, node, u64::from(*nth));
        *nth += 1;
        let mean = if up { self.absence } else { self.session };
        self.due.push(Reverse((now + exponential(&mut rng, mean), node, up)));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn log2_matches_known_values() {
        assert_eq!((log2(1), log2(2), log2(1 << 32)), (0, 1 << 32, 32 << 32));
        // log2 3 = 1.58496250072115618...
        assert_eq!(log2(3), 6_807_362_105);
    }

    #[test]
    fn exponential_has_the_expected_mean_and_quartiles() {
        let mut rng = KeyedRng::new(1, 2);
        let mut spans: Vec<u64> =
            (0..40_000).map(|_| exponential(&mut rng, Time(1_000_000)).0).collect();
        spans.sort_unstable();
        let mean = spans.iter().sum::<u64>() / 40_000;
        // ln(4/3), ln 2 and ln 4, to a few standard errors.
        for (measured, expected) in [
            (mean, 1_000_000),
            (spans[10_000], 287_682),
            (spans[20_000], 693_147),
            (spans[30_000], 1_386_294),
        ] {
            assert!(measured.abs_diff(expected) < 30_000, "{measured} is not near {expected}");
        }
    }

    #[test]
    fn half_chooses_exactly_half() {
        for pool in [0, 1, 2, 99, 100] {
            let up = half(pool, 7).into_iter().filter(|&up| up).count();
            assert_eq!(up as u32, pool / 2);
        }
        assert_ne!(half(100, 1), half(100, 2));
    }

    #[test]
    fn changes_alternate_and_are_in_time_order() {
        let up: Vec<bool> = (0..50).map(|node| node % 2 == 0).collect();
        let mut churn = Churn::new(3, &up, Time(1000), Time(500));
        let (mut now, mut state) = (Time(0), up);
        for _ in 0..2000 {
            let (at, node, comes) = churn.pop().expect("the schedule is endless");
            assert!(at >= now);
            assert_ne!(state[node as usize], comes);
            (now, state[node as usize]) = (at, comes);
        }
        assert!(Churn::none().pop().is_none());
    }
}
