//! Built-in scenarios for PBFT: normal runs, Byzantine behaviours, the limits of the guarantee, and
//! one run per seeded bug.

use super::Pbft;
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::{BuiltInScenario, Protocol, Scenario};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

const WORKING: Phrase = phrase!("Normal operation and recovery", "正常流程与恢复");
const BYZANTINE: Phrase = phrase!("Byzantine faults within f", "不超过 f 个拜占庭节点");
const LIMITS: Phrase = phrase!("Limits of the guarantees", "保证的边界");
const BROKEN: Phrase = phrase!("Injected bugs", "注入的缺陷");

/// The property names, in the order of the monitors.
const PROPERTIES: [&str; 8] = [
    "agreement",
    "order",
    "validity",
    "exactly-once",
    "replies",
    "termination",
    "bounded",
    "assumptions",
];

/// Returns expected statuses in which every property holds, apart from `except`.
fn all_but(except: &[(&'static str, VerdictStatus)]) -> Vec<(&'static str, VerdictStatus)> {
    let status = |property| {
        let found = except.iter().find(|(name, _)| *name == property);
        found.map_or(VerdictStatus::Holds, |(_, status)| *status)
    };
    PROPERTIES.iter().map(|property| (*property, status(*property))).collect()
}

/// Builds a scenario from parameters in link syntax (`n=7&f=2`) and interventions, to be checked at
/// step `at`.
fn scenario(set: &str, interventions: &str, at: u32) -> Scenario {
    let set: Vec<_> = set.split('&').filter_map(|field| field.split_once('=')).collect();
    Pbft.scripted_scenario(&set, interventions, at)
}

/// A scenario's (name, title, description).
type ScenarioHeader = (&'static str, Phrase, Phrase);

fn built_in(
    idea: Phrase,
    (name, title, about): ScenarioHeader,
    scenario: Scenario,
    except: &[(&'static str, VerdictStatus)],
) -> BuiltInScenario {
    BuiltInScenario::new(name, title, about, idea, scenario, all_but(except))
}

pub fn all() -> Vec<BuiltInScenario> {
    working().into_iter().chain(byzantine()).chain(limits()).chain(seeded_bugs()).collect()
}

fn working() -> Vec<BuiltInScenario> {
    let one = |header, set, interventions, at| {
        built_in(WORKING, header, scenario(set, interventions, at), &[])
    };
    let catches_up = |mut one: BuiltInScenario| {
        one.expect.push(("totality", VerdictStatus::Holds));
        one
    };
    vec![
        one(
            (
                "one-request",
                phrase!("One request", "一个请求"),
                phrase!(
                    "Pre-prepare, prepare, commit: 29 messages among four replicas and a client.",
                    "预准备、准备、提交：四个副本与一个客户端之间共 29 条消息。",
                ),
            ),
            "",
            "",
            29,
        ),
        one(
            (
                "seven-replicas",
                phrase!(
                    "Seven replicas tolerate two Byzantine faults",
                    "七个副本，容忍两个拜占庭节点"
                ),
                phrase!("2n² - n + 1 messages: 92.", "2n² - n + 1 条消息：92 条。"),
            ),
            "n=8",
            "",
            92,
        ),
        one(
            (
                "silent-backup",
                phrase!("A silent backup", "沉默的备份节点"),
                phrase!(
                    "One of four replicas sends nothing, and the other three form a quorum: the paper's Figure 1.",
                    "四个副本中有一个不发消息，其余三个仍达到法定人数：论文的图 1。",
                ),
            ),
            "",
            "turn.3.silent",
            23,
        ),
        one(
            (
                "view-change",
                phrase!("The primary crashes", "主节点崩溃"),
                phrase!(
                    "The backups time out and move to the next primary with a view change. The old one restarts later.",
                    "备份节点超时，通过视图切换换用下一个主节点；旧主节点稍后重启。",
                ),
            ),
            "requests=3",
            "13:crash.0;58:recover.0",
            151,
        ),
        one(
            (
                "gap",
                phrase!("A null request fills a gap", "用空请求填补空缺"),
                phrase!(
                    "One pre-prepare reached no backup, but the next one did. The new view must not leave a gap.",
                    "一条预准备消息没有送达任何备份节点，下一条却送达了：新视图不能留下空缺。",
                ),
            ),
            "n=6&clients=2&jitter=0",
            "2:drop.0-1;drop.0-2;drop.0-3;14:crash.0",
            136,
        ),
        catches_up(one(
            (
                "checkpoints",
                phrase!("Checkpoints and state transfer", "检查点与状态传输"),
                phrase!(
                    "A replica is partitioned while the others discard their old logs, so it needs a state transfer.",
                    "一个副本处于网络分区期间，其他副本丢弃了旧日志，它只能靠状态传输追上。",
                ),
            ),
            "requests=12",
            "split.3;137:join",
            330,
        )),
        one(
            (
                "tentative",
                phrase!("Tentative execution", "试探执行"),
                phrase!(
                    "Requests execute as soon as they are prepared: four message delays instead of five.",
                    "已准备（prepared）即执行：四次消息延迟而不是五次。",
                ),
            ),
            "tentative=on",
            "",
            29,
        ),
        one(
            (
                "read-only",
                phrase!("Read-only requests", "只读请求"),
                phrase!(
                    "A read goes to all replicas, which reply at once: two message delays.",
                    "读请求发给所有副本并立即返回：两次消息延迟。",
                ),
            ),
            "n=6&clients=2&reads=on",
            "ask.4.get-a;ask.5.get-a",
            76,
        ),
    ]
}

fn byzantine() -> Vec<BuiltInScenario> {
    let one = |header, set, interventions, at| {
        built_in(BYZANTINE, header, scenario(set, interventions, at), &[])
    };
    vec![
        one(
            (
                "two-tongues",
                phrase!("An equivocating primary", "发送矛盾提议的主节点"),
                phrase!(
                    "It proposes a different request to each half. With 3f+1 replicas, at most one can be prepared.",
                    "它向两半副本提议不同的请求；有 3f+1 个副本时，最多只有一个能成为已准备的。",
                ),
            ),
            "n=6&clients=2",
            "turn.0.equivocate",
            220,
        ),
        one(
            (
                "by-hand",
                phrase!("A forged message", "手动伪造消息"),
                phrase!(
                    "One of three pre-prepares is forged to name another request. Other processes' signatures cannot be forged.",
                    "三条预准备消息中的一条被改成另一个请求。其他进程的签名则无法伪造。",
                ),
            ),
            "n=6&clients=2&jitter=0",
            "turn.0.hand;4:forge.0-3.request.4",
            120,
        ),
        one(
            (
                "two-bad-primaries",
                phrase!("Two faulty primaries in a row", "连续两个作恶的主节点"),
                phrase!(
                    "With f = 2 the third one must be correct, and the request survives.",
                    "f = 2 时第三个必定正确，请求保留了下来。",
                ),
            ),
            "n=8",
            "turn.0-1.silent",
            292,
        ),
        one(
            (
                "starved",
                phrase!("A primary that starves a client", "让客户端饥饿的主节点"),
                phrase!(
                    "It serves every client but one. The backups, which also received the request, replace it.",
                    "它只为其他客户端服务；同样收到请求的备份节点把它换掉。",
                ),
            ),
            "n=6&clients=2",
            "turn.0.starve",
            129,
        ),
        one(
            (
                "just-in-time",
                phrase!("Just below the timeout", "刚好不超时"),
                phrase!(
                    "A primary that stays just below the timeout is never replaced. The service is correct, but slow.",
                    "主节点慢到极限却不超时，就永远不会被换掉：服务正确，但很慢。",
                ),
            ),
            "requests=3",
            "turn.0.slow",
            103,
        ),
        one(
            (
                "wrong-digests",
                phrase!("Mismatched digests", "不匹配的摘要"),
                phrase!(
                    "A request whose digest does not match is never prepared.",
                    "摘要与请求不符，就不会被准备。",
                ),
            ),
            "",
            "turn.0.digest",
            84,
        ),
        // The crashed primary counts as faulty, like the Byzantine replica. Progress is then not
        // guaranteed, but it happens here.
        built_in(
            BYZANTINE,
            (
                "liar-in-view-change",
                phrase!("A forged VIEW-CHANGE", "伪造的视图切换消息"),
                phrase!(
                    "A Byzantine replica hides what it prepared. The others' certificates suffice, and it cannot forge any.",
                    "拜占庭节点隐瞒已准备的请求。有其他副本的证书就够了，而它无法伪造证书。",
                ),
            ),
            scenario("requests=2", "turn.2.lie;14:crash.0", 102),
            &[("assumptions", VerdictStatus::Pending)],
        ),
        one(
            (
                "liar-with-macs",
                phrase!("A forged VIEW-CHANGE with MACs", "使用 MAC 时伪造视图切换"),
                phrase!(
                    "With MACs, a Byzantine replica claims that null was prepared last. No other replica pre-prepared it, so condition A2 rejects it.",
                    "使用 MAC 时，拜占庭节点声称最后已准备的是空请求。其他副本都没见过这个提议：条件 A2 将其拒绝。",
                ),
            ),
            "requests=2&jitter=0&auth=macs",
            "turn.3.lie;24:cut.0-1;cut.0-2;cut.0-3;cut.1-2;cut.1-3;cut.1-0;59:join;\
             cut.1-2;cut.1-3;cut.1-0;129:join",
            400,
        ),
        one(
            (
                "corrupt-checkpoints",
                phrase!("Corrupt checkpoints", "损坏的检查点"),
                phrase!(
                    "2f+1 matching digests outvote the corrupt one.",
                    "2f+1 个一致的摘要足以否决损坏的那个。",
                ),
            ),
            "requests=8",
            "turn.2.checkpoint",
            257,
        ),
        one(
            (
                "wrong-replies",
                phrase!("Wrong replies", "错误的应答"),
                phrase!(
                    "The client waits for f+1 matching replies.",
                    "客户端等待 f+1 个一致的应答。",
                ),
            ),
            "",
            "turn.0.reply",
            30,
        ),
        one(
            (
                "replayed",
                phrase!("Replayed messages", "旧消息重放"),
                phrase!(
                    "Views, sequence numbers and timestamps make replayed messages harmless.",
                    "视图、序号与时间戳使旧消息毫无用处。",
                ),
            ),
            "requests=3",
            "turn.2.replay",
            142,
        ),
        one(
            (
                "colluders",
                phrase!("Two of seven collude", "七个中的两个合谋者"),
                phrase!(
                    "A Byzantine primary and backup collude and equivocate, but are one replica short of two quorums.",
                    "拜占庭主节点与一个备份节点合谋，对两半都投票；但还差一个副本才能凑出两个法定人数。",
                ),
            ),
            "n=9&clients=2",
            "turn.0-1.collude",
            1103,
        ),
        one(
            (
                "two-faced-client",
                phrase!("An equivocating client", "发送矛盾请求的客户端"),
                phrase!(
                    "It signs two requests with one timestamp. However many clients are faulty, they cannot make correct \
                     replicas disagree.",
                    "它用同一个时间戳签署两个请求。出错的客户端再多，也无法让正确的副本产生分歧。",
                ),
            ),
            "n=6&clients=2",
            "turn.4.equivocate;ask.4.put-a.3;ask.4.put-b.3",
            143,
        ),
        one(
            (
                "unreadable-macs",
                phrase!(
                    "Authenticators that only the primary can check",
                    "只有主节点能验证的认证码"
                ),
                phrase!(
                    "The price of MACs: a faulty client can make the backups suspect a correct primary.",
                    "MAC 的代价：一个出错的客户端就能让备份节点怀疑正确的主节点。",
                ),
            ),
            "n=6&clients=2&auth=macs",
            "turn.5.unreadable;ask.5.put-a.3;ask.4.put-b.3",
            400,
        ),
    ]
}

fn limits() -> Vec<BuiltInScenario> {
    let off = ("assumptions", VerdictStatus::Impossible);
    let violated = |property| (property, VerdictStatus::Violated);
    let pending = ("termination", VerdictStatus::Pending);
    let one = |header, set, interventions, at, except: &[_]| {
        built_in(LIMITS, header, scenario(set, interventions, at), except)
    };
    let parted = [violated("agreement"), violated("order"), pending, off];
    vec![
        one(
            (
                "three-replicas",
                phrase!("Three replicas, one Byzantine", "三个副本，一个拜占庭节点"),
                phrase!(
                    "The same attack as with four replicas: now the two correct ones commit different requests.",
                    "与四个副本时相同的攻击：这一次，两个正确的副本提交了不同的请求。",
                ),
            ),
            "n=5&clients=2&f=1&quorum=live",
            "turn.0.equivocate",
            10,
            &parted,
        ),
        one(
            (
                "three-replicas-stuck",
                phrase!("Three replicas and the larger quorum", "三个副本与更大的法定人数"),
                phrase!(
                    "Safe again, but not live: one silent replica blocks progress forever.",
                    "恢复了安全性，却失去活性：一个沉默的副本就能让系统永远停滞。",
                ),
            ),
            "n=5&clients=2&f=1",
            "turn.2.silent",
            300,
            &[pending, off],
        ),
        one(
            (
                "six-replicas",
                phrase!("Six replicas, two of them collude", "六个副本，两个合谋者"),
                phrase!("3f replicas are also too few for f = 2.", "f = 2 时 3f 个副本同样太少。",),
            ),
            "n=8&clients=2&f=2&quorum=live",
            "turn.0-1.collude",
            71,
            &parted,
        ),
        BuiltInScenario {
            control: Some(scenario("interval=1", "turn.0.exclude", 300)),
            ..one(
                (
                    "left-out",
                    phrase!("The price of fast reads", "快速读取的代价"),
                    phrase!(
                        "Writes then need replies from three of four replicas. A Byzantine one ignores one replica and the client, which waits forever.",
                        "这时写入需要四个副本中三个的应答：拜占庭节点只要无视一个副本和客户端，客户端就会永远等待。",
                    ),
                ),
                "reads=on",
                "turn.0.exclude",
                300,
                &[pending, off],
            )
        },
        one(
            (
                "too-many-traitors",
                phrase!("Two Byzantine replicas of four", "四个中有两个拜占庭节点"),
                phrase!(
                    "One fault more than f: safety is no longer guaranteed, even before a property is violated.",
                    "故障数比 f 多一个：即使还没有违反任何性质，安全性也已没有保证。",
                ),
            ),
            "n=6&clients=2",
            "turn.0-1.collude",
            65,
            &parted,
        ),
    ]
}

fn seeded_bugs() -> Vec<BuiltInScenario> {
    let violated = |property| (property, VerdictStatus::Violated);
    let pending = ("termination", VerdictStatus::Pending);
    let parted = [violated("agreement"), violated("order"), pending];
    let apart = [violated("agreement"), pending];
    let one = |header: ScenarioHeader, set: &str, interventions, at, except: &[_]| {
        let set = format!("{set}&bug={}", header.0);
        built_in(BROKEN, header, scenario(&set, interventions, at), except)
    };
    vec![
        one(
            (
                "commit-on-prepared",
                phrase!("Without the commit phase", "没有提交阶段"),
                phrase!(
                    "One replica executes a request that only it has prepared. The next view does not include it.",
                    "一个副本执行了只有它知道已准备的请求；下一个视图并不知情。",
                ),
            ),
            "n=6&clients=2&jitter=0",
            "cut.1-0;cut.2-0;cut.1-2;cut.2-1;cut.3-1;cut.3-2;8:delay.0-1.60;16:split.3;40:join;\
             split.3",
            71,
            &parted,
        ),
        one(
            (
                "quorum-off-by-one",
                phrase!("Quorum off by one", "少一个的法定人数"),
                phrase!(
                    "The pre-prepare counts as an extra vote, so two quorums may intersect only in the Byzantine replica.",
                    "预准备消息多算了一票：两个法定人数的交集可能只有那个拜占庭节点。",
                ),
            ),
            "n=6&clients=2",
            "turn.0.equivocate",
            14,
            &parted,
        ),
        one(
            (
                "not-highest-view",
                phrase!("The oldest certificate wins", "采用了最旧的证书"),
                phrase!(
                    "One sequence number has two certificates. The later one was committed, but the new view adopts the earlier.",
                    "同一序号有两份证书：较晚的视图已做出决定，却采用了较早的。",
                ),
            ),
            "n=6&clients=2&jitter=0&requests=2&interval=100&window=200",
            "cut.1-0;cut.2-0;cut.1-2;cut.2-1;cut.3-1;cut.3-2;8:delay.0-1.60;16:split.3;39:join;\
             split.3;87:crash.1;118:join",
            192,
            &apart,
        ),
        one(
            (
                "drop-prepared",
                phrase!("Prepared certificates dropped", "丢弃已准备证书"),
                phrase!(
                    "The next view prepares nothing, so the view after it loses a committed request.",
                    "下一个视图没有已准备的请求，再下一个视图便忘了已提交的请求。",
                ),
            ),
            "n=6&clients=2&jitter=0",
            "2:delay.0-2.40;25:split.0;split.1;split.2;heal.0-3;heal.1-3;heal.2-3;53:split.3;\
             65:join;split.3;88:split.0;split.1;split.2;107:join;split.3",
            162,
            &parted,
        ),
        one(
            (
                "no-recompute",
                phrase!("An unverified NEW-VIEW", "未经验证的新视图"),
                phrase!(
                    "The new primary is Byzantine and replaces a committed request with null. No backup checks this.",
                    "新主节点是拜占庭节点，把已提交的请求换成空请求，却没有备份节点核对。",
                ),
            ),
            "requests=2&jitter=0",
            "turn.1.hand;24:split.0;48:join;53:forge.1-15.null.1;forge.1-16.null.1;\
             forge.1-17.null.1",
            90,
            &apart,
        ),
        one(
            (
                "no-water-marks",
                phrase!("Without water marks", "没有水位"),
                phrase!(
                    "A primary assigns sequence number 1000, and the backups accept it.",
                    "主节点给出序号 1000，备份节点照单全收。",
                ),
            ),
            "",
            "turn.0.hand;3:forge.0-1.place.1000;forge.0-2.place.1000;forge.0-3.place.1000",
            6,
            &[violated("bounded"), pending],
        ),
        one(
            (
                "no-join",
                phrase!("A stalled view change", "停滞的视图切换"),
                phrase!(
                    "A replica that never received the request does not join the view change, which needs it for a quorum.",
                    "没有收到请求的副本不加入视图切换，而少了它就达不到法定人数。",
                ),
            ),
            "",
            "turn.0.silent;cut.4-3",
            250,
            &[pending],
        ),
        one(
            (
                "timer-reset",
                phrase!("Any request resets the timer", "任何请求都重置定时器"),
                phrase!(
                    "As long as one client is served, no backup notices that the other is starved.",
                    "只要一个客户端得到服务，就没有备份节点发现另一个处于饥饿状态。",
                ),
            ),
            "n=6&clients=2&timeout=400",
            "turn.0.starve;ask.5.add-a.1;ask.5.add-a.2;ask.5.add-a.3;ask.5.add-a.4;ask.5.add-a.5;\
             ask.5.add-a.6;ask.5.add-a.7;ask.5.add-a.8",
            362,
            &[pending],
        ),
        one(
            (
                "first-reply",
                phrase!("The first reply is accepted", "接受第一个应答"),
                phrase!("That reply came from a Byzantine replica.", "这个应答来自拜占庭节点。",),
            ),
            "",
            "turn.0.reply",
            27,
            &[violated("replies")],
        ),
        one(
            (
                "no-null",
                phrase!("An unfilled gap", "未填补的空缺"),
                phrase!(
                    "Requests after the gap can never be executed.",
                    "空缺之后的请求永远无法执行。",
                ),
            ),
            "n=6&clients=2&jitter=0",
            "2:drop.0-1;drop.0-2;drop.0-3;14:crash.0",
            700,
            &[pending],
        ),
        one(
            (
                "unchecked-digest",
                phrase!("An unchecked digest", "未经检查的摘要"),
                phrase!(
                    "One backup receives a different request with the same pre-prepare, and the states diverge.",
                    "一个备份节点收到同样的预准备消息，附带的却是另一个请求：状态从此分叉。",
                ),
            ),
            "n=6&clients=2",
            "turn.0.hand;4:forge.0-3.body.4",
            43,
            &[violated("order"), pending],
        ),
        one(
            (
                "believe-claims",
                phrase!("Claims without proof", "没有证明的声称"),
                phrase!(
                    "With MACs and without condition A2, one Byzantine replica undoes a committed request.",
                    "使用 MAC 又没有条件 A2 时，一个拜占庭节点就能推翻已提交的请求。",
                ),
            ),
            "requests=2&jitter=0&auth=macs",
            "turn.3.lie;24:cut.0-1;cut.0-2;cut.0-3;cut.1-2;cut.1-3;cut.1-0;59:join;\
             cut.1-2;cut.1-3;cut.1-0;129:join",
            187,
            &apart,
        ),
        one(
            (
                "no-forward-timer",
                phrase!("Forwarding without a timer", "转发时不启动定时器"),
                phrase!(
                    "A backup that starts no timer never finds out that the primary ignores a client.",
                    "不启动定时器的备份节点，永远不会发现主节点无视了某个客户端。",
                ),
            ),
            "",
            "turn.0.starve",
            200,
            &[pending],
        ),
        // p0's messages about the write are delayed, and Byzantine p1 first confirms the write and
        // then denies it.
        one(
            (
                "cheap-reads",
                phrase!("A read that misses a write", "读不到已完成的写入"),
                phrase!(
                    "p4 knows that a := 7 has completed. Then p5 reads a and gets 0: a stale read.",
                    "p4 已知 a := 7 完成。随后 p5 读取 a，得到的却是 0。",
                ),
            ),
            "n=6&clients=2&requests=0&reads=on&jitter=0",
            "turn.1.hand;ask.4.put-a.7;12:cut.1-2;cut.1-3;slow.0-2.400;slow.0-3.400;32:ask.5.get-a;\
             36:forge.1-8.result.0",
            41,
            &[violated("replies"), ("assumptions", VerdictStatus::Pending)],
        ),
        one(
            (
                "stay-in-view",
                phrase!("Still active in the old view", "仍参与旧视图"),
                phrase!(
                    "Replicas that have sent VIEW-CHANGE keep committing in the old view.",
                    "已经要求切换视图的副本，仍在旧视图中提交。",
                ),
            ),
            "n=6&clients=2&jitter=0",
            "2:drop.0-1;7:hold.2-1;hold.2-3;hold.3-1;hold.3-3;cut.2-0;cut.3-0;cut.2-3;cut.3-2;\
             cut.0-1;71:hold.1-19;hold.1-20;hold.1-21;join;release.2-1;release.2-3;release.3-1;\
             release.3-3;92:release.1-19;release.1-20;release.1-21",
            141,
            &apart,
        ),
    ]
}
