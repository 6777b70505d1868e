//! The pages of the event log, which can be evicted and replayed.

use super::{Happening, Record};
use crate::sim::Process;
use std::cell::{Cell, OnceCell};
use std::ops::Range;

/// The number of steps per page.
const STEPS: u32 = 1024;

/// The number of pages in memory above which unread ones are evicted.
const KEPT: usize = 16;

/// Consecutive steps with their effects.
#[derive(Clone, Debug)]
pub struct Page<P: Process> {
    /// The first step.
    start: u32,
    /// The number of the first effect.
    first: u32,
    records: Vec<Record<P>>,
    done: Vec<Happening<P>>,
}

impl<P: Process> Page<P> {
    /// An empty page that begins with step `start` and effect `first`.
    pub fn new(start: u32, first: u32) -> Self {
        Self { start, first, records: Vec::new(), done: Vec::new() }
    }

    /// True if the page is full.
    pub fn is_full(&self) -> bool {
        self.records.len() == STEPS as usize
    }

    /// Adds a step.
    pub fn begin(&mut self, record: Record<P>) {
        self.records.push(record);
    }

    /// Adds an effect of the last step.
    pub fn note(&mut self, happening: Happening<P>) {
        self.done.push(happening);
    }

    /// A step of the page.
    pub fn record(&self, step: u32) -> Option<&Record<P>> {
        self.records.get((step - self.start) as usize)
    }

    /// The effects with these numbers.
    pub fn done(&self, numbers: Range<u32>) -> &[Happening<P>] {
        &self.done[(numbers.start - self.first) as usize..(numbers.end - self.first) as usize]
    }

    /// Removes all steps after `step`, and all effects from `number` on.
    fn truncate(&mut self, step: u32, number: u32) {
        self.records.truncate((step + 1 - self.start) as usize);
        self.done.truncate((number - self.first) as usize);
    }

    fn size(&self) -> usize {
        self.records.len() * size_of::<Record<P>>() + self.done.len() * size_of::<Happening<P>>()
    }
}

/// A page that may have been evicted.
#[derive(Clone, Debug)]
struct Leaf<P: Process> {
    page: OnceCell<Page<P>>,
    /// The reference bit of the clock algorithm: true if the page was read since the last eviction.
    seen: Cell<bool>,
}

/// The pages of a run. All but the last are full.
///
/// Appending a page never moves existing events.
#[derive(Clone, Debug)]
pub struct Pages<P: Process>(Vec<Leaf<P>>);

impl<P: Process> Default for Pages<P> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

impl<P: Process> Pages<P> {
    /// Returns the page of a step. If it was evicted, `replay` rebuilds it from its first step.
    pub fn page(&self, step: u32, again: impl FnOnce(u32) -> Page<P>) -> Option<&Page<P>> {
        let place = step / STEPS;
        let leaf = self.0.get(place as usize)?;
        leaf.seen.set(true);
        Some(leaf.page.get_or_init(|| again(place * STEPS)))
    }

    /// The page that is being written.
    pub fn last(&mut self) -> Option<&mut Page<P>> {
        self.0.last_mut()?.page.get_mut()
    }

    /// Adds an empty page.
    pub fn add(&mut self, page: Page<P>) {
        if let Some(full) = self.last() {
            full.done.shrink_to_fit();
        }
        self.let_go();
        self.0.push(Leaf { page: OnceCell::from(page), seen: Cell::new(true) });
    }

    /// Evicts the pages that were not read since the last call, if too many are in memory. The last
    /// page stays, and so does the first, which has no earlier snapshot to replay from.
    pub fn let_go(&mut self) {
        let kept = self.0.iter().filter(|leaf| leaf.page.get().is_some()).count();
        if kept <= KEPT {
            return;
        }
        let last = self.0.len() - 1;
        for leaf in &mut self.0[1..last] {
            if !leaf.seen.replace(false) {
                leaf.page.take();
            }
        }
    }

    /// Removes all steps after `step`, whose page has to be in memory, and all effects from `number` on.
    pub fn truncate(&mut self, step: u32, number: u32) {
        self.0.truncate((step / STEPS + 1) as usize);
        if let Some(page) = self.last() {
            page.truncate(step, number);
        }
    }

    /// The memory that they take, in bytes.
    pub fn size(&self) -> usize {
        self.0.iter().filter_map(|leaf| leaf.page.get()).map(Page::size).sum()
    }
}
