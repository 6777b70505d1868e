//! Built-in scenarios for two-phase commit: votes, coordinator crashes, heuristic decisions and
//! seeded bugs.

use super::TwoPhaseCommit;
use crate::labels::INJECTED_BUGS_HEADING;
use bivalent_engine::check::VerdictStatus::{Holds, Impossible, Pending, Violated};
use bivalent_engine::run::{BuiltInScenario, Protocol, Scenario};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

const VOTES: Phrase = phrase!("All or nothing", "原子提交");
const SILENCE: Phrase = phrase!("The coordinator crashes", "协调者崩溃");

fn scenario(set: &[(&str, &str)], interventions: &str, at: u32) -> Scenario {
    let set = [&[("n", "3")], set].concat();
    TwoPhaseCommit.scripted_scenario(&set, interventions, at)
}

pub fn all() -> Vec<BuiltInScenario> {
    let one = BuiltInScenario::builder_for_properties(&[
        "agreement",
        "unanimity",
        "termination",
        "assumptions",
    ]);
    vec![
        one(
            "all-yes",
            phrase!("All commit", "全部提交"),
            phrase!(
                "Each participant logs that it is prepared and votes yes. Then p0 logs its decision, and all commit.",
                "每个参与者先把“已准备”写入日志，再投赞成票。然后 p0 把决定写入日志，全体提交。",
            ),
            VOTES,
            scenario(&[], "", 6),
            [Holds, Holds, Holds, Holds],
        ),
        one(
            "one-no",
            phrase!("One votes no", "有一个反对"),
            phrase!(
                "p2 cannot commit its part, so the transaction aborts.",
                "p2 无法提交自己的部分，于是事务中止。",
            ),
            VOTES,
            scenario(&[("against", "1")], "", 6),
            [Holds, Holds, Holds, Holds],
        ),
        one(
            "blocked",
            phrase!("The participants block", "参与者阻塞"),
            phrase!(
                "p1 and p2 have voted yes when p0 crashes. They ask each other, but neither knows the outcome. Restart p0.",
                "p1 和 p2 投了赞成票，p0 却崩溃了。它们互相询问，但都不知道结果。请重启 p0。",
            ),
            SILENCE,
            scenario(&[], "3:crash.0", 12),
            [Holds, Holds, Pending, Pending],
        ),
        one(
            "one-knows",
            phrase!("Cooperative termination", "协作终止"),
            phrase!(
                "p0 crashes after sending its decision only to p1. p2 asks p1 and learns it.",
                "p0 只通知了 p1 就崩溃了。p2 询问时，p1 知道结果。",
            ),
            SILENCE,
            scenario(&[], "4:crashduring.0.4", 11),
            [Holds, Holds, Holds, Pending],
        ),
        one(
            "by-hand",
            phrase!("A heuristic decision", "启发式决定"),
            phrase!(
                "p0 commits and crashes before any participant learns of it. An operator aborts at p1 to release its locks.",
                "p0 已经提交，但还没有进程得知就崩溃了。操作员让 p1 中止，好释放它持有的锁。",
            ),
            SILENCE,
            scenario(&[], "4:crashduring.0.3;6:ask.1.abort", 6),
            [Violated, Holds, Pending, Impossible],
        ),
        one(
            "unlogged-vote",
            phrase!("A vote is not persisted", "投票没有持久化"),
            phrase!(
                "p1 votes yes and crashes. It restarts with no record of its vote and aborts. The others have committed.",
                "p1 投了赞成票后崩溃，重启后没有投票记录，于是中止。其他进程却已经提交。",
            ),
            INJECTED_BUGS_HEADING,
            scenario(&[("bug", "unlogged-vote")], "3:crash.1;8:recover.1", 8),
            [Violated, Holds, Holds, Holds],
        ),
        one(
            "impatient",
            phrase!("Abort after a yes vote", "赞成之后又中止"),
            phrase!(
                "p1 votes yes, times out, and aborts. The commit message was only delayed.",
                "p1 投了赞成票，超时后就中止了。提交消息其实只是延迟了。",
            ),
            INJECTED_BUGS_HEADING,
            scenario(&[("bug", "impatient")], "5:delay.0-3.900", 8),
            [Violated, Holds, Holds, Pending],
        ),
        one(
            "silence-is-yes",
            phrase!("Silence is not a yes", "沉默不是赞成"),
            phrase!(
                "p2's no vote is lost. p0 times out and commits.",
                "p2 的反对票丢失了。p0 超时后就提交了。",
            ),
            INJECTED_BUGS_HEADING,
            scenario(&[("against", "1"), ("bug", "silence-is-yes")], "3:drop.2-1", 7),
            [Violated, Violated, Holds, Holds],
        ),
        one(
            "late-log",
            phrase!("Commit sent before it is logged", "先通知，后写日志"),
            phrase!(
                "p0 tells all to commit and crashes. It restarts with an empty log, so it aborts.",
                "p0 通知所有进程提交后崩溃。重启时它的日志是空的，于是中止。",
            ),
            INJECTED_BUGS_HEADING,
            scenario(&[("bug", "late-log")], "5:crash.0;8:recover.0", 8),
            [Violated, Holds, Holds, Holds],
        ),
    ]
}
