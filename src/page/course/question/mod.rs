//! The panel for the question or task in a scenario URL. The page shows it beside the card or in
//! the workbench's side panel, and an embed above the run.

mod answers;
mod built_in;
mod hand_in;
mod handed_in;
mod task;

use self::answers::answer_section;
use self::built_in::use_built_in_exercise;
use self::hand_in::HandIn;
use self::handed_in::RestoreWork;
use self::task::{HandedInResult, TaskSection};
use super::worksheet::{render_next_button, worksheet_nav};
use crate::components::{icon_button, icons, quiet_line, text_button};
use crate::context::{PageContext, use_page_context};
use crate::glossary;
use crate::platform::{listeners, location, scroll};
use crate::state::worksheet::OpenWorksheet;
use crate::state::{CourseAction, HandedInWork, OpenQuestion, PageState, progress};
use crate::texts;
use bivalent_wire::QuestionKind;
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase, list, refers_to_numbers};
use bivalent_wire::{Question, say};
use yew::prelude::*;

const TASK: Phrase = phrase!("Task", "任务");
const RESTART_RUN: Phrase = phrase!("Restart the run", "重新运行");
const CLOSE: Phrase = phrase!("Close the question", "关闭问题");
const UNSAVED: Phrase = phrase!(
    "Your progress is not being saved: this browser's storage is full or blocked. Copy the link to hand in before you leave or reload the page.",
    "你的进度没有被保存：浏览器的存储空间已满或被禁用。离开或重新加载页面之前，请先复制要提交的链接。"
);

/// Renders the open question, if any.
pub fn render_question_panel(state: &PageState) -> Html {
    let Some(asked) = state.course.open_question.clone() else { return html! {} };
    let is_busy = state.overlay_network().is_some_and(|overlay| overlay.view.work.is_some());
    let link = state.scenario_url().filter(|_| !is_busy).cloned().map(AttrValue::from);
    let key = asked.opened.clone();
    let worksheet = state.course.open_worksheet.clone();
    let handed_in = state.course.handed_in_work();
    html! { <QuestionPanel {key} {asked} {link} {worksheet} {handed_in} /> }
}

#[derive(PartialEq, Properties)]
struct QuestionProps {
    asked: OpenQuestion,
    /// The URL of the open document, or `None` if there is none or it is still computing.
    link: Option<AttrValue>,
    /// The worksheet that contains the question, if any.
    worksheet: Option<OpenWorksheet>,
    handed_in: Option<HandedInWork>,
}

#[component]
fn QuestionPanel(props: &QuestionProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let QuestionProps { asked, link, worksheet, handed_in } = props;
    let exercise = use_built_in_exercise(asked.link.clone());
    let asked = &exercise.translate(asked);
    let is_own = handed_in.is_none();
    let shown = link.as_deref().unwrap_or_default();
    let is_solved = asked.is_solved_in(shown);
    let is_done = is_solved || asked.answer.is_some();

    let (kind, content) = match asked.question.asks.clone() {
        QuestionKind::Answers(answers) => {
            (texts::QUESTION_TITLE, answer_section(page, asked, &answers))
        }
        QuestionKind::Task(task) => {
            let (asked, link) = (asked.clone(), link.clone());
            match is_own {
                true => (TASK, html! { <TaskSection {asked} {task} {link} {is_solved} /> }),
                false => (TASK, html! { <HandedInResult {asked} {task} {link} {is_solved} /> }),
            }
        }
    };
    let title = match worksheet {
        Some(sheet) => sheet_title(&sheet.worksheet.title, language),
        None => exercise.title.as_deref(),
    };
    let next = match worksheet {
        Some(sheet) => Some(render_next_button(page, sheet)),
        None if is_done && is_own => exercise.next_button(page),
        None => None,
    };
    let hand_in = match handed_in.clone() {
        // An embed has no storage to restore the work to.
        Some(work) => html! { if !location::is_embedded() { <RestoreWork {work} /> } },
        None => {
            let is_earlier = asked.hands_in_earlier_work(shown);
            html! { <HandIn asked={asked.clone()} worksheet={worksheet.clone()} {is_earlier} /> }
        }
    };
    // A worksheet's navigation has the name.
    let author =
        handed_in.as_ref().filter(|work| !work.is_worksheet()).map(|work| match &*work.by {
            "" => say!(language, "Handed in without a name", "提交时没有署名"),
            by => say!(language, "Handed in by {by}", "{by} 提交的解答"),
        });

    use_effect_with(page.session.clone(), |session| {
        let session = session.clone();
        listeners::add_removable_listener("storage", move |_| {
            session.dispatch(CourseAction::ReloadProgress)
        })
    });
    let has_work = is_own && (worksheet.is_some() || asked.submission_url("").is_some());
    let is_unsaved = *use_memo((has_work, asked.saved.clone()), |(has_work, _)| {
        *has_work && !location::is_embedded() && !progress::is_all_work_saved()
    });

    // On a phone, the result would appear below the visible part of the text.
    use_effect_with(is_done, |is_done| {
        if *is_done {
            scroll::scroll_to_selector(".question-remark, .question .met", ".exercise-text");
        }
    });

    let start = asked.link.clone();
    let onagain = page.session.callback(move |session| session.open_single_scenario(&start));
    let onclose = page.session.callback(|session| session.close_question());
    let is_started = !asked.is_unanswered();
    // The editor keeps its text, and has its own button for the original program.
    let again = if asked.asks_for_program() { RESTART_RUN } else { texts::START_OVER_LABEL };
    let class = classes!("question", is_started.then_some("answered"));
    html! {
        <section {class} aria-label={texts::QUESTION_TITLE.say(language)}>
            <div class="question-head">
                <span>{ title.unwrap_or(kind.say(language)) }</span>
                // An embedded question cannot be opened again.
                if is_started || !location::is_embedded() {
                    { icon_button(icons::close(), CLOSE.say(language), onclose) }
                }
            </div>
            if let Some(working) = worksheet { { worksheet_nav(page, working) } }
            if let Some(author) = author { <p class="worksheet quiet">{ author }</p> }
            <div>if is_unsaved { <p class="worksheet warning" role="alert">{ UNSAVED.say(language) }</p> }</div>
            <h2>{ glossary::text(page, &asked.question.text) }</h2>
            <div class="question-part">{ value_key(page, &asked.question) }</div>
            <div class="question-part">{ exercise.revision_notice(page).filter(|_| is_own) }</div>
            // Without these wrappers, Yew inserts a part's new elements at the end of the panel.
            <div class="question-part">{ content }</div>
            <div class="question-part">{ next }</div>
            <div>{ hand_in }</div>
            if is_started && is_own {
                <p class="ways-out">
                    { text_button("text-link", again.say(language), onagain) }
                </p>
            }
        </section>
    }
}

/// Returns a worksheet's title, if it has one. The default title follows the page's language.
fn sheet_title(title: &str, language: Language) -> Option<&str> {
    let default = texts::EXERCISES_LABEL;
    if [Language::English, Language::Chinese].iter().any(|it| default.say(*it) == title) {
        return Some(default.say(language));
    }
    Some(title).filter(|title| !title.is_empty())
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
    refers_to_numbers(texts, &page.values).then(|| quiet_line(&key))
}
