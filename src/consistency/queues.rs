//! Linearizability of FIFO queues without search (after Henzinger, Sezgin and Vafeiadis 2013).
//!
//! If all values are distinct, each has one enqueue and at most one dequeue. The values are sorted
//! so that each follows those whose enqueue (or dequeue) returned before its own was invoked. Then
//! they are enqueued as late and dequeued as early as possible. Equal values are matched by the
//! order of their operations. That finds most linearizations; otherwise the general search decides.

use crate::hint::{ConflictHint, FastVerdict};
use crate::history::History;
use crate::object::{Queue, QueueAction, Value};
use std::cmp::Reverse;
use std::collections::{BTreeSet, BinaryHeap};

/// A queue element: the indexes of its enqueue and its dequeue.
struct QueueElement {
    enqueue: u32,
    dequeue: Option<u32>,
}

/// Returns a linearization of a FIFO queue's operations, or an operation that could not be placed.
/// A failure does not prove a violation.
pub(crate) fn linearize_queue(history: &History<Queue>, all: &[u32]) -> FastVerdict {
    let operation = |index: u32| &history.operations[index as usize];
    let span = |index: u32| (operation(index).start, operation(index).end.unwrap_or(u64::MAX));
    let (mut added, mut dequeue): (Vec<(&Value, u64, u32)>, Vec<_>) = (Vec::new(), Vec::new());
    let mut found_empty = Vec::new();
    let mut unknown = Vec::new();
    for index in all.iter().copied() {
        let (start, end) = span(index);
        let middle = start / 2 + end / 2;
        match &operation(index).action {
            QueueAction::Enqueue(value) => added.push((value, middle, index)),
            QueueAction::Dequeue(_) if end == u64::MAX => unknown.push(index),
            QueueAction::Dequeue(None) => return None,
            QueueAction::Dequeue(Some(None)) => found_empty.push(index),
            QueueAction::Dequeue(Some(Some(value))) => dequeue.push((value, middle, index)),
        }
    }
    added.sort_unstable();
    dequeue.sort_unstable();

    let mut items = Vec::with_capacity(added.len());
    let mut takes = dequeue.into_iter().peekable();
    for same in added.chunk_by(|a, b| a.0 == b.0) {
        if let Some((_, _, index)) = takes.next_if(|(value, ..)| *value < same[0].0) {
            return Some(Err(ConflictHint::from_suspect_operation(index)));
        }
        for (value, _, added) in same {
            let dequeue = takes.next_if(|(dequeue, ..)| dequeue == value).map(|(.., index)| index);
            // An enqueue of unknown outcome whose value was never dequeued can be treated as not
            // having happened.
            if dequeue.is_some() || operation(*added).end.is_some() {
                items.push(QueueElement { enqueue: *added, dequeue });
            }
        }
    }
    if let Some((.., index)) = takes.next() {
        return Some(Err(ConflictHint::from_suspect_operation(index)));
    }
    let items = match sorted(&items, span) {
        Ok(order) => order.into_iter().map(|at| &items[at]).collect::<Vec<_>>(),
        Err(at) => {
            let suspect = items[at].dequeue.unwrap_or(items[at].enqueue);
            return Some(Err(ConflictHint::from_suspect_operation(suspect)));
        }
    };
    Some(merged(&items, found_empty, unknown, span).map_err(ConflictHint::from_suspect_operation))
}

/// Sorts the elements consistently with the real-time order of their operations, or returns one
/// that cannot be placed.
fn sorted(items: &[QueueElement], span: impl Fn(u32) -> (u64, u64)) -> Result<Vec<usize>, usize> {
    let bounds = |index: Option<u32>| index.map_or((0, u64::MAX), &span);
    let spans = [
        items.iter().map(|item| span(item.enqueue)).collect::<Vec<_>>(),
        items.iter().map(|item| bounds(item.dequeue)).collect::<Vec<_>>(),
    ];
    let sorted_by = |key: &dyn Fn(usize) -> u64| {
        let mut indexes: Vec<usize> = (0..items.len()).collect();
        indexes.sort_by_key(|at| key(*at));
        indexes
    };
    let starts = [0, 1].map(|kind: usize| sorted_by(&|at| spans[kind][at].0));
    let ends = [0, 1].map(|kind: usize| sorted_by(&|at| spans[kind][at].1));
    let (mut started, mut ended) = ([0; 2], [0; 2]);
    let mut waits = vec![2; items.len()];
    let mut is_done = vec![false; items.len()];
    let mut ready = BinaryHeap::new();
    let mut order = Vec::with_capacity(items.len());
    while order.len() < items.len() {
        for kind in 0..2 {
            while is_done[ends[kind][ended[kind]]] {
                ended[kind] += 1;
            }
            let deadline = spans[kind][ends[kind][ended[kind]]].1;
            while let Some(at) = starts[kind].get(started[kind])
                && spans[kind][*at].0 <= deadline
            {
                started[kind] += 1;
                waits[*at] -= 1;
                if waits[*at] == 0 {
                    let key = spans[0][*at].1.min(spans[1][*at].1);
                    ready.push(Reverse((items[*at].dequeue.is_none(), key, *at)));
                }
            }
        }
        let Some(Reverse((.., next))) = ready.pop() else { return Err(ends[1][ended[1]]) };
        is_done[next] = true;
        order.push(next);
    }
    Ok(order)
}

/// Enqueues the elements as late and dequeues them as early as possible, or returns an operation
/// that cannot be placed.
fn merged(
    items: &[&QueueElement],
    found_empty: Vec<u32>,
    unknown: Vec<u32>,
    span: impl Fn(u32) -> (u64, u64),
) -> Result<Vec<u32>, u32> {
    let start = |index: u32| span(index).0;
    let answered = items.iter().flat_map(|item| [Some(item.enqueue), item.dequeue]).flatten();
    let mut ends: Vec<(u64, u32)> =
        answered.chain(found_empty.iter().copied()).map(|index| (span(index).1, index)).collect();
    ends.sort_unstable();
    let by_start = |mut indexes: Vec<u32>| {
        indexes.sort_by_key(|index| start(*index));
        indexes.into_iter().peekable()
    };
    let mut found_empty = by_start(found_empty);
    let mut unknown = by_start(unknown);
    let mut waiting = BTreeSet::new();
    let taken = items.iter().rposition(|item| item.dequeue.is_some()).map_or(0, |last| last + 1);
    let (mut first, mut end) = (0, 0);
    let mut is_done = BTreeSet::new();
    let mut order = Vec::with_capacity(ends.len());
    for (deadline, last) in ends {
        while !is_done.remove(&last) {
            while let Some(index) = found_empty.next_if(|index| start(*index) <= deadline) {
                waiting.insert((span(index).1, index));
            }
            let next = if first < end {
                let taker = match items[first].dequeue {
                    Some(index) => Some(index).filter(|index| start(*index) <= deadline),
                    None if first < taken => unknown.next_if(|index| start(*index) <= deadline),
                    None => None,
                };
                first += usize::from(taker.is_some());
                taker
            } else {
                waiting.pop_first().map(|(_, index)| index)
            };
            let next = next.or_else(|| {
                let item = items.get(end).filter(|item| start(item.enqueue) <= deadline)?;
                end += 1;
                Some(item.enqueue)
            });
            let next = next.ok_or(last)?;
            order.push(next);
            is_done.insert(next);
        }
    }
    Ok(order)
}
