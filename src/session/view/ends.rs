//! Computes the two ends of a run. Every route by which a run is played or shared reads them.

use crate::OpenRun;
use crate::outcome::MAX_EAGER_PROCESSES;
use bivalent_engine::run::Scenario;
use bivalent_wire::link::figure::DEFAULT_STEPS;
use bivalent_wire::words::Language;
use bivalent_wire::{RunEnds, RunView, Story};

impl OpenRun {
    /// Adds the ends to a view that has its outcome and its chapters.
    pub fn add_ends(&mut self, view: &mut RunView) {
        view.ends = self.ends(view, self.link_step);
    }

    /// Returns the step at which the link of the current step ends for its readers.
    pub fn shared_end(&mut self) -> u32 {
        let at = self.current_step();
        RunEnds::written(&self.figure(), at).unwrap_or_else(|| {
            let view = self.view(Language::English);
            self.ends(&view, at).shared
        })
    }

    /// Returns the ends of the run, if its link opens at step `at`.
    fn ends(&mut self, view: &RunView, at: u32) -> RunEnds {
        let figure = self.figure();
        // The forks and comparisons of what-ifs were written for the length of the script.
        let has_what_ifs = figure.what_ifs.as_ref().is_some_and(|all| !all.is_empty());
        let shared = match RunEnds::written(&figure, at) {
            Some(written) => Some(written),
            None if has_what_ifs => self.scripted_end(view),
            None => self.result_end(view, self.last_intervention_step()),
        };

        // An endless opening has stops, but no length.
        let last_stop = view.script.stops.last().map_or(0, |stop| stop.step);
        let result = view.outcome.as_ref().map_or(last_stop, |outcome| outcome.step);
        RunEnds {
            shared: shared.unwrap_or_else(|| self.default_end()),
            is_default: shared.is_none(),
            timeline: result.max(view.script.length).max(view.steps),
        }
    }

    /// Returns the step at which the run shows its outcome, or else the end of its script. It has
    /// no intervention after the step `reached`.
    pub(crate) fn result_end(&mut self, view: &RunView, reached: u32) -> Option<u32> {
        let is_counterexample = ends_counterexample(self.scenario(), view, reached);
        if !Story::has_actions(view) && !is_counterexample {
            return self.scripted_end(view);
        }

        // A view has no outcome far ahead of its last intervention, but a reader plays that far.
        let is_small = self.scenario().processes <= MAX_EAGER_PROCESSES;
        let looks_ahead = view.outcome.is_some() || is_small && !view.script.is_changed;
        let shown = if looks_ahead && !is_counterexample { self.result_step() } else { 0 };

        let figure = self.figure();
        let end = shown.max(reached).max(RunEnds::last_noted(&figure));
        if end > figure.from.unwrap_or(0) { Some(end) } else { self.scripted_end(view) }
    }

    /// Returns the step at which the run shows its outcome without further requests, or 0.
    fn result_step(&mut self) -> u32 {
        let branch = self.tree.current_branch().id;
        if let Some((_, step)) = self.known_result_step.filter(|(known, _)| *known == branch) {
            return step;
        }

        let step = self.analysis_without_requests().map_or(0, |analysis| analysis.first_step());
        self.known_result_step = Some((branch, step));
        step
    }

    /// Returns the end of the script, unless the figure begins after it.
    fn scripted_end(&self, view: &RunView) -> Option<u32> {
        let (figure, length) = (self.figure(), view.script.length);
        (length > figure.from.unwrap_or(0)).then(|| length.max(RunEnds::last_noted(&figure)))
    }

    /// Returns the last step of a figure whose run has neither an outcome nor a script.
    pub(crate) fn default_end(&self) -> u32 {
        let figure = self.figure();
        let start = figure.from.unwrap_or(0).max(self.last_intervention_step());
        (start + DEFAULT_STEPS).max(RunEnds::last_noted(&figure))
    }
}

/// True if `step` is that of a violation that the run's order of events makes, as in a run that a
/// search has found.
pub(crate) fn ends_counterexample(scenario: &Scenario, view: &RunView, step: u32) -> bool {
    view.script.ends_counterexample(step) && is_scheduled(scenario)
}

pub(crate) fn is_scheduled(scenario: &Scenario) -> bool {
    let all = &scenario.interventions;
    all.is_empty() || all.iter().any(|done| done.action.is_scheduling())
}

pub(crate) fn last_action(scenario: &Scenario) -> u32 {
    scenario.interventions.last().map_or(0, |last| last.step)
}
