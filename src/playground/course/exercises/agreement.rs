//! Exercises on naive consensus protocols, atomic commit, FLP and the ways to circumvent it.

use super::{ANY_INTERVENTION, Exercise, TIMING_ONLY, quiz, right, task, wrong};
use bivalent_wire::TaskRestrictions;
use bivalent_wire::phrase;

pub const ALL: &[Exercise] = &[
    Exercise {
        name: "always-zero",
        minutes: 5,
        title: phrase!("Always zero", "永远是 0"),
        text: phrase!(
            "Three processes want 1, 2 and 3. All decide 0 at once and send nothing. What is wrong with that?",
            "三个进程想要 1、2 和 3。它们立刻都决定 0，什么也不发送。哪里不对？"
        ),
        start: "#v1/attempts?n=3&rule=constant&proposers=0&do=ask.0.propose.1;ask.1.propose.2;ask.2.propose.3&at=0",
        kind: quiz(
            3,
            "validity is violated and agreement is holds and termination is holds",
            &[
                wrong(
                    phrase!("They do not agree", "它们没有达成一致"),
                    phrase!(
                        "They do: all have 0. To agree is not to get what one wants.",
                        "一致了：大家都是 0。一致不等于各得所愿。"
                    ),
                ),
                right(
                    phrase!("Nobody wanted 0", "没有人想要 0"),
                    phrase!(
                        "That breaks validity: what is decided was proposed.",
                        "这破坏了有效性：决定的值必须有人提出过。"
                    ),
                ),
                wrong(
                    phrase!("They did not wait for each other", "它们没有互相等待"),
                    phrase!("No property asks for messages.", "没有哪个性质要求发送消息。"),
                ),
                wrong(
                    phrase!("Nothing", "没有不对"),
                    phrase!(
                        "To agree and to end is not all: otherwise consensus would need no messages.",
                        "只有一致和终止还不够，否则共识根本不需要消息。"
                    ),
                ),
            ],
        ),
    },
    Exercise {
        name: "one-late-message",
        minutes: 15,
        title: phrase!("One late message", "一条迟到的消息"),
        text: phrase!(
            "Each process waits for two of the three values, its own included, and decides the more frequent one, or the lower one in a tie. Get two different decisions. You may intervene once, and only to change the timing.",
            "每个进程等到三个值中的两个（包括自己的），决定出现次数最多的值；次数相同时取较小的。让它们做出两个不同的决定。你只能干预一次，而且只能改变时序。"
        ),
        start: "#v1/attempts?n=3&rule=all-but-one&values=odd-one-out",
        kind: task(
            "agreement is violated",
            TaskRestrictions { acts: Some(1), ..TIMING_ONLY },
            phrase!(
                "No failure is needed. Which message decides what p2 hears first?",
                "不需要任何故障。哪条消息决定了 p2 先听到什么？"
            ),
            "#v1/attempts?n=3&rule=all-but-one&values=odd-one-out&do=1:delay.0-2.300&at=9",
        ),
    },
    Exercise {
        name: "silence-after-yes",
        minutes: 5,
        title: phrase!("All said yes, and then silence", "都赞成了，然后一片寂静"),
        text: phrase!(
            "Two-phase commit: p1 and p2 vote yes. The coordinator p0 stops for good before it answers. What may p1 do?",
            "两阶段提交：p1 和 p2 投了赞成票。协调者 p0 在答复之前永久停机。p1 可以做什么？"
        ),
        start: "#v1/attempts?n=3&crashes=stop.lost.kept.lost&rule=two-phase&do=5:crash.0&at=4",
        kind: quiz(
            7,
            "termination is impossible and decided = 0",
            &[
                wrong(
                    phrase!("Commit: all voted yes", "提交：大家都赞成了"),
                    phrase!(
                        "p1 does not know p2's vote, nor what p0 made of them.",
                        "p1 不知道 p2 投了什么，也不知道 p0 如何裁定。"
                    ),
                ),
                wrong(
                    phrase!("Abort after a while", "等一会儿就中止"),
                    phrase!(
                        "p0 may already have told somebody to commit.",
                        "p0 可能已经通知别人提交了。"
                    ),
                ),
                right(
                    phrase!("Only wait", "只能等"),
                    phrase!(
                        "Having voted yes, it has given up its choice.",
                        "投了赞成票，就放弃了自己的选择。"
                    ),
                ),
                wrong(
                    phrase!("Ask p2 and do as it does", "问 p2，照它的做"),
                    phrase!("p2 knows no more than p1.", "p2 知道的并不比 p1 多。"),
                ),
            ],
        ),
    },
    Exercise {
        name: "new-coordinator",
        minutes: 15,
        title: phrase!("A new coordinator is no help", "换个协调者也没用"),
        text: phrase!(
            "Somebody proposes: if the coordinator is gone, let a survivor take over. Make a run in which p0 and p1 have decided and crashed, while the survivor p2 is up but can never learn the outcome.",
            "有人提议：协调者没了，就让幸存者接手。做出一次运行：p0 和 p1 已做出决定并崩溃，而幸存的 p2 仍在运行，却永远无法得知结果。"
        ),
        start: "#v1/attempts?n=3&crashes=stop.lost.lost.lost&rule=two-phase&jitter=0",
        kind: task(
            "decided = 2 and down = 2 and p2 is up and termination is impossible",
            ANY_INTERVENTION,
            phrase!(
                "If p0 crashes before it decides, nobody has decided yet. Let p0 and p1 decide first.",
                "如果 p0 在决定之前崩溃，就还没有人决定。先让 p0 和 p1 做出决定。"
            ),
            "#v1/attempts?n=3&crashes=stop.lost.lost.lost&rule=two-phase&jitter=0&do=8:crash.0;crash.1&at=9",
        ),
    },
    Exercise {
        name: "outvoted",
        minutes: 15,
        title: phrase!("Two of three said yes", "三个里有两个赞成"),
        text: phrase!(
            "To be rid of the waiting, the coordinator commits as soon as a majority has voted yes. p2 votes no. What comes of it?",
            "为了不再等待，协调者只要得到多数赞成就提交。p2 投了反对票。结果如何？"
        ),
        start: "#v1/attempts?n=3&rule=two-phase-majority&proposers=2&do=4:delay.2-1.300&at=4",
        kind: quiz(
            9,
            "agreement is violated and decision(p2) = 0 and decision(p0) = 1",
            &[
                wrong(
                    phrase!("p2 is outvoted and commits", "p2 是少数，只好提交"),
                    phrase!(
                        "To commit is no vote on a value: a no is a veto.",
                        "提交不是对一个值的表决：一票反对就是否决。"
                    ),
                ),
                right(
                    phrase!(
                        "p2 has undone its part, the others commit",
                        "p2 已撤回自己的部分，其他进程却提交了"
                    ),
                    phrase!("Who votes no may undo at once.", "投了反对票的进程可以立刻撤回。"),
                ),
                wrong(
                    phrase!("The coordinator waits for p2", "协调者等待 p2"),
                    phrase!("That is the rule that was given up.", "被去掉的正是这条规则。"),
                ),
                wrong(
                    phrase!("All undo", "全部撤回"),
                    phrase!(
                        "For that somebody would have to hear the missing vote.",
                        "那得有人听到缺少的那一票。"
                    ),
                ),
            ],
        ),
    },
    Exercise {
        name: "what-flp-denies",
        minutes: 5,
        title: phrase!("What FLP does not say", "FLP 没有说的话"),
        text: phrase!(
            "Fischer, Lynch and Paterson proved in 1985 that consensus is impossible if one process may fail. Go on and watch three processes reach it. How does that fit?",
            "Fischer、Lynch 和 Paterson 在 1985 年证明：只要可能有一个进程失效，共识就不可能实现。继续看下去，三个进程却达成了共识。这怎么说得通？"
        ),
        start: "#v1/paxos?n=3&at=0",
        kind: quiz(
            22,
            "decided = 3 and values = 1",
            &[
                wrong(
                    phrase!(
                        "Here nobody fails, so the theorem does not apply",
                        "这里没有进程失效，所以定理不适用"
                    ),
                    phrase!(
                        "Its bad run needs no crash either, only the possibility of one.",
                        "定理中的坏运行也不需要崩溃，只需要崩溃的可能。"
                    ),
                ),
                right(
                    phrase!(
                        "Some run never ends, not every one",
                        "有的运行永不结束，但不是每次都这样"
                    ),
                    phrase!(
                        "The theorem denies a guarantee, not a success.",
                        "定理否定的是保证，不是成功。"
                    ),
                ),
                wrong(
                    phrase!("The theorem holds for two processes only", "定理只适用于两个进程"),
                    phrase!("It holds for any number from two on.", "两个及以上都适用。"),
                ),
                wrong(
                    phrase!("Paxos gives up agreement", "Paxos 放弃了一致性"),
                    phrase!(
                        "It gives up only the certainty that it ends.",
                        "它放弃的只是一定会结束这一点。"
                    ),
                ),
            ],
        ),
    },
    Exercise {
        name: "crashed-or-slow",
        minutes: 5,
        title: phrase!("Crashed, or only slow?", "崩溃了，还是只是慢？"),
        text: phrase!(
            "p1 waits for p2's value. There is no bound on how long messages take. By what can p1 tell that p2 has crashed?",
            "p1 在等 p2 的值。消息要走多久没有上限。p1 凭什么能看出 p2 崩溃了？"
        ),
        start: "#v1/attempts?n=3&rule=all&do=hold.2-2&at=1",
        kind: quiz(
            9,
            "termination is pending and not p1 is decided and p2 is decided",
            &[
                wrong(
                    phrase!("By waiting long enough", "等得够久"),
                    phrase!("Without a bound no wait is long enough.", "没有上限，等多久都不够。"),
                ),
                wrong(
                    phrase!("By asking p2 again", "再问一次 p2"),
                    phrase!(
                        "No answer says no more than before.",
                        "没有回答，和之前一样什么也说明不了。"
                    ),
                ),
                wrong(
                    phrase!("By asking p0", "去问 p0"),
                    phrase!("p0 is in the same position.", "p0 的处境也一样。"),
                ),
                right(
                    phrase!("By nothing", "看不出来"),
                    phrase!("Both runs look the same to p1.", "在 p1 看来，两种运行一模一样。"),
                ),
            ],
        ),
    },
    Exercise {
        name: "no-coin-needed",
        minutes: 5,
        title: phrase!("No coin needed", "用不着硬币"),
        text: phrase!(
            "Ben-Or's algorithm flips coins when the processes are split. Here all three propose 1. How many coins fall before the first decision?",
            "Ben-Or 算法在进程意见不一时抛硬币。这里三个进程都提出 1。第一个决定之前要抛几次硬币？"
        ),
        start: "#v1/ben-or?n=3&values=same&at=0",
        kind: quiz(
            18,
            "decided = 3 and values = 1",
            &[
                right(
                    phrase!("None", "一次也不用"),
                    phrase!(
                        "All hear only 1, and decide in the first round.",
                        "大家听到的都是 1，第一轮就决定了。"
                    ),
                ),
                wrong(
                    phrase!("One", "一次"),
                    phrase!("The coin is no part of every round.", "并不是每一轮都要抛硬币。"),
                ),
                wrong(
                    phrase!("Three", "三次"),
                    phrase!("Nobody flips who has seen a majority.", "看到多数的进程不用抛硬币。"),
                ),
                wrong(
                    phrase!("Nobody can say", "谁也说不准"),
                    phrase!(
                        "The algorithm is random only where the processes are split.",
                        "只有意见不一时，算法才是随机的。"
                    ),
                ),
            ],
        ),
    },
    Exercise {
        name: "missing-from-the-start",
        minutes: 15,
        title: phrase!("Missing from the start", "一开始就缺席"),
        text: phrase!(
            "Five processes. Some have never started, the others never fail, and messages may take any time. How many may be missing if the others are to agree with certainty?",
            "五个进程。有的从未启动，其余的从不失效，消息可能走任意久。要让其余的一定达成一致，最多能缺几个？"
        ),
        start: "#v1/initially-dead?crashes=stop.lost.lost.lost&do=crash.3;crash.4&at=2",
        kind: quiz(
            26,
            "termination is holds and decided = 3",
            &[
                wrong(
                    phrase!("None, as FLP have proven", "一个也不能，FLP 已经证明"),
                    phrase!(
                        "FLP needs a process that dies on the way.",
                        "FLP 需要有进程在途中失效。"
                    ),
                ),
                wrong(
                    phrase!("One", "一个"),
                    phrase!("One is not always the limit.", "上限并不总是一个。"),
                ),
                right(
                    phrase!("Two", "两个"),
                    phrase!(
                        "Three live ones hear enough to find the same group.",
                        "三个活着的能听到足够多，找出同一个组。"
                    ),
                ),
                wrong(
                    phrase!("Four", "四个"),
                    phrase!(
                        "A process alone cannot know that it is alone.",
                        "孤零零的进程不知道自己是孤零零的。"
                    ),
                ),
            ],
        ),
    },
    Exercise {
        name: "suspected-without-cause",
        minutes: 15,
        title: phrase!("Suspected without cause", "无端的怀疑"),
        text: phrase!(
            "Chandra and Toueg's algorithm. The processes are so impatient that they take healthy coordinators for dead again and again. What can come of it?",
            "Chandra 和 Toueg 的算法。进程太没耐心，一再把正常的协调者当成已崩溃。会有什么后果？"
        ),
        start: "#v1/chandra-toueg?n=3&patience=20&at=0",
        kind: quiz(
            72,
            "agreement is holds and termination is holds and times(proposal) >= 7",
            &[
                wrong(
                    phrase!("Two different decisions", "两个不同的决定"),
                    phrase!(
                        "Agreement does not rest on the suspicions.",
                        "一致性并不依赖怀疑是否正确。"
                    ),
                ),
                right(
                    phrase!("It takes longer", "花的时间更长"),
                    phrase!(
                        "A suspicion costs a round, never agreement.",
                        "怀疑只会多花一轮，不会破坏一致性。"
                    ),
                ),
                wrong(
                    phrase!("A coordinator is excluded for good", "协调者被永久除名"),
                    phrase!("To suspect is not to exclude.", "怀疑不等于除名。"),
                ),
                wrong(
                    phrase!("No decision, ever", "永远没有决定"),
                    phrase!("Each mistake makes them more patient.", "每错一次，它们就更有耐心。"),
                ),
            ],
        ),
    },
    Exercise {
        name: "nobody-crashes-nobody-decides",
        minutes: 45,
        title: phrase!("Nobody crashes, nobody decides", "没有崩溃，也没有决定"),
        text: phrase!(
            "Keep these three processes from deciding for four rounds in which every message arrives and everybody takes a step. You may delay, pause and reorder, but nobody may crash.",
            "在四个轮次里，让这三个进程都做不出决定；每一轮中，每条消息都要到达，每个进程都要走一步。可以推迟、暂停和改变顺序，但不许崩溃。"
        ),
        start: "#v1/paxos?n=3&jitter=0",
        kind: task(
            "rounds >= 4 and decided = 0 and down = 0",
            TIMING_ONLY,
            phrase!(
                "Let the other proposer's higher ballot arrive between the promises and the votes, again and again.",
                "让另一个提案者更高的一轮总在承诺和投票之间到达，一次又一次。"
            ),
            "#v1/paxos?n=3&jitter=0&do=next.0-1;next.0-2;next.1-1;next.0-4;next.1-4;next.0-5;next.0-6;next.0-3;fire.0-1;next.1-2;next.1-3;next.0-7;next.0-8;next.1-5;next.2-2;next.1-7;fire.1-1;next.2-1;next.0-9;next.0-11;next.1-6;next.1-8;next.0-12;next.2-3;next.0-13;next.0-10;next.1-9;next.1-11;next.1-12;next.0-14;next.0-15;next.1-14;next.2-4;next.1-10;next.0-16;next.1-13;fire.0-2;next.0-18;next.0-20;next.0-21;next.2-5;next.1-16;next.1-17;next.0-17;next.0-19;next.1-18;fire.1-2;next.1-21;next.1-22;next.1-23;next.2-6;next.1-15&at=52",
        ),
    },
];
