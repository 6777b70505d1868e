//! The place of a program's proof in the portfolio.
//!
//! Exhaustive search wins on some programs and random search on others, so the two take turns.
//! The proof covers three growing fault budgets, and a tick needs the first.

use crate::SearchPortfolio;
use crate::simulated::Simulating;
use crate::tuning::{
    MIN_PROOF_TIMEOUTS, PREFERRED_ROUNDS, PROOF_WORK_PER_ROUND, ROUNDS_PER_PROOF_SHARE,
};
use bivalent_wire::{Counterexample, FaultBudget, RoundResult, SearchRound, SearchTarget};

/// The number of every round of the proof. It lies outside the sequence of the other rounds, whose
/// numbers are their seeds.
pub(super) const PROOF_ROUND: u32 = u32::MAX;

/// The progress of the proof. Its rounds run one at a time.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Proof {
    /// The number of the other round after which the proof has its next turn.
    pub after_round: u32,
    pub is_running: bool,
    has_ended: bool,
    /// True if the latest turn has reached its limits.
    is_full: bool,
    /// The budget of the latest turn, and the states visited within it.
    latest: (FaultBudget, u64),
    /// The states visited within all budgets.
    states: u64,
    pub finding: Option<(Counterexample, FaultBudget)>,
}

impl Proof {
    /// Returns the number of the last other round whose counterexample is preferred to the proof's.
    pub fn last_preferred_round(&self) -> u32 {
        self.after_round.max(PREFERRED_ROUNDS - 1)
    }
}

impl SearchPortfolio {
    /// Adds faults that a tick for a program must cover, such as those of the failure to be fixed.
    pub fn with_required_faults(self, required: FaultBudget) -> Self {
        Self { required, ..self }
    }

    /// Returns the number of states that rounds other than the proof's have visited.
    pub fn state_count_without_proof(&self) -> u64 {
        self.configurations - self.proof.states
    }

    /// True if the proof of a program has given up for lack of memory.
    pub fn is_proof_too_large(&self) -> bool {
        self.proof.is_full
    }

    /// True for the automatic search of a program, once a result has shown that it is one.
    pub(super) fn has_proof(&self) -> bool {
        self.scope.is_program
            && self.is_automatic
            && self.target == SearchTarget::Violation
            && self.simulating != Simulating::Always
    }

    /// Returns the faults that a tick for a program must cover. They depend on no search's size, so
    /// a search that gives up cannot settle for fewer.
    pub(super) fn first_budget(&self) -> FaultBudget {
        let timeouts = MIN_PROOF_TIMEOUTS.min(self.limits.timeouts);
        let timeouts = FaultBudget { timeouts, ..FaultBudget::default() };
        self.usable(self.scope.tolerated.union(self.required).union(timeouts))
    }

    /// Returns the smallest of the proof's budgets that is not verified yet.
    pub(super) fn open_budget(&self) -> Option<FaultBudget> {
        let first = self.first_budget();
        let full = self.usable(self.limits).union(first);
        let budgets = [first, FaultBudget { timeouts: first.timeouts, ..full }, full];
        budgets.into_iter().find(|faults| !self.is_verified(*faults))
    }

    /// True if the proof's running or next turn may change the result.
    pub(super) fn awaits_proof(&self) -> bool {
        let is_in_time = self.proof.after_round < self.last_round.min(self.last() + 1);
        self.has_proof()
            && !self.proof.has_ended
            && is_in_time
            && self.counts_proof_turn()
            && !self.has_preferred_counterexample()
            && self.open_budget().is_some()
    }

    /// False if a failure was known before the proof's latest turn was due.
    fn counts_proof_turn(&self) -> bool {
        self.last_useful_round().is_none_or(|last| self.proof.after_round < last)
    }

    /// Returns the proof's counterexample and its budget, unless a single worker would have stopped
    /// before it.
    pub(super) fn proof_finding(&self) -> Option<&(Counterexample, FaultBudget)> {
        self.proof.finding.as_ref().filter(|_| self.counts_proof_turn())
    }

    pub(super) fn has_preferred_counterexample(&self) -> bool {
        self.counterexamples.iter().any(|(nth, _)| *nth <= self.proof.last_preferred_round())
    }

    /// Returns the proof's next round, if it is due.
    pub(super) fn assign_proof(&mut self) -> Option<SearchRound> {
        // The first round alone settles a program without faults and timers.
        let is_due = self.next_round > self.proof.after_round && !self.running.contains(&0);
        if !is_due || self.proof.is_running || !self.awaits_proof() {
            return None;
        }

        let faults = self.open_budget()?;
        if self.proof.latest.0 != faults {
            self.proof.latest = (faults, 0);
        }
        self.proof.is_running = true;
        let rounds = self.proof.after_round + 1;
        let shares = rounds.div_ceil(ROUNDS_PER_PROOF_SHARE);
        let work = PROOF_WORK_PER_ROUND.saturating_mul(rounds).saturating_mul(shares);
        Some(SearchRound::Proof { faults, work })
    }

    /// Records a turn of the proof, and takes its counterexample. Returns the number of new states.
    pub(super) fn record_proof(&mut self, result: &mut RoundResult) -> u64 {
        let proof = &mut self.proof;
        let new_states = result.configurations.saturating_sub(proof.latest.1);
        proof.latest.1 += new_states;
        proof.states += new_states;
        proof.is_running = false;
        proof.is_full = result.is_full;

        if result.finding.is_some() {
            proof.finding = result.finding.take().zip(result.sampled.take());
        }
        // A budget that a complete search does not cover would be tried forever.
        let falls_short = result.excluded.is_some_and(|covered| !proof.latest.0.is_within(covered));
        proof.has_ended = result.gave_up || falls_short || proof.finding.is_some();

        // The turns grow geometrically, because a worker that takes the proof over starts afresh.
        if !proof.has_ended && result.excluded.is_none() {
            proof.after_round += proof.after_round / 2 + 2;
        }
        new_states
    }

    /// True if a round in which a check has given up should not count as covering its budget. The
    /// proof tries that budget with more resources, or else a smaller one keeps its tick.
    pub(super) fn discards_partial_result(&self, nth: u32) -> bool {
        let is_last_resort = nth == PROOF_ROUND && !self.is_verified(self.first_budget());
        self.has_proof() && !is_last_resort
    }
}
