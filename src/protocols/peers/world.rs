//! Read access to all nodes of a run, for views that compare a node's tables with the truth.

use super::{Overlay, PeerProcess, Setup, name};
use bivalent_engine::sim::{GlobalState, ProcessSet, ProcessStatus};
use bivalent_overlay::Node;

pub struct World<'a, P: Overlay> {
    pub setup: &'a Setup<P>,
    /// The members that are up, in the order of their identifiers.
    pub members: Vec<Node>,
    pub state: &'a dyn GlobalState<PeerProcess<P>>,
}

impl<'a, P: Overlay> World<'a, P> {
    pub fn new(state: &'a dyn GlobalState<PeerProcess<P>>) -> Self {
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
