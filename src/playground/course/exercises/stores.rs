//! Exercises on consistency models, replication and quorums.

use super::{ANY_INTERVENTION, Exercise, history_quiz, quiz, right, task, wrong};
use bivalent_wire::phrase;

pub const ALL: &[Exercise] = &[
    Exercise {
        name: "new-then-old",
        minutes: 5,
        title: phrase!("New, then old", "先新，后旧"),
        text: phrase!(
            "While 1 is being written, one client reads 1. After that another client reads 0, the old value. What is this history?",
            "写入 1 的同时，一个客户端读到 1。此后另一个客户端读到旧值 0。这个历史是什么？"
        ),
        start: "#v1/history?ops=0.w1.0-30;1.r1.4-12;2.r0.16-26",
        kind: history_quiz(
            "linearizable is violated and sequential is holds",
            &[
                wrong(
                    phrase!("Linearizable: the write has not ended", "线性一致：写入还没有结束"),
                    phrase!(
                        "Each read alone could be explained, both together cannot.",
                        "单独一次读取都能解释，两次放在一起就不行了。"
                    ),
                ),
                right(
                    phrase!(
                        "Sequentially consistent, not linearizable",
                        "顺序一致，但不是线性一致"
                    ),
                    phrase!(
                        "Some order explains it, but not the order in time.",
                        "有一种顺序能解释它，但不是时间上的顺序。"
                    ),
                ),
                wrong(
                    phrase!("Neither", "两者都不是"),
                    phrase!(
                        "Sequential consistency asks only for each client's own order.",
                        "顺序一致只要求每个客户端自己的顺序。"
                    ),
                ),
                wrong(
                    phrase!(
                        "Linearizable, not sequentially consistent",
                        "线性一致，但不是顺序一致"
                    ),
                    phrase!(
                        "The stronger of the two contains the other.",
                        "两者中较强的包含较弱的。"
                    ),
                ),
            ],
        ),
    },
    Exercise {
        name: "write-without-answer",
        minutes: 5,
        title: phrase!("The write that got no answer", "没有得到答复的写入"),
        text: phrase!(
            "A client writes 1 and gets no answer. Afterwards another client writes 2, and 2 is read. May somebody later still read 1?",
            "一个客户端写入 1，没有得到答复。之后另一个客户端写入 2，并且有人读到了 2。以后还可能有人读到 1 吗？"
        ),
        start: "#v1/history?ops=0.w1.0-;1.w2.6-12;2.r2.16-22;1.r1.26-34",
        kind: history_quiz(
            "linearizable is holds",
            &[
                wrong(
                    phrase!(
                        "No: without an answer the write has failed",
                        "不能：没有答复就是写入失败"
                    ),
                    phrase!("No answer is not the answer no.", "没有答复，不等于答复说没有。"),
                ),
                wrong(
                    phrase!("No: 2 is newer", "不能：2 更新"),
                    phrase!("Newer is what takes effect later.", "后生效的才是更新的。"),
                ),
                right(
                    phrase!("Yes", "能"),
                    phrase!("The request may still be under way.", "请求可能还在途中。"),
                ),
                wrong(
                    phrase!("Only if 1 was read before", "只有之前读到过 1 才行"),
                    phrase!("Then it could not come back.", "那样它反而不能再出现。"),
                ),
            ],
        ),
    },
    Exercise {
        name: "draw-the-difference",
        minutes: 15,
        title: phrase!("Draw the difference", "画出区别"),
        text: phrase!(
            "Draw a history that is sequentially consistent and not linearizable. Two operations are enough.",
            "画一个顺序一致、但不是线性一致的历史。两个操作就够了。"
        ),
        start: "#v1/history?ops=0.w1.0-10",
        kind: task(
            "sequential is holds and linearizable is violated",
            ANY_INTERVENTION,
            phrase!(
                "If the same client reads the old value, no order explains it. Another one may, once the write has ended.",
                "如果同一个客户端读到旧值，就没有顺序能解释了。写入结束之后，换一个客户端来读。"
            ),
            "#v1/history?ops=0.w1.0-10;1.r0.15-25",
        ),
    },
    Exercise {
        name: "one-answer-too-many",
        minutes: 15,
        title: phrase!("One answer too many", "多出来的一个答案"),
        text: phrase!(
            "Five operations, and no order fits them. Taking away one of them mends it. Which one?",
            "五个操作，没有顺序能解释它们。去掉其中一个就好了。是哪一个？"
        ),
        start: "#v1/history?ops=0.w1.0-8;1.w2.12-20;2.r1.10-18;0.r2.22-28;2.r1.30-36",
        kind: history_quiz(
            "linearizable is violated",
            &[
                wrong(
                    phrase!("The write of 2", "写入 2"),
                    phrase!(
                        "Then nobody has written the 2 that was read.",
                        "那样就没有人写过被读到的 2。"
                    ),
                ),
                wrong(
                    phrase!("The first read of 1", "第一次读到 1"),
                    phrase!(
                        "It began before 2 was written, and harms nobody.",
                        "它在写入 2 之前就开始了，没有妨碍。"
                    ),
                ),
                wrong(
                    phrase!("The read of 2", "读到 2"),
                    phrase!(
                        "The last read would still find 1 after 2 had been written.",
                        "写入 2 之后，最后一次读取仍然读到 1。"
                    ),
                ),
                right(
                    phrase!("The last read of 1", "最后一次读到 1"),
                    phrase!("1 had been replaced for good.", "1 早已被替换，不会再出现。"),
                ),
            ],
        ),
    },
    Exercise {
        name: "two-readers-two-orders",
        minutes: 15,
        title: phrase!("Two readers, two orders", "两个读者，两种顺序"),
        text: phrase!(
            "Two clients write 1 and 2 at the same time. One reader sees 1 and then 2, another 2 and then 1. What does this history still satisfy?",
            "两个客户端同时写入 1 和 2。一个读者先看到 1，再看到 2；另一个先看到 2，再看到 1。这个历史还满足什么？"
        ),
        start: "#v1/history?ops=0.w1.0-10;1.w2.0-10;2.r1.14-20;2.r2.24-30;3.r2.14-20;3.r1.24-30",
        kind: history_quiz(
            "sequential is violated",
            &[
                wrong(
                    phrase!("Linearizability", "线性一致"),
                    phrase!(
                        "Writes at the same time do not excuse everything.",
                        "写入是同时的，并不能为一切开脱。"
                    ),
                ),
                wrong(
                    phrase!("Sequential consistency", "顺序一致"),
                    phrase!(
                        "Each reader has an order, but they need a common one.",
                        "每个读者各有一种顺序，但需要的是共同的顺序。"
                    ),
                ),
                right(
                    phrase!("Causal consistency", "因果一致"),
                    phrase!("Neither write could know of the other.", "两次写入互不知情。"),
                ),
                wrong(
                    phrase!("Nothing", "什么都不满足"),
                    phrase!(
                        "There is something left below sequential consistency.",
                        "在顺序一致之下，还有更弱的保证。"
                    ),
                ),
            ],
        ),
    },
    Exercise {
        name: "two-good-queues",
        minutes: 45,
        title: phrase!("Two good queues", "两个好队列"),
        text: phrase!(
            "Two queues, a and b. Each of them alone is sequentially consistent. Is the whole run?",
            "两个队列 a 和 b，单独看都是顺序一致的。整个运行也是吗？"
        ),
        start: "#v1/history?ops=0.e1_a.0-4;1.e2_b.6-10;1.e2_a.12-16;0.e1_b.18-22;0.d2_a.24-28;1.d1_b.30-34",
        kind: history_quiz(
            "sequential is violated",
            &[
                wrong(
                    phrase!("Yes: each part is in order", "是：每一部分都有序"),
                    phrase!("That is true for linearizability only.", "只有线性一致才是这样。"),
                ),
                right(
                    phrase!("No", "不是"),
                    phrase!(
                        "Each queue needs the other client to come first: a circle.",
                        "每个队列都要求另一个客户端在先，于是成了一个圈。"
                    ),
                ),
                wrong(
                    phrase!("Yes: each queue is linearizable too", "是：每个队列也都是线性一致的"),
                    phrase!(
                        "Neither is; then the answer would follow.",
                        "都不是；假如是的话，倒可以这样推出。"
                    ),
                ),
                wrong(
                    phrase!("It depends on the clocks", "取决于时钟"),
                    phrase!("Sequential consistency knows no time.", "顺序一致与时间无关。"),
                ),
            ],
        ),
    },
    Exercise {
        name: "where-is-my-write",
        minutes: 5,
        title: phrase!("Where is what I wrote?", "我写的东西呢？"),
        text: phrase!(
            "p1 has written 2; the primary p0 has confirmed it. Now p1 reads from its own copy. What may it get?",
            "p1 写入了 2，主节点 p0 已经确认。现在 p1 从自己的副本读取。它可能读到什么？"
        ),
        start: "#v1/primary-backup?n=3&operations=0&bug=own-copy&do=ask.1.write-a;next.1-1;next.0-3;ask.1.read-a&at=3",
        kind: quiz(
            4,
            "linearizable is violated and sequential is violated",
            &[
                wrong(
                    phrase!("2, surely: the write was confirmed", "一定是 2：写入已确认"),
                    phrase!(
                        "That says what p0 has, not what the copies have.",
                        "确认说明的是 p0 有什么，不是副本有什么。"
                    ),
                ),
                right(
                    phrase!("0 as well", "也可能是 0"),
                    phrase!(
                        "The news may still be on its way to p1's own copy.",
                        "消息可能还没到达 p1 自己的副本。"
                    ),
                ),
                wrong(
                    phrase!("An error", "出错"),
                    phrase!("The copy does not know that it is old.", "副本不知道自己是旧的。"),
                ),
                wrong(
                    phrase!("2, since it was p1 that wrote", "2，因为写入的就是 p1"),
                    phrase!(
                        "A write goes to the primary, past the own copy.",
                        "写入直接去主节点，绕过了自己的副本。"
                    ),
                ),
            ],
        ),
    },
    Exercise {
        name: "how-many-copies",
        minutes: 5,
        title: phrase!("How many copies must a read ask?", "读取要问几个副本？"),
        text: phrase!(
            "Nine copies with version numbers. A write returns once five have it. How many must a read ask to be sure of the newest value?",
            "九个带版本号的副本。五个副本有了新值，写入就返回。读取要问几个，才一定能得到最新的值？"
        ),
        start: "#v1/register?n=9&operations=1&at=0",
        kind: quiz(
            120,
            "linearizable is holds",
            &[
                wrong(
                    phrase!("One", "一个"),
                    phrase!(
                        "Any copy may be one of the other four.",
                        "问到的可能正是另外四个之一。"
                    ),
                ),
                wrong(
                    phrase!("Four", "四个"),
                    phrase!(
                        "These may be just the four without it.",
                        "可能恰好就是没有新值的那四个。"
                    ),
                ),
                right(
                    phrase!("Five", "五个"),
                    phrase!(
                        "5 + 5 is more than 9: one of them has it.",
                        "5 + 5 大于 9：其中必有一个有新值。"
                    ),
                ),
                wrong(
                    phrase!("Nine", "九个"),
                    phrase!("Then one crash stops all reads.", "那样只要崩溃一个，就谁也读不了。"),
                ),
            ],
        ),
    },
    Exercise {
        name: "two-readers-of-one-register",
        minutes: 45,
        title: phrase!("Two readers of one register", "一个寄存器，两个读者"),
        text: phrase!(
            "A write returns once two of three copies have it; a read asks two and takes the newer value. It does not see to it that others have that value too. Find two reads, one after the other, that a single copy could not have answered so.",
            "三个副本中有两个收到，写入就返回；读取询问两个，取较新的值，但不负责让别的副本也有这个值。找出先后两次读取，它们的结果不可能出自单独一份数据。"
        ),
        start: "#v1/register?n=3&operations=1&bug=no-write-back&schedule=async",
        kind: task(
            "linearizable is violated",
            ANY_INTERVENTION,
            phrase!(
                "Majorities always meet, but the write has no majority yet. Let it reach one copy first.",
                "多数总会相交，但这次写入还没有得到多数。先让它只到达一个副本。"
            ),
            "#v1/register?n=3&operations=1&bug=no-write-back&schedule=async&do=fire.0-1;next.0-1;next.1-1;fire.1-1;next.1-2;next.0-5;fire.2-1;next.2-2;next.1-4&at=9",
        ),
    },
];
