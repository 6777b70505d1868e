//! Built-in scenarios for totally ordered multicast: normal runs, the telephone anomaly, and the
//! seeded bugs.

use super::TotalOrder;
use crate::labels::INJECTED_BUGS_HEADING;
use bivalent_engine::check::VerdictStatus::{Holds, Impossible, Violated};
use bivalent_engine::run::{BuiltInScenario, Protocol, Scenario};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

const ORDER: Phrase = phrase!("Total order broadcast", "全序广播");
const TELEPHONE: Phrase = phrase!("The telephone call", "一通电话");

fn scenario(set: &[(&str, &str)], interventions: &str, at: u32) -> Scenario {
    TotalOrder.scripted_scenario(set, interventions, at)
}

/// Disables the automatic workload.
const QUIET: (&str, &str) = ("operations", "0");

pub fn all() -> Vec<BuiltInScenario> {
    let statuses = &["order", "linearizable", "sequential", "progress", "telephone"];
    let one = BuiltInScenario::builder_for_properties(statuses);
    let with_timestamp = scenario(&[("n", "3"), QUIET], "1:ask.1.write;ask.0.told.1", 60);
    vec![
        one(
            "same-order",
            phrase!("Three replicas, one order", "三个副本，一种顺序"),
            phrase!(
                "Each replica executes a command once no earlier one can arrive.",
                "每个副本确定不会再有更早的命令，才执行。",
            ),
            ORDER,
            scenario(&[("n", "3")], "", 200),
            [Holds; 5],
        ),
        one(
            "one-crash",
            phrase!("One crash blocks them all", "一个崩溃，全体阻塞"),
            phrase!(
                "p2 crashes, and no replica can rule out an earlier command from it. A majority is not enough here.",
                "p2 崩溃了，其他副本无法确定它没有更早的命令。这里多数派并不够。",
            ),
            ORDER,
            scenario(&[("n", "3"), ("crashes", "stop")], "1:crash.2", 200),
            [Holds, Holds, Holds, Impossible, Holds],
        ),
        BuiltInScenario {
            control: Some(with_timestamp.clone()),
            ..one(
                "telephone",
                phrase!("A phone call outside the system", "系统之外的电话"),
                phrase!(
                    "p1 writes and phones p0, which then writes. But p0's command is ordered first.",
                    "p1 写入后给 p0 打电话，p0 接着写入，它的命令却排在前面。",
                ),
                TELEPHONE,
                scenario(&[("n", "3"), QUIET], "1:ask.1.write;ask.0.called", 60),
                [Holds, Holds, Holds, Holds, Violated],
            )
        },
        one(
            "told-timestamp",
            phrase!("The caller gives the timestamp", "在电话里说出时间戳"),
            phrase!(
                "p1 says that its command has timestamp 1, so p0 picks a later one.",
                "p1 说它的命令时间戳是 1，p0 就取一个更晚的。",
            ),
            TELEPHONE,
            with_timestamp,
            [Holds; 5],
        ),
        one(
            "physical",
            phrase!("Closely synchronized clocks", "时钟足够同步"),
            phrase!(
                "Timestamps follow physical time, and the call takes longer than the clock skew.",
                "时间戳跟随物理时间，而打电话花的时间比时钟偏差更长。",
            ),
            TELEPHONE,
            scenario(&[QUIET, ("stamps", "physical")], "1:ask.2.write;3:ask.0.called", 80),
            [Holds; 5],
        ),
        one(
            "late-clock",
            phrase!("A slow clock", "慢了的时钟"),
            phrase!(
                "p0's clock is 50 ms behind, more than the call takes.",
                "p0 的时钟慢了 50 毫秒，比打电话花的时间还长。",
            ),
            TELEPHONE,
            scenario(
                &[QUIET, ("stamps", "physical")],
                "1:clock.0.-50000.0;ask.2.write;4:ask.0.called",
                120,
            ),
            [Holds, Holds, Holds, Holds, Violated],
        ),
        one(
            "hasty",
            phrase!("No waiting", "不等待就执行"),
            phrase!("Each replica executes its own command first.", "每个副本都先执行自己的命令。"),
            INJECTED_BUGS_HEADING,
            scenario(&[("n", "2"), QUIET, ("bug", "hasty")], "1:ask.0.write;ask.1.write", 2),
            [Violated, Holds, Holds, Holds, Holds],
        ),
        one(
            "own-first",
            phrase!("A timestamp tie", "两个相同的时间戳"),
            phrase!(
                "Each replica puts its own command first, and the replicas diverge.",
                "各自把自己的命令排在前面，副本从此不同。",
            ),
            INJECTED_BUGS_HEADING,
            scenario(&[("n", "2"), QUIET, ("bug", "own-first")], "1:ask.0.write;ask.1.write", 60),
            [Violated, Holds, Holds, Holds, Holds],
        ),
        one(
            "overtaking",
            phrase!("An ACK overtakes a command", "确认超过了命令"),
            phrase!(
                "Without FIFO links, p1 gets p0's ACK first and concludes that p0 has no earlier command.",
                "链路不是 FIFO 的：p1 先收到 p0 的确认，便认定 p0 没有更早的命令。",
            ),
            INJECTED_BUGS_HEADING,
            scenario(
                &[("n", "2"), QUIET, ("bug", "overtaking")],
                "1:ask.0.write;ask.1.write;next.1-1;next.0-2",
                60,
            ),
            [Violated, Holds, Holds, Holds, Holds],
        ),
    ]
}
