//! Grades a program in a worker of its own, which leaves the open run as it is.

use crate::platform::job::use_worker_result;
use bivalent_wire::words::Language;
use bivalent_wire::{Answer, Command, TaskAttempt, TaskWorlds};
use yew::prelude::*;

/// Checks whether the program encoded in the URL `program` solves a task, and gives the `worlds` of
/// its [`TaskAttempt`] if so. Returns `None` until the result is known.
#[hook]
pub fn use_attempt_result(
    program: Option<String>,
    task: Option<String>,
    language: Language,
) -> Option<Result<TaskWorlds, String>> {
    let attempt = program.zip(task);
    let grade = |(link, task)| vec![Command::Open { link }, Command::GradeTask { task }];
    let commands = attempt.clone().map(grade);
    use_worker_result(attempt, commands, language, |answer, _| match answer {
        Answer::TaskGraded(TaskAttempt { solved: true, worlds, .. }) => Some(Ok(worlds)),
        Answer::TaskGraded(attempt) => Some(Err(attempt.refused.unwrap_or_default())),
        _ => None,
    })
}
