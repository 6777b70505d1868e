//! Captions for the main scenarios. `tests/story.rs` checks them against the runs.

use bivalent_engine::run::Captions;
use bivalent_wire::phrase;

pub const CAPTIONS: Captions = &[(
    "in-turn",
    &[
        (
            3,
            phrase!("Three requests", "三个请求"),
            phrase!(
                "All three requests have Lamport timestamp 1. Process IDs break the tie: p0, p1, p2.",
                "三个请求的 Lamport 时间戳都是 1，按进程编号排序：p0、p1、p2。"
            ),
        ),
        (
            8,
            phrase!("p0 enters", "p0 进入临界区"),
            phrase!(
                "p0's request is first in its queue, and it has a later message from each other process. It enters the critical section.",
                "p0 的请求排在队首，而且它已收到其他每个进程更晚的消息，于是进入临界区。"
            ),
        ),
        (
            19,
            phrase!("p1 enters", "p1 进入临界区"),
            phrase!(
                "p0's RELEASE removes its request from the queue, so p1's is first.",
                "p0 的 RELEASE 把它的请求移出队列，p1 的请求排到队首。"
            ),
        ),
        (
            25,
            phrase!("p2 enters", "p2 进入临界区"),
            phrase!(
                "The requests are granted in timestamp order, with no coordinator.",
                "请求按时间戳顺序得到满足，不需要协调者。"
            ),
        ),
    ],
)];
