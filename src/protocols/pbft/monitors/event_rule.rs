//! A generic monitor for properties that a single event can violate.

use super::{Output, PbftProcess, ReplicationEvent, replication_digest, with_faulty_replicas};
use bivalent_engine::check::{Monitor, PropertyVerdict};
use bivalent_engine::sim::{GlobalState, LocalState, ProcessId, ProcessSet, digest_of};
use bivalent_wire::words::{Language, Phrase};
use std::fmt::Debug;
use std::hash::Hash;

/// A property that a single event can violate, given the events before.
pub trait EventRule: Clone + Debug + Hash + Send + Sync + 'static {
    /// The details of a violation.
    type Violation: Copy + Debug + Send + Sync;

    /// The property's name in scenario URLs and logs.
    const NAME: &'static str;

    /// The display name.
    const TITLE: Phrase;

    /// Processes an event. Returns the violation, if the event is one. Events of Byzantine processes are passed too,
    /// and their violations ignored.
    fn check(
        &mut self,
        p: ProcessId,
        event: ReplicationEvent,
        faulty: ProcessSet,
    ) -> Option<Self::Violation>;

    /// Describes how `p` violated the property.
    fn describe_violation(p: ProcessId, violation: Self::Violation, language: Language) -> String;

    /// Returns the explanation shown while the property holds.
    fn describe_holding(language: Language) -> String;
}

/// The monitor of an [`EventRule`]. It ignores faulty processes and records the first violation by
/// a correct one.
#[derive(Clone, Debug)]
pub struct RuleMonitor<R: EventRule> {
    rule: R,
    faulty: ProcessSet,
    first: Option<(u32, ProcessId, R::Violation)>,
}

impl<R: EventRule> RuleMonitor<R> {
    /// Creates a monitor of `rule` for a new run.
    pub fn new(rule: R) -> Self {
        Self { rule, faulty: ProcessSet::default(), first: None }
    }
}

impl<R: EventRule> Monitor<PbftProcess> for RuleMonitor<R> {
    fn property(&self) -> (&'static str, Phrase) {
        (R::NAME, R::TITLE)
    }

    fn on_output(&mut self, step: u32, p: ProcessId, output: &Output) {
        match output.event() {
            Some(ReplicationEvent::LostStorage) => {
                self.faulty.insert(p);
            }
            Some(event) => {
                let violation = self.rule.check(p, event, self.faulty);
                if let Some(violation) = violation.filter(|_| !self.faulty.contains(p)) {
                    self.first.get_or_insert((step, p, violation));
                }
            }
            None => {}
        }
    }

    fn on_byzantine(&mut self, _: u32, p: ProcessId) {
        self.faulty.insert(p);
    }

    fn input_digest(&self, outputs: &[Output], _: LocalState<'_, PbftProcess>) -> Option<u128> {
        replication_digest(outputs)
    }

    fn is_violated(&self) -> Option<bool> {
        Some(self.first.is_some())
    }

    fn verdict(
        &self,
        engine: &dyn GlobalState<PbftProcess>,
        language: Language,
    ) -> PropertyVerdict {
        let status = self.status(engine);
        let (why, witness) = match self.first {
            Some((step, p, violation)) => {
                (R::describe_violation(p, violation, language), vec![step])
            }
            None => (R::describe_holding(language), Vec::new()),
        };
        with_faulty_replicas(engine, PropertyVerdict { status, why, witness }, language)
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&(&self.rule, self.faulty, self.first.is_some()))
    }
}
