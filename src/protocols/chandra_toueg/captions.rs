//! Captions for the main scenarios. `tests/story.rs` checks them against the runs.

use bivalent_engine::run::Captions;
use bivalent_wire::phrase;

pub const CAPTIONS: Captions = &[(
    "one-round",
    &[
        (
            1,
            phrase!("p0 proposes 3", "p0 提议 3"),
            phrase!(
                "The coordinator of round 1 has estimates from a majority, including its own, and proposes one of them.",
                "第 1 轮的协调者有多数派的估计值（含自己的），提议其中之一。"
            ),
        ),
        (
            4,
            phrase!("Both acknowledge", "都已确认"),
            phrase!(
                "Neither process suspects p0, so both adopt its proposal.",
                "两个进程都没有怀疑 p0，于是都采纳它的提议。"
            ),
        ),
        (
            9,
            phrase!("All decide 3", "全部决定 3"),
            phrase!(
                "p0 decided when a majority had acknowledged, and the decision spread by reliable broadcast.",
                "多数派确认后 p0 做出决定，决定通过可靠广播传开。"
            ),
        ),
    ],
)];
