//! The exhaustive rounds of the automatic search: single ones, and the turns of a program's proof.

use super::exhaustive::{ExhaustiveSearch, Outcome};
use super::progress::ProgressCheck;
use super::properties::Evidence;
use super::query::Query;
use super::{Driver, report};
use crate::explore::Limits;
use bivalent_portfolio::tuning::{
    EXHAUSTIVE_SEARCH_LIMITS, MAX_BOUNDED_SEARCH_BYTES, MAX_STANDALONE_BYTES, OPERATIONS_PER_WORK,
    SAFETY_TO_LIVENESS_STATE_RATIO, STATES_PER_MEMORY_CHECK, WORK_PER_CALL,
};
use bivalent_protocols::python;
use bivalent_wire::DEFAULT_FAULT_BUDGET;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{RoundResult, SearchAssumptions};

/// The proof of a program within one fault budget, between two of its turns.
pub struct PausedProof {
    /// All that the search depends on: the run's link, branch and step, the assumptions, the query
    /// and the limits.
    subject: (String, u32, u32, SearchAssumptions, Query, Limits),
    search: ExhaustiveSearch,
    /// The work that the last turn was allowed.
    allowed_work: u64,
    /// The states and the work of the search without reduction, once that has given up.
    earlier: (u64, u64),
    operations: u64,
    has_tried_merging: bool,
}

impl PausedProof {
    fn work(&self) -> u64 {
        self.earlier.1 + self.search.checker.work() + self.operations / OPERATIONS_PER_WORK
    }

    /// Searches until there is an outcome, or the allowed work is done.
    fn advance(&mut self, driver: &Driver) -> Result<Outcome, Phrase> {
        let limits = driver.limits;
        self.search.checker.allow_operations(limits.operations.saturating_sub(self.operations));

        while self.work() < self.allowed_work {
            let before = python::operation_count();
            let more = STATES_PER_MEMORY_CHECK.min(limits.states);
            let outcome = self.search.advance(driver, more)?;
            self.operations += python::operation_count() - before;

            let checker = &self.search.checker;
            let is_full =
                checker.has_reached(limits) || checker.explorer_bytes() > MAX_STANDALONE_BYTES;
            match outcome {
                Outcome::Running if is_full => return Ok(Outcome::OutOfMemory),
                Outcome::Running => {}
                outcome => return Ok(outcome),
            }
        }
        Ok(Outcome::Running)
    }
}

impl Driver<'_> {
    pub(super) fn exhaustive_round(
        &self,
        query: Query,
        max_states: usize,
        language: Language,
    ) -> Result<RoundResult, Phrase> {
        let mut search = ExhaustiveSearch::for_round(self, query, max_states)?;
        let mut outcome = Outcome::Running;
        for _ in 0..max_states.div_ceil(STATES_PER_MEMORY_CHECK) {
            outcome = match search.advance(self, STATES_PER_MEMORY_CHECK)? {
                Outcome::Running if search.checker.total_bytes() >= MAX_BOUNDED_SEARCH_BYTES => {
                    Outcome::OutOfMemory
                }
                other => other,
            };
            if !matches!(outcome, Outcome::Running) {
                break;
            }
        }
        let mut result = self.round_result(&search, &outcome, language);
        if result.excluded.is_none() {
            return Ok(result);
        }

        // The schedule takes a fault without a limit for one that has no effect. That is harmless
        // only if no larger budget follows.
        let is_program = self.program().is_some();
        if is_program && query == self.query(query.target, DEFAULT_FAULT_BUDGET) {
            result.excluded = Some(search.covered_faults_without_unmet_limits());
        }

        // The next checks need the memory.
        drop(search);
        if is_program {
            let limits = self.limits.with_max_states(max_states);
            let check =
                ProgressCheck { query, limits, max_presses: 0, needs_whole_runs: false, language };
            self.check_progress(check, &mut result);
        } else {
            let max_states = max_states / SAFETY_TO_LIVENESS_STATE_RATIO;
            result.besides = self.describe_vacuity(query, max_states, language);
        }
        Ok(result)
    }

    /// Continues the proof in `paused`, or starts one, until it has done `allowed_work` in all.
    pub(super) fn proof_round(
        &self,
        paused: &mut Option<PausedProof>,
        query: Query,
        allowed_work: u64,
        language: Language,
    ) -> Result<RoundResult, Phrase> {
        let (branch, step) = (self.run.tree().current_branch().id, self.run.current_step());
        let subject = (self.run.link().write(), branch, step, self.assumed, query, self.limits);
        let start = |max_calls| ExhaustiveSearch::for_proof(self, query, max_calls);
        let resumed =
            paused.take().filter(|it| it.subject == subject && it.allowed_work <= allowed_work);
        let mut proof = match resumed {
            Some(proof) => PausedProof { allowed_work, ..proof },
            None => PausedProof {
                subject,
                search: start(0)?,
                allowed_work,
                earlier: (0, 0),
                operations: 0,
                has_tried_merging: false,
            },
        };
        let mut outcome = proof.advance(self)?;

        // Merging rarely pays, so it is the last resort, and gets no more work than was spent.
        let may_merge = !proof.has_tried_merging && proof.operations < self.limits.operations;
        if matches!(outcome, Outcome::OutOfMemory) && may_merge {
            proof.has_tried_merging = true;
            let spent = (proof.search.states(), proof.search.checker.work());
            let mut failed = self.round_result(&proof.search, &outcome, language);

            // The first search must free its memory.
            drop(proof.search);
            let merged = start((spent.1 / WORK_PER_CALL) as usize)?;
            if !merged.checker.reductions().merging {
                drop(merged);
                self.give_up(query, &mut failed, language);
                return Ok(failed);
            }
            (proof.search, proof.earlier) = (merged, spent);
            outcome = proof.advance(self)?;
        }

        let mut result = self.round_result(&proof.search, &outcome, language);
        result.configurations += proof.earlier.0;
        let covered = proof.search.covered_faults_without_unmet_limits();
        // A search that has ended frees its memory for the next checks.
        *paused = matches!(outcome, Outcome::Running).then_some(proof);
        match outcome {
            Outcome::Running => {}
            Outcome::Exhausted => {
                result.excluded = Some(covered);
                let limits = self.limits;
                let check = ProgressCheck {
                    query,
                    limits,
                    max_presses: 0,
                    needs_whole_runs: true,
                    language,
                };
                self.check_progress(check, &mut result);
            }
            Outcome::Found(_) | Outcome::NeedsStillClocks => {
                result.gave_up = result.finding.is_none()
            }
            Outcome::OutOfMemory => self.give_up(query, &mut result, language),
        }
        Ok(result)
    }

    /// Ends a proof that is too large. A short search may still find a deadlock.
    fn give_up(&self, query: Query, result: &mut RoundResult, language: Language) {
        result.gave_up = true;
        let limits = self.limits.with_max_states(EXHAUSTIVE_SEARCH_LIMITS[0].1 as usize);
        let check =
            ProgressCheck { query, limits, max_presses: 0, needs_whole_runs: true, language };
        self.unless_clock_is_read(result, |it| self.check_locks(check, it));
    }

    /// Returns the result of the search for violations.
    fn round_result(
        &self,
        search: &ExhaustiveSearch,
        outcome: &Outcome,
        language: Language,
    ) -> RoundResult {
        let query = search.query;
        let mut result = RoundResult {
            configurations: search.states(),
            properties: report::property_list(&search.checker, language),
            unreached: self.unreached_handlers(&search.checker.reached_handlers()),
            ..RoundResult::default()
        };
        match outcome {
            Outcome::Found(counterexample) if counterexample.is_timely => {
                result.sampled = Some(self.possible_faults(&search.checker, query));
                result.finding = Some(self.explain(query.target, counterexample, language));
            }
            Outcome::Found(_) | Outcome::NeedsStillClocks | Outcome::Running => {}
            Outcome::OutOfMemory => result.is_full = true,
            Outcome::Exhausted => {
                result.excluded = Some(search.covered_faults());
                result.outcomes = self.property_rows(Evidence::Exhausted(search, 0), language);
                result.omits_requests = !self.inputs().is_empty();
            }
        }
        result
    }
}
