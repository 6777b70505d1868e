//! Computes the two ends of a run. Every route by which a run is played or shared reads them.

use crate::actions::is_scheduled;
use crate::outcome::{MAX_EAGER_PROCESSES, Outcomes};
use crate::run::Run;
use bivalent_engine::run::Scenario;
use bivalent_wire::link::figure::DEFAULT_STEPS;
use bivalent_wire::{RunEnds, RunView, Story};

/// Returns the ends of the run, if its link opens at step `at`.
pub(crate) fn run_ends(outcomes: Outcomes<'_>, view: &RunView, at: u32) -> RunEnds {
    let run = outcomes.run;
    let figure = run.figure();
    // The forks and comparisons of what-ifs were written for the length of the script.
    let has_what_ifs = figure.what_ifs.as_ref().is_some_and(|all| !all.is_empty());
    let shared = match RunEnds::written(&figure, at) {
        Some(written) => Some(written),
        None if has_what_ifs => scripted_end(run, view),
        None => result_end(outcomes, view, run.last_intervention_step()),
    };

    // An endless opening has stops, but no length.
    let last_stop = view.script.stops.last().map_or(0, |stop| stop.step);
    let result = view.outcome.as_ref().map_or(last_stop, |outcome| outcome.step);
    RunEnds {
        shared: shared.unwrap_or_else(|| default_end(run)),
        is_default: shared.is_none(),
        timeline: result.max(view.script.length).max(view.steps),
    }
}

/// Returns the step at which the run shows its outcome, or else the end of its script. It has
/// no intervention after the step `reached`.
pub(crate) fn result_end(outcomes: Outcomes<'_>, view: &RunView, reached: u32) -> Option<u32> {
    let run = outcomes.run;
    let is_counterexample = ends_counterexample(run.scenario(), view, reached);
    if !Story::has_actions(view) && !is_counterexample {
        return scripted_end(run, view);
    }

    // A view has no outcome far ahead of its last intervention, but a reader plays that far.
    let is_small = run.scenario().processes <= MAX_EAGER_PROCESSES;
    let looks_ahead = view.outcome.is_some() || is_small && !view.script.is_changed;
    let shown = if looks_ahead && !is_counterexample { outcomes.result_step() } else { 0 };

    let figure = run.figure();
    let end = shown.max(reached).max(RunEnds::last_noted(&figure));
    if end > figure.from.unwrap_or(0) { Some(end) } else { scripted_end(run, view) }
}

/// Returns the end of the script, unless the figure begins after it.
fn scripted_end(run: &Run, view: &RunView) -> Option<u32> {
    let (figure, length) = (run.figure(), view.script.length);
    (length > figure.from.unwrap_or(0)).then(|| length.max(RunEnds::last_noted(&figure)))
}

/// Returns the last step of a figure whose run has neither an outcome nor a script.
pub(crate) fn default_end(run: &Run) -> u32 {
    let figure = run.figure();
    let start = figure.from.unwrap_or(0).max(run.last_intervention_step());
    (start + DEFAULT_STEPS).max(RunEnds::last_noted(&figure))
}

/// True if `step` is that of a violation that the run's order of events makes, as in a run that a
/// search has found.
pub(crate) fn ends_counterexample(scenario: &Scenario, view: &RunView, step: u32) -> bool {
    view.script.ends_counterexample(step) && is_scheduled(scenario)
}
