//! Captions for the main scenarios. `tests/story.rs` checks them against the runs.

use bivalent_engine::run::Captions;
use bivalent_wire::phrase;

pub const CAPTIONS: Captions = &[(
    "in-time",
    &[
        (
            3,
            phrase!("p0 proposes 0", "p0 提议 0"),
            phrase!(
                "In round 1 a majority found 0 acceptable, so the coordinator asks all to lock it.",
                "第 1 轮中多数派认为 0 可以接受，于是协调者请所有进程锁定它。"
            ),
        ),
        (
            10,
            phrase!("0 is locked", "0 已锁定"),
            phrase!(
                "At the end of round 2 every process locks 0, and p1 and p2 acknowledge.",
                "第 2 轮结束时每个进程都锁定 0，p1 和 p2 发出确认。"
            ),
        ),
        (
            14,
            phrase!("All decide 0", "全部决定 0"),
            phrase!(
                "p0 decided when a majority had locked 0, and told the others.",
                "多数派锁定 0 后，p0 做出决定并通知其他进程。"
            ),
        ),
    ],
)];
