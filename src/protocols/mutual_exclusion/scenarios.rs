//! Built-in scenarios for mutual exclusion: normal runs, faults, and one run per seeded bug.

use super::MutualExclusion;
use crate::labels::INJECTED_BUGS_HEADING;
use bivalent_engine::check::VerdictStatus::{Holds, Impossible, Pending, Violated};
use bivalent_engine::run::{BuiltInScenario, Protocol, Scenario};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

const TURNS: Phrase = phrase!("Mutual exclusion", "互斥");

fn scenario(set: &[(&str, &str)], interventions: &str, at: u32) -> Scenario {
    MutualExclusion.scripted_scenario(set, interventions, at)
}

pub fn all() -> Vec<BuiltInScenario> {
    let one = BuiltInScenario::builder_for_properties(&["exclusion", "order", "progress"]);
    vec![
        one(
            "in-turn",
            phrase!("Every request is granted", "每个请求都得到满足"),
            phrase!(
                "Each process keeps its own request queue, and all reach the same order.",
                "每个进程各自维护请求队列，得出的顺序却都一样。",
            ),
            TURNS,
            scenario(&[("n", "3")], "", 200),
            [Holds; 3],
        ),
        one(
            "one-crash",
            phrase!("One crash blocks them all", "一个崩溃，全体阻塞"),
            phrase!(
                "p2 crashes permanently. No process can rule out an earlier request from it.",
                "p2 永久崩溃。其他进程无法确定它没有更早的请求。",
            ),
            TURNS,
            scenario(&[("n", "3"), ("crashes", "stop")], "1:crash.2", 200),
            [Holds, Holds, Impossible],
        ),
        one(
            "lost-message",
            phrase!("One message is lost", "丢了一条消息"),
            phrase!(
                "Safety holds, but p1 waits forever: the lost message may precede anything else that p0 sends.",
                "安全性仍成立，但 p1 会永远等下去：丢失的消息可能比 p0 后来发的都早。",
            ),
            TURNS,
            scenario(&[("n", "3"), ("turns", "0")], "1:ask.0.request;drop.0-1;ask.1.request", 60),
            [Holds, Holds, Impossible],
        ),
        one(
            "overtaking",
            phrase!("An ACK overtakes a REQUEST", "确认超过了请求"),
            phrase!(
                "Without FIFO links, p1 gets p0's ACK first and concludes that p0 has no earlier request.",
                "链路不是 FIFO 的：p1 先收到 p0 的确认，便认定 p0 没有更早的请求。",
            ),
            INJECTED_BUGS_HEADING,
            scenario(
                &[("n", "2"), ("turns", "0"), ("bug", "overtaking")],
                "1:ask.0.request;ask.1.request;next.1-1;next.0-2",
                4,
            ),
            [Violated, Holds, Holds],
        ),
        one(
            "own-first",
            phrase!("A timestamp tie", "两个相同的时间戳"),
            phrase!(
                "Each process puts itself first, and both enter the critical section.",
                "两个进程都把自己排在前面，于是同时进入临界区。",
            ),
            INJECTED_BUGS_HEADING,
            scenario(
                &[("n", "2"), ("turns", "0"), ("stay", "200"), ("bug", "own-first")],
                "1:ask.0.request;ask.1.request",
                6,
            ),
            [Violated, Holds, Holds],
        ),
        one(
            "no-jump",
            phrase!("A lagging clock", "落后的时钟"),
            phrase!(
                "p1 requests after receiving p0's request, yet gets the smaller timestamp.",
                "p1 提出请求时已经知道 p0 的请求，得到的时间戳却更小。",
            ),
            INJECTED_BUGS_HEADING,
            scenario(
                &[("turns", "0"), ("bug", "no-jump")],
                "1:ask.0.request;15:ask.0.request;next.0-9;next.0-10;next.0-11;next.0-12;ask.1.request",
                80,
            ),
            [Holds, Violated, Pending],
        ),
        one(
            "removes-first",
            phrase!("A withdrawn request", "撤回的请求"),
            phrase!(
                "A waiting process withdraws, and its RELEASE removes the request of the resource's holder.",
                "等待中的进程撤回请求，它的释放消息却移除了资源持有者的请求。",
            ),
            INJECTED_BUGS_HEADING,
            scenario(&[("n", "4"), ("patience", "80"), ("bug", "removes-first")], "", 200),
            [Violated, Holds, Holds],
        ),
        one(
            "scheduler",
            phrase!("A central scheduler", "集中式调度器"),
            phrase!(
                "p2 requests after learning of p1's request, but its message arrives first.",
                "p2 得知 p1 请求之后才请求，消息却先到。",
            ),
            INJECTED_BUGS_HEADING,
            scenario(
                &[("n", "3"), ("turns", "0"), ("bug", "scheduler")],
                "1:ask.1.request;next.1-2;ask.2.request;next.2-1",
                60,
            ),
            [Holds, Violated, Holds],
        ),
    ]
}
