//! Unit tests for each naive consensus strategy.

use super::Attempts;
use super::messages::{Input, Memory, Message, Reason};
use super::process::{ABORT, COMMIT, CONSTANT, Novice};
use bivalent_engine::check::{Notice, Value};
use bivalent_engine::run::Protocol;
use bivalent_engine::sim::{Context, Effect, Effects, Process, ProcessId};

const ME: ProcessId = ProcessId(1);
fn cx() -> Context {
    Context::in_test(ME, 3)
}

fn novice(set: &[(&str, &str)]) -> Novice {
    let mut scenario = Attempts.plain();
    for (name, value) in set {
        scenario.set(name, value).expect("these can be set");
    }
    Attempts.process(ME, 3, &scenario.settings)
}

fn effects(list: &[Effect<Novice>]) -> (Vec<Value>, Vec<Message>, Vec<Reason>) {
    let (mut decided, mut sent, mut ignored) = (Vec::new(), Vec::new(), Vec::new());
    for effect in list {
        match effect {
            Effect::Output(Notice::Decided { value, .. }) => decided.push(*value),
            Effect::Send { message, .. } => sent.push(*message),
            Effect::Ignored(reason) => ignored.push(*reason),
            _ => {}
        }
    }
    (decided, sent, ignored)
}

/// Starts a process, delivers the (sender, value) pairs in `heard`, and returns its decision.
fn decides(set: &[(&str, &str)], heard: &[(u32, u32)]) -> Option<Value> {
    let mut process = novice(set);
    let mut fx = Effects::default();
    process.start(cx(), &mut fx);
    for (from, value) in heard {
        process.receive(cx(), ProcessId(*from), &Message::Value(Value(*value)), &mut fx);
    }
    let (decided, ..) = effects(fx.list());
    assert!(decided.len() <= 1, "nobody decides twice: {decided:?}");
    decided.first().copied()
}

#[test]
fn who_does_not_ask_decides_at_once() {
    assert_eq!(decides(&[("rule", "own")], &[]), Some(Value(2)));
    assert_eq!(decides(&[("rule", "constant")], &[]), Some(CONSTANT));
    assert_eq!(decides(&[("rule", "first")], &[]), None);
    assert_eq!(decides(&[("rule", "first")], &[(2, 3), (0, 1)]), Some(Value(3)));
}

#[test]
fn who_waits_picks_when_enough_values_are_there_and_counts_each_process_once() {
    let all = |pick: &str, heard: &[(u32, u32)]| decides(&[("rule", "all"), ("pick", pick)], heard);
    assert_eq!(all("lowest", &[(1, 2), (2, 3), (2, 3)]), None);
    assert_eq!(all("lowest", &[(1, 2), (2, 3), (0, 1)]), Some(Value(1)));
    assert_eq!(all("most", &[(1, 2), (2, 2), (0, 1)]), Some(Value(2)));
    assert_eq!(all("most", &[(1, 3), (2, 2), (0, 3)]), Some(Value(3)));
    assert_eq!(all("most", &[(1, 3), (2, 2), (0, 4)]), Some(Value(2)), "of several the lowest");
    assert_eq!(all("unanimous", &[(1, 2), (2, 2), (0, 2)]), Some(Value(2)));
    assert_eq!(all("unanimous", &[(1, 2), (2, 2), (0, 1)]), Some(CONSTANT));
    let all_but_one = |heard: &[(u32, u32)]| decides(&[("rule", "all-but-one")], heard);
    assert_eq!(all_but_one(&[(0, 1), (1, 2)]), Some(Value(1)), "p0's view of the inputs 1, 2, 2");
    assert_eq!(all_but_one(&[(1, 2), (2, 2)]), Some(Value(2)), "p1's view of the same inputs");
}

#[test]
fn an_acceptor_votes_once_or_for_whatever_comes() {
    for (rule, again) in [("vote-once", false), ("vote-again", true)] {
        let mut process = novice(&[("rule", rule)]);
        let mut hear = |value| {
            let mut fx = Effects::default();
            process.receive(cx(), ProcessId(0), &Message::Value(Value(value)), &mut fx);
            let (_, sent, ignored) = effects(fx.list());
            (sent, ignored)
        };
        assert_eq!(hear(1), (vec![Message::Accepted(Value(1)); 3], vec![]));
        let second = match again {
            true => (vec![Message::Accepted(Value(2)); 3], vec![]),
            false => (vec![], vec![Reason::Accepted(Value(1))]),
        };
        assert_eq!(hear(2), second, "{rule}");
    }
}

#[test]
fn what_a_majority_accepted_is_decided_and_each_voter_counts_once() {
    let mut process = novice(&[("rule", "vote-once")]);
    let mut told = |from| {
        let mut fx = Effects::default();
        process.receive(cx(), ProcessId(from), &Message::Accepted(Value(1)), &mut fx);
        effects(fx.list())
    };
    assert_eq!(told(0), (vec![], vec![], vec![]));
    assert_eq!(told(0), (vec![], vec![], vec![Reason::Heard(ProcessId(0))]));
    assert_eq!(told(2), (vec![Value(1)], vec![], vec![]));
}

#[test]
fn who_gives_way_takes_over_what_it_hears_and_decides_when_that_is_its_own() {
    let mut process = novice(&[("rule", "give-way")]);
    process.start(cx(), &mut Effects::default());
    let mut hear = |value| {
        let mut fx = Effects::default();
        process.receive(cx(), ProcessId(0), &Message::Value(Value(value)), &mut fx);
        let (decided, sent, _) = effects(fx.list());
        (decided, sent)
    };
    assert_eq!(hear(1), (vec![], vec![Message::Value(Value(1))]));
    assert_eq!(hear(2), (vec![], vec![Message::Value(Value(2))]));
    assert_eq!(hear(2), (vec![Value(2)], vec![Message::Decision(Value(2)); 2]));
}

#[test]
fn in_two_phase_commit_one_vote_against_aborts_and_all_votes_commit() {
    let coordinator = ProcessId(0);
    let mut scenario = Attempts.plain();
    scenario.set("rule", "two-phase").expect("there is this rule");
    let decides = |votes: &[(u32, u32)]| {
        let mut process = Attempts.process(coordinator, 3, &scenario.settings);
        let mut fx = Effects::default();
        let cx = Context::in_test(coordinator, 3);
        process.start(cx, &mut fx);
        for (from, vote) in votes {
            process.receive(cx, ProcessId(*from), &Message::Accepted(Value(*vote)), &mut fx);
        }
        effects(fx.list()).0
    };
    assert_eq!(decides(&[(0, 1), (1, 1)]), vec![], "it waits for all");
    assert_eq!(decides(&[(0, 1), (1, 1), (2, 1)]), vec![COMMIT]);
    assert_eq!(decides(&[(0, 1), (1, 0)]), vec![ABORT]);
}

#[test]
fn who_voted_to_commit_waits_and_who_did_not_can_abort() {
    let abort = |process: &mut Novice| {
        let mut fx = Effects::default();
        process.input(cx(), &Input::Propose(ABORT), &mut fx);
        effects(fx.list())
    };
    let mut process = novice(&[("rule", "two-phase")]);
    process.start(cx(), &mut Effects::default());
    assert_eq!(abort(&mut process.clone()).0, vec![ABORT]);
    process.receive(cx(), ProcessId(0), &Message::Value(COMMIT), &mut Effects::default());
    assert_eq!(abort(&mut process), (vec![], vec![], vec![Reason::Proposed(COMMIT)]));
}

#[test]
fn a_process_comes_back_knowing_all_and_says_it_again() {
    let mut process = novice(&[("rule", "vote-once")]);
    let accepted = Some(Value(1));
    let disk = Memory { proposed: Some(Value(2)), accepted, ..Memory::default() };
    let mut fx = Effects::default();
    process.recover(cx(), &disk, &mut fx);
    assert_eq!(process.memory, disk);
    let (_, sent, _) = effects(fx.list());
    let twice = |message| vec![message; 3];
    let all = [twice(Message::Value(Value(2))), twice(Message::Accepted(Value(1)))].concat();
    assert_eq!(sent, all);
}
