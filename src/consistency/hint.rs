//! The partial evidence of a linearizability violation that a fast checker returns, before it is
//! minimized.

use crate::verdict::ConflictReason;

/// The answer of a fast checker: a linearization, or operations that contradict each other. It is
/// `None` if the checker does not apply to the history.
pub type FastVerdict = Option<Result<Vec<u32>, ConflictHint>>;

/// The operations that a fast checker blames for a linearizability violation. The hint may be
/// inconclusive, and the set may not be minimal.
#[derive(Debug)]
pub struct ConflictHint {
    /// The indexes of operations that cannot all be linearized, in increasing order.
    pub(crate) operations: Vec<u32>,
    /// The reason why the operations cannot be linearized, if it is known.
    pub(crate) reason: Option<ConflictReason>,
    /// True if there is certainly no linearization.
    pub(crate) is_certain: bool,
    /// True if the operations need no minimization: they are already a minimal contradictory set,
    /// or `reason` explains the violation better.
    pub(crate) is_proven: bool,
}

impl ConflictHint {
    pub(crate) fn new(mut operations: Vec<u32>, reason: ConflictReason) -> Self {
        operations.sort_unstable();
        operations.dedup();
        let reason = Some(reason);
        Self { operations, reason, is_certain: true, is_proven: false }
    }

    /// Creates a hint that operation `index` certainly cannot be linearized.
    pub(crate) fn from_failed_operation(index: u32) -> Self {
        let operations = vec![index];
        Self { operations, reason: None, is_certain: true, is_proven: false }
    }

    /// Creates an inconclusive hint: no linearization that includes operation `index` was found.
    pub(crate) fn from_suspect_operation(index: u32) -> Self {
        Self { is_certain: false, ..Self::from_failed_operation(index) }
    }

    pub(crate) fn from_minimal_conflict(
        operations: Vec<u32>,
        reason: Option<ConflictReason>,
    ) -> Self {
        Self { operations, reason, is_certain: true, is_proven: true }
    }

    pub(crate) fn without_reason(self) -> Self {
        Self { reason: None, ..self }
    }
}
