//! Programming exercises, each starting from a program that lacks one key idea.

use super::{Exercise, programming_task};
use bivalent_wire::phrase;

pub const ALL: &[Exercise] = &[
    Exercise {
        name: "follow-the-message",
        minutes: 15,
        title: phrase!("Fix a Lamport clock", "修正 Lamport 时钟"),
        text: phrase!(
            "If one event happened before another, it must get the smaller Lamport timestamp. One line of this program is wrong. Fix it.",
            "如果一个事件先于另一个事件发生，它的 Lamport 时间戳必须更小。这个程序有一行错了，请改正。"
        ),
        start: "write-lamport-clocks",
        kind: programming_task(
            "clock-condition is holds",
            [0, 0, 0],
            phrase!(
                "A send happens before its receive. So the receive event needs a greater timestamp than the message carries.",
                "发送先于接收发生，所以接收事件的时间戳必须大于消息携带的时间戳。"
            ),
            "lamport-clocks",
        ),
    },
    Exercise {
        name: "all-have-to-agree",
        minutes: 15,
        title: phrase!("Fix two-phase commit", "修正两阶段提交"),
        text: phrase!(
            "A transaction commits (1) only if every process votes yes, and aborts (0) otherwise. Without failures, every process must decide, and only once. This program commits too early. Fix it.",
            "只有所有进程都投赞成票，事务才能提交（1），否则中止（0）。没有故障时，每个进程都必须做出决定，且只决定一次。这个程序提交得太早了，请改正。"
        ),
        start: "write-two-phase-commit",
        kind: programming_task(
            "agreement is holds and integrity is holds and termination is holds",
            [0, 0, 0],
            phrase!(
                "A majority of votes says nothing about the votes that are still missing.",
                "多数票并不能说明还没收到的那些票。"
            ),
            "two-phase-commit",
        ),
    },
    Exercise {
        name: "same-order-for-everybody",
        minutes: 45,
        title: phrase!("Write total order broadcast", "实现全序广播"),
        text: phrase!(
            "Write total order broadcast with Lamport clocks: every process delivers all messages in the same order. Links are FIFO.",
            "用 Lamport 时钟实现全序广播：每个进程都以相同的顺序交付所有消息。链路是 FIFO（先进先出）的。"
        ),
        start: "write-lamport-order",
        kind: programming_task(
            "total-order is holds and eventually_all_have_both is holds",
            [0, 0, 0],
            phrase!(
                "Buffer a message until every other process has sent one with a timestamp at least as great. So every process must acknowledge it.",
                "先缓存消息，直到其他每个进程都发来过时间戳不小于它的消息。所以每个进程都要确认。"
            ),
            "lamport-order",
        ),
    },
    Exercise {
        name: "one-leader-a-term",
        minutes: 45,
        title: phrase!("Fix Raft's leader election", "修正 Raft 的领导者选举"),
        text: phrase!(
            "Raft's election safety allows at most one leader per term, even if servers crash and restart. This program violates it. Fix it. Without failures, a leader must still be elected.",
            "Raft 的选举安全性要求：即使服务器崩溃后重启，每个任期也最多只有一个领导者。这个程序违反了它，请改正。没有故障时，仍须选出领导者。"
        ),
        start: "write-raft-election",
        kind: programming_task(
            "never_two_leaders_in_a_term is holds and eventually_a_leader is holds",
            [2, 1, 0],
            phrase!(
                "Each server has one vote per term. Does it remember that vote after a restart?",
                "每个服务器每个任期只有一票。重启之后，它还记得自己投过谁吗？"
            ),
            "raft-election",
        ),
    },
    Exercise {
        name: "write-the-acceptor",
        minutes: 45,
        title: phrase!("Write the Paxos acceptor", "实现 Paxos 的接受者"),
        text: phrase!(
            "Paxos: once a majority has accepted a value, no other value may be chosen. This acceptor accepts everything. Write what is missing. Without failures, every process must still decide a proposed value.",
            "Paxos：多数派接受了一个值以后，就不能再选定别的值。这个接受者什么都接受，请补上缺少的部分。没有故障时，每个进程仍须决定一个被提议过的值。"
        ),
        start: "write-paxos",
        kind: programming_task(
            "agreement is holds and validity is holds and termination is holds",
            [1, 0, 0],
            phrase!(
                "An acceptor must remember the highest ballot it has promised, and reject requests from lower ballots.",
                "接受者必须记住自己承诺过的最高轮次，并拒绝更低轮次的请求。"
            ),
            "paxos",
        ),
    },
];
