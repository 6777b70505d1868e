//! The rounds that run on the simulator, and the properties that they check.

use super::Driver;
use crate::explore::{Check, ModelChecker};
use crate::simulation::{Finding, Simulation};
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::{Guarantee, Protocol, Scenario};
use bivalent_portfolio::tuning::{
    MAX_FAIR_STATES, RANDOM_SEARCHES_PER_SIMULATED_ROUND, SIMULATED_ROUND_STEPS,
};
use bivalent_wire::DEFAULT_FAULT_BUDGET;
use bivalent_wire::intervention::Intervention;
use bivalent_wire::property::is_assumption;
use bivalent_wire::words::{Language, list};
use bivalent_wire::{
    FaultBudget, RoundResult, SearchAssumptions, SearchTarget, SimulatedRuns, say,
};

impl Driver<'_> {
    /// Returns the scenario up to the current step.
    pub(super) fn past_scenario(&self) -> Scenario {
        let mut scenario = Scenario { at: self.run.current_step(), ..self.run.scenario().clone() };
        scenario.interventions.retain(|it| it.step <= scenario.at);
        scenario
    }

    /// Returns the interventions up to the current step.
    pub(super) fn past_interventions(&self) -> impl Iterator<Item = &Intervention> {
        let step = self.run.current_step();
        self.run.scenario().interventions.iter().filter(move |it| it.step <= step)
    }

    /// Returns the guarantees that simulated rounds check. All are of one kind, safety or liveness.
    pub fn guarantees(&self) -> Vec<Guarantee> {
        let mut all = self.run.protocol().guarantees(&self.past_scenario());
        let (monitors, engine) = (self.start().monitors(), self.start().engine());
        if let (Some(_), [selected, ..]) = (self.assumed.property, monitors) {
            let property = selected.name();
            let declared =
                all.iter().find(|it| it.property == property || it.related.contains(&property));
            let is_unmodelled = selected.is_violated().is_none() && !is_assumption(property);
            // Any other property of a built-in protocol is watched under the same faults.
            let watched = all.first().filter(|_| is_unmodelled && self.program().is_none());
            let chosen =
                declared.copied().or(watched.map(|it| Guarantee { is_liveness: false, ..*it }));
            all = chosen.map(|it| Guarantee { property, ..it }).into_iter().collect();
        }
        all.retain(|guarantee| {
            let monitor = monitors.iter().find(|it| it.name() == guarantee.property);
            monitor.is_some_and(|it| it.status(engine) != VerdictStatus::Violated)
        });
        all
    }

    /// True if only simulated rounds can check the properties of this search.
    pub fn needs_simulation(&self) -> bool {
        let is_selected = self.assumed.property.is_some();
        let mut monitors = self.start().monitors().iter();
        (is_selected || monitors.all(|it| it.is_violated() != Some(false)))
            && self.guarantees().iter().any(|it| is_selected || !it.is_liveness)
    }

    /// Looks for a counterexample to another property that also violates the simulated one. Only
    /// random searches forge the replies that a stale read may need.
    fn borrow_counterexample(
        &self,
        search: &Simulation,
        nth: u32,
        limits: FaultBudget,
    ) -> Option<Finding> {
        let driver = Driver::new(self.run, SearchAssumptions { property: None, ..self.assumed });
        let faults =
            FaultBudget { crashes: limits.crashes, lies: limits.lies, ..DEFAULT_FAULT_BUDGET };
        let query = driver.query(SearchTarget::Violation, faults);
        (u64::from(nth) << 16..).take(RANDOM_SEARCHES_PER_SIMULATED_ROUND).find_map(|seed| {
            let (_, result) = driver.random_search(query, seed).ok()?;
            search.watch(&result.counterexample?.filter(|found| found.is_timely)?)
        })
    }

    /// Runs the `nth` round of simulated runs.
    pub(super) fn simulated_round(
        &self,
        nth: u32,
        limits: FaultBudget,
        drops_assumptions: bool,
        language: Language,
    ) -> RoundResult {
        let (scenario, guarantees) = (self.past_scenario(), self.guarantees());
        let (mut result, mut sampled) = (RoundResult::default(), SimulatedRuns::default());
        let mut titles = Vec::new();
        for guarantee in &guarantees {
            let Some(search) = Simulation::new(self.run, &scenario, *guarantee, limits) else {
                continue;
            };
            titles.push(search.title(language));
            sampled.properties.push(guarantee.property.to_owned());
            sampled.is_liveness = guarantee.is_liveness;
            // Later guarantees tolerate at least the faults of the first.
            if sampled.faults.is_empty() {
                sampled.faults = search.describe_faults(language);
            }
            sampled.skipped = search.describe_obstacle(language);
            let is_first = nth == 0 && guarantee.is_liveness && !search.is_too_large();
            let mut finding =
                (is_first && drops_assumptions).then(|| search.find_nontermination()).flatten();
            if finding.is_none() && sampled.skipped.is_none() {
                let sample = search.sample(u64::from(nth) << 16, SIMULATED_ROUND_STEPS);
                (sampled.runs, sampled.discarded, finding) =
                    (sample.passed, sample.discarded, sample.finding);
                if finding.is_none() && search.read_verb().is_some() {
                    finding = self.borrow_counterexample(&search, nth, limits);
                }
                // Retransmissions make the number of states infinite.
                if finding.is_none() && is_first && !guarantee.tolerates_loss {
                    (sampled.proof, finding) = search_fair_runs(&search, language);
                }
            }
            result.configurations += search.steps();
            match finding.map(|it| search.explain(&it, language)) {
                Some(found) if found.is_conclusive() => _ = result.finding.get_or_insert(found),
                stall => sampled.stall = stall,
            }
        }
        sampled.titles = list(language, titles);
        RoundResult { simulated: (!guarantees.is_empty()).then_some(sampled), ..result }
    }
}

/// Searches all fair runs of a small system. Returns the proved claim or a counterexample.
fn search_fair_runs(search: &Simulation, language: Language) -> (Option<String>, Option<Finding>) {
    let Some(start) = search.stable_start() else { return (None, None) };
    let crashes = search.max_stops() as u8;
    match ModelChecker::check_fair_runs(start, crashes, MAX_FAIR_STATES) {
        Check::Proved => {
            let claim = say!(
                language,
                "Every fair run within these bounds terminates (lost messages: 0, crashes: {crashes}, further requests: 0).",
                "在这些范围内（消息丢失 0 次，崩溃 {crashes} 次，没有新的请求），每个公平的运行都会终止。"
            );
            (Some(claim), None)
        }
        Check::Refuted(trace) => (None, search.confirm(&trace)),
        Check::GaveUp(_) => (None, None),
    }
}
