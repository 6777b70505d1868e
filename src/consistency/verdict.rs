//! The results of the consistency checkers.

use crate::OrderConstraint;

/// The default work limit of a consistency check, in 32-bit numbers stored: about 200 MB and a few
/// seconds.
pub const DEFAULT_LIMIT: usize = 50_000_000;

/// The result of checking whether a history has a legal order. Operations are identified by their
/// index in the history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ConsistencyVerdict {
    /// A legal order exists. Operations that never returned and are not in it had no effect.
    Yes {
        /// The operations in the order in which they took effect.
        order: Vec<usize>,
    },
    /// No legal order exists.
    No(Conflict),
    /// The search reached its limit without a result.
    Unknown {
        /// The number of search states visited.
        visited: usize,
    },
}

impl ConsistencyVerdict {
    pub(crate) fn from_order(order: impl IntoIterator<Item = u32>) -> Self {
        Self::Yes { order: order.into_iter().map(|index| index as usize).collect() }
    }
}

/// Operations that have no legal order, even if each other operation may take effect any number of
/// times within its interval, or never, with any result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Conflict {
    /// The indexes of the operations in the history, in increasing order.
    pub operations: Vec<usize>,
    /// True if every listed operation is needed for the contradiction. False if the work limit was
    /// reached before that was established.
    pub is_minimal: bool,
    /// The reason why the operations have no legal order.
    pub reason: ConflictReason,
    /// The constraint that an order would have had to respect.
    pub constraint: OrderConstraint,
}

impl Conflict {
    /// Creates a conflict that is not known to be minimal.
    pub(crate) fn new(
        indexes: &[u32],
        reason: ConflictReason,
        constraint: OrderConstraint,
    ) -> Self {
        let operations = indexes.iter().map(|index| *index as usize).collect();
        Self { operations, is_minimal: false, reason, constraint }
    }
}

/// The reason why operations have no legal order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ConflictReason {
    /// The value that was read was never written.
    NeverWritten {
        /// The operation that read the value.
        read: usize,
    },
    /// A read ended before the write of its value began.
    ReadTooEarly {
        /// The operation that read the value.
        read: usize,
        /// The operation that wrote the value.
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
    /// A text that was read lacks an earlier append, although it was not overwritten since.
    MissingAppend {
        /// The operation that read the text.
        read: usize,
        /// The append that is missing.
        append: usize,
    },
    /// The history is consistent until the one listed operation returns, but not with its response.
    /// The full set of contradictory operations is too large to list.
    LastResponse,
    /// The work limit was reached before any operation could be blamed, so none is listed.
    Unexplained,
    /// The register would have had to hold two values at the same time.
    BothCurrent {
        /// For each value, an operation that wrote or read it.
        values: [usize; 2],
        /// The start of the interval in which the register had to hold both values.
        from: u64,
        /// The end of the interval in which the register had to hold both values.
        to: u64,
    },
    /// The register could never hold a written value, because it had to hold another one for the
    /// whole interval in question.
    NeverCurrent {
        /// An operation that wrote or read the value that the register could never hold.
        missing: usize,
        /// An operation that wrote or read the value that the register had to hold instead.
        current: usize,
        /// The time from which the register had to hold the value of `current`; `None` for the
        /// start of the history.
        from: Option<u64>,
        /// The time until which the register had to hold the value of `current`.
        to: u64,
    },
    /// Every order makes some result illegal.
    NoOrder,
}
