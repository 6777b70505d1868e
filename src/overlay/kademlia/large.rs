//! Kademlia's nodes on the simulator for large overlays.

use super::node::{KademliaNode, Message, Output, Purpose, Query};
use crate::Node;
use crate::dht::{Dht, DhtPeer, NodeByNode, Turns, node_bytes};
use crate::id::Id;
use crate::peer::LookupTrace;
use crate::population::{NodeSet, Population};
use crate::queue::{HEADER_BYTES, NODE_BYTES, Payload};
use std::ops::Range;

pub type Kademlia = Dht<KademliaNode>;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// The number of gets that found a value.
    pub values_found: u64,
    pub values_missed: u64,
    /// The number of contacts that were up when they were removed from a bucket.
    pub evicted_live: u64,
    pub evicted_silent: u64,
}

impl Payload for Message {
    /// Lookups, refreshes, stores and pings.
    const KINDS: usize = 4;

    fn kind(&self) -> usize {
        match self {
            Message::Find(query) | Message::Nodes(query, _) => {
                usize::from(query.purpose == Purpose::Put || query.purpose.is_maintenance())
            }
            Message::Value(_) => 0,
            Message::Store(_) | Message::Stored(_) => 2,
            Message::Ping | Message::Pong => 3,
        }
    }

    fn bytes(&self) -> u64 {
        match self {
            Message::Nodes(_, nodes) => HEADER_BYTES + NODE_BYTES * nodes.len() as u64,
            Message::Value(_) | Message::Store(_) => HEADER_BYTES + NODE_BYTES,
            _ => HEADER_BYTES,
        }
    }
}

impl DhtPeer for KademliaNode {
    const NAME: &'static str = "kademlia";
    const TURNS: Turns = Turns::Shuffled;

    type Builder = NodeByNode;
    type Environment = ();
    type Counts = Counts;

    fn owner(population: &Population, members: &NodeSet, key: Id) -> Option<Node> {
        closest(population.ids(), members, 0..population.len(), 0, key)
    }

    fn trace(Dht { network, .. }: &Dht<Self>, source: Node, key: Id) -> LookupTrace {
        let peer = |node| network.up().contains(node).then(|| network.peer(node));
        let query = Query { key, purpose: Purpose::User };
        network.peer(source).simulate(network.context(source), query, peer)
    }

    fn count(counts: &mut Counts, output: Output, up: &NodeSet) {
        match output {
            Output::Got(_, Some(_)) => counts.values_found += 1,
            Output::Got(_, None) => counts.values_missed += 1,
            Output::Removed(contact) | Output::Evicted(contact, _) => match up.contains(contact) {
                true => counts.evicted_live += 1,
                false => counts.evicted_silent += 1,
            },
            Output::Put(..) | Output::GetStarted(_) => {}
        }
    }

    fn known(&self, _: Node) -> u32 {
        self.buckets().contacts().len() as u32
    }

    fn bytes(&self) -> u64 {
        node_bytes::<Self>(self.buckets().contacts().len())
    }
}

/// Returns the member closest to a key among `nodes`, whose identifiers share their first `level` bits.
fn closest(ids: &[Id], members: &NodeSet, nodes: Range<Node>, level: u32, key: Id) -> Option<Node> {
    let first = members.next(nodes.start).filter(|node| nodes.contains(node))?;
    if nodes.len() == 1 {
        return Some(first);
    }
    let bit = 1 << (Id::BITS - 1 - level);
    let subtree = &ids[nodes.start as usize..nodes.end as usize];
    let middle = nodes.start + subtree.partition_point(|id| id.0 & bit == 0) as Node;
    let (zeros, ones) = (nodes.start..middle, middle..nodes.end);
    let (near, far) = if key.0 & bit == 0 { (zeros, ones) } else { (ones, zeros) };
    closest(ids, members, near, level + 1, key)
        .or_else(|| closest(ids, members, far, level + 1, key))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::dht::Workload;
    use crate::kademlia::node::Config;
    use bivalent_engine::sim::KeyedRng;

    #[test]
    fn owner_is_the_closest_member() {
        let mut rng = KeyedRng::new(2, 1);
        let population = Population::random(200, 2);
        let mut dht = Kademlia::new(population, Config::default(), Workload::NONE, 2).converged();
        for _ in 0..600 {
            let key = Id::random(&mut rng);
            let distance = |node: &Node| dht.population().id(*node).xor(key);
            assert_eq!(dht.owner(key), dht.members().iter().min_by_key(distance));
            dht.network.crash(rng.below(200));
        }
    }
}
