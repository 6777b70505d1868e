//! Exercises on Paxos.

use super::{ANY_INTERVENTION, Exercise, quiz, right, task, wrong};
use bivalent_wire::phrase;

pub const ALL: &[Exercise] = &[
    Exercise {
        name: "which-value",
        minutes: 5,
        title: phrase!("Which value may p4 propose?", "p4 可以提出哪个值？"),
        text: phrase!(
            "p4 wants 3. Its ballot has three promises of five: p0 accepted 1 in ballot 1.0, p1 accepted 2 in ballot 2.1, p4 itself nothing. Which value must it ask the others to accept?",
            "p4 想要 3。它的这一轮得到了五个中的三个承诺：p0 在第 1.0 轮接受过 1，p1 在第 2.1 轮接受过 2，p4 自己什么也没接受过。它必须请其他进程接受哪个值？"
        ),
        start: "#v1/paxos?n=5&schedule=async&proposers=0&learn=off&do=ask.0.propose.1;next.0-1;next.0-2;next.0-3;next.0-6;next.1-1;next.2-1;next.0-7;ask.1.propose.2;next.1-3;next.1-4;next.1-5;next.1-7;next.2-2;next.3-1;next.1-9;next.1-6;ask.4.propose.3;next.4-2;next.4-3;next.4-6;next.0-13;next.1-14;next.4-7;next.4-8;next.4-9;next.4-12;next.0-14;next.1-15;next.4-13&at=23",
        kind: quiz(
            30,
            "agreement is holds and decision(p4) = 2",
            &[
                wrong(
                    phrase!("3, its own", "3，它自己的"),
                    phrase!(
                        "A higher ballot brings no free choice.",
                        "轮次更高，并不意味着可以自由选择。"
                    ),
                ),
                wrong(
                    phrase!("1", "1"),
                    phrase!(
                        "That is the oldest vote, not the one of the highest ballot.",
                        "那是最早的一票，不是最高一轮的。"
                    ),
                ),
                right(
                    phrase!("2", "2"),
                    phrase!(
                        "The vote of the highest ballot counts. Had 1 been chosen, ballot 2.1 would have proposed 1.",
                        "最高一轮的票说了算。假如 1 已被选定，第 2.1 轮提出的就会是 1。"
                    ),
                ),
                wrong(
                    phrase!("Any of them: none is on a majority", "哪个都行：都不占多数"),
                    phrase!(
                        "That is so, but p4 cannot know what the other two have accepted.",
                        "确实如此，但 p4 无从知道另外两个接受过什么。"
                    ),
                ),
            ],
        ),
    },
    Exercise {
        name: "too-late",
        minutes: 15,
        title: phrase!("Too late", "太迟了"),
        text: phrase!(
            "p0 has its promises for ballot 1.0 and now asks all three to accept 1. Meanwhile p1 and p2 have promised ballot 1.1 to p1. How many accept p0's value?",
            "p0 已得到第 1.0 轮的承诺，现在请三个进程都接受 1。这时 p1 和 p2 已向 p1 承诺了第 1.1 轮。有几个会接受 p0 的值？"
        ),
        start: "#v1/paxos?n=3&schedule=async&proposers=0&learn=off&do=ask.0.propose.1;ask.1.propose.2;next.0-1;next.0-2;next.0-3;next.1-2;next.1-3;next.0-4;next.1-4;next.2-1;next.0-5;next.0-6;next.0-7&at=10",
        kind: quiz(
            13,
            "sent(accepted) = 1 and sent(accepted by p0) = 1",
            &[
                wrong(
                    phrase!("Three: p0 had a majority of promises", "三个：p0 得到了多数承诺"),
                    phrase!("Promises are no votes.", "承诺不是投票。"),
                ),
                wrong(
                    phrase!("Two", "两个"),
                    phrase!(
                        "It is not the first promise that counts, but the highest.",
                        "算数的不是第一个承诺，而是最高的那个。"
                    ),
                ),
                right(
                    phrase!("One", "一个"),
                    phrase!(
                        "Only p0 has promised nothing higher.",
                        "只有 p0 没有承诺过更高的轮次。"
                    ),
                ),
                wrong(
                    phrase!("None", "没有"),
                    phrase!("p0 is not bound by promises of others.", "别人的承诺约束不了 p0。"),
                ),
            ],
        ),
    },
    Exercise {
        name: "accepted-not-chosen",
        minutes: 15,
        title: phrase!("Accepted, and still not chosen", "接受了，却还没有选定"),
        text: phrase!(
            "p0 has just accepted its own value 1. It knows that a majority promised to hear it. May it tell its client that 1 is chosen?",
            "p0 刚刚接受了自己的值 1。它知道多数进程答应听它的。它可以告诉客户端 1 已选定吗？"
        ),
        start: "#v1/paxos?n=3&schedule=async&proposers=0&learn=off&do=ask.0.propose.1;next.0-1;next.0-2;next.0-4;next.1-1;next.0-5;ask.2.propose.2;next.2-3;next.2-2;next.2-4;next.1-2;next.2-7;next.2-6;next.2-8;next.1-3&at=6",
        kind: quiz(
            15,
            "decision(p2) = 2 and values = 1",
            &[
                wrong(
                    phrase!("Yes: a majority promised", "可以：多数已经承诺"),
                    phrase!("A promise is not a vote.", "承诺不是投票。"),
                ),
                wrong(
                    phrase!("Yes: what is accepted stays", "可以：接受了就不会变"),
                    phrase!(
                        "An acceptor may accept another value in a higher ballot.",
                        "在更高的一轮里，接受者可以接受另一个值。"
                    ),
                ),
                right(
                    phrase!("No", "不可以"),
                    phrase!(
                        "A majority must accept it, in one ballot.",
                        "必须有多数进程在同一轮接受它。"
                    ),
                ),
                wrong(
                    phrase!("No, all three must accept", "不可以，三个都要接受"),
                    phrase!("A majority is enough.", "多数就够了。"),
                ),
            ],
        ),
    },
    Exercise {
        name: "chosen-twice",
        minutes: 15,
        title: phrase!("Chosen twice", "选定了两次"),
        text: phrase!(
            "p0 and p1 are about to accept 1 in ballot 1.0. Before anybody hears so, p2 begins ballot 1.2 and wants 2. Can a majority accept in this ballot too?",
            "p0 和 p1 即将在第 1.0 轮接受 1。在别人得知之前，p2 开始了第 1.2 轮，想要 2。这一轮也能有多数进程接受吗？"
        ),
        start: "#v1/paxos?n=3&schedule=async&proposers=0&learn=off&do=ask.0.propose.1;next.0-1;next.0-2;next.0-4;next.1-1;next.0-5;next.0-6;ask.2.propose.2;next.2-3;next.2-2;next.2-4;next.1-3;next.2-7;next.2-6;next.2-8;next.1-4&at=5",
        kind: quiz(
            16,
            "decision(p2) = 1 and values = 1",
            &[
                wrong(
                    phrase!("No: a value is chosen only once", "不能：值只能选定一次"),
                    phrase!(
                        "The same value may be chosen in several ballots.",
                        "同一个值可以在好几轮里被选定。"
                    ),
                ),
                wrong(
                    phrase!("Yes, and then 2 is chosen", "能，于是选定的是 2"),
                    phrase!("The promises report the 1.", "承诺会把那个 1 报告上来。"),
                ),
                right(
                    phrase!("Yes, but only with 1", "能，但只能是 1"),
                    phrase!(
                        "Any majority meets p0 or p1, so a later ballot repeats their value.",
                        "任何多数都会碰到 p0 或 p1，所以以后的轮次只会重复它们的值。"
                    ),
                ),
                wrong(
                    phrase!("No: p1 is bound to ballot 1.0", "不能：p1 被第 1.0 轮绑住了"),
                    phrase!(
                        "An acceptor may go on to higher ballots.",
                        "接受者可以转到更高的轮次。"
                    ),
                ),
            ],
        ),
    },
    Exercise {
        name: "one-disk",
        minutes: 15,
        title: phrase!("One disk is enough", "一块磁盘就够了"),
        text: phrase!(
            "p0 and p1 have decided 1; p2 was cut off. Get a decision for 2 after all. The algorithm is right, but a process may lose its disk.",
            "p0 和 p1 已决定 1，p2 当时被隔离。设法让它仍然决定 2。算法没有错，但进程可能丢失磁盘。"
        ),
        start: "#v1/paxos?n=3&proposers=1&learn=off&do=1:split.2&at=11",
        kind: task(
            "agreement is violated",
            ANY_INTERVENTION,
            phrase!(
                "A crash alone harms nothing, as long as the disk is read again. Which process is in both majorities?",
                "只要还能读回磁盘，单单崩溃没有坏处。哪个进程同时属于两个多数？"
            ),
            "#v1/paxos?n=3&proposers=1&learn=off&do=1:split.2;12:crash.1;recover.1.nothing;split.0;heal.1-2;heal.2-1;ask.2.propose.2&at=25",
        ),
    },
    Exercise {
        name: "lowest-vote",
        minutes: 45,
        title: phrase!("Any vote will do?", "哪张票都行？"),
        text: phrase!(
            "In this Paxos a proposer that hears of several votes takes over the one of the lowest ballot. Find a run in which two values are decided.",
            "在这个 Paxos 里，提案者得知好几张票时，会沿用最低一轮的那张。找出一次决定了两个值的运行。"
        ),
        start: "#v1/paxos?n=3&schedule=async&bug=wrong-pick&learn=off",
        kind: task(
            "agreement is violated",
            ANY_INTERVENTION,
            phrase!(
                "Two ballots are not enough: with one earlier vote the lowest is the highest. Make a third ballot hear of two.",
                "两轮不够：只有一张旧票时，最低的就是最高的。让第三轮得知两张票。"
            ),
            "#v1/paxos?n=3&schedule=async&bug=wrong-pick&learn=off&do=next.0-1;next.1-2;next.0-4;next.1-4;next.0-3;next.1-1;next.2-1;next.0-5;next.1-6;next.1-8;next.0-8;next.1-5;next.0-9;fire.0-1;next.0-10;next.0-13;next.0-12;next.2-3;next.0-14;next.0-17;next.0-15;next.1-11&at=22",
        ),
    },
    Exercise {
        name: "vote-without-promise",
        minutes: 45,
        title: phrase!("A vote that promises nothing", "不带承诺的一票"),
        text: phrase!(
            "In this Paxos an acceptor that votes in a ballot does not promise to ignore lower ones; only an answer to prepare does that. Find a run in which two values are decided.",
            "在这个 Paxos 里，接受者在某一轮投票时，并不承诺忽略更低的轮次；只有答复准备请求才算承诺。找出一次决定了两个值的运行。"
        ),
        start: "#v1/paxos?n=3&schedule=async&bug=no-raise&learn=off",
        kind: task(
            "agreement is violated",
            ANY_INTERVENTION,
            phrase!(
                "Have somebody vote in a high ballot whose prepare it never got, and afterwards in a lower one.",
                "让某个进程在高的一轮投票（它没收到过那一轮的准备请求），然后再在低的一轮投票。"
            ),
            "#v1/paxos?n=3&schedule=async&bug=no-raise&learn=off&do=next.0-1;next.1-2;next.0-4;next.1-4;next.0-3;next.1-1;next.2-1;next.0-5;next.1-6;next.1-8;next.1-7;next.0-8;next.2-2;fire.0-1;next.0-9;next.0-12;next.0-11;next.2-4;next.0-13;next.0-16;next.0-14;next.1-11&at=22",
        ),
    },
];
