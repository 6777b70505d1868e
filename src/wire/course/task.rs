//! Results of grading a run against a task, and suggestions for task authors.

use crate::search::plan::ShownFinding;
use crate::{TaskWorlds, VerdictStatus};
use serde::{Deserialize, Serialize};

/// The conditions that a task checks, each with its current state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TaskChecklist {
    /// The clauses of the task's condition.
    pub goals: Vec<ChecklistItem>,
    /// The restrictions on how the goals are reached. For a programming task, the search is the last.
    pub rules: Vec<ChecklistItem>,
    /// True if the task is solved. Always false for a programming task, which only the model
    /// checker can grade.
    pub solved: bool,
    /// An explanation of the first violated restriction; null if there is none, and for a
    /// programming task.
    pub refused: Option<String>,
}

/// One condition of a task.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ChecklistItem {
    pub text: String,
    /// The state of the condition: `holds` if it is met, `pending` if it is not met yet, `violated`
    /// for a violated restriction.
    pub status: VerdictStatus,
    /// The current value of the quantity that the condition constrains, if any.
    pub current: Option<u32>,
}

/// The result of grading the open session against a task.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TaskAttempt {
    /// True if the goal is reached and no restriction is violated.
    pub solved: bool,
    /// A description of the violated restriction; null if there is none.
    pub refused: Option<String>,
    /// The number of user actions since the task began.
    pub acts: u32,
    /// The user's actions since the task began, by kind: (display name, count).
    pub means: Vec<(String, u32)>,
    /// For a program that solves its task: the bounds of the search that found no counterexample.
    #[serde(default)]
    pub bounds: Option<SearchBounds>,
    /// For a program that is refused because of a run: that run.
    #[serde(default)]
    pub failure: Option<Box<ShownFinding>>,
    /// True if it is the search that refuses a program, after it has passed all other checks.
    #[serde(default)]
    #[cfg_attr(test, ts(skip))]
    pub is_refuted_by_search: bool,
    /// For a program that solves a task without worlds: those that it passes. The task's author
    /// adds them to the task.
    #[serde(default)]
    #[cfg_attr(test, ts(skip))]
    pub worlds: TaskWorlds,
}

/// The bounds of a search that found no counterexample.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SearchBounds {
    /// A description of the result and its bounds.
    #[serde(rename = "told")]
    pub description: String,
    /// True if every run within the fault budget was visited; false if the search was cut off.
    pub is_complete: bool,
}

/// A draft of a task that the open run solves, offered to its author.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TaskSuggestions {
    /// The scenario URL at which the task begins.
    pub start: String,
    /// The number of steps before the task begins; for an overlay network, the number of user
    /// actions.
    pub from: u32,
    /// The possible starting points: (value of `from`, description).
    pub begins: Vec<(u32, String)>,
    /// The number of user actions in the author's solution.
    pub acts: u32,
    /// The number of crashes in the author's solution.
    pub crashes: u32,
    /// True if the author's solution changes only the timing of events.
    pub only_timing: bool,
    /// The conditions that hold now and could serve as goals.
    pub aims: Vec<GoalCandidate>,
}

/// A condition that holds in the open run and could be the goal of a task.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct GoalCandidate {
    pub condition: String,
    /// A description of the condition.
    pub title: String,
    /// True if the condition already holds when the task begins.
    pub at_start: bool,
    /// True if the condition also becomes true without any user action.
    pub by_itself: bool,
}

/// The decisions and verdicts that a run reaches if it continues without further user actions.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RunOutcomeView {
    /// The step that was reached.
    pub step: u32,
    /// A description of the decisions and verdicts.
    #[serde(rename = "told")]
    pub description: String,
    /// The decided value, if there is exactly one.
    pub decided: Option<String>,
    /// The process that decided first.
    pub first: Option<String>,
}
