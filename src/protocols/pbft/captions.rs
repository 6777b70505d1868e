//! Captions for the main scenarios. `tests/story.rs` checks them against the runs.

use bivalent_engine::run::Captions;
use bivalent_wire::phrase;

pub const CAPTIONS: Captions = &[
    (
        "one-request",
        &[
            (
                1,
                phrase!("Pre-prepare", "预准备"),
                phrase!(
                    "The primary p0 assigns sequence number 1 to the client's request and sends it to the three backups.",
                    "主节点 p0 给客户端的请求分配序号 1，并发给三个备份节点。"
                ),
            ),
            (
                4,
                phrase!("Prepare", "准备"),
                phrase!(
                    "Each backup accepts the assignment and sends PREPARE to all other replicas.",
                    "每个备份节点都接受这个分配，并向其他所有副本发送 PREPARE。"
                ),
            ),
            (
                12,
                phrase!("Commit", "提交"),
                phrase!(
                    "Every replica has the PRE-PREPARE and 2f = 2 matching PREPAREs. The request is prepared, so each has sent COMMIT.",
                    "每个副本都有 PRE-PREPARE 和 2f = 2 条匹配的 PREPARE。请求已准备好，于是都发出了 COMMIT。"
                ),
            ),
            (
                18,
                phrase!("Execute", "执行"),
                phrase!(
                    "p2 has 2f + 1 = 3 matching COMMITs, including its own. It executes the request and replies.",
                    "p2 有 2f + 1 = 3 条匹配的 COMMIT（含自己的）。它执行请求并应答。"
                ),
            ),
            (
                27,
                phrase!("The client accepts", "客户端接受结果"),
                phrase!(
                    "The client has f + 1 = 2 matching replies, so at least one is from a correct replica.",
                    "客户端收到 f + 1 = 2 条相同的应答，其中至少一条来自正确的副本。"
                ),
            ),
        ],
    ),
    (
        "view-change",
        &[
            (
                13,
                phrase!("The primary crashes", "主节点崩溃"),
                phrase!(
                    "Every replica has prepared the first request, so the three backups can still commit it.",
                    "每个副本都已准备好第一个请求，所以三个备份节点仍能提交它。"
                ),
            ),
            (
                31,
                phrase!("The client retransmits", "客户端重发"),
                phrase!(
                    "The second request got no reply, so the client sends it to all replicas.",
                    "第二个请求没有得到应答，客户端把它发给所有副本。"
                ),
            ),
            (
                53,
                phrase!("View change", "视图更换"),
                phrase!(
                    "The backups have timed out. Each sends VIEW-CHANGE with the request that it has prepared.",
                    "备份节点都已超时，各自发送 VIEW-CHANGE，附上已准备好的请求。"
                ),
            ),
            (
                57,
                phrase!("p1 starts view 1", "p1 开始视图 1"),
                phrase!(
                    "p1 has 2f + 1 = 3 VIEW-CHANGEs, including its own. Its NEW-VIEW keeps the first request at sequence number 1.",
                    "p1 有 2f + 1 = 3 条 VIEW-CHANGE（含自己的）。它的 NEW-VIEW 让第一个请求保持序号 1。"
                ),
            ),
            (
                120,
                phrase!("The service resumes", "服务恢复"),
                phrase!(
                    "The second request has been executed in view 1. The old primary has restarted as a backup.",
                    "第二个请求已在视图 1 中执行。旧的主节点已重启，成为备份节点。"
                ),
            ),
        ],
    ),
    (
        "three-replicas",
        &[
            (
                3,
                phrase!("The primary equivocates", "主节点发出矛盾消息"),
                phrase!(
                    "The Byzantine primary p0 assigns sequence number 1 to one request at p1 and to another at p2.",
                    "拜占庭主节点 p0 对 p1 和 p2 把序号 1 分配给不同的请求。"
                ),
            ),
            (
                7,
                phrase!("p1 commits one request", "p1 提交一个请求"),
                phrase!(
                    "With three replicas, p0 and p1 are a quorum.",
                    "只有三个副本时，p0 和 p1 就构成法定人数。"
                ),
            ),
            (
                10,
                phrase!("p2 commits the other", "p2 提交另一个"),
                phrase!(
                    "p0 and p2 are a quorum too. The two quorums share only the Byzantine replica, which is why f = 1 needs four replicas.",
                    "p0 和 p2 也构成法定人数。两者的交集只有拜占庭节点，所以 f = 1 需要四个副本。"
                ),
            ),
        ],
    ),
];
