//! How a run stands to the task of a link, and what an author can ask for.

use super::Status;
use serde::{Deserialize, Serialize};

/// Every condition that a task checks, with its state in what is open.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Checklist {
    /// The clauses of the task's condition.
    pub goals: Vec<Check>,
    /// The restrictions on how the goals are reached.
    pub rules: Vec<Check>,
    /// True if the task is solved. Always false for a program task, which needs a search.
    pub solved: bool,
    /// An explanation of the first broken rule; null if there is none, and for a program task.
    pub refused: Option<String>,
}

/// One condition of a task.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Check {
    pub text: String,
    /// `holds` if it is met, `pending` if it is not met yet, `violated` for a broken rule.
    pub status: Status,
    /// The current value of the quantity that it constrains, if any.
    pub current: Option<u32>,
}

/// How what is open stands to a task.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Attempt {
    /// True if the task is solved, with nothing that it forbids.
    pub solved: bool,
    /// For a task that counts something: (present number, required number).
    pub progress: Option<(u32, u32)>,
    /// What was done that the task forbids, in words; null if nothing was.
    pub refused: Option<String>,
    /// How many interventions were made since the task began.
    pub acts: u32,
    /// These interventions by kind: (kind in words, number).
    pub means: Vec<(String, u32)>,
    /// For a program that solves its task: the bounds of the search that found no counterexample.
    #[serde(default)]
    pub bounds: Option<Bounds>,
}

/// The bounds of a search that found no counterexample.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Bounds {
    /// The result with its bounds, in words.
    pub told: String,
    /// True if every run within the fault budget was visited; false if the search was cut off.
    pub is_complete: bool,
}

/// A task as its author could set it: the open run is its solution.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Posed {
    /// The link at which the task begins.
    pub start: String,
    /// How many steps of the run come before the task; of an overlay, how many acts.
    pub from: u32,
    /// The moments at which it could begin: (as in `from`, in words).
    pub begins: Vec<(u32, String)>,
    /// How many interventions the solution has.
    pub acts: u32,
    /// How many of them are crashes.
    pub crashes: u32,
    /// True if they change the timing alone.
    pub only_timing: bool,
    /// What holds now, and can be asked for.
    pub aims: Vec<Aim>,
}

/// A condition that holds in the open run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Aim {
    pub condition: String,
    /// The condition in words.
    pub title: String,
    /// True if it already holds when the task begins.
    pub at_start: bool,
    /// True if it also comes about when nobody intervenes.
    pub by_itself: bool,
}

/// What the run shows if it goes on by itself.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Outcome {
    /// The step at which this is so.
    pub step: u32,
    /// The decisions and the properties, in words.
    pub told: String,
    /// The value that was decided, if it is only one.
    pub decided: Option<String>,
    /// The process that decided first.
    pub first: Option<String>,
}
