//! Large Pastry, Chord and Kademlia: a [`Network`] with converged initial tables, churn and lookup
//! statistics.

mod builder;
mod stats;

pub use crate::network::{Turns, Workload};
pub use builder::{Builder, NodeByNode};
pub use stats::{End, Lookup, Stats};

use crate::churn::half;
use crate::id::Id;
use crate::measure::LookupResult;
use crate::network::{Contact, Network, NetworkSettings, Schedule, Tick};
use crate::peer::{Event, LookupTrace, Peer};
use crate::population::{NodeSet, Population};
use crate::queue::Payload;
use crate::{Node, Progress};
use bivalent_engine::sim::Time;
use std::fmt::Debug;

/// The global view of a peer's overlay that measurements need.
pub trait DhtPeer: Peer<Message: Payload> {
    /// The overlay's name in links.
    const NAME: &'static str;
    const TURNS: Turns;
    /// The number of contacts that a joining node tries before it gives up and stays down.
    const MAX_JOIN_ATTEMPTS: u32 = 8;
    /// The number of recent misrouted lookups that are kept. Where lookups repair tables, the first
    /// is the least likely to be reproducible.
    const RECENT_MISROUTES: usize = 0;

    /// The overlay's own measurements.
    type Counts: Clone + Debug + Default + PartialEq;
    /// The overlay's state outside its nodes.
    type Environment: Clone + Debug + Default;
    type Builder: Builder<Self>;

    fn network_settings(_: &Self::Config, seed: u64) -> NetworkSettings {
        let (timeout, contact) = (Time::millis(500), Contact::NearestOf(1));
        NetworkSettings { seed, timeout, speed: 10, contact, reports_all_losses: false }
    }

    /// Returns the member that is responsible for a key.
    fn owner(population: &Population, members: &NodeSet, key: Id) -> Option<Node>;

    /// Runs a lookup against the current tables, without messages and without changing them.
    fn trace(dht: &Dht<Self>, source: Node, key: Id) -> LookupTrace;

    /// Like [`Self::trace`], and judges the lookup. `number` keys its random choices.
    fn probe(dht: &Dht<Self>, source: Node, key: Id, _number: u64) -> Lookup {
        dht.judge(&dht.trace(source, key))
    }

    /// Starts a lookup that may change tables, and that is counted when it ends.
    fn start_lookup(dht: &mut Dht<Self>, source: Node, key: Id, _number: u64) {
        dht.network.handle(source, Event::Lookup(key));
    }

    /// See [`Dht::sent`]. Default: the first kind of message serves lookups.
    fn sent(dht: &Dht<Self>) -> [u64; 2] {
        let lookups = dht.network.traffic()[0].bytes;
        [dht.network.bytes_sent() - lookups, lookups]
    }

    fn count(_: &mut Self::Counts, _: Self::Output, _up: &NodeSet) {}

    /// Returns the number of other nodes in the tables of node `me`.
    fn known(&self, me: Node) -> u32;

    /// Returns the size of the node in memory.
    fn bytes(&self) -> u64;
}

/// Returns the size of a node with its identifier and its table entries.
pub fn node_bytes<P>(entries: usize) -> u64 {
    (size_of::<P>() + size_of::<Id>() + entries * size_of::<Node>()) as u64
}

#[derive(Clone, Debug)]
pub struct Dht<P: DhtPeer> {
    pub network: Network<P>,
    pub(crate) environment: P::Environment,
    /// `None` once all initial members have their tables.
    builder: Option<P::Builder>,
    built: Progress,
    workload: Workload,
    /// `None` until time first passes.
    schedule: Option<Schedule>,
    pub(crate) stats: Stats<P::Counts>,
}

impl<P: DhtPeer> Dht<P> {
    /// Creates an overlay in which all nodes are down.
    pub fn empty(population: Population, config: P::Config, workload: Workload, seed: u64) -> Self {
        let mut network = Network::new(P::network_settings(&config, seed), config, population);
        network.limit_join_attempts(P::MAX_JOIN_ATTEMPTS);
        let (environment, built, stats) = Default::default();
        Self { network, environment, builder: None, built, workload, schedule: None, stats }
    }

    /// Creates an overlay of all nodes. [`Self::build`] gives them their tables.
    pub fn new(population: Population, config: P::Config, workload: Workload, seed: u64) -> Self {
        let mut dht = Self::empty(population, config, workload, seed);
        dht.start(|_| true);
        dht
    }

    /// Creates an overlay of `nodes` random members. As many other nodes are down and may join.
    pub fn half_up(nodes: u32, config: P::Config, workload: Workload, seed: u64) -> Self {
        let mut dht =
            Self::empty(Population::random(nodes.max(1) * 2, seed), config, workload, seed);
        let is_up = half(dht.population().len(), seed);
        dht.start(|node| is_up[node as usize]);
        dht
    }

    /// Selects the initial members of an empty overlay. [`Self::build`] gives them their tables.
    pub fn start(&mut self, is_member: impl Fn(Node) -> bool) {
        let members = (0..self.population().len()).filter(|node| is_member(*node)).collect();
        self.builder = Some(P::Builder::new(&mut self.network, members));
    }

    /// Replaces the churn and the lookups from now on.
    pub fn set_workload(&mut self, workload: Workload) {
        (self.workload, self.schedule) = (workload, None);
    }

    /// Takes about `budget` steps towards the converged tables of the initial members.
    pub fn build(&mut self, budget: u64) -> Progress {
        if let Some(builder) = &mut self.builder {
            self.built = builder.advance(&mut self.network, budget);
        }
        self.builder.take_if(|_| self.built.is_done());
        self.built
    }

    /// Builds all tables at once.
    pub fn converged(mut self) -> Self {
        self.build(u64::MAX);
        self
    }

    pub fn is_built(&self) -> bool {
        self.builder.is_none()
    }

    pub fn population(&self) -> &Population {
        self.network.population()
    }

    pub fn members(&self) -> &NodeSet {
        self.network.members()
    }

    pub fn owner(&self, key: Id) -> Option<Node> {
        P::owner(self.population(), self.members(), key)
    }

    /// Returns the number of other nodes in a node's tables.
    pub fn known(&self, node: Node) -> u32 {
        self.network.peer(node).known(node)
    }

    /// Returns the size of all nodes with their tables, in bytes.
    pub fn bytes(&self) -> u64 {
        self.network.peers().iter().map(P::bytes).sum()
    }

    /// Runs a lookup against the current tables. The path ends with the node that was found.
    pub fn trace(&self, source: Node, key: Id) -> LookupTrace {
        let mut trace = P::trace(self, source, key);
        trace.requests += u32::from(append_owner(&mut trace));
        trace
    }

    /// Starts a lookup at a member. It is counted when it ends.
    pub fn start_lookup(&mut self, source: Node, key: Id) {
        if self.members().contains(source) {
            P::start_lookup(self, source, key, 0);
            self.collect();
        }
    }

    /// Passes a command to a member.
    pub fn command(&mut self, node: Node, command: P::Command) {
        if self.members().contains(node) {
            self.network.handle(node, Event::Command(command));
            self.collect();
        }
    }

    /// Judges a lookup by the current members.
    pub fn judge(&self, trace: &LookupTrace) -> Lookup {
        let owner = self.owner(trace.key);
        Lookup {
            source: trace.path[0],
            key: trace.key,
            number: None,
            at: trace.path[trace.path.len() - 1],
            end: if trace.owner.is_some() { End::Delivered } else { End::Lost },
            owner,
            result: LookupResult::of(trace, self.population(), owner),
        }
    }

    pub fn record(&mut self, lookup: &Lookup) {
        self.stats.add(lookup, P::RECENT_MISROUTES);
    }

    fn collect(&mut self) {
        for mut trace in self.network.take_results() {
            append_owner(&mut trace);
            self.record(&self.judge(&trace));
        }
        for (_, output) in self.network.take_outputs() {
            P::count(&mut self.stats.counts, output, self.network.up());
        }
    }

    /// Processes the next message, periodic task, lookup or change of membership before `until`.
    /// Returns false if there is none.
    pub fn step(&mut self, until: Time) -> bool {
        let schedule = self
            .schedule
            .get_or_insert_with(|| Schedule::new(&self.network, self.workload, P::TURNS));
        match schedule.step(&mut self.network, until) {
            None => return false,
            Some(Tick::Event) => {}
            Some(Tick::Churn { up, .. }) => {
                self.stats.changes += 1;
                self.stats.joins += u64::from(up);
            }
            Some(Tick::Lookup { source, key, serial }) => {
                P::start_lookup(self, source, key, serial)
            }
        }
        self.collect();
        true
    }

    /// Takes up to `budget` steps towards the time `until`. It first builds any missing tables.
    pub fn run_until(&mut self, until: Time, budget: u64) -> Progress {
        if !self.build(budget).is_done() {
            return Progress { done: 0, total: until.0.max(1) };
        }
        let has_arrived = (0..budget).any(|_| !self.step(until));
        match has_arrived {
            true => Progress { done: until.0, total: until.0 },
            false => Progress { done: self.network.now().0.min(until.0), total: until.0 + 1 },
        }
    }

    pub fn stats(&self) -> &Stats<P::Counts> {
        &self.stats
    }

    /// Returns the measurements and resets them, except for the traffic.
    pub fn take_stats(&mut self) -> Stats<P::Counts> {
        std::mem::take(&mut self.stats)
    }

    pub fn reset_stats(&mut self) {
        self.stats = Stats::default();
        self.network.reset_traffic();
    }

    /// Returns the bytes sent since the last reset: [for maintenance, for lookups].
    pub fn sent(&self) -> [u64; 2] {
        P::sent(self)
    }
}

/// Extends a path to the node that was found. Returns true if that is another hop.
fn append_owner(trace: &mut LookupTrace) -> bool {
    let last_hop = trace.owner.filter(|owner| trace.path.last() != Some(owner));
    trace.path.extend(last_hop);
    last_hop.is_some()
}
