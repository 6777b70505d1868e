//! Benchmarks the consistency checkers: recorded etcd histories, a million operations on a
//! register, and a history that is rechecked after each event, as during a run.

mod support;

use bivalent::history::{DEFAULT_LIMIT, RecordedHistory, read};
use bivalent_consistency::{
    Bag, ConsistencyVerdict, DataModel, GrowOnlySet, History, Lock, LockAction, Operation,
    OwnedLock, Queue, QueueAction, Register, RegisterAction, SetAction, Value, WeakModel,
    WeakVerdict, check_linearizability, check_sequential_consistency, check_weak_model,
};
use std::assert_matches;
use std::collections::VecDeque;
use std::fs;
use std::path::Path;
use std::sync::Arc;
#[allow(
    clippy::disallowed_types,
    reason = "a measurement reads the machine's clock; a run never does"
)]
use std::time::Instant;

/// The time that checking the etcd logs may take, as a multiple of the time to read them.
const MAX_ETCD_RATIO: f64 = 3.0;

/// The factor by which ten times as many operations may take longer.
const MAX_GROWTH: f64 = 20.0;

/// The same factor for the weak models, whose check is quadratic.
const MAX_WEAK_GROWTH: f64 = 100.0;

/// Runs `work`, and returns the seconds it took and its result.
#[allow(
    clippy::disallowed_types,
    reason = "a measurement reads the machine's clock; a run never does"
)]
fn time<T>(work: impl FnOnce() -> T) -> (f64, T) {
    let since = Instant::now();
    let result = work();
    (since.elapsed().as_secs_f64(), result)
}

fn print_time(what: &str, seconds: f64) {
    println!("{what:<52} {:>9.2} ms", seconds * 1e3);
}

fn print_ratio(what: &str, ratio: f64, limit: f64) {
    let word = if ratio <= limit { "ok" } else { "NOT REACHED" };
    println!("{what:<52} {ratio:>9.2}      target at most {limit}: {word}");
}

/// Generates a linearizable history of five clients. Each operation takes effect at a random point
/// between its start and its end.
fn history(count: u64, value: impl Fn(u64) -> i64) -> History<Register> {
    let mut rng = 1_u64;
    let mut below = |end: u64| {
        rng = rng.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (rng >> 33) % end
    };
    let mut free = [0; 5];
    let mut operations: Vec<(u64, Operation<RegisterAction>)> = (0..count)
        .map(|number| {
            let client = (number % 5) as usize;
            let start = free[client] + 1 + below(9);
            let point = start + below(9);
            let end = point + below(9);
            free[client] = end;
            let action = match number % 4 {
                0 => RegisterAction::Write(Value::from(value(number))),
                _ => RegisterAction::Read(None),
            };
            let client = client as u32;
            (point, Operation { client, object: 0, start, end: Some(end), action })
        })
        .collect();
    operations.sort_by_key(|(point, _)| *point);
    let mut current = Value::default();
    for (_, operation) in &mut operations {
        match &mut operation.action {
            RegisterAction::Write(value) => current = value.clone(),
            action => *action = RegisterAction::Read(Some(current.clone())),
        }
    }
    let operations = operations.into_iter().map(|(_, operation)| operation).collect();
    History { object: Register::default(), operations }
}

/// Returns the prefix of `history` that is known at time `now`.
fn prefix_until(history: &History<Register>, now: u64) -> History<Register> {
    let began = history.operations.iter().filter(|operation| operation.start <= now);
    let operations = began.cloned().map(|operation| {
        let end = operation.end.filter(|end| *end <= now);
        Operation { end, ..operation }
    });
    History { object: history.object.clone(), operations: operations.collect() }
}

/// Formats a history of reads and writes as Jepsen's `history.edn`.
fn to_edn(history: &History<Register>) -> String {
    let spell = |value: &Value| match value {
        Value::Number(number) => number.to_string(),
        _ => "nil".to_owned(),
    };

    let mut events = Vec::new();
    for Operation { client, start, end, action, .. } in &history.operations {
        let (name, argument, result) = match action {
            RegisterAction::Write(value) => ("write", spell(value), spell(value)),
            RegisterAction::Read(Some(value)) => ("read", "nil".to_owned(), spell(value)),
            _ => unreachable!("the history has only completed reads and writes"),
        };
        events.push((Some(*start), "invoke", client, name, argument));
        events.push((*end, "ok", client, name, result));
    }
    events.sort();

    let lines = events.iter().map(|(_, kind, client, name, value)| {
        format!("{{:process {client}, :type :{kind}, :f :{name}, :value {value}}}\n")
    });
    lines.collect()
}

/// Measures `bivalent check` from start to exit, which includes reading the file.
fn check_file() {
    let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join("million.edn");
    let history = history(1_000_000, |number| number as i64);
    fs::write(&file, to_edn(&history)).expect("the file is written");

    let (cost, _) = support::measure(support::bivalent().arg("check").arg(&file));
    println!("{:<55} {cost}", "the command, on a file of a million operations");
}

fn etcd() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../shared/data/histories/etcd");
    let Ok(files) = fs::read_dir(&folder) else {
        return println!("skipped: there is no {}", folder.display());
    };
    let texts: Vec<String> =
        files.filter_map(|file| fs::read_to_string(file.ok()?.path()).ok()).collect();
    let (reading, records) = time(|| {
        let records = texts.iter().map(|text| read(text, None).expect("it is a history"));
        records.collect::<Vec<RecordedHistory>>()
    });
    let (judging, yes) = time(|| {
        let verdicts = records.iter().map(|record| record.linearizable(DEFAULT_LIMIT));
        verdicts.filter(|verdict| matches!(verdict, ConsistencyVerdict::Yes { .. })).count()
    });
    let count = records.len();
    println!("{count} logs of etcd, {yes} linearizable; read in {:.2} ms", reading * 1e3);
    print_time("  checked, with the smallest conflict of each", judging);
    print_ratio("  checking against reading", judging / reading, MAX_ETCD_RATIO);
}

/// Generates a client's next operation, in linearization order. Returns `None` if the client has no
/// valid operation at that point.
type OperationGenerator<'a, A> = &'a mut dyn FnMut(u64, &mut dyn FnMut(u64) -> u64) -> Option<A>;

/// Generates a history from 100,000 attempted operations by `clients` clients, followed by the
/// operations in `end`, which may contradict each other.
fn concurrent_history<O: DataModel>(
    object: O,
    clients: u64,
    generate: OperationGenerator<'_, O::Action>,
    end: &[O::Action],
) -> History<O> {
    let mut rng = 7_u64;
    let mut below = |end: u64| {
        rng = rng.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (rng >> 33) % end
    };
    let mut free = vec![0; clients as usize];
    let mut points: Vec<[u64; 4]> = (0..100_000)
        .map(|number| {
            let client = number % clients;
            let start = free[client as usize] + 1 + below(9);
            let point = start + below(9);
            free[client as usize] = point + below(9);
            [point, client, start, free[client as usize]]
        })
        .collect();
    points.sort_unstable();
    let last = free.iter().max().copied().unwrap_or(0);
    let one = |client: u64, start, end, action| {
        let (client, end) = (client as u32, Some(end));
        Operation { client, object: 0, start, end, action }
    };
    let mut operations: Vec<Operation<O::Action>> = Vec::new();
    for [_, client, start, end] in points {
        operations
            .extend(generate(client, &mut below).map(|action| one(client, start, end, action)));
    }
    operations.extend(
        (1..)
            .zip(end)
            .map(|(nth, action)| one(clients, last + 2 * nth, last + 2 * nth + 1, action.clone())),
    );
    History { object, operations }
}

fn time_check<O: DataModel>(what: &str, clients: u64, history: &History<O>) {
    let (took, verdict) = time(|| check_linearizability(history, DEFAULT_LIMIT));
    let answer = match verdict {
        ConsistencyVerdict::Yes { .. } => "yes".to_owned(),
        ConsistencyVerdict::No(conflict) => {
            format!("no, by {} operations", conflict.operations.len())
        }
        ConsistencyVerdict::Unknown { .. } => "unknown".to_owned(),
    };
    let what = format!("{what}, {clients} clients, {} operations", history.operations.len());
    println!("{what:<52} {:>9.2} ms   {answer}", took * 1e3);
}

/// Repetitions of a short measurement, which average out interruptions.
const REPETITIONS: u32 = 100;

/// Generates the operations of clients that take turns holding a lock.
fn lock_operations() -> impl FnMut(u64, &mut dyn FnMut(u64) -> u64) -> Option<LockAction> {
    let mut held = None;
    move |client, _| match held {
        None => {
            held = Some(client);
            Some(LockAction::Acquire)
        }
        Some(by) if by == client => {
            held = None;
            Some(LockAction::Release)
        }
        _ => None,
    }
}

/// Benchmarks each data model, with and without a violation at the end.
fn data_models() {
    for clients in [5, 20, 100] {
        for has_end in [false, true] {
            let some = |count: usize| if has_end { count } else { 0 };
            let mut now = 0;
            let mut generate = |_, below: &mut dyn FnMut(u64) -> u64| {
                Some(match below(4) {
                    0 => {
                        now = below(5) as i64;
                        RegisterAction::Write(now.into())
                    }
                    _ => RegisterAction::Read(Some(now.into())),
                })
            };
            let end = [RegisterAction::Write(1.into()), RegisterAction::Read(Some(2.into()))];
            let register = Register::new(0.into());
            let history = concurrent_history(register, clients, &mut generate, &end[..some(2)]);
            time_check("register, 5 values", clients, &history);

            let end = [LockAction::Acquire; 2];
            let history =
                concurrent_history(Lock, clients, &mut lock_operations(), &end[..some(2)]);
            time_check("lock", clients, &history);
            let history =
                concurrent_history(OwnedLock, clients, &mut lock_operations(), &end[..some(2)]);
            time_check("lock with an owner", clients, &history);

            let (mut all, mut last) = (VecDeque::new(), 0);
            let mut generate = |_, below: &mut dyn FnMut(u64) -> u64| {
                Some(match below(2) {
                    0 => {
                        last += 1;
                        all.push_back(last);
                        QueueAction::Enqueue(last.into())
                    }
                    _ => QueueAction::Dequeue(Some(all.pop_front().map(Value::from))),
                })
            };
            let take = |value: i64| QueueAction::Dequeue(Some(Some(value.into())));
            let end = [QueueAction::Enqueue((-1).into()), take(-1), take(-1)];
            let history =
                concurrent_history(Queue::default(), clients, &mut generate, &end[..some(3)]);
            time_check("queue", clients, &history);
            let History { operations, .. } = history;
            time_check("unordered queue", clients, &History { object: Bag::default(), operations });
        }
    }
}

/// Returns a history in which `clients` clients take turns, and no operations overlap.
fn taking_turns<O: DataModel>(object: O, clients: u64, actions: Vec<O::Action>) -> History<O> {
    let operation = |(time, action): (u64, O::Action)| {
        let client = (time % clients) as u32;
        Operation { client, object: 0, start: time, end: Some(time), action }
    };
    History { object, operations: (0..).zip(actions).map(operation).collect() }
}

/// Measures what `check --weaker` adds, on a register with one stale read.
fn weak_models() {
    let [short, long] = [200_i64, 2000].map(|count| {
        let action = |number: i64| match number % 2 {
            0 => RegisterAction::Write(number.into()),
            _ if number == count / 2 + 1 => RegisterAction::Read(Some(Value::Number(0))),
            _ => RegisterAction::Read(Some((number - 1).into())),
        };
        let history = taking_turns(Register::default(), 5, (0..count).map(action).collect());
        let check = || {
            let sequential = check_sequential_consistency(&history, DEFAULT_LIMIT);
            let [causal, ..] = WeakModel::ALL.map(|model| check_weak_model(&history, model));
            assert_matches!((sequential, causal), (ConsistencyVerdict::No(_), WeakVerdict::No(_)));
        };

        let (took, ()) = time(|| (0..REPETITIONS).for_each(|_| check()));
        took / f64::from(REPETITIONS)
    });
    print_time("the weak models, one stale read in 2,000 operations", long);
    print_ratio("  against a tenth of them", long / short, MAX_WEAK_GROWTH);
}

/// Measures sequential consistency of a set whose only read lacks one of 80 values.
fn lost_element() {
    let found = (0..80).filter(|value| *value != 70).map(Value::Number).collect();
    let mut actions: Vec<SetAction> = (0..80).map(Value::Number).map(SetAction::Add).collect();
    actions.push(SetAction::Read(Some(Arc::new(found))));
    let history = taking_turns(GrowOnlySet, 3, actions);

    let (took, verdict) = time(|| check_sequential_consistency(&history, DEFAULT_LIMIT));
    assert_matches!(verdict, ConsistencyVerdict::No(_));
    print_time("sequential consistency, a set that lost an element", took);
}

fn main() {
    etcd();
    check_file();
    data_models();
    weak_models();
    lost_element();

    let [tenth, million] = [100_000, 1_000_000].map(|count| {
        let history = history(count, |number| number as i64);
        let (took, verdict) = time(|| check_linearizability(&history, DEFAULT_LIMIT));
        assert_matches!(verdict, ConsistencyVerdict::Yes { .. });
        took
    });
    print_time("a million operations on a register", million);
    print_ratio("  against a tenth of them", million / tenth, MAX_GROWTH);

    let hundred = history(100, |number| (number / 4 % 5) as i64);
    let last = hundred.operations.iter().filter_map(|operation| operation.end).max();
    type Judge = fn(&History<Register>, usize) -> ConsistencyVerdict;
    let judges: [(&str, Judge); 2] = [
        ("a step of a run with 100 operations, the slowest", check_linearizability),
        ("the same, sequential consistency", check_sequential_consistency),
    ];
    for (name, judge) in judges {
        let steps = (0..=last.unwrap_or(0)).map(|now| {
            let history = prefix_until(&hundred, now);
            let is_yes =
                || matches!(judge(&history, DEFAULT_LIMIT), ConsistencyVerdict::Yes { .. });
            let (took, are_yes) = time(|| (0..REPETITIONS).all(|_| is_yes()));
            assert!(are_yes);
            took / f64::from(REPETITIONS)
        });
        print_time(name, steps.fold(0.0, f64::max));
    }
}
