//! Programming exercises, each starting from a program that lacks one key idea.

use super::{Exercise, programming_task};
use bivalent_wire::phrase;

pub const ALL: &[Exercise] = &[
    Exercise {
        name: "follow-the-message",
        minutes: 15,
        title: phrase!("A clock that follows the messages", "跟上消息的时钟"),
        text: phrase!(
            "What happened before something else has to get the smaller number. One line of this program is wrong. Correct it.",
            "先发生的事件必须得到更小的编号。这个程序有一行错了，请改正。"
        ),
        start: "write-lamport-clocks",
        kind: programming_task(
            "clock-condition is holds",
            [0, 0, 0],
            phrase!(
                "To receive comes after to send. So a receipt needs a greater number than the message carries.",
                "接收发生在发送之后，所以接收事件的编号必须大于消息带来的编号。"
            ),
            "lamport-clocks",
        ),
    },
    Exercise {
        name: "all-have-to-agree",
        minutes: 15,
        title: phrase!("Everybody has to be in favour", "必须全体赞成"),
        text: phrase!(
            "A transaction is committed (1) only if everybody votes for it, and aborted (0) otherwise. Without failures, every process must decide, and only once. This program is too hasty. Correct it.",
            "只有全体赞成，事务才能提交（1），否则中止（0）。没有故障时，每个进程都必须做出决定，且只决定一次。这个程序太着急了，请改正。"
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
        title: phrase!("The same order for everybody", "人人相同的顺序"),
        text: phrase!(
            "Write a broadcast with Lamport clocks: every process delivers all messages in the same order. Links keep their order.",
            "用 Lamport 时钟写一个广播：每个进程都以相同的顺序交付所有消息。链路保持先后顺序。"
        ),
        start: "write-lamport-order",
        kind: programming_task(
            "total-order is holds and eventually_all_have_both is holds",
            [0, 0, 0],
            phrase!(
                "Hold a message back until every other process has sent something with a number at least as great. So everybody has to answer.",
                "先留住消息，直到其他每个进程都发来过不更小的编号。所以每个进程都要应答。"
            ),
            "lamport-order",
        ),
    },
    Exercise {
        name: "one-leader-a-term",
        minutes: 45,
        title: phrase!("One leader a term", "每个任期一个领导者"),
        text: phrase!(
            "Raft's election: in each term there may be one leader at most, whoever crashes and comes back. This program breaks that. Correct it. Without failures, a leader must still be elected.",
            "Raft 的选举：无论谁崩溃后恢复，每个任期最多只能有一个领导者。这个程序做不到，请改正。没有故障时，仍须选出领导者。"
        ),
        start: "write-raft-election",
        kind: programming_task(
            "never_two_leaders_in_a_term is holds and eventually_a_leader is holds",
            [2, 1, 0],
            phrase!(
                "Each has one vote a term. What does a server still know of its vote after a crash?",
                "每个服务器每个任期只有一票。崩溃之后，它还记得自己投过谁吗？"
            ),
            "raft-election",
        ),
    },
    Exercise {
        name: "write-the-acceptor",
        minutes: 45,
        title: phrase!("Write the acceptor", "写出接受者"),
        text: phrase!(
            "Paxos: once a majority has accepted a value, no other one may be chosen. This program accepts everything. Write what is missing. Without failures, every process must still decide a proposed value.",
            "Paxos：多数进程接受了一个值以后，就不能再选定别的值。这个程序什么都接受，请补上缺少的部分。没有故障时，每个进程仍须决定一个被提出过的值。"
        ),
        start: "write-paxos",
        kind: programming_task(
            "agreement is holds and validity is holds and termination is holds",
            [1, 0, 0],
            phrase!(
                "Who promises something to a ballot must remember it, and refuse what belongs to an older one.",
                "对某一轮作出承诺的进程必须记住它，并拒绝更早轮次的请求。"
            ),
            "paxos",
        ),
    },
];
