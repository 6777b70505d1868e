//! The valence of a run, in the sense of the FLP proof: the decisions that are still reachable.

use serde::{Deserialize, Serialize};

/// The valence of a run: for each process, the value decided if it is silent from now on.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Outlook"))]
pub struct ValenceView {
    /// The possible continuations. Empty once a process has decided, or if none ever will.
    pub futures: Vec<ContinuationView>,
    /// The number of fair rounds without a decision. In a fair round, every message that was in
    /// transit at its start arrives and every process takes a step.
    pub rounds: u32,
    /// The step at which the silent process must next be chosen, or a process decides.
    pub until: u32,
    /// True if the values are a store's next response instead of a decision.
    pub is_answer: bool,
    /// The index in `futures` of the choice that keeps the run bivalent, if it was requested and
    /// exists.
    pub advice: Option<u32>,
}

/// The decision reached if one process stays silent and there are no further interventions.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Future"))]
pub struct ContinuationView {
    /// The silent process; null if there is none.
    pub silent: Option<u32>,
    /// The first value decided; null if there is no decision within the look-ahead.
    pub value: Option<u32>,
    /// The interventions that cause this continuation, in the syntax of `act`; null if none are
    /// needed.
    pub act: Option<String>,
}

/// The result of the adversary's attempt to keep a run undecided, as in the FLP proof.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AdversaryResult {
    /// The number of stages completed. Each ends by delivering the oldest pending event.
    pub stages: u32,
    /// The number of steps that each process took.
    pub steps: Vec<u32>,
    /// The largest number of steps for which an event stayed pending.
    pub longest_wait: u32,
    /// A description of the result.
    pub told: String,
    /// A prefix of the trace, in the syntax of `act`.
    pub way: String,
}
