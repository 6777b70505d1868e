//! Options and measurements shared by Chord and Kademlia: lookups in a static network or under
//! churn.

use super::super::OutputFormat;
use super::{Measurements, format_fixed_point, run_with_progress, seconds};
use bivalent_engine::sim::{KeyedRng, RngStream, Time};
use bivalent_overlay::compare::Converged;
use bivalent_overlay::dht::{Dht, DhtPeer, Workload};
use bivalent_overlay::id::Id;
use bivalent_overlay::measure::{LookupResult, LookupStats, ratio};
use bivalent_overlay::population::Population;
use bivalent_overlay::{Node, Progress};
use bivalent_wire::words::Language;
use bivalent_wire::{phrase, say};

#[derive(clap::Args)]
pub struct SharedArguments {
    /// Number of nodes
    #[arg(long, value_name = "N", default_value_t = 1000, value_parser = clap::value_parser!(u32).range(2..=10_000_000))]
    pub nodes: u32,
    /// Number of lookups in the static network (without --session)
    #[arg(long, value_name = "N", default_value_t = 20_000)]
    lookups: u64,
    /// Nodes per thousand that fail before the lookups, without repair
    #[arg(long, value_name = "N", default_value_t = 0, value_parser = clap::value_parser!(u16).range(0..1000))]
    dead: u16,
    /// Enables churn, with this mean session length
    #[arg(long, value_name = "SECONDS", value_parser = seconds)]
    pub session: Option<Time>,
    /// Duration of the churn, in virtual time
    #[arg(long, value_name = "SECONDS", default_value = "3600", value_parser = seconds)]
    time: Time,
    /// Random seed
    #[arg(long, value_name = "SEED", default_value_t = 1)]
    pub seed: u64,
    #[command(flatten)]
    pub format: OutputFormat,
}

/// The measurements of an overlay network without churn.
pub struct StaticNetworkResult {
    /// Lookup statistics.
    pub lookups: LookupStats,
    nodes: Node,
    dead: usize,
    timeouts: u64,
    build_seconds: f64,
    lookup_seconds: f64,
}

impl SharedArguments {
    /// Creates an overlay without churn, whose tables are still to be built.
    pub fn overlay<P: DhtPeer>(&self, config: P::Config) -> Dht<P> {
        Dht::new(Population::random(self.nodes, self.seed), config, Workload::NONE, self.seed)
    }

    /// Builds the routing tables, fails the requested share of nodes and runs the lookups, without
    /// churn.
    pub fn run_without_churn(&self, overlay: &mut dyn Converged) -> StaticNetworkResult {
        let nodes = self.nodes;
        let build_seconds = run_with_progress(overlay.name(), |budget| overlay.build(budget));
        let mut rng = KeyedRng::keyed(self.seed, RngStream::Workload, nodes, 61);
        let dead: Vec<bool> = (0..nodes).map(|_| rng.chance(self.dead)).collect();
        (0..).zip(&dead).filter(|(_, dead)| **dead).for_each(|(node, _)| overlay.crash(node));
        let mut lookups = LookupStats::default();
        let mut timeouts = 0;
        let mut asked = 0;
        let lookup_seconds = run_with_progress(overlay.name(), |budget| {
            for _ in 0..budget.min(1000).min(self.lookups - asked) {
                let mut rng = KeyedRng::keyed(self.seed, RngStream::Choice, 0, asked);
                asked += 1;
                let from = rng.below(nodes);
                let key = Id::random(&mut rng);
                if !dead[from as usize] {
                    let one = overlay.look_up(from, key);
                    timeouts += u64::from(one.timeouts);
                    lookups.add(&LookupResult {
                        right: one.owner.is_some() && one.owner == overlay.owner(key),
                        hops: one.path.len() as u32 - 1,
                        messages: one.requests,
                        timeouts: one.timeouts,
                        ..LookupResult::default()
                    });
                }
            }
            Progress { done: asked, total: self.lookups }
        });
        let dead = dead.into_iter().filter(|dead| *dead).count();
        StaticNetworkResult { lookups, nodes, dead, timeouts, build_seconds, lookup_seconds }
    }

    /// Simulates an overlay network under churn. Returns the measurements common to Chord and
    /// Kademlia, and a notice of the elapsed time.
    pub fn run_with_churn<P: DhtPeer>(
        &self,
        overlay: &mut Dht<P>,
        language: Language,
    ) -> (Measurements, Vec<String>) {
        let took = run_with_progress(P::NAME, |budget| overlay.run_until(self.time, budget));
        let found = &overlay.stats().lookups;
        let [upkeep, lookups] = overlay.sent();
        let mut measurements = Measurements::default();
        measurements.add("nodes", phrase!("nodes up on average", "平均在线节点"), self.nodes);
        measurements.add("lookups", phrase!("lookups", "查找"), found.total());
        let failed = ratio(found.failed.into(), found.total().into(), 10_000);
        measurements.add(
            "percent_failed",
            phrase!("lookups failed, %", "失败的查找（%）"),
            format_fixed_point(failed, 2),
        );
        measurements.add("met_dead", phrase!("hit a failed node", "遇到失效节点"), found.delayed);
        let spent = u128::from(self.time.0) * u128::from(self.nodes);
        let rate = |bytes: u64| ratio(u128::from(bytes) * 1_000_000, spent, 1000);
        measurements.add_thousandths(
            "upkeep_bytes",
            phrase!("maintenance, B/s per node", "维护开销（每节点每秒字节数）"),
            rate(upkeep),
        );
        measurements.add_thousandths(
            "lookup_bytes",
            phrase!("lookups, B/s per node", "查找开销（每节点每秒字节数）"),
            rate(lookups),
        );
        let changes = phrase!("nodes that joined or failed", "加入与失效的节点");
        measurements.add("changes", changes, overlay.stats().changes);
        (measurements, vec![say!(language, "in {took:.1} s", "用时 {took:.1} 秒")])
    }
}

impl StaticNetworkResult {
    /// Returns the numbers of all nodes and of failed nodes.
    pub fn node_counts(&self) -> Measurements {
        let mut measurements = Measurements::default();
        measurements.add("nodes", phrase!("nodes", "节点"), self.nodes);
        measurements.add("dead", phrase!("failed nodes", "失效节点"), self.dead);
        measurements
    }

    /// Adds the numbers of timeouts and failed lookups, and the routing table sizes, to
    /// `measurements`.
    pub fn add_cost_measurements(&self, measurements: &mut Measurements, overlay: &dyn Converged) {
        measurements.add(
            "timeouts",
            phrase!("messages without a reply", "未获应答的消息"),
            self.timeouts,
        );
        measurements.add("failed", phrase!("lookups failed", "失败的查找"), self.lookups.failed);
        measurements.add(
            "state",
            phrase!("routing entries per node", "每个节点的路由表项"),
            overlay.known(0),
        );
        measurements.add_memory(overlay.bytes(), self.nodes);
    }

    /// Formats the time taken to build the tables and to run the lookups.
    pub fn format_elapsed_times(&self, language: Language) -> Vec<String> {
        let built = self.build_seconds;
        let took = self.lookup_seconds;
        let lookups = self.lookups.total();
        vec![say!(
            language,
            "tables in {built:.1} s; lookups in {took:.1} s: {lookups}",
            "建表用时 {built:.1} 秒；查找用时 {took:.1} 秒，共 {lookups} 次"
        )]
    }
}
