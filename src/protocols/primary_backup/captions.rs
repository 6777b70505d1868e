//! Captions for the main scenarios. `tests/story.rs` checks them against the runs.

use bivalent_engine::run::Captions;
use bivalent_wire::phrase;

pub const CAPTIONS: Captions = &[(
    "ask-the-primary",
    &[
        (
            3,
            phrase!("A write at the primary", "在主节点写入"),
            phrase!(
                "p0 applies the write at once and sends updates to the backups.",
                "p0 立即执行写入，并向备份节点发送更新。"
            ),
        ),
        (
            10,
            phrase!("A read from the primary", "从主节点读取"),
            phrase!(
                "p2 asked the primary, so it sees the latest write.",
                "p2 询问的是主节点，所以读到最新的写入。"
            ),
        ),
        (
            22,
            phrase!("A backup is down", "一个备份节点停机"),
            phrase!(
                "p2 has crashed, but writes still complete, because the primary does not wait for its backups.",
                "p2 已崩溃，但写入仍能完成，因为主节点不等待备份节点。"
            ),
        ),
    ],
)];
