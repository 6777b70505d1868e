//! Unit tests for each naive consensus strategy.

use super::Attempts;
use super::messages::{Disk, Input, Message, Reason};
use super::process::{ABORT, COMMIT, FALLBACK_VALUE, NaiveProcess};
use bivalent_engine::check::{ConsensusEvent, Value};
use bivalent_engine::run::Protocol;
use bivalent_engine::sim::{Context, Effect, Effects, Process, ProcessId};

const ME: ProcessId = ProcessId(1);
fn cx() -> Context {
    Context::in_test(ME, 3)
}

fn naive_process(set: &[(&str, &str)]) -> NaiveProcess {
    let mut scenario = Attempts.default_scenario();
    for (name, value) in set {
        scenario.set(name, value).expect("these can be set");
    }
    Attempts.process(ME, 3, &scenario.settings)
}

fn effects(list: &[Effect<NaiveProcess>]) -> (Vec<Value>, Vec<Message>, Vec<Reason>) {
    let mut decided = Vec::new();
    let mut sent = Vec::new();
    let mut ignored = Vec::new();
    for effect in list {
        match effect {
            Effect::Output(ConsensusEvent::Decided { value, .. }) => decided.push(*value),
            Effect::Send { message, .. } => sent.push(*message),
            Effect::Ignored(reason) => ignored.push(*reason),
            _ => {}
        }
    }
    (decided, sent, ignored)
}

/// Starts a process, delivers the (sender, value) pairs in `heard`, and returns its decision.
fn decides(set: &[(&str, &str)], heard: &[(u32, u32)]) -> Option<Value> {
    let mut process = naive_process(set);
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
fn own_constant_and_first_decide_without_a_quorum() {
    assert_eq!(decides(&[("rule", "own")], &[]), Some(Value(2)));
    assert_eq!(decides(&[("rule", "constant")], &[]), Some(FALLBACK_VALUE));
    assert_eq!(decides(&[("rule", "first")], &[]), None);
    assert_eq!(decides(&[("rule", "first")], &[(2, 3), (0, 1)]), Some(Value(3)));
}

#[test]
fn waiting_strategies_pick_after_enough_distinct_senders() {
    let all = |pick: &str, heard: &[(u32, u32)]| decides(&[("rule", "all"), ("pick", pick)], heard);
    assert_eq!(all("lowest", &[(1, 2), (2, 3), (2, 3)]), None);
    assert_eq!(all("lowest", &[(1, 2), (2, 3), (0, 1)]), Some(Value(1)));
    assert_eq!(all("most", &[(1, 2), (2, 2), (0, 1)]), Some(Value(2)));
    assert_eq!(all("most", &[(1, 3), (2, 2), (0, 3)]), Some(Value(3)));
    assert_eq!(all("most", &[(1, 3), (2, 2), (0, 4)]), Some(Value(2)), "of several the lowest");
    assert_eq!(all("unanimous", &[(1, 2), (2, 2), (0, 2)]), Some(Value(2)));
    assert_eq!(all("unanimous", &[(1, 2), (2, 2), (0, 1)]), Some(FALLBACK_VALUE));
    let all_but_one = |heard: &[(u32, u32)]| decides(&[("rule", "all-but-one")], heard);
    assert_eq!(all_but_one(&[(0, 1), (1, 2)]), Some(Value(1)), "p0's view of the inputs 1, 2, 2");
    assert_eq!(all_but_one(&[(1, 2), (2, 2)]), Some(Value(2)), "p1's view of the same inputs");
}

#[test]
fn acceptor_accepts_a_second_value_only_with_vote_again() {
    for (rule, again) in [("vote-once", false), ("vote-again", true)] {
        let mut process = naive_process(&[("rule", rule)]);
        let mut hear = |value| {
            let mut fx = Effects::default();
            process.receive(cx(), ProcessId(0), &Message::Value(Value(value)), &mut fx);
            let (_, sent, ignored) = effects(fx.list());
            (sent, ignored)
        };
        assert_eq!(hear(1), (vec![Message::Accepted(Value(1)); 3], vec![]));
        let second = match again {
            true => (vec![Message::Accepted(Value(2)); 3], vec![]),
            false => (vec![], vec![Reason::AlreadyAccepted(Value(1))]),
        };
        assert_eq!(hear(2), second, "{rule}");
    }
}

#[test]
fn decision_needs_a_majority_of_distinct_voters() {
    let mut process = naive_process(&[("rule", "vote-once")]);
    let mut receive_vote = |from| {
        let mut fx = Effects::default();
        process.receive(cx(), ProcessId(from), &Message::Accepted(Value(1)), &mut fx);
        effects(fx.list())
    };
    assert_eq!(receive_vote(0), (vec![], vec![], vec![]));
    assert_eq!(receive_vote(0), (vec![], vec![], vec![Reason::AlreadyReceived(ProcessId(0))]));
    assert_eq!(receive_vote(2), (vec![Value(1)], vec![], vec![]));
}

#[test]
fn give_way_adopts_other_values_and_decides_on_its_own() {
    let mut process = naive_process(&[("rule", "give-way")]);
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
fn two_phase_commit_needs_unanimous_votes() {
    let coordinator = ProcessId(0);
    let mut scenario = Attempts.default_scenario();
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
fn participant_can_abort_only_before_voting() {
    let abort = |process: &mut NaiveProcess| {
        let mut fx = Effects::default();
        process.input(cx(), &Input::Propose(ABORT), &mut fx);
        effects(fx.list())
    };
    let mut process = naive_process(&[("rule", "two-phase")]);
    process.start(cx(), &mut Effects::default());
    assert_eq!(abort(&mut process.clone()).0, vec![ABORT]);
    process.receive(cx(), ProcessId(0), &Message::Value(COMMIT), &mut Effects::default());
    assert_eq!(abort(&mut process), (vec![], vec![], vec![Reason::AlreadyProposed(COMMIT)]));
}

#[test]
fn recovery_restores_state_and_resends_messages() {
    let mut process = naive_process(&[("rule", "vote-once")]);
    let accepted = Some(Value(1));
    let disk = Disk { proposed: Some(Value(2)), accepted, ..Disk::default() };
    let mut fx = Effects::default();
    process.recover(cx(), &disk, &mut fx);
    assert_eq!(process.state, disk);
    let (_, sent, _) = effects(fx.list());
    let twice = |message| vec![message; 3];
    let all = [twice(Message::Value(Value(2))), twice(Message::Accepted(Value(1)))].concat();
    assert_eq!(sent, all);
}
