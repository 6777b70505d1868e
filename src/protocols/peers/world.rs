//! Read access to all nodes of a run, for views that compare a node's tables with the truth.

use super::process::served_key;
use super::{Overlay, PeerProcess, Setup, name, to_number};
use bivalent_engine::sim::{GlobalState, LocalState, ProcessSet, ProcessStatus};
use bivalent_overlay::Node;
use bivalent_overlay::id::Id;
use bivalent_wire::compact::CompactSort;
use bivalent_wire::overlays::identifiers::StoredKey;

/// The states of all nodes, and the messages in transit.
pub type State<'a, P> = &'a dyn GlobalState<PeerProcess<P>>;

/// The state of one node, with its status.
pub type NodeState<'a, P> = LocalState<'a, PeerProcess<P>>;

pub struct World<'a, P: Overlay> {
    pub setup: &'a Setup<P>,
    /// The members that are up, in the order of their identifiers.
    pub members: Vec<Node>,
    pub state: State<'a, P>,
}

impl<'a, P: Overlay> World<'a, P> {
    pub fn new(state: State<'a, P>) -> Self {
        let setup: &Setup<P> = &state.state_of(name(0)).process.setup;
        let mut world = Self { setup, members: Vec::new(), state };
        world.members = setup.ring.iter().copied().filter(|node| world.is_member(*node)).collect();
        world
    }

    /// Returns a node's state, unless the node is down or outside the overlay.
    pub fn peer(&self, node: Node) -> Option<&'a P> {
        let local = self.state.state_of(name(node));
        local.process.peer().filter(|_| !local.status.is_down())
    }

    /// True if the node is up and has joined.
    pub fn is_member(&self, node: Node) -> bool {
        self.peer(node).is_some_and(P::is_member)
    }

    /// Returns the keys that live nodes store or that are being handed over, in ascending order.
    pub(super) fn stored_keys(&self) -> Vec<StoredKey> {
        let mut all: Vec<StoredKey> = Vec::new();
        let mut update = |id: &Id, change: &dyn Fn(&mut StoredKey)| {
            let key = to_number(&self.setup.space, *id);
            let index = all.partition_point(|it| it.key < key);
            if all.get(index).is_none_or(|it| it.key != key) {
                all.insert(index, StoredKey { key, ..StoredKey::default() });
            }
            change(&mut all[index]);
        };
        let in_transit = self
            .state
            .messages()
            .filter_map(|(_, it)| Some((it.id.from.0, it.to.0, it.message.body()?)));
        let mut messages: Vec<_> = in_transit.collect();
        for &node in &self.setup.ring {
            let Some(peer) = self.peer(node) else { continue };
            let process = self.state.state_of(name(node)).process;
            for key in peer.stored_keys().iter().chain(process.store().keys()) {
                update(key, &|it| it.holders.push(node));
            }
            messages.extend(process.requests().map(|(to, body)| (node, to, body)));
        }
        for (from, to, body) in messages {
            let carried = body.peer().and_then(P::carried_key);
            for key in body.storage().into_iter().flat_map(|it| it.handed_keys()).chain(&carried) {
                update(key, &|it| it.transfer = it.holders.is_empty().then_some((from, to)));
            }
        }
        all
    }

    /// Returns the keys of the lookups, puts and gets in progress, in ascending order.
    pub(super) fn sought_keys(&self) -> Vec<Id> {
        let bodies = self.state.messages().filter_map(|(_, sent)| sent.message.body());
        let mut keys: Vec<Id> = bodies.filter_map(served_key::<P>).collect();
        for &node in self.setup.ring.iter().filter(|node| self.peer(**node).is_some()) {
            keys.extend(self.state.state_of(name(node)).process.sought_keys());
        }
        keys.compact_sort();
        keys
    }

    /// True if neither a pause nor a cut link keeps `to` from answering a request of `from`.
    pub fn can_ask(&self, from: Node, to: Node) -> bool {
        let (network, from, to) = (self.state.network(), name(from), name(to));
        let is_cut = |a, b| network.is_cut(a, b) || network.quality(a, b).loss >= 1000;
        self.state.state_of(to).status != ProcessStatus::Paused
            && !is_cut(from, to)
            && !is_cut(to, from)
    }
}

/// Returns the nodes that `first` reaches by following `next`, including itself.
pub fn reachable<I: IntoIterator<Item = Node>>(
    first: Node,
    next: impl Fn(Node) -> I,
) -> ProcessSet {
    let (mut found, mut open) = (ProcessSet::default(), vec![first]);
    while let Some(node) = open.pop() {
        if found.insert(name(node)) {
            open.extend(next(node));
        }
    }
    found
}
