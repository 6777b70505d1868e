//! Built-in scenarios for DLS: runs before and after the global stabilization time, and one run per
//! seeded bug.

use super::Dls;
use crate::labels::INJECTED_BUGS_HEADING;
use bivalent_engine::check::VerdictStatus::{Holds, Impossible, Pending, Violated};
use bivalent_engine::run::{BuiltInScenario, Protocol, Scenario};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

const TIMES: Phrase = phrase!("Partial synchrony", "部分同步");

fn scenario(set: &[(&str, &str)], interventions: &str, at: u32) -> Scenario {
    Dls.scripted_scenario(&[&[("n", "3")], set].concat(), interventions, at)
}

pub fn all() -> Vec<BuiltInScenario> {
    let one = BuiltInScenario::builder_for_properties(&[
        "agreement",
        "termination",
        "deadline",
        "validity",
        "integrity",
    ]);
    vec![
        one(
            "in-time",
            phrase!("All messages are timely", "所有消息都按时送达"),
            phrase!(
                "p0 coordinates the first phase. It collects acceptable values, gets 0 locked, and decides in round 3.",
                "p0 协调第一阶段：先收集可接受的值，再让各进程锁定 0，第三轮就做出决定。",
            ),
            TIMES,
            scenario(&[], "", 19),
            [Holds, Holds, Holds],
        ),
        one(
            "late-at-first",
            phrase!("Late at first, then timely", "起初迟到，后来按时"),
            phrase!(
                "For 60 ms, messages arrive in any order and rounds end at any time. Safety holds, and soon afterwards all decide.",
                "前 60 毫秒里，消息以任意顺序到达，各轮随时可能结束。安全性始终成立，之后很快全都做出决定。",
            ),
            TIMES,
            scenario(&[("n", "4"), ("schedule", "gst.60")], "", 400),
            [Holds, Holds, Holds],
        ),
        one(
            "coordinator-crashes",
            phrase!("The coordinator crashes", "协调者崩溃了"),
            phrase!(
                "The first phase fails without p0. p1 coordinates the second.",
                "没有 p0，第一阶段无果而终。第二阶段由 p1 协调。",
            ),
            TIMES,
            scenario(&[("crashes", "stop")], "1:crash.0", 27),
            [Holds, Holds, Holds],
        ),
        one(
            "two-crash",
            phrase!("Two of three crash", "三个中崩溃两个"),
            phrase!(
                "p2 keeps starting rounds, but no phase can succeed without a quorum.",
                "p2 一轮接一轮地继续，但没有多数派，哪个阶段都不会成功。",
            ),
            TIMES,
            scenario(&[("crashes", "stop")], "1:crash.0;crash.1", 30),
            [Holds, Impossible, Holds],
        ),
        one(
            "forgets-locks",
            phrase!("An ignored lock", "被忽视的锁定"),
            phrase!(
                "p0 has decided 0, which p2 locked. p2 tells p1 that it could accept 1 as well.",
                "p0 已决定 0，p2 也锁定了它。p2 却告诉 p1，它同样能接受 1。",
            ),
            INJECTED_BUGS_HEADING,
            scenario(
                &[("bug", "forgets-locks")],
                "next.1-1;next.2-1;fire.0-1;next.0-2;fire.2-2;next.2-2;fire.2-3;fire.2-4;next.2-5;fire.1-2;next.1-3;\
                 fire.2-6;next.2-6",
                13,
            ),
            [Violated, Pending, Holds],
        ),
        one(
            "one-is-enough",
            phrase!("A proposal without a quorum", "未经多数派就提议"),
            phrase!(
                "p1 finds 1 acceptable and asks all to lock it, although 0 is already decided.",
                "p1 自己能接受 1，就让所有进程锁定 1，而此时已有进程决定了 0。",
            ),
            INJECTED_BUGS_HEADING,
            scenario(
                &[("bug", "one-is-enough")],
                "fire.0-1;next.0-2;fire.2-2;next.2-2;fire.2-3;next.2-4;fire.1-2;fire.1-3;next.1-5;fire.2-5;next.2-5",
                11,
            ),
            [Violated, Pending, Holds],
        ),
        one(
            "hasty",
            phrase!("A decision without acks", "未经确认就决定"),
            phrase!(
                "p0 decides 0 before any other process has locked it. The others do not know about it.",
                "别的进程都还没有锁定 0，p0 就决定了它。其他进程对此一无所知。",
            ),
            INJECTED_BUGS_HEADING,
            scenario(
                &[("bug", "hasty")],
                "next.2-1;fire.0-1;fire.0-2;fire.1-1;fire.1-2;fire.1-3;next.1-3;fire.2-2;next.2-4;fire.1-5;fire.1-6",
                11,
            ),
            [Violated, Pending, Holds],
        ),
        one(
            "keeps-locks",
            phrase!("Locks are never released", "锁定从不释放"),
            phrase!(
                "p0 has locked 0 and p1 has locked 1. All messages arrive in time, but they never agree.",
                "p0 锁定了 0，p1 锁定了 1。消息全都按时送达，它们却始终无法达成一致。",
            ),
            INJECTED_BUGS_HEADING,
            scenario(
                &[("bug", "keeps-locks"), ("crashes", "stop")],
                "1:mute.0;22:mute.1;crash.2;30:join",
                100,
            ),
            [Holds, Pending, Violated],
        ),
    ]
}
