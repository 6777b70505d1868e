//! The data about the open run, overlay network or history that the share dialog needs.

use crate::platform::media;
use crate::state::{Document, IdentityRc, PageState, Pane};
use bivalent_wire::link::figure::{Figure, FigureViews};
use bivalent_wire::{Counterexample, RunView};
use yew::prelude::*;

/// The run, overlay network or operation history that is being shared.
#[derive(Clone, PartialEq)]
pub struct ShareTarget {
    pub title: AttrValue,
    /// The URL fragment that encodes the current state, including `#`.
    pub link: AttrValue,
    /// The run, or `None` for an overlay network or an operation history.
    pub run: Option<IdentityRc<RunView>>,
    /// The last step of the run's timeline, if it comes after the current step and no open question
    /// hides it.
    pub later_end: Option<u32>,
    /// The result of the search that found the run, at its last step.
    pub finding: Option<Counterexample>,
    /// True for a large overlay network.
    pub is_overlay: bool,
    /// The views that are on the screen.
    pub open_views: Option<OpenViews>,
    /// True if the shared item has a history of client operations.
    pub has_history: bool,
}

#[derive(Clone, Copy, PartialEq)]
pub struct OpenViews {
    pub views: FigureViews,
    /// False if a link that is no story opens them anyway.
    pub are_chosen: bool,
}

impl ShareTarget {
    /// Returns the data for sharing whatever is open, or `None` if nothing is.
    pub fn from_page_state(state: &PageState) -> Option<Self> {
        let document = state.document.as_ref()?;
        let has_history = match document {
            Document::Run(view) => view.properties.iter().any(|it| it.history.is_some()),
            Document::Overlay(_) => false,
            Document::History(_) => true,
        };
        let run = state.run_view();
        let timeline = run.filter(|run| run.ends.timeline > run.step).map(|run| run.ends.timeline);
        let is_at_end = |it: &&Counterexample| run.is_some_and(|run| run.step == it.last_step);
        Some(Self {
            title: document.title().to_owned().into(),
            link: document.scenario_url().clone().into(),
            run: run.cloned(),
            later_end: timeline.filter(|_| state.course.open_question.is_none()),
            finding: state.current_counterexample().filter(is_at_end).cloned(),
            is_overlay: matches!(document, Document::Overlay(_)),
            open_views: run.and_then(|run| open_views(state, run)),
            has_history,
        })
    }
}

/// Returns the views of the card or of the workbench's panes that a figure can show.
fn open_views(state: &PageState, run: &RunView) -> Option<OpenViews> {
    if state.shows_card() {
        return card_views(state, run);
    }
    let panes = match (state.panes(run, media::is_narrow_layout()), state.layout.maximized) {
        ((first, _), Some(Pane::First)) => [first, None],
        ((_, second), Some(Pane::Second)) => [second, None],
        ((first, second), None) => [first, second],
    };
    let active: Vec<_> = panes.into_iter().flatten().map(|pane| pane.active).collect();
    let views = FigureViews::among(&active, run)?;

    let opens_by_itself = |view| [run.opens.0, run.opens.1].contains(&view);
    let is_chosen = |view| state.layout.chosen.contains(&view) && !opens_by_itself(view);
    let are_chosen = views.iter().any(is_chosen);

    // The views that a link's author chose stay until the user opens another.
    let has_authors_views = Figure::of_link(&run.link).view.is_some();
    (are_chosen || !has_authors_views).then_some(OpenViews { views, are_chosen })
}

fn card_views(state: &PageState, run: &RunView) -> Option<OpenViews> {
    let views = FigureViews::among(&state.figure.pictures, run)?;
    let usual =
        Figure::of_link(&run.link).views().or(FigureViews::among(&run.screen.pictures, run));
    // The card of one's own overlay opens its tables by itself.
    let is_own_network = run.overlay.is_some() && run.scenario.is_none();
    let differs = Some(views) != usual && !is_own_network;

    // A challenge has its own pictures, of which the link of its run knows nothing.
    Some(OpenViews { views, are_chosen: differs || run.challenge.is_some() })
}
