//! The list of an algorithm's lessons, with the user's progress in each.

use super::data::catalog_notice;
use super::scenarios::list_button;
use super::switcher::{ALL_LESSONS, dialog_link};
use crate::components::ProtocolProps;
use crate::context::{PageContext, use_page_context};
use crate::session::lesson::{LessonProgress, resume_lesson};
use crate::state::Dialog;
use bivalent_wire::navigation::catalog::Algorithm;
use bivalent_wire::words::{Language, Phrase};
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

/// The header's list of an algorithm's lessons.
#[component]
pub fn AlgorithmLessons(props: &ProtocolProps) -> Html {
    let page = &use_page_context();
    let Some(catalog) = &page.catalog else { return catalog_notice(page) };
    let subject = catalog.algorithm(&props.protocol);
    let ids: Vec<&str> = subject.into_iter().flat_map(Algorithm::lesson_ids).collect();
    let lessons = ids.iter().filter_map(|id| catalog.lesson(id));
    let note = if ids.is_empty() { NO_LESSON } else { ABOUT };
    html! {
        <div class="tab-list">
            <p class="quiet list-note">{ note.say(page.language) }</p>
            <ol class="plain lesson-list">{ for lessons.map(|lesson| entry(page, lesson, subject)) }</ol>
            <p class="list-note">{ dialog_link(page, ALL_LESSONS, Dialog::Lessons) }</p>
        </div>
    }
}

fn entry(page: &PageContext, lesson: &LessonEntry, subject: Option<&Algorithm>) -> Html {
    let (session, id, subject) = (page.session.clone(), lesson.id.clone(), subject.cloned());
    let onclick = Callback::from(move |_| resume_lesson(&session, &id, subject.as_ref()));
    let length = html! { <span class="scenario-expect">{ length(lesson, page.language) }</span> };
    html! { <li>{ list_button(&lesson.title, &lesson.about, length, false, onclick) }</li> }
}

/// Describes the first chapter, which is all that most readers need, and then the others.
fn length(lesson: &LessonEntry, language: Language) -> String {
    let progress = LessonProgress::load(&lesson.id);
    let parts = |sections| count_parts(sections, &progress, language);

    let (core, later) = lesson.names.split_at(lesson.core as usize);
    let (core, minutes) = (parts(core), lesson.minutes);
    let length = say!(language, "{core}, {minutes} minutes", "{core}，约 {minutes} 分钟");
    if later.is_empty() {
        return length;
    }
    let later = parts(later);
    say!(language, "{length}. In depth: {later}", "{length}。深入：{later}")
}

/// Counts the sections with these names and, in a lesson that is begun, those that are done.
pub(super) fn count_parts(
    sections: &[Vec<String>],
    progress: &LessonProgress,
    language: Language,
) -> String {
    let is_done = |names: &&Vec<String>| progress.is_done(names.iter().map(String::as_str));
    let (total, done) = (sections.len(), sections.iter().filter(is_done).count());
    match progress.has_begun() {
        true => say!(language, "{done} of {total} parts done", "{total} 小节已完成 {done} 小节"),
        false => say!(language, "{total} parts", "{total} 小节"),
    }
}
