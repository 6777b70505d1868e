//! Options and measurements shared by Chord and Kademlia: lookups in a static network or under
//! churn.

use super::super::{CommandResult, OutputFormat};
use super::{Measurements, format_fixed_point, run_with_progress, seconds};
use bivalent_engine::sim::{KeyedRng, RngStream, Time};
use bivalent_overlay::Progress;
use bivalent_overlay::dht::{Dht, DhtPeer, Stats, Workload};
use bivalent_overlay::id::Id;
use bivalent_overlay::measure::{LookupResult, LookupStats, ratio};
use bivalent_overlay::population::{NodeSet, Population};
use bivalent_wire::words::Language;
use bivalent_wire::{phrase, say};

#[derive(clap::Args)]
pub struct SharedArguments {
    /// Number of nodes
    #[arg(long, value_name = "N", default_value_t = 1000, value_parser = clap::value_parser!(u32).range(2..=10_000_000))]
    nodes: u32,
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
    seed: u64,
    #[command(flatten)]
    format: OutputFormat,
}

/// Adds an overlay's own measurements of the lookups in a static network of so many nodes.
type StaticMeasurer = fn(&mut Measurements, &LookupStats, u32);

impl SharedArguments {
    /// Builds the routing tables, fails the requested share of nodes and runs the lookups, without
    /// churn.
    pub fn run_without_churn<P: DhtPeer>(
        &self,
        config: P::Config,
        add_own: StaticMeasurer,
        language: Language,
    ) -> CommandResult {
        let (nodes, seed) = (self.nodes, self.seed);
        let mut overlay =
            Dht::<P>::new(Population::random(nodes, seed), config, Workload::NONE, seed);
        let built = run_with_progress(P::NAME, |budget| overlay.build(budget));
        let mut rng = KeyedRng::keyed(seed, RngStream::Workload, nodes, 61);
        let dead = NodeSet::filtered(nodes, |_| rng.chance(self.dead));
        dead.iter().for_each(|node| overlay.network.crash(node));

        let mut lookups = LookupStats::default();
        let mut timeouts = 0;
        let mut asked = 0;
        let took = run_with_progress(P::NAME, |budget| {
            for _ in 0..budget.min(1000).min(self.lookups - asked) {
                let mut rng = KeyedRng::keyed(seed, RngStream::Choice, 0, asked);
                asked += 1;
                let from = rng.below(nodes);
                let key = Id::random(&mut rng);
                if !dead.contains(from) {
                    let one = overlay.trace(from, key);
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

        let mut measurements = Measurements::default();
        measurements.add("nodes", phrase!("nodes", "节点"), nodes);
        measurements.add("dead", phrase!("failed nodes", "失效节点"), dead.len());
        add_own(&mut measurements, &lookups, nodes);
        let label = phrase!("messages without a reply", "未获应答的消息");
        measurements.add("timeouts", label, timeouts);
        measurements.add("failed", phrase!("lookups failed", "失败的查找"), lookups.failed);
        let label = phrase!("routing entries per node", "每个节点的路由表项");
        measurements.add("state", label, overlay.known(0));
        measurements.add_memory(overlay.bytes(), nodes);

        let lookups = lookups.total();
        let elapsed = say!(
            language,
            "tables in {built:.1} s; lookups in {took:.1} s: {lookups}",
            "建表用时 {built:.1} 秒；查找用时 {took:.1} 秒，共 {lookups} 次"
        );
        measurements.report(&self.format, language, vec![elapsed])
    }

    /// Simulates an overlay network under churn. `add_own` adds the measurements that Chord and
    /// Kademlia do not share.
    pub fn run_with_churn<P: DhtPeer>(
        &self,
        config: P::Config,
        workload: Workload,
        add_own: fn(&mut Measurements, &Stats<P::Counts>),
        language: Language,
    ) -> CommandResult {
        let mut overlay = Dht::<P>::half_up(self.nodes, config, workload, self.seed);
        let took = run_with_progress(P::NAME, |budget| overlay.run_until(self.time, budget));
        let found = &overlay.stats().lookups;
        let [upkeep, lookups] = overlay.sent();
        let mut measurements = Measurements::default();
        measurements.add("nodes", phrase!("nodes up on average", "平均在线节点"), self.nodes);
        measurements.add("lookups", phrase!("lookups", "查找"), found.total());
        let failed = ratio(found.failed.into(), found.total().into(), 10_000);
        let label = phrase!("lookups failed, %", "失败的查找（%）");
        measurements.add("percent_failed", label, format_fixed_point(failed, 2));
        measurements.add("met_dead", phrase!("hit a failed node", "遇到失效节点"), found.delayed);
        let spent = u128::from(self.time.0) * u128::from(self.nodes);
        let rate = |bytes: u64| ratio(u128::from(bytes) * 1_000_000, spent, 1000);
        let label = phrase!("maintenance, B/s per node", "维护开销（每节点每秒字节数）");
        measurements.add_thousandths("upkeep_bytes", label, rate(upkeep));
        let label = phrase!("lookups, B/s per node", "查找开销（每节点每秒字节数）");
        measurements.add_thousandths("lookup_bytes", label, rate(lookups));
        let changes = phrase!("nodes that joined or failed", "加入与失效的节点");
        measurements.add("changes", changes, overlay.stats().changes);
        add_own(&mut measurements, overlay.stats());
        let elapsed = say!(language, "in {took:.1} s", "用时 {took:.1} 秒");
        measurements.report(&self.format, language, vec![elapsed])
    }
}
