//! Tries every order of a short history, to find what an operation could have observed.

use super::problem::Problem;
use crate::{Action, TypedHistory};
use bivalent_consistency::{
    LockAction, PutResult, QueueAction, RegisterAction, SetAction, Value, VersionedAction,
};
use std::collections::BTreeSet;

/// The maximum number of search states for one explanation.
const MAX_STATES: usize = 20_000;

/// The state of an object, or the part of it that an operation observes: a register's value, the
/// elements of a collection, a value and its version, or a lock's holder.
pub type Content = Vec<Value>;

/// The point at which every order fails.
#[derive(Debug)]
pub enum DeadEnd {
    /// If the other results are right, `operation` observes one of `possible`. None fits its result.
    Result { operation: usize, possible: BTreeSet<Content> },
    /// A longest valid order has `length` operations, and the lock's state then blocks `operation`.
    Blocked { operation: usize, length: usize, is_held: bool },
}

/// The operations that took effect, as bits; each object's state; and what the probe observed.
type State = (u128, Vec<Content>, Option<Content>);

struct DeadEndSearch<'a> {
    problem: &'a Problem<'a>,
    operations: Vec<usize>,
    objects: Vec<u32>,
    /// For each operation, those that must precede it.
    earlier: Vec<u128>,
    /// The operations that must take effect.
    required: u128,
    states_left: usize,
}

/// Finds the point at which every order of `conflict` fails. The other operations take effect with
/// any result. A register whose initial value is unknown starts empty.
pub fn find_dead_end(problem: &Problem, conflict: &[usize]) -> Option<DeadEnd> {
    let all = &problem.operations;
    let mut results: Vec<usize> = conflict.to_vec();
    results.retain(|it| problem.has_returned(*it));
    results.sort_by_key(|it| all[*it].end);
    let horizon = if problem.is_real_time() { all[*results.last()?].end? } else { u64::MAX };
    let mut replay = DeadEndSearch::new(problem, conflict, horizon)?;
    if matches!(all[*conflict.first()?].action, Action::Lock(_)) {
        return replay.find_blocked(conflict);
    }
    while let Some(operation) = results.pop() {
        let states = replay.explore(&results, Some(operation))?;
        let complete = states.into_iter().filter(|(done, ..)| replay.required & !done == 0);
        let possible: BTreeSet<Content> = complete.filter_map(|(.., seen)| seen).collect();
        if !possible.is_empty() {
            let is_wrong = !possible.iter().any(|it| fits(problem, all[operation].action, it));
            return is_wrong.then_some(DeadEnd::Result { operation, possible });
        }
    }
    None
}

impl<'a> DeadEndSearch<'a> {
    fn new(problem: &'a Problem<'a>, conflict: &[usize], horizon: u64) -> Option<Self> {
        let all = &problem.operations;
        let objects =
            Vec::from_iter(BTreeSet::from_iter(conflict.iter().map(|it| all[*it].object)));
        let matters = |it: &usize| {
            let is_read = matches!(
                all[*it].action,
                Action::Register(RegisterAction::Read(_))
                    | Action::Set(SetAction::Read(_))
                    | Action::Versioned(VersionedAction::Get(_))
            );
            let may_update = !is_read && all[*it].start <= horizon;
            objects.contains(&all[*it].object) && (may_update || conflict.contains(it))
        };
        let operations: Vec<usize> = (0..all.len()).filter(matters).collect();
        if operations.len() > u128::BITS as usize {
            return None;
        }
        let bits = |has: &dyn Fn(usize) -> bool| -> u128 {
            operations.iter().enumerate().filter(|(_, it)| has(**it)).map(|(at, _)| 1 << at).sum()
        };
        let earlier = operations.iter().map(|to| bits(&|it| problem.precedes(it, *to))).collect();
        let required = bits(&|it| all[it].end.is_some_and(|end| end <= horizon));
        Some(Self { problem, operations, objects, earlier, required, states_left: MAX_STATES })
    }

    /// Returns the position of each operation that may follow those in `done`, and of its object.
    fn next(&self, done: u128) -> impl Iterator<Item = (usize, usize)> {
        let is_next = move |at: &usize| (done >> at) & 1 == 0 && self.earlier[*at] & !done == 0;
        (0..self.operations.len()).filter(is_next).map(|at| {
            let object = self.problem.operations[self.operations[at]].object;
            (at, self.objects.partition_point(|it| *it < object))
        })
    }

    /// Returns all states in which the operations in `results` have their recorded results.
    fn explore(&mut self, results: &[usize], probe: Option<usize>) -> Option<BTreeSet<State>> {
        let problem = self.problem;
        let contents = self.objects.iter().map(|object| initial_content(problem, *object));
        let start: State = (0, contents.collect(), None);
        let mut states: BTreeSet<State> = BTreeSet::from([start.clone()]);
        let mut open = vec![start];
        while let Some((done, contents, probed)) = open.pop() {
            for (at, object) in self.next(done) {
                let index = self.operations[at];
                for (seen, after) in outcomes(problem, index, &contents[object]) {
                    let action = problem.operations[index].action;
                    if results.contains(&index) && !fits(problem, action, &seen) {
                        continue;
                    }
                    let probed = if probe == Some(index) { Some(seen) } else { probed.clone() };
                    let mut state = (done | (1 << at), contents.clone(), probed);
                    state.1[object] = after;
                    if states.insert(state.clone()) {
                        open.push(state);
                    }
                }
            }
            if states.len() > self.states_left {
                return None;
            }
        }
        self.states_left -= states.len();
        Some(states)
    }

    fn find_blocked(&mut self, conflict: &[usize]) -> Option<DeadEnd> {
        let states = self.explore(&[], None)?;
        if states.iter().any(|(done, ..)| self.required & !done == 0) {
            return None;
        }
        let longest = states.iter().map(|(done, ..)| done.count_ones()).max()?;
        let ends = states.iter().filter(|(done, ..)| done.count_ones() == longest);
        let blocked = ends.flat_map(|(done, contents, _)| {
            let next = self.next(*done).filter(|(at, _)| (self.required >> at) & 1 == 1);
            next.map(|(at, object)| (self.operations[at], !contents[object].is_empty()))
        });
        let (operation, is_held) = blocked.min_by_key(|(it, _)| !conflict.contains(it))?;
        Some(DeadEnd::Blocked { operation, length: longest as usize, is_held })
    }
}

fn initial_content(problem: &Problem, object: u32) -> Content {
    match (&problem.record.operations, problem.record.register()) {
        (_, Some(register)) if register.starts_absent(object) => vec![Value::default()],
        (_, Some(register)) => vec![register.initial_value(object).clone()],
        (TypedHistory::Versioned(_), _) => vec![Value::default(), 0.into()],
        _ => Vec::new(),
    }
}

/// Returns what an operation may observe in the state `now`, each with the state that follows.
fn outcomes(problem: &Problem, index: usize, now: &[Value]) -> Vec<(Content, Content)> {
    let operation = &problem.operations[index];
    let model = &problem.record.operations;
    let with = |value: &Value| [now, std::slice::from_ref(value)].concat();
    let after = match operation.action {
        Action::Register(action) => Vec::from_iter(action.value_after(now.first())),
        Action::Queue(QueueAction::Enqueue(value)) => with(value),
        Action::Queue(QueueAction::Dequeue(_)) if !now.is_empty() => {
            let choices = if matches!(model, TypedHistory::Bag(_)) { now.len() } else { 1 };
            let take = |at: usize| (now[at..=at].to_vec(), [&now[..at], &now[at + 1..]].concat());
            return (0..choices).map(take).collect();
        }
        Action::Set(SetAction::Add(value)) => Vec::from_iter(BTreeSet::from_iter(with(value))),
        Action::Versioned(VersionedAction::Put { value, version, .. })
            if now[1] == Value::Number(*version as i64) =>
        {
            vec![value.clone(), (*version as i64).saturating_add(1).into()]
        }
        Action::Lock(action) => {
            let has_owner = matches!(model, TypedHistory::OwnedLock(_));
            let holder = vec![Value::Number(if has_owner { operation.client.into() } else { 0 })];
            match action {
                LockAction::Acquire if now.is_empty() => holder,
                LockAction::Release if now == holder => Vec::new(),
                _ => return Vec::new(),
            }
        }
        _ => now.to_vec(),
    };
    vec![(now.to_vec(), after)]
}

/// True if an action has its recorded result when it observes `seen`.
pub fn fits(problem: &Problem, action: Action, seen: &[Value]) -> bool {
    let is = |value: &Value| seen.first() == Some(value);
    let has_version = |version: u64| seen[1] == Value::Number(version as i64);
    match action {
        Action::Register(RegisterAction::Read(Some(value))) => {
            let is_counter = problem.record.register().is_some_and(|it| it.is_counter());
            is(value) || is_counter && *value == Value::Number(0) && is(&Value::default())
        }
        Action::Register(action) => action.is_legal_on(seen.first()),
        Action::Queue(QueueAction::Dequeue(Some(taken))) => seen.first() == taken.as_ref(),
        Action::Set(SetAction::Read(Some(values))) => values.iter().eq(seen),
        Action::Versioned(VersionedAction::Get(Some(found))) => match found {
            Some((value, version)) => is(value) && has_version(*version) && *version > 0,
            None => has_version(0),
        },
        Action::Versioned(VersionedAction::Put { version, answer, .. }) => {
            *answer == PutResult::Maybe || (*answer == PutResult::Done) == has_version(*version)
        }
        _ => true,
    }
}
