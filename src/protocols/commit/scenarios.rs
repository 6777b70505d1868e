//! Built-in scenarios for two-phase commit: votes, coordinator crashes, heuristic decisions and
//! seeded bugs.

use super::TwoPhaseCommit;
use crate::labels::RULES;
use bivalent_engine::check::VerdictStatus::{Holds, Impossible, Pending, Violated};
use bivalent_engine::run::{BuiltInScenario, Protocol, Scenario};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

const VOTES: Phrase = phrase!("All or nothing", "要么全部，要么全不");
const SILENCE: Phrase = phrase!("The coordinator crashes", "协调者崩溃");

fn scenario(set: &[(&str, &str)], interventions: &str, at: u32) -> Scenario {
    let set = [&[("n", "3")], set].concat();
    TwoPhaseCommit.scripted_scenario(&set, interventions, at)
}

pub fn all() -> Vec<BuiltInScenario> {
    let one =
        BuiltInScenario::with_properties(&["agreement", "unanimity", "termination", "assumptions"]);
    vec![
        one(
            "all-yes",
            phrase!("It commits", "提交"),
            phrase!(
                "All have written down that they can commit, and say yes. Then p0 writes it down, and all commit.",
                "每个进程都先记下自己能够提交，再投赞成票。然后 p0 记下决定，全体提交。",
            ),
            VOTES,
            scenario(&[], "", 6),
            [Holds, Holds, Holds, Holds],
        ),
        one(
            "one-no",
            phrase!("One votes no", "有一个反对"),
            phrase!(
                "p2 cannot commit its part. So nobody does.",
                "p2 无法提交自己的部分，于是谁都不提交。",
            ),
            VOTES,
            scenario(&[("against", "1")], "", 6),
            [Holds, Holds, Holds, Holds],
        ),
        one(
            "blocked",
            phrase!("All wait for the coordinator", "大家都在等协调者"),
            phrase!(
                "p1 and p2 have voted yes when p0 crashes. They ask each other, and neither knows how it ended. Bring p0 back.",
                "p1 和 p2 投了赞成票，p0 却崩溃了。它们互相询问，但谁都不知道结果。让 p0 恢复吧。",
            ),
            SILENCE,
            scenario(&[], "3:crash.0", 12),
            [Holds, Holds, Pending, Pending],
        ),
        one(
            "one-knows",
            phrase!("One has heard it", "有一个已经听到"),
            phrase!(
                "p0 crashes after it has told p1 alone. p2 asks, and p1 knows.",
                "p0 只通知了 p1 就崩溃了。p2 询问时，p1 知道结果。",
            ),
            SILENCE,
            scenario(&[], "4:crashduring.0.4", 11),
            [Holds, Holds, Holds, Pending],
        ),
        one(
            "by-hand",
            phrase!("An operator loses patience", "操作员失去耐心"),
            phrase!(
                "p0 has committed, and crashes before anybody hears of it. An operator has p1 abort, so that its locks are free.",
                "p0 已经提交，但还没有进程得知就崩溃了。操作员让 p1 中止，好释放它持有的锁。",
            ),
            SILENCE,
            scenario(&[], "4:crashduring.0.3;6:ask.1.abort", 6),
            [Violated, Holds, Pending, Impossible],
        ),
        one(
            "unlogged-vote",
            phrase!("The vote was not on disk", "投票没有落盘"),
            phrase!(
                "p1 says yes and crashes. It comes back, knows of no vote, and aborts. The others have committed.",
                "p1 投了赞成票后崩溃，恢复后不记得投过票，于是中止。其他进程却已经提交。",
            ),
            RULES,
            scenario(&[("bug", "unlogged-vote")], "3:crash.1;8:recover.1", 8),
            [Violated, Holds, Holds, Holds],
        ),
        one(
            "impatient",
            phrase!("A promise is taken back", "收回承诺"),
            phrase!(
                "p1 has voted yes, hears nothing for a while, and aborts. The commit was only late.",
                "p1 投了赞成票，一段时间没有听到消息就中止了。提交的通知只是迟到了。",
            ),
            RULES,
            scenario(&[("bug", "impatient")], "5:delay.0-3.900", 8),
            [Violated, Holds, Holds, Pending],
        ),
        one(
            "silence-is-yes",
            phrase!("Silence is no yes", "沉默不是赞成"),
            phrase!(
                "The vote of p2 against it is lost. p0 waits for a while, and commits.",
                "p2 的反对票丢失了。p0 等了一会儿就提交了。",
            ),
            RULES,
            scenario(&[("against", "1"), ("bug", "silence-is-yes")], "3:drop.2-1", 7),
            [Violated, Violated, Holds, Holds],
        ),
        one(
            "late-log",
            phrase!("Told before it was written", "先通知，后落盘"),
            phrase!(
                "p0 tells all to commit and crashes. When it comes back, its log is empty, and so it aborts.",
                "p0 通知大家提交后崩溃。恢复时它的日志是空的，于是中止。",
            ),
            RULES,
            scenario(&[("bug", "late-log")], "5:crash.0;8:recover.0", 8),
            [Violated, Holds, Holds, Holds],
        ),
    ]
}
