//! The "Make this a question" form, in which an author attaches a question or a task to a scenario
//! URL.

mod answers;
mod fields;
mod program;
mod task;

use self::answers::AnswersForm;
use self::task::TaskForm;
use crate::context::use_page_context;
use crate::share::ShareTarget;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use yew::prelude::*;

const PREDICT: Phrase = phrase!("Ask what happens next", "问接下来会怎样");
const REACH: Phrase = phrase!("Set a task", "布置一个任务");
const KIND: Phrase = phrase!("Kind of question", "问题类型");

#[derive(PartialEq, Properties)]
pub struct QuestionFormProps {
    pub given: ShareTarget,
}

/// The form in which an author writes a question or a task. Its shareable URL appears once the form
/// is complete.
#[component]
pub fn QuestionForm(props: &QuestionFormProps) -> Html {
    let language = use_page_context().language;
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
