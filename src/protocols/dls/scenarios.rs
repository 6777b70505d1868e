//! Built-in scenarios for DLS: runs before and after the global stabilization time, and one run per
//! seeded bug.

use super::Dls;
use crate::labels::RULES;
use bivalent_engine::check::VerdictStatus::{Holds, Impossible, Pending, Violated};
use bivalent_engine::run::{BuiltInScenario, Protocol, Scenario};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

const TIMES: Phrase = phrase!("Before and after messages are in time", "消息按时送达之前和之后");

fn scenario(set: &[(&str, &str)], interventions: &str, at: u32) -> Scenario {
    Dls.scripted_scenario(&[&[("n", "3")], set].concat(), interventions, at)
}

pub fn all() -> Vec<BuiltInScenario> {
    let one = BuiltInScenario::with_properties(&[
        "agreement",
        "termination",
        "deadline",
        "validity",
        "integrity",
    ]);
    vec![
        one(
            "in-time",
            phrase!("All messages are in time", "所有消息都按时送达"),
            phrase!(
                "p0 coordinates the first phase. It asks, has 0 locked, and decides in the third round.",
                "p0 协调第一阶段：先询问，再让大家锁定 0，第三轮就做出决定。",
            ),
            TIMES,
            scenario(&[], "", 19),
            [Holds, Holds, Holds],
        ),
        one(
            "late-at-first",
            phrase!("Late at first, then in time", "起初迟到，后来按时"),
            phrase!(
                "For 60 ms messages arrive in any order, and rounds end at any time. Nothing goes wrong, and soon after all decide.",
                "前 60 毫秒里，消息以任意顺序到达，各轮随时可能结束。什么也没出错，之后很快全都做出决定。",
            ),
            TIMES,
            scenario(&[("n", "4"), ("schedule", "gst.60")], "", 400),
            [Holds, Holds, Holds],
        ),
        one(
            "coordinator-crashes",
            phrase!("The coordinator crashes", "协调者崩溃了"),
            phrase!(
                "The first phase passes without p0. In the second it is p1's turn.",
                "第一阶段没有 p0，白白过去。第二阶段轮到 p1。",
            ),
            TIMES,
            scenario(&[("crashes", "stop")], "1:crash.0", 27),
            [Holds, Holds, Holds],
        ),
        one(
            "two-crash",
            phrase!("Two of three crash", "三个中崩溃两个"),
            phrase!(
                "p2 goes from round to round, and no phase can succeed with it alone.",
                "p2 一轮接一轮地继续，但只靠它自己，哪个阶段都不会成功。",
            ),
            TIMES,
            scenario(&[("crashes", "stop")], "1:crash.0;crash.1", 30),
            [Holds, Impossible, Holds],
        ),
        one(
            "forgets-locks",
            phrase!("A lock that is forgotten", "被忘掉的锁定"),
            phrase!(
                "p0 has decided 0, which p2 locked. p2 tells p1 that it could accept 1 as well.",
                "p0 已决定 0，p2 也锁定了它。p2 却告诉 p1，它同样能接受 1。",
            ),
            RULES,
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
            phrase!("Nobody is asked", "谁也不问"),
            phrase!(
                "p1 could accept 1 itself, and has all lock that, although 0 is decided.",
                "p1 自己能接受 1，就让大家锁定 1，而此时已有进程决定了 0。",
            ),
            RULES,
            scenario(
                &[("bug", "one-is-enough")],
                "fire.0-1;next.0-2;fire.2-2;next.2-2;fire.2-3;next.2-4;fire.1-2;fire.1-3;next.1-5;fire.2-5;next.2-5",
                11,
            ),
            [Violated, Pending, Holds],
        ),
        one(
            "hasty",
            phrase!("Nobody has confirmed it", "没有人确认过"),
            phrase!(
                "p0 decides 0 before anybody else has locked it. The others know nothing of that.",
                "别的进程都还没有锁定 0，p0 就决定了它。其他进程对此一无所知。",
            ),
            RULES,
            scenario(
                &[("bug", "hasty")],
                "next.2-1;fire.0-1;fire.0-2;fire.1-1;fire.1-2;fire.1-3;next.1-3;fire.2-2;next.2-4;fire.1-5;fire.1-6",
                11,
            ),
            [Violated, Pending, Holds],
        ),
        one(
            "keeps-locks",
            phrase!("Nobody gives up a lock", "谁都不放弃锁定"),
            phrase!(
                "p0 has locked 0 and p1 has locked 1. All messages arrive in time, and they never come together.",
                "p0 锁定了 0，p1 锁定了 1。消息全都按时送达，它们却始终谈不拢。",
            ),
            RULES,
            scenario(
                &[("bug", "keeps-locks"), ("crashes", "stop")],
                "1:mute.0;22:mute.1;crash.2;30:join",
                100,
            ),
            [Holds, Pending, Violated],
        ),
    ]
}
