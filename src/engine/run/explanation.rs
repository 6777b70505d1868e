//! The reasons for a step, which its protocol reads from the states before and after it.

use super::log::LogReader;
use super::presentation::ProtocolText;
use super::step::Step;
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

impl<P: ProtocolText> LogReader<'_, P> {
    /// Explains a step in which one process reacts. The explanation of any other step is empty.
    pub fn explain(self, number: u32, language: Language) -> Explanation {
        if !self.protocol().explains_steps() {
            return Explanation::default();
        }
        let explain = |it: &Transition<'_, P::Process>| self.protocol().explain_step(it);
        self.read_transition(number, language, explain).unwrap_or_default()
    }
}
