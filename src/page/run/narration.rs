//! Chooses the one sentence about a run. During playback it changes only at a stop, an action or
//! an outcome.

use crate::components::sentence::SentenceProps;
use crate::components::{icons, outcome_sentence};
use crate::search::without_bug_sentence;
use crate::state::PageState;
use crate::state::outcome::{failed_property, reached_outcome};
use bivalent_wire::{Outcome, RunView, StepNote, Stop, StopKind};

/// Returns the captions of the run's stops.
pub fn stop_captions(view: &RunView) -> Vec<StepNote> {
    view.script.stops.iter().filter(|stop| !stop.is_milestone).map(Stop::note).collect()
}

/// Returns the outcome, unless it could give away an answer or the author has written the ending.
pub fn shown_outcome<'a>(state: &PageState, view: &'a RunView) -> Option<&'a Outcome> {
    let is_narrated = !view.script.is_changed && !view.notes.is_empty();
    reached_outcome(view).filter(|_| {
        state.is_free_play()
            && !is_narrated
            && !state.has_search_result()
            && !state.is_replay_without_bug()
    })
}

/// Returns the sentence at the current step. `captions` are the lettered stops of the track.
pub fn narrate(state: &PageState, view: &RunView, captions: &[StepNote]) -> SentenceProps {
    if state.is_replay_without_bug() && failed_property(view).is_none() {
        return without_bug_sentence(state.language);
    }
    if let Some(outcome) = shown_outcome(state, view) {
        return outcome_sentence(view, outcome);
    }
    let is_free = state.script().is_some();
    let is_told = state.is_story() && captions.first().is_some_and(|first| first.step <= view.step);
    let latest = latest_remark(view, captions, is_free && !is_told);
    if let Some(conclusion) = view.conclusion.as_ref().filter(|_| is_free) {
        let sentence = outcome_sentence(view, conclusion);
        return match latest {
            // An author's caption keeps its words, and takes the colour of a failure.
            Some(remark) if remark.step >= conclusion.step && is_written(view, remark.step) => {
                SentenceProps { tone: sentence.tone, ..remark.sentence }
            }
            _ => sentence,
        };
    }

    // The description would only flash before the first caption of an opening.
    let is_starting = view.screen.is_opening && state.playback.playing;
    match latest {
        Some(remark) => remark.sentence,
        None if view.step > 0 && !state.playback.playing => plain(&view.happened),
        None if is_free && !is_starting => plain(&view.about),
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

/// A sentence, and the step from which it applies.
struct Remark {
    step: u32,
    sentence: SentenceProps,
}

/// Returns the latest caption so far or, if `is_free`, a later action or milestone.
fn latest_remark(view: &RunView, captions: &[StepNote], is_free: bool) -> Option<Remark> {
    let remark =
        |step, text: &str, mark| Remark { step, sentence: SentenceProps { mark, ..plain(text) } };
    let caption = captions.iter().rposition(|caption| caption.step <= view.step).map(|index| {
        let StepNote { step, text } = &captions[index];
        remark(*step, text, Some(Stop::letter(index).into()))
    });
    // An author's caption stays until the next one.
    if !is_free || (caption.is_some() && !view.notes.is_empty() && !view.script.is_changed) {
        return caption;
    }
    let action = view.screen.acted.iter().rfind(|action| action.step <= view.step);
    let action = action.map(|it| remark(it.step, &it.text, Some(icons::action(it.kind))));
    let milestone =
        view.script.stops.iter().rfind(|stop| stop.is_milestone && stop.step <= view.step);
    let milestone = milestone.map(Stop::note).map(|it| remark(it.step, &it.text, None));
    [milestone, action, caption].into_iter().flatten().max_by_key(|remark| remark.step)
}
