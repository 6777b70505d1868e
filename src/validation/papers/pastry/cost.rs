//! Measures the state per node as the network grows.

use super::script::{
    ScriptTask, TaskResult, lookup_results, mean_hops, result_cell, scripted_experiment,
    start_network_task,
};
use super::{PAPER, default_settings};
use crate::papers::{
    Experiment, ExperimentSize, Heading, PaperFigure, ResultRow, ResultTable, XAxis,
};
use bivalent_overlay::measure::ratio;
use bivalent_overlay::pastry::Keys;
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
    start: cost,
}];

/// Measures memory, routing table size and hops for each network size, in ten-thousandths.
fn cost(size: ExperimentSize, seed: u64) -> Box<dyn Experiment> {
    let counts: &[u32] = match size {
        ExperimentSize::Small => &[100, 1_000, 10_000],
        ExperimentSize::Full => &[100, 1_000, 10_000, 100_000, 1_000_000],
    };
    let settings = default_settings(seed);
    let tasks = counts.iter().flat_map(|count| {
        [
            start_network_task(&settings, *count),
            ScriptTask::Build,
            ScriptTask::Lookups(Keys::Nodes, 20_000, 1),
            ScriptTask::MeasureState,
        ]
    });
    scripted_experiment(tasks.chain([start_network_task(&settings, 0)]).collect(), move |found| {
        let row = |(nth, count): (usize, &u32)| {
            let weight = match found.get(nth * 2 + 1) {
                Some(TaskResult::StateSize { bytes, entries, rows }) => {
                    Some([*bytes, *entries, *rows])
                }
                _ => None,
            };
            let each = weight.map(|it| it.map(|all| ratio(all.into(), (*count).into(), 10_000)));
            let per_bit = each.map(|[bytes, ..]| ratio(bytes.into(), log2(*count).into(), 1_000));
            let hops = lookup_results(found, nth * 2).map(mean_hops);
            let measured = [0, 1, 2].map(|kind| each.map(|it| it[kind]));
            let measured = measured.into_iter().chain([hops, per_bit]);
            let cells = measured.map(|value| result_cell(value, None, None));
            ResultRow { at: u64::from(*count), cells: cells.collect() }
        };
        ResultTable {
            columns: COSTS.to_vec(),
            rows: counts.iter().enumerate().map(row).collect(),
            notes: vec![phrase!(
                "Total table size grows as N log N: bytes per node divided by log2 N does not grow.",
                "全部表的总量按 N log N 增长：每节点字节数除以 log2 N 并不增长。",
            )],
        }
    })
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
