//! The card of a lesson's section: its picture, with the other views as tabs.

use super::card::{Card, VIEWS, picture, search_or};
use super::track::{Track, play_toggle, undo_button};
use crate::components::sentence::{Sentence, SentenceProps, Tone};
use crate::components::{IconButton, MoreViews, Tabs, icons, outcome_sentence};
use crate::context::PageContext;
use crate::course::proof_figure::{figure_caption, render_figure};
use crate::figure::story::use_story;
use crate::run::graph::GraphSearch;
use crate::run::menu::floating::floating_menu;
use crate::run::panel::PanelRenderer;
use crate::run::properties::{MainProperties, main_property_names};
use crate::shell::document::document;
use crate::state::outcome::reached_outcome;
use crate::state::panes::{PaneTabs, lesson_tabs};
use crate::state::{IdentityRc, LayoutAction, OpenLesson, PageState, tab_title};
use crate::texts;
use bivalent_wire::figure::Figure;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::Phrase;
use bivalent_wire::{Command, LessonSection, PropertyStatus, RunView, Stop, VerdictStatus, phrase};
use yew::prelude::*;

const BEGINNING: Phrase = phrase!("The run begins.", "运行开始。");
const FIGURE: Phrase = phrase!("Figure", "示意图");

/// The number of properties up to which the algorithm's main ones join the section's own.
const USUAL_PROPERTIES: usize = 3;

/// Renders the card of a large overlay or a history, which have their own tabs and controls.
pub fn document_card(page: &PageContext, state: &PageState) -> Html {
    html! { <div class="card document-card">if state.has_no_timeline() { { document(page, state) } }</div> }
}

/// Returns the answer that is marked. A class does not see the one that its lecturer gave earlier.
pub fn marked_answer(state: &PageState, reading: &OpenLesson) -> Option<usize> {
    reading
        .current_answer()
        .filter(|_| reading.progress.has_started || !state.layout.is_presenting())
}

pub fn lesson_card(
    page: &PageContext,
    state: &PageState,
    reading: &OpenLesson,
    is_narrow: bool,
) -> Html {
    let (Some(view), Some(section)) = (state.run_view(), reading.section()) else {
        return document_card(page, state);
    };
    let language = page.language;
    let tabs = lesson_tabs(view, section, &state.layout.chosen);
    let active = tabs.active;
    let mut card = Card { tools: tab_row(page, state, view, section, tabs), ..Card::default() };
    if let Some(figure) = state.lesson_figure() {
        let is_answered = section.prediction.is_none() || marked_answer(state, reading).is_some();
        card.pictures = picture(render_figure(figure, is_answered, language), false);
        card.sentence =
            html! { <Sentence text={figure_caption(figure, is_answered).say(language)} /> };
    } else {
        let renderer =
            PanelRenderer { page, state, latest: view, view, log: &state.log, is_narrow };
        let stops = reading.stops(view.target);
        card.properties = html! {
            <MainProperties view={view.clone()} highlight={state.selection.highlight.clone()}
                names={property_names(view, section)} is_inconclusive=false />
        };
        card.pictures = picture(renderer.panel(active), false);
        card.warnings.clone_from(&view.warnings);
        let is_at_end = section.until == Some(view.step) && !view.script.is_changed;
        card.sentence = match is_at_end && !reading.awaits_prediction() {
            true => html! { <Ending key={view.link.clone()} view={view.clone()} /> },
            false => html! { <Sentence ..narrate(state, view, reading, &stops) /> },
        };
        if !state.layout.is_presenting() {
            card.track = track(page, state, view, reading, stops);
        }
    }
    card.sentence = search_or(state, card.sentence);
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
fn property_names(view: &RunView, section: &LessonSection) -> Vec<String> {
    let usual = main_property_names(view, &Figure::default());
    let is_needed = |property: &&PropertyStatus| {
        let has_failed =
            matches!(property.verdict, VerdictStatus::Violated | VerdictStatus::Impossible);
        section.properties.contains(&property.name)
            || (has_failed && usual.contains(&property.name))
    };
    let mut spare = USUAL_PROPERTIES.saturating_sub(view.lanes.iter().filter(is_needed).count());
    let mut names = Vec::new();
    for property in &view.lanes {
        let fills_up = spare > 0 && !is_needed(&property) && usual.contains(&property.name);
        spare -= usize::from(fills_up);
        if fills_up || is_needed(&property) {
            names.push(property.name.clone());
        }
    }
    names
}

#[derive(PartialEq, Properties)]
struct EndingProps {
    view: IdentityRc<RunView>,
}

/// The result of a section's run at its last step, or no sentence if it has none.
#[component]
fn Ending(EndingProps { view }: &EndingProps) -> Html {
    let story = use_story(Some(view.link.clone()), Some(view.step));
    let outcome = story.as_ref().and_then(|story| story.outcome.as_ref());
    let sentence = outcome.or(view.conclusion.as_ref()).map(|it| outcome_sentence(view, it));
    html! { <Sentence ..sentence.filter(|_| story.is_some()).unwrap_or_default() /> }
}

/// Returns the outcome of the reader's action, or else the event of the current step. During
/// playback, the event of the latest stop or action stays.
fn narrate(
    state: &PageState,
    view: &RunView,
    reading: &OpenLesson,
    stops: &[u32],
) -> SentenceProps {
    let can_judge =
        view.script.is_changed && !reading.awaits_prediction() && view.opens.0 != ViewKind::Game;
    if let Some(outcome) =
        reached_outcome(view).filter(|outcome| can_judge && outcome.assumed.is_none())
    {
        let sentence = outcome_sentence(view, outcome);
        if reading.section().is_none_or(|section| section.task.is_none()) {
            return sentence;
        }
        let is_failure = matches!(sentence.tone, Tone::Broken | Tone::Stuck);
        let sentence = SentenceProps { is_failure, ..sentence };
        return sentence.judged(reading.progress.is_solved, state.language);
    }
    let actions = view.screen.acted.iter().map(|action| action.step);
    let latest = stops.iter().copied().chain(actions).filter(|step| *step <= view.step).max();
    let step = if state.playback.playing { latest.unwrap_or(0) } else { view.step };
    let text = match state.log.get(&step) {
        _ if step == 0 => BEGINNING.say(state.language).to_owned(),
        _ if step == view.step => view.happened.clone(),
        event => event.map(|event| event.text.clone()).unwrap_or_default(),
    };
    let stop = lettered(view, stops).iter().position(|stop| *stop == step);
    let mark = stop.map(|index| Stop::letter(index).into());
    SentenceProps { mark, text: text.into(), ..SentenceProps::default() }
}

/// Returns the stops that get letters. They belong to the section's run, and not to the reader's.
fn lettered<'a>(view: &RunView, stops: &'a [u32]) -> &'a [u32] {
    if view.script.is_changed || stops.len() < 2 { &[] } else { stops }
}

fn track(
    page: &PageContext,
    state: &PageState,
    view: &RunView,
    reading: &OpenLesson,
    stops: Vec<u32>,
) -> Html {
    let language = page.language;
    let end = stops.iter().copied().fold(view.steps, u32::max);
    let [playing, seeking, stepping] = [(); 3].map(|()| page.session.clone());
    html! {
        <>
            { play_toggle(state.playback.playing, language, Callback::from(move |()| playing.toggle_playback())) }
            if reading.is_readers_turn() {
                <IconButton icon={icons::step_forward()} label={texts::STEP_FORWARD_LABEL.say(language)} key_hint="→"
                    disabled={view.quiescent} onclick={move |()| stepping.execute_command(Command::Step { steps: 1 })} />
            }
            <Track steps={0..=end} step={view.step} stops={lettered(view, &stops).to_vec()} onseek={move |step| seeking.seek(step)} />
            // The texts refer to steps by number.
            <p class="lesson-step">{ texts::format_step_number(language, view.step) }</p>
            if view.script.is_changed { { undo_button(&page.session, view, language) } }
        </>
    }
}
