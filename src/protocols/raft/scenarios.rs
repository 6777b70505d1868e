//! Built-in scenarios for Raft: elections, diverging logs, the extensions, course exercises, and
//! one run per seeded bug.

use super::Raft;
use crate::labels::RULES;
use bivalent_engine::check::VerdictStatus::{self, Holds, Impossible, Pending, Violated};
use bivalent_engine::run::{BuiltInScenario, Protocol, Scenario};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

const LEADERS: Phrase = phrase!("Who leads", "谁来领导");
const LOGS: Phrase = phrase!("Logs that part, and meet again", "日志分岔，又合到一起");
const STABLE_LEADERSHIP: Phrase = phrase!("Elections that disturb nobody", "不打扰别人的选举");
const CLIENTS: Phrase = phrase!("What clients read", "客户端读到什么");
const CHANGES: Phrase = phrase!("Short logs, and other servers", "更短的日志，不同的服务器");
const EXAMS: Phrase = phrase!("Exam questions", "考试题");
const LAB: Phrase =
    phrase!("What a course tests: MIT 6.5840, lab 3", "课程的测试：MIT 6.5840 实验 3");

/// The property names, in the order of the monitors. Those from linearizability onwards require
/// clients.
const PROPERTIES: &[&str] = &[
    "election-safety",
    "append-only",
    "log-matching",
    "leader-completeness",
    "state-machine-safety",
    "progress",
    "linearizable",
    "sequential",
    "validity",
    "agreement",
    "integrity",
];

/// The number of properties in a run without clients.
const WITHOUT_CLIENTS: usize = 6;

/// Settings for a manually driven run: nothing happens automatically, and leaders append only
/// explicit commands.
pub const MANUAL: [(&str, &str); 3] = [("schedule", "async"), ("no-op", "off"), ("commands", "0")];

fn scenario(set: &[(&str, &str)], interventions: &str, at: u32) -> Scenario {
    Raft.scripted_scenario(set, interventions, at)
}

pub fn all() -> Vec<BuiltInScenario> {
    let without =
        working().into_iter().chain(course_tests()).chain(exams()).chain(seeded_bugs()).map(
            |mut one| {
                one.expect.truncate(WITHOUT_CLIENTS);
                one
            },
        );
    without.chain(extensions()).collect()
}

/// Returns the scenarios for the extensions beyond figure 2, and for their seeded bugs.
fn extensions() -> Vec<BuiltInScenario> {
    let one = |name, title, about, idea, scenario: Scenario, statuses: &[VerdictStatus]| {
        let expect = PROPERTIES.iter().copied().zip(statuses.iter().copied()).collect();
        BuiltInScenario::new(name, title, about, idea, scenario, expect)
    };
    let without = |one: BuiltInScenario, name: &str, value: &str| {
        let mut control = one.scenario.clone();
        let done = control.set(name, value);
        debug_assert!(done.is_ok(), "{name}={value}");
        BuiltInScenario { control: Some(control), ..one }
    };
    let well = |progress| [Holds, Holds, Holds, Holds, Holds, progress];
    let by_hand = |set: &[(&str, &str)], interventions: &str| {
        let at = interventions.split(';').count() as u32;
        scenario(&[&MANUAL[..], &[("n", "3")], set].concat(), interventions, at)
    };
    let goes_on = |set: &[(&str, &str)], interventions: &str| {
        let mut scenario = by_hand(set, interventions);
        scenario.at += 200;
        scenario
    };
    vec![
        without(
            one(
                "bridges",
                phrase!("Two at the edge, and no leader lasts", "两个在边缘，领导者都当不久"),
                phrase!(
                    "p3 hears only p1, and p4 only p2. Whoever misses the leader raises the term, which deposes it. With \
                     pre-vote it would ask first.",
                    "p3 只听得到 p1，p4 只听得到 p2。谁听不到领导者，谁就提高任期，把它赶下台。有预投票时会先问一问。",
                ),
                STABLE_LEADERSHIP,
                scenario(&[], "60:cut.0-3;cut.0-4;cut.1-4;cut.2-3;cut.3-4", 400),
                &well(Pending),
            ),
            "pre-vote",
            "on",
        ),
        without(
            one(
                "too-loyal",
                phrase!("Loyal to a leader that can do nothing", "忠于一个什么也做不了的领导者"),
                phrase!(
                    "p3 leads and reaches only p0, which ignores all others. A leader that checks its quorum steps down.",
                    "p3 是领导者，却只联系得到 p0，而 p0 不理会别人。会检查多数的领导者会退位。",
                ),
                STABLE_LEADERSHIP,
                scenario(
                    &[("loyal", "on")],
                    "60:cut.3-1;cut.3-2;cut.3-4;cut.4-0;cut.4-1;cut.4-2;ask.3.command.7",
                    400,
                ),
                &well(Pending),
            ),
            "check-quorum",
            "on",
        ),
        one(
            "hand-over",
            phrase!("The leader hands over", "领导者移交"),
            phrase!(
                "p3 has p1 stand for election at once. Nobody waits for a timeout.",
                "p3 让 p1 立刻参选，谁也不必等到超时。",
            ),
            STABLE_LEADERSHIP,
            scenario(&[], "60:ask.3.transfer.1", 160),
            &well(Holds),
        ),
        one(
            "clients",
            phrase!("Reading without writing to the log", "读取不必写入日志"),
            phrase!(
                "Clients read and write a register. For each read the leader makes sure that it still leads.",
                "客户端读写一个寄存器。每次读取，领导者都先确认自己仍是领导者。",
            ),
            CLIENTS,
            scenario(&[("clients", "index")], "", 600),
            &[Holds; 11],
        ),
        one(
            "snapshot",
            phrase!("A snapshot for who was away", "给久别者的快照"),
            phrase!(
                "While p0 was down, the others replaced their first entries by snapshots. It gets one of those.",
                "p0 停机期间，其他服务器已用快照代替最早的条目。它收到的就是快照。",
            ),
            CHANGES,
            scenario(
                &[("snapshots", "3")],
                "1:crash.0;80:ask.3.command.7;ask.3.command.8;ask.3.command.9;120:recover.0",
                180,
            ),
            &well(Holds),
        ),
        one(
            "new-members",
            phrase!("Two servers come, one goes", "来两个，走一个"),
            phrase!(
                "p3 and p4 are added, and p0 is removed. It is not told, and asks for votes; who hears a leader ignores it.",
                "加入 p3 和 p4，移除 p0。没有人通知 p0，它就不断拉票；听得到领导者的服务器不理它。",
            ),
            CHANGES,
            scenario(
                &[("members", "3"), ("loyal", "on")],
                "60:ask.1.add.3;100:ask.1.add.4;200:ask.1.remove.0",
                300,
            ),
            &well(Holds),
        ),
        one(
            "timer-by-any-request",
            phrase!("The short log keeps the long one waiting", "短日志让长日志一直等"),
            phrase!(
                "p1 stands a little earlier, with too short a log. p2 refuses each time, and then waits anew itself.",
                "p1 总是早一点参选，可是日志太短。p2 每次拒绝之后，自己也重新等待。",
            ),
            RULES,
            scenario(
                &[
                    ("n", "3"),
                    ("crashes", "stop"),
                    ("jitter", "0"),
                    ("spread", "0"),
                    ("logs", "11/1/11"),
                    ("bug", "timer-by-any-request"),
                ],
                "1:crash.0;clock.1.0.100000",
                100,
            ),
            &well(Pending),
        ),
        one(
            "prevote-deaf",
            phrase!("No answer to an earlier term", "以前的任期得不到应答"),
            phrase!(
                "p2 has the longer log, p1 the later term. p1 does not answer p2, which so never learns the term.",
                "p2 的日志更长，p1 的任期更晚。p1 不应答 p2，p2 也就一直不知道这个任期。",
            ),
            RULES,
            goes_on(
                &[("no-op", "on"), ("pre-vote", "on"), ("bug", "prevote-deaf")],
                "fire.0-1;next.0-1;next.1-1;next.0-3;next.1-2;next.0-6;cut.0-2;crash.0;recover.0;fire.0-5;next.0-7;\
                 next.1-3;next.0-9;next.1-4;crash.0;recover.0;fire.0-10;next.0-13;next.1-5;next.0-15;next.1-6;\
                 fails.0.stop;crash.0;cut.0-1;schedule.timed",
            ),
            &well(Pending),
        ),
        one(
            "read-local",
            phrase!("An old leader answers from memory", "旧领导者凭记忆回答"),
            phrase!(
                "p0 was replaced and does not know it. Its client reads what was true before p1 led.",
                "p0 已被取代，却不知道。它的客户端读到的是 p1 当选之前的值。",
            ),
            CLIENTS,
            by_hand(
                &[("clients", "index"), ("operations", "0"), ("bug", "read-local")],
                "fire.0-1;next.0-1;next.1-1;ask.0.write;next.0-5;next.0-6;next.1-2;next.0-8;fire.1-3;next.1-4;\
                 next.2-1;ask.1.write;next.1-7;next.1-9;next.2-2;next.1-10;next.2-3;next.1-12;ask.0.read;\
                 next.0-9;next.0-10",
            ),
            &[Holds, Holds, Holds, Holds, Holds, Pending, Violated, Holds],
        ),
        one(
            "read-index-early",
            phrase!("Elected, and not yet up to date", "当选了，却还不了解情况"),
            phrase!(
                "p1 leads and has the last write in its log. It does not know yet that it was committed, and reads what was \
                 before.",
                "p1 是领导者，日志里有最后一次写入。但它还不知道那已提交，读到的是以前的值。",
            ),
            CLIENTS,
            by_hand(
                &[("clients", "index"), ("operations", "0"), ("bug", "read-index-early")],
                "fire.0-1;next.0-1;next.1-1;ask.0.write;next.0-5;next.0-6;next.1-2;next.0-8;fire.1-3;next.1-4;\
                 next.2-1;ask.1.read;next.1-7;next.1-9;next.2-2;next.1-10",
            ),
            &[Holds, Holds, Holds, Holds, Holds, Pending, Violated, Holds],
        ),
        one(
            "lease-after-transfer",
            phrase!("A lease that outlives the leadership", "租约比领导权更长"),
            phrase!(
                "p0 asks p1 to take over, gives up waiting, and trusts its lease again. The request was only late.",
                "p0 请 p1 接任，等不及就作罢，又相信自己的租约。其实请求只是迟到了。",
            ),
            CLIENTS,
            by_hand(
                &[("clients", "lease"), ("operations", "0"), ("bug", "lease-after-transfer")],
                "fire.0-1;next.0-1;next.1-1;next.0-3;next.1-2;ask.0.write;next.0-5;next.0-6;next.1-3;next.0-8;\
                 ask.0.transfer.1;fire.0-6;ask.0.read;next.0-11;next.0-13;next.2-1;next.0-14;next.0-9;next.0-10;\
                 next.1-6;next.2-2;ask.1.write;next.1-9;next.1-11;next.2-3;next.1-12;next.2-4;next.1-13;\
                 ask.0.read;next.0-15;next.0-16",
            ),
            &[Holds, Holds, Holds, Holds, Holds, Pending, Violated, Holds],
        ),
        one(
            "run-twice",
            phrase!("Asked twice, done twice", "问两次，做两次"),
            phrase!(
                "The answer to p1's client is late, so it repeats its write. That undoes what was written since.",
                "p1 的客户端没等到应答，就重发写入请求，结果覆盖了此后写入的值。",
            ),
            CLIENTS,
            by_hand(
                &[("clients", "log"), ("operations", "0"), ("bug", "run-twice")],
                "fire.0-1;next.0-1;next.1-1;next.0-3;ask.1.write;next.1-3;next.0-5;next.1-4;ask.0.read;next.0-8;\
                 next.0-10;next.2-1;next.0-11;ask.0.write;next.0-12;next.0-14;next.2-2;next.0-15;fire.1-4;next.1-5;\
                 next.1-6;next.1-7;next.0-17;next.2-3;ask.0.read;next.0-19;next.0-21;next.2-4;next.0-22",
            ),
            &[
                Holds, Holds, Holds, Holds, Holds, Pending, Violated, Violated, Pending, Pending,
                Violated,
            ],
        ),
        one(
            "members-too-soon",
            phrase!("The bug of 2015: two changes at once", "2015 年的缺陷：两次变更同时进行"),
            phrase!(
                "p0 adds p4, p1 removes p0, and the new majorities have no server in common. An entry of its own term, \
                 committed first, would have told p0.",
                "p0 加入 p4，p1 移除 p0，两个新的多数没有共同的服务器。要是先提交一个自己任期的条目，p0 就会知道。",
            ),
            CHANGES,
            by_hand(
                &[("n", "5"), ("members", "4"), ("bug", "members-too-soon")],
                "fire.0-1;next.0-1;next.1-1;next.0-2;next.2-1;ask.0.add.4;next.0-10;next.4-1;fire.1-2;next.1-3;\
                 next.2-2;next.1-4;next.3-1;ask.1.remove.0;next.1-8;next.2-3;crash.0;recover.0;fire.0-5;next.0-13;\
                 next.3-2;next.0-14;next.4-2;next.0-9;next.3-3;fire.0-6;next.0-17;next.3-4;next.0-18;next.4-3",
            ),
            &[Holds, Holds, Holds, Violated, Holds, Pending],
        ),
        one(
            "alone",
            phrase!("Alone, and sure of a majority", "只剩自己，却以为有多数"),
            phrase!(
                "p0 has removed p2 and p1, and commits alone. They have not applied that, and still decide together.",
                "p0 已移除 p2 和 p1，独自提交。它们还没有执行这些变更，仍一起做决定。",
            ),
            CHANGES,
            by_hand(
                &[("bug", "members-when-applied")],
                "fire.0-1;next.0-1;next.1-1;ask.0.command.1;next.0-5;next.1-2;ask.0.remove.2;ask.0.remove.1;\
                 next.0-9;next.1-3;ask.0.command.2;fire.1-4;next.1-5;next.2-1;ask.1.command.3;next.1-9;next.2-2;\
                 next.1-10;next.2-3",
            ),
            &[Holds, Holds, Holds, Violated, Violated, Pending],
        ),
        one(
            "same-name-new-disk",
            phrase!("An old name, a new disk", "旧名字，新磁盘"),
            phrase!(
                "p3 took the place of p1, which comes back empty. p0 was away and still counts on p1, which votes for anybody.",
                "p3 换下了 p1，p1 却带着空磁盘回来。p0 此前不在，仍指望 p1，而 p1 谁都投。",
            ),
            CHANGES,
            by_hand(
                &[("n", "4"), ("members", "3"), ("bug", "same-name-new-disk")],
                "fire.2-1;next.2-2;next.1-1;ask.2.command.1;next.2-6;next.1-2;ask.2.replace.1;next.2-8;next.2-9;next.1-3;\
                 next.3-1;next.2-11;next.3-2;crash.1;recover.1;fire.0-1;next.0-1;next.1-4",
            ),
            &[Violated, Holds, Holds, Holds, Holds, Pending],
        ),
        one(
            "snapshot-cuts-tail",
            phrase!("A late snapshot", "迟到的快照"),
            phrase!(
                "The snapshot ends before the last entry of p1, which throws that away. p2 is elected without it.",
                "快照只到 p1 最后一个条目之前，p1 却把那个条目也丢掉。p2 没有它也当选了。",
            ),
            CHANGES,
            by_hand(
                &[("snapshots", "1"), ("bug", "snapshot-cuts-tail")],
                "fire.0-1;next.0-1;next.1-1;ask.0.command.1;next.0-6;next.2-1;fire.0-4;next.0-5;next.1-2;\
                 ask.0.command.2;next.0-9;next.1-3;next.0-7;fire.2-2;next.2-3;next.1-5",
            ),
            &[Holds, Holds, Holds, Violated, Holds, Pending],
        ),
        one(
            "snapshot-keeps-conflict",
            phrase!("Nothing fits behind the snapshot", "快照之后什么也接不上"),
            phrase!(
                "p2 keeps an entry of its own at the end of the snapshot. So it refuses all that follows, which p0 sends again and \
                 again.",
                "p2 在快照末尾保留了自己的条目，因此拒绝此后的一切，p0 只好一再重发。",
            ),
            CHANGES,
            goes_on(
                &[("snapshots", "2"), ("bug", "snapshot-keeps-conflict")],
                "fire.2-1;next.2-2;next.1-1;ask.2.command.1;ask.2.command.2;ask.2.command.3;fire.0-1;next.0-1;next.1-2;fire.0-2;\
                 next.0-3;next.1-3;ask.0.command.4;ask.0.command.5;next.0-9;next.1-4;drop.0-8;drop.0-10;fire.0-6;\
                 schedule.timed;ask.0.command.6",
            ),
            &well(Pending),
        ),
    ]
}

/// Returns scenarios modelled on the tests of MIT 6.5840, lab 3. Those expect the first command at
/// index 1, so the no-op is disabled.
fn course_tests() -> Vec<BuiltInScenario> {
    let one = |name, title, about, set: &[(&str, &str)], interventions: &str, at| {
        let set = [&[("no-op", "off"), ("commands", "0")], set].concat();
        let scenario = scenario(&set, interventions, at);
        BuiltInScenario::with_properties(PROPERTIES)(
            name,
            title,
            about,
            LAB,
            scenario,
            [Holds; WITHOUT_CLIENTS],
        )
    };
    vec![
        one(
            "lab-reelection",
            phrase!("The old leader disturbs nobody", "旧领导者不打扰别人"),
            phrase!(
                "p0 leads and is cut off. The others elect p2, and p0 follows it when it is back.",
                "p0 是领导者，被隔离了。其他服务器选出 p2，p0 回来后就跟随它。",
            ),
            &[("n", "3"), ("seed", "3")],
            "20:split.0;80:join;100:ask.2.command.1",
            140,
        ),
        one(
            "lab-no-agreement",
            phrase!("Three followers are away", "三个跟随者不在"),
            phrase!(
                "p3 takes command 2 and cannot commit it. The next one, 3, gets the same index, for p0 leads by then. Had p3 or \
                 p4 won, it would stand behind 2.",
                "p3 收下命令 2，却无法提交。此后 p0 当选，下一条命令 3 得到同一个索引。要是 p3 或 p4 当选，它就排在 2 之后。",
            ),
            &[],
            "40:ask.3.command.1;70:split.0-1-2;ask.3.command.2;150:join;200:ask.0.command.3",
            240,
        ),
        one(
            "lab-rejoin",
            phrase!("Whose commands survive?", "谁的命令能留下？"),
            phrase!(
                "Cut off, p0 takes three commands, while p1 commits one at the same index. Then p0 is back and p1 is gone, and the \
                 one stays.",
                "p0 被隔离时收下三条命令，p1 在同一个索引处提交了一条。随后 p0 回来，p1 离开，留下的是那一条。",
            ),
            &[("n", "3"), ("seed", "3")],
            "20:ask.0.command.1;40:split.0;ask.0.command.2;ask.0.command.3;ask.0.command.4;80:ask.1.command.5;100:join;split.1;\
             180:join",
            230,
        ),
        one(
            "lab-backup",
            phrase!("Back over many entries at once", "一次退回许多条目"),
            phrase!(
                "Two servers have five entries that are lost, three have five others. The course takes fifty of each. One refusal \
                 names the whole term, so that p0 need not go back one by one.",
                "两个服务器有五个将丢失的条目，另外三个有五个不同的条目；课程里各有五十个。一次拒绝就指出整个任期，p0 不必逐个后退。",
            ),
            &[],
            "40:ask.3.command.1;70:split.0-1-2;ask.3.command.2;ask.3.command.3;ask.3.command.4;ask.3.command.5;ask.3.command.6;\
             150:ask.0.command.7;ask.0.command.8;ask.0.command.9;ask.0.command.10;ask.0.command.11;220:join",
            260,
        ),
        one(
            "lab-persist",
            phrase!("Who knows the last command?", "谁知道最后一条命令？"),
            phrase!(
                "p0 and p1 miss command 2. Then they come back, the other three crash, and only p2 returns. It has command 2 on its \
                 disk, and nobody can win without its vote.",
                "p0 和 p1 错过了命令 2。随后它们回来，另外三个崩溃，只有 p2 恢复。命令 2 在它的磁盘上，没有它的票谁也选不上。",
            ),
            &[],
            "40:ask.3.command.1;70:crash.0;crash.1;ask.3.command.2;100:crash.2;crash.3;crash.4;recover.0;recover.1;130:recover.2;\
             200:ask.2.command.3;240:recover.3;recover.4",
            300,
        ),
        one(
            "lab-figure-8",
            phrase!("Two hundred failures", "两百次故障"),
            phrase!(
                "Each new leader gets a command, and servers crash and links break all the time. At last all logs are the same.",
                "每个新领导者都收到一条命令，其间服务器不断崩溃，链路不断断开。最后所有日志都相同。",
            ),
            &[("commands", "1"), ("storm", "200"), ("loss", "100"), ("reorder", "200")],
            "",
            2500,
        ),
    ]
}

/// Returns scenarios that start from the logs of an exam question and show its answer.
fn exams() -> Vec<BuiltInScenario> {
    let one = |name, title, about, (n, logs): (&str, &str), interventions: &str| {
        let set = [&MANUAL[..], &[("n", n), ("logs", logs)]].concat();
        let statuses = [Holds, Holds, Holds, Holds, Holds, Pending];
        let at = interventions.split(';').count() as u32;
        BuiltInScenario::with_properties(PROPERTIES)(
            name,
            title,
            about,
            EXAMS,
            scenario(&set, interventions, at),
            statuses,
        )
    };
    vec![
        one(
            "figure-7",
            phrase!("Figure 7: who could lead?", "图 7：谁能领导？"),
            phrase!(
                "p0 has just won term 8. The logs of the others lack entries, or have some too many. Of those six, p1, p3 \
                 and p4 could have won as well.",
                "p0 刚赢得任期 8。其他服务器的日志有的缺条目，有的多出条目。这六个当中，p1、p3 和 p4 也能当选。",
            ),
            ("7", "1114455666/111445566/1114/11144556666/111445566677/1114444/11122233333"),
            "fire.0-1;next.0-1;next.1-1;next.0-2;next.2-1;next.0-5;next.5-1",
        ),
        one(
            "exam-applied",
            phrase!("What may be applied?", "哪些条目可以执行？"),
            phrase!(
                "p0 leads term 4, and its entries 3 to 5 are on three of five servers. Only the first two may be applied: \
                 p1 can win without the others, and removes them.",
                "p0 领导任期 4，它的条目 3 至 5 已在五个服务器中的三个上。只有前两个可以执行：p1 没有其余的也能当选，并把它们删掉。",
            ),
            ("5", "1122224/1113/11222/1/112222"),
            "fire.1-1;next.1-2;next.2-1;next.1-3;next.3-1;next.1-6;next.2-2;next.1-9;next.1-7;next.3-2;\
             next.1-10;next.1-8;next.4-1;next.1-11",
        ),
        one(
            "exam-three-requests",
            phrase!("How many requests until the logs agree?", "日志一致需要几次请求？"),
            phrase!(
                "p1 wins term 4. p2 refuses twice before it finds the place where both logs are the same. Its entry of \
                 term 3 is gone, and nobody was promised it.",
                "p1 赢得任期 4。p2 拒绝两次，才找到两份日志相同的位置。它在任期 3 的条目没了，但谁也没有得到过承诺。",
            ),
            ("3", "11/1222/123"),
            "fire.1-1;next.1-1;next.0-1;next.1-4;next.2-1;next.1-5;next.2-2;next.1-6;next.2-3",
        ),
        one(
            "exam-longest",
            phrase!("Does the longest log win?", "最长的日志会当选吗？"),
            phrase!(
                "p0 has the longest log and gets no vote: the others end in a later term. p1 wins, and p0 loses two entries.",
                "p0 的日志最长，却一票也得不到：其他日志以更晚的任期结尾。p1 当选，p0 失去两个条目。",
            ),
            ("3", "567/58/58"),
            "fire.0-1;next.0-1;next.0-2;next.1-1;next.2-1;fire.1-1;next.1-2;next.0-3;next.1-4;next.0-4;next.1-6",
        ),
    ]
}

fn working() -> Vec<BuiltInScenario> {
    let one = BuiltInScenario::with_properties(PROPERTIES);
    let beside = |scenes, one: BuiltInScenario| BuiltInScenario {
        counterpart: Some(("multi-paxos", one.name)),
        scenes,
        ..one
    };
    let well = |progress| [Holds, Holds, Holds, Holds, Holds, progress];
    let stop = ("crashes", "stop");
    vec![
        one(
            "first-leader",
            phrase!("The first election", "第一次选举"),
            phrase!(
                "Whoever runs out of patience first asks for votes. It leads, and the others copy its log.",
                "谁先等不及，谁就去拉票。它当选之后，其他服务器复制它的日志。",
            ),
            LEADERS,
            scenario(&[], "", 60),
            well(Holds),
        ),
        beside(
            &[],
            one(
                "leader-crashes",
                phrase!("The leader crashes", "领导者崩溃了"),
                phrase!(
                    "For a while nobody leads. Then the others elect one of themselves, and nothing committed is lost.",
                    "有一阵子谁也不领导。随后其他服务器选出新的领导者，已提交的什么也没丢。",
                ),
                LEADERS,
                scenario(&[stop], "60:crash.3", 130),
                well(Holds),
            ),
        ),
        one(
            "split-votes",
            phrase!("All stand at once", "大家同时参选"),
            phrase!(
                "Without chance in the timeouts all ask for votes at the same time, term after term, and nobody wins.",
                "超时没有随机量，大家每个任期都同时拉票，谁也选不上。",
            ),
            LEADERS,
            scenario(&[("n", "4"), ("spread", "0"), ("jitter", "0")], "", 100),
            well(Pending),
        ),
        beside(
            &[],
            one(
                "too-few",
                phrase!("Two of three are gone", "三个中少了两个"),
                phrase!(
                    "p0 stands again and again. Its own vote is no majority of three.",
                    "p0 一次次参选，但三票中只有自己的一票，不是多数。",
                ),
                LEADERS,
                scenario(&[("n", "3"), stop], "1:crash.1;crash.2", 30),
                well(Impossible),
            ),
        ),
        one(
            "old-leader",
            phrase!("An old leader comes back", "旧领导者回来了"),
            phrase!(
                "Cut off, p3 still takes two commands. The others elect p2; when p3 is back, its two are replaced.",
                "p3 被隔离后仍收下两条命令。其他服务器选出 p2；p3 回来后，这两条被替换。",
            ),
            LOGS,
            scenario(&[], "60:split.3;ask.3.command.7;ask.3.command.8;160:join", 180),
            well(Holds),
        ),
        beside(
            SCENES,
            one(
                "figure-8",
                phrase!(
                    "Figure 8: on a majority, and not committed",
                    "图 8：已在多数上，却没有提交"
                ),
                phrase!(
                    "The entry of term 2 is on three of five servers. p0 does not count it as committed, and is right: p4 can \
                 still replace it, and does.",
                    "任期 2 的条目已在五个服务器中的三个上。p0 没有把它当作已提交，这是对的：p4 仍能把它替换掉，后来也这样做了。",
                ),
                LOGS,
                scenario(&MANUAL, FIGURE_8, 79),
                well(Pending),
            ),
        ),
    ]
}

/// Parts (a) to (d) of figure 8.
const SCENES: &[(u32, Phrase)] = &[
    (
        24,
        phrase!(
            "p0 leads. Its second entry reaches only p1.",
            "p0 是领导者。它的第二个条目只到达了 p1。"
        ),
    ),
    (
        37,
        phrase!(
            "p2 and p3 elect p4, which takes another second entry and crashes.",
            "p2 和 p3 选出 p4。p4 在第二个位置收下另一个条目，随后崩溃。"
        ),
    ),
    (
        53,
        phrase!(
            "p0 leads again and copies its entry to p2. Three of five have it, but with its old term: it is not committed.",
            "p0 再次当选，把自己的条目复制到 p2。五个中已有三个有它，但任期还是旧的：它没有提交。"
        ),
    ),
    (
        79,
        phrase!(
            "The last entry of p4 has a later term. So p4 is elected, and replaces the entry of p0.",
            "p4 最后一个条目的任期更晚，所以 p4 当选，替换了 p0 的条目。"
        ),
    ),
];

/// The steps of the paper's figure 8, with its servers S1 to S5 as p0 to p4.
const FIGURE_8: &str = "fire.0-1;next.0-1;next.1-1;next.0-2;next.2-1;ask.0.command.1;next.0-9;next.1-2;next.0-10;\
     next.2-2;next.0-11;next.3-1;next.0-12;next.4-1;crash.0;recover.0;fire.0-5;next.0-13;next.1-3;\
     next.0-14;next.2-3;ask.0.command.2;next.0-21;next.1-4;crash.0;recover.0;fire.4-2;next.4-4;\
     next.2-4;next.4-5;next.3-2;fire.4-3;next.4-8;next.2-5;next.4-9;next.3-3;ask.4.command.3;crash.4;\
     recover.4;fire.0-9;next.0-25;next.1-5;next.0-26;next.2-6;fire.0-10;next.0-29;next.1-6;next.0-30;\
     next.2-7;next.0-34;next.2-8;next.0-37;next.2-9;crash.0;recover.0;fire.4-7;next.4-19;next.1-7;\
     next.4-20;next.2-10;next.4-21;next.3-4;fire.4-8;next.4-23;next.1-8;next.4-24;next.2-11;\
     next.4-27;next.1-9;next.4-30;next.1-10;next.4-28;next.2-12;next.4-31;next.2-13;next.4-29;\
     next.3-5;next.4-32;next.3-6";

/// Returns a manually driven counterexample for each seeded bug in the rules of figure 2.
fn seeded_bugs() -> Vec<BuiltInScenario> {
    let one = |name, title, about, n, interventions: &str, statuses: [VerdictStatus; 6]| {
        let set = [&MANUAL[..], &[("n", n), ("bug", name)]].concat();
        let at = interventions.split(';').count() as u32;
        BuiltInScenario::with_properties(PROPERTIES)(
            name,
            title,
            about,
            RULES,
            scenario(&set, interventions, at),
            statuses,
        )
    };
    vec![
        one(
            "count-old-terms",
            phrase!("On a majority, and lost all the same", "已在多数上，还是丢了"),
            phrase!(
                "p0 leads again, gets its old entry to p1, and takes that for committed. p2 is elected without it.",
                "p0 再次当选，把自己的旧条目复制到 p1，就当它已提交。p2 没有它也当选了。",
            ),
            "3",
            "fire.0-1;next.0-1;next.1-1;ask.0.command.1;crash.0;recover.0;fire.2-1;next.2-2;next.1-2;\
     fire.2-2;next.2-4;next.1-3;ask.2.command.2;crash.2;recover.2;fire.0-5;next.0-7;next.1-4;\
     fire.0-6;next.0-9;next.1-5;next.0-11;next.1-6;next.0-13;next.1-7;crash.0;recover.0;fire.2-6;\
     next.2-10;next.1-8;fire.2-7;next.2-12;next.1-9;next.2-14;next.1-10;ask.2.command.3;next.2-17;\
     next.1-11",
            [Holds, Holds, Holds, Violated, Violated, Pending],
        ),
        one(
            "forget-vote",
            phrase!("A vote that is forgotten", "忘掉的一票"),
            phrase!(
                "p1 votes for p0, restarts, and votes for p2 in the same term.",
                "p1 投给 p0，重启之后在同一任期又投给 p2。",
            ),
            "3",
            "fire.0-1;next.0-1;next.1-1;crash.1;recover.1;fire.2-1;next.2-2;next.1-2",
            [Violated, Holds, Holds, Holds, Holds, Pending],
        ),
        one(
            "forget-term",
            phrase!("A term that is forgotten", "忘掉的任期"),
            phrase!(
                "After a restart p1 obeys the old leader again, and gives up an entry that was committed.",
                "p1 重启后又听从旧的领导者，放弃了一个已提交的条目。",
            ),
            "3",
            "fire.0-1;next.0-1;next.1-1;ask.0.command.1;fire.2-1;next.2-2;next.1-2;fire.2-2;next.2-4;\
     next.1-3;ask.2.command.2;next.2-8;next.1-4;crash.1;recover.1;next.0-5;next.1-5",
            [Holds, Holds, Holds, Holds, Violated, Pending],
        ),
        one(
            "answer-before-disk",
            phrase!("Acknowledged, and not on disk", "确认了，却没写入磁盘"),
            phrase!(
                "p1 acknowledges an entry and loses it in a crash. p2 is elected without it.",
                "p1 确认了条目，却在崩溃中丢了它。p2 没有它也当选了。",
            ),
            "3",
            "fire.0-1;next.0-1;next.1-1;ask.0.command.1;next.0-5;next.1-2;crash.1;recover.1;fire.2-1;\
     next.2-2;next.1-3;fire.2-2;next.2-4;next.1-4",
            [Holds, Holds, Holds, Violated, Holds, Pending],
        ),
        one(
            "longest-log-wins",
            phrase!("The longest log wins", "最长的日志当选"),
            phrase!(
                "The log of p0 is longer, but older, and lacks what was committed. p2 votes for it.",
                "p0 的日志更长，却更旧，还缺少已提交的条目。p2 仍投票给它。",
            ),
            "3",
            "fire.0-1;next.0-1;next.1-1;ask.0.command.1;ask.0.command.2;fire.1-2;next.1-3;next.2-1;\
     ask.1.command.3;next.1-7;next.2-2;next.1-2;fire.0-6;next.0-11;next.2-3",
            [Holds, Holds, Holds, Violated, Holds, Pending],
        ),
        one(
            "vote-for-anybody",
            phrase!("A vote for anybody", "谁来拉票都投"),
            phrase!(
                "p2 has an empty log. p1 votes for it, though it has a committed entry itself.",
                "p2 的日志是空的。p1 自己有已提交的条目，仍投票给它。",
            ),
            "3",
            "fire.0-1;next.0-1;next.1-1;ask.0.command.1;next.0-5;next.1-2;fire.2-1;next.2-2;next.1-3;\
     fire.2-2;next.2-4;next.1-4",
            [Holds, Holds, Holds, Violated, Holds, Pending],
        ),
        one(
            "cut-always",
            phrase!("A late heartbeat cuts the log", "迟到的心跳截断日志"),
            phrase!(
                "A heartbeat from before the entry arrives after it, and p1 throws the entry away.",
                "条目之前发出的心跳后到，p1 就把条目丢掉了。",
            ),
            "3",
            "fire.0-1;next.0-1;next.1-1;ask.0.command.1;next.0-5;next.1-2;next.0-3;fire.2-1;next.2-2;\
     next.1-4;fire.2-2;next.2-4;next.1-5",
            [Holds, Holds, Holds, Violated, Holds, Pending],
        ),
        one(
            "commit-unsent",
            phrase!("Applied without a look", "看也不看就执行"),
            phrase!(
                "p1 has committed an entry, and tells p0 how far. p0 applies what it has there itself.",
                "p1 提交了一个条目，只告诉 p0 提交到哪里。p0 就执行自己在那里的条目。",
            ),
            "3",
            "fire.0-1;next.0-1;next.1-1;ask.0.command.1;fire.1-2;next.1-3;next.2-1;ask.1.command.2;next.1-7;\
     next.2-2;fire.1-5;next.1-8",
            [Holds, Holds, Holds, Holds, Violated, Pending],
        ),
        one(
            "heartbeat-unchecked",
            phrase!("A heartbeat that nobody checks", "没有人核对的心跳"),
            phrase!(
                "p1 says yes to a heartbeat, and p0 counts that as a copy of its entry.",
                "p1 对心跳回答“一致”，p0 就当它有了那个条目。",
            ),
            "3",
            "fire.0-1;next.0-1;next.1-1;ask.0.command.1;fire.0-4;next.0-7;next.1-2;fire.2-1;next.2-2;\
     next.1-3;fire.2-2;next.2-4;next.1-4",
            [Holds, Holds, Holds, Violated, Holds, Pending],
        ),
        one(
            "ack-whole-log",
            phrase!("It acknowledges too much", "确认得太多"),
            phrase!(
                "p2 acknowledges an old entry of its own, and p0 takes it for the new one.",
                "p2 确认的是自己的旧条目，p0 却当成了新条目。",
            ),
            "3",
            "fire.2-1;next.2-2;next.1-1;ask.2.command.1;fire.0-1;next.0-1;next.1-2;fire.0-2;next.0-3;\
     next.1-3;ask.0.command.2;next.0-6;next.2-7;fire.2-6;next.2-9;next.1-4",
            [Holds, Holds, Holds, Violated, Holds, Pending],
        ),
        one(
            "match-from-now",
            phrase!("An answer to an earlier question", "答的是先前的问题"),
            phrase!(
                "The answer of p1 is about an empty log. p0 counts it for the entry that it has taken since.",
                "p1 的应答针对的是空日志。p0 却算在此后收到的条目上。",
            ),
            "3",
            "fire.0-1;next.0-1;next.1-1;next.0-3;ask.0.command.1;next.1-2;fire.2-1;next.2-2;next.1-3;\
     fire.2-2;next.2-4;next.1-4",
            [Holds, Holds, Holds, Violated, Holds, Pending],
        ),
        one(
            "old-replies-count",
            phrase!("An answer from an earlier term", "来自以前任期的应答"),
            phrase!(
                "The log of p0 has changed since p1 answered. Two terms later the answer still counts.",
                "p1 应答之后，p0 的日志已经变了。两个任期之后，这个应答仍然算数。",
            ),
            "5",
            "fire.0-1;next.0-1;next.1-1;next.0-2;next.2-1;ask.0.command.1;ask.0.command.2;next.0-13;fire.2-2;\
     next.2-4;next.3-1;next.2-5;next.4-1;ask.2.command.3;next.2-10;next.0-17;fire.0-7;next.0-18;\
     next.1-3;next.0-20;next.3-2;ask.0.command.4;next.1-2;next.0-28;next.3-3;next.0-30;next.3-4;\
     next.0-19;fire.2-7;next.2-16;next.1-4;next.2-18;next.4-2",
            [Holds, Holds, Holds, Violated, Holds, Pending],
        ),
        one(
            "count-votes",
            phrase!("The network copies a vote", "网络复制了一票"),
            phrase!(
                "The vote of p1 arrives twice, and p0 leads with two votes of five.",
                "p1 的票到了两次，p0 凭五票中的两票当选。",
            ),
            "5",
            "fire.0-1;next.0-1;dup.1-1;next.1-1.1;next.1-1;fire.2-1;next.2-3;next.3-1;next.2-4;next.4-1",
            [Violated, Holds, Holds, Holds, Holds, Pending],
        ),
        one(
            "votes-survive",
            phrase!("The votes of two terms", "两个任期的票"),
            phrase!(
                "p0 adds up what it got in two terms. p4 is elected in the second of them as well.",
                "p0 把两个任期的票加在一起。p4 在第二个任期同样当选。",
            ),
            "5",
            "fire.0-1;next.0-1;next.1-1;fire.0-2;next.0-6;next.2-1;fire.4-1;fire.4-2;next.4-6;next.1-2;\
     next.4-8;next.3-1",
            [Violated, Holds, Holds, Holds, Holds, Pending],
        ),
        one(
            "vote-forgotten-on-heartbeat",
            phrase!("Who hears a leader votes again", "听到领导者就再投一次"),
            phrase!(
                "p1 hears p0, forgets that it has voted, and votes for p2 in the same term.",
                "p1 听到 p0 之后忘了自己投过票，在同一任期又投给 p2。",
            ),
            "3",
            "fire.0-1;fire.2-1;next.0-1;next.1-1;next.0-3;next.2-2;next.1-3",
            [Violated, Holds, Holds, Holds, Holds, Pending],
        ),
        one(
            "relabelled-entry",
            phrase!("An old entry under a new term", "旧条目，新任期"),
            phrase!(
                "p0 is replaced, and appends one more entry under the new term. Its log seems to match, and does not.",
                "p0 被取代，又以新任期追加了一个条目。它的日志看似一致，其实不是。",
            ),
            "3",
            "fire.0-1;next.0-1;next.1-1;fire.1-2;next.1-3;next.2-1;ask.1.command.2;next.1-7;next.2-2;\
     next.1-6;next.0-5;fire.1-5;next.1-8",
            [Holds, Holds, Violated, Holds, Violated, Pending],
        ),
    ]
}
