//! Student tasks embedded in scenario links: grading a solution, and proposing tasks to an author.

mod authoring;
mod checklist;
mod goals;
mod inputs;
mod interventions;
mod limits;
mod omissions;
mod outcome;
mod program;
mod refusal;
mod rules;
mod worlds;

pub use authoring::propose_tasks;
pub use checklist::checklist;
pub use interventions::{LinkInterventions, count_by_category};
pub use outcome::outcome;

use self::interventions::{count_crashes, first_beyond_timing};
use self::program::ProgramTask;
use crate::{Condition, Document, Session};
use bivalent_wire::link::fragment::{LinkEncoding, unseal};
use bivalent_wire::words::{Language, LocalizedError, Phrase};
use bivalent_wire::{
    Question, QuestionKind, TaskAttempt, TaskRestrictions, TaskSpec, TaskWorlds, without_question,
};
use bivalent_wire::{phrase, say};

const NO_TASK: Phrase = phrase!("this link has no task", "这个链接没有布置任务");
const SETTINGS_CHANGED: Phrase = phrase!(
    "The settings were changed, but the task requires the original ones.",
    "设置被改动过，而任务针对的是原来的设置。"
);
const PREFIX_CHANGED: Phrase =
    phrase!("The interventions given with the task were changed.", "题目已有的干预被改动了。");

/// Grades the open document as a solution of the task embedded in the URL `task`. If that is a
/// programming task without worlds, a solution also gets the worlds that it passes.
///
/// # Errors
/// Returns an error if the URL has no task or its task cannot be parsed.
pub fn attempt(
    task: &str,
    opened: &mut Document,
    language: Language,
) -> Result<TaskAttempt, String> {
    let (set, start) = assignment(task, language)?;
    let mut attempt = grade(&set, &start, opened, language)?;

    if attempt.solved && set.means.program.is_some() && set.means.worlds == TaskWorlds::NONE {
        let condition = parse_condition(&set, language)?;
        let task = ProgramTask::new(&condition, set.means, &start, language)?;
        attempt.worlds = task.worlds_for(&opened.link(LinkEncoding::Readable))?;
    }
    Ok(attempt)
}

fn parse_condition(task: &TaskSpec, language: Language) -> Result<Condition, String> {
    task.condition.parse().map_err(|error: crate::ConditionError| error.explain(language))
}

/// Parses the task embedded in a task or solution URL, and returns it with the URL of its starting
/// scenario.
fn assignment(task: &str, language: Language) -> Result<(TaskSpec, String), String> {
    let question = Question::of_link(task).map_err(|error| error.explain(language))?;
    let Some(Question { asks: QuestionKind::Task(assignment), solution, .. }) = question else {
        return Err(NO_TASK.say(language).to_owned());
    };
    let start = solution.map_or_else(|| without_question(&unseal(task)).to_owned(), |it| it.start);
    Ok((assignment, start))
}

/// Grades the open document as a solution of `assignment`, whose starting scenario is the URL
/// `start`.
///
/// # Errors
/// Returns an error if the task's condition or URL cannot be parsed.
pub fn grade(
    assignment: &TaskSpec,
    start: &str,
    opened: &mut Document,
    language: Language,
) -> Result<TaskAttempt, String> {
    let condition = parse_condition(assignment, language)?;
    if assignment.means.program.is_some() {
        let task = ProgramTask::new(&condition, assignment.means, start, language)?;
        return task.grade(&opened.link(LinkEncoding::Readable));
    }
    let begin = LinkInterventions::read(start, language)?;
    let now = LinkInterventions::read(&opened.link(LinkEncoding::Readable), language)?;
    let is_met = condition.holds(&opened.facts(language));
    let run = opened.run(language).ok().map(|run| &*run);
    Ok(grade_run(assignment.means, is_met, &begin, now, run, language))
}

/// Grades a run by whether it meets the task's goal and uses only the user actions that the task
/// allows. `run` describes those actions, unless the document is of another kind.
pub(super) fn grade_run(
    means: TaskRestrictions,
    is_met: bool,
    begin: &LinkInterventions,
    now: LinkInterventions,
    run: Option<&Session>,
    language: Language,
) -> TaskAttempt {
    let own = now.added_since(begin);
    let refused = match &own {
        _ if begin.settings != now.settings && !means.setup => {
            Some(SETTINGS_CHANGED.say(language).into())
        }
        None if begin.settings == now.settings => Some(PREFIX_CHANGED.say(language).to_owned()),
        own => violated_restriction(means, own.as_deref().unwrap_or(&now.acts), run, language),
    };
    let own = own.unwrap_or(now.acts);
    TaskAttempt {
        solved: is_met && refused.is_none(),
        refused,
        acts: own.len() as u32,
        means: count_by_category(&own, language),
        ..TaskAttempt::default()
    }
}

/// Describes the first restriction of the task that the student's actions violate, if any.
fn violated_restriction(
    means: TaskRestrictions,
    own: &[(u32, String)],
    run: Option<&Session>,
    language: Language,
) -> Option<String> {
    if means.only_timing
        && let Some((step, intervention)) = first_beyond_timing(own)
    {
        let event = run.and_then(|run| run.events(*step, step + 1, language).events.pop());
        let text = event.map_or_else(|| intervention.clone(), |event| event.text);
        return Some(say!(
            language,
            "Only delays, pauses and reordering are allowed, but step {step} is: {text}",
            "只允许推迟、暂停和改变顺序，而第 {step} 步是：{text}"
        ));
    }
    let crashes = count_crashes(own);
    if let Some(most) = means.crashes.filter(|most| crashes > *most) {
        return Some(say!(
            language,
            "Crashes allowed: {most}. There were {crashes}.",
            "允许崩溃 {most} 次，实际有 {crashes} 次。"
        ));
    }
    let acts = own.len();
    let most = means.acts.filter(|most| acts > *most as usize)?;
    Some(say!(
        language,
        "Interventions allowed: {most}. There were {acts}.",
        "允许干预 {most} 次，实际有 {acts} 次。"
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    const START: &str = "#v1/attempts?n=3&rule=all-but-one&values=odd-one-out";
    const SOLUTION: &str =
        "#v1/attempts?n=3&rule=all-but-one&values=odd-one-out&do=1:delay.0-2.300&at=9";

    fn tried(means: TaskRestrictions, start: &str, solution: &str) -> TaskAttempt {
        let condition = "agreement is violated".to_owned();
        let assignment = TaskSpec { condition, means, ..TaskSpec::default() };
        let mut opened = Document::open(solution).expect("the link is good");
        grade(&assignment, start, &mut opened, Language::English).expect("the task is good")
    }

    #[test]
    fn task_is_solved_only_by_allowed_interventions() {
        let free = TaskRestrictions::default();
        assert!(!tried(free, START, START).solved, "nothing was done yet");
        let TaskAttempt { solved, acts, means, .. } = tried(free, START, SOLUTION);
        assert_eq!((solved, acts, means), (true, 1, vec![("timing".to_owned(), 1)]));
        let other_rule = "#v1/attempts?n=3&rule=own&values=odd-one-out&at=5";
        let refused = tried(free, START, other_rule);
        assert!(!refused.solved && refused.refused.is_some(), "{refused:?}");
        assert!(tried(TaskRestrictions { setup: true, ..free }, START, other_rule).solved);
        let crashed = format!("{START}&do=1:delay.0-2.300;12:crash.0&at=12");
        assert!(tried(free, START, &crashed).solved);
        for strict in [
            TaskRestrictions { only_timing: true, ..free },
            TaskRestrictions { crashes: Some(0), ..free },
            TaskRestrictions { acts: Some(1), ..free },
        ] {
            assert!(tried(strict, START, SOLUTION).solved, "{strict:?}");
            let refused = tried(strict, START, &crashed);
            assert!(!refused.solved && refused.refused.is_some(), "{strict:?} {refused:?}");
        }
    }

    #[test]
    fn solution_must_keep_the_given_interventions() {
        let start = "#v1/attempts?n=3&rule=all-but-one&values=odd-one-out&do=1:pause.1&at=1";
        let kept = "#v1/attempts?n=3&rule=all-but-one&values=odd-one-out&do=1:pause.1;2:delay.0-2.300;3:resume.1&at=12";
        let attempt = tried(TaskRestrictions::default(), start, kept);
        assert_eq!((attempt.refused, attempt.acts), (None, 2));
        let attempt = tried(TaskRestrictions::default(), start, SOLUTION);
        assert_eq!(attempt.refused.as_deref(), Some(PREFIX_CHANGED.say(Language::English)));
    }
}
