//! Benchmarks the consistency checkers: recorded etcd histories, a million operations on a
//! register, and a history that is rechecked after each event, as during a run.

use bivalent::history::{Record, USUAL_LIMIT, read};
use bivalent_consistency::{
    Bag, History, Lock, LockAction, Object, Operation, OwnedLock, Queue, QueueAction, Register,
    RegisterAction, Value, Verdict, linearizable, sequential,
};
use std::collections::VecDeque;
use std::fs;
use std::path::Path;
#[allow(
    clippy::disallowed_types,
    reason = "a measurement reads the machine's clock; a run never does"
)]
use std::time::Instant;

/// Porcupine's CPU time per etcd log, in seconds (0.44 s for 102 logs).
const PORCUPINE: f64 = 0.44 / 102.0;

/// Returns this program's CPU time in seconds, or the wall-clock time elapsed from `since` if the
/// system does not report it.
#[allow(
    clippy::disallowed_types,
    reason = "a measurement reads the machine's clock; a run never does"
)]
fn seconds(since: Instant) -> f64 {
    let ran = fs::read_to_string("/proc/self/schedstat").ok();
    let nanoseconds = ran.and_then(|ran| ran.split_whitespace().next()?.parse::<f64>().ok());
    nanoseconds.map_or_else(|| since.elapsed().as_secs_f64(), |it| it / 1e9)
}

/// Runs `work`, and returns the seconds it took and its result.
#[allow(
    clippy::disallowed_types,
    reason = "a measurement reads the machine's clock; a run never does"
)]
fn time<T>(work: impl FnOnce() -> T) -> (f64, T) {
    let since = Instant::now();
    let before = seconds(since);
    let result = work();
    (seconds(since) - before, result)
}

fn print(what: &str, took: f64, target: f64) {
    let word = if took <= target { "ok" } else { "NOT REACHED" };
    println!("{what:<52} {:>9.2} ms   target {:>8.2} ms: {word}", took * 1e3, target * 1e3);
}

/// Generates a linearizable history of five clients. Each operation takes effect at a random point
/// between its start and its end.
fn history(count: u64, value: impl Fn(u64) -> i64) -> History<Register> {
    let mut dice = 1_u64;
    let mut below = |end: u64| {
        dice = dice.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (dice >> 33) % end
    };
    let mut free = [0; 5];
    let mut operations: Vec<(u64, Operation<RegisterAction>)> = (0..count)
        .map(|number| {
            let client = (number % 5) as usize;
            let start = free[client] + 1 + below(9);
            let moment = start + below(9);
            let end = moment + below(9);
            free[client] = end;
            let action = match number % 4 {
                0 => RegisterAction::Write(Value::from(value(number))),
                _ => RegisterAction::Read(None),
            };
            let client = client as u32;
            (moment, Operation { client, object: 0, start, end: Some(end), action })
        })
        .collect();
    operations.sort_by_key(|(moment, _)| *moment);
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
fn until(history: &History<Register>, now: u64) -> History<Register> {
    let began = history.operations.iter().filter(|operation| operation.start <= now);
    let operations = began.cloned().map(|operation| {
        let end = operation.end.filter(|end| *end <= now);
        Operation { end, ..operation }
    });
    History { object: history.object.clone(), operations: operations.collect() }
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
        records.collect::<Vec<Record>>()
    });
    let (judging, yes) = time(|| {
        let verdicts = records.iter().map(|record| record.linearizable(USUAL_LIMIT));
        verdicts.filter(|verdict| matches!(verdict, Verdict::Yes { .. })).count()
    });
    let count = records.len();
    println!("{count} logs of etcd, {yes} linearizable; read in {:.2} ms", reading * 1e3);
    print("  judged, with the smallest conflict of each", judging, PORCUPINE * count as f64);
}

/// Generates a client's next operation, in linearization order. Returns `None` if the client has no
/// valid operation at that point.
type Act<'a, A> = &'a mut dyn FnMut(u64, &mut dyn FnMut(u64) -> u64) -> Option<A>;

/// Generates a history from 100,000 attempted operations by `clients` clients, followed by the
/// operations in `end`, which may contradict each other.
fn crowd<O: Object>(
    object: O,
    clients: u64,
    act: Act<'_, O::Action>,
    end: &[O::Action],
) -> History<O> {
    let mut dice = 7_u64;
    let mut below = |end: u64| {
        dice = dice.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (dice >> 33) % end
    };
    let mut free = vec![0; clients as usize];
    let mut moments: Vec<[u64; 4]> = (0..100_000)
        .map(|number| {
            let client = number % clients;
            let start = free[client as usize] + 1 + below(9);
            let moment = start + below(9);
            free[client as usize] = moment + below(9);
            [moment, client, start, free[client as usize]]
        })
        .collect();
    moments.sort_unstable();
    let last = free.iter().max().copied().unwrap_or(0);
    let one = |client: u64, start, end, action| {
        let (client, end) = (client as u32, Some(end));
        Operation { client, object: 0, start, end, action }
    };
    let mut operations: Vec<Operation<O::Action>> = Vec::new();
    for [_, client, start, end] in moments {
        operations.extend(act(client, &mut below).map(|action| one(client, start, end, action)));
    }
    operations.extend(
        (1..)
            .zip(end)
            .map(|(nth, action)| one(clients, last + 2 * nth, last + 2 * nth + 1, action.clone())),
    );
    History { object, operations }
}

fn judged<O: Object>(what: &str, clients: u64, history: &History<O>) {
    let (took, verdict) = time(|| linearizable(history, USUAL_LIMIT));
    let told = match verdict {
        Verdict::Yes { .. } => "yes".to_owned(),
        Verdict::No(conflict) => format!("no, by {} operations", conflict.operations.len()),
        Verdict::Unknown { .. } => "unknown".to_owned(),
    };
    let what = format!("{what}, {clients} clients, {} operations", history.operations.len());
    println!("{what:<52} {:>9.2} ms   {told}", took * 1e3);
}

/// Repetitions of a short measurement, because CPU time has a resolution of milliseconds.
const REPEATED: u32 = 100;

/// Generates the operations of clients that take turns holding a lock.
fn holders() -> impl FnMut(u64, &mut dyn FnMut(u64) -> u64) -> Option<LockAction> {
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
fn crowds() {
    for clients in [5, 20, 100] {
        for has_end in [false, true] {
            let some = |count: usize| if has_end { count } else { 0 };
            let mut now = 0;
            let mut act = |_, below: &mut dyn FnMut(u64) -> u64| {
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
            let history = crowd(register, clients, &mut act, &end[..some(2)]);
            judged("register, 5 values", clients, &history);

            let end = [LockAction::Acquire; 2];
            let history = crowd(Lock, clients, &mut holders(), &end[..some(2)]);
            judged("lock", clients, &history);
            let history = crowd(OwnedLock, clients, &mut holders(), &end[..some(2)]);
            judged("lock with an owner", clients, &history);

            let (mut all, mut last) = (VecDeque::new(), 0);
            let mut act = |_, below: &mut dyn FnMut(u64) -> u64| {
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
            let history = crowd(Queue::default(), clients, &mut act, &end[..some(3)]);
            judged("queue", clients, &history);
            let History { operations, .. } = history;
            judged("unordered queue", clients, &History { object: Bag::default(), operations });
        }
    }
}

fn main() {
    etcd();
    crowds();

    let million = history(1_000_000, |number| number as i64);
    let (took, verdict) = time(|| linearizable(&million, USUAL_LIMIT));
    assert!(matches!(verdict, Verdict::Yes { .. }));
    print("a million operations on a register", took, 1.0);

    let hundred = history(100, |number| (number / 4 % 5) as i64);
    let last = hundred.operations.iter().filter_map(|operation| operation.end).max();
    type Judge = fn(&History<Register>, usize) -> Verdict;
    let judges: [(&str, Judge); 2] = [
        ("a step of a run with 100 operations, the slowest", linearizable),
        ("the same, sequential consistency", sequential),
    ];
    for (name, judge) in judges {
        let steps = (0..=last.unwrap_or(0)).map(|now| {
            let history = until(&hundred, now);
            let is_yes = || matches!(judge(&history, USUAL_LIMIT), Verdict::Yes { .. });
            let (took, are_yes) = time(|| (0..REPEATED).all(|_| is_yes()));
            assert!(are_yes);
            took / f64::from(REPEATED)
        });
        print(name, steps.fold(0.0, f64::max), 0.002);
    }
}
