//! Built-in scenarios for Multi-Paxos: leaders, slots, clients, and one run per seeded bug.

use super::MultiPaxos;
use crate::labels::RULES;
use bivalent_engine::check::VerdictStatus::{self, Holds, Impossible, Pending, Violated};
use bivalent_engine::run::{BuiltInScenario, Protocol, Scenario};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

const LEADERS: Phrase = phrase!("Who leads", "谁来领导");
const SLOTS: Phrase = phrase!("Place by place", "逐处达成一致");
const BROADCAST: Phrase = phrase!("Atomic broadcast", "原子广播");
const CLIENTS: Phrase = phrase!("What clients read", "客户端读到什么");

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
    let one = BuiltInScenario::with_properties(PROPERTIES);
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
                "p4 asks for promises once, for the whole log. From then on a command takes one round trip.",
                "p4 只请求一次承诺，就管整份日志。此后每条命令只需一次往返。",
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
                    "Nobody hears p4 any more. p3 waits shortest, and asks the others what they have accepted.",
                    "再也听不到 p4。p3 等得最短，它先询问其他服务器接受过什么。",
                ),
                LEADERS,
                scenario(&[stop], "60:crash.4", 200),
                well(Holds),
            ),
        ),
        one(
            "two-leaders",
            phrase!("Anybody may lead", "谁都可以领导"),
            phrase!(
                "p4 leads, and p0 begins to lead as well. That is allowed: the higher ballot wins, and nothing chosen is lost.",
                "p4 是领导者，p0 也开始领导。这是允许的：轮次高的获胜，已选定的什么也没丢。",
            ),
            LEADERS,
            scenario(&[], "60:ask.0.lead", 200),
            well(Holds),
        ),
        beside(
            &[],
            one(
                "too-few",
                phrase!("Two of three are gone", "三个中少了两个"),
                phrase!(
                    "p0 asks for promises again and again. Its own is no majority of three.",
                    "p0 一次次请求承诺，但三个中只有自己的一个，不是多数。",
                ),
                LEADERS,
                scenario(&[("n", "3"), stop], "1:crash.1;crash.2", 30),
                well(Impossible),
            ),
        ),
        one(
            "given-logs",
            phrase!("Logs of an exam", "考试题里的日志"),
            phrase!(
                "Who leads next? p0 is down, and only p0 has anything at index 2: p2 puts an empty entry there. At indexes 1 and \
                 3 it has to propose again what two of three accepted. Go on by hand.",
                "接下来谁领导？p0 已崩溃，而索引 2 处只有 p0 有条目：p2 在那里补上空条目。索引 1 和 3 处三个中有两个接受过，\
                 p2 只能重新提出。请手动继续。",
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
                phrase!("Raft's figure 8, with Paxos", "用 Paxos 来看 Raft 的图 8"),
                phrase!(
                    "p0 leads again, and proposes its old entry again under its new ballot. On three of five it is chosen. p4 has \
                 something else there, and gives it up. In Raft entries keep their old term, and p0 has to wait.",
                    "p0 再次领导，用新的轮次重新提出自己的旧条目。五个中有三个接受，它就选定了。p4 在那里原有别的条目，只好放弃。\
                 在 Raft 里条目保留旧任期，p0 还得等。",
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
            "p0 leads. Its second entry reaches only p1.",
            "p0 是领导者。它的第二个条目只到达了 p1。"
        ),
    ),
    (
        38,
        phrase!(
            "p2 and p3 give p4 their promises. It takes another second entry and crashes.",
            "p2 和 p3 向 p4 作出承诺。p4 在第二个位置收下另一个条目，随后崩溃。"
        ),
    ),
    (
        49,
        phrase!(
            "p0 leads again and proposes its entry anew. Three of five accept it in the new ballot: it is chosen.",
            "p0 再次领导，重新提出自己的条目。五个中有三个在新的轮次接受了它：它被选定。"
        ),
    ),
    (
        60,
        phrase!(
            "p4 leads again and hears of the higher ballot. So it gives up its own entry for that of p0.",
            "p4 再次领导，得知有轮次更高的条目，所以放弃自己的，改用 p0 的。"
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
        BuiltInScenario::with_properties(PROPERTIES)(
            name,
            title,
            about,
            RULES,
            manual(&set, interventions),
            statuses,
        )
    };
    let two_values = [Violated, Violated, Pending];
    let mut all = vec![
        one(
            "promise-amnesia",
            phrase!("A promise that is forgotten", "忘掉的承诺"),
            phrase!(
                "p1 promises ballot 3, restarts, and accepts an entry of ballot 1. Then it accepts another one of ballot 3.",
                "p1 承诺了轮次 3，重启之后却接受轮次 1 的条目，然后又接受轮次 3 的另一个条目。",
            ),
            "3",
            "ask.0.lead;next.0-1;next.1-1;ask.0.command.1;ask.2.lead;next.2-2;next.1-2;crash.1;recover.1;next.0-5;next.1-3;\
             ask.2.command.2;next.2-6;next.1-4",
            two_values,
        ),
        one(
            "vote-amnesia",
            phrase!("Accepted, and forgotten", "接受了，又忘了"),
            phrase!(
                "The entry of p0 is chosen by the vote of p1, which forgets it in a crash. So p2 hears of nothing.",
                "p0 的条目靠 p1 的一票选定，p1 却在崩溃中忘了它，于是 p2 什么也没听说。",
            ),
            "3",
            "ask.0.lead;next.0-1;next.1-1;ask.0.command.1;next.0-5;next.1-2;crash.1;recover.1;ask.2.lead;next.2-2;next.1-3;\
             ask.2.command.2;next.2-6;next.1-4",
            two_values,
        ),
        one(
            "ballot-reuse",
            phrase!("The same ballot twice", "同一个轮次用了两次"),
            phrase!(
                "p0 comes back and knows nothing of its ballot 1. It uses that again, with another entry.",
                "p0 恢复后不记得自己的轮次 1，又用它提出了另一个条目。",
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
                "p0 has an old entry, and hears from p2 of a newer one that is chosen. It proposes the old one again.",
                "p0 有一个旧条目，又从 p2 得知一个更新的、已选定的条目，却重新提出旧的。",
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
                "p1 has accepted an entry in ballot 5. One of ballot 1 arrives late, and p1 takes that instead.",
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
            phrase!("A higher ballot, and no questions", "换了更高的轮次，却什么也不问"),
            phrase!(
                "p2 refuses p0, which takes a higher ballot and goes on. Had it asked first, it would have heard of p1's entry.",
                "p2 拒绝了 p0，p0 换用更高的轮次继续。它要是先询问，就会得知 p1 的条目。",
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
                "p1 says that everything before index 2 is chosen. p0 takes that for its own entry, which is of another ballot.",
                "p1 说索引 2 之前都已选定。p0 以为选定的是自己的条目，而那个条目来自别的轮次。",
            ),
            "3",
            "ask.0.lead;next.0-1;next.1-1;ask.0.command.1;ask.1.lead;next.1-3;next.2-1;ask.1.command.2;next.1-7;next.2-2;\
             ask.1.command.3;next.1-8",
            two_values,
        ),
        one(
            "skip-gaps",
            phrase!("Over the gap", "越过空缺"),
            phrase!(
                "p2 has not heard of index 1, and applies index 2. Each place has one entry, and the order is lost all the same.",
                "p2 不知道索引 1 的条目，就执行了索引 2。每处都只有一个条目，顺序却还是乱了。",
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
        phrase!("A gap that nobody fills", "没有人填补的空缺"),
        phrase!(
            "p0 is gone, and only its second entry reached anybody. Without an empty entry at index 1 nothing is ever applied.",
            "p0 没了，只有它的第二个条目有人收到。索引 1 处不补上空条目，就什么也执行不了。",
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
    let one = BuiltInScenario::with_properties(PROPERTIES);
    let asked = [("n", "3"), ("clients", "log"), ("commands", "0"), ("operations", "0")];
    vec![
        one(
            "broadcast-by-consensus",
            phrase!("Consensus gives atomic broadcast", "有了共识，就有原子广播"),
            phrase!(
                "Three clients broadcast a write each. What is delivered first is one consensus, what is delivered second is \
                 another, and so on: so all deliver the same in the same order.",
                "三个客户端各广播一次写入。第一个交付什么，由一次共识决定；第二个交付什么，由另一次决定，依此类推。\
                 所以大家以同样的顺序交付同样的内容。",
            ),
            BROADCAST,
            scenario(&asked, "40:ask.0.write;ask.1.write;ask.2.write", 160),
            [Holds; 8],
        ),
        one(
            "consensus-by-broadcast",
            phrase!("Atomic broadcast gives consensus", "有了原子广播，就有共识"),
            phrase!(
                "p0 and p1 propose a value each, by broadcasting it. Whoever decides on the first that it delivers decides the \
                 same as all others, for all deliver the same first.",
                "p0 和 p1 各提出一个值，把它广播出去。各自选定最先交付的那个，结果就都相同，因为大家最先交付的相同。",
            ),
            BROADCAST,
            scenario(&asked, "40:ask.1.write;ask.0.write", 140),
            [Holds; 8],
        ),
        one(
            "clients",
            phrase!("A register on top of the log", "日志之上的寄存器"),
            phrase!(
                "Clients read and write one register. All servers execute the same operations in the same order, and so come \
                 to the same value.",
                "客户端读写同一个寄存器。所有服务器以同样的顺序执行同样的操作，因此得到同样的值。",
            ),
            CLIENTS,
            scenario(&[("clients", "log"), ("commands", "0")], "", 900),
            [Holds; 8],
        ),
        one(
            "run-twice",
            phrase!("Asked twice, done twice", "问两次，做两次"),
            phrase!(
                "The answer to p1's client is late, so it repeats its write. That undoes what was written since.",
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
