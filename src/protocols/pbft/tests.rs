//! Unit tests for each rule of PBFT.

mod guards;
mod view_change_guards;

use super::Pbft;
use super::bugs::{Bug, BugSelection};
use super::byzantine::Behaviour;
use super::config::Config;
use super::digest::Digest;
use super::forgery;
use super::messages::{
    Checkpoint, FetchTarget, Message, NewView, Output, Phase, PreparedCertificate, PreparedClaim,
    Reason, ReplicaStatus, Reply, ReplyResult, Request, SignedRequest, ViewChange, Vote,
};
use super::monitors::ReplicationEvent;
use super::process::PbftProcess;
use super::replica::Replica;
use super::state::ReplicaState;
use super::view_change::{ViewStart, compute_view_start, is_valid_view_change};
use crate::shared::test_link::{assert_holds, replay};
use bivalent_engine::check::{KeyValueOperation, StoreKey, VerdictStatus};
use bivalent_engine::run::{Protocol, TimeMachine};
use bivalent_engine::sim::{
    Context, Effect, Effects, ForgeError, Process, ProcessId, ProcessSet, Signed, Time,
};
use bivalent_wire::words::Language;
use std::assert_matches;
use std::sync::Arc;

/// Four replicas and two clients, p4 and p5.
const N: u32 = 6;

fn cx(p: u32) -> Context {
    Context::in_test(ProcessId(p), N)
}

fn config_with(set: &[(&str, &str)]) -> Config {
    let mut scenario = Pbft.default_scenario();
    for (name, value) in [("n", "6"), ("clients", "2")].iter().chain(set) {
        scenario.set(name, value).expect("these can be set");
    }
    *Pbft.process(ProcessId(0), scenario.processes, &scenario.settings).config()
}

fn node(p: u32, set: &[(&str, &str)]) -> PbftProcess {
    PbftProcess::new(ProcessId(p), config_with(set))
}

fn request(client: u32, value: u32) -> SignedRequest {
    Arc::new(cx(client).sign(Request {
        timestamp: 1,
        operation: KeyValueOperation::Put(StoreKey(0), value),
        read_only: false,
        designated_replier: None,
        invalid_macs: ProcessSet::default(),
    }))
}

fn vote(by: u32, phase: Phase, view: u32, sequence: u32, digest: Digest) -> Signed<Vote> {
    cx(by).sign(Vote { phase, view, sequence, digest })
}

/// Returns the primary's PRE-PREPARE in view 0 for a request, with the request attached.
fn pre_prepare(sequence: u32, request: &SignedRequest) -> Message {
    let digest = Digest::of_request(request);
    Message::PrePrepare(vote(0, Phase::PrePrepare, 0, sequence, digest), Some(Arc::clone(request)))
}

/// Delivers a message from `from` to process `p` and returns its effects.
fn receive(
    node: &mut PbftProcess,
    p: u32,
    from: u32,
    message: &Message,
) -> Vec<Effect<PbftProcess>> {
    let mut fx = Effects::default();
    node.receive(cx(p), ProcessId(from), message, &mut fx);
    fx.list().to_vec()
}

fn votes(effects: &[Effect<PbftProcess>], phase: Phase) -> usize {
    let is_one = |effect: &&Effect<PbftProcess>| matches!(effect, Effect::Send { message: Message::Vote(vote), .. } if vote.phase == phase);
    effects.iter().filter(is_one).count()
}

fn ignored(effects: &[Effect<PbftProcess>]) -> Option<Reason> {
    effects.iter().find_map(|effect| match effect {
        Effect::Ignored(reason) => Some(*reason),
        _ => None,
    })
}

fn state_of(node: &PbftProcess) -> &ReplicaState {
    &node.as_replica().expect("it is a replica").state
}

#[test]
fn quorum_sizes_match_the_paper() {
    for faults in 1..=3u32 {
        let n = (3 * faults + 3).to_string();
        let rules = config_with(&[("n", &n)]);
        assert_eq!((rules.replicas, rules.faults), (3 * faults + 1, faults));
        assert_eq!((rules.quorum, rules.weak_quorum()), (2 * faults + 1, faults + 1));
        // Any two quorums share a correct replica, and a quorum is left when f are silent.
        assert!(2 * rules.quorum - rules.replicas > faults);
        assert!(rules.quorum <= rules.replicas - faults);
    }
    let few = |quorum| config_with(&[("n", "5"), ("f", "1"), ("quorum", quorum)]).quorum;
    assert_eq!((few("live"), few("safe")), (2, 3), "with 3f replicas no quorum is both");
}

#[test]
fn backup_prepares_only_the_first_proposal_per_sequence_number() {
    let mut backup = node(1, &[]);
    let one = request(4, 1);
    let other = request(5, 2);
    let first = receive(&mut backup, 1, 0, &pre_prepare(1, &one));
    assert_eq!(votes(&first, Phase::Prepare), 3, "to all other replicas");
    let second = receive(&mut backup, 1, 0, &pre_prepare(1, &other));
    assert_eq!(ignored(&second), Some(Reason::ConflictingProposal));
    let again = receive(&mut backup, 1, 0, &pre_prepare(1, &one));
    assert_eq!(ignored(&again), Some(Reason::AlreadyKnown));
    assert_eq!(votes(&again, Phase::Prepare), 0);
}

#[test]
fn backup_rejects_invalid_pre_prepares() {
    let mut backup = node(1, &[]);
    let one = request(4, 1);
    let digest = Digest::of_request(&request(4, 1));
    let mut refused = |message: Message| ignored(&receive(&mut backup, 1, 0, &message));
    let by_a_backup = vote(2, Phase::PrePrepare, 0, 1, digest);
    let body = Some(Arc::clone(&one));
    assert_eq!(refused(Message::PrePrepare(by_a_backup, body)), Some(Reason::WrongRole));
    let unfit = vote(0, Phase::PrePrepare, 0, 1, digest);
    let other = Some(request(5, 2));
    assert_eq!(refused(Message::PrePrepare(unfit, other)), Some(Reason::WrongDigest));
    assert_eq!(refused(Message::PrePrepare(unfit, None)), Some(Reason::Invalid), "no request");
    for sequence in [0, 9] {
        assert_eq!(
            refused(pre_prepare(sequence, &one)),
            Some(Reason::OutsideWaterMarks(0, 8)),
            "{sequence}"
        );
    }
    let null = vote(0, Phase::PrePrepare, 0, 1, Digest::NULL);
    assert!(refused(Message::PrePrepare(null, None)).is_some(), "null is for new views");
    let later = vote(0, Phase::PrePrepare, 4, 1, digest);
    assert_eq!(refused(Message::PrePrepare(later, Some(one))), Some(Reason::OtherView(0)));
}

#[test]
fn prepared_needs_2f_prepares_from_distinct_backups() {
    let mut backup = node(1, &[]);
    let one = request(4, 1);
    let digest = Digest::of_request(&one);
    receive(&mut backup, 1, 0, &pre_prepare(1, &one));
    let by_primary = Message::Vote(vote(0, Phase::Prepare, 0, 1, digest));
    assert_eq!(ignored(&receive(&mut backup, 1, 0, &by_primary)), Some(Reason::WrongRole));
    let other = Message::Vote(vote(3, Phase::Prepare, 0, 1, Digest::fabricated(ProcessId(3), 1)));
    assert_eq!(votes(&receive(&mut backup, 1, 3, &other), Phase::Commit), 0, "does not match");
    let second = Message::Vote(vote(2, Phase::Prepare, 0, 1, digest));
    let prepared = receive(&mut backup, 1, 2, &second);
    assert_eq!(votes(&prepared, Phase::Commit), 3, "its own and another's are 2f");
    assert!(prepared.contains(&Effect::Output(Output::Prepared(0, 1, digest))));
    assert_eq!(ignored(&receive(&mut backup, 1, 2, &second)), Some(Reason::AlreadyCounted));
}

#[test]
fn commit_needs_2f_plus_1_and_persists_before_replying() {
    let mut backup = node(1, &[]);
    let one = request(4, 7);
    let digest = Digest::of_request(&one);
    receive(&mut backup, 1, 0, &pre_prepare(1, &one));
    receive(&mut backup, 1, 2, &Message::Vote(vote(2, Phase::Prepare, 0, 1, digest)));
    let commit = |by| Message::Vote(vote(by, Phase::Commit, 0, 1, digest));
    receive(&mut backup, 1, 0, &commit(0));
    assert_eq!(state_of(&backup).last_executed, 0, "two are not enough");
    let done = receive(&mut backup, 1, 3, &commit(3));
    assert_eq!((state_of(&backup).last_executed, state_of(&backup).service.store.0[0]), (1, 7));
    assert_matches!(done[0], Effect::Persist(_), "written before anything is sent");
    let replied = done.iter().any(|effect| {
        matches!(effect, Effect::Send { to: ProcessId(4), message: Message::Reply(_), .. })
    });
    assert!(replied, "and the client is told");
    let once_more = receive(&mut backup, 1, 4, &Message::Request(one));
    let replies = once_more.iter().filter(|e| matches!(e, Effect::Send { .. })).count();
    assert_eq!(
        (replies, state_of(&backup).last_executed),
        (1, 1),
        "the stored reply, no execution"
    );
}

#[test]
fn replica_in_view_change_ignores_the_old_view() {
    let mut backup = node(2, &[]);
    let one = request(4, 1);
    let mut fx = Effects::default();
    receive(&mut backup, 2, 4, &Message::Request(Arc::clone(&one)));
    backup.timer(cx(2), super::messages::Timer::Request, &mut fx);
    assert!(fx.list().contains(&Effect::Output(Output::StartedViewChange(1))));
    let late = receive(&mut backup, 2, 0, &pre_prepare(1, &one));
    assert_eq!(ignored(&late), Some(Reason::ChangingView(1)));
    let checkpoint = Message::Checkpoint(
        cx(0).sign(Checkpoint { sequence: 4, digest: Digest::fabricated(ProcessId(0), 1) }),
    );
    assert_eq!(ignored(&receive(&mut backup, 2, 0, &checkpoint)), None, "these it takes");
}

/// Returns a certificate that `digest` prepared at `sequence` in `view`.
fn certificate(view: u32, sequence: u32, digest: Digest, backups: &[u32]) -> Arc<PreparedClaim> {
    let pre_prepare = vote(view % 4, Phase::PrePrepare, view, sequence, digest);
    let prepares =
        backups.iter().map(|by| vote(*by, Phase::Prepare, view, sequence, digest)).collect();
    Arc::new(PreparedClaim {
        view,
        sequence,
        digest,
        proof: Some(PreparedCertificate { pre_prepare, prepares }),
    })
}

fn change(by: u32, view: u32, prepared: Vec<Arc<PreparedClaim>>) -> Arc<Signed<ViewChange>> {
    let proof = Vec::new();
    let pre_prepared = Vec::new();
    let checkpoints = Vec::new();
    let stable = 0;
    Arc::new(cx(by).sign(ViewChange { view, stable, proof, prepared, pre_prepared, checkpoints }))
}

fn digest(number: u32) -> Digest {
    Digest::of_request(&request(4, number))
}

#[test]
fn new_view_selects_highest_certificate_and_fills_gaps_with_null() {
    let old = digest(1);
    let new = digest(2);
    let late = digest(3);
    let changes = [
        change(1, 2, vec![certificate(0, 1, old, &[2, 3])]),
        change(2, 2, vec![certificate(1, 1, new, &[2, 3])]),
        change(3, 2, vec![certificate(1, 3, late, &[2, 3])]),
    ];
    let order = |bug: Option<Bug>| {
        let rules = Config { bug: BugSelection(bug), ..config_with(&[]) };
        compute_view_start(&rules, &changes).expect("signatures always suffice").order
    };
    assert_eq!(order(None), [(1, new), (2, Digest::NULL), (3, late)]);
    assert_eq!(order(Some(Bug::NotHighestView))[0], (1, old));
    assert_eq!(order(Some(Bug::NoNull)), [(1, new), (3, late)]);
}

#[test]
fn new_view_starts_after_the_last_stable_checkpoint() {
    let state = digest(9);
    let checkpoint = |by| cx(by).sign(Checkpoint { sequence: 4, digest: state });
    let stable = Arc::new(cx(1).sign(ViewChange {
        view: 1,
        stable: 4,
        proof: vec![checkpoint(0), checkpoint(1), checkpoint(2)],
        prepared: vec![certificate(0, 5, digest(5), &[1, 2])],
        pre_prepared: Vec::new(),
        checkpoints: Vec::new(),
    }));
    let behind = change(2, 1, vec![certificate(0, 4, digest(4), &[1, 2])]);
    let rules = config_with(&[]);
    assert!(is_valid_view_change(&rules, &stable) && is_valid_view_change(&rules, &behind));
    let begins = compute_view_start(&rules, &[stable, behind, change(3, 1, Vec::new())]);
    let expected = ViewStart { stable: 4, state: Some(state), order: vec![(5, digest(5))] };
    assert_eq!(begins, Some(expected), "min-s + 1 is the first place");
}

#[test]
fn view_change_is_valid_only_with_its_proofs() {
    let rules = config_with(&[]);
    let valid = |prepared| is_valid_view_change(&rules, &change(3, 2, vec![prepared]));
    assert!(valid(certificate(1, 1, digest(1), &[2, 3])));
    assert!(!valid(certificate(1, 1, digest(1), &[2])), "one PREPARE too few");
    assert!(!valid(certificate(1, 1, digest(1), &[2, 2])), "one backup twice");
    assert!(!valid(certificate(1, 1, digest(1), &[1, 2])), "the primary of view 1 is no backup");
    assert!(!valid(certificate(1, 1, digest(1), &[2, 5])), "a client is no backup");
    assert!(!valid(certificate(2, 1, digest(1), &[1, 3])), "a view that is only asked for");
    assert!(!valid(certificate(1, 9, digest(1), &[2, 3])), "outside the window");
    let mut bare = (*certificate(1, 1, digest(1), &[2, 3])).clone();
    bare.proof = None;
    assert!(!valid(Arc::new(bare)), "a claim is no proof");
    let mut other = (*certificate(1, 1, digest(1), &[2, 3])).clone();
    other.digest = digest(2);
    assert!(!valid(Arc::new(other)), "a proof of something else");
    let by_a_client = change(4, 2, Vec::new());
    assert!(!is_valid_view_change(&rules, &by_a_client));
}

/// Returns a VIEW-CHANGE for MAC mode, with these claims in P and Q.
fn claims(
    by: u32,
    prepared: &[(u32, Digest)],
    proposed: &[(u32, Digest)],
) -> Arc<Signed<ViewChange>> {
    let all = |claims: &[(u32, Digest)]| {
        let one = |&(view, digest): &(u32, Digest)| {
            Arc::new(PreparedClaim { view, sequence: 1, digest, proof: None })
        };
        claims.iter().map(one).collect()
    };
    let genesis = state_of(&node(0, &[])).checkpoints[&0].0;
    Arc::new(cx(by).sign(ViewChange {
        view: 4,
        stable: 0,
        proof: Vec::new(),
        prepared: all(prepared),
        pre_prepared: all(proposed),
        checkpoints: vec![Checkpoint { sequence: 0, digest: genesis }],
    }))
}

#[test]
fn mac_claims_must_satisfy_conditions_a1_and_a2() {
    let m = digest(1);
    let lie = digest(2);
    let rules = config_with(&[("auth", "macs")]);
    let at_1 = |changes: &[Arc<Signed<ViewChange>>]| {
        compute_view_start(&rules, changes)
            .map(|begins| begins.order.first().map(|(_, digest)| *digest))
    };
    let honest = |by| claims(by, &[(0, m)], &[(0, m)]);
    let nothing = |by| claims(by, &[], &[]);
    let byzantine = claims(3, &[(3, lie)], &[(3, lie)]);
    assert_eq!(at_1(&[honest(0), honest(1), nothing(2)]), Some(Some(m)), "A1 and A2");
    assert_eq!(
        at_1(&[nothing(0), nothing(1), nothing(2)]),
        Some(None),
        "B: null, and nothing else"
    );
    assert_eq!(
        at_1(&[honest(0), honest(1), byzantine.clone()]),
        None,
        "A1 fails for m, A2 for the lie"
    );
    let all = [honest(0), honest(1), nothing(2), byzantine.clone()];
    assert_eq!(at_1(&all), Some(Some(m)), "with the fourth there is a quorum without the liar");
    let alone = claims(0, &[(0, m)], &[(0, m)]);
    assert_eq!(at_1(&[alone, nothing(1), nothing(2)]), None, "one voucher may be a liar");
    let believing = Config { bug: BugSelection(Some(Bug::BelieveClaims)), ..rules };
    let believed = compute_view_start(&believing, &all).map(|begins| begins.order[0].1);
    assert_eq!(believed, Some(lie), "what A2 is for");
}

#[test]
fn backup_recomputes_the_new_view() {
    let changes: Vec<_> =
        [1, 2, 3].map(|by| change(by, 1, vec![certificate(0, 1, digest(1), &[1, 2])])).to_vec();
    let new_view = |said: Digest, changes: &[Arc<Signed<ViewChange>>]| {
        let pre_prepares = vec![vote(1, Phase::PrePrepare, 1, 1, said)];
        let new_view = NewView { view: 1, view_changes: changes.to_vec(), pre_prepares };
        Message::NewView(Arc::new(cx(1).sign(new_view)))
    };
    let enters = |message: &Message, bug| {
        let mut backup = node(2, &[("bug", bug)]);
        let effects = receive(&mut backup, 2, 1, message);
        effects.contains(&Effect::Output(Output::EnteredView(1)))
    };
    assert!(enters(&new_view(digest(1), &changes), "none"));
    assert!(!enters(&new_view(Digest::NULL, &changes), "none"), "O does not follow from V");
    assert!(enters(&new_view(Digest::NULL, &changes), "no-recompute"));
    assert!(!enters(&new_view(digest(1), &changes[..2]), "none"), "too few VIEW-CHANGEs");
    let twice = [changes[0].clone(), changes[0].clone(), changes[1].clone()];
    assert!(!enters(&new_view(digest(1), &twice), "none"), "one of them twice");
}

#[test]
fn replica_joins_smallest_view_after_f_plus_1_view_changes() {
    let mut replica = node(0, &[]);
    receive(&mut replica, 0, 1, &Message::ViewChange(change(1, 5, Vec::new())));
    assert!(state_of(&replica).active, "one may be a traitor");
    receive(&mut replica, 0, 2, &Message::ViewChange(change(2, 3, Vec::new())));
    assert_eq!((state_of(&replica).active, state_of(&replica).view), (false, 3));
    let mut stubborn = node(0, &[("bug", "no-join")]);
    for (by, view) in [(1, 5), (2, 3), (3, 3)] {
        receive(&mut stubborn, 0, by, &Message::ViewChange(change(by, view, Vec::new())));
    }
    assert!(state_of(&stubborn).active);
}

#[test]
fn state_transfer_checks_the_digest_and_stabilizes_the_checkpoint() {
    let mut replica = node(3, &[]);
    let mut state = (*state_of(&replica).service).clone();
    state.store.0[0] = 42;
    let digest = Digest::of_state(&state);
    let vote = |by| Message::Checkpoint(cx(by).sign(Checkpoint { sequence: 4, digest }));
    receive(&mut replica, 3, 0, &vote(0));
    let early = Message::State(4, Arc::new(state.clone()));
    let refused = receive(&mut replica, 3, 0, &early);
    assert_eq!(ignored(&refused), Some(Reason::WrongDigest), "one CHECKPOINT may be a lie");
    receive(&mut replica, 3, 1, &vote(1));
    let mut false_state = state.clone();
    false_state.store.0[0] = 43;
    let forged = receive(&mut replica, 3, 2, &Message::State(4, Arc::new(false_state)));
    assert_eq!(ignored(&forged), Some(Reason::WrongDigest));
    let restored = receive(&mut replica, 3, 0, &early);
    assert!(
        restored
            .contains(&Effect::Output(Output::Event(ReplicationEvent::Restored { sequence: 4 })))
    );
    assert_eq!(state_of(&replica).low_water_mark, 4, "its own makes 2f+1");
    assert_eq!(state_of(&replica).service.store.0[0], 42);
}

#[test]
fn client_accepts_f_plus_1_matching_replies_from_any_views() {
    let reply = |by: u32, view, result, tentative| {
        let outcome = ReplyResult::Full(result);
        let reply = Reply { view, timestamp: 1, client: ProcessId(4), outcome, tentative };
        Message::Reply(cx(by).sign(reply))
    };
    let accepts = |set: &[(&str, &str)], replies: &[Message]| {
        let mut client = node(4, set);
        let mut fx = Effects::default();
        client.start(cx(4), &mut fx);
        let all = replies.iter().flat_map(|reply| receive(&mut client, 4, 0, reply));
        let results: Vec<u32> = all
            .filter_map(|effect| match effect {
                Effect::Output(Output::Event(ReplicationEvent::Accepted { result, .. })) => {
                    Some(result)
                }
                _ => None,
            })
            .collect();
        results
    };
    let sure = |by, view, result| reply(by, view, result, false);
    assert_eq!(accepts(&[], &[sure(0, 0, 7), sure(1, 0, 8)]), Vec::<u32>::new());
    assert_eq!(accepts(&[], &[sure(0, 0, 7), sure(0, 1, 7)]), Vec::<u32>::new(), "one, twice");
    assert_eq!(accepts(&[], &[sure(0, 0, 7), sure(1, 3, 7)]), [7], "views may differ");
    let first = [sure(0, 0, 9)];
    assert_eq!(accepts(&[("bug", "first-reply")], &first), [9]);
    let maybe = |by| reply(by, 0, 7, true);
    assert_eq!(accepts(&[], &[maybe(0), maybe(1)]), Vec::<u32>::new(), "tentative ones take 2f+1");
    assert_eq!(accepts(&[], &[maybe(0), maybe(1), maybe(2)]), [7]);
    let later = reply(2, 1, 7, true);
    assert_eq!(accepts(&[], &[maybe(0), maybe(1), later]), Vec::<u32>::new(), "from one view");
    assert_eq!(accepts(&[], &[maybe(0), maybe(1), sure(2, 1, 7)]), [7], "unless committed");
}

#[test]
fn tentative_replies_of_different_views_do_not_add_up_and_the_clients_still_finish() {
    let link = "#v1/pbft?n=6&clients=2&requests=0&tentative=on&schedule=async&do=ask.4.add-a.1;\
        ask.5.add-a.10;fire.5-1;next.4-1;next.5-3;next.5-2;next.0-2;next.0-3;next.2-1;next.3-1;\
        fire.2-1;fire.3-1;next.2-5;next.3-5;next.1-6;next.1-7;next.1-9;next.1-10;next.2-8;\
        next.3-8;fire.2-3;fire.3-3;next.2-10;next.3-10;next.3-12;next.0-12;next.2-15;next.2-13;\
        next.0-15;next.3-15;fire.0-4;fire.3-4;next.0-17;next.3-17;next.0-19;next.1-17;next.3-19;\
        next.3-20;next.0-20;fire.0-5;fire.3-6;next.0-24;next.3-27;next.3-25;next.2-23;next.0-28;\
        next.0-27;next.2-28;next.0-10;next.2-22;next.3-34;fire.0-7;fire.2-7;next.0-32;next.2-30;\
        next.1-28;next.1-29;next.0-35;next.2-33;next.0-36;next.2-32;next.0-38;next.2-36;\
        next.1-31;next.2-35;next.0-39;next.1-32;next.0-41;next.1-34;next.2-38&at=70";
    assert_holds(&replay(Pbft, link), &["linearizable"]);

    let healed = replay(Pbft, &link.replace("&at=70", ";schedule.timed&at=2000"));
    assert_holds(&healed, &["linearizable", "termination"]);
    assert_eq!(healed.state().operation_history().iter().filter(|it| it.end.is_some()).count(), 2);
}

#[test]
fn fast_read_waits_for_the_state_from_which_a_new_view_starts() {
    let link = "#v1/pbft?n=4&requests=0&tentative=on&reads=on&interval=1&schedule=async&\
        do=ask.3.put-a.7;next.3-1;next.0-2;next.2-1;next.0-5;next.2-5;ask.3.get-a;next.3-3;\
        next.1-1;next.2-3;next.0-1;next.0-3;next.0-6;fire.2-1;next.2-7;next.1-12;next.3-4;\
        next.2-10&at=18";
    assert_holds(&replay(Pbft, link), &["linearizable"]);

    // The fetched state releases the delayed read.
    let healed = replay(Pbft, &link.replace("&at=18", ";schedule.timed&at=200"));
    assert_holds(&healed, &["linearizable", "termination"]);
    for replica in (0..3).map(ProcessId) {
        assert_eq!(state_of(&healed.engine().configuration().state_of(replica).process).reads, []);
    }
}

#[test]
fn byzantine_reply_and_a_replica_that_fetches_its_state_make_no_stale_read() {
    let link = "#v1/pbft?requests=0&tentative=on&reads=on&interval=1&schedule=async&\
        do=turn.0.hand;ask.4.put-a.7;next.4-1;next.0-1;next.0-2;next.1-2;next.2-2;next.1-1;\
        next.2-1;next.0-7;next.1-7;next.2-7;ask.4.get-a;next.4-5;next.3-1;next.0-4;next.2-5;\
        next.1-4;next.2-4;next.0-3;fire.3-1;fire.2-1;next.0-10;next.1-10;fire.3-2;next.3-15;\
        next.1-11;next.0-8;next.3-18;next.2-9;next.3-6;next.1-16;next.4-4;next.2-14;next.4-2;\
        forge.0-11.result.0;next.0-11&at=37";
    assert_holds(&replay(Pbft, link), &["linearizable"]);
}

#[test]
fn tentative_execution_that_cannot_commit_leads_to_a_view_change() {
    let link = "#v1/pbft?seed=680&schedule=async&f=1&quorum=live&requests=3&interval=1&window=3&\
        timeout=300&retry=300&auth=macs&tentative=on&do=turn.1.reply;next.4-1;next.0-3;next.3-1;\
        next.0-1;next.1-1;next.1-3;next.3-2;next.1-6;next.0-6;fire.0-2;fire.1-1;next.1-8;\
        fire.0-3;next.1-9;fire.0-1;next.0-15;next.0-14;next.2-1;next.2-2;next.1-13;fire.0-4;\
        turn.1.silent;drop.0-4;drop.0-2;drop.1-2;drop.1-4;drop.3-3;drop.3-4;drop.0-5;drop.3-8;\
        drop.0-7;drop.3-5;drop.3-6;drop.3-7;drop.1-5;drop.3-9;drop.1-7;drop.3-10;drop.0-8;\
        drop.0-9;drop.0-10;drop.0-11;drop.3-11;drop.1-10;drop.0-12;drop.0-13;drop.1-12;\
        drop.0-16;drop.1-11;drop.2-3;drop.3-12;drop.3-13;drop.0-17;drop.0-18;drop.0-19;\
        drop.0-20;drop.0-21;drop.0-22;schedule.timed&at=2000";
    assert_holds(&replay(Pbft, link), &["linearizable", "termination"]);
}

#[test]
fn backup_that_enters_a_view_through_new_view_rolls_back_its_tentative_execution() {
    let link = "#v1/pbft?n=6&clients=2&requests=0&tentative=on&schedule=async&do=ask.4.add-a.1;\
        ask.5.add-a.10;fire.5-1;next.4-1;next.5-3;next.0-2;next.0-3;next.2-1;next.3-1;fire.2-1;\
        fire.3-1;next.2-5;next.3-5;next.1-5&at=14";
    let mut machine = replay(Pbft, link);
    let mut view_and_tentative_at = |step| {
        machine.seek(step);
        let state = state_of(&machine.engine().configuration().state_of(ProcessId(0)).process);
        (state.view, state.tentative.is_some())
    };
    assert_eq!(view_and_tentative_at(13), (0, true));
    assert_eq!(view_and_tentative_at(14), (1, false));
}

#[test]
fn digests_are_sha_256_and_distinguish_requests_and_states() {
    // The digest of p4's request 1 (a := 1), as computed with Python's hashlib.
    assert_eq!(digest(1).to_string(), "41f5");
    assert_eq!(Digest::from_bytes(b"abc").to_string(), "ba78", "FIPS 180-2, appendix B.1");
    assert_ne!(digest(1), digest(2));
    let mut full = **request(4, 1);
    full.designated_replier = Some(ProcessId(2));
    assert_eq!(Digest::of_request(&cx(4).sign(full)), digest(1), "asked again it is the same");
    assert_ne!(Digest::of_request(&cx(5).sign(full)), digest(1), "another's is not");
    let replica = Replica::new(config_with(&[]));
    let mut state = (*replica.state.service).clone();
    let before = Digest::of_state(&state);
    state.replies[1].timestamp = 1;
    assert_ne!(Digest::of_state(&state), before, "the last replies belong to the state");
}

#[test]
fn forgery_cannot_change_what_others_signed() {
    let body = request(4, 1);
    let own = vote(1, Phase::Prepare, 0, 1, digest(1));
    let forged = forgery::forge_message(None, cx(1), &Message::Vote(own), "view", 7);
    assert_eq!(forged, Ok(Message::Vote(vote(1, Phase::Prepare, 7, 1, digest(1)))));
    let by_another = forgery::forge_message(
        None,
        cx(1),
        &Message::Vote(vote(2, Phase::Prepare, 0, 1, digest(1))),
        "view",
        7,
    );
    assert_eq!(by_another, Err(ForgeError::SignedBy(ProcessId(2))));
    let passed_on =
        forgery::forge_message(None, cx(1), &Message::Request(Arc::clone(&body)), "value", 9);
    assert_eq!(passed_on, Err(ForgeError::SignedBy(ProcessId(4))));
    let nothing = forgery::forge_message(None, cx(1), &Message::Vote(own), "colour", 1);
    assert_eq!(nothing, Err(ForgeError::NoSuchField));
    let certified = change(2, 1, vec![certificate(0, 1, digest(1), &[1, 3])]);
    let claim =
        forgery::forge_message(None, cx(2), &Message::ViewChange(certified.clone()), "claim", 1);
    assert_eq!(claim, Err(ForgeError::SignedBy(ProcessId(0))), "the primary signed it");
    let omit = forgery::forge_message(None, cx(2), &Message::ViewChange(certified), "omit", 1);
    assert_eq!(omit, Ok(Message::ViewChange(change(2, 1, Vec::new()))), "but it can be left out");
}

#[test]
fn forgery_can_change_every_field_that_the_sender_signed() {
    let me = cx(1);
    let own = vote(1, Phase::Prepare, 0, 1, digest(1));
    let proposal = vote(1, Phase::PrePrepare, 1, 1, digest(1));
    let body = Some(Arc::new(me.sign(**request(4, 1))));
    let outcome = ReplyResult::Full(3);
    let reply = Reply { view: 1, timestamp: 1, client: ProcessId(4), outcome, tentative: false };
    let state = (*state_of(&node(1, &[])).service).clone();
    let shown = vec![change(1, 1, Vec::new()), change(2, 1, Vec::new())];
    let new_view = NewView { view: 1, view_changes: shown, pre_prepares: vec![proposal] };
    let all = [
        Message::Request(Arc::new(me.sign(**request(4, 1)))),
        Message::PrePrepare(proposal, body),
        Message::Vote(own),
        Message::Reply(me.sign(reply)),
        Message::Checkpoint(me.sign(Checkpoint { sequence: 4, digest: digest(1) })),
        Message::ViewChange(change(1, 1, Vec::new())),
        Message::ViewChange(claims(1, &[(0, digest(1))], &[])),
        Message::NewView(Arc::new(me.sign(new_view))),
        Message::Status(me.sign(ReplicaStatus { view: 0, stable: 0, executed: 0 })),
        Message::Fetch(me.sign(FetchTarget::State(4))),
        Message::Fetch(me.sign(FetchTarget::Request(digest(1)))),
        Message::State(4, Arc::new(state)),
    ];
    let mut replica = Replica::new(config_with(&[]));
    let state = Arc::make_mut(&mut replica.state);
    Arc::make_mut(&mut state.bodies).insert(digest(2), request(4, 2));
    for message in &all {
        let parts = forgery::editable_fields(ProcessId(1), message);
        assert!(!parts.is_empty(), "{message:?} has no parts");
        for part in parts {
            // Meaningful values: a client, a sequence number, a flag, a process.
            let values = [4, 1, 0, 2, 9];
            let forge =
                |value| forgery::forge_message(Some(&replica.state), me, message, part.name, value);
            let forged: Vec<_> = values.into_iter().map(forge).collect();
            match part.signer {
                Some(signer) => assert!(
                    forged.iter().all(|one| *one == Err(ForgeError::SignedBy(signer))),
                    "{}: {forged:?}",
                    part.name
                ),
                None if part.name == "omit" => assert!(forged.iter().all(Result::is_ok)),
                None => assert!(
                    forged.iter().flatten().any(|one| one != message),
                    "{} of {message:?} cannot be changed: {forged:?}",
                    part.name
                ),
            }
        }
    }
}

#[test]
fn cheap_reads_are_sequentially_consistent_but_not_linearizable() {
    let all = Pbft.scenarios();
    let scenario = all.iter().find(|one| one.name == "cheap-reads");
    let mut machine =
        TimeMachine::new(Pbft, &scenario.expect("there is one").scenario).expect("it is a run");
    while machine.advance() {}
    let statuses: Vec<_> = machine.state().statuses().collect();
    assert!(statuses.contains(&("linearizable", VerdictStatus::Violated)), "{statuses:?}");
    assert!(statuses.contains(&("sequential", VerdictStatus::Holds)), "{statuses:?}");
}

#[test]
fn every_behaviour_is_named_and_clients_support_a_subset() {
    let names = super::byzantine::BEHAVIOUR_NAMES;
    let replica = node(0, &[]);
    let client = node(4, &[]);
    let all: Vec<Behaviour> =
        (0..names.len()).filter_map(|i| Behaviour::from_index(i as u8)).collect();
    assert_eq!(all.len(), names.len());
    assert_eq!(Behaviour::from_index(names.len() as u8), None);
    let can = |node: &PbftProcess| -> Vec<&str> {
        let able = names.iter().enumerate().filter(|(i, _)| node.supports_behaviour(*i as u8));
        able.map(|(_, name)| *name).collect()
    };
    assert_eq!(can(&replica).len(), names.len() - 1);
    assert_eq!(can(&client), ["hand", "silent", "equivocate", "unreadable"]);
}

/// Returns the status of the totality property at a step, and its explanation.
fn totality(set: &[(&str, &str)], interventions: &str, at: u32) -> (VerdictStatus, String) {
    let mut machine = TimeMachine::new(Pbft, &Pbft.scripted_scenario(set, interventions, at))
        .expect("it is a run");
    machine.seek(at);
    let statuses = machine.properties(Language::English);
    let property =
        statuses.into_iter().find(|property| property.name == "totality").expect("there is one");
    (property.verdict.status, property.verdict.why)
}

#[test]
fn totality_verdict_explains_why_replicas_lag() {
    let cut_off = (&[("requests", "9")][..], "split.3;137:join");
    let alone = (&[("crashes", "stop")][..], "split.3;30:crash.0;crash.1;join");
    let down = (&[][..], "13:crash.3;60:recover.3");
    for ((set, interventions), at, status, why) in [
        (cut_off, 10, VerdictStatus::Holds, "Nothing has been executed yet."),
        (
            cut_off,
            100,
            VerdictStatus::Pending,
            "6 was executed, but not yet by p3 (p3 unaware of it until the next request",
        ),
        (down, 59, VerdictStatus::Pending, "1 was executed, but not yet by p3 (p3 down)."),
        (
            alone,
            100,
            VerdictStatus::Impossible,
            "p3 can never execute it: p0 and p1 crashed permanently",
        ),
    ] {
        let verdict = totality(set, interventions, at);
        assert!(
            verdict.0 == status && verdict.1.contains(why),
            "{interventions} at {at}: {verdict:?}"
        );
    }
}

#[test]
fn view_change_timeout_doubles_without_overflow() {
    assert_eq!(config_with(&[("timeout", "1")]).view_change_timeout(30), Time::millis(1 << 30));
    let config = config_with(&[("timeout", "60000")]);
    let timeouts: Vec<Time> =
        (0..200).chain([u32::MAX]).map(|attempts| config.view_change_timeout(attempts)).collect();
    assert!(timeouts.is_sorted(), "{timeouts:?}");
}
