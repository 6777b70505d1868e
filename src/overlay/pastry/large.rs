//! Pastry's nodes on the simulator for large overlays.

use super::ideal::Ideal;
use super::lookups::Counts;
use super::node::kind;
use super::{End, PastryNode, Settings, Tables};
use crate::Node;
use crate::dht::{Dht, DhtPeer, Lookup, Turns, Workload};
use crate::id::Id;
use crate::network::NetworkSettings;
use crate::peer::{Event, LookupTrace};
use crate::plane::Position;
use crate::population::{NodeSet, Population};
use crate::queue::{HEADER_BYTES, NODE_BYTES};
use bivalent_engine::sim::Time;
use std::collections::BTreeSet;

/// The request timeout: twice the longest round trip.
const TIMEOUT: Time = Time::millis(6_000);

pub type Pastry = Dht<PastryNode>;

#[derive(Clone, Debug, Default)]
pub struct Environment {
    /// The malicious nodes, which drop lookups instead of forwarding them.
    pub(super) droppers: BTreeSet<Node>,
    /// The routing table entries that lookups have tried, as (node, row, column), if they are tracked.
    pub(super) used: Option<BTreeSet<(Node, u32, u32)>>,
}

/// The numbers of requests that repairs have sent.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Repairs {
    pub leaves: u64,
    pub entries: u64,
    pub neighbours: u64,
    /// The pings among all of these.
    pub checks: u64,
    /// The requests for leaf sets and entries that would be needed if the first reply always sufficed.
    pub until_answered: u64,
}

impl Repairs {
    pub fn all(&self) -> u64 {
        self.leaves + self.entries + self.neighbours
    }
}

impl DhtPeer for PastryNode {
    const NAME: &'static str = "pastry";
    const TURNS: Turns = Turns::AroundTheRing;
    const MAX_JOIN_ATTEMPTS: u32 = u32::MAX;
    const RECENT_MISROUTES: usize = 8;

    type Builder = Ideal;
    type Environment = Environment;
    type Counts = Counts;

    fn network_settings(&Settings { contact, .. }: &Settings, seed: u64) -> NetworkSettings {
        NetworkSettings { seed, timeout: TIMEOUT, speed: 1, contact, reports_all_losses: true }
    }

    fn owner(population: &Population, members: &NodeSet, key: Id) -> Option<Node> {
        population.closest(members, key)
    }

    fn trace(pastry: &Pastry, source: Node, key: Id) -> LookupTrace {
        let (walk, hops) = pastry.dry_run(source, key, 0);
        LookupTrace {
            key,
            path: [source].into_iter().chain(hops.iter().map(|hop| hop.to)).collect(),
            owner: (walk.end == Some(End::Delivered)).then_some(walk.at),
            requests: walk.hops + walk.timeouts,
            timeouts: walk.timeouts,
        }
    }

    fn probe(pastry: &Pastry, source: Node, key: Id, number: u64) -> Lookup {
        pastry.judge_walk(&pastry.dry_run(source, key, number).0)
    }

    fn start_lookup(pastry: &mut Pastry, source: Node, key: Id, number: u64) {
        pastry.attempt(source, key, number, true);
    }

    /// Lookups bypass the queue. Each of their messages names the source, and the last node replies.
    fn sent(pastry: &Pastry) -> [u64; 2] {
        let lookups = &pastry.stats().lookups;
        let messages = lookups.messages.sum() as u64 + lookups.total();
        [pastry.network.bytes_sent(), (HEADER_BYTES + NODE_BYTES) * messages]
    }

    fn known(&self, _: Node) -> u32 {
        self.tables().known().collect::<BTreeSet<_>>().len() as u32
    }

    fn bytes(&self) -> u64 {
        self.tables().bytes()
    }
}

impl Pastry {
    /// Creates `count` random nodes, all of them down.
    pub fn all_down(settings: Settings, count: u32) -> Self {
        let seed = settings.seed;
        Self::empty(Population::random(count, seed), settings.clamped(), Workload::NONE, seed)
    }

    /// Returns an overlay with the same members, whose ideal tables are still to be built.
    pub fn with_empty_tables(&self) -> Self {
        let (settings, seed) = (self.settings().clone(), self.settings().seed);
        let mut copy = Self::empty(self.population().clone(), settings, Workload::NONE, seed);
        copy.start(|node| self.members().contains(node));
        copy
    }

    pub fn settings(&self) -> &Settings {
        self.network.config()
    }

    /// Changes the rules of routing and repair. The sizes of the tables, the contact and the seed stay.
    pub fn set(&mut self, settings: Settings) {
        let Settings { bits, leaves, neighbours, contact, seed, .. } = *self.settings();
        *self.network.config_mut() =
            Settings { bits, leaves, neighbours, contact, seed, ..settings };
    }

    pub fn tables(&self, node: Node) -> &Tables {
        self.network.peer(node).tables()
    }

    /// Returns the number of requests that joins have sent.
    pub fn join_requests(&self) -> u64 {
        kind::JOIN.iter().map(|kind| self.network.traffic()[*kind].messages).sum()
    }

    pub fn repairs(&self) -> Repairs {
        let sent =
            |kinds: &[usize]| kinds.iter().map(|kind| self.network.traffic()[*kind].messages).sum();
        Repairs {
            leaves: sent(&[kind::LEAF_SET_REQUEST, kind::LEAF_PING]),
            entries: sent(&[kind::ENTRY_REQUEST, kind::FURTHER_ENTRY_REQUEST, kind::ENTRY_PING]),
            neighbours: sent(&[kind::NEIGHBOURS_REQUEST, kind::NEIGHBOUR_PING]),
            checks: sent(&[kind::LEAF_PING, kind::ENTRY_PING, kind::NEIGHBOUR_PING]),
            until_answered: sent(&[kind::LEAF_SET_REQUEST, kind::ENTRY_REQUEST]),
        }
    }

    /// Crashes `count` adjacent live nodes, from `first` on.
    pub fn crash_arc(&mut self, first: Node, count: u32) {
        for node in self.network.up().adjacent(first, count) {
            self.network.crash(node);
        }
    }

    /// Moves a node in the plane. A member then refreshes its tables and announces itself.
    pub fn move_to(&mut self, node: Node, position: Position) {
        self.network.set_position(node, position);
        for other in 0..self.population().len() {
            let (peer, cx) = self.network.peer_mut(other);
            peer.on_moved(cx, node);
        }
        if self.members().contains(node) {
            self.network.handle(node, Event::Moved);
        }
    }

    pub fn set_dropper(&mut self, node: Node, drops: bool) {
        if drops {
            self.environment.droppers.insert(node);
        } else {
            self.environment.droppers.remove(&node);
        }
    }

    /// Starts to track the routing table entries that lookups try.
    pub fn track_used_entries(&mut self) {
        self.environment.used = Some(BTreeSet::new());
    }

    pub(super) fn was_used(&self, node: Node, row: u32, column: u32) -> bool {
        self.environment.used.as_ref().is_some_and(|used| used.contains(&(node, row, column)))
    }
}
