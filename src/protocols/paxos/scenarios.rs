//! Built-in scenarios for Paxos: normal runs, runs without progress, and one run per seeded bug.

use super::Paxos;
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::{BuiltInScenario, Protocol, Scenario};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

const WORKING: Phrase = phrase!("Agreeing on one value", "就一个值达成共识");
const STUCK: Phrase = phrase!("Safe, but not live", "安全，却没有活性");
const BROKEN: Phrase = phrase!("Injected bugs", "注入的缺陷");

/// Returns the expected statuses of the four properties. Validity and integrity always hold.
fn expect(
    agreement: VerdictStatus,
    termination: VerdictStatus,
) -> Vec<(&'static str, VerdictStatus)> {
    vec![
        ("agreement", agreement),
        ("validity", VerdictStatus::Holds),
        ("termination", termination),
        ("integrity", VerdictStatus::Holds),
    ]
}

fn scenario(set: &[(&str, &str)], interventions: &str, at: u32) -> Scenario {
    Paxos.scripted_scenario(set, interventions, at)
}

pub fn all() -> Vec<BuiltInScenario> {
    working().into_iter().chain(stuck()).chain(seeded_bugs()).collect()
}

fn working() -> Vec<BuiltInScenario> {
    let one = |name, title, about, scenario| {
        BuiltInScenario::new(
            name,
            title,
            about,
            WORKING,
            scenario,
            expect(VerdictStatus::Holds, VerdictStatus::Holds),
        )
    };
    vec![
        one(
            "two-proposers",
            phrase!("Two proposers, one value", "两个提案者，一个值"),
            phrase!(
                "Both start a ballot. One wins, and every process learns the chosen value.",
                "两者各发起一轮；其中一个获胜，所有进程都得知结果。",
            ),
            scenario(&[], "", 37),
        ),
        one(
            "one-proposer",
            phrase!("The shortest run", "最短的过程"),
            phrase!(
                "One proposer with no contention: prepare, promise, accept, accepted.",
                "只有一个提案者，没有竞争：准备、承诺、接受请求、已接受。",
            ),
            scenario(&[("proposers", "1")], "", 30),
        ),
        one(
            "all-the-same",
            phrase!("Identical proposals", "提出相同的值"),
            phrase!(
                "If every process proposes the same value, that value is chosen.",
                "如果所有进程都提出同一个值，选定的就是它。",
            ),
            scenario(&[("proposers", "5"), ("values", "same")], "", 400),
        ),
        one(
            "crash-and-recover",
            phrase!("A proposer crashes and restarts", "提案者崩溃后重启"),
            phrase!(
                "It has persisted what it promised and accepted, so the value survives.",
                "承诺和已接受的值都已持久化，所以值保留了下来。",
            ),
            scenario(&[("proposers", "1"), ("seed", "4")], "14:crash.0;30:recover.0", 300),
        ),
        one(
            "partition",
            phrase!("A partition heals", "分区与恢复"),
            phrase!(
                "Two processes are in a minority partition and cannot progress. The majority decides and informs them later.",
                "少数派分区中的两个进程无法推进；多数派做出决定，之后再告知它们。",
            ),
            scenario(&[], "1:split.0-4;40:join", 400),
        ),
        one(
            "distinguished",
            phrase!("A distinguished proposer", "主提案者"),
            phrase!(
                "The processes elect a single proposer, which prevents duelling proposers.",
                "进程选出一个主提案者，对决就不会发生。",
            ),
            scenario(&[("elect", "on"), ("proposers", "3")], "", 400),
        ),
    ]
}

fn stuck() -> Vec<BuiltInScenario> {
    let one = |name, title, about, scenario, termination| {
        BuiltInScenario::new(
            name,
            title,
            about,
            STUCK,
            scenario,
            expect(VerdictStatus::Holds, termination),
        )
    };
    // With p2 down, a majority needs both proposers. Without a rival, p0 finishes at step 12.
    let duel = |interventions| {
        let set = [
            ("n", "3"),
            ("crashes", "stop"),
            ("proposers", "1"),
            ("learn", "off"),
            ("retry", "180"),
            ("spread", "0"),
            ("jitter", "0"),
        ];
        scenario(&set, interventions, 150)
    };
    vec![
        one(
            "undecided",
            phrase!("Keep them from deciding.", "别让它们做出决定。"),
            phrase!(
                "No process crashes and no message is lost. You only choose which process to pause. Each choice shows the value that would then be decided.",
                "没有崩溃，消息也不会丢失。你只决定谁暂时停住；每个选项旁边，是这样下去会决定的值。",
            ),
            scenario(&[("n", "3"), ("jitter", "0")], "", 0),
            VerdictStatus::Pending,
        ),
        BuiltInScenario {
            control: Some(duel("1:crash.2")),
            ..one(
                "duel",
                phrase!("Duelling proposers", "提案者对决"),
                phrase!(
                    "Each new ballot preempts the other's. This is a livelock: no process is faulty, yet no value is ever chosen.",
                    "每发起新的一轮，对方那一轮就作废。这是活锁：没有进程出故障，却永远选不出值。",
                ),
                duel("1:crash.2;7:ask.1.propose.2"),
                VerdictStatus::Pending,
            )
        },
        one(
            "no-majority",
            phrase!("A majority crashes permanently", "多数派永久失效"),
            phrase!(
                "Under crash-stop, three of five never restart, so no value can be chosen.",
                "在崩溃-停止模型中，五个进程里有三个不再重启，于是无法选定任何值。",
            ),
            scenario(&[("crashes", "stop")], "1:crash.2;2:crash.3;3:crash.4", 60),
            VerdictStatus::Impossible,
        ),
        one(
            "waiting",
            phrase!("Waiting for a majority", "等待多数派"),
            phrase!(
                "Three of five are down but may restart. Until then there is no quorum.",
                "五个进程中有三个崩溃，但可能重启：在那之前凑不齐多数派。",
            ),
            scenario(&[], "1:crash.2;2:crash.3;3:crash.4", 60),
            VerdictStatus::Pending,
        ),
    ]
}

/// Returns a counterexample for each seeded bug. The schedule is asynchronous and every step is an
/// intervention, taken from a search ([`crate::explore`]) or from the paper's argument.
fn seeded_bugs() -> Vec<BuiltInScenario> {
    let one = |name, title, about, more: &[(&str, &str)], interventions: &str| {
        let bug = [("n", "3"), ("schedule", "async"), ("learn", "off"), ("bug", name)];
        let set = [&bug[..], more].concat();
        let at = interventions.split(';').count() as u32;
        let expect = expect(VerdictStatus::Violated, VerdictStatus::Pending);
        BuiltInScenario::new(name, title, about, BROKEN, scenario(&set, interventions, at), expect)
    };
    vec![
        one(
            "promise-amnesia",
            phrase!("A forgotten promise", "承诺未持久化"),
            phrase!(
                "An acceptor restarts and forgets its promise, so an old ballot succeeds.",
                "接受者重启后忘记了承诺，于是旧的一轮得以通过。",
            ),
            &[],
            "1:next.0-1;2:next.0-4;3:next.1-2;4:next.1-4;5:next.0-3;6:next.2-1;7:next.0-5;\
             8:next.0-8;9:next.1-3;10:next.2-2;11:next.1-6;12:next.1-8;13:next.1-7;14:next.2-3;\
             15:crash.1;16:recover.1.stable;17:next.0-2;18:next.0-6;19:next.1-12",
        ),
        one(
            "vote-amnesia",
            phrase!("A forgotten vote", "投票未持久化"),
            phrase!(
                "An acceptor restarts and forgets its vote, so the next proposer believes it may propose any value.",
                "接受者重启后忘记了自己投过的票，后来的提案者就以为可以自由选择。",
            ),
            &[],
            "1:next.0-1;2:next.0-4;3:next.1-2;4:next.1-4;5:next.0-3;6:next.2-1;7:next.0-5;\
             8:next.0-8;9:next.0-7;10:next.2-2;11:crash.0;12:recover.0.stable;13:next.1-1;\
             14:next.0-11;15:next.1-6;16:next.1-8;17:next.1-5;18:next.0-12",
        ),
        one(
            "wrong-pick",
            phrase!("The wrong vote is adopted", "沿用了错误的旧票"),
            phrase!(
                "A proposer adopts the value of the oldest vote instead of the newest.",
                "提案者沿用了最旧而不是最新的一票的值。",
            ),
            &[],
            "1:next.0-1;2:next.0-4;3:next.1-2;4:next.1-4;5:next.0-3;6:next.2-1;7:next.0-5;\
             8:next.0-8;9:next.1-3;10:next.2-2;11:next.1-6;12:next.1-8;13:next.1-7;14:next.2-3;\
             15:fire.0-1;16:next.0-9;17:next.0-12;18:next.0-10;19:next.1-11;20:next.0-13;\
             21:next.0-16;22:next.0-14;23:next.1-12",
        ),
        one(
            "count-by-value",
            phrase!("Votes from different ballots", "不同轮次的票"),
            phrase!(
                "Two processes accepted the same value, but in different ballots: it is not chosen.",
                "两个进程接受了同一个值，却是在不同的轮次：它并没有被选定。",
            ),
            &[],
            "1:next.0-1;2:next.0-4;3:next.0-2;4:next.1-4;5:next.0-5;6:next.0-8;7:next.1-2;\
             8:next.1-5;9:next.1-3;10:next.2-1;11:next.1-8;12:fire.0-1;13:next.0-9;14:next.0-12;\
             15:next.0-10;16:next.1-9;17:next.0-14;18:next.1-10;19:fire.1-1;20:next.1-11;\
             21:next.0-18;22:next.1-13;23:next.2-3;24:next.1-14;25:next.0-19;26:next.1-16;\
             27:next.2-4",
        ),
        one(
            "ballot-reuse",
            phrase!("A ballot number used twice", "重复使用的编号"),
            phrase!(
                "A proposer restarts and reuses its ballot number, so old votes count for a new value.",
                "提案者重启后再次使用同一编号：旧的票被算给了新的值。",
            ),
            &[("proposers", "1")],
            "1:next.0-1;2:next.0-4;3:next.0-2;4:dup.1-1;5:next.1-1;6:next.0-5;7:next.0-6;\
             8:crash.0;9:recover.0;10:ask.0.propose.7;11:next.0-3;12:next.2-1;13:next.1-1.1;\
             14:next.0-8;15:next.1-2;16:ask.1.propose.9;17:next.1-4;18:next.1-6;19:next.1-5;\
             20:next.2-2;21:next.1-8;22:next.1-10;23:next.1-9;24:next.2-3",
        ),
        one(
            "no-raise",
            phrase!("Accepting without promising", "接受却不提高承诺"),
            phrase!(
                "An acceptor accepts a ballot above its promise, then takes part in a lower one.",
                "接受者在高于承诺的一轮投了票，之后又参与了更低的一轮。",
            ),
            &[],
            "1:next.0-1;2:next.0-4;3:next.1-2;4:next.1-4;5:next.0-3;6:next.1-3;7:next.2-2;\
             8:next.1-6;9:next.1-8;10:next.1-5;11:next.2-1;12:next.0-6;13:next.0-9;14:next.0-5;\
             15:fire.0-1;16:next.0-10;17:next.0-13;18:next.0-12;19:next.2-3;20:next.0-14;\
             21:next.0-17;22:next.0-15;23:next.1-11",
        ),
        one(
            "count-twice",
            phrase!("One vote counted twice", "一票计两次"),
            phrase!(
                "The network duplicates one reply, and the duplicate completes a majority.",
                "网络复制了一个答复，于是凑成了多数派。",
            ),
            &[],
            "1:next.0-1;2:next.0-4;3:next.1-2;4:next.1-4;5:next.0-3;6:next.1-1;7:next.2-1;\
             8:next.0-6;9:next.0-8;10:next.0-5;11:next.1-6;12:next.1-8;13:next.1-5;14:next.0-9;\
             15:dup.2-2;16:next.2-2;17:next.2-2.1",
        ),
        one(
            "stale-replies",
            phrase!("Promises for another ballot", "对另一轮的承诺"),
            phrase!(
                "A promise for an old ballot is counted for the new one.",
                "对旧的一轮的承诺，被计入了新的一轮。",
            ),
            &[],
            "1:next.0-1;2:next.0-4;3:next.1-2;4:next.1-4;5:next.0-3;6:next.1-3;7:next.2-2;\
             8:next.1-6;9:next.1-8;10:next.1-7;11:next.2-3;12:fire.0-1;13:next.0-5;14:next.0-8;\
             15:next.2-1;16:next.0-9;17:next.0-12;18:next.0-6;19:next.0-10;20:next.1-12",
        ),
        one(
            "late-persist",
            phrase!("Replying before persisting", "先回复，后持久化"),
            phrase!(
                "An acceptor crashes after sending its vote but before persisting it.",
                "接受者发出了赞成票，还没持久化就崩溃。",
            ),
            &[],
            "1:next.0-1;2:next.0-4;3:next.1-2;4:next.1-4;5:next.0-3;6:next.2-1;7:next.0-5;\
             8:next.0-8;9:crashduring.2.2;10:next.0-7;11:next.2-2;12:recover.2;13:next.1-3;\
             14:next.2-3;15:next.1-6;16:next.1-8;17:next.1-7;18:next.2-4",
        ),
    ]
}
