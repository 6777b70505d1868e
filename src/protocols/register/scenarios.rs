//! Built-in scenarios for the ABD register: correct runs, and the anomalies that each shortcut
//! causes.

use super::Register;
use bivalent_engine::check::VerdictStatus::{Holds, Impossible, Pending, Violated};
use bivalent_engine::run::{BuiltInScenario, Protocol, Scenario};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

const MAJORITIES: Phrase = phrase!("Linearizability", "线性一致性");
const FASTER: Phrase = phrase!("Faster, but less consistent", "更快，但一致性更弱");

fn scenario(set: &[(&str, &str)], interventions: &str, at: u32) -> Scenario {
    Register.scripted_scenario(&[&[("n", "3")], set].concat(), interventions, at)
}

pub fn all() -> Vec<BuiltInScenario> {
    let one =
        BuiltInScenario::builder_for_properties(&["linearizable", "sequential", "termination"]);
    vec![
        one(
            "majority",
            phrase!("Two of three are enough", "三个中有两个就够"),
            phrase!(
                "p2 crashes. The other two form a quorum and keep reading and writing, as if on a single copy.",
                "p2 崩溃了。其余两个构成多数派，照常读写，就像只有一个副本。",
            ),
            MAJORITIES,
            scenario(&[("crashes", "stop")], "12:crash.2", 200),
            [Holds, Holds, Holds],
        ),
        one(
            "two-keys",
            phrase!("A store with two keys", "有两个键的存储"),
            phrase!(
                "Each key is a separate register. Both are linearizable, and so is the whole store.",
                "每个键各是一个寄存器。两者都满足线性一致性，整个存储也是如此。",
            ),
            MAJORITIES,
            scenario(&[("registers", "two"), ("crashes", "stop")], "12:crash.2", 200),
            [Holds, Holds, Holds],
        ),
        one(
            "one-copy",
            phrase!("The only replica crashes", "唯一的副本崩溃"),
            phrase!(
                "Only p0 stores the value. When it crashes, no operation can complete.",
                "只有 p0 保存着这个值。它一崩溃，任何操作都无法完成。",
            ),
            MAJORITIES,
            scenario(&[("copies", "1"), ("crashes", "stop")], "20:crash.0", 60),
            [Holds, Holds, Impossible],
        ),
        one(
            "cache",
            phrase!("A cache", "缓存"),
            phrase!(
                "Each process reads its local replica. p0 has written 1, but p2 still reads 0. All see the writes in the same order, so this is sequentially consistent.",
                "各进程读本地副本。p0 已写入 1，p2 读到的却还是 0。它们看到的写入顺序相同，所以仍满足顺序一致性。",
            ),
            FASTER,
            scenario(
                &[("operations", "1"), ("bug", "own-copy")],
                "fire.0-1;next.0-1;next.1-1;next.0-3;next.1-2;fire.2-1",
                6,
            ),
            [Violated, Holds, Pending],
        ),
        one(
            "two-caches",
            phrase!("Two caches", "两个缓存"),
            phrase!(
                "p0 has written a, and does not see b. p1 has written b, and does not see a. Each key alone is \
                 sequentially consistent, but no order explains both.",
                "p0 写入了 a，却看不到 b；p1 写入了 b，却看不到 a。单看每个键都满足顺序一致性，但没有一种顺序能同时解释两者。",
            ),
            FASTER,
            scenario(
                &[("operations", "0"), ("registers", "two"), ("bug", "own-copy")],
                "ask.0.write-a;ask.1.write-b;next.0-2;next.1-2;next.2-1;next.2-2;next.0-4;next.1-4;next.2-3;next.2-4;\
                 ask.0.read-b;ask.1.read-a",
                12,
            ),
            [Violated, Violated, Holds],
        ),
        one(
            "no-wait",
            phrase!("A stale read", "读到旧值"),
            phrase!(
                "The write returns before other replicas have the value, as in asynchronous replication. So p1 reads a stale value.",
                "别的副本还没收到，写操作就已返回，异步复制正是如此。于是 p1 读到了旧值。",
            ),
            FASTER,
            scenario(
                &[("operations", "1"), ("bug", "no-wait")],
                "fire.0-1;next.0-1;next.1-1;fire.1-1;next.1-3;next.2-1;next.1-4;next.0-5",
                8,
            ),
            [Violated, Holds, Pending],
        ),
        one(
            "no-write-back",
            phrase!("New-old inversion", "先读到新值，再读到旧值"),
            phrase!(
                "p0 is still writing 1. p1 already reads 1, but a later read by p2 returns 0.",
                "p0 还在写入 1。p1 已经读到了它；p2 随后才读，读到的却是 0。",
            ),
            FASTER,
            scenario(
                &[("operations", "1"), ("bug", "no-write-back")],
                "fire.0-1;next.0-1;next.1-1;fire.1-1;next.1-2;next.0-5;fire.2-1;next.2-2;next.1-4",
                9,
            ),
            [Violated, Holds, Pending],
        ),
        one(
            "shared-number",
            phrase!("Two writes, one timestamp", "两次写入，同一个时间戳"),
            phrase!(
                "p0 and p1 write concurrently. Some replicas keep one value and some the other, so reads alternate between them.",
                "p0 和 p1 并发写入。有的副本留下一个值，有的留下另一个，读操作便会交替读到两者。",
            ),
            FASTER,
            scenario(
                &[("operations", "0"), ("bug", "shared-number")],
                "1:ask.0.write;2:ask.1.write;19:ask.0.read;30:ask.2.read",
                38,
            ),
            [Violated, Holds, Holds],
        ),
    ]
}
