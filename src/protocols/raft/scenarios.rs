//! Built-in scenarios for Raft: elections, diverging logs, the extensions, course exercises, and
//! one run per seeded bug.

use super::Raft;
use crate::labels::INJECTED_BUGS_HEADING;
use bivalent_engine::check::VerdictStatus::{self, Holds, Impossible, Pending, Violated};
use bivalent_engine::run::{BuiltInScenario, Protocol, Scenario};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

const LEADERS: Phrase = phrase!("Leader election", "领导者选举");
const LOGS: Phrase = phrase!("Log replication and repair", "日志复制与修复");
const STABLE_LEADERSHIP: Phrase = phrase!("Stable leadership", "稳定的领导权");
const CLIENTS: Phrase = phrase!("Client reads", "客户端读取");
const CHANGES: Phrase = phrase!("Snapshots and membership changes", "快照与成员变更");
const EXAMS: Phrase = phrase!("Exam questions", "考试题");
const LAB: Phrase = phrase!("Course tests: MIT 6.5840, lab 3", "课程的测试：MIT 6.5840 实验 3");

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
                phrase!("A partial partition disrupts leaders", "部分网络分区使领导者不断更换"),
                phrase!(
                    "p3 reaches only p1, and p4 only p2. A server that misses the heartbeats increments the term, which deposes the leader. PreVote would check first.",
                    "p3 只连通 p1，p4 只连通 p2。收不到心跳的服务器会提高任期，迫使领导者退位。有预投票时会先询问。",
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
                phrase!("Sticking to a leader without a quorum", "失去多数派的领导者不退位"),
                phrase!(
                    "Leader p3 reaches only p0, which ignores all other servers. With CheckQuorum, the leader steps down.",
                    "领导者 p3 只连通 p0，而 p0 不理会其他服务器。启用 CheckQuorum 后，领导者会退位。",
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
            phrase!("Leadership transfer", "领导权转移"),
            phrase!(
                "p3 sends TimeoutNow, and p1 starts an election without waiting for its election timeout.",
                "p3 发送 TimeoutNow，p1 不等选举超时就发起选举。",
            ),
            STABLE_LEADERSHIP,
            scenario(&[], "60:ask.3.transfer.1", 160),
            &well(Holds),
        ),
        one(
            "clients",
            phrase!("ReadIndex: reads that bypass the log", "ReadIndex：读取不写日志"),
            phrase!(
                "Clients read and write a register. Before each read, the leader confirms that it is still the leader.",
                "客户端读写一个寄存器。每次读取，领导者都先确认自己仍是领导者。",
            ),
            CLIENTS,
            scenario(&[("clients", "index")], "", 600),
            &[Holds; 11],
        ),
        one(
            "snapshot",
            phrase!("A snapshot for a lagging follower", "给落后跟随者的快照"),
            phrase!(
                "While p0 was down, the others compacted their logs into snapshots. It catches up through InstallSnapshot.",
                "p0 停机期间，其他服务器已把日志压缩成快照。它通过安装快照（InstallSnapshot）追上。",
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
            phrase!("Two servers join, one leaves", "加入两台，移除一台"),
            phrase!(
                "p3 and p4 are added, and p0 is removed. p0 is not told and starts elections, but servers with a current leader ignore it.",
                "加入 p3 和 p4，移除 p0。p0 没有得到通知，不断发起选举；能收到领导者消息的服务器不理会它。",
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
            phrase!("A rejected vote resets the election timer", "拒绝投票也重置选举定时器"),
            phrase!(
                "p1 times out slightly earlier, but its log is too short. p2 rejects it each time and resets its own election timer.",
                "p1 总是稍早超时，可是日志太短。p2 每次拒绝之后，都重置自己的选举定时器。",
            ),
            INJECTED_BUGS_HEADING,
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
            phrase!("No reply to a stale PreVote", "过期的预投票得不到应答"),
            phrase!(
                "p2 has the longer log, p1 the higher term. p1 does not reply to p2, so p2 never learns that term.",
                "p2 的日志更长，p1 的任期更大。p1 不应答 p2，p2 也就一直不知道这个任期。",
            ),
            INJECTED_BUGS_HEADING,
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
            phrase!("A stale read from a deposed leader", "旧领导者返回过期数据"),
            phrase!(
                "p0 does not know that it was deposed. Its client reads a value from before p1 became leader.",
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
            phrase!("A new leader serves a stale read", "新领导者返回过期数据"),
            phrase!(
                "Leader p1 has the last write in its log but does not yet know that it is committed, so it returns the old value.",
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
                "p0 starts a leadership transfer to p1, times out, and trusts its lease again. But TimeoutNow was only delayed.",
                "p0 向 p1 转移领导权，超时后放弃，又相信自己的租约。其实 TimeoutNow 只是延迟了。",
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
            phrase!("A retry executes twice", "重试被执行两次"),
            phrase!(
                "The reply to p1's client is late, so it retries its write. The duplicate overwrites a newer value.",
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
            phrase!("The 2015 membership change bug", "2015 年的成员变更缺陷"),
            phrase!(
                "p0 adds p4 while p1 removes p0, and the new majorities are disjoint. Committing an entry from its own term first would have revealed the conflict to p0.",
                "p0 加入 p4，p1 移除 p0，两个新的多数派没有交集。如果先提交一个自己任期的条目，p0 就会发现冲突。",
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
            phrase!("A majority of one", "只有一台的多数派"),
            phrase!(
                "p0 has removed p2 and p1 and commits alone. They have not applied the changes and still form their own majority.",
                "p0 已移除 p2 和 p1，独自提交。它们还没有执行这些变更，仍自成一个多数派。",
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
            phrase!("Same server ID, new disk", "旧 ID，新磁盘"),
            phrase!(
                "p3 replaced p1, which restarts with an empty disk. p0 missed the change and still counts p1, which votes for any candidate.",
                "p3 替换了 p1，p1 却带着空磁盘重启。p0 错过了这次变更，仍把 p1 算作成员，而 p1 会投给任何候选人。",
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
                "The snapshot ends before p1's last entry, but p1 discards that entry too. p2 is elected without it.",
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
            phrase!("A conflict survives a snapshot", "快照之后仍有冲突条目"),
            phrase!(
                "p2 keeps a conflicting entry at the snapshot's last index. It rejects all later entries, and p0 keeps resending them.",
                "p2 在快照的最后一个索引处保留了冲突的条目，因此拒绝此后的所有条目，p0 只好一再重发。",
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
        BuiltInScenario::builder_for_properties(PROPERTIES)(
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
            phrase!("Re-election after a partition", "网络分区后重新选举"),
            phrase!(
                "Leader p0 is partitioned. The others elect p2, and p0 becomes its follower when the partition heals.",
                "领导者 p0 被网络分区隔开。其他服务器选出 p2，分区恢复后 p0 成为跟随者。",
            ),
            &[("n", "3"), ("seed", "3")],
            "20:split.0;80:join;100:ask.2.command.1",
            140,
        ),
        one(
            "lab-no-agreement",
            phrase!("Three followers disconnect", "三个跟随者断开"),
            phrase!(
                "p3 appends command 2 but cannot commit it. Command 3 gets the same index, because p0 is leader by then. Had p3 or p4 won, it would come after 2.",
                "p3 追加了命令 2，却无法提交。此后 p0 当选，命令 3 得到同一个索引。如果 p3 或 p4 当选，它就排在 2 之后。",
            ),
            &[],
            "40:ask.3.command.1;70:split.0-1-2;ask.3.command.2;150:join;200:ask.0.command.3",
            240,
        ),
        one(
            "lab-rejoin",
            phrase!("Whose commands survive?", "谁的命令能留下？"),
            phrase!(
                "While partitioned, p0 appends three commands, and p1 commits one at the same index. Then p0 rejoins and p1 is partitioned. The committed command survives.",
                "p0 在网络分区期间追加了三条命令，p1 在同一索引处提交了一条。随后 p0 重新连通，p1 被隔开，留下的是已提交的那条。",
            ),
            &[("n", "3"), ("seed", "3")],
            "20:ask.0.command.1;40:split.0;ask.0.command.2;ask.0.command.3;ask.0.command.4;80:ask.1.command.5;100:join;split.1;\
             180:join",
            230,
        ),
        one(
            "lab-backup",
            phrase!("Fast log backtracking", "日志快速回退"),
            phrase!(
                "Two servers have five entries that will be overwritten; three have five others. The course uses fifty of each. One rejection names the conflicting term, so p0 need not back up entry by entry.",
                "两台服务器有五个将被覆盖的条目，另外三台有五个不同的条目；课程里各有五十个。一次拒绝就指出冲突的任期，p0 不必逐条回退。",
            ),
            &[],
            "40:ask.3.command.1;70:split.0-1-2;ask.3.command.2;ask.3.command.3;ask.3.command.4;ask.3.command.5;ask.3.command.6;\
             150:ask.0.command.7;ask.0.command.8;ask.0.command.9;ask.0.command.10;ask.0.command.11;220:join",
            260,
        ),
        one(
            "lab-persist",
            phrase!("Who has the last command?", "谁有最后一条命令？"),
            phrase!(
                "p0 and p1 miss command 2. Then they restart, the other three crash, and only p2 restarts. It has persisted command 2, and no candidate can win without its vote.",
                "p0 和 p1 错过了命令 2。随后它们重启，另外三台崩溃，只有 p2 重启。它已持久化命令 2，没有它的票，任何候选人都无法当选。",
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
                "Each new leader receives a command while servers keep crashing and links keep failing. In the end all logs are identical.",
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
        BuiltInScenario::builder_for_properties(PROPERTIES)(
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
            phrase!("Figure 7: who could be elected?", "图 7：谁能当选？"),
            phrase!(
                "p0 has just won term 8. The other logs have missing or extra entries. Of those six servers, p1, p3 and p4 could also have won.",
                "p0 刚赢得任期 8。其他服务器的日志有的缺条目，有的多出条目。这六个当中，p1、p3 和 p4 也能当选。",
            ),
            ("7", "1114455666/111445566/1114/11144556666/111445566677/1114444/11122233333"),
            "fire.0-1;next.0-1;next.1-1;next.0-2;next.2-1;next.0-5;next.5-1",
        ),
        one(
            "exam-applied",
            phrase!("What may be applied?", "哪些条目可以执行？"),
            phrase!(
                "p0 is leader of term 4, and its entries 3 to 5 are on three of five servers. Only entries 1 and 2 may be applied: p1 can win without the rest and overwrite them.",
                "p0 是任期 4 的领导者，它的条目 3 至 5 已在五台服务器中的三台上。只有条目 1 和 2 可以执行：p1 没有其余条目也能当选，并覆盖它们。",
            ),
            ("5", "1122224/1113/11222/1/112222"),
            "fire.1-1;next.1-2;next.2-1;next.1-3;next.3-1;next.1-6;next.2-2;next.1-9;next.1-7;next.3-2;\
             next.1-10;next.1-8;next.4-1;next.1-11",
        ),
        one(
            "exam-three-requests",
            phrase!("How many RPCs until the logs match?", "日志一致需要几次请求？"),
            phrase!(
                "p1 wins term 4. p2 rejects AppendEntries twice before p1 finds the index where their logs match. p2's entry from term 3 is overwritten, but it was never committed.",
                "p1 赢得任期 4。p2 两次拒绝 AppendEntries，p1 才找到两份日志匹配的索引。p2 在任期 3 的条目被覆盖，但它从未提交。",
            ),
            ("3", "11/1222/123"),
            "fire.1-1;next.1-1;next.0-1;next.1-4;next.2-1;next.1-5;next.2-2;next.1-6;next.2-3",
        ),
        one(
            "exam-longest",
            phrase!("Does the longest log win?", "最长的日志会当选吗？"),
            phrase!(
                "p0 has the longest log but gets no votes: the other logs end in a higher term. p1 wins, and p0 loses two entries.",
                "p0 的日志最长，却一票也得不到：其他日志末尾的任期更大。p1 当选，p0 失去两个条目。",
            ),
            ("3", "567/58/58"),
            "fire.0-1;next.0-1;next.0-2;next.1-1;next.2-1;fire.1-1;next.1-2;next.0-3;next.1-4;next.0-4;next.1-6",
        ),
    ]
}

fn working() -> Vec<BuiltInScenario> {
    let one = BuiltInScenario::builder_for_properties(PROPERTIES);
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
                "The first server to time out starts an election. It becomes leader and replicates its log to the followers.",
                "最先超时的服务器发起选举。它成为领导者，把日志复制给跟随者。",
            ),
            LEADERS,
            scenario(&[], "", 60),
            well(Holds),
        ),
        beside(
            &[],
            one(
                "leader-crashes",
                phrase!("Leader crash", "领导者崩溃"),
                phrase!(
                    "The followers time out and elect a new leader. No committed entry is lost.",
                    "跟随者超时后选出新的领导者。已提交的条目不会丢失。",
                ),
                LEADERS,
                scenario(&[], "24:crash.3;71:recover.3", 79),
                well(Holds),
            ),
        ),
        one(
            "split-votes",
            phrase!("Split vote", "选票瓜分"),
            phrase!(
                "Without randomized timeouts, all servers start elections at the same time, term after term, and no candidate wins.",
                "没有随机化的超时，所有服务器每个任期都同时发起选举，没有候选人能当选。",
            ),
            LEADERS,
            scenario(&[("n", "4"), ("spread", "0"), ("jitter", "0")], "", 100),
            well(Pending),
        ),
        beside(
            &[],
            one(
                "too-few",
                phrase!("Two of three are down", "三台中两台崩溃"),
                phrase!(
                    "p0 keeps starting elections, but one vote of three is not a quorum.",
                    "p0 不断发起选举，但三票中只有自己的一票，不构成多数派。",
                ),
                LEADERS,
                scenario(&[("n", "3"), stop], "1:crash.1;crash.2", 30),
                well(Impossible),
            ),
        ),
        one(
            "old-leader",
            phrase!("An old leader rejoins", "旧领导者重新加入"),
            phrase!(
                "While partitioned, p3 still appends two commands. The others elect p2. When the partition heals, p3's two entries are overwritten.",
                "p3 在网络分区期间仍追加了两条命令。其他服务器选出 p2；分区恢复后，这两条被覆盖。",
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
                    "Figure 8: on a majority, but not committed",
                    "图 8：已复制到多数派，却未提交"
                ),
                phrase!(
                    "The entry from term 2 is on three of five servers. p0 is right not to commit it: p4 can still overwrite it, and does.",
                    "任期 2 的条目已在五台服务器中的三台上。p0 没有提交它，这是对的：p4 仍能覆盖它，后来也确实如此。",
                ),
                LOGS,
                // A crash loses the server's messages in flight, which would otherwise pile up.
                scenario(
                    &[&MANUAL[..], &[("crashes", "stable.lost.lost.lost")]].concat(),
                    FIGURE_8,
                    79,
                ),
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
            "p0 is the leader. Its second entry reaches only p1.",
            "p0 是领导者。它的第二个条目只到达了 p1。"
        ),
    ),
    (
        37,
        phrase!(
            "p2 and p3 elect p4, which appends a different entry at index 2 and crashes.",
            "p2 和 p3 选出 p4。p4 在索引 2 处追加另一个条目，随后崩溃。"
        ),
    ),
    (
        53,
        phrase!(
            "p0 is re-elected and replicates its entry to p2. Three of five have it, but it is from an old term, so it is not committed.",
            "p0 再次当选，把自己的条目复制到 p2。五个中已有三个有它，但任期还是旧的：它没有提交。"
        ),
    ),
    (
        79,
        phrase!(
            "p4's last entry has a higher term. So p4 is elected and overwrites p0's entry.",
            "p4 最后一个条目的任期更大，所以 p4 当选，覆盖了 p0 的条目。"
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
        BuiltInScenario::builder_for_properties(PROPERTIES)(
            name,
            title,
            about,
            INJECTED_BUGS_HEADING,
            scenario(&set, interventions, at),
            statuses,
        )
    };
    vec![
        one(
            "count-old-terms",
            phrase!("Committing an old term's entry", "提交以前任期的条目"),
            phrase!(
                "p0 is re-elected, replicates its old entry to p1, and considers it committed. p2 is elected without it.",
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
            phrase!("A forgotten vote", "投票未持久化"),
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
            phrase!("A forgotten term", "任期未持久化"),
            phrase!(
                "After a restart, p1 follows the deposed leader again and overwrites a committed entry.",
                "p1 重启后又跟随旧的领导者，覆盖了一个已提交的条目。",
            ),
            "3",
            "fire.0-1;next.0-1;next.1-1;ask.0.command.1;fire.2-1;next.2-2;next.1-2;fire.2-2;next.2-4;\
     next.1-3;ask.2.command.2;next.2-8;next.1-4;crash.1;recover.1;next.0-5;next.1-5",
            [Holds, Holds, Holds, Holds, Violated, Pending],
        ),
        one(
            "answer-before-disk",
            phrase!("Acknowledged but not persisted", "确认了，却没有持久化"),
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
                "p0's log is longer but less up to date, and lacks a committed entry. p2 still votes for it.",
                "p0 的日志更长，却更旧，还缺少已提交的条目。p2 仍投票给它。",
            ),
            "3",
            "fire.0-1;next.0-1;next.1-1;ask.0.command.1;ask.0.command.2;fire.1-2;next.1-3;next.2-1;\
     ask.1.command.3;next.1-7;next.2-2;next.1-2;fire.0-6;next.0-11;next.2-3",
            [Holds, Holds, Holds, Violated, Holds, Pending],
        ),
        one(
            "vote-for-anybody",
            phrase!("No election restriction", "没有选举限制"),
            phrase!(
                "p2 has an empty log. p1 votes for it, although p1 has a committed entry.",
                "p2 的日志是空的。p1 自己有已提交的条目，仍投票给它。",
            ),
            "3",
            "fire.0-1;next.0-1;next.1-1;ask.0.command.1;next.0-5;next.1-2;fire.2-1;next.2-2;next.1-3;\
     fire.2-2;next.2-4;next.1-4",
            [Holds, Holds, Holds, Violated, Holds, Pending],
        ),
        one(
            "cut-always",
            phrase!("A late heartbeat truncates the log", "迟到的心跳截断日志"),
            phrase!(
                "A heartbeat sent before an entry arrives after it, and p1 deletes the entry.",
                "条目之前发出的心跳后到，p1 就把条目丢掉了。",
            ),
            "3",
            "fire.0-1;next.0-1;next.1-1;ask.0.command.1;next.0-5;next.1-2;next.0-3;fire.2-1;next.2-2;\
     next.1-4;fire.2-2;next.2-4;next.1-5",
            [Holds, Holds, Holds, Violated, Holds, Pending],
        ),
        one(
            "commit-unsent",
            phrase!("Applying an unchecked entry", "执行未经核对的条目"),
            phrase!(
                "p1 commits an entry and sends p0 its commit index. p0 applies its own, different entry at that index.",
                "p1 提交了一个条目，把提交索引告诉 p0。p0 却执行了自己在该索引处的另一个条目。",
            ),
            "3",
            "fire.0-1;next.0-1;next.1-1;ask.0.command.1;fire.1-2;next.1-3;next.2-1;ask.1.command.2;next.1-7;\
     next.2-2;fire.1-5;next.1-8",
            [Holds, Holds, Holds, Holds, Violated, Pending],
        ),
        one(
            "heartbeat-unchecked",
            phrase!("An unchecked heartbeat", "不做一致性检查的心跳"),
            phrase!(
                "p1 accepts a heartbeat without the consistency check, and p0 counts its entry as replicated.",
                "p1 不做一致性检查就接受心跳，p0 便认为条目已复制到 p1。",
            ),
            "3",
            "fire.0-1;next.0-1;next.1-1;ask.0.command.1;fire.0-4;next.0-7;next.1-2;fire.2-1;next.2-2;\
     next.1-3;fire.2-2;next.2-4;next.1-4",
            [Holds, Holds, Holds, Violated, Holds, Pending],
        ),
        one(
            "ack-whole-log",
            phrase!("Acknowledging too much", "确认得太多"),
            phrase!(
                "p2 acknowledges an old entry of its own, and p0 mistakes it for the new one.",
                "p2 确认的是自己的旧条目，p0 却当成了新条目。",
            ),
            "3",
            "fire.2-1;next.2-2;next.1-1;ask.2.command.1;fire.0-1;next.0-1;next.1-2;fire.0-2;next.0-3;\
     next.1-3;ask.0.command.2;next.0-6;next.2-7;fire.2-6;next.2-9;next.1-4",
            [Holds, Holds, Holds, Violated, Holds, Pending],
        ),
        one(
            "match-from-now",
            phrase!("matchIndex from a stale reply", "按过期应答更新 matchIndex"),
            phrase!(
                "p1's reply refers to an empty log. p0 counts it for an entry that it has appended since.",
                "p1 的应答针对的是空日志。p0 却把它算在此后追加的条目上。",
            ),
            "3",
            "fire.0-1;next.0-1;next.1-1;next.0-3;ask.0.command.1;next.1-2;fire.2-1;next.2-2;next.1-3;\
     fire.2-2;next.2-4;next.1-4",
            [Holds, Holds, Holds, Violated, Holds, Pending],
        ),
        one(
            "old-replies-count",
            phrase!("A reply from an earlier term", "来自以前任期的应答"),
            phrase!(
                "p0's log has changed since p1 replied. Two terms later, the stale reply still counts.",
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
            phrase!("A duplicated vote", "重复的选票"),
            phrase!(
                "p1's vote arrives twice, and p0 becomes leader with two votes of five.",
                "p1 的票到了两次，p0 凭五票中的两票当选。",
            ),
            "5",
            "fire.0-1;next.0-1;dup.1-1;next.1-1.1;next.1-1;fire.2-1;next.2-3;next.3-1;next.2-4;next.4-1",
            [Violated, Holds, Holds, Holds, Holds, Pending],
        ),
        one(
            "votes-survive",
            phrase!("Votes from two terms", "两个任期的票"),
            phrase!(
                "p0 adds up its votes from two terms. p4 is also elected in the second term.",
                "p0 把两个任期的票加在一起。p4 在第二个任期同样当选。",
            ),
            "5",
            "fire.0-1;next.0-1;next.1-1;fire.0-2;next.0-6;next.2-1;fire.4-1;fire.4-2;next.4-6;next.1-2;\
     next.4-8;next.3-1",
            [Violated, Holds, Holds, Holds, Holds, Pending],
        ),
        one(
            "vote-forgotten-on-heartbeat",
            phrase!("A heartbeat clears votedFor", "心跳清除了 votedFor"),
            phrase!(
                "p1 receives a heartbeat from p0, forgets its vote, and votes for p2 in the same term.",
                "p1 收到 p0 的心跳后忘了自己投过票，在同一任期又投给 p2。",
            ),
            "3",
            "fire.0-1;fire.2-1;next.0-1;next.1-1;next.0-3;next.2-2;next.1-3",
            [Violated, Holds, Holds, Holds, Holds, Pending],
        ),
        one(
            "relabelled-entry",
            phrase!("An old entry under a new term", "旧条目，新任期"),
            phrase!(
                "p0 is deposed but appends one more entry under the new term. Its log passes the consistency check, yet differs.",
                "p0 已被取代，却又以新任期追加了一个条目。它的日志能通过一致性检查，内容却不同。",
            ),
            "3",
            "fire.0-1;next.0-1;next.1-1;fire.1-2;next.1-3;next.2-1;ask.1.command.2;next.1-7;next.2-2;\
     next.1-6;next.0-5;fire.1-5;next.1-8",
            [Holds, Holds, Violated, Holds, Violated, Pending],
        ),
    ]
}
