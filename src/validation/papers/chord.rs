//! The figures of the Chord paper (SIGCOMM 2001).

use super::cells::{
    compared_cell, compared_integers, from_integer, from_ratio, from_thousandths, measured_cell,
    published_cell,
};
use super::{ExperimentSize, Heading, PaperFigure, ProgressMeter, ResultRow, ResultTable, XAxis};
use bivalent_engine::sim::{KeyedRng, RngStream, Time};
use bivalent_overlay::chord::node::Config;
use bivalent_overlay::chord::{self, Balance, Chord, keys_per_node};
use bivalent_overlay::dht::Workload;
use bivalent_overlay::id::Id;
use bivalent_overlay::measure::Histogram;
use bivalent_overlay::plane::Position;
use bivalent_overlay::population::Population;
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
        experiment: figure_8a,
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
        experiment: figure_8b,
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
        experiment: figure_9,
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
        experiment: figure_10a,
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
        experiment: figure_10b,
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
        experiment: figure_11,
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
        experiment: figure_12,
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

/// The number of physical nodes in the load balance experiments.
const LOAD_BALANCE_NODES: u32 = 10_000;

/// Measures the number of keys per node over repeated random assignments, for the row `at`.
fn load_balance(at: u64, virtual_nodes: u32, keys: u32, repeats: u64, seed: u64) -> Balance {
    let mut loads = Vec::new();
    for nth in 0..repeats {
        let mut rng = figure_rng(seed, 8, at << 16 | nth);
        loads.extend(keys_per_node(LOAD_BALANCE_NODES, virtual_nodes, keys, &mut rng));
    }
    Balance::of(loads)
}

/// Figure 8(a): the 99th percentile of keys per node, for 100,000 to 1,000,000 keys.
const FIGURE_8A: [u64; 10] = [48, 91, 138, 181, 228, 273, 320, 364, 411, 463];

fn figure_8a(size: ExperimentSize, seed: u64, meter: ProgressMeter) -> ResultTable {
    let (steps, repeats): (&[u32], _) = match size {
        ExperimentSize::Small => (&[1, 3], 2),
        ExperimentSize::Full => (&[1, 2, 3, 4, 5, 6, 7, 8, 9, 10], 20),
    };
    let mut rows = Vec::new();
    for (&step, _) in meter.split(steps) {
        let keys = step * 100_000;
        let balance = load_balance(keys.into(), 1, keys, repeats, seed);
        let p1 = if keys == 1_000_000 { 1 } else { 0 };
        let p99 = from_integer(FIGURE_8A[step as usize - 1]);
        let cells = vec![
            measured_cell(from_thousandths(balance.mean)),
            compared_integers(balance.p1.into(), p1, 1),
            compared_cell(from_integer(balance.p99.into()), p99, p99 / 12),
        ];
        rows.push(ResultRow { at: keys.into(), cells });
    }
    ResultTable::new(SPREAD, rows)
}

fn figure_8b(_: ExperimentSize, seed: u64, _: ProgressMeter) -> ResultTable {
    let balance = load_balance(500_000, 1, 500_000, 1, seed);
    let cells = vec![
        compared_integers(balance.p99.into(), 230, 20),
        // The maximum of one random sample is not comparable with that of another.
        published_cell(from_integer(balance.max.into()), from_integer(457), None),
        measured_cell(from_ratio(balance.empty, LOAD_BALANCE_NODES)),
    ];
    ResultTable::new(MAX_LOAD, vec![ResultRow { at: 500_000, cells }])
}

/// Figure 9: the number of virtual nodes, and the 1st and 99th percentiles.
const FIGURE_9: [(u64, u64, u64); 5] =
    [(1, 0, 477), (2, 7, 347), (5, 24, 220), (10, 38, 186), (20, 50, 161)];

fn figure_9(size: ExperimentSize, seed: u64, meter: ProgressMeter) -> ResultTable {
    let (some, repeats) = match size {
        ExperimentSize::Small => (3, 1),
        ExperimentSize::Full => (5, 5),
    };
    let mut rows = Vec::new();
    for (&(virtual_nodes, p1, p99), _) in meter.split(&FIGURE_9[..some]) {
        let balance = load_balance(virtual_nodes, virtual_nodes as u32, 1_000_000, repeats, seed);
        let p99 = from_integer(p99);
        let cells = vec![
            measured_cell(from_thousandths(balance.mean)),
            compared_integers(balance.p1.into(), p1, 4),
            compared_cell(from_integer(balance.p99.into()), p99, p99 / 10),
        ];
        rows.push(ResultRow { at: virtual_nodes, cells });
    }
    ResultTable::new(SPREAD, rows)
}

/// Measures lookup path lengths on static rings of 2^`bits` nodes.
fn path_lengths(bits: u32, lookups: u64, seed: u64) -> Histogram {
    let nodes = 1 << bits;
    // Average over several small rings, because the placement of 64 nodes shifts the mean by 0.1.
    let each = lookups.div_ceil((1 << 12 >> bits).max(1));
    let mut lengths = Histogram::default();
    for nth in 0..lookups.div_ceil(each) {
        let mut rng = figure_rng(seed, 10, u64::from(bits) << 32 | nth);
        let all = (0..nodes).map(|_| (Id::random(&mut rng), Position::default())).collect();
        let ring =
            Chord::new(Population::of(all), chord::config(1), Workload::NONE, seed).converged();
        for _ in 0..each.min(lookups - lengths.total()) {
            let route = ring.network.route(rng.below(nodes), Id::random(&mut rng));
            lengths.add(route.path.len() as u64 - 1);
        }
    }
    lengths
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

fn figure_10a(size: ExperimentSize, seed: u64, meter: ProgressMeter) -> ResultTable {
    let (bits, each): (&[u32], _) = match size {
        ExperimentSize::Small => (&[6, 8, 10, 12], 20_000),
        ExperimentSize::Full => (&[3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14], u64::MAX),
    };
    let mut rows = Vec::new();
    for (&bits, _) in meter.split(bits) {
        let lengths = path_lengths(bits, each.min(100 << bits), seed);
        let (mean, p99) = FIGURE_10A[bits as usize - 3];
        let tolerance = match bits {
            // Below 64 nodes the result depends on how hops are counted, which the paper does not
            // state.
            ..6 => None,
            // With so few nodes their placement shifts the mean by 0.1, and the paper used one
            // sample.
            6..8 => Some(1500),
            _ => Some(1000),
        };
        let cells = vec![
            published_cell(from_thousandths(lengths.mean()), mean * 100, tolerance),
            measured_cell(from_integer(lengths.percentile(1))),
            compared_integers(lengths.percentile(99), p99, 1),
        ];
        rows.push(ResultRow { at: 1 << bits, cells });
    }
    ResultTable::new(SPREAD, rows)
}

/// Figure 10(b): the share of lookups with path lengths 1 to 12, in ten-thousandths.
const FIGURE_10B: [i64; 12] = [33, 180, 571, 1288, 2124, 2254, 1938, 1094, 412, 92, 12, 2];

fn figure_10b(size: ExperimentSize, seed: u64, _: ProgressMeter) -> ResultTable {
    let lookups = if size == ExperimentSize::Small { 30_000 } else { 409_600 };
    let lengths = path_lengths(12, lookups, seed);
    let row = |length: usize| {
        let share = lengths.share(length, 10_000) as i64;
        let cell = match length {
            0 => measured_cell(share),
            _ => compared_cell(share, FIGURE_10B[length - 1], 120),
        };
        ResultRow { at: length as u64, cells: vec![cell] }
    };
    ResultTable::new(DISTRIBUTION, (0..=12).map(row).collect())
}

/// The time that the surviving nodes get to repair the ring, which covers many runs of Chord's
/// stabilization.
const STABILIZATION_TIME: Time = Time::millis(200_000);

/// Returns the rules of figures 11 and 12, under which a lookup fails at its first timeout.
fn paper_config() -> Config {
    Config { retries: false, ..chord::config(20) }
}

/// Returns the share of lookups that fail after `per_mille` of the nodes have failed simultaneously.
fn mass_failure(per_mille: u64, nodes: u32, keys: u64, seed: u64, meter: ProgressMeter) -> i64 {
    let [stabilizing, answering] = meter.parts();
    let mut rng = figure_rng(seed, 11, per_mille);
    let mut ring = Chord::half_up(nodes, paper_config(), Workload::NONE, seed).converged();
    let initial = ring.members().clone();
    let mut members: Vec<u32> = initial.iter().collect();
    for _ in 0..members.len() as u64 * per_mille / 1000 {
        ring.network.crash(members.swap_remove(rng.below(members.len() as u32) as usize));
    }
    stabilizing.complete(|budget| ring.run_until(STABILIZATION_TIME, budget));
    ring.reset_stats();

    // Look up keys stored before the failure. A key is lost if its node failed.
    let mut lost = 0;
    for nth in 0..keys {
        let mut rng = figure_rng(seed, 12, per_mille << 32 | nth);
        let key = Id::random(&mut rng);
        lost += u64::from(ring.population().successor(&initial, key) != ring.owner(key));
        if let Some(source) = ring.members().choose(&mut rng) {
            ring.start_lookup(source, key);
        }
    }
    answering.complete(|budget| ring.run_until(STABILIZATION_TIME + Time::millis(10_000), budget));
    from_ratio(lost + ring.stats().lookups.failed, keys)
}

/// Figure 11: failed nodes per thousand, and failed lookups per ten thousand.
const FIGURE_11: [(u64, i64); 6] =
    [(10, 93), (25, 211), (50, 467), (100, 944), (150, 1466), (200, 2006)];

fn figure_11(size: ExperimentSize, seed: u64, meter: ProgressMeter) -> ResultTable {
    let (points, nodes, keys, tolerance) = match size {
        ExperimentSize::Small => (&FIGURE_11[3..4], 1_500, 4_000, 250),
        ExperimentSize::Full => (&FIGURE_11[..], 10_000, 100_000, 100),
    };
    let mut rows = Vec::new();
    for (&(per_mille, paper), meter) in meter.split(points) {
        let share = mass_failure(per_mille, nodes, keys, seed, meter);
        rows.push(ResultRow { at: per_mille, cells: vec![compared_cell(share, paper, tolerance)] });
    }
    ResultTable::new(FAILED, rows)
}

/// The number of nodes in figure 12.
const CHURN_NODES: u32 = 500;

/// Figure 12: joins (and as many failures) per 1,000 s, and failed lookups per ten thousand.
const FIGURE_12: [(u64, i64); 4] = [(10, 30), (20, 95), (50, 245), (100, 645)];

/// Measures failed lookups under continuous churn, over several consecutive runs.
fn figure_12(size: ExperimentSize, seed: u64, meter: ProgressMeter) -> ResultTable {
    let (points, runs, duration): (_, u32, _) = match size {
        ExperimentSize::Small => (&FIGURE_12[2..3], 1, Time::millis(2_400_000)),
        ExperimentSize::Full => (&FIGURE_12[..], 10, Time::millis(7_200_000)),
    };
    let mut rows = Vec::new();
    for (&(rate, paper), meter) in meter.split(points) {
        let session = Time::millis(u64::from(CHURN_NODES) * 1_000_000 / rate);
        let workload = Workload::churn(session).with_lookups(Time::millis(1_000));
        let (mut failed, mut lookups) = (0, 0);
        for (nth, meter) in meter.split(0..runs) {
            let mut ring =
                Chord::half_up(CHURN_NODES, paper_config(), workload, seed + u64::from(nth));
            meter.complete(|budget| ring.run_until(duration, budget));
            failed += ring.stats().lookups.failed;
            lookups += ring.stats().lookups.total();
        }

        // Allow a factor of 1.5, or the width of the paper's own confidence intervals.
        let tolerance = if runs < 3 { paper / 2 } else { paper / 3 }.max(26);
        let cell = compared_cell(from_ratio(failed, lookups), paper, tolerance);
        rows.push(ResultRow { at: rate / 10, cells: vec![cell] });
    }
    ResultTable::new(FAILED, rows)
}
