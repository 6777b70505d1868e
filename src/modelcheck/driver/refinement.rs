//! Prepares the final counterexample of a search for a reader.

use super::Driver;
use crate::explore::{CounterexampleTrace, SearchStatus};
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::Protocol;
use bivalent_portfolio::tuning::MAX_REDUCTION_BYTES;
use bivalent_session::{OpenRun, open_at_link_step};
use bivalent_wire::DEFAULT_FAULT_BUDGET;
use bivalent_wire::ShownFinding;
use bivalent_wire::intervention::parse_continuation;
use bivalent_wire::property::{is_assumption, main_properties};
use bivalent_wire::words::Language;
use bivalent_wire::{Counterexample, FaultBudget, SearchTarget};

/// The limits of the search for a continuation: exhaustive states, random searches, and its steps.
const MAX_STATES: usize = 3_000;
const MAX_SAMPLES: u64 = 4;
const MAX_STEPS: usize = 30;

impl Driver<'_> {
    /// Continues a counterexample from the current step until a main property fails, if one does,
    /// and finds its cause.
    pub fn refine(&self, finding: Counterexample, language: Language) -> ShownFinding {
        let Some(mut run) = self.run_after(&finding) else {
            return ShownFinding { finding, link: self.run.link().text() };
        };
        let mut finding = with_cause(finding, &mut run, language);
        let is_open_ended =
            self.assumed.property.is_none() && self.program().is_none() && !self.is_overlay();
        if is_open_ended
            && is_violation(&finding, &run)
            && let Some(more) = Driver::new(&run, self.assumed).find_main_violation()
            && run.act(&more.actions_text()).is_ok()
        {
            let steps = more.trace.len() as u32;
            finding.trace = format!("{};{}", finding.trace, more.actions_text());
            finding.steps += steps;
            finding.last_step += steps;
            finding.demonstration_steps += steps;
            // The first violation is closer to the cause.
            finding = Counterexample {
                cause: finding.cause.clone(),
                ..with_cause(finding, &mut run, language)
            };
        }
        ShownFinding { finding, link: run.link().text() }
    }

    fn run_after(&self, finding: &Counterexample) -> Option<Box<OpenRun>> {
        let mut link = self.run.link();
        link.scenario.interventions.retain(|one| one.step <= self.run.current_step());
        let mut run = open_at_link_step(link).ok()?;
        run.explained_property = self.assumed.property;
        (finding.trace.is_empty() || run.act(&finding.trace).is_ok()).then_some(run)
    }

    /// Looks for a short run that violates a main property, unless one is violated already.
    fn find_main_violation(&self) -> Option<CounterexampleTrace> {
        let monitors = self.start().monitors();
        let names: Vec<_> = monitors.iter().map(|monitor| monitor.name()).collect();
        let main = main_properties(&names, self.run.protocol().info().presentation.main_properties);
        let is_main = |name: &str| main.iter().any(|other| other == name);
        let mut statuses = self.start().statuses();
        if statuses.any(|(name, status)| is_main(name) && status == VerdictStatus::Violated) {
            return None;
        }
        let kept = monitors.iter().filter(|it| is_main(it.name()) || is_assumption(it.name()));
        let narrowed = Some(self.start().with_monitors(kept.cloned().collect()));
        let driver = Self { narrowed, ..self.clone() };
        let query = |timeouts| {
            let faults = FaultBudget { timeouts, ..FaultBudget::default() };
            driver.query(SearchTarget::Violation, faults)
        };
        let mut search =
            driver.new_search(query(0), false).ok()?.with_memory_limit(MAX_REDUCTION_BYTES);
        let shortest = match search.advance(MAX_STATES) {
            SearchStatus::Violation(state) => search.counterexample_to(state),
            _ => None,
        };
        let with_timeouts = query(DEFAULT_FAULT_BUDGET.timeouts);
        let sample = |seed| driver.random_search(with_timeouts, seed).ok()?.1.counterexample?;
        let mut found = shortest.into_iter().chain((0..MAX_SAMPLES).filter_map(sample));
        found.find(|more| more.is_timely && more.trace.len() <= MAX_STEPS)
    }
}

/// True if a finding is a safety violation of `run` that a search of states can continue.
fn is_violation(finding: &Counterexample, run: &OpenRun) -> bool {
    let mut monitors = run.machine().state().monitors().iter();
    parse_continuation(&finding.trace).is_none()
        && monitors.any(|monitor| {
            monitor.name() == finding.property && monitor.is_violated() == Some(true)
        })
}

/// Gives a finding the headline and the cause that its replay `run` shows.
pub(super) fn with_cause(
    finding: Counterexample,
    run: &mut OpenRun,
    language: Language,
) -> Counterexample {
    finding.explained_by(&run.view(language), language)
}
