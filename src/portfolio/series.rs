//! The app's search, which divides its rounds among several systems.
//!
//! A smaller system gives shorter counterexamples, and can be searched exhaustively. The user's own
//! system may have a counterexample that the smaller one lacks. An injected bug may show in neither,
//! but it does in the scenario that was written for it.

use crate::SearchPortfolio;
use crate::tuning::{HEAD_START_ROUNDS, MAX_COMPARISON_ROUNDS, MAX_SHORT_TRACE_STEPS};
use bivalent_wire::words::{Language, Phrase, join_sentences};
use bivalent_wire::{
    Conclusion, Counterexample, RoundResult, SearchPlan, SearchRound, SearchSummary, SearchSystem,
    SystemKind, phrase, say,
};

const USE_THE_COMMAND: Phrase = phrase!(
    "The command `bivalent explore` can go further, because it has more memory.",
    "命令 `bivalent explore` 可用的内存更多，能搜索得更远。"
);

/// One round in one system.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Job {
    /// The index of the system in the plan.
    pub system: usize,
    pub nth: u32,
    pub round: SearchRound,
}

/// A portfolio for each system of a plan.
#[derive(Clone, Debug, PartialEq)]
pub struct SearchSeries {
    plan: SearchPlan,
    searches: Vec<SearchPortfolio>,
    /// The jobs that were assigned and have no result yet.
    running: Vec<Job>,
    /// The jobs whose workers were stopped.
    abandoned: Vec<Job>,
}

impl SearchSeries {
    /// Creates a series that runs a copy of `portfolio` in each system.
    pub fn new(plan: SearchPlan, portfolio: &SearchPortfolio) -> Self {
        let search_of = |system: &SearchSystem| portfolio.clone().with_early_proof(system.proof);
        let searches = plan.systems.iter().map(search_of).collect();
        Self { plan, searches, running: Vec::new(), abandoned: Vec::new() }
    }

    pub fn plan(&self) -> &SearchPlan {
        &self.plan
    }

    /// Returns the next job for an idle worker. The first system has a head start. After that the
    /// system with the fewest rounds goes next, because early rounds find the most.
    pub fn assign(&mut self) -> Option<Job> {
        let mut open: Vec<_> =
            (0..self.searches.len()).filter(|system| self.is_open(*system)).collect();
        let job = self.abandoned.pop().or_else(|| {
            while let Some(system) = open.iter().copied().min_by_key(|system| self.turn(*system)) {
                if let Some((nth, round)) = self.searches[system].assign_next_search() {
                    return Some(Job { system, nth, round });
                }
                open.retain(|other| *other != system);
            }
            None
        })?;
        self.running.push(job);
        Some(job)
    }

    fn turn(&self, system: usize) -> u32 {
        let round = self.searches[system].next_round;
        if system == 0 && round < HEAD_START_ROUNDS { 0 } else { round }
    }

    /// True if further rounds in a system may change the result.
    fn is_open(&self, system: usize) -> bool {
        let search = &self.searches[system];
        let is_needed = self.best_finding().is_none_or(|(finder, finding)| {
            // A long counterexample may have a shorter one among more processes.
            let rounds =
                finding.steps.saturating_sub(MAX_SHORT_TRACE_STEPS).min(MAX_COMPARISON_ROUNDS);
            let is_compared =
                self.plan.systems[system].kind == SystemKind::Own && !finding.is_liveness;
            finder == system || is_compared && search.progress().0 < rounds
        });
        is_needed && !search.is_over()
    }

    pub fn record(&mut self, job: Job, result: RoundResult) {
        self.running.retain(|other| *other != job);
        self.searches[job.system].record_result(job.nth, result);
    }

    /// Gives up a system that cannot be searched. Returns false if it is the first one.
    pub fn skip(&mut self, job: Job) -> bool {
        if job.system == 0 {
            return false;
        }
        self.record(job, RoundResult::default());
        let search = &mut self.searches[job.system];
        *search = std::mem::take(search).with_max_searches(1);
        true
    }

    /// Makes the running jobs available again, for new workers.
    pub fn abandon_running_jobs(&mut self) {
        self.abandoned.append(&mut self.running);
    }

    /// Returns the job that has been running longest.
    pub fn current_job(&self) -> Option<Job> {
        self.running.first().copied()
    }

    pub fn is_over(&self) -> bool {
        (0..self.searches.len()).all(|system| !self.is_open(system))
    }

    /// Returns the share of the [essential rounds](SearchPortfolio::essential_rounds) that have ended,
    /// in percent. A counterexample makes them needless.
    pub fn essential_percent(&self) -> u32 {
        let search = &self.searches[0];
        let (done, essential) = (search.progress().0, search.essential_rounds());
        if done >= essential || self.best_finding().is_some() {
            return 100;
        }
        100 * done / essential
    }

    pub fn visited_state_count(&self) -> u64 {
        self.searches.iter().map(SearchPortfolio::visited_state_count).sum()
    }

    /// Returns the best counterexample with the index of its system: one that the injected bug
    /// causes, then a safety violation, and then the shortest.
    pub fn best_finding(&self) -> Option<(usize, &Counterexample)> {
        let all = self.searches.iter().enumerate();
        let findings = all.filter_map(|(system, search)| Some((system, search.counterexample()?)));
        findings.min_by_key(|(_, finding)| {
            (!finding.is_rule_at_fault, finding.is_liveness, finding.last_step)
        })
    }

    /// Returns the system whose result is reported, with its search.
    pub fn reported(&self) -> (&SearchSystem, &SearchPortfolio) {
        let stuck = || self.searches.iter().position(|search| search.stuck_trace().is_some());
        let index = self.best_finding().map(|(system, _)| system).or_else(stuck).unwrap_or(0);
        (&self.plan.systems[index], &self.searches[index])
    }

    /// Returns the result in two lines. A tick speaks for the whole algorithm, so it needs a search
    /// from the beginning.
    pub fn summary(&self, language: Language) -> SearchSummary {
        let (SearchSystem { step, note, .. }, search) = self.reported();
        let summary = search.summary(language);
        let is_too_large =
            summary.conclusion == Conclusion::Unproved && search.is_proof_too_large();
        let remedy = if is_too_large { USE_THE_COMMAND.say(language) } else { "" };
        let text = join_sentences(&[&summary.text, note, remedy], language);
        match summary.conclusion {
            Conclusion::Verified | Conclusion::Unproved
                if *step > 0 && search.table(language).is_some() =>
            {
                SearchSummary {
                    headline: say!(
                        language,
                        "No counterexample found after step {step}.",
                        "第 {step} 步之后没有找到反例。"
                    ),
                    ..SearchSummary::unproved(text, language)
                }
            }
            _ => SearchSummary { text, ..summary },
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivalent_wire::FaultBudget;
    use bivalent_wire::{SearchScope, SearchTarget};

    fn series() -> SearchSeries {
        let systems = [SystemKind::Smallest, SystemKind::Own]
            .map(|kind| SearchSystem { kind, ..SearchSystem::default() });
        let plan = SearchPlan { systems: systems.into(), ..SearchPlan::default() };
        SearchSeries::new(plan, &SearchPortfolio::new(SearchTarget::Violation, None))
    }

    /// Returns the system that wins if each finds counterexamples of the given length.
    fn winner(lengths: [Option<u32>; 2]) -> SystemKind {
        let mut series = series();
        while let Some(job) = series.assign() {
            let finding = lengths[job.system].map(|steps| Counterexample {
                steps,
                last_step: steps,
                ..Counterexample::default()
            });
            series.record(job, RoundResult { finding, ..RoundResult::default() });
        }
        assert!(series.is_over());
        series.reported().0.kind
    }

    #[test]
    fn shorter_counterexample_wins() {
        assert_eq!(winner([Some(14), Some(18)]), SystemKind::Smallest);
        assert_eq!(winner([Some(146), Some(33)]), SystemKind::Own);
        assert_eq!(winner([None, Some(33)]), SystemKind::Own);
        assert_eq!(winner([Some(146), None]), SystemKind::Smallest);
    }

    #[test]
    fn second_system_catches_up_after_the_head_start() {
        let mut series = series();
        let mut turns = |count| -> Vec<_> {
            (0..count).filter_map(|_| series.assign()).map(|job| job.system).collect()
        };
        assert_eq!(turns(HEAD_START_ROUNDS), [0; HEAD_START_ROUNDS as usize]);
        assert_eq!(turns(HEAD_START_ROUNDS), [1; HEAD_START_ROUNDS as usize]);
        assert_eq!(turns(4), [0, 1, 0, 1]);
    }

    #[test]
    fn essential_rounds_include_the_tolerated_fault() {
        let crash = FaultBudget { crashes: 1, ..FaultBudget::default() };
        let scope = SearchScope { tolerated: crash, ..SearchScope::default() };
        let portfolio = SearchPortfolio::new(SearchTarget::Violation, None).with_simulated_rounds();

        for (proof, most) in [(Some(crash), 1_000_000), (None, 20_000)] {
            let systems = vec![SearchSystem { proof, ..SearchSystem::default() }];
            let plan = SearchPlan { systems, ..SearchPlan::default() };
            let mut series = SearchSeries::new(plan, &portfolio);
            let mut rounds = Vec::new();
            while series.essential_percent() < 100 {
                let job = series.assign().expect("a round is left");
                series.record(job, RoundResult { scope: scope.clone(), ..RoundResult::default() });
                rounds.push(job.round);
            }
            assert!(rounds.contains(&SearchRound::Exhaustive { faults: crash, most }));
            assert_eq!(rounds.len(), crate::tuning::ROUNDS_BEFORE_TICK as usize);
        }
    }

    #[test]
    fn resumed_search_repeats_its_unfinished_rounds() {
        let mut series = series();
        let job = series.assign();
        series.abandon_running_jobs();
        assert_eq!(series.assign(), job);
        assert_ne!(series.assign(), job);
    }
}
