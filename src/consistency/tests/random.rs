//! Compares the checkers with brute force on random histories.

use super::brute::{Order, Plain, has_order, is_order};
use crate::history::Part;
use crate::verdict::Reason;
use crate::walk::{self, Budget, Found, Walk};
use crate::{
    Bag, History, Lock, LockAction, Operation, OwnedLock, PutAnswer, Queue, QueueAction, Register,
    RegisterAction, Set, SetAction, USUAL_LIMIT, Value, Verdict, Versioned, VersionedAction,
    first_values, linearizable, sequential, zones,
};
use std::sync::Arc;

/// A deterministic random number generator (SplitMix64).
pub struct Dice(pub u64);

impl Dice {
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

/// Generates up to six operations of up to three sequential clients. One outcome in eight is
/// unknown.
pub fn history<O: Plain>(
    dice: &mut Dice,
    object: O,
    objects: u64,
    mut action: impl FnMut(&mut Dice) -> O::Action,
) -> History<O> {
    let mut free = [0; 3];
    let operations = (0..1 + dice.below(6)).map(|_| {
        let client = dice.below(3) as usize;
        let start = free[client] + dice.below(4);
        let end = Some(start + dice.below(6)).filter(|_| dice.below(8) > 0);
        free[client] = end.unwrap_or(start) + 1;
        let (client, object) = (client as u32, dice.below(objects) as u32);
        Operation { client, object, start, end, action: action(dice) }
    });
    let operations = operations.collect();
    History { object, operations }
}

fn numbers(dice: &mut Dice) -> RegisterAction {
    let value = Value::from(dice.below(3) as i64);
    match dice.below(5) {
        0 | 1 => RegisterAction::Write(value),
        2 => {
            let was_set = [Some(true), Some(true), Some(false), None][dice.below(4) as usize];
            let new = Value::from(dice.below(3) as i64);
            RegisterAction::CompareAndSet { expected: value, new, was_set }
        }
        _ => RegisterAction::Read(Some(value).filter(|_| dice.below(9) > 0)),
    }
}

fn texts(dice: &mut Dice) -> RegisterAction {
    match dice.below(5) {
        0 => RegisterAction::Write(dice.text().into()),
        1 | 2 => {
            let end = dice.text().into();
            let before = Some(dice.answer().into()).filter(|_| dice.below(4) == 0);
            RegisterAction::Append { end, before }
        }
        _ => RegisterAction::Read(Some(dice.answer().into())),
    }
}

fn sums(dice: &mut Dice) -> RegisterAction {
    match dice.below(5) {
        0 => RegisterAction::Write(Value::from(dice.below(3) as i64)),
        1 | 2 => RegisterAction::Add(1 + dice.below(2) as i64),
        _ => RegisterAction::Read(Some(Value::from(dice.below(4) as i64))),
    }
}

fn queue(dice: &mut Dice) -> QueueAction {
    let value = Value::from(dice.below(3) as i64);
    match dice.below(9) {
        0..4 => QueueAction::Enqueue(value),
        4 => QueueAction::Dequeue(None),
        5 => QueueAction::Dequeue(Some(None)),
        _ => QueueAction::Dequeue(Some(Some(value))),
    }
}

fn lock(dice: &mut Dice) -> LockAction {
    if dice.below(2) == 0 { LockAction::Acquire } else { LockAction::Release }
}

fn set(dice: &mut Dice) -> SetAction {
    let some = |dice: &mut Dice| (0..3).filter(|_| dice.below(2) == 0).map(Value::from).collect();
    match dice.below(2) {
        0 => SetAction::Add(Value::from(dice.below(3) as i64)),
        _ => SetAction::Read(Some(Arc::new(some(dice))).filter(|_| dice.below(9) > 0)),
    }
}

fn versioned(dice: &mut Dice) -> VersionedAction {
    let (value, version) = (Value::from(dice.below(2) as i64), dice.below(3));
    match dice.below(5) {
        0 => VersionedAction::Get(Some(None)),
        1 => VersionedAction::Get(Some(Some((value, 1 + version)))),
        chosen => {
            let answer = [PutAnswer::Done, PutAnswer::Refused, PutAnswer::Maybe];
            VersionedAction::Put { value, version, answer: answer[chosen as usize - 2] }
        }
    }
}

/// Validates a verdict's order or conflict by brute force. Returns true if the verdict is `Yes`.
fn agrees<O: Plain + std::fmt::Debug>(history: &History<O>, verdict: &Verdict, time: Order) -> bool
where
    O::Action: std::fmt::Debug,
{
    let all: Vec<usize> = (0..history.operations.len()).collect();
    match verdict {
        Verdict::Yes { order } => {
            assert!(is_order(history, order, time), "{order:?} is no order of {history:?}");
        }
        Verdict::No(conflict) => {
            assert!(!has_order(history, &all, time), "there is an order of {history:?}");
            assert!(conflict.is_minimal, "{conflict:?} in {history:?}");
            let core = &conflict.operations;
            if let Reason::OutOfReach { .. } = conflict.reason {
                return false;
            }
            assert!(!has_order(history, core, time), "{conflict:?} is none in {history:?}");
            for left_out in core {
                let fewer: Vec<usize> = core.iter().copied().filter(|it| it != left_out).collect();
                assert!(
                    has_order(history, &fewer, time),
                    "{conflict:?} does not need {left_out} in {history:?}"
                );
            }
        }
        Verdict::Unknown { .. } => panic!("the limit is too low for {history:?}"),
    }
    matches!(verdict, Verdict::Yes { .. })
}

/// Checks `count` random histories. Both verdicts must be frequent, or the test would prove little.
fn compare<O: Plain + std::fmt::Debug>(
    count: u64,
    object: &O,
    action: impl Fn(&mut Dice) -> O::Action + Copy,
) where
    O::Action: std::fmt::Debug,
{
    let mut yes = 0;
    for seed in 0..count {
        let mut dice = Dice(seed);
        let objects = 1 + seed % 2;
        let history = history(&mut dice, object.clone(), objects, action);
        let verdict = linearizable(&history, USUAL_LIMIT);
        yes += u64::from(agrees(&history, &verdict, Order::RealTime));
        agrees(&history, &sequential(&history, USUAL_LIMIT), Order::Program);
    }
    assert!(yes * 10 > count && (count - yes) * 10 > count, "{yes} of {count}");
}

#[test]
fn registers_agree_with_brute_force() {
    compare(45_000, &Register::new(Value::from(0)), numbers);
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
fn registers_of_unknown_first_value_agree_with_brute_force() {
    for actions in [numbers, texts, sums] {
        compare(500, &Register::unknown(), actions);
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
    compare(10_000, &Set, set);
}

#[test]
fn versioned_entries_agree_with_brute_force() {
    compare(10_000, &Versioned::default(), versioned);
}

#[test]
fn an_order_says_how_registers_must_have_begun() {
    let mut told = 0;
    for seed in 0..20_000 {
        let actions = [numbers, texts, sums][seed as usize % 3];
        let mut history = history(&mut Dice(seed), Register::unknown(), 1, actions);
        let Verdict::Yes { order } = linearizable(&history, USUAL_LIMIT) else { continue };
        let firsts = first_values(&history, &order);
        let first = firsts.first().map_or_else(|| Value::from("never named"), |it| it.1.clone());
        history.object = Register::new(first);
        let has_sums =
            history.operations.iter().any(|it| matches!(it.action, RegisterAction::Add(_)));
        if !firsts.is_empty() || !has_sums {
            assert!(
                is_order(&history, &order, Order::RealTime),
                "{firsts:?} {order:?} {history:?}"
            );
        }
        told += u32::from(!firsts.is_empty());
    }
    assert!(told > 2000, "{told}");
}

#[test]
fn exclusions_agree_with_trying_each_allowed_initial_value() {
    let is_yes = |verdict: &Verdict| matches!(verdict, Verdict::Yes { .. });
    let (mut assumed, mut refused) = (0, 0);
    for seed in 0..5000 {
        let unknown = history(&mut Dice(seed), Register::unknown(), 1, numbers);
        let mut exclusions = crate::Exclusions::default();
        exclusions.exclude(0, Value::from(seed as i64 % 3));
        let from =
            |first: &Value| History { object: Register::new(first.clone()), ..unknown.clone() };
        let candidates = (-1..10).map(Value::from).filter(|it| exclusions.allows(0, it));
        let candidates: Vec<Value> = [Value::default()].into_iter().chain(candidates).collect();
        for (check, verdict) in [
            (linearizable as fn(&_, _) -> _, exclusions.linearizable(&unknown, USUAL_LIMIT)),
            (sequential, exclusions.sequential(&unknown, USUAL_LIMIT)),
        ] {
            let works = |first: &Value| is_yes(&check(&from(first), USUAL_LIMIT));
            assert_eq!(is_yes(&verdict), candidates.iter().any(works), "{seed}: {unknown:?}");
            let Verdict::Yes { order } = verdict else {
                refused += u32::from(is_yes(&check(&unknown, USUAL_LIMIT)));
                continue;
            };
            let first = exclusions.assumed(&unknown, &order).pop().map(|(_, first)| first);
            assert_eq!(first.is_none(), works(&Value::default()), "{seed}: {unknown:?}");
            assert!(first.iter().all(|it| candidates.contains(it) && works(it)), "{seed}");
            assumed += u32::from(first.is_some());
        }
    }
    assert!(assumed > 100 && refused > 100, "{assumed} {refused}");
}

/// Makes the values of all writes distinct.
pub fn distinct(mut history: History<Register>) -> History<Register> {
    for (place, operation) in history.operations.iter_mut().enumerate() {
        if let RegisterAction::Write(value) = &mut operation.action {
            *value = Value::from(place as i64);
        }
    }
    history
}

#[test]
fn zones_agree_with_the_general_search_and_with_brute_force() {
    let mut yes = 0;
    for seed in 0..30_000 {
        let action = |dice: &mut Dice| match dice.below(2) {
            0 => RegisterAction::Write(Value::default()),
            _ => RegisterAction::Read(Some(Value::from(dice.below(5) as i64 - 1))),
        };
        let register = match seed % 3 {
            0 => Register::unknown(),
            // The initial value may also be written.
            first => Register::new(Value::from(first as i64 - 2)),
        };
        let history = distinct(history(&mut Dice(seed), register, 1, action));
        let all: Vec<u32> = (0..history.operations.len() as u32).collect();
        let part = Part { history: &history, all: &all, kept: &all };
        let zones = zones::judge(&history, &all).expect("zones apply");
        let walk = Walk::new(&part, walk::Order::RealTime).run(&mut Budget::new(USUAL_LIMIT));
        assert_eq!(zones.is_ok(), matches!(walk, Found::Order(_)), "{history:?}");
        yes += u64::from(agrees(&history, &linearizable(&history, USUAL_LIMIT), Order::RealTime));
    }
    assert!((3_000..27_000).contains(&yes), "{yes}");
}
