//! A generic monitor for properties that a single event can violate.

use super::{Deed, Replication, blaming, heeded};
use crate::check::{Monitor, Verdict};
use crate::sim::{GlobalState, LocalState, ProcessId, ProcessSet, digest_of};
use bivalent_wire::words::{Language, Phrase};
use std::fmt::Debug;
use std::hash::Hash;

/// A property that a single event can violate, given the events before.
pub trait Rule: Clone + Debug + Hash + Send + Sync + 'static {
    /// The details of a violation.
    type Breach: Copy + Debug + Send + Sync;

    /// The name in links and logs.
    const NAME: &'static str;

    /// The display name.
    const TITLE: Phrase;

    /// Processes an event. Returns the violation, if the event is one. Events of Byzantine processes are passed too,
    /// and their violations ignored.
    fn hear(&mut self, p: ProcessId, deed: Deed, traitors: ProcessSet) -> Option<Self::Breach>;

    /// Describes how `p` violated the property.
    fn broken(p: ProcessId, breach: Self::Breach, language: Language) -> String;

    /// Describes the verdict without a violation.
    fn kept(language: Language) -> String;
}

/// The monitor of a rule. It ignores faulty processes and records the first violation by a correct
/// one.
#[derive(Clone, Debug)]
pub struct Watch<R: Rule> {
    rule: R,
    traitors: ProcessSet,
    first: Option<(u32, ProcessId, R::Breach)>,
}

impl<R: Rule> Watch<R> {
    /// Creates a monitor of `rule` for a new run.
    pub fn over(rule: R) -> Self {
        Self { rule, traitors: ProcessSet::default(), first: None }
    }
}

impl<P: Replication, R: Rule> Monitor<P> for Watch<R> {
    fn name(&self) -> &'static str {
        R::NAME
    }

    fn title(&self) -> Phrase {
        R::TITLE
    }

    fn output(&mut self, step: u32, p: ProcessId, output: &P::Output) {
        match P::deed(output) {
            Some(Deed::Forgot) => {
                self.traitors.insert(p);
            }
            Some(deed) => {
                let breach = self.rule.hear(p, deed, self.traitors);
                if let Some(breach) = breach.filter(|_| !self.traitors.contains(p)) {
                    self.first.get_or_insert((step, p, breach));
                }
            }
            None => {}
        }
    }

    fn turned(&mut self, _: u32, p: ProcessId) {
        self.traitors.insert(p);
    }

    fn heeds(&self, told: &[P::Output], _: LocalState<'_, P>) -> Option<u128> {
        heeded::<P>(told)
    }

    fn is_broken(&self) -> Option<bool> {
        Some(self.first.is_some())
    }

    fn verdict(&self, engine: &dyn GlobalState<P>, language: Language) -> Verdict {
        let status = Monitor::<P>::status(self, engine);
        let (why, witness) = match self.first {
            Some((step, p, breach)) => (R::broken(p, breach, language), vec![step]),
            None => (R::kept(language), Vec::new()),
        };
        blaming(engine, Verdict { status, why, witness }, language)
    }

    fn memory(&self) -> u128 {
        digest_of(&(&self.rule, self.traitors, self.first.is_some()))
    }

    fn boxed(&self) -> Box<dyn Monitor<P>> {
        Box::new(self.clone())
    }
}
