//! Captions for the main scenarios. `tests/story.rs` checks them against the runs.

use bivalent_engine::run::Captions;
use bivalent_wire::phrase;

pub const CAPTIONS: Captions = &[(
    "majority",
    &[
        (
            3,
            phrase!("Phase 1: query", "第一阶段：查询"),
            phrase!(
                "p0 starts a write, and p1 and p2 start reads. Each first asks a majority for the newest value.",
                "p0 开始写，p1 和 p2 开始读。每个操作都先向多数派查询最新的值。"
            ),
        ),
        (
            12,
            phrase!("p2 crashes", "p2 崩溃"),
            phrase!("The other two replicas are still a majority.", "另外两个副本仍构成多数派。"),
        ),
        (
            15,
            phrase!("Phase 2: store", "第二阶段：存储"),
            phrase!(
                "p0 stores its new value at a majority. p1 writes back the value that it read, so that no later read returns an older one.",
                "p0 把新值存到多数派。p1 写回读到的值，这样以后的读取不会返回更旧的值。"
            ),
        ),
        (
            26,
            phrase!("Both operations return", "两个操作都已返回"),
            phrase!(
                "p1 read 0 and p0 wrote 1. The operations overlap, so this is linearizable.",
                "p1 读到 0，p0 写入 1。两个操作在时间上重叠，所以满足线性一致性。"
            ),
        ),
    ],
)];
