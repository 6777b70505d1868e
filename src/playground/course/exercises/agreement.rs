//! Exercises on naive consensus protocols, atomic commit, FLP and the ways to circumvent it.

use super::{ANY_INTERVENTION, Exercise, TIMING_ONLY, quiz, right, task, wrong};
use bivalent_wire::TaskRestrictions;
use bivalent_wire::phrase;

pub const ALL: &[Exercise] = &[
    Exercise {
        name: "always-zero",
        minutes: 5,
        title: phrase!("Always zero", "总是决定 0"),
        text: phrase!(
            "Three processes propose 1, 2 and 3. All decide 0 at once and send no message. What is wrong with that?",
            "三个进程分别提议 1、2 和 3。它们立刻都决定 0，不发送任何消息。哪里不对？"
        ),
        start: "#v1/attempts?n=3&rule=constant&proposers=0&do=ask.0.propose.1;ask.1.propose.2;ask.2.propose.3&at=0",
        kind: quiz(
            3,
            "validity is violated and agreement is holds and termination is holds",
            &[
                wrong(
                    phrase!("They do not agree", "它们没有达成一致"),
                    phrase!(
                        "Agreement holds: all decide 0. It does not require that a process gets its own value.",
                        "一致性成立：所有进程都决定了 0。一致性并不要求决定的是自己的值。"
                    ),
                ),
                right(
                    phrase!("No process proposed 0", "没有进程提议过 0"),
                    phrase!(
                        "That violates validity: the decided value must have been proposed.",
                        "这违反了有效性：决定的值必须被某个进程提议过。"
                    ),
                ),
                wrong(
                    phrase!("They did not wait for each other", "它们没有互相等待"),
                    phrase!("No property requires messages.", "没有哪个性质要求发送消息。"),
                ),
                wrong(
                    phrase!("Nothing", "没有问题"),
                    phrase!(
                        "Agreement and termination are not enough: otherwise consensus would need no messages.",
                        "只有一致性和可终止性还不够，否则共识根本不需要消息。"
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
            "Each process waits for two of the three values, its own included, and decides the more frequent one, or the lower one in a tie. Violate agreement: get two different decisions. You may intervene once, and only to change the timing.",
            "每个进程等到三个值中的两个（包括自己的），决定出现次数最多的值；次数相同时取较小的。请违反一致性：让它们做出两个不同的决定。你只能干预一次，而且只能改变时序。"
        ),
        start: "#v1/attempts?n=3&rule=all-but-one&values=odd-one-out",
        kind: task(
            "agreement is violated",
            TaskRestrictions { acts: Some(1), ..TIMING_ONLY },
            phrase!(
                "No failure is needed. Which value does p2 receive first?",
                "不需要任何故障。p2 先收到的是哪个值？"
            ),
            "#v1/attempts?n=3&rule=all-but-one&values=odd-one-out&do=1:delay.0-2.300&at=9",
        ),
    },
    Exercise {
        name: "silence-after-yes",
        minutes: 5,
        title: phrase!("Two-phase commit blocks", "两阶段提交的阻塞"),
        text: phrase!(
            "Two-phase commit: p1 and p2 vote yes. The coordinator p0 crashes permanently before it sends its decision. What may p1 do?",
            "两阶段提交：p1 和 p2 投了赞成票。协调者 p0 在发出决定之前永久崩溃。p1 可以怎么做？"
        ),
        start: "#v1/attempts?n=3&crashes=stop.lost.kept.lost&rule=two-phase&do=5:crash.0&at=4",
        kind: quiz(
            7,
            "termination is impossible and decided = 0",
            &[
                wrong(
                    phrase!("Commit: all voted yes", "提交：所有参与者都赞成"),
                    phrase!(
                        "p1 knows neither p2's vote nor p0's decision.",
                        "p1 既不知道 p2 的投票，也不知道 p0 的决定。"
                    ),
                ),
                wrong(
                    phrase!("Abort after a timeout", "超时后中止"),
                    phrase!(
                        "p0 may already have told another participant to commit.",
                        "p0 可能已经通知别的参与者提交了。"
                    ),
                ),
                right(
                    phrase!("Only wait", "只能等"),
                    phrase!(
                        "A participant that voted yes is prepared, and may no longer decide on its own.",
                        "投了赞成票的参与者已进入就绪状态，不能再自行决定。"
                    ),
                ),
                wrong(
                    phrase!("Ask p2 for the outcome", "向 p2 询问结果"),
                    phrase!("p2 knows no more than p1.", "p2 知道的并不比 p1 多。"),
                ),
            ],
        ),
    },
    Exercise {
        name: "new-coordinator",
        minutes: 15,
        title: phrase!("A new coordinator does not help", "换协调者也无济于事"),
        text: phrase!(
            "Suppose that a survivor takes over when the coordinator crashes. Build a run in which p0 and p1 have decided and crashed, while the survivor p2 is up but can never learn the outcome.",
            "假设协调者崩溃后由幸存的进程接任。请构造一次运行：p0 和 p1 已做出决定并崩溃，而幸存的 p2 仍在运行，却永远无法得知结果。"
        ),
        start: "#v1/attempts?n=3&crashes=stop.lost.lost.lost&rule=two-phase&jitter=0",
        kind: task(
            "decided = 2 and down = 2 and p2 is up and termination is impossible",
            ANY_INTERVENTION,
            phrase!(
                "If p0 crashes before it decides, there is no outcome yet. Let p0 and p1 decide first.",
                "如果 p0 在决定之前崩溃，就还没有结果。先让 p0 和 p1 做出决定。"
            ),
            "#v1/attempts?n=3&crashes=stop.lost.lost.lost&rule=two-phase&jitter=0&do=8:crash.0;crash.1&at=9",
        ),
    },
    Exercise {
        name: "outvoted",
        minutes: 15,
        title: phrase!("Commit by majority vote", "按多数票提交"),
        text: phrase!(
            "To avoid blocking, the coordinator commits as soon as a majority has voted yes. p2 votes no. What happens?",
            "为了避免阻塞，协调者只要得到多数赞成票就提交。p2 投了反对票。结果如何？"
        ),
        start: "#v1/attempts?n=3&rule=two-phase-majority&proposers=2&do=4:delay.2-1.300&at=4",
        kind: quiz(
            9,
            "agreement is violated and decision(p2) = 0 and decision(p0) = 1",
            &[
                wrong(
                    phrase!("p2 is outvoted and commits", "p2 是少数，只好提交"),
                    phrase!(
                        "Atomic commit is not a majority vote: every participant has a veto.",
                        "原子提交不是多数表决：每个参与者都有否决权。"
                    ),
                ),
                right(
                    phrase!("p2 aborts, and the others commit", "p2 中止，其他进程却提交了"),
                    phrase!(
                        "A participant that votes no may abort at once.",
                        "投了反对票的参与者可以立刻中止。"
                    ),
                ),
                wrong(
                    phrase!("The coordinator waits for p2", "协调者等待 p2"),
                    phrase!(
                        "That is the rule that this variant removed.",
                        "被去掉的正是这条规则。"
                    ),
                ),
                wrong(
                    phrase!("All abort", "全部中止"),
                    phrase!(
                        "The coordinator commits without waiting for p2's vote.",
                        "协调者不等 p2 的投票就提交了。"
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
            "Fischer, Lynch and Paterson proved in 1985 that asynchronous consensus is impossible if one process may crash. Yet the three processes in this run reach consensus. Why is that no contradiction?",
            "Fischer、Lynch 和 Paterson 在 1985 年证明：只要可能有一个进程崩溃，异步系统中的共识就不可能实现。但这次运行中的三个进程却达成了共识。这为什么不矛盾？"
        ),
        start: "#v1/paxos?n=3&at=0",
        kind: quiz(
            22,
            "decided = 3 and values = 1",
            &[
                wrong(
                    phrase!(
                        "No process crashes here, so the theorem does not apply",
                        "这里没有进程崩溃，所以定理不适用"
                    ),
                    phrase!(
                        "The theorem's non-terminating run has no crash either. The possibility of one is enough.",
                        "定理构造的不终止的运行里也没有崩溃，有崩溃的可能就够了。"
                    ),
                ),
                right(
                    phrase!(
                        "Some run never terminates, but not every run",
                        "存在永不终止的运行，但并非每次运行都如此"
                    ),
                    phrase!(
                        "The theorem rules out guaranteed termination, not termination.",
                        "定理否定的是“保证终止”，而不是“能够终止”。"
                    ),
                ),
                wrong(
                    phrase!("The theorem holds for two processes only", "定理只适用于两个进程"),
                    phrase!("It holds for two or more processes.", "两个及以上都适用。"),
                ),
                wrong(
                    phrase!("Paxos gives up agreement", "Paxos 放弃了一致性"),
                    phrase!(
                        "Paxos keeps agreement, and gives up guaranteed termination.",
                        "Paxos 保证一致性，放弃的是对可终止性的保证。"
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
            "p1 waits for p2's value. The system is asynchronous: message delays are unbounded. How can p1 tell that p2 has crashed?",
            "p1 在等 p2 的值。系统是异步的：消息延迟没有上界。p1 怎样才能确定 p2 崩溃了？"
        ),
        start: "#v1/attempts?n=3&rule=all&do=hold.2-2&at=1",
        kind: quiz(
            9,
            "termination is pending and not p1 is decided and p2 is decided",
            &[
                wrong(
                    phrase!("With a long enough timeout", "用足够长的超时"),
                    phrase!(
                        "With unbounded delays, no timeout is long enough.",
                        "延迟没有上界，多长的超时都不够。"
                    ),
                ),
                wrong(
                    phrase!("By asking p2 again", "再问一次 p2"),
                    phrase!("The reply may be delayed too.", "应答同样可能被延迟。"),
                ),
                wrong(
                    phrase!("By asking p0", "去问 p0"),
                    phrase!("p0 cannot tell either.", "p0 同样无法确定。"),
                ),
                right(
                    phrase!("It cannot", "无法确定"),
                    phrase!(
                        "p1 cannot distinguish a crash from a delay.",
                        "p1 无法区分崩溃和延迟。"
                    ),
                ),
            ],
        ),
    },
    Exercise {
        name: "no-coin-needed",
        minutes: 5,
        title: phrase!("Ben-Or with unanimous inputs", "输入相同时的 Ben-Or 算法"),
        text: phrase!(
            "Ben-Or's algorithm flips coins when the votes are split. Here all three processes propose 1. How many coins are flipped before the first decision?",
            "Ben-Or 算法在投票不一致时抛硬币。这里三个进程都提议 1。第一个决定之前要抛几次硬币？"
        ),
        start: "#v1/ben-or?n=3&values=same&at=0",
        kind: quiz(
            18,
            "decided = 3 and values = 1",
            &[
                right(
                    phrase!("None", "一次也不用"),
                    phrase!(
                        "Every process receives only the value 1, and decides in the first round.",
                        "每个进程收到的都是 1，第一轮就做出决定。"
                    ),
                ),
                wrong(
                    phrase!("One", "一次"),
                    phrase!("Not every round has a coin flip.", "并不是每一轮都要抛硬币。"),
                ),
                wrong(
                    phrase!("Three", "三次"),
                    phrase!(
                        "A process that has seen a majority does not flip a coin.",
                        "看到多数派的进程不抛硬币。"
                    ),
                ),
                wrong(
                    phrase!("It varies from run to run", "每次运行都不一样"),
                    phrase!(
                        "The algorithm uses randomness only when the votes are split.",
                        "只有投票不一致时，算法才用到随机性。"
                    ),
                ),
            ],
        ),
    },
    Exercise {
        name: "missing-from-the-start",
        minutes: 15,
        title: phrase!("Initially dead processes", "初始即死的进程"),
        text: phrase!(
            "Of five processes, some never start and the others never crash. Message delays are unbounded. How many may be initially dead if the others are guaranteed to reach consensus?",
            "五个进程中，有的从未启动，其余的从不崩溃。消息延迟没有上界。要保证其余进程达成共识，最多允许几个进程从未启动？"
        ),
        start: "#v1/initially-dead?crashes=stop.lost.lost.lost&do=crash.3;crash.4&at=2",
        kind: quiz(
            26,
            "termination is holds and decided = 3",
            &[
                wrong(
                    phrase!("None, by the FLP theorem", "一个也不行，根据 FLP 定理"),
                    phrase!(
                        "FLP requires that a process may crash during the run.",
                        "FLP 的前提是进程可能在运行途中崩溃。"
                    ),
                ),
                wrong(
                    phrase!("One", "一个"),
                    phrase!(
                        "The bound depends on the number of processes.",
                        "上限取决于进程的个数。"
                    ),
                ),
                right(
                    phrase!("Two", "两个"),
                    phrase!(
                        "The three live processes are a majority, so all find the same initial clique.",
                        "三个存活的进程构成多数派，所以都会找到同一个初始团。"
                    ),
                ),
                wrong(
                    phrase!("Four", "四个"),
                    phrase!(
                        "A single process cannot tell whether the others are dead or slow.",
                        "单个进程无法区分其他进程是没有启动还是太慢。"
                    ),
                ),
            ],
        ),
    },
    Exercise {
        name: "suspected-without-cause",
        minutes: 15,
        title: phrase!("False suspicions", "错误的怀疑"),
        text: phrase!(
            "In this run of the Chandra-Toueg algorithm the timeouts are too short, so the failure detectors keep suspecting correct coordinators. What is the consequence?",
            "在 Chandra-Toueg 算法的这次运行中，超时太短，故障检测器一再怀疑正确的协调者。会有什么后果？"
        ),
        start: "#v1/chandra-toueg?n=3&patience=20&at=0",
        kind: quiz(
            72,
            "agreement is holds and termination is holds and times(proposal) >= 7",
            &[
                wrong(
                    phrase!("Two different decisions", "两个不同的决定"),
                    phrase!(
                        "Agreement does not depend on the failure detector's accuracy.",
                        "一致性不依赖故障检测器的准确性。"
                    ),
                ),
                right(
                    phrase!("The decision takes longer", "做出决定的时间更长"),
                    phrase!(
                        "A false suspicion costs a round, but never violates agreement.",
                        "错误的怀疑只会多花一轮，不会违反一致性。"
                    ),
                ),
                wrong(
                    phrase!("A coordinator is excluded permanently", "协调者被永久除名"),
                    phrase!("A suspected process still takes part.", "被怀疑的进程仍然参与算法。"),
                ),
                wrong(
                    phrase!("No process ever decides", "永远没有决定"),
                    phrase!(
                        "Each false suspicion increases the timeout.",
                        "每次误判都会使超时变长。"
                    ),
                ),
            ],
        ),
    },
    Exercise {
        name: "nobody-crashes-nobody-decides",
        minutes: 45,
        title: phrase!("Livelock without a crash", "没有崩溃的活锁"),
        text: phrase!(
            "Keep these three processes from deciding for four fair rounds: in each, every message arrives and every process takes a step. You may delay, pause and reorder, but no process may crash.",
            "让这三个进程在四个公平轮次内都做不出决定：每一轮中，每条消息都要到达，每个进程都要走一步。可以延迟、暂停和重排，但不许崩溃。"
        ),
        start: "#v1/paxos?n=3&jitter=0",
        kind: task(
            "rounds >= 4 and decided = 0 and down = 0",
            TIMING_ONLY,
            phrase!(
                "Make the proposers duel: each time, deliver the other proposer's higher ballot between the promises and the accept requests.",
                "让提案者互相抢占：每次都让另一个提案者更高的轮次在承诺之后、接受请求之前到达。"
            ),
            "#v1/paxos?n=3&jitter=0&do=next.0-1;next.0-2;next.1-1;next.0-4;next.1-4;next.0-5;next.0-6;next.0-3;fire.0-1;next.1-2;next.1-3;next.0-7;next.0-8;next.1-5;next.2-2;next.1-7;fire.1-1;next.2-1;next.0-9;next.0-11;next.1-6;next.1-8;next.0-12;next.2-3;next.0-13;next.0-10;next.1-9;next.1-11;next.1-12;next.0-14;next.0-15;next.1-14;next.2-4;next.1-10;next.0-16;next.1-13;fire.0-2;next.0-18;next.0-20;next.0-21;next.2-5;next.1-16;next.1-17;next.0-17;next.0-19;next.1-18;fire.1-2;next.1-21;next.1-22;next.1-23;next.2-6;next.1-15&at=52",
        ),
    },
];
