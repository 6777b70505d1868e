//! Tests that the explanations of verdicts are true and name their witness steps.

use bivalent::check::{PropertyVerdict, VerdictClaim, VerdictStatus};
use bivalent::protocols::{AnyProcess, AnyProtocol};
use bivalent::run::{ProtocolText, TimeMachine};
use bivalent::session::{Link, open};
use bivalent::sim::{Engine, KeyedRng, ProcessId, RngStream};
use bivalent::words::Language::{Chinese, English};
use bivalent_testing::sample_size;

/// Returns a property's verdict at the link's current step, in English and in Chinese.
fn verdicts(link: &str, property: &str) -> [PropertyVerdict; 2] {
    let mut session = open(link).unwrap_or_else(|error| panic!("{link}: {error}"));
    let at = session.view(English).target;
    session.seek(at);
    [English, Chinese].map(|language| {
        let mut all = session.verdicts(language).into_iter();
        all.find(|(name, _)| *name == property).expect("there is this lane").1
    })
}

/// Asserts that a verdict's explanation contains the expected text in both languages, and none of
/// `forbidden`.
#[track_caller]
fn assert_reason(
    link: &str,
    property: &str,
    (english, chinese): (&str, &str),
    forbidden: &[&str],
) -> PropertyVerdict {
    let [here, there] = verdicts(link, property);
    assert!(here.why.contains(english), "{link}: no `{english}` in: {}", here.why);
    assert!(there.why.contains(chinese), "{link}: no `{chinese}` in: {}", there.why);
    for word in forbidden {
        assert!(!here.why.contains(word), "{link}: `{word}` in: {}", here.why);
    }
    here
}

#[test]
fn chosen_value_is_final_only_while_disks_survive() {
    let run = "#v1/paxos?n=3&crashes=amnesia.lost.kept.lost&proposers=1";
    let (only, but) = ("later ballots can only choose X", "As long as no disk is lost");
    assert_reason(
        &format!("{run}&at=14"),
        "agreement",
        (but, "只要没有磁盘数据丢失"),
        &["remembers"],
    );
    assert_reason(&format!("{run}&at=14"), "agreement", (only, "只能选定 X"), &[]);
    // Even with stable storage, a user can recover a process without its disk.
    assert_reason(
        "#v1/paxos?n=3&proposers=1&at=14",
        "agreement",
        (but, "只要没有磁盘数据丢失"),
        &[],
    );
    // Under crash-stop, no process recovers, so none loses its state.
    assert_reason(
        "#v1/paxos?n=3&proposers=1&crashes=stop&at=14",
        "agreement",
        (only, "只能选定 X"),
        &[but],
    );
}

#[test]
fn agreement_violation_names_the_lost_disk() {
    let run = "#v1/paxos?n=3&crashes=amnesia.lost.kept.lost&proposers=1&do=15:crash.1;crash.2;recover.1;\
               recover.2;split.0;ask.1.propose.9&at=29";
    let verdict = assert_reason(
        run,
        "agreement",
        ("p1 (step 17) had lost its disk", "p1（第 17 步）"),
        &["p2 ("],
    );
    assert_eq!(verdict.status, VerdictStatus::Violated);
    assert!(verdict.witness.contains(&17), "{verdict:?}");
}

#[test]
fn impossible_termination_names_its_witness_steps() {
    let run = "#v1/paxos?n=3&crashes=stop&do=1:crash.0;crash.1&at=2";
    let verdict = assert_reason(run, "termination", ("only one is left", "只剩下 1 个"), &[]);
    assert_eq!((verdict.status, verdict.witness), (VerdictStatus::Impossible, vec![1, 2]));
    let votes = "#v1/attempts?n=4&rule=vote-once&proposers=2&crashes=stop&at=24";
    let verdict =
        assert_reason(votes, "termination", ("no process votes twice", "每个进程只投一次"), &[]);
    assert_eq!((verdict.status, verdict.witness.len()), (VerdictStatus::Impossible, 4));
    let replicas = "#v1/pbft?crashes=stop&do=1:crash.1;crash.2&at=60";
    let verdict = assert_reason(
        replicas,
        "termination",
        ("p1 and p2 crashed permanently", "p1 和 p2 已永久崩溃"),
        &[],
    );
    assert_eq!((verdict.status, verdict.witness), (VerdictStatus::Impossible, vec![1, 2]));
}

#[test]
fn termination_reason_mentions_a_possible_resend() {
    let run = "#v1/attempts?do=crash.1;11:recover.1;14:ask.0.propose.1";
    let why = ("p0 only if asked to resend", "p0 收到重传请求才会再发");
    assert_reason(&format!("{run}&at=14"), "termination", why, &["crash"]);
    let asked = format!("{run};ask.0.repeat&at=40");
    assert_eq!(verdicts(&asked, "termination")[0].status, VerdictStatus::Holds);
}

#[test]
fn termination_reason_names_a_held_message() {
    let run = "#v1/attempts?n=2&proposers=1&rule=first&do=1:hold.0-1&at=1";
    let why = ("messages from p0 are held", "p0 发来的消息被挂起");
    assert_reason(run, "termination", why, &[]);
}

#[test]
fn dls_survivor_can_decide_only_with_the_one_is_enough_bug() {
    let run = "#v1/dls?n=2&seed=1206021766&schedule=async&crashes=stop.lost.lost.lost&jitter=0&do=crashduring.0.2&at=3";
    let status = |link: &str| verdicts(link, "termination")[0].status;
    assert_eq!(status(run), VerdictStatus::Impossible);
    assert_eq!(status(&format!("{run}&bug=one-is-enough")), VerdictStatus::Pending);
}

#[test]
fn blocked_store_names_the_responsible_crashes() {
    let many = "too many";
    let run = "#v1/primary-backup?n=3&crashes=stop.lost.kept.lost&do=12:crash.0&at=60";
    let verdict = assert_reason(
        run,
        "termination",
        ("the primary p0 crashed permanently", "主节点 p0"),
        &[many],
    );
    assert_eq!((verdict.status, verdict.witness), (VerdictStatus::Impossible, vec![12]));
    let backup =
        "#v1/primary-backup?n=3&operations=0&waits=yes&crashes=stop&do=crash.2;ask.1.write-a&at=20";
    let verdict = assert_reason(
        backup,
        "termination",
        ("waits for every backup, and p2", "等每个备份，而 p2"),
        &[many],
    );
    assert_eq!(verdict.witness, [1]);
    let copies = "#v1/register?n=3&crashes=stop&do=1:crash.0;crash.1&at=60";
    let verdict = assert_reason(
        copies,
        "termination",
        ("p0 and p1 crashed permanently", "p0 和 p1 已永久崩溃"),
        &[],
    );
    assert_eq!((verdict.status, verdict.witness), (VerdictStatus::Impossible, vec![1, 2]));
}

#[test]
fn operation_without_a_quorum_can_only_be_abandoned() {
    let run = "#v1/register?n=2&crashes=stop.lost.lost.lost&do=10:crash.0;37:crashes.amnesia.lost.kept.lost&at=40";
    let why = ("p1 can finish only by crashing and restarting", "p1 只有崩溃并重启");
    assert_reason(run, "termination", why, &["waits for"]);
}

#[test]
fn awaited_messages_can_still_arrive() {
    let run = "#v1/paxos?n=3&proposers=1&crashes=stop.lost.kept.lost&do=12:crash.0;crash.1";
    let on_its_way = ("p2 waits for chosen X from p0", "p2 在等待 p0 的“已选定 X”");
    assert_reason(&format!("{run}&at=13"), "termination", on_its_way, &["retry"]);
    let [lost, _] = verdicts(&format!("{run};drop.0-10&at=14"), "termination");
    assert_eq!(lost.status, VerdictStatus::Impossible);
    let cut = "#v1/paxos?n=3&do=1:split.0&at=200";
    let alone =
        ("cannot reach a quorum (no messages from p1 and p2 arrive)", "收不到 p1 和 p2 的消息");
    assert_reason(cut, "termination", alone, &[]);
}

#[test]
fn stale_reply_violation_names_the_client_with_amnesia() {
    let run = "#v1/pbft?clients=4&do=16:crash.0;20:ask.4.put-c.9;34:crash.4;37:recover.0;recover.4.nothing&at=40";
    let why = (
        "p4 (step 38) had lost the record of earlier requests",
        "p4（第 38 步）丢失了以往请求的记录",
    );
    let verdict = assert_reason(run, "linearizable", why, &[]);
    assert_eq!(verdict.status, VerdictStatus::Violated);
    assert!(verdict.witness.contains(&38), "{verdict:?}");
}

#[test]
fn ben_or_termination_is_impossible_if_no_process_asks_the_decided_one() {
    let run = "#v1/ben-or?n=4&seed=4224936462&crashes=stop.lost.lost.lost&loss=100&values=same&do=crash.2;17:crash.1&at=62";
    assert_eq!(verdicts(run, "termination")[0].status, VerdictStatus::Impossible);
}

#[test]
fn in_flight_acknowledgements_keep_termination_pending() {
    let run =
        "#v1/dls?crashes=stop.lost.kept.lost&do=7:pause.0;12:crash.2;16:crash.3;21:crash.1&at=21";
    assert_eq!(verdicts(run, "termination")[0].status, VerdictStatus::Pending);
}

#[test]
fn reasons_use_the_terms_of_their_protocol() {
    let run = "#v1/dls?n=3&at=19";
    let verdict = assert_reason(
        run,
        "agreement",
        ("locked it in phase 1", "在第 1 阶段锁定"),
        &["ballot", "accepted"],
    );
    assert_eq!(verdict.status, VerdictStatus::Holds);
}

#[test]
fn reason_names_an_injected_bug_only_if_there_is_one() {
    let bug = "#v1/register?n=3&operations=1&bug=own-copy&name=cache&do=fire.0-1;next.0-1;next.1-1;next.0-3;\
               next.1-2;fire.2-1&at=11";
    assert_reason(bug, "linearizable", ("Injected bug: ", "注入的缺陷："), &[]);
    let byzantine = "#v1/pbft?n=6&clients=2&name=two-tongues&do=turn.0.equivocate&at=15";
    assert_reason(byzantine, "agreement", (".", "。"), &["Injected bug"]);
}

/// Continues a run without interventions, and returns the monitors' predictions that prove false.
fn false_predictions(link: &str) -> Vec<String> {
    let scenario = Link::read(link).expect("a good link").scenario;
    let protocol = AnyProtocol::from_name(scenario.protocol).expect("a protocol");
    let mut machine = TimeMachine::new(protocol, &scenario).expect("a good scenario");
    machine.seek(scenario.at);
    let state = machine.state();
    let decided = |engine: &Engine<AnyProcess>, p: ProcessId| {
        let slot = engine.configuration().state_of(p);
        let n = engine.configuration().process_count();
        protocol.process_summary(&slot.process, &slot.stable, n, English).decided
    };
    let properties = machine.properties(English);
    let mut wrong = Vec::new();
    for (monitor, property) in state.monitors().iter().zip(&properties) {
        for claim in monitor.claims(state.engine()) {
            let mut future = state.clone();
            let who = match claim {
                VerdictClaim::Awaits { who, .. }
                | VerdictClaim::Retries { who }
                | VerdictClaim::Stuck { who } => who,
                VerdictClaim::ValueLocked { value } => {
                    for _ in 0..1000 {
                        future.step();
                    }
                    let engine = future.engine();
                    let all =
                        engine.configuration().process_ids().filter_map(|p| decided(engine, p));
                    if all.into_iter().any(|other| other != value) {
                        wrong.push(format!("{claim:?}, but another was decided"));
                    }
                    continue;
                }
            };
            let steps =
                (0..1000).take_while(|_| decided(future.engine(), who).is_none() && future.step());
            let steps = steps.count();
            let has_come = decided(future.engine(), who).is_some();
            let why = &property.verdict.why;
            match claim {
                VerdictClaim::Stuck { .. } if has_come => {
                    wrong.push(format!("{who} decided by itself after {steps}: {why}"));
                }
                VerdictClaim::Awaits { .. } if !has_come && !why.contains('(') => {
                    wrong.push(format!("{who} never decided: {why}"));
                }
                VerdictClaim::Retries { .. }
                    if !has_come && !why.contains("cannot reach a quorum") =>
                {
                    wrong.push(format!("{who} never decided: {why}"));
                }
                _ => {}
            }
        }
    }
    wrong
}

/// Returns the link of a random run with crashes, recoveries, partitions and message loss.
fn faulty_link(protocol: &str, seed: u64) -> String {
    let mut rng = KeyedRng::keyed(seed, RngStream::Workload, 21, 0);
    let n = rng.between(2, 5) as u32;
    let crashes = ["stop", "stable", "amnesia", "stable.lost.lost.lost"][rng.below(4) as usize];
    let mut interventions = String::new();
    let mut step = 0;
    for _ in 0..rng.below(6) {
        step += 1 + rng.below(15);
        let (p, q) = (rng.below(n), rng.below(n));
        let act = match rng.below(8) {
            0..=2 => format!("crash.{p}"),
            3 => format!("recover.{p}"),
            4 => format!("split.{p}"),
            5 => format!("drop.{p}-{}", 1 + rng.below(12)),
            6 => format!("cut.{p}-{q}"),
            _ => format!("pause.{p}"),
        };
        interventions +=
            &format!("{}{step}:{act}", if interventions.is_empty() { "&do=" } else { ";" });
    }
    let at = step + rng.below(20);
    format!("#v1/{protocol}?n={n}&seed={seed}&crashes={crashes}{interventions}&at={at}")
}

#[test]
fn predictions_in_reasons_come_true() {
    let mut count = 0;
    // `initially-dead` is omitted: there, an awaited message can reveal further processes to wait
    // for.
    for protocol in ["paxos", "ben-or", "chandra-toueg", "dls", "attempts", "commit"] {
        for seed in 0..sample_size(10, 60) {
            let link = faulty_link(protocol, seed);
            for wrong in false_predictions(&link) {
                eprintln!("{link}\n    {wrong}");
                count += 1;
            }
        }
    }
    assert_eq!(count, 0);
}

#[test]
fn each_blocked_process_gets_its_own_reason() {
    for (link, others) in [
        ("#v1/mutex?n=3&do=12:crash.0;recover.0&at=17", "Never at p1 and p2: it needs to hear"),
        ("#v1/total-order?n=3&do=crash.0&at=20", "Never at p1 and p2: it needs to hear"),
    ] {
        assert_reason(
            link,
            "progress",
            ("Never at p0: it crashed", "在 p0 上永远无法满足：它崩溃后"),
            &[],
        );
        assert_reason(link, "progress", (others, "在 p1 和 p2 上永远无法满足：它要等"), &[]);
    }
}

#[test]
fn lost_message_blocks_mutual_exclusion_among_many_processes() {
    let link = "#v1/mutex?n=21&turns=0&do=ask.0.request;drop.0-1;ask.1.request&at=200";
    let verdict = assert_reason(link, "progress", ("Never at p1", "在 p1 上永远无法满足"), &[]);
    assert_eq!(verdict.status, VerdictStatus::Impossible);
}

#[test]
fn reason_does_not_attribute_an_entry_to_servers_that_lack_it() {
    for protocol in ["raft?clients=index", "multi-paxos?clients=log"] {
        let run = format!("#v1/{protocol}&n=3&do=150:crash.0;crash.1;crash.2");
        let why = ("no running server has reached it now", "没有运行中的服务器执行到这里");
        let down = assert_reason(&format!("{run}&at=152"), "agreement", why, &["Some"]);
        assert_eq!(down.status, VerdictStatus::Pending);

        let amnesia = format!("{run};recover.0;recover.1;recover.2&crashes=amnesia.lost.lost.lost");
        let lost = ("lost from every remaining log", "从剩下的所有日志中丢失");
        let replaced = ("later executed another", "后来却执行了另一个");
        for (step, why) in [(156, lost), (1200, replaced)] {
            let link = format!("{amnesia}&at={step}");
            let verdict = assert_reason(&link, "agreement", why, &["Some"]);
            assert_eq!(verdict.status, VerdictStatus::Impossible);
        }
    }
}

#[test]
fn guarantees_of_the_correct_algorithm_are_not_claimed_for_an_injected_bug() {
    let dls = "#v1/dls?n=3&crashes=stop.lost.kept.lost&do=mute.0;22:mute.1;crash.2;30:join";
    for (link, bug, property, guarantee) in [
        (&*format!("{dls}&at=30"), "keeps-locks", "deadline", "will have decided"),
        (&*format!("{dls}&at=10"), "keeps-locks", "deadline", "every process decides"),
        ("#v1/physical-clocks?n=3&at=1", "silent", "together", "is guaranteed once"),
        ("#v1/pbft?do=split.0-1&at=2", "quorum-off-by-one", "assumptions", "safety is guaranteed"),
        (
            "#v1/pbft?crashes=stop&do=crash.1;crash.2&at=2",
            "quorum-off-by-one",
            "assumptions",
            "still guaranteed",
        ),
    ] {
        assert_reason(link, property, (guarantee, "。"), &["injected bug"]);
        assert_reason(
            &format!("{link}&bug={bug}"),
            property,
            ("injected bug", "注入了缺陷"),
            &[guarantee],
        );
    }
}

#[test]
fn timeliness_is_claimed_only_for_the_links_that_are_timely() {
    let others = ("in time between the other replicas", "其余副本之间的消息按时到达");
    assert_reason("#v1/pbft?do=2:cut.0-1;cut.1-0&at=10", "assumptions", others, &[]);
    let replicas = ("in time between the replicas", "；副本之间的消息按时到达");
    assert_reason("#v1/pbft?do=2:cut.4-1&at=10", "assumptions", replicas, &[]);
    assert_reason(
        "#v1/pbft?at=10",
        "assumptions",
        ("; messages arrive in time.", "；消息按时到达"),
        &[],
    );
}

#[test]
fn property_that_needs_every_process_is_impossible_after_a_permanent_crash() {
    for (protocol, property) in [("physical-clocks", "together"), ("commit", "assumptions")] {
        let link = format!("#v1/{protocol}?n=3&do=crash.1&at=4");
        assert_eq!(verdicts(&link, property)[0].status, VerdictStatus::Pending);
        let why = ("p1 crashed permanently", "p1 已永久崩溃");
        assert_eq!(
            assert_reason(&format!("{link}&crashes=stop"), property, why, &[]).status,
            VerdictStatus::Impossible
        );
    }
}

#[test]
fn last_messages_of_a_crashed_process_keep_progress_pending_only_if_they_suffice() {
    for (protocol, ask) in [("mutex?turns=0", "request"), ("total-order?operations=0", "write")] {
        let run =
            format!("#v1/{protocol}&n=2&crashes=stop.lost.kept.lost&do=ask.0.{ask};ask.1.{ask}");
        // The timestamp 1.1 is later than p0's own, and 1.0 is earlier than p1's.
        for (crashed, status) in [(1, VerdictStatus::Pending), (0, VerdictStatus::Impossible)] {
            let link = format!("{run};crash.{crashed}&at=3");
            assert_eq!(verdicts(&link, "progress")[0].status, status, "{link}");
        }
    }
}
