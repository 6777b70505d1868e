//! The result of the FLP adversary.

use serde::{Deserialize, Serialize};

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
    #[serde(rename = "told")]
    pub description: String,
    /// A prefix of the adversary's trace, in the syntax of the `act` command.
    #[serde(rename = "way")]
    pub trace: String,
}
