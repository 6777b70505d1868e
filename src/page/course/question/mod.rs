//! The panel for the question or task in a scenario URL. The page shows it beside the card or in
//! the workbench's side panel, and an embed above the run.

mod answers;
mod built_in;
mod hand_in;
mod task;

use self::answers::AnswerSection;
use self::built_in::use_built_in_exercise;
use self::hand_in::HandIn;
use self::task::TaskSection;
use super::worksheet::{WorksheetNav, render_next_button};
use crate::components::{IconButton, icons};
use crate::context::{PageContext, use_page_context};
use crate::glossary;
use crate::platform::browser;
use crate::state::worksheet::OpenWorksheet;
use crate::state::{OpenQuestion, PageState};
use crate::texts;
use bivalent_wire::QuestionKind;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use bivalent_wire::words::{list, refers_to_numbers};
use bivalent_wire::{Question, say};
use yew::prelude::*;

const TASK: Phrase = phrase!("Task", "任务");
const AGAIN: Phrase = phrase!("Start over", "从头再来");
const CLOSE: Phrase = phrase!("Close the question", "关闭问题");

/// Renders the open question, if any.
pub fn render_question_panel(state: &PageState) -> Html {
    let Some(asked) = state.course.open_question.clone() else { return html! {} };
    let is_busy = state.overlay_network().is_some_and(|overlay| overlay.view.work.is_some());
    let link = state.scenario_url().filter(|_| !is_busy).cloned().map(AttrValue::from);
    let key = asked.opened.clone();
    let worksheet = state.course.open_worksheet.clone();
    html! { <QuestionPanel {key} {asked} {link} {worksheet} /> }
}

#[derive(PartialEq, Properties)]
struct QuestionProps {
    asked: OpenQuestion,
    /// The URL of the open document, or `None` if there is none or it is still computing.
    link: Option<AttrValue>,
    /// The worksheet that contains the question, if any.
    worksheet: Option<OpenWorksheet>,
}

#[component]
fn QuestionPanel(props: &QuestionProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let QuestionProps { asked, link, worksheet } = props;
    let exercise = use_built_in_exercise(asked.link.clone());
    let asked = &exercise.translate(asked);
    let (kind, content) = match &asked.question.asks {
        QuestionKind::Answers(answers) => (
            texts::QUESTION_TITLE,
            html! { <AnswerSection asked={asked.clone()} answers={answers.clone()} /> },
        ),
        QuestionKind::Task(task) => (
            TASK,
            html! { <TaskSection asked={asked.clone()} task={task.clone()} link={link.clone()} /> },
        ),
    };
    let title = worksheet.as_ref().map(|sheet| &*sheet.worksheet.title).filter(|it| !it.is_empty());
    let title = title.or(exercise.title.as_deref().filter(|_| worksheet.is_none()));
    let next = match worksheet {
        Some(sheet) => Some(render_next_button(page, sheet)),
        None if asked.solved.is_some() || asked.answer.is_some() => exercise.next_button(page),
        None => None,
    };

    // On a phone, the result would appear below the visible part of the text.
    use_effect_with(asked.solved.is_some() || asked.answer.is_some(), |is_done| {
        if *is_done {
            browser::scroll_to_selector(".question-remark, .question .met", ".exercise-text");
        }
    });

    let session = page.session.clone();
    let start = asked.link.clone();
    let onagain = Callback::from(move |_: MouseEvent| session.open_single_scenario(&start, false));
    let session = page.session.clone();
    let onclose = Callback::from(move |()| session.close_question());
    let is_started = !asked.is_unanswered();
    let class = classes!("question", is_started.then_some("answered"));
    html! {
        <section {class} aria-label={texts::QUESTION_TITLE.say(language)}>
            <div class="question-head">
                <span>{ title.unwrap_or(kind.say(language)) }</span>
                // An embedded question cannot be opened again.
                if is_started || !browser::is_embedded() {
                    <IconButton icon={icons::close()} label={CLOSE.say(language)} onclick={onclose} />
                }
            </div>
            if let Some(working) = worksheet.clone() { <WorksheetNav {working} /> }
            <h2>{ glossary::text(page, &asked.question.text) }</h2>
            <div class="question-part">{ value_key(page, &asked.question) }</div>
            <div class="question-part">{ exercise.revision_notice(page) }</div>
            // Without these wrappers, Yew inserts a part's new elements at the end of the panel.
            <div class="question-part">{ content }</div>
            <div class="question-part">{ next }</div>
            <div><HandIn asked={asked.clone()} worksheet={worksheet.clone()} /></div>
            if is_started {
                <p class="ways-out">
                    <button type="button" class="text-link" onclick={onagain}>{ AGAIN.say(language) }</button>
                </p>
            }
        </section>
    }
}

/// Relates the letters in the picture to the numbers that the question's author has used.
fn value_key(page: &PageContext, question: &Question) -> Option<Html> {
    let options = match &question.asks {
        QuestionKind::Answers(answers) => &answers.options[..],
        QuestionKind::Task(_) => &[],
    };
    let texts = options.iter().map(|option| &option.text).chain([&question.text]);
    let renamed = (0..).zip(page.values.iter()).filter(|(value, name)| name.parse() != Ok(*value));
    let pairs = renamed.map(|(value, name): (u32, _)| format!("{name} = {value}"));
    let pairs = list(page.language, pairs);
    let key = say!(page.language, "Values in the picture: {pairs}.", "图中的值：{pairs}。");
    refers_to_numbers(texts, &page.values).then(|| html! { <p class="quiet">{ key }</p> })
}
