//! Exercises on logical time and the ordering of events.

use super::{ANY_INTERVENTION, Exercise, quiz, right, task, typed_quiz, wrong};
use bivalent_wire::phrase;

pub const ALL: &[Exercise] = &[
    Exercise {
        name: "receipt-number",
        minutes: 5,
        title: phrase!("The number of a receipt", "接收事件的编号"),
        text: phrase!(
            "p2 has had two events of its own. Now a message of p1 arrives that carries the number 3. Which number does its receipt get?",
            "p2 自己已有两个事件。现在 p1 的一条消息到达，带着编号 3。这次接收得到哪个编号？"
        ),
        start: "#v1/lamport?n=3&pattern=quiet&do=ask.0.send.1;next.0-1;ask.1.send.2;ask.2.event;ask.2.event;next.1-1&at=5",
        kind: typed_quiz(
            6,
            "clock(p2) = 4",
            &[
                right(
                    phrase!("4", "4"),
                    phrase!(
                        "It is greater than p2's own 2 and than the 3 of the message.",
                        "它大于 p2 自己的 2，也大于消息带来的 3。"
                    ),
                ),
                wrong(
                    phrase!("3", "3"),
                    phrase!(
                        "A receipt is an event too: it takes a greater number than the message.",
                        "接收也是一个事件：它的编号要大于消息的编号。"
                    ),
                ),
                wrong(
                    phrase!("5", "5"),
                    phrase!(
                        "The two numbers are not added: the greater one counts.",
                        "两个编号不相加，而是取较大的那个。"
                    ),
                ),
                wrong(
                    phrase!("2", "2"),
                    phrase!("To receive is an event as well.", "接收也是一个事件。"),
                ),
            ],
        ),
    },
    Exercise {
        name: "number-five",
        minutes: 5,
        title: phrase!("One event, number five", "第一个事件，编号却是 5"),
        text: phrase!(
            "Bring it about that p2's very first event has the number 5.",
            "让 p2 的第一个事件的编号就是 5。"
        ),
        start: "#v1/lamport?n=3&pattern=quiet",
        kind: task(
            "clock(p2) = 5 and past(p2 of p2) = 0",
            ANY_INTERVENTION,
            phrase!(
                "Only a receipt jumps. Somebody must have sent with the number 4.",
                "只有接收会让编号跳过去。得有人发出编号为 4 的消息。"
            ),
            "#v1/lamport?n=3&pattern=quiet&do=ask.0.event;ask.0.event;ask.0.event;ask.0.send.2;next.0-1&at=5",
        ),
    },
    Exercise {
        name: "lazy-clock",
        minutes: 15,
        title: phrase!("A clock that only messages move", "只有消息才能拨动的时钟"),
        text: phrase!(
            "To save work, a clock changes only when a message arrives: it jumps above the message's number. Event a happened before event b. What is certain now?",
            "为了省事，时钟只在消息到达时才改变：跳到比消息编号更大的数。事件 a 先于事件 b 发生。现在能确定什么？"
        ),
        start: "#v1/lamport?n=3&pattern=quiet&bug=no-tick&do=ask.0.event;ask.0.send.1;next.0-1;ask.1.event&at=0",
        kind: quiz(
            4,
            "clock-condition is violated and inversions = 0 and ties >= 2",
            &[
                wrong(
                    phrase!("a has the smaller number", "a 的编号更小"),
                    phrase!(
                        "Two events of one process may share a number now.",
                        "现在同一进程的两个事件可能编号相同。"
                    ),
                ),
                right(
                    phrase!("a has no greater number", "a 的编号不会更大"),
                    phrase!(
                        "Along a process the number never falls, along a message it grows.",
                        "沿着进程，编号不会变小；沿着消息，编号会变大。"
                    ),
                ),
                wrong(
                    phrase!("nothing at all", "什么也不能确定"),
                    phrase!(
                        "Messages still order their sender and their receiver.",
                        "消息仍然决定了发送者和接收者的先后。"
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
        title: phrase!("The run behind the numbers", "编号背后的运行"),
        text: phrase!(
            "A run had two messages, and both arrived. p0's events have the numbers 1 2, those of p1 1 3 4, and p2's only one has 5. Make this run.",
            "一次运行有两条消息，都已到达。p0 的事件编号是 1 2，p1 的是 1 3 4，p2 唯一的事件编号是 5。请做出这次运行。"
        ),
        start: "#v1/lamport?n=3&pattern=quiet",
        kind: task(
            "clock(p0) = 2 and clock(p1) = 4 and clock(p2) = 5 and past(p0 of p1) = 2 and past(p1 of p1) = 2 and past(p2 of p2) = 0 and delivered(message) = 2",
            ANY_INTERVENTION,
            phrase!(
                "A number that skips one belongs to a receipt. Who has sent with the number just below it?",
                "跳过一个数的编号属于接收。是谁发出了编号恰好小 1 的消息？"
            ),
            "#v1/lamport?n=3&pattern=quiet&do=ask.1.event;ask.0.event;ask.0.send.1;next.0-1;ask.1.send.2;next.1-1&at=6",
        ),
    },
    Exercise {
        name: "four-before-eight",
        minutes: 15,
        title: phrase!("Four before eight", "4 在 8 之前吗"),
        text: phrase!(
            "One event has the number 4, an event of another process has 8. Did the first happen before the second?",
            "一个事件的编号是 4，另一个进程的某个事件编号是 8。前者先于后者发生吗？"
        ),
        start: "#v1/lamport?n=4&pattern=quiet&do=ask.0.send.1;ask.0.send.2;ask.0.send.3;next.0-1;ask.1.send.3;ask.1.send.2;next.0-2;next.1-2;ask.2.send.3;ask.2.send.0;ask.2.send.1;next.0-3;next.1-1;next.2-1;next.2-2;ask.0.send.1;next.0-4;next.2-3&at=0",
        kind: quiz(
            18,
            "clock-condition is holds and ties >= 1",
            &[
                wrong(
                    phrase!("Yes: 4 is less than 8", "是：4 小于 8"),
                    phrase!(
                        "That reads the clock condition backwards.",
                        "这是把时钟条件倒过来读了。"
                    ),
                ),
                wrong(
                    phrase!("No: they are of different processes", "不是：它们属于不同的进程"),
                    phrase!(
                        "A chain of messages may lead from one to the other.",
                        "可能有一串消息从前者通到后者。"
                    ),
                ),
                right(
                    phrase!("The numbers cannot tell", "从编号看不出来"),
                    phrase!(
                        "A chain of messages may link them or not. Vector clocks would tell.",
                        "两者之间可能有一串消息，也可能没有。向量时钟才能看出来。"
                    ),
                ),
            ],
        ),
    },
    Exercise {
        name: "overtaking-acknowledgement",
        minutes: 15,
        title: phrase!("May acknowledgements overtake?", "确认可以超过请求吗？"),
        text: phrase!(
            "Two processes share a resource by Lamport's rules, but here a message may overtake an earlier one. What is the worst that can happen?",
            "两个进程按 Lamport 的规则共用一个资源，但这里后发的消息可能先到。最坏会怎样？"
        ),
        start: "#v1/mutex?n=2&turns=0&bug=overtaking&do=ask.0.request;ask.1.request;next.1-1;next.0-2&at=0",
        kind: quiz(
            4,
            "exclusion is violated",
            &[
                wrong(
                    phrase!("Somebody waits for ever", "有进程会永远等下去"),
                    phrase!(
                        "Late messages still arrive. Only lost ones would keep somebody waiting.",
                        "晚到的消息终究会到。只有丢失的消息才会让进程一直等。"
                    ),
                ),
                wrong(
                    phrase!(
                        "They use it one after the other, in the wrong order",
                        "会先后使用，但次序错了"
                    ),
                    phrase!(
                        "It can be worse: nothing makes the second wait for the first.",
                        "还会更糟：没有什么能让后一个等前一个。"
                    ),
                ),
                right(
                    phrase!("Both use it at once", "两个进程同时使用它"),
                    phrase!(
                        "p0's acknowledgement overtakes its own earlier request, so p1 believes that nothing earlier is coming.",
                        "p0 的确认超过了它自己更早的请求，于是 p1 以为不会再有更早的请求。"
                    ),
                ),
                wrong(
                    phrase!(
                        "Nothing: the numbers put everything in order",
                        "不会怎样：编号会排好一切"
                    ),
                    phrase!("Numbers order only what has arrived.", "编号只能给已到达的消息排序。"),
                ),
            ],
        ),
    },
    Exercise {
        name: "money-from-nowhere",
        minutes: 15,
        title: phrase!("Money from nowhere", "凭空多出来的钱"),
        text: phrase!(
            "p0 has 10 coins, p1 has none. p0 records its 10 for a snapshot and sends a marker to p1; then it sends 3 coins. The coins overtake the marker. How many coins does the snapshot count?",
            "p0 有 10 枚硬币，p1 没有。p0 为快照记下自己的 10 枚，向 p1 发出标记，然后又发出 3 枚硬币。硬币超过了标记。快照一共数出多少枚？"
        ),
        start: "#v1/own?n=2&code=bZG9boMwFIV3P8VpuhA1RUTdKjF06Zipe2SFi7CKf2RDI96-F2MHkMKA7Pvz3XOuX-EqdDLgXOFmlQknuDOMNVTiC8FIFzo7cGo0Q8DQkca9Uz3hA9ITRtOQx11OpdDcM6GeQaqFJtQ1KlAfCJWI_dRw-sJlouEfn78lZ4VoqIU11zysOH4K8Lf2RHSMBTJNYVmGZ6EHLf0v-cPxgXByKqKLhFg0vdeLtSeEGD-clvzKiddiLiWfk1vi25bIbrNUFXh1Q_QIaZp4mb0uvVtTD0IeuXhJM9OwPfmyA-0WFqNpqT9-TDs19Ef-qlVIkMJ5e6MQKJvxNIzeQPZ94crY3loPB2WwlkYjYdRcksU8q3qZX178Aw&do=ask.0.snapshot;ask.0.pay.3;next.0-2;next.0-1&at=0",
        kind: quiz(
            5,
            "never_miscounted is violated",
            &[
                wrong(
                    phrase!("10", "10"),
                    phrase!(
                        "That relies on links that keep the order.",
                        "只有链路保持先后顺序时才是这样。"
                    ),
                ),
                right(
                    phrase!("13", "13"),
                    phrase!(
                        "p1 records 3 coins that p0 has counted as its own.",
                        "p1 记下了 3 枚，而 p0 已把它们算作自己的。"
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
                    phrase!("It never ends", "快照不会完成"),
                    phrase!("It ends, and its sum is wrong.", "它会完成，只是总数错了。"),
                ),
            ],
        ),
    },
];
