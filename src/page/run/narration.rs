//! Chooses the one sentence below the picture of a run. During playback it changes only at a stop,
//! an action, a milestone or an outcome. Paused, it is about the current step.

use super::graph::game_sentence;
use crate::components::sentence::{SentenceProps, Tone};
use crate::components::{icons, outcome_sentence};
use crate::rules::difference_sentence;
use crate::state::outcome::reached_outcome;
pub use crate::state::remark::stop_captions;
use crate::state::remark::{Remark, RemarkKind, latest_remark};
use crate::state::{PageState, Screen};
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Outcome, RunView, StepNote, Stop, StopKind, Story, phrase, say};

const BEGINNING: Phrase = phrase!("The run begins.", "运行开始。");

/// Returns the sentence at the current step, without its buttons. The first rule that applies wins.
///
/// `captions` are the lettered stops of the track. `section` is the story of a lesson's section,
/// once the engine has told it.
pub fn narrate(
    state: &PageState,
    view: &RunView,
    captions: &[StepNote],
    section: Option<&Story>,
) -> SentenceProps {
    if comments_on_game(state, view) {
        return game_sentence(view, &state.game, state.language);
    }

    if is_section_end(state, view) {
        // Until the story arrives, the run's own conclusion could flash by.
        let ending = section.and_then(|story| story.outcome.as_ref().or(view.conclusion.as_ref()));
        return ending.map(|outcome| outcome_sentence(view, outcome)).unwrap_or_default();
    }
    if state.has_lesson_layout() {
        return readers_outcome(state, view).unwrap_or_else(|| event(state, view));
    }

    if let Some(remark) = &state.playback.remark {
        in_passing(remark, state.language)
    } else if let Some(sentence) = difference_sentence(state, view) {
        sentence
    } else if let Some(outcome) = shown_outcome(state, view) {
        outcome_sentence(view, outcome)
    } else {
        commentary(state, view, captions)
    }
}

/// True if the sentence is the comment on a configuration of FLP's game.
pub fn comments_on_game(state: &PageState, view: &RunView) -> bool {
    let has_other_text = !view.notes.is_empty() || state.is_reading();
    view.opens.0 == ViewKind::Game && state.is_simple() && !has_other_text
}

/// Returns the outcome, unless it could give away an answer or the author has written the ending.
pub fn shown_outcome<'a>(state: &PageState, view: &'a RunView) -> Option<&'a Outcome> {
    let is_narrated = !view.script.is_changed && !view.notes.is_empty();
    let has_other_text = is_narrated
        || state.playback.remark.is_some()
        || state.has_search_result()
        || state.awaits_difference();
    let outcome = reached_outcome(view).filter(|_| state.is_free_play() && !has_other_text);
    outcome.filter(|outcome| !is_outdated(state, view, outcome))
}

/// True if the visitor has paused a run of their own, and wants to know about its current step.
fn is_inspecting(state: &PageState, view: &RunView) -> bool {
    let is_own = state.screen == Screen::Play && view.notes.is_empty();
    is_own && state.playback.is_paused() && !state.playback.awaits_action && view.step > 0
}

/// True if the visitor has stepped past an outcome. A failure stays, and so does any result at the
/// end of the run.
fn is_outdated(state: &PageState, view: &RunView, outcome: &Outcome) -> bool {
    let has_survived = outcome_sentence(view, outcome).tone == Tone::Survived;
    let is_at_end = view.quiescent || view.step == view.script.length;
    is_inspecting(state, view) && has_survived && outcome.step < view.step && !is_at_end
}

/// Returns the run's conclusion, or else the latest remark, or else its event or description.
fn commentary(state: &PageState, view: &RunView, captions: &[StepNote]) -> SentenceProps {
    let is_free = state.script().is_some();
    let is_told = state.is_story() && captions.first().is_some_and(|first| first.step <= view.step);
    let latest = latest_remark(view, captions, is_free && !is_told);
    let conclusion = view.conclusion.as_ref().filter(|_| is_free);
    if let Some(conclusion) = conclusion.filter(|it| !is_outdated(state, view, it)) {
        let sentence = outcome_sentence(view, conclusion);
        return match latest {
            // An author's caption keeps its words, and takes the colour of a failure.
            Some(remark) if remark.step >= conclusion.step && is_written(view, remark.step) => {
                SentenceProps { tone: sentence.tone, ..in_full(&remark) }
            }
            _ => sentence,
        };
    }

    // The description would only flash before the first caption of an opening.
    let is_playing = state.playback.playing || state.playback.awaits_action;
    let is_starting = view.screen.is_opening && is_playing;
    match latest {
        Some(remark) if remark.step < view.step && is_inspecting(state, view) => {
            plain(&view.happened)
        }
        Some(remark) => in_full(&remark),
        None if view.step > 0 && !is_playing => plain(&view.happened),
        None if is_free && !is_starting => plain(&view.about),
        // A run with another size has lost the captions of its opening.
        None if is_free && view.script.is_changed => plain(BEGINNING.say(state.language)),
        None => SentenceProps::default(),
    }
}

/// True if an author has written the caption of a step, or it quotes the values of a program.
fn is_written(view: &RunView, step: u32) -> bool {
    let is_authors = |stop: &Stop| matches!(stop.kind, StopKind::Caption | StopKind::Note);
    let mut stops = view.script.stops.iter().filter(|stop| stop.step == step);
    stops.any(|stop| is_authors(stop) || view.program.is_some() && !stop.is_milestone)
}

fn plain(text: &str) -> SentenceProps {
    SentenceProps { text: text.to_owned().into(), ..SentenceProps::default() }
}

fn in_full(remark: &Remark) -> SentenceProps {
    let mark = match remark.kind {
        RemarkKind::Caption(index) => Some(Stop::letter(index).into()),
        RemarkKind::Action(kind) => Some(icons::action(kind)),
        RemarkKind::Milestone(_) => None,
    };
    SentenceProps { mark, ..plain(&remark.text) }
}

/// Returns a remark for a reader whose eyes are on the picture.
fn in_passing(remark: &Remark, language: Language) -> SentenceProps {
    match &remark.kind {
        RemarkKind::Milestone(title) => plain(&say!(language, "{title}.", "{title}。")),
        _ => in_full(remark),
    }
}

/// True if the unchanged run of a lesson's section is at its last step, and may tell its result.
pub fn is_section_end(state: &PageState, view: &RunView) -> bool {
    let section = state.course.open_lesson.as_ref().and_then(|reading| reading.section());
    let is_at_end = section.is_some_and(|section| section.until == Some(view.step));
    is_at_end && !view.script.is_changed && !state.course.awaits_prediction()
}

/// Returns the outcome of the reader's action in a lesson or an exercise, judged if it has a task.
fn readers_outcome(state: &PageState, view: &RunView) -> Option<SentenceProps> {
    let outcome = reached_outcome(view).filter(|outcome| outcome.assumed.is_none())?;
    if !view.script.is_changed || state.course.awaits_prediction() || view.opens.0 == ViewKind::Game
    {
        return None;
    }

    let sentence = outcome_sentence(view, outcome);
    if !state.course.has_task() {
        return Some(sentence);
    }
    let is_failure = matches!(sentence.tone, Tone::Broken | Tone::Stuck);
    Some(
        SentenceProps { is_failure, ..sentence }
            .judged(state.course.is_task_solved(), state.language),
    )
}

/// Returns the event of the current step. During playback, that of the latest stop or action stays.
fn event(state: &PageState, view: &RunView) -> SentenceProps {
    let stops = state.course.stops(view.target);
    let actions = view.screen.acted.iter().map(|action| action.step);
    let latest = stops.iter().copied().chain(actions).filter(|step| *step <= view.step).max();
    let step = if state.playback.playing { latest.unwrap_or(0) } else { view.step };

    let text = match state.log.get(&step) {
        _ if step == 0 => BEGINNING.say(state.language),
        _ if step == view.step => &view.happened,
        Some(event) => &event.text,
        None => "",
    };
    let stop = lettered(view, &stops).iter().position(|stop| *stop == step);
    SentenceProps { mark: stop.map(|index| Stop::letter(index).into()), ..plain(text) }
}

/// Returns the stops that get letters. They belong to the section's run, and not to the reader's.
pub fn lettered<'a>(view: &RunView, stops: &'a [u32]) -> &'a [u32] {
    if view.script.is_changed || stops.len() < 2 { &[] } else { stops }
}
