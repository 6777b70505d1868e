//! The lists of an algorithm's lessons and of all lessons, with the user's progress in each.

use super::data::catalog_notice;
use super::fault_tolerance;
use super::scenarios::list_button;
use super::switcher::{ALL_EXERCISES, ALL_LESSONS, dialog_link};
use crate::context::{PageContext, use_page_context};
use crate::session::lesson::{LessonProgress, resume_lesson};
use crate::state::Dialog;
use bivalent_wire::catalog::PAPERS_TITLE;
use bivalent_wire::words::Phrase;
use bivalent_wire::{LessonEntry, phrase, say};
use yew::prelude::*;

const ABOUT: Phrase = phrase!(
    "One idea at a time, next to a live run: guess, watch what happens, then break it yourself.",
    "每次只讲一个要点，并配有实际运行：先预测，再观察，最后亲手让它出错。"
);
const NO_LESSON: Phrase = phrase!(
    "This algorithm has no lesson yet. Its scenarios show how it works.",
    "这个算法还没有课程。可以通过场景了解它的工作原理。"
);

#[derive(PartialEq, Properties)]
pub struct AlgorithmLessonsProps {
    pub protocol: AttrValue,
}

/// The header's list of an algorithm's lessons.
#[component]
pub fn AlgorithmLessons(props: &AlgorithmLessonsProps) -> Html {
    let page = &use_page_context();
    let Some(catalog) = &page.catalog else { return catalog_notice(page) };
    let ids = catalog.algorithm(&props.protocol).map_or(&[][..], |algorithm| &algorithm.lessons);
    let lessons = ids.iter().filter_map(|id| catalog.lesson(id));
    let note = if ids.is_empty() { NO_LESSON } else { ABOUT };
    html! {
        <div class="tab-list">
            <p class="quiet list-note">{ note.say(page.language) }</p>
            <ol class="plain lesson-list">{ for lessons.map(|lesson| entry(page, lesson)) }</ol>
            <p class="list-note">{ dialog_link(page, ALL_LESSONS, Dialog::Lessons) }</p>
        </div>
    }
}

/// All lessons in their recommended order.
#[component]
pub fn LessonIndex() -> Html {
    let page = &use_page_context();
    let Some(catalog) = &page.catalog else { return catalog_notice(page) };
    html! {
        <div class="lesson-index">
            <p class="quiet">{ ABOUT.say(page.language) }</p>
            <ol class="plain lesson-list">{ for catalog.lessons.iter().map(|lesson| entry(page, lesson)) }</ol>
            { fault_tolerance::open_table_button(page) }
            <p class="list-note">{ dialog_link(page, ALL_EXERCISES, Dialog::Exercises) }</p>
            <p class="list-note">{ dialog_link(page, PAPERS_TITLE, Dialog::Papers) }</p>
        </div>
    }
}

fn entry(page: &PageContext, lesson: &LessonEntry) -> Html {
    let language = page.language;
    let LessonProgress { last_beat, done, .. } = LessonProgress::load(&lesson.id);
    let (minutes, beats, done) = (lesson.minutes, lesson.beats, done.len());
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
    let (session, id) = (page.session.clone(), lesson.id.clone());
    let onclick = Callback::from(move |_| resume_lesson(&session, &id));
    let length = html! { <span class="scenario-expect">{ length }</span> };
    html! { <li>{ list_button(&lesson.title, &lesson.about, length, false, onclick) }</li> }
}
