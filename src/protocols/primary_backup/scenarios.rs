//! Built-in scenarios for primary-backup: stale reads under asynchronous replication, and blocking
//! under synchronous replication.

use super::PrimaryBackup;
use bivalent_engine::check::VerdictStatus::{Holds, Impossible, Pending, Violated};
use bivalent_engine::run::{BuiltInScenario, Protocol, Scenario};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

const READ_POLICY: Phrase = phrase!("Where reads go", "向谁读取");
const WRITE_POLICY: Phrase = phrase!("When writes return", "写入何时返回");

fn scenario(set: &[(&str, &str)], interventions: &str, at: u32) -> Scenario {
    PrimaryBackup.scripted_scenario(&[&[("n", "3")], set].concat(), interventions, at)
}

pub fn all() -> Vec<BuiltInScenario> {
    let one =
        BuiltInScenario::builder_for_properties(&["linearizable", "sequential", "termination"]);
    vec![
        one(
            "ask-the-primary",
            phrase!("Read from the primary", "从主副本读取"),
            phrase!(
                "Reads and writes go to p0. A backup crashes, and the store still behaves like a single copy.",
                "读写都交给 p0。一个备份崩溃了，存储仍表现得像只有一个副本。",
            ),
            READ_POLICY,
            scenario(&[("crashes", "stop")], "12:crash.2", 200),
            [Holds, Holds, Holds],
        ),
        one(
            "own-write",
            phrase!("A write that its client misses", "读不到自己的写入"),
            phrase!(
                "p1 writes a, and the primary acknowledges it. Then p1 reads its local replica and misses its own write.",
                "p1 写入了 a，主副本也已确认。随后 p1 读自己的副本，却找不到刚写的内容。",
            ),
            READ_POLICY,
            scenario(
                &[("operations", "0"), ("bug", "own-copy")],
                "ask.1.write-a;next.1-1;next.0-3;ask.1.read-a",
                4,
            ),
            [Violated, Violated, Holds],
        ),
        one(
            "wait-for-all",
            phrase!("Waiting for every backup", "等待每个备份"),
            phrase!(
                "The write waits for every replica. Meanwhile p0 reads the new value, and then p2 the old one. All see the writes in the same order, so this is sequentially consistent.",
                "写入要等所有副本都收到才返回。在此期间 p0 读到新值，随后 p2 读到旧值。各进程看到的写入顺序相同，所以仍满足顺序一致性。",
            ),
            WRITE_POLICY,
            scenario(
                &[("operations", "0"), ("waits", "yes"), ("bug", "own-copy")],
                "ask.1.write-a;next.1-1;ask.0.read-a;ask.2.read-a",
                4,
            ),
            [Violated, Holds, Pending],
        ),
        one(
            "one-is-missing",
            phrase!("One crash stops all writes", "一次崩溃，全部写入停止"),
            phrase!(
                "A backup has crashed permanently, and the write waits for it forever.",
                "一个备份永久崩溃了，写入会永远等它。",
            ),
            WRITE_POLICY,
            scenario(
                &[("operations", "0"), ("waits", "yes"), ("crashes", "stop")],
                "crash.2;ask.1.write-a",
                20,
            ),
            [Holds, Holds, Impossible],
        ),
        one(
            "last-arrival",
            phrase!("Back to an older version", "退回旧版本"),
            phrase!(
                "Two updates reach p2 out of order. It keeps the last to arrive, and so reverts to an older version.",
                "发往 p2 的两次更新乱序到达。它保留最后收到的那次，于是退回旧版本。",
            ),
            WRITE_POLICY,
            scenario(
                &[("operations", "0"), ("bug", "last-arrival")],
                "ask.1.write-a;next.1-1;next.0-3;ask.1.write-a;next.1-2;next.0-5;ask.2.read-a;next.0-2;ask.2.read-a",
                9,
            ),
            [Violated, Violated, Pending],
        ),
    ]
}
