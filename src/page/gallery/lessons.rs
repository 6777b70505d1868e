//! The list of lessons, with the user's progress in each.

use super::fault_tolerance;
use super::lesson_entry::{lesson_entry, use_lessons};
use super::papers::PaperList;
use crate::context::{PageContext, use_page_context};
use crate::state::{Dialog, IdentityRc, LayoutAction};
use crate::texts;
use bivalent_wire::Gallery;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use yew::prelude::*;

const LOADING: Phrase = phrase!("Loading the lessons", "正在加载课程");
const LOAD_FAILED: Phrase = phrase!(
    "The lessons could not be loaded. Check the connection and try again.",
    "无法加载课程。请检查网络连接后重试。"
);
const ABOUT_EXERCISES: Phrase = phrase!(
    "Typical course questions and tasks, to solve or to hand out as a sheet.",
    "课程里常出的问题和任务：可以自己做，也可以组成一份练习发给别人。"
);
const ABOUT: Phrase = phrase!(
    "One idea at a time, next to a live run: guess, watch what happens, then break it yourself.",
    "每次只讲一个想法，旁边就是真实的运行：先猜，再看，然后亲手弄坏它。"
);

#[derive(PartialEq, Properties)]
pub struct LessonIndexProps {
    /// The catalogue of protocols, whose papers are listed below the lessons. `None` until it is
    /// loaded.
    pub gallery: Option<IdentityRc<Gallery>>,
}

/// The lessons in their recommended order.
#[component]
pub fn LessonIndex(props: &LessonIndexProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let list = match use_lessons(language) {
        None => html! { <p role="status">{ LOADING.say(language) }</p> },
        Some(None) => html! { <p role="alert">{ LOAD_FAILED.say(language) }</p> },
        Some(Some(lessons)) => {
            let entries = lessons.lessons.iter().map(|lesson| lesson_entry(page, lesson));
            html! { <ol class="plain lesson-list">{ for entries }</ol> }
        }
    };
    html! {
        <>
            <p class="quiet">{ ABOUT.say(language) }</p>
            { fault_tolerance::open_table_button(page) }
            { exercises_entry(page) }
            { list }
            if let Some(gallery) = &props.gallery { <PaperList gallery={gallery.clone()} /> }
        </>
    }
}

/// The button that opens the list of exercises.
fn exercises_entry(page: &PageContext) -> Html {
    let session = page.session.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        session.dispatch(LayoutAction::OpenDialog(Dialog::Exercises))
    });
    html! {
        <button type="button" class="scenario" {onclick}>
            <span class="scenario-title">{ texts::EXERCISES_LABEL.say(page.language) }</span>
            <span class="scenario-about">{ ABOUT_EXERCISES.say(page.language) }</span>
        </button>
    }
}
