//! The messages, inputs, outputs and log records of two-phase commit.

use bivalent_engine::check::Value;

/// The final decision on a transaction: abort or commit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Outcome {
    Abort,
    Commit,
}

impl Outcome {
    pub const ALL: [Self; 2] = [Self::Abort, Self::Commit];

    /// Converts the outcome to a consensus value: 0 for abort, 1 for commit.
    pub fn to_value(self) -> Value {
        Value(self as u32)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// The coordinator asks for a vote.
    Prepare,
    Yes,
    No,
    Outcome(Outcome),
    /// The sender has logged the commit.
    Acknowledgement,
    /// Asks another process whether the transaction committed or aborted (cooperative termination
    /// protocol).
    DecisionRequest,
}

/// The only timer of two-phase commit. It limits the wait for a prepare request, votes, the
/// decision or acknowledgements.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Timeout;

/// The state of the transaction at one process.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum TransactionState {
    /// The process can still abort unilaterally.
    #[default]
    Working,
    /// The process has voted yes and is uncertain: it may neither commit nor abort on its own.
    Prepared,
    Decided(Outcome),
}

/// The last record in a process's log, which is its persistent state.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct LogRecord {
    pub stage: TransactionState,
    /// True if an operator forced the commit or abort (a heuristic decision).
    pub is_heuristic: bool,
}

/// An operator's order to commit or abort.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct OperatorDecision(pub Outcome);

/// The reason for a unilateral abort.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum AbortCause {
    VotedNo,
    Timeout,
    /// The process recovered from a crash and found no vote or decision in its log.
    EmptyLog,
    /// Another process asked for the decision before this one had voted.
    DecisionRequested,
    Operator,
}

/// An event that a two-phase commit process reports, such as a vote or a decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum CommitOutput {
    VotedYes,
    UnilateralAbort(AbortCause),
    Decided(LogRecord),
    /// The announced decision differs from this process's own, for example after an operator forced
    /// one.
    Contradicted(Outcome),
}

/// The reason why a message, timeout or input was ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    AlreadyDecided(Outcome),
    AlreadyCounted,
    /// The process was asked for the decision, but has voted yes and is itself still waiting for
    /// it.
    Uncertain,
    /// The coordinator is still collecting votes.
    Collecting,
    /// An operator forced this process to commit or abort, which does not bind the other processes.
    HeuristicDecision,
    /// A process cannot commit before it has voted.
    NotPrepared,
}
