//! Figures 7 and 8: the quality of routing tables built by the join protocol.

use super::steps::{build_by_joins, compare_with_ideal, look_up};
use super::{CONTACT, PAPER, default_settings};
use crate::papers::cells::{from_ratio, published_cell};
use crate::papers::{
    ExperimentSize, Heading, PaperFigure, ProgressMeter, ResultRow, ResultTable, XAxis,
};
use bivalent_overlay::pastry::{Aim, Heuristic, JoinMode, Keys, Lookups, Settings, Uptake};
use bivalent_wire::phrase;

pub(super) const FIGURES: &[PaperFigure] = &[
    PaperFigure {
        name: "pastry-figure-7",
        title: phrase!(
            "Pastry, figure 7: routing tables after 5,000 joins",
            "Pastry 图 7：5,000 次加入后的路由表质量",
        ),
        source: PAPER,
        setup: phrase!(
            "Nodes join one by one using messages; each new node's contact is the nearest of four chosen at random. Values are entries out of 15 per row.",
            "节点依次通过消息加入；新节点的联系人是随机抽取的四个节点中最近的。数字为每行 15 项中的项数。",
        ),
        x_axis: XAxis::Linear(phrase!("row", "行")),
        experiment: figure_7,
    },
    PaperFigure {
        name: "pastry-figure-8",
        title: phrase!(
            "Pastry, figure 8: which of five replicas is found",
            "Pastry 图 8：找到的是五个副本中的哪一个",
        ),
        source: PAPER,
        setup: phrase!(
            "10,000 nodes built by joins, b = 3, |L| = 8, |M| = 16; the fraction of lookups, by how many replicas are nearer than the first one reached.",
            "10,000 个通过加入构成的节点，b = 3，|L| = 8，|M| = 16；按比所遇副本更近的副本数统计的查找比例。",
        ),
        x_axis: XAxis::Linear(phrase!("nearer replicas", "更近的副本数")),
        experiment: figure_8,
    },
];

/// The three join methods that figures 7 and 8 compare.
const JOINS: [JoinMode; 3] =
    [JoinMode::SingleLevel, JoinMode::WholeTables, JoinMode::WholeTablesAndFetch];

/// Returns the settings for one join method. Under the single-level and whole-tables methods, the
/// nodes to which a newcomer announces itself learn only the newcomer. Otherwise the announcements
/// would supply the state that these methods do not fetch.
fn join_settings(join: JoinMode, seed: u64) -> Settings {
    let uptake = match join {
        JoinMode::WholeTablesAndFetch => Uptake::All,
        JoinMode::SingleLevel | JoinMode::WholeTables => Uptake::Newcomer,
    };
    Settings { join, uptake, contact: CONTACT, ..default_settings(seed) }
}

/// Figure 7: for each routing table row and join method, the optimal, sub-optimal and empty
/// entries, in hundredths.
const FIGURE_7: [[[i64; 3]; 3]; 4] = [
    [[457, 1042, 0], [553, 947, 0], [1442, 58, 0]],
    [[482, 1017, 0], [680, 820, 0], [1426, 74, 0]],
    [[920, 127, 452], [920, 128, 452], [1038, 9, 452]],
    [[100, 11, 1388], [101, 11, 1388], [112, 0, 1388]],
];

fn figure_7(_: ExperimentSize, seed: u64, meter: ProgressMeter) -> ResultTable {
    let mut rows: Vec<_> = (0..4).map(|at| ResultRow { at, cells: Vec::new() }).collect();
    for (join, meter) in meter.split(0..JOINS.len()) {
        let pastry = build_by_joins(join_settings(JOINS[join], seed), 5_000, meter);
        for (row, it) in compare_with_ideal(&pastry, 4, false).iter().enumerate() {
            for (kind, count) in [it.optimal, it.suboptimal, it.empty].into_iter().enumerate() {
                let tolerance = match (join, kind) {
                    (_, 2) => Some(1_500),
                    (2, _) => Some(3_000),
                    _ => None,
                };
                let paper = FIGURE_7[row][join][kind] * 100;
                rows[row].cells.push(published_cell(
                    from_ratio(count, 5_000_u32),
                    paper,
                    tolerance,
                ));
            }
        }
    }
    ResultTable {
        columns: vec![
            Heading::new(phrase!("SL optimal", "SL 最优")),
            Heading::new(phrase!("SL sub-optimal", "SL 次优")),
            Heading::new(phrase!("SL empty", "SL 空")),
            Heading::new(phrase!("WT optimal", "WT 最优")),
            Heading::new(phrase!("WT sub-optimal", "WT 次优")),
            Heading::new(phrase!("WT empty", "WT 空")),
            Heading::new(phrase!("WTF optimal", "WTF 最优")),
            Heading::new(phrase!("WTF sub-optimal", "WTF 次优")),
            Heading::new(phrase!("WTF empty", "WTF 空")),
        ],
        rows,
        notes: vec![phrase!(
            "WTF is reproduced if the nodes that receive a join announcement adopt the new node's whole state, and its contact is the nearest of four. The paper does not say what SL and WT adopt: the new node alone (as here) gives fewer optimal entries than its bars, the whole state more (rows 0 and 1: SL 7.0 and 10.1, WT 9.0 and 11.8). The bars lie in between, in the same order.",
            "若收到通告的节点采纳新节点的全部状态，且联系人取四个中最近者，则 WTF 可以复现。\
                 论文没有说明 SL 与 WT 下采纳什么：只采纳新节点本身（此处），最优项少于论文的柱形；\
                 采纳全部状态则多于它（第 0、1 行：SL 为 7.0 与 10.1，WT 为 9.0 与 11.8）。\
                 论文的柱形介于两者之间，次序相同。",
        )],
    }
}

/// The three heuristics for finding the nearest replica that figure 8 compares.
const HEURISTICS: [Heuristic; 3] = [Heuristic::Standard, Heuristic::Estimation, Heuristic::Perfect];

/// Figure 8: for each join method and heuristic, the share of lookups by number of nearer replicas,
/// in thousandths.
const FIGURE_8: [[[i64; 5]; 3]; 3] = [
    [[294, 252, 208, 148, 97], [334, 265, 206, 129, 66], [341, 267, 205, 125, 61]],
    [[370, 254, 181, 120, 74], [439, 265, 166, 91, 38], [454, 264, 161, 86, 34]],
    [[593, 192, 108, 66, 41], [749, 171, 56, 18, 5], [781, 155, 47, 13, 3]],
];

fn figure_8(size: ExperimentSize, seed: u64, meter: ProgressMeter) -> ResultTable {
    let (nodes, lookups) =
        if size == ExperimentSize::Small { (2_000, 10_000) } else { (10_000, 100_000) };
    let mut rows: Vec<_> = (0..5).map(|at| ResultRow { at, cells: Vec::new() }).collect();
    for ((join, published), meter) in meter.split(JOINS.into_iter().zip(FIGURE_8)) {
        let [joining, routing] = meter.parts();
        let settings = Settings { bits: 3, leaves: 8, neighbours: 16, ..join_settings(join, seed) };
        let mut pastry = build_by_joins(settings.clone(), nodes, joining);
        for ((heuristic, paper), meter) in routing.split(HEURISTICS.into_iter().zip(published)) {
            pastry.set(Settings { aim: Aim::Replica { k: 5, heuristic }, ..settings.clone() });
            let found = look_up(&mut pastry, Lookups::new(Keys::Uniform, lookups), meter);
            for (copies, row) in rows.iter_mut().enumerate() {
                let share = found.counts.nearer.share(copies, 10_000) as i64;
                row.cells.push(published_cell(share, paper[copies] * 10, None));
            }
        }
    }
    ResultTable {
        columns: vec![
            Heading::new(phrase!("SL standard", "SL 标准")),
            Heading::new(phrase!("SL estimation", "SL 估计")),
            Heading::new(phrase!("SL perfect", "SL 完美")),
            Heading::new(phrase!("WT standard", "WT 标准")),
            Heading::new(phrase!("WT estimation", "WT 估计")),
            Heading::new(phrase!("WT perfect", "WT 完美")),
            Heading::new(phrase!("WTF standard", "WTF 标准")),
            Heading::new(phrase!("WTF estimation", "WTF 估计")),
            Heading::new(phrase!("WTF perfect", "WTF 完美")),
        ],
        rows,
        notes: vec![phrase!(
            "Only the ranking is checked: SL, WT, WTF, and standard, estimation, perfect. The paper's text gives 68 % and 87 % for standard routing with WTF, its own figure 59.3 % and 78.4 %. Standard is close to the figure if a node whose leaf set covers the key forwards to the nearest replica in it. SL and WT are close because join announcements are handled as in figure 7; WTF stays below it.",
            "只检验次序：SL、WT、WTF，以及标准、估计、完美。论文正文称 WTF 标准路由为 68 % 与 87 %，\
                 而其图中为 59.3 % 与 78.4 %。若叶集覆盖该键的节点把消息发给其中最近的副本，标准路由接近图中数值。\
                 通告的采纳方式同图 7，因此 SL 与 WT 接近图中数值；WTF 略低。",
        )],
    }
}
