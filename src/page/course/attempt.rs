//! Grades a program in a worker of its own, which leaves the open run as it is.

use crate::platform::client::WorkerConnection;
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
    let commands = program
        .clone()
        .zip(task.clone())
        .map(|(link, task)| vec![Command::Open { link }, Command::GradeTask { task }]);
    use_worker_result(program.zip(task), commands, language, |answer, _| match answer {
        Answer::TaskGraded(TaskAttempt { solved: true, worlds, .. }) => Some(Ok(worlds)),
        Answer::TaskGraded(attempt) => Some(Err(attempt.refused.unwrap_or_default())),
        _ => None,
    })
}

/// Runs `commands` in a worker of their own whenever `inputs` or the language change. Returns what
/// `read` makes of the last answer, or the worker's error, and `None` until then.
#[hook]
pub fn use_worker_result<I: PartialEq + 'static, T: Clone + PartialEq + 'static>(
    inputs: I,
    commands: Option<Vec<Command>>,
    language: Language,
    read: fn(Answer, Language) -> Option<Result<T, String>>,
) -> Option<Result<T, String>> {
    let result = use_state_eq(|| None);

    let set_result = result.setter();
    use_effect_with((inputs, language), move |_| {
        set_result.set(None);
        let receive = move |answer| match answer {
            Ok(answer) => set_result.set(read(answer, language)),
            Err(why) => set_result.set(Some(Err(why))),
        };
        let worker = commands
            .and_then(|commands| WorkerConnection::for_commands(language, commands, receive));
        move || drop(worker)
    });
    (*result).clone()
}
