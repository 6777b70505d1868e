//! Exercises on Raft's replicated log.

use super::{Exercise, quiz, right, wrong};
use bivalent_wire::phrase;

pub const ALL: &[Exercise] = &[
    Exercise {
        name: "longest-log",
        minutes: 5,
        title: phrase!("The longest log", "最长的日志"),
        text: phrase!(
            "The terms in three logs are 5 6 7, 5 8 and 5 8. All three servers are up and nobody leads. Which of them can win?",
            "三份日志中的任期是 5 6 7、5 8 和 5 8。三个服务器都正常，没有领导者。谁能当选？"
        ),
        start: "#v1/raft?n=3&schedule=async&commands=0&logs=567/58/58&no-op=off&do=fire.0-1;next.0-1;next.0-2;next.1-1;next.2-1;fire.1-1;next.1-2;next.0-3;next.1-4;next.0-4;next.1-6&at=0",
        kind: quiz(
            11,
            "election-safety is holds and leader-completeness is holds",
            &[
                wrong(
                    phrase!("The one with 5 6 7: it is longest", "5 6 7 的那个：它最长"),
                    phrase!(
                        "Length counts only between equal last terms.",
                        "最后的任期相同时，才比长度。"
                    ),
                ),
                right(
                    phrase!("Either one with 5 8", "两个 5 8 中的任何一个"),
                    phrase!("8 is newer than 7.", "8 比 7 新。"),
                ),
                wrong(
                    phrase!("All three", "三个都能"),
                    phrase!(
                        "The first needs a vote from a log that is newer.",
                        "第一个得从更新的日志那里拿到一票。"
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
        title: phrase!("On a majority, and gone", "已在多数上，还是没了"),
        text: phrase!(
            "Three servers. p0 leads again, and its entry from an older term is now on p0 and p1. This Raft takes that for committed. Is the entry safe?",
            "三个服务器。p0 再次当选，它在旧任期里的条目现在已在 p0 和 p1 上。这个 Raft 就当它已提交。这个条目安全吗？"
        ),
        start: "#v1/raft?n=3&schedule=async&commands=0&bug=count-old-terms&no-op=off&do=fire.0-1;next.0-1;next.1-1;ask.0.command.1;crash.0;recover.0;fire.2-1;next.2-2;next.1-2;fire.2-2;next.2-4;next.1-3;ask.2.command.2;crash.2;recover.2;fire.0-5;next.0-7;next.1-4;fire.0-6;next.0-9;next.1-5;next.0-11;next.1-6;next.0-13;next.1-7;crash.0;recover.0;fire.2-6;next.2-10;next.1-8;fire.2-7;next.2-12;next.1-9;next.2-14;next.1-10;ask.2.command.3;next.2-17;next.1-11&at=25",
        kind: quiz(
            38,
            "leader-completeness is violated",
            &[
                wrong(
                    phrase!("Yes: it is on a majority", "安全：它已在多数上"),
                    phrase!("That counts copies and forgets terms.", "这只数了副本，忘了任期。"),
                ),
                right(
                    phrase!("No", "不安全"),
                    phrase!(
                        "p2 has a newer last entry and can still win.",
                        "p2 的最后一个条目更新，仍然能当选。"
                    ),
                ),
                wrong(
                    phrase!("Yes, once p0 has told p1", "安全，只要 p0 告诉了 p1"),
                    phrase!(
                        "To know it does not change who may win.",
                        "知道这件事，并不改变谁能当选。"
                    ),
                ),
                wrong(
                    phrase!("Only if all three have it", "只有三个都有才安全"),
                    phrase!(
                        "A majority is enough once an entry of the present term is on it.",
                        "只要本任期的条目也在多数上，多数就够了。"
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
            "Seven servers; the leader p0 has failed. The terms in the other logs: p1 111445566, p2 1114, p3 11144556666, p4 111445566677, p5 1114444, p6 11122233333. Which of p1, p4 and p6 can be elected?",
            "七个服务器，领导者 p0 已失效。其他日志的任期：p1 111445566，p2 1114，p3 11144556666，p4 111445566677，p5 1114444，p6 11122233333。p1、p4 和 p6 中，谁能当选？"
        ),
        start: "#v1/raft?n=7&schedule=async&crashes=stop&commands=0&logs=1114455666/111445566/1114/11144556666/111445566677/1114444/11122233333&no-op=off&do=crash.0;fire.1-1;next.1-2;next.2-1;next.1-5;next.5-1;next.1-6;next.6-1&at=1",
        kind: quiz(
            8,
            "election-safety is holds and p0 is stopped",
            &[
                right(
                    phrase!("p1", "p1"),
                    phrase!(
                        "p1 has itself, p2, p5 and p6: four of seven.",
                        "p1 有自己、p2、p5 和 p6 的票：七票中的四票。"
                    ),
                ),
                right(
                    phrase!("p4", "p4"),
                    phrase!(
                        "p4 has the newest log, so everybody says yes.",
                        "p4 的日志最新，大家都会投它。"
                    ),
                ),
                wrong(
                    phrase!("p6", "p6"),
                    phrase!(
                        "Nobody votes for p6 but itself: its last term is 3.",
                        "除了自己，没人投 p6：它最后的任期是 3。"
                    ),
                ),
            ],
        ),
    },
];
