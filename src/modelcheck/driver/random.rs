//! Random search. A *sample* is one short search whose fault budget and options are drawn from its seed.

use super::Driver;
use super::query::Query;
use super::report::{REPLAY_FAILED, property_list};
use crate::explore::{Beam, Episodes, Guide, Sampled, Search};
use bivalent_engine::run::Protocol;
use bivalent_engine::sim::Dice;
use bivalent_protocols::{AnyProtocol, own};
use bivalent_wire::widening::tuning::{
    BEAM_SAMPLING, BEAM_WIDTHS, BLOCS_PER_MILLE, EPISODE_SAMPLING, GUIDED_EPISODE_STEPS,
    MAX_BEAM_CALLS, MAX_BEAM_DEPTH, MAX_COUNTEREXAMPLES_PER_ROUND, MAX_EPISODE_STEPS,
    MAX_REQUESTS_PER_PROCESS, MAX_ROUND_BYTES, MAX_WALK_STEPS, OPERATIONS_PER_WORK, Sampling,
    WALK_SAMPLING, WORK_PER_SAMPLE,
};
use bivalent_wire::words::{Language, Phrase};
#[cfg(feature = "cli")]
use bivalent_wire::{Explored, widening::tuning::MAX_STANDALONE_WALK_STEPS};
use bivalent_wire::{Faults, Method, Searched, Sought};
use std::collections::BTreeSet;

/// The coverage guides that a sample of episodes draws from. Repeats are weights.
const GUIDES: &[Guide] = {
    use Guide::{Contrasts, None, Variety};
    &[None, None, None, Contrasts, Contrasts, Contrasts, Variety, Variety]
};

impl Driver<'_> {
    /// Runs samples with consecutive seeds until `max_work` is spent or enough counterexamples are found.
    pub(super) fn random_round(
        &self,
        query: Query,
        method: Method,
        first_seed: u64,
        max_work: u32,
        language: Language,
    ) -> Result<Searched, Phrase> {
        let mut searched = Searched::default();
        let mut handlers = BTreeSet::new();
        let mut counterexamples = Vec::new();
        let mut work = 0;
        while counterexamples.len() < MAX_COUNTEREXAMPLES_PER_ROUND && work < max_work.into() {
            let seed = first_seed.wrapping_add(searched.samples.into());
            let operations_before = own::operations();
            let (search, sampled) = self.sample(query, method, seed)?;
            let program_work = (own::operations() - operations_before) / OPERATIONS_PER_WORK;
            work += WORK_PER_SAMPLE + sampled.work.max(program_work);
            handlers.extend(search.reached_handlers());
            searched.sampled.get_or_insert_with(|| self.possible_faults(&search, query));
            searched.samples += 1;
            searched.configurations += sampled.steps;
            searched.properties = property_list(&search, language);
            if let Some(replayed) = sampled.found {
                let counterexample = replayed.ok_or(REPLAY_FAILED)?;
                if counterexample.is_timely {
                    counterexamples.push(counterexample);
                }
            }
        }
        let shortest = counterexamples.iter().min_by_key(|found| found.way.len());
        searched.finding = shortest.map(|found| self.explain(query.sought, found, language));
        searched.unreached = self.unreached_handlers(&handlers);
        Ok(searched)
    }

    /// Runs one sample with part of the query's fault budget.
    fn sample(
        &self,
        query: Query,
        method: Method,
        seed: u64,
    ) -> Result<(Search<AnyProtocol>, Sampled), Phrase> {
        let rng = &mut Dice::new(seed, 0);
        let sampling = match method {
            Method::Beam => BEAM_SAMPLING,
            Method::Walks => WALK_SAMPLING,
            Method::Episodes => EPISODE_SAMPLING,
        };
        let is_byzantine = !self.start().engine().configuration().conducts().is_empty();
        let query = self.query(query.sought, draw_faults(sampling, query.faults, rng));
        let mut search = self.new_search(query, method == Method::Beam)?.seeded(seed);
        if method != Method::Episodes && !is_byzantine && rng.chance(BLOCS_PER_MILLE) {
            search.form_blocs(seed);
        }
        let guide = if method == Method::Episodes { *rng.pick(GUIDES) } else { Guide::None };
        let has_requests = guide == Guide::Variety || rng.chance(sampling.requests_per_mille);
        // Requests only slow the search down, unless a property checks the replies.
        if has_requests && query.sought == Sought::Violation && self.run.protocol().about().answers
        {
            search = search.asking(guide != Guide::Variety);
        }
        if has_requests && !self.buttons().is_empty() {
            search = search.pressing(self.buttons(), MAX_REQUESTS_PER_PROCESS);
        }
        let mut search = search.within(MAX_ROUND_BYTES);
        let sampled = match method {
            Method::Beam => {
                let width = *rng.pick(BEAM_WIDTHS);
                let beam = Beam { width, depth: MAX_BEAM_DEPTH, answers: MAX_BEAM_CALLS, seed };
                let result = search.beam(beam);
                search.sampled(result)
            }
            Method::Walks => {
                let result = search.wander(MAX_WALK_STEPS);
                search.sampled(result)
            }
            Method::Episodes => {
                let steps = match guide {
                    Guide::None => MAX_EPISODE_STEPS,
                    _ => *rng.pick(GUIDED_EPISODE_STEPS),
                };
                search.episodes(Episodes { guide, steps })
            }
        };
        Ok((search, sampled))
    }

    /// The query's fault budget, with `u8::MAX` for a kind of fault that cannot occur.
    fn possible_faults(&self, search: &Search<AnyProtocol>, query: Query) -> Faults {
        let crashes = search.covered(query.budget()).crashes;
        let lies = if self.can_lie() { query.faults.lies } else { u8::MAX };
        Faults { crashes, lies, ..query.faults }
    }

    /// Describes the part of the fault budget that a search from here can use.
    ///
    /// # Errors
    /// No search can start here.
    #[cfg(feature = "cli")]
    pub fn search_limits(&self, faults: Faults, language: Language) -> Result<String, Phrase> {
        let query = self.query(Sought::Violation, faults);
        Ok(self.possible_faults(&self.new_search(query, false)?, query).limits(language))
    }

    /// Runs random walks with the whole fault budget. The seed determines the result.
    ///
    /// # Errors
    /// No search can start here, or its counterexample does not replay.
    #[cfg(feature = "cli")]
    pub fn wander(
        &self,
        faults: Faults,
        seed: u64,
        language: Language,
    ) -> Result<Explored, Phrase> {
        let budget = self.query(Sought::Violation, faults).budget();
        let search = Search::at_random(self.searchable_start()?, budget, seed);
        let search = self.apply_assumptions(search.ok_or(super::report::NO_PROPERTY)?);
        let mut search = search.pressing(self.buttons(), MAX_REQUESTS_PER_PROCESS);
        let result = search.wander(MAX_STANDALONE_WALK_STEPS);
        let mut explored = Explored { configurations: result.steps, ..Explored::default() };
        if let Some(trace) = result.way {
            let counterexample = search.repeat(&trace).ok_or(REPLAY_FAILED)?;
            explored.steps = counterexample.way.len() as u32;
            explored.told = Some(counterexample.told(language));
            explored.way = Some(counterexample.acts());
        }
        Ok(explored)
    }
}

/// Draws a fault budget within `limits`.
fn draw_faults(sampling: Sampling, limits: Faults, rng: &mut Dice) -> Faults {
    let mut draw = |counts: &[u8], limit: u8| limit.min(*rng.pick(counts));
    Faults {
        crashes: draw(sampling.crashes, limits.crashes),
        timeouts: draw(sampling.timeouts, limits.timeouts),
        duplicates: draw(sampling.duplicates, limits.duplicates),
        lies: draw(sampling.lies, limits.lies),
    }
}
