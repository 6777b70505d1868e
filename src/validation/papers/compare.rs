//! Compares the four overlay networks (Pastry, One-Hop, Chord, Kademlia) on the same nodes, keys,
//! churn and failures. These figures are not from a paper.

use super::cells::{from_ratio, from_thousandths, measured_cell};
use super::{
    ExperimentSize, Heading, PaperFigure, ProgressMeter, ResultCell, ResultRow, ResultTable, XAxis,
};
use bivalent_engine::sim::Time;
use bivalent_overlay::compare::{ChurnPlan, Plan, Summary};
use bivalent_wire::phrase;

const SOURCE: &str = "Bivalent: no paper has this figure";

pub(super) const FIGURES: &[PaperFigure] = &[
    PaperFigure {
        name: "compare-rest",
        title: phrase!(
            "Four overlays, just after 10% of nodes fail",
            "四种覆盖网络，一成节点刚刚失效"
        ),
        source: SOURCE,
        setup: phrase!(
            "The same nodes, keys and failures; steady-state tables, and no repair",
            "同样的节点、键与故障；路由表处于稳态，不做修复"
        ),
        x_axis: XAxis::Categorical(phrase!("overlay", "覆盖网络"), OVERLAYS),
        experiment: without_churn,
    },
    PaperFigure {
        name: "compare-life",
        title: phrase!("Four overlays under churn", "节点进出时的四种覆盖网络"),
        source: SOURCE,
        setup: phrase!(
            "Sessions last an hour on average; nodes detect changes and repair their tables by messages alone; all four count 20 bytes per message and 10 per node listed in it",
            "节点平均在线一小时；各网络只通过消息得知变化并修复；四者均按每消息 20 字节、每个提到的节点 10 字节计"
        ),
        x_axis: XAxis::Categorical(phrase!("overlay", "覆盖网络"), OVERLAYS),
        experiment: with_churn,
    },
    PaperFigure {
        name: "compare-churn",
        title: phrase!("Four overlays, by session length", "四种覆盖网络与节点在线时长"),
        source: SOURCE,
        setup: phrase!(
            "As the previous figure, for shorter and longer sessions; maintenance traffic is in bytes per node per second",
            "同上图，会话时长各异；维护开销为每节点每秒字节数"
        ),
        x_axis: XAxis::Logarithmic(phrase!("mean session in minutes", "平均会话时长（分钟）")),
        experiment: by_session_length,
    },
];

const OVERLAYS: &[Heading] = &[
    Heading::new(phrase!("Pastry", "Pastry")),
    Heading::new(phrase!("One-Hop", "One-Hop")),
    Heading::new(phrase!("Chord", "Chord")),
    Heading::new(phrase!("Kademlia", "Kademlia")),
];
const MEASURES: [Heading; 8] = [
    Heading::new(phrase!("hops", "跳数")),
    Heading::new(phrase!("stretch", "路程与直线之比")).with_json_name("way over the direct one"),
    Heading::new(phrase!("routing entries per node", "每个节点的路由表项"))
        .with_json_name("nodes that a node knows"),
    Heading::new(phrase!("messages per lookup", "每次查找的消息数"))
        .with_json_name("messages a lookup"),
    Heading::new(phrase!("share that hit a failed node", "遇到失效节点的比例"))
        .with_json_name("share that met a dead node"),
    Heading::new(phrase!("share of lookups failed", "失败查找的比例")),
    Heading::new(phrase!("maintenance, B/s per node", "维护（每节点每秒字节数）"))
        .with_json_name("upkeep, bytes a second and node"),
    Heading::new(phrase!("lookups, B/s per node", "查找（每节点每秒字节数）"))
        .with_json_name("lookups, bytes a second and node"),
];
const CHURN: &[Heading] = &[
    Heading::new(phrase!("Pastry, failed", "Pastry，失败")),
    Heading::new(phrase!("One-Hop, failed", "One-Hop，失败")),
    Heading::new(phrase!("Chord, failed", "Chord，失败")),
    Heading::new(phrase!("Kademlia, failed", "Kademlia，失败")),
    Heading::new(phrase!("Pastry, maintenance", "Pastry，维护")).with_json_name("Pastry, upkeep"),
    Heading::new(phrase!("One-Hop, maintenance", "One-Hop，维护"))
        .with_json_name("One-Hop, upkeep"),
    Heading::new(phrase!("Chord, maintenance", "Chord，维护")).with_json_name("Chord, upkeep"),
    Heading::new(phrase!("Kademlia, maintenance", "Kademlia，维护"))
        .with_json_name("Kademlia, upkeep"),
];

fn compare(plan: Plan, meter: ProgressMeter) -> Vec<Summary> {
    let mut comparison = plan.start();
    meter.complete(|budget| comparison.advance(budget));
    comparison.summaries().to_vec()
}

fn share(part: u64, one: &Summary) -> ResultCell {
    measured_cell(from_ratio(part, one.found.total()))
}

/// Returns a table with one row per overlay network, with the first `measures` columns.
fn by_overlay(all: &[Summary], measures: usize) -> ResultTable {
    let row = |(at, one): (u64, &Summary)| {
        let found = &one.found;
        let thousandths = |value| measured_cell(from_thousandths(value));
        let mut cells = vec![
            thousandths(found.hops.mean()),
            thousandths(found.stretch()),
            thousandths(one.state.mean()),
            thousandths(found.messages.mean()),
            share(found.delayed, one),
            share(found.failed, one),
            thousandths(one.upkeep),
            thousandths(one.lookups),
        ];
        cells.truncate(measures);
        ResultRow { at, cells }
    };
    ResultTable::new(&MEASURES[..measures], (0..).zip(all).map(row).collect())
}

fn without_churn(size: ExperimentSize, seed: u64, meter: ProgressMeter) -> ResultTable {
    let (nodes, lookups) =
        if size == ExperimentSize::Small { (500, 1_000) } else { (100_000, 50_000) };
    let plan = Plan { nodes, dead: 100, lookups, churn: None, seed };
    by_overlay(&compare(plan, meter), 6)
}

/// Returns the settings of a comparison under churn, in which nodes stay online for `minutes` on
/// average.
fn churn_plan(size: ExperimentSize, minutes: u64, seed: u64) -> Plan {
    let (nodes, time, lookups) =
        if size == ExperimentSize::Small { (120, 300, 200) } else { (1_000, 3_600, 5_000) };
    let churn =
        ChurnPlan { session: Time::millis(minutes * 60_000), time: Time::millis(time * 1_000) };
    Plan { nodes, dead: 0, lookups, churn: Some(churn), seed }
}

fn with_churn(size: ExperimentSize, seed: u64, meter: ProgressMeter) -> ResultTable {
    by_overlay(&compare(churn_plan(size, 60, seed), meter), 8)
}

fn by_session_length(size: ExperimentSize, seed: u64, meter: ProgressMeter) -> ResultTable {
    let sessions: &[u64] =
        if size == ExperimentSize::Small { &[15, 174] } else { &[15, 30, 60, 174, 720] };
    let mut rows = Vec::new();
    for (&minutes, meter) in meter.split(sessions) {
        let all = compare(churn_plan(size, minutes, seed), meter);
        let failed = all.iter().map(|one| share(one.found.failed, one));
        let upkeep = all.iter().map(|one| measured_cell(from_thousandths(one.upkeep)));
        rows.push(ResultRow { at: minutes, cells: failed.chain(upkeep).collect() });
    }
    ResultTable::new(CHURN, rows)
}
