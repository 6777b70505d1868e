//! What the processes send, are asked and tell, and what is on their disks.

use bivalent_engine::check::Value;

/// How a transaction ends, everywhere.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Outcome {
    Abort,
    Commit,
}

impl Outcome {
    pub const ALL: [Self; 2] = [Self::Abort, Self::Commit];

    /// As a value of consensus: 1 is a commit.
    pub fn value(self) -> Value {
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
    /// A commit is on the sender's disk.
    Acknowledgement,
    /// What was decided?
    Ask,
}

/// It has waited long enough.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Timeout;

/// How far a process is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Stage {
    /// It can still abort without asking anybody.
    #[default]
    Working,
    /// It has voted yes, and may neither commit nor abort by itself.
    Prepared,
    Ended(Outcome),
}

/// The last record of a log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Record {
    pub stage: Stage,
    /// Whether a person decided, and not the vote.
    pub is_by_hand: bool,
}

/// An operator tells a process how to end.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct End(pub Outcome);

/// Why a process aborts without having been told to by the coordinator.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Cause {
    VotedNo,
    Timeout,
    /// It came back from a crash and found no vote or decision on its disk.
    EmptyLog,
    /// Another process asked for the outcome before this one had voted.
    Asked,
    Operator,
}

/// What a process tells the world.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Notice {
    VotedYes,
    Aborts(Cause),
    Decided(Record),
    /// The outcome is another one than an operator chose here.
    Contradicted(Outcome),
}

/// Why a stimulus was ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    Decided(Outcome),
    Counted,
    /// It has voted yes, and does not know the outcome either.
    Uncertain,
    /// The coordinator still collects votes.
    Collecting,
    /// Its outcome was chosen by an operator, which binds nobody else.
    ByHand,
    /// Nobody commits who has not voted.
    NotPrepared,
}
