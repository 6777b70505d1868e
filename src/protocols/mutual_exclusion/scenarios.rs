//! Built-in scenarios for mutual exclusion: normal runs, faults, and one run per seeded bug.

use super::MutualExclusion;
use crate::labels::RULES;
use bivalent_engine::check::VerdictStatus::{Holds, Impossible, Pending, Violated};
use bivalent_engine::run::{BuiltInScenario, Protocol, Scenario};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

const TURNS: Phrase = phrase!("One at a time", "一次一个");

fn scenario(set: &[(&str, &str)], interventions: &str, at: u32) -> Scenario {
    MutualExclusion.scripted_scenario(set, interventions, at)
}

pub fn all() -> Vec<BuiltInScenario> {
    let one = BuiltInScenario::with_properties(&["exclusion", "order", "progress"]);
    vec![
        one(
            "in-turn",
            phrase!("Everybody gets a turn", "人人轮得到"),
            phrase!(
                "Each keeps a queue of its own, and all come to the same order.",
                "各自维护一个队列，得出的次序却都一样。",
            ),
            TURNS,
            scenario(&[("n", "3")], "", 200),
            [Holds; 3],
        ),
        one(
            "one-crash",
            phrase!("One crash stops everybody", "一个崩溃，全体停下"),
            phrase!(
                "p2 never answers again. Nobody can know that nothing earlier comes from it.",
                "p2 再也不会应答。谁也无法确定它不会再发来更早的请求。",
            ),
            TURNS,
            scenario(&[("n", "3"), ("crashes", "stop")], "1:crash.2", 200),
            [Holds, Holds, Impossible],
        ),
        one(
            "lost-message",
            phrase!("One message is lost", "丢了一条消息"),
            phrase!(
                "Nothing wrong is done. But p1 waits for ever: whatever else p0 sends may be later than what is missing.",
                "不会出错，但 p1 会永远等下去：缺的那条消息可能比 p0 后来发的都早。",
            ),
            TURNS,
            scenario(&[("n", "3"), ("turns", "0")], "1:ask.0.request;drop.0-1;ask.1.request", 60),
            [Holds, Holds, Impossible],
        ),
        one(
            "overtaking",
            phrase!("An ACK overtakes a REQUEST", "确认超过了请求"),
            phrase!(
                "p1 hears that nothing earlier comes from p0, before what p0 had sent earlier.",
                "p0 更早发出的请求还没到，p1 就先听说 p0 不会再有更早的请求。",
            ),
            RULES,
            scenario(
                &[("n", "2"), ("turns", "0"), ("bug", "overtaking")],
                "1:ask.0.request;ask.1.request;next.1-1;next.0-2",
                4,
            ),
            [Violated, Holds, Holds],
        ),
        one(
            "own-first",
            phrase!("Two with the same timestamp", "两个相同的时间戳"),
            phrase!(
                "Each puts itself first, and both use the resource.",
                "各自把自己排在前面，于是同时占用资源。",
            ),
            RULES,
            scenario(
                &[("n", "2"), ("turns", "0"), ("stay", "200"), ("bug", "own-first")],
                "1:ask.0.request;ask.1.request",
                6,
            ),
            [Violated, Holds, Holds],
        ),
        one(
            "no-jump",
            phrase!("A clock that stays behind", "落后的时钟"),
            phrase!(
                "p1 knows p0's request when it asks, and still gets the smaller timestamp.",
                "p1 提出请求时已经知道 p0 的请求，得到的时间戳却更小。",
            ),
            RULES,
            scenario(
                &[("turns", "0"), ("bug", "no-jump")],
                "1:ask.0.request;15:ask.0.request;next.0-9;next.0-10;next.0-11;next.0-12;ask.1.request",
                80,
            ),
            [Holds, Violated, Pending],
        ),
        one(
            "removes-first",
            phrase!("Somebody gives up", "有进程放弃了"),
            phrase!(
                "Its RELEASE removes the request of the process that uses the resource.",
                "它的释放消息移除了正在使用资源的进程的请求。",
            ),
            RULES,
            scenario(&[("n", "4"), ("patience", "80"), ("bug", "removes-first")], "", 200),
            [Violated, Holds, Holds],
        ),
        one(
            "scheduler",
            phrase!("First come, first served", "先到先得"),
            phrase!(
                "p2 asks after it has heard that p1 did. Its message arrives first.",
                "p2 得知 p1 请求之后才请求，消息却先到。",
            ),
            RULES,
            scenario(
                &[("n", "3"), ("turns", "0"), ("bug", "scheduler")],
                "1:ask.1.request;next.1-2;ask.2.request;next.2-1",
                60,
            ),
            [Holds, Violated, Holds],
        ),
    ]
}
