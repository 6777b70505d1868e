//! The event log: an index of all steps, and pages of events that can be evicted.

use super::index::Index;
use super::pages::{Page, Pages};
use super::{Happening, Record};
use crate::sim::{Event, Observer, Performed, Process, Time};

/// The event log of a run.
#[derive(Clone, Debug)]
pub struct EventLog<P: Process> {
    pub index: Index,
    pub pages: Pages<P>,
}

impl<P: Process> Default for EventLog<P> {
    fn default() -> Self {
        Self { index: Index::default(), pages: Pages::default() }
    }
}

impl<P: Process> EventLog<P> {
    /// The last step.
    pub fn last(&self) -> u32 {
        self.index.len().saturating_sub(1)
    }

    /// Removes all steps after `step`, whose page has to be in memory.
    pub fn truncate(&mut self, step: u32) {
        self.index.truncate(step);
        self.pages.truncate(step, self.index.first(step + 1));
    }

    /// The page for the next step.
    fn open(&mut self) -> &mut Page<P> {
        if self.pages.last().is_none_or(|page| page.is_full()) {
            let step = self.index.len();
            self.pages.add(Page::new(step, self.index.first(step)));
        }
        self.writing()
    }

    /// The page of the step that is being written.
    fn writing(&mut self) -> &mut Page<P> {
        let Some(page) = self.pages.last() else {
            unreachable!("whatever is done, is done in a step")
        };
        page
    }
}

impl<P: Process> Observer<P> for EventLog<P> {
    fn event(&mut self, time: Time, event: &Event<P>) {
        self.open().begin(Record { time, event: event.clone() });
        self.index.begin(event);
    }

    fn performed(&mut self, what: Performed<'_, P>) -> u32 {
        if let Performed::Sent { original: Some(original), .. } = what {
            self.index.date_like(original);
        }
        self.writing().note(Happening::from(&what));
        self.index.number()
    }
}
