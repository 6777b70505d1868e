//! The systems in which the app looks for a counterexample.

use crate::{Counterexample, FaultBudget};
use serde::{Deserialize, Serialize};

/// The relation of a searched system to the open run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum SystemKind {
    /// The open run itself.
    #[default]
    Own,
    /// The same algorithm with the fewest processes that tolerate a fault.
    Smallest,
    /// A built-in scenario.
    Scenario,
}

/// A run from which a search starts.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SearchSystem {
    pub kind: SystemKind,
    pub link: String,
    pub step: u32,
    /// The way in which it differs from the open run, as a sentence. Empty for that run.
    pub note: String,
    /// The faults with which an exhaustive search should run early.
    pub proof: Option<FaultBudget>,
}

/// The systems in which to look for a counterexample to the open run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SearchPlan {
    /// At least one system, the most promising first.
    pub systems: Vec<SearchSystem>,
    /// The injected bug's own scenario, for a search that finds nothing.
    pub prepared: Option<ShownFinding>,
}

/// A counterexample, with the link of the run that shows it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ShownFinding {
    pub finding: Counterexample,
    pub link: String,
}
