//! Hands a card's figure to the player, and keeps playback within its range of steps.

use crate::session::SessionHandle;
use crate::state::PageState;
use crate::state::narrator::restart_step;
use bivalent_wire::link::figure::Figure;
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

/// Controls the playback of a card. `figure` is `None` once the reader has intervened.
#[hook]
pub fn use_figure_playback(session: &SessionHandle, state: &PageState, figure: Option<Rc<Figure>>) {
    use_effect_with((session.clone(), figure.is_some(), state.figure.opened), |(session, ..)| {
        let session = session.clone();
        move || session.end_hold_of_figure()
    });
    use_effect_with((session.clone(), figure.clone()), |(session, figure)| {
        session.set_figure(figure.clone());
        let session = session.clone();
        move || session.set_figure(None)
    });

    let is_playing = state.playback.is_advancing();
    let was_playing = use_memo((), |()| Cell::new(false));
    let step = state.run_view().map(|view| view.step);
    use_effect_with((session.clone(), step, is_playing), move |(session, step, is_playing)| {
        let has_just_started = !was_playing.replace(*is_playing);
        let Some((figure, step)) = figure.zip(*step).filter(|_| *is_playing) else { return };
        if let Some(from) = restart_step(&figure, step, has_just_started) {
            session.pause();
            session.play_from(Some(from));
        }
    });
}
