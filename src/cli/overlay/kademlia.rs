//! `overlay kademlia`: measures Kademlia.

use super::super::CommandResult;
use super::Measurements;
use super::shared::SharedArguments;
use bivalent_engine::sim::Time;
use bivalent_overlay::dht::{Stats, Workload};
use bivalent_overlay::kademlia::Counts;
use bivalent_overlay::kademlia::node::{Config, KademliaNode};
use bivalent_overlay::measure::LookupStats;
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};

const MEAN_DEPTH: Phrase = phrase!("mean lookup depth", "平均查找深度");
const MEAN_QUERIES: Phrase = phrase!("mean queries", "平均询问数");

#[derive(clap::Args)]
pub struct Arguments {
    #[command(flatten)]
    usual: SharedArguments,
    /// Bucket size, and the number of contacts in a reply
    #[arg(short, long, value_name = "K", default_value_t = 20, value_parser = clap::value_parser!(u32).range(1..=1000))]
    k: u32,
    /// Number of parallel queries in a lookup
    #[arg(long, value_name = "N", default_value_t = 3, value_parser = clap::value_parser!(u32).range(1..=100))]
    alpha: u32,
}

/// Simulates Kademlia and reports its measurements.
pub fn measure_kademlia(arguments: &Arguments, language: Language) -> CommandResult {
    let usual = &arguments.usual;
    let config = Config { k: arguments.k, alpha: arguments.alpha, ..Config::default() };
    let Some(session) = usual.session else {
        return usual.run_without_churn::<KademliaNode>(config, add_depths, language);
    };

    let workload = Workload::churn(session).with_lookups(Time::millis(100));
    usual.run_with_churn::<KademliaNode>(config, workload, add_effects_of_churn, language)
}

fn add_depths(measurements: &mut Measurements, lookups: &LookupStats, nodes: u32) {
    let hops = &lookups.hops;
    measurements.add_thousandths("mean_depth", MEAN_DEPTH, hops.mean());
    measurements.add("depth_p99", phrase!("99th percentile", "第 99 百分位"), hops.percentile(99));
    let label = phrase!("bound: log2 N, rounded up", "上界：log2 N（向上取整）");
    measurements.add("bound", label, nodes.next_power_of_two().ilog2());
    let label = phrase!("lookups by depth from 0", "按深度（从 0 起）的查找数");
    measurements.add("depths", label, hops.counts().to_vec());
    measurements.add_thousandths("mean_questions", MEAN_QUERIES, lookups.messages.mean());
}

fn add_effects_of_churn(measurements: &mut Measurements, stats: &Stats<Counts>) {
    measurements.add_thousandths("mean_depth", MEAN_DEPTH, stats.lookups.hops.mean());
    measurements.add_thousandths("mean_questions", MEAN_QUERIES, stats.lookups.messages.mean());
    let label = phrase!("unresponsive contacts dropped", "剔除的无响应联系人");
    measurements.add("evicted_silent", label, stats.counts.evicted_silent);
}
