//! Predictions of a run's decision if one process is slow, and the result of the FLP adversary.

use serde::{Deserialize, Serialize};

/// For each process, the value decided if it is silent from now on. Each prediction comes from one
/// run, so it rules no value out.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Outlook"))]
pub struct ValenceView {
    /// The decision reached for each choice of silent process. Empty once a process has decided, or
    /// if none ever will.
    pub futures: Vec<ContinuationView>,
    /// The number of fair rounds without a decision. In a fair round, every message that was in
    /// transit at its start arrives and every process takes a step.
    pub rounds: u32,
    /// The step at which the silent process must next be chosen, or a process decides.
    pub until: u32,
    /// True if the predicted values are a storage protocol's next response instead of a consensus
    /// decision.
    pub is_answer: bool,
    /// The index in `futures` of the choice that keeps both decisions reachable, if it was
    /// requested and exists.
    pub advice: Option<u32>,
}

/// The decision that a run reaches if one process stays silent and the user does nothing further.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Future"))]
pub struct ContinuationView {
    /// The silent process; null if there is none.
    pub silent: Option<u32>,
    /// The first value decided; null if there is no decision within the look-ahead.
    pub value: Option<u32>,
    /// The user actions that lead to this decision, in the syntax of the `act` command; null if
    /// none are needed.
    pub act: Option<String>,
}

/// The result of the adversary's attempt to keep a run undecided, as in the FLP proof.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AdversaryResult {
    /// The number of completed stages of the FLP construction. Each ends by delivering the oldest
    /// waiting event.
    pub stages: u32,
    /// The number of steps that each process took.
    pub steps: Vec<u32>,
    /// The largest number of steps for which an event waited to be delivered.
    pub longest_wait: u32,
    /// A description of the result.
    pub told: String,
    /// A prefix of the adversary's trace, in the syntax of the `act` command.
    pub way: String,
}
