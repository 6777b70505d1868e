//! Built-in scenarios for Chandra-Toueg: correct and false suspicions, and one run per seeded bug.

use super::ChandraToueg;
use crate::labels::RULES;
use bivalent_engine::check::VerdictStatus::{Holds, Impossible, Pending, Violated};
use bivalent_engine::run::{BuiltInScenario, Protocol, Scenario};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

const SUSPICIONS: Phrase = phrase!("Right and wrong suspicions", "怀疑对了，怀疑错了");

fn scenario(set: &[(&str, &str)], interventions: &str, at: u32) -> Scenario {
    ChandraToueg.scripted_scenario(&[&[("n", "3")], set].concat(), interventions, at)
}

pub fn all() -> Vec<BuiltInScenario> {
    let one =
        BuiltInScenario::with_properties(&["agreement", "validity", "termination", "integrity"]);
    vec![
        one(
            "one-round",
            phrase!("Nobody is suspected", "谁都没有受到怀疑"),
            phrase!(
                "p0 coordinates the first round, hears a majority, and decides.",
                "p0 是第一轮的协调者，听取多数派之后做出决定。",
            ),
            SUSPICIONS,
            scenario(&[], "", 22),
            [Holds, Holds, Holds],
        ),
        one(
            "coordinator-crashes",
            phrase!("The coordinator crashes", "协调者崩溃了"),
            phrase!(
                "p0 crashes before it proposes anything. The others suspect it after a while, and p1 takes its turn.",
                "p0 还没有提议就崩溃了。其余进程过一会儿开始怀疑它，轮到 p1 来协调。",
            ),
            SUSPICIONS,
            scenario(&[("crashes", "stop")], "1:crash.0", 40),
            [Holds, Holds, Holds],
        ),
        one(
            "impatient",
            phrase!("Too little patience", "耐心太少"),
            phrase!(
                "Nobody crashes, and everybody suspects everybody. Each mistake makes them wait longer, until a round \
                 succeeds.",
                "谁都没有崩溃，却人人互相怀疑。每错一次，就多等一会儿，直到有一轮成功。",
            ),
            SUSPICIONS,
            scenario(&[("patience", "20")], "", 72),
            [Holds, Holds, Holds],
        ),
        one(
            "two-crash",
            phrase!("Two of three crash", "三个中崩溃两个"),
            phrase!(
                "p2 is left alone, and suspects the others with good reason. That is of no help to it.",
                "只剩下 p2，它对其余进程的怀疑都有道理，但这帮不了它。",
            ),
            SUSPICIONS,
            scenario(&[("crashes", "stop")], "1:crash.0;crash.1", 40),
            [Holds, Holds, Impossible],
        ),
        one(
            "oldest-estimate",
            phrase!("What was taken over is forgotten", "采纳过的值被忘掉了"),
            phrase!(
                "p0 has decided 1, which p1 took over. p1 then coordinates, and proposes the older estimate of p2.",
                "p0 已决定 1，p1 也采纳了它。随后 p1 当协调者，提出的却是 p2 更旧的估计值。",
            ),
            RULES,
            scenario(
                &[("bug", "oldest-estimate")],
                "next.1-1;next.0-1;next.1-2;fire.2-2;next.2-3;next.1-4;next.2-4",
                7,
            ),
            [Violated, Holds, Pending],
        ),
        one(
            "no-stamp",
            phrase!("Old and new estimates look alike", "新旧估计值分不清"),
            phrase!(
                "p1 has taken over 1, and p2 still has its own 3. Without the round, nobody sees which is newer.",
                "p1 已采纳 1，p2 还留着自己的 3。不记轮次，就看不出哪个更新。",
            ),
            RULES,
            scenario(
                &[("bug", "no-stamp")],
                "next.1-1;next.0-1;next.1-2;fire.2-2;next.2-3;next.1-4;next.2-4",
                7,
            ),
            [Violated, Holds, Pending],
        ),
        one(
            "ignores-nacks",
            phrase!("A refusal that is ignored", "被忽视的拒绝"),
            phrase!(
                "p1 and p2 suspect p0 and do not take over its value. p0 decides it all the same.",
                "p1 和 p2 怀疑 p0，没有采纳它的值。p0 却照样决定了这个值。",
            ),
            RULES,
            scenario(
                &[("bug", "ignores-nacks")],
                "next.1-1;fire.1-2;next.1-2;fire.2-2;next.2-3;next.1-4;next.2-4",
                7,
            ),
            [Violated, Holds, Pending],
        ),
    ]
}
