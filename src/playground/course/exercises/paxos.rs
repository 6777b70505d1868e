//! Exercises on Paxos.

use super::{ANY_INTERVENTION, Exercise, quiz, right, task, wrong};
use bivalent_wire::phrase;

pub const ALL: &[Exercise] = &[
    Exercise {
        name: "which-value",
        minutes: 5,
        title: phrase!("Which value may p4 propose?", "p4 可以提出哪个值？"),
        text: phrase!(
            "p4's own value is 3. Its ballot has promises from three of five acceptors: p0 accepted 1 in ballot 1.0, p1 accepted 2 in ballot 2.1, and p4 has accepted nothing. Which value must p4 propose in phase 2?",
            "p4 自己的值是 3。它的这一轮得到了五个接受者中三个的承诺：p0 在第 1.0 轮接受过 1，p1 在第 2.1 轮接受过 2，p4 没有接受过任何值。p4 在第二阶段必须提议哪个值？"
        ),
        start: "#v1/paxos?n=5&schedule=async&proposers=0&learn=off&do=ask.0.propose.1;next.0-1;next.0-2;next.0-3;next.0-6;next.1-1;next.2-1;next.0-7;ask.1.propose.2;next.1-3;next.1-4;next.1-5;next.1-7;next.2-2;next.3-1;next.1-9;next.1-6;ask.4.propose.3;next.4-2;next.4-3;next.4-6;next.0-13;next.1-14;next.4-7;next.4-8;next.4-9;next.4-12;next.0-14;next.1-15;next.4-13&at=23",
        kind: quiz(
            30,
            "agreement is holds and decision(p4) = 2",
            &[
                wrong(
                    phrase!("3, its own", "3，它自己的"),
                    phrase!(
                        "A proposer may use its own value only if no promise reports an accepted one.",
                        "只有所有承诺都没有报告已接受的值时，提案者才能用自己的值。"
                    ),
                ),
                wrong(
                    phrase!("1", "1"),
                    phrase!(
                        "That value is from the lowest ballot, not the highest.",
                        "那是最低一轮的值，不是最高一轮的。"
                    ),
                ),
                right(
                    phrase!("2", "2"),
                    phrase!(
                        "The proposer adopts the value of the highest ballot. Had 1 been chosen, ballot 2.1 would have proposed 1.",
                        "提案者要采用最高一轮的值。假如 1 已被选定，第 2.1 轮提议的就会是 1。"
                    ),
                ),
                wrong(
                    phrase!("Any of them: none has a majority", "哪个都行：都不占多数"),
                    phrase!(
                        "p4 cannot know what the other two acceptors have accepted.",
                        "p4 无从知道另外两个接受者接受过什么。"
                    ),
                ),
            ],
        ),
    },
    Exercise {
        name: "too-late",
        minutes: 15,
        title: phrase!("A preempted ballot", "被抢占的轮次"),
        text: phrase!(
            "p0 has completed phase 1 of ballot 1.0, and now asks all three acceptors to accept 1. Meanwhile p1 and p2 have promised p1's ballot 1.1. How many accept p0's value?",
            "p0 已完成第 1.0 轮的第一阶段，现在请三个接受者都接受 1。这时 p1 和 p2 已向 p1 承诺了第 1.1 轮。有几个会接受 p0 的值？"
        ),
        start: "#v1/paxos?n=3&schedule=async&proposers=0&learn=off&do=ask.0.propose.1;ask.1.propose.2;next.0-1;next.0-2;next.0-3;next.1-2;next.1-3;next.0-4;next.1-4;next.2-1;next.0-5;next.0-6;next.0-7&at=10",
        kind: quiz(
            13,
            "sent(accepted) = 1 and sent(accepted by p0) = 1",
            &[
                wrong(
                    phrase!(
                        "Three: p0 had promises from a majority",
                        "三个：p0 得到了多数派的承诺"
                    ),
                    phrase!(
                        "A promise does not oblige an acceptor to accept.",
                        "作出承诺并不意味着必须接受。"
                    ),
                ),
                wrong(
                    phrase!("Two", "两个"),
                    phrase!(
                        "An acceptor is bound by its highest promise, not its first.",
                        "约束接受者的是它最高的承诺，而不是第一个。"
                    ),
                ),
                right(
                    phrase!("One", "一个"),
                    phrase!(
                        "Only p0 has not promised a higher ballot.",
                        "只有 p0 没有承诺过更高的轮次。"
                    ),
                ),
                wrong(
                    phrase!("None", "没有"),
                    phrase!(
                        "The other acceptors' promises do not bind p0.",
                        "其他接受者的承诺约束不了 p0。"
                    ),
                ),
            ],
        ),
    },
    Exercise {
        name: "accepted-not-chosen",
        minutes: 15,
        title: phrase!("Accepted, but not yet chosen", "已接受，但尚未选定"),
        text: phrase!(
            "p0 has promises from a majority, and has just accepted its own value 1. May it tell its client that 1 is chosen?",
            "p0 已得到多数派的承诺，并且刚刚接受了自己的值 1。它可以告诉客户端 1 已选定吗？"
        ),
        start: "#v1/paxos?n=3&schedule=async&proposers=0&learn=off&do=ask.0.propose.1;next.0-1;next.0-2;next.0-4;next.1-1;next.0-5;ask.2.propose.2;next.2-3;next.2-2;next.2-4;next.1-2;next.2-7;next.2-6;next.2-8;next.1-3&at=6",
        kind: quiz(
            15,
            "decision(p2) = 2 and values = 1",
            &[
                wrong(
                    phrase!("Yes: a majority promised", "可以：多数派已经承诺"),
                    phrase!("A promise is not a vote.", "承诺不是投票。"),
                ),
                wrong(
                    phrase!("Yes: an accepted value never changes", "可以：接受了就不会变"),
                    phrase!(
                        "An acceptor may accept another value in a higher ballot.",
                        "在更高的一轮里，接受者可以接受另一个值。"
                    ),
                ),
                right(
                    phrase!("No", "不可以"),
                    phrase!(
                        "A value is chosen once a majority has accepted it in one ballot.",
                        "多数派在同一轮接受了一个值，它才算被选定。"
                    ),
                ),
                wrong(
                    phrase!("No, all three must accept", "不可以，三个都要接受"),
                    phrase!("A majority is enough.", "多数派就够了。"),
                ),
            ],
        ),
    },
    Exercise {
        name: "chosen-twice",
        minutes: 15,
        title: phrase!("Chosen twice", "选定了两次"),
        text: phrase!(
            "p0 and p1 are about to accept 1 in ballot 1.0. Before any process learns of this, p2 starts ballot 1.2 with its own value 2. Can a majority accept a value in this ballot too?",
            "p0 和 p1 即将在第 1.0 轮接受 1。在任何进程得知之前，p2 带着自己的值 2 发起了第 1.2 轮。这一轮也能有多数派接受某个值吗？"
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
                    phrase!(
                        "A promise reports the accepted value 1, so p2 must adopt it.",
                        "承诺会报告已接受的值 1，p2 必须采用它。"
                    ),
                ),
                right(
                    phrase!("Yes, but only with 1", "能，但只能是 1"),
                    phrase!(
                        "Every majority includes p0 or p1, so every later ballot proposes their value.",
                        "任何多数派都包含 p0 或 p1，所以以后的轮次只会提议它们的值。"
                    ),
                ),
                wrong(
                    phrase!("No: p1 is bound to ballot 1.0", "不能：p1 只能参与第 1.0 轮"),
                    phrase!(
                        "An acceptor may take part in higher ballots.",
                        "接受者可以参与更高的轮次。"
                    ),
                ),
            ],
        ),
    },
    Exercise {
        name: "one-disk",
        minutes: 15,
        title: phrase!("Paxos with amnesia", "健忘的 Paxos"),
        text: phrase!(
            "p0 and p1 decided 1 while p2 was partitioned from them. Violate agreement: make a process decide 2. The algorithm has no bug, but a process may restart with an empty disk.",
            "p0 和 p1 已决定 1，当时 p2 被网络分区隔开。请违反一致性：让某个进程决定 2。算法没有缺陷，但进程重启时可能丢失磁盘。"
        ),
        start: "#v1/paxos?n=3&proposers=1&learn=off&do=1:split.2&at=11",
        kind: task(
            "agreement is violated",
            ANY_INTERVENTION,
            phrase!(
                "A crash is harmless if the persisted state survives. Which process is in both majorities?",
                "只要持久化的状态还在，崩溃就没有危害。哪个进程同时属于两个多数派？"
            ),
            "#v1/paxos?n=3&proposers=1&learn=off&do=1:split.2;12:crash.1;recover.1.nothing;split.0;heal.1-2;heal.2-1;ask.2.propose.2&at=25",
        ),
    },
    Exercise {
        name: "lowest-vote",
        minutes: 45,
        title: phrase!("Adopting the wrong vote", "采用了错误的投票"),
        text: phrase!(
            "In this variant of Paxos, a proposer adopts the value of the lowest ballot that the promises report, not the highest. Find a run in which two values are decided.",
            "在这个 Paxos 变体里，提案者采用承诺所报告的最低一轮的值，而不是最高一轮的。找出一次决定了两个值的运行。"
        ),
        start: "#v1/paxos?n=3&schedule=async&bug=wrong-pick&learn=off",
        kind: task(
            "agreement is violated",
            ANY_INTERVENTION,
            phrase!(
                "Two ballots are not enough: with one earlier vote, the lowest is also the highest. Make a third ballot learn of two votes.",
                "两轮不够：只有一张旧票时，最低的就是最高的。让第三轮得知两张票。"
            ),
            "#v1/paxos?n=3&schedule=async&bug=wrong-pick&learn=off&do=next.0-1;next.1-2;next.0-4;next.1-4;next.0-3;next.1-1;next.2-1;next.0-5;next.1-6;next.1-8;next.0-8;next.1-5;next.0-9;fire.0-1;next.0-10;next.0-13;next.0-12;next.2-3;next.0-14;next.0-17;next.0-15;next.1-11&at=22",
        ),
    },
    Exercise {
        name: "vote-without-promise",
        minutes: 45,
        title: phrase!("Accepting without promising", "接受却不承诺"),
        text: phrase!(
            "In this variant of Paxos, accepting a value does not raise an acceptor's promised ballot; only a prepare request does. Find a run in which two values are decided.",
            "在这个 Paxos 变体里，接受一个值不会提高接受者已承诺的轮次，只有准备请求才会。找出一次决定了两个值的运行。"
        ),
        start: "#v1/paxos?n=3&schedule=async&bug=no-raise&learn=off",
        kind: task(
            "agreement is violated",
            ANY_INTERVENTION,
            phrase!(
                "Make an acceptor accept in a high ballot whose prepare it never received, and then in a lower one.",
                "让某个接受者先在较高的一轮接受（它没收到过那一轮的准备请求），然后再在较低的一轮接受。"
            ),
            "#v1/paxos?n=3&schedule=async&bug=no-raise&learn=off&do=next.0-1;next.1-2;next.0-4;next.1-4;next.0-3;next.1-1;next.2-1;next.0-5;next.1-6;next.1-8;next.1-7;next.0-8;next.2-2;fire.0-1;next.0-9;next.0-12;next.0-11;next.2-4;next.0-13;next.0-16;next.0-14;next.1-11&at=22",
        ),
    },
];
