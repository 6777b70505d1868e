//! "Make this a question": the form in which an author writes what a link asks of whoever opens it.
//!
//! | file | what it holds |
//! |---|---|
//! | `answers` | a question, its answers, and what the run shows of them |
//! | `program` | a program to be written: its author has written one |
//! | `task` | something to bring about: its author has done it, and chooses what of it counts |

mod answers;
mod program;
mod task;

use self::answers::AnswersForm;
use self::task::TaskForm;
use super::exercises::AddToSheet;
use crate::components::LinkField;
use crate::context::use_page;
use crate::platform::browser;
use crate::share::Given;
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{MOST_ASKED, Question};
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

const PREDICT: Phrase = phrase!("Ask what happens next", "问接下来会怎样");
const REACH: Phrase = phrase!("Set a task", "布置一个任务");
const TASK: Phrase = phrase!("Task", "任务");
const HINT: Phrase = phrase!("Hint", "提示");
const OPTIONAL: Phrase = phrase!("may be left empty", "可以留空");
const KIND: Phrase = phrase!("Kind of question", "问题类型");
const SIGNED: Phrase = phrase!("Solutions are signed", "解答需要署名");
const SIGNED_WITH: Phrase = phrase!("What solvers sign with", "解题者用什么署名");
const SIGNED_LIKE: Phrase = phrase!("Your student number", "你的学号");

/// What the [`AskForm`] shows.
#[derive(PartialEq, Properties)]
pub struct AskFormProps {
    pub given: Given,
}

/// The form, and below it the link as soon as nothing is missing.
#[component]
pub fn AskForm(props: &AskFormProps) -> Html {
    let language = use_page().language;
    let is_task = use_state_eq(|| false);
    let kind = |word: Phrase, value: bool| {
        let is_task = is_task.clone();
        let is_on = *is_task == value;
        let onclick = Callback::from(move |_: MouseEvent| is_task.set(value));
        html! {
            <button type="button" class="chip" aria-pressed={is_on.to_string()} {onclick}>
                { word.say(language) }
            </button>
        }
    };
    let given = props.given.clone();
    html! {
        <section class="ask-form">
            <div class="chips" role="group" aria-label={KIND.say(language)}>
                { kind(PREDICT, false) }{ kind(REACH, true) }
            </div>
            if *is_task { <TaskForm {given} /> } else { <AnswersForm {given} /> }
        </section>
    }
}

/// The question or the task itself.
fn text_field(title: &str, like: &str, oninput: Callback<String>) -> Html {
    let oninput = Callback::from(move |event: InputEvent| {
        if let Some(field) = event.target_dyn_into::<HtmlTextAreaElement>() {
            oninput.emit(field.value());
        }
    });
    html! {
        <label class="ask-text">
            { title.to_owned() }
            <textarea rows="2" maxlength={MOST_ASKED.to_string()} placeholder={like.to_owned()} {oninput} />
        </label>
    }
}

/// Calls back with what is typed into a field of one line.
fn typing(then: Callback<String>) -> Callback<InputEvent> {
    Callback::from(move |event: InputEvent| {
        if let Some(field) = event.target_dyn_into::<HtmlInputElement>() {
            then.emit(field.value());
        }
    })
}

/// A box to tick.
fn tick(title: &str, is_on: bool, onset: Callback<bool>) -> Html {
    let onchange = Callback::from(move |_: Event| onset.emit(!is_on));
    html! {
        <label class="choice">
            <input type="checkbox" checked={is_on} {onchange} />{ title.to_owned() }
        </label>
    }
}

/// Whether solvers sign, and what with.
fn signature(language: Language, signed: Option<&String>, onset: Callback<Option<String>>) -> Html {
    let onsign =
        onset.reform(move |is_on: bool| is_on.then(|| SIGNED_LIKE.say(language).to_owned()));
    html! {
        <>
            { tick(SIGNED.say(language), signed.is_some(), onsign) }
            if let Some(label) = signed {
                <input type="text" maxlength="100" aria-label={SIGNED_WITH.say(language)} value={label.clone()}
                    oninput={typing(onset.reform(Some))} />
            }
        </>
    }
}

/// The link that asks this, or what is still missing.
fn result(given: &Given, question: Question, start: &str, missing: &'static str) -> Html {
    match question.in_link(start) {
        Some(link) => html! {
            <>
                <LinkField title={given.title.clone()} address={browser::address() + &link} />
                <AddToSheet {link} />
            </>
        },
        None => html! { <p class="quiet" role="status">{ missing }</p> },
    }
}
