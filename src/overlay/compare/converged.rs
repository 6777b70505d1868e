//! Overlays with converged tables that nobody repairs.

use super::Compared;
use crate::Node;
use crate::dht::{Dht, DhtPeer};
use crate::id::Id;
use crate::peer::LookupTrace;

/// An overlay with converged tables, in which nodes can crash.
///
/// All overlays number their nodes in the order of the identifiers, so that they can share a
/// population and its failures.
pub(super) trait Converged: Compared {
    /// Returns the live node that owns a key, by this overlay's metric.
    fn owner(&self, key: Id) -> Option<Node>;

    /// Looks up a key from a live node. The path ends with the last node that was reached.
    fn look_up(&mut self, from: Node, key: Id) -> LookupTrace;

    /// Returns the size of all tables in the simulator, in bytes.
    fn bytes(&self) -> u64;
}

impl<P: DhtPeer> Converged for Dht<P> {
    fn owner(&self, key: Id) -> Option<Node> {
        Dht::owner(self, key)
    }

    fn look_up(&mut self, from: Node, key: Id) -> LookupTrace {
        self.trace(from, key)
    }

    fn bytes(&self) -> u64 {
        Dht::bytes(self)
    }
}

/// One-Hop before any failure has been announced: every table lists every node.
#[derive(Clone, Debug)]
pub(super) struct ConvergedOneHop {
    ids: Vec<Id>,
    live: Vec<bool>,
}

impl ConvergedOneHop {
    /// Creates the overlay from sorted identifiers.
    pub fn new(ids: Vec<Id>) -> Self {
        Self { live: vec![true; ids.len()], ids }
    }

    /// Returns all nodes in clockwise order, starting at a key.
    fn successors(&self, key: Id) -> impl Iterator<Item = Node> {
        let all = self.ids.len() as u32;
        let at = self.ids.partition_point(|&id| id < key) as u32;
        (at..all).chain(0..at)
    }
}

impl Compared for ConvergedOneHop {
    fn crash(&mut self, node: Node) {
        self.live[node as usize] = false;
    }

    fn known(&self, _node: Node) -> u32 {
        self.ids.len() as u32 - 1
    }
}

impl Converged for ConvergedOneHop {
    fn owner(&self, key: Id) -> Option<Node> {
        self.successors(key).find(|&node| self.live[node as usize])
    }

    fn look_up(&mut self, from: Node, key: Id) -> LookupTrace {
        let mut found =
            LookupTrace { key, path: vec![from], owner: None, requests: 0, timeouts: 0 };
        for node in self.successors(key) {
            found.requests += u32::from(node != from);
            if self.live[node as usize] {
                found.path.extend(Some(node).filter(|&node| node != from));
                found.owner = Some(node);
                break;
            }
            found.timeouts += 1;
        }
        found
    }

    fn bytes(&self) -> u64 {
        self.ids.len() as u64 * (size_of::<Id>() as u64 + 1)
    }
}
