//! Hands a card's figure to the player, and keeps playback within its range of steps.

use crate::session::SessionHandle;
use crate::state::PageState;
use crate::state::narrator::figure_end;
use bivalent_wire::link::figure::Figure;
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

/// Controls the playback of a card. `figure` is `None` once the reader has intervened.
#[hook]
pub fn use_figure_playback(session: &SessionHandle, state: &PageState, figure: Option<Rc<Figure>>) {
    use_effect_with((figure.is_some(), state.figure.opened), {
        let session = session.clone();
        move |_| move || session.end_hold_of_figure()
    });
    use_effect_with((session.clone(), figure.clone()), |(session, figure)| {
        session.set_figure(figure.clone());
        let session = session.clone();
        move || session.set_figure(None)
    });

    let is_playing = state.playback.is_advancing();
    let was_playing = use_memo((), |()| Cell::new(false));
    let view = state.run_view().cloned();
    use_effect_with((view.as_ref().map_or(0, |view| view.step), is_playing), {
        let session = session.clone();
        move |&(step, is_playing)| {
            let has_started = !was_playing.replace(is_playing);
            let Some((figure, view)) = figure.zip(view) else { return };
            let from = figure.from.unwrap_or(0);
            let is_past = has_started && figure_end(&figure, &view).is_some_and(|end| step >= end);
            if is_playing && (step < from || is_past) {
                session.pause();
                session.play_from(Some(from));
            }
        }
    });
}
