//! Compares the checkers with brute force on random histories.

use super::brute::{Order, ReferenceModel, has_legal_order, is_legal_order};
use crate::history::Subproblem;
use crate::search::{self, OrderSearch, OrderSearchResult, WorkBudget};
use crate::verdict::ConflictReason;
use crate::{
    Bag, ConsistencyVerdict, DEFAULT_LIMIT, GrowOnlySet, History, Lock, LockAction, Operation,
    OwnedLock, PutResult, Queue, QueueAction, Register, RegisterAction, SetAction, Value,
    VersionedAction, VersionedEntry, check_linearizability, check_sequential_consistency, zones,
};
use bivalent_testing::sample_size;
use std::sync::Arc;

/// A deterministic random number generator (SplitMix64).
pub struct TestRng(pub u64);

impl TestRng {
    pub fn below(&mut self, end: u64) -> u64 {
        self.0 = self.0.wrapping_add(0x9E37_79B9_7F4A_7C15);
        let mut bits = self.0;
        bits = (bits ^ (bits >> 30)).wrapping_mul(0xBF58_476D_1CE4_E5B9);
        bits = (bits ^ (bits >> 27)).wrapping_mul(0x94D0_49BB_1331_11EB);
        (bits ^ (bits >> 31)) % end
    }

    fn text(&mut self) -> &'static str {
        ["a", "b", "ab"][self.below(3) as usize]
    }

    fn answer(&mut self) -> &'static str {
        ["", "a", "b", "ab", "aba", "aab"][self.below(6) as usize]
    }
}

/// Generates a history of up to six operations by up to three sequential clients. One operation in
/// eight never returns.
pub fn random_history<O: ReferenceModel>(
    rng: &mut TestRng,
    object: O,
    objects: u64,
    mut action: impl FnMut(&mut TestRng) -> O::Action,
) -> History<O> {
    let mut free = [0; 3];
    let operations = (0..1 + rng.below(6)).map(|_| {
        let client = rng.below(3) as usize;
        let start = free[client] + rng.below(4);
        let duration = rng.below(6);
        let end = (rng.below(8) > 0).then_some(start + duration);
        free[client] = end.unwrap_or(start) + 1;
        let client = client as u32;
        let object = rng.below(objects) as u32;
        Operation { client, object, start, end, action: action(rng) }
    });
    let operations = operations.collect();
    History { object, operations }
}

fn numbers(rng: &mut TestRng) -> RegisterAction {
    let value = Value::from(rng.below(3) as i64);
    match rng.below(5) {
        0 | 1 => RegisterAction::Write(value),
        2 => {
            let was_set = [Some(true), Some(true), Some(false), None][rng.below(4) as usize];
            let new = Value::from(rng.below(3) as i64);
            RegisterAction::CompareAndSet { expected: value, new, was_set }
        }
        _ => RegisterAction::Read((rng.below(9) > 0).then_some(value)),
    }
}

fn texts(rng: &mut TestRng) -> RegisterAction {
    match rng.below(5) {
        0 => RegisterAction::Write(rng.text().into()),
        1 | 2 => {
            let end = rng.text().into();
            let answer = rng.answer().into();
            let before = (rng.below(4) == 0).then_some(answer);
            RegisterAction::Append { end, before }
        }
        _ => RegisterAction::Read(Some(rng.answer().into())),
    }
}

fn sums(rng: &mut TestRng) -> RegisterAction {
    match rng.below(5) {
        0 => RegisterAction::Write(Value::from(rng.below(3) as i64)),
        1 | 2 => RegisterAction::Add(1 + rng.below(2) as i64),
        _ => RegisterAction::Read(Some(Value::from(rng.below(4) as i64))),
    }
}

fn queue(rng: &mut TestRng) -> QueueAction {
    let value = Value::from(rng.below(3) as i64);
    match rng.below(9) {
        0..4 => QueueAction::Enqueue(value),
        4 => QueueAction::Dequeue(None),
        5 => QueueAction::Dequeue(Some(None)),
        _ => QueueAction::Dequeue(Some(Some(value))),
    }
}

fn lock(rng: &mut TestRng) -> LockAction {
    if rng.below(2) == 0 { LockAction::Acquire } else { LockAction::Release }
}

fn set(rng: &mut TestRng) -> SetAction {
    let some = |rng: &mut TestRng| (0..3).filter(|_| rng.below(2) == 0).map(Value::from).collect();
    match rng.below(2) {
        0 => SetAction::Add(Value::from(rng.below(3) as i64)),
        _ => {
            let members = Arc::new(some(rng));
            SetAction::Read((rng.below(9) > 0).then_some(members))
        }
    }
}

fn versioned(rng: &mut TestRng) -> VersionedAction {
    let value = Value::from(rng.below(2) as i64);
    let version = rng.below(3);
    match rng.below(5) {
        0 => VersionedAction::Get(Some(None)),
        1 => VersionedAction::Get(Some(Some((value, 1 + version)))),
        chosen => {
            let answer = [PutResult::Done, PutResult::Refused, PutResult::Maybe];
            VersionedAction::Put { value, version, answer: answer[chosen as usize - 2] }
        }
    }
}

/// Validates a verdict's order or conflict by brute force. Returns true if the verdict is `Yes`.
fn agrees<O: ReferenceModel + std::fmt::Debug>(
    history: &History<O>,
    verdict: &ConsistencyVerdict,
    time: Order,
) -> bool
where
    O::Action: std::fmt::Debug,
{
    let all: Vec<usize> = (0..history.operations.len()).collect();
    match verdict {
        ConsistencyVerdict::Yes { order } => {
            assert!(is_legal_order(history, order, time), "{order:?} is no order of {history:?}");
        }
        ConsistencyVerdict::No(conflict) => {
            assert!(!has_legal_order(history, &all, time), "there is an order of {history:?}");
            assert!(conflict.is_minimal, "{conflict:?} in {history:?}");
            let core = &conflict.operations;
            if let ConflictReason::SumOutOfRange { .. } = conflict.reason {
                return false;
            }
            assert!(!has_legal_order(history, core, time), "{conflict:?} is none in {history:?}");
            // The missing append is listed even if the text that was read is impossible by itself.
            if let ConflictReason::MissingAppend { .. } = conflict.reason {
                return false;
            }
            for left_out in core {
                let fewer: Vec<usize> = core.iter().copied().filter(|it| it != left_out).collect();
                assert!(
                    has_legal_order(history, &fewer, time),
                    "{conflict:?} does not need {left_out} in {history:?}"
                );
            }
        }
        ConsistencyVerdict::Unknown { .. } => panic!("the limit is too low for {history:?}"),
    }
    matches!(verdict, ConsistencyVerdict::Yes { .. })
}

/// Compares the checkers with brute force on `count` random histories. Each of "linearizable" and
/// "not linearizable" must occur in more than a tenth of them.
fn compare<O: ReferenceModel + std::fmt::Debug>(
    count: u64,
    object: &O,
    action: impl Fn(&mut TestRng) -> O::Action + Copy,
) where
    O::Action: std::fmt::Debug,
{
    let count = sample_size(count / 20, count);
    let mut yes = 0;
    for seed in 0..count {
        let mut rng = TestRng(seed);
        let objects = 1 + seed % 2;
        let history = random_history(&mut rng, object.clone(), objects, action);
        let verdict = check_linearizability(&history, DEFAULT_LIMIT);
        yes += u64::from(agrees(&history, &verdict, Order::RealTime));
        agrees(&history, &check_sequential_consistency(&history, DEFAULT_LIMIT), Order::Program);
    }
    assert!(yes * 10 > count && (count - yes) * 10 > count, "{yes} of {count}");
}

#[test]
fn registers_agree_with_brute_force() {
    compare(45_000, &Register::new(Value::from(0)), numbers);
}

#[test]
fn registers_with_their_own_initial_values_agree_with_brute_force() {
    let register = Register::new(Value::from(0)).with_own_initial_values([(1, 2.into())].into());
    for actions in [numbers, sums] {
        compare(10_000, &register, actions);
    }
}

#[test]
fn stores_with_append_agree_with_brute_force() {
    compare(30_000, &Register::default(), texts);
}

#[test]
fn sums_agree_with_brute_force() {
    compare(15_000, &Register::new(Value::from(0)), sums);
}

#[test]
fn empty_registers_agree_with_brute_force() {
    for actions in [numbers, sums] {
        compare(5000, &Register::default(), actions);
    }
}

#[test]
fn queues_agree_with_brute_force() {
    compare(10_000, &Queue::default(), queue);
}

#[test]
fn locks_agree_with_brute_force() {
    compare(15_000, &Lock, lock);
    compare(15_000, &OwnedLock, lock);
}

#[test]
fn bags_agree_with_brute_force() {
    compare(10_000, &Bag::default(), queue);
}

#[test]
fn sets_agree_with_brute_force() {
    compare(10_000, &GrowOnlySet, set);
}

#[test]
fn versioned_entries_agree_with_brute_force() {
    compare(10_000, &VersionedEntry::default(), versioned);
}

/// Makes the values of all writes distinct.
pub fn with_distinct_writes(mut history: History<Register>) -> History<Register> {
    for (index, operation) in history.operations.iter_mut().enumerate() {
        if let RegisterAction::Write(value) = &mut operation.action {
            *value = Value::from(index as i64);
        }
    }
    history
}

#[test]
fn zones_agree_with_the_general_search_and_with_brute_force() {
    let mut yes = 0;
    let seeds = sample_size(1500, 30_000);
    for seed in 0..seeds {
        let action = |rng: &mut TestRng| match rng.below(2) {
            0 => RegisterAction::Write(Value::default()),
            _ => RegisterAction::Read(Some(Value::from(rng.below(5) as i64 - 1))),
        };
        let register = match seed % 3 {
            0 => Register::default(),
            // The initial value may also be written.
            first => Register::new(Value::from(first as i64 - 2)),
        };
        let history = with_distinct_writes(random_history(&mut TestRng(seed), register, 1, action));
        let all: Vec<u32> = (0..history.operations.len() as u32).collect();
        let part = Subproblem { history: &history, all: &all, kept: &all };
        let zones = zones::linearize_distinct_writes(&history, &all).expect("zones apply");
        let walk = OrderSearch::new(&part, search::OrderConstraint::RealTime)
            .run(&mut WorkBudget::new(DEFAULT_LIMIT));
        assert_eq!(zones.is_ok(), matches!(walk, OrderSearchResult::Order(_)), "{history:?}");
        yes += u64::from(agrees(
            &history,
            &check_linearizability(&history, DEFAULT_LIMIT),
            Order::RealTime,
        ));
    }
    assert!((seeds / 10..seeds * 9 / 10).contains(&yes), "{yes}");
}
