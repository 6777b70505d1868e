//! Brute-force checkers that follow the definitions directly, for histories of a few operations.

use crate::{
    Bag, DataModel, GrowOnlySet, History, Lock, LockAction, Operation, OwnedLock, PutResult, Queue,
    QueueAction, Register, RegisterAction, SetAction, Value, VersionedAction, VersionedEntry,
};
use std::collections::BTreeSet;

/// An independent, minimal implementation of a data model.
pub trait ReferenceModel: DataModel {
    type Concrete: Clone + Ord;
    /// Returns all possible initial states of an object.
    fn initial_states(&self, object: u32) -> Vec<Self::Concrete>;
    /// Returns the states to which an action can lead; empty if its result is not legal.
    fn step(now: &Self::Concrete, client: u32, action: &Self::Action) -> Vec<Self::Concrete>;
    /// Like `step`, for an action that may take effect several times.
    fn step_relaxed(
        now: &Self::Concrete,
        client: u32,
        action: &Self::Action,
    ) -> Vec<Self::Concrete> {
        Self::step(now, client, action)
    }
    /// Returns the number of elements in a state. No result in the tests has more than six.
    fn element_count(_: &Self::Concrete) -> usize {
        1
    }
}

/// A range that covers the numbers in the tests, with a margin.
const NUMBERS: std::ops::RangeInclusive<i64> = -8..=12;

impl ReferenceModel for Register {
    type Concrete = Value;

    fn initial_states(&self, object: u32) -> Vec<Value> {
        vec![self.initial_value(object).clone()]
    }

    fn step(now: &Value, _: u32, action: &RegisterAction) -> Vec<Value> {
        match (action, now) {
            (RegisterAction::Read(Some(value)), _) if value != now => Vec::new(),
            (RegisterAction::Read(_), _) => vec![now.clone()],
            (RegisterAction::Write(value), _) => vec![value.clone()],
            (RegisterAction::Append { before: Some(before), .. }, _)
                if *now != Value::Text(before.clone()) =>
            {
                Vec::new()
            }
            (RegisterAction::Append { end, .. }, Value::Text(text)) => {
                vec![format!("{text}{end}").as_str().into()]
            }
            (RegisterAction::Add(more), Value::Number(number)) => vec![(number + more).into()],
            (RegisterAction::Add(more), _) if *now == Value::default() => vec![(*more).into()],
            // No read returns the result of these.
            (RegisterAction::Append { .. } | RegisterAction::Add(_), _) => vec!["nonsense".into()],
            (RegisterAction::CompareAndSet { expected, new, was_set }, _) => {
                let is_expected = expected == now;
                let is_right = was_set.is_none_or(|was_set| was_set == is_expected);
                let after = if is_expected { new.clone() } else { now.clone() };
                Vec::from_iter(is_right.then_some(after))
            }
        }
    }

    fn step_relaxed(now: &Value, client: u32, action: &RegisterAction) -> Vec<Value> {
        match (action, now) {
            (RegisterAction::Add(_), _) => NUMBERS.map(Value::from).collect(),
            (RegisterAction::CompareAndSet { new, .. }, _) => vec![new.clone()],
            _ => Self::step(now, client, action),
        }
    }

    fn element_count(now: &Value) -> usize {
        if let Value::Text(text) = now { text.len() } else { 1 }
    }
}

impl ReferenceModel for Queue {
    type Concrete = Vec<Value>;

    fn initial_states(&self, _: u32) -> Vec<Vec<Value>> {
        vec![Vec::new()]
    }

    fn step(now: &Vec<Value>, _: u32, action: &QueueAction) -> Vec<Vec<Value>> {
        let mut now = now.clone();
        match action {
            QueueAction::Enqueue(value) => now.push(value.clone()),
            QueueAction::Dequeue(answer) => {
                let first = if now.is_empty() { None } else { Some(now.remove(0)) };
                if answer.as_ref().is_some_and(|answer| *answer != first) {
                    return Vec::new();
                }
            }
        }
        vec![now]
    }

    fn element_count(now: &Vec<Value>) -> usize {
        now.len()
    }
}

impl ReferenceModel for Bag {
    type Concrete = Vec<Value>;

    fn initial_states(&self, _: u32) -> Vec<Vec<Value>> {
        vec![Vec::new()]
    }

    fn step(now: &Vec<Value>, _: u32, action: &QueueAction) -> Vec<Vec<Value>> {
        let without = |at: usize| {
            let mut now = now.clone();
            now.remove(at);
            now
        };
        match action {
            QueueAction::Enqueue(value) => {
                let mut now = now.clone();
                now.push(value.clone());
                now.sort();
                vec![now]
            }
            QueueAction::Dequeue(None | Some(None)) if now.is_empty() => vec![Vec::new()],
            QueueAction::Dequeue(Some(None)) => Vec::new(),
            QueueAction::Dequeue(None) => (0..now.len()).map(without).collect(),
            QueueAction::Dequeue(Some(Some(value))) => {
                now.iter().position(|it| it == value).map(without).into_iter().collect()
            }
        }
    }

    fn element_count(now: &Vec<Value>) -> usize {
        now.len()
    }
}

impl ReferenceModel for Lock {
    type Concrete = u32;

    fn initial_states(&self, _: u32) -> Vec<u32> {
        vec![0]
    }

    fn step(holders: &u32, _: u32, action: &LockAction) -> Vec<u32> {
        match (action, holders) {
            (LockAction::Acquire, 0) => vec![1],
            (LockAction::Release, 1) => vec![0],
            _ => Vec::new(),
        }
    }
}

impl ReferenceModel for OwnedLock {
    type Concrete = Vec<u32>;

    fn initial_states(&self, _: u32) -> Vec<Vec<u32>> {
        vec![Vec::new()]
    }

    fn step(holders: &Vec<u32>, client: u32, action: &LockAction) -> Vec<Vec<u32>> {
        match action {
            LockAction::Acquire if holders.is_empty() => vec![vec![client]],
            LockAction::Release if *holders == [client] => vec![Vec::new()],
            _ => Vec::new(),
        }
    }
}

impl ReferenceModel for GrowOnlySet {
    type Concrete = BTreeSet<Value>;

    fn initial_states(&self, _: u32) -> Vec<BTreeSet<Value>> {
        vec![BTreeSet::new()]
    }

    fn step(now: &BTreeSet<Value>, _: u32, action: &SetAction) -> Vec<BTreeSet<Value>> {
        match action {
            SetAction::Add(value) => vec![now.iter().chain([value]).cloned().collect()],
            SetAction::Read(Some(values)) if **values != *now => Vec::new(),
            SetAction::Read(_) => vec![now.clone()],
        }
    }
}

impl ReferenceModel for VersionedEntry {
    type Concrete = Option<(Value, u64)>;

    fn initial_states(&self, _: u32) -> Vec<Self::Concrete> {
        vec![None]
    }

    fn step_relaxed(now: &Self::Concrete, _: u32, action: &VersionedAction) -> Vec<Self::Concrete> {
        match action {
            VersionedAction::Put { value, version, .. } => vec![Some((value.clone(), version + 1))],
            VersionedAction::Get(_) => vec![now.clone()],
        }
    }

    fn step(now: &Self::Concrete, _: u32, action: &VersionedAction) -> Vec<Self::Concrete> {
        match action {
            VersionedAction::Get(Some(answer)) if answer != now => Vec::new(),
            VersionedAction::Get(_) => vec![now.clone()],
            VersionedAction::Put { value, version, answer } => {
                let current = now.as_ref().map_or(0, |(_, version)| *version);
                match (current == *version, answer) {
                    (true, PutResult::Done | PutResult::Maybe) => {
                        vec![Some((value.clone(), current + 1))]
                    }
                    (false, PutResult::Refused | PutResult::Maybe) => vec![now.clone()],
                    _ => Vec::new(),
                }
            }
        }
    }
}

/// The constraint that a legal order must respect.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Order {
    /// An operation that returned before another was invoked comes first.
    RealTime,
    /// Each client's operations keep their order.
    Program,
}

impl Order {
    fn is_before<A>(self, a: &Operation<A>, b: &Operation<A>) -> bool {
        match self {
            Self::RealTime => a.end.is_some_and(|end| end < b.start),
            Self::Program => a.end.is_some() && a.client == b.client && a.start < b.start,
        }
    }
}

/// True if the operations in `kept` have a legal order when all others may take effect any number
/// of times: at any point under program order, or within their own intervals under real time.
pub fn has_legal_order<O: ReferenceModel>(
    history: &History<O>,
    kept: &[usize],
    time: Order,
) -> bool {
    let operations = &history.operations;
    let is_done = |done: u32, index: usize| done >> index & 1 == 1;
    let [firsts, seconds] = [0, 1].map(|object| history.object.initial_states(object));
    let mut open = Vec::new();
    for first in &firsts {
        let has_second = operations.iter().any(|one| one.object == 1);
        let seconds = if has_second { &seconds[..] } else { &seconds[..1] };
        open.extend(seconds.iter().map(|second| (0, 0, vec![first.clone(), second.clone()])));
    }
    let mut seen: BTreeSet<(u32, u64, Vec<O::Concrete>)> = open.iter().cloned().collect();
    while let Some((done, now, objects)) = open.pop() {
        let left: Vec<usize> = kept.iter().copied().filter(|it| !is_done(done, *it)).collect();
        if left.iter().all(|it| operations[*it].end.is_none()) {
            return true;
        }
        for (index, operation) in operations.iter().enumerate() {
            let is_kept = kept.contains(&index);
            let is_early = left.iter().any(|it| time.is_before(&operations[*it], operation));
            let is_real = time == Order::RealTime;
            let is_late = is_real && operation.end.is_some_and(|end| end < now);
            if match is_kept {
                true => is_early || is_done(done, index),
                false => is_real && (is_early || is_late),
            } {
                continue;
            }
            let now = if is_real { now.max(operation.start) } else { 0 };
            let action = match operation.end.filter(|_| is_kept) {
                Some(_) => operation.action.clone(),
                None => O::without_result(&operation.action),
            };
            let at = operation.object as usize;
            let client = operation.client;
            let all = match is_kept {
                true => O::step(&objects[at], client, &action),
                false => O::step_relaxed(&objects[at], client, &action),
            };
            for after in all {
                if !is_kept && O::element_count(&after) > 6 {
                    continue;
                }
                let mut next = (done | u32::from(is_kept) << index, now, objects.clone());
                next.2[at] = after;
                if seen.insert(next.clone()) {
                    open.push(next);
                }
            }
        }
    }
    false
}

/// True if `order` is a legal order of the history.
pub fn is_legal_order<O: ReferenceModel>(
    history: &History<O>,
    order: &[usize],
    time: Order,
) -> bool {
    let operations = &history.operations;
    let is_complete =
        (0..operations.len()).all(|it| operations[it].end.is_none() || order.contains(&it));
    let is_sorted = order.iter().enumerate().all(|(at, it)| {
        let later = &order[at + 1..];
        !later.contains(it)
            && !later.iter().any(|later| time.is_before(&operations[*later], &operations[*it]))
    });
    let is_legal = (0..2).all(|object| {
        let mut states = history.object.initial_states(object);
        let own = order.iter().map(|it| &operations[*it]).filter(|it| it.object == object);
        for Operation { client, end, action, .. } in own {
            let action = if end.is_some() { action.clone() } else { O::without_result(action) };
            states = states.iter().flat_map(|now| O::step(now, *client, &action)).collect();
            states.sort();
            states.dedup();
        }
        !states.is_empty()
    });
    is_complete && is_sorted && is_legal
}
