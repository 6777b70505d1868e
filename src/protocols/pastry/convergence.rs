//! Checks whether the leaf sets are correct, and whether maintenance can still make them so.

use super::properties::{Leaves, side_name};
use crate::peers::monitors::{Evidence, Facts};
use crate::peers::{State, World, name, names, reachable};
use bivalent_engine::sim::{ProcessSet, ProcessStatus, Time};
use bivalent_overlay::Node;
use bivalent_overlay::pastry::node::{Message, PastryNode, Purpose, Side};
use bivalent_wire::{phrase, say};

type LeafSets = Facts<PastryNode, Leaves>;

/// Returns each member and side with the leaves that it has, and those that it should have.
fn comparisons(facts: &LeafSets) -> impl Iterator<Item = (Node, Side, &[Node], Vec<Node>)> {
    let members: Vec<_> = facts.members().collect();
    let (count, half) = (members.len(), facts.setup.config.leaves as usize / 2);
    (0..count).flat_map(|index| Side::BOTH.map(|side| (index, side))).map(move |(index, side)| {
        let offset = |step| if side == Side::Larger { step } else { count - step };
        let correct = (1..count).take(half).map(|step| members[(index + offset(step)) % count].0);
        let (node, leaves) = members[index];
        (node, side, &*leaves[side as usize], correct.collect())
    })
}

pub fn wrong_leaves(facts: &LeafSets) -> Option<Evidence> {
    let (node, side, actual, correct) = comparisons(facts).find(|it| *it.2 != it.3)?;
    let (node, actual, correct) = (name(node), names(actual.iter().copied()), names(correct));
    Some(separate_rings(facts).unwrap_or_else(|| {
        Evidence::new(move |language| {
            let side = side_name(side).say(language);
            say!(
                language,
                "On its {side} side, {node} has the leaves {actual}. The nearest ready nodes are {correct}.",
                "{node} 在{side}一侧的叶节点是 {actual}，而最近的就绪节点是 {correct}。"
            )
        })
    }))
}

/// Returns the connected components of the members, for a relation that need not be symmetric.
fn components(facts: &LeafSets, knows: impl Fn(Node, Node) -> bool) -> Vec<ProcessSet> {
    let members = || facts.members().map(|(node, _)| node);
    let knows = &knows;
    let adjacent = |a| members().filter(move |b| knows(a, *b) || knows(*b, a));
    let mut found: Vec<ProcessSet> = Vec::new();
    for node in members() {
        if found.iter().all(|component| !component.contains(name(node))) {
            found.push(reachable(node, adjacent));
        }
    }
    found
}

/// Finds groups of members that have no leaves in common, although none has a failed leaf.
fn separate_rings(facts: &LeafSets) -> Option<Evidence> {
    let leaves = |node| facts.get(node).into_iter().flatten().flat_map(|side| side.iter().copied());
    if !facts.members().all(|(node, _)| leaves(node).all(|leaf| facts.is_member(leaf))) {
        return None;
    }
    let rings = components(facts, |node, other| leaves(node).any(|leaf| leaf == other));
    let [first, second] = [rings.first()?, rings.get(1)?].map(|ring| {
        names(facts.members().map(|(node, _)| node).filter(|node| ring.contains(name(*node))))
    });
    Some(Evidence::new(move |language| {
        say!(
            language,
            "The leaf sets form separate rings: one of {first}, and another of {second}.",
            "叶集形成了互不相连的环：一个由 {first} 组成，另一个由 {second} 组成。"
        )
    }))
}

/// Finds a reason why maintenance cannot correct the leaf sets. A cut link is none, since it can heal.
pub fn obstacle(facts: &LeafSets, state: State<'_, PastryNode>) -> Option<Evidence> {
    let world = World::new(state);
    if !is_stable(facts, &world) {
        return None;
    }
    Some(wrong_leaves(facts)?.followed_by(phrase!(
        " Maintenance cannot repair this, because no node contacts a missing leaf.",
        "没有节点会联系缺失的叶节点，所以维护无法修复这一点。"
    )))
}

/// True if maintenance will change no leaf set: no repair is in progress, no request will time out and
/// start one, and no node hears from a better leaf.
fn is_stable(facts: &LeafSets, world: &World<'_, PastryNode>) -> bool {
    let state = world.state;
    let known = |node| world.peer(node).into_iter().flat_map(|peer| peer.tables().known());
    let is_settled = |&node: &Node| {
        let local = state.state_of(name(node));
        let Some(peer) = local.process.peer() else { return false };
        let (cx, tables) = (local.process.context(), peer.tables());
        let is_full = Side::BOTH.iter().all(|side| !tables.has_vacancy(*side));
        let is_in_transit = |to: Node| {
            let mut links = state.messages().map(|(_, it)| (it.id.from.0, it.to.0));
            links.any(|link| link == (node, to) || link == (to, node))
        };
        local.status == ProcessStatus::Up
            && (is_full || tables.spans_ring(cx))
            && tables.known().all(|other| world.is_member(other))
            && peer.deferred().is_empty()
            && local.process.pending().all(|(to, it)| is_routine(it) && is_in_transit(to))
    };
    if !world.members.iter().all(is_settled) {
        return false;
    }
    let groups = components(facts, |node, other| known(node).any(|it| it == other));
    let are_connected = |a: Node, b: Node| {
        groups.iter().any(|group| group.contains(name(a)) && group.contains(name(b)))
    };
    let is_quiet = state.messages().all(|(_, it)| {
        let is_known = |node| are_connected(it.to.0, node);
        is_known(it.id.from.0)
            && it.message.payload().is_none_or(|message| match message {
                Message::StateReply { state, .. }
                | Message::Announce { state, .. }
                | Message::Welcome { state: Some(state), .. } => state.nodes().all(is_known),
                Message::Ping(Purpose::KeepAlive) => !would_adopt(world, it.to.0, it.id.from.0),
                _ => is_routine(message),
            })
    });
    // With probes, only keep-alives introduce leaves, but a refresh can change the neighbourhood
    // set that gets them. Without probes, a refresh introduces any node.
    let config = &facts.setup.config;
    let hears_of = |node: Node, other: Node| match config.protocol.uses_probes()
        && config.neighbours == 0
    {
        true => world.peer(other).is_some_and(|peer| peer.tables().leaves().any(|it| it == node)),
        false => are_connected(node, other),
    };
    let mut pairs = world.members.iter().flat_map(|a| world.members.iter().map(move |b| (*a, *b)));
    let late = || state.untimely_links(Time(world.setup.timeout.0 / 2));
    is_quiet
        && !pairs.any(|(node, other)| hears_of(node, other) && would_adopt(world, node, other))
        && !late().iter().any(|(from, to)| are_connected(from.0, to.0))
}

fn would_adopt(world: &World<'_, PastryNode>, node: Node, other: Node) -> bool {
    let cx = world.state.state_of(name(node)).process.context();
    world.peer(node).is_some_and(|peer| peer.would_adopt(cx, other))
}

/// True for the messages of an overlay in which nothing is being repaired.
fn is_routine(message: &Message) -> bool {
    matches!(
        message,
        Message::Ping(Purpose::KeepAlive)
            | Message::Pong(Purpose::KeepAlive)
            | Message::StateRequest { .. }
            | Message::Announce { .. }
            | Message::Welcome { .. }
            | Message::Lookup(_)
    )
}
