//! The cause of a violation, and the record of a run in which a protocol looks for it.

use super::step::Step;
use crate::sim::{Process, ProcessId, ProcessSet};
use bivalent_wire::words::Language;
use bivalent_wire::{DataFlow, say};

/// A message in the step that sent or received it.
pub struct Transfer<'a, M> {
    pub step: u32,
    pub from: ProcessId,
    pub to: ProcessId,
    pub message: &'a M,
}

/// A run up to a violation. Every list is in the order of steps.
pub struct Trace<'a, P: Process> {
    /// The name of the violated property.
    pub property: &'static str,
    pub processes: u32,
    /// The processes that are or were Byzantine.
    pub byzantine: ProcessSet,
    /// The processes that are down at the end.
    pub down: ProcessSet,
    /// The messages sent, without the network's duplicates.
    pub sent: Vec<Transfer<'a, P::Message>>,
    /// The messages received and not ignored, including duplicates.
    pub received: Vec<Transfer<'a, P::Message>>,
    pub outputs: Vec<(u32, ProcessId, &'a P::Output)>,
    /// The initial state of every process, then the state after each of its steps.
    pub states: Vec<(u32, ProcessId, &'a P)>,
    pub restarts: Restarts,
    /// The reactions of the processes, including those that ignore their event.
    pub steps: Vec<Step<'a, P>>,
    /// The steps at which the run's figure points, such as the two of a race.
    pub marked: Vec<u32>,
}

/// Collects a [`Trace`] when called, so that protocols that look for no cause do not pay for one.
pub type LazyTrace<'a, P> = &'a dyn Fn() -> Trace<'a, P>;

/// The steps at which processes restart.
#[derive(Default)]
pub struct Restarts(pub Vec<(u32, ProcessId)>);

impl Restarts {
    /// Returns the first step from `first` to `last` at which `p` restarts.
    pub fn between(&self, p: ProcessId, first: u32, last: u32) -> Option<u32> {
        let found = self.0.iter().find(|(step, q)| *q == p && (first..=last).contains(step));
        found.map(|(step, _)| *step)
    }
}

/// The cause of a violation, with the steps that show it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cause {
    /// A few words: `p4 voted twice in term 1`.
    pub title: String,
    /// The explanation; empty if that of the property's verdict suffices.
    pub explanation: String,
    /// The key steps, in any order. Of several entries for one step, the first counts.
    pub steps: Vec<KeyStep>,
    pub data_flow: Option<DataFlow>,
}

/// A step that shows the cause of a violation or its effect.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyStep {
    pub step: u32,
    pub title: String,
    /// True for the cause itself, false for a step that leads to it or follows from it.
    pub is_cause: bool,
}

impl Cause {
    pub fn new(title: String, explanation: String) -> Self {
        Self { title, explanation, steps: Vec::new(), data_flow: None }
    }

    /// Adds a step that is part of the cause.
    pub fn blame(mut self, step: u32, title: String) -> Self {
        self.steps.push(KeyStep { step, title, is_cause: true });
        self
    }

    /// Adds a step that leads to the cause or follows from it.
    pub fn show(mut self, step: u32, title: String) -> Self {
        self.steps.push(KeyStep { step, title, is_cause: false });
        self
    }

    /// Adds the restart of `p`, if there is one.
    pub fn show_restart(self, step: Option<u32>, p: ProcessId, language: Language) -> Self {
        match step {
            Some(step) => self.show(step, say!(language, "{p} restarts", "{p} 重启")),
            None => self,
        }
    }
}
