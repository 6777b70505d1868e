//! The panel for a link's question or task. It appears above the run, which waits for the answer.

mod answers;
mod submission;
mod task;

use self::answers::AnswersPart;
use self::task::TaskPart;
use super::worksheet::steps;
use crate::context::{Page, use_page};
use crate::state::{Asked, State};
use crate::texts;
use bivalent_wire::Asks;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use yew::prelude::*;

const AGAIN: Phrase = phrase!("Start again", "重新开始");
const CLOSE: Phrase = phrase!("Close the question", "关闭问题");

/// Renders the open question, if any.
pub fn question(state: &State) -> Html {
    let Some(asked) = state.course.asked.clone() else { return html! {} };
    let is_under_way = state.overlay().is_some_and(|overlay| overlay.view.work.is_some());
    let link = state.link().filter(|_| !is_under_way).cloned();
    let key = asked.opened.clone();
    html! { <QuestionPanel {key} {asked} link={link.map(AttrValue::from)} steps={steps(state)} /> }
}

#[derive(PartialEq, Properties)]
struct QuestionProps {
    asked: Asked,
    /// The link of the open document, or `None` if there is none or it is still computing.
    link: Option<AttrValue>,
    /// The navigation bar of the question's worksheet, if any.
    steps: Html,
}

#[component]
fn QuestionPanel(props: &QuestionProps) -> Html {
    let page = &use_page();
    let asked = &props.asked;
    let content = match &asked.question.asks {
        Asks::Answers(answers) => {
            html! { <AnswersPart asked={asked.clone()} answers={answers.clone()} /> }
        }
        Asks::Task(task) => {
            html! { <TaskPart asked={asked.clone()} task={task.clone()} link={props.link.clone()} /> }
        }
    };
    let class = classes!("question", (!asked.waits()).then_some("answered"));
    html! {
        <section {class} aria-label={texts::QUESTION.say(page.language)}>
            { props.steps.clone() }
            <h2>{ &asked.question.text }</h2>
            { content }
            if !asked.waits() { { ways_on(page, asked) } }
        </section>
    }
}

/// The buttons that restart the question and that close it.
fn ways_on(page: &Page, asked: &Asked) -> Html {
    let (session, link) = (page.session.clone(), asked.link.clone());
    let onagain = Callback::from(move |_: MouseEvent| session.open_one(&link, false));
    let session = page.session.clone();
    let onclose = Callback::from(move |_: MouseEvent| session.close_question());
    html! {
        <p class="ways-out">
            <button type="button" class="text-link" onclick={onagain}>{ AGAIN.say(page.language) }</button>
            <button type="button" class="text-link" onclick={onclose}>{ CLOSE.say(page.language) }</button>
        </p>
    }
}
