//! Figures 4 to 6: hop counts and route distances by network size.

use super::script::{
    ScriptTask, lookup_results, mean_hops, result_cell, scripted_experiment, start_network_task,
};
use super::{PAPER, default_settings};
use crate::papers::{
    Experiment, ExperimentSize, Heading, PaperFigure, ResultRow, ResultTable, XAxis,
};
use bivalent_overlay::measure::ratio;
use bivalent_overlay::pastry::{Keys, Outcome};
use bivalent_wire::phrase;

pub(super) const FIGURES: &[PaperFigure] = &[
    PaperFigure {
        name: "pastry-figure-4",
        title: phrase!("Pastry, figure 4: average hops", "Pastry 图 4：平均跳数"),
        source: PAPER,
        setup: phrase!(
            "Ideal tables, b = 4, |L| = 16, |M| = 32; from one random node to another.",
            "理想路由表，b = 4，|L| = 16，|M| = 32；从一个随机节点到另一个。",
        ),
        x_axis: XAxis::Logarithmic(phrase!("nodes", "节点数")),
        start: |size, seed| sizes(size, seed, mean_hops, HOPS, 150),
    },
    PaperFigure {
        name: "pastry-figure-5",
        title: phrase!("Pastry, figure 5: distribution of hops", "Pastry 图 5：跳数分布"),
        source: PAPER,
        setup: phrase!(
            "100,000 nodes, otherwise as figure 4: the fraction of lookups by hop count.",
            "100,000 个节点，其余同图 4：各跳数所占的查找比例。",
        ),
        x_axis: XAxis::Linear(phrase!("hops", "跳数")),
        start: figure_5,
    },
    PaperFigure {
        name: "pastry-figure-6",
        title: phrase!(
            "Pastry, figure 6: route distance relative to direct distance",
            "Pastry 图 6：路由距离与直线距离之比",
        ),
        source: PAPER,
        setup: phrase!(
            "As figure 4: total route distance divided by total direct distance.",
            "同图 4：全部路由距离之和除以全部直线距离之和。",
        ),
        x_axis: XAxis::Logarithmic(phrase!("nodes", "节点数")),
        start: |size, seed| sizes(size, seed, stretch, STRETCH, 200),
    },
];

/// Figure 4: nodes and average hops, in ten-thousandths.
const HOPS: &[(u32, i64)] = &[
    (1_000, 24_850),
    (3_000, 27_950),
    (4_000, 28_740),
    (5_000, 29_540),
    (6_000, 30_180),
    (8_000, 31_360),
    (9_000, 31_870),
    (10_000, 32_320),
    (30_000, 36_120),
    (40_000, 36_860),
    (60_000, 37_940),
    (70_000, 38_450),
    (80_000, 38_900),
    (100_000, 39_760),
];

/// Figure 6: nodes and relative distance, in ten-thousandths.
const STRETCH: &[(u32, i64)] = &[
    (1_000, 13_290),
    (2_000, 13_180),
    (3_000, 13_030),
    (4_000, 12_990),
    (5_000, 13_080),
    (6_000, 13_140),
    (7_000, 13_250),
    (8_000, 13_330),
    (9_000, 13_400),
    (10_000, 13_460),
    (20_000, 13_640),
    (30_000, 13_490),
    (40_000, 13_330),
    (50_000, 13_240),
    (60_000, 13_200),
    (70_000, 13_210),
    (80_000, 13_250),
    (90_000, 13_270),
    (100_000, 13_330),
];

fn stretch(outcome: &Outcome) -> u64 {
    ratio(outcome.lookups.travelled.into(), outcome.lookups.direct.into(), 10_000)
}

/// Runs the experiment of the Pastry paper's figure 4 or 6, which measures one value per network
/// size.
fn sizes(
    size: ExperimentSize,
    seed: u64,
    value: fn(&Outcome) -> u64,
    paper: &'static [(u32, i64)],
    tolerance: i64,
) -> Box<dyn Experiment> {
    let (most, lookups) = match size {
        ExperimentSize::Small => (10_000, 40_000),
        ExperimentSize::Full => (u32::MAX, 200_000),
    };
    let rows: Vec<(u32, i64)> = paper.iter().filter(|(count, _)| *count <= most).copied().collect();
    let settings = default_settings(seed);
    let tasks = rows.iter().flat_map(|(count, _)| {
        [
            start_network_task(&settings, *count),
            ScriptTask::Build,
            ScriptTask::Lookups(Keys::Nodes, lookups, 1),
        ]
    });
    scripted_experiment(tasks.collect(), move |found| {
        let row = |(nth, (count, paper)): (usize, &(u32, i64))| {
            let measured = lookup_results(found, nth).map(value);
            ResultRow {
                at: u64::from(*count),
                cells: vec![result_cell(measured, Some(*paper), Some(tolerance))],
            }
        };
        ResultTable {
            columns: vec![Heading::new(phrase!("measured", "实测"))],
            rows: rows.iter().enumerate().map(row).collect(),
            notes: Vec::new(),
        }
    })
}

/// The share of lookups with 0 to 6 hops in the Pastry paper's figure 5, in ten-thousandths.
const SHARES: [i64; 7] = [0, 6, 156, 1643, 6449, 1745, 0];

fn figure_5(size: ExperimentSize, seed: u64) -> Box<dyn Experiment> {
    let lookups = if size == ExperimentSize::Small { 50_000 } else { 200_000 };
    let tasks = vec![
        start_network_task(&default_settings(seed), 100_000),
        ScriptTask::Build,
        ScriptTask::Lookups(Keys::Nodes, lookups, 1),
    ];
    scripted_experiment(tasks, |found| {
        let row = |(hops, paper): (usize, &i64)| {
            let measured = lookup_results(found, 0).map(|it| it.lookups.hops.share(hops, 10_000));
            ResultRow {
                at: hops as u64,
                cells: vec![result_cell(measured, Some(*paper), Some(50))],
            }
        };
        ResultTable {
            columns: vec![Heading::new(phrase!("share", "比例"))],
            rows: SHARES.iter().enumerate().map(row).collect(),
            notes: Vec::new(),
        }
    })
}
