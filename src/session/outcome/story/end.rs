//! Chooses the last step of a run whose link names none.

use crate::{Link, OpenRun, open_at_link_step};
use bivalent_engine::run::Scenario;
use bivalent_wire::link::figure::DEFAULT_STEPS;
use bivalent_wire::words::Language;
use bivalent_wire::{RunView, Story};

/// Returns the last step of a link's figure, unless its run ends earlier.
pub fn figure_end(scenario: Scenario) -> u32 {
    if let Some(to) = scenario.figure.to {
        return to;
    }
    if scenario.at > scenario.figure.from.unwrap_or(0) {
        return scenario.at.max(last_noted(&scenario));
    }

    let at = last_action(&scenario);
    let link = Link { scenario: Scenario { at: 0, ..scenario }, checks: Vec::new() };
    let Ok(mut run) = open_at_link_step(link) else { return at };
    run.seek(at);
    let view = run.view(Language::English);

    // The forks and comparisons of what-ifs were written for the length of the script.
    let has_what_ifs = run.scenario().figure.what_ifs.as_ref().is_some_and(|all| !all.is_empty());
    if has_what_ifs { scripted_end(run.scenario(), &view) } else { open_end(&run, &view) }
}

/// Returns the step at which a run shows its outcome. `view` is not before its last action.
pub(super) fn open_end(run: &OpenRun, view: &RunView) -> u32 {
    let scenario = run.scenario();
    if !Story::has_actions(view) && !ends_counterexample(scenario, view) {
        return scripted_end(scenario, view);
    }

    let analysis = view.outcome.as_ref().and_then(|_| run.analysis_without_requests());
    let shown = analysis.filter(|_| !ends_counterexample(scenario, view));
    let shown = shown.map_or(0, |analysis| analysis.step());
    let end = shown.max(view.step).max(last_noted(scenario));
    if end > scenario.figure.from.unwrap_or(0) { end } else { scripted_end(scenario, view) }
}

/// Returns the length of the script, or else a usual length.
fn scripted_end(scenario: &Scenario, view: &RunView) -> u32 {
    let from = scenario.figure.from.unwrap_or(0);
    let end = match view.script.length {
        length if length > from => length,
        _ => from.max(last_action(scenario)) + DEFAULT_STEPS,
    };
    end.max(last_noted(scenario))
}

/// True if the view shows the violation of a run that its order of events makes, as in one that a
/// search has found.
pub(super) fn ends_counterexample(scenario: &Scenario, view: &RunView) -> bool {
    view.script.ends_counterexample(view.step) && is_scheduled(scenario)
}

pub(super) fn is_scheduled(scenario: &Scenario) -> bool {
    let all = &scenario.interventions;
    all.is_empty() || all.iter().any(|done| done.action.is_scheduling())
}

pub(super) fn last_action(scenario: &Scenario) -> u32 {
    scenario.interventions.last().map_or(0, |last| last.step)
}

/// Returns the last step that the author has given a caption or made the poster.
fn last_noted(scenario: &Scenario) -> u32 {
    scenario.notes.keys().copied().chain(scenario.figure.poster).max().unwrap_or(0)
}
