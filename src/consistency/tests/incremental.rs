//! Compares the incremental checker with checking the whole history.

use super::random::Dice;
use crate::{
    History, Incremental, Operation, Order, Register, RegisterAction, USUAL_LIMIT, Value, Verdict,
    linearizable, sequential,
};

/// A store that executes each operation atomically at a random time between its invocation and
/// response.
struct Store {
    contents: [i64; 2],
    /// One result in `errs` is wrong, and one response in `loses` is lost.
    errs: u64,
    loses: u64,
}

impl Store {
    fn answer(&mut self, object: u32, action: &RegisterAction, dice: &mut Dice) -> RegisterAction {
        let content = &mut self.contents[object as usize];
        let before = *content;
        let told = if dice.below(self.errs) == 0 { before + 1 } else { before };
        let swap = |expected: i64, new: i64| RegisterAction::CompareAndSet {
            expected: expected.into(),
            new: new.into(),
            was_set: Some(true),
        };
        match action {
            RegisterAction::Write(Value::Number(new)) => {
                *content = *new;
                if dice.below(2) == 0 { swap(told, *new) } else { action.clone() }
            }
            RegisterAction::Add(more) => {
                *content += more;
                swap(told, told + more)
            }
            _ => RegisterAction::Read(Some(told.into())),
        }
    }
}

/// A client's pending operation, with its result once the store has executed it.
type Call = Option<(usize, Option<RegisterAction>)>;

/// Simulates four clients of a store, and passes each event to `observe` with the history so far.
fn play(
    seed: u64,
    events: u64,
    [errs, loses]: [u64; 2],
    mut look: impl FnMut(&[Operation<RegisterAction>], Event) -> bool,
) {
    let mut dice = Dice(seed);
    let mut store = Store { contents: [0; 2], errs, loses };
    let (mut all, mut calls): (Vec<Operation<RegisterAction>>, [Call; 4]) =
        (Vec::new(), Default::default());
    for time in 0..events {
        let client = dice.below(4) as usize;
        match calls[client].take() {
            None => {
                let value = dice.below(3) as i64;
                let action = match dice.below(4) {
                    0 => RegisterAction::Write(value.into()),
                    1 => RegisterAction::Add(value),
                    _ => RegisterAction::Read(None),
                };
                let object = dice.below(2) as u32;
                all.push(Operation {
                    client: client as u32,
                    object,
                    start: time,
                    end: None,
                    action,
                });
                calls[client] = Some((all.len() - 1, None));
                look(&all, Event::Called(all.len() - 1));
            }
            // Its outcome stays unknown.
            Some(_) if dice.below(store.loses) == 0 => {}
            Some((place, None)) => {
                let Operation { object, action, .. } = &all[place];
                calls[client] = Some((place, Some(store.answer(*object, action, &mut dice))));
            }
            Some((place, Some(action))) => {
                all[place] = Operation { end: Some(time), action, ..all[place].clone() };
                if !look(&all, Event::Returned(place)) {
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
fn each_answer_is_judged_as_in_the_whole_history() {
    for order in [Order::RealTime, Order::Program] {
        let (mut yes, mut no) = (0, 0);
        for seed in 0..400 {
            let mut incremental = Incremental::new(order, 0.into());
            play(seed, 150, [30, 40], |all, event| {
                let place = match event {
                    Event::Called(place) => {
                        incremental.call(all[place].client, place);
                        return true;
                    }
                    Event::Returned(place) => place,
                };
                let history = History { object: Register::new(0.into()), operations: all.to_vec() };
                let whole = match order {
                    Order::RealTime => linearizable(&history, USUAL_LIMIT),
                    Order::Program => sequential(&history, USUAL_LIMIT),
                };
                match incremental.answer(place, all, USUAL_LIMIT) {
                    Ok(()) => assert!(matches!(whole, Verdict::Yes { .. }), "{seed}: {all:#?}"),
                    Err(verdict) => assert_eq!(verdict, whole, "{seed}"),
                }
                let is_explained = matches!(whole, Verdict::Yes { .. });
                *(if is_explained { &mut yes } else { &mut no }) += 1;
                is_explained
            });
        }
        assert!(yes > 5_000 && no > 100, "{order:?}: {yes} and {no}");
    }
}

#[test]
fn an_answer_costs_the_same_however_long_the_history_is() {
    let searched = |events| {
        let mut incremental = Incremental::new(Order::RealTime, 0.into());
        play(1, events, [u64::MAX, 500], |all, event| match event {
            Event::Called(place) => {
                incremental.call(all[place].client, place);
                true
            }
            Event::Returned(place) => incremental.answer(place, all, USUAL_LIMIT).is_ok(),
        });
        incremental.searched
    };
    let (short, long) = (searched(10_000), searched(100_000));
    assert!(long < 12 * short, "{short} operations were searched, and then {long}");
}
