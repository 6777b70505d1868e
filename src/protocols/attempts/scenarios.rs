//! Built-in scenarios: one that shows the flaw of each naive algorithm, and a few that succeed.

use super::Attempts;
use bivalent_engine::check::VerdictStatus::{self, Holds, Impossible, Pending, Violated};
use bivalent_engine::run::{BuiltInScenario, Protocol, Scenario};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

const SUCCEEDS: Phrase = phrase!("It often goes well", "多数时候没事");
const BLOCKED: Phrase = phrase!("Nobody decides", "谁也做不出决定");
const DISAGREEMENT: Phrase = phrase!("Two decisions", "两个不同的决定");
const INVALID_DECISION: Phrase = phrase!("Nobody proposed it", "没有人提出过的值");

fn scenario(set: &[(&str, &str)], interventions: &str, at: u32) -> Scenario {
    Attempts.scripted_scenario(set, interventions, at)
}

/// Returns the expected statuses of agreement, validity and termination. Integrity always holds.
fn expect(statuses: [VerdictStatus; 3]) -> Vec<(&'static str, VerdictStatus)> {
    let names = ["agreement", "validity", "termination"];
    names.into_iter().zip(statuses).chain([("integrity", Holds)]).collect()
}

pub fn all() -> Vec<BuiltInScenario> {
    successful()
        .into_iter()
        .chain(blocked())
        .chain(disagreeing())
        .chain(invalid_decisions())
        .collect()
}

fn successful() -> Vec<BuiltInScenario> {
    let one = |name, title, about, scenario| {
        BuiltInScenario::new(name, title, about, SUCCEEDS, scenario, expect([Holds, Holds, Holds]))
    };
    vec![
        one(
            "try-to-stop-them",
            phrase!(
                "Three computers must agree on one value. Try to stop them.",
                "三台计算机要就一个值达成一致。试试阻止它们。",
            ),
            phrase!(
                "This is consensus. Each waits for the value of one other, and decides the lower of the two. \
                 Press a message to delay it, or a computer to crash it.",
                "这就是共识（consensus）。每台只要收到另外一台的值，就取两者中较小的做决定。\
                 点一条消息可以扣住它，点一台计算机可以让它崩溃。",
            ),
            scenario(&[("n", "3"), ("rule", "all-but-one"), ("values", "odd-one-out")], "", 9),
        ),
        one(
            "appointed",
            phrase!("One decides for all", "一个替大家决定"),
            phrase!(
                "Everyone tells p0; it decides the first value that arrives, and tells everyone.",
                "所有进程都告诉 p0；它取最先到达的值做决定，再告知所有进程。",
            ),
            scenario(&[("rule", "appointed")], "", 9),
        ),
        one(
            "wait-for-all",
            phrase!("Everyone waits for everyone", "互相等齐"),
            phrase!(
                "Each hears all the values and picks the lowest: the same facts, the same choice.",
                "每个进程都收齐所有的值，取其中最小的：依据相同，选择也相同。",
            ),
            scenario(&[("n", "3"), ("rule", "all"), ("pick", "lowest")], "", 9),
        ),
        one(
            "a-clear-majority",
            phrase!("A majority vote", "有多数派的表决"),
            phrase!(
                "Three voters and two values: one of them gets two votes.",
                "三个投票者、两个值：其中一个得到两票。",
            ),
            scenario(&[("n", "3"), ("rule", "vote-once"), ("proposers", "2")], "", 15),
        ),
        one(
            "two-phase-commit",
            phrase!("Two-phase commit", "两阶段提交"),
            phrase!(
                "p0 asks all to vote. All vote 1, to commit; p0 counts the votes, and tells them to do it.",
                "p0 请所有进程投票。全体都投 1（提交）；p0 收齐之后，通知大家提交。",
            ),
            scenario(&[("n", "3"), ("rule", "two-phase")], "", 8),
        ),
        one(
            "one-vote-against",
            phrase!("One vote against", "一票否决"),
            phrase!(
                "p2 votes 0, to abort, and aborts at once. Nobody else can commit then.",
                "p2 投了 0（中止），并立即中止。这样一来，谁也不能提交。",
            ),
            scenario(&[("n", "3"), ("rule", "two-phase"), ("proposers", "2")], "", 8),
        ),
    ]
}

fn blocked() -> Vec<BuiltInScenario> {
    let one = |name, title, about, scenario, termination| {
        BuiltInScenario::new(
            name,
            title,
            about,
            BLOCKED,
            scenario,
            expect([Holds, Holds, termination]),
        )
    };
    let stop = ("crashes", "stop");
    vec![
        one(
            "appointed-crash",
            phrase!("The one who decides is down", "做决定的进程崩溃了"),
            phrase!(
                "p0 crashes before it decides, and under crash-stop it does not come back.",
                "p0 在做出决定之前崩溃；在崩溃-停止模型中它不会再恢复。",
            ),
            scenario(&[("rule", "appointed"), stop], "1:crash.0", 6),
            Impossible,
        ),
        one(
            "wait-for-all-crash",
            phrase!("Waiting for someone who is gone", "等一个不会再来的进程"),
            phrase!(
                "p2 crashes and its messages are lost: the others wait for them for ever.",
                "p2 崩溃，它的消息也丢失了：其余进程永远在等待。",
            ),
            scenario(
                &[("n", "3"), ("rule", "all"), ("crashes", "stop.lost.lost.lost")],
                "1:crash.2",
                7,
            ),
            Impossible,
        ),
        one(
            "wait-for-all-slow",
            phrase!("Crashed, or only slow?", "是崩溃，还是太慢？"),
            phrase!(
                "One message is held back. Whoever waits for it cannot tell that from a crash.",
                "有一条消息被扣住了。等待它的进程无法把这种情形与崩溃区分开。",
            ),
            scenario(&[("n", "3"), ("rule", "all")], "1:hold.2-2", 9),
            Pending,
        ),
        one(
            "split-vote",
            phrase!("A split vote", "票数分裂"),
            phrase!(
                "Two of four vote for each value. All have voted, and nothing is chosen.",
                "四个进程各有两个投给一个值；票已投完，却什么也没有选定。",
            ),
            scenario(&[("n", "4"), ("rule", "vote-once"), ("proposers", "2"), stop], "", 24),
            Impossible,
        ),
        one(
            "after-you",
            phrase!("After you: a livelock", "您先请：活锁（livelock）"),
            phrase!(
                "Each takes over what the other wants, at the same time, again and again. Nobody crashed, every message arrives, and it never ends.",
                "两个进程总是同时改用对方的值，一遍又一遍。没有进程崩溃，每条消息都送达，却永远没有结果。",
            ),
            scenario(&[("n", "2"), ("rule", "give-way"), ("jitter", "0")], "", 14),
            Pending,
        ),
        one(
            "a-vote-is-lost",
            phrase!("A majority nobody sees", "无人看见的多数"),
            phrase!(
                "Three of five vote for 1, but one of them is down before its vote is heard.",
                "五个进程中有三个投给 1，但其中一个在其票被听到之前就崩溃了。",
            ),
            scenario(
                &[("rule", "vote-once"), ("proposers", "2"), ("crashes", "stop.lost.lost.lost")],
                "21:crash.3",
                60,
            ),
            Impossible,
        ),
        BuiltInScenario {
            control: Some(scenario(&[("n", "3"), ("rule", "two-phase"), stop], "", 8)),
            ..one(
                "silent-coordinator",
                phrase!("The coordinator falls silent", "协调者没了音讯"),
                phrase!(
                    "All have voted to commit, and p0 crashes. The others do not know whether it committed: they may do neither.",
                    "全体都投了提交，p0 却崩溃了。其余进程不知道它是否已经提交，因此既不能提交，也不能中止。",
                ),
                scenario(&[("n", "3"), ("rule", "two-phase"), stop], "5:crash.0", 7),
                Impossible,
            )
        },
    ]
}

fn disagreeing() -> Vec<BuiltInScenario> {
    let one = |name, title, about, scenario| {
        BuiltInScenario::new(
            name,
            title,
            about,
            DISAGREEMENT,
            scenario,
            expect([Violated, Holds, Holds]),
        )
    };
    vec![
        one(
            "own",
            phrase!("Everyone has an opinion", "各执己见"),
            phrase!(
                "Each decides what it proposed, without asking anybody.",
                "每个进程都决定自己提出的值，不问任何人。",
            ),
            scenario(&[("n", "3"), ("rule", "own")], "", 0),
        ),
        one(
            "first",
            phrase!("The first value heard", "最先听到的值"),
            phrase!("Not everybody hears the same value first.", "各个进程最先听到的值并不相同。",),
            scenario(&[("n", "3"), ("rule", "first")], "", 6),
        ),
        one(
            "all-but-one",
            phrase!("One message is slow", "一条消息太慢"),
            phrase!(
                "Each waits for two values of three and takes the more frequent: inputs 1, 2, 2.",
                "每个进程等到三个值中的两个，取出现较多的那个：输入为 1、2、2。",
            ),
            scenario(
                &[("n", "3"), ("rule", "all-but-one"), ("values", "odd-one-out")],
                "1:delay.0-2.300",
                9,
            ),
        ),
        one(
            "all-but-one-lowest",
            phrase!("The lowest of those heard", "听到的值里最小的"),
            phrase!(
                "Another way to pick does not help: whoever hears 1 takes it, the others cannot.",
                "换一种挑法也没有用：听到 1 的取 1，没听到的无从取。",
            ),
            scenario(
                &[("n", "3"), ("rule", "all-but-one"), ("pick", "lowest")],
                "1:delay.0-2.300",
                9,
            ),
        ),
        one(
            "vote-again",
            phrase!("Voting for whatever comes", "来者不拒的表决"),
            phrase!(
                "First a majority has accepted 1, then a majority has accepted 2.",
                "先是多数派接受了 1，然后多数派又接受了 2。",
            ),
            scenario(&[("n", "3"), ("rule", "vote-again"), ("proposers", "2")], "", 24),
        ),
        BuiltInScenario {
            control: Some(late_vote("two-phase")),
            ..one(
                "majority-commits",
                phrase!("A majority is not enough", "多数赞成还不够"),
                phrase!(
                    "p2 votes against the commit, and aborts. Its vote is slow, and p0 commits with two of three.",
                    "p2 投票反对提交，并已中止。它的票来得太慢，p0 凭三票中的两票就提交了。",
                ),
                late_vote("two-phase-majority"),
            )
        },
    ]
}

/// A run in which the only no vote of three arrives last.
fn late_vote(rule: &str) -> Scenario {
    scenario(&[("n", "3"), ("rule", rule), ("proposers", "2")], "4:delay.2-1.300", 9)
}

fn invalid_decisions() -> Vec<BuiltInScenario> {
    let one = |name, title, about, scenario| {
        BuiltInScenario::new(
            name,
            title,
            about,
            INVALID_DECISION,
            scenario,
            expect([Holds, Violated, Holds]),
        )
    };
    vec![
        one(
            "constant",
            phrase!("Always 0", "永远选 0"),
            phrase!("All agree, at once, whatever was proposed.", "不管提出了什么，大家立即一致。",),
            scenario(&[("n", "3"), ("rule", "constant")], "", 0),
        ),
        one(
            "unanimous-or-nothing",
            phrase!("Unanimity, or else 0", "全体相同，否则取 0"),
            phrase!(
                "If all propose the same value, it is decided; if not, a value that nobody proposed.",
                "如果大家提出的都一样，就决定它；否则决定一个没有人提出过的值。",
            ),
            scenario(&[("n", "3"), ("rule", "all"), ("pick", "unanimous")], "", 9),
        ),
    ]
}
