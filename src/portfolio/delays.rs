//! The place of a program's simulated runs with message delays in the portfolio.
//!
//! They are the only runs in which time passes, and they include the ordinary run, which a figure
//! shows if nothing fails. Every verdict on a program therefore waits for them, unless the first
//! exhaustive searches have covered all of them or have found a counterexample. The model checker's
//! counterexamples are shorter, so an early one is preferred.
//!
//! A run that forces a timer says nothing about the delays that the failure takes. The search then
//! ends with a more thorough simulation, whose failure is shown instead. It comes last so that a
//! correct program does not pay for it. A program with a clock gets it at once, as its only test.
//!
//! A simulated run that merely misses a goal is never shown instead of a violation of safety.

use crate::tuning::PREFERRED_ROUNDS;
use crate::{SearchPortfolio, StuckRun};
use bivalent_wire::UNLIMITED;
use bivalent_wire::{Counterexample, FindingKind, PropertyResult, RoundResult, SearchRound};

/// The numbers of the rounds of simulated delays. Like the proof's, they lie outside the sequence.
pub const DELAY_ROUND: u32 = u32::MAX - 1;
pub(super) const MORE_DELAYS_ROUND: u32 = u32::MAX - 2;

/// The progress and the result of one of those rounds.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Delays {
    is_assigned: bool,
    has_ended: bool,
    pub finding: Option<Counterexample>,
    pub deadlock: Option<StuckRun>,
    /// The limits of the delays, as a sentence. May be empty.
    limits: String,
}

impl Delays {
    /// Records the round, and takes the runs that it has found.
    pub fn record(&mut self, result: &mut RoundResult) {
        self.has_ended = true;
        self.finding = result.finding.take();
        self.deadlock = StuckRun::take(result);
        self.limits = std::mem::take(&mut result.besides);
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
        self.awaits_first_delays() || self.awaits_more_delays()
    }

    pub(super) fn awaits_first_delays(&self) -> bool {
        self.has_proof()
            && !self.delays.has_ended
            && !self.covers_all_delays()
            && !self.has_early_counterexample()
    }

    /// True if a thorough simulation may find a run with true times, or with shorter delays.
    pub(super) fn awaits_more_delays(&self) -> bool {
        let may_improve = |found: &Counterexample| match self.delays.finding.as_ref() {
            Some(simulated) if simulated == found => found.timing.is_some(),
            // No simulation shows that a run repeats forever.
            _ => found.forces_timer && found.kind != FindingKind::Loop,
        };
        self.has_proof()
            && !self.scope.reads_clocks
            && !self.more_delays.has_ended
            && self.counterexample().is_some_and(may_improve)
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
        is_early && !found.forces_timer
    }

    /// Returns the round of simulated delays, if it is due.
    pub(super) fn assign_delays(&mut self) -> Option<SearchRound> {
        let is_proof_first = self.proof.after_round == 0 && self.awaits_proof();
        let is_due = !self.running.contains(&0) && !is_proof_first && self.awaits_first_delays();
        if !is_due || self.delays.is_assigned {
            return None;
        }
        self.delays.is_assigned = true;
        Some(SearchRound::Delays)
    }

    /// Returns the round of the thorough simulation, if it is due.
    pub(super) fn assign_more_delays(&mut self) -> Option<SearchRound> {
        let is_due = self.have_searches_ended() && self.awaits_more_delays();
        if !is_due || self.more_delays.is_assigned {
            return None;
        }
        self.more_delays.is_assigned = true;
        Some(SearchRound::MoreDelays)
    }

    pub(super) fn record_more_delays(&mut self, result: &mut RoundResult) {
        // Only the model checker can confirm a suggestion.
        if let Some((simulated, searched)) =
            result.finding.as_mut().zip(self.searched_counterexample())
            && simulated.property == searched.property
        {
            simulated.suggestions.clone_from(&searched.suggestions);
        }
        self.more_delays.record(result);
    }

    /// Returns the limits of the simulated delays, if those were the only test of the clocks.
    pub(super) fn delay_limits(&self) -> &str {
        if self.has_read_clock() { &self.delays.limits } else { "" }
    }
}
