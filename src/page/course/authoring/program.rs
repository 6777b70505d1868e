//! The form for a programming task. Students start from the open program. The author's solution is
//! checked before the task's URL appears, and is not part of that URL.

use super::fields::{
    HINT_LABEL, OPTIONAL_PLACEHOLDER, TASK_LABEL, checkbox, on_input_value, render_question_url,
    signature_option, text_field, update_draft_callback,
};
use crate::context::use_page_context;
use crate::platform::client::WorkerConnection;
use crate::share::ShareTarget;
use bivalent_wire::words::{Language, Phrase, property_name};
use bivalent_wire::{
    Answer, Command, FaultBudget, Question, QuestionKind, RunView, TaskAttempt, TaskRestrictions,
    TaskSpec, VerdictStatus,
};
use bivalent_wire::{phrase, say};
use yew::prelude::*;

/// The fault limits that an exercise's author can choose from, with their labels. All allow
/// timeouts, without which most programs do nothing.
const FAULT_BUDGET_PRESETS: [(Phrase, FaultBudget); 3] = [
    (
        phrase!("Delayed or lost messages", "消息延迟或丢失"),
        FaultBudget { timeouts: 2, ..NO_FAULTS },
    ),
    (
        phrase!("A duplicated message", "一条消息重复"),
        FaultBudget { timeouts: 1, duplicates: 1, ..NO_FAULTS },
    ),
    (
        phrase!("A process that crashes and restarts", "一个进程崩溃后重启"),
        FaultBudget { timeouts: 1, crashes: 1, ..NO_FAULTS },
    ),
];
const NO_FAULTS: FaultBudget = FaultBudget { crashes: 0, timeouts: 0, duplicates: 0, lies: 0 };

const ABOUT: Phrase = phrase!(
    "Solvers start from the program that is open now. Solve the task yourself first: your solution is checked, but not shared.",
    "解题者从当前打开的程序开始写。请先自己完成：你的解答会被检验，但不会公开。"
);
const TASK_PLACEHOLDER: Phrase =
    phrase!("Commit only if every process votes yes.", "全体赞成才能提交。");
const SOLUTION: Phrase = phrase!("The link of your solution", "你的解答的链接");
const TOLERATED_FAULTS: Phrase = phrase!("Faults to tolerate", "需要容忍的故障");
const TRYING: Phrase = phrase!("Checking your solution.", "正在检验你的解答。");
const ALREADY_SOLVED: Phrase = phrase!(
    "This program already solves the task. Remove a key part from the open program, then share it.",
    "这个程序已经完成了任务。请从打开的程序里去掉一个关键部分，再分享。"
);
const INCOMPLETE: Phrase = phrase!(
    "The link appears here once you enter a task and a solution.",
    "写好任务并给出解答，链接就会出现在这里。"
);

/// The number of steps for which the author's solution is run to find out which properties it
/// satisfies.
const ORDINARY_RUN_STEPS: u32 = 300;

#[derive(Clone, Default, PartialEq)]
struct ProgramTaskDraft {
    text: String,
    hint: String,
    solution: String,
    /// For each entry of [`FAULT_BUDGET_PRESETS`], whether a solution must tolerate it.
    tolerates: [bool; 3],
    signed: Option<String>,
}

impl ProgramTaskDraft {
    fn faults(&self) -> FaultBudget {
        let chosen = FAULT_BUDGET_PRESETS.iter().zip(self.tolerates).filter(|(_, is_on)| *is_on);
        chosen.fold(FaultBudget::default(), |all, ((_, one), _)| FaultBudget {
            crashes: all.crashes.max(one.crashes),
            timeouts: all.timeouts.max(one.timeouts),
            duplicates: all.duplicates.max(one.duplicates),
            lies: all.lies,
        })
    }

    fn question(&self, condition: String) -> Question {
        let means =
            TaskRestrictions { program: Some(self.faults()), ..TaskRestrictions::default() };
        let hint = Some(self.hint.clone()).filter(|hint| !hint.trim().is_empty());
        let question =
            Question::new(&self.text, QuestionKind::Task(TaskSpec { condition, means, hint }));
        Question { signed: self.signed.clone(), ..question }
    }
}

/// Returns the condition that all of the run's properties hold, or an error that names one that
/// does not.
fn all_hold_condition(view: &RunView, language: Language) -> Result<String, String> {
    if let Some(property) =
        view.lanes.iter().find(|property| property.verdict != VerdictStatus::Holds)
    {
        let title = property_name(language, &property.title);
        let why = &property.why;
        return Err(say!(
            language,
            "A normal run of your solution does not satisfy {title}: {why}",
            "你的解答在普通的运行中不满足{title}：{why}"
        ));
    }
    let conditions = view.lanes.iter().map(|property| format!("{} is holds", property.name));
    Ok(conditions.collect::<Vec<_>>().join(" and "))
}

#[derive(PartialEq, Properties)]
pub struct ProgramFormProps {
    pub given: ShareTarget,
}

#[component]
pub fn ProgramForm(props: &ProgramFormProps) -> Html {
    let language = use_page_context().language;
    let given = &props.given;
    let draft = use_state_eq(ProgramTaskDraft::default);
    let solution = Some(draft.solution.trim().to_owned()).filter(|link| !link.is_empty());
    let goal = use_goal(solution.clone(), language);
    let refused = goal.as_ref().and_then(|goal| goal.clone().err());
    let task = goal.and_then(Result::ok).and_then(|goal| {
        // The task's text does not matter for the check.
        let question =
            ProgramTaskDraft { text: "-".to_owned(), ..(*draft).clone() }.question(goal.clone());
        Some((goal, question.in_link(&given.link)?))
    });
    let link = task.as_ref().map(|(_, link)| link.clone());
    let solved = use_attempt_result(solution, link.clone(), language);
    let begun = use_attempt_result(Some(given.link.to_string()), link, language);
    let fault_checkbox = |(nth, (title, _)): (usize, &(Phrase, FaultBudget))| {
        let onset = update_draft_callback(&draft, move |draft, is_on| draft.tolerates[nth] = is_on);
        checkbox(title.say(language), draft.tolerates[nth], onset)
    };
    let change = |set: fn(&mut ProgramTaskDraft, String)| update_draft_callback(&draft, set);
    let onsign = update_draft_callback(&draft, |draft, signed| draft.signed = signed);
    html! {
        <>
            <p class="quiet">{ ABOUT.say(language) }</p>
            { text_field(TASK_LABEL.say(language), TASK_PLACEHOLDER.say(language), change(|draft, text| draft.text = text)) }
            <label class="ask-text">
                { SOLUTION.say(language) }
                <input type="text" placeholder="#v1/own?code=…" oninput={on_input_value(change(|draft, text| draft.solution = text))} />
            </label>
            <fieldset class="ask-ticks">
                <legend>{ TOLERATED_FAULTS.say(language) }</legend>
                { for FAULT_BUDGET_PRESETS.iter().enumerate().map(fault_checkbox) }
            </fieldset>
            <label class="ask-text">
                { HINT_LABEL.say(language) }
                <input type="text" maxlength="300" placeholder={OPTIONAL_PLACEHOLDER.say(language)}
                    oninput={on_input_value(change(|draft, text| draft.hint = text))} />
            </label>
            { signature_option(language, draft.signed.as_ref(), onsign) }
            { match (&task, solved, begun) {
                _ if draft.solution.trim().is_empty() => status_line(INCOMPLETE.say(language)),
                _ if refused.is_some() => html! { <p class="warning" role="status">{ refused }</p> },
                (Some(_), Some(Err(why)), _) => html! { <p class="warning" role="status">{ why }</p> },
                (Some(_), Some(Ok(())), Some(Ok(()))) => {
                    html! { <p class="warning" role="status">{ ALREADY_SOLVED.say(language) }</p> }
                }
                (Some((goal, _)), Some(Ok(())), Some(Err(_))) => {
                    render_question_url(given, draft.question(goal.clone()), &given.link, INCOMPLETE.say(language))
                }
                _ => status_line(TRYING.say(language)),
            } }
        </>
    }
}

fn status_line(text: &'static str) -> Html {
    html! { <p class="quiet" role="status">{ text }</p> }
}

/// Runs the author's solution and returns the task's goal condition, or an error if a property does
/// not hold.
#[hook]
fn use_goal(solution: Option<String>, language: Language) -> Option<Result<String, String>> {
    let goal = use_state_eq(|| None::<Result<String, String>>);
    let work = use_mut_ref(|| None::<WorkerConnection>);
    use_effect_with((solution, language), {
        let goal = goal.setter();
        move |&(ref solution, language)| {
            goal.set(None);
            let engine = solution.clone().and_then(|link| {
                let commands =
                    vec![Command::Open { link }, Command::Seek { step: ORDINARY_RUN_STEPS }];
                WorkerConnection::for_commands(language, commands, move |answer| match answer {
                    Ok(Answer::View(view)) => goal.set(Some(all_hold_condition(&view, language))),
                    Ok(_) => {}
                    Err(why) => goal.set(Some(Err(why))),
                })
            });
            work.replace(engine);
        }
    });
    (*goal).clone()
}

/// Checks whether the program encoded in the URL `program` solves a task. Returns `None` until the
/// result is known.
#[hook]
fn use_attempt_result(
    program: Option<String>,
    task: Option<String>,
    language: Language,
) -> Option<Result<(), String>> {
    let judged = use_state_eq(|| None::<Result<(), String>>);
    let work = use_mut_ref(|| None::<WorkerConnection>);
    use_effect_with((program.zip(task), language), {
        let judged = judged.setter();
        move |(asked, language)| {
            judged.set(None);
            let engine = asked.clone().and_then(|(link, task)| {
                let commands = vec![Command::Open { link }, Command::Attempt { task }];
                WorkerConnection::for_commands(*language, commands, move |answer| {
                    judged.set(match answer {
                        Ok(Answer::Attempted(TaskAttempt { solved: true, .. })) => Some(Ok(())),
                        Ok(Answer::Attempted(attempt)) => {
                            Some(Err(attempt.refused.unwrap_or_default()))
                        }
                        Ok(_) => None,
                        Err(why) => Some(Err(why)),
                    });
                })
            });
            work.replace(engine);
        }
    });
    (*judged).clone()
}
