//! Chord's nodes on the simulator for large overlays.

use super::node::{Bug, ChordNode, Config, Message, Purpose};
use crate::Node;
use crate::dht::{Dht, DhtPeer, NodeByNode, Turns, node_bytes};
use crate::id::Id;
use crate::peer::LookupTrace;
use crate::population::{NodeSet, Population};
use crate::queue::{HEADER_BYTES, NODE_BYTES, Payload};
use bivalent_engine::sim::Time;

pub type Chord = Dht<ChordNode>;

/// The mean time between two rounds of stabilization in the paper's experiments.
pub const STABILIZE_PERIOD: Time = Time::millis(30_000);

/// Returns the correct rules, with iterative lookups and `list` successors per node.
pub fn config(list: u32) -> Config {
    Config {
        list,
        bug: Bug::None,
        is_recursive: false,
        retries: true,
        falls_back: false,
        uses_fingers: true,
        maintains_on_join: true,
        period: STABILIZE_PERIOD,
    }
}

impl Payload for Message {
    /// Lookups, joins, finger refreshes, stabilization, and notifications.
    const KINDS: usize = 5;

    fn kind(&self) -> usize {
        match (self, self.lookup().map(|lookup| lookup.purpose)) {
            (_, Some(Purpose::User)) => 0,
            (_, Some(Purpose::Join)) | (Message::Welcome(_), _) => 1,
            (_, Some(Purpose::Finger(_))) => 2,
            (Message::Notify | Message::Ping(_), _) => 4,
            _ => 3,
        }
    }

    fn bytes(&self) -> u64 {
        let nodes = match self {
            Message::Find(lookup) => lookup.silent.len(),
            Message::Referral(..) | Message::Notify => 1,
            Message::Welcome(list)
            | Message::Neighbours(_, list)
            | Message::Successors(list)
            | Message::Leave(_, list) => list.len(),
            _ => 0,
        };
        HEADER_BYTES + NODE_BYTES * nodes as u64
    }
}

impl DhtPeer for ChordNode {
    const NAME: &'static str = "chord";
    const TURNS: Turns = Turns::Random;

    type Builder = NodeByNode;
    type Environment = ();
    type Counts = ();

    fn owner(population: &Population, members: &NodeSet, key: Id) -> Option<Node> {
        population.successor(members, key)
    }

    fn trace(Dht { network, .. }: &Dht<Self>, source: Node, key: Id) -> LookupTrace {
        network.route(source, key)
    }

    fn known(&self, me: Node) -> u32 {
        let fingers = self.fingers().iter().filter(|node| !self.successors().contains(node));
        fingers.chain(self.successors()).filter(|node| **node != me).count() as u32
    }

    fn bytes(&self) -> u64 {
        node_bytes::<Self>(self.fingers().len() + self.successors().len())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::dht::Workload;
    use bivalent_engine::sim::KeyedRng;

    fn ring(nodes: u32, config: Config) -> (Chord, KeyedRng) {
        let chord = Chord::new(Population::random(nodes, 5), config, Workload::NONE, 5);
        (chord.converged(), KeyedRng::new(5, 1))
    }

    /// Returns the first member at or after a key, by exhaustive search.
    fn successor(chord: &Chord, key: Id) -> Option<Node> {
        chord.members().iter().min_by_key(|node| key.clockwise(chord.population().id(*node)))
    }

    #[test]
    fn fingers_are_the_successors_of_every_power_of_two() {
        let (chord, _) = ring(40, config(4));
        for node in 0..40 {
            let own = chord.population().id(node).0;
            for index in 0..Id::BITS {
                let finger = chord.network.peer(node).finger(chord.network.context(node), index);
                assert_eq!(finger, successor(&chord, Id(own.wrapping_add(1 << index))));
            }
        }
    }

    #[test]
    fn lookup_by_messages_takes_the_path_of_the_traced_one() {
        let (mut chord, mut rng) = ring(200, config(4));
        let mut traced = chord.clone();
        for _ in 0..300 {
            let (source, key) = (rng.below(200), Id::random(&mut rng));
            let trace = traced.trace(source, key);
            assert_eq!(trace.owner, successor(&chord, key));
            traced.record(&traced.judge(&trace));
            chord.start_lookup(source, key);
        }
        chord.run_until(Time::millis(5_000), u64::MAX);
        let (sent, traced) = (&chord.stats().lookups, &traced.stats().lookups);
        assert_eq!((&sent.hops, sent.travelled), (&traced.hops, traced.travelled));
    }

    #[test]
    fn lookup_avoids_crashed_nodes_while_each_list_has_a_live_successor() {
        let (mut chord, mut rng) = ring(300, config(4));
        (0..300).filter(|node| node % 4 != 0).for_each(|node| chord.network.crash(node));
        for source in (0..300).step_by(4) {
            let key = Id::random(&mut rng);
            assert_eq!(chord.trace(source, key).owner, successor(&chord, key));
        }
    }

    #[test]
    fn lone_node_owns_every_key() {
        let (mut chord, mut rng) = ring(2, config(16));
        chord.network.crash(1);
        assert!((0..50).all(|_| chord.trace(0, Id::random(&mut rng)).owner == Some(0)));
    }

    #[test]
    fn joined_node_survives_the_crash_of_its_first_successor() {
        let (mut chord, _) = ring(20, Config { maintains_on_join: false, ..config(4) });
        chord.network.crash(7);
        chord.network.join(7);
        chord.network.settle();
        chord.network.crash(8);
        chord.network.run_tasks(7);
        chord.network.settle();
        assert_eq!(chord.network.peer(7).successor(), Some(9));
    }

    #[test]
    fn join_into_a_broken_ring_gives_up() {
        let (mut chord, _) = ring(20, config(2));
        (5..10).for_each(|node| chord.network.crash(node));
        chord.network.join(8);
        chord.network.settle();
        assert!(!chord.network.up().contains(8));
    }

    #[test]
    fn injected_lookup_bugs_return_wrong_results() {
        for bug in [Bug::ReturnsFinger, Bug::IgnoresWrap] {
            let (chord, _) = ring(100, Config { bug, ..config(4) });
            assert_ne!(chord.trace(50, Id(0)).owner, Some(0), "{bug:?}");
        }
    }
}
