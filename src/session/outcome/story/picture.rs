//! Chooses the views of a story, and the step of its still picture.

use super::Narrator;
use bivalent_wire::link::figure::FigureViews;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::{OutcomeKind, RunView};

/// The number of processes up to which a diagram is legible on a phone.
const MAX_DIAGRAM_PROCESSES: usize = 9;

/// The number of steps up to which a diagram is taken in at a glance.
const MAX_GLANCED_STEPS: u32 = 16;

/// Returns the views that show a whole run best.
pub(super) fn usual_views(run: &RunView) -> FigureViews {
    let has_logs = run.opens == (ViewKind::Network, ViewKind::Log);
    let view = match run.opens.0 {
        _ if run.trace.is_some() => ViewKind::Diagram,
        _ if has_logs && !run.script.faults.is_empty() => return with_network(ViewKind::Log),
        _ if has_logs => ViewKind::Log,
        view @ (ViewKind::Game | ViewKind::Grid) if view.is_available(run) => view,
        ViewKind::Diagram | ViewKind::Phases => ViewKind::Diagram,
        ViewKind::Curve => ViewKind::Network,
        _ if run.overlay.is_some() || run.processes.len() > MAX_DIAGRAM_PROCESSES => {
            ViewKind::Network
        }
        _ => ViewKind::Diagram,
    };
    view.into()
}

fn has_log_entries(run: &RunView) -> bool {
    let rows = run.log.iter().flat_map(|log| &log.rows);
    rows.flat_map(|row| &row.cells).any(|cell| cell.what.is_some())
}

fn with_network(second: ViewKind) -> FigureViews {
    FigureViews { first: ViewKind::Network, second: Some(second) }
}

impl Narrator<'_> {
    pub(super) fn views(&self) -> FigureViews {
        let run = self.view;
        let has_fault = self.actions.iter().any(|told| told.is_fault());
        let second = run.screen.pictures.get(1).copied().filter(|view| view.is_available(run));
        let is_long = run.step > MAX_GLANCED_STEPS;
        let has_fired_timer = self.actions.iter().any(|told| told.fires_timer());
        match &run.overlay {
            Some(space) if space.eviction().is_some() => with_network(ViewKind::Inspector),
            // Inside the ring, the list of changes would cover the route.
            Some(space) if space.shown_repair().is_some() => with_network(ViewKind::Route),
            Some(space)
                if (space.destination().is_some() || space.newcomer.is_some()) && !has_fault =>
            {
                with_network(ViewKind::Inspector)
            }
            Some(_) => ViewKind::Network.into(),
            None if self.is_counterexample() && run.notes.is_empty() => ViewKind::Diagram.into(),
            None if self.turns.overwrite.is_some() => {
                FigureViews { first: ViewKind::Log, second: Some(ViewKind::Network) }
            }
            // Only the network shows the roles and the votes that a timeout changes. A program has none.
            None if has_fired_timer && run.program.is_none() => {
                let second = second.filter(|view| *view != ViewKind::Log || has_log_entries(run));
                FigureViews {
                    first: ViewKind::Network,
                    second: second.filter(|view| *view != ViewKind::Network),
                }
            }
            // The pictures that the sender saw show the fault and the result at once.
            None if is_long
                && run.screen.is_opening
                && run.screen.pictures.contains(&ViewKind::Network) =>
            {
                FigureViews { first: ViewKind::Network, second }
            }
            None => usual_views(run),
        }
    }

    /// Returns the last step, or that of a violation if `views` would no longer show it by then.
    pub(super) fn poster(&self, views: FigureViews) -> u32 {
        let end = self.view.step;
        let shows_one_step = matches!(views.first, ViewKind::Network | ViewKind::Log);
        let is_violated = self.kind() == Some(OutcomeKind::Violated);
        match self.analysis {
            Some(analysis) if is_violated && shows_one_step => analysis.shown.step().min(end),
            _ => end,
        }
    }
}
