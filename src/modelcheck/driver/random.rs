//! Random search. A *sample* is one short search whose fault budget and options are drawn from its seed.

use super::Driver;
use super::properties::Evidence;
use super::query::Query;
use super::report::property_list;
use crate::explore::{EpisodeConfig, Guidance, ModelChecker, RandomSearchResult};
use bivalent_engine::run::Protocol;
use bivalent_engine::sim::{KeyedRng, Timing};
use bivalent_portfolio::tuning::{
    GUIDED_EPISODE_STEPS, LOCKSTEP_PER_MILLE, MAX_BOUNDED_SEARCH_BYTES,
    MAX_COUNTEREXAMPLES_PER_BATCH, MAX_EPISODE_STEPS, MAX_REQUESTS_PER_PROCESS,
    OPERATIONS_PER_WORK, REQUESTS_PER_MILLE, SAMPLED_CRASHES, SAMPLED_DUPLICATES, SAMPLED_LIES,
    SAMPLED_TIMEOUTS, WORK_PER_SAMPLE,
};
use bivalent_protocols::{AnyProtocol, python};
use bivalent_wire::words::{Language, Phrase};
#[cfg(feature = "cli")]
use bivalent_wire::{Coverage, ExplorationStatus, ResultTable, say};
use bivalent_wire::{FaultBudget, RoundResult, SearchTarget};
use std::collections::BTreeSet;

/// The novelty measures from which an episode search (see `explore::episodes`) draws one at random.
/// An entry that is repeated is more likely.
const GUIDANCE_CHOICES: &[Guidance] = {
    use Guidance::{FeatureCoverage, FieldDifferences, None};
    &[
        None,
        None,
        None,
        FieldDifferences,
        FieldDifferences,
        FieldDifferences,
        FeatureCoverage,
        FeatureCoverage,
    ]
};

impl Driver<'_> {
    /// Runs short random searches with consecutive seeds until `max_work` is spent or enough
    /// counterexamples are found.
    pub(super) fn random_round(
        &self,
        query: Query,
        first_seed: u64,
        max_work: u32,
        language: Language,
    ) -> Result<RoundResult, Phrase> {
        let sampled = Some(self.possible_faults(&self.new_search(query, false)?, query));
        let mut searched = RoundResult { sampled, ..RoundResult::default() };
        let mut handlers = BTreeSet::new();
        let mut counterexamples = Vec::new();
        let mut work = 0;
        while counterexamples.len() < MAX_COUNTEREXAMPLES_PER_BATCH && work < max_work.into() {
            let seed = first_seed.wrapping_add(searched.samples.into());
            let operations_before = python::operation_count();
            let (search, sampled) = self.random_search(query, seed)?;
            let program_work =
                (python::operation_count() - operations_before) / OPERATIONS_PER_WORK;
            work += WORK_PER_SAMPLE + sampled.work.max(program_work);
            handlers.extend(search.reached_handlers());
            searched.samples += 1;
            searched.configurations += sampled.steps;
            searched.properties = property_list(&search, language);
            if let Some(replayed) = sampled.counterexample {
                counterexamples.extend(self.confirm(replayed)?.filter(|found| found.is_timely));
            }
        }
        let shortest = counterexamples.iter().min_by_key(|found| found.trace.len());
        searched.finding = shortest.map(|found| self.explain(query.target, found, language));
        searched.outcomes = self.property_rows(Evidence::Sampled(query, first_seed), language);
        searched.unreached = self.unreached_handlers(&handlers);
        Ok(searched)
    }

    /// Runs one short random search within the query's fault budget.
    pub(super) fn random_search(
        &self,
        query: Query,
        seed: u64,
    ) -> Result<(ModelChecker<AnyProtocol>, RandomSearchResult), Phrase> {
        let rng = &mut KeyedRng::new(seed, 0);
        let faults = self.sample_faults(query.faults, rng);
        let query = Query { goal: query.goal, ..self.query(query.target, faults) };
        let mut search = self.new_search(query, false)?;
        let guidance = *rng.pick(GUIDANCE_CHOICES);
        let has_requests = guidance == Guidance::FeatureCoverage || rng.chance(REQUESTS_PER_MILLE);
        // Needless requests only slow the search down, unless a property checks the replies.
        let info = self.run.protocol().info();
        let inputs = if info.is_store { info.inputs.to_vec() } else { self.needed_requests() };
        if has_requests && query.target == SearchTarget::Violation && !inputs.is_empty() {
            let sample = (guidance != Guidance::FeatureCoverage).then_some(seed);
            search = search.with_client_requests(&inputs, sample);
        }
        if has_requests && !self.buttons().is_empty() {
            search = search.with_button_presses(self.buttons(), MAX_REQUESTS_PER_PROCESS);
        }
        let search = search.with_memory_limit(MAX_BOUNDED_SEARCH_BYTES);
        let steps = match guidance {
            Guidance::None => MAX_EPISODE_STEPS,
            _ => *rng.pick(GUIDED_EPISODE_STEPS),
        };
        let is_program = self.program().is_some();
        let config = match is_program && self.has_free_timers() && rng.chance(LOCKSTEP_PER_MILLE) {
            true => EpisodeConfig::lockstep(MAX_EPISODE_STEPS),
            false => EpisodeConfig { guidance, steps, is_program, is_lockstep: false },
        };
        let mut sampled = search.search_episodes(config, seed);
        if let Some(replayed) = &mut sampled.counterexample {
            *replayed = replayed.take().map(|found| self.with_small_values(found));
        }
        Ok((search, sampled))
    }

    /// True if every process has a timer, and a timer may fire while messages are in transit.
    fn has_free_timers(&self) -> bool {
        let all = self.start().engine().configuration();
        self.system_model().timing == Timing::Undeclared
            && all.process_ids().all(|p| !all.state_of(p).timers.is_empty())
    }

    /// Draws the fault budget of a sample. Declared faults apply in full where the model allows
    /// little else.
    fn sample_faults(&self, limits: FaultBudget, rng: &mut KeyedRng) -> FaultBudget {
        let model = self.system_model();
        let mut faults = draw_faults(limits, rng);
        let is_timely = model.timing != Timing::Undeclared && limits.timeouts == 0;
        if is_timely || model.crashes.is_some_and(|it| !it.recovers) {
            faults.crashes = limits.crashes;
        }
        if model.byzantine > 0 {
            faults.lies = limits.lies;
        }
        faults
    }

    /// The query's fault budget, with `u8::MAX` for a kind of fault that cannot occur.
    pub(super) fn possible_faults(
        &self,
        search: &ModelChecker<AnyProtocol>,
        query: Query,
    ) -> FaultBudget {
        if let Some(max) = self.max_faults() {
            let possible = |count, max| if max == 0 { u8::MAX } else { count };
            return query.faults.combine(max, possible);
        }
        let crashes = search.covered_faults(query.fault_counts()).crashes;
        let lies = if self.has_byzantine_candidate() { query.faults.lies } else { u8::MAX };
        FaultBudget { crashes, lies, ..query.faults }
    }

    /// Describes the part of the fault budget that a search from the current step can use.
    ///
    /// # Errors
    /// Returns an error if no search can start from the current step.
    #[cfg(feature = "cli")]
    pub fn describe_search_limits(
        &self,
        faults: FaultBudget,
        language: Language,
    ) -> Result<String, Phrase> {
        let query = self.query(SearchTarget::Violation, faults);
        let scope = self.scope(language);
        let limits = self.possible_faults(&self.new_search(query, false)?, query);
        Ok(match limits.describe_limits_in(&scope, language) {
            limits if scope.assumptions.is_empty() => limits,
            limits if limits.is_empty() => {
                say!(language, "under the declared assumptions", "在所声明的假设下")
            }
            limits => say!(
                language,
                "under the declared assumptions and {limits}",
                "在所声明的假设下，{limits}"
            ),
        })
    }

    /// Runs one short random search within a fault budget. The seed determines the result.
    ///
    /// # Errors
    /// Returns an error if no search can start from the current step, or if a counterexample does
    /// not replay.
    #[cfg(feature = "cli")]
    pub fn run_random_search(
        &self,
        faults: FaultBudget,
        seed: u64,
        language: Language,
    ) -> Result<ExplorationStatus, Phrase> {
        let query = self.query(SearchTarget::Violation, faults);
        let (_, result) = self.random_search(query, seed)?;
        let mut explored =
            ExplorationStatus { configurations: result.steps, ..ExplorationStatus::default() };
        if let Some(replayed) = result.counterexample
            && let Some(counterexample) = self.confirm(replayed)?
        {
            explored.steps = counterexample.trace.len() as u32;
            explored.description = Some(
                counterexample.describe(language)
                    + &self.describe_context(&counterexample, language),
            );
            explored.trace = Some(counterexample.actions_text());
        }
        Ok(explored)
    }

    /// Returns the result table of random searches, given the seed of one that has found a counterexample.
    ///
    /// # Errors
    /// Returns an error if no search can start from the current step.
    #[cfg(feature = "cli")]
    pub fn random_search_table(
        &self,
        faults: FaultBudget,
        violating_seed: Option<u64>,
        language: Language,
    ) -> Result<ResultTable, Phrase> {
        let query = self.query(SearchTarget::Violation, faults);
        let found = violating_seed.map(|seed| self.random_search(query, seed)).transpose()?;
        let found = found.and_then(|(_, result)| result.counterexample.flatten());
        let column =
            (Coverage::Random, self.possible_faults(&self.new_search(query, false)?, query));
        Ok(self.table_of(Evidence::Sampled(query, 0), column, found.as_ref(), language))
    }
}

/// Draws a fault budget within `limits`. The largest count of a distribution stands for the limit.
fn draw_faults(limits: FaultBudget, rng: &mut KeyedRng) -> FaultBudget {
    let mut draw = |counts: &[u8], limit: u8| match rng.pick(counts) {
        count if Some(count) == counts.iter().max() => limit,
        count => limit.min(*count),
    };
    FaultBudget {
        crashes: draw(SAMPLED_CRASHES, limits.crashes),
        timeouts: draw(SAMPLED_TIMEOUTS, limits.timeouts),
        duplicates: draw(SAMPLED_DUPLICATES, limits.duplicates),
        lies: draw(SAMPLED_LIES, limits.lies),
    }
}
