//! Tests histories read from files: each gets its known verdict, and parse errors name their line.

use bivalent::history::{ConsistencyVerdict, DEFAULT_LIMIT, DataModelKind, RecordedHistory, read};
use bivalent::session::{Document, gallery, open};
use bivalent::wire::{Answer, VerdictStatus};
use bivalent::words::Language;
use std::assert_matches;
use std::fs;
use std::path::{Path, PathBuf};

/// Small histories written for these tests.
fn samples() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/histories")
}

/// Histories recorded by other projects, which are not part of the repository. The tests that read
/// them are ignored by default; `make test-all` runs them if the folder exists.
fn external_data() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../shared/data/histories")
}

fn verdict(record: &RecordedHistory) -> &'static str {
    match record.linearizable(DEFAULT_LIMIT) {
        ConsistencyVerdict::Yes { .. } => "yes",
        ConsistencyVerdict::No(_) => "no",
        ConsistencyVerdict::Unknown { .. } => "unknown",
    }
}

#[test]
#[ignore = "needs the external data set in ../shared/data/histories"]
fn external_recorded_histories_get_their_known_verdicts() {
    let folder = external_data();
    let expected = fs::read_to_string(folder.join("expected.tsv")).expect("the verdicts are there");
    for line in expected.lines().skip(1) {
        let columns: Vec<&str> = line.split('\t').collect();
        let text = fs::read_to_string(folder.join(columns[0])).expect("the history is there");
        let record = read(&text, None).unwrap_or_else(|error| panic!("{}: {error}", columns[0]));
        assert_eq!(record.model.name(), columns[1], "{}", columns[0]);
        assert_eq!(verdict(&record), columns[2], "{}", columns[0]);
        let again = read(&record.json(), None).expect("what is written can be read");
        assert_eq!(again.json(), record.json(), "{}", columns[0]);
        assert_eq!(verdict(&again), columns[2], "{}", columns[0]);
    }
}

/// Small files in common formats, with the expected answers: `yes`, `no, --initial`,
/// `no`, `error`.
#[test]
fn common_files_get_the_same_verdict_in_the_command_and_the_page() {
    let folder = samples();
    let expected = fs::read_to_string(folder.join("expected.tsv")).expect("the answers are there");
    for line in expected.lines().skip(1) {
        let columns: Vec<&str> = line.split('\t').collect();
        let [name, options, answer, why] = columns[..] else { panic!("{line}") };
        let text = fs::read_to_string(folder.join(name)).expect("the history is there");
        let record = match (read(&text, None), options.strip_prefix("--initial ")) {
            (Ok(record), Some(initial)) => record.beginning_with(initial),
            (record, _) => record,
        };
        let imported = Document::import(&text);
        if answer == "error" {
            let error = record.expect_err(name).to_string();
            assert!(error.contains(why), "{name}: {error}");
            // The page opens other documents too, so it cannot take an empty file for a history.
            let error = if text.trim().is_empty() { "the file is empty".to_owned() } else { error };
            assert_eq!(imported.err().map(|error| error.to_string()), Some(error), "{name}");
            continue;
        }
        let record = record.unwrap_or_else(|error| panic!("{name}: {error}"));
        assert!(!record.is_empty(), "{name}");
        let judged = record.linearizable(DEFAULT_LIMIT);
        let (found, assumed) = answer.split_once(", ").unwrap_or((answer, ""));
        assert_eq!(verdict(&record), found, "{name}");
        let message = record.explain(&judged, Language::English);
        assert!(message.contains(assumed), "{name}: {message}");
        let reason = why.split(';').next().filter(|why| why.starts_with("client "));
        assert!(reason.is_none_or(|reason| message.contains(reason)), "{name}: {message}");
        if options.is_empty() {
            let Answer::History(view) =
                imported.unwrap_or_else(|error| panic!("{name}: {error}")).view(Language::English)
            else {
                panic!("{name} is no history")
            };
            assert_eq!(view.properties[0].why, message, "{name}");
        }
    }
}

#[test]
fn conflict_is_small_and_contains_the_contradicting_operations() {
    check_conflict(&samples().join("stale-cas.edn"), [5, 7]);
    check_conflict(&samples().join("two-lock-holders.edn"), [13, 15]);
}

/// Checks that the reported conflict includes the operations on `lines`, and at most two others.
fn check_conflict(path: &Path, lines: [usize; 2]) {
    let name = path.display();
    let text = fs::read_to_string(path).expect("the history is there");
    let record = read(&text, None).expect("it can be read");
    let ConsistencyVerdict::No(conflict) = record.linearizable(DEFAULT_LIMIT) else {
        panic!("{name}")
    };
    let found: Vec<usize> = conflict.operations.iter().map(|it| record.line(*it)).collect();
    assert!(lines.iter().all(|line| found.contains(line)), "{name}: {found:?}");
    assert!(found.len() <= 4, "{name}: {found:?}");
}

/// A run's client history, exported and checked like any file, gets the same verdicts as the run.
#[test]
#[ignore = "slow"]
fn exported_history_has_the_verdicts_of_its_run() {
    let mut compared = 0;
    for scenario in gallery(Language::English).protocols.iter().flat_map(|one| &one.scenarios) {
        let mut run = open(&scenario.link).expect("a built-in scenario opens");
        run.seek(scenario.until);
        let history = run.history();
        if history.is_empty() {
            continue;
        }
        let text = bivalent::history::lab::to_recorded_history(history).edn();
        let record = read(&text, None).unwrap_or_else(|error| panic!("{}: {error}", scenario.link));
        for property in run.view(Language::English).properties {
            let judged = match property.name.as_str() {
                "linearizable" => record.linearizable(DEFAULT_LIMIT),
                "sequential" => record.sequential(DEFAULT_LIMIT),
                _ => continue,
            };
            let status = match judged {
                ConsistencyVerdict::Yes { .. } => VerdictStatus::Holds,
                ConsistencyVerdict::No(_) => VerdictStatus::Violated,
                ConsistencyVerdict::Unknown { .. } => VerdictStatus::Unknown,
            };
            assert_eq!(status, property.verdict, "{}: {}\n{text}", scenario.link, property.name);
            compared += 1;
        }
    }
    assert!(compared > 80, "only {compared} were compared");
}

#[test]
fn all_file_formats_parse_to_the_same_history() {
    let events = "0 invoke write 1\n0 ok write 1\n1 invoke read nil\n1 ok read 1";
    let written = |form: &dyn Fn([&str; 4]) -> String| -> Vec<String> {
        let parts = |line: &str| {
            let parts: Vec<&str> = line.split(' ').collect();
            form([parts[0], parts[1], parts[2], parts[3]])
        };
        events.lines().map(parts).collect()
    };
    let map = |[process, kind, name, value]: [&str; 4]| {
        format!("{{:process {process}, :type :{kind}, :f :{name}, :value {value}}}")
    };
    let json = |[process, kind, name, value]: [&str; 4]| {
        let value = value.replace("nil", "null");
        format!(
            r#"{{"process": {process}, "type": "{kind}", "f": "{name}", "value": {value}, "time": 1.5}}"#
        )
    };
    let log = |before: &'static str| {
        move |[process, kind, name, value]: [&str; 4]| {
            format!("{before}{process}\t:{kind}\t:{name}\t{value}\n{before}starting \"x")
        }
    };
    let nemesis = "{:process :nemesis, :type :info, :f :kill, :value [\"\u{1b}[31mkilled \\q\" #\"db\\d\" \\\" ##NaN]}\n";
    for text in [
        written(&map).join("\n"),
        written(&map).join("\r\n\r\n"),
        format!("[{}]", written(&map).join(" ")),
        format!("{nemesis}{}", written(&map).join("\n")),
        format!("\u{feff}{}", written(&map).join("\n")).replace("{:p", "#jepsen.history.Op{:p"),
        format!("[{}]", written(&json).join(",\n")),
        format!("{{\"history\": [{}]}}", written(&json).join(",\n")),
        written(&log("")).join("\n"),
        written(&log("INFO  jepsen.util - ")).join("\n"),
        written(&log("2017-05-11 13:22:05,123 INFO  jepsen.util: ")).join("\n"),
        written(&log("2024-05-01 10:00:00,300{GMT}\tINFO\t[jepsen worker 0] jepsen.util: "))
            .join("\n"),
        written(&log("")).join("\n").replace("\t:write\t1", "\t:write\t1\t:timeout"),
        // Text pasted by hand, and files saved by spreadsheets.
        format!("# Exported: yesterday\n\n{}", written(&log("")).join("\n")),
        format!("The run of yesterday\n\n```\n{}\n```\n", written(&map).join("\n")),
        written(&log("")).join("\r").replace('\n', "\r"),
        written(&|[a, b, c, d]| format!("{a};:{b};:{c};{d}")).join("\n"),
        written(&|[a, b, c, d]| format!("\"{a}\",\":{b}\",\":{c}\",\"{d}\"")).join("\n"),
    ] {
        let record = read(&text, None).unwrap_or_else(|error| panic!("{text}\n{error}"));
        assert_eq!((record.len(), verdict(&record)), (2, "yes"), "{text}");
        let stale = read(&text.replace(" 1}", " 2}").replace("\"value\": 1", "\"value\": 2"), None);
        assert_eq!(stale.expect("it can be read").len(), 2);
    }
}

#[test]
fn data_models_are_inferred_and_survive_a_round_trip() {
    let event = |(client, name, asked, answered): (u32, &str, &str, &str)| {
        format!(
            "{{:process {client}, :type :invoke, :f :{name}, :value {asked}}}\n\
             {{:process {client}, :type :ok, :f :{name}, :value {answered}}}\n"
        )
    };
    for (model, events, answer) in [
        ("counter", vec![(0, "add", "2", "2"), (1, "read", "nil", "2")], "yes"),
        ("counter", vec![(0, "add", "2", "2"), (1, "read", "nil", "1")], "no"),
        ("set", vec![(0, "add", "1", "1"), (1, "read", "nil", "#{1}")], "yes"),
        ("set", vec![(0, "add", "1", "1"), (1, "read", "nil", "#{}")], "no"),
        ("unordered-queue", vec![(0, "enqueue", "1", "1"), (0, "drain", "nil", "[1]")], "yes"),
        ("unordered-queue", vec![(0, "enqueue", "1", "1"), (0, "drain", "nil", "[]")], "no"),
        ("queue", vec![(0, "enqueue", "1", "1"), (1, "dequeue", "nil", "1")], "yes"),
        ("lock", vec![(0, "acquire", "nil", "nil"), (1, "release", "nil", "nil")], "yes"),
        (
            "kv",
            vec![(0, "put", "[\"x\" \"a\"]", "nil"), (1, "get", "[\"x\" nil]", "[\"x\" \"a\"]")],
            "yes",
        ),
        (
            "versioned-kv",
            vec![(0, "put", "[\"a\" 0]", "nil"), (1, "get", "nil", "[\"a\" 1]")],
            "yes",
        ),
        (
            "versioned-kv",
            vec![(0, "put", "[\"a\" 0]", "nil"), (1, "get", "nil", "[\"a\" 2]")],
            "no",
        ),
        ("versioned-kv", vec![(1, "get", "nil", "[nil 0]"), (0, "put", "[\"a\" 0]", "nil")], "yes"),
        (
            "cas-register",
            vec![(0, "write", "[7 1]", "[7 1]"), (1, "cas", "[7 1 2]", "[7 1 2]")],
            "yes",
        ),
        (
            "cas-register",
            vec![(0, "write", "[7 1]", "[7 1]"), (1, "cas", "[7 [2 1]]", "[7 [2 1]]")],
            "no",
        ),
    ] {
        let text: String = events.into_iter().map(event).collect();
        let record = read(&text, None).unwrap_or_else(|error| panic!("{text}\n{error}"));
        assert_eq!((record.model.name(), verdict(&record)), (model, answer), "{text}");
        for written in [record.json(), record.edn()] {
            let again = read(&written, None).unwrap_or_else(|error| panic!("{written}\n{error}"));
            let found = (again.model.name(), again.len(), verdict(&again));
            assert_eq!(found, (model, record.len(), answer), "{written}");
        }
    }
}

#[test]
fn parse_errors_name_the_line_and_the_expected_input() {
    for (text, message) in [
        (
            "0\t:invoke\t:read\tnil\n0\t:okay\t:read\t1",
            "line 2: expected :invoke, :ok, :fail or :info",
        ),
        ("hello", "the file has no operations"),
        (
            "{:process 0, :type :invoke, :f :wirte, :value 1}",
            "line 1: expected read, write, cas, add",
        ),
        (
            "{:process 0, :type :invoke, :f :write, :value 1}\n{:process 0, :type :fail, :f :write, :value 1}",
            "every operation in the file failed",
        ),
        ("INFO  jepsen.util - 0 :ok :read 1", "line 1: expected an earlier :invoke"),
        (
            "{:process 0, :type :invoke, :f :read}\n{:process 0, :type :invoke, :f :read}",
            "operations of client 0 overlap, and one client does one thing at a time: `read` (line 1) and `read` (line 2)",
        ),
        (
            "{:process 0, :type :invoke, :f :read}\n{:process 0, :type :okay, :f :read}",
            "line 2: expected :invoke, :ok, :fail or :info, found `okay`",
        ),
        (
            "{:process 0, :type :invoke\n:f \"read}",
            "line 2: expected a string with a closing quote",
        ),
        ("{:process 0,\n\n[", "line 3: expected a `]` that closes this `[`"),
        (
            "{\"operations\": [\n{\"client\": 0, \"start\": 5, \"end\": 3, \"do\": \"read\"}]}",
            "line 2: expected an end that is not before the start, found `3`",
        ),
        (
            "{\"model\": \"lock\", \"operations\": [\n{\"client\": 0, \"start\": 5, \"do\": \"read\"}]}",
            "line 2: expected acquire or release, found `read`",
        ),
        ("", "the file has no operations"),
    ] {
        let error = read(text, None).expect_err(text).to_string();
        assert!(error.contains(message), "{text}: {error}");
    }
}

#[test]
fn hostile_input_never_panics() {
    let deep = "[".repeat(100_000);
    assert!(read(&deep, None).is_err());
    assert!(read(&"#_".repeat(100_000), None).is_err());
    assert!(read(&"#a ".repeat(100_000), None).is_err());
    let whole = "{:process 0, :type :invoke, :f :cas, :key \"a\\n\", :value [1 \"é\"]}\n\
        #jepsen.history.Op{:process 0, :type :ok, :f :cas, :value [1 2]} ; done";
    for end in (0..=whole.len()).filter(|end| whole.is_char_boundary(*end)) {
        for model in DataModelKind::ALL {
            if let Ok(record) = read(&whole[..end], Some(model)) {
                verdict(&record);
            }
        }
    }
}

#[test]
fn checker_returns_unknown_at_its_limit() {
    // Thirty clients concurrently add even numbers, and another reads an odd sum.
    let add = |client| {
        let value = 2 * client + 2;
        format!(r#"{{"client": {client}, "start": 0, "end": 9, "do": "add", "value": {value}}}"#)
    };
    let read_odd = r#"{"client": 30, "start": 5, "end": 8, "do": "read", "value": 333}"#;
    let operations: Vec<String> = (0..30).map(add).chain([read_odd.to_owned()]).collect();
    let text = format!("{{\"model\": \"counter\", \"operations\": [{}]}}", operations.join(","));
    let record = read(&text, None).expect("it is a history");
    assert_matches!(record.linearizable(100_000), ConsistencyVerdict::Unknown { visited: 1.. });
}

#[test]
fn lock_and_queue_violations_get_short_explanations() {
    for (link, message) in [
        (
            "name=lock&ops=0.l.0-6;1.l.8-16;0.u.20-26;1.u.24-32",
            "client 0 and client 1 held the lock",
        ),
        (
            "ops=0.e1.0-10;1.d1.12-16;2.d1.20-24",
            "client 2 dequeued 1, which had already been dequeued",
        ),
        ("ops=0.d1.0-10;1.e1.12-16", "client 0 dequeued 1, which no client had enqueued"),
        ("ops=0.e1.0-9;1.d1.12-16;2.d1.12-16", "1 was dequeued more often than it was enqueued"),
    ] {
        let opened = Document::open(&format!("#v1/history?{link}"));
        let Answer::History(lab) = opened.expect("it opens").view(Language::English) else {
            panic!("{link}")
        };
        assert!(lab.properties[0].why.contains(message), "{link}: {}", lab.properties[0].why);
    }
}

#[test]
fn lost_append_is_named_in_the_explanation() {
    let events = ["append \"a.\"", "append \"b.\"", "get \"b.\""].map(|event| {
        let (name, value) = event.split_once(' ').unwrap_or_default();
        let end =
            |kind, value| format!("{{:process 0, :type :{kind}, :f :{name}, :value {value}}}\n");
        end("invoke", if name == "get" { "nil" } else { value }) + &end("ok", value)
    });
    let record = read(&events.concat(), None).expect("it is a history");
    let why = record.explain(&record.linearizable(DEFAULT_LIMIT), Language::English);
    assert_eq!(
        why,
        "client 0 read \"b.\", which lacks a part that was there before: client 0 appended \"a.\"."
    );
}

#[test]
fn stale_reads_are_explained() {
    let why = |link: &str| match Document::open(link).expect("it opens").view(Language::English) {
        Answer::History(lab) => lab.properties[0].why.clone(),
        other => panic!("{other:?}"),
    };
    let late = "#v1/history?ops=0.w1.0-10;1.r0.15-25";
    assert_eq!(why(late), "client 1 read 0 after 1 had been written.");
    let replaced = "#v1/history?ops=0.w1.0-4;1.w2.6-10;2.r1.12-16";
    assert_eq!(why(replaced), "client 2 read 1 after 2 had overwritten it.");
    let backwards = "#v1/history?ops=0.w1.0-40;1.r1.5-12;2.r0.18-30";
    assert_eq!(why(backwards), "client 2 read 0 after client 1 had already read 1.");
}

#[test]
#[ignore = "needs the external data set in ../shared/data/histories"]
fn external_recorded_histories_open_in_the_editor_with_their_verdicts() {
    let folder = external_data();
    let expected = fs::read_to_string(folder.join("expected.tsv")).expect("the verdicts are there");
    for line in expected.lines().skip(1) {
        let columns: Vec<&str> = line.split('\t').collect();
        let text = fs::read_to_string(folder.join(columns[0])).expect("the history is there");
        let opened =
            Document::import(&text).unwrap_or_else(|error| panic!("{}: {error}", columns[0]));
        let Answer::History(view) = { opened }.view(Language::English) else {
            panic!("{} is no history", columns[0])
        };
        let status =
            if columns[2] == "yes" { VerdictStatus::Holds } else { VerdictStatus::Violated };
        assert_eq!(view.properties[0].status, status, "{}: {}", columns[0], view.link);
    }
}

/// Generates random read and write histories, in which an event's index is its time.
#[test]
fn checkers_agree_with_stateright() {
    use bivalent_consistency::{History, Operation, Register, RegisterAction, Value};
    use stateright::semantics::register::{Register as Theirs, RegisterOp, RegisterRet};
    use stateright::semantics::{
        ConsistencyTester, LinearizabilityTester, SequentialConsistencyTester,
    };

    let mut seen = [0, 0];
    for seed in 0..3000_u64 {
        let mut rng = seed;
        let mut below = |end: u64| {
            rng =
                rng.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            (rng >> 33) % end
        };
        let mut real_time = LinearizabilityTester::new(Theirs(0));
        let mut program = SequentialConsistencyTester::new(Theirs(0));
        let (mut operations, mut open) = (Vec::<Operation<RegisterAction>>::new(), [None; 3]);
        for time in 0..14 {
            let client = below(3) as usize;
            let value = below(3) as i64;
            if let Some(index) = open[client].take() {
                let operation: &mut Operation<RegisterAction> = &mut operations[index];
                operation.end = Some(time);
                let answer = match &mut operation.action {
                    RegisterAction::Read(answer) => {
                        *answer = Some(Value::from(value));
                        RegisterRet::ReadOk(value)
                    }
                    _ => RegisterRet::WriteOk,
                };
                real_time.on_return(client, answer.clone()).expect("it was called");
                program.on_return(client, answer).expect("it was called");
            } else {
                let (action, theirs) = match below(2) {
                    0 => (RegisterAction::Write(value.into()), RegisterOp::Write(value)),
                    _ => (RegisterAction::Read(None), RegisterOp::Read),
                };
                open[client] = Some(operations.len());
                let (number, start) = (client as u32, time);
                operations.push(Operation { client: number, object: 0, start, end: None, action });
                real_time.on_invoke(client, theirs.clone()).expect("it was free");
                program.on_invoke(client, theirs).expect("it was free");
            }
        }
        let history = History { object: Register::new(Value::from(0)), operations };
        let theirs = [real_time.is_consistent(), program.is_consistent()];
        let ours = [
            bivalent_consistency::check_linearizability(&history, DEFAULT_LIMIT),
            bivalent_consistency::check_sequential_consistency(&history, DEFAULT_LIMIT),
        ];
        let ours = ours.map(|verdict| matches!(verdict, ConsistencyVerdict::Yes { .. }));
        assert_eq!(ours, theirs, "{history:?}");
        seen.iter_mut().zip(ours).for_each(|(count, is_so)| *count += u32::from(is_so));
    }
    assert!(seen.iter().all(|yes| (300..2700).contains(yes)), "{seen:?}");
}

#[test]
#[ignore = "slow"]
fn run_history_has_the_same_verdict_in_the_editor() {
    let mut compared = 0;
    for scenario in gallery(Language::English).protocols.iter().flat_map(|one| &one.scenarios) {
        let mut run = open(&scenario.link).expect("a built-in scenario opens");
        run.seek(scenario.until);
        for property in run.view(Language::English).properties {
            let Some(history) = property.history else { continue };
            let Answer::History(lab) =
                Document::open(&history).expect("it opens").view(Language::English)
            else {
                panic!("{history} is no history")
            };
            let judged = &lab.properties[usize::from(property.name == "sequential")];
            if property.verdict != VerdictStatus::Pending {
                assert_eq!(judged.status, property.verdict, "{}: {}", scenario.link, property.name);
                compared += 1;
            }
        }
    }
    assert!(compared > 40, "only {compared} were compared");
}
