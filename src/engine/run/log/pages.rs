//! The pages of the event log, which can be evicted and replayed.

use super::{LoggedEffect, StepRecord};
use crate::run::StandingChange;
use crate::sim::Process;
use std::cell::{Cell, OnceCell};
use std::ops::Range;

/// The number of steps in each page of the event log.
const STEPS_PER_PAGE: u32 = 1024;

/// The number of event log pages in memory above which unread ones are evicted.
const MAX_RESIDENT_PAGES: usize = 16;

/// A page of the event log: consecutive steps with their effects.
#[derive(Clone, Debug)]
pub struct LogPage<P: Process> {
    /// The first step.
    start: u32,
    /// The number of the first effect.
    first: u32,
    records: Vec<StepRecord<P>>,
    effects: Vec<LoggedEffect<P>>,
    /// The changes of standing, each with its step.
    changes: Vec<(u32, StandingChange)>,
}

impl<P: Process> LogPage<P> {
    /// An empty page that begins with step `start` and effect `first`.
    pub fn new(start: u32, first: u32) -> Self {
        Self { start, first, records: Vec::new(), effects: Vec::new(), changes: Vec::new() }
    }

    /// True if the page is full.
    pub fn is_full(&self) -> bool {
        self.records.len() == STEPS_PER_PAGE as usize
    }

    /// Adds a step.
    pub fn push_step(&mut self, record: StepRecord<P>) {
        self.records.push(record);
    }

    /// Adds an effect of the last step.
    pub fn push_effect(&mut self, happening: LoggedEffect<P>) {
        self.effects.push(happening);
    }

    /// Adds the changes of standing in `step`, which is the last step.
    pub fn push_changes(&mut self, step: u32, changes: impl Iterator<Item = StandingChange>) {
        self.changes.extend(changes.map(|change| (step, change)));
    }

    /// Returns the changes of standing in a step.
    pub fn changes(&self, step: u32) -> impl Iterator<Item = StandingChange> {
        let first = self.changes.partition_point(|(at, _)| *at < step);
        self.changes[first..].iter().take_while(move |(at, _)| *at == step).map(|(_, it)| *it)
    }

    /// Returns the time and event of a step in the page.
    pub fn record(&self, step: u32) -> Option<&StepRecord<P>> {
        self.records.get((step - self.start) as usize)
    }

    /// Returns the effects whose indexes in the run are in `numbers`.
    pub fn effects(&self, numbers: Range<u32>) -> &[LoggedEffect<P>] {
        &self.effects[(numbers.start - self.first) as usize..(numbers.end - self.first) as usize]
    }

    /// Removes all steps after `step`, and all effects from `number` on.
    fn truncate(&mut self, step: u32, number: u32) {
        self.records.truncate((step + 1 - self.start) as usize);
        self.effects.truncate((number - self.first) as usize);
        self.changes.retain(|(at, _)| *at <= step);
    }

    fn size(&self) -> usize {
        self.records.len() * size_of::<StepRecord<P>>()
            + self.effects.len() * size_of::<LoggedEffect<P>>()
            + self.changes.len() * size_of::<(u32, StandingChange)>()
    }
}

/// A page that may have been evicted.
#[derive(Clone, Debug)]
struct PageSlot<P: Process> {
    page: OnceCell<LogPage<P>>,
    /// The reference bit of the clock algorithm: true if the page was read since the last eviction.
    referenced: Cell<bool>,
}

/// The pages of a run's event log. All but the last are full.
///
/// Appending a page never moves existing events.
#[derive(Clone, Debug)]
pub struct LogPages<P: Process>(Vec<PageSlot<P>>);

impl<P: Process> Default for LogPages<P> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

impl<P: Process> LogPages<P> {
    /// Returns the page of a step. If it was evicted, `replay` rebuilds it from its first step.
    pub fn page(&self, step: u32, replay: impl FnOnce(u32) -> LogPage<P>) -> Option<&LogPage<P>> {
        let index = step / STEPS_PER_PAGE;
        let leaf = self.0.get(index as usize)?;
        leaf.referenced.set(true);
        Some(leaf.page.get_or_init(|| replay(index * STEPS_PER_PAGE)))
    }

    /// The page that is being written.
    pub fn last(&mut self) -> Option<&mut LogPage<P>> {
        self.0.last_mut()?.page.get_mut()
    }

    /// Adds an empty page.
    pub fn add(&mut self, page: LogPage<P>) {
        if let Some(full) = self.last() {
            full.effects.shrink_to_fit();
            full.changes.shrink_to_fit();
        }
        self.evict();
        self.0.push(PageSlot { page: OnceCell::from(page), referenced: Cell::new(true) });
    }

    /// Evicts the pages that were not read since the last call, if too many are in memory. The last
    /// page stays, and so does the first, which has no earlier snapshot to replay from.
    pub fn evict(&mut self) {
        let kept = self.0.iter().filter(|leaf| leaf.page.get().is_some()).count();
        if kept <= MAX_RESIDENT_PAGES {
            return;
        }
        let last = self.0.len() - 1;
        for leaf in &mut self.0[1..last] {
            if !leaf.referenced.replace(false) {
                leaf.page.take();
            }
        }
    }

    /// Removes all steps after `step`, whose page has to be in memory, and all effects from `number` on.
    pub fn truncate(&mut self, step: u32, number: u32) {
        self.0.truncate((step / STEPS_PER_PAGE + 1) as usize);
        if let Some(page) = self.last() {
            page.truncate(step, number);
        }
    }

    /// Returns the size of the pages in memory, in bytes.
    pub fn size_in_bytes(&self) -> usize {
        self.0.iter().filter_map(|leaf| leaf.page.get()).map(LogPage::size).sum()
    }
}
