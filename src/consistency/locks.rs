//! Linearizability of locks without search.

use crate::hint::{ConflictHint, FastVerdict};
use crate::history::History;
use crate::object::{Lock, LockAction, OwnedLock};
use crate::zones::{OperationBlock, order_blocks};
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// Linearizes the operations on a lock that any client may release. Acquires and releases must
/// alternate. Among the candidates, it picks the one that ends first, and one that never returned
/// only if there is no other.
pub(crate) fn linearize_lock(history: &History<Lock>, all: &[u32]) -> FastVerdict {
    let operation = |index: u32| &history.operations[index as usize];
    let mut starts = all.to_vec();
    starts.sort_by_key(|index| operation(*index).start);

    let mut called = starts.into_iter().peekable();
    let mut returned: [BinaryHeap<Reverse<(u64, u32)>>; 2] = Default::default();
    let mut unknown: [Vec<u32>; 2] = Default::default();
    let mut is_taken = vec![false; history.operations.len()];
    let mut order = Vec::with_capacity(all.len());
    let mut is_held = false;
    for (deadline, last) in history.responses(all) {
        while !is_taken[last as usize] {
            while let Some(index) = called.next_if(|index| operation(*index).start <= deadline) {
                let kind = usize::from(operation(index).action == LockAction::Release);
                match operation(index).end {
                    Some(end) => returned[kind].push(Reverse((end, index))),
                    None => unknown[kind].push(index),
                }
            }
            let kind = usize::from(is_held);
            let next = returned[kind].pop().map(|Reverse((_, index))| index);
            let Some(next) = next.or_else(|| unknown[kind].pop()) else {
                return Some(Err(ConflictHint::from_failed_operation(last)));
            };
            is_taken[next as usize] = true;
            order.push(next);
            is_held = !is_held;
        }
    }
    Some(Ok(order))
}

/// Linearizes the operations on a lock that only its holder may release. No other client can hold
/// it between the end of an acquire and the start of its release. Returns `None` if a client's
/// operations overlap, or one before its last never returned.
pub(crate) fn linearize_owned_lock(history: &History<OwnedLock>, all: &[u32]) -> FastVerdict {
    let operation = |index: u32| &history.operations[index as usize];
    let mut indexes = all.to_vec();
    indexes.sort_by_key(|index| (operation(*index).client, operation(*index).start));
    let mut blocks = Vec::new();
    let mut at = 0;
    for own in indexes.chunk_by(|a, b| operation(*a).client == operation(*b).client) {
        let begin = at;
        at += own.len();
        let (last, others) = own.split_last()?;
        let is_one_by_one = own
            .array_windows()
            .all(|&[one, next]| operation(one).end.is_some_and(|end| end < operation(next).start));
        if !is_one_by_one {
            return None;
        }
        // A last operation of unknown outcome is needed only if it releases a lock that the client
        // holds.
        let is_lost = operation(*last).end.is_none()
            && (operation(*last).action == LockAction::Acquire || others.len() % 2 == 0);
        let own = if is_lost { others } else { own };
        for (nth, hold) in own.chunks(2).enumerate() {
            let first = hold[0];
            let release = hold.get(1).copied();
            if operation(first).action != LockAction::Acquire {
                return Some(Err(ConflictHint::from_failed_operation(first)));
            }
            if let Some(second) = release.filter(|it| operation(*it).action == LockAction::Acquire)
            {
                return Some(Err(ConflictHint::from_failed_operation(second)));
            }
            let accesses = begin + 2 * nth..begin + 2 * nth + hold.len();
            let from = operation(first).end;
            let to = release.map_or(u64::MAX, |release| operation(release).start);
            let last = release.unwrap_or(first);
            blocks.push(OperationBlock { accesses, write: None, from, to, first, last });
        }
    }
    let positions = order_blocks(&blocks).map_err(ConflictHint::without_reason);
    Some(positions.map(|positions| positions.map(|at| indexes[at]).collect()))
}
