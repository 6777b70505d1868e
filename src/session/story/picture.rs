//! Chooses the views of a story, and the step of its still picture.

use super::Narrator;
use crate::actions::is_scheduled;
use crate::open::{OpenRun, recent_events};
use crate::run::Run;
use bivalent_engine::run::Intervention;
use bivalent_engine::sim::Action;
use bivalent_wire::link::figure::FigureViews;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::Language;
use bivalent_wire::{OutcomeKind, RunView, Story};

/// The number of processes up to which a diagram is legible on a phone.
const MAX_DIAGRAM_PROCESSES: usize = 9;

/// The limits within which a diagram stands for its run. The number of messages was fitted to the
/// diagrams with at most 30 arrows and 800 px. Laying one out instead would link the drawing code
/// into every small engine, and add a fifth to its download.
const MAX_DIAGRAM_MESSAGES: usize = 50;
const MAX_DIAGRAM_STEPS: u32 = 400;

/// Returns the picture that shows what happened up to the step of `view`, at which `run` is.
pub(super) fn choose(run: &mut OpenRun, view: &RunView) -> FigureViews {
    let figure = &run.scenario().figure;
    let named = view.script.picture.filter(|it| it.is_available(view));
    let needs_diagram = view.trace.is_some() || !figure.points.is_empty();
    let given = figure.views().or(needs_diagram.then(|| ViewKind::Diagram.into()));
    if let Some(views) = given.or(named.map(FigureViews::from)).or(Story::screen_views(view)) {
        return views;
    }
    if view.overlay.is_some() {
        return of_overlay(run, view);
    }

    // These pictures were made to tell their algorithm's runs, with or without faults.
    let on_screen = &view.screen.pictures;
    let is_on_screen = |it: &ViewKind| *it == view.opens.0 || on_screen.contains(it);
    let mut own =
        [ViewKind::Game, ViewKind::Phases, ViewKind::Curve].into_iter().filter(is_on_screen);
    if let Some(own) = own.find(|it| it.is_available(view)) {
        return own.into();
    }

    // A table shows the state that a run has reached, but not what disturbed it on the way.
    let shows_something = |it: &ViewKind| *it != ViewKind::Log || has_log_entries(view);
    let pictures: Vec<ViewKind> = on_screen.iter().copied().filter(shows_something).collect();
    let is_table = |it: &&ViewKind| matches!(it, ViewKind::Grid | ViewKind::Log);
    let table = pictures.iter().filter(is_table).find(|it| it.is_available(view));
    let is_violated = view.script.violation.as_ref().is_some_and(|it| it.step <= view.step);
    if let Some(table) = table.filter(|_| !is_violated && !is_disturbed(run, view)) {
        return (*table).into();
    }

    // No other picture shows the order of a counterexample's events, or the values of a program.
    let is_counterexample =
        is_violated && view.script.is_counterexample && is_scheduled(run.scenario());
    let has_no_rival = view.program.is_some() || pictures.contains(&ViewKind::Diagram);
    let is_legible = view.processes.len() <= MAX_DIAGRAM_PROCESSES;
    if is_counterexample || has_no_rival && is_legible || diagram_fits(run) {
        return ViewKind::Diagram.into();
    }
    match FigureViews::among(&pictures, view) {
        Some(views) if view.program.is_none() => views,
        _ => ViewKind::Network.into(),
    }
}

/// True if few enough messages have arrived for one diagram, apart from minor ones such as heartbeats.
fn diagram_fits(run: &mut OpenRun) -> bool {
    if run.current_step() > MAX_DIAGRAM_STEPS {
        return false;
    }

    let events = recent_events(run, MAX_DIAGRAM_STEPS + 1, Language::English);
    let received = events.iter().filter_map(|event| event.received.as_ref());
    let drawn = received.filter(|message| message.from != message.to && !message.label.is_minor);
    drawn.count() <= MAX_DIAGRAM_MESSAGES
}

/// True if the run has a fault, or a timeout that its user has forced. A process that is down from
/// the start only makes the system smaller.
fn is_disturbed(run: &Run, view: &RunView) -> bool {
    let disturbs = |Intervention { step, action }: &Intervention| match action {
        Action::Fire(_) => Story::has_actions(view),
        Action::Crash(_) => *step > 1,
        Action::Input(..) => false,
        _ => !action.is_scheduling(),
    };
    run.scenario().interventions.iter().filter(|it| it.step <= view.step).any(disturbs)
}

/// Returns the ring of a small overlay, with the table that explains what was done to it.
fn of_overlay(run: &Run, view: &RunView) -> FigureViews {
    let mut done = run.scenario().interventions.iter().filter(|it| it.step <= view.step);
    let has_fault = done.any(|it| !matches!(it.action, Action::Input(..)));
    let second = match &view.overlay {
        _ if !Story::has_actions(view) => {
            let on_screen = FigureViews::among(&view.screen.pictures, view);
            return on_screen.unwrap_or(ViewKind::Network.into());
        }
        Some(space) if space.eviction().is_some() => Some(ViewKind::Inspector),
        // Inside the ring, the list of changes would cover the route.
        Some(space) if space.shown_repair().is_some() => Some(ViewKind::Route),
        Some(space) if space.destination().is_some() || space.newcomer.is_some() => {
            (!has_fault).then_some(ViewKind::Inspector)
        }
        _ => None,
    };
    FigureViews { first: ViewKind::Network, second }
}

fn has_log_entries(run: &RunView) -> bool {
    let rows = run.log.iter().flat_map(|log| &log.rows);
    rows.flat_map(|row| &row.cells).any(|cell| cell.what.is_some())
}

impl Narrator<'_> {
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
