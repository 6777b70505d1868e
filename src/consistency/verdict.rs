//! The results of the consistency checkers.

/// The default search limit: about 200 MB and a few seconds.
pub const DEFAULT_LIMIT: usize = 50_000_000;

/// The result of checking whether a history has a legal order. Operations are identified by their
/// index in the history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ConsistencyVerdict {
    /// A legal order exists. Operations of unknown outcome that it omits had no effect.
    Yes {
        /// The operations in the order in which they took effect.
        order: Vec<usize>,
    },
    /// No legal order exists.
    No(Conflict),
    /// The search reached its limit without a result.
    Unknown {
        /// The number of configurations visited.
        visited: usize,
    },
}

/// Operations that have no legal order, even if each other operation may take effect any number of
/// times within its interval, or never, with any result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Conflict {
    /// The operations, in increasing order.
    pub operations: Vec<usize>,
    /// True if every operation is needed for the conflict. False if the limit was reached before
    /// that was established.
    pub is_minimal: bool,
    /// The explanation of the conflict.
    pub reason: ConflictReason,
}

/// The reason why operations have no legal order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ConflictReason {
    /// The value that was read was never written.
    NeverWritten {
        /// The operation that read it.
        read: usize,
    },
    /// A read ended before the write of its value began.
    ReadTooEarly {
        /// The operation that read the value.
        read: usize,
        /// The operation that wrote it.
        write: usize,
    },
    /// A value was read after another one was known to have replaced it.
    Stale {
        /// The operation that found the old value.
        read: usize,
        /// An earlier, completed operation that wrote or read the newer value.
        known: usize,
    },
    /// A counter read returned a sum that the additions so far cannot produce.
    SumOutOfRange {
        /// The operation that read the sum.
        read: usize,
        /// The maximum or minimum possible sum.
        bound: i64,
        /// True if `bound` is the maximum.
        is_most: bool,
    },
    /// A text lacks an earlier append, although it was not overwritten since.
    MissingAppend {
        /// The operation that found the text.
        read: usize,
        /// The append that is missing.
        append: usize,
    },
    /// The history can be explained until one operation returns, but not with its response. The
    /// conflict is too large to list.
    LastResponse,
    /// Two values had to be current at the same time.
    BothCurrent {
        /// For each value, an operation that wrote or read it.
        values: [usize; 2],
        /// The start of the interval in which both had to be current.
        from: u64,
        /// The end of that interval.
        to: u64,
    },
    /// A value was never current, because another one had to be current during its whole interval.
    NeverCurrent {
        /// An operation that wrote or read the value that was never current.
        missing: usize,
        /// An operation that wrote or read the other value.
        current: usize,
        /// The time from which the other value was current; `None` for the start of the history.
        from: Option<u64>,
        /// The time until which it was current.
        to: u64,
    },
    /// Every order makes some result illegal.
    NoOrder,
}
