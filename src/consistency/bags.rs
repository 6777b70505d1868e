//! Linearizability of unordered queues (bags) without search: each value is enqueued as late and
//! dequeued as early as possible.

use crate::hint::{ConflictHint, FastVerdict};
use crate::history::{History, Operation};
use crate::object::{Bag, QueueAction, Value};
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// Invoked operations that are not linearized yet, earliest end first.
type Waiting = BinaryHeap<Reverse<(u64, u32)>>;

/// The checker's state for one value in the queue.
#[derive(Default)]
struct ValueState {
    copies: usize,
    enqueues: Waiting,
    dequeues: Waiting,
    /// The linearized dequeues of this value, latest end first.
    linearized_dequeues: BinaryHeap<LinearizedDequeue>,
}

/// A linearized dequeue: (end time, number of times the queue was seen empty before it, position in
/// the order, operation index).
type LinearizedDequeue = (u64, usize, usize, u32);

#[derive(Default)]
struct Sweep<'a> {
    operations: &'a [Operation<QueueAction>],
    items: Vec<ValueState>,
    /// The total number of elements in the queue.
    count: usize,
    /// The values in the queue. It may also list values that have been removed.
    present: Vec<usize>,
    /// The dequeues that returned "empty" and are not linearized yet.
    found_empty: Vec<u32>,
    times_empty: usize,
    /// The dequeues that never returned, which may have removed any value.
    unknown: Vec<u32>,
    is_done: Vec<bool>,
    order: Vec<Option<u32>>,
}

/// Returns a linearization, or the first operation that cannot be linearized. Returns `None` if a
/// completed dequeue has an unknown result.
pub(crate) fn linearize_bag(history: &History<Bag>, all: &[u32]) -> FastVerdict {
    let operations = &history.operations;
    let operation = |index: u32| &operations[index as usize];
    let value = |index: u32| match &operation(index).action {
        QueueAction::Enqueue(value) | QueueAction::Dequeue(Some(Some(value))) => Some(value),
        QueueAction::Dequeue(_) => None,
    };
    let mut values: Vec<&Value> = all.iter().filter_map(|index| value(*index)).collect();
    values.sort_unstable();
    values.dedup();
    let item = |index: u32| value(index).and_then(|it| values.binary_search(&it).ok());
    let is_unknown = |index: &u32| {
        operation(*index).end.is_some() && operation(*index).action == QueueAction::Dequeue(None)
    };
    if all.iter().any(is_unknown) {
        return None;
    }

    let mut starts = all.to_vec();
    starts.sort_by_key(|index| operation(*index).start);
    let mut called = starts.into_iter().peekable();

    let mut sweep = Sweep {
        operations,
        items: values.iter().map(|_| ValueState::default()).collect(),
        is_done: vec![false; operations.len()],
        order: Vec::with_capacity(all.len()),
        ..Sweep::default()
    };
    for (deadline, last) in history.responses(all) {
        while let Some(index) = called.next_if(|index| operation(*index).start <= deadline) {
            sweep.call(index, item(index));
        }
        while !sweep.is_done[last as usize] {
            let is_possible = match item(last) {
                Some(at) => sweep.add(at) || sweep.postpone_dequeue(at, deadline),
                None => sweep.drain(),
            };
            if !is_possible {
                // A dequeue of unknown outcome could have taken effect at a better time, so this is
                // not conclusive.
                let has_choice = all.iter().any(|index| {
                    operation(*index).end.is_none()
                        && matches!(operation(*index).action, QueueAction::Dequeue(_))
                });
                let failed = ConflictHint::from_failed_operation(last);
                return Some(Err(ConflictHint { is_certain: !has_choice, ..failed }));
            }
        }
    }
    Some(Ok(sweep.order.into_iter().flatten().collect()))
}

impl Sweep<'_> {
    fn call(&mut self, index: u32, item: Option<usize>) {
        let Operation { end, action, .. } = &self.operations[index as usize];
        let waiting = Reverse((end.unwrap_or(u64::MAX), index));
        match (action, item) {
            (QueueAction::Enqueue(_), Some(at)) => self.items[at].enqueues.push(waiting),
            (QueueAction::Dequeue(_), _) if end.is_none() => self.unknown.push(index),
            (QueueAction::Dequeue(_), Some(at)) => {
                self.items[at].dequeues.push(waiting);
                self.take(at);
            }
            _ => self.found_empty.push(index),
        }
        self.linearize_empty_dequeues();
    }

    fn linearize(&mut self, index: u32) {
        self.is_done[index as usize] = true;
        self.order.push(Some(index));
    }

    /// Linearizes the dequeues that returned "empty", if the queue is empty now.
    fn linearize_empty_dequeues(&mut self) {
        if self.count == 0 && !self.found_empty.is_empty() {
            self.times_empty += 1;
            for index in std::mem::take(&mut self.found_empty) {
                self.linearize(index);
            }
        }
    }

    /// Linearizes waiting dequeues of a value while the queue still holds that value.
    fn take(&mut self, at: usize) {
        while self.items[at].copies > 0
            && let Some(Reverse((end, index))) = self.items[at].dequeues.pop()
        {
            self.items[at].copies -= 1;
            self.count -= 1;
            let dequeue = (end, self.times_empty, self.order.len(), index);
            self.items[at].linearized_dequeues.push(dequeue);
            self.linearize(index);
        }
    }

    /// Linearizes a waiting enqueue of a value. Returns false if there is none.
    fn add(&mut self, at: usize) -> bool {
        let Some(Reverse((_, index))) = self.items[at].enqueues.pop() else { return false };
        self.linearize(index);
        self.items[at].copies += 1;
        self.count += 1;
        self.present.push(at);
        self.take(at);
        true
    }

    /// Postpones a dequeue that was linearized too early, to free its value. A dequeue can move
    /// only if it ends after `deadline` and the queue has not been seen empty since.
    fn postpone_dequeue(&mut self, at: usize, deadline: u64) -> bool {
        while let Some((end, times_empty, nth, index)) = self.items[at].linearized_dequeues.pop() {
            if times_empty == self.times_empty {
                if end <= deadline {
                    return false;
                }
                self.order[nth] = None;
                self.is_done[index as usize] = false;
                self.items[at].dequeues.push(Reverse((end, index)));
                self.items[at].copies += 1;
                self.count += 1;
                self.take(at);
                return true;
            }
        }
        false
    }

    /// Empties the queue using dequeues that never returned. Returns false if there are too few.
    fn drain(&mut self) -> bool {
        let Some(left) = self.unknown.len().checked_sub(self.count) else { return false };
        for index in self.unknown.split_off(left) {
            self.linearize(index);
        }
        for at in std::mem::take(&mut self.present) {
            self.items[at].copies = 0;
        }
        self.count = 0;
        self.linearize_empty_dequeues();
        true
    }
}
