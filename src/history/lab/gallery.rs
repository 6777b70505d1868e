//! The built-in example histories. Most have a verdict that people often dispute.

use super::{DEFAULT_INITIAL, DrawnHistory, NAME, parse_operation};
use crate::ConsistencyModel;
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{
    ExpectedVerdict, MilestoneTarget, MilestoneView, OperationView, ProtocolView, ScenarioView,
    VerdictStatus,
};

pub struct BuiltInHistory {
    /// The name that identifies this history in URLs.
    pub name: &'static str,
    pub title: Phrase,
    pub about: Phrase,
    operations: &'static str,
    /// The expected verdicts: `[linearizable, sequentially consistent]`.
    expected: [bool; 2],
}

const TITLE: Phrase = phrase!("Consistency", "一致性模型");
const ABOUT: Phrase = phrase!(
    "Linearizability and sequential consistency of registers, queues and locks. Draw a history, and see which order explains it.",
    "寄存器、队列和锁的线性一致性与顺序一致性。画出操作历史，看看哪种顺序能解释它。"
);
const PAPER: &str =
    "Lamport, How to Make a Multiprocessor Computer, 1979; Herlihy, Wing, Linearizability, 1990";
const IDEA: Phrase = phrase!("Is it consistent?", "一致吗？");

pub static BUILT_IN_HISTORIES: [BuiltInHistory; 19] = [
    BuiltInHistory {
        name: "stale-read",
        title: phrase!("A stale read", "读到旧值"),
        about: phrase!(
            "The write has returned, but client 1 still reads the old value. Some order explains that, but none that respects real time.",
            "写入已经返回，客户端 1 却仍读到旧状态。有一种顺序能解释它，但与真实时间不符。"
        ),
        operations: "0.w1.0-10;1.r0.15-25",
        expected: [false, true],
    },
    BuiltInHistory {
        name: "either",
        title: phrase!("Reads concurrent with a write", "与写入并发的读取"),
        about: phrase!(
            "A read during a write may return the old value or the new one. Here both happen.",
            "写入期间的读取可以得到旧值，也可以得到新值。这里两种都出现了。"
        ),
        operations: "0.w1.0-30;1.r0.4-12;2.r1.8-22",
        expected: [true, true],
    },
    BuiltInHistory {
        name: "in-between",
        title: phrase!("A long read sees more", "较长的读取看到更新的值"),
        about: phrase!(
            "Client 1 starts reading before client 2, but gets the value that was written later. One order explains both.",
            "客户端 1 比客户端 2 更早开始读，得到的却是更晚写入的值。有一种顺序能解释两者。"
        ),
        operations: "0.w1.0-10;0.w2.14-24;1.r2.4-20;2.r1.8-17",
        expected: [true, true],
    },
    BuiltInHistory {
        name: "other-way-round",
        title: phrase!("The first writer comes last", "先开始写的后生效"),
        about: phrase!(
            "The write of 1 begins and ends before that of 2. They overlap, so 2 may take effect first, and it did.",
            "写入 1 的开始和结束都早于写入 2。但两者有重叠，所以 2 可以先生效，而事实正是如此。"
        ),
        operations: "0.w0.0-8;0.w1.14-26;1.w2.16-28;2.r2.10-20;2.r1.22-32",
        expected: [true, true],
    },
    BuiltInHistory {
        name: "new-then-old",
        title: phrase!("First the new value, then the old", "先读到新值，再读到旧值"),
        about: phrase!(
            "The write is still in progress, so either value is allowed. But once a read has returned the new one, no later read may return the old one.",
            "写入仍在进行，两个值都允许。但只要有一次读取返回了新值，之后的读取就不能再返回旧值。"
        ),
        operations: "0.w1.0-40;1.r1.5-12;2.r0.18-30",
        expected: [false, true],
    },
    BuiltInHistory {
        name: "backwards",
        title: phrase!("One client sees time go backwards", "一个客户端看到时间倒流"),
        about: phrase!(
            "Client 0 writes 1 and then 2. Client 1 reads them in reverse. No order explains that, even ignoring real time.",
            "客户端 0 先写入 1，再写入 2；客户端 1 读到的顺序却相反。无论是否考虑真实时间，都没有顺序能解释它。"
        ),
        operations: "0.w1.0-8;0.w2.12-20;1.r2.16-24;1.r1.28-36",
        expected: [false, false],
    },
    BuiltInHistory {
        name: "two-orders",
        title: phrase!("Two readers, two orders", "两个读者，两种顺序"),
        about: phrase!(
            "Two values are written concurrently. Either may be first, but clients 2 and 3 must see the same order.",
            "两个值并发写入，哪个在先都可以；但客户端 2 和客户端 3 看到的顺序必须相同。"
        ),
        operations: "0.w1.0-10;1.w2.0-10;2.r1.14-20;2.r2.24-30;3.r2.14-20;3.r1.24-30",
        expected: [false, false],
    },
    BuiltInHistory {
        name: "timeout",
        title: phrase!("A write that timed out", "超时的写入"),
        about: phrase!(
            "The outcome of the write is unknown. It may take effect at any time, even after the client has given up.",
            "这次写入的结果未知。它可能在任何时刻生效，甚至在客户端放弃之后。"
        ),
        operations: "0.w1.0-;1.r0.6-14;1.r1.20-28",
        expected: [true, true],
    },
    BuiltInHistory {
        name: "value-returns",
        title: phrase!("A value reappears", "旧值又回来了"),
        about: phrase!(
            "Three writes timed out. Each may still take effect, so 0, then 4, then 0 again is possible. This has been mistaken for a bug.",
            "三次写入都超时了。每一次仍可能生效，所以先读到 0，再读到 4，又读到 0，都是可能的。有人曾以为这是检查工具的错误。"
        ),
        operations: "0.w4.0-6;0.w4.8-;1.w0.10-;2.w0.14-;3.r0.18-22;3.r4.26-30;3.r0.34-38",
        expected: [true, true],
    },
    BuiltInHistory {
        name: "overtaken",
        title: phrase!("A long write is overtaken", "被超越的长写入"),
        about: phrase!(
            "Client 0 has read 1 from a write that is still in progress. Client 2 then writes 0, and 0 stays.",
            "客户端 0 从仍在进行的写入中读到了 1。之后客户端 2 写入 0，留下的就是 0。"
        ),
        operations: "0.w0.0-5;1.w1.8-32;0.r1.12-17;2.w0.20-26;1.r0.36-42",
        expected: [true, true],
    },
    BuiltInHistory {
        name: "not-overtaken",
        title: phrase!("The same, but the other value stays", "同样的操作，留下的却是另一个值"),
        about: phrase!(
            "As before, but the last read returns 1. The write of 1 took effect before 0 was written, so 1 cannot reappear.",
            "与前一个相同，但最后读到的是 1。写入 1 在写入 0 之前已经生效，所以 1 不可能再回来。"
        ),
        operations: "0.w0.0-5;1.w1.8-32;0.r1.12-17;2.w0.20-26;1.r1.36-42",
        expected: [false, true],
    },
    BuiltInHistory {
        name: "whose-fault",
        title: phrase!("Which result is wrong?", "哪个结果错了？"),
        about: phrase!(
            "Client 2 reads 2 after client 0 has read 4. Neither result is wrong by itself: had client 0 read another value, one order would explain all.",
            "客户端 0 已读到 4，之后客户端 2 读到 2。单看哪个结果都不算错：如果客户端 0 得到的是另一个值，一切就都说得通。"
        ),
        operations: "0.w2.0-8;1.c2-4.10-26;0.r4.13-18;2.r2.21-30",
        expected: [false, true],
    },
    BuiltInHistory {
        name: "compare-and-set",
        title: phrase!("Compare-and-set: both succeed", "比较并交换（CAS）：两个都成功"),
        about: phrase!(
            "Both clients change 0 to their own value, and both succeed. But after the first, the value was no longer 0.",
            "两个客户端都把 0 改成自己的值，并且都返回成功。但第一个成功之后，值已经不是 0 了。"
        ),
        operations: "0.c0-1.0-12;1.c0-2.4-16",
        expected: [false, false],
    },
    BuiltInHistory {
        name: "queue",
        title: phrase!("A queue: first in, first out", "队列：先进先出"),
        about: phrase!(
            "The two values are enqueued concurrently, so either may be first.",
            "两个值并发入队，哪个在前都可以。"
        ),
        operations: "0.e1.0-12;1.e2.4-16;1.d1.20-26;0.d2.22-30",
        expected: [true, true],
    },
    BuiltInHistory {
        name: "queue-pending",
        title: phrase!("A queue: dequeued before enqueue returns", "队列：应答未到就已取出"),
        about: phrase!(
            "Client 0's enqueue of 1 has not returned yet, and client 1 has already dequeued it.",
            "客户端 0 还在等待 1 入队的应答，客户端 1 就已把它取走。"
        ),
        operations: "0.e1.0-;1.d1.10-18",
        expected: [true, true],
    },
    BuiltInHistory {
        name: "queue-overtaken",
        title: phrase!("A queue: the second comes out first", "队列：后进的先出来"),
        about: phrase!(
            "1 was enqueued before 2, and yet 2 is dequeued. Ignoring real time, 2 may have been first.",
            "2 入队之前 1 已经在队列里，出队的却是 2。如果不考虑真实时间，2 也可能在前。"
        ),
        operations: "0.e1.0-8;1.e2.12-20;1.d2.24-32",
        expected: [false, true],
    },
    BuiltInHistory {
        name: "queue-twice",
        title: phrase!("A queue: dequeued twice", "队列：取出了两次"),
        about: phrase!(
            "2 is enqueued once, and two clients dequeue it.",
            "2 只入队一次，却被两个客户端取出。"
        ),
        operations: "0.e1.0-12;1.e2.4-16;0.d2.20-28;2.d2.22-30",
        expected: [false, false],
    },
    BuiltInHistory {
        name: "two-queues",
        title: phrase!("Two queues, each in order", "两个队列，各自都正常"),
        about: phrase!(
            "Each queue alone is sequentially consistent, but the two together are not. Composing objects needs linearizability.",
            "单看每个队列都是顺序一致的，合在一起却不是。所以要把多个对象组合起来，需要线性一致性。"
        ),
        operations: "0.e1_a.0-4;1.e2_b.6-10;1.e2_a.12-16;0.e1_b.18-22;0.d2_a.24-28;1.d1_b.30-34",
        expected: [false, false],
    },
    BuiltInHistory {
        name: "lock",
        title: phrase!("Two clients hold one lock", "两个客户端同时持有一把锁"),
        about: phrase!(
            "Client 1 acquires the lock before client 0 has released it.",
            "客户端 0 还没有释放锁，客户端 1 就已获得它。"
        ),
        operations: "0.l.0-6;1.l.8-16;0.u.20-26;1.u.24-32",
        expected: [false, true],
    },
];

/// Returns the built-in history with this name.
pub fn find_built_in(name: &str) -> Option<&'static BuiltInHistory> {
    BUILT_IN_HISTORIES.iter().find(|one| one.name == name)
}

impl BuiltInHistory {
    pub fn operations(&self) -> Vec<OperationView> {
        self.operations.split(';').filter_map(|text| parse_operation(text).ok()).collect()
    }

    pub(super) fn to_drawn(&self) -> DrawnHistory {
        let history = DrawnHistory::of(self.operations(), DEFAULT_INITIAL);
        DrawnHistory { name: Some(self.name.to_owned()), ..history }
    }
}

/// Returns the gallery entry that lists all built-in histories.
pub fn gallery(language: Language) -> ProtocolView {
    let scenario = |one: &BuiltInHistory| {
        let expect =
            ConsistencyModel::STRONG.into_iter().zip(one.expected).map(|(question, holds)| {
                ExpectedVerdict {
                    lane: question.name().to_owned(),
                    title: question.title().say(language).to_owned(),
                    verdict: if holds { VerdictStatus::Holds } else { VerdictStatus::Violated },
                }
            });
        ScenarioView {
            name: one.name.to_owned(),
            title: one.title.say(language).to_owned(),
            about: one.about.say(language).to_owned(),
            idea: IDEA.say(language).to_owned(),
            link: format!("#v1/{NAME}?name={}&ops={}", one.name, one.operations),
            until: 0,
            expect: expect.collect(),
            broken: Vec::new(),
        }
    };
    ProtocolView {
        name: NAME.to_owned(),
        title: TITLE.say(language).to_owned(),
        about: ABOUT.say(language).to_owned(),
        paper: PAPER.to_owned(),
        scenarios: BUILT_IN_HISTORIES.iter().map(scenario).collect(),
        milestones: milestones(language),
        exercise: None,
    }
}

/// Returns the landmark papers on consistency models.
fn milestones(language: Language) -> Vec<MilestoneView> {
    let link = |link: &str| MilestoneTarget::Link(link.to_owned());
    let milestone = |year, paper: &str, idea: Phrase, play| MilestoneView {
        year,
        idea: idea.say(language).to_owned(),
        paper: paper.to_owned(),
        play,
    };
    vec![
        milestone(
            1979,
            "Lamport, How to Make a Multiprocessor Computer That Correctly Executes Multiprocess Programs",
            phrase!(
                "Sequential consistency: one order explains all results, though not always the real-time order.",
                "顺序一致性：所有返回值符合同一种顺序，但不一定是真实时间的顺序。"
            ),
            link(
                "#v1/register?n=3&operations=1&bug=own-copy&do=fire.0-1;next.0-1;next.1-1;next.0-3;next.1-2;fire.2-1",
            ),
        ),
        milestone(
            1990,
            "Herlihy, Wing, Linearizability: A Correctness Condition for Concurrent Objects",
            phrase!(
                "Linearizability: as if there were one replica, used by one client at a time.",
                "线性一致性：仿佛只有一份副本，而且每次只有一个客户端在使用。"
            ),
            MilestoneTarget::Lesson("registers".to_owned()),
        ),
        milestone(
            1994,
            "Terry et al., Session Guarantees for Weakly Consistent Replicated Data",
            phrase!(
                "Replicas may differ, as long as each client sees its own writes and never goes back in time.",
                "副本之间可以不同，只要每个客户端都能看到自己写的内容，并且不会退回过去。"
            ),
            link("#v1/history?name=backwards"),
        ),
    ]
}
