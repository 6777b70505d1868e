//! Compares the incremental checker with checking the whole history.

use super::random::TestRng;
use crate::{
    ConsistencyVerdict, DEFAULT_LIMIT, History, IncrementalChecker, Operation, OrderConstraint,
    Register, RegisterAction, Value, check_linearizability, check_sequential_consistency,
};
use bivalent_testing::sample_size;
use std::assert_matches;

/// A store that executes each operation atomically at a random time between its invocation and
/// response.
struct Store {
    contents: [i64; 2],
    /// One result in `errs` is wrong, on average. Likewise, one response in `loses` is lost.
    errs: u64,
    loses: u64,
}

impl Store {
    fn answer(
        &mut self,
        object: u32,
        action: &RegisterAction,
        rng: &mut TestRng,
    ) -> RegisterAction {
        let content = &mut self.contents[object as usize];
        let before = *content;
        let reported = if rng.below(self.errs) == 0 { before + 1 } else { before };
        let swap = |expected: i64, new: i64| RegisterAction::CompareAndSet {
            expected: expected.into(),
            new: new.into(),
            was_set: Some(true),
        };
        match action {
            RegisterAction::Write(Value::Number(new)) => {
                *content = *new;
                if rng.below(2) == 0 { swap(reported, *new) } else { action.clone() }
            }
            RegisterAction::Add(more) => {
                *content += more;
                swap(reported, reported + more)
            }
            _ => RegisterAction::Read(Some(reported.into())),
        }
    }
}

/// A client's operation in progress: its index, and its result once the store has executed it.
type Call = Option<(usize, Option<RegisterAction>)>;

/// Simulates four clients of a store, and passes each event to `observe` with the history so far.
fn play(
    seed: u64,
    events: u64,
    [errs, loses]: [u64; 2],
    mut observe: impl FnMut(&[Operation<RegisterAction>], Event) -> bool,
) {
    let mut rng = TestRng(seed);
    let mut store = Store { contents: [0; 2], errs, loses };
    let (mut all, mut calls): (Vec<Operation<RegisterAction>>, [Call; 4]) =
        (Vec::new(), Default::default());
    for time in 0..events {
        let client = rng.below(4) as usize;
        match calls[client].take() {
            None => {
                let value = rng.below(3) as i64;
                let action = match rng.below(4) {
                    0 => RegisterAction::Write(value.into()),
                    1 => RegisterAction::Add(value),
                    _ => RegisterAction::Read(None),
                };
                let object = rng.below(2) as u32;
                all.push(Operation {
                    client: client as u32,
                    object,
                    start: time,
                    end: None,
                    action,
                });
                calls[client] = Some((all.len() - 1, None));
                observe(&all, Event::Called(all.len() - 1));
            }
            // Its outcome stays unknown.
            Some(_) if rng.below(store.loses) == 0 => {}
            Some((index, None)) => {
                let Operation { object, action, .. } = &all[index];
                calls[client] = Some((index, Some(store.answer(*object, action, &mut rng))));
            }
            Some((index, Some(action))) => {
                all[index] = Operation { end: Some(time), action, ..all[index].clone() };
                if !observe(&all, Event::Returned(index)) {
                    return;
                }
            }
        }
    }
}

enum Event {
    Called(usize),
    Returned(usize),
}

#[test]
fn incremental_verdicts_match_whole_history() {
    for order in [OrderConstraint::RealTime, OrderConstraint::Program] {
        let (mut yes, mut no) = (0, 0);
        for seed in 0..sample_size(20, 400) {
            let mut incremental = IncrementalChecker::new(order, 0.into());
            play(seed, 150, [30, 40], |all, event| {
                let index = match event {
                    Event::Called(index) => {
                        incremental.record_invocation(all[index].client, index);
                        return true;
                    }
                    Event::Returned(index) => index,
                };
                let history = History { object: Register::new(0.into()), operations: all.to_vec() };
                let whole = match order {
                    OrderConstraint::RealTime => check_linearizability(&history, DEFAULT_LIMIT),
                    OrderConstraint::Program => {
                        check_sequential_consistency(&history, DEFAULT_LIMIT)
                    }
                };
                match incremental.record_response(index, all, DEFAULT_LIMIT) {
                    Ok(()) => {
                        assert_matches!(whole, ConsistencyVerdict::Yes { .. }, "{seed}: {all:#?}")
                    }
                    Err(verdict) => assert_eq!(verdict, whole, "{seed}"),
                }
                let is_explained = matches!(whole, ConsistencyVerdict::Yes { .. });
                *(if is_explained { &mut yes } else { &mut no }) += 1;
                is_explained
            });
        }
        assert!(
            yes > sample_size(250, 5_000) && no > sample_size(5, 100),
            "{order:?}: {yes} and {no}"
        );
    }
}

#[test]
fn cost_per_response_is_independent_of_history_length() {
    let searched = |events| {
        let mut incremental = IncrementalChecker::new(OrderConstraint::RealTime, 0.into());
        play(1, events, [u64::MAX, 500], |all, event| match event {
            Event::Called(index) => {
                incremental.record_invocation(all[index].client, index);
                true
            }
            Event::Returned(index) => {
                incremental.record_response(index, all, DEFAULT_LIMIT).is_ok()
            }
        });
        incremental.searched
    };
    let short = searched(10_000);
    let long = searched(100_000);
    assert!(long < 12 * short, "{short} operations were searched, and then {long}");
}
