//! Captions for the main scenarios. `tests/story.rs` checks them against the runs.

use bivalent_engine::run::Captions;
use bivalent_wire::phrase;

pub const CAPTIONS: Captions = &[(
    "same-order",
    &[
        (
            3,
            phrase!("Three commands", "三条命令"),
            phrase!(
                "Their timestamps 1.0, 1.1 and 1.2 fix the order: first p0's write, then the two reads.",
                "时间戳 1.0、1.1、1.2 确定了顺序：先是 p0 的写，再是两次读。"
            ),
        ),
        (
            8,
            phrase!("p0 executes the write", "p0 执行写入"),
            phrase!(
                "p0 has a later message from each other replica, so no earlier command can still arrive.",
                "p0 已收到其他每个副本更晚的消息，不会再有更早的命令到达。"
            ),
        ),
        (
            13,
            phrase!("The reads return 1", "读取返回 1"),
            phrase!(
                "p2 started its read before the write, but every replica executes the write first.",
                "p2 的读比写更早发起，但每个副本都先执行写。"
            ),
        ),
    ],
)];
