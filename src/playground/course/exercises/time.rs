//! Exercises on logical time and the ordering of events.

use super::{ANY_INTERVENTION, Exercise, quiz, right, task, typed_quiz, wrong};
use bivalent_wire::phrase;

pub const ALL: &[Exercise] = &[
    Exercise {
        name: "receipt-number",
        minutes: 5,
        title: phrase!("The timestamp of a receive event", "接收事件的时间戳"),
        text: phrase!(
            "p2 has had two internal events. Now it receives a message from p1 with Lamport timestamp 3. Which timestamp does the receive event get?",
            "p2 已有两个内部事件。现在它收到 p1 的一条消息，Lamport 时间戳是 3。这个接收事件的时间戳是多少？"
        ),
        start: "#v1/lamport?n=3&pattern=quiet&do=ask.0.send.1;next.0-1;ask.1.send.2;ask.2.event;ask.2.event;next.1-1&at=5",
        kind: typed_quiz(
            6,
            "clock(p2) = 4",
            &[
                right(
                    phrase!("4", "4"),
                    phrase!(
                        "It is one more than the maximum of p2's clock, 2, and the message's timestamp, 3.",
                        "取 p2 的时钟 2 和消息的时间戳 3 中的较大者，再加一。"
                    ),
                ),
                wrong(
                    phrase!("3", "3"),
                    phrase!(
                        "A receive is an event too: its timestamp is greater than the message's.",
                        "接收也是一个事件：它的时间戳要大于消息的时间戳。"
                    ),
                ),
                wrong(
                    phrase!("5", "5"),
                    phrase!(
                        "The clock takes the maximum of the two, not their sum.",
                        "时钟取两者的最大值，而不是两者之和。"
                    ),
                ),
                wrong(
                    phrase!("2", "2"),
                    phrase!(
                        "A receive is an event too, so the clock advances.",
                        "接收也是一个事件，所以时钟要前进。"
                    ),
                ),
            ],
        ),
    },
    Exercise {
        name: "number-five",
        minutes: 5,
        title: phrase!("A first event with timestamp 5", "第一个事件的时间戳是 5"),
        text: phrase!(
            "Make p2's first event get Lamport timestamp 5.",
            "让 p2 的第一个事件的 Lamport 时间戳是 5。"
        ),
        start: "#v1/lamport?n=3&pattern=quiet",
        kind: task(
            "clock(p2) = 5 and past(p2 of p2) = 0",
            ANY_INTERVENTION,
            phrase!(
                "A clock jumps only on a receive. Another process must send a message with timestamp 4.",
                "时钟只在接收时跳跃。需要另一个进程发出时间戳为 4 的消息。"
            ),
            "#v1/lamport?n=3&pattern=quiet&do=ask.0.event;ask.0.event;ask.0.event;ask.0.send.2;next.0-1&at=5",
        ),
    },
    Exercise {
        name: "lazy-clock",
        minutes: 15,
        title: phrase!("A clock that ticks only on receive", "只在接收时前进的时钟"),
        text: phrase!(
            "This logical clock changes only when a message arrives: it jumps above the message's timestamp. Event a happened before event b. What is guaranteed?",
            "这个逻辑时钟只在消息到达时改变：跳到比消息的时间戳更大的值。事件 a 先于事件 b 发生。能保证什么？"
        ),
        start: "#v1/lamport?n=3&pattern=quiet&bug=no-tick&do=ask.0.event;ask.0.send.1;next.0-1;ask.1.event&at=0",
        kind: quiz(
            4,
            "clock-condition is violated and inversions = 0 and ties >= 2",
            &[
                wrong(
                    phrase!("a has the smaller timestamp", "a 的时间戳更小"),
                    phrase!(
                        "Two events of one process may now have the same timestamp.",
                        "现在同一进程的两个事件可能时间戳相同。"
                    ),
                ),
                right(
                    phrase!("a's timestamp is at most b's", "a 的时间戳不大于 b 的"),
                    phrase!(
                        "Timestamps never decrease within a process, and increase along a message.",
                        "时间戳在进程内不会变小，沿着消息则会变大。"
                    ),
                ),
                wrong(
                    phrase!("nothing at all", "什么也不能确定"),
                    phrase!(
                        "A send still gets a smaller timestamp than its receive.",
                        "发送事件的时间戳仍然小于对应的接收事件。"
                    ),
                ),
                wrong(
                    phrase!("the same as with Lamport's clock", "和 Lamport 时钟一样"),
                    phrase!(
                        "Lamport's clock also orders the events of one process.",
                        "Lamport 时钟还区分同一进程内事件的先后。"
                    ),
                ),
            ],
        ),
    },
    Exercise {
        name: "run-behind-numbers",
        minutes: 15,
        title: phrase!("Reconstruct a run from its timestamps", "由时间戳还原运行"),
        text: phrase!(
            "A run had two messages, and both arrived. The Lamport timestamps are 1 2 at p0, 1 3 4 at p1, and 5 at p2. Build this run.",
            "一次运行有两条消息，都已到达。p0 各事件的 Lamport 时间戳是 1 2，p1 的是 1 3 4，p2 的是 5。请构造这次运行。"
        ),
        start: "#v1/lamport?n=3&pattern=quiet",
        kind: task(
            "clock(p0) = 2 and clock(p1) = 4 and clock(p2) = 5 and past(p0 of p1) = 2 and past(p1 of p1) = 2 and past(p2 of p2) = 0 and delivered(message) = 2",
            ANY_INTERVENTION,
            phrase!(
                "A timestamp that skips a value belongs to a receive event. Which event has the timestamp just below it?",
                "跳过一个数的时间戳属于接收事件。哪个事件的时间戳恰好比它小 1？"
            ),
            "#v1/lamport?n=3&pattern=quiet&do=ask.1.event;ask.0.event;ask.0.send.1;next.0-1;ask.1.send.2;next.1-1&at=6",
        ),
    },
    Exercise {
        name: "four-before-eight",
        minutes: 15,
        title: phrase!("Do timestamps imply happened-before?", "时间戳小就是先发生吗？"),
        text: phrase!(
            "One event has Lamport timestamp 4, and an event of another process has 8. Did the first happen before the second?",
            "一个事件的 Lamport 时间戳是 4，另一个进程的某个事件是 8。前者先于后者发生吗？"
        ),
        start: "#v1/lamport?n=4&pattern=quiet&do=ask.0.send.1;ask.0.send.2;ask.0.send.3;next.0-1;ask.1.send.3;ask.1.send.2;next.0-2;next.1-2;ask.2.send.3;ask.2.send.0;ask.2.send.1;next.0-3;next.1-1;next.2-1;next.2-2;ask.0.send.1;next.0-4;next.2-3&at=0",
        kind: quiz(
            18,
            "clock-condition is holds and ties >= 1",
            &[
                wrong(
                    phrase!("Yes: 4 is less than 8", "是：4 小于 8"),
                    phrase!(
                        "That is the converse of the clock condition, which does not hold.",
                        "这是时钟条件的逆命题，它并不成立。"
                    ),
                ),
                wrong(
                    phrase!("No: they belong to different processes", "不是：它们属于不同的进程"),
                    phrase!(
                        "A chain of messages may lead from one to the other.",
                        "可能有一串消息从前者通到后者。"
                    ),
                ),
                right(
                    phrase!("The timestamps cannot tell", "从时间戳看不出来"),
                    phrase!(
                        "They may be causally related or concurrent. Vector clocks would tell.",
                        "两者可能有因果关系，也可能是并发的。向量时钟才能区分。"
                    ),
                ),
            ],
        ),
    },
    Exercise {
        name: "overtaking-acknowledgement",
        minutes: 15,
        title: phrase!("Mutual exclusion without FIFO links", "没有 FIFO 链路的互斥"),
        text: phrase!(
            "Two processes run Lamport's mutual exclusion algorithm, but the links are not FIFO: a message may overtake an earlier one. What is the worst that can happen?",
            "两个进程运行 Lamport 互斥算法，但链路不是 FIFO 的：后发的消息可能先到。最坏会怎样？"
        ),
        start: "#v1/mutex?n=2&turns=0&bug=overtaking&do=ask.0.request;ask.1.request;next.1-1;next.0-2&at=0",
        kind: quiz(
            4,
            "exclusion is violated",
            &[
                wrong(
                    phrase!("A process waits forever", "有进程会永远等下去"),
                    phrase!(
                        "Late messages still arrive. Only a lost one would block a process.",
                        "晚到的消息终究会到。只有丢失的消息才会让进程一直等。"
                    ),
                ),
                wrong(
                    phrase!(
                        "They enter the critical section in the wrong order",
                        "它们进入临界区的次序错了"
                    ),
                    phrase!(
                        "It can be worse: nothing makes the second wait for the first.",
                        "还会更糟：没有什么能让后一个等前一个。"
                    ),
                ),
                right(
                    phrase!("Both are in the critical section at once", "两个进程同时进入临界区"),
                    phrase!(
                        "p0's acknowledgement overtakes its earlier request, so p1 concludes that no earlier request exists.",
                        "p0 的确认超过了它自己更早的请求，于是 p1 以为不会再有更早的请求。"
                    ),
                ),
                wrong(
                    phrase!(
                        "Nothing: the timestamps order all requests",
                        "不会怎样：时间戳会给所有请求排序"
                    ),
                    phrase!(
                        "Timestamps order only the requests that have arrived.",
                        "时间戳只能给已到达的请求排序。"
                    ),
                ),
            ],
        ),
    },
    Exercise {
        name: "money-from-nowhere",
        minutes: 15,
        title: phrase!("A snapshot without FIFO links", "没有 FIFO 链路的快照"),
        text: phrase!(
            "p0 has 10 coins, p1 has none. p0 starts a Chandy-Lamport snapshot: it records its 10 and sends p1 a marker. Then it sends 3 coins, which overtake the marker. How many coins does the snapshot count?",
            "p0 有 10 枚硬币，p1 没有。p0 发起 Chandy-Lamport 快照：记录自己的 10 枚，向 p1 发出标记。然后它又发出 3 枚硬币，硬币超过了标记。快照一共数出多少枚？"
        ),
        start: "#v1/own?n=2&code=bZG9boMwFIV3P8VpuhA1RUTdKjF06Zipe2SFi7CKf2RDI96-F2MHkMKA7Pvz3XOuX-EqdDLgXOFmlQknuDOMNVTiC8FIFzo7cGo0Q8DQkca9Uz3hA9ITRtOQx11OpdDcM6GeQaqFJtQ1KlAfCJWI_dRw-sJlouEfn78lZ4VoqIU11zysOH4K8Lf2RHSMBTJNYVmGZ6EHLf0v-cPxgXByKqKLhFg0vdeLtSeEGD-clvzKiddiLiWfk1vi25bIbrNUFXh1Q_QIaZp4mb0uvVtTD0IeuXhJM9OwPfmyA-0WFqNpqT9-TDs19Ef-qlVIkMJ5e6MQKJvxNIzeQPZ94crY3loPB2WwlkYjYdRcksU8q3qZX178Aw&do=ask.0.snapshot;ask.0.pay.3;next.0-2;next.0-1&at=0",
        kind: quiz(
            5,
            "never_miscounted is violated",
            &[
                wrong(
                    phrase!("10", "10"),
                    phrase!("That requires FIFO links.", "只有链路是 FIFO 的才会这样。"),
                ),
                right(
                    phrase!("13", "13"),
                    phrase!(
                        "p1 records 3 coins that p0 has already recorded.",
                        "p1 记录了 3 枚硬币，而 p0 已经记录过它们。"
                    ),
                ),
                wrong(
                    phrase!("7", "7"),
                    phrase!(
                        "That is the other case: a marker that overtakes coins sent before it.",
                        "那是另一种情形：标记超过了在它之前发出的硬币。"
                    ),
                ),
                wrong(
                    phrase!("The snapshot never terminates", "快照不会完成"),
                    phrase!("It terminates, but its total is wrong.", "它会完成，只是总数错了。"),
                ),
            ],
        ),
    },
];
