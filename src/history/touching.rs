//! Handles operations that touch in time: one ends at the timestamp at which the next starts. The
//! checkers treat them as concurrent, since a coarse clock cannot order them. But the operations of
//! one client are sequential.

use super::ConsistencyVerdict;
use bivalent_consistency::{Conflict, ConflictReason, DataModel, History};
use std::collections::{BTreeMap, BTreeSet};

/// Checks linearizability such that touching operations of one client keep their program order.
pub fn check<O: DataModel>(
    history: &History<O>,
    linearizable: impl Fn(&History<O>) -> ConsistencyVerdict,
) -> ConsistencyVerdict {
    let Some((apart, is_exact)) = separate_touching(history) else { return linearizable(history) };
    match linearizable(&apart) {
        ConsistencyVerdict::Yes { order } => ConsistencyVerdict::Yes { order },
        ConsistencyVerdict::No(conflict) if is_exact => {
            ConsistencyVerdict::No(with_original_times(conflict))
        }
        _ => linearizable(history),
    }
}

/// Returns the history with doubled timestamps, in which no two operations of a client touch, or
/// `None` if none do. The flag is true if all other operations stay as concurrent as before, which
/// fails if two clients have touching operations at the same time.
fn separate_touching<O: DataModel>(history: &History<O>) -> Option<(History<O>, bool)> {
    let mut ends: BTreeMap<u32, BTreeSet<u64>> = BTreeMap::new();
    for one in &history.operations {
        ends.entry(one.client).or_default().extend(one.end);
    }
    let mut touching: BTreeMap<u64, BTreeSet<u32>> = BTreeMap::new();
    for one in history.operations.iter().filter(|one| one.end != Some(one.start)) {
        if ends[&one.client].contains(&one.start) {
            touching.entry(one.start).or_default().insert(one.client);
        }
    }
    if touching.is_empty() {
        return None;
    }
    let touches =
        |time: u64, client: u32| touching.get(&time).is_some_and(|all| all.contains(&client));
    let mut apart = history.clone();
    for one in &mut apart.operations {
        let is_instantaneous = one.end == Some(one.start);
        let starts_later = !is_instantaneous && touches(one.start, one.client);
        let ends_later = one.end.is_some_and(|end| !touches(end, one.client));
        one.start = 2 * one.start + u64::from(starts_later);
        one.end = one.end.map(|end| 2 * end + u64::from(ends_later));
    }
    Some((apart, touching.values().all(|clients| clients.len() == 1)))
}

fn with_original_times(mut conflict: Conflict) -> Conflict {
    match &mut conflict.reason {
        ConflictReason::BothCurrent { from, to, .. } => (*from, *to) = (*from / 2, *to / 2),
        ConflictReason::NeverCurrent { from, to, .. } => {
            (*from, *to) = (from.map(|it| it / 2), *to / 2)
        }
        _ => {}
    }
    conflict
}
