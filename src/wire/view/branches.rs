//! Views of branches: their list, their notes and their comparison.

use super::status::PropertyStatus;
use serde::{Deserialize, Serialize};

/// Two branches compared after the same number of steps. The shorter one is extended to be compared.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Comparison"))]
pub struct BranchComparison {
    /// The last step that the two branches have in common; null if they begin differently.
    pub same_until: Option<u32>,
    /// The first branch.
    pub left: ComparedBranch,
    /// The second branch.
    pub right: ComparedBranch,
}

/// One of two branches that are compared.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Side"))]
pub struct ComparedBranch {
    pub branch: BranchView,
    /// The first event that differs, in a sentence; null if the branch ends before.
    pub parts_with: Option<String>,
    /// The step at which the branch is compared.
    pub step: u32,
    /// The virtual time at the compared step, in microseconds.
    pub time: u64,
    /// The number of messages sent.
    pub messages: u64,
    /// The properties with their verdicts at the compared step.
    pub lanes: Vec<PropertyStatus>,
    /// The decisions up to the compared step: (process, value).
    pub decided: Vec<(u32, u32)>,
}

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
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Beside"))]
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
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Note"))]
pub struct StepNote {
    /// The step that the note is attached to.
    pub step: u32,
    /// The text as its author typed it, never markup.
    pub text: String,
}
