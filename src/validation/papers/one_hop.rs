//! Compares measurements of One-Hop with the verifiable claims of its papers and with this
//! project's own formulas. The figures of the papers' evaluation were not available, so none is
//! quoted.

use super::series::{
    Measurement, MeasurementSeries, compared_cell, from_integer, from_thousandths, measured_cell,
};
use super::{ExperimentSize, Heading, PaperFigure, ResultRow, XAxis};
use bivalent_engine::sim::Time;
use bivalent_overlay::Progress;
use bivalent_overlay::measure::ratio;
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
        start: |size, seed| MeasurementSeries::start(EVENTS, events(size, seed)),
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
        start: |size, seed| MeasurementSeries::start(FAILURES, failures(size, seed)),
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
        start: |size, seed| MeasurementSeries::start(BANDWIDTH, bandwidth(size, seed)),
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
        start: |size, seed| MeasurementSeries::start(TWO_HOPS, two_hops(size, seed)),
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

/// A One-Hop simulation that is measured after a warm-up.
struct SteadyStateRun {
    at: u64,
    settings: Settings,
    span: Time,
    system: Option<OneHop>,
    warm: bool,
    events: u32,
    steps: u64,
    rows: fn(&SteadyStateRun, &OneHop) -> Vec<ResultRow>,
}

/// The warm-up time, by which the first events have reached every node.
const WARM_UP: Time = Time::millis(150_000);

impl SteadyStateRun {
    fn run(
        at: u64,
        settings: Settings,
        span: Time,
        rows: fn(&SteadyStateRun, &OneHop) -> Vec<ResultRow>,
    ) -> Box<dyn Measurement> {
        Box::new(Self { at, settings, span, system: None, warm: false, events: 0, steps: 0, rows })
    }

    /// Returns the simulator's steps per node and hour, in ten-thousandths.
    fn steps_per_node_hour(&self, system: &OneHop) -> i64 {
        let steps = u128::from(system.done() - self.steps) * 3_600_000_000;
        let spent = u128::from(self.span.0) * u128::from(system.live().max(1));
        ratio(steps, spent, 10_000) as i64
    }

    /// Returns the membership events per 1,000 s.
    fn rate(&self, system: &OneHop) -> u64 {
        u64::from(system.history().len() - self.events) * 1_000_000_000 / self.span.0
    }

    /// Returns the predicted share of lookups whose first attempt fails, in parts per million:
    /// event rate times mean propagation delay, divided by the number of nodes.
    fn predicted(&self, system: &OneHop) -> i64 {
        let unheard = u128::from(self.rate(system)) * u128::from(system.spread().mean_delay().0);
        // Convert from thousandths times microseconds to parts per million.
        (unheard / 1000 / u128::from(system.live().max(1))) as i64
    }
}

impl Measurement for SteadyStateRun {
    fn advance(&mut self, budget: u64) -> Progress {
        let settings = &self.settings;
        let system = self.system.get_or_insert_with(|| OneHop::new(settings.clone()));
        let until = WARM_UP + self.span;
        if !self.warm {
            let Progress { done, total } = system.run_until(WARM_UP, budget);
            if done < total {
                return Progress { done, total: until.0 };
            }
            self.warm = true;
            system.reset_statistics();
            (self.events, self.steps) = (system.history().len(), system.done());
        }
        system.run_until(until, budget)
    }

    fn rows(&self) -> Vec<ResultRow> {
        self.system.as_ref().map(|system| (self.rows)(self, system)).unwrap_or_default()
    }
}

fn seconds(time: Time) -> i64 {
    (time.0 / 100) as i64
}

fn per_node(bytes: u64, system: &OneHop) -> i64 {
    from_thousandths(bytes * 1000 / u64::from(system.live().max(1)))
}

fn events(size: ExperimentSize, seed: u64) -> Vec<Box<dyn Measurement>> {
    let sizes: &[(u32, u64)] = match size {
        ExperimentSize::Small => &[(2_000, 3_000), (18_000, 400)],
        ExperimentSize::Full => &[(1_000, 7_200), (10_000, 1_800), (100_000, 600), (1_000_000, 60)],
    };
    let run = |&(nodes, span): &(u32, u64)| {
        let settings = Settings { seed, ..Settings::for_nodes(nodes) };
        SteadyStateRun::run(nodes.into(), settings, Time::millis(span * 1000), |run, system| {
            let rate = from_thousandths(run.rate(system));
            let events = match run.at {
                100_000 => compared_cell(rate, 191_600, 19_160),
                _ => measured_cell(rate),
            };
            let delay = measured_cell(seconds(system.spread().mean_delay()));
            let bytes = measured_cell(per_node(system.table_bytes(), system));
            let steps = measured_cell(run.steps_per_node_hour(system));
            vec![ResultRow { at: run.at, cells: vec![events, delay, bytes, steps] }]
        })
    };
    sizes.iter().map(run).collect()
}

fn failures(size: ExperimentSize, seed: u64) -> Vec<Box<dyn Measurement>> {
    let (nodes, span, times): (_, _, &[u64]) = match size {
        ExperimentSize::Small => (1_000, 3_000_000, &[10, 80]),
        ExperimentSize::Full => (20_000, 1_800_000, &[5, 10, 20, 40, 60, 80, 90]),
    };
    let run = |&t_big: &u64| {
        let t_big = Time::millis(t_big * 1000);
        let settings = Settings { t_big, lookups: 1000, seed, ..Settings::for_nodes(nodes) };
        SteadyStateRun::run(t_big.0 / 1_000_000, settings, Time::millis(span), |run, system| {
            let cells = vec![
                measured_cell(seconds(system.spread().mean_delay())),
                measured_cell(system.lookups().failed_in_a_million() as i64),
                measured_cell(run.predicted(system)),
            ];
            vec![ResultRow { at: run.at, cells }]
        })
    };
    times.iter().map(run).collect()
}

fn bandwidth(size: ExperimentSize, seed: u64) -> Vec<Box<dyn Measurement>> {
    let (nodes, span) =
        if size == ExperimentSize::Small { (2_000, 1_200_000) } else { (100_000, 600_000) };
    let settings = Settings { seed, ..Settings::for_nodes(nodes) };
    vec![SteadyStateRun::run(0, settings, Time::millis(span), |run, system| {
        let settings = system.settings();
        let row = |role: Role| {
            let rate =
                |up| measured_cell(from_thousandths(system.traffic().rate(role, up, settings)));
            let formula =
                measured_cell(from_thousandths(formula(role, settings, run.rate(system))));
            ResultRow { at: role as u64, cells: vec![rate(true), formula, rate(false)] }
        };
        Role::ALL.into_iter().map(row).collect()
    })]
}

fn two_hops(size: ExperimentSize, seed: u64) -> Vec<Box<dyn Measurement>> {
    let (nodes, span) =
        if size == ExperimentSize::Small { (2_000, 600_000) } else { (100_000, 300_000) };
    let run = |&some: &u32| {
        let representatives = Some(some).filter(|&some| some > 0);
        let settings = Settings { representatives, seed, ..Settings::for_nodes(nodes) };
        SteadyStateRun::run(some.into(), settings, Time::millis(span), |run, system| {
            let hops = &system.lookups().hops;
            let asked: u64 = hops.iter().sum();
            let weighed: u64 = hops.iter().enumerate().map(|(hop, times)| hop as u64 * times).sum();
            let sent = system.traffic().rate(Role::Ordinary, true, system.settings());
            let cells = vec![
                measured_cell(from_integer(
                    system.table_entries() / u64::from(system.live().max(1)),
                )),
                measured_cell(from_thousandths(sent)),
                measured_cell(system.lookups().failed_in_a_million() as i64),
                measured_cell(from_thousandths(weighed * 1000 / asked.max(1))),
            ];
            vec![ResultRow { at: run.at, cells }]
        })
    };
    [0, 2, 5, 10].iter().map(run).collect()
}
