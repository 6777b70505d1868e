//! What a specialized checker knows about a violation, before the conflict is minimized.

use crate::verdict::ConflictReason;

/// A conflict reported by a checker that does not search. It may be inconclusive or not minimal.
#[derive(Debug)]
pub struct ConflictHint {
    /// The indexes of operations that cannot all be linearized, in increasing order.
    pub(crate) operations: Vec<u32>,
    /// The reason, if it is known.
    pub(crate) reason: Option<ConflictReason>,
    /// True if there is certainly no linearization.
    pub(crate) is_certain: bool,
    /// True if the operations are known to be a minimal conflict, or the reason is more informative
    /// than one.
    pub(crate) is_proven: bool,
}

impl ConflictHint {
    pub(crate) fn new(mut operations: Vec<u32>, reason: ConflictReason) -> Self {
        operations.sort_unstable();
        operations.dedup();
        let reason = Some(reason);
        Self { operations, reason, is_certain: true, is_proven: false }
    }

    /// Creates a hint that this operation certainly cannot be linearized.
    pub(crate) fn at(index: u32) -> Self {
        let operations = vec![index];
        Self { operations, reason: None, is_certain: true, is_proven: false }
    }

    /// Creates an inconclusive hint: no linearization with this operation was found.
    pub(crate) fn suspect(index: u32) -> Self {
        Self { is_certain: false, ..Self::at(index) }
    }

    pub(crate) fn proven(operations: Vec<u32>, reason: Option<ConflictReason>) -> Self {
        Self { operations, reason, is_certain: true, is_proven: true }
    }

    /// Merges the operations of two hints and drops the reason.
    pub(crate) fn merge(mut self, other: Self) -> Self {
        self.operations.extend(other.operations);
        self.operations.sort_unstable();
        self.operations.dedup();
        self.without_reason()
    }

    pub(crate) fn without_reason(self) -> Self {
        Self { reason: None, ..self }
    }
}
