//! Presentation mode: a title, the card and a question's answers, legible from the last row.

use super::card::RunCard;
use super::lesson_card::{document_card, lesson_card, marked_answer};
use super::sentence::sentence;
use super::{heading, lesson_challenge, play};
use crate::components::{IconButton, StateProps, icons};
use crate::context::{PageContext, use_page_context};
use crate::course::lesson::{
    ChallengeTask, SectionTask, answers, judged_link, markup, section_count,
};
use crate::course::question::render_question_panel;
use crate::platform::viewport::use_is_narrow_layout;
use crate::run::graph::GraphSearch;
use crate::session::layout::set_presentation_mode;
use crate::state::narration::{Buttons, Place};
use crate::state::panes::is_picture;
use crate::state::remark::stop_captions;
use crate::state::{Document, OpenLesson, PageState};
use crate::texts;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::Phrase;
use bivalent_wire::{RunView, phrase, say};
use yew::prelude::*;

const STOP: Phrase = phrase!("Stop presenting", "结束演示");

/// The parts of the screen, from top to bottom.
#[derive(Default)]
struct Slide {
    title: Html,
    /// The text that a lesson's question or challenge refers to.
    premise: Html,
    /// The position in a lesson.
    place: String,
    body: Html,
    /// The answers or the task.
    foot: Html,
}

#[component]
pub fn Presentation(StateProps { state }: &StateProps) -> Html {
    let page = &use_page_context();
    let is_narrow = use_is_narrow_layout();
    let reading = state.course.open_lesson.as_ref();
    let slide = match reading {
        Some(reading) => lesson_slide(page, state, reading, is_narrow).unwrap_or_default(),
        None => document_slide(page, state, is_narrow),
    };
    let is_turn = reading.is_none_or(OpenLesson::is_readers_turn);
    let has_lesson_card = reading.is_some_and(|reading| !reading.has_challenge());
    html! {
        <main class={classes!("screen", "lecture", has_lesson_card.then_some("lesson-screen"), is_turn.then_some("hands-on"))}>
            <div class="lecture-head">
                { slide.title }
                <p>{ slide.place }</p>
                <IconButton icon={icons::restore()} label={STOP.say(page.language)} key_hint="Esc"
                    onclick={page.session.callback(|session| set_presentation_mode(session, false))} />
            </div>
            <>{ slide.premise }</>
            <div class="lecture-body">{ slide.body }</div>
            <div class="lecture-foot">{ slide.foot }</div>
        </main>
    }
}

fn lesson_slide(
    page: &PageContext,
    state: &PageState,
    reading: &OpenLesson,
    is_narrow: bool,
) -> Option<Slide> {
    let language = page.language;
    let (lesson, section) = (reading.lesson.as_ref()?, reading.section()?);
    let (name, count) = (&lesson.title, section_count(lesson, reading.section, language));
    let title = match &section.prediction {
        Some(prediction) => markup(&prediction.question),
        None => section.title.as_str().into(),
    };
    let foot = match (&section.prediction, &section.task) {
        (None, Some(task)) => html! {
            <SectionTask key={reading.section} task={task.clone()} progress={reading.progress} link={judged_link(state, reading)} />
        },
        _ if reading.has_challenge() => {
            html! { <ChallengeTask key={reading.section} state={state.clone()} /> }
        }
        _ => answers(page, reading, marked_answer(state, reading)),
    };
    let needs_text =
        section.prediction.is_some() || reading.has_challenge() || section.role.is_some();
    let has_premise = needs_text && !reading.is_text_only();
    Some(Slide {
        // A question may have several paragraphs, which `h1` cannot contain.
        title: html! { <div class="screen-title" role="heading" aria-level="1" tabindex="-1">{ title }</div> },
        premise: html! {
            if has_premise { <div class="lecture-premise">{ markup(&section.text) }</div> }
        },
        place: say!(language, "{name}, {count}", "{name}，{count}"),
        body: match reading.has_challenge() {
            true => lesson_challenge::card(state, false),
            false if reading.is_text_only() => {
                html! { <div class="prose lecture-recap" tabindex="0">{ markup(&section.text) }</div> }
            }
            false => lesson_card(page, state, is_narrow),
        },
        foot,
    })
}

fn document_slide(page: &PageContext, state: &PageState, is_narrow: bool) -> Slide {
    let language = page.language;
    let has_question = state.course.open_question.is_some();
    let title = match state.run_view() {
        _ if has_question => heading(texts::QUESTION_TITLE.say(language), "", language),
        _ if let Some(title) = state.open_figure().title => heading(&title, "", language),
        Some(view) => play::title(page, state, view),
        None => heading(state.document.as_ref().map_or("", Document::title), "", language),
    };
    let told = state.script().and(state.run_view());
    let captions = &told.map_or_default(|view| stop_captions(view));
    // A switch needs *Show me* and the replay.
    let buttons = if state.card_shows_rules(is_narrow) { Buttons::All } else { Buttons::OfRun };
    let place = Place { captions, buttons, ..Place::default() };
    let body = html! {
        <>
            if has_question { <div class="screen-prose">{ render_question_panel(state) }</div> }
            if let Some(view) = state.run_view() {
                <RunCard state={state.clone()} view={view.clone()} pictures={current_pictures(state, view, is_narrow)}
                    sentence={sentence(&page.session, view, place)} />
                if view.opens.0 == ViewKind::Game { <GraphSearch view={view.clone()} game={state.game.clone()} /> }
            } else {
                { document_card(page, state) }
            }
        </>
    };
    Slide { title, body, ..Slide::default() }
}

/// Returns the pictures of the screen from which the presentation was started.
fn current_pictures(state: &PageState, view: &RunView, is_narrow: bool) -> Vec<ViewKind> {
    if state.shows_card_at_desk() {
        let authors =
            state.open_figure().view.filter(|kind| state.is_story() && kind.has_tab(view));
        return authors.map_or_else(|| view.screen.pictures.clone(), |kind| vec![kind]);
    }
    let (first, second) = state.panes(view, is_narrow);
    let second = second.filter(|pane| is_picture(pane.active));
    first.into_iter().chain(second).map(|pane| pane.active).collect()
}
