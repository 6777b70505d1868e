//! The rounds of a search that widens by itself, and what a reader learns from what one finds.

use super::Driver;
use super::explore::{DISAGREES, budget, reached};
use crate::explore::{Budget, Found, Progress, Reductions, Search};
use bivalent_engine::check::Status;
use bivalent_engine::run::Protocol;
use bivalent_engine::sim::{Action, Event, Process};
use bivalent_protocols::{AnyProcess, AnyProtocol, own};
use bivalent_session::{Link, Session, tell};
use bivalent_wire::property::ASSUMPTIONS;
use bivalent_wire::say;
use bivalent_wire::widening::tuning::{
    MAX_COUNTEREXAMPLES_PER_ROUND, MAX_ROUND_BYTES, OPERATIONS_PER_WORK, REDUCTION_BYTES_PER_STATE,
    ROUND_STATES_PER_LIVENESS_STATE, STATES_PER_MEMORY_CHECK, WORK_PER_SAMPLE,
};
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{Faults, Finding, Round, Searched, Sought};
use std::collections::BTreeSet;

/// Of many faults in a run, so many are told.
const MOST_TOLD: usize = 3;

impl Driver<'_> {
    /// Does one round of a search that widens by itself ([`crate::widening`]) from here.
    ///
    /// # Errors
    /// Why there is nothing to search.
    pub fn search(
        &self,
        sought: Sought,
        round: Round,
        language: Language,
    ) -> Result<Searched, Phrase> {
        let mut searched = Searched { scope: self.scope(language), ..Searched::default() };
        let mut handlers = BTreeSet::new();
        let found = match round {
            Round::Exhaustive { faults, most } => {
                let (mut search, progress) = self.exhaust(sought, faults, most as usize)?;
                searched.configurations = search.visited() as u64;
                searched.properties = titles(&search, language);
                handlers = search.reached_handlers();
                match progress {
                    Progress::Broken(to) => {
                        Some(search.way(to).ok_or(DISAGREES)?).filter(|it| it.is_timely)
                    }
                    Progress::Going => {
                        searched.is_full = search.footprint() >= MAX_ROUND_BYTES;
                        None
                    }
                    Progress::Exhausted => {
                        let Budget { crashes, timeouts, duplicates, lies } =
                            search.covered(budget(faults));
                        searched.excluded = Some(Faults { crashes, timeouts, duplicates, lies });
                        let settings = &self.run.tree().current().scenario.settings;
                        searched.omits_requests = !self.run.protocol().inputs(settings).is_empty();
                        drop(search);
                        let most = most as usize / ROUND_STATES_PER_LIVENESS_STATE;
                        (searched.besides, searched.stuck) =
                            self.besides((sought, faults), 0, most, language);
                        None
                    }
                }
            }
            Round::Random { method, limits, from, work } => {
                let (mut finds, mut done) = (Vec::new(), 0);
                while finds.len() < MAX_COUNTEREXAMPLES_PER_ROUND && done < work.into() {
                    let seed = from.wrapping_add(searched.samples.into());
                    let before = own::operations();
                    let (search, sampled) = self.sample(sought, (method, limits), seed)?;
                    let interpreted = (own::operations() - before) / OPERATIONS_PER_WORK;
                    done += WORK_PER_SAMPLE + sampled.work.max(interpreted);
                    handlers.extend(search.reached_handlers());
                    searched.sampled.get_or_insert_with(|| self.possible_faults(&search, limits));
                    searched.samples += 1;
                    searched.configurations += sampled.steps;
                    searched.properties = titles(&search, language);
                    if let Some(found) = sampled.found {
                        finds.extend(Some(found.ok_or(DISAGREES)?).filter(|it| it.is_timely));
                    }
                }
                finds.into_iter().min_by_key(|found| found.way.len())
            }
        };
        searched.unreached = self.unreached(&handlers);
        searched.finding = found.map(|found| self.explained(sought, &found, language));
        Ok(searched)
    }

    /// The limits of a random search, with 255 for a kind of fault that cannot occur.
    pub(super) fn possible_faults(&self, search: &Search<AnyProtocol>, limits: Faults) -> Faults {
        let crashes = search.covered(budget(limits)).crashes;
        Faults { crashes, lies: if self.can_lie() { limits.lies } else { u8::MAX }, ..limits }
    }

    /// Visits all configurations within these faults, unless they are more than `most` or than there is room for.
    fn exhaust(
        &self,
        sought: Sought,
        faults: Faults,
        most: usize,
    ) -> Result<(Search<AnyProtocol>, Progress), Phrase> {
        let begin = || self.begin(self.asked(sought, faults), false);
        let mut search =
            begin()?.within((REDUCTION_BYTES_PER_STATE * most as u64).min(MAX_ROUND_BYTES / 2));
        search.reduce(Reductions::MERGING, most);
        if !search.reductions().merging {
            search = begin()?;
        }
        let (mut search, mut progress) = (search.within(MAX_ROUND_BYTES), Progress::Going);
        for _ in 0..most.div_ceil(STATES_PER_MEMORY_CHECK) {
            if progress == Progress::Going && search.footprint() < MAX_ROUND_BYTES {
                progress = search.go_on(STATES_PER_MEMORY_CHECK);
            }
        }
        Ok((search, progress))
    }

    /// What a reader learns from a run that was found.
    fn explained(&self, sought: Sought, found: &Found, language: Language) -> Finding {
        let (property, steps) = (found.property.0, found.way.len() as u32);
        let mut link = self.run.link();
        let at = link.scenario.at;
        link.scenario.interventions.retain(|one| one.step <= at);
        link.scenario.interventions.extend(found.way.iter().cloned());
        let run = |link: Link| {
            let mut run = Session::new(*self.run.protocol(), link, None).ok()?;
            run.seek(at + steps);
            Some(run)
        };
        let same = run(link.clone());
        // What the protocol assumes may have failed, as by a lost disk: then that is part of the reason.
        let verdicts = same.iter().flat_map(|run| run.verdicts(language));
        let reasons = verdicts.filter(|(name, verdict)| {
            *name == property || (*name, verdict.status) == (ASSUMPTIONS, Status::Impossible)
        });
        let why = reasons.map(|(_, verdict)| verdict.why).collect::<Vec<_>>().join(language.gap());
        let faults = same
            .iter()
            .flat_map(|run| Driver::new(run, self.assumed).faults(at + 1, at + steps, language))
            .collect();
        let rules = link.scenario.settings.broken_rules(language);
        let mut kept = link.clone();
        let restored =
            rules.iter().all(|it| kept.scenario.set(&it.parameter, &it.restored).is_ok());
        let is_safe = |run: Session| {
            run.tree().machine().moment().statuses().all(|(_, status)| status != Status::Violated)
        };
        let is_rule_at_fault = !rules.is_empty() && restored && run(kept).is_some_and(is_safe);
        let told = reached(sought, found, None, language);
        Finding { told, way: found.acts(), steps, why, faults, is_rule_at_fault }
    }

    /// What has to happen in these steps besides that messages are late. Of many only the most unusual are told.
    fn faults(&self, from: u32, to: u32, language: Language) -> Vec<String> {
        let log = self.run.tree().machine().log();
        let usualness = |step: u32| match &log.record(step)?.event {
            Event::Act(action) => Some(u8::from(matches!(**action, Action::Input(..)))),
            Event::Fire { timer, .. } if !AnyProcess::is_ordinary(*timer) => Some(2),
            // Chance would not often choose so.
            Event::Choose { .. } => Some(2),
            _ => None,
        };
        let of = |rank| (from..=to).rev().filter(move |step| usualness(*step) == Some(rank));
        let mut steps: Vec<u32> = (0..=2).flat_map(of).collect();
        let more = steps.len().checked_sub(MOST_TOLD).filter(|more| *more > 1);
        steps.truncate(steps.len() - more.unwrap_or_default());
        steps.sort_unstable();
        let more = more.map(|more| {
            say!(language, "The run has {more} more such steps.", "这样的步骤还有 {more} 个。")
        });
        let told = |step| Some(tell::event(log, step, language)?.text);
        steps.into_iter().filter_map(told).chain(more).collect()
    }
}

/// The properties that a search looks for, as a list.
fn titles(search: &Search<AnyProtocol>, language: Language) -> String {
    list(language, search.properties().iter().map(|title| title.say(language)))
}
