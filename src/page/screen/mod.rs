//! The simple screen: a title, a card with pictures and one sentence, and a few actions.
//!
//! An algorithm's first screen, the home page, a story, a lesson and a presentation arrange the same
//! parts, and an embed shows the card alone.

pub mod card;
mod challenge;
mod header;
mod home;
mod lesson;
mod lesson_card;
mod menus;
mod overlay;
mod play;
mod presenting;
mod story;
pub mod track;

use crate::shell::header::{Header, Location};
use crate::state::PageState;
use bivalent_wire::words::Language;
use header::ScreenHeader;
use yew::prelude::*;

/// Renders the header of the simple screen.
pub fn header(state: &PageState) -> Html {
    if state.layout.is_presenting() {
        return Html::default();
    }
    if let Some(reading) = &state.course.open_lesson {
        let title = reading.lesson.as_ref().map(|lesson| lesson.title.clone()).unwrap_or_default();
        return html! { <lesson::LessonHeader {title} location={Location::of(state)} /> };
    }
    match state.shows_home() {
        true => html! { <Header theme={state.theme} location={Location::of(state)} /> },
        false => html! { <ScreenHeader ..header::HeaderProps::of(state) /> },
    }
}

/// Renders the simple screen below its header.
pub fn content(state: &PageState) -> Html {
    let state = state.clone();
    if state.layout.is_presenting() {
        html! { <presenting::Presentation {state} /> }
    } else if state.course.open_lesson.is_some() {
        html! { <lesson::LessonScreen {state} /> }
    } else if state.shows_home() {
        html! { <home::HomePage {state} /> }
    } else if state.figure.is_story {
        html! { <story::StoryPage key={state.figure.opened} state={state.clone()} /> }
    } else {
        html! { <play::FirstScreen {state} /> }
    }
}

/// Renders the screen's title, which ends with `accent` in the accent colour.
fn heading(title: &str, accent: &str, language: Language) -> Html {
    html! { <h1 class="screen-title" tabindex="-1"><span>{ title }{ language.gap() }</span><em>{ accent }</em></h1> }
}
