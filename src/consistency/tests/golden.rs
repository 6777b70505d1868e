//! Histories with known verdicts, from Herlihy and Wing (1990) and from tests of other checkers.

use crate::{
    ConflictReason, ConsistencyVerdict, DEFAULT_LIMIT, DataModel, History, Operation, Queue,
    QueueAction, Register, RegisterAction, check_linearizability, check_sequential_consistency,
};
use std::assert_matches;

/// Client, object, start, end, action.
type Row<A> = (u32, u32, u64, Option<u64>, A);

fn history<O: DataModel>(object: O, rows: Vec<Row<O::Action>>) -> History<O> {
    let operation =
        |(client, object, start, end, action)| Operation { client, object, start, end, action };
    History { object, operations: rows.into_iter().map(operation).collect() }
}

fn add(value: &str) -> QueueAction {
    QueueAction::Enqueue(value.into())
}

fn take(value: &str) -> QueueAction {
    QueueAction::Dequeue(Some(Some(value.into())))
}

fn write(value: i64) -> RegisterAction {
    RegisterAction::Write(value.into())
}

fn read(value: i64) -> RegisterAction {
    RegisterAction::Read(Some(value.into()))
}

/// Asserts the expected verdicts: (linearizable, sequentially consistent).
fn check<O: DataModel>(name: &str, object: O, rows: Vec<Row<O::Action>>, expected: (bool, bool)) {
    let history = history(object, rows);
    let verdicts = (
        check_linearizability(&history, DEFAULT_LIMIT),
        check_sequential_consistency(&history, DEFAULT_LIMIT),
    );
    let is_yes = |verdict: &ConsistencyVerdict| matches!(verdict, ConsistencyVerdict::Yes { .. });
    assert_eq!((is_yes(&verdicts.0), is_yes(&verdicts.1)), expected, "{name}: {verdicts:?}");
}

const BOTH: (bool, bool) = (true, true);
const SEQUENTIAL: (bool, bool) = (false, true);
const NEITHER: (bool, bool) = (false, false);

const A: u32 = 0;
const B: u32 = 1;
const C: u32 = 2;

#[test]
fn herlihy_wing_queue_histories_get_known_verdicts() {
    let check = |name, rows, expected| check(name, Queue::default(), rows, expected);
    check(
        "overlapping enqueues",
        vec![
            (A, 0, 0, Some(2), add("x")),
            (B, 0, 1, Some(3), add("y")),
            (B, 0, 4, Some(5), take("x")),
            (A, 0, 6, Some(7), take("y")),
            (A, 0, 8, None, add("z")),
        ],
        BOTH,
    );
    check(
        "the second value first",
        vec![
            (A, 0, 0, Some(1), add("x")),
            (B, 0, 2, Some(4), add("y")),
            (A, 0, 3, Some(5), take("y")),
        ],
        SEQUENTIAL,
    );
    check("pending", vec![(A, 0, 0, None, add("x")), (B, 0, 1, Some(2), take("x"))], BOTH);
    check(
        "taken twice",
        vec![
            (A, 0, 0, Some(2), add("x")),
            (B, 0, 1, Some(3), add("y")),
            (A, 0, 4, Some(5), take("y")),
            (C, 0, 4, Some(6), take("y")),
        ],
        NEITHER,
    );
    check(
        "out of order",
        vec![
            (A, 0, 0, Some(1), add("x")),
            (B, 0, 2, Some(3), add("y")),
            (B, 0, 4, Some(5), take("y")),
        ],
        SEQUENTIAL,
    );
    check(
        "two queues",
        vec![
            (A, 0, 0, Some(1), add("x")),
            (B, 1, 2, Some(3), add("y")),
            (A, 1, 4, Some(5), add("x")),
            (B, 0, 6, Some(7), add("y")),
            (A, 0, 8, Some(9), take("y")),
            (B, 1, 10, Some(11), take("x")),
        ],
        NEITHER,
    );
}

#[test]
fn herlihy_wing_register_histories_get_known_verdicts() {
    for (last, expected) in [(0, BOTH), (1, SEQUENTIAL)] {
        let rows = vec![
            (A, 0, 0, Some(1), write(0)),
            (B, 0, 2, Some(8), write(1)),
            (A, 0, 3, Some(4), read(1)),
            (C, 0, 5, Some(9), write(0)),
            (B, 0, 10, Some(11), read(last)),
        ];
        check("the last read", Register::default(), rows, expected);
    }
}

#[test]
fn porcupine_register_histories_get_known_verdicts() {
    let check = |name, rows, expected| check(name, Register::new(0.into()), rows, expected);
    check(
        "during a write",
        vec![
            (A, 0, 0, Some(100), write(100)),
            (B, 0, 25, Some(75), read(100)),
            (C, 0, 30, Some(60), read(0)),
        ],
        BOTH,
    );
    check(
        "back in time",
        vec![
            (A, 0, 0, Some(100), write(200)),
            (B, 0, 10, Some(30), read(200)),
            (C, 0, 40, Some(90), read(0)),
        ],
        SEQUENTIAL,
    );
    check(
        "reads that take no time",
        vec![
            (A, 0, 0, Some(100), write(100)),
            (B, 0, 25, Some(75), read(100)),
            (C, 0, 30, Some(30), read(0)),
            (3, 0, 30, Some(30), read(0)),
        ],
        BOTH,
    );
    check(
        "reads that take no time, then back",
        vec![
            (A, 0, 0, Some(100), write(200)),
            (B, 0, 10, Some(10), read(200)),
            (C, 0, 10, Some(10), read(200)),
            (3, 0, 40, Some(90), read(0)),
        ],
        SEQUENTIAL,
    );
}

#[test]
fn conflicts_report_their_reason() {
    let reason = |rows| match check_linearizability(
        &history(Register::new(0.into()), rows),
        DEFAULT_LIMIT,
    ) {
        ConsistencyVerdict::No(conflict) => (conflict.operations, conflict.reason),
        other => panic!("{other:?}"),
    };
    assert_eq!(
        reason(vec![(A, 0, 0, Some(1), write(1)), (B, 0, 2, Some(3), read(7))]),
        (vec![1], ConflictReason::NeverWritten { read: 1 })
    );
    assert_eq!(
        reason(vec![(A, 0, 5, Some(6), write(1)), (B, 0, 2, Some(3), read(1))]),
        (vec![1], ConflictReason::ReadTooEarly { read: 1, write: 0 })
    );
    assert_eq!(
        reason(vec![
            (A, 0, 0, Some(1), write(1)),
            (B, 0, 0, Some(20), write(2)),
            (C, 0, 5, Some(6), read(2)),
            (A, 0, 10, Some(11), read(1)),
            (C, 0, 12, Some(13), read(2)),
        ]),
        (vec![2, 3], ConflictReason::Stale { read: 3, known: 2 })
    );
    assert_eq!(
        reason(vec![
            (A, 0, 0, Some(2), write(1)),
            (B, 0, 0, Some(4), write(2)),
            (A, 0, 8, Some(20), read(1)),
            (B, 0, 15, Some(16), read(2)),
        ]),
        (vec![2, 3], ConflictReason::BothCurrent { values: [2, 3], from: 4, to: 8 })
    );
}

/// Builds a history in which two clients take turns making `count` appends, followed by one read
/// that lacks append number `lost`.
fn appended(count: u64, lost: Option<u64>) -> History<Register> {
    let part = |nth: u64| format!("{nth}.");
    let text: String = (0..count).filter(|nth| Some(*nth) != lost).map(part).collect();
    let append = |nth| RegisterAction::Append { end: part(nth).as_str().into(), before: None };
    let read = RegisterAction::Read(Some(text.as_str().into()));
    let actions = (0..count).map(append).chain([read]);
    let operation = |(nth, action): (u64, RegisterAction)| {
        let client = (nth % 2) as u32;
        let start = 2 * nth;
        Operation { client, object: 0, start, end: Some(start + 1), action }
    };
    History { object: Register::default(), operations: (0..).zip(actions).map(operation).collect() }
}

#[test]
fn long_append_history_is_checked_within_small_budget() {
    let limit = 2_000_000;
    assert_matches!(
        check_linearizability(&appended(20_000, None), limit),
        ConsistencyVerdict::Yes { .. }
    );
    let ConsistencyVerdict::No(conflict) =
        check_linearizability(&appended(20_000, Some(12_345)), limit)
    else {
        panic!("a part is missing");
    };
    assert_eq!(conflict.operations, [12_345, 20_000]);
    assert_eq!(conflict.reason, ConflictReason::MissingAppend { read: 20_000, append: 12_345 });
}

/// The history has too many overlapping writes for a search to try all orders.
#[test]
fn fully_concurrent_writes_are_linearizable_for_any_final_read() {
    let all = 30_000;
    let writes = (0..all)
        .map(|nth: u32| (nth, 0, nth.into(), Some(u64::from(nth + all)), write((nth % 5).into())));
    let end = 2 * u64::from(all);
    let last = |client, value| (client, 0, end, Some(end), read(value));
    for value in 0..5 {
        let rows = writes.clone().chain([last(all, value), last(all + 1, value)]).collect();
        let verdict = check_linearizability(&history(Register::new(0.into()), rows), DEFAULT_LIMIT);
        assert_matches!(verdict, ConsistencyVerdict::Yes { .. }, "{value}");
    }
}
