//! Operations that touch in time. For the checkers they are concurrent, since a clock that is read in seconds does not
//! tell which was first. But one client does one thing after the other.

use super::Verdict;
use bivalent_consistency::{Conflict, History, Object, Reason};
use std::collections::{BTreeMap, BTreeSet};

/// Whether one order explains every answer that respects real time and does not turn around what a client did.
pub fn judge<O: Object>(
    history: &History<O>,
    linearizable: impl Fn(&History<O>) -> Verdict,
) -> Verdict {
    let Some((apart, is_exact)) = apart(history) else { return linearizable(history) };
    match linearizable(&apart) {
        Verdict::Yes { order } => Verdict::Yes { order },
        Verdict::No(conflict) if is_exact => Verdict::No(in_old_times(conflict)),
        _ => linearizable(history),
    }
}

/// The history with twice as many moments, in which no two operations of a client touch; nothing if none do. Also whether
/// all others are as concurrent as before, which cannot be if two clients touch at one moment.
fn apart<O: Object>(history: &History<O>) -> Option<(History<O>, bool)> {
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
        let is_moment = one.end == Some(one.start);
        let starts_later = !is_moment && touches(one.start, one.client);
        let ends_later = one.end.is_some_and(|end| !touches(end, one.client));
        one.start = 2 * one.start + u64::from(starts_later);
        one.end = one.end.map(|end| 2 * end + u64::from(ends_later));
    }
    Some((apart, touching.values().all(|clients| clients.len() == 1)))
}

fn in_old_times(mut conflict: Conflict) -> Conflict {
    match &mut conflict.reason {
        Reason::BothCurrent { from, to, .. } => (*from, *to) = (*from / 2, *to / 2),
        Reason::NoMoment { from, to, .. } => (*from, *to) = (from.map(|it| it / 2), *to / 2),
        _ => {}
    }
    conflict
}
