//! The forecast of a story that stops before its outcome.

use crate::components::{icons, labelled, session_button};
use crate::session::SessionHandle;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Story, phrase};
use yew::prelude::*;

const PLAY_ON: Phrase = phrase!("Play on", "继续运行");

/// Renders what happens if the run goes on, with the button that shows it.
pub fn forecast(session: &SessionHandle, story: &Story, language: Language) -> Html {
    let Some(forecast) = &story.forecast else { return Html::default() };
    let (link, end) = (forecast.link.clone(), story.end);
    let play_on = move |session: &SessionHandle| session.play_beyond_story(&link, end);
    html! {
        <p class="screen-about story-forecast">
            <span>{ forecast.text(language) }</span>
            { session_button(session, "button", labelled(icons::play(), PLAY_ON.say(language)), play_on) }
        </p>
    }
}
