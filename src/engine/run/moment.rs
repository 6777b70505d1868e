//! The events by which a protocol recovers from a fault, such as a timeout or an election.
//!
//! A protocol names the moments of a step, and the session chooses a run's chapters among them.

use super::explanation::Transition;
use super::log::LogReader;
use super::presentation::ProtocolText;
use bivalent_wire::words::Language;

/// A kind of moment. A protocol lists its kinds in its `moments.rs`.
#[derive(Debug, PartialEq, Eq)]
pub struct MomentKind {
    /// The place among the protocol's kinds, the most important first. It also identifies the kind.
    pub rank: u8,
    /// The key of its rule in `rules.toml`. Empty if no listed rule covers it.
    pub rule: &'static str,
    /// The kinds of message that lead to the moment.
    pub before: &'static [&'static str],
    /// The kinds of message that the moment sends, or is about.
    pub at: &'static [&'static str],
    /// True if it also happens without a fault, so that it is told only beside other kinds.
    pub is_routine: bool,
    /// True if a process repeats it for as long as it gets nowhere.
    pub is_retry: bool,
    /// True if a Byzantine process breaks the rule.
    pub breaks_rule: bool,
    /// The kinds after which an earlier moment of this kind is no longer worth telling, by rank.
    pub superseded_by: &'static [u8],
}

impl MomentKind {
    pub const fn new(
        rank: u8,
        rule: &'static str,
        before: &'static [&'static str],
        at: &'static [&'static str],
    ) -> Self {
        Self {
            rank,
            rule,
            before,
            at,
            is_routine: false,
            is_retry: false,
            breaks_rule: false,
            superseded_by: &[],
        }
    }

    pub const fn routine(self) -> Self {
        Self { is_routine: true, ..self }
    }

    pub const fn retry(self) -> Self {
        Self { is_retry: true, ..self }
    }

    pub const fn breaking_rule(self) -> Self {
        Self { breaks_rule: true, ..self }
    }

    pub const fn superseded_by(self, ranks: &'static [u8]) -> Self {
        Self { superseded_by: ranks, ..self }
    }
}

/// What a moment says.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MomentText {
    /// The title without its subject: `wins term 2`. It must be true even with an injected bug.
    pub predicate: String,
    /// Sentences that say why. They may assume that the protocol's rules and assumptions hold.
    pub reason: String,
}

/// One event of a recovery.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Moment {
    pub kind: &'static MomentKind,
    /// The ballot, term or view, named as by `ArrowLabel::instance`.
    pub attempt: Option<String>,
    /// The subject of the title, unless that is the process of the step.
    pub subject: Option<String>,
    pub text: MomentText,
    /// The text for several processes that do the same, with a number that is equal only if they do.
    pub plural: Option<(u64, MomentText)>,
}

impl Moment {
    pub fn new(kind: &'static MomentKind, predicate: String, reason: String) -> Self {
        let text = MomentText { predicate, reason };
        Self { kind, attempt: None, subject: None, text, plural: None }
    }

    pub fn in_attempt(self, attempt: impl ToString) -> Self {
        Self { attempt: Some(attempt.to_string()), ..self }
    }

    pub fn with_subject(self, subject: impl ToString) -> Self {
        Self { subject: Some(subject.to_string()), ..self }
    }

    /// Lets the moments of one attempt share a chapter, if they have the same `object`.
    pub fn with_plural(self, object: impl Into<u64>, predicate: String, reason: String) -> Self {
        Self { plural: Some((object.into(), MomentText { predicate, reason })), ..self }
    }
}

impl<P: ProtocolText> LogReader<'_, P> {
    /// Returns the moments of a step after the start, in the order in which they happen.
    pub fn moments(self, number: u32, language: Language) -> Vec<Moment> {
        let earlier = (0..number).rev().flat_map(|number| self.reactions(number));

        let moments = |it: &Transition<'_, P::Process>| self.protocol().moments(it, earlier);
        self.read_transition(number, language, moments).unwrap_or_default()
    }
}
