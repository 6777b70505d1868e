//! Tests of each condition under which Multi-Paxos refuses to act on a message.

use crate::multi_paxos::MultiPaxos;
use crate::multi_paxos::messages::{Ballot, Entry, Input, Message, SlotValue, Timer};
use crate::multi_paxos::process::Server;
use crate::shared::service::Request;
use crate::shared::test_process::TestProcess;
use bivalent_engine::check::Value;
use bivalent_engine::sim::ProcessId;
use std::sync::Arc;

const X: SlotValue = SlotValue::Command(Value(1));
const Y: SlotValue = SlotValue::Command(Value(2));

/// Starts p0 of five servers.
fn follower() -> TestProcess<Server> {
    TestProcess::start(MultiPaxos, 0, &[("n", "5"), ("commands", "0"), ("clients", "log")])
}

/// Returns a server that has given up ballot 1, and is collecting promises for ballot 6.
fn candidate() -> TestProcess<Server> {
    let mut server = follower();
    server.input(Input::Lead);
    server.input(Input::Lead);
    server
}

/// Returns the leader of ballot 6, which has proposed X in slot 1.
fn leader() -> TestProcess<Server> {
    let mut server = candidate();
    server.receive(1, promise(6));
    server.receive(2, promise(6));
    server.input(Input::Command(Value(1)));
    server
}

fn promise(ballot: Ballot) -> Message {
    Message::Promise { ballot, entries: Arc::default() }
}

fn accept(ballot: Ballot, content: SlotValue) -> Message {
    Message::Accept { ballot, index: 1, content, chosen: 0 }
}

fn chosen(ballot: Ballot, contents: &[SlotValue]) -> Message {
    let entries = contents.iter().map(|&content| Entry { ballot, content, is_chosen: true });
    Message::Chosen { entries: Arc::new((1..).zip(entries).collect()) }
}

fn write(number: u32) -> Request {
    Request { client: ProcessId(1), number, writes: Some(Value(number)) }
}

#[test]
fn acceptor_rejects_ballots_below_its_promise() {
    let mut acceptor = follower();
    acceptor.receive(2, Message::Prepare { ballot: 3, after: 0 });
    for message in [
        Message::Prepare { ballot: 2, after: 0 },
        accept(2, X),
        Message::Heartbeat { ballot: 2, chosen: 0 },
    ] {
        assert_eq!(acceptor.refusal(1, message), [Message::Rejected { promised: 3 }]);
    }
}

#[test]
fn leadership_needs_a_majority_of_promises_for_the_current_ballot() {
    let mut server = candidate();
    for (from, ballot) in [(1, 6), (1, 6), (2, 1)] {
        server.receive(from, promise(ballot));
        assert!(!server.is_leader(), "after p{from}'s promise for ballot {ballot}");
    }

    server.receive(2, promise(6));
    assert!(server.is_leader());
}

#[test]
fn reported_vote_does_not_replace_one_of_a_higher_ballot() {
    let report = |ballot, content| {
        let entry = Entry { ballot, content, is_chosen: false };
        Message::Promise { ballot: 6, entries: Arc::new(vec![(1, entry)]) }
    };
    let mut server = candidate();
    server.receive(1, report(3, X));
    assert_eq!(server.receive(2, report(2, Y))[0], accept(6, X));
}

#[test]
fn choice_needs_a_majority_of_votes_in_the_current_ballot() {
    let mut leader = leader();
    for (from, ballot) in [(1, 6), (1, 6), (2, 1)] {
        leader.receive(from, Message::Accepted { ballot, index: 1 });
        assert_eq!(leader.applied, 0, "after p{from}'s vote in ballot {ballot}");
    }

    leader.receive(2, Message::Accepted { ballot: 6, index: 1 });
    assert_eq!(leader.applied, 1);
}

#[test]
fn nothing_is_proposed_before_phase_1_ends() {
    let mut server = candidate();
    assert_eq!(server.input(Input::Command(Value(1))), []);
    let response = server.refusal(1, Message::ClientRequest(write(1)));
    assert_eq!(response, [Message::NotLeader { number: 1, leader: None }]);
}

#[test]
fn proposer_gives_up_its_ballot_when_it_learns_of_a_higher_one() {
    for (message, ballot) in [
        (Message::Prepare { ballot: 7, after: 0 }, None),
        (chosen(7, &[Y]), None),
        (chosen(2, &[X]), Some(6)),
    ] {
        for mut server in [candidate(), leader()] {
            server.receive(1, message.clone());
            assert_eq!(server.ballot(), ballot, "after {message:?}");
        }
    }
}

#[test]
fn delayed_accept_does_not_overwrite_a_chosen_entry() {
    let mut acceptor = follower();
    acceptor.receive(2, chosen(3, &[X]));
    acceptor.receive(1, accept(2, Y));
    assert_eq!(acceptor.disk.log.get(1), Some(Entry { ballot: 3, content: X, is_chosen: true }));
}

#[test]
fn heartbeat_marks_only_entries_of_its_own_ballot_as_chosen() {
    for (ballot, applied) in [(2, 1), (7, 0)] {
        let mut acceptor = follower();
        acceptor.receive(1, accept(2, X));
        acceptor.receive(1, Message::Heartbeat { ballot, chosen: 1 });
        assert_eq!(acceptor.applied, applied, "ballot {ballot}");
    }
}

#[test]
fn catching_up_omits_entries_that_are_not_chosen() {
    assert_eq!(leader().receive(1, Message::CatchUp { after: 0 }), [chosen(6, &[])]);
}

#[test]
fn repeated_request_is_not_executed_again() {
    let mut server = follower();
    server.receive(1, chosen(2, &[1, 2, 1].map(write).map(SlotValue::Request)));
    assert_eq!((server.applied, server.store.value), (3, Value(2)));
}

#[test]
fn client_ignores_the_reply_to_an_earlier_operation() {
    let reply = |number| Message::ClientReply { number, value: Value(1) };
    let mut server = follower();
    server.fire(Timer::NextOperation);
    server.receive(1, reply(1));
    server.fire(Timer::NextOperation);
    assert!(server.ignores(1, reply(1)));
    assert!(!server.ignores(1, reply(2)));
}
