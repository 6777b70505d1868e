//! The tasks that are graded: the assigned ones, or else those that the submissions name.

use super::text;
use bivalent_playground::course::exercises;
use bivalent_playground::course::task::LinkInterventions;
use bivalent_wire::link::fragment::unseal;
use bivalent_wire::words::{Language, clip};
use bivalent_wire::{Question, Worksheet, say, without_question};
use std::collections::BTreeSet;

/// A question or task, with the link at which it starts.
#[derive(Clone, Debug)]
pub struct Task {
    pub question: Question,
    pub start: String,
    /// The name of a built-in exercise, in whatever language and edition.
    exercise: Option<&'static str>,
    /// A text that is equal for two tasks only if they are graded alike.
    pub key: String,
}

impl Task {
    pub fn new(question: Question, start: &str) -> Self {
        let question = Question { solution: None, ..question };
        let exercise = exercises::name_of(&question, start);
        let key = match exercise {
            Some(name) => format!("{name} {:?}", exercises::edition_of(name, &question, start)),
            None => match LinkInterventions::from_link(start) {
                Ok(parsed) => format!("{question:?} {parsed:?}"),
                Err(_) => format!("{question:?} {start}"),
            },
        };
        Self { question, start: start.to_owned(), exercise, key }
    }

    /// Returns the index of this task among the `assigned` ones, or else that of another edition.
    pub fn position_in(&self, assigned: &[Self]) -> Option<usize> {
        let is_edition = |it: &Self| self.exercise.is_some() && it.exercise == self.exercise;
        let same = assigned.iter().position(|it| it.key == self.key);
        same.or_else(|| assigned.iter().position(is_edition))
    }
}

/// Returns the tasks of the link that `--task` gives.
pub fn assigned_tasks(link: Option<&str>, language: Language) -> Result<Vec<Task>, String> {
    let Some(link) = link else { return Ok(Vec::new()) };
    if let Some(name) = exercises::unknown_name_in(link) {
        let name = text::replace_controls(&clip(&name));
        return Err(say!(
            language,
            "--task: there is no exercise `{name}`; `bivalent list exercises` prints their names",
            "--task：没有名为 `{name}` 的练习；`bivalent list exercises` 可以列出全部名称"
        ));
    }

    let sheet = exercises::sheet_of_address(link, language);
    let links = match Worksheet::of_link(sheet.as_deref().unwrap_or(link)) {
        Ok(Some(sheet)) => sheet.tasks,
        _ => vec![unseal(link)],
    };
    let read = |link: &String| {
        let question = Question::of_link(link).ok()??;
        Some(Task::new(question, without_question(link)))
    };
    links.iter().map(read).collect::<Option<Vec<_>>>().ok_or_else(|| {
        say!(
            language,
            "--task: this link contains no task, or is truncated",
            "--task：这个链接没有布置任务，或者被截断了"
        )
    })
}

/// Describes two tasks that a teacher would take for one, although they are graded differently.
pub fn find_lookalike(tasks: &[Task], language: Language) -> Option<String> {
    let (mut texts, mut names) = (BTreeSet::new(), BTreeSet::new());
    let task = tasks.iter().find(|task| {
        !texts.insert(&task.question.text) || task.exercise.is_some_and(|name| !names.insert(name))
    })?;

    let text = text::replace_controls(&clip(&task.question.text));
    Some(say!(
        language,
        "the submissions have different versions of the task “{text}”; give the assigned link with --task",
        "提交的解答对应“{text}”这道题的不同版本；请用 --task 指定布置的链接"
    ))
}
