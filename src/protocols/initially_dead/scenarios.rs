//! Built-in scenarios: processes that are dead from the start, a crash during the run, and the
//! seeded bugs.

use super::InitiallyDead;
use crate::labels::INJECTED_BUGS_HEADING;
use bivalent_engine::check::VerdictStatus::{Holds, Impossible, Pending, Violated};
use bivalent_engine::run::{BuiltInScenario, Protocol, Scenario};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

const DEATHS: Phrase = phrase!("Initially dead, or crashing later", "从未启动，或中途崩溃");

/// A crash also discards the process's in-flight messages, as if it had never started.
const DEAD: (&str, &str) = ("crashes", "stop.lost.lost.lost");

fn scenario(set: &[(&str, &str)], interventions: &str, at: u32) -> Scenario {
    InitiallyDead.scripted_scenario(set, interventions, at)
}

pub fn all() -> Vec<BuiltInScenario> {
    let one = BuiltInScenario::builder_for_properties(&[
        "agreement",
        "termination",
        "validity",
        "integrity",
    ]);
    vec![
        one(
            "two-of-five",
            phrase!("Two of five never start", "五个中有两个从未启动"),
            phrase!(
                "The others learn which processes are alive and whom each heard from (its predecessors). That is enough to decide.",
                "其余进程弄清哪些进程存活、各自收到过谁的消息（即前驱），就足以做出决定。",
            ),
            DEATHS,
            scenario(&[("n", "5"), DEAD], "1:crash.1;crash.4", 26),
            [Holds, Holds],
        ),
        one(
            "dies-on-the-way",
            phrase!("One crashes mid-run", "有一个中途崩溃"),
            phrase!(
                "p0 was alive, so the others wait for its list of predecessors. No other process knows it.",
                "p0 曾经存活，所以其余进程要等它的前驱名单，而别的进程都没有这份名单。",
            ),
            DEATHS,
            scenario(&[("n", "3"), DEAD], "5:crash.0", 9),
            [Holds, Impossible],
        ),
        one(
            "hasty",
            phrase!("Deciding too early", "过早决定"),
            phrase!(
                "p2 and p1 decide as soon as a majority has reported, and rely on different processes.",
                "多数派一发来名单，p2 和 p1 就做出决定，依据的却是不同的进程。",
            ),
            INJECTED_BUGS_HEADING,
            scenario(&[("n", "3"), ("bug", "hasty")], "next.0-1;next.1-4;next.2-4", 3),
            [Violated, Pending],
        ),
        one(
            "too-few",
            phrase!("Two groups", "两个小组"),
            phrase!(
                "Each process waits for only one other. Two pairs form, unaware of each other.",
                "每个进程只等一个别的进程，于是形成互不知情的两对。",
            ),
            INJECTED_BUGS_HEADING,
            scenario(&[("n", "4"), ("bug", "too-few")], "next.0-2;next.1-3;next.2-4;next.3-5", 4),
            [Violated, Pending],
        ),
    ]
}
