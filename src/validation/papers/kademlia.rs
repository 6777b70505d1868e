//! Measures Kademlia against the bound in its paper, which has no figure of hop counts, and
//! compares five routing geometries.

use super::geometries::{Geometry, GeometryNetwork};
use super::series::{
    Measurement, MeasurementSeries, compared_cell, from_integer, from_thousandths, measured_cell,
};
use super::{ExperimentSize, Heading, PaperFigure, ResultCell, ResultRow, XAxis};
use bivalent_engine::sim::{KeyedRng, RngStream, Time};
use bivalent_overlay::Progress;
use bivalent_overlay::dht::Workload;
use bivalent_overlay::id::Id;
use bivalent_overlay::kademlia::node::{Command, Config};
use bivalent_overlay::kademlia::{Counts, Kademlia};
use bivalent_overlay::measure::{Histogram, ratio};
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
        start: |size, seed| MeasurementSeries::start(DEPTH, depth(size, seed)),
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
        start: |size, seed| MeasurementSeries::start(CHURN, churn(size, seed)),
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
        start: |size, seed| MeasurementSeries::start(VALUES, values(size, seed)),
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
        start: |size, seed| MeasurementSeries::start(HOP_COLUMNS, geometry_hops(size, seed)),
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
        start: |size, seed| MeasurementSeries::start(GEOMETRY_NAMES, geometry_failures(size, seed)),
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

/// Measures lookup depth in a static network.
struct LookupDepth {
    bits: u32,
    lookups: u64,
    seed: u64,
    network: Option<(Kademlia, KeyedRng)>,
    hops: Histogram,
    queries: Histogram,
}

impl Measurement for LookupDepth {
    fn advance(&mut self, budget: u64) -> Progress {
        let nodes = 1 << self.bits;
        let (network, rng) = self.network.get_or_insert_with(|| {
            let population = Population::random(nodes, self.seed);
            let network = Kademlia::new(population, Config::default(), Workload::NONE, self.seed);
            (network.converged(), KeyedRng::keyed(self.seed, RngStream::Workload, self.bits, 30))
        });
        for _ in 0..budget.min(self.lookups - self.hops.total()) {
            let route = network.trace(rng.below(nodes), Id::random(rng));
            self.hops.add(route.path.len() as u64 - 1);
            self.queries.add(route.requests.into());
        }
        Progress { done: self.hops.total(), total: self.lookups }
    }

    fn rows(&self) -> Vec<ResultRow> {
        let cells = vec![
            measured_cell(from_thousandths(self.hops.mean())),
            measured_cell(from_integer(self.hops.percentile(99))),
            measured_cell(from_integer(self.bits.into())),
            measured_cell(from_thousandths(self.queries.mean())),
        ];
        vec![ResultRow { at: 1 << self.bits, cells }]
    }
}

fn depth(size: ExperimentSize, seed: u64) -> Vec<Box<dyn Measurement>> {
    let (bits, lookups): (&[u32], _) = match size {
        ExperimentSize::Small => (&[6, 10], 2_000),
        ExperimentSize::Full => (&[6, 8, 10, 12, 14, 16, 17, 20], 20_000),
    };
    let run = |&bits: &u32| -> Box<dyn Measurement> {
        let hops = Histogram::default();
        let queries = Histogram::default();
        Box::new(LookupDepth { bits, lookups, seed, network: None, hops, queries })
    };
    bits.iter().map(run).collect()
}

/// Measures lookups under churn.
struct ChurnRun {
    minutes: u64,
    nodes: u32,
    span: Time,
    seed: u64,
    network: Option<Kademlia>,
}

impl Measurement for ChurnRun {
    fn advance(&mut self, budget: u64) -> Progress {
        let dht = self.network.get_or_insert_with(|| {
            let session = Time::millis(self.minutes * 60_000);
            let workload = Workload::churn(session).with_lookups(Time::millis(100));
            Kademlia::half_up(self.nodes, Config::default(), workload, self.seed)
        });
        dht.run_until(self.span, budget)
    }

    fn rows(&self) -> Vec<ResultRow> {
        let Some(dht) = &self.network else { return Vec::new() };
        let lookups = &dht.stats().lookups;
        let cells = vec![
            measured_cell(ratio(lookups.failed.into(), lookups.total().into(), 10_000) as i64),
            measured_cell(from_thousandths(lookups.hops.mean())),
            measured_cell(from_thousandths(lookups.messages.mean())),
        ];
        vec![ResultRow { at: self.minutes, cells }]
    }
}

fn churn(size: ExperimentSize, seed: u64) -> Vec<Box<dyn Measurement>> {
    let (minutes, nodes, span): (&[u64], _, _) = match size {
        ExperimentSize::Small => (&[30], 200, Time::millis(300_000)),
        ExperimentSize::Full => (&[15, 30, 60, 174], 1_000, Time::millis(3_600_000)),
    };
    let run = |&minutes: &u64| -> Box<dyn Measurement> {
        Box::new(ChurnRun { minutes, nodes, span, seed, network: None })
    };
    minutes.iter().map(run).collect()
}

/// Measures how many values, published once, can be found `hours` later.
struct ValueSurvival {
    hours: u64,
    nodes: u32,
    seed: u64,
    /// One network with republishing, and one without.
    systems: Vec<Kademlia>,
    asked: bool,
}

/// The number of values stored in the Kademlia network to measure their availability.
const VALUES_PUBLISHED: u64 = 200;
/// The simulated time allowed for publishing all values, or for looking them all up.
const OPERATION_TIME: Time = Time::millis(30_000);

impl ValueSurvival {
    fn key(&self, nth: u64) -> Id {
        Id::random(&mut KeyedRng::keyed(self.seed, RngStream::Choice, 8, nth))
    }

    fn begin(&self, republishes: bool) -> Kademlia {
        let defaults = Config::default();
        let republish = if republishes { defaults.republish } else { Time::NEVER };
        let config = Config { k: 8, republish, ..defaults };
        let workload = Workload::churn(Time::millis(3_600_000));
        let mut dht = Kademlia::half_up(self.nodes, config, workload, self.seed).converged();
        let from = first_live_node(&dht);
        (0..VALUES_PUBLISHED).for_each(|nth| dht.command(from, Command::Put(self.key(nth))));
        dht
    }

    fn end(&self) -> Time {
        Time(self.hours * 3_600_000_000 + 2 * OPERATION_TIME.0)
    }
}

/// Returns the first live node.
fn first_live_node(dht: &Kademlia) -> u32 {
    dht.members().next(0).unwrap_or(0)
}

impl Measurement for ValueSurvival {
    fn advance(&mut self, budget: u64) -> Progress {
        if self.systems.is_empty() {
            self.systems = [true, false].map(|again| self.begin(again)).into();
        }
        let until = if self.asked { self.end() } else { Time(self.end().0 - OPERATION_TIME.0) };
        let arrived = self.systems.iter_mut().all(|dht| dht.run_until(until, budget).is_done());
        if arrived && !self.asked {
            self.asked = true;
            let keys: Vec<Id> = (0..VALUES_PUBLISHED).map(|nth| self.key(nth)).collect();
            for dht in &mut self.systems {
                let from = first_live_node(dht);
                keys.iter().for_each(|&key| dht.command(from, Command::Get(key)));
            }
            return Progress { done: 1, total: 2 };
        }
        let now = self.systems.iter().map(|dht| dht.network.now().0).min().unwrap_or(0);
        let done = if arrived { until.0 } else { now.min(self.end().0 - 1) };
        Progress { done, total: self.end().0 }
    }

    fn rows(&self) -> Vec<ResultRow> {
        let share = |dht: &Kademlia| {
            let Counts { values_found: found, values_missed: missing, .. } = dht.stats().counts;
            measured_cell(ratio(found.into(), (found + missing).into(), 10_000) as i64)
        };
        vec![ResultRow { at: self.hours, cells: self.systems.iter().map(share).collect() }]
    }
}

fn values(size: ExperimentSize, seed: u64) -> Vec<Box<dyn Measurement>> {
    let (hours, nodes): (&[u64], _) = match size {
        ExperimentSize::Small => (&[4], 60),
        ExperimentSize::Full => (&[0, 1, 2, 3, 4, 6, 8, 12], 300),
    };
    let run = |&hours: &u64| -> Box<dyn Measurement> {
        Box::new(ValueSurvival { hours, nodes, seed, systems: Vec::new(), asked: false })
    };
    hours.iter().map(run).collect()
}

/// Measures path lengths in one geometry.
struct PathLengths {
    geometry: Geometry,
    pairs: u64,
    seed: u64,
    nodes: Option<GeometryNetwork>,
    hops: Histogram,
}

impl Measurement for PathLengths {
    fn advance(&mut self, budget: u64) -> Progress {
        let nodes =
            self.nodes.get_or_insert_with(|| GeometryNetwork::new(self.geometry, 0, self.seed));
        for _ in 0..budget.min(self.pairs - self.hops.total()) {
            let nth = self.hops.total();
            let mut rng = KeyedRng::keyed(self.seed, RngStream::Choice, self.geometry as u32, nth);
            let (from, to) = nodes.random_live_pair(&mut rng);
            self.hops.add(nodes.count_hops(from, to).map_or(u64::from(u16::MAX), u64::from));
        }
        Progress { done: self.hops.total(), total: self.pairs }
    }

    fn rows(&self) -> Vec<ResultRow> {
        let (mean, median) =
            if self.geometry == Geometry::Ring { (74_000, 7) } else { (77_000, 8) };
        // On average half of the 16 bits differ, which gives 8 hops when every identifier is a
        // node.
        let tolerance = 4_000;
        let cells = vec![
            compared_cell(from_thousandths(self.hops.mean()), mean, tolerance),
            compared_cell(
                from_integer(self.hops.percentile(50)),
                from_integer(median),
                ResultCell::ONE,
            ),
            compared_cell(
                from_integer(self.hops.percentile(90)),
                from_integer(10),
                ResultCell::ONE,
            ),
        ];
        vec![ResultRow { at: self.geometry as u64, cells }]
    }
}

fn geometry_hops(size: ExperimentSize, seed: u64) -> Vec<Box<dyn Measurement>> {
    let pairs = if size == ExperimentSize::Small { 5_000 } else { 100_000 };
    let run = |geometry| -> Box<dyn Measurement> {
        Box::new(PathLengths { geometry, pairs, seed, nodes: None, hops: Histogram::default() })
    };
    Geometry::ALL.into_iter().map(run).collect()
}

/// Measures failed paths in each geometry when some nodes have failed.
struct StaticResilience {
    percent: u16,
    pairs: u64,
    seed: u64,
    failed: Vec<u64>,
}

impl Measurement for StaticResilience {
    fn advance(&mut self, _budget: u64) -> Progress {
        let total = Geometry::ALL.len() as u64;
        if let Some(&geometry) = Geometry::ALL.get(self.failed.len()) {
            let nodes = GeometryNetwork::new(geometry, self.percent * 10, self.seed);
            let mut rng = KeyedRng::keyed(self.seed, RngStream::Workload, geometry as u32, 50);
            let stuck = (0..self.pairs).filter(|_| {
                let (from, to) = nodes.random_live_pair(&mut rng);
                nodes.count_hops(from, to).is_none()
            });
            self.failed.push(stuck.count() as u64);
        }
        Progress { done: self.failed.len() as u64, total }
    }

    fn rows(&self) -> Vec<ResultRow> {
        let cell = |(geometry, failed): (Geometry, &u64)| {
            let share = ratio((*failed).into(), self.pairs.into(), 10_000) as i64;
            let noted = |paper| ResultCell { paper: Some(paper), ..measured_cell(share) };
            match (self.percent, geometry) {
                (30, Geometry::Tree) => compared_cell(share, 9_000, 700),
                (30, Geometry::Xor | Geometry::Hybrid) => noted(2_000),
                (30, Geometry::Ring | Geometry::Hypercube) => noted(700),
                _ => measured_cell(share),
            }
        };
        let cells = Geometry::ALL.into_iter().zip(&self.failed).map(cell).collect();
        vec![ResultRow { at: self.percent.into(), cells }]
    }
}

fn geometry_failures(size: ExperimentSize, seed: u64) -> Vec<Box<dyn Measurement>> {
    let (percents, pairs): (&[u16], _) = match size {
        ExperimentSize::Small => (&[30], 3_000),
        ExperimentSize::Full => (&[0, 10, 20, 30, 40, 50, 60, 70, 80, 90], 30_000),
    };
    let run = |&percent: &u16| -> Box<dyn Measurement> {
        Box::new(StaticResilience { percent, pairs, seed, failed: Vec::new() })
    };
    percents.iter().map(run).collect()
}
