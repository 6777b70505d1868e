//! Quick checks for registers: results that are impossible on their own, and simple explanations of
//! conflicts.

use crate::hint::ConflictHint;
use crate::history::{History, Operation};
use crate::object::{Register, RegisterAction, Value, ValueAccess};
use crate::verdict::ConflictReason;

/// Returns the value that a completed operation certainly observed.
fn observed_value(operation: &Operation<RegisterAction>) -> Option<Value> {
    operation.end?;
    operation.action.observed()
}

/// Returns the value that an operation may have written, regardless of its result.
fn written_value(action: &RegisterAction) -> Option<&Value> {
    match action {
        RegisterAction::Write(value) => Some(value),
        RegisterAction::CompareAndSet { new, .. } => Some(new),
        _ => None,
    }
}

/// True if the history has appends or additions, so that values do not come from writes alone.
fn has_increments(history: &History<Register>, all: &[u32]) -> bool {
    use RegisterAction::{Add, Append};
    let is_part =
        |it: &u32| matches!(history.operations[*it as usize].action, Append { .. } | Add(_));
    history.object.is_counter() || all.iter().any(is_part)
}

/// Finds an impossible result: a value that was never written or only written later, a sum out of
/// range, or a text that lacks an append.
pub(crate) fn find_impossible_result(
    history: &History<Register>,
    all: &[u32],
) -> Option<ConflictHint> {
    let operation = |index: u32| &history.operations[index as usize];
    if has_increments(history, all) {
        return find_sum_out_of_range(history, all).or_else(|| find_missing_append(history, all));
    }
    let mut writes: Vec<(&Value, u64, u32)> = Vec::new();
    for index in all {
        let one = operation(*index);
        writes.extend(written_value(&one.action).map(|value| (value, one.start, *index)));
    }
    writes.sort_unstable();
    for index in all.iter().copied() {
        let one = operation(index);
        let Some(value) = observed_value(one) else { continue };
        let at = writes.partition_point(|(other, ..)| **other < value);
        let write = writes.get(at).filter(|(other, ..)| **other == value);
        if write.is_some_and(|(_, start, _)| Some(*start) <= one.end) {
            continue;
        }
        if value == *history.object.initial_value(history.object_of(all)) {
            continue;
        }

        let read = index as usize;
        let reason = match write {
            Some((.., write)) => ConflictReason::ReadTooEarly { read, write: *write as usize },
            None => ConflictReason::NeverWritten { read },
        };
        return Some(ConflictHint::from_minimal_conflict(vec![index], Some(reason)));
    }
    None
}

/// Finds a read of a counter that the additions so far cannot explain.
fn find_sum_out_of_range(history: &History<Register>, all: &[u32]) -> Option<ConflictHint> {
    let Value::Number(initial) = history.object.initial_value(history.object_of(all)) else {
        return None;
    };
    let mut begun = Vec::new();
    let mut ended = Vec::new();
    let mut reads = Vec::new();
    for index in all {
        let Operation { start, end, action, .. } = &history.operations[*index as usize];
        match (action, end) {
            (RegisterAction::Add(more), _) if *more >= 0 => {
                begun.push((*start, *more));
                ended.extend(end.map(|end| (end, *more)));
            }
            (RegisterAction::Read(Some(Value::Number(sum))), Some(end)) => {
                reads.push((*index, *start, *end, *sum));
            }
            (RegisterAction::Read(_), _) => {}
            _ => return None,
        }
    }
    let sums = |mut all: Vec<(u64, i64)>| {
        all.sort_unstable();
        let mut sum = *initial;
        all.iter_mut().for_each(|(_, more)| {
            sum = sum.saturating_add(*more);
            *more = sum;
        });
        all
    };
    let begun = sums(begun);
    let ended = sums(ended);
    let until = |sums: &[(u64, i64)], count: usize| {
        count.checked_sub(1).map_or(*initial, |last| sums[last].1)
    };
    reads.into_iter().find_map(|(index, start, end, sum)| {
        let most = until(&begun, begun.partition_point(|(at, _)| *at <= end));
        let least = until(&ended, ended.partition_point(|(at, _)| *at < start));
        let is_most = sum > most;
        let bound = if is_most { most } else { least };
        let reason = ConflictReason::SumOutOfRange { read: index as usize, bound, is_most };
        (is_most || sum < least)
            .then(|| ConflictHint::from_minimal_conflict(vec![index], Some(reason)))
    })
}

/// Finds a read of a text that is too short to contain all earlier appends, together with an append
/// that it lacks.
fn find_missing_append(history: &History<Register>, all: &[u32]) -> Option<ConflictHint> {
    let operation = |index: u32| &history.operations[index as usize];
    let mut begun = Vec::new();
    let mut ended = Vec::new();
    // The intervals of the operations that may overwrite the text.
    let mut replacing: Vec<(u64, u64)> = Vec::new();
    for index in all.iter().copied() {
        let Operation { start, end, action, .. } = operation(index);
        match action {
            RegisterAction::Append { end: part, .. } => {
                begun.push((*start, part.len(), index));
                ended.extend(end.map(|end| (end, part.len(), index)));
            }
            RegisterAction::Read(_) => {}
            RegisterAction::Add(_) => return None,
            _ => replacing.push((*start, end.unwrap_or(u64::MAX))),
        }
    }
    replacing.sort_unstable();
    let mut latest = 0;
    replacing.iter_mut().for_each(|(_, end)| {
        latest = latest.max(*end);
        *end = latest;
    });
    let lengths = |appends: &mut Vec<(u64, usize, u32)>| {
        appends.sort_unstable();
        let sums = appends.iter().scan(0, |sum, (_, length, _)| {
            *sum += length;
            Some(*sum)
        });
        std::iter::once(0).chain(sums).collect::<Vec<usize>>()
    };
    let until_begin = lengths(&mut begun);
    let until_end = lengths(&mut ended);
    for read in all.iter().copied() {
        let Operation { start, end: Some(end), .. } = operation(read) else { continue };
        let Some(Value::Text(text)) = observed_value(operation(read)) else { continue };
        let replaced = replacing.partition_point(|(start, _)| start <= end);
        let since = replaced.checked_sub(1).map(|last| replacing[last].1);
        let old = begun.partition_point(|(begin, ..)| Some(*begin) <= since);
        let done = ended.partition_point(|(end, ..)| end < start);
        if until_end[done] <= until_begin[old] + text.len() {
            continue;
        }
        let mut near = 0;
        let lost = begun[old..].iter().map(|(.., index)| *index).find(|index| {
            let RegisterAction::Append { end: part, .. } = &operation(*index).action else {
                return false;
            };
            if operation(*index).end.is_none_or(|end| end >= *start) {
                return false;
            }
            // Most appended parts directly follow the previous one.
            match text[near..].find(&**part) {
                Some(after) => {
                    near += if after <= MAX_APPEND_GAP { after } else { 0 };
                    false
                }
                None => !text.contains(&**part),
            }
        });
        if let Some(append) = lost {
            let reason =
                ConflictReason::MissingAppend { read: read as usize, append: append as usize };
            let operations = vec![append.min(read), append.max(read)];
            return Some(ConflictHint::from_minimal_conflict(operations, Some(reason)));
        }
    }
    None
}

/// The maximum gap between consecutively appended parts for the search position to advance, in
/// bytes.
const MAX_APPEND_GAP: usize = 1000;

/// Explains why a set of one or two register operations cannot be linearized, if there is a simple
/// reason.
pub(crate) fn explain_conflict(
    history: &History<Register>,
    all: &[u32],
    conflict: &[u32],
) -> Option<ConflictReason> {
    let operation = |index: u32| &history.operations[index as usize];
    let (read, known) = match *conflict {
        [read] => (read, None),
        [one, other] if operation(one).start > operation(other).start => (one, Some(other)),
        [other, one] => (one, Some(other)),
        _ => return None,
    };
    let value = observed_value(operation(read))?;
    let is_first = *history.object.initial_value(history.object_of(all)) == value;
    if known.is_none() && (is_first || has_increments(history, all)) {
        return None;
    }
    let Some(known) = known else {
        let writes = all.iter().filter(|it| written_value(&operation(**it).action) == Some(&value));
        let write = writes.min_by_key(|it| operation(**it).start);
        let read = read as usize;
        return Some(match write {
            Some(write) => ConflictReason::ReadTooEarly { read, write: *write as usize },
            None => ConflictReason::NeverWritten { read },
        });
    };
    let is_over = operation(known).end.is_some_and(|end| end < operation(read).start);
    let other = written_value(&operation(known).action)
        .cloned()
        .or_else(|| observed_value(operation(known)))?;
    (is_over && other != value)
        .then_some(ConflictReason::Stale { read: read as usize, known: known as usize })
}
