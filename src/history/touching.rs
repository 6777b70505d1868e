//! Handles operations that touch in time: one ends at the timestamp at which the next starts. The
//! checkers treat them as concurrent, since a coarse clock cannot order them. But the operations of
//! one client are sequential.

use super::ConsistencyVerdict;
use bivalent_consistency::{
    Conflict, ConflictReason, DataModel, History, check_both_orders, check_linearizability,
};
use std::collections::{BTreeMap, BTreeSet};

/// Checks linearizability, keeping a client's operations in order even if one ends at the timestamp
/// at which the next starts.
pub fn check_in_program_order<O: DataModel>(
    history: &History<O>,
    limit: usize,
) -> ConsistencyVerdict {
    let Some(Separated { history: separated, times, is_exact }) = separate_touching(history) else {
        return check_linearizability(history, limit);
    };
    let verdict = match check_linearizability(&separated, limit) {
        ConsistencyVerdict::Yes { order } => ConsistencyVerdict::Yes { order },
        ConsistencyVerdict::No(conflict) if is_exact => {
            ConsistencyVerdict::No(with_original_times(conflict, &times))
        }
        _ => check_linearizability(history, limit),
    };

    // Timestamps cannot express every program order, so the order that they allow may break it.
    match &verdict {
        ConsistencyVerdict::Yes { order } if !keeps_program_order(history, order) => {
            check_both_orders(history, limit)
        }
        _ => verdict,
    }
}

/// True if `order` has each operation after the completed ones that its client invoked before it.
pub fn keeps_program_order<O: DataModel>(history: &History<O>, order: &[usize]) -> bool {
    let mut latest = BTreeMap::new();
    for &index in order {
        let operation = &history.operations[index];
        let invoked = (operation.turn(), index);
        let latest = latest.entry(operation.client).or_insert(invoked);
        if invoked < *latest && operation.end.is_some() {
            return false;
        }
        *latest = invoked.max(*latest);
    }
    true
}

/// A history in which no operation ends at the timestamp at which its client's next one starts.
struct Separated<O: DataModel> {
    /// The timestamp `times[i]` has become `2 * i` or `2 * i + 1`. Doubling the timestamps
    /// themselves could overflow.
    history: History<O>,
    /// The original timestamps and 0, in increasing order.
    times: Vec<u64>,
    /// True if separating left all other operations as concurrent as before. False if two clients
    /// needed separating at the same timestamp.
    is_exact: bool,
}

/// Adjusts timestamps so that each operation ends strictly before its client's next one starts.
/// Returns `None` if nothing needs adjusting.
fn separate_touching<O: DataModel>(history: &History<O>) -> Option<Separated<O>> {
    let mut ends: BTreeMap<u32, Vec<u64>> = BTreeMap::new();
    for one in &history.operations {
        ends.entry(one.client).or_default().extend(one.end);
    }
    ends.values_mut().for_each(|ends| ends.sort_unstable());

    let mut touching: BTreeMap<u64, BTreeSet<u32>> = BTreeMap::new();
    for one in &history.operations {
        // An operation that takes no time must not be taken to touch itself.
        let ends = &ends[&one.client];
        let other =
            ends.partition_point(|end| *end < one.start) + usize::from(one.end == Some(one.start));
        if ends.get(other) == Some(&one.start) {
            touching.entry(one.start).or_default().insert(one.client);
        }
    }
    if touching.is_empty() {
        return None;
    }
    let touches =
        |time: u64, client: u32| touching.get(&time).is_some_and(|all| all.contains(&client));
    let times = history.operations.iter().flat_map(|one| [Some(one.start), one.end]).flatten();
    let times = Vec::from_iter(BTreeSet::from_iter(times.chain([0])));
    let rank = |time: u64| times.partition_point(|it| *it < time) as u64;
    let mut history = history.clone();
    for one in &mut history.operations {
        let is_instantaneous = one.end == Some(one.start);
        let starts_later = !is_instantaneous && touches(one.start, one.client);
        let ends_later = one.end.is_some_and(|end| !touches(end, one.client));
        one.start = 2 * rank(one.start) + u64::from(starts_later);
        one.end = one.end.map(|end| 2 * rank(end) + u64::from(ends_later));
    }
    let is_exact = touching.values().all(|clients| clients.len() == 1);
    Some(Separated { history, times, is_exact })
}

fn with_original_times(mut conflict: Conflict, times: &[u64]) -> Conflict {
    let original = |time: u64| times.get((time / 2) as usize).copied().unwrap_or(u64::MAX);
    match &mut conflict.reason {
        ConflictReason::BothCurrent { from, to, .. } => {
            (*from, *to) = (original(*from), original(*to))
        }
        ConflictReason::NeverCurrent { from, to, .. } => {
            (*from, *to) = (from.map(original), original(*to))
        }
        _ => {}
    }
    conflict
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivalent_consistency::RegisterAction::{Read, Write};
    use bivalent_consistency::Value::Number;
    use bivalent_consistency::{DEFAULT_LIMIT, Operation, Register, RegisterAction};
    use std::assert_matches;

    /// Offsets at which doubled timestamps would not overflow, partly overflow, and all overflow.
    const OFFSETS: [u64; 3] = [0, u64::MAX / 2 - 15, u64::MAX - 100];

    /// Checks operations given as (client, start, end, action), with `offset` added to all times.
    fn verdict(offset: u64, operations: &[(u32, u64, u64, RegisterAction)]) -> ConsistencyVerdict {
        let operations = operations.iter().cloned().map(|(client, start, end, action)| Operation {
            client,
            object: 0,
            start: offset + start,
            end: Some(offset + end),
            action,
        });
        let history =
            History { object: Register::new(Number(0)), operations: operations.collect() };
        check_in_program_order(&history, DEFAULT_LIMIT)
    }

    #[test]
    fn touching_operations_keep_their_program_order_at_any_timestamp() {
        for offset in OFFSETS {
            let reading = |value| {
                verdict(
                    offset,
                    &[(0, 10, 20, Write(Number(1))), (0, 20, 30, Read(Some(Number(value))))],
                )
            };
            assert_matches!(reading(1), ConsistencyVerdict::Yes { .. }, "{offset}");
            assert_matches!(reading(0), ConsistencyVerdict::No(_), "{offset}");
        }
    }

    #[test]
    fn conflicts_report_the_original_timestamps() {
        for offset in OFFSETS {
            let times = [0, offset + 10, offset + 20];
            let reason = |from, to| ConflictReason::BothCurrent { values: [0, 1], from, to };
            let constraint = bivalent_consistency::OrderConstraint::RealTime;
            let conflict = Conflict {
                operations: vec![0, 1],
                is_minimal: true,
                reason: reason(3, 4),
                constraint,
            };
            assert_eq!(with_original_times(conflict, &times).reason, reason(times[1], times[2]));
        }
    }
}
