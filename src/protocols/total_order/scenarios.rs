//! Built-in scenarios for totally ordered multicast: normal runs, the telephone anomaly, and the
//! seeded bugs.

use super::TotalOrder;
use crate::labels::RULES;
use bivalent_engine::check::VerdictStatus::{Holds, Impossible, Violated};
use bivalent_engine::run::{BuiltInScenario, Protocol, Scenario};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

const ORDER: Phrase = phrase!("One order for everybody", "所有进程，同一个次序");
const TELEPHONE: Phrase = phrase!("The telephone call", "一通电话");

fn scenario(set: &[(&str, &str)], interventions: &str, at: u32) -> Scenario {
    TotalOrder.scripted_scenario(set, interventions, at)
}

/// Disables the automatic workload.
const QUIET: (&str, &str) = ("operations", "0");

pub fn all() -> Vec<BuiltInScenario> {
    let statuses = &["order", "linearizable", "sequential", "progress", "telephone"];
    let one = BuiltInScenario::with_properties(statuses);
    let with_timestamp = scenario(&[("n", "3"), QUIET], "1:ask.1.write;ask.0.told.1", 60);
    vec![
        one(
            "same-order",
            phrase!("Three copies, one order", "三个副本，一个次序"),
            phrase!(
                "Each executes a command as soon as nothing earlier can come.",
                "确定不会再有更早的命令，才执行。",
            ),
            ORDER,
            scenario(&[("n", "3")], "", 200),
            [Holds; 5],
        ),
        one(
            "one-crash",
            phrase!("One crash stops everybody", "一个崩溃，全体停下"),
            phrase!(
                "p2 is gone, and with it the certainty that nothing earlier comes. A majority is not enough here.",
                "p2 不在了，谁也无法确定不会再有更早的命令。这里多数并不够。",
            ),
            ORDER,
            scenario(&[("n", "3"), ("crashes", "stop")], "1:crash.2", 200),
            [Holds, Holds, Holds, Impossible, Holds],
        ),
        BuiltInScenario {
            control: Some(with_timestamp.clone()),
            ..one(
                "telephone",
                phrase!("The system does not hear the telephone", "系统听不见电话"),
                phrase!(
                    "p1 writes and telephones p0, which writes then. But its command comes first.",
                    "p1 写入后给 p0 打电话，p0 接着写入，它的命令却排在前面。",
                ),
                TELEPHONE,
                scenario(&[("n", "3"), QUIET], "1:ask.1.write;ask.0.called", 60),
                [Holds, Holds, Holds, Holds, Violated],
            )
        },
        one(
            "told-timestamp",
            phrase!("The caller names the timestamp", "在电话里说出时间戳"),
            phrase!(
                "p1 says that its command has the timestamp 1. p0 takes a later one.",
                "p1 说它的命令时间戳是 1，p0 就取一个更晚的。",
            ),
            TELEPHONE,
            with_timestamp,
            [Holds; 5],
        ),
        one(
            "physical",
            phrase!("Clocks that are right enough", "足够准的时钟"),
            phrase!(
                "Timestamps follow physical time, and the call takes longer than the clocks differ.",
                "时间戳跟随物理时间，而打电话花的时间比时钟之差更长。",
            ),
            TELEPHONE,
            scenario(&[QUIET, ("stamps", "physical")], "1:ask.2.write;3:ask.0.called", 80),
            [Holds; 5],
        ),
        one(
            "late-clock",
            phrase!("A clock that is too late", "慢了的时钟"),
            phrase!(
                "The clock of p0 is 50 ms behind, more than the call takes.",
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
            phrase!("Nobody waits", "谁也不等"),
            phrase!("Each executes its own command first.", "各自先执行自己的命令。"),
            RULES,
            scenario(&[("n", "2"), QUIET, ("bug", "hasty")], "1:ask.0.write;ask.1.write", 2),
            [Violated, Holds, Holds, Holds, Holds],
        ),
        one(
            "own-first",
            phrase!("Two with the same timestamp", "两个相同的时间戳"),
            phrase!(
                "Each puts its own command first, and the copies stay different.",
                "各自把自己的命令排在前面，副本从此不同。",
            ),
            RULES,
            scenario(&[("n", "2"), QUIET, ("bug", "own-first")], "1:ask.0.write;ask.1.write", 60),
            [Violated, Holds, Holds, Holds, Holds],
        ),
        one(
            "overtaking",
            phrase!("An ACK overtakes a command", "确认超过了命令"),
            phrase!(
                "p1 hears that nothing earlier comes from p0, before p0's command.",
                "p0 的命令还没到，p1 就先听说 p0 不会再有更早的命令。",
            ),
            RULES,
            scenario(
                &[("n", "2"), QUIET, ("bug", "overtaking")],
                "1:ask.0.write;ask.1.write;next.1-1;next.0-2",
                60,
            ),
            [Violated, Holds, Holds, Holds, Holds],
        ),
    ]
}
