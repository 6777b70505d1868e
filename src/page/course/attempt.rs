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
    let judged = use_state_eq(|| None::<Result<TaskWorlds, String>>);
    let work = use_mut_ref(|| None::<WorkerConnection>);
    use_effect_with((program.zip(task), language), {
        let judged = judged.setter();
        move |(asked, language)| {
            judged.set(None);
            let engine = asked.clone().and_then(|(link, task)| {
                let commands = vec![Command::Open { link }, Command::GradeTask { task }];
                WorkerConnection::for_commands(*language, commands, move |answer| {
                    judged.set(match answer {
                        Ok(Answer::TaskGraded(TaskAttempt { solved: true, worlds, .. })) => {
                            Some(Ok(worlds))
                        }
                        Ok(Answer::TaskGraded(attempt)) => {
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
