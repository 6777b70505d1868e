//! The evidence listed for a violation: the conflicting operations, and the writes of the values
//! that they observed.

use super::failure::{FailedOperation, FailureKind};
use super::value_text::{format_value, quoted};
use super::{RecordedHistory, TypedHistory};
use bivalent_consistency::{
    Conflict, ConflictReason, Operation, RegisterAction, Value, ValueAccess,
};
use bivalent_wire::say;
use bivalent_wire::words::Language;
use std::collections::BTreeSet;

/// The maximum number of conflicting operations whose matching writes are looked up. Each lookup
/// scans the history.
const MAX_CONFLICT: usize = 60;

/// The maximum length of a history whose valid order is listed.
const MAX_LISTED_ORDER: usize = 60;

/// One operation listed as evidence for a verdict.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Evidence {
    /// The line on which the operation was invoked, or 0 if the history is not from a file.
    pub line: usize,
    /// The operation's `index` field, or else its position counted from 0. Not set if a line number
    /// identifies the operation.
    pub index: Option<u64>,
    /// The client, such as `client 3`.
    pub client: String,
    /// The operation, such as `wrote 4`.
    pub action: String,
    /// The key, or an empty string if the history has no keys.
    pub key: String,
    /// False for an operation that is listed only to show where a value came from.
    pub is_in_conflict: bool,
}

impl Evidence {
    /// Describes where the operation is in its file, such as `line 3` or `index 17`. `None` if the
    /// history is not from a file.
    pub fn position(&self, language: Language) -> Option<String> {
        match (self.index, self.line) {
            (_, 0) => None,
            (Some(index), _) => Some(say!(language, "index {index}", "序号 {index}")),
            (None, line) => Some(say!(language, "line {line}", "第 {line} 行")),
        }
    }
}

/// Finds the write of the value that `read` observed: the last one invoked before the read
/// completed, or else the first one invoked afterwards.
fn find_write<A: ValueAccess>(operations: &[Operation<A>], read: usize) -> Option<usize> {
    let Operation { object, end, action, .. } = &operations[read];
    let value = action.observed()?;
    let end = (*end)?;
    let writes = operations.iter().enumerate().filter(|(at, write)| {
        *at != read && write.object == *object && write.action.stored() == Some(&value)
    });
    let nearest = writes.min_by_key(|(_, write)| (write.start > end, write.start.abs_diff(end)));
    nearest.map(|(at, _)| at)
}

impl RecordedHistory {
    /// Lists the operations of a conflict, with the successful or failed writes of the values that they observed.
    pub fn evidence(&self, conflict: &[usize], language: Language) -> Vec<Evidence> {
        let judged = self.with_sources(conflict).into_iter();
        let judged = judged.map(|at| self.row(at, conflict.contains(&at), language));
        let mut rows: Vec<Evidence> = judged.collect();
        for read in conflict.iter().take(MAX_CONFLICT) {
            let Some(failure) = self.failure_behind(*read) else { continue };
            let row = self.failure_row(failure, language);
            if !rows.iter().any(|it| (it.line, it.index) == (row.line, row.index)) {
                rows.push(row);
            }
        }
        rows.sort_by_key(|row| (row.line, row.index));
        rows
    }

    /// Lists the operations of a valid order. Empty if the history is too long to read.
    pub fn order_evidence(&self, order: &[usize], language: Language) -> Vec<Evidence> {
        let order = order.iter().filter(|_| self.len() <= MAX_LISTED_ORDER);
        order.map(|at| self.row(*at, false, language)).collect()
    }

    fn row(&self, at: usize, is_in_conflict: bool, language: Language) -> Evidence {
        let line = self.line(at);
        Evidence {
            line,
            index: self.indices.get(at).copied().or((line == 0).then_some(at as u64)),
            client: self.client(at, language),
            action: self.describe_action(at, language),
            key: self.key(at).to_owned(),
            is_in_conflict,
        }
    }

    fn failure_row(&self, failure: &FailedOperation, language: Language) -> Evidence {
        Evidence {
            line: failure.line,
            index: (!self.indices.is_empty()).then_some(failure.index),
            client: self.client_title(failure.client, language),
            action: failed_action(&failure.kind, language),
            key: self.keys[failure.object as usize].clone(),
            is_in_conflict: false,
        }
    }

    /// Returns the operations that the explanation of a conflict refers to, in increasing order.
    pub fn listed(&self, conflict: &Conflict) -> Vec<usize> {
        match conflict.reason {
            ConflictReason::NoOrder => {
                self.with_sources(&conflict.operations).into_iter().collect()
            }
            _ => conflict.operations.clone(),
        }
    }

    /// Returns the operations of a conflict and the successful writes of the values that they observed.
    pub(super) fn with_sources(&self, conflict: &[usize]) -> BTreeSet<usize> {
        let source = |read: &usize| match &self.operations {
            TypedHistory::Register(history) => find_write(&history.operations, *read),
            TypedHistory::Queue(history) => find_write(&history.operations, *read),
            TypedHistory::Bag(history) => find_write(&history.operations, *read),
            _ => None,
        };
        let sources = conflict.iter().take(MAX_CONFLICT).filter_map(source);
        sources.chain(conflict.iter().copied()).collect()
    }

    /// Returns the read and the failed write, if a conflict is that an operation observed a value
    /// which only that write can have produced.
    ///
    /// A failed write is drawn as an operation, so its index follows those of the history.
    pub(super) fn aborted_read(&self, conflict: &Conflict) -> Option<(usize, usize)> {
        let read = match (&conflict.reason, &conflict.operations[..]) {
            (ConflictReason::NeverWritten { read }, _)
            | (ConflictReason::ReadTooEarly { read, .. }, _)
            | (ConflictReason::Stale { read, .. }, _)
            | (ConflictReason::NoOrder, [read]) => *read,
            _ => return None,
        };

        let failure = self.failure_behind(read)?;
        let has_begun = Some(failure.start) <= self.operation(read).end;
        let index = self.failures.element_offset(failure)?;
        (failure.kind != FailureKind::Absent && has_begun).then_some((read, self.len() + index))
    }

    /// Returns the failed operation with an index such as [`Self::aborted_read`] returns.
    pub(super) fn failure_at(&self, index: usize) -> Option<&FailedOperation> {
        self.failures.get(index.checked_sub(self.len())?)
    }

    /// Like [`Self::describe_operation`], but also for the index of a failed write.
    pub(super) fn describe_drawn(&self, index: usize, language: Language) -> String {
        let Some(failure) = self.failure_at(index) else {
            return self.describe_operation(index, language);
        };
        let action = failed_action(&failure.kind, language);
        self.with_client_and_key(failure.client, &action, failure.object, language)
    }

    /// Describes where an operation or a failed write is in its file, such as `line 3`.
    pub(super) fn position(&self, index: usize, language: Language) -> Option<String> {
        match self.failure_at(index) {
            Some(failure) => self.failure_row(failure, language).position(language),
            None => self.row(index, false, language).position(language),
        }
    }

    /// Finds the most relevant failed operation for a read of a value that no successful operation
    /// had written.
    fn failure_behind(&self, read: usize) -> Option<&FailedOperation> {
        let TypedHistory::Register(history) = &self.operations else { return None };
        let Operation { object, end, action, .. } = &history.operations[read];
        let value = action.observed()?;
        let end = (*end)?;
        let write = find_write(&history.operations, read);
        let is_written = write.is_some_and(|write| history.operations[write].start <= end);
        if is_written
            || value == Value::default()
            || history.object.initial_value(*object) == &value
        {
            return None;
        }
        let failures = || self.failures.iter().filter(|it| it.object == *object);
        let writes = failures().filter(|it| it.kind.would_write(&value));
        let write = writes.min_by_key(|it| (it.start > end, it.start.abs_diff(end)));
        // Appends and additions produce values that no single operation stores.
        let is_computed = || {
            use RegisterAction::{Add, Append};
            let mut earlier = history.operations.iter().filter(|it| it.start <= end);
            earlier.any(|it| it.object == *object && matches!(it.action, Add(_) | Append { .. }))
        };
        match write {
            Some(FailedOperation { kind: FailureKind::Append(part), .. }) => {
                let repeats = |it: &Operation<RegisterAction>| matches!(&it.action, RegisterAction::Append { end, .. } if end.contains(&**part));
                write.filter(|_| {
                    !history.operations.iter().any(|it| it.object == *object && repeats(it))
                })
            }
            _ if is_computed() => None,
            Some(write) if write.start <= end => Some(write),
            _ => failures().find(|it| it.kind == FailureKind::Absent).or(write),
        }
    }
}

fn failed_action(kind: &FailureKind, language: Language) -> String {
    match kind {
        FailureKind::Write(value) => {
            let value = format_value(value);
            say!(language, "failed to write {value}", "写入 {value} 失败")
        }
        FailureKind::Append(part) => {
            let part = quoted(part);
            say!(language, "failed to append {part}", "追加 {part} 失败")
        }
        FailureKind::Absent => say!(language, "found no such key", "没有找到该键"),
    }
}
