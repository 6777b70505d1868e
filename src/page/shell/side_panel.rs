//! The side panel with the tabs Play, Lesson, Scenarios, Bugs and Exercises.
//!
//! In the narrow layout, every tab opens as a bottom sheet, and an open task stands below the panes.

use super::actions::play_actions;
use super::model::model_summary;
use super::run_layout::LayoutProps;
use crate::components::{IconButton, Tabs, icons};
use crate::context::{PageContext, use_page_context};
use crate::course::exercises::AlgorithmExercises;
use crate::course::question::render_question_panel;
use crate::figure::what_ifs::{what_if_buttons, what_if_comparison};
use crate::gallery::bugs::{BugList, injected_bugs};
use crate::gallery::lessons::AlgorithmLessons;
use crate::gallery::scenarios::ScenarioList;
use crate::glossary;
use crate::platform::throttle::{THROTTLE_MS, use_throttle};
use crate::platform::viewport::use_is_narrow_layout;
use crate::run::graph::GameCommentary;
use crate::search::PlayTab;
use crate::state::{Document, LayoutAction, PageState, SideTab};
use crate::texts;
use bivalent_wire::words::Phrase;
use bivalent_wire::{has_graph, phrase};
use yew::prelude::*;

const SECTIONS: Phrase = phrase!("Sections", "栏目");
const EXPAND: Phrase = phrase!("Show the whole panel", "展开面板");
const COLLAPSE: Phrase = phrase!("Collapse the panel", "收起面板");
const TABS: [(SideTab, Phrase); 5] = [
    (SideTab::Play, phrase!("Play", "运行")),
    (SideTab::Lesson, phrase!("Lesson", "课程")),
    (SideTab::Scenarios, phrase!("Scenarios", "场景")),
    (SideTab::Bugs, phrase!("Bugs", "缺陷")),
    (SideTab::Exercises, texts::EXERCISES_LABEL),
];

#[component]
pub fn SidePanel(props: &LayoutProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let is_narrow = use_is_narrow_layout();
    let mut state = props.state.clone();
    // Text is throttled to a readable rate during playback.
    let [throttled] = use_throttle(state.run_view().cloned(), state.playback.playing, THROTTLE_MS);
    if let (Some(Document::Run(view)), Some(throttled)) = (&mut state.document, throttled) {
        *view = throttled;
    }
    let state = &state;
    let reading = state.reading_tab();
    let resting = reading.unwrap_or(SideTab::Play);
    let is_expanded = is_narrow && state.layout.is_side_expanded;
    let active = if is_narrow && !is_expanded { resting } else { state.layout.side_tab };
    let show = {
        let session = page.session.clone();
        Callback::from(move |(tab, expands): (SideTab, bool)| {
            session.dispatch(LayoutAction::ShowSideTab(tab));
            session.dispatch(if expands { LayoutAction::ExpandSide } else { LayoutAction::Close });
        })
    };
    let onopen = show.reform(move |index: usize| {
        let (tab, _) = TABS[index];
        (tab, tab != resting || (is_narrow && !is_expanded))
    });
    let onclick =
        show.reform(move |()| if is_expanded { (resting, false) } else { (active, true) });
    // Play and an open task keep their state, such as a running search, while hidden.
    let body = |(tab, title): (SideTab, Phrase)| {
        let is_mounted = tab == active || tab == SideTab::Play || Some(tab) == reading;
        html! {
            <div class={classes!("side-body", (Some(tab) == reading).then_some("reading"))} role="tabpanel"
                aria-label={title.say(language)} tabindex="0" hidden={tab != active}>
                if is_mounted { { content(page, state, tab) } }
            </div>
        }
    };
    let words: Vec<AttrValue> = TABS.iter().map(|(_, title)| title.say(language).into()).collect();
    let open = TABS.iter().position(|(tab, _)| *tab == active).unwrap_or(0);
    let label = if is_expanded { COLLAPSE } else { EXPAND };
    html! {
        <div class={classes!("side", is_expanded.then_some("open"), reading.map(|_| "docked"))}>
            <Tabs label={SECTIONS.say(language)} {words} {open} {onopen} />
            <div class="side-sheet">
                if is_narrow {
                    <IconButton class="side-toggle" icon={icons::chevron_down()} label={label.say(language)} {onclick} />
                }
                { for TABS.map(body) }
            </div>
        </div>
    }
}

fn content(page: &PageContext, state: &PageState, tab: SideTab) -> Html {
    match tab {
        SideTab::Play => {
            html! { <><>{ play_tab(page, state) }</>{ below_play(page, state) }</> }
        }
        SideTab::Lesson => lesson_tab(state),
        SideTab::Scenarios => scenarios_tab(state),
        SideTab::Bugs => bugs_tab(state),
        SideTab::Exercises => exercises_tab(state),
    }
}

/// The named actions and the model. They may give away the answer to a question.
fn below_play(page: &PageContext, state: &PageState) -> Html {
    let is_free = state.reading_tab().is_none();
    let run = state.run_view().filter(|_| is_free);
    let game = run.filter(|view| has_graph(view.scenario.as_deref()));
    let document = state.document.as_ref().filter(|_| !state.course.has_unanswered_question());
    html! {
        <>
            { what_if_buttons(&page.session, state) }
            { what_if_comparison(state) }
            if let Some(view) = game.cloned() {
                <GameCommentary {view} game={state.game.clone()} />
            } else if let Some(view) = run {
                { play_actions(page, state, view) }
            }
            { document.map(|document| model_summary(page, document)) }
        </>
    }
}

/// The title and description of the open document, or the result of a run.
fn play_tab(page: &PageContext, state: &PageState) -> Html {
    // The title may give away the answer.
    let is_concealed = state.course.has_unanswered_question();
    let (title, about) = match &state.document {
        Some(Document::Run(view)) => {
            return html! { <PlayTab state={state.clone()} view={view.clone()} {is_concealed} /> };
        }
        Some(Document::Overlay(it)) if !is_concealed => (&it.view.title, &it.view.about),
        Some(Document::History(view)) if !is_concealed => (&view.title, &view.about),
        _ => return Html::default(),
    };
    html! { <><h2 class="headline">{ title }</h2><p class="about">{ glossary::text(page, about) }</p></> }
}

fn lesson_tab(state: &PageState) -> Html {
    let protocol = state.document.as_ref().map_or("", Document::page_name).to_owned();
    html! { <AlgorithmLessons {protocol} /> }
}

fn protocol(state: &PageState) -> String {
    state.document.as_ref().map_or("", Document::protocol_name).to_owned()
}

fn scenarios_tab(state: &PageState) -> Html {
    let current = state.document.as_ref().and_then(Document::scenario_name).unwrap_or_default();
    html! { <ScenarioList key={protocol(state)} protocol={protocol(state)} current={current.to_owned()} /> }
}

fn bugs_tab(state: &PageState) -> Html {
    let injected = state.document.as_ref().map(injected_bugs).unwrap_or_default();
    let is_large = matches!(state.document, Some(Document::Overlay(_)));
    html! { <BugList key={protocol(state)} protocol={protocol(state)} {injected} {is_large} /> }
}

fn exercises_tab(state: &PageState) -> Html {
    match state.course.open_question {
        Some(_) => render_question_panel(state),
        None => html! { <AlgorithmExercises protocol={protocol(state)} /> },
    }
}
