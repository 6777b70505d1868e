//! Tests of each condition under which PBFT rejects a VIEW-CHANGE, a NEW-VIEW or a part of one.

use super::guards::{checkpoint, execute, start, write};
use super::{certificate, change, claims, config_with, cx, digest, request, state_of, vote};
use crate::pbft::claims::claims_nothing;
use crate::pbft::digest::Digest;
use crate::pbft::messages::Phase::{Commit, PrePrepare, Prepare};
use crate::pbft::messages::{
    Checkpoint, Message, NewView, PreparedCertificate, PreparedClaim, Timer, ViewChange, Vote,
};
use crate::pbft::state::ReplicaState;
use crate::pbft::view_change::{compute_view_start, is_valid_view_change};
use bivalent_engine::sim::{ProcessId, Signed};
use std::assert_matches;
use std::sync::Arc;

type SignedChange = Arc<Signed<ViewChange>>;

/// Returns a VIEW-CHANGE that reports nothing.
fn empty(by: u32, view: u32) -> SignedChange {
    change(by, view, Vec::new())
}

/// Returns a VIEW-CHANGE for view 1 that its sender has edited before signing it.
fn edited(by: u32, edit: impl FnOnce(&mut ViewChange)) -> SignedChange {
    let mut change = ViewChange::clone(&empty(by, 1));
    edit(&mut change);
    Arc::new(cx(by).sign(change))
}

/// Returns p3's VIEW-CHANGE for view 1, which proves that `write(1)` has prepared.
fn prepared() -> SignedChange {
    change(3, 1, vec![certificate(0, 1, digest(1), &[1, 3])])
}

/// Returns a NEW-VIEW for view 1, whose V has `others` and empty VIEW-CHANGEs of p0 and p1.
fn new_view(by: u32, others: &[SignedChange], pre_prepares: &[Signed<Vote>]) -> Message {
    let view_changes = [&[empty(0, 1), empty(1, 1)], others].concat();
    let new_view = NewView { view: 1, view_changes, pre_prepares: pre_prepares.to_vec() };
    Message::NewView(Arc::new(cx(by).sign(new_view)))
}

#[test]
fn replica_keeps_only_valid_and_new_view_changes() {
    let mut replica = start(2, &[]);
    assert!(replica.ignores(3, Message::ViewChange(empty(3, 0))), "the current view");
    let unproved = edited(3, |change| change.stable = 4);
    assert!(replica.ignores(3, Message::ViewChange(unproved)), "a checkpoint without proof");

    replica.receive(3, Message::ViewChange(empty(3, 2)));
    assert!(replica.ignores(3, Message::ViewChange(empty(3, 1))), "older than the sender's last");
}

#[test]
fn primary_needs_a_quorum_of_view_changes_for_its_own_view() {
    let mut primary = start(1, &[]);
    primary.fire(Timer::Request);
    assert_eq!(primary.receive(2, Message::ViewChange(empty(2, 1))), []);
    assert_eq!(primary.receive(3, Message::ViewChange(empty(3, 2))), []);

    let sent = primary.receive(0, Message::ViewChange(empty(0, 1)));
    assert_matches!(sent[0], Message::NewView(_));
}

#[test]
fn new_view_is_accepted_once_and_only_from_its_primary() {
    let signed_by = |by| new_view(by, &[empty(3, 1)], &[]);
    assert!(start(1, &[]).ignores(3, signed_by(1)), "replayed to the primary");

    let mut backup = start(2, &[]);
    assert!(backup.ignores(3, signed_by(3)), "signed by a backup");
    backup.receive(1, signed_by(1));
    assert_eq!(state_of(&backup).view, 1);
    assert!(backup.ignores(1, new_view(1, &[empty(2, 1)], &[])), "a second start of the view");
}

#[test]
fn new_view_needs_distinct_valid_view_changes_for_its_view() {
    for (case, others) in [
        ("another view", vec![empty(3, 2)]),
        ("signed by a client", vec![empty(4, 1)]),
        ("a quorum in which one sender appears twice", vec![empty(3, 1), empty(3, 1)]),
    ] {
        assert!(start(2, &[]).ignores(1, new_view(1, &others, &[])), "{case}");
    }
}

#[test]
fn new_view_may_contain_only_its_primarys_pre_prepares() {
    for (case, by, phase, view, is_ignored) in [
        ("a valid proposal", 1, PrePrepare, 1, false),
        ("another signer", 3, PrePrepare, 1, true),
        ("another phase", 1, Commit, 1, true),
        ("another view", 1, PrePrepare, 5, true),
    ] {
        let message = new_view(1, &[prepared()], &[vote(by, phase, view, 1, digest(1))]);
        assert_eq!(start(2, &[]).ignores(1, message), is_ignored, "{case}");
    }
}

#[test]
fn backup_votes_in_a_new_view_only_once_it_has_the_request() {
    let votes = |by, phase| Message::Vote(vote(by, phase, 1, 1, digest(1)));
    let mut backup = start(2, &[]);
    let proposal = vote(1, PrePrepare, 1, 1, digest(1));
    let sent = backup.receive(1, new_view(1, &[prepared()], &[proposal]));
    assert!(!sent.contains(&votes(2, Prepare)));
    for by in [0, 3] {
        assert_eq!(backup.receive(by, votes(by, Prepare)), []);
    }

    assert!(backup.ignores(3, Message::Body(write(2))), "another request");
    assert!(backup.receive(3, Message::Body(write(1))).contains(&votes(2, Commit)));
}

#[test]
fn new_view_does_not_reopen_what_a_stable_checkpoint_covers() {
    let mut backup = start(2, &[]);
    for sequence in 1..=8 {
        execute(&mut backup, sequence, &write(sequence));
    }
    let [earlier, latest] = [4, 8].map(|sequence| state_of(&backup).checkpoints[&sequence].0);
    for by in [0, 1] {
        backup.receive(by, checkpoint(by, 8, latest));
    }

    let behind = edited(3, |change| {
        let checkpoint = Checkpoint { sequence: 4, digest: earlier };
        change.stable = 4;
        change.proof = [0, 1, 3].map(|by| cx(by).sign(checkpoint)).to_vec();
        change.prepared = vec![certificate(0, 5, digest(5), &[1, 3])];
    });
    backup.receive(1, new_view(1, &[behind], &[vote(1, PrePrepare, 1, 5, digest(5))]));
    let state = state_of(&backup);
    assert_eq!((state.view, state.low_water_mark, state.log.len()), (1, 8, 0));
}

#[test]
fn checkpoint_proof_needs_matching_votes_from_a_quorum_of_replicas() {
    let signed = |by, sequence, state| cx(by).sign(Checkpoint { sequence, digest: digest(state) });
    for (case, third, is_valid) in [
        ("a valid proof", signed(2, 4, 1), true),
        ("one replica twice", signed(1, 4, 1), false),
        ("a client's vote", signed(4, 4, 1), false),
        ("another sequence number", signed(2, 8, 1), false),
        ("another state", signed(2, 4, 2), false),
    ] {
        let change = edited(3, |change| {
            change.stable = 4;
            change.proof = vec![signed(0, 4, 1), signed(1, 4, 1), third];
        });
        assert_eq!(is_valid_view_change(&config_with(&[]), &change), is_valid, "{case}");
    }
}

#[test]
fn every_vote_of_a_certificate_must_match_its_claim() {
    let is_valid = |claim| is_valid_view_change(&config_with(&[]), &change(3, 1, vec![claim]));
    let signed = |by, phase, request| vote(by, phase, 0, 1, digest(request));
    for (case, pre_prepare, prepare, expected) in [
        ("a valid proof", signed(0, PrePrepare, 1), signed(2, Prepare, 1), true),
        ("a backup's proposal", signed(3, PrePrepare, 1), signed(2, Prepare, 1), false),
        ("another proposal", signed(0, PrePrepare, 2), signed(2, Prepare, 1), false),
        ("another PREPARE", signed(0, PrePrepare, 1), signed(2, Prepare, 2), false),
    ] {
        let prepares = vec![signed(1, Prepare, 1), prepare];
        let proof = Some(PreparedCertificate { pre_prepare, prepares });
        let claim = PreparedClaim { view: 0, sequence: 1, digest: digest(1), proof };
        assert_eq!(is_valid(Arc::new(claim)), expected, "{case}");
    }

    assert!(!is_valid(certificate(0, 0, digest(1), &[1, 2])), "at the low water mark");
}

/// Returns VIEW-CHANGEs with MACs from p0, p1 and p2. Each sender holds only its stable checkpoint.
fn stable_at(sequences: [u32; 3]) -> Vec<SignedChange> {
    let report = |(by, sequence)| {
        edited(by, |change| {
            change.stable = sequence;
            change.checkpoints = vec![Checkpoint { sequence, digest: digest(sequence) }];
        })
    };
    (0..).zip(sequences).map(report).collect()
}

#[test]
fn with_macs_a_starting_checkpoint_needs_f_plus_1_holders_and_a_quorum_of_logs() {
    let config = config_with(&[("auth", "macs")]);
    let selected = |stable| compute_view_start(&config, &stable_at(stable)).map(|it| it.stable);
    assert_eq!(selected([0, 4, 4]), Some(4));
    assert_eq!(selected([0, 0, 4]), None, "only one holds 4, and only two have the log after 0");
}

#[test]
fn with_macs_a_starting_checkpoint_is_not_yet_stable() {
    let new_view = NewView { view: 1, view_changes: stable_at([0, 4, 4]), pre_prepares: vec![] };
    let mut backup = start(3, &[("auth", "macs")]);
    backup.receive(1, Message::NewView(Arc::new(cx(1).sign(new_view))));
    assert_eq!((state_of(&backup).view_start, state_of(&backup).low_water_mark), (4, 0));
}

#[test]
fn with_macs_a_view_change_supports_only_the_claims_that_its_log_confirms() {
    let claim = PreparedClaim { view: 1, sequence: 1, digest: digest(1), proof: None };
    let reporting = |view, digest: Digest| claims(0, &[(view, digest)], &[(view, digest)]);
    for (case, change, is_consistent, vouches) in [
        ("the same claim", reporting(1, digest(1)), true, true),
        ("another request", reporting(1, digest(2)), false, false),
        ("an earlier view", reporting(0, digest(1)), true, false),
        ("a later view", reporting(2, digest(1)), false, true),
    ] {
        assert_eq!(claim.is_consistent_with(&change), is_consistent, "{case}");
        assert_eq!(claim.is_vouched_for_by(&change), vouches, "{case}");
    }

    // A sender that has discarded this part of its log cannot tell what was there.
    let discarded =
        ViewChange { stable: 4, ..ViewChange::clone(&claims(0, &[], &[(1, digest(1))])) };
    assert!(!claim.is_consistent_with(&discarded));
    assert!(!claim.is_vouched_for_by(&discarded));
    assert!(!claims_nothing(&discarded, 1));
}

#[test]
fn stable_checkpoint_does_not_make_a_backup_count_its_prepare_twice() {
    let mut backup = start(2, &[]);
    for sequence in 1..=4 {
        execute(&mut backup, sequence, &write(sequence));
    }
    let state = Digest::of_state(&state_of(&backup).service);

    let ahead = change(3, 1, vec![certificate(0, 5, Digest::NULL, &[1, 3])]);
    let proposals = [1, 2, 3, 4, 5].map(|sequence| vote(1, PrePrepare, 1, sequence, Digest::NULL));
    backup.receive(1, new_view(1, &[ahead], &proposals));

    // When the water marks advance, the backup goes through the NEW-VIEW's proposals again.
    for by in [0, 1] {
        backup.receive(by, checkpoint(by, 4, state));
    }
    assert_eq!(state_of(&backup).low_water_mark, 4);
    assert_eq!(state_of(&backup).log[&5].prepares.len(), 1);
}

#[test]
fn fetched_request_gets_no_vote_after_the_replica_has_left_the_view() {
    let mut backup = start(2, &[]);
    backup.receive(1, new_view(1, &[prepared()], &[vote(1, PrePrepare, 1, 1, digest(1))]));
    let body = Message::Body(request(4, 1));
    let prepare = Message::Vote(vote(2, Prepare, 1, 1, digest(1)));
    assert!(backup.clone().receive(3, body.clone()).contains(&prepare));

    backup.fire(Timer::Request);
    assert_eq!(backup.receive(3, body), []);
}

#[test]
fn with_macs_a_new_view_keeps_a_last_null_request_that_may_have_committed() {
    let config = config_with(&[("auth", "macs")]);
    let null = [(1, Digest::NULL)];
    let changes = [claims(0, &null, &null), claims(1, &null, &null), claims(2, &[], &[])];
    let start = compute_view_start(&config, &changes).expect("A1 and A2 hold");
    assert_eq!(start.order, [(1, Digest::NULL)]);
}

#[test]
fn with_macs_a_primary_vouches_for_what_it_has_proposed_beyond_its_water_marks() {
    let mut primary = start(1, &[("auth", "macs"), ("window", "8")]);
    let state = Arc::clone(&state_of(&primary).service);
    let stable = Checkpoint { sequence: 16, digest: Digest::of_state(&state) };
    let claim =
        |view| Arc::new(PreparedClaim { view, sequence: 17, digest: digest(1), proof: None });
    for by in [2, 3] {
        let ahead = edited(by, |change| {
            (change.stable, change.checkpoints) = (16, vec![stable]);
            (change.prepared, change.pre_prepared) = (vec![claim(0)], vec![claim(0)]);
        });
        primary.receive(by, Message::ViewChange(ahead));
    }
    assert!(state_of(&primary).active && state_of(&primary).last_assigned == 17);

    primary.fire(Timer::Request);
    let own_change = |state: &ReplicaState| Arc::clone(&state.view_changes[&ProcessId(1)]);
    assert!(is_valid_view_change(primary.config(), &own_change(state_of(&primary))));

    for by in [2, 3] {
        primary.receive(by, Message::Checkpoint(cx(by).sign(stable)));
    }
    primary.receive(2, Message::State(16, state));
    primary.fire(Timer::ViewChange);
    assert_eq!(own_change(state_of(&primary)).pre_prepared, [claim(1)]);
}
