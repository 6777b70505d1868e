//! Built-in scenarios for primary-backup: stale reads under asynchronous replication, and blocking
//! under synchronous replication.

use super::PrimaryBackup;
use bivalent_engine::check::VerdictStatus::{Holds, Impossible, Pending, Violated};
use bivalent_engine::run::{BuiltInScenario, Protocol, Scenario};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

const READ_POLICY: Phrase = phrase!("Whom a read asks", "向谁读取");
const WRITE_POLICY: Phrase = phrase!("For whom a write waits", "写入要等谁");

fn scenario(set: &[(&str, &str)], interventions: &str, at: u32) -> Scenario {
    PrimaryBackup.scripted_scenario(&[&[("n", "3")], set].concat(), interventions, at)
}

pub fn all() -> Vec<BuiltInScenario> {
    let one = BuiltInScenario::with_properties(&["linearizable", "sequential", "termination"]);
    vec![
        one(
            "ask-the-primary",
            phrase!("Ask the primary", "问主副本"),
            phrase!(
                "Writes and reads go to p0. A backup crashes, and nobody can tell that there are copies.",
                "读写都交给 p0。一个备份崩溃了，没有谁看得出存在多个副本。",
            ),
            READ_POLICY,
            scenario(&[("crashes", "stop")], "12:crash.2", 200),
            [Holds, Holds, Holds],
        ),
        one(
            "own-write",
            phrase!("Where is what I wrote?", "我写的内容去哪了？"),
            phrase!(
                "p1 has written a, and the primary has confirmed it. Then p1 reads its own copy, and does not find it.",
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
                "The write waits until all have it. Meanwhile p0 reads the new value, and then p2 the old one. \
                 Each sees the writes in the same order, so this is sequentially consistent.",
                "写入要等大家都收到才返回。在此期间 p0 读到新值，随后 p2 读到旧值。大家看到的写入顺序相同，所以仍满足顺序一致。",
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
                "A backup is gone for good, and the write waits for it for ever.",
                "一个备份永久停止了，写入会永远等它。",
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
            phrase!("Back to an older copy", "退回旧副本"),
            phrase!(
                "Two copies overtake each other on the way to p2. It keeps the one that arrives last, and goes back in time.",
                "发往 p2 的两份副本，后发的先到。它保留最后收到的那一份，于是退回到过去。",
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
