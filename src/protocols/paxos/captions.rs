//! Captions for the main scenarios. `tests/story.rs` checks them against the runs.

use bivalent_engine::run::Captions;
use bivalent_wire::phrase;

pub const CAPTIONS: Captions = &[
    (
        "two-proposers",
        &[
            (
                8,
                phrase!("Two ballots compete", "两个轮次竞争"),
                phrase!(
                    "p0 and p1 have both sent prepare. Ballot 1.1 is higher than 1.0, so even p0 promises it.",
                    "p0 和 p1 都发出了准备请求。轮次 1.1 高于 1.0，所以连 p0 也对它作出承诺。"
                ),
            ),
            (
                14,
                phrase!("p1 completes phase 1", "p1 完成第一阶段"),
                phrase!(
                    "A majority has promised ballot 1.1 and reported no accepted value, so p1 proposes its own value, 2.",
                    "多数派已承诺轮次 1.1，且都没有接受过值，于是 p1 提出自己的值 2。"
                ),
            ),
            (
                21,
                phrase!("2 is chosen", "2 被选定"),
                phrase!(
                    "Three of five acceptors have accepted 2, although no process knows that yet. p0's lower ballot comes too late.",
                    "五个接受者中已有三个接受了 2，只是还没有进程知道。p0 较低的轮次来得太迟。"
                ),
            ),
            (
                29,
                phrase!("p1 learns the value", "p1 得知结果"),
                phrase!(
                    "p1 has replies from a majority. It decides 2 and tells the others.",
                    "p1 收到多数派的应答。它决定 2，并通知其他进程。"
                ),
            ),
            (
                37,
                phrase!("All decide 2", "全部决定 2"),
                phrase!("Every process has learned the same value.", "每个进程都得知了同一个值。"),
            ),
        ],
    ),
    (
        "one-proposer",
        &[
            (
                3,
                phrase!("Prepare and promise", "准备与承诺"),
                phrase!(
                    "Phase 1: p0 has sent prepare. An acceptor replies with a promise to ignore lower ballots.",
                    "第一阶段：p0 已发出准备请求。接受者承诺不再理会更低的轮次。"
                ),
            ),
            (
                8,
                phrase!("Accept", "请求接受"),
                phrase!(
                    "Phase 2: p0 has promises from a majority, so it asks all acceptors to accept 1.",
                    "第二阶段：p0 得到多数派的承诺，于是请所有接受者接受 1。"
                ),
            ),
            (
                14,
                phrase!("1 is chosen", "1 被选定"),
                phrase!(
                    "Three of five acceptors have accepted 1, although no process knows that yet.",
                    "五个接受者中已有三个接受了 1，只是还没有进程知道。"
                ),
            ),
            (
                18,
                phrase!("p0 decides", "p0 做出决定"),
                phrase!(
                    "p0 has replies from a majority. It decides 1 and tells the others.",
                    "p0 收到多数派的应答。它决定 1，并通知其他进程。"
                ),
            ),
        ],
    ),
    (
        "crash-and-recover",
        &[
            (
                8,
                phrase!("p0 proposes 1", "p0 提出 1"),
                phrase!(
                    "p0 has promises from a majority and sends accept.",
                    "p0 得到多数派的承诺，发出接受请求。"
                ),
            ),
            (
                21,
                phrase!("Chosen, but unknown", "已选定，却不为人知"),
                phrase!(
                    "All acceptors have accepted 1, but p0 has crashed and their replies are lost.",
                    "所有接受者都接受了 1，但 p0 已崩溃，它们的应答丢失了。"
                ),
            ),
            (
                33,
                phrase!("p3 adopts 1", "p3 沿用 1"),
                phrase!(
                    "p3 has started a higher ballot. The promises report that 1 was accepted, so p3 must propose 1.",
                    "p3 发起了更高的轮次。承诺中报告 1 已被接受，所以 p3 必须提出 1。"
                ),
            ),
            (
                52,
                phrase!("All decide 1", "全部决定 1"),
                phrase!(
                    "The chosen value has survived the crash of its proposer.",
                    "提案者崩溃了，选定的值却保留了下来。"
                ),
            ),
        ],
    ),
    (
        "duel",
        &[
            (
                13,
                phrase!("p1 preempts p0", "p1 抢占 p0"),
                phrase!(
                    "p1 has promised its own higher ballot, so it ignores p0's accept. With p2 down, p0 has no majority.",
                    "p1 已承诺自己更高的轮次，所以不理会 p0 的接受请求。p2 已停机，p0 凑不齐多数派。"
                ),
            ),
            (
                19,
                phrase!("p0 retries", "p0 重试"),
                phrase!(
                    "p0 starts a higher ballot before p1's accept arrives.",
                    "p1 的接受请求还没到，p0 就发起了更高的轮次。"
                ),
            ),
            (
                66,
                phrase!("A livelock", "活锁"),
                phrase!(
                    "Each proposer keeps preempting the other. Agreement holds, but no process decides.",
                    "两个提案者不断互相抢占。一致性成立，却没有进程做出决定。"
                ),
            ),
        ],
    ),
];
