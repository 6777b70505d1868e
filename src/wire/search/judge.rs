//! The judge: turns the result of a search into its mark and the reason for it.
//!
//! The app, the command, the editor, figures, fixes and programming tasks all call
//! [`SearchEvidence::judge`]. They only word its verdict.

use super::budget::UNLIMITED;
use crate::property::NO_ERRORS;
use crate::{
    Conclusion, Counterexample, Coverage, FaultBudget, LossBound, PropertyResult, PropertyRow,
    ResultTable, SearchScope, SimulatedRuns, StuckCause,
};

/// All that a search has found out.
#[derive(Clone, Copy)]
pub struct SearchEvidence<'a> {
    pub finding: Option<&'a Counterexample>,
    /// True if the search has found a stuck run that is no counterexample.
    pub is_stuck: bool,
    pub stuck_cause: Option<&'a StuckCause>,
    /// The results for the properties; `None` before the first round has ended.
    pub table: Option<&'a ResultTable>,
    pub scope: &'a SearchScope,
    pub simulated: Option<&'a SimulatedRuns>,
    /// The number of random searches.
    pub samples: u64,
    /// The number of button presses at each process that the exhaustive searches have tried.
    pub presses: u8,
    /// True if random searches that must precede a tick have not ended.
    pub awaits_samples: bool,
}

/// The mark of a search, with its reason. A `row` is an index into [`ResultTable::properties`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    Counterexample,
    /// A property fails without a run to show: at the start, or because no run reaches its goal.
    Refuted {
        row: usize,
    },
    /// A run has made no progress for a long time, for no known reason.
    Stalled,
    /// A run misses a goal after a fault that the program does not declare.
    Stuck,
    /// A task can wait forever for the lock on this line.
    Deadlock {
        line: u32,
    },
    /// The exhaustive search with this index in [`ResultTable::searches`] earns the tick.
    Proved {
        search: usize,
    },
    Unproved(Doubt),
}

/// The reason why a search without a failure earns no tick.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Doubt {
    /// This property is not checked, or not in every run.
    Property {
        row: usize,
    },
    /// The program has only assertions, and no run reaches any. This is the first of them.
    UnreachedAssertion {
        row: usize,
    },
    /// No exhaustive search has ended.
    NoExhaustiveSearch,
    /// The exhaustive search lacks faults that the protocol exists to tolerate.
    TooFewFaults,
    NoLeaderChange,
    NoTimer,
    /// The protocol tolerates crashes, but its own assumptions rule out every one.
    NoCrash,
    InjectedBug,
    /// The first random searches, which try more faults than the exhaustive one, have not ended.
    FewSamples,
    /// The start breaks the program's assumptions; see [`SearchScope::breach`].
    Breach,
}

impl Verdict {
    pub fn conclusion(self) -> Conclusion {
        match self {
            Self::Counterexample | Self::Refuted { .. } => Conclusion::Refuted,
            Self::Stalled | Self::Stuck | Self::Deadlock { .. } => Conclusion::Suspected,
            Self::Proved { .. } => Conclusion::Verified,
            Self::Unproved(_) => Conclusion::Unproved,
        }
    }
}

impl<'a> SearchEvidence<'a> {
    /// Returns the mark and its reason. A check that has given up leaves a row that is not proved,
    /// and so prevents the tick.
    pub fn judge(&self) -> Verdict {
        if self.scope.breach.is_some() {
            return Verdict::Unproved(Doubt::Breach);
        }
        if self.finding.is_some_and(Counterexample::is_conclusive) {
            return Verdict::Counterexample;
        }
        if let Some((row, _)) = self.rows().find(|(_, it)| it.result == PropertyResult::Refuted) {
            return Verdict::Refuted { row };
        }

        if self.stall().is_some() {
            return Verdict::Stalled;
        }
        if self.is_stuck {
            let line = self.stuck_cause.and_then(|cause| cause.deadlock_line);
            return line.map_or(Verdict::Stuck, |line| Verdict::Deadlock { line });
        }

        let exhaustive = self.table.and_then(|table| table.first_search(Coverage::Exhaustive));
        if let Some(doubt) = self.doubt_about_properties() {
            return Verdict::Unproved(doubt);
        }
        let Some((search, budget)) = exhaustive else {
            return Verdict::Unproved(Doubt::NoExhaustiveSearch);
        };
        let doubt = self.scope.doubt_about(budget);
        let doubt = doubt.or(self.awaits_samples.then_some(Doubt::FewSamples));
        doubt.map_or(Verdict::Proved { search }, Verdict::Unproved)
    }

    /// Returns the run that made no progress, if that is all that was found.
    pub(super) fn stall(&self) -> Option<&'a Counterexample> {
        self.finding.or(self.simulated.and_then(|runs| runs.stall.as_ref()))
    }

    /// Returns the rows that the verdict depends on, with their indexes.
    pub(super) fn rows(&self) -> impl Iterator<Item = (usize, &'a PropertyRow)> + use<'a> {
        // The tick of a built-in protocol is about safety, and its simulated runs have a sentence
        // of their own. That of a program needs every property.
        let apart = self.simulated.filter(|_| !self.scope.is_program);
        let counts = move |row: &PropertyRow| {
            let is_apart = apart.is_some_and(|runs| runs.properties.contains(&row.name));
            row.is_asked() && (!is_apart || row.result == PropertyResult::Refuted)
        };
        let all = self.table.into_iter().flat_map(|table| table.properties.iter().enumerate());
        all.filter(move |(_, row)| counts(row))
    }

    fn doubt_about_properties(&self) -> Option<Doubt> {
        let with = |result| self.rows().filter(move |(_, row)| row.result == result);
        let property = |(row, _)| Doubt::Property { row };

        let (unreached, unchecked): (Vec<_>, Vec<_>) =
            with(PropertyResult::NotChecked).partition(|(_, row)| row.is_unreached_assertion());
        let holds_nothing = with(PropertyResult::Holds).next().is_none();
        let needed = unchecked.first().copied().filter(|_| self.scope.is_program || holds_nothing);
        if let Some(open) = with(PropertyResult::NotProved).next().or(needed) {
            return Some(property(open));
        }
        if holds_nothing {
            return Some(Doubt::NoExhaustiveSearch);
        }

        let has_checked_assertion = self.table.is_some_and(|it| it.observed.has_checked_assertion);
        let mut passed = with(PropertyResult::Holds).chain(with(PropertyResult::Reached));
        let has_checked_property = passed.any(|(_, row)| row.name != NO_ERRORS);
        let (row, _) = *unreached.first()?;
        (!has_checked_assertion && !has_checked_property)
            .then_some(Doubt::UnreachedAssertion { row })
    }
}

impl SearchScope {
    /// True if a search within `budget` includes the faults that the protocol exists to tolerate.
    pub fn is_tested_by(&self, budget: FaultBudget) -> bool {
        let has_lies = self.tolerated.lies == 0 || budget.lies < UNLIMITED;
        self.tolerated.is_within(budget) && has_lies && !self.stops_timers(budget)
    }

    /// True if a program sets a timer, and a search that has covered `budget` let none fire. Without
    /// timers, the covered timeouts are unlimited.
    fn stops_timers(&self, budget: FaultBudget) -> bool {
        // A timer that is on time counts as a timeout only if it loses a message.
        self.is_program && budget.timeouts == 0 && self.loss != LossBound::Timeouts
    }

    /// Returns the reason why an exhaustive search within `budget` proves too little, if it does.
    fn doubt_about(&self, budget: FaultBudget) -> Option<Doubt> {
        if budget.timeouts < self.leader_change_timeouts {
            return Some(Doubt::NoLeaderChange);
        }
        if self.stops_timers(budget) {
            return Some(Doubt::NoTimer);
        }

        let is_declared = !self.is_program && self.max_faults.is_some();
        if is_declared && self.tolerated.crashes > 0 && budget.crashes == UNLIMITED {
            return Some(Doubt::NoCrash);
        }
        if self.has_bug {
            return Some(Doubt::InjectedBug);
        }
        (!self.is_tested_by(budget)).then_some(Doubt::TooFewFaults)
    }
}
