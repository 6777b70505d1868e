//! Measures Kademlia against the bound in its paper, which has no figure of hop counts, and
//! compares five routing geometries.

use super::cells::{
    compared_cell, compared_integers, from_integer, from_ratio, from_thousandths, measured_cell,
    published_cell,
};
use super::geometries::{Geometry, GeometryNetwork};
use super::{ExperimentSize, Heading, PaperFigure, ProgressMeter, ResultRow, ResultTable, XAxis};
use bivalent_engine::sim::{KeyedRng, RngStream, Time};
use bivalent_overlay::dht::Workload;
use bivalent_overlay::id::Id;
use bivalent_overlay::kademlia::node::{Command, Config};
use bivalent_overlay::kademlia::{Counts, Kademlia};
use bivalent_overlay::measure::Histogram;
use bivalent_overlay::population::Population;
use bivalent_wire::phrase;

const SOURCE: &str = "Maymounkov, Mazières, Kademlia, IPTPS 2002";
const GEOMETRIES: &str =
    "Gummadi et al., The Impact of DHT Routing Geometry, SIGCOMM 2003, by notes on it";

pub(super) const FIGURES: &[PaperFigure] = &[
    PaperFigure {
        name: "kademlia-hops",
        title: phrase!("Kademlia: depth of a lookup", "Kademlia：查找深度"),
        source: "Maymounkov, Mazières, Kademlia, IPTPS 2002, section 3",
        setup: phrase!(
            "k = 20, alpha = 3, full buckets; the paper states the bound log2 N and reports no measurement",
            "k = 20，alpha = 3，桶已填满；论文给出上界 log2 N，未给出测量值"
        ),
        x_axis: XAxis::Logarithmic(phrase!("nodes", "节点")),
        experiment: depth,
    },
    PaperFigure {
        name: "kademlia-churn",
        title: phrase!("Kademlia: lookups under churn", "Kademlia：节点加入与失效期间的查找"),
        source: SOURCE,
        setup: phrase!(
            "Real messages, k = 20, alpha = 3; the paper has no such figure",
            "真实消息，k = 20，alpha = 3；论文中没有此图"
        ),
        x_axis: XAxis::Linear(phrase!("mean session in minutes", "平均会话时长（分钟）")),
        experiment: churn,
    },
    PaperFigure {
        name: "kademlia-values",
        title: phrase!(
            "Kademlia: availability of values over time",
            "Kademlia：值的可用性随时间的变化"
        ),
        source: SOURCE,
        setup: phrase!(
            "Sessions last an hour on average, k = 8; a node that leaves loses its values. Values are republished after an hour without an update, as in the paper, or never. One of the 8 original replicas survives with probability 1 - (1 - e^-t)^8; joining nodes receive the values they are responsible for, so more survive. All 8 leave within an hour with probability (1 - 1/e)^8 = 2.5 %; with the paper's 20, 0.01 %",
            "节点平均在线一小时，k = 8；持有者离开时其值随之丢失。按论文，一小时无更新即重新发布；或从不重新发布。最初 8 个持有者仍有一个在线的概率为 1 - (1 - e^-t)^8；新来的节点会接收应由它保存的值，故实际所余更多。8 个在一小时内全部离开的概率为 (1 - 1/e)^8 = 2.5%；取论文的 20 个则为 0.01%"
        ),
        x_axis: XAxis::Linear(phrase!("hours since publication", "发布后的小时数")),
        experiment: values,
    },
    PaperFigure {
        name: "geometries-hops",
        title: phrase!("Five geometries: hops", "五种几何结构：跳数"),
        source: GEOMETRIES,
        setup: phrase!(
            "65,536 nodes with 16 neighbours each; every identifier is a node here, so half of the 16 bits differ: 8 hops, where the notes report 7.7",
            "65,536 个节点，各 16 个邻居；此处每个标识符都是节点，16 位中平均有一半不同：8 跳，而笔记为 7.7"
        ),
        x_axis: XAxis::Categorical(phrase!("geometry", "几何结构"), GEOMETRY_NAMES),
        experiment: geometry_hops,
    },
    PaperFigure {
        name: "geometries-failures",
        title: phrase!(
            "Five geometries: paths that fail before repair",
            "五种几何结构：修复前失败的路径"
        ),
        source: GEOMETRIES,
        setup: phrase!(
            "The same nodes, some of them failed, without sequential neighbours. At 30 % the notes report about 90 % for the tree, about 20 % for XOR and hybrid, below 7 % for ring and hypercube. The ranking is reproduced, the values are not: with a fraction q of nodes failed, a hypercube must fail on 1 - (1 - q^2)(1 - q^3)... = 12 % of paths, and does",
            "同样的节点，部分失效，没有顺序邻居表。在 30% 处，笔记称树约 90%，异或与混合约 20%，环与超立方体低于 7%。次序可重现，数值不能：失效比例为 q 的超立方体的失败率必为 1 - (1 - q²)(1 - q³)… = 12%，实测亦然"
        ),
        x_axis: XAxis::Linear(phrase!("failed nodes, %", "失效百分比")),
        experiment: geometry_failures,
    },
];

const DEPTH: &[Heading] = &[
    Heading::new(phrase!("mean depth", "平均深度")),
    Heading::new(phrase!("99th percentile", "第 99 百分位")),
    Heading::new(phrase!("bound", "上界")),
    Heading::new(phrase!("mean queries", "平均询问数")).with_json_name("mean questions"),
];
const CHURN: &[Heading] = &[
    Heading::new(phrase!("share of lookups failed", "失败查找的比例")),
    Heading::new(phrase!("mean depth", "平均深度")),
    Heading::new(phrase!("mean queries", "平均询问数")).with_json_name("mean questions"),
];
const VALUES: &[Heading] = &[
    Heading::new(phrase!("share found, with republishing", "找到的比例（重新发布）"))
        .with_json_name("share found, published again"),
    Heading::new(phrase!("share found, without republishing", "找到的比例（不再发布）"))
        .with_json_name("share found, never again"),
];
const HOP_COLUMNS: &[Heading] = &[
    Heading::new(phrase!("mean", "均值")),
    Heading::new(phrase!("median", "中位数")),
    Heading::new(phrase!("90th percentile", "第 90 百分位")),
];
const GEOMETRY_NAMES: &[Heading] = &[
    Heading::new(phrase!("XOR", "异或")),
    Heading::new(phrase!("ring", "环")),
    Heading::new(phrase!("tree", "树")),
    Heading::new(phrase!("hypercube", "超立方体")),
    Heading::new(phrase!("hybrid", "混合")),
];

/// Measures lookup depth in static networks.
fn depth(size: ExperimentSize, seed: u64, meter: ProgressMeter) -> ResultTable {
    let (bits, lookups): (&[u32], _) = match size {
        ExperimentSize::Small => (&[6, 10], 2_000),
        ExperimentSize::Full => (&[6, 8, 10, 12, 14, 16, 17, 20], 20_000),
    };
    let mut rows = Vec::new();
    for (&bits, meter) in meter.split(bits) {
        let nodes: u32 = 1 << bits;
        let population = Population::random(nodes, seed);
        let mut network = Kademlia::new(population, Config::default(), Workload::NONE, seed);
        meter.complete(|budget| network.build(budget));

        let mut rng = KeyedRng::keyed(seed, RngStream::Workload, bits, 30);
        let (mut hops, mut queries) = (Histogram::default(), Histogram::default());
        for _ in 0..lookups {
            let route = network.trace(rng.below(nodes), Id::random(&mut rng));
            hops.add(route.path.len() as u64 - 1);
            queries.add(route.requests.into());
        }

        let cells = vec![
            measured_cell(from_thousandths(hops.mean())),
            measured_cell(from_integer(hops.percentile(99))),
            measured_cell(from_integer(bits.into())),
            measured_cell(from_thousandths(queries.mean())),
        ];
        rows.push(ResultRow { at: nodes.into(), cells });
    }
    ResultTable::new(DEPTH, rows)
}

/// Measures lookups under churn.
fn churn(size: ExperimentSize, seed: u64, meter: ProgressMeter) -> ResultTable {
    let (minutes, nodes, span): (&[u64], _, _) = match size {
        ExperimentSize::Small => (&[30], 200, Time::millis(300_000)),
        ExperimentSize::Full => (&[15, 30, 60, 174], 1_000, Time::millis(3_600_000)),
    };
    let mut rows = Vec::new();
    for (&minutes, meter) in meter.split(minutes) {
        let session = Time::millis(minutes * 60_000);
        let workload = Workload::churn(session).with_lookups(Time::millis(100));
        let mut dht = Kademlia::half_up(nodes, Config::default(), workload, seed);
        meter.complete(|budget| dht.run_until(span, budget));

        let lookups = &dht.stats().lookups;
        let cells = vec![
            measured_cell(from_ratio(lookups.failed, lookups.total())),
            measured_cell(from_thousandths(lookups.hops.mean())),
            measured_cell(from_thousandths(lookups.messages.mean())),
        ];
        rows.push(ResultRow { at: minutes, cells });
    }
    ResultTable::new(CHURN, rows)
}

/// The number of values stored in the Kademlia network to measure their availability.
const VALUES_PUBLISHED: u64 = 200;
/// The simulated time allowed for publishing all values, or for looking them all up.
const OPERATION_TIME: Time = Time::millis(30_000);

/// Returns the share of values, published once, that can be found `hours` later.
fn value_survival(config: Config, hours: u64, nodes: u32, seed: u64, meter: ProgressMeter) -> i64 {
    let key = |nth| Id::random(&mut KeyedRng::keyed(seed, RngStream::Choice, 8, nth));
    let workload = Workload::churn(Time::millis(3_600_000));
    let mut dht = Kademlia::half_up(nodes, config, workload, seed).converged();

    let from = first_live_node(&dht);
    (0..VALUES_PUBLISHED).for_each(|nth| dht.command(from, Command::Put(key(nth))));
    let asked = Time::millis(hours * 3_600_000) + OPERATION_TIME;
    meter.complete(|budget| dht.run_until(asked, budget));

    let from = first_live_node(&dht);
    (0..VALUES_PUBLISHED).for_each(|nth| dht.command(from, Command::Get(key(nth))));
    dht.run_until(asked + OPERATION_TIME, u64::MAX);

    let Counts { values_found: found, values_missed: missing, .. } = dht.stats().counts;
    from_ratio(found, found + missing)
}

/// Returns the first live node.
fn first_live_node(dht: &Kademlia) -> u32 {
    dht.members().next(0).unwrap_or(0)
}

fn values(size: ExperimentSize, seed: u64, meter: ProgressMeter) -> ResultTable {
    let (hours, nodes): (&[u64], _) = match size {
        ExperimentSize::Small => (&[4], 60),
        ExperimentSize::Full => (&[0, 1, 2, 3, 4, 6, 8, 12], 300),
    };
    let mut rows = Vec::new();
    for (&hours, meter) in meter.split(hours) {
        let mut cells = Vec::new();
        for (republish, meter) in meter.split([Config::default().republish, Time::NEVER]) {
            let config = Config { k: 8, republish, ..Config::default() };
            cells.push(measured_cell(value_survival(config, hours, nodes, seed, meter)));
        }
        rows.push(ResultRow { at: hours, cells });
    }
    ResultTable::new(VALUES, rows)
}

/// Measures path lengths in each geometry.
fn geometry_hops(size: ExperimentSize, seed: u64, meter: ProgressMeter) -> ResultTable {
    let pairs = if size == ExperimentSize::Small { 5_000 } else { 100_000 };
    let mut rows = Vec::new();
    for (geometry, _) in meter.split(Geometry::ALL) {
        let nodes = GeometryNetwork::new(geometry, 0, seed);
        let mut hops = Histogram::default();
        for nth in 0..pairs {
            let mut rng = KeyedRng::keyed(seed, RngStream::Choice, geometry as u32, nth);
            let (from, to) = nodes.random_live_pair(&mut rng);
            hops.add(nodes.count_hops(from, to).map_or(u64::from(u16::MAX), u64::from));
        }

        let (mean, median) = if geometry == Geometry::Ring { (74_000, 7) } else { (77_000, 8) };
        // On average half of the 16 bits differ, which gives 8 hops when every identifier is a
        // node.
        let tolerance = 4_000;
        let cells = vec![
            compared_cell(from_thousandths(hops.mean()), mean, tolerance),
            compared_integers(hops.percentile(50), median, 1),
            compared_integers(hops.percentile(90), 10, 1),
        ];
        rows.push(ResultRow { at: geometry as u64, cells });
    }
    ResultTable::new(HOP_COLUMNS, rows)
}

/// Measures failed paths in each geometry when some nodes have failed.
fn geometry_failures(size: ExperimentSize, seed: u64, meter: ProgressMeter) -> ResultTable {
    let (percents, pairs): (&[u16], u64) = match size {
        ExperimentSize::Small => (&[30], 3_000),
        ExperimentSize::Full => (&[0, 10, 20, 30, 40, 50, 60, 70, 80, 90], 30_000),
    };
    let mut rows = Vec::new();
    for (&percent, meter) in meter.split(percents) {
        let mut cells = Vec::new();
        for (geometry, _) in meter.split(Geometry::ALL) {
            let nodes = GeometryNetwork::new(geometry, percent * 10, seed);
            let mut rng = KeyedRng::keyed(seed, RngStream::Workload, geometry as u32, 50);
            let stuck = (0..pairs).filter(|_| {
                let (from, to) = nodes.random_live_pair(&mut rng);
                nodes.count_hops(from, to).is_none()
            });
            let share = from_ratio(stuck.count() as u64, pairs);
            cells.push(match (percent, geometry) {
                (30, Geometry::Tree) => compared_cell(share, 9_000, 700),
                (30, Geometry::Xor | Geometry::Hybrid) => published_cell(share, 2_000, None),
                (30, Geometry::Ring | Geometry::Hypercube) => published_cell(share, 700, None),
                _ => measured_cell(share),
            });
        }
        rows.push(ResultRow { at: percent.into(), cells });
    }
    ResultTable::new(GEOMETRY_NAMES, rows)
}
