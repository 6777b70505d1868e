//! Plays the author's figure: its range of steps, the pauses at its captions, and its loop.

use crate::platform::browser;
use crate::session::SessionHandle;
use crate::state::{PageState, PlaybackAction};
use bivalent_wire::figure::{CaptionPause, Figure, LOOP_PAUSE_MS};
use bivalent_wire::{RunView, VerdictStatus};
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

/// The pause of the simple screen before a run repeats, in milliseconds.
const REST_MS: u32 = 3000;

/// Pauses or repeats the author's run if its figure says so. Playback just came from `before`.
/// `is_repeating` is true once a loop of the simple screen has shown its captions.
fn arrive(
    session: &SessionHandle,
    figure: &Figure,
    view: &RunView,
    before: u32,
    is_repeating: &Cell<bool>,
) {
    let step = view.step;
    let is_end = view.quiescent || end(figure, view).is_some_and(|end| step >= end);
    let is_story = session.state().is_story();
    let captions = if is_story { figure.captions.clone() } else { Figure::captions_of(view) };
    let caption = captions.iter().rfind(|caption| (before + 1..=step).contains(&caption.step));
    let unread = caption.filter(|_| !is_repeating.get());
    let pause = unread.map_or(0, |caption| figure.pause.duration(&caption.text));
    let violation = (step, VerdictStatus::Violated);
    let is_violation = view.lanes.iter().any(|property| property.strip.contains(&violation));
    // An author who composed a sequence wants it to continue after a violation.
    let is_composed = figure.looping || figure.to.is_some() || !view.notes.is_empty();
    let resumes = if is_violation { is_composed } else { pause > 0 };
    if (caption.is_some() && figure.pause == CaptionPause::Wait) || (is_end && !figure.looping) {
        session.pause();
    } else if is_end {
        let rest = if browser::is_embedded() { LOOP_PAUSE_MS } else { REST_MS };
        // A reader may scroll to a figure during any of its loops.
        is_repeating.set(!browser::is_embedded() && !is_story);
        session.hold(pause.max(rest), Some(figure.from.unwrap_or(0)));
    } else if resumes {
        session.hold(pause, None);
    }
}

/// Returns the step at which the author's figure ends; `None` if it ends with its run.
pub fn end(figure: &Figure, view: &RunView) -> Option<u32> {
    let planned = if view.target > 0 { view.target } else { view.script.length };
    figure.to.or((figure.looping && planned > figure.from.unwrap_or(0)).then_some(planned))
}

/// Controls the playback of a card. `figure` is `None` once the reader has intervened.
#[hook]
pub fn use_figure_playback(session: &SessionHandle, state: &PageState, figure: Option<Rc<Figure>>) {
    let is_playing = state.playback.is_advancing();
    let is_repeating = use_memo(state.figure.opened, |_| Cell::new(false));
    use_effect_with((figure.is_some(), state.figure.opened), {
        let session = session.clone();
        move |_| move || session.dispatch(PlaybackAction::EndHold)
    });
    let previous = use_memo((), |()| Cell::new((0, false)));
    let view = state.run_view().cloned();
    let last = figure.as_ref().zip(view.as_ref()).and_then(|(figure, view)| end(figure, view));
    use_effect_with((session.clone(), last), |(session, last)| {
        session.set_figure_end(*last);
        let session = session.clone();
        move || session.set_figure_end(None)
    });
    use_effect_with((view.as_ref().map_or(0, |view| view.step), is_playing), {
        let session = session.clone();
        move |&(step, is_playing)| {
            let (before, was_playing) = previous.replace((step, is_playing));
            let Some((figure, view)) = figure.zip(view) else { return };
            let from = figure.from.unwrap_or(0);
            let is_past = !was_playing && end(&figure, &view).is_some_and(|end| step >= end);
            if is_playing && (step < from || is_past) {
                session.pause();
                session.play_from(Some(from));
            } else if was_playing && step > before {
                arrive(&session, &figure, &view, before, &is_repeating);
            }
        }
    });
}
