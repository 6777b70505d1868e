//! The errors of operations on a run.

use crate::run::protocol::InputError;
use crate::run::scenario::{MAX_INTERVENTIONS, ScenarioError};
use crate::run::time_machine::MAX_STEPS;
use crate::sim::InterventionRefusal;
use bivalent_wire::intervention::InterventionError;

/// An error from an operation on a run.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RunError {
    /// The text is not a valid injected fault or other user action.
    #[error(transparent)]
    Text(#[from] InterventionError),
    /// The text is not a request that a process accepts.
    #[error(transparent)]
    Input(#[from] InputError),
    /// The action is not possible at this step.
    #[error(transparent)]
    Refused(#[from] InterventionRefusal),
    /// An invalid scenario.
    #[error(transparent)]
    Scenario(#[from] ScenarioError),
    /// Not a message ID.
    #[error("`{0}` is not a message; expected a name such as 2-4")]
    NotAMessage(String),
    /// A message cannot arrive before it was sent.
    #[error("the message is sent in step {sent} and cannot arrive before step {}", sent + 1)]
    BeforeSent { sent: u32 },
    /// The delivery would violate the FIFO order of a link.
    #[error("links are FIFO here, and the message would be reordered with another")]
    Overtakes,
    /// The run has its maximum length.
    #[error("a run has at most {MAX_STEPS} steps; go back to intervene")]
    TooLong,
    /// The run has reached a memory limit.
    #[error("the run has reached its memory limit; go back to intervene")]
    MemoryLimit,
    /// The run already has the maximum number of injected faults and other user actions.
    #[error("a run has at most {MAX_INTERVENTIONS} interventions; go back to intervene")]
    TooMuch,
    #[error("a run has at most {0} notes; remove one")]
    TooManyNotes(usize),
    /// There is no such branch.
    #[error("there is no branch {0}")]
    NoSuchBranch(u32),
}
