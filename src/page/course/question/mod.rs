//! The panel for the question or task in a scenario URL. It appears above the run, which waits for
//! the answer.

mod answers;
mod submission;
mod task;

use self::answers::AnswerSection;
use self::task::TaskSection;
use super::worksheet::render_worksheet_nav;
use crate::context::{PageContext, use_page_context};
use crate::state::{OpenQuestion, PageState};
use crate::texts;
use bivalent_wire::QuestionKind;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use yew::prelude::*;

const AGAIN: Phrase = phrase!("Start again", "重新开始");
const CLOSE: Phrase = phrase!("Close the question", "关闭问题");

/// Renders the open question, if any.
pub fn render_question_panel(state: &PageState) -> Html {
    let Some(asked) = state.course.open_question.clone() else { return html! {} };
    let is_under_way = state.overlay_network().is_some_and(|overlay| overlay.view.work.is_some());
    let link = state.scenario_url().filter(|_| !is_under_way).cloned();
    let key = asked.opened.clone();
    html! { <QuestionPanel {key} {asked} link={link.map(AttrValue::from)} steps={render_worksheet_nav(state)} /> }
}

#[derive(PartialEq, Properties)]
struct QuestionProps {
    asked: OpenQuestion,
    /// The URL of the open document, or `None` if there is none or it is still computing.
    link: Option<AttrValue>,
    /// The navigation bar of the question's worksheet, if any.
    steps: Html,
}

#[component]
fn QuestionPanel(props: &QuestionProps) -> Html {
    let page = &use_page_context();
    let asked = &props.asked;
    let content = match &asked.question.asks {
        QuestionKind::Answers(answers) => {
            html! { <AnswerSection asked={asked.clone()} answers={answers.clone()} /> }
        }
        QuestionKind::Task(task) => {
            html! { <TaskSection asked={asked.clone()} task={task.clone()} link={props.link.clone()} /> }
        }
    };
    let class = classes!("question", (!asked.is_unanswered()).then_some("answered"));
    html! {
        <section {class} aria-label={texts::QUESTION_TITLE.say(page.language)}>
            { props.steps.clone() }
            <h2>{ &asked.question.text }</h2>
            { content }
            if !asked.is_unanswered() { { exit_buttons(page, asked) } }
        </section>
    }
}

/// The buttons that restart the question and that close it.
fn exit_buttons(page: &PageContext, asked: &OpenQuestion) -> Html {
    let session = page.session.clone();
    let link = asked.link.clone();
    let onagain = Callback::from(move |_: MouseEvent| session.open_single_scenario(&link, false));
    let session = page.session.clone();
    let onclose = Callback::from(move |_: MouseEvent| session.close_question());
    html! {
        <p class="ways-out">
            <button type="button" class="text-link" onclick={onagain}>{ AGAIN.say(page.language) }</button>
            <button type="button" class="text-link" onclick={onclose}>{ CLOSE.say(page.language) }</button>
        </p>
    }
}
