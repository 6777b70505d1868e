//! Compares measurements of One-Hop with the verifiable claims of its papers and with this
//! project's own formulas. The figures of the papers' evaluation were not available, so none is
//! quoted.

use super::cells::{compared_cell, from_integer, from_ratio, from_thousandths, measured_cell};
use super::{ExperimentSize, Heading, PaperFigure, ProgressMeter, ResultRow, ResultTable, XAxis};
use bivalent_engine::sim::Time;
use bivalent_overlay::one_hop::{OneHop, Role, Settings, formula};
use bivalent_wire::phrase;

const SOURCE: &str = "Gupta, Liskov, Rodrigues, One Hop Lookups, HotOS 2003; NSDI 2004";

pub(super) const FIGURES: &[PaperFigure] = &[
    PaperFigure {
        name: "one-hop-events",
        title: phrase!("One-Hop: membership changes per second", "One-Hop：每秒成员变更次数"),
        source: SOURCE,
        setup: phrase!(
            "Exponential sessions of 2.9 hours on average, an arrival and a departure each; the paper says about 19 at 100,000 nodes",
            "会话时长服从均值 2.9 小时的指数分布，每次会话含一次加入与一次离开；论文称 10 万节点时约为 19"
        ),
        x_axis: XAxis::Logarithmic(phrase!("nodes", "节点")),
        experiment: events,
    },
    PaperFigure {
        name: "one-hop-failures",
        title: phrase!("One-Hop: first-attempt lookup failures", "One-Hop：首次尝试失败的查找"),
        source: SOURCE,
        setup: phrase!(
            "t_big varies the time an event takes to reach every node; the measurements are shown next to this project's formula r t / N: 1 % at 52 s",
            "通过 t_big 改变事件传遍全体所需的时间；测量值旁为本项目的公式 r t / N：52 秒时为 1%"
        ),
        x_axis: XAxis::Linear(phrase!("t_big in seconds", "t_big（秒）")),
        experiment: failures,
    },
    PaperFigure {
        name: "one-hop-bandwidth",
        title: phrase!("One-Hop: bytes per second by role", "One-Hop：各角色每秒字节数"),
        source: SOURCE,
        setup: phrase!(
            "10 bytes per event and 20 per message are from memory, not checked against the paper; the formula is this project's",
            "每事件 10 字节、每消息 20 字节出自记忆而非论文原文，公式为本项目所推"
        ),
        x_axis: XAxis::Categorical(phrase!("role", "角色"), ROLES),
        experiment: bandwidth,
    },
    PaperFigure {
        name: "one-hop-two-hops",
        title: phrase!("One-Hop: the two-hop scheme", "One-Hop：两跳方案"),
        source: SOURCE,
        setup: phrase!(
            "A node knows its own slice and this many representatives of each other slice; 0 means that every node knows every other",
            "节点只知道本切片成员及其他每个切片的若干代表；0 表示知道所有节点"
        ),
        x_axis: XAxis::Linear(phrase!("representatives", "代表数")),
        experiment: two_hops,
    },
];

const EVENTS: &[Heading] = &[
    Heading::new(phrase!("events per second", "每秒事件数")).with_json_name("events a second"),
    Heading::new(phrase!("mean dissemination time, s", "平均传播时间（秒）"))
        .with_json_name("mean time to hear, s"),
    Heading::new(phrase!("bytes per node", "每节点字节数")).with_json_name("bytes a node"),
    Heading::new(phrase!("simulator steps per node and hour", "模拟器步数（每节点每小时）"))
        .with_json_name("steps of the simulator, a node and hour"),
];
const FAILURES: &[Heading] = &[
    Heading::new(phrase!("mean dissemination time, s", "平均传播时间（秒）"))
        .with_json_name("mean time to hear, s"),
    Heading::new(phrase!("first attempt failed, %", "首次失败百分比"))
        .with_json_name("percent failed at first"),
    Heading::new(phrase!("r t / N, percent", "r t / N（百分比）")),
];
const ROLES: &[Heading] = &[
    Heading::new(phrase!("ordinary node", "普通节点")),
    Heading::new(phrase!("unit leader", "单元领导者")),
    Heading::new(phrase!("slice leader", "切片领导者")),
];
const BANDWIDTH: &[Heading] = &[
    Heading::new(phrase!("sent", "发送")),
    Heading::new(phrase!("formula", "公式")),
    Heading::new(phrase!("received", "接收")),
];
const TWO_HOPS: &[Heading] = &[
    Heading::new(phrase!("entries per node", "每节点表项数")).with_json_name("entries a node"),
    Heading::new(phrase!("bytes sent by an ordinary node", "普通节点每秒发送字节数")),
    Heading::new(phrase!("first attempt failed, %", "首次失败百分比"))
        .with_json_name("percent failed at first"),
    Heading::new(phrase!("hops", "跳数")),
];

/// A One-Hop simulation that was measured after a warm-up.
struct SteadyStateRun {
    system: OneHop,
    /// The membership events per 1,000 s.
    rate: u64,
    /// The simulator's steps per node and hour, in ten-thousandths.
    steps_per_node_hour: i64,
}

/// The warm-up time, by which the first events have reached every node.
const WARM_UP: Time = Time::millis(150_000);

impl SteadyStateRun {
    fn measure(settings: Settings, span: Time, meter: ProgressMeter) -> Self {
        let [warming, measuring] = meter.parts();
        let mut system = OneHop::new(settings);
        warming.complete(|budget| system.run_until(WARM_UP, budget));
        system.reset_statistics();
        let (events, steps) = (system.history().len(), system.done());
        measuring.complete(|budget| system.run_until(WARM_UP + span, budget));

        let rate = u64::from(system.history().len() - events) * 1_000_000_000 / span.0;
        let steps = u128::from(system.done() - steps) * 3_600_000_000;
        let spent = u128::from(span.0) * u128::from(system.live().max(1));
        Self { system, rate, steps_per_node_hour: from_ratio(steps, spent) }
    }
}

fn seconds(time: Time) -> i64 {
    (time.0 / 100) as i64
}

fn per_node(bytes: u64, system: &OneHop) -> i64 {
    from_thousandths(bytes * 1000 / u64::from(system.live().max(1)))
}

fn events(size: ExperimentSize, seed: u64, meter: ProgressMeter) -> ResultTable {
    let sizes: &[(u32, u64)] = match size {
        ExperimentSize::Small => &[(2_000, 3_000), (18_000, 400)],
        ExperimentSize::Full => &[(1_000, 7_200), (10_000, 1_800), (100_000, 600), (1_000_000, 60)],
    };
    let mut rows = Vec::new();
    for (&(nodes, span), meter) in meter.split(sizes) {
        let settings = Settings { seed, ..Settings::for_nodes(nodes) };
        let run = SteadyStateRun::measure(settings, Time::millis(span * 1000), meter);
        let rate = from_thousandths(run.rate);
        let events = match nodes {
            100_000 => compared_cell(rate, 191_600, 19_160),
            _ => measured_cell(rate),
        };
        let delay = measured_cell(seconds(run.system.spread().mean_delay()));
        let bytes = measured_cell(per_node(run.system.table_bytes(), &run.system));
        let steps = measured_cell(run.steps_per_node_hour);
        rows.push(ResultRow { at: nodes.into(), cells: vec![events, delay, bytes, steps] });
    }
    ResultTable::new(EVENTS, rows)
}

fn failures(size: ExperimentSize, seed: u64, meter: ProgressMeter) -> ResultTable {
    let (nodes, span, times): (_, _, &[u64]) = match size {
        ExperimentSize::Small => (1_000, 3_000_000, &[10, 80]),
        ExperimentSize::Full => (20_000, 1_800_000, &[5, 10, 20, 40, 60, 80, 90]),
    };
    let mut rows = Vec::new();
    for (&at, meter) in meter.split(times) {
        let t_big = Time::millis(at * 1000);
        let settings = Settings { t_big, lookups: 1000, seed, ..Settings::for_nodes(nodes) };
        let run = SteadyStateRun::measure(settings, Time::millis(span), meter);
        let cells = vec![
            measured_cell(seconds(run.system.spread().mean_delay())),
            measured_cell(run.system.lookups().failed_in_a_million() as i64),
            measured_cell(run.system.predicted_failures(run.rate) as i64),
        ];
        rows.push(ResultRow { at, cells });
    }
    ResultTable::new(FAILURES, rows)
}

fn bandwidth(size: ExperimentSize, seed: u64, meter: ProgressMeter) -> ResultTable {
    let (nodes, span) =
        if size == ExperimentSize::Small { (2_000, 1_200_000) } else { (100_000, 600_000) };
    let settings = Settings { seed, ..Settings::for_nodes(nodes) };
    let run = SteadyStateRun::measure(settings, Time::millis(span), meter);
    let (settings, traffic) = (run.system.settings(), run.system.traffic());
    let row = |role: Role| {
        let rate = |up| measured_cell(from_thousandths(traffic.rate(role, up, settings)));
        let formula = measured_cell(from_thousandths(formula(role, settings, run.rate)));
        ResultRow { at: role as u64, cells: vec![rate(true), formula, rate(false)] }
    };
    ResultTable::new(BANDWIDTH, Role::ALL.map(row).into())
}

fn two_hops(size: ExperimentSize, seed: u64, meter: ProgressMeter) -> ResultTable {
    let (nodes, span) =
        if size == ExperimentSize::Small { (2_000, 600_000) } else { (100_000, 300_000) };
    let mut rows = Vec::new();
    for (count, meter) in meter.split([0_u32, 2, 5, 10]) {
        let representatives = (count > 0).then_some(count);
        let settings = Settings { representatives, seed, ..Settings::for_nodes(nodes) };
        let system = SteadyStateRun::measure(settings, Time::millis(span), meter).system;
        let lookups = system.lookups();
        let found: u64 = lookups.hops.iter().sum();
        let sent = system.traffic().rate(Role::Ordinary, true, system.settings());
        let cells = vec![
            measured_cell(from_integer(system.table_entries() / u64::from(system.live().max(1)))),
            measured_cell(from_thousandths(sent)),
            measured_cell(lookups.failed_in_a_million() as i64),
            measured_cell(from_thousandths(lookups.all_hops() * 1000 / found.max(1))),
        ];
        rows.push(ResultRow { at: count.into(), cells });
    }
    ResultTable::new(TWO_HOPS, rows)
}
