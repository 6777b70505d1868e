//! Handles the operations of a textbook's history that are ambiguous or unknown.

use super::syntax::{ADD, is_call, is_operation, unknown_calls};
use super::{OPERATION, lines};
use crate::HistoryError;
use crate::source::RawHistory;
use bivalent_wire::notation::Row;
use bivalent_wire::phrase;
use bivalent_wire::words::{Phrase, clip};

/// The maximum number of unknown operations that an error names.
const MAX_NAMED: usize = 5;

const KNOWN: Phrase = phrase!(
    "an operation that is supported (read, write, cas, enq, deq, or add with pop or poll)",
    "受支持的操作（read、write、cas、enq、deq，或者搭配 pop 或 poll 的 add）"
);
const NO_STACK: Phrase = phrase!(
    "enq or add if this is a queue (stacks are not supported)",
    "队列的 enq 或 add（不支持栈）"
);
const REMOVAL: Phrase = phrase!(
    "enq, or a pop or poll that shows this to be a queue (this notation has no sets or counters)",
    " enq，或者另有 pop 或 poll 表明这是队列（这种记法不支持集合和计数器）"
);

/// Turns each `add` into an enqueue.
///
/// # Errors
/// Returns an error if nothing is removed, since the object may then be a set or a counter.
pub(super) fn read_additions(history: &mut RawHistory<'_>) -> Result<(), HistoryError> {
    let has_removal = history.entries.iter().any(|entry| entry.action.name == "dequeue");
    for entry in history.entries.iter_mut().filter(|entry| entry.action.name == ADD) {
        if !has_removal {
            let found = ADD.to_owned();
            return Err(HistoryError::Line { line: entry.line, expected: REMOVAL, found });
        }
        entry.action.name = "enqueue".into();
        history.assumes_queue = true;
    }
    Ok(())
}

/// Replaces the error about an unreadable operation by one that names the unknown operations.
pub(super) fn explain(error: HistoryError, text: &str) -> HistoryError {
    match error {
        HistoryError::Line { expected, .. } if expected == OPERATION => {
            unknown_operations(text).unwrap_or(error)
        }
        _ => error,
    }
}

/// Names the operations of a normalized text that has no known one, if it looks like a history.
pub fn explain_unread(text: &str) -> Option<HistoryError> {
    // A program has lines such as `else: retry()` too, but they are few.
    let written = text.lines().filter(|line| !line.trim().is_empty()).count();
    if 2 * process_rows(text).count() < written {
        return None;
    }
    unknown_operations(text)
}

/// Returns the lines that have a name, and then a call.
fn process_rows(text: &str) -> impl Iterator<Item = Row<'_>> {
    let has_call = |row: &Row| row.begins_with(is_call) || row.begins_with(is_operation);
    lines(text).filter(move |row| !row.name.is_empty() && has_call(row))
}

/// Returns an error that names the unknown operations in the lines of processes, if there are any.
fn unknown_operations(text: &str) -> Option<HistoryError> {
    let mut first_line = None;
    let mut names: Vec<String> = Vec::new();

    for row in process_rows(text) {
        let line = row.entries.line;
        for name in unknown_calls(row.entries.rest).map(clip) {
            if name.eq_ignore_ascii_case("push") {
                return Some(HistoryError::Line { line, expected: NO_STACK, found: name });
            }
            if names.len() < MAX_NAMED && !names.contains(&name) {
                first_line.get_or_insert(line);
                names.push(name);
            }
        }
    }
    Some(HistoryError::Line { line: first_line?, expected: KNOWN, found: names.join("`, `") })
}
