//! The cause of a counterexample, as an experiment has confirmed it.

use crate::StepNote;
use serde::{Deserialize, Serialize};

/// An order of two events, or a fault, without which a failing run keeps its property. It says
/// nothing about other runs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct CheckedCause {
    pub kind: CauseKind,
    /// The step of the fault, or the two steps in their order. A message that never arrives has none.
    pub steps: Vec<u32>,
    /// The cause in sentences, with code between backticks.
    pub text: String,
    /// The words that a picture writes at the steps.
    pub marks: Vec<StepNote>,
    /// The question that the safe run answers: `What if “ack” comes first?`
    pub question: String,
    /// The link of the safe run, at its last step.
    pub link: String,
    /// The number of steps that the two runs share.
    pub fork: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum CauseKind {
    /// A process handles one event before another.
    Order,
    Crash,
    Duplicate,
    /// A Byzantine process forges a message.
    Lie,
    Loss,
}
