//! Grades a programming task as `bivalent mark` does, once the search has found no counterexample.

use crate::context::use_page_context;
use crate::platform::client::WorkerConnection;
use crate::state::{CourseAction, IdentityRc, SearchRequest};
use bivalent_wire::words::Language;
use bivalent_wire::{Answer, Command, TaskAttempt, say};
use yew::prelude::*;

#[derive(Clone, PartialEq)]
pub enum Grade {
    Pending,
    Solved,
    /// The program does not solve the task, for this reason.
    Refused(String),
    /// Grading failed with this error.
    Failed(String),
}

impl Grade {
    pub fn describe(&self, language: Language) -> String {
        match self {
            Self::Pending => {
                say!(language, "Checking the task's goal.", "正在检查是否达到题目的目标。")
            }
            Self::Solved => say!(language, "The task is solved.", "这道题已完成。"),
            Self::Refused(why) => say!(language, "Not solved yet. {why}", "尚未完成。{why}"),
            Self::Failed(error) => error.clone(),
        }
    }
}

/// Grades the program of a finished search, and records it if it is a solution. Returns `None`
/// outside a task.
#[hook]
pub fn use_grade(finished: Option<IdentityRc<SearchRequest>>) -> Option<Grade> {
    let page = use_page_context();
    let grade = use_state_eq(|| Grade::Pending);
    let attempt =
        finished.and_then(|request| Some((request.task.clone()?.link, request.view.link.clone())));
    let report = grade.setter();
    use_effect_with(attempt.clone(), move |attempt| {
        report.set(Grade::Pending);
        let worker = attempt.clone().and_then(|(task, run_link)| {
            let commands = vec![
                Command::Open { link: run_link.clone() },
                Command::Attempt { task: task.clone() },
            ];
            let session = page.session.clone();
            WorkerConnection::for_commands(page.language, commands, move |answer| match answer {
                Ok(Answer::Attempted(TaskAttempt { solved: true, .. })) => {
                    report.set(Grade::Solved);
                    session.dispatch(CourseAction::Solve {
                        task: task.clone(),
                        run_link: run_link.clone(),
                    });
                }
                Ok(Answer::Attempted(attempt)) => {
                    report.set(Grade::Refused(attempt.refused.unwrap_or_default()))
                }
                Ok(_) => {}
                Err(error) => report.set(Grade::Failed(error)),
            })
        });
        move || drop(worker)
    });
    attempt.map(|_| (*grade).clone())
}
