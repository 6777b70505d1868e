//! The safety proof of two-phase commit, as checks for the random tester.
//!
//! 1. A participant votes yes only if it can commit, and has logged that it is prepared.
//! 2. The first process to commit is the coordinator, after all have voted yes.
//! 3. A participant that has voted yes aborts only after the coordinator has, or after a process has
//!    aborted without voting yes. In both cases, 2 rules out a commit.
//! 4. A decision is final, and a process announces only the decision that it has logged.
//!
//! An operator's heuristic decision breaks 2 or 3 at one process. It must not spread to others.

use super::TwoPhaseCommit;
use super::messages::{LogRecord, Message, Outcome, TransactionState};
use super::process::{COORDINATOR, CommitProcess};
use crate::shared::swarm::{Checked, Lemmas, Transition, require};
use bivalent_engine::sim::{ProcessId, ProcessSet};

#[derive(Default)]
pub struct CommitLemmas {
    participants: ProcessSet,
    voted_yes: ProcessSet,
    is_committed: bool,
    /// True if a process has aborted that had the right to do so on its own.
    is_doomed: bool,
}

impl Lemmas for CommitLemmas {
    type Process = CommitProcess;
    type Protocol = TwoPhaseCommit;

    fn new(_: &CommitProcess, n: u32) -> Self {
        let participants = ProcessSet::from_count(n).without(ProcessSet::from_iter([COORDINATOR]));
        Self { participants, ..Self::default() }
    }

    fn must_remember(process: &CommitProcess) -> LogRecord {
        process.record
    }

    fn check(&mut self, step: &Transition<'_, CommitProcess>) -> Checked {
        let (before, process) = (step.before.process.record, step.after());
        if matches!(before.stage, TransactionState::Decided(_)) {
            require(process.record == before, "a decision is final")?;
        }

        if let LogRecord { stage: TransactionState::Decided(outcome), is_heuristic: false } =
            process.record
        {
            self.check_decision(step.me, process, outcome)?;
        }
        step.sent.iter().try_for_each(|(_, message)| self.check_message(step.me, process, *message))
    }
}

impl CommitLemmas {
    fn check_decision(&mut self, me: ProcessId, it: &CommitProcess, outcome: Outcome) -> Checked {
        match outcome {
            Outcome::Commit if me == COORDINATOR => {
                self.is_committed = true;
                let is_unanimous = it.config.can_commit && self.voted_yes == self.participants;
                require(is_unanimous, "the coordinator commits only after all have voted yes")
            }
            Outcome::Commit => require(self.is_committed, "the coordinator commits first"),
            Outcome::Abort => {
                self.is_doomed |= !self.voted_yes.contains(me);
                require(self.is_doomed, "a prepared participant aborts only if none can commit")
            }
        }
    }

    fn check_message(&mut self, me: ProcessId, it: &CommitProcess, message: Message) -> Checked {
        let LogRecord { stage, is_heuristic } = it.record;
        match message {
            Message::Yes => {
                self.voted_yes.insert(me);
                let is_prepared = it.config.can_commit && stage == TransactionState::Prepared;
                require(is_prepared, "a participant votes yes only while it is prepared")
            }
            Message::Outcome(outcome) => require(
                stage == TransactionState::Decided(outcome) && !is_heuristic,
                "a process announces only its logged decision, and never an operator's",
            ),
            // The coordinator stops repeating the decision to this participant.
            Message::Acknowledgement => require(
                matches!(stage, TransactionState::Decided(_)),
                "a participant acknowledges only after it has decided",
            ),
            Message::Prepare | Message::No | Message::DecisionRequest => Ok(()),
        }
    }
}
