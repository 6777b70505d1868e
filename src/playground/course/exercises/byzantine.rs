//! Exercises on Byzantine faults and PBFT.

use super::{ANY_INTERVENTION, Exercise, quiz, right, task, typed_quiz, wrong};
use bivalent_wire::phrase;

pub const ALL: &[Exercise] = &[
    Exercise {
        name: "count-the-messages",
        minutes: 15,
        title: phrase!("PBFT's message complexity", "PBFT 的消息复杂度"),
        text: phrase!(
            "PBFT runs with four replicas, one client and no faults. A multicast counts as one message per receiver. How many messages are sent from the request to the last reply?",
            "PBFT 有四个副本和一个客户端，没有故障。多播按每个接收者一条消息计算。从请求到最后一个应答，一共发送多少条消息？"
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
                        "That is one request and one reply per replica, without the three phases.",
                        "那只是每个副本一个请求、一个应答，没有算上三个阶段。"
                    ),
                ),
                wrong(
                    phrase!("13", "13"),
                    phrase!(
                        "A multicast counts once per receiver.",
                        "多播要按每个接收者各算一条。"
                    ),
                ),
                wrong(
                    phrase!("41", "41"),
                    phrase!("A replica sends no message to itself.", "副本不给自己发消息。"),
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
        title: phrase!("Three Byzantine generals", "三个拜占庭将军"),
        text: phrase!(
            "There are three replicas, and a quorum is two. Make one replica Byzantine, so that the other two commit different requests.",
            "共有三个副本，法定人数是两个。把其中一个设为拜占庭节点，使另外两个提交不同的请求。"
        ),
        start: "#v1/pbft?n=5&clients=2&f=1&quorum=live",
        kind: task(
            "traitors = 1 and agreement is violated",
            ANY_INTERVENTION,
            phrase!(
                "A backup cannot propose two different requests. Which replica can equivocate?",
                "备份节点无法提议两个不同的请求。哪个副本可以？"
            ),
            "#v1/pbft?n=5&clients=2&f=1&quorum=live&do=turn.0.equivocate&at=10",
        ),
    },
    Exercise {
        name: "two-bad-primaries",
        minutes: 15,
        title: phrase!("Two faulty primaries", "两个有故障的主节点"),
        text: phrase!(
            "Seven replicas tolerate two Byzantine faults. The primaries of views 0 and 1 are Byzantine and stay silent. In which view does the client get its reply?",
            "七个副本能容忍两个拜占庭节点。视图 0 和视图 1 的主节点都是拜占庭节点，并且保持沉默。客户端在哪个视图得到应答？"
        ),
        start: "#v1/pbft?n=8&do=turn.0-1.silent&at=1",
        kind: quiz(
            292,
            "termination is holds and traitors = 2 and times(new-view by p2) >= 1",
            &[
                wrong(
                    phrase!("In view 0", "视图 0"),
                    phrase!(
                        "Without a pre-prepare from the primary, the backups execute nothing.",
                        "没有主节点的预准备消息，备份节点不会执行请求。"
                    ),
                ),
                wrong(
                    phrase!("In view 1", "视图 1"),
                    phrase!("One view change is not always enough.", "一次视图切换不一定够。"),
                ),
                right(
                    phrase!("In view 2", "视图 2"),
                    phrase!(
                        "The primary rotates, and at most two replicas are faulty.",
                        "主节点轮流担任，而有故障的副本最多两个。"
                    ),
                ),
                wrong(
                    phrase!("In none", "哪个都不行"),
                    phrase!(
                        "PBFT tolerates up to f faulty primaries in a row.",
                        "PBFT 能容忍连续 f 个有故障的主节点。"
                    ),
                ),
            ],
        ),
    },
    Exercise {
        name: "without-the-third-phase",
        minutes: 45,
        title: phrase!("PBFT without the commit phase", "没有提交阶段的 PBFT"),
        text: phrase!(
            "These four replicas skip the commit phase and execute a request as soon as it is prepared. No replica is Byzantine. Find a run in which two replicas execute different requests first.",
            "这四个副本省去了提交阶段，请求一进入“已准备”状态就执行。没有拜占庭节点。找出一次运行，使两个副本最先执行的请求不同。"
        ),
        start: "#v1/pbft?n=6&jitter=0&clients=2&bug=commit-on-prepared",
        kind: task(
            "agreement is violated and traitors = 0",
            ANY_INTERVENTION,
            phrase!(
                "A replica does not know whether the others are prepared. Let only p3 prepare the request, then partition it.",
                "一个副本并不知道其他副本是否已准备。只让 p3 进入“已准备”状态，然后用网络分区把它隔开。"
            ),
            "#v1/pbft?n=6&jitter=0&clients=2&bug=commit-on-prepared&do=cut.1-0;cut.2-0;cut.1-2;cut.2-1;cut.3-1;cut.3-2;8:delay.0-1.60;16:split.3;40:join;split.3&at=71",
        ),
    },
];
