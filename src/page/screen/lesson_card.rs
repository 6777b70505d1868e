//! The card of a lesson's section or an exercise: its picture, with the other views as tabs.

use super::card::{Card, VIEWS, picture};
use super::history::HistoryCard;
use super::sentence::sentence;
use super::track::{Track, play_button, undo_button};
use crate::components::fitted::look;
use crate::components::sentence::Sentence;
use crate::components::{IconButton, MoreViews, StateProps, Tabs, icons};
use crate::context::{PageContext, use_page_context};
use crate::course::proof_figure::{figure_caption, render_figure};
use crate::figure::shared::ShownPictures;
use crate::figure::story::use_story;
use crate::run::graph::GraphSearch;
use crate::run::menu::floating::floating_menu;
use crate::run::panel::PanelRenderer;
use crate::run::properties::MainProperties;
use crate::shell::document::document;
use crate::state::narration::{Place, is_section_end, lettered};
use crate::state::panes::{PaneTabs, lesson_tabs};
use crate::state::remark::Mark;
use crate::state::{Document, IdentityRc, LayoutAction, OpenLesson, PageState, tab_title};
use crate::texts;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Command, Focus, LessonSection, PropertyStatus, RunView, phrase};
use yew::prelude::*;

const FIGURE: Phrase = phrase!("Figure", "示意图");

/// The number of properties up to which the algorithm's main ones join the section's own.
const USUAL_PROPERTIES: usize = 3;

/// Renders the card of a large overlay or a history, which have their own tabs and controls.
pub fn document_card(page: &PageContext, state: &PageState) -> Html {
    match &state.document {
        Some(Document::History(view)) if view.is_drawn => {
            html! { <HistoryCard state={state.clone()} view={view.clone()} /> }
        }
        _ => {
            html! { <div class="card document-card">if state.has_no_timeline() { { document(page, state) } }</div> }
        }
    }
}

/// Returns the answer that is marked. A class does not see the one that its lecturer gave earlier.
pub fn marked_answer(state: &PageState, reading: &OpenLesson) -> Option<usize> {
    reading
        .current_answer()
        .filter(|_| reading.progress.has_started || !state.layout.is_presenting())
}

/// Returns a section that opens an exercise's usual picture, with tabs for the views that it needs.
fn exercise_section(state: &PageState, view: &RunView) -> LessonSection {
    let mut tabs = vec![ViewKind::Inspector];
    // Without time, a task is solved by choosing the next event.
    if state.course.has_task() && !view.timed {
        tabs.push(ViewKind::Pending);
    }
    let focus = Focus { view: Some(view.opens.0), ..Focus::default() };
    LessonSection { focus, tabs, ..LessonSection::default() }
}

pub fn lesson_card(page: &PageContext, state: &PageState, is_narrow: bool) -> Html {
    let Some(view) = state.run_view() else { return document_card(page, state) };
    let reading = state.course.open_lesson.as_ref();
    let section = match reading.map(OpenLesson::section) {
        Some(Some(section)) => section,
        // The lesson is still loading.
        Some(None) => return document_card(page, state),
        None => &exercise_section(state, view),
    };

    let language = page.language;
    let tabs = lesson_tabs(view, section, &state.layout.chosen);
    let active = tabs.active;
    let mut card = Card { tools: tab_row(page, state, view, section, tabs), ..Card::default() };
    if let Some((figure, reading)) = state.lesson_figure().zip(reading) {
        let is_answered = section.prediction.is_none() || marked_answer(state, reading).is_some();
        card.pictures = picture(render_figure(figure, is_answered, language), false);
        card.sentence =
            html! { <Sentence text={figure_caption(figure, is_answered).say(language)} /> };
    } else {
        // No text guides the reader of an exercise to the second picture, so it is in sight.
        let has_both =
            reading.is_none() && !is_narrow && view.screen.pictures.first() == Some(&active);
        let pictures = if has_both { &view.screen.pictures[..] } else { &[active] };
        let look = look(state, pictures, pictures);
        let renderer =
            PanelRenderer { page, state, latest: view, view, log: &state.log, look, is_narrow };
        let panels = pictures.iter().map(|kind| picture(renderer.panel(*kind), false));
        card.pictures = html! { <>{ for panels }<ShownPictures pictures={pictures.to_vec()} /></> };

        let names = match state.core_properties() {
            Some(names) => names.to_vec(),
            None => property_names(view, section, language),
        };
        card.properties = html! {
            <MainProperties view={view.clone()} highlight={state.selection.highlight.clone()}
                {names} is_inconclusive=false />
        };
        card.warnings.clone_from(&view.warnings);
        card.sentence =
            html! { <SectionSentence key={section.id.clone()} state={state.clone()} /> };
        if !state.layout.is_presenting() {
            card.track = track(page, state, view);
        }
    }
    html! {
        <>
            { card.render() }
            { floating_menu(&page.session, state) }
            if view.opens.0 == ViewKind::Game { <GraphSearch view={view.clone()} game={state.game.clone()} /> }
        </>
    }
}

fn tab_row(
    page: &PageContext,
    state: &PageState,
    view: &IdentityRc<RunView>,
    section: &LessonSection,
    PaneTabs { panels, active, folded }: PaneTabs,
) -> Html {
    let language = page.language;
    // `None` is the tab of the static figure.
    let figure = section.figure.map(|_| None);
    let tabs: Vec<Option<ViewKind>> =
        figure.into_iter().chain(panels.into_iter().map(Some)).collect();
    let title = |tab: &Option<ViewKind>| match tab {
        Some(kind) => tab_title(*kind, view, language).into(),
        None => FIGURE.say(language).into(),
    };
    let words: Vec<AttrValue> = tabs.iter().map(title).collect();
    let shown = state.lesson_figure().is_none().then_some(active);
    let open = tabs.iter().position(|tab| *tab == shown).unwrap_or(0);
    let session = page.session.clone();
    let onopen = move |index: usize| {
        session.dispatch(tabs[index].map_or(LayoutAction::ResetPanels, LayoutAction::ShowPanel))
    };
    html! {
        <>
            <Tabs label={VIEWS.say(language)} {words} {open} {onopen} />
            <MoreViews view={view.clone()} kinds={folded} />
        </>
    }
}

/// Returns the properties that the section is about, those that have failed, and some main ones.
fn property_names(view: &RunView, section: &LessonSection, language: Language) -> Vec<String> {
    let usual = view.card_properties(None, false, language);
    let usual: Vec<String> = usual.into_iter().map(|property| property.name).collect();
    let is_needed = |property: &&PropertyStatus| {
        let has_failed = property.verdict.is_failure();
        section.properties.contains(&property.name)
            || (has_failed && usual.contains(&property.name))
    };
    let mut spare =
        USUAL_PROPERTIES.saturating_sub(view.properties.iter().filter(is_needed).count());
    let mut names = Vec::new();
    for property in &view.properties {
        let fills_up = spare > 0 && !is_needed(&property) && usual.contains(&property.name);
        spare -= usize::from(fills_up);
        if fills_up || is_needed(&property) {
            names.push(property.name.clone());
        }
    }
    names
}

/// The sentence of a section. At the section's end, it asks the engine for the result.
#[component]
fn SectionSentence(StateProps { state }: &StateProps) -> Html {
    let page = use_page_context();
    let ended = state.run_view().filter(|view| is_section_end(state, view));
    let story = use_story(&page, ended.map(|view| view.link.clone()), ended.map(|view| view.step));
    let place = Place { section: story.as_deref(), ..Place::default() };
    state.run_view().map_or_default(|view| sentence(&page.session, view, place))
}

fn track(page: &PageContext, state: &PageState, view: &RunView) -> Html {
    let language = page.language;
    let stops = state.course.stops(view.target);
    let end = stops.iter().copied().fold(view.steps, u32::max);
    let can_step = state.course.open_lesson.as_ref().is_none_or(OpenLesson::is_readers_turn);
    let seeking = page.session.clone();
    html! {
        <>
            { play_button(&page.session, language) }
            if can_step {
                <IconButton icon={icons::step_forward()} label={texts::STEP_FORWARD_LABEL.say(language)} key_hint="→"
                    disabled={view.quiescent} onclick={page.session.on_command(Command::Step { steps: 1 })} />
            }
            <Track steps={0..=end} step={view.step} stops={Mark::lettered(lettered(view, &stops).iter().copied())} onseek={move |step| seeking.seek(step)} />
            // The texts refer to steps by number.
            <p class="lesson-step">{ texts::format_step_number(language, view.step) }</p>
            if view.script.is_changed { { undo_button(&page.session, view, language) } }
        </>
    }
}
