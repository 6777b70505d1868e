//! Views of branches: their list and their notes.

use serde::{Deserialize, Serialize};

/// A branch of the tree of runs.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct BranchView {
    /// The branch's number.
    pub id: u32,
    /// The branch that this one forked from.
    pub parent: Option<u32>,
    /// The step at which the branch forked from its parent.
    pub at: u32,
    /// A description of the user actions that created the branch.
    pub title: String,
    /// The number of steps simulated so far on the branch.
    pub steps: u32,
    /// True for the branch that is shown.
    pub current: bool,
}

/// A run of the same scenario under another protocol.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct CounterpartRun {
    /// The protocol's display name.
    pub protocol: String,
    /// The run's display name.
    pub title: String,
    /// The run's scenario URL.
    pub link: String,
}

/// A user's note attached to a step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct StepNote {
    /// The step that the note is attached to.
    pub step: u32,
    /// The text as its author typed it, never markup.
    pub text: String,
}
