//! Built-in scenarios: the clock condition, and how each seeded bug violates it.

use super::LamportClocks;
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::{BuiltInScenario, Protocol, Scenario};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

const IDEA: Phrase = phrase!("Happened-before", "先于关系");
const BROKEN: Phrase = phrase!("Injected bugs", "注入的缺陷");

fn scenario(set: &[(&str, &str)], at: u32) -> Scenario {
    LamportClocks.scripted_scenario(set, "", at)
}

pub fn all() -> Vec<BuiltInScenario> {
    let one = |name, title, about, idea, scenario, status| {
        BuiltInScenario::new(name, title, about, idea, scenario, vec![("clock-condition", status)])
    };
    vec![
        one(
            "happened-before",
            phrase!("Three processes, one order", "三个进程，一种顺序"),
            phrase!(
                "Every message carries a Lamport timestamp, and the receiver advances its clock past it.",
                "每条消息都带有 Lamport 时间戳；接收方把时钟推进到比它更大。",
            ),
            IDEA,
            scenario(&[("n", "3")], 60),
            VerdictStatus::Holds,
        ),
        one(
            "ring",
            phrase!("Around the ring", "沿环传递"),
            phrase!(
                "Five messages circulate in the ring, and the clocks advance together.",
                "五条消息绕着环不停传递，各个时钟一同前进。",
            ),
            IDEA,
            scenario(&[("pattern", "ring")], 80),
            VerdictStatus::Holds,
        ),
        one(
            "by-hand",
            phrase!("An empty diagram", "空白时空图"),
            phrase!(
                "Drag one process to another to send a message. Click one for an internal event.",
                "把一个进程拖到另一个进程上，就能发送消息；点击一个进程，可以让它发生内部事件。",
            ),
            IDEA,
            scenario(&[("n", "3"), ("pattern", "quiet")], 0),
            VerdictStatus::Holds,
        ),
        one(
            "no-jump",
            phrase!("No increment on receive", "接收时不递增"),
            phrase!(
                "The clock is set to at least the message's timestamp, not above it.",
                "时钟只被设为不小于消息的时间戳，而没有超过它。",
            ),
            BROKEN,
            scenario(&[("n", "3"), ("bug", "no-jump")], 60),
            VerdictStatus::Violated,
        ),
        one(
            "no-tick",
            phrase!("A clock that does not tick", "不走的时钟"),
            phrase!(
                "Successive events of one process get the same timestamp.",
                "同一进程的相继事件得到相同的时间戳。",
            ),
            BROKEN,
            scenario(&[("n", "3"), ("bug", "no-tick")], 60),
            VerdictStatus::Violated,
        ),
    ]
}
