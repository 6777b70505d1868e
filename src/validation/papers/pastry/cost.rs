//! Measures the state per node as the network grows.

use super::steps::{build_ideal, look_up, mean_hops};
use super::{PAPER, default_settings};
use crate::papers::cells::{from_ratio, measured_cell};
use crate::papers::{
    ExperimentSize, Heading, PaperFigure, ProgressMeter, ResultRow, ResultTable, XAxis,
};
use bivalent_overlay::NO_NODE;
use bivalent_overlay::measure::ratio;
use bivalent_overlay::pastry::{Keys, Lookups};
use bivalent_wire::phrase;

pub(super) const FIGURES: &[PaperFigure] = &[PaperFigure {
    name: "pastry-cost",
    title: phrase!("Pastry: cost per node, by network size", "Pastry：不同规模下每个节点的开销"),
    source: PAPER,
    setup: phrase!(
        "Ideal tables, b = 4, |L| = 16, |M| = 32. The paper gives about 75 entries in the \
             routing table at 100,000 and at 1,000,000 nodes: rows times 15.",
        "理想路由表，b = 4，|L| = 16，|M| = 32。论文给出 10 万与 100 万节点时路由表约 75 项，即行数乘 15。",
    ),
    x_axis: XAxis::Logarithmic(phrase!("nodes", "节点数")),
    experiment: cost,
}];

/// Measures memory, routing table size and hops for each network size, in ten-thousandths.
fn cost(size: ExperimentSize, seed: u64, meter: ProgressMeter) -> ResultTable {
    let counts: &[u32] = match size {
        ExperimentSize::Small => &[100, 1_000, 10_000],
        ExperimentSize::Full => &[100, 1_000, 10_000, 100_000, 1_000_000],
    };
    let mut rows = Vec::new();
    for (&count, meter) in meter.split(counts) {
        let [building, routing] = meter.parts();
        let mut pastry = build_ideal(default_settings(seed), count, building);
        let found = look_up(&mut pastry, Lookups::new(Keys::Nodes, 20_000), routing);

        let (mut entries, mut table_rows) = (0, 0);
        for node in 0..count {
            let table = pastry.tables(node).rows();
            entries += table.iter().filter(|entry| **entry != NO_NODE).count() as u64;
            table_rows += (table.len() / pastry.tables(node).width()) as u64;
        }
        let [bytes, entries, table_rows] =
            [pastry.bytes(), entries, table_rows].map(|all| from_ratio(all, count));
        let per_bit = ratio(bytes as u128, log2(count).into(), 1_000) as i64;
        let measured = [bytes, entries, table_rows, mean_hops(&found), per_bit];
        rows.push(ResultRow { at: count.into(), cells: measured.map(measured_cell).into() });
    }
    ResultTable {
        columns: COSTS.to_vec(),
        rows,
        notes: vec![phrase!(
            "Total table size grows as N log N: bytes per node divided by log2 N does not grow.",
            "全部表的总量按 N log N 增长：每节点字节数除以 log2 N 并不增长。",
        )],
    }
}

/// Returns the binary logarithm in thousandths, computed by repeated squaring.
fn log2(count: u32) -> u64 {
    let mut log = u64::from(count.max(1).ilog2()) * 1024;
    let mut rest = u128::from(count.max(1));
    rest = (rest << 40) >> count.max(1).ilog2();
    for bit in (0..10).rev() {
        rest = (rest * rest) >> 40;
        if rest >= 2 << 40 {
            rest >>= 1;
            log += 1 << bit;
        }
    }
    log * 1000 / 1024
}

const COSTS: [Heading; 5] = [
    Heading::new(phrase!("bytes per node", "每节点字节数")).with_json_name("bytes a node"),
    Heading::new(phrase!("routing table entries per node", "每节点路由表项数"))
        .with_json_name("routing table entries a node"),
    Heading::new(phrase!("rows per node", "每节点行数")).with_json_name("rows a node"),
    Heading::new(phrase!("hops per lookup", "每次查找的跳数")).with_json_name("hops of a lookup"),
    Heading::new(phrase!("bytes per node / log2 N", "每节点字节数除以 log2 N"))
        .with_json_name("bytes a node over log2 N"),
];
