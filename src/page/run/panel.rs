//! Renders any view of a run, for a pane of the workbench or for the card.

use super::client_history::ClientHistory;
use super::curve::TimeSeriesChart;
use super::diagram::{Diagram, DiagramWithoutStops};
use super::events::EventList;
use super::graph::render_graph;
use super::inspector::Inspector;
use super::matrix::MessageMatrixPanel;
use super::pending::PendingEventList;
use super::phases::render_phases;
use super::process_table::ProcessTable;
use super::program::{ProgramListing, ProgramPanel, ProgramTask, reference};
use super::quorums::render_quorums;
use super::replicated_log::{GridPanel, LogPanel};
use super::route::route_panel;
use super::stage::render_network_view;
use crate::components::data_flow::LineNotes;
use crate::context::PageContext;
use crate::platform::location;
use crate::state::{IdentityRc, PageState, Tab};
use bivalent_draw::{EventCache, Look};
use bivalent_wire::RunView;
use bivalent_wire::presentation::ViewKind;
use yew::prelude::*;

pub struct PanelRenderer<'a> {
    pub page: &'a PageContext,
    pub state: &'a PageState,
    /// The current view, for the drawings.
    pub latest: &'a IdentityRc<RunView>,
    /// The throttled view and log, for the text panels.
    pub view: &'a IdentityRc<RunView>,
    pub log: &'a IdentityRc<EventCache>,
    pub look: Look,
    pub is_narrow: bool,
}

impl PanelRenderer<'_> {
    pub fn panel(&self, panel: ViewKind) -> Html {
        let Self { state, look, .. } = *self;
        let view = self.view.clone();
        let log = self.log.clone();
        let playing = state.playback.is_playing();
        let hovered_step = state.selection.hovered_step;
        let highlight = state.selection.highlight.clone();
        match panel {
            ViewKind::Program => self.program().unwrap_or_default(),
            ViewKind::Reference => reference(state.language, &[], &[]),
            ViewKind::Curve => html! { <TimeSeriesChart {view} /> },
            ViewKind::Game => render_graph(state, self.latest),
            ViewKind::Network => render_network_view(state, self.latest, look),
            ViewKind::Route => match &view.overlay {
                Some(space) => route_panel(&view, space, self.page, self.is_narrow),
                None => Html::default(),
            },
            ViewKind::Quorums => render_quorums(&view),
            ViewKind::Diagram if state.course.open_lesson.is_some() => html! {
                <DiagramWithoutStops theme={state.theme} view={self.latest.clone()} log={state.log.clone()} {hovered_step} {highlight}
                    focus={state.focus().steps} />
            },
            ViewKind::Diagram => html! {
                <Diagram theme={state.theme} view={self.latest.clone()} log={state.log.clone()} {hovered_step} {highlight}
                    focus={state.focus().steps} />
            },
            ViewKind::Phases => render_phases(state, self.latest),
            ViewKind::Log => html! { <LogPanel {view} {look} /> },
            ViewKind::Grid => html! { <GridPanel {view} {look} focus={state.focus().steps} /> },
            ViewKind::History => html! { <ClientHistory {view} /> },
            ViewKind::Processes => html! { <ProcessTable {view} /> },
            ViewKind::Inspector => {
                html! { <Inspector {view} {log} selected={state.selection.selected.clone()} /> }
            }
            ViewKind::Events => html! { <EventList {view} {log} {hovered_step} {highlight} /> },
            ViewKind::Pending => {
                html! { <PendingEventList {view} refusals={state.refusals.clone()} {playing} /> }
            }
            ViewKind::Matrix => {
                html! { <MessageMatrixPanel {view} matrix={state.matrix.clone()} {playing} /> }
            }
        }
    }

    fn program(&self) -> Option<Html> {
        // The throttled view may still have the previous program.
        let latest = self.latest.program.as_ref()?;
        let throttled = self.view.program.as_ref().filter(|it| it.source == latest.source);
        let program = throttled.unwrap_or(latest).clone();
        let asked = self.state.course.open_question.as_ref();
        let task = match asked.filter(|asked| asked.allows_editing() && !asked.is_handed_in()) {
            Some(asked) => match asked.start.as_ref().and_then(|start| start.program.clone()) {
                Some(original) => Some(ProgramTask { link: asked.link.clone(), original }),
                // The view is still that of the previous run.
                None => return Some(html! { <section class="panel lesson program" /> }),
            },
            None => None,
        };
        let key = match &task {
            Some(task) => task.link.clone(),
            None => self.page.session.opened_count().to_string(),
        };
        let restarts = self.page.session.worker_restart_count();
        let (step, language) = (self.view.step, self.page.language);
        let notes = self.state.script().map_or_default(|it| LineNotes::new(it, step, language));
        let has_lesson = self.state.tab_of_document() == Some(Tab::Lesson);
        // An embed cannot lead to the editor.
        if task.is_none() && !has_lesson && !location::is_embedded() {
            return Some(html! { <ProgramListing {key} {notes} {program} /> });
        }
        Some(html! { <ProgramPanel {key} {notes} {program} {task} {restarts} /> })
    }
}
