//! Compares the weak model checker with trying every order that a client could have seen.

use super::random::{TestRng, random_history, with_distinct_writes};
use crate::{
    ConsistencyVerdict, History, Operation, Register, RegisterAction, Value, WeakModel,
    WeakVerdict, check_sequential_consistency, check_weak_model,
};
use bivalent_testing::sample_size;

type Action = RegisterAction;

fn is_write(one: &Operation<Action>) -> bool {
    matches!(one.action, Action::Write(_))
}

/// Returns the write that this read reads from, if any.
fn source(history: &History<Register>, read: usize) -> Option<usize> {
    history.operations[read].end?;
    let Action::Read(Some(value)) = &history.operations[read].action else { return None };
    let object = history.operations[read].object;
    let wrote = |one: &Operation<Action>| {
        one.object == object && matches!(&one.action, Action::Write(it) if it == value)
    };
    history.operations.iter().position(wrote)
}

/// Returns the pairs of operations whose order a model preserves in the view of `client`.
fn pairs(history: &History<Register>, model: WeakModel, client: u32) -> Vec<(usize, usize)> {
    let all = &history.operations;
    let program: Vec<(usize, usize)> = (0..all.len())
        .flat_map(|a| (0..all.len()).map(move |b| (a, b)))
        .filter(|(a, b)| all[*a].client == all[*b].client && all[*a].end.is_some())
        .filter(|(a, b)| (all[*a].start, a) < (all[*b].start, b))
        .collect();
    let reads = || {
        let own = |(a, _): &&(usize, usize)| all[*a].client == client;
        program.iter().filter(own).filter(|(a, b)| !is_write(&all[*a]) && !is_write(&all[*b]))
    };
    match model {
        WeakModel::ReadYourWrites => {
            program.into_iter().filter(|(a, b)| is_write(&all[*a]) && !is_write(&all[*b])).collect()
        }
        WeakModel::MonotonicReads => reads().copied().collect(),
        WeakModel::MonotonicWrites => {
            let writes = program.iter().filter(|(a, b)| is_write(&all[*a]) && is_write(&all[*b]));
            writes.chain(reads()).copied().collect()
        }
        WeakModel::WritesFollowReads => {
            let follow = program.iter().filter(|(a, b)| !is_write(&all[*a]) && is_write(&all[*b]));
            let follow = follow.filter_map(|(a, b)| Some((source(history, *a)?, *b)));
            follow.chain(reads().copied()).collect()
        }
        WeakModel::Causal => {
            let read = (0..all.len()).filter_map(|it| Some((source(history, it)?, it)));
            let mut causes: Vec<(usize, usize)> = program.iter().copied().chain(read).collect();
            // Transitive closure.
            loop {
                let further = |(a, b): &(usize, usize)| {
                    let next = causes.iter().filter(|(c, _)| c == b);
                    next.map(|(_, d)| (*a, *d)).collect::<Vec<_>>()
                };
                let more: Vec<_> = causes.iter().flat_map(further).collect();
                let before = causes.len();
                causes.extend(more);
                causes.sort_unstable();
                causes.dedup();
                if causes.len() == before {
                    return causes;
                }
            }
        }
    }
}

/// True if there is a legal order of all writes and the client's own reads that respects `pairs`.
fn can_see(history: &History<Register>, client: u32, pairs: &[(usize, usize)]) -> bool {
    let all = &history.operations;
    let is_seen =
        |it: &usize| is_write(&all[*it]) || all[*it].client == client && all[*it].end.is_some();
    let seen: Vec<usize> = (0..all.len()).filter(is_seen).collect();
    fn extend_order(
        history: &History<Register>,
        left: &[usize],
        now: [Option<&Value>; 2],
        pairs: &[(usize, usize)],
    ) -> bool {
        left.is_empty()
            || left.iter().any(|next| {
                if pairs.iter().any(|(a, b)| b == next && left.contains(a)) {
                    return false;
                }
                let one = &history.operations[*next];
                let object = one.object as usize;
                let mut now = now;
                match &one.action {
                    Action::Write(value) => now[object] = Some(value),
                    Action::Read(Some(value))
                        if now[object].unwrap_or(history.object.initial_value(one.object))
                            != value =>
                    {
                        return false;
                    }
                    _ => {}
                }
                let rest: Vec<usize> = left.iter().copied().filter(|it| it != next).collect();
                extend_order(history, &rest, now, pairs)
            })
    }
    extend_order(history, &seen, [None; 2], pairs)
}

fn sees(history: &History<Register>, model: WeakModel, client: u32) -> bool {
    // A client whose only operations are pending reads has observed nothing.
    let mut own = history.operations.iter().filter(|one| one.client == client);
    let pairs = pairs(history, model, client);
    !own.any(|one| is_write(one) || one.end.is_some())
        || pairs.iter().all(|(a, b)| a != b) && can_see(history, client, &pairs)
}

/// True if each client has a legal order that satisfies the model.
fn is_seen(history: &History<Register>, model: WeakModel) -> bool {
    (0..3).all(|client| sees(history, model, client))
}

fn satisfies(history: &History<Register>, model: WeakModel) -> bool {
    let needs_more = matches!(model, WeakModel::MonotonicWrites | WeakModel::WritesFollowReads);
    let is_asked = |client: &u32| !needs_more || sees(history, WeakModel::MonotonicReads, *client);
    (0..3).filter(is_asked).all(|client| sees(history, model, client))
}

#[test]
fn weak_models_agree_with_brute_force() {
    let action = |rng: &mut TestRng| match rng.below(2) {
        0 => Action::Write(Value::default()),
        _ => Action::Read(Some(Value::from(rng.below(5) as i64 - 1))),
    };
    for model in WeakModel::ALL {
        let mut broken = 0;
        for seed in 0..sample_size(3000, 60_000) {
            let register = Register::new(Value::from(-1));
            let history = with_distinct_writes(random_history(
                &mut TestRng(seed),
                register,
                1 + seed % 2,
                action,
            ));
            let written = |it: usize| {
                let Action::Read(Some(value)) = &history.operations[it].action else { return true };
                let is_lost = history.operations[it].end.is_none();
                is_lost || *value == Value::from(-1) || source(&history, it).is_some()
            };
            let is_known = (0..history.operations.len()).all(written);
            let mut known = history.clone();
            let mut all = (0..history.operations.len()).map(written);
            known.operations.retain(|_| all.next().unwrap_or(true));
            match check_weak_model(&history, model) {
                WeakVerdict::NeverWritten(read) => {
                    assert!(
                        !written(read) && (model == WeakModel::Causal || satisfies(&known, model))
                    );
                }
                _ if model == WeakModel::Causal && !is_known => panic!("nobody wrote: {history:?}"),
                WeakVerdict::Yes => {
                    assert!(
                        is_known && satisfies(&known, model),
                        "{model:?} is broken: {history:?}"
                    );
                }
                WeakVerdict::No(core) => {
                    assert!(!satisfies(&known, model), "{model:?} is kept: {history:?}");
                    broken += u32::from(core.len() > 1);
                }
                undecided => panic!("{undecided:?}"),
            }
        }
        assert!(broken > sample_size(0, 20), "{model:?} was broken {broken} times");
    }
}

/// Returns the variants of a history in which some reads read from the initial value. That value is
/// renamed to -1, since it may also be written.
fn readings(history: &History<Register>) -> Vec<History<Register>> {
    let value = |it: &usize| match &history.operations[*it] {
        Operation { end: Some(_), action: Action::Read(Some(value)), .. } => Some(value.clone()),
        _ => None,
    };
    let reads = || (0..history.operations.len()).filter(|it| value(it).is_some());
    let is_unwritten = |it: usize| source(history, it).is_none();
    let mut all = Vec::new();
    for first in [history.object.initial_value(0).clone(), Value::from(-1)] {
        let of_first: Vec<usize> =
            reads().filter(|it| value(it).as_ref() == Some(&first)).collect();
        for chosen in 0..1_u32 << of_first.len() {
            let mut reading = history.clone();
            reading.object = Register::new(Value::from(-1));
            for (nth, index) in of_first.iter().enumerate() {
                if chosen >> nth & 1 == 1 || is_unwritten(*index) {
                    reading.operations[*index].action = Action::Read(Some(Value::from(-1)));
                }
            }
            if (0..reading.operations.len()).all(|it| {
                let read = &reading.operations[it].action;
                !matches!(read, Action::Read(Some(value)) if *value != Value::from(-1))
                    || reading.operations[it].end.is_none()
                    || !is_unwritten(it)
            }) {
                all.push(reading);
            }
        }
    }
    all
}

#[test]
fn initial_value_that_is_also_written_can_explain_reads() {
    let action = |rng: &mut TestRng| match rng.below(2) {
        0 => Action::Write(Value::default()),
        _ => Action::Read(Some(Value::from(rng.below(5) as i64))),
    };
    let mut explained = 0;
    for model in WeakModel::ALL {
        let mut broken = 0;
        for seed in 0..sample_size(2000, 20_000) {
            let register = Register::new(Value::from(seed as i64 % 2));
            let history =
                with_distinct_writes(random_history(&mut TestRng(seed), register, 1, action));
            let readings = readings(&history);
            match check_weak_model(&history, model) {
                WeakVerdict::Yes => {
                    let is_explained = readings.iter().any(|it| satisfies(it, model));
                    assert!(is_explained || readings.is_empty(), "{model:?}: {history:?}");
                    explained += u32::from(readings.last().is_some_and(|it| !satisfies(it, model)));
                }
                WeakVerdict::No(_) => {
                    assert!(
                        !readings.iter().any(|it| is_seen(it, model)),
                        "{model:?}: {history:?}"
                    );
                    broken += 1;
                }
                _ => {}
            }
        }
        assert!(broken > sample_size(0, 5), "{model:?} was broken {broken} times");
    }
    assert!(explained > sample_size(2, 20), "{explained} were explained by a first value");
}

#[test]
fn each_anomaly_violates_only_its_own_models() {
    use WeakModel::{Causal, MonotonicReads, MonotonicWrites, ReadYourWrites, WritesFollowReads};
    let one = |(client, object, writes, value, start): (u32, u32, bool, i64, u64)| {
        let value = Value::from(value);
        let action = if writes { Action::Write(value) } else { Action::Read(Some(value)) };
        Operation { client, object, start, end: Some(start + 1), action }
    };
    for (anomaly, operations, breaks) in [
        (
            "it does not see its own write",
            vec![(0, 0, true, 1, 0), (0, 0, false, 0, 2)],
            vec![Causal, ReadYourWrites],
        ),
        (
            "what was there is gone",
            vec![(0, 0, true, 1, 0), (1, 0, false, 1, 2), (1, 0, false, 0, 4)],
            vec![Causal, MonotonicReads],
        ),
        (
            "the writes of another are seen the other way round",
            vec![(0, 0, true, 1, 0), (0, 0, true, 2, 2), (1, 0, false, 2, 4), (1, 0, false, 1, 6)],
            vec![Causal, MonotonicWrites],
        ),
        (
            "the answer is seen without the question",
            vec![
                (0, 0, true, 1, 0),
                (1, 0, false, 1, 2),
                (1, 1, true, 2, 4),
                (2, 1, false, 2, 6),
                (2, 0, false, 0, 8),
            ],
            vec![Causal, WritesFollowReads],
        ),
        (
            "two readers see two writes in different orders",
            vec![
                (0, 0, true, 1, 0),
                (1, 0, true, 2, 0),
                (2, 0, false, 1, 2),
                (2, 0, false, 2, 4),
                (3, 0, false, 2, 2),
                (3, 0, false, 1, 4),
            ],
            vec![],
        ),
    ] {
        let operations = operations.into_iter().map(one).collect();
        let history = History { object: Register::new(Value::from(0)), operations };
        let broken = WeakModel::ALL
            .into_iter()
            .filter(|it| check_weak_model(&history, *it) != WeakVerdict::Yes);
        assert_eq!(broken.collect::<Vec<_>>(), breaks, "{anomaly}");
    }
}

#[test]
fn conflict_in_a_long_history_has_only_the_operations_that_it_needs() {
    let operation = |time: u64, client: u64, action| Operation {
        client: client as u32,
        object: 0,
        start: time,
        end: Some(time),
        action,
    };
    let mut operations = Vec::new();
    for round in 1..=300 {
        // In round 200, client 1 reads the value of an earlier write of client 0.
        let seen = if round == 200 { 100 } else { round };
        operations.push(operation(2 * round, 0, Action::Write((round as i64).into())));
        operations.push(operation(2 * round + 1, 1, Action::Read(Some((seen as i64).into()))));
    }
    // Textbook notation lists the operations by client, and so may list a read before its write.
    for key in [|one: &Operation<_>| one.start, |one: &Operation<_>| u64::from(1 - one.client)] {
        operations.sort_by_key(key);
        let history = History { object: Register::default(), operations: operations.clone() };
        let WeakVerdict::No(conflict) = check_weak_model(&history, WeakModel::Causal) else {
            panic!("client 1 reads an overwritten value")
        };
        assert_eq!(conflict.len(), 4);
        assert!(conflict.iter().any(|index| operations[*index].start == 401));

        let ConsistencyVerdict::No(sequential) = check_sequential_consistency(&history, 100_000)
        else {
            panic!("sequential consistency implies causal consistency")
        };
        assert!(sequential.is_minimal && sequential.operations == conflict, "{sequential:?}");
    }
}
