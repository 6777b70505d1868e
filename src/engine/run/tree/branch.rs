//! A branch of a tree of runs, and the change that has created it.

use crate::run::protocol::{InputError, Protocol};
use crate::run::scenario::Scenario;
use crate::run::time_machine::TimeMachine;
use std::fmt;

/// The change by which a branch forked from its parent. As text it is the user action, or `n=4` for
/// a parameter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BranchCause {
    /// The first branch, or one that only leaves out later interventions of its parent.
    None,
    /// An injected fault or other user action, as written in URLs.
    Intervention(String),
    /// A changed parameter, which restarts the run from step 0.
    Set {
        /// The parameter's name in URLs.
        parameter: String,
        value: String,
    },
}

impl fmt::Display for BranchCause {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            BranchCause::None => Ok(()),
            BranchCause::Intervention(act) => write!(f, "{act}"),
            BranchCause::Set { parameter, value } => write!(f, "{parameter}={value}"),
        }
    }
}

impl BranchCause {
    pub fn parse(text: &str) -> Self {
        match text.split_once('=') {
            Some((parameter, value)) => {
                BranchCause::Set { parameter: parameter.to_owned(), value: value.to_owned() }
            }
            None if text.is_empty() => BranchCause::None,
            None => BranchCause::Intervention(text.to_owned()),
        }
    }
}

/// A branch of a [`RunTree`](super::RunTree): one run, and where it forked from its parent.
#[derive(Clone, Debug)]
pub struct Branch {
    /// The branch's ID, which is never reused.
    pub id: u32,
    /// The ID of the parent branch, if there is one.
    pub parent: Option<u32>,
    /// The step at which the branch forked from its parent.
    pub at: u32,
    /// The change that created the branch.
    pub cause: BranchCause,
    /// The branch's scenario, including its user actions.
    pub scenario: Scenario,
    /// The number of the branch's steps that have been computed.
    pub known_steps: u32,
    /// The expected (step, digest) pairs from the URL that was opened, for the steps that the
    /// branch shares with that URL's run.
    pub checks: Vec<(u32, u16)>,
}

impl Branch {
    /// True if this branch has all notes of its `parent`, and the interventions that were planned
    /// there for after the fork.
    pub(super) fn has_work_of(&self, parent: &Self) -> bool {
        let (own, theirs) = (&self.scenario, &parent.scenario);
        let mut planned = theirs.interventions.iter().filter(|it| it.step > self.at);
        planned.all(|it| own.interventions.contains(it))
            && theirs.notes.iter().all(|(step, note)| own.notes.get(step) == Some(note))
    }

    /// Replays the branch to its last known step.
    ///
    /// # Errors
    ///
    /// Returns an error if the scenario contains an invalid request to a process.
    pub fn replay<P: Protocol>(&self, protocol: P) -> Result<TimeMachine<P>, InputError> {
        let mut machine = TimeMachine::new(protocol, &self.scenario)?;
        machine.add_check_digests(self.checks.iter().copied());
        machine.seek(self.known_steps);
        Ok(machine)
    }
}
