//! Tests the behaviour of the command that scripts rely on, using the real binary.
#![cfg(feature = "cli")]

use bivalent::wire;
use bivalent::wire::link::fragment::LinkEncoding;
use bivalent::words::Language;
use bivalent::worker::Worker;
use serde_json::Value;
use std::io::Read;
use std::process::{Command, Output, Stdio};

fn bivalent(arguments: &[&str]) -> Output {
    let done = Command::new(env!("CARGO_BIN_EXE_bivalent")).args(arguments).output();
    done.expect("the command starts")
}

fn out(output: &Output) -> String {
    String::from_utf8_lossy(&output.stdout).into_owned()
}

fn err(output: &Output) -> String {
    String::from_utf8_lossy(&output.stderr).into_owned()
}

/// Runs the command, asserts that it exits with `code`, and parses its JSON output.
fn json(arguments: &[&str], code: i32) -> Value {
    let output = bivalent(arguments);
    assert_eq!(output.status.code(), Some(code), "{arguments:?}: {}", err(&output));
    serde_json::from_str(&out(&output)).unwrap_or_else(|e| panic!("{arguments:?}: {e}"))
}

/// Returns the property `name` of a view or sweep.
fn property<'a>(view: &'a Value, name: &str) -> &'a Value {
    let properties = view["lanes"].as_array().expect("there are lanes");
    properties
        .iter()
        .find(|property| property["name"] == name)
        .unwrap_or_else(|| panic!("no lane {name}"))
}

/// Returns a JSON value as a string.
fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_else(|| panic!("not a text: {value}"))
}

/// Asserts that the input is rejected: exit code 2, no standard output, and an error message that
/// contains all of `expected`.
fn assert_rejected(arguments: &[&str], expected: &[&str]) {
    let output = bivalent(arguments);
    let message = err(&output);
    assert_eq!(output.status.code(), Some(2), "{arguments:?}: {message}");
    assert_eq!(out(&output), "", "{arguments:?}");
    for part in expected {
        assert!(message.contains(part), "{arguments:?} should say {part:?}, but says: {message}");
    }
    assert!(!message.contains("panicked"), "{message}");
}

#[test]
fn link_with_at_0_is_shown_at_step_0() {
    assert_eq!(json(&["run", "#v1/paxos?n=3&at=0", "--json"], 0)["step"], 0);
    assert_ne!(json(&["run", "#v1/paxos?n=3", "--json"], 0)["step"], 0);
    let text = out(&bivalent(&["run", "#v1/raft?at=0"]));
    assert!(text.contains("step 0,") && !text.contains("specifies no step"), "{text}");
    assert_eq!(json(&["export", "#v1/paxos?n=3&at=0", "--format", "json"], 0)["step"], 0);
}

#[test]
fn run_prints_who_could_be_elected_and_which_entries_can_be_lost() {
    let text = out(&bivalent(&["run", "#v1/raft?n=3&logs=3/334/335&at=0"]));
    assert!(text.contains("p1  yes, with votes from p0 and p1"), "{text}");
    assert!(text.contains("entry 3 of term 4: yes, p2 could be elected without it"), "{text}");
}

#[test]
#[ignore = "slow"]
fn listed_scenarios_replay_to_their_expected_verdicts() {
    let gallery = json(&["list", "--json"], 0);
    let protocols = gallery["protocols"].as_array().expect("there are protocols");
    assert!(!protocols.is_empty());
    for protocol in protocols {
        let scenarios = protocol["scenarios"].as_array().expect("there are scenarios");
        assert!(!scenarios.is_empty(), "{} has no scenario", protocol["name"]);
        for scenario in scenarios {
            assert_expected_verdicts(scenario);
        }
    }
}

fn assert_expected_verdicts(scenario: &Value) {
    let (link, until) = (text(&scenario["link"]), scenario["until"].to_string());
    let view = json(&["run", link, "--to", &until, "--json"], 0);
    let expected = scenario["expect"].as_array().expect("something is expected");
    let properties = view["lanes"].as_array().expect("the lanes are listed");
    assert_eq!(expected.is_empty(), properties.is_empty(), "{link} is expected to show nothing");
    for one in expected {
        let found = property(&view, text(&one["lane"]));
        let (verdict, why) = (&found["verdict"], text(&found["why"]));
        assert_eq!(*verdict, one["verdict"], "{link} at step {until}: {}: {why}", one["lane"]);
        assert!(!why.is_empty(), "{link}: {} has no reason", one["lane"]);
    }
    assert_eq!(view["warnings"], Value::Array(Vec::new()), "{link}");
    assert_eq!(view["scenario"], scenario["name"], "{link}");
}

#[test]
fn list_shows_every_link_in_both_languages() {
    let gallery = json(&["list", "--json"], 0);
    let english = out(&bivalent(&["list"]));
    let chinese = out(&bivalent(&["--lang", "zh-Hans", "list"]));
    for protocol in gallery["protocols"].as_array().expect("there are protocols") {
        for scenario in protocol["scenarios"].as_array().expect("there are scenarios") {
            let (link, title) = (text(&scenario["link"]), text(&scenario["title"]));
            assert!(english.contains(link) && english.contains(title), "{link}");
            // The comments of a program are in the reader's language.
            let is_program = link.starts_with("#v1/own");
            assert!(is_program || chinese.contains(link), "{link}");
            assert!(!chinese.contains(title), "{link}");
        }
    }
}

#[test]
fn run_json_has_the_fields_that_scripts_rely_on() {
    let view = json(&["run", "#v1/paxos", "--to", "20", "--json"], 0);
    assert_eq!(text(&view["digest"]).len(), 16);
    assert_eq!(view["step"], 20);
    assert!(view["steps"].as_u64() >= Some(20));
    for property in view["lanes"].as_array().expect("there are lanes") {
        assert!(!text(&property["name"]).is_empty() && !text(&property["verdict"]).is_empty());
        assert!(!text(&property["why"]).is_empty() && property["witness"].is_array());
    }
    let processes = view["processes"].as_array().expect("there are processes");
    assert_eq!(processes.len(), 5);
    for process in processes {
        assert!(process["state"].is_array() && process["stable"].is_array());
    }
}

#[test]
fn digest_is_deterministic_and_depends_on_the_seed() {
    let digest = |link: &str| {
        let view = json(&["run", link, "--to", "100", "--json"], 0);
        text(&view["digest"]).to_owned()
    };
    let link = "#v1/paxos?seed=7&storm=10&loss=50";
    assert_eq!(digest(link), digest(link));
    assert_ne!(digest(link), digest("#v1/paxos?seed=8&storm=10&loss=50"));
}

#[test]
fn full_url_and_its_fragment_give_the_same_run() {
    let url = bivalent(&["run", "https://example.org/play/?lang=en#v1/paxos?n=3&at=12"]);
    assert_eq!(url.status.code(), Some(0), "{}", err(&url));
    assert_eq!(out(&url), out(&bivalent(&["run", "v1/paxos?n=3&at=12"])));
}

#[test]
fn run_text_shows_verdicts_and_every_process() {
    let stdout = out(&bivalent(&["run", "#v1/paxos?n=3&do=4:crash.2&at=9"]));
    for part in ["step 9", "digest ", "agreement", "termination", "p0 ", "p1 ", "p2  crashed"] {
        assert!(stdout.contains(part), "{part:?} is missing in: {stdout}");
    }
}

#[test]
fn malformed_link_is_rejected_with_the_expected_syntax() {
    assert_rejected(&["run", "nothing"], &["#v1/PROTOCOL"]);
    assert_rejected(&["run", ""], &["#v1/PROTOCOL"]);
    assert_rejected(&["explain", "https://example.org/"], &["#v1/PROTOCOL"]);
}

#[test]
fn unknown_protocol_is_rejected_with_the_known_names() {
    assert_rejected(&["run", "#v1/praxos"], &["praxos", "paxos", "lamport"]);
    assert_rejected(&["sweep", "#v1/praxos", "--seeds", "0..3"], &["praxos", "paxos"]);
    assert_rejected(&["explain", "#v1/praxos"], &["praxos", "paxos"]);
    assert_rejected(&["explain", "#v1/pastry"], &["overlay, not a run", "bivalent overlay pastry"]);
    assert_rejected(&["run", "#v1/history", "--to", "5"], &["history", "no steps"]);
    assert_rejected(&["list", "praxos"], &["praxos", "paxos", "history", "pastry"]);
    assert_rejected(&["figures", "nosuch"], &["nosuch", "chord-figure-10a"]);
}

#[test]
fn run_prints_history_and_overlay_links() {
    let history = "#v1/history?ops=0.w1.0-4;1.w2.6-10;2.r1.12-16";
    let stdout = out(&bivalent(&["run", history]));
    assert!(stdout.contains("client 2") && stdout.contains("linearizable"), "{stdout}");
    let view = json(&["run", history, "--json"], 0);
    assert_eq!(view["lanes"][0]["status"], "violated", "{view}");
    let overlay = "#v1/chord?nodes=200&do=lookups.3000;route.3.9f2c";
    let stdout = out(&bivalent(&["run", overlay]));
    assert!(
        stdout.contains("200 nodes")
            && stdout.contains("3,00")
            && stdout.contains("looks up 9f2c: found node"),
        "{stdout}"
    );
}

#[test]
fn list_filters_by_protocol() {
    let one = json(&["list", "paxos", "--json"], 0);
    assert_eq!(one["name"], "paxos");
    let stdout = out(&bivalent(&["list", "paxos"]));
    assert!(stdout.contains("#v1/paxos") && !stdout.contains("#v1/pbft"), "{stdout}");
}

#[test]
fn out_of_range_numbers_are_rejected_with_field_and_range() {
    assert_rejected(&["run", "#v1/paxos?n=0"], &["`n`", "between 1 and 100", "`0`"]);
    assert_rejected(&["run", "#v1/paxos?n=1000000000"], &["`n`", "between 1 and 100"]);
    assert_rejected(&["run", "#v1/paxos?n=-1"], &["`n`", "between 1 and 100"]);
    assert_rejected(
        &["run", "#v1/paxos?seed=99999999999999999999"],
        &["`seed`", "18446744073709551615"],
    );
    assert_rejected(&["run", "#v1/paxos?loss=1001"], &["`loss`", "between 0 and 1000"]);
    assert_rejected(&["run", "#v1/paxos?at=1000000000"], &["`at`", "between 0 and"]);
}

#[test]
fn non_numeric_values_are_rejected_with_field_and_range() {
    assert_rejected(&["run", "#v1/paxos?n=five"], &["`n`", "between 1 and 100", "`five`"]);
    assert_rejected(&["run", "#v1/paxos?at=soon"], &["`at`", "between 0 and", "`soon`"]);
    assert_rejected(&["run", "#v1/paxos", "--to", "soon"], &["--to", "invalid digit", "soon"]);
    assert_rejected(&["sweep", "#v1/paxos", "--seeds", "many"], &["--seeds", "A..B", "many"]);
    assert_rejected(&["sweep", "#v1/paxos", "--seeds", "5..5"], &["--seeds", "range is empty"]);
}

#[test]
fn unknown_fields_verbs_and_inputs_are_rejected_with_the_known_ones() {
    assert_rejected(&["run", "#v1/paxos?bug=gremlins"], &["`bug`", "vote-amnesia"]);
    assert_rejected(&["run", "#v1/paxos?colour=red"], &["`colour`", "bug"]);
    assert_rejected(&["run", "#v1/paxos?do=3:explode.1"], &["explode", "crash"]);
    assert_rejected(&["run", "#v1/paxos?do=3:crash.one"], &["crash.one", "crash.0"]);
    assert_rejected(&["run", "#v1/paxos?do=0:crash.1"], &["0:crash.1", "a step of at least 1"]);
    assert_rejected(&["run", "#v1/paxos?do=3:ask.1.dance"], &["dance", "propose"]);
    assert_rejected(&["run", "#v1/paxos?do=3:ask.1.propose.1000"], &["propose", "0 and 999"]);
}

#[test]
fn damaged_packed_link_is_rejected() {
    let whole = packed("#v1/paxos?n=3&do=4:crash.2&at=9");
    let cut = &whole[..whole.len() - 4];
    assert_rejected(&["run", cut], &["packed", "damaged"]);
    assert_rejected(&["explain", "#v1z/%%%"], &["packed", "damaged"]);
    assert_rejected(&["sweep", "#v1z/AAAA", "--seeds", "0..3"], &["packed", "damaged"]);
}

fn packed(link: &str) -> String {
    bivalent::session::Link::read(link).expect("a good link").write_as(LinkEncoding::Packed)
}

#[test]
fn packed_and_readable_links_give_the_same_run() {
    let readable = "#v1/paxos?n=3&do=4:crash.2&at=9";
    assert_eq!(out(&bivalent(&["run", &packed(readable)])), out(&bivalent(&["run", readable])));
}

#[test]
fn unknown_link_version_is_rejected() {
    assert_rejected(&["run", "#v2/paxos"], &["version", "`v2`", "v1"]);
}

#[test]
fn step_beyond_the_end_gives_a_notice_and_no_error() {
    let beyond = bivalent(&["run", "#v1/paxos", "--to", "100000"]);
    assert_eq!(beyond.status.code(), Some(0));
    let stdout = out(&beyond);
    assert!(stdout.contains("The run ends at step") && stdout.contains("100000"), "{stdout}");
    let json = bivalent(&["run", "#v1/paxos?at=100000", "--json"]);
    assert_eq!(json.status.code(), Some(0));
    assert!(err(&json).contains("before the requested step 100000"), "{}", err(&json));
}

#[test]
#[ignore = "slow"]
fn step_limit_is_not_reported_as_the_end_of_the_run() {
    let ring = "#v1/lamport?n=3&pattern=ring";
    let stdout = out(&bivalent(&["run", ring, "--to", "300000"]));
    assert!(stdout.contains("the step limit") && !stdout.contains("run ends"), "{stdout}");
    let sweep = json(&["sweep", ring, "--seeds", "0..1", "--steps", "300000", "--json"], 0);
    assert_eq!((&sweep["ended"], &sweep["steps"]), (&0.into(), &200_000.into()));
}

#[test]
fn import_reports_an_empty_file() {
    let file = std::env::temp_dir().join(format!("bivalent-{}-empty.json", std::process::id()));
    std::fs::write(&file, "\n").expect("it can be written");
    assert_rejected(&["import", &file.to_string_lossy()], &["the file is empty"]);
    std::fs::remove_file(&file).expect("it can be removed");
}

#[test]
fn link_without_a_step_runs_to_its_end_or_to_step_1000() {
    let ends = out(&bivalent(&["run", "#v1/paxos"]));
    assert!(ends.contains("The run ends at step"), "{ends}");
    let goes_on = bivalent(&["run", "#v1/lamport?pattern=ring"]);
    assert!(out(&goes_on).contains("this is step 1000; the run continues"), "{}", out(&goes_on));
}

#[test]
fn intervention_on_a_missing_target_gives_a_warning() {
    let view = json(&["run", "#v1/paxos?do=5:crash.99;6:drop.3-77&at=20", "--json"], 0);
    let warnings: Vec<&str> =
        view["warnings"].as_array().expect("warnings").iter().map(text).collect();
    assert_eq!(warnings.len(), 2, "{warnings:?}");
    assert!(warnings[0].contains("Step 5") && warnings[0].contains("p99"), "{warnings:?}");
    assert!(warnings[1].contains("Step 6") && warnings[1].contains("from p3"), "{warnings:?}");
    let stdout = out(&bivalent(&["run", "#v1/paxos?do=5:crash.99&at=20"]));
    assert!(stdout.contains("Warning: Step 5"), "{stdout}");
}

#[test]
fn mismatched_check_digest_gives_a_warning() {
    let good = json(&["run", "#v1/paxos", "--to", "20", "--json"], 0);
    let link = text(&good["link"]);
    assert_eq!(json(&["run", link, "--json"], 0)["warnings"], Value::Array(Vec::new()));
    let link = link.strip_suffix("&.end").expect("a printed link has its marks");
    let (start, digest) = link.split_at(link.len() - 4);
    let other = if digest == "0000" { "0001" } else { "0000" };
    let view = json(&["run", &format!("{start}{other}&.end"), "--json"], 0);
    assert!(view["warnings"].to_string().contains("another version"), "{}", view["warnings"]);
}

/// Paxos with an injected bug (votes do not survive a crash), under random faults.
const BUGGY: &str = "#v1/paxos?bug=vote-amnesia&storm=40&loss=50";
/// Correct Paxos under the same faults.
const CORRECT: &str = "#v1/paxos?storm=40&loss=50";

#[test]
#[ignore = "slow"]
fn sweep_finds_an_injected_paxos_bug_and_its_link_replays() {
    let sweep = json(&["sweep", BUGGY, "--seeds", "0..200", "--json"], 1);
    let violation = &sweep["violation"];
    assert_eq!(violation["lane"], "one-chosen");
    let link = text(&violation["link"]);
    let view = json(&["run", link, "--json"], 0);
    assert_eq!(view["step"], violation["step"]);
    assert_eq!(property(&view, "one-chosen")["verdict"], "violated");
    assert_eq!(property(&view, "one-chosen")["why"], violation["why"]);
    assert_eq!(view["warnings"], Value::Array(Vec::new()), "the digests of the link match");
    let before = (violation["step"].as_u64().expect("a step") - 1).to_string();
    let view = json(&["run", link, "--to", &before, "--json"], 0);
    assert_eq!(
        property(&view, "one-chosen")["verdict"],
        "holds",
        "the link shows the first moment"
    );
}

#[test]
#[ignore = "slow"]
fn sweep_text_ends_with_the_link_of_the_smallest_violating_seed() {
    let sweep = json(&["sweep", BUGGY, "--seeds", "0..200", "--json"], 1);
    let seed = sweep["violation"]["seed"].as_u64().expect("a seed");
    let stdout = bivalent(&["sweep", BUGGY, "--seeds", "0..200"]);
    assert_eq!(stdout.status.code(), Some(1));
    let stdout = out(&stdout);
    let link = stdout.lines().last().expect("it says something");
    assert_eq!(link, text(&sweep["violation"]["link"]));
    assert!(link.contains(&format!("seed={seed}&")), "{link}");
    let below = format!("0..{seed}");
    let earlier = json(&["sweep", BUGGY, "--seeds", &below, "--json"], 0);
    assert_eq!(earlier["violation"], Value::Null);
}

#[test]
fn sweep_of_correct_paxos_injects_faults_and_finds_no_violation() {
    let sweep = json(&["sweep", CORRECT, "--seeds", "0..=199", "--json"], 0);
    assert_eq!(sweep["runs"], 200);
    assert_eq!(sweep["violation"], Value::Null);
    assert_eq!(property(&sweep, "agreement")["verdicts"]["holds"], 200);
    for what in ["decisions", "crashes", "recoveries", "lost", "duplicated", "partitions"] {
        let count = sweep["tally"][what].as_u64();
        assert!(count > Some(0), "no {what} in {}", sweep["tally"]);
    }
    let stdout = out(&bivalent(&["sweep", CORRECT, "--seeds", "0..10"]));
    assert!(stdout.contains("No property was violated in these 10 runs."), "{stdout}");
}

#[test]
#[ignore = "slow"]
fn sweep_result_is_independent_of_the_core_count() {
    let on = |cores: &str| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
        command.env("RAYON_NUM_THREADS", cores).args(["sweep", BUGGY, "--seeds", "0..100"]);
        out(&command.output().expect("the command starts"))
    };
    assert_eq!(on("1"), on("4"));
}

/// Commands that run many seeds, without `--shard`.
const SHARDABLE_COMMANDS: [&[&str]; 2] = [
    &["sweep", BUGGY, "--seeds", "0..100"],
    &["explore", "#v1/attempts?n=4&rule=two-phase-majority&proposers=3", "--random", "30"],
];

#[test]
#[ignore = "slow"]
fn merged_shards_equal_an_unsharded_run() {
    for (nth, command) in SHARDABLE_COMMANDS.into_iter().enumerate() {
        let file = |part: u32| {
            let name = format!("bivalent-{}-{nth}-{part}.json", std::process::id());
            std::env::temp_dir().join(name).to_string_lossy().into_owned()
        };
        for part in 1..=3 {
            let shard = format!("{part}/3");
            let result = bivalent(&[command, &["--json", "--shard", &shard]].concat());
            std::fs::write(file(part), result.stdout).expect("there is room");
        }
        let merge = |options: &[&str]| {
            let (first, second, third) = (file(1), file(2), file(3));
            bivalent(&[&["merge", &third, &first, &second], options].concat())
        };
        for options in [&[][..], &["--json"]] {
            let whole = bivalent(&[command, options].concat());
            assert_eq!(out(&merge(options)), out(&whole));
            assert_eq!(whole.status.code(), Some(1), "{}", err(&whole));
        }
        assert_rejected(&["merge", &file(1), &file(3)], &["some seeds are missing"]);
        (1..=3).for_each(|part| _ = std::fs::remove_file(file(part)));
    }
}

#[test]
fn random_search_result_is_independent_of_the_core_count() {
    let on = |cores: &str| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
        command.env("RAYON_NUM_THREADS", cores).args(SHARDABLE_COMMANDS[1]);
        out(&command.output().expect("the command starts"))
    };
    assert_eq!(on("1"), on("4"));
}

#[test]
fn sweep_respects_the_step_limit() {
    let ring = "#v1/lamport?pattern=ring&at=50";
    let by_link = json(&["sweep", ring, "--seeds", "0..4", "--json"], 0);
    assert_eq!(by_link["steps"], 200);
    let given = json(&["sweep", ring, "--seeds", "0..4", "--steps", "30", "--json"], 0);
    assert_eq!(given["steps"], 120);
    assert_eq!(given["ended"], 0);
}

#[test]
fn explain_describes_every_field_and_checks_the_digests() {
    let link = "#v1/paxos?n=3&seed=7&do=12:crash.0;13:crash.9&at=15&d=0000&notes=3:look%20here";
    let output = bivalent(&["explain", link]);
    assert_eq!(output.status.code(), Some(0), "{}", err(&output));
    let stdout = out(&output);
    for part in [
        "version: 1, readable",
        "Paxos (paxos). ",
        "set; default 5",
        "The number of processes.",
        "12:crash.0",
        "p0 crashes",
        "13:crash.9",
        "not possible",
        "at: 15",
        "differs: the replay has",
        "look here",
        "characters readable",
    ] {
        assert!(stdout.contains(part), "{part:?} is missing in: {stdout}");
    }
    assert!(out(&bivalent(&["explain", &packed(link)])).contains("version: 1, packed"));
    // Defaults are shown as their effective values, and the meaning of 0 is explained.
    let copies = out(&bivalent(&["explain", "#v1/register?n=5"]));
    assert!(copies.contains("copies=5 "), "{copies}");
    assert!(out(&bivalent(&["explain", "#v1/pbft"])).contains("0: the maximum"));
    let own = json(&["run", link, "--json"], 0);
    let stdout = out(&bivalent(&["explain", text(&own["link"])]));
    assert!(stdout.contains("matches the replay") && !stdout.contains("differs"), "{stdout}");
}

#[test]
fn explain_covers_every_parameter_of_every_protocol() {
    let gallery = json(&["list", "--json"], 0);
    for protocol in gallery["protocols"].as_array().expect("there are protocols") {
        let link = bivalent::session::plain_link(text(&protocol["name"]));
        let view = json(&["run", &link, "--to", "0", "--json"], 0);
        let stdout = out(&bivalent(&["explain", &link]));
        assert!(!stdout.contains("set; default"), "a plain link sets nothing: {stdout}");
        for parameter in view["parameters"].as_array().expect("there are parameters") {
            let (name, help) = (text(&parameter["name"]), text(&parameter["help"]));
            assert!(
                stdout.contains(&format!("  {name}=")) && stdout.contains(help),
                "{link}: {name}"
            );
        }
    }
}

#[test]
fn link_notes_cannot_inject_terminal_escapes() {
    let stdout = out(&bivalent(&["explain", "#v1/paxos?notes=3:%1b%5b2Jhi"]));
    assert!(stdout.contains("[2Jhi") && !stdout.contains('\u{1b}'), "{stdout:?}");
}

#[test]
fn closed_output_pipe_is_not_an_error() {
    let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
    // Enough text to fill any pipe, so that the command is still writing when the pipe closes.
    let link = "#v1/paxos?n=100&proposers=100&storm=1000";
    command.args(["run", link, "--to", "2000", "--json"]);
    command.stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().expect("the command starts");
    let mut pipe = child.stdout.take().expect("a pipe");
    pipe.read_exact(&mut [0; 16]).expect("it begins");
    drop(pipe);
    let output = child.wait_with_output().expect("the command ends");
    assert_eq!(output.status.code(), Some(0), "{}", err(&output));
    assert!(!err(&output).contains("panicked"), "{}", err(&output));
}

#[test]
fn help_examples_work() {
    let help = out(&bivalent(&["--help"]));
    let examples: Vec<&str> = help
        .lines()
        .filter_map(|line| line.trim().strip_prefix("bivalent "))
        .filter(|line| !line.contains("0..10000"))
        .collect();
    assert!(examples.len() >= 4, "{help}");

    // Some examples read or write files.
    let folder = std::env::temp_dir().join(format!("bivalent-help-{}", std::process::id()));
    std::fs::create_dir_all(&folder).expect("the folder can be created");
    for (name, text) in [
        ("race.py", include_str!("../programs/verdicts/overdraft.py")),
        ("post.md", "```bivalent\n#v1/commit?n=3&at=2\n```\n"),
        ("history.edn", "0 :invoke :write 1\n0 :ok :write 1\n"),
    ] {
        std::fs::write(folder.join(name), text).expect("the file can be written");
    }
    for example in examples {
        let words: Vec<&str> = example.split(' ').map(|word| word.trim_matches('\'')).collect();
        let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
        let output = command.args(&words).current_dir(&folder).output().expect("it starts");
        // The `explore` example has an injected bug, so it finds a violation.
        let code = if words[0] == "explore" { 1 } else { 0 };
        assert_eq!(output.status.code(), Some(code), "{example}: {}", err(&output));
    }
    std::fs::remove_dir_all(folder).expect("the folder can be removed");
}

#[test]
#[ignore = "slow"]
fn explore_prints_a_counterexample_or_its_coverage() {
    let found =
        bivalent(&["explore", "#v1/paxos?n=3&bug=count-twice", "--duplicates", "1", "--json"]);
    assert_eq!(found.status.code(), Some(1), "{}", err(&found));
    let found: Value = serde_json::from_str(&out(&found)).expect("it is JSON");
    let link = found["link"].as_str().expect("a run was found");
    let judged = out(&bivalent(&["run", link]));
    assert!(judged.contains(" are chosen: a majority"), "{judged}");

    let stale = "#v1/paxos?n=3&learn=off&bug=stale-replies";
    let shortest = out(&bivalent(&["explore", stale, "--timeouts", "1", "--shortest"]));
    let description = "Counterexample: two values are chosen in 13 steps. Within these bounds, no shorter run exists.";
    assert!(shortest.contains(description), "{shortest}");

    let nothing = bivalent(&["explore", "#v1/paxos?n=3&learn=off", "--crashes", "0"]);
    assert_eq!(nothing.status.code(), Some(0), "{}", err(&nothing));
    assert!(
        out(&nothing).starts_with("No counterexample found, but no proof."),
        "{}",
        out(&nothing)
    );
    let verified =
        out(&bivalent(&["explore", "#v1/commit?n=2", "--crashes", "1", "--timeouts", "1"]));
    assert!(
        verified.starts_with("✓ No run within the bounds") && verified.lines().count() == 2,
        "{verified}"
    );

    let by_itself = bivalent(&["explore", "#v1/paxos?bug=wrong-pick", "--seconds", "600"]);
    assert_eq!(by_itself.status.code(), Some(1), "{}", err(&by_itself));
    let description = out(&by_itself);
    assert!(description.starts_with("Counterexample: "), "{description}");
    assert!(description.contains("adopted X instead of Y"), "{description}");
    let blocked =
        json(&["explore", "#v1/attempts?n=3&rule=two-phase", "--seconds", "600", "--json"], 1);
    assert_eq!([&blocked["stuck"], &blocked["proved"]], [true, true], "{blocked}");
    assert_rejected(&["explore", "#v1/diagram"], &["no property"]);

    let commit = ["explore", "#v1/attempts?n=5&rule=two-phase&proposers=5", "--reduce"];
    let reduced =
        out(&bivalent(&[&commit[..], &["symmetry,order", "--depth-first", "--details"]].concat()));
    for description in ["permutation of processes", "in one order only", "Every fair run"] {
        assert!(reduced.contains(description), "{reduced}");
    }
    let own = bivalent(&["explore", "#v1/paxos?n=3&learn=off", "--reduce", "symmetry"]);
    assert!(err(&own).contains("Not every reduction applies here"), "{}", err(&own));
    assert_rejected(&[&commit[..], &["luck"]].concat(), &["luck", "merging, symmetry, order"]);
}

#[test]
#[ignore = "more"]
fn explore_tells_proofs_stalls_and_replayed_loops_apart() {
    for (arguments, code, kind, is_proved, assumption) in [
        ("attempts?n=2&rule=give-way --crashes 0", 1, Some("loop"), true, ""),
        ("commit?n=3 --property termination", 1, Some("loop"), true, "coordinator recovers"),
        ("commit?n=3 --property termination --crashes 0", 0, None, false, ""),
        ("commit?n=3 --crashes 1", 0, None, false, ""),
        ("raft?n=3 --property termination", 1, Some("replayed_loop"), false, "timeouts"),
        ("ben-or?bug=no-coin --property progress --crashes 2", 1, Some("stall"), false, ""),
        ("attempts?n=3&rule=first --property agreement", 1, Some("violation"), true, ""),
        ("attempts?n=3&rule=first --property validity", 0, None, false, ""),
        ("lamport?bug=no-jump", 1, Some("violation"), true, ""),
        ("paxos?n=3 --timeouts 2 --memory 5M", 4, None, false, ""),
    ] {
        let line = format!("explore #v1/{arguments} --seconds 600 --json");
        let result = json(&line.split(' ').collect::<Vec<_>>(), code);
        assert_eq!(
            (result["kind"].as_str(), result["proved"] == true),
            (kind, is_proved),
            "{line}"
        );
        let broken = result["broken_assumption"].as_str();
        assert_eq!(
            broken.map(|it| it.contains(assumption)),
            (!assumption.is_empty()).then_some(true)
        );
    }
    assert_rejected(&["explore", "#v1/paxos", "--property", "luck"], &["luck", "termination"]);
}

#[test]
fn check_reports_the_conflicting_operations() {
    let file = std::env::temp_dir().join(format!("bivalent-{}.edn", std::process::id()));
    let name = file.to_string_lossy().into_owned();
    // The second client reads the old value after the new one was written.
    let events = [(0, "invoke", "write 1"), (0, "ok", "write 1"), (1, "invoke", "read nil")];
    let event = |(process, kind, what): (u32, &str, &str)| {
        let (name, value) = what.split_once(' ').expect("a name and a value");
        format!("{{:process {process}, :type :{kind}, :f :{name}, :value {value}}}\n")
    };
    let history: String = events.into_iter().chain([(1, "ok", "read nil")]).map(event).collect();
    std::fs::write(&file, &history).expect("it can be written");
    let judged = json(&["check", &name, "--json"], 1);
    assert_eq!((&judged["model"], &judged["linearizable"]), (&"register".into(), &false.into()));
    assert_eq!(judged["linearizable_evidence"]["conflict"], serde_json::json!([1, 3]));
    let judged = json(&["check", &name, "--sequential", "--json"], 1);
    assert_eq!((&judged["linearizable"], &judged["sequential"]), (&false.into(), &true.into()));
    assert_rejected(
        &["check", &name, "--model", "queue"],
        &["line 1", "enqueue or dequeue", "write"],
    );
    let link = "#v1/history?ops=0.w1.0-10;1.r0.15-25";
    assert_eq!(json(&["check", link, "--json"], 1)["linearizable"], false);
    assert_eq!(json(&["check", "#v1/register?n=3&at=60", "--json"], 0)["linearizable"], true);
    assert_rejected(&["check", "#v1/history?ops="], &["no operation history"]);
    assert_rejected(&["check", "#v1/paxos?n=3&at=20"], &["no operation history"]);
    std::fs::write(&file, history + "hello").expect("it can be written");
    assert_rejected(&["check", &name], &["line 5", "an operation in braces", "hello"]);
    std::fs::remove_file(&file).expect("it can be removed");
}

#[test]
fn output_is_in_the_requested_language() {
    let stdout = out(&bivalent(&["run", "#v1/paxos", "--lang", "zh-Hans"]));
    assert!(stdout.contains("一致性") && stdout.contains("运行在第"), "{stdout}");
    let stdout = out(&bivalent(&["sweep", "#v1/paxos", "--seeds", "0..3", "--lang", "zh-Hans"]));
    assert!(stdout.contains("次运行") && !stdout.contains("messages"), "{stdout}");
    assert_rejected(&["list", "--lang", "tlh"], &["--lang", "en", "zh-Hans"]);
}

#[test]
fn draw_output_is_identical_to_the_pages_drawing() {
    let link = "v1/paxos?n=3&do=12:crash.0;30:recover.0&at=40";
    let mut worker = Worker::default();
    let mut drawing = None;
    for command in [
        wire::Command::SetLanguage { language: Language::Chinese },
        wire::Command::Open { link: link.to_owned() },
        wire::Command::Export {
            format: wire::ExportFormat::Svg,
            figure: wire::FigureOptions { shade: wire::ColourTheme::Dark, ..Default::default() },
        },
    ] {
        let request = wire::Request { id: 0, command, events_from: None };
        worker.handle(request, &mut |response| drawing = Some(response.answer));
    }
    let Some(wire::Answer::File(page)) = drawing else { panic!("{drawing:?}") };
    let page = String::from_utf8_lossy(page.content.bytes());
    let options = ["--lang", "zh-Hans", "draw", link, "--theme", "dark", "--svg"];
    let printed = bivalent(&options);
    assert_eq!(printed.status.code(), Some(0), "{}", err(&printed));
    assert_eq!(out(&printed), page);

    let file = std::env::temp_dir().join(format!("bivalent-{}.svg", std::process::id()));
    let name = file.to_string_lossy().into_owned();
    let written = bivalent(&[&options[..], &[&*name]].concat());
    assert_eq!((written.status.code(), out(&written)), (Some(0), String::new()));
    assert_eq!(std::fs::read_to_string(&file).expect("the file is there"), page);
    std::fs::remove_file(&file).expect("it can be removed");

    assert_rejected(&["draw", link], &["--svg"]);
    assert_rejected(&["draw", link, "--svg", "--axis", "up"], &["order", "lamport", "time"]);
}

#[test]
fn program_prints_a_searchable_link_or_diagnostics() {
    let file = std::env::temp_dir().join(format!("bivalent-{}.py", std::process::id()));
    let name = file.to_string_lossy().into_owned();
    let claim = "leader = None\n\ndef on_start():\n    set_timer(\"claim\", 50, 300)\n\n\
        def on_claim():\n    if leader is None:\n        leader = me\n        send(others, \"leader\")\n\n\
        def on_leader(sender):\n    leader = sender\n\n\
        def never_two_leaders(processes):\n    return sum(p.leader == p.me for p in processes) > 1\n";
    std::fs::write(&file, claim).expect("the file can be written");
    let link = json(&["program", &name, "--json"], 0);
    let found = bivalent(&["explore", text(&link["link"])]);
    assert_eq!(found.status.code(), Some(1), "{}", err(&found));
    assert!(out(&found).contains("never two leaders"), "{}", out(&found));

    std::fs::write(&file, claim.replace("None:", "None")).expect("the file can be written");
    let wrong = bivalent(&["program", &name]);
    std::fs::remove_file(&file).expect("the file can be removed");
    assert_eq!(wrong.status.code(), Some(2));
    assert!(err(&wrong).contains(".py:7:"), "{}", err(&wrong));
}

#[test]
fn histories_and_overlays_are_drawn_and_exported() {
    let history = "#v1/history?name=stale-read";
    for link in [history, "#v1/pastry?nodes=64&do=route.3.9f2c"] {
        let drawn = out(&bivalent(&["draw", link, "--svg"]));
        assert!(drawn.starts_with("<svg "), "{link}");
        assert_eq!(out(&bivalent(&["export", link, "--format", "svg"])), drawn);
        assert_rejected(&["export", link, "--format", "mermaid"], &["SVG or PNG"]);
        assert_rejected(&["draw", link, "--svg", "--to", "3"], &["--to"]);
    }
    let drawn = out(&bivalent(&["draw", history, "--svg"]));
    assert!(drawn.contains("Not linearizable"), "{drawn}");
}

#[test]
fn figures_are_exported_under_their_own_names() {
    let folder = std::env::temp_dir().join(format!("bivalent-figures-{}", std::process::id()));
    std::fs::create_dir_all(&folder).expect("the folder can be created");
    let export = |link: &str, format: &str| {
        let output =
            bivalent(&["export", link, "--format", format, "--out", &folder.to_string_lossy()]);
        assert_eq!(output.status.code(), Some(0), "{}", err(&output));
        err(&output)
    };
    let link = "#v1/history?name=stale-read&fig-names=北京,한";
    assert!(export(link, "gif").contains("appear as boxes: 한;"));
    for format in ["animated-svg", "player", "poster", "svg"] {
        export(link, format);
    }
    let files = std::fs::read_dir(&folder).expect("the folder exists").flatten();
    let mut names: Vec<String> = files.map(|it| it.file_name().to_string_lossy().into()).collect();
    names.sort();
    let stem = names[0].strip_suffix(".animated.svg").expect("the animation is first");
    let others = [".gif", ".html", ".svg"].map(|extension| format!("{stem}{extension}"));
    assert_eq!(names[1..], [&others[..], &["history-stale-read.svg".to_owned()]].concat());
    assert!(std::fs::read(folder.join(&names[1])).expect("a file").starts_with(b"GIF89a"));
    std::fs::remove_dir_all(&folder).expect("it can be removed");

    assert_rejected(&["export", link, "--format", "gif"], &["--out"]);
    assert_rejected(&["export", "#v1/paxos?fig-view=code", "--format", "poster"], &["view"]);
}

#[test]
#[ignore = "slow"]
fn program_file_stands_for_its_link() {
    let file = "tests/programs/textbook/raft_election-vote_not_on_disk.py";
    let link = out(&bivalent(&["program", file]));
    for command in [
        &["run", "--to", "9"][..],
        &["explain"],
        &["draw", "--svg", "--to", "9"],
        &["export", "--format", "mermaid", "--to", "9"],
    ] {
        let [by_file, by_link] = [file, link.trim()].map(|it| bivalent(&[command, &[it]].concat()));
        assert!(!out(&by_file).is_empty(), "{command:?}: {}", err(&by_file));
        assert_eq!(out(&by_file), out(&by_link), "{command:?}");
    }
    let found = json(&["explore", file, "--seconds", "600", "--json"], 1);
    assert!(text(&found["violation"]["cause"]).contains("role = 'leader'"), "{found}");
    assert!(out(&bivalent(&["run", text(&found["link"])])).contains("restarts and loses"));
    assert_rejected(&["run", "missing.py"], &["cannot read missing.py"]);
    assert_eq!(json(&["run", "#v1/paxos?at=1&fig-title=a.py", "--json"], 0)["protocol"], "paxos");
}

#[test]
fn every_command_takes_the_link_that_the_editor_shares() {
    let seats = include_str!("../../src/page/session/first-example.py");
    let link = |text, fix| format!("https://a.example/b/{}", wire::EditorLink::write(text, fix));
    let original = link(seats, None);
    for (command, code) in [("run", 0), ("explain", 0), ("explore", 1)] {
        let output = bivalent(&[command, &original]);
        assert_eq!(output.status.code(), Some(code), "{command}: {}", err(&output));
    }
    assert!(out(&bivalent(&["export", &original, "--format", "svg"])).contains("<svg"));
    assert!(
        out(&bivalent(&["run", &link("sequenceDiagram\n  A->>B: ping\n", None)])).contains("#v1")
    );

    let fixed = link(seats, Some("atomic"));
    assert!(out(&bivalent(&["run", &fixed])).contains("atomic=on"));
    assert_eq!(json(&["explore", &fixed, "--json"], 0)["link"], Value::Null);

    let broken = bivalent(&["run", &link("x = 1\ndef (\n", None)]);
    assert!(err(&broken).contains("text:2:"), "{}", err(&broken));
    let with_file = bivalent(&["run", &link("program: tests/figures/cache.py\n", None)]);
    assert!(err(&with_file).contains("reads files"), "{}", err(&with_file));
}
