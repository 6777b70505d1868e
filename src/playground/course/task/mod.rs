//! Tasks embedded in links: grading a solution, and proposing tasks to an author.

mod aims;
mod checklist;
mod deeds;
mod outcome;
mod pose;
mod program;

pub use checklist::checklist;
pub use deeds::{Deeds, tally};
pub use outcome::outcome;
pub use pose::pose;

use crate::{Condition, OpenError, Opened};
use bivalent_wire::fragment::Form;
use bivalent_wire::words::{Explain, Language, Phrase};
use bivalent_wire::{Asks, Assignment, Attempt, Judgement, Means, Question, without_question};
use bivalent_wire::{phrase, say};

const NO_TASK: Phrase = phrase!("this link sets no task", "这个链接没有布置任务");
const SETTINGS: Phrase = phrase!(
    "The settings were changed, and the task is about the run with its own.",
    "设置被改动过，而任务针对的是原来的设置。"
);
const BEFORE: Phrase = phrase!(
    "What had been done before the task began is a part of it, and was changed.",
    "任务开始之前已经发生的事情是题目的一部分，却被改动了。"
);

/// Grades the open document as a solution of the task in the link `task`.
///
/// # Errors
/// Returns an error if the link has no task or its task cannot be parsed.
pub fn attempt(task: &str, opened: &mut Opened, language: Language) -> Result<Attempt, String> {
    let (set, start) = assignment(task, language)?;
    judge(&set, &start, opened, language)
}

/// Parses the task that a link sets or solves, and returns it with its starting link.
fn assignment(task: &str, language: Language) -> Result<(Assignment, String), String> {
    let question = Question::of_link(task).map_err(|error| error.explain(language))?;
    let Some(Question { asks: Asks::Task(set), solution, .. }) = question else {
        return Err(NO_TASK.say(language).to_owned());
    };
    Ok((set, solution.map_or_else(|| without_question(task).to_owned(), |it| it.start)))
}

/// Grades the open document as a solution of a task that starts at the link `start`.
///
/// # Errors
/// Returns an error if the task's condition or link cannot be parsed.
pub fn judge(
    set: &Assignment,
    start: &str,
    opened: &mut Opened,
    language: Language,
) -> Result<Attempt, String> {
    let condition: Condition =
        set.condition.parse().map_err(|error: crate::BadCondition| error.explain(language))?;
    if let Some(faults) = set.means.program {
        return program::judge(&condition, faults, start, &opened.link(Form::Readable), language);
    }
    let read = |link: &str| Deeds::of(link).map_err(|error: OpenError| error.explain(language));
    let (begin, now) = (read(start)?, read(&opened.link(Form::Readable))?);
    let judgement = condition.judge(&opened.facts(language));
    Ok(judge_run(set.means, judgement, &begin, now, opened, language))
}

/// Combines the result of a task's condition with its restrictions on interventions.
fn judge_run(
    means: Means,
    Judgement { met, progress }: Judgement,
    begin: &Deeds,
    now: Deeds,
    opened: &mut Opened,
    language: Language,
) -> Attempt {
    let own = now.since(begin);
    let refused = match &own {
        _ if begin.settings != now.settings && !means.setup => Some(SETTINGS.say(language).into()),
        None if begin.settings == now.settings => Some(BEFORE.say(language).to_owned()),
        own => excess(means, own.as_deref().unwrap_or(&now.acts), opened, language),
    };
    let own = own.unwrap_or(now.acts);
    Attempt {
        solved: met && refused.is_none(),
        progress,
        refused,
        acts: own.len() as u32,
        means: tally(&own, language),
        bounds: None,
    }
}

/// Describes the first restriction of the task that the interventions violate, if any.
fn excess(
    means: Means,
    own: &[(u32, String)],
    opened: &mut Opened,
    language: Language,
) -> Option<String> {
    if means.only_timing
        && let Some((step, act)) = own.iter().find(|(_, act)| !deeds::is_timing(act))
    {
        let told = match opened {
            Opened::Run(run) => {
                run.events(*step, step + 1, language).events.pop().map(|it| it.text)
            }
            _ => None,
        };
        let told = told.unwrap_or_else(|| act.clone());
        return Some(say!(
            language,
            "Only delays, pauses and another order are allowed, but step {step} is: {told}",
            "只允许推迟、暂停和改变顺序，而第 {step} 步是：{told}"
        ));
    }
    let crashes = own.iter().filter(|(_, act)| deeds::is_crash(act)).count() as u32;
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
    const WAY: &str =
        "#v1/attempts?n=3&rule=all-but-one&values=odd-one-out&do=1:delay.0-2.300&at=9";

    fn tried(means: Means, start: &str, way: &str) -> Attempt {
        let condition = "agreement is violated".to_owned();
        let set = Assignment { condition, means, ..Assignment::default() };
        let mut opened = Opened::open(way).expect("the link is good");
        judge(&set, start, &mut opened, Language::English).expect("the task is good")
    }

    #[test]
    fn a_task_is_solved_by_what_it_allows_alone() {
        let free = Means::default();
        assert!(!tried(free, START, START).solved, "nothing was done yet");
        let Attempt { solved, acts, means, .. } = tried(free, START, WAY);
        assert_eq!((solved, acts, means), (true, 1, vec![("timing".to_owned(), 1)]));
        let other_rule = "#v1/attempts?n=3&rule=own&values=odd-one-out&at=5";
        let refused = tried(free, START, other_rule);
        assert!(!refused.solved && refused.refused.is_some(), "{refused:?}");
        assert!(tried(Means { setup: true, ..free }, START, other_rule).solved);
        let crashed = format!("{START}&do=1:delay.0-2.300;12:crash.0&at=12");
        assert!(tried(free, START, &crashed).solved);
        for strict in [
            Means { only_timing: true, ..free },
            Means { crashes: Some(0), ..free },
            Means { acts: Some(1), ..free },
        ] {
            assert!(tried(strict, START, WAY).solved, "{strict:?}");
            let refused = tried(strict, START, &crashed);
            assert!(!refused.solved && refused.refused.is_some(), "{strict:?} {refused:?}");
        }
    }

    #[test]
    fn what_the_task_began_with_stays() {
        let start = "#v1/attempts?n=3&rule=all-but-one&values=odd-one-out&do=1:pause.1&at=1";
        let kept = "#v1/attempts?n=3&rule=all-but-one&values=odd-one-out&do=1:pause.1;2:delay.0-2.300;3:resume.1&at=12";
        let attempt = tried(Means::default(), start, kept);
        assert_eq!((attempt.refused, attempt.acts), (None, 2));
        let attempt = tried(Means::default(), start, WAY);
        assert_eq!(attempt.refused.as_deref(), Some(BEFORE.say(Language::English)));
    }
}
