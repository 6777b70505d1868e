//! Built-in scenarios for Ben-Or: runs in which the coins eventually agree, and one run per seeded
//! bug.

use super::BenOr;
use crate::labels::INJECTED_BUGS_HEADING;
use bivalent_engine::check::VerdictStatus::{Holds, Impossible, Pending, Violated};
use bivalent_engine::run::{BuiltInScenario, Protocol, Scenario};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

const COINS: Phrase = phrase!("Randomized consensus", "随机化共识");

fn scenario(set: &[(&str, &str)], interventions: &str, at: u32) -> Scenario {
    BenOr.scripted_scenario(set, interventions, at)
}

/// A run in which p0 and p2 always hear from each other last, so that no process sees two equal
/// reports unless coin flips produce them.
fn slow_link(bug: &str, at: u32) -> Scenario {
    let interventions = "1:delay.0-2.60;delay.2-1.60;slow.0-2.60;slow.2-0.60";
    scenario(&[("n", "3"), ("bug", bug)], interventions, at)
}

pub fn all() -> Vec<BuiltInScenario> {
    let one = BuiltInScenario::builder_for_properties(&[
        "agreement",
        "validity",
        "termination",
        "integrity",
    ]);
    vec![
        one(
            "coins",
            phrase!("Until the coins match", "直到硬币落在同一面"),
            phrase!(
                "The votes are split, so each process flips a coin, round after round. Once enough coins match, all decide.",
                "票数分裂，于是各进程抛硬币，一轮接一轮。只要有足够多的硬币是同一面，所有进程就会做出决定。",
            ),
            COINS,
            scenario(&[("seed", "2")], "", 147),
            [Holds, Holds, Holds],
        ),
        one(
            "all-alike",
            phrase!("Unanimous inputs", "输入全部相同"),
            phrase!(
                "All propose 1 and decide it in the first round, without a coin flip.",
                "所有进程都提出 1。不用抛硬币，第一轮就决定了 1。",
            ),
            COINS,
            scenario(&[("n", "3"), ("values", "same")], "", 18),
            [Holds, Holds, Holds],
        ),
        one(
            "two-crash",
            phrase!("Two of five crash", "五个中崩溃两个"),
            phrase!(
                "Each process waits for a quorum of three, so the others still decide.",
                "每个进程只等三个进程（多数派），所以其余的照样能做出决定。",
            ),
            COINS,
            scenario(&[("crashes", "stop")], "3:crash.4;9:crash.3", 266),
            [Holds, Holds, Holds],
        ),
        one(
            "three-crash",
            phrase!("Three of five crash", "五个中崩溃三个"),
            phrase!(
                "The two survivors are not a quorum, and wait forever for a third.",
                "剩下的两个不构成多数派，永远在等第三个。",
            ),
            COINS,
            scenario(&[("crashes", "stop")], "3:crash.4;9:crash.3;12:crash.2", 100),
            [Holds, Holds, Impossible],
        ),
        BuiltInScenario {
            control: Some(slow_link("none", 200)),
            ..one(
                "no-coin",
                phrase!("A slow link, and no coins", "一条慢链路，而没有硬币"),
                phrase!(
                    "p0 and p2 always receive each other's messages last. No process crashes and every message arrives, yet none decides. With coin flips, they soon would.",
                    "p0 和 p2 总是最后才收到对方的消息。没有进程崩溃，每条消息也都送达了，却始终没有决定。有了硬币，很快就会有。",
                ),
                INJECTED_BUGS_HEADING,
                slow_link("no-coin", 200),
                [Holds, Holds, Pending],
            )
        },
        one(
            "always-flips",
            phrase!("An ignored vote", "被忽视的一票"),
            phrase!(
                "p2 has decided 0. p0 and p1 have each received a vote for 0, but flip their coins anyway.",
                "p2 已决定 0，p0 和 p1 也各自收到过投给 0 的票，却照样去抛硬币。",
            ),
            INJECTED_BUGS_HEADING,
            scenario(
                &[("n", "3"), ("bug", "always-flips")],
                "next.0-1;next.0-2;next.2-1;next.1-3;next.2-4;next.0-4;choose.0.1;choose.1.1;next.1-5;next.0-5;next.1-7",
                11,
            ),
            [Violated, Holds, Pending],
        ),
        one(
            "one-is-enough",
            phrase!("One vote is not enough", "一票不够"),
            phrase!(
                "Only p2 votes for 0, and it decides. The others have not received its vote, and their coins show 1.",
                "只有 p2 投给 0，并做出决定。其余进程没有收到这一票，而它们的硬币是 1。",
            ),
            INJECTED_BUGS_HEADING,
            scenario(
                &[("n", "3"), ("bug", "one-is-enough")],
                "next.0-1;next.0-2;next.1-1;next.1-3;next.1-4;next.0-3;choose.0.1;choose.1.1;next.0-5;next.1-5;next.1-7",
                11,
            ),
            [Violated, Holds, Pending],
        ),
        one(
            "plurality",
            phrase!("Votes for two values in one round", "同一轮里投给了两个值"),
            phrase!(
                "p1 receives one 0 and one 1, and votes for 1. The others vote for 0, and p2 decides 0.",
                "p1 收到一个 0 和一个 1，就投给 1。其余进程投给 0，p2 于是决定了 0。",
            ),
            INJECTED_BUGS_HEADING,
            scenario(
                &[("n", "3"), ("bug", "plurality")],
                "next.0-1;next.0-2;next.2-1;next.1-3;next.2-4;next.0-4;next.1-5;next.0-5;next.1-7",
                9,
            ),
            [Violated, Holds, Pending],
        ),
    ]
}
