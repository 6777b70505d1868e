//! Playback controls shared by the page and embeds: play button, speed selector and timeline
//! slider.

use super::button::IconButton;
use super::{hidden_span, icons, on_number, select_option};
use crate::session::SessionHandle;
use crate::state::PlaybackAction;
use crate::state::pacing::PLAYBACK_SPEEDS;
use crate::texts;
use bivalent_wire::RunView;
use bivalent_wire::words::{Language, Phrase};
use yew::prelude::*;

/// The play/pause button.
pub fn play_button(
    session: &SessionHandle,
    language: Language,
    view: &RunView,
    playing: bool,
) -> Html {
    let onclick = session.callback(|session| session.toggle_playback());
    let (icon, word) = match playing {
        true => (icons::pause(), texts::PAUSE_LABEL),
        false => (icons::play(), texts::PLAY_LABEL),
    };
    html! {
        <IconButton class="primary" {icon} label={word.say(language)} key_hint={texts::SPACE_KEY_LABEL.say(language)}
            disabled={view.quiescent && view.step == 0} {onclick} />
    }
}

/// The speed selector. `speed` is an index into [`PLAYBACK_SPEEDS`].
pub fn speed_select(session: &SessionHandle, language: Language, speed: usize) -> Html {
    let session = session.clone();
    let onchange = on_number(move |speed| session.dispatch(PlaybackAction::Speed(speed)));
    let option = |(index, (name, _)): (usize, &(Phrase, f64))| {
        select_option(index, name.say(language), index == speed)
    };
    html! {
        <label class="speed">
            { hidden_span(texts::PLAYBACK_SPEED_LABEL.say(language)) }
            <select {onchange} title={texts::PLAYBACK_SPEED_LABEL.say(language)}>
                { for PLAYBACK_SPEEDS.iter().enumerate().map(option) }
            </select>
        </label>
    }
}

/// Renders a slider that ends at step `end`, which need not be simulated yet.
pub fn timeline_slider_to(
    session: &SessionHandle,
    language: Language,
    view: &RunView,
    end: u32,
) -> Html {
    let session = session.clone();
    let oninput = on_number(move |step| session.seek(step));
    html! {
        <input class="scrubber" type="range" min="0" max={end.to_string()} step="1"
            value={view.step.to_string()} {oninput} aria-label={texts::TIMELINE_LABEL.say(language)}
            aria-valuetext={texts::format_step_of_total(language, view.step, end)} />
    }
}
