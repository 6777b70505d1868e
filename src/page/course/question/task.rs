//! Shows a task's goals and rules with their status, until it is solved.

use crate::components::{icons, on_set, quiet_span, render_success_status, text_button};
use crate::context::use_page_context;
use crate::course::attempt::use_attempt_result;
use crate::course::status_line;
use crate::state::{CourseAction, OpenQuestion};
use bivalent_wire::link::fragment::LinkFragment;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Answer, ChecklistItem, Command, TaskChecklist, TaskSpec, VerdictStatus};
use bivalent_wire::{phrase, say, without_question};
use yew::prelude::*;

const HINT: Phrase = phrase!("Hint", "提示");
const UNDO: Phrase = phrase!("Undo", "撤销");
const GOAL: Phrase = phrase!("Goal", "目标");
const PROGRAM_GOAL: Phrase = phrase!("In a normal run", "在普通的运行中");
const CONDITIONS: Phrase = phrase!("Conditions", "限制条件");
const EDIT: Phrase = phrase!(
    "Edit the program, then click “Find a counterexample”.",
    "修改程序，然后点击“寻找反例”。"
);
const GRADING: Phrase = phrase!("Checking the program…", "正在检验程序……");
const NOT_SOLVED: Phrase = phrase!("Not solved.", "未完成。");

#[derive(PartialEq, Properties)]
pub struct TaskSectionProps {
    pub asked: OpenQuestion,
    pub task: TaskSpec,
    /// The URL of the open document, or `None` while it is still computing.
    pub link: Option<AttrValue>,
    pub is_solved: bool,
}

#[component]
pub fn TaskSection(props: &TaskSectionProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let TaskSectionProps { asked, task, link, is_solved } = props;
    let is_program = task.means.program.is_some();

    // The checklist of a program takes a whole run to compute, and depends only on its code.
    let code =
        |link: &AttrValue| Some(LinkFragment::read(link).ok()?.field("code")?.to_owned().into());
    let subject = link.as_ref().filter(|_| is_program).and_then(code).or(link.clone());
    let TaskChecklist { goals, mut rules, refused, .. } = use_checklist(&asked.opened, subject);
    let is_refuted = link.as_ref().is_some_and(|link| asked.is_refuted_in(link));
    if let Some(search) = rules.last_mut().filter(|_| is_refuted) {
        search.status = VerdictStatus::Violated;
    }

    let has_hint = use_state_eq(|| false);
    let onundo = page.session.on_command(Command::Undo);
    let onhint = on_set(&has_hint, true);
    html! {
        <>
            if *is_solved {
                { render_success_status(language, true) }
            } else {
                { checks(if is_program { PROGRAM_GOAL } else { GOAL }, &goals, language) }
                { checks(CONDITIONS, &rules, language) }
                if let Some(refused) = refused {
                    <p class="warning" role="status">
                        { refused }{ " " }
                        { text_button("text-link", UNDO.say(language), onundo) }
                    </p>
                }
                <p class="quiet">
                    if is_program { { EDIT.say(language) }{ language.gap() } }
                    if let Some(hint) = &task.hint {
                        if *has_hint {
                            { hint }
                        } else {
                            { text_button("text-link", HINT.say(language), onhint) }
                        }
                    }
                </p>
            }
        </>
    }
}

/// The result of a solution that was handed in. What the visitor then does in its run changes nothing.
#[component]
pub fn HandedInResult(TaskSectionProps { asked, link, is_solved, .. }: &TaskSectionProps) -> Html {
    let language = use_page_context().language;
    let is_program = asked.asks_for_program();

    let program = is_program.then(|| without_question(&asked.opened).to_owned());
    let graded = use_attempt_result(program, Some(asked.link.clone()), language);
    let subject = link.is_some().then(AttrValue::default);
    let TaskChecklist { goals, rules, refused, .. } = use_checklist(&asked.opened, subject);

    let why = match graded {
        Some(Ok(_)) => return render_success_status(language, true),
        Some(Err(why)) => Some(why),
        None if is_program => return status_line(GRADING.say(language)),
        None if *is_solved => return render_success_status(language, true),
        None if link.is_none() || goals.is_empty() => return Html::default(),
        None => refused,
    };
    html! {
        <>
            <p class="warning" role="status"><b>{ NOT_SOLVED.say(language) }</b>{ language.gap() }{ why }</p>
            { checks(if is_program { PROGRAM_GOAL } else { GOAL }, &goals, language) }
            { checks(CONDITIONS, &rules, language) }
        </>
    }
}

/// A titled list of conditions, each with its state.
fn checks(title: Phrase, checks: &[ChecklistItem], language: Language) -> Html {
    let item = |ChecklistItem { text, status, current }: &ChecklistItem| {
        let state = match status {
            VerdictStatus::Holds => phrase!("met", "已满足"),
            VerdictStatus::Violated => phrase!("violated", "已违反"),
            _ => phrase!("not met yet", "尚未满足"),
        };
        html! {
            <li class={classes!("goal", format!("verdict-{status}"))}>
                <span role="img" aria-label={state.say(language)}>{ icons::verdict(*status) }</span>
                <span>
                    { text }
                    if let Some(current) = current.filter(|_| *status != VerdictStatus::Holds) {
                        { quiet_span(&say!(language, " (now {current})", "（当前为 {current}）")) }
                    }
                </span>
            </li>
        }
    };
    html! {
        if !checks.is_empty() {
            <div class="checklist">
                <b aria-hidden="true">{ title.say(language) }</b>
                <ul class="plain" aria-label={title.say(language)}>{ for checks.iter().map(item) }</ul>
            </div>
        }
    }
}

/// Checks the open document against a task whenever `subject` changes. The first solution is
/// recorded, regardless of later changes.
#[hook]
fn use_checklist(task: &str, subject: Option<AttrValue>) -> TaskChecklist {
    let page = use_page_context();
    let checklist = use_state_eq(TaskChecklist::default);
    let set_checklist = checklist.setter();
    let inputs = (subject, task.to_owned(), page.language, page.session.worker_restart_count());
    use_effect_with(inputs, move |(subject, task, ..)| {
        if subject.is_none() {
            return;
        }
        let (check, task) = (Command::Checklist { task: task.clone() }, task.clone());
        page.session.send_request_then(check, move |session, answer| {
            let Answer::Checklist(now) = answer else { return };
            // Responses come in order, so the current URL is that of the run that was checked.
            if now.solved {
                let run_link = session.current_scenario_url();
                session.dispatch(CourseAction::Solve { task, run_link });
            }
            set_checklist.set(now.clone());
        });
    });
    (*checklist).clone()
}
