//! The reasons for a step, which its protocol reads from the states before and after it.

use super::log::{LogReader, LoggedEffect};
use super::presentation::ProtocolText;
use super::step::{Step, Trigger};
use crate::sim::{GlobalState, Process};
use bivalent_wire::words::Language;

/// A step with the states around it, and the language in which to tell of it.
pub struct Transition<'a, P: Process> {
    pub step: &'a Step<'a, P>,
    /// The step's process before it.
    pub before: &'a P,
    /// The step's process after it.
    pub after: &'a P,
    /// The state of all processes after the step.
    pub all: &'a dyn GlobalState<P>,
    pub language: Language,
}

impl<'a, P: Process> Transition<'a, P> {
    pub fn new(
        step: &'a Step<'a, P>,
        before: &'a P,
        all: &'a dyn GlobalState<P>,
        language: Language,
    ) -> Self {
        Self { step, before, after: all.state_of(step.process).process, all, language }
    }
}

/// What a protocol adds to the event line of a step.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Explanation {
    /// Verb phrases that replace the usual ones about the step's outputs, if there are any.
    pub actions: Vec<String>,
    /// True if `actions` also stand for the messages that were sent.
    pub covers_messages: bool,
    /// True if the process stores a message that it cannot act on yet.
    pub keeps_message: bool,
    /// Sentences that say why the process acted as it did, and what it still waits for.
    pub reasons: Vec<String>,
}

impl Explanation {
    /// Creates an explanation that keeps the usual line, and continues it with `reasons`.
    pub fn because(reasons: impl IntoIterator<Item = String>) -> Self {
        Self { reasons: reasons.into_iter().collect(), ..Self::default() }
    }
}

impl<'a, P: ProtocolText> LogReader<'a, P> {
    /// Explains a step in which one process reacts. The explanation of any other step is empty.
    pub fn explain(self, number: u32, language: Language) -> Explanation {
        if !self.protocol().explains_steps() {
            return Explanation::default();
        }
        let Some(step) = self.completed_reaction(number) else { return Explanation::default() };

        self.around_step(number, step.process, |before, all| {
            self.protocol().explain_step(&Transition::new(&step, before, all, language))
        })
    }

    /// Returns the reaction in a step after the start, unless its process crashes in it. The state
    /// after a crash does not show what the process was doing.
    pub(super) fn completed_reaction(self, number: u32) -> Option<Step<'a, P::Process>> {
        let step = self.reactions(number).next().filter(|_| number > 0)?;

        let mut effects = self.effects(number).iter();
        let is_interrupted = effects.any(|it| matches!(it, LoggedEffect::CrashedMidStep(_)));
        (!is_interrupted && !matches!(step.trigger, Trigger::Crash)).then_some(step)
    }
}
