//! Captions for the main scenarios. `tests/story.rs` checks them against the runs.

use bivalent_engine::run::Captions;
use bivalent_wire::phrase;

pub const CAPTIONS: Captions = &[
    (
        "all-yes",
        &[
            (
                2,
                phrase!("Phase 1: voting", "第一阶段：投票"),
                phrase!(
                    "Both participants log that they are prepared and vote yes. They may no longer abort on their own.",
                    "两个参与者都在日志中记下已准备，并投赞成票。它们不能再自行中止。"
                ),
            ),
            (
                4,
                phrase!("The commit point", "提交点"),
                phrase!(
                    "The coordinator has every vote. It logs the decision, then sends commit.",
                    "协调者收齐了投票。它先把决定写入日志，再发送提交。"
                ),
            ),
            (
                6,
                phrase!("Phase 2: all commit", "第二阶段：全部提交"),
                phrase!("Both participants commit and acknowledge.", "两个参与者都提交并确认。"),
            ),
        ],
    ),
    (
        "blocked",
        &[
            (
                2,
                phrase!("Both vote yes", "都投赞成票"),
                phrase!(
                    "p1 and p2 are prepared and may no longer abort on their own.",
                    "p1 和 p2 已准备，不能再自行中止。"
                ),
            ),
            (
                3,
                phrase!("The coordinator crashes", "协调者崩溃"),
                phrase!("p0 has not announced a decision.", "p0 还没有宣布决定。"),
            ),
            (
                10,
                phrase!("The participants block", "参与者阻塞"),
                phrase!(
                    "They ask each other, but neither knows the outcome. They must wait until p0 restarts.",
                    "它们互相询问，但都不知道结果，只能等 p0 重启。"
                ),
            ),
        ],
    ),
];
