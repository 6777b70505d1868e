//! Linearizability of unordered queues (bags) without search: each value is enqueued as late and
//! dequeued as early as possible.

use crate::conflict::Clash;
use crate::history::{History, Operation};
use crate::object::{Bag, QueueAction, Value};
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// Invoked operations that are not linearized yet, earliest end first.
type Waiting = BinaryHeap<Reverse<(u64, u32)>>;

/// The sweep's state for one value.
#[derive(Default)]
struct Item {
    copies: usize,
    adding: Waiting,
    taking: Waiting,
    /// The linearized dequeues of this value, latest end first.
    takers: BinaryHeap<Taker>,
}

/// A linearized dequeue: (end time, number of earlier empty observations, position in the order,
/// operation index).
type Taker = (u64, usize, usize, u32);

struct Sweep<'a> {
    operations: &'a [Operation<QueueAction>],
    items: Vec<Item>,
    /// The total number of elements in the queue.
    count: usize,
    /// The values in the queue. It may also list values that have been removed.
    there: Vec<usize>,
    /// The dequeues that returned "empty" and are not linearized yet.
    found_empty: Vec<u32>,
    times_empty: usize,
    /// The dequeues of unknown outcome, which may have removed any value.
    unknown: Vec<u32>,
    is_done: Vec<bool>,
    order: Vec<Option<u32>>,
}

/// Returns a linearization, or the first operation that cannot be linearized. Returns `None` if a
/// completed dequeue has an unknown result.
pub(crate) fn judge(history: &History<Bag>, all: &[u32]) -> Option<Result<Vec<u32>, Clash>> {
    let operations = &history.operations;
    let operation = |place: u32| &operations[place as usize];
    let value = |place: u32| match &operation(place).action {
        QueueAction::Enqueue(value) | QueueAction::Dequeue(Some(Some(value))) => Some(value),
        QueueAction::Dequeue(_) => None,
    };
    let mut values: Vec<&Value> = all.iter().filter_map(|place| value(*place)).collect();
    values.sort_unstable();
    values.dedup();
    let item = |place: u32| value(place).and_then(|it| values.binary_search(&it).ok());
    let is_unknown = |place: &u32| {
        operation(*place).end.is_some() && operation(*place).action == QueueAction::Dequeue(None)
    };
    if all.iter().any(is_unknown) {
        return None;
    }

    let mut starts = all.to_vec();
    starts.sort_by_key(|place| operation(*place).start);
    let mut called = starts.into_iter().peekable();
    let mut ends: Vec<(u64, u32)> =
        all.iter().filter_map(|place| Some((operation(*place).end?, *place))).collect();
    ends.sort_unstable();
    let mut sweep = Sweep {
        operations,
        items: values.iter().map(|_| Item::default()).collect(),
        count: 0,
        there: Vec::new(),
        found_empty: Vec::new(),
        times_empty: 0,
        unknown: Vec::new(),
        is_done: vec![false; operations.len()],
        order: Vec::with_capacity(all.len()),
    };
    for (deadline, last) in ends {
        while let Some(place) = called.next_if(|place| operation(*place).start <= deadline) {
            sweep.call(place, item(place));
        }
        while !sweep.is_done[last as usize] {
            let is_possible = match item(last) {
                Some(at) => sweep.add(at) || sweep.replace(at, deadline),
                None => sweep.empty(),
            };
            if !is_possible {
                // A dequeue of unknown outcome could have taken effect at a better time, so this is
                // not conclusive.
                let has_choice = all.iter().any(|place| {
                    operation(*place).end.is_none()
                        && matches!(operation(*place).action, QueueAction::Dequeue(_))
                });
                let clash = if has_choice { Clash::suspect(last) } else { Clash::at(last) };
                return Some(Err(clash));
            }
        }
    }
    Some(Ok(sweep.order.into_iter().flatten().collect()))
}

impl Sweep<'_> {
    fn call(&mut self, place: u32, item: Option<usize>) {
        let Operation { end, action, .. } = &self.operations[place as usize];
        let waiting = Reverse((end.unwrap_or(u64::MAX), place));
        match (action, item) {
            (QueueAction::Enqueue(_), Some(at)) => self.items[at].adding.push(waiting),
            (QueueAction::Dequeue(_), _) if end.is_none() => self.unknown.push(place),
            (QueueAction::Dequeue(_), Some(at)) => {
                self.items[at].taking.push(waiting);
                self.take(at);
            }
            _ => self.found_empty.push(place),
        }
        self.look();
    }

    fn put(&mut self, place: u32) {
        self.is_done[place as usize] = true;
        self.order.push(Some(place));
    }

    /// Linearizes the dequeues that returned "empty", if the queue is empty now.
    fn look(&mut self) {
        if self.count == 0 && !self.found_empty.is_empty() {
            self.times_empty += 1;
            for place in std::mem::take(&mut self.found_empty) {
                self.put(place);
            }
        }
    }

    /// Linearizes waiting dequeues of a value while copies of it remain.
    fn take(&mut self, at: usize) {
        while self.items[at].copies > 0
            && let Some(Reverse((end, place))) = self.items[at].taking.pop()
        {
            self.items[at].copies -= 1;
            self.count -= 1;
            self.items[at].takers.push((end, self.times_empty, self.order.len(), place));
            self.put(place);
        }
    }

    /// Linearizes a waiting enqueue of a value. Returns false if there is none.
    fn add(&mut self, at: usize) -> bool {
        let Some(Reverse((_, place))) = self.items[at].adding.pop() else { return false };
        self.put(place);
        self.items[at].copies += 1;
        self.count += 1;
        self.there.push(at);
        self.take(at);
        true
    }

    /// Postpones a dequeue that was linearized too early, to free its value. Only a dequeue since
    /// the last empty observation that ends after `deadline` can move.
    fn replace(&mut self, at: usize, deadline: u64) -> bool {
        while let Some((end, times_empty, nth, place)) = self.items[at].takers.pop() {
            if times_empty == self.times_empty {
                if end <= deadline {
                    return false;
                }
                self.order[nth] = None;
                self.is_done[place as usize] = false;
                self.items[at].taking.push(Reverse((end, place)));
                self.items[at].copies += 1;
                self.count += 1;
                self.take(at);
                return true;
            }
        }
        false
    }

    /// Empties the queue using dequeues of unknown outcome. Returns false if there are too few.
    fn empty(&mut self) -> bool {
        let Some(left) = self.unknown.len().checked_sub(self.count) else { return false };
        for place in self.unknown.split_off(left) {
            self.put(place);
        }
        for at in std::mem::take(&mut self.there) {
            self.items[at].copies = 0;
        }
        self.count = 0;
        self.look();
        true
    }
}
