//! Reports the progress of an experiment that consists of several parts.

use bivalent_overlay::Progress;
use bivalent_overlay::measure::ratio;

/// The number of steps between two reports.
const STEPS_PER_REPORT: u64 = 5_000;

/// The stretch of a progress bar that one part of an experiment fills.
#[derive(Clone, Copy)]
pub struct ProgressMeter<'a> {
    report: &'a dyn Fn(u64),
    start: u64,
    length: u64,
}

impl<'a> ProgressMeter<'a> {
    /// The position at which an experiment is done.
    pub const END: u64 = 1_000_000;

    /// Creates a meter that reports positions from 0 to [`Self::END`].
    pub(super) fn new(report: &'a dyn Fn(u64)) -> Self {
        Self { report, start: 0, length: Self::END }
    }

    /// Returns the `nth` of `count` equal parts.
    fn part(self, nth: usize, count: usize) -> Self {
        let length = self.length / count as u64;
        Self { start: self.start + length * nth as u64, length, ..self }
    }

    /// Divides the meter into `N` equal parts.
    pub(super) fn parts<const N: usize>(self) -> [Self; N] {
        std::array::from_fn(|nth| self.part(nth, N))
    }

    /// Gives each item an equal part, and reports the start of that part when the item is taken.
    pub(super) fn split<I>(self, items: I) -> impl Iterator<Item = (I::Item, Self)>
    where
        I: IntoIterator<IntoIter: ExactSizeIterator>,
    {
        let items = items.into_iter();
        let count = items.len();
        items.enumerate().map(move |(nth, item)| {
            let part = self.part(nth, count);
            (self.report)(part.start);
            (item, part)
        })
    }

    /// Calls `advance` with a budget of steps until its work is done.
    pub(super) fn complete(self, mut advance: impl FnMut(u64) -> Progress) {
        loop {
            let progress = advance(STEPS_PER_REPORT);
            if progress.is_done() {
                return;
            }
            let filled = ratio(progress.done.into(), progress.total.into(), self.length);
            (self.report)(self.start + filled);
        }
    }
}
