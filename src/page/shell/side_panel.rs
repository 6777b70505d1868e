//! The workbench's side panel: the open question or what the run is about, and the system model.
//!
//! In the narrow layout it opens as a bottom sheet, and a question stands below the panes.

use super::actions::comparison_link;
use super::model::model_summary;
use crate::components::{IconButton, StateProps, icons, plain_button};
use crate::context::{PageContext, use_page_context};
use crate::course::question::render_question_panel;
use crate::figure::what_ifs::{what_if_buttons, what_if_comparison};
use crate::gallery::scenarios::scenarios_button;
use crate::glossary;
use crate::platform::throttle::{THROTTLE_MS, use_throttle};
use crate::platform::viewport::use_is_narrow_layout;
use crate::rules::Rules;
use crate::run::graph::GameCommentary;
use crate::search::RunSummary;
use crate::state::{Dialog, Document, LayoutAction, PageState};
use crate::texts;
use bivalent_wire::words::Phrase;
use bivalent_wire::{has_graph, phrase};
use yew::prelude::*;

const DETAILS: Phrase = phrase!("About this run", "关于这次运行");
const EXPAND: Phrase = phrase!("Show the whole panel", "展开面板");
const COLLAPSE: Phrase = phrase!("Collapse the panel", "收起面板");

#[component]
pub fn SidePanel(props: &StateProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let is_narrow = use_is_narrow_layout();
    let mut state = props.state.clone();
    // Text is throttled to a readable rate during playback.
    let [throttled] =
        use_throttle(state.run_view().cloned(), state.playback.is_playing(), THROTTLE_MS);
    if let (Some(Document::Run(view)), Some(throttled)) = (&mut state.document, throttled) {
        *view = throttled;
    }
    let state = &state;

    let has_question = state.course.open_question.is_some();
    let is_expanded = is_narrow && state.layout.is_side_expanded;
    let toggle = if is_expanded { LayoutAction::Close } else { LayoutAction::ExpandSide };
    let label = if is_expanded { COLLAPSE } else { EXPAND }.say(language);
    let body = if has_question { question(state) } else { summary(page, state) };
    html! {
        <div class={classes!("side", is_expanded.then_some("open"), has_question.then_some("docked"))}>
            if !has_question {
                <div class="side-tools title-tools">
                    if is_narrow { { opener(page, state) } }
                    <>{ scenarios_button(page, state) }</>
                    <>{ settings_button(page, state) }</>
                </div>
            }
            <div class="side-sheet">
                if is_narrow { <IconButton class="side-toggle" icon={icons::chevron_down()} {label} onclick={page.session.on_dispatch(toggle)} /> }
                <div class={classes!("side-body", has_question.then_some("reading"))}
                    role="region" aria-label={DETAILS.say(language)} tabindex="0">
                    { body }
                </div>
            </div>
        </div>
    }
}

/// Renders the document's title as the button that opens the bottom sheet.
fn opener(page: &PageContext, state: &PageState) -> Html {
    let title = state.document.as_ref().map_or(DETAILS.say(page.language), Document::title);
    let content = html! { <><span>{ title }</span>{ icons::chevron_down() }</> };
    let open = page.session.on_dispatch(LayoutAction::ExpandSide);
    plain_button("tool side-opener", content, true, open)
}

fn settings_button(page: &PageContext, state: &PageState) -> Option<Html> {
    let has_settings = matches!(state.document, Some(Document::Run(_) | Document::Overlay(_)));
    let onclick = page.session.on_dispatch(LayoutAction::OpenDialog(Dialog::Setup));
    let label = texts::SETTINGS_LABEL.say(page.language);
    has_settings
        .then(|| html! { <IconButton icon={icons::setup()} {label} worded=true {onclick} /> })
}

/// Renders the open question, below the key steps of a counterexample to the user's solution.
fn question(state: &PageState) -> Html {
    let refuted = state.run_view().filter(|_| state.current_counterexample().is_some());
    let key_steps =
        refuted.map(|view| html! { <RunSummary state={state.clone()} view={view.clone()} /> });
    html! { <><div class="side-finding">{ key_steps }</div>{ render_question_panel(state) }</> }
}

/// Renders the title and the description or result of the document, its what-ifs, its model and its rules.
fn summary(page: &PageContext, state: &PageState) -> Html {
    let titled = |title: &str, about: &str| {
        html! { <><h2 class="headline">{ title }</h2><p class="about">{ glossary::text(page, about) }</p></> }
    };
    let head = match &state.document {
        Some(Document::Run(view)) => {
            html! { <RunSummary state={state.clone()} view={view.clone()} /> }
        }
        Some(Document::Overlay(overlay)) => titled(&overlay.view.title, &overlay.view.about),
        Some(Document::History(view)) => titled(&view.title, &view.about),
        None => Html::default(),
    };

    let game = state.run_view().filter(|view| has_graph(view.scenario.as_deref()));
    let has_rules = game.is_none() && state.rules().is_some();
    html! {
        <>
            <>{ head }</>
            { what_if_buttons(&page.session, state) }
            { what_if_comparison(state) }
            if let Some(view) = game.cloned() { <GameCommentary {view} game={state.game.clone()} /> }
            { state.run_view().and_then(|view| comparison_link(page, view)) }
            { state.document.as_ref().map(|document| model_summary(page, document)) }
            <div class="side-rules">if has_rules { <Rules state={state.clone()} /> }</div>
        </>
    }
}
