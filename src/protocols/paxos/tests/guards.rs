//! Tests that Paxos rejects late messages that would be unsafe to act on.

use super::ballot;
use crate::paxos::Paxos;
use crate::paxos::messages::{Input, Message, Timer, Vote};
use crate::paxos::process::PaxosProcess;
use crate::shared::test_process::TestProcess;
use bivalent_engine::check::Value;
use bivalent_engine::sim::ProcessSet;

/// Returns p0 of three, which is collecting promises for its second ballot.
fn proposer() -> TestProcess<PaxosProcess> {
    let mut proposer = TestProcess::start(Paxos, 0, &[("n", "3"), ("proposers", "0")]);
    proposer.input(Input::Propose(Value(1)));
    proposer.fire(Timer::Retry);
    proposer
}

#[test]
fn replies_to_an_earlier_ballot_are_no_promises() {
    let proposer = proposer();
    assert!(proposer.ignores(1, Message::Promise(ballot(1, 0), None)));
    assert!(proposer.ignores(1, Message::Accepted(ballot(1, 0), Value(1))));
    assert!(!proposer.ignores(1, Message::Promise(ballot(2, 0), None)));
}

#[test]
fn late_promise_does_not_change_the_value_of_a_ballot() {
    let mut proposer = proposer();
    for from in [0, 1] {
        proposer.receive(from, Message::Promise(ballot(2, 0), None));
    }

    let vote = Vote { ballot: ballot(1, 2), value: Value(2) };
    assert!(proposer.ignores(2, Message::Promise(ballot(2, 0), Some(vote))));
}

#[test]
fn learner_decides_only_once() {
    let chosen = |value| Message::Chosen(ballot(3, 1), Value(value), ProcessSet::from_count(2));
    let mut learner = proposer();
    learner.receive(1, chosen(1));
    learner.receive(1, chosen(2));
    assert_eq!(learner.disk.outcome, Some(Value(1)));
}
