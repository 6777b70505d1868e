//! Built-in scenarios for Multi-Paxos: leaders, slots, clients, and one run per seeded bug.

use super::MultiPaxos;
use crate::labels::INJECTED_BUGS_HEADING;
use bivalent_engine::check::VerdictStatus::{self, Holds, Impossible, Pending, Violated};
use bivalent_engine::run::{BuiltInScenario, Protocol, Scenario};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

const LEADERS: Phrase = phrase!("Leader election", "领导者选举");
const SLOTS: Phrase = phrase!("Consensus per slot", "逐个槽位达成共识");
const BROADCAST: Phrase = phrase!("Atomic broadcast", "原子广播");
const CLIENTS: Phrase = phrase!("Client reads", "客户端读取");

/// The property names, in the order of the monitors. Runs without clients have only the first
/// `WITHOUT_CLIENTS`.
const PROPERTIES: &[&str] = &[
    "one-value",
    "order",
    "progress",
    "linearizable",
    "sequential",
    "validity",
    "agreement",
    "integrity",
];

const WITHOUT_CLIENTS: usize = 3;

/// Settings for a manually driven run: nothing happens automatically, and leaders propose only
/// explicit commands.
pub const MANUAL: [(&str, &str); 2] = [("schedule", "async"), ("commands", "0")];

fn scenario(set: &[(&str, &str)], interventions: &str, at: u32) -> Scenario {
    MultiPaxos.scripted_scenario(set, interventions, at)
}

fn manual(set: &[(&str, &str)], interventions: &str) -> Scenario {
    scenario(&[&MANUAL[..], set].concat(), interventions, interventions.split(';').count() as u32)
}

pub fn all() -> Vec<BuiltInScenario> {
    let without = working().into_iter().chain(seeded_bugs()).map(|mut one| {
        one.expect.truncate(WITHOUT_CLIENTS);
        one
    });
    without.chain(with_clients()).collect()
}

fn working() -> Vec<BuiltInScenario> {
    let one = BuiltInScenario::builder_for_properties(PROPERTIES);
    let beside = |scenes, one: BuiltInScenario| BuiltInScenario {
        counterpart: Some(("raft", one.name)),
        scenes,
        ..one
    };
    let well = |progress| [Holds, Holds, progress];
    let stop = ("crashes", "stop");
    vec![
        one(
            "one-leader",
            phrase!("One leader, one log", "一个领导者，一份日志"),
            phrase!(
                "p4 runs phase 1 (prepare, promise) once for the whole log. After that, each command takes one round trip.",
                "p4 只为整份日志执行一次第一阶段（准备、承诺）。此后每条命令只需一次往返。",
            ),
            LEADERS,
            scenario(&[("commands", "3")], "", 100),
            well(Holds),
        ),
        beside(
            &[],
            one(
                "leader-crashes",
                phrase!("The leader crashes", "领导者崩溃了"),
                phrase!(
                    "p4 stops responding. p3 times out first and runs phase 1 to learn what the others have accepted.",
                    "p4 不再响应。p3 最先超时，通过第一阶段得知其他服务器接受过什么。",
                ),
                LEADERS,
                scenario(&[stop], "60:crash.4", 200),
                well(Holds),
            ),
        ),
        one(
            "two-leaders",
            phrase!("Competing leaders", "领导者竞争"),
            phrase!(
                "p4 is the leader, and p0 starts a ballot too. This is safe: the higher ballot wins, and no chosen entry is lost.",
                "p4 是领导者，p0 也发起一轮。这是安全的：轮次高的获胜，已选定的条目不会丢失。",
            ),
            LEADERS,
            scenario(&[], "60:ask.0.lead", 200),
            well(Holds),
        ),
        beside(
            &[],
            one(
                "too-few",
                phrase!("Two of three are down", "三台中两台崩溃"),
                phrase!(
                    "p0 keeps retrying phase 1, but one promise of three is not a quorum.",
                    "p0 不断重试第一阶段，但三台中只有自己的承诺，不构成多数派。",
                ),
                LEADERS,
                scenario(&[("n", "3"), stop], "1:crash.1;crash.2", 30),
                well(Impossible),
            ),
        ),
        one(
            "given-logs",
            phrase!("Logs from an exam", "考试题里的日志"),
            phrase!(
                "Which server leads next? Only p0, which is down, has an entry in slot 2, so p2 fills it with a no-op. In slots 1 and 3, p2 must re-propose what two of three accepted. Continue by hand.",
                "下一任领导者是谁？槽位 2 只有已崩溃的 p0 有条目，p2 用空操作填补。槽位 1 和 3 已有三台中的两台接受过条目，p2 必须重新提出。请手动继续。",
            ),
            SLOTS,
            manual(
                &[("n", "3"), ("logs", "42/402/102"), ("heartbeats", "off")],
                "crash.0;ask.2.lead;next.2-2;next.1-1;next.2-4;next.2-6;next.2-8;next.1-2;next.1-3;next.1-4",
            ),
            well(Pending),
        ),
        beside(
            SCENES,
            one(
                "figure-8",
                phrase!("Raft's Figure 8 in Paxos", "用 Paxos 来看 Raft 的图 8"),
                phrase!(
                    "p0 becomes leader again and re-proposes its old entry in its new ballot. Three of five accept it, so it is chosen. p4 discards its own entry in that slot. In Raft, entries keep their old term, so p0 must wait.",
                    "p0 再次成为领导者，用新的轮次重新提出旧条目。五台中有三台接受，它就被选定。p4 放弃自己在该槽位的条目。在 Raft 里条目保留旧任期，p0 还得等待。",
                ),
                SLOTS,
                manual(&[], FIGURE_8),
                well(Pending),
            ),
        ),
    ]
}

/// Parts (a) to (d) of figure 8.
const SCENES: &[(u32, Phrase)] = &[
    (
        21,
        phrase!(
            "p0 is the leader. Its second entry reaches only p1.",
            "p0 是领导者。它的第二个条目只到达了 p1。"
        ),
    ),
    (
        38,
        phrase!(
            "p2 and p3 promise p4's ballot. p4 accepts a different entry for slot 2 and crashes.",
            "p2 和 p3 向 p4 作出承诺。p4 在槽位 2 接受另一个条目，随后崩溃。"
        ),
    ),
    (
        49,
        phrase!(
            "p0 becomes leader again and re-proposes its entry. Three of five accept it in the new ballot: it is chosen.",
            "p0 再次成为领导者，重新提出自己的条目。五台中有三台在新的轮次接受了它：它被选定。"
        ),
    ),
    (
        60,
        phrase!(
            "p4 becomes leader again and learns of the entry with the higher ballot. So it adopts p0's entry instead of its own.",
            "p4 再次成为领导者，得知有轮次更高的条目，所以放弃自己的，改用 p0 的。"
        ),
    ),
];

/// The steps of figure 8 of the Raft paper, with S1 to S5 as p0 to p4, until p4 leads again.
const FIGURE_8: &str = "ask.0.lead;next.0-1;next.0-2;next.1-1;next.2-1;ask.0.command.1;next.0-9;next.0-10;next.0-11;\
     next.0-12;next.1-2;next.2-2;crash.0;recover.0;ask.0.lead;next.0-13;next.0-14;next.1-3;next.2-3;ask.0.command.2;\
     next.0-21;crash.0;recover.0;ask.4.lead;next.4-5;next.4-4;next.2-4;next.3-2;ask.4.lead;next.4-9;next.4-8;next.3-3;\
     next.2-5;next.4-12;next.4-13;next.2-6;next.3-4;ask.4.command.3;crash.4;recover.4;ask.0.lead;next.0-25;next.0-26;\
     next.1-5;next.2-7;next.0-29;next.0-30;next.1-6;next.2-8;crash.0;recover.0;ask.4.lead;next.4-20;next.4-21;next.2-9;\
     next.3-5;next.4-24;next.4-25;next.2-10;next.3-6";

/// Returns one scenario per seeded bug.
fn seeded_bugs() -> Vec<BuiltInScenario> {
    let one = |name, title, about, n, interventions: &str, statuses: [VerdictStatus; 3]| {
        let set = [("n", n), ("bug", name)];
        BuiltInScenario::builder_for_properties(PROPERTIES)(
            name,
            title,
            about,
            INJECTED_BUGS_HEADING,
            manual(&set, interventions),
            statuses,
        )
    };
    let two_values = [Violated, Violated, Pending];
    let mut all = vec![
        one(
            "promise-amnesia",
            phrase!("A forgotten promise", "承诺未持久化"),
            phrase!(
                "p1 promises ballot 3, restarts, and accepts an entry from ballot 1. Then it accepts a different one from ballot 3.",
                "p1 承诺了轮次 3，重启之后却接受轮次 1 的条目，然后又接受轮次 3 的另一个条目。",
            ),
            "3",
            "ask.0.lead;next.0-1;next.1-1;ask.0.command.1;ask.2.lead;next.2-2;next.1-2;crash.1;recover.1;next.0-5;next.1-3;\
             ask.2.command.2;next.2-6;next.1-4",
            two_values,
        ),
        one(
            "vote-amnesia",
            phrase!("A forgotten vote", "投票未持久化"),
            phrase!(
                "p0's entry is chosen with p1's vote, which p1 loses in a crash. So p2 never learns of the entry.",
                "p0 的条目靠 p1 的一票选定，p1 却在崩溃时丢失了这一票，于是 p2 无从得知该条目。",
            ),
            "3",
            "ask.0.lead;next.0-1;next.1-1;ask.0.command.1;next.0-5;next.1-2;crash.1;recover.1;ask.2.lead;next.2-2;next.1-3;\
             ask.2.command.2;next.2-6;next.1-4",
            two_values,
        ),
        one(
            "ballot-reuse",
            phrase!("A reused ballot", "同一个轮次用了两次"),
            phrase!(
                "p0 restarts with no record of ballot 1 and reuses it for a different entry.",
                "p0 重启后没有轮次 1 的记录，又用它提出了另一个条目。",
            ),
            "3",
            "ask.0.lead;next.0-1;next.1-1;ask.0.command.1;next.0-5;next.1-2;crash.0;recover.0;ask.0.lead;next.0-8;next.2-1;\
             ask.0.command.2;next.0-12;next.2-2",
            two_values,
        ),
        one(
            "wrong-pick",
            phrase!("The oldest entry, not the newest", "取了最旧的，而不是最新的"),
            phrase!(
                "p0 has an old entry and learns of a newer, chosen one from p2. It still re-proposes the old one.",
                "p0 有一个旧条目，又从 p2 得知一个轮次更高、已选定的条目，却重新提出旧的。",
            ),
            "3",
            "ask.0.lead;next.0-1;next.1-1;ask.0.command.1;ask.1.lead;next.1-3;next.2-1;ask.1.command.2;next.1-7;next.2-2;\
             ask.0.lead;next.0-8;next.2-3;next.0-10;next.2-4",
            two_values,
        ),
        one(
            "no-raise",
            phrase!("A late proposal", "迟到的提议"),
            phrase!(
                "p1 has accepted an entry in ballot 5. A proposal from ballot 1 arrives late, and p1 accepts that instead.",
                "p1 已在轮次 5 接受了一个条目。轮次 1 的提议迟到了，p1 却改为接受它。",
            ),
            "5",
            "ask.0.lead;next.0-1;next.0-2;next.1-1;next.2-1;ask.0.command.1;ask.4.lead;next.4-3;next.4-4;next.2-2;next.3-1;\
             ask.4.command.2;next.4-10;next.4-11;next.1-2;next.2-3;next.0-9;ask.3.lead;next.3-2;next.3-3;next.0-13;next.1-4;\
             next.3-6;next.3-7;next.0-14;next.1-5",
            two_values,
        ),
        one(
            "skip-prepare",
            phrase!("A new ballot without phase 1", "换了轮次，却跳过第一阶段"),
            phrase!(
                "p2 rejects p0, which continues with a higher ballot. In phase 1 it would have learned of p1's entry.",
                "p2 拒绝了 p0，p0 换用更高的轮次继续。如果执行第一阶段，它就会得知 p1 的条目。",
            ),
            "3",
            "ask.0.lead;next.0-1;next.1-1;ask.0.command.1;ask.1.lead;next.1-3;next.2-1;ask.1.command.2;next.1-7;next.2-2;\
             next.0-6;next.2-3;next.0-8;next.2-4",
            two_values,
        ),
        one(
            "mark-unchecked",
            phrase!("Chosen, but which one?", "选定了，可是哪一个？"),
            phrase!(
                "p1 reports that all slots before 2 are chosen. p0 marks its own entry as chosen, although it is from another ballot.",
                "p1 通知槽位 2 之前都已选定。p0 把自己的条目标为已选定，而它来自别的轮次。",
            ),
            "3",
            "ask.0.lead;next.0-1;next.1-1;ask.0.command.1;ask.1.lead;next.1-3;next.2-1;ask.1.command.2;next.1-7;next.2-2;\
             ask.1.command.3;next.1-8",
            two_values,
        ),
        one(
            "skip-gaps",
            phrase!("Skipping a gap", "越过空缺"),
            phrase!(
                "p2 is missing slot 1 but applies slot 2. Each slot has only one entry, yet total order is violated.",
                "p2 缺少槽位 1，却执行了槽位 2。每个槽位都只有一个条目，却仍违反了全序。",
            ),
            "3",
            "ask.0.lead;next.0-1;next.1-1;ask.0.command.1;ask.0.command.2;next.0-5;next.0-7;next.1-2;next.1-3;next.0-8;\
             ask.0.command.3;next.0-10",
            [Holds, Violated, Pending],
        ),
    ];
    let gap = "ask.0.lead;next.0-1;next.1-1;ask.0.command.1;ask.0.command.2;next.0-7;fails.0.stop;crash.0;ask.1.lead;\
               next.1-4;next.2-1;next.1-6;next.2-2;schedule.timed";
    let mut leaves = one(
        "leave-gaps",
        phrase!("An unfilled gap", "未填补的空缺"),
        phrase!(
            "p0 is down, and only its second entry reached another server. Without a no-op in slot 1, nothing is ever applied.",
            "p0 已崩溃，只有它的第二个条目送达了其他服务器。槽位 1 不用空操作填补，就什么也执行不了。",
        ),
        "3",
        gap,
        [Holds, Holds, Pending],
    );
    leaves.scenario.at += 200;
    let mut control = leaves.scenario.clone();
    let done = control.set("bug", "none");
    debug_assert!(done.is_ok());
    all.push(BuiltInScenario { control: Some(control), ..leaves });
    all
}

fn with_clients() -> Vec<BuiltInScenario> {
    let one = BuiltInScenario::builder_for_properties(PROPERTIES);
    let asked = [("n", "3"), ("clients", "log"), ("commands", "0"), ("operations", "0")];
    vec![
        one(
            "broadcast-by-consensus",
            phrase!("Consensus gives atomic broadcast", "有了共识，就有原子广播"),
            phrase!(
                "Three clients each broadcast a write. One consensus instance decides the first delivery, another the second, and so on. So all servers deliver the same writes in the same order.",
                "三个客户端各广播一次写入。一个共识实例决定第一个交付什么，另一个决定第二个，依此类推。所以所有服务器以相同顺序交付相同的写入。",
            ),
            BROADCAST,
            scenario(&asked, "40:ask.0.write;ask.1.write;ask.2.write", 160),
            [Holds; 8],
        ),
        one(
            "consensus-by-broadcast",
            phrase!("Atomic broadcast gives consensus", "有了原子广播，就有共识"),
            phrase!(
                "p0 and p1 each propose a value by broadcasting it. Every process decides the first value it delivers. Total order makes that the same value everywhere.",
                "p0 和 p1 各广播一个值作为提议。每个进程都决定自己最先交付的值。全序保证这个值处处相同。",
            ),
            BROADCAST,
            scenario(&asked, "40:ask.1.write;ask.0.write", 140),
            [Holds; 8],
        ),
        one(
            "clients",
            phrase!("A register on top of the log", "日志之上的寄存器"),
            phrase!(
                "Clients read and write one register. All servers execute the same operations in the same order, so they reach the same value.",
                "客户端读写同一个寄存器。所有服务器以同样的顺序执行同样的操作，因此得到同样的值。",
            ),
            CLIENTS,
            scenario(&[("clients", "log"), ("commands", "0")], "", 900),
            [Holds; 8],
        ),
        one(
            "run-twice",
            phrase!("A retry executes twice", "重试被执行两次"),
            phrase!(
                "The reply to p1's client is late, so it retries its write. The duplicate overwrites a newer value.",
                "p1 的客户端没等到应答，就重发写入请求，结果覆盖了此后写入的值。",
            ),
            CLIENTS,
            manual(
                &[("n", "3"), ("clients", "log"), ("operations", "0"), ("bug", "run-twice")],
                "ask.0.lead;next.0-1;next.1-1;next.0-3;ask.1.write;next.1-2;next.0-5;next.1-3;ask.0.read;next.0-8;next.0-9;\
                 next.1-4;next.0-11;ask.0.write;next.0-12;next.0-13;next.1-5;next.0-15;fire.1-4;next.1-6;next.1-7;next.1-8;\
                 next.0-16;next.1-9;ask.0.read;next.0-19;next.0-20;next.1-10;next.0-22",
            ),
            [Holds, Holds, Pending, Violated, Violated, Pending, Pending, Violated],
        ),
    ]
}
