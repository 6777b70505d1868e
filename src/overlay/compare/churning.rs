//! Overlays under churn, which repair their tables by messages.

use super::Compared;
use crate::chord::{self, Chord};
use crate::dht::{Dht, DhtPeer, Workload};
use crate::id::Id;
use crate::kademlia::Kademlia;
use crate::measure::{LookupResult, LookupStats};
use crate::one_hop::{self, OneHop};
use crate::pastry::Pastry;
use crate::{Node, Progress};
use bivalent_engine::sim::Time;

/// An overlay under churn.
///
/// The nodes and their sessions depend only on the seed, so they are the same in all overlays.
pub(super) trait Churning: Compared {
    /// Processes up to `budget` of the events that are due by `until`.
    fn run_until(&mut self, until: Time, budget: u64) -> Progress;

    /// True if a node is up and has joined.
    fn is_member(&self, node: Node) -> bool;

    /// Starts a lookup at a member.
    fn start_lookup(&mut self, from: Node, key: Id);

    /// Returns the statistics of the lookups that have ended.
    fn lookup_stats(&self) -> &LookupStats;

    /// Returns the bytes sent: [for maintenance, for lookups].
    fn sent(&self) -> [u64; 2];

    fn reset_stats(&mut self);
}

/// Creates the four overlays with the parameters of their papers, and `nodes` members on average.
pub(super) fn all(nodes: u32, session: Time, seed: u64) -> Vec<Box<dyn Churning>> {
    let workload = Workload::churn(session);
    vec![
        Box::new(Pastry::half_up(nodes, Default::default(), workload, seed)),
        Box::new(ChurningOneHop::new(nodes, session, seed)),
        Box::new(Chord::half_up(nodes, chord::config(20), workload, seed)),
        Box::new(Kademlia::half_up(nodes, Default::default(), workload, seed)),
    ]
}

struct ChurningOneHop {
    system: OneHop,
    found: LookupStats,
}

impl ChurningOneHop {
    fn new(nodes: u32, session: Time, seed: u64) -> Self {
        let settings =
            one_hop::Settings { session, lookups: 0, seed, ..one_hop::Settings::for_nodes(nodes) };
        Self { system: OneHop::new(settings), found: LookupStats::default() }
    }
}

impl Compared for ChurningOneHop {
    fn crash(&mut self, node: Node) {
        self.system.ask(self.system.now(), node, false);
    }

    fn known(&self, _node: Node) -> u32 {
        self.system.live().saturating_sub(1)
    }
}

impl Churning for ChurningOneHop {
    fn run_until(&mut self, until: Time, budget: u64) -> Progress {
        self.system.run_until(until, budget)
    }

    fn is_member(&self, node: Node) -> bool {
        self.system.is_up(node)
    }

    fn start_lookup(&mut self, from: Node, key: Id) {
        let Some(trace) = self.system.trace(from, key) else { return };
        let answered = trace.requests.iter().filter(|question| question.answered).count() as u32;
        let messages = trace.requests.len() as u32;
        let place = |node| self.system.place(node);
        self.found.add(&LookupResult {
            right: trace.right,
            hops: answered,
            messages,
            timeouts: messages - answered,
            travelled: trace.travelled,
            direct: trace.found.map_or(0, |owner| place(from).distance(place(owner))),
        });
    }

    fn lookup_stats(&self) -> &LookupStats {
        &self.found
    }

    fn sent(&self) -> [u64; 2] {
        self.system.traffic().sent(self.system.settings())
    }

    fn reset_stats(&mut self) {
        self.system.reset_statistics();
        self.found = LookupStats::default();
    }
}

impl<P: DhtPeer> Churning for Dht<P> {
    fn run_until(&mut self, until: Time, budget: u64) -> Progress {
        Dht::run_until(self, until, budget)
    }

    fn is_member(&self, node: Node) -> bool {
        self.members().contains(node)
    }

    fn start_lookup(&mut self, from: Node, key: Id) {
        Dht::start_lookup(self, from, key);
    }

    fn lookup_stats(&self) -> &LookupStats {
        &self.stats().lookups
    }

    fn sent(&self) -> [u64; 2] {
        Dht::sent(self)
    }

    fn reset_stats(&mut self) {
        Dht::reset_stats(self);
    }
}
