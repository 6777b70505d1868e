//! The start, target and fault budget of a search.

use super::Driver;
use super::report::{NO_PROPERTY, TOO_MANY_MESSAGES};
use crate::explore::{Budget, Search};
use bivalent_engine::check::{Monitor, Verdict};
use bivalent_engine::run::{Moment, Words};
use bivalent_engine::sim::{GlobalState, Process, ProcessId};
use bivalent_protocols::{AnyProcess, AnyProtocol};
use bivalent_wire::widening::tuning::MAX_MESSAGES_IN_FLIGHT;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Faults, Sought, Status, phrase};

/// Identifies a search. A paused search resumes only for an equal query.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Query {
    branch: u32,
    step: u32,
    pub sought: Sought,
    pub faults: Faults,
}

impl Query {
    pub fn budget(self) -> Budget {
        let Faults { crashes, timeouts, duplicates, lies } = self.faults;
        Budget { crashes, timeouts, duplicates, lies }
    }
}

impl Driver<'_> {
    /// Returns the query for a search from the current step.
    pub(super) fn query(&self, sought: Sought, faults: Faults) -> Query {
        let tree = self.run.tree();
        Query { branch: tree.current().id, step: tree.machine().step(), sought, faults }
    }

    /// Returns the start state, unless it has too many messages in flight.
    pub(super) fn searchable_start(&self) -> Result<&Moment<AnyProtocol>, Phrase> {
        let in_flight = self.start().engine().configuration().buffer.len();
        if in_flight <= MAX_MESSAGES_IN_FLIGHT { Ok(self.start()) } else { Err(TOO_MANY_MESSAGES) }
    }

    /// Creates the search for `query`. See [`Search::new`] for `own_first`.
    pub(super) fn new_search(
        &self,
        query: Query,
        own_first: bool,
    ) -> Result<Search<AnyProtocol>, Phrase> {
        let start = self.searchable_start()?;
        let search = match query.sought {
            Sought::Violation => Search::new(start, query.budget(), own_first),
            Sought::DecisionOtherThan(value) => {
                let monitor =
                    OtherDecision { protocol: *start.protocol(), value, is_reached: false };
                Search::for_arrival(&start.judged_by(Box::new(monitor)), query.budget(), own_first)
            }
        };
        search.map(|search| self.apply_assumptions(search)).ok_or(NO_PROPERTY)
    }
}

/// A monitor that waits for a decision other than `value`.
#[derive(Clone)]
struct OtherDecision {
    protocol: AnyProtocol,
    value: u32,
    is_reached: bool,
}

impl Monitor<AnyProcess> for OtherDecision {
    fn name(&self) -> &'static str {
        "decision"
    }

    fn title(&self) -> Phrase {
        phrase!("another decision", "另一个决定")
    }

    fn output(&mut self, _: u32, _: ProcessId, output: &<AnyProcess as Process>::Output) {
        self.is_reached |=
            self.protocol.values(output).0.is_some_and(|value| value.0 != self.value);
    }

    fn has_come(&self) -> Option<bool> {
        Some(self.is_reached)
    }

    fn verdict(&self, _: &dyn GlobalState<AnyProcess>, language: Language) -> Verdict {
        let status = if self.is_reached { Status::Holds } else { Status::Pending };
        let title = Monitor::<AnyProcess>::title(self);
        Verdict { status, why: title.say(language).to_owned(), witness: Vec::new() }
    }

    fn memory(&self) -> u128 {
        u128::from(self.is_reached)
    }

    fn boxed(&self) -> Box<dyn Monitor<AnyProcess>> {
        Box::new(self.clone())
    }
}
