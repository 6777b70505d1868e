//! "Make this a question": the form in which an author writes what a link asks of whoever opens it.
//!
//! | file | what it holds |
//! |---|---|
//! | `answers` | a question, its answers, and what the run shows of them |
//! | `program` | a program to be written: its author has written one |
//! | `task` | something to bring about: its author has done it, and chooses what of it counts |

mod answers;
mod fields;
mod program;
mod task;

use self::answers::AnswersForm;
use self::task::TaskForm;
use crate::context::use_page;
use crate::share::Given;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use yew::prelude::*;

const PREDICT: Phrase = phrase!("Ask what happens next", "问接下来会怎样");
const REACH: Phrase = phrase!("Set a task", "布置一个任务");
const KIND: Phrase = phrase!("Kind of question", "问题类型");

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
