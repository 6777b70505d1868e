//! Fixes: the search's result for a what-if that changes a program's setting, and its figure.

use super::fields::{ask, open};
use bivalent::export::{Film, judge_fixes, resolve_block};
use bivalent::session;
use bivalent::sim::digest_of;
use bivalent::wire::link::block::Block;
use bivalent::wire::link::figure::Figure;
use bivalent::wire::link::fragment::pack;
use bivalent::wire::link::what_if::{Alternative, FixCheck, FixResult, WhatIfCommand};
use bivalent::wire::{Answer, Command, FileContent, VerdictStatus};
use bivalent::words::Language::{Chinese, English};
use serde_json::Value;

const CACHE: &str = include_str!("cache.py");
const STALE_RUN: &str =
    "do=next.0-1;next.1-1;next.0-2;next.3-1;next.2-2;next.3-2;next.2-1;next.0-3&at=8";

const RETRY: &str = r#"processes: assume = 2
links: assume = "lossy"
crashes: assume = 0
idempotent: setting = False
charged = []

def on_start():
    if me == 0:
        on_timeout()

def on_timeout():
    send(1, "charge", 7)
    set_timer("timeout", 300)

def on_charge(sender, order):
    if not (idempotent and order in charged):
        charged.append(order)
    send(sender, "receipt")

def on_receipt(sender):
    cancel_timer("timeout")

def never_charged_twice(processes):
    return len(processes[1].charged) > 1
"#;

const OUTBOX: &str = r#"processes: assume = 2
links: assume = "reliable"
crashes: assume = 1, "recover"
correct: assume = 1
outbox: setting = False
wait: setting = 10
orders: disk = []
published = set()

def on_start():
    if me == 0 and (outbox or not orders):
        orders = [7]
        set_timer("relay", wait)

def on_relay():
    send(1, "publish", 7)

def on_publish(sender, order):
    published.add(order)

def eventually_published(processes):
    return processes[0].crashed or set(processes[0].orders) == processes[1].published
"#;

fn link(source: &str, fields: &str) -> String {
    format!("#v1/own?code={}&{fields}", pack(source))
}

fn judged(source: &str, fields: &str) -> String {
    judge_fixes(&link(source, fields), English).expect("it can be judged")
}

fn results(link: &str) -> Vec<FixResult> {
    let what_ifs = Figure::of_link(link).what_ifs.expect("what-ifs");
    what_ifs.iter().map(|what_if| what_if.check().expect("a result").result).collect()
}

fn played(link: &str) -> Vec<Alternative> {
    let end = session::Link::read(link).expect(link).scenario.at;
    match ask(&mut open(link).0, Command::WhatIf(WhatIfCommand::List { end })) {
        Answer::Alternatives(alternatives) => alternatives.all,
        other => panic!("{link}: {other:?}"),
    }
}

/// Returns the descriptions of a what-if's steps, and whether it violates a property.
fn replay(alternative: &Alternative) -> (Vec<String>, bool) {
    let mut run = session::open(&alternative.link).expect("it opens");
    run.seek(alternative.end);
    let events = run.events(1, alternative.end + 1, English).events;
    assert_eq!(alternative.warnings, Vec::<String>::new());
    (
        events.into_iter().map(|event| event.text).collect(),
        run.first_property_with_status(VerdictStatus::Violated).is_some(),
    )
}

fn tracks(link: &str) -> Vec<Value> {
    let player = Film::record(link, English).expect("it plays").player_file();
    let FileContent::Text(page) = player.content else { panic!("not text") };
    let (_, data) = page.split_once(" id=\"figure\">").expect("the player's data");
    let data: Value = serde_json::from_str(data.split('<').next().unwrap()).expect("JSON");
    data["tracks"].as_array().expect("tracks").clone()
}

fn last_verdict(track: &Value) -> &Value {
    &track["moments"].as_array().and_then(|all| all.last()).expect("a frame")["verdicts"][0]
}

#[test]
fn link_of_a_fix_names_the_failure() {
    let fields = format!("{STALE_RUN}&fig-title=Stale&fig-if=Delete/0/delete_first=on");
    let figure = Figure::of_link(&played(&judged(CACHE, &fields))[0].link);
    assert_eq!(figure.title.as_deref(), Some("Delete"));
    assert_eq!(figure.about.as_deref(), Some("The failure to fix: Stale"));
}

#[test]
fn a_real_fix_replays_the_failing_order_although_it_adds_a_message() {
    let link = judged(CACHE, &format!("{STALE_RUN}&fig-if=Q/0/leases=on/verbose=on"));
    assert_eq!(results(&link), [FixResult::HoldsInAllRuns]);
    let alternative = &played(&link)[0];
    let (steps, is_violated) = replay(alternative);
    assert!(!is_violated && steps.len() == 9 && steps[8].contains("old lease"), "{steps:#?}");
    let fix = alternative.fix.as_ref().expect("a result");
    assert_eq!(fix.bounds, "4 processes. No lost messages, duplicates or crashes.");
    assert!(!alternative.is_inconclusive);
}

#[test]
fn a_false_fix_plays_a_run_that_fails() {
    let fixes = "fig-if=A/0/verbose=on&fig-if=B/0/delete_first=on";
    let link = judged(CACHE, &format!("{STALE_RUN}&{fixes}"));
    assert!(results(&link).iter().all(|result| result.fails()), "{:?}", results(&link));
    assert_eq!(results(&link)[0], FixResult::FailsInSameOrder);
    assert!(played(&link).iter().all(|alternative| replay(alternative).1));
}

#[test]
fn only_the_order_of_the_original_counts_as_its_replay() {
    let source = "processes: assume = 3\nlinks: assume = 'reliable'\ncrashes: assume = 0\n\
        other: setting = False\nloud: setting = False\nidle: setting = False\nfirst = None\n\
        def on_start():\n    if me > 0:\n        send(0, 'hello')\n\
        def on_hello(sender):\n    log(loud)\n    first = first or sender\n\
        def never_wrong(processes):\n    return processes[0].first == (2 if other else 1)\n";
    for (fix, result, sentence) in [
        ("loud=on", FixResult::FailsInSameOrder, "Replaying the run"),
        ("loud=on/do=next.1-1/at=1", FixResult::FailsInSameOrder, "Replaying the run"),
        ("other=on/do=next.2-1/at=1", FixResult::FailsInWrittenOrder, "Another order"),
        ("idle=on", FixResult::FailsInSameOrder, "The program never reads `idle`"),
        ("other=on", FixResult::FailsInOtherOrder, "The model checker found"),
    ] {
        let link = judged(source, &format!("do=next.1-1&at=1&fig-if=Q/0/{fix}"));
        assert_eq!(results(&link), [result], "{fix}");
        let text = played(&link).remove(0).fix.expect("a result").text;
        assert!(text.starts_with(sentence), "{fix}: {text}");

        // A result of an earlier version is judged again from its stored run.
        let outdated = link.replace(&format!("rev-{}", FixCheck::REVISION), "rev-1");
        assert_ne!(outdated, link);
        assert_eq!(results(&judge_fixes(&outdated, English).expect("a link")), [result], "{fix}");
    }
}

#[test]
fn the_search_refutes_a_fix_whose_replay_passes() {
    // The author's run for the fix ends before the race, and its caption describes that run.
    let fix = "fig-if=Q/0/delete_first=on/do=next.3-1;next.3-2;next.2-1;next.3-3/at=4/notes=2:Old;end:Still";
    let link = judged(CACHE, &format!("{STALE_RUN}&{fix}"));
    assert_eq!(results(&link), [FixResult::FailsInOtherOrder]);
    let alternative = &played(&link)[0];
    assert!(replay(alternative).1);
    let captions = Figure::of_link(&alternative.link).captions;
    let captions: Vec<_> = captions.iter().map(|it| (it.step, it.text.as_str())).collect();
    assert_eq!(captions, [(alternative.end, "Still")]);
}

#[test]
#[ignore = "slow"]
fn a_bounded_result_states_its_bounds_and_repeats_the_fault() {
    let link = judged(RETRY, "do=2:drop.1-1&at=4&fig-if=Q/2/idempotent=on");
    assert_eq!(results(&link), [FixResult::HoldsWithinBounds]);
    let alternative = &played(&link)[0];
    assert!(replay(alternative).0.iter().any(|step| step.contains("dropped")));
    let bounds = &alternative.fix.as_ref().expect("a result").bounds;
    assert!(bounds.contains("at most 30 timeouts") && bounds.contains("may be lost"), "{bounds}");
}

#[test]
#[ignore = "slow"]
fn a_run_that_ends_without_its_goal_fails() {
    let fixes = "fig-if=A/0/wait=1&fig-if=B/0/outbox=on";
    let link = judged(OUTBOX, &format!("do=crash.0;recover.0&at=2&{fixes}"));
    assert_eq!(results(&link), [FixResult::FailsInSameOrder, FixResult::HoldsInAllRuns]);
    let tracks = tracks(&link);
    for track in &tracks[..2] {
        let text = last_verdict(track)[1].as_str().expect("a verdict");
        assert!(text.starts_with("Violated: "), "{text}");
    }
    assert_eq!(last_verdict(&tracks[2])[0], "holds");
}

#[test]
#[ignore = "slow"]
fn a_property_that_the_search_does_not_check_gets_no_tick() {
    let source = OUTBOX.replace("links: assume = \"reliable\"\n", "")
        + "\ndef never_two(processes):\n    return len(processes[1].published) > 1\n";
    let link = judged(&source, "do=crash.0;recover.0&at=2&fig-if=B/0/outbox=on");
    assert_eq!(results(&link), [FixResult::NotProved]);
    assert_eq!(last_verdict(&tracks(&link)[1])[0], "unknown");
}

#[test]
#[ignore = "slow"]
fn a_proof_covers_at_least_the_timeouts_of_the_failing_run() {
    let source = RETRY.replace("> 1", "> 5");
    let timeouts = (1..=5).map(|nth| format!("fire.0-{nth}"));
    let deliveries = (1..=6).map(|nth| format!("next.0-{nth}"));
    let run = timeouts.chain(deliveries).collect::<Vec<_>>().join(";");
    let link = judged(&source, &format!("do={run}&at=11&fig-if=Q/0/idempotent=on"));
    let check = Figure::of_link(&link).what_ifs.expect("what-ifs")[0].check().expect("a result");
    assert!(check.result.is_proved() && check.timeouts >= 5, "{check}");
}

#[test]
fn a_longer_timer_that_is_on_time_is_not_fired_early() {
    let source = r#"processes: assume = 1
timers: assume = "on time"
crashes: assume = 0
lease: setting = 10
is_expired = False
is_late = False

def on_start():
    set_timer("expire", lease)
    set_timer("write", 50)

def on_expire():
    is_expired = True

def on_write():
    is_late = is_expired

def never_late(processes):
    return processes[0].is_late
"#;
    assert!(results(&judged(source, "at=2&fig-if=Q/0/lease=100"))[0].is_proved());
}

#[test]
fn a_result_is_kept_until_its_program_changes() {
    let link = judged(CACHE, &format!("{STALE_RUN}&fig-if=Q/0/leases=on"));
    assert_eq!(judge_fixes(&link, Chinese).as_ref(), Ok(&link));
    let Answer::Link(packed) = ask(&mut open(&link).0, Command::Link { packed: true }) else {
        panic!("no link")
    };
    assert_eq!(played(&packed), played(&link));
    let text = Block::of_link(&link, English).expect("a block").to_string();
    let resolved = resolve_block(&text, English, &|_| unreachable!()).expect(&text);
    assert_eq!(played(&resolved.link), played(&link));

    let edited = link.replace(&pack(CACHE), &pack(&CACHE.replace("number != lease", "False")));
    let stale = &played(&edited)[0];
    assert!(stale.fix.is_none() && stale.is_inconclusive);
    assert!(results(&judge_fixes(&edited, English).expect("it can be judged"))[0].fails());
}

#[test]
fn an_edited_result_is_judged_again_and_never_shown_beside_a_failure() {
    let honest = judged(CACHE, &format!("{STALE_RUN}&fig-if=Q/0/leases=on"));
    let claim = played(&honest).remove(0).fix.expect("a result");
    assert!(claim.headline.starts_with("According to this link's author"), "{claim:?}");
    assert!(
        tracks(&honest)[1]["fix"]["headline"].as_str().is_some_and(|it| it.starts_with("No run"))
    );

    // With the setting on in the original too, the same run is no fix, and no search vouches for it.
    let unjudged = honest.replace("&fig-if=", "&leases=on&fig-if=");
    assert_eq!(tracks(&unjudged)[1]["fix"], Value::Null);

    // The first fix fails in the original's order of events, and the second only in another.
    let broken = CACHE.replace("number != lease", "False");
    let retry = RETRY.replace("idempotent: setting", "wait: setting = 0\nidempotent: setting");
    for (link, result) in [
        (judged(&broken, &format!("{STALE_RUN}&fig-if=Q/0/leases=on")), "replayed"),
        (judged(&retry, "at=2&fig-if=Q/0/wait=1"), "refuted"),
    ] {
        let edited = link.replace(&format!("={result}."), "=proved.");
        assert_ne!(edited, link);
        assert_eq!(played(&edited)[0].fix, None);
        assert!(results(&judge_fixes(&edited, English).expect("it can be judged"))[0].fails());
        assert_eq!(tracks(&edited)[1]["fix"]["status"], "violated");
    }
}

/// Returns a link as a version without revisions wrote it.
fn without_revision(link: &str) -> String {
    let revision = format!(".rev-{}", FixCheck::REVISION);
    assert!(link.contains(&revision), "{link}");
    link.replace(&revision, "")
}

#[test]
fn a_result_of_an_earlier_version_is_judged_again() {
    let deserved = without_revision(&judged(CACHE, &format!("{STALE_RUN}&fig-if=Q/0/leases=on")));
    let fix = played(&deserved).remove(0).fix.expect("a result");
    assert!(fix.status == VerdictStatus::Holds && fix.tick.is_some(), "{fix:?}");

    // The stored run of this fix does not fail, so only a search can refute its tick.
    let source = r#"processes: assume = 3
links: assume = "reliable"
crashes: assume = 0
wait: setting = 0
got = []
def on_start():
    if me > 0:
        send(0, "put")
def on_put(sender):
    got.append(sender)
def never_reversed(processes):
    return processes[0].got == [2, 1]
"#;
    let run = "do=next.1-1;next.2-1";
    let changed =
        session::Link::read(&link(source, &format!("wait=1&{run}&at=2"))).expect("a link");
    let interventions = ["1:next.1-1", "2:next.2-1"].map(String::from).to_vec();
    let digest = digest_of(&(changed.scenario.changed(), interventions, 2_u32)) as u32;
    let what_if = format!("fig-if=Q/0/wait=1/{run}/at=2/fig-checked=proved.{digest:08x}");
    let stale = link(source, &format!("at=2&{what_if}"));

    let status = |link: &str| played(link).remove(0).fix.map(|fix| fix.status);
    let claimed = format!("{stale}.rev-{}", FixCheck::REVISION);
    assert_eq!(status(&claimed), Some(VerdictStatus::Holds));
    assert_eq!(status(&stale), Some(VerdictStatus::Violated));
}

#[test]
fn a_refutation_whose_run_does_not_fail_is_discarded() {
    let link = judged(CACHE, &format!("{STALE_RUN}&fig-if=Q/0/leases=on"));
    for result in ["=replayed.", "=refuted."] {
        let edited = link.replace("=proved.", result).replace("=bounded.", result);
        assert_ne!(edited, link);
        assert_eq!(played(&edited)[0].fix, None);
    }
}

#[test]
#[ignore = "more"]
fn a_fix_that_waits_for_the_clock_fails_only_if_the_wait_is_too_short() {
    let source = r#"processes: assume = 1
crashes: assume = 0
wait: setting = 10
start = None
elapsed = None

def on_start():
    start = now()
    set_timer("wait", wait)

def on_wait():
    elapsed = now() - start

def never_early(processes):
    return processes[0].elapsed is not None and processes[0].elapsed < 500
"#;
    for run in ["do=fire.0-1&at=1", "at=1"] {
        let link = judged(source, &format!("{run}&fig-if=A/0/wait=100&fig-if=B/0/wait=5000"));
        let [short, long] = results(&link)[..] else { panic!("two results") };
        assert!(short.fails() && long == FixResult::NotProved, "{short:?}, {long:?}");
    }
}

#[test]
fn other_what_ifs_stay_as_they_are_and_a_wrong_setting_is_reported() {
    for link in [link(CACHE, "at=2&fig-if=Q/0/fifo=1"), "#v1/paxos?fig-if=Q/0/learn=off".into()] {
        assert_eq!(judge_fixes(&link, English), Ok(link));
    }
    let error = judge_fixes(&link(CACHE, "at=2&fig-if=Q/0/leeses=on"), English).unwrap_err();
    assert!(error.contains("“Q”") && error.contains("leeses"), "{error}");
}

#[test]
fn a_recorded_fix_is_judged() {
    let original = link(CACHE, STALE_RUN);
    let (mut worker, _) = open(&format!("{original}&leases=on"));
    let Answer::WhatIf(what_if) =
        ask(&mut worker, Command::WhatIf(WhatIfCommand::Record { original }))
    else {
        panic!("no what-if")
    };
    assert!(what_if.check().is_some_and(|check| check.result.is_proved()), "{what_if}");
}

#[test]
fn the_code_of_a_fix_marks_its_test_and_keeps_the_handlers_that_advance_it() {
    let tracks = tracks(&judged(CACHE, &format!("{STALE_RUN}&fig-if=Q/0/leases=on")));
    let lines = |track: &Value, role: &str| -> Vec<String> {
        let all = track["code"].as_array().expect("code").iter().filter(|it| it["role"] == role);
        all.map(|line| line["text"].as_str().expect("text").trim().to_owned()).collect()
    };
    assert_eq!(lines(&tracks[0], "plain").len(), CACHE.lines().count());
    let marked = ["if leases and number != lease:", "ignore(\"old lease\")"];
    assert_eq!(lines(&tracks[1], "marked"), marked);
    let mut handlers = lines(&tracks[1], "plain");
    handlers.retain(|line| line.starts_with("def "));
    let expected =
        ["def on_get(sender):", "def on_set(sender, value, number):", "def on_delete(sender):"];
    assert_eq!(handlers, expected);
}

#[test]
#[ignore = "slow"]
fn search_of_a_slow_fix_ends_within_its_operations() {
    use bivalent_portfolio::tuning::{MAX_PROGRAM_OPERATIONS, OPERATIONS_PER_FIX_CHECK};
    use bivalent_protocols::python::operation_count;

    let source = "processes: assume = 3
links: assume = 'lossy'
crashes: assume = 0
fix: setting = False
count = 0
def on_start():
    send(others, 'ping', 0)
def on_ping(sender, hops):
    count += 1
    for i in range(20000 if fix else 0):
        pass
    if hops < 3:
        send(others, 'ping', hops + 1)
def never_counted(processes):
    return not fix and processes[0].count > 0
";
    let before = operation_count();
    let link = judged(source, "do=next.1-0&at=1&fig-if=Q/0/fix=on");
    let operations = operation_count() - before;

    // The round that reaches the limit may finish.
    assert_eq!(results(&link), [FixResult::NotProved]);
    assert!(operations >= OPERATIONS_PER_FIX_CHECK, "{operations}");
    assert!(operations < OPERATIONS_PER_FIX_CHECK + 2 * MAX_PROGRAM_OPERATIONS, "{operations}");
}

#[test]
fn longer_run_of_a_fix_keeps_the_values_that_fail() {
    let source = include_str!("../../src/protocols/cases/lease/program.py");
    let start = "do=next.1-1;next.2-1;next.0-1;next.1-2;pause.1;fire.0-1;next.0-2;next.2-2";
    let [ann, bo] = ["resume.1;next.3-1;next.1-3", "next.3-2;next.2-3"];
    let fields =
        format!("{start};{bo};{ann}&at=13&fig-if=Q/0/fence_writes=on/{start};{ann};{bo}/at=13");

    for track in tracks(&judged(source, &fields)) {
        for layout in track["layouts"].as_array().expect("layouts") {
            let sales = layout["nodes"].to_string().matches("sold by").count();
            assert!(sales >= 2, "{sales} of the storage's cells show a sale at {}", layout["size"]);
        }
    }
}
