//! Tests of each condition under which Raft refuses to act on a message.

use crate::raft::Raft;
use crate::raft::messages::{
    AppendResult, Entry, EntryPayload, Input, LogPosition, Message, Timer,
};
use crate::raft::process::Server;
use crate::shared::service::Request;
use crate::shared::test_process::TestProcess;
use bivalent_engine::check::Value;
use bivalent_engine::sim::ProcessId;
use std::sync::Arc;

const READ: Message =
    Message::ClientRequest(Request { client: ProcessId(1), number: 1, writes: None });
const READ_RESULT: Message = Message::ClientReply { number: 1, value: Value(0) };

/// Returns p0 of three servers. It follows p1 in term 2, and has uncommitted entries of terms 1 and 2.
fn follower(settings: &[(&str, &str)]) -> TestProcess<Server> {
    let settings = [&[("n", "3"), ("commands", "0"), ("no-op", "on")], settings].concat();
    let mut server = TestProcess::start(Raft, 0, &settings);
    server.receive(1, append(2, position(0, 0), &[1, 2], 0));
    server
}

/// Returns the same server as leader of term 3, with an uncommitted no-op at index 3.
fn new_leader(settings: &[(&str, &str)]) -> TestProcess<Server> {
    let mut server = follower(settings);
    server.fire(Timer::Election);
    server.receive(1, vote(3, true));
    server
}

/// Returns that leader after it has committed its no-op.
fn established_leader(settings: &[(&str, &str)]) -> TestProcess<Server> {
    let mut server = new_leader(settings);
    server.receive(1, success(3, 3));
    server
}

fn position(term: u32, index: u32) -> LogPosition {
    LogPosition { term, index }
}

fn append(term: u32, prev_log: LogPosition, entry_terms: &[u32], leader_commit: u32) -> Message {
    let entries = entry_terms.iter().map(|&term| Entry { term, content: EntryPayload::NoOp });
    Message::AppendEntries { term, prev_log, entries: Arc::new(entries.collect()), leader_commit }
}

fn success(term: u32, index: u32) -> Message {
    Message::AppendEntriesReply { term, result: AppendResult::Success(index) }
}

fn vote(term: u32, granted: bool) -> Message {
    Message::RequestVoteReply { term, granted }
}

fn snapshot(term: u32, last_included: LogPosition) -> Message {
    Message::InstallSnapshot { term, last_included, snapshot: Arc::default() }
}

/// Returns a server's reply, sent in term 3, to a `ConfirmLeader`.
fn confirmation(request_term: u32, round: u32) -> Message {
    Message::ConfirmLeaderReply { term: 3, request_term, round }
}

#[test]
fn vote_needs_a_current_term_and_an_up_to_date_log() {
    for (case, term, last_log, reply) in [
        ("an equal log", 3, position(2, 2), vote(3, true)),
        ("an earlier term", 1, position(2, 2), vote(2, false)),
        ("a shorter log", 3, position(2, 1), vote(3, false)),
        ("a longer but older log", 3, position(1, 5), vote(3, false)),
    ] {
        let request = Message::RequestVote { term, last_log };
        assert_eq!(follower(&[]).receive(2, request), [reply], "{case}");
    }
}

#[test]
fn server_votes_once_per_term() {
    let request = Message::RequestVote { term: 3, last_log: position(2, 2) };
    let mut server = follower(&[]);
    server.receive(1, request.clone());
    assert_eq!(server.refusal(2, request), [vote(3, false)]);
}

#[test]
fn candidate_counts_only_granted_votes_of_its_term() {
    let mut server = follower(&[("n", "5")]);
    server.fire(Timer::Election);
    for (from, term, granted) in [(1, 3, true), (1, 3, true), (2, 2, true), (3, 3, false)] {
        server.receive(from, vote(term, granted));
        assert!(!server.is_leader(), "after p{from}'s reply");
    }

    server.receive(4, vote(3, true));
    assert!(server.is_leader());
}

#[test]
fn deposed_leader_is_only_told_the_current_term() {
    let server = follower(&[]);
    for message in [
        append(1, position(1, 1), &[1], 2),
        snapshot(1, position(1, 2)),
        Message::ConfirmLeader { term: 1, round: 1 },
    ] {
        assert_eq!(server.refusal(2, message)[0].term(), Some(2));
    }
    assert!(server.ignores(2, Message::TimeoutNow { term: 1 }));
}

#[test]
fn follower_rejects_entries_unless_the_previous_one_matches() {
    for prev_log in [position(1, 2), position(2, 3)] {
        let mut server = follower(&[]);
        server.receive(2, append(3, prev_log, &[3], 3));
        assert_eq!((server.disk.log.last(), server.commit_index), (position(2, 2), 0));
    }
}

#[test]
fn entries_beyond_a_message_are_kept_but_not_committed_or_acknowledged() {
    let mut server = follower(&[]);
    assert_eq!(server.receive(2, append(3, position(0, 0), &[1], 2)), [success(3, 1)]);
    assert_eq!((server.disk.log.length(), server.commit_index), (2, 1));
}

#[test]
fn delayed_messages_do_not_undo_a_snapshot() {
    let mut server = follower(&[]);
    server.receive(1, snapshot(2, position(2, 2)));
    for message in [append(2, position(0, 0), &[1], 0), snapshot(2, position(1, 1))] {
        assert_eq!(server.refusal(1, message), [success(2, 1)]);
    }
}

#[test]
fn entries_after_a_snapshot_stay_only_if_the_log_matches_it() {
    for (last_term, length) in [(1, 2), (3, 1)] {
        let mut server = follower(&[]);
        server.receive(2, snapshot(3, position(last_term, 1)));
        assert_eq!(server.disk.log.length(), length, "a snapshot that ends in term {last_term}");
    }
}

#[test]
fn leader_commits_only_its_own_entries_with_replies_of_its_term() {
    for (case, reply, commit_index) in [
        ("its own entry", success(3, 3), 3),
        ("a reply of an earlier term", success(2, 3), 0),
        ("an entry of an earlier term", success(3, 2), 0),
    ] {
        let mut leader = new_leader(&[]);
        leader.receive(1, reply);
        assert_eq!(leader.commit_index, commit_index, "{case}");
    }
}

#[test]
fn follower_serves_no_client() {
    let mut server = follower(&[("clients", "index")]);
    let redirect = Message::NotLeader { number: 1, leader: Some(ProcessId(1)) };
    assert_eq!(server.refusal(1, READ), [redirect]);

    server.input(Input::Command(Value(1)));
    assert_eq!(server.disk.log.length(), 2);
}

#[test]
fn read_waits_until_the_leader_has_committed_in_its_term() {
    let mut leader = new_leader(&[("clients", "index")]);
    assert_eq!(leader.receive(1, READ), []);
    assert_eq!(leader.receive(1, success(3, 3))[0], Message::ConfirmLeader { term: 3, round: 1 });
}

#[test]
fn read_needs_confirmations_of_its_own_term_and_round() {
    let mut leader = established_leader(&[("clients", "index")]);
    assert!(!leader.receive(1, READ).contains(&READ_RESULT));
    assert!(leader.ignores(1, confirmation(1, 1)), "a request of an earlier term");
    assert_eq!(leader.receive(1, confirmation(3, 1)), [READ_RESULT]);

    assert!(!leader.receive(1, READ).contains(&READ_RESULT));
    assert_eq!(leader.receive(2, confirmation(3, 1)), [], "an earlier round");
    assert_eq!(leader.receive(2, confirmation(3, 2)), [READ_RESULT]);
}

#[test]
fn former_leader_keeps_no_confirmation_for_its_next_term() {
    let mut server = new_leader(&[("clients", "index"), ("check-quorum", "on")]);
    server.fire(Timer::CheckQuorum);
    assert!(server.ignores(1, confirmation(3, 1)));
}

#[test]
fn follower_does_not_vote_while_its_leader_may_hold_a_lease() {
    let request = Message::RequestVote { term: 3, last_log: position(2, 2) };
    let mut server = follower(&[("clients", "lease")]);
    assert!(server.ignores(2, request.clone()));

    server.fire(Timer::LeaderContact);
    assert_eq!(server.receive(2, request), [vote(3, true)]);
}

#[test]
fn leader_takes_no_lease_after_it_has_sent_timeout_now() {
    let gets_lease = |mut leader: TestProcess<Server>| {
        leader.receive(1, READ);
        leader.receive(1, confirmation(3, 1));
        leader.receive(1, READ).contains(&READ_RESULT)
    };
    let mut leader = established_leader(&[("clients", "lease")]);
    assert!(gets_lease(leader.clone()));

    leader.input(Input::Transfer(ProcessId(1)));
    leader.fire(Timer::Transfer);
    assert!(!gets_lease(leader));
}

#[test]
fn membership_change_waits_for_the_no_op_and_for_the_previous_change() {
    let mut leader = new_leader(&[("n", "5"), ("members", "3")]);
    assert_eq!(leader.input(Input::Add(ProcessId(3))), []);

    leader.receive(1, success(3, 3));
    assert_ne!(leader.input(Input::Add(ProcessId(3))), []);
    assert_eq!(leader.input(Input::Add(ProcessId(4))), []);
}

#[test]
fn joint_consensus_needs_both_majorities() {
    // p3 replaces p2, so only p1 and the leader are in both configurations.
    for (from, commit_index) in [(1, 4), (2, 3), (3, 3)] {
        let mut leader = established_leader(&[("n", "4"), ("members", "3")]);
        leader.input(Input::Replace(ProcessId(2)));
        leader.receive(from, success(3, 4));
        assert_eq!(leader.commit_index, commit_index, "with p{from}");
    }
}
