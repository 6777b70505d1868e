//! The simple screen: a title, a card with pictures and one sentence, and a few actions.
//!
//! An algorithm's first screen, the home page, a story, a lesson, an exercise and a presentation
//! arrange the same parts, and an embed shows the card alone.

pub mod card;
mod challenge;
mod chapters;
mod history;
mod home;
mod lesson;
mod lesson_card;
mod lesson_challenge;
mod lies;
mod overlay;
mod play;
mod presenting;
pub mod sentence;
mod story;
mod title_tools;
pub mod track;

use crate::state::{Document, PageState, Screen};
use bivalent_wire::words::Language;
use yew::prelude::*;

/// Renders the simple screen below the header.
pub fn content(state: &PageState) -> Html {
    let state = state.clone();
    match state.screen {
        _ if state.layout.is_presenting() => html! { <presenting::Presentation {state} /> },
        Screen::Lesson => html! { <lesson::LessonScreen {state} /> },
        Screen::Home => html! { <home::HomePage {state} /> },
        Screen::Story => {
            html! { <story::StoryPage key={state.figure.opened} state={state.clone()} /> }
        }
        _ if state.is_exercise() => html! { <lesson::LessonScreen {state} /> },
        _ if let Some(Document::History(view)) = &state.document => history::screen(&state, view),
        _ => html! { <play::PlayScreen {state} /> },
    }
}

/// Renders the screen's title, which ends with `accent` in the accent colour.
fn heading(title: &str, accent: &str, language: Language) -> Html {
    html! { <h1 class="screen-title" tabindex="-1"><span>{ title }{ language.gap() }</span><em>{ accent }</em></h1> }
}
