//! Exercises on consistency models, replication and quorums.

use super::{ANY_INTERVENTION, Exercise, history_quiz, quiz, right, task, wrong};
use bivalent_wire::phrase;

pub const ALL: &[Exercise] = &[
    Exercise {
        name: "new-then-old",
        minutes: 5,
        title: phrase!("New-old inversion", "新旧倒置"),
        text: phrase!(
            "While 1 is being written, one client reads 1. After that, another client reads 0, the old value. Which consistency models does this history satisfy?",
            "写入 1 的同时，一个客户端读到 1。此后另一个客户端读到旧值 0。这个历史满足哪些一致性模型？"
        ),
        start: "#v1/history?ops=0.w1.0-30;1.r1.4-12;2.r0.16-26",
        kind: history_quiz(
            "linearizable is violated and sequential is holds",
            &[
                wrong(
                    phrase!("Linearizable: the write has not returned", "线性一致：写入还没有返回"),
                    phrase!(
                        "Each read alone is linearizable, but the two together are not.",
                        "每次读取单独看都是线性一致的，两次放在一起就不是了。"
                    ),
                ),
                right(
                    phrase!(
                        "Sequentially consistent, not linearizable",
                        "顺序一致，但不是线性一致"
                    ),
                    phrase!(
                        "Some order explains it, but none that respects real time.",
                        "有一种顺序能解释它，但不符合实时顺序。"
                    ),
                ),
                wrong(
                    phrase!("Neither", "两者都不是"),
                    phrase!(
                        "Sequential consistency preserves only each client's program order.",
                        "顺序一致性只要求保持每个客户端的程序顺序。"
                    ),
                ),
                wrong(
                    phrase!(
                        "Linearizable, not sequentially consistent",
                        "线性一致，但不是顺序一致"
                    ),
                    phrase!(
                        "Linearizability implies sequential consistency.",
                        "线性一致性蕴含顺序一致性。"
                    ),
                ),
            ],
        ),
    },
    Exercise {
        name: "write-without-answer",
        minutes: 5,
        title: phrase!("A write that timed out", "超时的写入"),
        text: phrase!(
            "A client writes 1 and gets no response. Then another client writes 2, and 2 is read. May a later read still return 1?",
            "一个客户端写入 1，没有得到响应。之后另一个客户端写入 2，并且有客户端读到了 2。以后的读取还可能返回 1 吗？"
        ),
        start: "#v1/history?ops=0.w1.0-;1.w2.6-12;2.r2.16-22;1.r1.26-34",
        kind: history_quiz(
            "linearizable is holds",
            &[
                wrong(
                    phrase!(
                        "No: without a response the write has failed",
                        "不能：没有响应就是写入失败"
                    ),
                    phrase!(
                        "Without a response, the outcome is unknown.",
                        "没有响应，结果就是未知的。"
                    ),
                ),
                wrong(
                    phrase!("No: 2 is newer", "不能：2 比 1 新"),
                    phrase!(
                        "The newer write is the one that takes effect later.",
                        "后生效的写入才是较新的。"
                    ),
                ),
                right(
                    phrase!("Yes", "能"),
                    phrase!("The request may still be in flight.", "请求可能还在途中。"),
                ),
                wrong(
                    phrase!("Only if 1 was read before", "只有之前读到过 1 才行"),
                    phrase!("Then 1 could not reappear.", "那样 1 反而不能再出现。"),
                ),
            ],
        ),
    },
    Exercise {
        name: "draw-the-difference",
        minutes: 15,
        title: phrase!("Sequentially consistent, not linearizable", "顺序一致，但不是线性一致"),
        text: phrase!(
            "Draw a history that is sequentially consistent and not linearizable. Two operations are enough.",
            "画一个顺序一致、但不是线性一致的历史。两个操作就够了。"
        ),
        start: "#v1/history?ops=0.w1.0-10",
        kind: task(
            "sequential is holds and linearizable is violated",
            ANY_INTERVENTION,
            phrase!(
                "If the writer itself reads the old value, no order explains it. Let another client read it after the write has returned.",
                "如果写入者自己读到旧值，就没有顺序能解释了。写入返回之后，换一个客户端来读。"
            ),
            "#v1/history?ops=0.w1.0-10;1.r0.15-25",
        ),
    },
    Exercise {
        name: "one-answer-too-many",
        minutes: 15,
        title: phrase!("Find the stale read", "找出过期的读取"),
        text: phrase!(
            "No order explains these five operations. Removing one of them fixes the history. Which one?",
            "没有顺序能解释这五个操作。去掉其中一个就可以了。是哪一个？"
        ),
        start: "#v1/history?ops=0.w1.0-8;1.w2.12-20;2.r1.10-18;0.r2.22-28;2.r1.30-36",
        kind: history_quiz(
            "linearizable is violated",
            &[
                wrong(
                    phrase!("The write of 2", "写入 2"),
                    phrase!(
                        "Then a read returns 2, which no client wrote.",
                        "那样就会读到一个没有客户端写过的 2。"
                    ),
                ),
                wrong(
                    phrase!("The first read of 1", "第一次读到 1"),
                    phrase!(
                        "It began before 2 was written, so it may return 1.",
                        "它在写入 2 之前就开始了，所以可以返回 1。"
                    ),
                ),
                wrong(
                    phrase!("The read of 2", "读到 2"),
                    phrase!(
                        "The last read would still return 1 after 2 had been written.",
                        "写入 2 之后，最后一次读取仍然读到 1。"
                    ),
                ),
                right(
                    phrase!("The last read of 1", "最后一次读到 1"),
                    phrase!(
                        "It is a stale read: 2 had already overwritten 1.",
                        "这是一次过期读取：1 早已被 2 覆盖。"
                    ),
                ),
            ],
        ),
    },
    Exercise {
        name: "two-readers-two-orders",
        minutes: 15,
        title: phrase!("Two readers, two orders", "两个读者，两种顺序"),
        text: phrase!(
            "Two clients write 1 and 2 concurrently. One reader sees 1 and then 2, another sees 2 and then 1. Which consistency model does this history still satisfy?",
            "两个客户端并发写入 1 和 2。一个读者先看到 1，再看到 2；另一个先看到 2，再看到 1。这个历史还满足哪种一致性模型？"
        ),
        start: "#v1/history?ops=0.w1.0-10;1.w2.0-10;2.r1.14-20;2.r2.24-30;3.r2.14-20;3.r1.24-30",
        kind: history_quiz(
            "sequential is violated",
            &[
                wrong(
                    phrase!("Linearizability", "线性一致"),
                    phrase!(
                        "Concurrent writes may take effect in either order, but in the same one for all readers.",
                        "并发的写入可以按任意顺序生效，但对所有读者必须是同一个顺序。"
                    ),
                ),
                wrong(
                    phrase!("Sequential consistency", "顺序一致"),
                    phrase!(
                        "Each reader has a valid order, but sequential consistency needs a single one.",
                        "每个读者各有一种合法的顺序，但顺序一致性需要一个共同的顺序。"
                    ),
                ),
                right(
                    phrase!("Causal consistency", "因果一致"),
                    phrase!(
                        "The writes are concurrent, so readers may see them in different orders.",
                        "两次写入是并发的，所以读者可以按不同的顺序看到它们。"
                    ),
                ),
                wrong(
                    phrase!("None", "什么都不满足"),
                    phrase!(
                        "There are weaker models than sequential consistency.",
                        "还有比顺序一致性更弱的模型。"
                    ),
                ),
            ],
        ),
    },
    Exercise {
        name: "two-good-queues",
        minutes: 45,
        title: phrase!("Does sequential consistency compose?", "顺序一致性可以组合吗？"),
        text: phrase!(
            "Each of the queues a and b is sequentially consistent on its own. Is the whole history?",
            "队列 a 和 b 单独看都是顺序一致的。整个历史也是吗？"
        ),
        start: "#v1/history?ops=0.e1_a.0-4;1.e2_b.6-10;1.e2_a.12-16;0.e1_b.18-22;0.d2_a.24-28;1.d1_b.30-34",
        kind: history_quiz(
            "sequential is violated",
            &[
                wrong(
                    phrase!("Yes: each queue is", "是：每个队列都是顺序一致的"),
                    phrase!(
                        "Linearizability composes, but sequential consistency does not.",
                        "线性一致性可以组合，顺序一致性不行。"
                    ),
                ),
                right(
                    phrase!("No", "不是"),
                    phrase!(
                        "Each queue requires the other client to go first, which is a cycle.",
                        "每个队列都要求另一个客户端在先，于是形成了环。"
                    ),
                ),
                wrong(
                    phrase!("Yes: each queue is linearizable too", "是：每个队列也都是线性一致的"),
                    phrase!(
                        "Neither is linearizable. If both were, the whole history would be.",
                        "两个都不是线性一致的；假如都是，整个历史也会是。"
                    ),
                ),
                wrong(
                    phrase!("It depends on the clocks", "取决于时钟"),
                    phrase!(
                        "Sequential consistency ignores real time.",
                        "顺序一致性与实际时间无关。"
                    ),
                ),
            ],
        ),
    },
    Exercise {
        name: "where-is-my-write",
        minutes: 5,
        title: phrase!("Read your writes", "读己之写"),
        text: phrase!(
            "p1 has written 2, and the primary p0 has acknowledged it. Now p1 reads from its local replica. What may the read return?",
            "p1 写入了 2，主节点 p0 已经确认。现在 p1 从本地副本读取。它可能读到什么？"
        ),
        start: "#v1/primary-backup?n=3&operations=0&bug=own-copy&do=ask.1.write-a;next.1-1;next.0-3;ask.1.read-a&at=3",
        kind: quiz(
            4,
            "linearizable is violated and sequential is violated",
            &[
                wrong(
                    phrase!("Only 2: the write was acknowledged", "一定是 2：写入已确认"),
                    phrase!(
                        "The acknowledgement covers the primary, not the backups.",
                        "确认只说明主节点有了新值，不代表备份也有。"
                    ),
                ),
                right(
                    phrase!("Possibly 0", "也可能是 0"),
                    phrase!(
                        "The update may still be in flight to p1's replica.",
                        "发往 p1 副本的更新可能还在途中。"
                    ),
                ),
                wrong(
                    phrase!("An error", "出错"),
                    phrase!(
                        "The replica does not know that it is stale.",
                        "副本不知道自己已经过期。"
                    ),
                ),
                wrong(
                    phrase!("Only 2, because p1 wrote it", "2，因为写入的就是 p1"),
                    phrase!(
                        "A write goes to the primary, and bypasses the local replica.",
                        "写入直接发给主节点，不经过本地副本。"
                    ),
                ),
            ],
        ),
    },
    Exercise {
        name: "how-many-copies",
        minutes: 5,
        title: phrase!("The size of a read quorum", "读法定人数的大小"),
        text: phrase!(
            "Nine replicas store a value with a version number. A write returns once five have it. How many must a read query to be sure of the latest value?",
            "九个副本保存着带版本号的值。五个副本有了新值，写入就返回。读取要查询几个副本，才一定能得到最新的值？"
        ),
        start: "#v1/register?n=9&operations=1&at=0",
        kind: quiz(
            120,
            "linearizable is holds",
            &[
                wrong(
                    phrase!("One", "一个"),
                    phrase!(
                        "That replica may be one of the other four.",
                        "问到的可能正是另外四个之一。"
                    ),
                ),
                wrong(
                    phrase!("Four", "四个"),
                    phrase!(
                        "These may be exactly the four that missed the write.",
                        "可能恰好就是没有新值的那四个。"
                    ),
                ),
                right(
                    phrase!("Five", "五个"),
                    phrase!(
                        "5 + 5 is more than 9, so the read and write quorums intersect.",
                        "5 + 5 大于 9，所以读写法定人数必定相交。"
                    ),
                ),
                wrong(
                    phrase!("Nine", "九个"),
                    phrase!(
                        "That is more than needed, and one crash would block all reads.",
                        "用不了这么多，而且只要崩溃一个副本，所有读取都会阻塞。"
                    ),
                ),
            ],
        ),
    },
    Exercise {
        name: "two-readers-of-one-register",
        minutes: 45,
        title: phrase!("ABD without write-back", "没有写回的 ABD"),
        text: phrase!(
            "A write returns once two of three replicas have it. A read queries two and returns the newer value, but does not write it back. Find two consecutive reads that violate linearizability.",
            "三个副本中有两个收到，写入就返回。读取查询两个副本，返回较新的值，但不把它写回。找出先后两次读取，使它们违反线性一致性。"
        ),
        start: "#v1/register?n=3&operations=1&bug=no-write-back&schedule=async",
        kind: task(
            "linearizable is violated",
            ANY_INTERVENTION,
            phrase!(
                "Majorities always intersect, but a write in progress has no majority yet. Let it reach only one replica.",
                "多数派总会相交，但进行中的写入还没有到达多数派。先让它只到达一个副本。"
            ),
            "#v1/register?n=3&operations=1&bug=no-write-back&schedule=async&do=fire.0-1;next.0-1;next.1-1;fire.1-1;next.1-2;next.0-5;fire.2-1;next.2-2;next.1-4&at=9",
        ),
    },
];
