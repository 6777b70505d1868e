//! Figures 4 to 6: hop counts and route distances by network size.

use super::steps::{build_ideal, look_up, mean_hops};
use super::{PAPER, default_settings};
use crate::papers::cells::{compared_cell, from_ratio};
use crate::papers::{
    ExperimentSize, Heading, PaperFigure, ProgressMeter, ResultRow, ResultTable, XAxis,
};
use bivalent_overlay::pastry::{Keys, Lookups, Outcome};
use bivalent_wire::phrase;
use std::cell::RefCell;
use std::collections::BTreeMap;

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
        experiment: |size, seed, meter| sizes(size, seed, meter, |means| means.hops, HOPS, 150),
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
        experiment: figure_5,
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
        experiment: |size, seed, meter| {
            sizes(size, seed, meter, |means| means.stretch, STRETCH, 200)
        },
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

/// The averages over the lookups in one network, in ten-thousandths.
#[derive(Clone, Copy)]
struct Means {
    hops: i64,
    stretch: i64,
}

thread_local! {
    /// The results by nodes, lookups and seed. Figures 4 and 6 have most of their networks in common.
    static MEANS: RefCell<BTreeMap<(u32, u64, u64), Means>> = RefCell::default();
}

fn means(nodes: u32, lookups: u64, seed: u64, meter: ProgressMeter) -> Means {
    let measure = || {
        let outcome = route_between_nodes(nodes, lookups, seed, meter);
        let stretch = from_ratio(outcome.lookups.travelled, outcome.lookups.direct);
        Means { hops: mean_hops(&outcome), stretch }
    };
    MEANS.with_borrow_mut(|known| *known.entry((nodes, lookups, seed)).or_insert_with(measure))
}

/// Looks up random nodes in a network with ideal tables.
fn route_between_nodes(nodes: u32, lookups: u64, seed: u64, meter: ProgressMeter) -> Outcome {
    let [building, routing] = meter.parts();
    let mut pastry = build_ideal(default_settings(seed), nodes, building);
    look_up(&mut pastry, Lookups::new(Keys::Nodes, lookups), routing)
}

/// Runs the experiment of the Pastry paper's figure 4 or 6, which measures one value per network
/// size.
fn sizes(
    size: ExperimentSize,
    seed: u64,
    meter: ProgressMeter,
    value: fn(Means) -> i64,
    paper: &[(u32, i64)],
    tolerance: i64,
) -> ResultTable {
    let (most, lookups) = match size {
        ExperimentSize::Small => (10_000, 40_000),
        ExperimentSize::Full => (u32::MAX, 200_000),
    };
    let points: Vec<_> = paper.iter().filter(|(count, _)| *count <= most).collect();
    let mut rows = Vec::new();
    for (&(count, paper), meter) in meter.split(points) {
        let measured = value(means(count, lookups, seed, meter));
        let cell = compared_cell(measured, paper, tolerance);
        rows.push(ResultRow { at: count.into(), cells: vec![cell] });
    }
    ResultTable::new(&[Heading::new(phrase!("measured", "实测"))], rows)
}

/// The share of lookups with 0 to 6 hops in the Pastry paper's figure 5, in ten-thousandths.
const SHARES: [i64; 7] = [0, 6, 156, 1643, 6449, 1745, 0];

fn figure_5(size: ExperimentSize, seed: u64, meter: ProgressMeter) -> ResultTable {
    let lookups = if size == ExperimentSize::Small { 50_000 } else { 200_000 };
    let found = route_between_nodes(100_000, lookups, seed, meter);
    let row = |(hops, paper): (usize, &i64)| {
        let share = found.lookups.hops.share(hops, 10_000) as i64;
        ResultRow { at: hops as u64, cells: vec![compared_cell(share, *paper, 50)] }
    };
    let rows = SHARES.iter().enumerate().map(row).collect();
    ResultTable::new(&[Heading::new(phrase!("share", "比例"))], rows)
}
