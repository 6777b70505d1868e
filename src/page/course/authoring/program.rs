//! The form for a programming task. Students start from the open program. The author's solution is
//! checked before the task's URL appears, and is not part of that URL.

use super::fields::{checkbox, render_question_url, update_draft_callback};
use super::task::{TaskDraft, TaskFormProps};
use crate::context::use_page_context;
use crate::course::attempt::use_attempt_result;
use crate::course::{line_field, status_line, warning_line};
use crate::platform::job::use_worker_result;
use bivalent_portfolio::tuning::ORDINARY_RUN_STEPS;
use bivalent_wire::words::{Language, Phrase, property_name};
use bivalent_wire::{
    Answer, Command, FaultBudget, Question, RunView, TaskRestrictions, TaskWorlds, VerdictStatus,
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

pub const ABOUT: Phrase = phrase!(
    "Solvers start from the program that is open now. Solve the task yourself first: your solution is checked, but not shared.",
    "解题者从当前打开的程序开始写。请先自己完成：你的解答会被检验，但不会公开。"
);
pub const TASK_PLACEHOLDER: Phrase =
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

/// The fields that only a programming task has.
#[derive(Clone, Default, PartialEq)]
pub struct ProgramDraft {
    solution: String,
    /// For each entry of [`FAULT_BUDGET_PRESETS`], whether a solution must tolerate it.
    tolerates: [bool; 3],
}

impl ProgramDraft {
    fn restrictions(&self, worlds: TaskWorlds) -> TaskRestrictions {
        let chosen = FAULT_BUDGET_PRESETS.iter().zip(self.tolerates).filter(|(_, is_on)| *is_on);
        let faults = chosen.fold(FaultBudget::default(), |all, ((_, one), _)| FaultBudget {
            crashes: all.crashes.max(one.crashes),
            timeouts: all.timeouts.max(one.timeouts),
            duplicates: all.duplicates.max(one.duplicates),
            lies: all.lies,
        });
        TaskRestrictions { program: Some(faults), worlds, ..TaskRestrictions::default() }
    }
}

/// Returns the condition that all of the run's properties hold, or an error that names one that
/// does not.
fn all_hold_condition(view: &RunView, language: Language) -> Result<String, String> {
    if let Some(property) = view.properties.iter().find(|it| it.verdict != VerdictStatus::Holds) {
        let title = property_name(language, &property.title);
        let why = &property.why;
        return Err(say!(
            language,
            "A normal run of your solution does not satisfy {title}: {why}",
            "你的解答在普通的运行中不满足{title}：{why}"
        ));
    }
    let conditions = view.properties.iter().map(|property| format!("{} is holds", property.name));
    Ok(conditions.collect::<Vec<_>>().join(" and "))
}

/// Returns the task to hand out, given the grades of the author's solution and of the starter, or
/// the reason why there is none. Returns `None` while a grade is missing.
fn checked_task(
    draft: &TaskDraft,
    goal: &str,
    grades: [Option<Result<TaskWorlds, String>>; 2],
    language: Language,
) -> Option<Result<Question, String>> {
    let [solution, starter] = grades;
    Some(match solution? {
        Err(why) => Err(why),
        Ok(_) if starter.as_ref()?.is_ok() => Err(ALREADY_SOLVED.say(language).to_owned()),
        Ok(worlds) => Ok(draft.question(goal.to_owned(), draft.program.restrictions(worlds))),
    })
}

#[component]
pub fn ProgramForm(props: &TaskFormProps) -> Html {
    let language = use_page_context().language;
    let TaskFormProps { given, draft } = props;
    let program = &draft.program;
    let solution = Some(program.solution.trim().to_owned()).filter(|link| !link.is_empty());
    let goal = use_goal(solution.clone(), language);
    let link = goal.clone().and_then(Result::ok).and_then(|goal| {
        // The task's words do not matter for the check.
        let question = TaskDraft::default().question(goal, program.restrictions(TaskWorlds::NONE));
        Question { text: "-".to_owned(), ..question }.in_link(&given.link)
    });
    let solved = use_attempt_result(solution, link.clone(), language);
    let begun = use_attempt_result(Some(given.link.to_string()), link, language);
    let task = goal.and_then(|goal| match goal {
        Ok(goal) => checked_task(draft, &goal, [solved, begun], language),
        Err(why) => Some(Err(why)),
    });

    let fault_checkbox = |(nth, (title, _)): (usize, &(Phrase, FaultBudget))| {
        let onset =
            update_draft_callback(draft, move |draft, is_on| draft.program.tolerates[nth] = is_on);
        checkbox(title.say(language), program.tolerates[nth], onset)
    };
    let onsolution = update_draft_callback(draft, |draft, link| draft.program.solution = link);
    html! {
        <>
            { line_field(SOLUTION.say(language), &program.solution, None, Some("#v1/own?code=…"), onsolution) }
            <fieldset class="ask-ticks">
                <legend>{ TOLERATED_FAULTS.say(language) }</legend>
                { for FAULT_BUDGET_PRESETS.iter().enumerate().map(fault_checkbox) }
            </fieldset>
            { match task {
                _ if program.solution.trim().is_empty() => status_line(INCOMPLETE.say(language)),
                None => status_line(TRYING.say(language)),
                Some(Err(why)) => warning_line(&why),
                Some(Ok(task)) => render_question_url(given, task, &given.link, INCOMPLETE, language),
            } }
        </>
    }
}

/// Runs the author's solution and returns the task's goal condition, or an error if a property does
/// not hold.
#[hook]
fn use_goal(solution: Option<String>, language: Language) -> Option<Result<String, String>> {
    let commands = solution
        .clone()
        .map(|link| vec![Command::Open { link }, Command::Seek { step: ORDINARY_RUN_STEPS }]);
    use_worker_result(solution, commands, language, |answer, language| match answer {
        Answer::View(view) => Some(all_hold_condition(&view, language)),
        _ => None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivalent_wire::{QuestionKind, World};

    #[test]
    fn link_of_a_new_task_has_the_worlds_that_its_solution_passed() {
        let mut worlds = TaskWorlds::NONE;
        worlds.insert(World::from_name("down.1").expect("a world"));
        let task_for = |starter| {
            let grades = [Some(Ok(worlds)), starter];
            checked_task(&TaskDraft::default(), "termination is holds", grades, Language::English)
        };

        assert_eq!(task_for(None), None, "the starter is still being checked");
        assert_eq!(task_for(Some(Ok(worlds))), Some(Err(ALREADY_SOLVED.en.to_owned())));

        let task = task_for(Some(Err("unfinished".to_owned()))).expect("checked").expect("a task");
        let link = Question { text: "Agree".to_owned(), ..task }.in_link("#v1/own?n=3");
        let read = Question::of_link(&link.expect("a link")).expect("readable").expect("a task");
        let QuestionKind::Task(task) = read.asks else { panic!("it is no task") };
        assert_eq!(task.means.worlds, worlds);
    }
}
