//! The figures of the Chord paper (SIGCOMM 2001).

use super::series::{
    Measurement, MeasurementSeries, compared_cell, from_integer, from_thousandths, measured_cell,
    optionally_compared_cell,
};
use super::{ExperimentSize, Heading, PaperFigure, ResultCell, ResultRow, XAxis};
use bivalent_engine::sim::{KeyedRng, RngStream, Time};
use bivalent_overlay::Progress;
use bivalent_overlay::chord::node::Config;
use bivalent_overlay::chord::{self, Balance, Chord, keys_per_node};
use bivalent_overlay::dht::Workload;
use bivalent_overlay::id::Id;
use bivalent_overlay::measure::{Histogram, ratio};
use bivalent_overlay::plane::Position;
use bivalent_overlay::population::{NodeSet, Population};
use bivalent_wire::phrase;

const SOURCE: &str = "Stoica et al., Chord, SIGCOMM 2001";

pub(super) const FIGURES: &[PaperFigure] = &[
    PaperFigure {
        name: "chord-figure-8a",
        title: phrase!(
            "Chord: keys per node, without virtual nodes",
            "Chord：每个节点的键数（无虚拟节点）"
        ),
        source: SOURCE,
        setup: phrase!(
            "10,000 nodes and 100,000 to 1,000,000 keys; percentiles over all repetitions",
            "1 万个节点，10 万到 100 万个键；百分位数取自全部重复实验"
        ),
        x_axis: XAxis::Linear(phrase!("keys", "键")),
        start: |size, seed| MeasurementSeries::start(SPREAD, figure_8a(size, seed)),
    },
    PaperFigure {
        name: "chord-figure-8b",
        title: phrase!("Chord: the most loaded node", "Chord：负载最重的节点"),
        source: SOURCE,
        setup: phrase!(
            "10,000 nodes and 500,000 keys; the paper's most loaded node had 457 keys, in a single sample",
            "1 万个节点，50 万个键；论文中负载最重的节点有 457 个键（单次抽样）"
        ),
        x_axis: XAxis::Linear(phrase!("keys", "键")),
        start: |_, seed| MeasurementSeries::start(MAX_LOAD, figure_8b(seed)),
    },
    PaperFigure {
        name: "chord-figure-9",
        title: phrase!(
            "Chord: keys per node, with virtual nodes",
            "Chord：每个节点的键数（有虚拟节点）"
        ),
        source: SOURCE,
        setup: phrase!(
            "10,000 nodes with 1 to 20 virtual nodes each, 1,000,000 keys",
            "1 万个节点，各有 1 到 20 个虚拟节点，100 万个键"
        ),
        x_axis: XAxis::Linear(phrase!("virtual nodes", "虚拟节点")),
        start: |size, seed| MeasurementSeries::start(SPREAD, figure_9(size, seed)),
    },
    PaperFigure {
        name: "chord-figure-10a",
        title: phrase!("Chord: path length", "Chord：路径长度"),
        source: SOURCE,
        setup: phrase!(
            "Random keys from random nodes, perfect finger tables; the last hop to the successor is not counted, which reproduces the figure for 64 nodes or more",
            "随机节点查找随机键，指针表完全正确；不计到后继的最后一跳，这样从 64 个节点起可重现原图"
        ),
        x_axis: XAxis::Logarithmic(phrase!("nodes", "节点")),
        start: |size, seed| MeasurementSeries::start(SPREAD, figure_10a(size, seed)),
    },
    PaperFigure {
        name: "chord-figure-10b",
        title: phrase!(
            "Chord: distribution of the path length, 4096 nodes",
            "Chord：路径长度分布，4096 个节点"
        ),
        source: SOURCE,
        setup: phrase!("As figure 10(a), at 4096 nodes", "同图 10(a)，4096 个节点"),
        x_axis: XAxis::Linear(phrase!("path length", "路径长度")),
        start: |size, seed| MeasurementSeries::start(DISTRIBUTION, figure_10b(size, seed)),
    },
    PaperFigure {
        name: "chord-figure-11",
        title: phrase!(
            "Chord: failed lookups after a mass failure",
            "Chord：大规模失效后失败的查找"
        ),
        source: SOURCE,
        setup: phrase!(
            "10,000 nodes, a fraction of which fail at once; the others run stabilization; a key whose node failed is lost",
            "1 万个节点中一部分同时失效；其余节点运行稳定化协议；所在节点失效的键即丢失"
        ),
        x_axis: XAxis::Linear(phrase!("failed nodes per 1000", "每 1000 个中失效的个数")),
        start: |size, seed| MeasurementSeries::start(FAILED, figure_11(size, seed)),
    },
    PaperFigure {
        name: "chord-figure-12",
        title: phrase!("Chord: failed lookups under churn", "Chord：节点加入与失效期间失败的查找"),
        source: SOURCE,
        setup: phrase!(
            "500 nodes, one lookup per second, two hours, ten runs; no retries, even for fingers; each node stabilizes at exponential intervals of 30 s on average: with uniform intervals fewer lookups fail",
            "500 个节点，每秒一次查找，两小时，十次运行；任何查找都不重试，刷新指针时也不；各节点稳定过程的间隔服从均值 30 秒的指数分布：若间隔均匀分布，失败更少"
        ),
        x_axis: XAxis::Linear(phrase!("joins and failures in 100 s", "每 100 秒的加入与失效次数")),
        start: |size, seed| MeasurementSeries::start(FAILED, figure_12(size, seed)),
    },
];

const SPREAD: &[Heading] = &[
    Heading::new(phrase!("mean", "均值")),
    Heading::new(phrase!("1st percentile", "第 1 百分位")),
    Heading::new(phrase!("99th percentile", "第 99 百分位")),
];
const MAX_LOAD: &[Heading] = &[
    Heading::new(phrase!("99th percentile", "第 99 百分位")),
    Heading::new(phrase!("maximum", "最大值")),
    Heading::new(phrase!("share of nodes without keys", "无键节点的比例"))
        .with_json_name("nodes without keys, of 1"),
];
const DISTRIBUTION: &[Heading] = &[Heading::new(phrase!("share of lookups", "查找的比例"))];
const FAILED: &[Heading] = &[Heading::new(phrase!("share of lookups failed", "失败查找的比例"))];

fn figure_rng(seed: u64, figure: u32, nth: u64) -> KeyedRng {
    KeyedRng::keyed(seed, RngStream::Workload, figure, nth)
}

/// Measures the number of keys per node over repeated random assignments.
struct LoadBalance {
    at: u64,
    virtual_nodes: u32,
    keys: u32,
    repeats: u64,
    loads: Vec<u32>,
    seed: u64,
    done: u64,
    cells: fn(u64, &Balance, u32) -> Vec<ResultCell>,
}

/// The number of physical nodes in the load balance experiments.
const LOAD_BALANCE_NODES: u32 = 10_000;

impl LoadBalance {
    fn run(
        at: u64,
        (virtual_nodes, keys): (u32, u32),
        repeats: u64,
        seed: u64,
        cells: fn(u64, &Balance, u32) -> Vec<ResultCell>,
    ) -> Box<dyn Measurement> {
        Box::new(Self { at, virtual_nodes, keys, repeats, loads: Vec::new(), seed, done: 0, cells })
    }
}

impl Measurement for LoadBalance {
    fn advance(&mut self, _budget: u64) -> Progress {
        let mut rng = figure_rng(self.seed, 8, self.at << 16 | self.done);
        self.loads.extend(keys_per_node(
            LOAD_BALANCE_NODES,
            self.virtual_nodes,
            self.keys,
            &mut rng,
        ));
        self.done += 1;
        Progress { done: self.done, total: self.repeats }
    }

    fn rows(&self) -> Vec<ResultRow> {
        let balance = Balance::of(self.loads.clone());
        vec![ResultRow {
            at: self.at,
            cells: (self.cells)(self.at, &balance, self.loads.len() as u32),
        }]
    }
}

/// Figure 8(a): the 99th percentile of keys per node, for 100,000 to 1,000,000 keys.
const FIGURE_8A: [i64; 10] = [48, 91, 138, 181, 228, 273, 320, 364, 411, 463];

fn figure_8a(size: ExperimentSize, seed: u64) -> Vec<Box<dyn Measurement>> {
    let (steps, repeats): (&[u32], _) = match size {
        ExperimentSize::Small => (&[1, 3], 2),
        ExperimentSize::Full => (&[1, 2, 3, 4, 5, 6, 7, 8, 9, 10], 20),
    };
    let run = |&step: &u32| {
        let keys = step * 100_000;
        LoadBalance::run(keys.into(), (1, keys), repeats, seed, |at, balance, _| {
            let paper = FIGURE_8A[at as usize / 100_000 - 1] * ResultCell::ONE;
            let few = if at == 1_000_000 { 1 } else { 0 };
            vec![
                measured_cell(from_thousandths(balance.mean)),
                compared_cell(from_integer(balance.p1.into()), from_integer(few), ResultCell::ONE),
                compared_cell(from_integer(balance.p99.into()), paper, paper / 12),
            ]
        })
    };
    steps.iter().map(run).collect()
}

fn figure_8b(seed: u64) -> Vec<Box<dyn Measurement>> {
    vec![LoadBalance::run(500_000, (1, 500_000), 1, seed, |_, balance, nodes| {
        vec![
            compared_cell(from_integer(balance.p99.into()), from_integer(230), from_integer(20)),
            // The maximum of one random sample is not comparable with that of another.
            ResultCell {
                paper: Some(from_integer(457)),
                ..measured_cell(from_integer(balance.max.into()))
            },
            measured_cell(ratio(balance.empty.into(), nodes.into(), 10_000) as i64),
        ]
    })]
}

/// Figure 9: the number of virtual nodes, and the 1st and 99th percentiles.
const FIGURE_9: [(u64, u64, u64); 5] =
    [(1, 0, 477), (2, 7, 347), (5, 24, 220), (10, 38, 186), (20, 50, 161)];

fn figure_9(size: ExperimentSize, seed: u64) -> Vec<Box<dyn Measurement>> {
    let (some, repeats) = match size {
        ExperimentSize::Small => (3, 1),
        ExperimentSize::Full => (5, 5),
    };
    let run = |&(virtual_nodes, ..): &(u64, u64, u64)| {
        LoadBalance::run(
            virtual_nodes,
            (virtual_nodes as u32, 1_000_000),
            repeats,
            seed,
            |at, balance, _| {
                let paper = FIGURE_9.iter().find(|(virtual_nodes, ..)| *virtual_nodes == at);
                let &(_, p1, p99) = paper.unwrap_or(&FIGURE_9[0]);
                vec![
                    measured_cell(from_thousandths(balance.mean)),
                    compared_cell(
                        from_integer(balance.p1.into()),
                        from_integer(p1),
                        from_integer(4),
                    ),
                    compared_cell(
                        from_integer(balance.p99.into()),
                        from_integer(p99),
                        from_integer(p99) / 10,
                    ),
                ]
            },
        )
    };
    FIGURE_9[..some].iter().map(run).collect()
}

/// Measures lookup path lengths on a static ring.
struct PathLengths {
    bits: u32,
    lookups: u64,
    seed: u64,
    ring: Option<(Chord, KeyedRng)>,
    lengths: Histogram,
    rows: fn(u32, &Histogram) -> Vec<ResultRow>,
}

impl PathLengths {
    fn run(
        bits: u32,
        lookups: u64,
        seed: u64,
        rows: fn(u32, &Histogram) -> Vec<ResultRow>,
    ) -> Box<dyn Measurement> {
        Box::new(Self { bits, lookups, seed, ring: None, lengths: Histogram::default(), rows })
    }
}

impl Measurement for PathLengths {
    fn advance(&mut self, budget: u64) -> Progress {
        let nodes = 1 << self.bits;
        // Average over several small rings, because the placement of 64 nodes shifts the mean by
        // 0.1.
        let each = self.lookups.div_ceil((1 << 12 >> self.bits).max(1));
        let nth = self.lengths.total() / each;
        if self.lengths.total().is_multiple_of(each) {
            self.ring = None;
        }
        let (ring, rng) = self.ring.get_or_insert_with(|| {
            let mut rng = figure_rng(self.seed, 10, u64::from(self.bits) << 32 | nth);
            let all = (0..nodes).map(|_| (Id::random(&mut rng), Position::default())).collect();
            let ring = Chord::new(Population::of(all), chord::config(1), Workload::NONE, self.seed);
            (ring.converged(), rng)
        });
        let left = (each - self.lengths.total() % each).min(self.lookups - self.lengths.total());
        for _ in 0..budget.min(left) {
            let route = ring.network.route(rng.below(nodes), Id::random(rng));
            self.lengths.add(route.path.len() as u64 - 1);
        }
        Progress { done: self.lengths.total(), total: self.lookups }
    }

    fn rows(&self) -> Vec<ResultRow> {
        (self.rows)(self.bits, &self.lengths)
    }
}

/// Figure 10(a), for 8, 16, 32, ... nodes: the mean path length in hundredths, and the 99th
/// percentile.
const FIGURE_10A: [(i64, u64); 12] = [
    (172, 3),
    (209, 4),
    (249, 5),
    (296, 5),
    (339, 6),
    (388, 7),
    (438, 7),
    (489, 8),
    (536, 9),
    (585, 10),
    (635, 10),
    (687, 11),
];

fn figure_10a(size: ExperimentSize, seed: u64) -> Vec<Box<dyn Measurement>> {
    let (bits, each): (&[u32], _) = match size {
        ExperimentSize::Small => (&[6, 8, 10, 12], 20_000),
        ExperimentSize::Full => (&[3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14], u64::MAX),
    };
    let run = |&bits: &u32| {
        PathLengths::run(bits, each.min(100 << bits), seed, |bits, lengths| {
            let (mean, p99) = FIGURE_10A[bits as usize - 3];
            // With so few nodes their placement shifts the mean by 0.1, and the paper used one
            // sample.
            let tolerance = if bits < 8 { 1500 } else { 1000 };
            let mean = compared_cell(from_thousandths(lengths.mean()), mean * 100, tolerance);
            // Below 64 nodes the result depends on how hops are counted, which the paper does not
            // state.
            let mean = if bits < 6 { ResultCell { tolerance: None, ..mean } } else { mean };
            let p99 = compared_cell(
                from_integer(lengths.percentile(99)),
                from_integer(p99),
                ResultCell::ONE,
            );
            let cells = vec![mean, measured_cell(from_integer(lengths.percentile(1))), p99];
            vec![ResultRow { at: 1 << bits, cells }]
        })
    };
    bits.iter().map(run).collect()
}

/// Figure 10(b): the share of lookups with path lengths 1 to 12, in ten-thousandths.
const FIGURE_10B: [i64; 12] = [33, 180, 571, 1288, 2124, 2254, 1938, 1094, 412, 92, 12, 2];

fn figure_10b(size: ExperimentSize, seed: u64) -> Vec<Box<dyn Measurement>> {
    let lookups = if size == ExperimentSize::Small { 30_000 } else { 409_600 };
    vec![PathLengths::run(12, lookups, seed, |_, lengths| {
        let row = |length: usize| {
            let share = lengths.share(length, 10_000) as i64;
            let paper = length.checked_sub(1).map(|index| FIGURE_10B[index]);
            ResultRow {
                at: length as u64,
                cells: vec![optionally_compared_cell(share, paper, 120)],
            }
        };
        (0..=12).map(row).collect()
    })]
}

/// Measures failed lookups after a fraction of the nodes fail simultaneously.
struct MassFailure {
    per_mille: u64,
    paper: i64,
    nodes: u32,
    keys: u64,
    seed: u64,
    ring: Option<Chord>,
    /// The members before the failure.
    initial: NodeSet,
    lost: u64,
    asked: u64,
}

/// The time that the surviving nodes get to repair the ring, which covers many runs of Chord's
/// stabilization.
const STABILIZATION_TIME: Time = Time::millis(200_000);

/// Returns the rules of figures 11 and 12, under which a lookup fails at its first timeout.
fn paper_config() -> Config {
    Config { retries: false, ..chord::config(20) }
}

impl MassFailure {
    /// Returns the ring after the failure, and its members before.
    fn begin(&self) -> (Chord, NodeSet) {
        let mut rng = figure_rng(self.seed, 11, self.per_mille);
        let mut ring =
            Chord::half_up(self.nodes, paper_config(), Workload::NONE, self.seed).converged();
        let initial = ring.members().clone();
        let mut members: Vec<u32> = initial.iter().collect();
        for _ in 0..members.len() as u64 * self.per_mille / 1000 {
            ring.network.crash(members.swap_remove(rng.below(members.len() as u32) as usize));
        }
        (ring, initial)
    }

    /// Looks up keys stored before the failure. A key is lost if its node failed.
    fn look_up_keys(&mut self, budget: u64) {
        let Some(ring) = &mut self.ring else { return };
        for _ in 0..budget.min(self.keys - self.asked) {
            let mut rng = figure_rng(self.seed, 12, self.per_mille << 32 | self.asked);
            let key = Id::random(&mut rng);
            self.lost +=
                u64::from(ring.population().successor(&self.initial, key) != ring.owner(key));
            if let Some(source) = ring.members().choose(&mut rng) {
                ring.start_lookup(source, key);
            }
            self.asked += 1;
        }
    }
}

impl Measurement for MassFailure {
    fn advance(&mut self, budget: u64) -> Progress {
        if self.ring.is_none() {
            let (ring, initial) = self.begin();
            (self.ring, self.initial) = (Some(ring), initial);
        }
        let total = 2 * self.keys;
        let Some(ring) = &mut self.ring else { return Progress { done: 0, total } };
        let stabilization = ring.run_until(STABILIZATION_TIME, budget);
        if !stabilization.is_done() {
            let share = u128::from(self.keys) * u128::from(stabilization.done)
                / u128::from(stabilization.total);
            return Progress { done: share as u64, total };
        }
        if self.asked < self.keys {
            if self.asked == 0 {
                ring.reset_stats();
            }
            self.look_up_keys(budget.min(1000));
            return Progress { done: self.keys + self.asked - 1, total };
        }
        // Wait for the last replies.
        let until = STABILIZATION_TIME + Time::millis(10_000);
        let answered = ring.run_until(until, budget).is_done();
        Progress { done: if answered { total } else { total - 1 }, total }
    }

    fn rows(&self) -> Vec<ResultRow> {
        let Some(ring) = &self.ring else { return Vec::new() };
        let failed = self.lost + ring.stats().lookups.failed;
        let share = ratio(failed.into(), self.asked.into(), 10_000) as i64;
        let tolerance = if self.keys < 10_000 { 250 } else { 100 };
        vec![ResultRow {
            at: self.per_mille,
            cells: vec![compared_cell(share, self.paper, tolerance)],
        }]
    }
}

/// Figure 11: failed nodes per thousand, and failed lookups per ten thousand.
const FIGURE_11: [(u64, i64); 6] =
    [(10, 93), (25, 211), (50, 467), (100, 944), (150, 1466), (200, 2006)];

fn figure_11(size: ExperimentSize, seed: u64) -> Vec<Box<dyn Measurement>> {
    let (points, nodes, keys) = match size {
        ExperimentSize::Small => (&FIGURE_11[3..4], 1_500, 4_000),
        ExperimentSize::Full => (&FIGURE_11[..], 10_000, 100_000),
    };
    let run = |&(per_mille, paper): &(u64, i64)| -> Box<dyn Measurement> {
        let initial = NodeSet::default();
        let ring = None;
        let lost = 0;
        let asked = 0;
        Box::new(MassFailure { per_mille, paper, nodes, keys, seed, ring, initial, lost, asked })
    };
    points.iter().map(run).collect()
}

/// The number of nodes in figure 12.
const CHURN_NODES: u32 = 500;

/// Measures failed lookups under continuous churn, over several consecutive runs.
struct ChurnRuns {
    rate: u32,
    paper: i64,
    seed: u64,
    runs: u64,
    duration: Time,
    ring: Option<Chord>,
    finished: u64,
    failed: u64,
    lookups: u64,
}

impl Measurement for ChurnRuns {
    fn advance(&mut self, budget: u64) -> Progress {
        let session = Time::millis(u64::from(CHURN_NODES) * 1_000_000 / u64::from(self.rate));
        let workload = Workload::churn(session).with_lookups(Time::millis(1_000));
        let new =
            || Chord::half_up(CHURN_NODES, paper_config(), workload, self.seed + self.finished);
        let ring = self.ring.get_or_insert_with(new);
        let here = ring.run_until(self.duration, budget);
        let mut done = self.finished * self.duration.0 + here.done;
        if here.is_done() {
            self.failed += ring.stats().lookups.failed;
            self.lookups += ring.stats().lookups.total();
            self.finished += 1;
            self.ring = None;
            done = self.finished * self.duration.0;
        }
        Progress { done, total: self.runs * self.duration.0 }
    }

    fn rows(&self) -> Vec<ResultRow> {
        let share = ratio(self.failed.into(), self.lookups.into(), 10_000) as i64;
        let at = u64::from(self.rate) / 10;
        // Allow a factor of 1.5, or the width of the paper's own confidence intervals.
        let tolerance = if self.runs < 3 { self.paper / 2 } else { self.paper / 3 }.max(26);
        vec![ResultRow { at, cells: vec![compared_cell(share, self.paper, tolerance)] }]
    }
}

/// Figure 12: joins (and as many failures) per 1,000 s, and failed lookups per ten thousand.
const FIGURE_12: [(u32, i64); 4] = [(10, 30), (20, 95), (50, 245), (100, 645)];

fn figure_12(size: ExperimentSize, seed: u64) -> Vec<Box<dyn Measurement>> {
    let (points, runs, duration) = match size {
        ExperimentSize::Small => (&FIGURE_12[2..3], 1, Time::millis(2_400_000)),
        ExperimentSize::Full => (&FIGURE_12[..], 10, Time::millis(7_200_000)),
    };
    let run = |&(rate, paper): &(u32, i64)| -> Box<dyn Measurement> {
        let (finished, failed, lookups) = (0, 0, 0);
        let ring = None;
        Box::new(ChurnRuns { rate, paper, seed, runs, duration, ring, finished, failed, lookups })
    };
    points.iter().map(run).collect()
}
