//! Built-in scenarios for Chandra-Toueg: correct and false suspicions, and one run per seeded bug.

use super::ChandraToueg;
use crate::labels::INJECTED_BUGS_HEADING;
use bivalent_engine::check::VerdictStatus::{Holds, Impossible, Pending, Violated};
use bivalent_engine::run::{BuiltInScenario, Protocol, Scenario};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

const SUSPICIONS: Phrase = phrase!("True and false suspicions", "正确的怀疑与误判");

fn scenario(set: &[(&str, &str)], interventions: &str, at: u32) -> Scenario {
    ChandraToueg.scripted_scenario(&[&[("n", "3")], set].concat(), interventions, at)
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
            "one-round",
            phrase!("No suspicions", "没有进程受到怀疑"),
            phrase!(
                "p0 coordinates the first round, gets replies from a majority, and decides.",
                "p0 是第一轮的协调者，收到多数派的答复后做出决定。",
            ),
            SUSPICIONS,
            scenario(&[], "", 22),
            [Holds, Holds, Holds],
        ),
        one(
            "coordinator-crashes",
            phrase!("The coordinator crashes", "协调者崩溃了"),
            phrase!(
                "p0 crashes before it proposes. The others time out and suspect it, and p1 becomes coordinator.",
                "p0 还没有提议就崩溃了。其余进程超时后开始怀疑它，p1 成为协调者。",
            ),
            SUSPICIONS,
            scenario(&[("crashes", "stop")], "1:crash.0", 40),
            [Holds, Holds, Holds],
        ),
        one(
            "impatient",
            phrase!("Timeouts too short", "超时太短"),
            phrase!(
                "No process crashes, yet all suspect each other. Each false suspicion increases the timeout, until a round succeeds.",
                "没有进程崩溃，它们却互相怀疑。每误判一次，超时就延长一些，直到有一轮成功。",
            ),
            SUSPICIONS,
            scenario(&[("patience", "20")], "", 72),
            [Holds, Holds, Holds],
        ),
        one(
            "two-crash",
            phrase!("Two of three crash", "三个中崩溃两个"),
            phrase!(
                "p2 correctly suspects the other two, but one process of three is not a quorum.",
                "p2 对另外两个进程的怀疑都是对的，但只剩它一个，不构成多数派。",
            ),
            SUSPICIONS,
            scenario(&[("crashes", "stop")], "1:crash.0;crash.1", 40),
            [Holds, Holds, Impossible],
        ),
        one(
            "oldest-estimate",
            phrase!("An adopted estimate is ignored", "已采纳的估计值被忽视"),
            phrase!(
                "p0 has decided 1, which p1 adopted. p1 then becomes coordinator and proposes p2's older estimate.",
                "p0 已决定 1，p1 也采纳了它。随后 p1 当协调者，提出的却是 p2 更旧的估计值。",
            ),
            INJECTED_BUGS_HEADING,
            scenario(
                &[("bug", "oldest-estimate")],
                "next.1-1;next.0-1;next.1-2;fire.2-2;next.2-3;next.1-4;next.2-4",
                7,
            ),
            [Violated, Holds, Pending],
        ),
        one(
            "no-stamp",
            phrase!("Estimates without timestamps", "估计值没有时间戳"),
            phrase!(
                "p1 has adopted 1, and p2 still has its own 3. Without timestamps, a coordinator cannot tell which is newer.",
                "p1 已采纳 1，p2 还留着自己的 3。没有时间戳，协调者就看不出哪个较新。",
            ),
            INJECTED_BUGS_HEADING,
            scenario(
                &[("bug", "no-stamp")],
                "next.1-1;next.0-1;next.1-2;fire.2-2;next.2-3;next.1-4;next.2-4",
                7,
            ),
            [Violated, Holds, Pending],
        ),
        one(
            "ignores-nacks",
            phrase!("An ignored nack", "被忽视的拒绝"),
            phrase!(
                "p1 and p2 suspect p0 and do not adopt its value. p0 decides it anyway.",
                "p1 和 p2 怀疑 p0，没有采纳它的值。p0 却照样决定了这个值。",
            ),
            INJECTED_BUGS_HEADING,
            scenario(
                &[("bug", "ignores-nacks")],
                "next.1-1;fire.1-2;next.1-2;fire.2-2;next.2-3;next.1-4;next.2-4",
                7,
            ),
            [Violated, Holds, Pending],
        ),
    ]
}
