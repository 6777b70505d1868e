//! Built-in scenarios for the ring election: normal runs, a crash, and the seeded bugs.

use super::Ring;
use crate::labels::RULES;
use bivalent_engine::check::VerdictStatus::{Holds, Impossible, Violated};
use bivalent_engine::run::{BuiltInScenario, Protocol, Scenario};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

const ROUNDS: Phrase = phrase!("Once round the ring", "绕环一周");

fn scenario(set: &[(&str, &str)], interventions: &str, at: u32) -> Scenario {
    Ring.scripted_scenario(set, interventions, at)
}

pub fn all() -> Vec<BuiltInScenario> {
    let one = BuiltInScenario::with_properties(&["one-leader", "termination"]);
    vec![
        one(
            "highest-wins",
            phrase!("The highest number gets round", "最大的编号绕完一周"),
            phrase!(
                "All begin at once. Each number stops where it meets a higher one, and only 5 comes back to its owner.",
                "大家同时发起。每个编号遇到更大的就停下，只有 5 能回到自己的主人那里。",
            ),
            ROUNDS,
            scenario(&[], "", 200),
            [Holds, Holds],
        ),
        one(
            "worst-order",
            phrase!("The worst order", "最坏的排列"),
            phrase!(
                "Every number goes as far as it can: 15 messages for five processes, and 5 to tell the outcome.",
                "每个编号都尽可能走得最远：五个进程用 15 条消息，再用 5 条宣布结果。",
            ),
            ROUNDS,
            scenario(&[("numbers", "falling")], "", 200),
            [Holds, Holds],
        ),
        one(
            "broken-ring",
            phrase!("One crash breaks the ring", "一次崩溃，环就断了"),
            phrase!(
                "p2 never comes back. No number gets past it, and nobody is elected.",
                "p2 再也不会恢复。没有编号能越过它，谁也当选不了。",
            ),
            ROUNDS,
            scenario(&[("crashes", "stop")], "1:crash.2", 200),
            [Holds, Impossible],
        ),
        one(
            "passes-all",
            phrase!("Nobody stops a lower number", "谁也不拦下较小的编号"),
            phrase!(
                "Every number comes back to its owner, and everybody is elected.",
                "每个编号都回到自己的主人那里，于是个个都当选。",
            ),
            RULES,
            scenario(&[("bug", "passes-all")], "", 200),
            [Violated, Holds],
        ),
        one(
            "twins",
            phrase!("Two with the same number", "两个相同的编号"),
            phrase!(
                "Each takes the number of the other for its own that has come back.",
                "各自都把对方的编号当成自己的，以为它绕了一圈回来了。",
            ),
            RULES,
            scenario(&[("bug", "twins")], "", 200),
            [Violated, Holds],
        ),
    ]
}
