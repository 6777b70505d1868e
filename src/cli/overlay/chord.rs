//! `overlay chord`: measures Chord.

use super::super::CommandResult;
use super::shared::SharedArguments;
use super::{Measurements, seconds};
use bivalent_engine::sim::Time;
use bivalent_overlay::chord;
use bivalent_overlay::chord::node::{ChordNode, Config};
use bivalent_overlay::dht::{Stats, Workload};
use bivalent_overlay::measure::LookupStats;
use bivalent_wire::phrase;
use bivalent_wire::words::Language;

#[derive(clap::Args)]
pub struct Arguments {
    #[command(flatten)]
    usual: SharedArguments,
    /// Mean time between stabilization rounds
    #[arg(long, value_name = "SECONDS", default_value = "30", value_parser = seconds)]
    stabilize: Time,
    /// Length of the successor list
    #[arg(long, value_name = "N", default_value_t = 20, value_parser = clap::value_parser!(u32).range(1..=1000))]
    list: u32,
}

/// Simulates Chord and reports its measurements.
pub fn measure_chord(arguments: &Arguments, language: Language) -> CommandResult {
    let (usual, config) = (&arguments.usual, chord::config(arguments.list));
    let Some(session) = usual.session else {
        return usual.run_without_churn::<ChordNode>(config, add_path_lengths, language);
    };

    // As in figure 12 of the paper, there is one lookup per second and none is retried.
    let config = Config { period: arguments.stabilize, retries: false, ..config };
    let workload = Workload::churn(session).with_lookups(Time::millis(1_000));
    usual.run_with_churn::<ChordNode>(config, workload, add_effects_of_churn, language)
}

fn add_path_lengths(measurements: &mut Measurements, lookups: &LookupStats, nodes: u32) {
    let hops = &lookups.hops;
    add_means(measurements, hops.mean());
    let label = phrase!("half of log2 N (rounded down)", "log2 N（向下取整）的一半");
    measurements.add_thousandths("half_log2", label, u64::from(nodes.ilog2()) * 500);
    for (key, name, percent) in [
        ("path_p1", phrase!("1st percentile", "第 1 百分位"), 1),
        ("path_p99", phrase!("99th percentile", "第 99 百分位"), 99),
    ] {
        measurements.add(key, name, hops.percentile(percent).saturating_sub(1));
    }
    let label = phrase!("lookups by path length from 0", "按路径长度（从 0 起）的查找数");
    measurements.add("paths", label, hops.counts().iter().skip(1).copied().collect::<Vec<u64>>());
}

/// Adds the mean hop count (`hops`, in thousandths), and the paper's mean path length, which omits
/// the last hop.
fn add_means(measurements: &mut Measurements, hops: u64) {
    let to_owner = phrase!("mean hops to the key's node", "到键所在节点的平均跳数");
    measurements.add_thousandths("mean_hops", to_owner, hops);
    let before = phrase!(
        "mean path length: without the last hop, as in the paper",
        "平均路径长度：不计最后一跳，同论文"
    );
    measurements.add_thousandths("mean_path", before, hops.saturating_sub(1000));
}

fn add_effects_of_churn(measurements: &mut Measurements, stats: &Stats<()>) {
    let label = phrase!("lookups that returned a wrong node", "给出错误节点的查找");
    measurements.add("wrong", label, stats.wrong);
    add_means(measurements, stats.lookups.hops.mean());
}
