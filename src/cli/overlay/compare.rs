//! `overlay compare`: runs Pastry, One-Hop, Chord and Kademlia on the same set of nodes.

use super::super::{CommandResult, OutputFormat, Report, text};
use super::{format_fixed_point, run_with_progress, seconds};
use bivalent_engine::sim::Time;
use bivalent_overlay::compare::{ChurnPlan, Plan, Summary};
use bivalent_overlay::measure::ratio;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use serde_json::{Value, json};

#[derive(clap::Args)]
pub struct Arguments {
    /// Number of nodes; under churn, the mean number of live nodes
    #[arg(long, value_name = "N", default_value_t = 1000, value_parser = clap::value_parser!(u32).range(2..=1_000_000))]
    nodes: u32,
    /// Nodes per thousand that fail simultaneously before the lookups
    #[arg(long, value_name = "N", default_value_t = 0, value_parser = clap::value_parser!(u16).range(0..1000))]
    dead: u16,
    /// Number of lookups; each overlay gets the same ones
    #[arg(long, value_name = "N", default_value_t = 10_000)]
    lookups: u64,
    /// Enables churn and each overlay's maintenance, with this mean session length
    #[arg(long, value_name = "SECONDS", value_parser = seconds)]
    session: Option<Time>,
    /// Duration of the churn, in virtual time
    #[arg(long, value_name = "SECONDS", default_value = "1800", value_parser = seconds)]
    time: Time,
    /// Random seed for nodes, keys and failures
    #[arg(long, value_name = "SEED", default_value_t = 1)]
    seed: u64,
    #[command(flatten)]
    format: OutputFormat,
}

/// Runs the same workload on all four overlay networks and reports their measurements.
pub fn compare_overlays(arguments: &Arguments, language: Language) -> CommandResult {
    let &Arguments { nodes, dead, lookups, session, time, seed, .. } = arguments;
    let churn = session.map(|session| ChurnPlan { session, time });
    let mut comparison = Plan { nodes, dead, lookups, churn, seed }.start();
    let took = run_with_progress("compare", |budget| comparison.advance(budget));
    let summaries = comparison.summaries();
    let text = match arguments.format.json {
        true => text::format_json(&summaries.iter().map(as_json).collect::<Vec<_>>())?,
        false => table(summaries, language),
    };
    let notices = vec![say!(language, "in {took:.1} s", "用时 {took:.1} 秒")];
    Ok(Report { text, notices, ..Report::default() })
}

fn as_json(summary: &Summary) -> Value {
    let found = &summary.found;
    json!({
        "overlay": summary.name,
        "lookups": found.total(),
        "mean_hops": format_fixed_point(found.hops.mean(), 3),
        "hops": found.hops.counts(),
        "stretch": format_fixed_point(found.stretch(), 3),
        "mean_messages": format_fixed_point(found.messages.mean(), 3),
        "mean_state": format_fixed_point(summary.state.mean(), 3),
        "met_a_dead_node": found.delayed,
        "failed": found.failed,
        "upkeep_bytes": format_fixed_point(summary.upkeep, 3),
        "lookup_bytes": format_fixed_point(summary.lookups, 3),
        "table_bytes": summary.bytes,
    })
}

/// A function that formats one measurement of an overlay network.
type Measure = fn(&Summary) -> String;

fn percent(part: u64, summary: &Summary) -> String {
    format_fixed_point(ratio(part.into(), summary.found.total().into(), 10_000), 2)
}

const MEASURES: [(Phrase, Measure); 9] = [
    (phrase!("overlay", "覆盖网络"), |one| one.name.to_owned()),
    (phrase!("hops", "跳数"), |one| format_fixed_point(one.found.hops.mean(), 3)),
    (phrase!("stretch", "伸展度"), |one| format_fixed_point(one.found.stretch(), 3)),
    (phrase!("messages", "消息"), |one| format_fixed_point(one.found.messages.mean(), 3)),
    (phrase!("table entries", "表项数"), |one| format_fixed_point(one.state.mean(), 3)),
    (phrase!("hit a failed node, %", "遇失效节点（%）"), |one| {
        percent(one.found.delayed, one)
    }),
    (phrase!("failed, %", "失败（%）"), |one| percent(one.found.failed, one)),
    (phrase!("maintenance, B/s", "维护（字节/秒）"), |one| {
        format_fixed_point(one.upkeep, 3)
    }),
    (phrase!("lookups, B/s", "查找（字节/秒）"), |one| format_fixed_point(one.lookups, 3)),
];

fn table(summaries: &[Summary], language: Language) -> String {
    // Without churn there is no maintenance traffic and lookups are not timed, so omit the rates.
    let is_alive = summaries.iter().any(|one| one.upkeep > 0);
    let shown = if is_alive { &MEASURES[..] } else { &MEASURES[..7] };
    let mut rows = vec![shown.iter().map(|(name, _)| name.say(language).to_owned()).collect()];
    rows.extend(summaries.iter().map(|one| shown.iter().map(|(_, value)| value(one)).collect()));
    text::align_columns(0, &rows)
}
