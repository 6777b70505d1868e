//! Exercises on Byzantine faults and PBFT.

use super::{ANY_INTERVENTION, Exercise, quiz, right, task, typed_quiz, wrong};
use bivalent_wire::phrase;

pub const ALL: &[Exercise] = &[
    Exercise {
        name: "count-the-messages",
        minutes: 15,
        title: phrase!("Count the messages", "数一数消息"),
        text: phrase!(
            "PBFT with four replicas and one client, nobody fails, and each sends to each other one by one. How many messages are there from the request to the last reply?",
            "PBFT 有四个副本和一个客户端，没有失效，每个副本逐个向其他副本发送。从请求到最后一个应答，一共有多少条消息？"
        ),
        start: "#v1/pbft?jitter=0&at=0",
        kind: typed_quiz(
            29,
            "sent(request) = 1 and sent(pre-prepare) = 3 and sent(prepare) = 9 and sent(commit) = 12 and sent(reply) = 4 and messages = 0",
            &[
                right(
                    phrase!("29", "29"),
                    phrase!(
                        "1 + 3 + 9 + 12 + 4. The primary sends no prepare.",
                        "1 + 3 + 9 + 12 + 4。主节点不发送准备消息。"
                    ),
                ),
                wrong(
                    phrase!("8", "8"),
                    phrase!(
                        "That is a request to each and an answer from each: the replicas have agreed on nothing.",
                        "那只是给每个副本一个请求、各收一个应答：副本之间还没有达成一致。"
                    ),
                ),
                wrong(
                    phrase!("13", "13"),
                    phrase!(
                        "A message to all is one to each.",
                        "发给所有副本的消息，要每个各算一条。"
                    ),
                ),
                wrong(
                    phrase!("41", "41"),
                    phrase!("Nobody sends to itself.", "没有谁给自己发消息。"),
                ),
                wrong(
                    phrase!("32", "32"),
                    phrase!("The primary sends no prepare.", "主节点不发送准备消息。"),
                ),
            ],
        ),
    },
    Exercise {
        name: "three-generals",
        minutes: 15,
        title: phrase!("Three generals", "三个将军"),
        text: phrase!(
            "Three replicas, and each acts once two of them agree. Make one replica a traitor, so that the other two commit different requests.",
            "三个副本，只要两个一致就行动。让其中一个成为叛徒，使另外两个提交不同的请求。"
        ),
        start: "#v1/pbft?n=5&clients=2&f=1&quorum=live",
        kind: task(
            "traitors = 1 and agreement is violated",
            ANY_INTERVENTION,
            phrase!(
                "A backup cannot give the others two different requests. Who can?",
                "备份副本没法给另外两个不同的请求。谁可以？"
            ),
            "#v1/pbft?n=5&clients=2&f=1&quorum=live&do=turn.0.equivocate&at=10",
        ),
    },
    Exercise {
        name: "two-bad-primaries",
        minutes: 15,
        title: phrase!("Two bad primaries", "两个坏的主节点"),
        text: phrase!(
            "Seven replicas tolerate two traitors. The primaries of views 0 and 1 are silent traitors. In which view is the client answered?",
            "七个副本能容忍两个叛徒。视图 0 和视图 1 的主节点都是沉默的叛徒。客户端在哪个视图得到应答？"
        ),
        start: "#v1/pbft?n=8&do=turn.0-1.silent&at=1",
        kind: quiz(
            292,
            "termination is holds and traitors = 2 and times(new-view by p2) >= 1",
            &[
                wrong(
                    phrase!("In view 0", "视图 0"),
                    phrase!(
                        "Without a primary the backups answer nothing.",
                        "没有主节点，备份副本不会应答。"
                    ),
                ),
                wrong(
                    phrase!("In view 1", "视图 1"),
                    phrase!("One change of view is not always enough.", "换一次视图不一定够。"),
                ),
                right(
                    phrase!("In view 2", "视图 2"),
                    phrase!(
                        "The primaries take turns, and only two can be bad.",
                        "主节点轮流担任，而坏的最多两个。"
                    ),
                ),
                wrong(
                    phrase!("In none", "哪个都不行"),
                    phrase!(
                        "Several bad primaries in a row are allowed for.",
                        "算法考虑到了接连几个坏的主节点。"
                    ),
                ),
            ],
        ),
    },
    Exercise {
        name: "without-the-third-phase",
        minutes: 45,
        title: phrase!("Without the third phase", "没有第三阶段"),
        text: phrase!(
            "To be faster, these four replicas execute a request as soon as it is prepared, and leave out the commit phase. Nobody lies. Find a run in which two replicas execute different requests first.",
            "为了更快，这四个副本在请求“已准备”之后就执行，省去了提交阶段。没有谁说谎。找出一次运行，使两个副本先执行了不同的请求。"
        ),
        start: "#v1/pbft?n=6&jitter=0&clients=2&bug=commit-on-prepared",
        kind: task(
            "agreement is violated and traitors = 0",
            ANY_INTERVENTION,
            phrase!(
                "Prepared is what one replica knows. Let only p3 be prepared, and then out of reach.",
                "“已准备”只是一个副本自己知道的事。让只有 p3 达到“已准备”，然后谁也联系不上它。"
            ),
            "#v1/pbft?n=6&jitter=0&clients=2&bug=commit-on-prepared&do=cut.1-0;cut.2-0;cut.1-2;cut.2-1;cut.3-1;cut.3-2;8:delay.0-1.60;16:split.3;40:join;split.3&at=71",
        ),
    },
];
