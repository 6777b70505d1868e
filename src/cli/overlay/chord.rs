//! `overlay chord`: measures Chord.

use super::super::CommandResult;
use super::shared::SharedArguments;
use super::{Measurements, seconds};
use bivalent_engine::sim::Time;
use bivalent_overlay::chord::node::Config;
use bivalent_overlay::chord::{self, Chord};
use bivalent_overlay::dht::Workload;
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
    match arguments.usual.session {
        Some(session) => run_with_churn(arguments, session, language),
        None => run_static(arguments, language),
    }
}

fn run_static(arguments: &Arguments, language: Language) -> CommandResult {
    let usual = &arguments.usual;
    let mut ring: Chord = usual.overlay(chord::config(arguments.list));
    let result = usual.run_without_churn(&mut ring);
    let mut measurements = result.node_counts();
    let hops = &result.lookups.hops;
    add_means(&mut measurements, hops.mean());
    measurements.add_thousandths(
        "half_log2",
        phrase!("half of log2 N (rounded down)", "log2 N（向下取整）的一半"),
        u64::from(ring.population().len().ilog2()) * 500,
    );
    for (key, name, percent) in [
        ("path_p1", phrase!("1st percentile", "第 1 百分位"), 1),
        ("path_p99", phrase!("99th percentile", "第 99 百分位"), 99),
    ] {
        measurements.add(key, name, hops.percentile(percent).saturating_sub(1));
    }
    measurements.add(
        "paths",
        phrase!("lookups by path length from 0", "按路径长度（从 0 起）的查找数"),
        hops.counts().iter().skip(1).copied().collect::<Vec<u64>>(),
    );
    result.add_cost_measurements(&mut measurements, &ring);
    measurements.report(&usual.format, language, result.format_elapsed_times(language))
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

fn run_with_churn(arguments: &Arguments, session: Time, language: Language) -> CommandResult {
    let usual = &arguments.usual;
    // As in figure 12 of the paper, there is one lookup per second and none is retried.
    let config =
        Config { period: arguments.stabilize, retries: false, ..chord::config(arguments.list) };
    let workload = Workload::churn(session).with_lookups(Time::millis(1_000));
    let mut ring = Chord::half_up(usual.nodes, config, workload, usual.seed);
    let (mut measurements, elapsed) = usual.run_with_churn(&mut ring, language);
    let counts = ring.stats();

    measurements.add(
        "wrong",
        phrase!("lookups that returned a wrong node", "给出错误节点的查找"),
        counts.wrong,
    );
    add_means(&mut measurements, counts.lookups.hops.mean());
    measurements.report(&usual.format, language, elapsed)
}
