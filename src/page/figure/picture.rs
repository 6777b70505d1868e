//! The views of a run that an embed can show.

use crate::components::{Tabs, ViewProps, render_svg_element, use_drawing};
use crate::context::use_page_context;
use crate::platform::theme::Theme;
use crate::platform::viewport::use_resolved_theme;
use crate::run::curve::TimeSeriesChart;
use crate::run::diagram::DiagramWithoutStops;
use crate::run::graph::{GraphSearch, render_graph};
use crate::run::node_tables::node_tables;
use crate::run::phases::render_phases;
use crate::run::quorums::render_quorums;
use crate::run::replicated_log::{Grid, GridContent};
use crate::run::route::route_panel;
use crate::run::stage::render_network_view;
use crate::state::{IdentityRc, PageState, tab_title};
use bivalent_draw::{DiagramPicture, Look, routing_node, shapes_element};
use bivalent_wire::link::figure::Figure;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::Language;
use bivalent_wire::{FigureOptions, ProgramView, RunView, say};
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// The least width at which a whole diagram is laid out, in pixels.
pub const MIN_WIDTH: f64 = 280.0;
/// The number of lines of a program that stay visible above those of the last step.
const CONTEXT_LINES: u32 = 3;
/// The pixels above and below a step of a whole diagram that belong to it: an arrow's tail, and the
/// marks of a violation.
const STEP_REACH: f64 = 56.0;

pub fn render_picture(
    state: &PageState,
    view: &IdentityRc<RunView>,
    shown: ViewKind,
    look: Look,
) -> Html {
    let theme = state.theme;
    match shown {
        ViewKind::Game => html! {
            <>
                <GraphSearch view={view.clone()} game={state.game.clone()} />
                { render_graph(state, view) }
            </>
        },
        ViewKind::Log => ledger(view.log.clone().map(GridContent::Log), look),
        ViewKind::Grid => {
            ledger(view.grid.clone().map(|grid| GridContent::Own(grid, state.focus().steps)), look)
        }
        ViewKind::Phases => render_phases(state, view),
        ViewKind::Diagram => html! {
            <DiagramWithoutStops {theme} view={view.clone()} log={state.log.clone()}
                is_figure=true keeps_frame={state.figure.invitation.is_some() || state.figure.what_if.is_some()}
                fork={state.figure.alternative().map(|it| it.what_if.fork)}
                hovered_step={state.selection.hovered_step} highlight={state.selection.highlight.clone()} />
        },
        ViewKind::Route => html! { <RoutePicture view={view.clone()} /> },
        ViewKind::Inspector if let Some(space) = &view.overlay => {
            node_tables(view, space, routing_node(view), state.language)
        }
        ViewKind::Quorums => render_quorums(view),
        ViewKind::History => html! { <HistoryPicture {theme} link={history_link(view)} /> },
        ViewKind::Program => view.program.as_ref().map_or_default(listing),
        ViewKind::Curve => html! { <TimeSeriesChart view={view.clone()} /> },
        // In published links, the network of physical clocks stands for their plot too.
        _ => html! {
            <>
                { render_network_view(state, view, look) }
                if view.curve.is_some() && !look.has_second_picture { <TimeSeriesChart view={view.clone()} /> }
            </>
        },
    }
}

fn ledger(content: Option<GridContent>, look: Look) -> Html {
    html! { <div class="ledger">if let Some(content) = content { <Grid {look} {content} /> }</div> }
}

/// The state of [`picture_tabs`].
pub struct PictureTab {
    /// The view that the reader has chosen.
    chosen: UseStateHandle<Option<ViewKind>>,
    /// The view that last held the story's evidence. It stays when the reader changes the run.
    followed: Rc<RefCell<Option<ViewKind>>>,
}

#[hook]
pub fn use_picture_tab() -> PictureTab {
    PictureTab { chosen: use_state_eq(|| None), followed: use_mut_ref(|| None) }
}

/// Returns the tabs that choose one of `views`, and a list of only the open one. Until the reader
/// chooses, that is the view with the `evidence`.
pub fn picture_tabs(
    views: &[ViewKind],
    tab: &PictureTab,
    evidence: Option<ViewKind>,
    run: &RunView,
    language: Language,
) -> (Html, Vec<ViewKind>) {
    if views.len() < 2 {
        return (Html::default(), views.to_vec());
    }

    if evidence.is_some() {
        tab.followed.replace(evidence);
    }
    let wanted = tab.chosen.or(*tab.followed.borrow());
    let open = views.iter().position(|view| Some(*view) == wanted).unwrap_or(0);

    let words: Vec<AttrValue> =
        views.iter().map(|view| tab_title(*view, run, language).into()).collect();
    let (choose, offered) = (tab.chosen.setter(), views.to_vec());
    let onopen = move |index: usize| choose.set(Some(offered[index]));
    let tabs = html! { <Tabs label={say!(language, "Views", "视图")} {words} {open} {onopen} /> };
    (tabs, vec![views[open]])
}

#[component]
fn RoutePicture(ViewProps { view }: &ViewProps) -> Html {
    let page = use_page_context();
    view.overlay.as_ref().map_or_default(|space| route_panel(view, space, &page, true))
}

/// Renders a whole diagram as it is at `step`, and its messages for screen readers. If time runs
/// down, the invisible `.current-step` tells where to scroll, and a copy of the names stays in view.
pub fn render_diagram(diagram: &DiagramPicture, step: u32) -> Html {
    let (width, height) = (diagram.size.width as u32, diagram.size.height.ceil() as u32);
    let shapes = render_svg_element(&shapes_element(&diagram.at_step(step)));
    let messages = diagram.messages.iter().map(|message| html! { <li>{ message }</li> });
    let current_step = diagram.step_y(step).map(|y| {
        let (y, height) = ((y - STEP_REACH) as i32, (2.0 * STEP_REACH) as i32);
        html! { <rect class="current-step" y={y.to_string()} width="1" height={height.to_string()} fill="none" /> }
    });

    let names = diagram.time.is_down().then(|| {
        let names = render_svg_element(&shapes_element(&diagram.without_events()));
        let area = format!("0 0 {width} {}", diagram.names_height as u32);
        html! { <div class="pinned-names" aria-hidden="true"><svg viewBox={area}>{ names }</svg></div> }
    });

    html! {
        <>
            <svg viewBox={format!("0 0 {width} {height}")}>{ shapes }{ for current_step }</svg>
            <>{ names }</>
            if !diagram.messages.is_empty() { <ol class="hidden">{ for messages }</ol> }
        </>
    }
}

/// The lines of a program from shortly before those that the last step executed.
fn listing(program: &ProgramView) -> Html {
    let (from, to) = program.ran.unwrap_or_default();
    let first = from.saturating_sub(CONTEXT_LINES).max(1);
    let lines = (1..).zip(program.source.lines()).skip(first as usize - 1).map(|(number, line)| {
        html! { <li class={(from..=to).contains(&number).then_some("ran")}>{ line }</li> }
    });
    html! { <ol class="embed-code" translate="no" start={first.to_string()} tabindex="0">{ for lines }</ol> }
}

/// Returns the link of the clients' history, in which they have the names of their processes.
fn history_link(view: &RunView) -> Option<String> {
    let link = view.properties.iter().find_map(|property| property.history.clone())?;
    let names = view.processes.iter().map(|process| process.name.clone()).collect();
    let fields = Figure { names, ..Figure::default() }.fields().concat();
    Some(if link.starts_with("#v1/") { format!("{link}&{fields}") } else { link })
}

#[derive(PartialEq, Properties)]
struct HistoryPictureProps {
    theme: Theme,
    link: Option<String>,
}

#[component]
fn HistoryPicture(props: &HistoryPictureProps) -> Html {
    let page = use_page_context();
    let alt = ViewKind::History.title().say(page.language);
    let figure =
        FigureOptions { shade: use_resolved_theme(props.theme), ..FigureOptions::default() };
    let source = use_drawing(props.link.clone(), figure).filter(|_| props.link.is_some());
    source.map_or_default(|src| html! { <img class="embed-history" {src} {alt} /> })
}
