//! The search portfolio: schedules the model checker's rounds (bounded searches) and merges their
//! results.
//!
//! Exhaustive rounds start without faults and allow more and more of them; each rules out
//! violations within its fault budget. Randomized rounds between them reach deeper. Any number of
//! workers can share the rounds. The result does not depend on their timing: it is the shortest
//! counterexample from the lowest-numbered round that finds one and the few rounds after it.
//!
//! The automatic search of a program has a `proof` in place of the large exhaustive rounds, and
//! simulates it with message `delays`.

mod delays;
mod proof;
mod report;
mod samples;
pub mod series;
mod simulated;
mod table;
pub mod tuning;

pub use delays::DELAY_ROUND;
pub use report::{
    NO_BYZANTINE_PROCESS_WARNING, describe_omitted_runs, describe_unchecked_properties,
};
pub use tuning::SEARCHES_PER_TASK_CHECK;

use bivalent_wire::{
    Counterexample, DEFAULT_FAULT_BUDGET, FaultBudget, Observations, PropertyResult, PropertyRow,
    RoundResult, SearchRound, SearchScope, SearchTarget, SimulatedRuns, StuckCause, UNLIMITED,
};
use delays::{Delays, MORE_DELAYS_ROUND};
use proof::{PROOF_ROUND, Proof};
use simulated::Simulating;
use std::cmp::Ordering;
use std::collections::BTreeSet;
use tuning::{
    EARLY_PROOF_ROUND, EARLY_PROOF_STATES, EXHAUSTIVE_SEARCH_LIMITS,
    EXHAUSTIVE_STATES_PER_RANDOM_BATCH, MAX_SEARCHES, MAX_SHORT_TRACE_STEPS, PREFERRED_ROUNDS,
    RANDOM_BATCH_WORK_BUDGET, SEARCHES_AFTER_NONTERMINATION, SEARCHES_FOR_SHORTER_TRACE,
};

/// Schedules a sequence of bounded searches for a counterexample, called rounds, and merges their
/// results.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SearchPortfolio {
    target: SearchTarget,
    exhaustive: Vec<(FaultBudget, u32)>,
    limits: FaultBudget,
    /// True if the caller gave no limits.
    is_automatic: bool,
    /// The faults that a tick for a program must cover, besides those that it declares.
    required: FaultBudget,
    proof: Proof,
    delays: Delays,
    more_delays: Delays,
    /// The budget of an exhaustive search that runs ahead of its turn.
    early_proof: Option<FaultBudget>,
    /// The number of the last bounded search to run, unless a counterexample is found earlier.
    last_round: u32,
    /// The number of the next bounded search to assign.
    next_round: u32,
    /// The numbers of the bounded searches that workers are running.
    running: BTreeSet<u32>,
    /// The maximal fault budgets within which exhaustive searches proved that there is no
    /// violation.
    verified: Vec<FaultBudget>,
    /// The results of the exhaustive searches of `verified`.
    outcomes: Vec<(FaultBudget, PropertyRow)>,
    /// The reachability properties that some search has reached.
    reached: Vec<PropertyRow>,
    /// True if `verified` covers only runs without further client requests.
    omits_requests: bool,
    /// True once an exhaustive search has run out of memory.
    was_full: bool,
    /// The counterexamples found, each with the number of the bounded search that found it.
    counterexamples: Vec<(u32, Counterexample)>,
    /// The fault budgets of those searches.
    refuting_budgets: Vec<(u32, FaultBudget)>,
    configurations: u64,
    samples: u64,
    simulating: Simulating,
    simulated: Option<SimulatedRuns>,
    properties: String,
    scope: SearchScope,
    /// The fault budget of the randomized searches, without the faults that cannot occur.
    sampled: Option<FaultBudget>,
    /// The handlers of a user's program that no search has run; `None` before the first result.
    unreached: Option<Vec<String>>,
    /// Further remarks of exhaustive searches, each with the fault budget that the search verified.
    remarks: Vec<(FaultBudget, String)>,
    /// The observations of all rounds so far, for a user's program.
    observed: Option<Observations>,
    stuck: Option<StuckRun>,
    /// The first run of a program that misses a goal within a budget that is safe, with the number
    /// of its round.
    missed_goal: Option<(u32, Counterexample)>,
}

/// A run to a state without possible progress.
#[derive(Clone, Debug, PartialEq)]
struct StuckRun {
    description: String,
    trace: String,
    cause: Option<StuckCause>,
}

impl StuckRun {
    /// Takes the stuck run out of a result, if it has one.
    fn take(result: &mut RoundResult) -> Option<Self> {
        let trace = result.stuck.take()?;
        let description = std::mem::take(&mut result.besides);
        Some(Self { description, trace, cause: result.stuck_cause.take() })
    }
}

impl SearchPortfolio {
    /// Creates a search within `limits`. Without limits, it uses a default budget and runs until it
    /// is stopped.
    pub fn new(target: SearchTarget, limits: Option<FaultBudget>) -> Self {
        let within = limits.unwrap_or(DEFAULT_FAULT_BUDGET);
        let up_to = |(faults, most): (u8, u32)| {
            FaultBudget::up_to(faults, within).into_iter().map(move |faults| (faults, most))
        };
        let mut exhaustive: Vec<(FaultBudget, u32)> =
            EXHAUSTIVE_SEARCH_LIMITS.into_iter().flat_map(up_to).collect();
        // Try the full budget early: a small system can be verified at once, which ends the search.
        let (few, small) = EXHAUSTIVE_SEARCH_LIMITS[0];
        exhaustive.insert(FaultBudget::up_to(few, within).len(), (within, small));
        if limits.is_some() && within.sum() > EXHAUSTIVE_SEARCH_LIMITS[3].0 {
            exhaustive.push((within, EXHAUSTIVE_SEARCH_LIMITS[3].1));
        }
        Self {
            exhaustive,
            limits: within,
            is_automatic: limits.is_none(),
            last_round: MAX_SEARCHES,
            target,
            ..Self::default()
        }
    }

    /// Limits the portfolio to `rounds` bounded searches. They are bounded by work and not time, so
    /// the verdict is deterministic.
    pub fn with_max_searches(self, rounds: u32) -> Self {
        Self { last_round: rounds.saturating_sub(1), ..self }
    }

    /// Adds a large exhaustive search within `faults` near the start, so that a correct protocol is
    /// verified in seconds.
    pub fn with_early_proof(self, faults: Option<FaultBudget>) -> Self {
        Self { early_proof: faults, ..self }
    }

    /// Returns the number of bounded searches done or skipped, and their maximum number.
    pub fn progress(&self) -> (u32, u32) {
        let mut done = self.running.first().copied().unwrap_or(self.next_round);
        if self.awaits_proof() {
            done = done.min(self.proof.after_round + 1);
        }
        (done, self.last_round + 1)
    }

    /// Returns the number of first rounds before whose end the result cannot be a tick, or 0 if none
    /// of them includes the faults which the protocol exists to tolerate.
    pub fn essential_rounds(&self) -> u32 {
        if self.has_proof() {
            let may_earn_tick = match self.is_verified(self.first_budget()) {
                true => self.awaits_samples(),
                false => self.awaits_proof(),
            };
            return if may_earn_tick { self.rounds_before_tick() } else { 0 };
        }

        let is_essential = |nth: u32| {
            let SearchRound::Exhaustive { faults, most } = self.scheduled_round(nth) else {
                return false;
            };
            match self.early_proof {
                // Smaller rounds with the same faults rarely visit all states.
                Some(proof) => faults == proof && most == EARLY_PROOF_STATES,
                None => self.scope.tolerated.is_within(self.usable(faults)),
            }
        };
        let rounds = self.rounds_before_tick();
        if (0..rounds).any(is_essential) { rounds } else { 0 }
    }

    /// Returns the parameters of the `nth` bounded search.
    fn round(&self, nth: u32) -> SearchRound {
        let nth = match self.early_proof {
            Some(faults) if nth == EARLY_PROOF_ROUND => {
                return SearchRound::Exhaustive { faults, most: EARLY_PROOF_STATES };
            }
            Some(_) if nth > EARLY_PROOF_ROUND => nth - 1,
            _ => nth,
        };
        let mut turn = 0;
        for (index, &(faults, most)) in self.exhaustive.iter().enumerate() {
            if index > 0 {
                turn += 1 + most.div_ceil(EXHAUSTIVE_STATES_PER_RANDOM_BATCH);
            }
            match turn.cmp(&nth) {
                Ordering::Less => {}
                Ordering::Equal => return SearchRound::Exhaustive { faults, most },
                Ordering::Greater => break,
            }
        }
        SearchRound::Random {
            limits: self.limits,
            from: u64::from(nth) << 16,
            work: RANDOM_BATCH_WORK_BUDGET,
        }
    }

    /// Returns the part of a budget that the declared system model can use.
    pub fn usable(&self, faults: FaultBudget) -> FaultBudget {
        self.scope.max_faults.map_or(faults, |max| faults.within_model(max))
    }

    /// True if randomized searches take moves that exhaustive ones leave out.
    fn has_deeper_runs(&self) -> bool {
        self.scope.has_buttons || self.scope.rounds > 0 || self.scope.needs_requests
    }

    /// True if it is proven that there is no violation within this budget.
    pub fn is_verified(&self, faults: FaultBudget) -> bool {
        let faults = self.usable(faults);
        self.verified.iter().any(|known| faults.is_within(*known))
    }

    /// True if another scheduled exhaustive search is the same except for faults that have no
    /// effect.
    fn is_repeated(&self, faults: FaultBudget, most: u32) -> bool {
        let largest = self.verified.iter().fold(FaultBudget::default(), |all, it| all.union(*it));
        // A proof also lifts the limits that no run has met, although more faults may meet them.
        let matters =
            |count, verified| if verified == UNLIMITED && !self.has_proof() { 0 } else { count };
        let same = self.usable(faults.combine(largest, matters));
        same != faults && self.exhaustive.contains(&(same, most))
    }

    /// True if the `nth` bounded search cannot find anything new.
    fn is_redundant(&self, nth: u32, round: SearchRound) -> bool {
        match round {
            SearchRound::Simulated { .. } => !self.counterexamples.is_empty(),
            _ if self.is_exhausted() => true,
            SearchRound::Exhaustive { faults, most } => {
                let is_left_to_proof = self.has_proof() && most > EXHAUSTIVE_SEARCH_LIMITS[0].1;
                is_left_to_proof || self.is_verified(faults) || self.is_repeated(faults, most)
            }
            // These lie outside the sequence of rounds.
            SearchRound::Proof { .. } | SearchRound::Delays | SearchRound::MoreDelays => false,
            SearchRound::Random { limits, .. } => {
                let precedes_tick = self.samples_more_lies() && nth < self.rounds_before_tick();
                self.is_verified(limits) && !self.has_deeper_runs() && !precedes_tick
            }
        }
    }

    /// True for a counterexample to recovery, to which any safety violation is preferred.
    fn is_deferred(&self, (nth, finding): &(u32, Counterexample)) -> bool {
        let round = self.scheduled_round(*nth);
        finding.is_liveness
            && matches!(round, SearchRound::Simulated { drops_assumptions: false, .. })
    }

    /// Returns the number of the round at which a missed goal or a simulated failure ends the search.
    fn last_useful_round(&self) -> Option<u32> {
        let of_goal = self.missed_goal.as_ref().map(|(nth, _)| *nth);
        let of_delays = self.delays.finding.as_ref().map(|found| match found.is_liveness {
            // The model checker may still find a violation of safety, which says more.
            true => PREFERRED_ROUNDS - 1,
            false => self.last_round_before_delays(),
        });
        of_goal.into_iter().chain(of_delays).min()
    }

    /// Returns the number of the last bounded search whose result counts.
    fn last(&self) -> u32 {
        let limit = self.last_useful_round().unwrap_or(MAX_SEARCHES).min(self.last_round);
        if self.proof_finding().is_some() && !self.has_preferred_counterexample() {
            return self.proof.last_preferred_round().min(limit);
        }

        let first = |is_deferred| {
            let all = self.counterexamples.iter();
            all.filter(|it| self.is_deferred(it) == is_deferred).min_by_key(|(nth, _)| nth)
        };
        let last = first(false).map(|(nth, it)| {
            let is_long = it.steps > MAX_SHORT_TRACE_STEPS && self.simulating != Simulating::Always;
            nth + if is_long { SEARCHES_FOR_SHORTER_TRACE } else { 0 }
        });
        let deferred = first(true).map(|(nth, _)| nth + SEARCHES_AFTER_NONTERMINATION);
        last.into_iter().chain(deferred).fold(limit, u32::min)
    }

    /// Returns the next bounded search for an idle worker, with its number, or `None` if none is
    /// left or they are [held back](Self::holds_back_rounds).
    pub fn assign_next_search(&mut self) -> Option<(u32, SearchRound)> {
        loop {
            if let Some(round) = self.assign_delays() {
                return Some((DELAY_ROUND, round));
            }
            if let Some(round) = self.assign_proof() {
                return Some((PROOF_ROUND, round));
            }
            if self.next_round > self.last() || self.has_enough_rounds() {
                return Some((MORE_DELAYS_ROUND, self.assign_more_delays()?));
            }

            if self.holds_back_rounds() {
                return None;
            }

            let nth = self.next_round;
            let round = self.scheduled_round(nth);
            let is_redundant = self.is_redundant(nth, round);
            self.next_round += 1;
            if !is_redundant {
                self.running.insert(nth);
                return Some((nth, round));
            }
        }
    }

    /// Records the result of the `nth` bounded search.
    pub fn record_result(&mut self, nth: u32, mut result: RoundResult) {
        self.running.remove(&nth);
        self.scope = std::mem::take(&mut result.scope);
        if self.scope.breach.is_some() {
            self.last_round = 0;
        }
        if self.scope.is_program {
            self.scope.tolerated = self.first_budget();
        }

        let observations = self.observed.take().into_iter().chain(result.observed.take());
        self.observed = observations.reduce(Observations::merge);
        match nth {
            DELAY_ROUND => self.delays.record(&mut result),
            MORE_DELAYS_ROUND => self.record_more_delays(&mut result),
            _ => {}
        }

        if let Some(finding) = result.finding.take_if(|_| result.excluded.is_some()) {
            let place = if nth == PROOF_ROUND { self.proof.after_round } else { nth };
            let all = self.missed_goal.take().into_iter().chain([(place, finding)]);
            self.missed_goal = all.min_by_key(|(place, _)| *place);
        }
        self.configurations += match nth {
            PROOF_ROUND => self.record_proof(&mut result),
            _ => result.configurations,
        };
        if result.gave_up && self.discards_partial_result(nth) {
            result.excluded = None;
        }

        let stuck = StuckRun::take(&mut result);
        if let Some(faults) = result.excluded
            && !self.is_verified(faults)
        {
            self.verified.retain(|known| !known.is_within(faults));
            self.verified.push(faults);
            self.outcomes.retain(|(known, _)| !known.is_within(faults));
            self.outcomes.extend(result.outcomes.iter().map(|row| (faults, row.clone())));
        }
        for row in result.outcomes.into_iter().filter(|row| row.result == PropertyResult::Reached) {
            self.reached.extend((!self.reached.contains(&row)).then_some(row));
        }
        self.omits_requests |= result.omits_requests;
        match result.finding {
            Some(_) => self.refuting_budgets.extend(result.sampled.map(|faults| (nth, faults))),
            None => self.sampled = self.sampled.or(result.sampled),
        }
        let unreached = self.unreached.get_or_insert_with(|| result.unreached.clone());
        unreached.retain(|handler| result.unreached.contains(handler));
        self.simulated =
            self.simulated.take().into_iter().chain(result.simulated).reduce(SimulatedRuns::merge);
        self.was_full |= result.is_full;
        self.samples += u64::from(result.samples);
        if !result.properties.is_empty() {
            self.properties = result.properties;
        }
        match stuck {
            Some(stuck) => _ = self.stuck.get_or_insert(stuck),
            None => self.remarks.extend(result.excluded.map(|faults| (faults, result.besides))),
        }
        self.counterexamples.extend(result.finding.map(|finding| (nth, finding)));
    }

    /// Returns the best counterexample so far.
    pub fn counterexample(&self) -> Option<&Counterexample> {
        let searched = self.searched_counterexample();
        if searched.is_some_and(|it| !it.forces_timer) {
            return searched;
        }

        let simulated = self.delays.finding.iter().chain(&self.more_delays.finding);
        let all = searched.into_iter().chain(simulated);
        all.reduce(|best, next| if next.may_replace(best) { next } else { best })
    }

    /// Returns the model checker's shortest counterexample. Searches scheduled well after the first
    /// successful one are ignored, so that the result is deterministic.
    pub fn searched_counterexample(&self) -> Option<&Counterexample> {
        let last = self.last();
        let all = self.counterexamples.iter().filter(|(nth, _)| *nth <= last);
        // Simulated rounds stop at the first counterexample, so only the earliest of theirs is certain.
        let rank = |it: &&(u32, Counterexample)| match self.scheduled_round(it.0) {
            SearchRound::Simulated { .. } => (u32::MAX, it.0),
            _ => (it.1.steps, it.0),
        };
        let of_proof = self.proof_finding().map(|(finding, _)| finding);
        let missed_goal = self.missed_goal.as_ref().filter(|(nth, _)| *nth <= last);
        let missed_goal = missed_goal.map(|(_, finding)| finding);
        all.min_by_key(rank).map(|(_, finding)| finding).or(of_proof).or(missed_goal)
    }

    /// True if no further exhaustive or random round is needed.
    pub fn is_exhausted(&self) -> bool {
        self.is_fully_proved() && !self.awaits_samples()
    }

    /// True if every scheduled fault budget is proved free of violations. The smallest exhaustive
    /// searches are only first attempts and are not required.
    fn is_fully_proved(&self) -> bool {
        if self.has_proof() {
            return !self.has_deeper_runs() && self.open_budget().is_none();
        }
        let is_due = |(_, most): &&(FaultBudget, u32)| *most > EXHAUSTIVE_SEARCH_LIMITS[0].1;
        !self.has_deeper_runs()
            && self.exhaustive.iter().filter(is_due).all(|(faults, _)| self.is_verified(*faults))
    }

    /// True if no running or remaining search can change the result.
    pub fn is_over(&self) -> bool {
        self.have_searches_ended() && !self.awaits_more_delays()
    }

    /// True if at most the choice of the run to show is open.
    fn have_searches_ended(&self) -> bool {
        let last = self.last();
        let is_at_end = self.has_enough_rounds() || self.next_round > last;
        let is_waiting = self.awaits_proof() || self.awaits_first_delays();
        is_at_end && !is_waiting && self.running.first().is_none_or(|open| *open > last)
    }

    /// Returns the number of global states visited.
    pub fn visited_state_count(&self) -> u64 {
        self.configurations
    }

    /// Returns the runs and properties that the search covers, as of its last result.
    pub fn scope(&self) -> &SearchScope {
        &self.scope
    }

    /// Returns the number of randomized searches that were run.
    pub fn random_search_count(&self) -> u64 {
        self.samples
    }

    /// True if rounds have ended, and none of them has run this handler of a user's program.
    pub fn has_missed_handler(&self, name: &str) -> bool {
        self.unreached.iter().flatten().any(|handler| handler == name)
    }

    /// Returns the explanation of a program's [stuck run](Self::stuck_trace), if that is the result.
    pub fn stuck_cause(&self) -> Option<&StuckCause> {
        self.stuck()?.cause.as_ref().filter(|_| self.counterexample().is_none())
    }

    fn stuck(&self) -> Option<&StuckRun> {
        self.stuck.as_ref().or(self.delays.deadlock.as_ref())
    }

    /// Returns what the rounds so far have observed of a user's program.
    pub fn observations(&self) -> Observations {
        self.observed.clone().unwrap_or_default()
    }

    /// Returns the user actions that lead to a state without possible progress, if one was found.
    pub fn stuck_trace(&self) -> Option<&str> {
        let stall = self.simulated().and_then(|it| it.stall.as_ref());
        stall.map(|it| &*it.trace).or(self.stuck().map(|stuck| stuck.trace.as_str()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivalent_wire::SuggestedAssumption;
    use bivalent_wire::words::Language;

    /// Runs a search on `workers` workers in which the rounds selected by `finds` succeed. Returns
    /// the round whose counterexample wins.
    fn result(workers: usize, finds: impl Fn(u32) -> bool) -> Option<String> {
        let mut search = SearchPortfolio::new(SearchTarget::Violation, None);
        let mut at = Vec::new();
        while !search.is_over() {
            while at.len() < workers {
                let Some((nth, _)) = search.assign_next_search() else { break };
                at.push(nth);
            }
            // Finish the rounds in reverse order.
            let nth = at.pop()?;
            let steps = if nth.is_multiple_of(7) { 20 } else { 30 };
            let finding =
                Counterexample { description: nth.to_string(), steps, ..Counterexample::default() };
            let finding = finds(nth).then_some(finding);
            search.record_result(nth, RoundResult { finding, ..RoundResult::default() });
        }
        search.counterexample().map(|finding| finding.description.clone())
    }

    #[test]
    fn suggested_line_joins_or_replaces_the_declarations() {
        let add = |source| {
            SuggestedAssumption { description: String::new(), line: "links: assume = 1".into() }
                .add_to(source)
        };
        assert_eq!(add("# Title\nx = 0"), "# Title\nlinks: assume = 1\nx = 0\n");
        assert_eq!(add("x = 0\nlinks : assume = 2\n"), "x = 0\nlinks: assume = 1\n");
        assert_eq!(
            add("f = 1\ncrashes: assume = f\n# links: assume = 2\n"),
            "f = 1\ncrashes: assume = f\nlinks: assume = 1\n# links: assume = 2\n"
        );
    }

    #[test]
    fn result_is_independent_of_worker_count() {
        for (first, shortest) in [(0, 0), (4, 7), (18, 21)] {
            let results = [1, 2, 3, 8].map(|workers| result(workers, |nth| nth >= first));
            assert_eq!(results, [0; 4].map(|_| Some(shortest.to_string())));
        }
    }

    #[test]
    fn simulated_run_that_misses_a_goal_replaces_no_violation_of_safety() {
        let finding = |property: &str| Counterexample {
            property: property.to_owned(),
            is_liveness: property.starts_with("eventually"),
            ..Counterexample::default()
        };
        for (searched, simulated, is_replaced) in [
            ("never_a", "never_a", true),
            ("never_a", "never_b", true),
            ("never_a", "eventually_a", false),
            ("eventually_a", "never_a", true),
            ("eventually_a", "eventually_b", true),
        ] {
            let forced = Counterexample { forces_timer: true, ..finding(searched) };
            for (first, second, earlier) in [
                (0, DELAY_ROUND, forced.clone()),
                (0, MORE_DELAYS_ROUND, forced),
                (DELAY_ROUND, MORE_DELAYS_ROUND, finding(searched)),
            ] {
                let mut search = SearchPortfolio::new(SearchTarget::Violation, None);
                for (nth, found) in [(first, earlier.clone()), (second, finding(simulated))] {
                    let finding = Some(found);
                    search.record_result(nth, RoundResult { finding, ..RoundResult::default() });
                }
                let expected = if is_replaced { finding(simulated) } else { earlier };
                assert_eq!(search.counterexample(), Some(&expected));
            }
        }
    }

    #[test]
    fn remark_is_reported_only_if_true_of_all_verified_budgets() {
        let mut search = SearchPortfolio::new(SearchTarget::Violation, None);
        let mut is_made = |crashes, timeouts, besides: &str| {
            let excluded = Some(FaultBudget { crashes, timeouts, ..FaultBudget::default() });
            search.record_result(
                0,
                RoundResult { excluded, besides: besides.into(), ..RoundResult::default() },
            );
            search.describe(Language::English).contains("Nobody leads.")
        };
        assert!(is_made(0, 0, "Nobody leads."));
        assert!(!is_made(0, 1, ""));
        assert!(!is_made(1, 0, "Nobody leads."));
    }

    #[test]
    fn search_ends_and_reports_when_budget_is_verified() {
        let limits = FaultBudget { crashes: 1, timeouts: 2, ..FaultBudget::default() };
        let mut search = SearchPortfolio::new(SearchTarget::Violation, Some(limits));
        let mut work = 0;
        while let Some((nth, round)) = search.assign_next_search() {
            let excluded = match round {
                SearchRound::Exhaustive { faults, most } if most > 20_000 => Some(faults),
                _ => None,
            };
            let properties = "agreement".to_owned();
            search
                .record_result(nth, RoundResult { excluded, properties, ..RoundResult::default() });
            if let SearchRound::Random { work: more, .. } = round {
                work += more;
            }
        }
        assert!(
            search.is_over() && search.counterexample().is_none() && work < 39_000_000,
            "{work}"
        );
        let description = search.describe(Language::English);
        let expected = "No run with at most one crash and 2 timeouts violates agreement";
        assert!(description.starts_with(expected), "{description}");
        assert!(!description.contains("random"), "{description}");
    }
}
