//! Questions and tasks embedded in links, and submitted solutions.

mod encoding;
mod marking;
#[cfg(test)]
mod tests;
mod worlds;

pub(crate) use encoding::has_whole_question;
pub use encoding::without_question;
pub use worlds::{TaskWorlds, World, WorldKind};

use crate::words::LocalizedError;
use crate::{AnswerOption, FaultBudget};

/// The minimum and maximum number of options of a question.
pub const OPTION_COUNT_RANGE: (usize, usize) = (2, 8);
/// The maximum length of each text of a question, in characters.
pub const MAX_QUESTION_TEXT: usize = 300;

/// A question or task embedded in a scenario URL. Unlike in lessons, its texts are plain text and
/// not HTML.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    pub text: String,
    pub asks: QuestionKind,
    /// The label of the field in which solvers identify themselves, such as "Your student number".
    pub signed: Option<String>,
    /// The submitted solution, if the URL carries one.
    pub solution: Option<Submission>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum QuestionKind {
    /// A multiple-choice or typed question.
    Answers(AnswerKey),
    /// A goal to reach in the run, checked by the engine.
    Task(TaskSpec),
}

/// The options of a multiple-choice question, or the expected answers of a typed one.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AnswerKey {
    pub options: Vec<AnswerOption>,
    pub is_typed: bool,
    /// The step to which the run plays after the answer. With `None` it keeps playing.
    pub until: Option<u32>,
    /// The actions, such as faults, applied after the question is answered, separated by `;`.
    pub does: Option<String>,
}

/// A task: a condition to reach in a run, with restrictions on how.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TaskSpec {
    /// The condition that solves the task.
    pub condition: String,
    pub means: TaskRestrictions,
    pub hint: Option<String>,
}

/// A student's solution to a question or task, which is appended to the URL of their run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Submission {
    /// The scenario URL at which the question was asked.
    pub start: String,
    /// The solver's name or ID; empty if none was requested.
    pub by: String,
    /// The numbers of the chosen options (from 1) or the typed text; empty for a task.
    pub answer: String,
}

/// Restrictions on how a task may be solved. The default allows everything except changing the
/// settings and running the model checker.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct TaskRestrictions {
    /// True if only the timing may be changed: delays, pauses and reordering.
    pub only_timing: bool,
    /// The maximum number of crashes.
    pub crashes: Option<u32>,
    /// The maximum number of user actions, such as injected faults.
    pub acts: Option<u32>,
    /// True if the settings may be changed.
    pub setup: bool,
    /// True if the model checker may be used.
    pub search: bool,
    /// For a programming task: the fault budget within which the model checker must find no
    /// violation.
    pub program: Option<FaultBudget>,
    /// For a programming task: the worlds in which a solution is also run.
    pub worlds: TaskWorlds,
}

impl TaskRestrictions {
    /// The verbs of the actions that change only the timing of events.
    pub const TIMING_VERBS: [&str; 14] = [
        "delay", "hurry", "hold", "release", "next", "fire", "slow", "pause", "resume", "schedule",
        "clock", "move", "lag", "wait",
    ];
    /// The verbs of the actions that count as crashes.
    pub const CRASH_VERBS: [&str; 2] = ["crash", "crashduring"];

    /// True if no solution may contain an action with this verb.
    pub fn forbids(self, verb: &str) -> bool {
        if self.only_timing {
            return !Self::TIMING_VERBS.contains(&verb);
        }
        self.crashes == Some(0) && Self::CRASH_VERBS.contains(&verb)
    }
}

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error(
    "The question in this link cannot be read, perhaps because a chat app truncated it. The run is shown without it."
)]
pub struct QuestionError;

impl LocalizedError for QuestionError {
    fn chinese(&self) -> String {
        "无法读取此链接中的问题，可能被聊天软件截断了。这里只显示运行本身。".to_owned()
    }
}

impl Question {
    pub fn new(text: &str, asks: QuestionKind) -> Self {
        Self { text: text.to_owned(), asks, signed: None, solution: None }
    }

    /// Creates a task that is solved when `condition` holds.
    pub fn task(text: &str, condition: &str) -> Self {
        let condition = condition.to_owned();
        Self::new(text, QuestionKind::Task(TaskSpec { condition, ..TaskSpec::default() }))
    }
}
