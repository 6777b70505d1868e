//! Tests of the conditions under which a One-Hop node refuses to believe or to answer.

use crate::peers::test_peer::TestPeer;
use bivalent_overlay::Node;
use bivalent_overlay::one_hop::node::{Change, Message, OneHopNode, Route};
use bivalent_overlay::peer::{Action, Event, LookupTrace};
use std::assert_matches;

/// The node N11. Its slice is led by N22.
const HOST: Node = 1;
const LEADER: Node = 2;
const JOINER: Node = 5;

fn node(me: Node) -> TestPeer<OneHopNode> {
    TestPeer::new(me, &[("ids", "1,11,22,38,54"), ("joins", "6")])
}

fn keep_alive(changes: &[Change]) -> Message {
    let (route, changes) = (Route::Successor, changes.to_vec());
    Message::Notify { route, version: 1, changes, is_recovery: false }
}

fn reply(actions: Vec<Action<OneHopNode>>) -> Option<Message> {
    actions.into_iter().find_map(|action| match action {
        Action::Reply(message) => Some(message),
        _ => None,
    })
}

#[test]
fn only_a_later_event_is_applied() {
    let [departure, rejoin] = [2, 3].map(|version| Change { node: 3, version });
    let mut host = node(HOST);

    host.receive(0, keep_alive(&[rejoin]));
    host.receive(0, keep_alive(&[departure]));
    assert_eq!(host.latest(3), rejoin);
}

#[test]
fn wrongly_suspected_node_is_told_so_and_announces_itself_again() {
    let suspicion = Change { node: HOST, version: 2 };
    let mut leader = node(LEADER);
    leader.handle(Event::Timeout(HOST, keep_alive(&[])));
    let answer = reply(leader.receive(HOST, keep_alive(&[])));
    assert_eq!(answer, Some(Message::Suspected(suspicion)));

    let actions = node(HOST).receive(LEADER, Message::Suspected(suspicion));
    let is_announcement = |action: &Action<OneHopNode>| {
        matches!(action, Action::Request(LEADER, Message::Notify { changes, .. })
            if changes.contains(&Change { node: HOST, version: 3 }))
    };
    assert!(actions.iter().any(is_announcement), "{actions:?}");
}

#[test]
fn only_the_slice_leader_admits_a_node() {
    let answer = |me| reply(node(me).receive(JOINER, Message::Join { silent: Vec::new() }));
    assert_eq!(answer(HOST), Some(Message::AskLeader(Some(Change { node: LEADER, version: 1 }))));
    assert_matches!(answer(LEADER), Some(Message::Table(_)));
}

#[test]
fn joiners_timeout_condemns_no_later_incarnation() {
    for (silent, is_condemned) in [(1, false), (3, true), (5, true)] {
        let mut host = node(HOST);
        host.receive(0, keep_alive(&[Change { node: LEADER, version: 3 }]));

        let silent = vec![Change { node: LEADER, version: silent }];
        host.receive(JOINER, Message::Join { silent });
        assert_eq!(host.believes(LEADER), !is_condemned);
    }
}

#[test]
fn leader_passes_on_only_new_events_of_a_node_that_does_not_lead() {
    const OTHER_LEADER: Node = 4;
    let queued_after = |senders: &[Node]| {
        let mut leader = node(LEADER);
        for &sender in senders {
            let (route, changes) = (Route::Slice(0), vec![Change { node: JOINER, version: 3 }]);
            leader.receive(
                sender,
                Message::Notify { route, version: 1, changes, is_recovery: false },
            );
        }
        leader.queues().any(|(route, _, queue)| route == Route::Slice(1) && !queue.is_empty())
    };

    assert!(queued_after(&[3]));
    assert!(!queued_after(&[OTHER_LEADER]));
    assert!(!queued_after(&[OTHER_LEADER, 3]));
}

#[test]
fn node_claims_a_key_only_if_it_is_a_member_and_knows_no_closer_one() {
    let claims = |me: Node, key_of: Node| {
        let mut receiver = node(me);
        let key = receiver.context().id(key_of);
        let trace = LookupTrace { key, path: vec![3], owner: None, requests: 1, timeouts: 0 };
        let answer = reply(receiver.receive(3, Message::Lookup(trace, Vec::new())));
        matches!(answer, Some(Message::Answer(LookupTrace { owner: Some(_), .. })))
    };

    assert!(claims(HOST, HOST));
    assert!(!claims(LEADER, HOST));
    assert!(!claims(JOINER, JOINER));
}
