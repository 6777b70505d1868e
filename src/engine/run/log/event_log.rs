//! The event log: an index of all steps, and pages of events that can be evicted.

use super::index::StepIndex;
use super::pages::{LogPage, LogPages};
use super::{LoggedEffect, StepRecord};
use crate::sim::{Event, ObservedEffect, Observer, Process, Time};

/// The event log of a run.
#[derive(Clone, Debug)]
pub struct EventLog<P: Process> {
    pub index: StepIndex,
    pub pages: LogPages<P>,
}

impl<P: Process> Default for EventLog<P> {
    fn default() -> Self {
        Self { index: StepIndex::default(), pages: LogPages::default() }
    }
}

impl<P: Process> EventLog<P> {
    /// The last step.
    pub fn last_step(&self) -> u32 {
        self.index.len().saturating_sub(1)
    }

    /// Removes all steps after `step`, whose page has to be in memory.
    pub fn truncate(&mut self, step: u32) {
        self.index.truncate(step);
        self.pages.truncate(step, self.index.first_effect(step + 1));
    }

    /// The page for the next step.
    fn open(&mut self) -> &mut LogPage<P> {
        if self.pages.last().is_none_or(|page| page.is_full()) {
            let step = self.index.len();
            self.pages.add(LogPage::new(step, self.index.first_effect(step)));
        }
        self.writing()
    }

    /// The page of the step that is being written.
    pub fn writing(&mut self) -> &mut LogPage<P> {
        let Some(page) = self.pages.last() else {
            unreachable!("whatever is done, is done in a step")
        };
        page
    }
}

impl<P: Process> Observer<P> for EventLog<P> {
    fn event(&mut self, time: Time, event: &Event<P>) {
        self.open().push_step(StepRecord { time, event: event.clone() });
        self.index.push_step(event);
    }

    fn effect(&mut self, what: ObservedEffect<'_, P>) -> u32 {
        if let ObservedEffect::Sent { original: Some(original), .. } = what {
            self.index.inherit_lamport(original);
        }
        self.writing().push_effect(LoggedEffect::from(&what));
        self.index.next_effect_number()
    }
}
