//! The lessons there are, and how far one has come in each.

use super::fault_tolerance;
use super::papers::Tour;
use crate::context::{Page, use_page};
use crate::platform::browser;
use crate::session::lesson::{self, Progress};
use crate::state::{Action, Shared, Sheet};
use crate::texts;
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Gallery, LessonEntry, Lessons};
use yew::prelude::*;

const LOADING: Phrase = phrase!("Loading the lessons", "正在加载课程");
const NONE: Phrase = phrase!(
    "The lessons could not be loaded. Check the connection and try again.",
    "无法加载课程。请检查网络连接后重试。"
);
const ABOUT_EXERCISES: Phrase = phrase!(
    "Questions and tasks as courses set them, to solve or to hand out as a sheet.",
    "课程里常出的问题和任务：可以自己做，也可以组成一份练习发给别人。"
);
const ABOUT: Phrase = phrase!(
    "One idea at a time, next to a live run: guess, watch what happens, then break it yourself.",
    "每次只讲一个想法，旁边就是真实的运行：先猜，再看，然后亲手弄坏它。"
);

#[derive(PartialEq, Properties)]
pub struct LessonListProps {
    /// Whose papers the tour goes through; none before it is there.
    pub gallery: Option<Shared<Gallery>>,
}

/// The lessons, in the order in which they are to be read.
#[component]
pub fn LessonList(props: &LessonListProps) -> Html {
    let page = &use_page();
    let language = page.language;
    let list = match use_lessons(language) {
        None => html! { <p role="status">{ LOADING.say(language) }</p> },
        Some(None) => html! { <p role="alert">{ NONE.say(language) }</p> },
        Some(Some(lessons)) => {
            let entries = lessons.lessons.iter().map(|lesson| lesson_entry(page, lesson));
            html! { <ol class="plain lesson-list">{ for entries }</ol> }
        }
    };
    html! {
        <>
            <p class="quiet">{ ABOUT.say(language) }</p>
            { fault_tolerance::entry(page) }
            { exercises_entry(page) }
            { list }
            if let Some(gallery) = &props.gallery { <Tour gallery={gallery.clone()} /> }
        </>
    }
}

/// The list of lessons: nothing before it has come, and nothing in that if it could not be loaded.
#[hook]
pub fn use_lessons(language: Language) -> Option<Option<Lessons>> {
    let heard = use_state(|| None);
    let setter = heard.setter();
    use_effect_with(language, move |language| {
        lesson::list(*language, move |lessons| setter.set(Some(lessons)));
    });
    (*heard).clone()
}

/// A lesson to choose, and how far one has come in it.
pub fn lesson_entry(page: &Page, lesson: &LessonEntry) -> Html {
    let language = page.language;
    let Progress { at, done, .. } = Progress::of(&lesson.id);
    let (minutes, beats, done) = (lesson.minutes, lesson.beats, done.len());
    let length = match at {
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
    let onclick = Callback::from(move |_: MouseEvent| {
        browser::leave_dialog();
        lesson::begin(&session, &id, at.unwrap_or(0));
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

/// The button that opens the list of exercises.
fn exercises_entry(page: &Page) -> Html {
    let session = page.session.clone();
    let onclick =
        Callback::from(move |_: MouseEvent| session.dispatch(Action::Open(Sheet::Exercises)));
    html! {
        <button type="button" class="scenario" {onclick}>
            <span class="scenario-title">{ texts::EXERCISES.say(page.language) }</span>
            <span class="scenario-about">{ ABOUT_EXERCISES.say(page.language) }</span>
        </button>
    }
}
