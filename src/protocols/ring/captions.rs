//! Captions for the main scenarios. `tests/story.rs` checks them against the runs.

use bivalent_engine::run::Captions;
use bivalent_wire::phrase;

pub const CAPTIONS: Captions = &[(
    "highest-wins",
    &[
        (
            3,
            phrase!("Lower IDs are discarded", "较小的 ID 被丢弃"),
            phrase!(
                "Each process has sent its ID to its successor. p0 discards 3, because its own ID is 5.",
                "每个进程都把自己的 ID 发给了后继。p0 的 ID 是 5，所以丢弃 3。"
            ),
        ),
        (
            11,
            phrase!("p0 is elected", "p0 当选"),
            phrase!(
                "ID 5 has circled the ring, so no process has a higher one.",
                "ID 5 绕环一周，说明没有进程的 ID 比它大。"
            ),
        ),
        (
            15,
            phrase!("All know the leader", "都得知领导者"),
            phrase!(
                "A second message around the ring announces the result.",
                "第二条绕环的消息宣布结果。"
            ),
        ),
    ],
)];
