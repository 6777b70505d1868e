//! `overlay kademlia`: measures Kademlia.

use super::super::CommandResult;
use super::shared::SharedArguments;
use bivalent_engine::sim::Time;
use bivalent_overlay::dht::Workload;
use bivalent_overlay::kademlia::Kademlia;
use bivalent_overlay::kademlia::node::Config;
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

impl Arguments {
    fn config(&self) -> Config {
        Config { k: self.k, alpha: self.alpha, ..Config::default() }
    }
}

/// Simulates Kademlia and reports its measurements.
pub fn measure_kademlia(arguments: &Arguments, language: Language) -> CommandResult {
    match arguments.usual.session {
        Some(session) => run_with_churn(arguments, session, language),
        None => run_static(arguments, language),
    }
}

fn run_static(arguments: &Arguments, language: Language) -> CommandResult {
    let usual = &arguments.usual;
    let mut network: Kademlia = usual.overlay(arguments.config());
    let result = usual.run_without_churn(&mut network);
    let mut measurements = result.node_counts();
    let hops = &result.lookups.hops;
    let questions = &result.lookups.messages;
    measurements.add_thousandths("mean_depth", MEAN_DEPTH, hops.mean());
    measurements.add("depth_p99", phrase!("99th percentile", "第 99 百分位"), hops.percentile(99));
    measurements.add(
        "bound",
        phrase!("bound: log2 N, rounded up", "上界：log2 N（向上取整）"),
        usual.nodes.next_power_of_two().ilog2(),
    );
    measurements.add(
        "depths",
        phrase!("lookups by depth from 0", "按深度（从 0 起）的查找数"),
        hops.counts().to_vec(),
    );
    measurements.add_thousandths("mean_questions", MEAN_QUERIES, questions.mean());
    result.add_cost_measurements(&mut measurements, &network);
    measurements.report(&usual.format, language, result.format_elapsed_times(language))
}

fn run_with_churn(arguments: &Arguments, session: Time, language: Language) -> CommandResult {
    let usual = &arguments.usual;
    let workload = Workload::churn(session).with_lookups(Time::millis(100));
    let mut network = Kademlia::half_up(usual.nodes, arguments.config(), workload, usual.seed);
    let (mut measurements, elapsed) = usual.run_with_churn(&mut network, language);
    let stats = network.stats();

    measurements.add_thousandths("mean_depth", MEAN_DEPTH, stats.lookups.hops.mean());
    measurements.add_thousandths("mean_questions", MEAN_QUERIES, stats.lookups.messages.mean());
    measurements.add(
        "evicted_silent",
        phrase!("unresponsive contacts dropped", "剔除的无响应联系人"),
        stats.counts.evicted_silent,
    );
    measurements.report(&usual.format, language, elapsed)
}
