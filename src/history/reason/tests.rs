//! Checks the explanations against the checkers, on seeded random histories.

use super::*;
use crate::{ConsistencyModel, ConsistencyVerdict, DEFAULT_LIMIT};
use bivalent_consistency::{
    Bag, DataModel, GrowOnlySet, History, Lock, Operation, OrderConstraint, OwnedLock, PutResult,
    Queue, Register, VersionedAction, VersionedEntry,
};
use bivalent_testing::sample_size;
use bivalent_wire::VerdictStatus;
use std::sync::Arc;

const SEEDS: u64 = 400;
const KINDS: u64 = 12;
const CONSTRAINTS: [OrderConstraint; 2] = [OrderConstraint::RealTime, OrderConstraint::Program];

struct Rng(u64);

impl Rng {
    fn below(&mut self, end: u64) -> u64 {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(0x9E37_79B9_7F4A_7C15);
        (self.0 >> 33) % end
    }

    fn value(&mut self) -> Value {
        (self.below(4) as i64).into()
    }

    fn text(&mut self) -> Arc<str> {
        ["a", "b", "ab", "ba", ""][self.below(5) as usize].into()
    }
}

fn history<O: DataModel>(
    rng: &mut Rng,
    object: O,
    action: impl Fn(&mut Rng, i64) -> O::Action,
) -> History<O> {
    let mut free = [0; 3];
    let objects = 1 + u64::from(rng.below(4) == 0);
    let operations = (0..2 + rng.below(5) as i64).map(|nth| {
        let client = rng.below(3) as usize;
        let start = free[client] + rng.below(4);
        let duration = rng.below(6);
        let end = (rng.below(8) > 0).then_some(start + duration);
        free[client] = end.unwrap_or(start) + 1;
        let object = rng.below(objects) as u32;
        Operation { client: client as u32, object, start, end, action: action(rng, nth) }
    });
    History { operations: operations.collect(), object }
}

fn random_history(kind: u64, seed: u64) -> RecordedHistory {
    use RegisterAction::{Add, Append, CompareAndSet, Read, Write};
    let rng = &mut Rng(seed * KINDS + kind);
    let distinct = |rng: &mut Rng, nth: i64| match rng.below(2) {
        0 => Write((nth + 1).into()),
        _ => Read(Some(rng.value())),
    };
    let cas = |rng: &mut Rng, _| match rng.below(3) {
        0 => Write(rng.value()),
        1 => {
            let was_set = Some(rng.below(3) > 0);
            CompareAndSet { expected: rng.value(), new: rng.value(), was_set }
        }
        _ => Read(Some(rng.value())),
    };
    let counter = |rng: &mut Rng, _| match rng.below(5) {
        0 | 1 => Add(rng.below(4) as i64 - 1),
        2 => Read(Some(Value::default())),
        _ => Read(Some(rng.value())),
    };
    let store = |rng: &mut Rng, _| match rng.below(5) {
        0 => Write(Value::Text(rng.text())),
        1 | 2 => Append { end: ["a", "b"][rng.below(2) as usize].into(), before: None },
        _ => Read(Some(Value::Text(rng.text()))),
    };
    let queue = |rng: &mut Rng, _| match rng.below(7) {
        0..4 => QueueAction::Enqueue(rng.value()),
        4 => QueueAction::Dequeue(Some(None)),
        _ => QueueAction::Dequeue(Some(Some(rng.value()))),
    };
    let set = |rng: &mut Rng, _| match rng.below(2) {
        0 => SetAction::Add((rng.below(2) as i64).into()),
        _ => {
            let values = (0..2).filter(|_| rng.below(2) == 0).map(Value::from);
            SetAction::Read(Some(Arc::new(values.collect())))
        }
    };
    let versioned = |rng: &mut Rng, _| {
        let (value, version) = ((rng.below(2) as i64).into(), rng.below(2));
        match rng.below(5) {
            0 => VersionedAction::Get(Some(None)),
            1 => VersionedAction::Get(Some(Some((value, version + 1)))),
            2 => VersionedAction::Put { value, version, answer: PutResult::Refused },
            _ => VersionedAction::Put { value, version, answer: PutResult::Done },
        }
    };
    let lock = |rng: &mut Rng, _| [LockAction::Acquire, LockAction::Release][rng.below(2) as usize];
    let operations = match kind {
        0 => TypedHistory::Register(history(rng, Register::new(0.into()), distinct)),
        1 => TypedHistory::Register(history(rng, Register::default(), distinct)),
        2 => TypedHistory::Register(history(rng, Register::new(0.into()), cas)),
        3 => TypedHistory::Register(history(rng, Register::default(), cas)),
        4 => TypedHistory::Register(history(rng, Register::counter(), counter)),
        5 => TypedHistory::Register(history(rng, Register::default(), store)),
        6 => TypedHistory::Queue(history(rng, Queue::default(), queue)),
        7 => TypedHistory::Bag(history(rng, Bag::default(), queue)),
        8 => TypedHistory::Set(history(rng, GrowOnlySet, set)),
        9 => TypedHistory::Versioned(history(rng, VersionedEntry::default(), versioned)),
        10 => TypedHistory::Lock(history(rng, Lock, lock)),
        _ => TypedHistory::OwnedLock(history(rng, OwnedLock, lock)),
    };
    RecordedHistory::of(operations, vec!["x".to_owned(), "y".to_owned()])
}

fn check(record: &RecordedHistory, constraint: OrderConstraint) -> ConsistencyVerdict {
    match constraint {
        OrderConstraint::RealTime => record.linearizable(DEFAULT_LIMIT),
        OrderConstraint::Program => record.sequential(DEFAULT_LIMIT),
    }
}

/// Calls `test` with each random history, constraint and verdict.
fn for_each_verdict(
    seeds: u64,
    mut test: impl FnMut(&RecordedHistory, OrderConstraint, ConsistencyVerdict),
) {
    for (kind, seed) in (0..KINDS).flat_map(|kind| (0..seeds).map(move |seed| (kind, seed))) {
        let record = random_history(kind, seed);
        CONSTRAINTS.into_iter().for_each(|it| test(&record, it, check(&record, it)));
    }
}

#[test]
fn valid_order_obeys_every_derived_constraint_and_no_argument_refutes_it() {
    let mut derived = 0;
    for_each_verdict(SEEDS, |record, constraint, verdict| {
        let ConsistencyVerdict::Yes { order } = verdict else { return };
        let problem = Problem::new(record, Constraint::Total(constraint));
        let all = Vec::from_iter(0..record.len());
        let mut graph = Graph::new(&problem, &all).expect("a short history");
        assert_eq!(graph.find_cycle(), None, "{record:?}");
        for edge in &graph.edges {
            let [from, to] = [edge.from, edge.to].map(|it| order.iter().position(|at| *at == it));
            assert!(from.is_some() && from < to, "{edge:?} in {order:?} of {record:?}");
            derived += usize::from(edge.cause != Cause::Order);
        }
        for index in 0..record.len() {
            assert_eq!(
                problem.explain_by_counting(&[index], Language::English),
                None,
                "{record:?}"
            );
        }
        assert!(replay::find_dead_end(&problem, &all).is_none(), "{record:?}");
    });
    assert!(derived > 500, "{derived}");
}

#[test]
fn every_result_that_repairs_a_history_is_named_as_possible() {
    let mut repaired = 0;
    for_each_verdict(sample_size(SEEDS / 5, SEEDS), |record, constraint, verdict| {
        let ConsistencyVerdict::No(conflict) = verdict else { return };
        let problem = Problem::new(record, Constraint::Total(constraint));
        let Some(DeadEnd::Result { operation, possible }) =
            replay::find_dead_end(&problem, &conflict.operations)
        else {
            return;
        };
        let texts = ["", "a", "b", "ab", "ba", "aa", "bb"].map(Value::from);
        for value in (-2..8).map(Value::from).chain(texts) {
            let mut other = record.clone();
            match (&mut other.operations, problem.operations[operation].action) {
                (TypedHistory::Register(it), Action::Register(RegisterAction::Read(_))) => {
                    it.operations[operation].action = RegisterAction::Read(Some(value));
                }
                (TypedHistory::Queue(History { operations, .. }), _)
                | (TypedHistory::Bag(History { operations, .. }), _) => {
                    operations[operation].action = QueueAction::Dequeue(Some(Some(value)));
                }
                _ => return,
            }
            if let ConsistencyVerdict::Yes { .. } = check(&other, constraint) {
                let action = Problem::new(&other, problem.constraint).operations[operation].action;
                assert!(possible.iter().any(|it| replay::fits(&problem, action, it)), "{other:?}");
                repaired += 1;
            }
        }
    });
    assert!(repaired > sample_size(50, 500), "{repaired}");
}

#[test]
fn every_short_conflict_has_a_reason_whose_facts_are_true() {
    for_each_verdict(SEEDS, |record, constraint, verdict| {
        let ConsistencyVerdict::No(conflict) = &verdict else { return };
        let why = record.explain(&verdict, Language::English);
        let context = || format!("{why}\n{conflict:?}\n{}", record.json());
        let is_bare = why.ends_with("every result.") || why.contains("leads to that result");
        assert!(!is_bare, "{}", context());
        assert!(!record.explain(&verdict, Language::Chinese).contains("client"), "{}", context());
        let problem = Problem::new(record, Constraint::Total(constraint));
        let is_written = |read: usize, is_in_time: &dyn Fn(usize) -> bool| {
            let value = problem.observed(read);
            problem.peers(read).any(|it| problem.stored(it) == value.as_ref() && is_in_time(it))
        };
        let mut reads = conflict.operations.iter().copied().filter(|it| {
            problem.observed(*it).is_some()
                && why.starts_with(&record.client(*it, Language::English))
        });
        let is_ever = |read| is_written(read, &|_| true);
        let is_before = |read| is_written(read, &|write| !problem.precedes(read, write));
        let is_true = match &why {
            _ if why.contains("which no client wrote") => reads.any(|it| !is_ever(it)),
            _ if why.contains("began to write it") => reads.any(|it| is_ever(it) && !is_before(it)),
            _ if why.contains("had overwritten it") => reads.any(is_before),
            _ => true,
        };
        assert!(is_true, "{}", context());
    });
}

#[test]
fn weak_models_have_a_cycle_only_if_they_are_violated() {
    let mut explained = 0;
    for seed in 0..5 * SEEDS {
        let record = random_history(seed % 2, seed);
        let all = Vec::from_iter(0..record.len());
        let judge =
            |model| record.judge(ConsistencyModel::Kept(model), DEFAULT_LIMIT, Language::English);
        // The other guarantees are checked only for clients whose reads are monotonic.
        let is_monotonic = judge(WeakModel::MonotonicReads).status == VerdictStatus::Holds;
        for model in WeakModel::ALL {
            let verdict = judge(model);
            if verdict.status == VerdictStatus::Holds && is_monotonic {
                let cycle = record.explain_weak_conflict(model, &all, Language::English);
                assert_eq!(cycle, None, "{model:?} {}", record.json());
            }
            explained += usize::from(verdict.why.contains("cycle"));
        }
    }
    assert!(explained > 100, "{explained}");
}
