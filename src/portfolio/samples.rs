//! The random rounds that must end before a tick.
//!
//! Random rounds try more faults than a proof covers, so they can refute what it has passed. If the
//! tick did not wait for them, it would depend on which of the two is faster.

use crate::SearchPortfolio;
use crate::tuning::ROUNDS_BEFORE_TICK;
use bivalent_wire::SearchRound;

impl SearchPortfolio {
    /// Returns the number of first rounds that must end before a tick.
    pub(super) fn rounds_before_tick(&self) -> u32 {
        ROUNDS_BEFORE_TICK.min(self.last_round + 1)
    }

    /// True if random rounds try faults that no proof has covered, and the first of them have not ended.
    pub(super) fn awaits_samples(&self) -> bool {
        let ended = self.running.first().copied().unwrap_or(self.next_round);
        ended < self.rounds_before_tick() && (self.samples_more_lies() || !self.is_fully_proved())
    }

    /// True if random rounds make up more messages than any proof. The search still ends with its
    /// proofs, so that a correct program gets its tick in a moment.
    pub(super) fn samples_more_lies(&self) -> bool {
        self.scope.made_up_messages > 0
    }

    /// True if the next round must wait for a running one, which may end the search.
    ///
    /// A round that ran ahead could make up more messages and find a counterexample, where a single
    /// worker would have stopped with a tick.
    pub fn holds_back_rounds(&self) -> bool {
        if !self.samples_more_lies() || self.next_round < self.rounds_before_tick() {
            return false;
        }

        let may_end_search = |nth: &u32| {
            let is_exhaustive =
                matches!(self.scheduled_round(*nth), SearchRound::Exhaustive { .. });
            is_exhaustive || *nth < self.rounds_before_tick()
        };
        self.proof.is_running || self.running.iter().any(may_end_search)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivalent_wire::{Counterexample, FaultBudget, RoundResult, SearchScope, SearchTarget};

    /// Returns the result of a round for a Byzantine program whose proof needs `proof_work`, and
    /// whose random rounds find a counterexample from the number `lucky` on.
    fn result_of((nth, round): (u32, SearchRound), proof_work: u32, lucky: u32) -> RoundResult {
        let scope = SearchScope { is_program: true, made_up_messages: 2, ..SearchScope::default() };
        let mut result = RoundResult { scope, ..RoundResult::default() };
        match round {
            SearchRound::Proof { faults, work } if work >= proof_work => {
                result.excluded = Some(faults)
            }
            SearchRound::Random { .. } if nth >= lucky => {
                result.finding = Some(Counterexample::default())
            }
            _ => {}
        }
        result
    }

    /// True if the search ends with a counterexample. `pick` chooses the running round that ends next.
    fn is_refuted(workers: usize, pick: fn(usize) -> usize, proof_work: u32, lucky: u32) -> bool {
        let mut search = SearchPortfolio::new(SearchTarget::Violation, None);
        let mut running = Vec::new();
        while !search.is_over() {
            while running.len() < workers
                && let Some(job) = search.assign_next_search()
            {
                running.push(job);
            }
            if running.is_empty() {
                break;
            }
            let job = running.remove(pick(running.len()));
            search.record_result(job.0, result_of(job, proof_work, lucky));
        }
        assert!(search.counterexample().is_some() || search.is_exhausted());
        search.counterexample().is_some()
    }

    #[test]
    fn verdict_on_a_byzantine_program_is_the_same_for_any_workers() {
        let orders: [fn(usize) -> usize; 3] = [|_| 0, |count| count - 1, |count| count / 2];
        let mut verdicts = Vec::new();
        for proof_work in [0, 1_000_000, 20_000_000] {
            for lucky in [1, 13, 17, 30, 200] {
                let alone = is_refuted(1, |_| 0, proof_work, lucky);
                assert!(alone || lucky >= ROUNDS_BEFORE_TICK);
                for (workers, pick) in
                    [2, 3, 8].into_iter().flat_map(|it| orders.map(|pick| (it, pick)))
                {
                    let shared = is_refuted(workers, pick, proof_work, lucky);
                    assert_eq!(shared, alone, "{workers} workers, {proof_work}, {lucky}");
                }
                verdicts.push(alone);
            }
        }
        assert!(verdicts.contains(&false));
    }

    #[test]
    fn partial_proof_awaits_the_first_random_rounds() {
        let mut search = SearchPortfolio::new(SearchTarget::Violation, None);
        for _ in 0..ROUNDS_BEFORE_TICK {
            assert!(search.awaits_samples());
            let (nth, _) = search.assign_next_search().expect("a round is left");
            let excluded = (nth == 0).then(FaultBudget::default);
            search.record_result(nth, RoundResult { excluded, ..RoundResult::default() });
        }
        assert!(!search.awaits_samples());
    }
}
