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

/// Playback that includes the pauses from which it resumes by itself.
#[derive(Clone)]
pub struct FigurePlayback {
    session: SessionHandle,
    /// True while playing, or pausing at a caption or before a repetition.
    pub is_running: bool,
    /// Counts the pauses. Only the timer of the latest one resumes playback.
    holds: Rc<Cell<u32>>,
    /// True once a loop of the simple screen has shown its captions.
    is_repeating: Rc<Cell<bool>>,
}

impl FigurePlayback {
    pub fn toggle(&self) {
        self.session.toggle_playback();
    }

    pub fn stop(&self) {
        self.session.pause();
    }

    fn cancel_hold(&self) {
        self.holds.set(self.holds.get().wrapping_add(1));
        self.session.dispatch(PlaybackAction::Hold(false));
    }

    /// Pauses, then plays from step `from` or from the current step.
    fn hold(&self, milliseconds: u32, from: Option<u32>) {
        self.holds.set(self.holds.get().wrapping_add(1));
        self.session.dispatch(PlaybackAction::Hold(true));
        self.session.halt();
        let playback = self.clone();
        let hold = self.holds.get();
        browser::set_timeout(milliseconds as i32, move || {
            if playback.holds.get() == hold {
                // A reader who opened a menu or chose a lie is about to intervene.
                let state = playback.session.state();
                let intervenes = state.selection.is_menu_open || state.has_chosen_lies();
                if state.playback.is_holding && !intervenes && state.layout.dialog.is_none() {
                    playback.session.play_from(from);
                }
                playback.cancel_hold();
            }
        });
    }

    /// Pauses or repeats the author's run if its figure says so. Playback just came from `before`.
    fn arrive(&self, figure: &Figure, view: &RunView, before: u32) {
        let step = view.step;
        let is_end = view.quiescent || end(figure, view).is_some_and(|end| step >= end);
        let is_story = self.session.state().is_story();
        let captions = if is_story { figure.captions.clone() } else { Figure::captions_of(view) };
        let caption = captions.iter().rfind(|caption| (before + 1..=step).contains(&caption.step));
        let unread = caption.filter(|_| !self.is_repeating.get());
        let pause = unread.map_or(0, |caption| figure.pause.duration(&caption.text));
        let violation = (step, VerdictStatus::Violated);
        let is_violation = view.lanes.iter().any(|property| property.strip.contains(&violation));
        // An author who composed a sequence wants it to continue after a violation.
        let is_composed = figure.looping || figure.to.is_some() || !view.notes.is_empty();
        let resumes = if is_violation { is_composed } else { pause > 0 };
        if (caption.is_some() && figure.pause == CaptionPause::Wait) || (is_end && !figure.looping)
        {
            self.session.pause();
        } else if is_end {
            let rest = if browser::is_embedded() { LOOP_PAUSE_MS } else { REST_MS };
            // A reader may scroll to a figure during any of its loops.
            self.is_repeating.set(!browser::is_embedded() && !is_story);
            self.hold(pause.max(rest), Some(figure.from.unwrap_or(0)));
        } else if resumes {
            self.hold(pause, None);
        }
    }
}

/// Returns the step at which the author's figure ends; `None` if it ends with its run.
pub fn end(figure: &Figure, view: &RunView) -> Option<u32> {
    let planned = if view.target > 0 { view.target } else { view.script.length };
    figure.to.or((figure.looping && planned > figure.from.unwrap_or(0)).then_some(planned))
}

/// Controls the playback of a card. `figure` is `None` once the reader has intervened.
#[hook]
pub fn use_figure_playback(
    session: &SessionHandle,
    state: &PageState,
    figure: Option<Rc<Figure>>,
) -> FigurePlayback {
    let is_playing = state.playback.playing;
    let playback = FigurePlayback {
        session: session.clone(),
        is_running: !state.playback.is_paused(),
        holds: use_memo((), |()| Cell::new(0)),
        is_repeating: use_memo(state.figure.opened, |_| Cell::new(false)),
    };
    use_effect_with((figure.is_some(), state.figure.opened), {
        let playback = playback.clone();
        move |_| move || playback.cancel_hold()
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
        let playback = playback.clone();
        move |&(step, is_playing)| {
            let (before, was_playing) = previous.replace((step, is_playing));
            if is_playing || (step != before && !was_playing) {
                playback.cancel_hold();
            }
            let Some((figure, view)) = figure.zip(view) else { return };
            let from = figure.from.unwrap_or(0);
            let is_past = !was_playing && end(&figure, &view).is_some_and(|end| step >= end);
            if is_playing && (step < from || is_past) {
                playback.session.pause();
                playback.session.play_from(Some(from));
            } else if was_playing && step > before {
                playback.arrive(&figure, &view, before);
            }
        }
    });
    playback
}
