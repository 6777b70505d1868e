//! Captions for the main scenarios. `tests/story.rs` checks them against the runs.

use bivalent_engine::run::Captions;
use bivalent_wire::phrase;

pub const CAPTIONS: Captions = &[
    (
        "first-leader",
        &[
            (
                1,
                phrase!("Election timeout at p3", "p3 选举超时"),
                phrase!(
                    "p3 times out first. It becomes a candidate in term 1, votes for itself and sends RequestVote.",
                    "p3 最先超时。它成为任期 1 的候选人，投票给自己，并发送 RequestVote。"
                ),
            ),
            (
                7,
                phrase!("p3 wins term 1", "p3 赢得任期 1"),
                phrase!(
                    "p3 has three votes of five, a quorum. It appends a no-op and a command, then sends AppendEntries to all.",
                    "p3 得到五票中的三票，构成多数派。它追加一个空操作和一条命令，再向所有服务器发送 AppendEntries。"
                ),
            ),
            (
                16,
                phrase!("Entries 1–2 commit", "条目 1–2 已提交"),
                phrase!(
                    "Two followers have acknowledged both entries. With the leader they are a majority, so commitIndex becomes 2.",
                    "两个跟随者确认了这两个条目，加上领导者构成多数派，commitIndex 增至 2。"
                ),
            ),
            (
                31,
                phrase!("All servers commit", "所有服务器都已提交"),
                phrase!(
                    "The next heartbeat carries the leader's commitIndex, and every follower applies both entries.",
                    "下一次心跳带来领导者的 commitIndex，每个跟随者都执行这两个条目。"
                ),
            ),
        ],
    ),
    (
        "leader-crashes",
        &[
            (
                7,
                phrase!("p3 wins term 1", "p3 赢得任期 1"),
                phrase!(
                    "p3 timed out first and has three votes of five, a quorum. It appends a no-op and a command.",
                    "p3 最先超时，得到五票中的三票，构成多数派。它追加一个空操作和一条命令。"
                ),
            ),
            (
                24,
                phrase!("The leader crashes", "领导者崩溃"),
                phrase!(
                    "Entries 1–2 are committed and on every server. From now on p3 sends no heartbeats.",
                    "条目 1–2 已提交，每台服务器上都有。此后 p3 不再发送心跳。"
                ),
            ),
            (
                37,
                phrase!("Election timeout at p0", "p0 选举超时"),
                phrase!(
                    "The heartbeats have stopped, so p0 becomes a candidate in term 2 and sends RequestVote.",
                    "心跳停了，于是 p0 成为任期 2 的候选人，发送 RequestVote。"
                ),
            ),
            (
                51,
                phrase!("p0 wins term 2", "p0 赢得任期 2"),
                phrase!(
                    "p1 is a candidate too, but p0 has three votes of five, a quorum. It appends a no-op and a command, then sends AppendEntries to all.",
                    "p1 也是候选人，但 p0 得到五票中的三票，构成多数派。它追加一个空操作和一条命令，再向所有服务器发送 AppendEntries。"
                ),
            ),
            (
                59,
                phrase!("Entries 3–4 commit", "条目 3–4 已提交"),
                phrase!(
                    "p1 and p4 have acknowledged both entries. With p0 they are a majority, so commitIndex becomes 4.",
                    "p0 收到 p1、p4 的应答，加上自己构成多数派，commitIndex 增至 4。"
                ),
            ),
            (
                72,
                phrase!("p3 catches up", "p3 追上进度"),
                phrase!(
                    "The old leader has restarted with its persisted log. It follows p0 and receives the two entries that it missed.",
                    "旧领导者带着持久化的日志重启。它成为 p0 的跟随者，收到错过的两个条目。"
                ),
            ),
        ],
    ),
    (
        "split-votes",
        &[
            (
                4,
                phrase!("Four candidates", "四个候选人"),
                phrase!(
                    "All four servers time out at the same moment, and each votes for itself.",
                    "四台服务器同时超时，各自投票给自己。"
                ),
            ),
            (
                28,
                phrase!("No candidate wins", "没有候选人当选"),
                phrase!(
                    "A server votes once per term, so every RequestVote is rejected.",
                    "每台服务器在一个任期只投一票，所以每个 RequestVote 都被拒绝。"
                ),
            ),
            (
                60,
                phrase!("The split repeats", "再次瓜分选票"),
                phrase!(
                    "This is the third election with four candidates. Randomized timeouts would let one server start first.",
                    "这已是第三次有四个候选人的选举。随机化的超时能让一台服务器先发起选举。"
                ),
            ),
        ],
    ),
    (
        "old-leader",
        &[
            (
                7,
                phrase!("p3 wins term 1", "p3 赢得任期 1"),
                phrase!(
                    "p3 has three votes of five. It appends a no-op and a command.",
                    "p3 得到五票中的三票。它追加一个空操作和一条命令。"
                ),
            ),
            (
                62,
                phrase!("p3 is partitioned", "p3 被分区隔开"),
                phrase!(
                    "p3 still acts as leader and appends two commands. It cannot commit them without a majority.",
                    "p3 仍以领导者身份追加两条命令，但没有多数派，无法提交。"
                ),
            ),
            (
                89,
                phrase!("p2 commits in term 2", "p2 在任期 2 提交"),
                phrase!(
                    "The majority has elected p2, which commits other entries at indexes 3 and 4.",
                    "多数派选出了 p2，它在索引 3 和 4 处提交了另外的条目。"
                ),
            ),
            (
                172,
                phrase!("p3's log is repaired", "p3 的日志被修复"),
                phrase!(
                    "The partition has healed and p3 has stepped down. The entries of term 2 replace its two uncommitted ones.",
                    "分区已恢复，p3 已退位。任期 2 的条目取代了它的两个未提交条目。"
                ),
            ),
        ],
    ),
    (
        "figure-8",
        &[
            (
                24,
                phrase!("p0 replicates to p1", "p0 复制到 p1"),
                phrase!(
                    "Panel (a): p0 is the leader of term 2. Its entry at index 2 reaches only p1.",
                    "图 (a)：p0 是任期 2 的领导者。它在索引 2 处的条目只到达了 p1。"
                ),
            ),
            (
                37,
                phrase!("p4 wins term 3", "p4 赢得任期 3"),
                phrase!(
                    "Panel (b): p0 has crashed and restarted. p2 and p3 elect p4, which appends a different entry at index 2.",
                    "图 (b)：p0 崩溃后已重启。p2 和 p3 选出 p4，它在索引 2 处追加了另一个条目。"
                ),
            ),
            (
                53,
                phrase!("On a majority", "已复制到多数派"),
                phrase!(
                    "Panel (c): p0 leads term 4 and replicates its entry to p2. Three of five have it, but it is from term 2, so p0 does not commit it.",
                    "图 (c)：p0 是任期 4 的领导者，把条目复制到 p2。五台中已有三台有它，但它来自任期 2，所以 p0 不提交。"
                ),
            ),
            (
                79,
                phrase!("The entry is overwritten", "条目被覆盖"),
                phrase!(
                    "Panel (d): p4 wins term 5, because its last entry has a higher term. It overwrites the entry at p1 and p2. No committed entry is lost.",
                    "图 (d)：p4 最后一个条目的任期更大，因此赢得任期 5，覆盖了 p1 和 p2 上的这个条目。没有已提交的条目丢失。"
                ),
            ),
        ],
    ),
];
