//! The list of all lessons: the course as a numbered path, and the others below it.

use super::data::catalog_notice;
use super::fault_tolerance::FAULT_TABLE_TITLE;
use super::lessons::count_parts;
use super::scenarios::list_button;
use super::switcher::{ALL_EXERCISES, dialog_link};
use crate::components::{session_button, subheading};
use crate::context::{PageContext, use_page_context};
use crate::platform::browser;
use crate::session::course::{Core, Course, continue_course};
use crate::session::lesson::{LessonProgress, resume_lesson};
use crate::state::Dialog;
use bivalent_wire::navigation::catalog::PAPERS_TITLE;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{LessonEntry, phrase, say};
use yew::prelude::*;

const TITLE: Phrase = phrase!("Distributed systems in ten short lessons", "分布式系统入门十课");
const ABOUT: Phrase =
    phrase!("Run each idea by hand, then break it.", "先亲手运行，再设法让它出错。");
const START: Phrase = phrase!("Start", "开始学习");
const IN_DEPTH: Phrase = phrase!("In depth", "进阶专题");

#[component]
pub fn LessonIndex() -> Html {
    let page = &use_page_context();
    let Some(catalog) = &page.catalog else { return catalog_notice(page) };
    let course = Course::load(catalog);
    let others = &catalog.lessons[course.cores.len()..];

    html! {
        <div class="lesson-index">
            { head(page, &course) }
            <ol class="plain course-path">{ for (0..course.cores.len()).map(|index| step(page, &course, index)) }</ol>
            { subheading(IN_DEPTH.say(page.language)) }
            <ul class="plain lesson-list">{ for others.iter().map(|lesson| other_lesson(page, lesson)) }</ul>
            <p class="course-links">
                { dialog_link(page, FAULT_TABLE_TITLE, Dialog::FaultTolerance) }
                { dialog_link(page, ALL_EXERCISES, Dialog::Exercises) }
                { dialog_link(page, PAPERS_TITLE, Dialog::Papers) }
            </p>
        </div>
    }
}

/// Renders the title, and the button that starts or continues the course.
fn head(page: &PageContext, course: &Course<'_>) -> Html {
    let language = page.language;
    let done = course.cores.iter().filter(|core| core.is_finished()).count();
    let total = course.cores.len();
    let count = say!(language, " {done} of {total} done.", "共 {total} 课，已完成 {done} 课。");
    let label = course.continue_label(language).unwrap_or_else(|| START.say(language).to_owned());

    html! {
        <div class="course-head">
            <div>
                { subheading(TITLE.say(language)) }
                <p class="quiet">{ ABOUT.say(language) }if done > 0 { { count } }</p>
            </div>
            if done < total { { session_button(&page.session, "button primary", label.into(), continue_course) } }
        </div>
    }
}

fn step(page: &PageContext, course: &Course<'_>, index: usize) -> Html {
    let core = &course.cores[index];
    let LessonEntry { id, title, about, .. } = core.lesson;
    let is_current = course.current().is_some_and(|current| current.lesson.id == *id);
    let dash = |is_done: &bool| html! { <i class={classes!(is_done.then_some("is-done"))} /> };

    html! {
        <li class={classes!(core.is_finished().then_some("is-finished"))}>
            <span class="course-number" aria-hidden="true">{ index + 1 }</span>
            <button type="button" aria-current={is_current.then_some("step")} onclick={resume(page, id)}>
                <span class="course-icon">{ icon(id) }</span>
                <b>{ title }</b>
                <small>{ about }</small>
                <span class="course-status">{ status(core, page.language) }</span>
                <span class="course-parts">{ for core.done.iter().map(dash) }</span>
            </button>
        </li>
    }
}

fn status(core: &Core<'_>, language: Language) -> String {
    let (total, minutes) = (core.done.len(), core.lesson.minutes);
    match core.done.iter().filter(|is_done| **is_done).count() {
        0 => say!(language, "{minutes} min", "{minutes} 分钟"),
        done if done < total => say!(language, "{done} of {total} done", "已学 {done} / {total}"),
        _ => say!(language, "✓ Done", "✓ 已完成"),
    }
}

/// Returns a lesson's icon, which it shares with a tile of the first paint.
fn icon(lesson: &str) -> Option<Html> {
    let html = browser::placeholder_html();
    let start = html.find(&format!(r#"<svg data-icon="{lesson}""#))?;
    let icon = html[start..].split_inclusive("</svg>").next()?;
    Some(Html::from_html_unchecked(icon.to_owned().into()))
}

fn other_lesson(page: &PageContext, lesson: &LessonEntry) -> Html {
    let parts = count_parts(&lesson.names, &LessonProgress::load(&lesson.id), page.language);
    let onclick = resume(page, &lesson.id);
    html! { <li>{ list_button(&lesson.title, &parts, Html::default(), false, onclick) }</li> }
}

fn resume(page: &PageContext, lesson: &str) -> Callback<MouseEvent> {
    let (session, lesson) = (page.session.clone(), lesson.to_owned());
    Callback::from(move |_| resume_lesson(&session, &lesson, None))
}
