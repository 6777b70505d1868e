//! Arranges a run's actions, panes, status line and timeline.

use super::actions::RunActions;
use crate::components::data_flow::read_variables;
use crate::components::fitted::look;
use crate::components::{MoreViews, PaneView, Panes, StateProps, bug_buttons};
use crate::context::use_page_context;
use crate::platform::throttle::{THROTTLE_MS, use_throttle};
use crate::platform::viewport::use_is_narrow_layout;
use crate::run::graph::game_actions;
use crate::run::menu::floating::floating_menu;
use crate::run::panel::PanelRenderer;
use crate::run::status::{StatusLine, notices};
use crate::run::timeline::Timeline;
use crate::run::trace::trace_actions;
use crate::search::SearchResult;
use crate::state::panes::PaneTabs;
use crate::state::{LayoutAction, OpenQuestion, Pane, tab_title};
use crate::texts;
use bivalent_wire::presentation::ViewKind;
use yew::prelude::*;

/// The number of page regions that refresh at their own reduced rate during playback: the status
/// line, the text panels, and the timeline.
const THROTTLED_REGIONS: usize = 3;

/// The number of rows of a grid that fit below the network on a phone.
const MAX_PHONE_ROWS: usize = 5;

/// Arranges the views of a run, or shows a loading message until a run is open.
#[component]
pub fn WorkbenchLayout(props: &StateProps) -> Html {
    let page = &use_page_context();
    let is_narrow = use_is_narrow_layout();
    // The drawings update on every frame. Text is throttled to a readable rate.
    let state = &props.state;
    let latest = (state.run_view().cloned(), state.log.clone());
    let calm: [_; THROTTLED_REGIONS] =
        use_throttle(latest, state.playback.is_playing(), THROTTLE_MS);
    let Some(view) = state.run_view() else {
        return html! {
            <div class="places waiting"><p role="status">{ texts::LOADING_RUN_TEXT.say(state.language) }</p></div>
        };
    };
    let [status, text, time] = calm.each_ref().map(|(calm, _)| calm.as_ref().unwrap_or(view));
    let layout = &state.layout;
    let (first, second) = state.panes(view, is_narrow);
    let is_in_view = |pane| layout.maximized.is_none_or(|maximized| maximized == pane);
    let panes = [(Pane::First, &first), (Pane::Second, &second)].into_iter();
    let open = panes.filter_map(|(pane, tabs)| tabs.as_ref().filter(|_| is_in_view(pane)));
    let shown: Vec<ViewKind> = open.map(|tabs| tabs.active).collect();
    let look = look(state, &shown, &shown);
    let renderer =
        PanelRenderer { page, state, latest: view, view: text, log: &calm[1].1, look, is_narrow };
    let is_network_second =
        second.as_ref().is_some_and(|it| it.panels.contains(&ViewKind::Network));
    let has_two_pictures = is_network_second || (layout.is_side_by_side && !is_narrow);
    let has_small_grid =
        view.opens == (ViewKind::Network, ViewKind::Grid) && view.processes.len() <= MAX_PHONE_ROWS;
    let class = classes!(
        is_network_second.then_some("network-second"),
        (view.opens.0 == ViewKind::Diagram).then_some("diagram-first"),
        has_small_grid.then_some("grid-second"),
        view.overlay.as_ref().map(|_| "with-ids"),
    );
    let bugs = bug_buttons(page, state, &view.broken_rules);
    // A question takes the place of the outcome in the side panel.
    let is_side_hidden = is_narrow || state.course.open_question.is_some();
    html! {
        <>
            if view.opens.0 == ViewKind::Game {
                { game_actions(page, state, view, bugs) }
            } else if view.trace.is_some() {
                { trace_actions(page, view) }
            } else {
                <RunActions view={view.clone()} selected={state.selection.selected.clone()} refusals={state.refusals.clone()} {bugs}
                    can_search={!state.course.open_question.as_ref().is_some_and(OpenQuestion::forbids_search)} />
            }
            <Panes {class}
                first={first.map_or_default(|tabs| renderer.pane(Pane::First, tabs, !is_narrow))}
                second={second.map(|tabs| renderer.pane(Pane::Second, tabs, false))}
                status={html! { <>
                    if is_side_hidden && state.search.is_some() { <SearchResult state={state.clone()} /> }
                    <StatusLine view={status.clone()} highlight={state.selection.highlight.clone()} playing={state.playback.is_playing()}
                        shows_outcome={is_side_hidden} />
                </> }}
                usual={if has_two_pictures { 50 } else { 57 }} alone={layout.maximized} />
            { notices(status, state.language) }
            { floating_menu(&page.session, state) }
            <Timeline view={time.clone()} shows_script={state.script().is_some()} playing={state.playback.is_playing()} speed={state.playback.speed}
                searching={state.playback.running_until.as_ref().map(|(_, from)| *from)} />
        </>
    }
}

impl PanelRenderer<'_> {
    fn pane(&self, pane: Pane, tabs: PaneTabs, can_split: bool) -> Html {
        let PaneTabs { panels, active, folded } = tabs;
        let session = self.page.session.clone();
        let script = self.state.script().filter(|_| {
            pane == Pane::Second
                && matches!(active, ViewKind::Network | ViewKind::Diagram | ViewKind::Log)
        });
        let variables = script
            .and_then(|it| read_variables(it, self.view.step, self.page.language))
            .unwrap_or_default();
        let title = |panel: &ViewKind| tab_title(*panel, self.latest, self.page.language);
        let view = PaneView {
            pane,
            titles: panels.iter().map(title).collect(),
            open: panels.iter().position(|panel| *panel == active).unwrap_or(0),
            onopen: Callback::from(move |index: usize| {
                if let Some(panel) = panels.get(index) {
                    session.dispatch(LayoutAction::ShowPanel(*panel));
                }
            }),
            more: (!folded.is_empty())
                .then(|| html! { <MoreViews view={self.view.clone()} kinds={folded} /> }),
            can_split,
            can_present: matches!(active, ViewKind::Network | ViewKind::Phases),
            content: html! { <>{ self.panel(active) }{ variables }</> },
        };
        view.render(self.page, &self.state.layout)
    }
}
