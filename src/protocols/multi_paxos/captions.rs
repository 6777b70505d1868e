//! Captions for the main scenarios. `tests/story.rs` checks them against the runs.

use bivalent_engine::run::Captions;
use bivalent_wire::phrase;

pub const CAPTIONS: Captions = &[
    (
        "one-leader",
        &[
            (
                1,
                phrase!("Phase 1 for all slots", "所有槽位的第一阶段"),
                phrase!(
                    "p4 times out first. One prepare covers every slot of the log.",
                    "p4 最先超时。一个准备请求覆盖日志的所有槽位。"
                ),
            ),
            (
                8,
                phrase!("p4 becomes leader", "p4 成为领导者"),
                phrase!(
                    "A majority has promised. From now on each command needs only phase 2, so p4 sends accept for three slots at once.",
                    "多数派已作出承诺。此后每条命令只需第二阶段，p4 一次为三个槽位发出接受请求。"
                ),
            ),
            (
                35,
                phrase!("Three slots are chosen", "三个槽位已选定"),
                phrase!(
                    "A majority has accepted each command, and p4 applies them in order.",
                    "每条命令都已被多数派接受，p4 按顺序执行。"
                ),
            ),
            (
                76,
                phrase!("All servers apply", "所有服务器都已执行"),
                phrase!(
                    "The heartbeat tells the followers which slots are chosen.",
                    "心跳告诉跟随者哪些槽位已选定。"
                ),
            ),
        ],
    ),
    (
        "leader-crashes",
        &[
            (
                23,
                phrase!("Slot 1 is chosen", "槽位 1 已选定"),
                phrase!(
                    "p4 is the leader, and a majority has accepted its command.",
                    "p4 是领导者，它的命令已被多数派接受。"
                ),
            ),
            (
                60,
                phrase!("The leader crashes", "领导者崩溃"),
                phrase!(
                    "p4 stops permanently and sends no more heartbeats.",
                    "p4 永久停机，不再发送心跳。"
                ),
            ),
            (
                70,
                phrase!("p3 becomes leader", "p3 成为领导者"),
                phrase!(
                    "p3 timed out and ran phase 1 with a higher ballot. A majority has promised it.",
                    "p3 超时后以更高的轮次执行第一阶段，多数派已作出承诺。"
                ),
            ),
            (
                93,
                phrase!("Slot 2 is chosen", "槽位 2 已选定"),
                phrase!(
                    "The log grows again, and slot 1 keeps its command.",
                    "日志继续增长，槽位 1 的命令保持不变。"
                ),
            ),
        ],
    ),
];
