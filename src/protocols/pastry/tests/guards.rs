//! Tests of the conditions under which a Pastry node, or its monitor, refuses to go ahead.

use super::{TWELVE_NODES, play};
use crate::pastry::Pastry;
use crate::pastry::properties::LEAF_SETS;
use crate::peers::test_peer::TestPeer;
use crate::peers::{Input, Message as Carried, Overlay, PeerProcess, Timer, name};
use crate::shared::test_process::TestProcess;
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::{OverlayQueries, Protocol};
use bivalent_overlay::Node;
use bivalent_overlay::pastry::node::{Message, PastryNode, Purpose, Side, Task};
use bivalent_overlay::peer::{Action, Event, LookupTrace, NextHop, Peer};

/// The node 2302. Its leaves are 6 and 5 on the smaller side, and 8 and 9 on the larger.
const HOST: Node = 7;

/// Two new nodes, directly after and before it.
const JOINER: Node = 12;
const RIVAL: Node = 13;

fn node(me: Node) -> TestPeer<PastryNode> {
    TestPeer::new(me, &[("ids", TWELVE_NODES), ("joins", "2303,2301")])
}

fn join_of(joiner: Node) -> Message {
    Message::Join { joiner, attempt: 1, hop: 0 }
}

/// Returns the state that is sent to a new node.
fn state_for(joiner: Node, actions: Vec<Action<PastryNode>>) -> Option<Message> {
    actions.into_iter().find_map(|action| match action {
        Action::Send(to, state @ Message::JoinState { .. }) if to == joiner => Some(state),
        _ => None,
    })
}

/// Returns the new node while it probes its leaves: 7 and 6, and 8 and 9.
fn probing_joiner() -> TestPeer<PastryNode> {
    let state = state_for(JOINER, node(HOST).receive(JOINER, join_of(JOINER)));
    let mut joiner = node(JOINER);
    joiner.handle(Event::Join(Some(HOST)));
    joiner.receive(HOST, state.expect("the host admits it"));
    joiner
}

fn lease(is_granted: bool, leaves: &[Node]) -> Message {
    Message::LeaseReply { is_granted, leaves: leaves.to_vec() }
}

#[test]
fn rare_case_needs_a_closer_node() {
    let host = node(HOST);
    let cx = host.context();
    for key in cx.ids.iter().copied() {
        let rank = |node: Node| PastryNode::owner_rank(key, cx.id(node));
        let digits = |node: Node| key.shared(cx.id(node), cx.config.bits);
        let is_better = |node: &Node| rank(*node) < rank(HOST) || digits(*node) > digits(HOST);

        let silent: Vec<Node> = (0..JOINER).filter(is_better).collect();
        assert_eq!(host.next_hop(cx, key, &silent), NextHop::Owner(HOST), "{key:?}");
    }
}

#[test]
fn second_new_node_is_admitted_only_when_the_first_is_ready() {
    let mut host = node(HOST);
    assert!(state_for(JOINER, host.receive(JOINER, join_of(JOINER))).is_some());
    assert_eq!(state_for(RIVAL, host.receive(RIVAL, join_of(RIVAL))), None);

    assert_eq!(state_for(RIVAL, host.receive(8, Message::Ready)), None);
    assert!(state_for(RIVAL, host.receive(JOINER, Message::Ready)).is_some());
}

#[test]
fn arbitrary_node_does_not_fill_a_vacancy() {
    let mut host = node(HOST);
    host.handle(Event::Timeout(9, Message::Ping(Purpose::KeepAlive)));

    host.receive(11, Message::Ping(Purpose::KeepAlive));
    assert_eq!(host.tables().side(Side::Larger), [8]);

    host.receive(10, Message::Pong(Purpose::Leaf(Side::Larger, Vec::new())));
    assert_eq!(host.tables().side(Side::Larger), [8, 10]);
}

#[test]
fn new_node_answers_a_lookup_only_when_it_has_both_leases() {
    let mut joiner = probing_joiner();
    let key = joiner.context().my_id();
    let trace = LookupTrace { key, path: vec![HOST], owner: None, requests: 1, timeouts: 0 };
    let answers =
        |actions: Vec<Action<PastryNode>>| actions.iter().any(|it| matches!(it, Action::Found(_)));

    assert!(!answers(joiner.receive(HOST, Message::Lookup(Box::new(trace)))));
    for leaf in 6..=9 {
        assert!(!answers(joiner.receive(leaf, Message::ProbeReply(Vec::new()))));
    }
    assert!(!answers(joiner.receive(HOST, lease(true, &[JOINER]))));
    assert!(!answers(joiner.receive(8, lease(false, &[JOINER]))));
    assert!(answers(joiner.receive(8, lease(true, &[JOINER]))));
}

#[test]
fn lease_does_not_count_if_a_node_lies_between_its_ends() {
    let mut joiner = probing_joiner();
    for leaf in [6, 7, 9] {
        joiner.receive(leaf, Message::ProbeReply(Vec::new()));
    }
    joiner.handle(Event::Timeout(8, Message::Probe(Vec::new())));
    joiner.receive(HOST, lease(true, &[JOINER]));

    // The new node suspects 8, but 9 still has it as a leaf.
    joiner.receive(9, lease(true, &[8, JOINER]));
    assert!(!joiner.is_member());

    joiner.receive(9, lease(true, &[JOINER]));
    assert!(joiner.is_member());
}

#[test]
fn lease_is_granted_only_to_a_neighbour_on_the_ring() {
    for (from, is_granted) in [(6, true), (8, true), (9, false)] {
        let actions = node(HOST).receive(from, Message::LeaseRequest { is_retry: false });
        assert_eq!(actions, [Action::Reply(lease(is_granted, &[5, 6, 8, 9]))], "{from}");
    }
}

#[test]
fn new_node_with_an_empty_side_starts_again() {
    let mut joiner = probing_joiner();
    for leaf in [8, 9] {
        joiner.receive(leaf, Message::ProbeReply(Vec::new()));
    }
    joiner.handle(Event::Timeout(HOST, Message::Probe(Vec::new())));

    let actions = joiner.handle(Event::Timeout(6, Message::Probe(Vec::new())));
    assert!(actions.contains(&Action::RetryJoin), "{actions:?}");
}

#[test]
fn acknowledgement_of_an_earlier_copy_does_not_end_the_wait() {
    let mut host = TestProcess::start(Pastry, HOST, &[("ids", TWELVE_NODES)]);
    let [first, second] = [(); 2].map(|()| match host.input(Input::Task(Task::KeepAlive))[..] {
        [Carried::Request(tag, _), ..] => tag,
        _ => panic!("a keep-alive is a request"),
    });
    let has_leaf = |host: &PeerProcess<PastryNode>| Pastry.neighbours(host).contains(&name(5));
    host.receive(5, Carried::Ack(first));

    let mut answered = host.clone();
    answered.receive(5, Carried::Ack(second));

    let timeout = Timer::Timeout(5, first.request);
    host.fire(timeout);
    answered.fire(timeout);
    assert_eq!((has_leaf(&host), has_leaf(&answered)), (false, true));
}

#[test]
fn wrong_leaf_sets_are_not_final_while_a_slow_link_may_cause_a_repair() {
    // Each side of a partition forms its own ring.
    let mut script = String::from("split.0-1-2-3-4-5");
    for step in [2, 400, 800] {
        let round: Vec<String> = (0..12).map(|p| format!("ask.{p}.keep-alive")).collect();
        script += &format!(";{step}:{}", round.join(";"));
    }
    let status_after = |actions: &str| {
        let script = format!("{script};1200:{actions}");
        let run = play(&Pastry.scripted_scenario(&[("ids", TWELVE_NODES)], &script, 1300));
        run.state().statuses().find(|(name, _)| *name == LEAF_SETS.name).map(|(_, status)| status)
    };

    assert_eq!(status_after("join"), Some(VerdictStatus::Impossible));
    assert_eq!(status_after("join;lag.0.4000"), Some(VerdictStatus::Pending));
}
