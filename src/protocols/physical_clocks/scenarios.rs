//! Built-in scenarios: the skew bound, when it starts to apply, and the seeded bugs.

use super::PhysicalClocks;
use crate::labels::INJECTED_BUGS_HEADING;
use bivalent_engine::check::VerdictStatus::{Holds, Violated};
use bivalent_engine::run::{BuiltInScenario, Protocol, Scenario};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

const TOGETHER: Phrase = phrase!("Clock synchronization", "时钟同步");

fn scenario(set: &[(&str, &str)], at: u32) -> Scenario {
    PhysicalClocks.scripted_scenario(set, "", at)
}

pub fn all() -> Vec<BuiltInScenario> {
    let one = BuiltInScenario::builder_for_properties(&["together", "forward"]);
    vec![
        one(
            "together",
            phrase!("Inaccurate, but synchronized", "不准确，但保持同步"),
            phrase!(
                "p0 is 300 ms ahead. Its time propagates from neighbour to neighbour, and the clocks then stay synchronized.",
                "p0 快 300 毫秒。它的时间逐个传下去，此后各时钟保持同步。",
            ),
            TOGETHER,
            scenario(&[], 300),
            [Holds, Holds],
        ),
        one(
            "rarely",
            phrase!("Infrequent synchronization", "很久才同步一次"),
            phrase!(
                "The clocks drift apart between messages, so the skew forms a sawtooth.",
                "两次同步之间时钟不断漂移，偏差呈锯齿状。",
            ),
            TOGETHER,
            scenario(&[("n", "2"), ("period", "5000"), ("apart", "0"), ("jitter", "0")], 200),
            [Holds, Holds],
        ),
        one(
            "silent",
            phrase!("No synchronization", "从不同步"),
            phrase!(
                "Clocks that are set only once drift apart without bound.",
                "只对过一次的时钟会越差越远。",
            ),
            INJECTED_BUGS_HEADING,
            scenario(&[("bug", "silent"), ("apart", "0")], 300),
            [Violated, Holds],
        ),
        one(
            "set-back",
            phrase!("A clock is set back", "时钟往回拨"),
            phrase!(
                "A fast clock is set back to match a slow one. A later event then gets an earlier timestamp.",
                "快的时钟跟着慢的往回拨，后发生的事件反而得到更早的时间戳。",
            ),
            INJECTED_BUGS_HEADING,
            scenario(&[("bug", "set-back")], 300),
            [Violated, Violated],
        ),
    ]
}
