//! A lesson as a list item, and the hook that fetches the list.

use crate::context::PageContext;
use crate::platform::browser;
use crate::session::lesson::{self, LessonProgress};
use bivalent_wire::say;
use bivalent_wire::words::Language;
use bivalent_wire::{LessonEntry, LessonList};
use yew::prelude::*;

/// Loads the list of lessons. Returns `None` while loading and `Some(None)` on failure.
#[hook]
pub fn use_lessons(language: Language) -> Option<Option<LessonList>> {
    let loaded = use_state(|| None);
    let setter = loaded.setter();
    use_effect_with(language, move |language| {
        lesson::fetch_lesson_list(*language, move |lessons| setter.set(Some(lessons)));
    });
    (*loaded).clone()
}

/// Renders a button that opens a lesson and shows how much of it the user has completed.
pub fn lesson_entry(page: &PageContext, lesson: &LessonEntry) -> Html {
    let language = page.language;
    let LessonProgress { last_beat, done, .. } = LessonProgress::load(&lesson.id);
    let minutes = lesson.minutes;
    let beats = lesson.beats;
    let done = done.len();
    let length = match last_beat {
        None => {
            say!(language, "{beats} parts, {minutes} minutes", "{beats} 小节，约 {minutes} 分钟")
        }
        Some(_) => say!(
            language,
            "{done} of {beats} parts done, {minutes} minutes",
            "{beats} 小节已完成 {done} 小节，约 {minutes} 分钟",
        ),
    };
    let session = page.session.clone();
    let id = lesson.id.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        browser::close_open_dialog();
        lesson::open_lesson(&session, &id, last_beat.unwrap_or(0));
    });
    html! {
        <li key={lesson.id.clone()}>
            <button type="button" class="scenario" {onclick}>
                <span class="scenario-title">{ &lesson.title }</span>
                <span class="scenario-about">{ &lesson.about }</span>
                <span class="scenario-expect">{ length }</span>
            </button>
        </li>
    }
}
