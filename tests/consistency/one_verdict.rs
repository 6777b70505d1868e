//! Tests that a history has one verdict, wherever it is opened and however its file is written.

use crate::figures::editor::check;
use bivalent::history::{
    ConsistencyModel, DEFAULT_LIMIT, DataModelKind, HistoryError, RecordedHistory, read,
};
use bivalent::session::Document;
use bivalent::wire::VerdictStatus::{self, Holds, Unknown, Violated};
use bivalent::wire::{Answer, ConsistencyVerdictView, HistoryView};
use bivalent::words::Language::English;
use std::collections::BTreeSet;

/// Writes a `history.edn` of consecutive operations, each given as
/// `client | name | argument | result`. The results `:fail` and `:info` are types of events.
fn edn(operations: &[impl AsRef<str>]) -> String {
    let mut text = String::new();
    for operation in operations {
        let columns: Vec<&str> = operation.as_ref().split(" | ").collect();
        let [client, name, argument, result] = columns[..] else { panic!("{columns:?}") };
        let end =
            if [":fail", ":info"].contains(&result) { (result, argument) } else { (":ok", result) };
        for (kind, value) in [(":invoke", argument), end] {
            text += &format!("{{:process {client}, :type {kind}, :f :{name}, :value {value}}}\n");
        }
    }
    text
}

fn record(text: &str) -> RecordedHistory {
    read(text, None).unwrap_or_else(|error| panic!("{error}\n{text}"))
}

/// Returns the verdicts of `bivalent check --weaker`.
fn verdicts(text: &str) -> Vec<ConsistencyVerdictView> {
    let models = [&ConsistencyModel::STRONG[..], &ConsistencyModel::WEAK].concat();
    record(text).judge_all(&models, DEFAULT_LIMIT, English)
}

fn linearizable(operations: &[impl AsRef<str>]) -> ConsistencyVerdictView {
    verdicts(&edn(operations)).remove(0)
}

fn view(document: &mut Document) -> HistoryView {
    let Answer::History(view) = document.view(English) else { panic!("not a history") };
    *view
}

fn open(link: &str) -> HistoryView {
    view(&mut Document::open(link).expect(link))
}

fn statuses(view: &HistoryView) -> Vec<VerdictStatus> {
    view.properties.iter().chain(&view.weaker).map(|verdict| verdict.status).collect()
}

/// Returns the name of each operation's client.
fn clients(view: &HistoryView) -> Vec<String> {
    let name =
        |client: u32| view.clients.get(client as usize).cloned().unwrap_or(client.to_string());
    view.operations.iter().map(|operation| name(operation.client)).collect()
}

/// Returns `rounds` rounds of valid operations on a data model, followed by a valid or a stale one.
fn workload(model: DataModelKind, rounds: u32, is_stale: bool) -> Vec<String> {
    let both =
        |client: u32, name: &str, value: &str| format!("{client} | {name} | {value} | {value}");
    let found = |name: &str, value: &str| format!("3 | {name} | nil | {value}");
    let mut operations = Vec::new();
    for n in 1..=rounds {
        let (value, before) = (&n.to_string(), n - 1);
        operations.extend(match model {
            DataModelKind::Register => vec![both(7, "write", value), found("read", value)],
            DataModelKind::CasRegister => vec![both(7, "cas", &format!("[{before} {n}]"))],
            DataModelKind::Store => {
                vec![both(7, "put", "\"x\""), both(7, "append", &format!("\"{n}\""))]
            }
            DataModelKind::Versioned => vec![both(7, "put", &format!("[\"a\" {before}]"))],
            DataModelKind::Counter => vec![both(7, "add", "1")],
            DataModelKind::Set => vec![both(7, "add", value)],
            DataModelKind::Queue | DataModelKind::Bag => {
                vec![both(7, "enqueue", value), found("dequeue", value)]
            }
            DataModelKind::Lock | DataModelKind::OwnedLock => {
                vec![both(7, "acquire", "nil"), both(7, "release", "nil")]
            }
        });
    }

    if matches!(model, DataModelKind::Queue | DataModelKind::Bag) {
        operations.push(both(7, "enqueue", "99"));
    }
    let last = rounds - u32::from(is_stale);
    let all: Vec<String> = (1..=last).map(|n| n.to_string()).collect();
    operations.push(match (model, is_stale) {
        (DataModelKind::Store, _) => found("get", &format!("\"x{last}\"")),
        (DataModelKind::Versioned, _) => found("get", &format!("[\"a\" {last}]")),
        (DataModelKind::Set, _) => found("read", &format!("#{{{}}}", all.join(" "))),
        (DataModelKind::Queue, true) => found("dequeue", "nil"),
        (DataModelKind::Queue, false) => found("dequeue", "99"),
        (DataModelKind::Bag, true) => found("drain", "[]"),
        (DataModelKind::Bag, false) => found("drain", "[99]"),
        (DataModelKind::Lock | DataModelKind::OwnedLock, true) => found("release", "nil"),
        (DataModelKind::Lock | DataModelKind::OwnedLock, false) => found("acquire", "nil"),
        _ => found("read", &last.to_string()),
    });
    operations
}

/// Compares the home page, a reload, a shared link and the editor with the command.
fn assert_one_verdict(text: &str) {
    let expected: Vec<VerdictStatus> = verdicts(text).iter().map(|it| it.status).collect();
    let mut document = Document::import(text).expect(text);
    let opened = view(&mut document);
    assert!(expected.starts_with(&statuses(&opened)) && opened.properties.len() == 2, "{text}");

    let editor = check(text);
    assert_eq!(editor.converted.is_none(), opened.is_excerpt, "{text}");
    if opened.is_excerpt {
        let [first, second] = [0, 1].map(|at| if expected[at] == Holds { "yes" } else { "no" });
        let headline = format!("Linearizable: {first}. Sequentially consistent: {second}.");
        assert_eq!(editor.headline, headline, "{text}");
    }

    let figure = editor.figure.unwrap_or_else(|| panic!("{:?}\n{text}", editor.errors));
    for link in [opened.link.clone(), document.save(), figure.link] {
        let reopened = open(&link);
        assert_eq!(reopened.is_excerpt, opened.is_excerpt, "{link}");
        assert_eq!(reopened.title.contains("excerpt"), opened.is_excerpt, "{link}");
        assert_eq!(
            (reopened.properties.len(), clients(&reopened)),
            (2, clients(&opened)),
            "{link}"
        );
        for (status, expected) in statuses(&reopened).into_iter().zip(&expected) {
            assert!(
                status == *expected || opened.is_excerpt && status == Unknown,
                "{link}\n{text}"
            );
        }
    }
}

#[test]
fn every_data_model_has_the_verdicts_of_the_command_wherever_it_is_opened() {
    for model in DataModelKind::ALL {
        // The long workloads are just beyond the 60 operations of a link.
        let has_two_per_round = workload(model, 31, false).len() > 60;
        let long = if has_two_per_round { 31 } else { 61 };
        for (rounds, is_stale) in [(2, false), (2, true), (long, false), (long, true)] {
            let text = edn(&workload(model, rounds, is_stale));
            assert_eq!(verdicts(&text)[0].status == Violated, is_stale, "{text}");

            // Only Bivalent's JSON can name a model that its operations do not imply.
            match model {
                DataModelKind::OwnedLock => {
                    assert_one_verdict(&read(&text, Some(model)).expect("a lock").json())
                }
                _ => assert_one_verdict(&text),
            }
        }
    }
}

#[test]
fn drawing_that_loses_a_detail_of_the_file_gets_no_other_verdict() {
    for operations in [
        &["0 | append | \"x\" | \"\"", "1 | append | \"y\" | \"\""][..],
        &["0 | write | 5 | 5", "1 | read | nil | \"05\""],
        &["0 | read | nil | nil", "0 | read | nil | 0", "1 | add | 1 | 1"],
        &["0 | write | 0 | :fail", "1 | read | nil | 0"],
        &["0 | write | 1 | :info", "1 | read | nil | nil"],
        &["0 | write | [:a 1] | [:a 1]", "1 | read | [:b nil] | [:b 1]"],
    ] {
        assert_one_verdict(&edn(operations));
    }
}

#[test]
fn excerpt_keeps_its_violation_and_stays_an_excerpt_until_it_is_edited() {
    let text = edn(&workload(DataModelKind::Register, 40, true));
    let mut file = Document::import(&text).expect("a history");
    let link = file.save();
    let shared = open(&link);
    assert_eq!(statuses(&shared)[..2], [Violated, Unknown]);
    assert!(
        shared.properties[0].why.starts_with("client 3 read 39"),
        "{}",
        shared.properties[0].why
    );
    assert_eq!(file.history().map(|it| it.len()), Some(81));

    for document in [&mut file, &mut Document::open(&link).expect("a link")] {
        for edit in ["remove.0", "order.0"] {
            let before = statuses(&view(document));
            document.act(edit, English).expect(edit);
            assert_eq!(view(document).title, "Your own history");
            document.undo();
            assert_eq!((statuses(&view(document)), document.save()), (before, link.clone()));
        }
    }

    let untimed = open("#v1/history?excerpt=70&times=none&ops=");
    assert_eq!((statuses(&untimed), untimed.is_drawn), (vec![Unknown], false));

    let first_operation = link.find("ops=").expect("operations");
    for end in first_operation..link.len() {
        let Ok(mut cut) = Document::open_leniently(&link[..end]) else { continue };
        assert!(!statuses(&view(&mut cut)).contains(&Holds), "{}", &link[..end]);
    }
}

#[cfg(feature = "cli")]
#[test]
fn command_neither_checks_nor_exports_an_excerpt() {
    let link = "#v1/history?excerpt=70&ops=0.w1.0-4";
    for arguments in [&["check", link][..], &["export", link, "--format", "edn", "-o", "-"]] {
        let mut command = std::process::Command::new(env!("CARGO_BIN_EXE_bivalent"));
        let output = command.args(arguments).output().expect("the command starts");
        assert_eq!(output.status.code(), Some(2), "{arguments:?}");
        assert!(String::from_utf8_lossy(&output.stderr).contains("only an excerpt"));
    }
}

#[test]
fn maps_and_sets_compare_without_order_as_values_and_as_keys() {
    for (one, other, is_equal) in [
        ("{:a 1 :b 2}", "{:b 2 :a 1}", true),
        ("{\"a\": 1, \"b\": 2}", "{\"b\":2,\"a\":1}", true),
        ("#{1 2}", "#{2 1}", true),
        ("{:a #{1 {:x 1 :y 2}}}", "{:a #{{:y 2 :x 1} 1}}", true),
        ("[0 1 #{:p :q} 3]", "[0 1 #{:q :p} 3]", true),
        ("{:a 1 :b 2}", "{:a 2 :b 1}", false),
        ("#{1 2}", "[1 2]", false),
        ("[1 2 3 4]", "[4 3 2 1]", false),
    ] {
        let in_key_field = edn(&["0 | write :key ONE | 5 | 5", "1 | read :key OTHER | nil | 5"]);
        for template in [
            edn(&["0 | write | ONE | ONE", "1 | read | nil | OTHER"]),
            edn(&["0 | write | ONE | ONE", "1 | cas | [OTHER 5] | [OTHER 5]"]),
            edn(&["0 | enqueue | ONE | ONE", "1 | dequeue | nil | OTHER"]),
            edn(&["0 | add | ONE | ONE", "1 | read | nil | #{OTHER}"]),
            edn(&["0 | write | [ONE 5] | [ONE 5]", "1 | read | [OTHER nil] | [OTHER 5]"]),
            edn(&["0 | write | [ONE 5] | [ONE 5]", "1 | read | [ONE nil] | [OTHER 5]"]),
            in_key_field,
        ] {
            let text = template.replace("ONE", one).replace("OTHER", other);
            assert_eq!(verdicts(&text)[0].status == Holds, is_equal, "{text}");
        }
    }
}

#[test]
fn transactions_are_refused_under_any_name() {
    for name in ["txn", "read", "write", "get", "put", "append", "add", "cas", "multi"] {
        for value in [
            "[[:w 0 7]]",
            "[[:r 0 nil] [:r 1 nil]]",
            "[[:append 0 7] [:r 0 nil]]",
            "[[\"read\" \"x\" null]]",
            "[5 [[:w 0 7]]]",
        ] {
            let text = edn(&["0 | write | 1 | 1", &format!("1 | {name} | {value} | {value}")]);
            for model in [None, Some(DataModelKind::Register)] {
                assert_eq!(read(&text, model).err(), Some(HistoryError::Transactions { line: 3 }));
            }
        }
    }
}

#[test]
fn operation_without_effect_changes_neither_keys_nor_model() {
    let keyed = [
        "0 | write | [:a 1] | [:a 1]",
        "0 | write | [:b 2] | [:b 2]",
        "1 | read | [:a nil] | [:a 1]",
    ];
    let others = DataModelKind::ALL.map(|model| workload(model, 2, false));
    for valid in others.into_iter().chain([keyed.map(str::to_owned).to_vec()]) {
        let model = record(&edn(&valid)).model;
        let names: BTreeSet<&str> = valid.iter().filter_map(|it| it.split(" | ").nth(1)).collect();
        let failed = names.iter().map(|name| format!("9 | {name} | nil | :fail"));
        let reads = names.iter().filter(|name| ["read", "get"].contains(name));
        for void in failed.chain(reads.map(|name| format!("9 | {name} | nil | :info"))) {
            for place in 0..=valid.len() {
                let mut operations = valid.clone();
                operations.insert(place, void.clone());
                let text = edn(&operations);
                assert_eq!(
                    (record(&text).model, verdicts(&text)[0].status),
                    (model, Holds),
                    "{text}"
                );
            }
        }
    }
}

#[test]
fn keys_that_only_some_operations_have_are_refused_or_explained() {
    for read_with_key in ["1 | read | [:a nil] | [:a 1]", "1 | read | {:a nil} | {:a 1}"] {
        let text = edn(&["0 | write | 1 | 1", read_with_key]);
        assert_eq!(read(&text, None).err().and_then(|it| it.line()), Some(3), "{text}");
    }

    let pairs = edn(&["0 | write | [:a 1] | [:a 1]", "1 | read | nil | 1"]);
    assert!(record(&pairs).conventions(English)[0].contains("read as one value"));
    let opened = view(&mut Document::import(&pairs).expect("a history"));
    assert!(opened.about.contains("read as one value"), "{}", opened.about);
}

#[test]
fn only_nil_or_zero_is_assumed_as_the_initial_value() {
    for value in ["nil", "0", "3", "-1", "\"x\"", "[1 2 3 4]"] {
        for template in [
            &["1 | read | nil | VALUE"][..],
            &["1 | get | nil | VALUE"],
            &["1 | cas | [VALUE 8] | [VALUE 8]"],
            &["1 | read | nil | VALUE", "0 | write | VALUE | VALUE"],
            &["0 | write | [:a VALUE] | [:a VALUE]", "1 | read | [:b nil] | [:b VALUE]"],
        ] {
            let text = edn(template).replace("VALUE", value);
            let all = verdicts(&text);
            if ["nil", "0"].contains(&value) {
                assert!(all.iter().all(|it| it.status == Holds), "{text}");
                // A key-value store holds only strings.
                let why = all[0].why.replace('"', "");
                assert_eq!(why.ends_with("if the initial value is 0."), value == "0");
                continue;
            }

            assert!(all[0].status == Violated && all[0].why.contains("--initial"), "{text}");
            let is_written = template.last().is_some_and(|it| it.contains("write"));
            assert!(is_written || all.iter().all(|it| it.status != Holds), "{text}");
            let given = record(&text).beginning_with(value).expect("a register");
            let verdict = given.judge(ConsistencyModel::Linearizable, DEFAULT_LIMIT, English);
            assert_eq!(verdict.status, Holds, "{text}");
        }
    }

    let appended = linearizable(&["0 | append | \"y\" | \"y\"", "1 | get | nil | \"xy\""]);
    assert!(appended.status == Violated && appended.why.contains("--initial"), "{}", appended.why);
}

/// Tries all histories of three reads and writes by three clients, of which the first two may overlap.
#[test]
fn assumed_initial_value_is_the_one_that_explains_the_history() {
    let actions = ["read null", "read 0", "read 1", "write 0", "write 1"];
    for choice in 0..2 * 5_usize.pow(3) {
        let first_end = if choice < 125 { 1 } else { 9 };
        let operation = |(client, end): (u32, u32)| {
            let action = actions[choice / 5_usize.pow(client) % 5];
            let (name, value) = action.split_once(' ').expect("two words");
            let start = 2 * client;
            format!(
                r#"{{"client": {client}, "start": {start}, "end": {end}, "do": "{name}", "value": {value}}}"#
            )
        };
        let text = [(0, first_end), (1, 3), (2, 5)].map(operation).join("\n");
        let holds = |record: RecordedHistory| {
            record.judge(ConsistencyModel::Linearizable, DEFAULT_LIMIT, English).status == Holds
        };
        let with =
            |initial: &&str| holds(record(&text).beginning_with(initial).expect("a register"));
        assert_eq!(holds(record(&text)), ["nil", "0"].iter().any(with), "{text}");
    }
}

#[test]
fn unclosed_bracket_is_reported_on_its_own_line() {
    let lines = edn(&[
        "0 | write | [#{1} (2) {:a 3}] | 0",
        "1 | read | nil | [4 5 6]",
        "2 | write | 1 | 1",
    ]);
    let in_list = format!("[{lines}]");
    let log = "0 :invoke :cas [1 2]\n0 :ok :cas [1 2]\n1 :invoke :read nil\n1 :ok :read #{1 (2)}\n";
    for whole in [&lines, &in_list, log] {
        for (at, _) in whole.match_indices([']', ')', '}']) {
            let is_outermost = at + 1 == whole.len();
            let line = if is_outermost { 1 } else { 1 + whole[..at].matches('\n').count() };
            let text = [&whole[..at], &whole[at + 1..]].concat();
            let error = read(&text, None).expect_err(&text);
            assert!(
                error.line() == Some(line) && error.to_string().contains("that closes"),
                "{error}\n{text}"
            );
            assert_eq!(check(&text).line, Some(line as u32), "{text}");
        }
    }

    let stray = in_list.replacen(":value 0}", ":value 0}}", 1);
    assert_eq!(read(&stray, None).err().and_then(|it| it.line()), Some(2));
}

#[test]
fn values_that_differ_never_look_alike() {
    for length in [5, 13, 41, 120, 121, 400] {
        for place in [0, length / 2, length - 1] {
            for pair in [["1", "2"], ["\\n", "\\t"]] {
                let value =
                    |it| format!("\"{}{it}{}\"", "a".repeat(place), "a".repeat(length - place - 1));
                let [old, new] = pair.map(value);
                let writes = [&old, &new].map(|value| format!("0 | write | {value} | {value}"));
                let text = edn(&[&writes[0], &writes[1], &format!("1 | read | nil | {old}")]);

                let opened = view(&mut Document::import(&text).expect("a history"));
                for shown in [open(&opened.link), opened] {
                    let [one, other] = [0, 1].map(|at| &shown.operations[at].description);
                    assert!(one != other && !one.contains(char::is_control), "{one}");
                }
                assert_eq!(
                    record(&text).describe_operation(0, English).contains('…'),
                    length + pair[0].len() > 121
                );
            }
        }
    }
}

#[test]
fn linearizable_history_needs_no_second_search() {
    let write = |n: u32| format!("{} | write | [{n} 1] | [{n} 1]", n % 5);
    let operations: Vec<String> = (0..300).map(write).collect();
    let record = record(&edn(&operations));
    assert_eq!(record.judge(ConsistencyModel::Sequential, 100, English).status, Unknown);
    assert_eq!(record.judge_all(&ConsistencyModel::STRONG, 100, English)[1].status, Holds);

    // Equal timestamps do not order a client's operations in real time, but its program does.
    let simultaneous = open("#v1/history?ops=0.w1.5-5;0.r0.5-5");
    assert_eq!(simultaneous.properties[1].status, Violated);
}

#[test]
fn clojure_objects_in_an_operation_are_read() {
    for object in ["#'a/b", "[#'a/b]", "{:var #'a/b}", "#object[a.B 0x1 \"b\"]", "#\"a+\"", "##Inf"]
    {
        let failed = format!("1 | read :exception {object} | nil | :info");
        assert_eq!(linearizable(&["0 | write | 1 | 1", &failed]).status, Holds, "{object}");
    }
}
