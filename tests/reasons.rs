//! Tests that the explanations of verdicts are true and name their witness steps.

use bivalent::check::{Claim, Status, Verdict};
use bivalent::protocols::{AnyProcess, AnyProtocol};
use bivalent::run::{Machine, Words};
use bivalent::session::{Link, open};
use bivalent::sim::{Dice, Engine, Part, ProcessId};
use bivalent::words::Language::{Chinese, English};

/// Returns a property's verdict at the link's current step, in English and in Chinese.
fn verdicts(link: &str, lane: &str) -> [Verdict; 2] {
    let mut session = open(link).unwrap_or_else(|error| panic!("{link}: {error}"));
    let at = session.view(English).target;
    session.seek(at);
    [English, Chinese].map(|language| {
        let mut all = session.verdicts(language).into_iter();
        all.find(|(name, _)| *name == lane).expect("there is this lane").1
    })
}

/// Asserts that a verdict's explanation contains the expected text in both languages, and none of
/// `forbidden`.
#[track_caller]
fn says(link: &str, lane: &str, (english, chinese): (&str, &str), false_words: &[&str]) -> Verdict {
    let [here, there] = verdicts(link, lane);
    assert!(here.why.contains(english), "{link}: no `{english}` in: {}", here.why);
    assert!(there.why.contains(chinese), "{link}: no `{chinese}` in: {}", there.why);
    for word in false_words {
        assert!(!here.why.contains(word), "{link}: `{word}` in: {}", here.why);
    }
    here
}

#[test]
fn a_value_is_locked_in_only_as_long_as_disks_are_kept() {
    let run = "#v1/paxos?n=3&crashes=amnesia.lost.kept.lost&proposers=1";
    let (only, but) = ("later ballots can only choose 1", "As long as no disk is lost");
    says(&format!("{run}&at=14"), "agreement", (but, "只要没有磁盘数据丢失"), &["remembers"]);
    says(&format!("{run}&at=14"), "agreement", (only, "只能选定 1"), &[]);
    // Even with stable storage, a user can recover a process without its disk.
    says("#v1/paxos?n=3&proposers=1&at=14", "agreement", (but, "只要没有磁盘数据丢失"), &[]);
    // Under crash-stop, no process recovers, so none loses its state.
    says("#v1/paxos?n=3&proposers=1&crashes=stop&at=14", "agreement", (only, "只能选定 1"), &[but]);
}

#[test]
fn a_lost_disk_is_named_where_it_broke_agreement() {
    let run = "#v1/paxos?n=3&crashes=amnesia.lost.kept.lost&proposers=1&do=15:crash.1;crash.2;recover.1;\
               recover.2;split.0;ask.1.propose.9&at=29";
    let verdict =
        says(run, "agreement", ("p1 (step 17) had lost its disk", "p1（第 17 步）"), &["p2 ("]);
    assert_eq!(verdict.status, Status::Violated);
    assert!(verdict.witness.contains(&17), "{verdict:?}");
}

#[test]
fn the_crashes_prove_that_a_decision_is_impossible() {
    let run = "#v1/paxos?n=3&crashes=stop&do=1:crash.0;crash.1&at=2";
    let verdict = says(run, "termination", ("only one is left", "只剩下 1 个"), &[]);
    assert_eq!((verdict.status, verdict.witness), (Status::Impossible, vec![1, 2]));
    let votes = "#v1/attempts?n=4&rule=vote-once&proposers=2&crashes=stop&at=24";
    let verdict = says(votes, "termination", ("nobody votes twice", "不会再投第二次"), &[]);
    assert_eq!((verdict.status, verdict.witness.len()), (Status::Impossible, 4));
    let replicas = "#v1/pbft?crashes=stop&do=1:crash.1;crash.2&at=60";
    let verdict =
        says(replicas, "termination", ("p1 and p2 crashed for good", "p1 和 p2 已永久停止"), &[]);
    assert_eq!((verdict.status, verdict.witness), (Status::Impossible, vec![1, 2]));
}

#[test]
fn who_has_said_it_can_be_asked_to_send_it_again() {
    let run = "#v1/attempts?do=crash.1;11:recover.1;14:ask.0.propose.1";
    let why = ("p0 only if asked to send it again", "p0 要有人要求重发才会再发");
    says(&format!("{run}&at=14"), "termination", why, &["crash"]);
    let asked = format!("{run};ask.0.repeat&at=40");
    assert_eq!(verdicts(&asked, "termination")[0].status, Status::Holds);
}

#[test]
fn a_held_message_is_named_as_held() {
    let run = "#v1/attempts?n=2&proposers=1&rule=first&do=1:hold.0-1&at=1";
    let why = ("what p0 sent is held", "p0 发来的消息被扣住");
    says(run, "termination", why, &[]);
}

#[test]
fn where_one_list_is_enough_a_survivor_can_still_decide() {
    let run = "#v1/dls?n=2&seed=1206021766&schedule=async&crashes=stop.lost.lost.lost&jitter=0&do=crashduring.0.2&at=3";
    let status = |link: &str| verdicts(link, "termination")[0].status;
    assert_eq!(status(run), Status::Impossible);
    assert_eq!(status(&format!("{run}&bug=one-is-enough")), Status::Pending);
}

#[test]
fn a_store_stands_still_for_the_reason_that_is_given() {
    let many = "too many";
    let run = "#v1/primary-backup?n=3&crashes=stop.lost.kept.lost&do=12:crash.0&at=60";
    let verdict = says(
        run,
        "termination",
        ("p0 is the primary, it crashed for good", "p0 是主副本"),
        &[many],
    );
    assert_eq!((verdict.status, verdict.witness), (Status::Impossible, vec![12]));
    let backup =
        "#v1/primary-backup?n=3&operations=0&waits=yes&crashes=stop&do=crash.2;ask.1.write-a&at=20";
    let verdict = says(
        backup,
        "termination",
        ("waits for every backup, and p2", "等每个备份，而 p2"),
        &[many],
    );
    assert_eq!(verdict.witness, [1]);
    let copies = "#v1/register?n=3&crashes=stop&do=1:crash.0;crash.1&at=60";
    let verdict =
        says(copies, "termination", ("p0 and p1 crashed for good", "p0 和 p1 已永久停止"), &[]);
    assert_eq!((verdict.status, verdict.witness), (Status::Impossible, vec![1, 2]));
}

#[test]
fn where_too_few_copies_are_left_only_a_crash_ends_an_operation() {
    let run = "#v1/register?n=2&crashes=stop.lost.lost.lost&do=10:crash.0;37:crashes.amnesia.lost.kept.lost&at=40";
    let why = ("p1 can get done only by giving up", "p1 只有崩溃并重启");
    says(run, "termination", why, &["waits for"]);
}

#[test]
fn what_is_waited_for_can_come() {
    let run = "#v1/paxos?n=3&proposers=1&crashes=stop.lost.kept.lost&do=12:crash.0;crash.1";
    let on_its_way = ("p2 waits for chosen 1 from p0", "p2 在等待 p0 的“已选定 1”");
    says(&format!("{run}&at=13"), "termination", on_its_way, &["try again"]);
    let [lost, _] = verdicts(&format!("{run};drop.0-10&at=14"), "termination");
    assert_eq!(lost.status, Status::Impossible);
    let cut = "#v1/paxos?n=3&do=1:split.0&at=200";
    let alone = ("reaches too few (nothing from p1 and p2 arrives)", "收不到 p1 和 p2 的消息");
    says(cut, "termination", alone, &[]);
}

#[test]
fn a_client_that_forgot_is_named_where_it_took_an_old_answer() {
    let run = "#v1/pbft?clients=4&do=16:crash.0;20:ask.4.put-c.9;34:crash.4;37:recover.0;recover.4.nothing&at=40";
    let why = ("p4 (step 38) had forgotten", "p4（第 38 步）忘了");
    let verdict = says(run, "linearizable", why, &[]);
    assert_eq!(verdict.status, Status::Violated);
    assert!(verdict.witness.contains(&38), "{verdict:?}");
}

#[test]
fn who_has_decided_tells_only_those_that_ask() {
    let run = "#v1/ben-or?n=4&seed=4224936462&crashes=stop.lost.lost.lost&loss=100&values=same&do=crash.2;17:crash.1&at=62";
    assert_eq!(verdicts(run, "termination")[0].status, Status::Impossible);
}

#[test]
fn confirmations_under_way_can_still_decide() {
    let run =
        "#v1/dls?crashes=stop.lost.kept.lost&do=7:pause.0;12:crash.2;16:crash.3;21:crash.1&at=21";
    assert_eq!(verdicts(run, "termination")[0].status, Status::Pending);
}

#[test]
fn reasons_speak_the_words_of_their_protocol() {
    let run = "#v1/dls?n=3&at=19";
    let verdict = says(
        run,
        "agreement",
        ("locked it in phase 1", "在第 1 阶段锁定"),
        &["ballot", "accepted"],
    );
    assert_eq!(verdict.status, Status::Holds);
}

#[test]
fn a_violation_names_the_rule_that_is_broken_and_who_had_failed() {
    let bug = "#v1/register?n=3&operations=1&bug=own-copy&name=cache&do=fire.0-1;next.0-1;next.1-1;next.0-3;\
               next.1-2;fire.2-1&at=11";
    says(bug, "linearizable", ("Rule broken: ", "故意引入的缺陷："), &[]);
    let traitors = "#v1/pbft?n=6&clients=2&name=two-tongues&do=turn.0.equivocate&at=15";
    says(traitors, "agreement", (".", "。"), &["Rule broken"]);
}

/// Continues a run without interventions, and returns the monitors' predictions that prove false.
fn goes_on(link: &str) -> Vec<String> {
    let scenario = Link::read(link).expect("a good link").scenario;
    let protocol = AnyProtocol::named(scenario.protocol).expect("a protocol");
    let mut machine = Machine::new(protocol, &scenario).expect("a good scenario");
    machine.seek(scenario.at);
    let moment = machine.moment();
    let decided = |engine: &Engine<AnyProcess>, p: ProcessId| {
        let slot = engine.configuration().slot(p);
        let n = engine.configuration().processes();
        protocol.portrait(&slot.process, &slot.stable, n, English).decided
    };
    let lanes = machine.lanes(English);
    let mut wrong = Vec::new();
    for (monitor, lane) in moment.monitors().iter().zip(&lanes) {
        for claim in monitor.claims(moment.engine()) {
            let mut future = moment.clone();
            let who = match claim {
                Claim::Awaits { who, .. } | Claim::Retries { who } | Claim::Stuck { who } => who,
                Claim::Binds { value } => {
                    for _ in 0..1000 {
                        future.step();
                    }
                    let engine = future.engine();
                    let all = engine.configuration().ids().filter_map(|p| decided(engine, p));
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
            let why = &lane.verdict.why;
            match claim {
                Claim::Stuck { .. } if has_come => {
                    wrong.push(format!("{who} decided by itself after {steps}: {why}"));
                }
                Claim::Awaits { .. } if !has_come && !why.contains('(') => {
                    wrong.push(format!("{who} never decided: {why}"));
                }
                Claim::Retries { .. } if !has_come && !why.contains("too few") => {
                    wrong.push(format!("{who} never decided: {why}"));
                }
                _ => {}
            }
        }
    }
    wrong
}

/// Returns the link of a random run with crashes, recoveries, partitions and message loss.
fn stormy(protocol: &str, seed: u64) -> String {
    let mut dice = Dice::keyed(seed, Part::Workload, 21, 0);
    let n = dice.between(2, 5) as u32;
    let crashes = ["stop", "stable", "amnesia", "stable.lost.lost.lost"][dice.below(4) as usize];
    let mut acts = String::new();
    let mut step = 0;
    for _ in 0..dice.below(6) {
        step += 1 + dice.below(15);
        let (p, q) = (dice.below(n), dice.below(n));
        let act = match dice.below(8) {
            0..=2 => format!("crash.{p}"),
            3 => format!("recover.{p}"),
            4 => format!("split.{p}"),
            5 => format!("drop.{p}-{}", 1 + dice.below(12)),
            6 => format!("cut.{p}-{q}"),
            _ => format!("pause.{p}"),
        };
        acts += &format!("{}{step}:{act}", if acts.is_empty() { "&do=" } else { ";" });
    }
    let at = step + dice.below(20);
    format!("#v1/{protocol}?n={n}&seed={seed}&crashes={crashes}{acts}&at={at}")
}

#[test]
fn what_is_said_of_the_future_is_held_against_it() {
    let mut count = 0;
    // `initially-dead` is omitted: there, an awaited message can reveal further processes to wait
    // for.
    for protocol in ["paxos", "ben-or", "chandra-toueg", "dls", "attempts", "commit"] {
        for seed in 0..60 {
            let link = stormy(protocol, seed);
            for wrong in goes_on(&link) {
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
        says(link, "progress", ("Never at p0: it crashed", "p0 永远等不到：它崩溃后"), &[]);
        says(link, "progress", (others, "p1 和 p2 永远等不到：它要等"), &[]);
    }
}

#[test]
fn a_lost_message_blocks_mutual_exclusion_among_many_processes() {
    let link = "#v1/mutex?n=21&turns=0&do=ask.0.request;drop.0-1;ask.1.request&at=200";
    let verdict = says(link, "progress", ("Never at p1", "p1 永远等不到"), &[]);
    assert_eq!(verdict.status, Status::Impossible);
}

#[test]
fn an_entry_that_no_running_server_has_executed_is_not_ascribed_to_some() {
    for protocol in ["raft?clients=index", "multi-paxos?clients=log"] {
        let run = format!("#v1/{protocol}&n=3&do=150:crash.0;crash.1;crash.2");
        let why = ("no running server is that far now", "没有运行中的服务器执行到这里");
        let down = says(&format!("{run}&at=152"), "agreement", why, &["Some"]);
        assert_eq!(down.status, Status::Pending);
        let amnesia =
            format!("{run};recover.0;recover.1;recover.2&crashes=amnesia.lost.lost.lost&at=1200");
        let why = ("lost from every remaining log", "从剩下的所有日志中丢失");
        assert_eq!(says(&amnesia, "agreement", why, &["Some"]).status, Status::Impossible);
    }
}

#[test]
fn guarantees_of_the_correct_algorithm_are_not_claimed_for_an_injected_bug() {
    let dls = "#v1/dls?n=3&crashes=stop.lost.kept.lost&do=mute.0;22:mute.1;crash.2;30:join";
    for (link, bug, lane, guarantee) in [
        (&*format!("{dls}&at=30"), "keeps-locks", "deadline", "will have decided"),
        (&*format!("{dls}&at=10"), "keeps-locks", "deadline", "everybody decides"),
        ("#v1/physical-clocks?n=3&at=1", "silent", "together", "is promised once"),
        ("#v1/pbft?do=split.0-1&at=2", "quorum-off-by-one", "assumptions", "safety is promised"),
        (
            "#v1/pbft?crashes=stop&do=crash.1;crash.2&at=2",
            "quorum-off-by-one",
            "assumptions",
            "still promised",
        ),
    ] {
        says(link, lane, (guarantee, "。"), &["injected bug"]);
        says(&format!("{link}&bug={bug}"), lane, ("injected bug", "引入了缺陷"), &[guarantee]);
    }
}

#[test]
fn timeliness_is_claimed_only_for_the_links_that_are_timely() {
    let others = ("in time between the other replicas", "其余副本之间的消息按时到达");
    says("#v1/pbft?do=2:cut.0-1;cut.1-0&at=10", "assumptions", others, &[]);
    let replicas = ("in time between the replicas", "；副本之间的消息按时到达");
    says("#v1/pbft?do=2:cut.4-1&at=10", "assumptions", replicas, &[]);
    says("#v1/pbft?at=10", "assumptions", ("; messages arrive in time.", "；消息按时到达"), &[]);
}

#[test]
fn a_property_that_needs_every_process_is_impossible_after_a_permanent_crash() {
    for (protocol, lane) in [("physical-clocks", "together"), ("commit", "assumptions")] {
        let link = format!("#v1/{protocol}?n=3&do=crash.1&at=4");
        assert_eq!(verdicts(&link, lane)[0].status, Status::Pending);
        let why = ("p1 crashed for good", "p1 已永久停止");
        assert_eq!(
            says(&format!("{link}&crashes=stop"), lane, why, &[]).status,
            Status::Impossible
        );
    }
}

#[test]
fn last_messages_of_a_crashed_process_keep_progress_pending_only_if_they_suffice() {
    for (protocol, ask) in [("mutex?turns=0", "request"), ("total-order?operations=0", "write")] {
        let run =
            format!("#v1/{protocol}&n=2&crashes=stop.lost.kept.lost&do=ask.0.{ask};ask.1.{ask}");
        // The timestamp 1.1 is later than p0's own, and 1.0 is earlier than p1's.
        for (crashed, status) in [(1, Status::Pending), (0, Status::Impossible)] {
            let link = format!("{run};crash.{crashed}&at=3");
            assert_eq!(verdicts(&link, "progress")[0].status, status, "{link}");
        }
    }
}
