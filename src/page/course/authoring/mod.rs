//! The "Make this a question" form, in which an author attaches a question or a task to a scenario
//! URL.

mod answers;
mod fields;
mod program;
mod task;

pub(super) use self::fields::update_draft_callback;

use self::answers::{AnswersForm, QuestionDraft};
use self::task::{TaskDraft, TaskForm};
use crate::components::{choice_chip, use_kept_state};
use crate::context::{PageContext, use_page_context};
use crate::share::{ShareTarget, chip_group};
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
    let PageContext { session, language, .. } = use_page_context();
    // Both drafts live here, so that looking at the other form erases nothing.
    let question = use_kept_state("question", || QuestionDraft::new(&props.given));
    let task = use_kept_state("task", || {
        let state = session.state();
        let asked = state.course.open_question.as_ref();
        asked.and_then(|asked| TaskDraft::of(&asked.link)).unwrap_or_default()
    });
    let is_task = use_kept_state("kind of question", || task.original.is_some());

    let given = props.given.clone();
    let chip = |label: Phrase, value| choice_chip(label.say(language), &is_task, value);
    html! {
        <section class="ask-form">
            { chip_group(KIND.say(language), vec![chip(PREDICT, false), chip(REACH, true)]) }
            if *is_task { <TaskForm {given} draft={task} /> } else { <AnswersForm {given} draft={question} /> }
        </section>
    }
}
