//! Exercises on Raft's replicated log.

use super::{Exercise, quiz, right, wrong};
use bivalent_wire::phrase;

pub const ALL: &[Exercise] = &[
    Exercise {
        name: "longest-log",
        minutes: 5,
        title: phrase!("Raft's election restriction", "Raft 的选举限制"),
        text: phrase!(
            "The terms in three Raft logs are 5 6 7, 5 8 and 5 8. All three servers are up, and there is no leader. Which of them can win an election?",
            "三份 Raft 日志中的任期是 5 6 7、5 8 和 5 8。三个服务器都正常，没有领导者。谁能当选？"
        ),
        start: "#v1/raft?n=3&schedule=async&commands=0&logs=567/58/58&no-op=off&do=fire.0-1;next.0-1;next.0-2;next.1-1;next.2-1;fire.1-1;next.1-2;next.0-3;next.1-4;next.0-4;next.1-6&at=0",
        kind: quiz(
            11,
            "election-safety is holds and leader-completeness is holds",
            &[
                wrong(
                    phrase!("The one with 5 6 7: its log is longest", "5 6 7 的那个：它的日志最长"),
                    phrase!(
                        "Length matters only if the last terms are equal.",
                        "最后的任期相同时，才比长度。"
                    ),
                ),
                right(
                    phrase!("Either one with 5 8", "两个 5 8 中的任何一个"),
                    phrase!(
                        "Their logs are more up to date: the last term is 8, not 7.",
                        "它们的日志较新：最后的任期是 8，而不是 7。"
                    ),
                ),
                wrong(
                    phrase!("All three", "三个都能"),
                    phrase!(
                        "The first needs a vote from a server whose log is more up to date.",
                        "第一个需要从日志比它新的服务器那里拿到一票。"
                    ),
                ),
                wrong(
                    phrase!("None: the logs differ", "都不能：日志不同"),
                    phrase!("Only the last entries are compared.", "只比较最后的条目。"),
                ),
            ],
        ),
    },
    Exercise {
        name: "on-a-majority-and-gone",
        minutes: 15,
        title: phrase!("On a majority, but not committed", "已在多数派上，但尚未提交"),
        text: phrase!(
            "Of three servers, p0 is leader again, and its entry from an earlier term is now on p0 and p1. This variant of Raft considers the entry committed. Is it safe?",
            "三个服务器中，p0 再次当选，它在旧任期写入的条目现在已在 p0 和 p1 上。这个 Raft 变体认为该条目已提交。这个条目安全吗？"
        ),
        start: "#v1/raft?n=3&schedule=async&commands=0&bug=count-old-terms&no-op=off&do=fire.0-1;next.0-1;next.1-1;ask.0.command.1;crash.0;recover.0;fire.2-1;next.2-2;next.1-2;fire.2-2;next.2-4;next.1-3;ask.2.command.2;crash.2;recover.2;fire.0-5;next.0-7;next.1-4;fire.0-6;next.0-9;next.1-5;next.0-11;next.1-6;next.0-13;next.1-7;crash.0;recover.0;fire.2-6;next.2-10;next.1-8;fire.2-7;next.2-12;next.1-9;next.2-14;next.1-10;ask.2.command.3;next.2-17;next.1-11&at=25",
        kind: quiz(
            38,
            "leader-completeness is violated",
            &[
                wrong(
                    phrase!("Yes: it is on a majority", "安全：它已在多数派上"),
                    phrase!(
                        "Counting replicas commits only entries from the leader's current term.",
                        "只有领导者当前任期的条目，才能通过统计副本数来提交。"
                    ),
                ),
                right(
                    phrase!("No", "不安全"),
                    phrase!(
                        "p2's last entry has a higher term, so p2 can still be elected and overwrite it.",
                        "p2 最后一个条目的任期更大，所以它仍能当选并覆盖该条目。"
                    ),
                ),
                wrong(
                    phrase!(
                        "Yes, once p0 has sent p1 its commit index",
                        "安全，只要 p0 把提交索引发给了 p1"
                    ),
                    phrase!(
                        "The commit index has no effect on who can be elected.",
                        "提交索引并不影响谁能当选。"
                    ),
                ),
                wrong(
                    phrase!("Only if all three have it", "只有三个都有才安全"),
                    phrase!(
                        "A majority is enough once it also stores an entry from the current term.",
                        "只要多数派上还有当前任期的条目，多数派就够了。"
                    ),
                ),
            ],
        ),
    },
    Exercise {
        name: "seven-logs",
        minutes: 45,
        title: phrase!("Seven logs, three candidates", "七份日志，三个候选人"),
        text: phrase!(
            "Of seven Raft servers, the leader p0 has crashed. The terms in the other logs are: p1 111445566, p2 1114, p3 11144556666, p4 111445566677, p5 1114444, p6 11122233333. Which of p1, p4 and p6 can be elected?",
            "七个 Raft 服务器中，领导者 p0 已崩溃。其他日志的任期：p1 111445566，p2 1114，p3 11144556666，p4 111445566677，p5 1114444，p6 11122233333。p1、p4 和 p6 中，谁能当选？"
        ),
        start: "#v1/raft?n=7&schedule=async&crashes=stop&commands=0&logs=1114455666/111445566/1114/11144556666/111445566677/1114444/11122233333&no-op=off&do=crash.0;fire.1-1;next.1-2;next.2-1;next.1-5;next.5-1;next.1-6;next.6-1&at=1",
        kind: quiz(
            8,
            "election-safety is holds and p0 is stopped",
            &[
                right(
                    phrase!("p1", "p1"),
                    phrase!(
                        "p1 gets its own vote and those of p2, p5 and p6: four of seven.",
                        "p1 有自己、p2、p5 和 p6 的票：七票中的四票。"
                    ),
                ),
                right(
                    phrase!("p4", "p4"),
                    phrase!(
                        "p4 has the most up-to-date log, so every server grants its vote.",
                        "p4 的日志最新，每个服务器都会投给它。"
                    ),
                ),
                wrong(
                    phrase!("p6", "p6"),
                    phrase!(
                        "p6 gets only its own vote: its last term is 3.",
                        "p6 只能得到自己的一票：它最后的任期是 3。"
                    ),
                ),
            ],
        ),
    },
];
