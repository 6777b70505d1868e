//! Built-in scenarios: the skew bound, when it starts to apply, and the seeded bugs.

use super::PhysicalClocks;
use crate::labels::RULES;
use bivalent_engine::check::VerdictStatus::{Holds, Violated};
use bivalent_engine::run::{BuiltInScenario, Protocol, Scenario};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

const TOGETHER: Phrase = phrase!("Who is right about now", "现在几点，谁说了算");

fn scenario(set: &[(&str, &str)], at: u32) -> Scenario {
    PhysicalClocks.scripted_scenario(set, "", at)
}

pub fn all() -> Vec<BuiltInScenario> {
    let one = BuiltInScenario::with_properties(&["together", "forward"]);
    vec![
        one(
            "together",
            phrase!("Nobody is right, and all agree", "谁都不准，却能一致"),
            phrase!(
                "p0 is 300 ms ahead. Its time travels along the row, and then they stay together.",
                "p0 快 300 毫秒。它的时间沿着队伍传过去，此后大家不再分开。",
            ),
            TOGETHER,
            scenario(&[], 300),
            [Holds, Holds],
        ),
        one(
            "rarely",
            phrase!("The time is told rarely", "很久才告知一次"),
            phrase!(
                "Between two messages the clocks drift apart: the difference is a saw.",
                "两次告知之间时钟越走越偏，差距画出来像锯齿。",
            ),
            TOGETHER,
            scenario(&[("n", "2"), ("period", "5000"), ("apart", "0"), ("jitter", "0")], 200),
            [Holds, Holds],
        ),
        one(
            "silent",
            phrase!("Nobody tells the time", "谁也不说几点"),
            phrase!(
                "Clocks that were set once drift apart without end.",
                "只对过一次的时钟会越差越远。",
            ),
            RULES,
            scenario(&[("bug", "silent"), ("apart", "0")], 300),
            [Violated, Holds],
        ),
        one(
            "set-back",
            phrase!("A clock is set back", "时钟往回拨"),
            phrase!(
                "Who is ahead follows who is late. Then something that happens later has the earlier time.",
                "走在前面的跟着落后的往回拨，后发生的事反而得到更早的时间。",
            ),
            RULES,
            scenario(&[("bug", "set-back")], 300),
            [Violated, Violated],
        ),
    ]
}
