//! Tests of each condition under which PBFT refuses to act on a message within a view.

use super::{cx, digest, pre_prepare, request, state_of, vote};
use crate::pbft::Pbft;
use crate::pbft::digest::Digest;
use crate::pbft::messages::Phase::{self, Commit, PrePrepare, Prepare};
use crate::pbft::messages::{
    Checkpoint, Message, Reply, ReplyResult, Request, SignedRequest, Timer,
};
use crate::pbft::process::PbftProcess;
use crate::shared::test_process::TestProcess;
use bivalent_engine::check::{KeyValueOperation, StoreKey};
use bivalent_engine::sim::{ProcessId, ProcessSet};
use std::assert_matches;
use std::sync::Arc;

/// Starts one of the replicas p0 to p3, or one of the clients p4 and p5.
pub(super) fn start(me: u32, settings: &[(&str, &str)]) -> TestProcess<PbftProcess> {
    TestProcess::start(Pbft, me, &[&[("n", "6"), ("clients", "2")], settings].concat())
}

/// Returns a request of p4 that writes its own timestamp.
pub(super) fn write(timestamp: u32) -> SignedRequest {
    Arc::new(cx(4).sign(Request { timestamp, ..**request(4, timestamp) }))
}

/// Delivers the messages with which backup p1 or p2 executes a request in view 0.
pub(super) fn execute(
    backup: &mut TestProcess<PbftProcess>,
    sequence: u32,
    request: &SignedRequest,
) {
    let digest = Digest::of_request(request);
    backup.receive(0, pre_prepare(sequence, request));
    for (by, phase) in [(3, Prepare), (3, Commit), (0, Commit)] {
        backup.receive(by, Message::Vote(vote(by, phase, 0, sequence, digest)));
    }
    assert_eq!(state_of(backup).last_executed, sequence);
}

/// Returns a vote for `write(1)` at sequence number 1 of view 0.
fn first_vote(by: u32, phase: Phase) -> Message {
    Message::Vote(vote(by, phase, 0, 1, digest(1)))
}

pub(super) fn checkpoint(by: u32, sequence: u32, digest: Digest) -> Message {
    Message::Checkpoint(cx(by).sign(Checkpoint { sequence, digest }))
}

#[test]
fn request_must_be_authenticated_by_a_client() {
    let invalid_macs = ProcessSet::from_count(4);
    let unreadable = Arc::new(cx(4).sign(Request { invalid_macs, ..**write(1) }));
    let backup = start(1, &[("auth", "macs")]);
    for (case, request, is_ignored) in [
        ("a valid request", write(1), false),
        ("signed by a replica", request(0, 1), true),
        ("an invalid MAC", unreadable, true),
    ] {
        assert_eq!(backup.ignores(0, pre_prepare(1, &request)), is_ignored, "{case}");
        assert_eq!(backup.ignores(0, Message::Request(request)), is_ignored, "{case}");
    }
}

#[test]
fn only_an_active_primary_proposes() {
    let mut replica = start(1, &[]);
    assert_eq!(replica.receive(2, Message::Request(write(1))), [], "a backup");

    replica.fire(Timer::Request);
    assert_eq!(replica.receive(2, Message::Request(write(1))), [], "its view has not begun");
}

#[test]
fn old_request_is_not_executed_again() {
    let mut backup = start(1, &[]);
    execute(&mut backup, 1, &write(1));
    execute(&mut backup, 2, &write(2));
    assert!(backup.ignores(4, Message::Request(write(1))));
    assert_matches!(backup.refusal(4, Message::Request(write(2)))[..], [Message::Reply(_)]);

    // A Byzantine primary can still give it a second sequence number.
    execute(&mut backup, 3, &write(1));
    assert_eq!(state_of(&backup).service.store.0[0], 2);
}

#[test]
fn repeated_reply_is_tentative_only_if_its_own_request_has_not_committed() {
    let (committed, prepared) = (write(1), request(5, 2));
    let mut backup = start(1, &[("tentative", "on")]);
    execute(&mut backup, 1, &committed);
    backup.receive(0, pre_prepare(2, &prepared));
    backup.receive(3, Message::Vote(vote(3, Prepare, 0, 2, Digest::of_request(&prepared))));

    for (client, request, is_tentative) in [(4, committed, false), (5, prepared, true)] {
        let sent = backup.receive(client, Message::Request(request));
        assert_matches!(
            &sent[..],
            [Message::Reply(it)] if it.tentative == is_tentative,
            "{sent:?}"
        );
    }
}

#[test]
fn only_a_backup_accepts_a_proposal_and_only_as_a_pre_prepare() {
    let disguised = Message::PrePrepare(vote(0, Commit, 0, 1, digest(1)), Some(write(1)));
    assert!(start(1, &[]).ignores(0, disguised));
    assert!(start(0, &[]).ignores(3, pre_prepare(1, &write(1))));
}

#[test]
fn invalid_votes_are_not_logged() {
    let is_logged = |vote| {
        let mut backup = start(1, &[]);
        backup.receive(2, Message::Vote(vote));
        !state_of(&backup).log.is_empty()
    };
    assert!(is_logged(vote(2, Commit, 0, 1, digest(1))));

    for (case, by, phase, view, sequence) in [
        ("another view", 2, Commit, 1, 1),
        ("a client's vote", 4, Commit, 0, 1),
        ("its own vote, replayed", 1, Commit, 0, 1),
        ("at the low water mark", 2, Commit, 0, 0),
        ("above the high water mark", 2, Commit, 0, 9),
        ("a PRE-PREPARE passed off as a vote", 0, PrePrepare, 0, 1),
    ] {
        assert!(!is_logged(vote(by, phase, view, sequence, digest(1))), "{case}");
    }
}

#[test]
fn request_commits_only_after_it_has_prepared() {
    let mut backup = start(1, &[]);
    backup.receive(0, pre_prepare(1, &write(1)));
    for by in [0, 2, 3] {
        backup.receive(by, first_vote(by, Commit));
    }
    assert_eq!(state_of(&backup).last_executed, 0);

    backup.receive(2, first_vote(2, Prepare));
    assert_eq!(state_of(&backup).last_executed, 1);
}

#[test]
fn repeated_and_mismatched_commits_do_not_count() {
    let mut backup = start(1, &[]);
    backup.receive(0, pre_prepare(1, &write(1)));
    for phase in [Prepare, Commit, Commit] {
        backup.receive(2, first_vote(2, phase));
    }
    backup.receive(3, Message::Vote(vote(3, Commit, 0, 1, digest(2))));
    assert_eq!(state_of(&backup).last_executed, 0);

    backup.receive(0, first_vote(0, Commit));
    assert_eq!(state_of(&backup).last_executed, 1);
}

#[test]
fn fast_read_waits_for_prepared_requests() {
    let operation = KeyValueOperation::Get(StoreKey(0));
    let read = cx(5).sign(Request { operation, read_only: true, ..**write(1) });
    let read = Message::Request(Arc::new(read));
    let mut backup = start(1, &[("reads", "on")]);
    backup.receive(0, pre_prepare(1, &write(1)));
    assert_matches!(backup.receive(5, read.clone())[..], [Message::Reply(_)]);

    backup.receive(2, first_vote(2, Prepare));
    assert_eq!(backup.receive(5, read), []);
}

#[test]
fn stable_checkpoint_needs_matching_votes_from_a_quorum_of_replicas() {
    let mut backup = start(1, &[]);
    assert!(backup.ignores(2, checkpoint(1, 4, digest(9))), "its own vote, replayed");
    for sequence in 1..=4 {
        execute(&mut backup, sequence, &write(sequence));
    }

    let state = Digest::of_state(&state_of(&backup).service);
    for (case, by, digest) in [
        ("the second vote", 2, state),
        ("that vote again", 2, state),
        ("a client's vote", 4, state),
        ("another state", 3, digest(9)),
    ] {
        backup.receive(by, checkpoint(by, 4, digest));
        assert_eq!(state_of(&backup).low_water_mark, 0, "{case}");
    }

    backup.receive(0, checkpoint(0, 4, state));
    assert_eq!(state_of(&backup).low_water_mark, 4);
    assert!(backup.ignores(2, checkpoint(2, 4, state)), "it is already stable");
}

#[test]
fn fetched_state_does_not_undo_later_requests() {
    let mut backup = start(1, &[]);
    execute(&mut backup, 1, &write(1));
    let old = Arc::clone(&state_of(&backup).service);
    for by in [2, 3] {
        backup.receive(by, checkpoint(by, 1, Digest::of_state(&old)));
    }

    execute(&mut backup, 2, &write(2));
    assert!(backup.ignores(2, Message::State(1, old)));
}

#[test]
fn client_counts_only_replies_of_replicas_to_its_own_request() {
    let outcome = ReplyResult::Full(7);
    let valid = Reply { view: 0, timestamp: 1, client: ProcessId(4), outcome, tentative: false };
    let hashed =
        |result| Reply { outcome: ReplyResult::Digest(Digest::of_result(result)), ..valid };
    let completes = |by, second| {
        let mut client = start(4, &[]);
        client.receive(0, Message::Reply(cx(0).sign(valid)));
        client.receive(by, Message::Reply(cx(by).sign(second)));
        matches!(client.process, PbftProcess::Client(client) if client.state.accepted.is_some())
    };

    assert!(completes(1, valid) && completes(1, hashed(7)));
    assert!(!completes(5, valid), "signed by a client");
    assert!(!completes(1, Reply { client: ProcessId(5), ..valid }), "for another client");
    assert!(!completes(1, Reply { timestamp: 0, ..valid }), "for another request");
    assert!(!completes(1, hashed(8)), "the digest of another result");
}
