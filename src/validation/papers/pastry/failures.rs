//! Figures 9 and 10, and the cost of repair.

use super::steps::{build_by_joins, compare_with_ideal, look_up, mean_hops};
use super::{CONTACT, PAPER, default_settings};
use crate::papers::cells::{compared_cell, from_ratio, measured_cell, published_cell};
use crate::papers::{
    ExperimentSize, Heading, PaperFigure, ProgressMeter, ResultRow, ResultTable, XAxis,
};
use bivalent_engine::sim::{KeyedRng, RngStream};
use bivalent_overlay::pastry::{
    Aim, Fallback, Heuristic, Job, Keys, Lookups, Pastry, Quality, Settings, Upkeep,
};
use bivalent_wire::phrase;
use std::cell::RefCell;

pub(super) const FIGURES: &[PaperFigure] = &[
    PaperFigure {
        name: "pastry-figure-9",
        title: phrase!(
            "Pastry, figure 9: routing tables before and after 500 of 5,000 fail",
            "Pastry 图 9：5,000 个节点中 500 个失效前后的路由表质量",
        ),
        source: PAPER,
        setup: phrase!(
            "5,000 nodes built by joins; 500 fail silently, then every node repairs its tables. After the repair only entries that were used count, scaled to a full row.",
            "5,000 个通过加入构成的节点，500 个静默失效，随后全体修复；修复后只统计用到过的表项，并折算为整行。",
        ),
        x_axis: XAxis::Linear(phrase!("row", "行")),
        experiment: figure_9,
    },
    PaperFigure {
        name: "pastry-figure-10",
        title: phrase!(
            "Pastry, figure 10: hops when 500 of 5,000 fail",
            "Pastry 图 10：5,000 个节点中 500 个失效时的跳数",
        ),
        source: PAPER,
        setup: phrase!(
            "Random keys, each looked up from two nodes; a lookup ends at the first of the five closest, and the rare case picks any eligible node.",
            "随机键，每个键由两个节点查找；到达五个最近节点中的第一个即结束，罕见情形任取一个合格节点。",
        ),
        x_axis: XAxis::Categorical(phrase!("stage", "阶段"), STAGES),
        experiment: figure_10,
    },
    PaperFigure {
        name: "pastry-repair",
        title: phrase!(
            "Pastry, section 3.4: repair requests per failed node",
            "Pastry 3.4 节：修复一个失效节点所用的请求数",
        ),
        source: PAPER,
        setup: phrase!(
            "The repair in figure 10: requests sent, counted in several ways.",
            "图 10 的修复：按几种统计方式计算所发的请求数。",
        ),
        x_axis: XAxis::Categorical(phrase!("what is counted", "统计对象"), COUNTED),
        experiment: repair,
    },
];

/// The measurements before the failures, after them, or after the repair.
#[derive(Clone)]
struct Stage {
    mean_hops: i64,
    /// The quality of the first three rows of the routing tables.
    quality: Vec<Quality>,
}

/// The RNG key for choosing the nodes that fail.
const FAILURE_KEY: u64 = 0x6661;

/// Returns lookups of random keys, each from two nodes.
fn paired_lookups(count: u64) -> Lookups {
    Lookups::new(Keys::Uniform, count).per_key(2)
}

/// The repaired network, and the three stages.
type Experiment = (Pastry, [Stage; 3]);

thread_local! {
    /// The latest experiment, after its size and its seed.
    static LATEST: RefCell<Option<(ExperimentSize, u64, Experiment)>> = const { RefCell::new(None) };
}

/// Returns the experiment behind figures 9 and 10 and the repair cost. It runs once for all three.
fn failures(size: ExperimentSize, seed: u64, meter: ProgressMeter) -> Experiment {
    LATEST.with_borrow_mut(|latest| {
        latest.take_if(|it| (it.0, it.1) != (size, seed));
        let run = || (size, seed, fail_and_repair(size, seed, meter));
        let (.., experiment) = latest.get_or_insert_with(run);
        experiment.clone()
    })
}

/// Makes 500 of 5,000 nodes fail silently, and has the others repair their tables.
fn fail_and_repair(size: ExperimentSize, seed: u64, meter: ProgressMeter) -> Experiment {
    let aim = Aim::Replica { k: 5, heuristic: Heuristic::Plain };
    let without_repair = Settings {
        contact: CONTACT,
        fallback: Fallback::Any,
        aim,
        repair: false,
        ..default_settings(seed)
    };
    let with_repair = Settings { repair: true, ..without_repair.clone() };
    let lookups = if size == ExperimentSize::Small { 40_000 } else { 200_000 };
    let measure = |pastry: &mut Pastry, lookups, only_used, meter| Stage {
        mean_hops: mean_hops(&look_up(pastry, paired_lookups(lookups), meter)),
        quality: compare_with_ideal(pastry, 3, only_used),
    };
    let [joining, intact, damaged, repairing, after_repair] = meter.parts();

    let mut pastry = build_by_joins(without_repair, 5_000, joining);
    let before = measure(&mut pastry, lookups, false, intact);

    let mut rng = KeyedRng::keyed(seed, RngStream::Workload, 0, FAILURE_KEY);
    for _ in 0..FAILED {
        if let Some(node) = pastry.members().choose(&mut rng) {
            pastry.network.crash(node);
        }
    }
    let after = measure(&mut pastry, lookups, false, damaged);

    pastry.set(with_repair);
    pastry.track_used_entries();
    pastry.network.reset_traffic();
    let mut upkeep = Upkeep::default();
    repairing.complete(|budget| upkeep.advance(&mut pastry, budget));
    // Use the paper's number of lookups, because only entries that are used get repaired.
    let repaired = measure(&mut pastry, 200_000, true, after_repair);
    (pastry, [before, after, repaired])
}

const FAILED: u32 = 500;

/// Figure 9: for each routing table row, the optimal and sub-optimal entries before the failures,
/// and the optimal ones after the failures and after the repair, in hundredths.
const FIGURE_9: [[i64; 4]; 3] =
    [[1419, 81, 1297, 1327], [1421, 79, 1284, 1396], [1038, 4, 937, 979]];

fn figure_9(size: ExperimentSize, seed: u64, meter: ProgressMeter) -> ResultTable {
    let (_, stages) = failures(size, seed, meter);
    let row = |row: usize| {
        let [before, after, repaired] = stages.each_ref().map(|stage| &stage.quality[row]);
        // Scale the counts of used entries up to a full row.
        let scaled = |it: &Quality| {
            let nodes = u128::from(5_000 - FAILED);
            let used = u128::from(it.all() - it.empty).max(1);
            let whole = nodes * 15 - u128::from(it.empty);
            from_ratio(u128::from(it.optimal) * whole, used * nodes)
        };
        let measured = [
            from_ratio(before.optimal, 5_000_u32),
            from_ratio(before.suboptimal, 5_000_u32),
            from_ratio(after.optimal, 5_000 - FAILED),
            scaled(repaired),
        ];
        let cells = measured.into_iter().enumerate().map(|(nth, measured)| {
            published_cell(measured, FIGURE_9[row][nth] * 100, (nth < 3).then_some(3_000))
        });
        ResultRow { at: row as u64, cells: cells.collect() }
    };
    ResultTable {
        columns: vec![
            Heading::new(phrase!("optimal before", "失效前最优")),
            Heading::new(phrase!("sub-optimal before", "失效前次优")),
            Heading::new(phrase!("optimal after the failures", "失效后最优")),
            Heading::new(phrase!("optimal after the repair", "修复后最优")),
        ],
        rows: (0..3).map(row).collect(),
        notes: vec![phrase!(
            "After the failures, the paper's bars show 0.16 missing entries in row 0, where a tenth of 15 is expected. The optimal entries agree, so the other colours may count something else. After the repair, the paper's row 2 shows missing entries that its text says were all recovered; that column is not checked.",
            "失效之后，论文第 0 行的柱形显示缺失 0.16 项，而按失效一成应约为 1.5 项：最优项数一致，\
             其余颜色可能另有所指。修复之后，论文第 2 行仍显示缺失项，而正文称已全部恢复；该列不作检验。",
        )],
    }
}

/// Figure 10's printed values, in ten-thousandths.
const FIGURE_10: [i64; 3] = [27_300, 29_600, 27_400];

const STAGES: &[Heading] = &[
    Heading::new(phrase!("no failure", "无失效")),
    Heading::new(phrase!("failures, no repair", "失效未修复")),
    Heading::new(phrase!("with repair", "有修复")),
];

fn figure_10(size: ExperimentSize, seed: u64, meter: ProgressMeter) -> ResultTable {
    let (_, stages) = failures(size, seed, meter);
    let row = |(nth, paper): (usize, &i64)| ResultRow {
        at: nth as u64,
        cells: vec![compared_cell(stages[nth].mean_hops, *paper, 500)],
    };
    ResultTable {
        columns: vec![Heading::new(phrase!("average hops", "平均跳数"))],
        rows: FIGURE_10.iter().enumerate().map(row).collect(),
        notes: vec![phrase!(
            "Routed to the closest node instead of the first of the five closest, the same network takes 3.0 and 3.3 hops; with the numerically closest in the rare case, 2.62 and 2.74. The paper's numbers need both interpretations. A timeout is not a hop.",
            "若路由到最近节点而非五个最近节点中的第一个，同一网络需 3.0 与 3.3 跳；\
             若罕见情形取数值最近者，则为 2.62 与 2.74。论文的数字需要同时采用这两种解读。超时不计为一跳。",
        )],
    }
}

/// Possible ways to count repair requests. The last comes closest to the paper's number.
const COUNTED: &[Heading] = &[
    Heading::new(phrase!("leaf sets", "叶集")),
    Heading::new(phrase!("routing tables", "路由表")),
    Heading::new(phrase!("neighbourhoods", "邻居集")),
    Heading::new(phrase!("all of these", "以上全部")),
    Heading::new(phrase!("all except liveness probes", "除存活探测以外的全部"))
        .with_json_name("all but checks of who is there"),
    Heading::new(phrase!(
        "leaf sets and entries, up to the first reply",
        "叶集与路由表项，至首个应答"
    ))
    .with_json_name("leaf sets and entries, to the first answer"),
    Heading::new(phrase!("the same, once all entries were used", "同上，表项全部用过之后")),
];

fn repair(size: ExperimentSize, seed: u64, meter: ProgressMeter) -> ResultTable {
    let [repairing, routing] = meter.parts();
    let (mut pastry, _) = failures(size, seed, repairing);
    let first = pastry.repairs();
    // Continue until nearly every entry has been used.
    let more = if size == ExperimentSize::Small { 800_000 } else { 1_800_000 };
    look_up(&mut pastry, paired_lookups(more), routing);

    let each = |requests: u64| from_ratio(requests, FAILED);
    let cells = [
        measured_cell(each(first.leaves)),
        measured_cell(each(first.entries)),
        measured_cell(each(first.neighbours)),
        published_cell(each(first.all()), 570_000, None),
        published_cell(each(first.all() - first.checks), 570_000, None),
        published_cell(each(first.until_answered), 570_000, None),
        compared_cell(each(pastry.repairs().until_answered), 570_000, 85_500),
    ];
    let row = |(at, cell)| ResultRow { at, cells: vec![cell] };
    ResultTable {
        columns: vec![
            Heading::new(phrase!("requests per failed node", "每个失效节点的请求数"))
                .with_json_name("requests for each failed node"),
        ],
        rows: (0..).zip(cells).map(row).collect(),
        notes: vec![phrase!(
            "The paper reports 57 on average but does not say what it counts. A full repair sends far more requests: a node keeps asking until it finds a replacement or has no node left to ask (often no replacement exists), and probes each candidate. The closest match counts leaf set and entry requests up to the first reply, once all entries have been used: a failed node appears in 16 leaf sets and about 42 routing tables, 58 in total.",
            "论文给出平均 57，但没有说明统计了什么。一次修复的全部请求要多得多：它会一直询问，\
             直到找到节点或无人可问（常常本来就没有），并且先确认被提到的节点是否存活。\
             接近论文的是叶集与表项的请求，数到首个应答为止，且表项都已用过：\
             每个失效节点出现在 16 个叶集与约 42 个路由表中，合计 58。",
        )],
    }
}
