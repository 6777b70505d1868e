//! The place of a program's simulated runs with message delays in the portfolio.
//!
//! They are the only runs in which time passes, and they include the ordinary run, which a figure
//! shows if nothing fails. Every verdict on a program therefore waits for them, unless the first
//! exhaustive searches have covered all of them or have found a counterexample. The model checker's
//! counterexamples are shorter, so an early one is preferred.

use super::tuning::PREFERRED_ROUNDS;
use super::{SearchPortfolio, StuckRun, UNLIMITED};
use crate::{Counterexample, PropertyResult, RoundResult, SearchRound, TimingCause};

/// The number of the round of simulated delays. Like the proof's, it lies outside the sequence.
pub const DELAY_ROUND: u32 = u32::MAX - 1;

/// The progress and the result of that round.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Delays {
    is_assigned: bool,
    has_ended: bool,
    pub finding: Option<Counterexample>,
    pub deadlock: Option<StuckRun>,
}

impl Counterexample {
    /// True if the run can happen with timers that are on time.
    pub(super) fn has_timers_in_order(&self) -> bool {
        self.timing != Some(TimingCause::TimersOutOfOrder)
    }
}

impl SearchPortfolio {
    /// Returns the number of the last round whose counterexample is preferred to a simulated one.
    pub(super) fn last_round_before_delays(&self) -> u32 {
        // Later rounds fire timers, and a program's clocks would stand still meanwhile.
        if self.scope.reads_clocks { 0 } else { PREFERRED_ROUNDS - 1 }
    }

    /// True if the simulated runs have not ended, and may change the result.
    pub fn awaits_delays(&self) -> bool {
        self.has_proof()
            && !self.delays.has_ended
            && !self.covers_all_delays()
            && !self.has_early_counterexample()
    }

    /// True if every property is proved for any number of timeouts.
    pub fn covers_all_delays(&self) -> bool {
        let is_passed = |result| matches!(result, PropertyResult::Holds | PropertyResult::Reached);
        !self.has_read_clock()
            && self.verified.iter().any(|faults| faults.timeouts == UNLIMITED)
            && self.outcomes.iter().all(|(_, row)| is_passed(row.result) || !row.is_asked())
    }

    fn has_read_clock(&self) -> bool {
        self.observed.as_ref().is_some_and(|it| it.has_read_clock)
    }

    fn has_early_counterexample(&self) -> bool {
        let last = self.last_round_before_delays();
        let Some(found) = self.searched_counterexample() else { return false };

        let mut numbered = self.counterexamples.iter().chain(&self.missed_goal);
        let is_early = match numbered.find(|(_, it)| it == found) {
            Some((nth, _)) => *nth <= last,
            None => self.proof.after_round < last,
        };
        is_early && found.has_timers_in_order()
    }

    /// Returns the round of simulated delays, if it is due.
    pub(super) fn assign_delays(&mut self) -> Option<SearchRound> {
        let is_proof_first = self.proof.after_round == 0 && self.awaits_proof();
        let is_due = !self.running.contains(&0) && !is_proof_first && self.awaits_delays();
        if !is_due || self.delays.is_assigned {
            return None;
        }
        self.delays.is_assigned = true;
        Some(SearchRound::Delays)
    }

    /// Records that round, and takes the runs that it has found.
    pub(super) fn record_delays(&mut self, result: &mut RoundResult) {
        self.delays.has_ended = true;
        self.delays.finding = result.finding.take();
        self.delays.deadlock = StuckRun::take(result);
    }
}
