//! Built-in scenarios for the ring election: normal runs, a crash, and the seeded bugs.

use super::Ring;
use crate::labels::INJECTED_BUGS_HEADING;
use bivalent_engine::check::VerdictStatus::{Holds, Impossible, Violated};
use bivalent_engine::run::{BuiltInScenario, Protocol, Scenario};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

const ROUNDS: Phrase = phrase!("Leader election", "领导者选举");

fn scenario(set: &[(&str, &str)], interventions: &str, at: u32) -> Scenario {
    Ring.scripted_scenario(set, interventions, at)
}

pub fn all() -> Vec<BuiltInScenario> {
    let one = BuiltInScenario::builder_for_properties(&["one-leader", "termination"]);
    vec![
        one(
            "highest-wins",
            phrase!("The highest ID wins", "编号最大者当选"),
            phrase!(
                "All start an election at once. A process discards IDs lower than its own, so only 5 returns to its owner.",
                "所有进程同时发起选举。每个进程丢弃比自己小的编号，只有 5 能回到发起者。",
            ),
            ROUNDS,
            scenario(&[], "", 200),
            [Holds, Holds],
        ),
        one(
            "worst-order",
            phrase!("The worst case", "最坏情况"),
            phrase!(
                "Every ID travels as far as possible: 15 messages for five processes, plus 5 to announce the leader.",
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
                "p2 never restarts. No ID gets past it, and no leader is elected.",
                "p2 不会重启。没有编号能越过它，也就选不出领导者。",
            ),
            ROUNDS,
            scenario(&[("crashes", "stop")], "1:crash.2", 200),
            [Holds, Impossible],
        ),
        one(
            "passes-all",
            phrase!("Lower IDs are forwarded", "较小的编号也被转发"),
            phrase!(
                "Every ID returns to its owner, so every process is elected.",
                "每个编号都回到发起者，于是每个进程都当选。",
            ),
            INJECTED_BUGS_HEADING,
            scenario(&[("bug", "passes-all")], "", 200),
            [Violated, Holds],
        ),
        one(
            "twins",
            phrase!("Duplicate IDs", "两个相同的编号"),
            phrase!(
                "Two processes each mistake the other's ID for their own, back from its trip around the ring.",
                "各自都把对方的编号当成自己的，以为它绕了一圈回来了。",
            ),
            INJECTED_BUGS_HEADING,
            scenario(&[("bug", "twins")], "", 200),
            [Violated, Holds],
        ),
    ]
}
