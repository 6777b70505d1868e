//! Tests histories written by Jepsen and other tools: complete logs, initial values, numbers,
//! evidence, and unsupported formats.

use bivalent::history::{
    ConsistencyModel, ConsistencyVerdict, DEFAULT_LIMIT, RecordedHistory, read,
};
use bivalent::session::{Document, import, json, open};
use bivalent::wire::{Answer, HistoryView, VerdictStatus};
use bivalent::words::{Language, LocalizedError};
use std::fs;
use std::path::Path;

const ENGLISH: Language = Language::English;

fn case(name: &str) -> String {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/samples").join(name);
    String::from_utf8_lossy(&fs::read(path).expect("the case exists")).into_owned()
}

fn record(text: &str) -> RecordedHistory {
    read(text, None).unwrap_or_else(|error| panic!("{error}\n{text}"))
}

/// Opens a file or a link in the page.
fn view(text: &str) -> HistoryView {
    let Answer::History(view) = Document::import(text).expect("the page opens it").view(ENGLISH)
    else {
        panic!("not opened as a history: {text}")
    };
    *view
}

/// Returns the explanation of the linearizability verdict, after checking that the page gives the same.
fn why(text: &str) -> String {
    let why = record(text).judge(ConsistencyModel::Linearizable, DEFAULT_LIMIT, ENGLISH).why;
    assert_eq!(view(text).properties[0].why, why);
    why
}

/// Lists the evidence of a "no" as `line 1: client 0 wrote 1`.
fn evidence(text: &str) -> Vec<String> {
    let record = record(text);
    let ConsistencyVerdict::No(conflict) = record.linearizable(DEFAULT_LIMIT) else {
        panic!("{text}")
    };
    let rows = record.evidence(&conflict.operations, ENGLISH).into_iter();
    rows.map(|it| {
        format!("{}: {} {}", it.position(ENGLISH).unwrap_or_default(), it.client, it.action)
    })
    .collect()
}

/// Writes a `history.txt` of consecutive operations, each given as `type f value [error]`.
fn history(operations: &[&str]) -> String {
    let events = |(client, operation): (usize, &&str)| {
        let (kind, rest) = operation.split_once(' ').expect("a type");
        let asked = match rest.strip_prefix("read ") {
            Some(value) if value.starts_with("[:") => format!("read {} nil]", &value[..3]),
            Some(_) => "read nil".to_owned(),
            None => rest.to_owned(),
        };
        format!("{client} :invoke :{asked}\n{client} :{kind} :{rest}\n")
    };
    operations.iter().enumerate().map(events).collect()
}

const YES: &str = "One order of the operations explains every result.";

#[test]
fn whole_logs_are_judged_by_their_operation_lines() {
    for name in ["jepsen-whole.log", "jepsen-gbk.log", "jepsen-console.log"] {
        assert_eq!(why(&case(name)), "client 2 read 1 after 2 had overwritten it.", "{name}");
    }
    assert_eq!(evidence(&case("jepsen-whole.log"))[0], "line 7: client 0 wrote 1");
}

#[test]
fn log_layouts_of_all_jepsen_versions_are_read() {
    let events = [
        "0\t:invoke\t:write\t1",
        ":nemesis\t:info\t:start\t[:isolated {\"n1\" #{\"n2\"}}]",
        "0\t:ok\t:write\t1",
        "1\t:invoke\t:cas\t[1 2]",
        "1\t:fail\t:cas\t[1 2]\tindeterminate: \"unclosed",
        "2\t:invoke\t:read\tnil",
        "2\t:ok\t:read\tnil",
    ];
    for layout in [
        "INFO  jepsen.util - EVENT",
        "INFO [2018-01-01 10:00:00,100] jepsen worker 0 - jepsen.util EVENT",
        "node | INFO [2026-01-01 10:00:00,100] jepsen worker 0 - jepsen.print EVENT\r",
        "2026-01-01 10:00:00,100{GMT}\tINFO\t[jepsen worker 0] jepsen.print: EVENT",
        "2022-01-01 10:00:00,100{GMT}\tINFO\t[jepsen worker 0] jepsen.util: [ 1350 ] EVENT",
        "[main] INFO jepsen.util:192 - EVENT",
        "\u{1b}[34mINFO\u{1b}[0;39m \u{1b}[36mjepsen.util\u{1b}[m - EVENT\u{1b}[0m",
        r#"{"level":"INFO","message":"QUOTED","logger_name":"jepsen.util"}"#,
    ] {
        let line = |event: &str| {
            let quoted = event.replace('"', "\\\"").replace('\t', "\\t");
            layout.replace("EVENT", event).replace("QUOTED", &quoted)
        };
        let log = format!(
            "jepsen.core: Running test:\n{{:name \"x\"\n :a :b :c}}\n{}\n9 :ok :read 5\n{{:valid? false}}\n",
            events.map(line).join("\n\0\n")
        );
        assert!(why(&log).starts_with("client 2 read nil after 1 had been written."), "{layout}");
    }
}

#[test]
fn truncated_log_is_judged_without_its_last_event_and_says_so() {
    for prefix in ["", "INFO jepsen.util - "] {
        let line = |event: &str| format!("{prefix}{event}\n");
        let log =
            ["0 :invoke :write 1", "0 :ok :write 1", "1 :invoke :read nil"].map(line).concat();
        assert!(record(&log).conventions(ENGLISH).is_empty());

        for last in ["1 :ok :read ", "2 :invoke :write [0"] {
            for end in 1..=last.len() {
                let cut = format!("{log}{prefix}{}", &last[..end]);
                let Ok(record) = read(&cut, None) else { continue };
                assert_eq!(why(&cut), why(&log), "{cut}");
                assert!(record.conventions(ENGLISH).concat().contains("line 4"), "{cut}");
                assert!(view(&cut).about.contains("middle of line 4"), "{cut}");
            }
            assert!(read(&format!("{log}{prefix}{last}"), None).is_ok(), "{last}");
        }
    }
}

#[test]
fn completed_operation_without_its_result_is_refused() {
    for name in ["read", "get", "dequeue", "drain"] {
        let event = |kind| format!("{{:process 0, :type :{kind}, :f :{name}, :val 1}}\n");
        let columns = format!("0 :invoke :{name} nil\n0 :ok :{name}\n");
        for text in [event("invoke") + &event("ok"), columns] {
            let error = read(&text, None).expect_err(&text).to_string();
            assert!(error.starts_with("line 2: expected the :value"), "{error}");
        }
        assert_eq!(why(&(event("invoke") + &event("info"))), YES);
    }
    assert_eq!(why("0 :invoke :write 1\n0 :ok :write\n"), YES);

    let own = |more| format!(r#"{{"client": 0, "start": 0, "end": 1, "do": "read"{more}}}"#);
    assert!(read(&own(r#", "val": 1"#), None).is_err_and(|it| it.to_string().contains("`val`")));
    assert_eq!(why(&own("")), YES);
}

/// Writes a write of 1 and then a read of nil, which is valid only if it overlaps the write.
fn dated(times: [&str; 4]) -> String {
    let events = ["0 :type :invoke :f :write :value 1", "0 :type :ok :f :write :value 1"];
    let read = ["1 :type :invoke :f :read :value nil", "1 :type :ok :f :read :value nil"];
    let line = |(event, time)| format!("{{:process {event} :time \"{time}\"}}\n");
    events.into_iter().chain(read).zip(times).map(line).collect()
}

#[test]
fn dates_are_compared_with_their_zones() {
    for spelling in [
        "2026-03-01T00:00:SSZ",
        "2026-03-01T01:00:SS.25+01:00",
        "2026-02-28T19:00:SS-05:00",
        "2026-03-01 05:30:SS,5+0530",
        "2026-03-01 08:00:SS+08",
        "2026/03/01\u{a0}00:00:SS UTC",
        "2026-03-01 01:00:SS.123456789 +0100 CET",
        "2026-03-01T01:00:SS+01:00[Europe/Paris]",
    ] {
        for (second, overlaps) in [("10", true), ("30", false)] {
            let [start, end] = [second, "40"].map(|second| spelling.replace("SS", second));
            let text = dated(["2026-03-01T00:00:00Z", "2026-03-01T00:00:20Z", &start, &end]);
            assert_eq!(why(&text) == YES, overlaps, "{text}");
        }
    }

    for day in ["", "2026-03-01 "] {
        let times = ["00", "20", "10", "40"].map(|second| format!("{day}10:00:{second}"));
        assert_eq!(why(&dated(times.each_ref().map(String::as_str))), YES, "{day}");
    }
}

#[test]
fn date_that_cannot_be_placed_is_refused() {
    const FIRST: &str = "2026-03-01T00:00:00Z";
    for (date, expected) in [
        ("2026-03-01 00:00:01", "a time zone in every :time or in none"),
        ("2026-03-01 00:00:01 CET", "a :time that is a number or a date"),
        ("01/03/2026 00:00:01Z", "a :time that is a number or a date"),
        ("2026-02-30T00:00:01Z", "a :time that is a number or a date"),
    ] {
        let error = read(&dated([FIRST, date, date, date]), None).expect_err(date).to_string();
        assert!(error.starts_with(&format!("line 2: expected {expected}")), "{error}");
    }
}

#[test]
fn string_differs_from_what_it_spells_except_in_a_key_value_store() {
    for plain in ["4", "1.5", "true"] {
        let string = format!("\"{plain}\"");
        for (stored, found) in [plain, &string].map(|it| [(it, plain), (it, &*string)]).concat() {
            for [store, find] in [["write ", "read "], ["enqueue ", "dequeue "], ["put ", "get "]] {
                let text = history(&[&format!("ok {store}{stored}"), &format!("ok {find}{found}")]);
                let why = why(&text);
                if stored == found || store == "put " {
                    assert_eq!(why, YES, "{text}");
                    continue;
                }

                let difference = format!("{string} is a string, and differs from {plain}.");
                assert!(why.ends_with(&difference), "{text}\n{why}");
                assert_eq!(view(&view(&text).link).properties[0].status, VerdictStatus::Violated);
                assert_eq!(self::why(&record(&text).json()), why, "{text}");
            }
        }
    }

    let text = history(&["ok write 4", "ok read \"4\""]);
    assert_eq!(view(&view(&text).link).properties[0].why, why(&text));
    for operations in [["ok add 4", "ok read \"4\""], ["ok add 4", "ok read #{\"4\"}"]] {
        assert!(why(&history(&operations)).ends_with("differs from 4."), "{operations:?}");
    }
    assert!(why(&history(&["ok read \"0\""])).ends_with("if the initial value is \"0\"."));
}

#[test]
fn pairs_are_values_unless_keys_could_explain_a_violation() {
    for (first, second, found, expected) in [
        ("[0 1]", "[1 1]", "[1 1]", YES),
        ("[0 1]", "[1 1]", "[0 1]", "had overwritten it"),
        ("[\"a\" 1]", "[\"b\" 2]", "[\"b\" 2]", YES),
        ("[\"a\" 1]", "[\"b\" 2]", "[\"a\" 1]", "expected [key nil]"),
        ("[0 1]", "[1 1]", "[2 nil]", "expected [key nil]"),
    ] {
        let operations =
            [format!("ok write {first}"), format!("ok write {second}"), format!("ok read {found}")];
        let text = history(&operations.each_ref().map(String::as_str));
        let answer = read(&text, None).map_or_else(|error| error.to_string(), |_| why(&text));
        assert!(answer.contains(expected), "{text}\n{answer}");
    }
}

#[test]
fn picture_and_link_of_an_aborted_read_have_the_failed_write_and_no_arrows() {
    const REASON: &str = "whose write had failed.";
    for operations in [
        &["ok write 1", "fail write 3", "ok read 3"][..],
        &["ok write 1", "fail write 3", "ok read 3", "ok write 3"],
        &["fail write 3", "ok cas [3 4]", "ok write 3"],
        &["fail write [:a 3000]", "ok write [:b 3000]", "ok read [:a 3000]"],
        &["fail append \"x\"", "ok get \"x\""],
    ] {
        // The padding makes the picture an excerpt.
        for padding in [0, 70] {
            let last = operations.last().expect("it has operations");
            let more = if last.contains("get") { "ok put \"y\"" } else { operations[0] };
            let more = more.replace("fail", "ok").replace('3', "5");
            let text = history(&[operations, &vec![more.as_str(); padding]].concat());
            assert!(why(&text).contains(REASON), "{text}");

            let opened = view(&text);
            for shown in [view(&opened.link), opened] {
                let verdict = &shown.properties[0];
                let marked = verdict.conflict.iter().map(|it| &shown.operations[*it as usize]);
                assert_eq!(Vec::from_iter(marked.map(|it| it.has_failed)), [false, true], "{text}");
                assert!(verdict.why.contains(REASON) && verdict.arrows.is_empty(), "{verdict:?}");
                assert_eq!(shown.total as usize, record(&text).operation_count(), "{text}");
            }
        }
    }
}

#[test]
fn failed_write_in_a_link_can_stand_anywhere_and_is_never_ordered() {
    let shown = view("#v1/history?ops=0.fw3.0-4;1.w1.0-4;2.r1.6-9&order=0-1-2");
    assert_eq!(shown.operations[0].description, "client 0 failed to write 3");
    assert_eq!(shown.operations[2].description, "client 2 read 1");
    assert_eq!(shown.properties[0].order, [1, 2]);
    assert_eq!(shown.properties[2].status, VerdictStatus::Holds);
}

#[test]
fn description_counts_the_checked_operations_and_names_the_lines_of_a_violation() {
    let operations = [&["fail write 9", "ok write 2", "ok read 1"][..], &["ok write 1"; 70]];
    let text = history(&["ok write 1"].into_iter().chain(operations.concat()).collect::<Vec<_>>());
    let expected = "All 73 operations of the file were checked, not counting 1 that failed. \
                    The contradiction is at line 1, line 5 and line 7.";
    assert_eq!(view(&text).about, expected);

    let drained = record(&history(&["ok enqueue 1", "ok enqueue 2", "ok drain [1 2]"]));
    assert_eq!(drained.operation_count(), 3);
}

#[test]
fn log_of_two_tests_is_rejected_at_the_second() {
    let log = case("jepsen-whole.log");
    let error = read(&log.repeat(2), None).expect_err("two tests").to_string();
    let line = log.lines().count() + 1;
    assert!(
        error.starts_with(&format!("line {line}: expected the log of a single test")),
        "{error}"
    );
}

#[test]
fn log_line_quoted_in_a_history_is_not_an_event() {
    let quote = "{:process :nemesis, :type :info, :f :x, :value \"jepsen.util - 0 :ok :read 1\"}\n";
    assert_eq!(why(&format!("{quote}{}", case("history-needless-assumption.edn"))), YES);
}

#[test]
fn value_of_a_failed_write_is_the_initial_value_only_if_it_is_zero_and_was_read_before() {
    const ZERO: &str = "if the initial value is 0.";
    for (operations, expected) in [
        (&["fail write 0", "ok read 0"][..], "client 1 read 0, whose write had failed."),
        (&["fail cas [1 0]", "ok read 0"], ZERO),
        (&["fail cas [1 0]", "ok read 0", "ok write 0"], ZERO),
        (&["fail cas [1 7]", "ok read 7"], "client 1 read 7, which no client wrote."),
        (&["ok read 0", "fail write 0"], ZERO),
        (&["ok read 7", "fail write 7"], "client 0 read 7, which no client wrote."),
        (&["ok read 0", "fail cas [1 0]", "ok read 0"], ZERO),
        (&["ok cas [0 8]", "fail write 0"], ZERO),
        (&["fail write 0", "ok read 0", "fail write 0"], "whose write had failed."),
        (&["ok read [:b 0]", "fail write [:a 0]", "ok read [:a 0]"], ZERO),
        (&["fail write 7", "ok cas [7 8]"], "client 1's compare-and-set found 7, whose write"),
        (&["fail append \"x\"", "ok append \"y\"", "ok get \"xy\""], "whose write had failed"),
        (&["fail append \"x\"", "fail append \"y\"", "ok get \"xy\""], "whose write had failed"),
        (&["fail write 6", "ok read 0"], ZERO),
        (&["fail write [:a 0]", "ok read [:b 0]"], ZERO),
        (&["fail write 7", "info cas [0 7]", "ok read 7"], ZERO),
    ] {
        let why = why(&history(operations));
        assert!(why.contains(expected), "{operations:?}: {why}");
    }
    let refused = r#"[{"client": 0, "start": 0, "end": 1, "do": "cas", "value": [1, 7], "was_set": false},
        {"client": 1, "start": 2, "end": 3, "do": "read", "value": 7}]"#;
    assert!(why(refused).starts_with("No order of these"), "{}", why(refused));
}

#[test]
fn no_client_of_a_text_history_is_skipped() {
    let stale_read = |client: &str| {
        let writes =
            "0\t:invoke\t:write\t1\n0\t:ok\t:write\t1\n0\t:invoke\t:write\t2\n0\t:ok\t:write\t2";
        format!("{writes}\n{client}\t:invoke\t:read\tnil\n{client}\t:ok\t:read\t1\n")
    };
    for client in ["1", ":final", "final", "c-1", "_last", "读者"] {
        let verdict = record(&stale_read(client)).judge(
            ConsistencyModel::Linearizable,
            DEFAULT_LIMIT,
            ENGLISH,
        );
        assert_eq!(verdict.status, VerdictStatus::Violated, "{client}");
    }
    for client in ["final reader", "[0 1]", "2b"] {
        assert!(read(&stale_read(client), None).is_err(), "{client}");
    }
}

#[test]
fn aborted_read_violates_every_model_unless_the_initial_value_is_given() {
    let aborted = record(&case("history-failed-write-read.edn"));
    let given = aborted.clone().beginning_with("7.0").expect("a register");
    for question in
        [ConsistencyModel::Linearizable, ConsistencyModel::Sequential, ConsistencyModel::WEAK[0]]
    {
        assert_eq!(aborted.judge(question, DEFAULT_LIMIT, ENGLISH).status, VerdictStatus::Violated);
        assert_eq!(given.judge(question, DEFAULT_LIMIT, ENGLISH).status, VerdictStatus::Holds);
    }
}

#[test]
fn empty_string_is_nil_only_in_a_key_value_store() {
    for (operations, expected) in [
        (&["ok write \"\"", "ok read nil"][..], "client 1 read nil after \"\" had been written."),
        (&["ok write \"\"", "ok read \"\""], YES),
        (&["ok read \"\"", "ok write \"a\""], "if the initial value is \"\"."),
        (&["ok read nil", "ok read \"\""], "client 1 read \"\", which no client wrote."),
        (&["ok get \"\"", "ok get nil", "ok append \"a\"", "ok get \"a\""], YES),
    ] {
        let why = why(&history(operations));
        assert!(why.contains(expected), "{operations:?}: {why}");
    }
}

#[test]
fn knossos_is_named_only_if_a_read_of_nil_is_in_the_conflict() {
    for (operations, is_named) in [
        (&["ok write 1", "ok read nil"][..], true),
        (&["ok write [:a 1]", "ok cas [:a [1 2]]", "ok read [:a nil]"], true),
        (&["ok read nil", "ok write 1", "ok write 2", "ok read 1"], false),
        (&["ok add 1", "ok read nil"], false),
    ] {
        assert_eq!(why(&history(operations)).contains("Knossos"), is_named, "{operations:?}");
    }
}

#[test]
fn fields_that_contradict_each_other_are_refused() {
    // The events belong to a write of client 0, and then to a read of client 1.
    let file = |fields: [&str; 4]| -> String {
        let events = ["0 :type :invoke :f :write", "0 :type :ok :f :write"];
        let events = events.iter().chain(&["1 :type :invoke :f :read", "1 :type :ok :f :read"]);
        events
            .zip(fields)
            .map(|(event, more)| format!("{{:process {event} :value 1 {more}}}\n"))
            .collect()
    };
    for (fields, expected) in [
        ([":time 5", ":time 4", ":time 6", ":time 7"], "lines 1 and 2 contradicts their :time"),
        ([":time 1", ":time 4", ":time 3", ""], "lines 2 and 3 contradicts their :time"),
        (
            [":index 0", ":index 1", ":index 0", ":index 1"],
            "lines 2 and 3 contradicts their :index",
        ),
        ([":key 1", ":key 2", ":key 1", ":key 1"], "line 2: expected the :key of"),
        ([":key 1", ":key 1", "", ""], "line 3: expected a :key"),
    ] {
        let error = read(&file(fields), None).expect_err(expected).to_string();
        assert!(error.contains(expected), "{error}");
    }

    assert_eq!(why(&file([":index 0", ":index 0", ":index 1", ":index 1"])), YES);
    let jitter = record(&file([":time -9", ":time 1001", ":time 1000", ":time 2000"]));
    assert!(jitter.conventions(ENGLISH)[0].contains("ordered by their :time"));
}

#[test]
fn initial_values_are_read_whole_or_refused() {
    let keyless = record(&history(&["ok read 1"]));
    assert!(keyless.beginning_with("a=1").is_err());

    let record = record(&history(&["ok read [:a 1]", "ok read [:b \"2;\"]"]));
    for initial in ["a=1;b=\"2;\"", "a\u{a0}=\u{a0}1,\u{a0}b=\"2;\", unused=0"] {
        let given = record.clone().beginning_with(initial).expect(initial);
        assert_eq!(given.judge(ConsistencyModel::Linearizable, DEFAULT_LIMIT, ENGLISH).why, YES);
    }
    for initial in ["a=", "=1", "1 2", "a=1, 2", "[1", "a=1, b=[2", "a=1，b=2"] {
        let error = record.clone().beginning_with(initial).expect_err(initial).to_string();
        assert!(error.contains("as in x=1,y=2"), "{error}");
    }
}

#[test]
fn app_asks_for_the_initial_values_of_a_file_and_shows_them() {
    let view = |document: &mut Document| {
        let Answer::History(view) = document.view(ENGLISH) else { panic!("not a history") };
        (view.asks_for_initial, view.initial_text, view.properties[0].status)
    };
    let text = history(&["ok read [:a 5000]", "ok read [:b 50]"]);
    let mut file = Document::import(&text).expect("a history");
    assert_eq!(view(&mut file), (true, "nil".to_owned(), VerdictStatus::Violated));
    file.act("initial.a=5000, b=50", ENGLISH).expect("the file has these keys");
    assert_eq!(view(&mut file), (true, "a=5000, b=50".to_owned(), VerdictStatus::Holds));

    let mut drawn = Document::open("#v1/history?ops=0.r1.0-4;0.r2_b.6-9").expect("a link");
    assert!(drawn.act("initial.5000", ENGLISH).is_err());
    drawn.act("initial.a=1, b=2", ENGLISH).expect("the history has these keys");
    assert_eq!(view(&mut drawn), (false, "a=1, b=2".to_owned(), VerdictStatus::Holds));
    drawn.undo();
    assert_eq!(view(&mut drawn), (false, "0".to_owned(), VerdictStatus::Violated));
}

#[test]
fn lost_element_of_a_large_set_is_found_without_a_search() {
    let add = |value: u32| {
        let client = value % 3;
        format!("{client} :invoke :add {value}\n{client} :ok :add {value}\n")
    };
    let found = Vec::from_iter((0..80).filter(|it| *it != 70).map(|it| it.to_string())).join(" ");
    let additions: String = (0..80).map(add).collect();
    let record = record(&format!("{additions}0 :invoke :read nil\n0 :ok :read #{{{found}}}\n"));

    let ConsistencyVerdict::No(conflict) = record.sequential(10_000) else { panic!("70 is lost") };
    assert!(conflict.is_minimal && conflict.operations.contains(&70), "{conflict:?}");
}

#[test]
fn absent_key_has_no_initial_value() {
    for (error, is_absent) in [
        ("[:key-does-not-exist \"no key\"]", true),
        (":not-found", true),
        ("Key not found", true),
        ("{:type :no-such-key}", true),
        (":timeout", false),
        ("[:node-not-found \"n1\"]", false),
    ] {
        for failed in ["read [:a nil]", "cas [:a [1 2]]"] {
            let failed = format!("fail {failed} {error}");
            let why = why(&history(&[&failed, "ok write [:b 4]", "ok read [:a 0]"]));
            assert_eq!(
                why.starts_with("client 2 read 0, which no client wrote."),
                is_absent,
                "{failed}: {why}"
            );
        }
    }
}

#[test]
fn numbers_are_equal_however_they_are_spelled() {
    let is_read_back = |written: &str, read: &str| {
        let (write, read) = (format!("ok write {written}"), format!("ok read {read}"));
        why(&history(&[&write, &read])) == YES
    };
    for (one, other) in [
        ("1", "1.0"),
        ("1e0", "1N"),
        ("1.0M", "10E-1"),
        ("0", "-0.0"),
        ("-2.50", "-25e-1"),
        ("0.001", "1e-3"),
        ("1e+20", "100000000000000000000N"),
        ("1e999999999", "10e999999998"),
        ("[1 {:a 2}]", "[1.0 {:a 2e0}]"),
    ] {
        assert!(is_read_back(one, other), "{one} {other}");
    }
    for (one, other) in [
        ("9007199254740993", "9007199254740992.0"),
        ("100000000000000000001", "1e20"),
        ("1", "1.0000000000000000001"),
        ("1.5", "-1.5"),
    ] {
        assert!(!is_read_back(one, other), "{one} {other}");
    }
    let names = "1 :invoke :write [2 5]\n1.0 :ok :write [2.0 5]\n1e0 :invoke :read [2e0 nil]\n1 :ok :read [2 nil]";
    assert!(why(names).starts_with("client 1 read nil after 5 had been written."));
}

#[test]
fn evidence_lists_the_writes_of_the_values_that_it_names() {
    assert_eq!(
        evidence(&case("history-two-current.edn")),
        [
            "line 1: client 0 wrote 1",
            "line 2: client 1 wrote 2",
            "line 5: client 2 read 1",
            "line 6: client 3 read 2"
        ]
    );
    assert_eq!(
        evidence(&case("history-failed-write-read.edn"))[0],
        "line 1: client 0 failed to write 7"
    );
    assert_eq!(
        evidence(&case("history-key-was-absent.edn"))[0],
        "line 1: client 0 found no such key"
    );
}

#[test]
fn events_on_one_line_are_named_by_index() {
    let text = case("history-two-current.edn");
    let indexed =
        |(at, event): (usize, &str)| event.replace('}', &format!(", :index {}}}", at + 10));
    let indexed: String = text.lines().enumerate().map(indexed).collect();
    assert_eq!(evidence(&indexed)[3], "index 15: client 3 read 2");
    let why = why(&indexed);
    assert!(why.ends_with("client 1 wrote 2 before client 2 read 1."), "{why}");
    assert_eq!(evidence(&text.replace('\n', ""))[3], "index 5: client 3 read 2");
}

#[test]
fn unsupported_formats_are_identified_by_every_reader() {
    let (clocks, trace) = (case("trace-vector-clocks.log"), case("trace.itf.json"));
    for (bytes, name) in [
        (clocks.as_bytes(), "vector clocks"),
        (b"[INFO] [user/n0] {\"n0\" : 2, \"n1\" : 1} sends", "vector clocks"),
        (trace.as_bytes(), "ITF"),
        (b"TLC2 Version 2.18\nState 1: <Initial predicate>\n/\\ x = {}\n", "TLC"),
        (b"State 2: <Next>\n/\\ x =\n[a |-> 1]\n", "TLC"),
        (br#"Received {"src": "c1", "dest": "n1", "body": {"type": "read"}}"#, "Maelstrom node"),
        (br#"{"src":"c1","dest":"n1","body":{"type":"init","msg_id":1}}"#, "Maelstrom node"),
        (br#"[{"ClientId": 0, "Input": 1, "Call": 0, "Output": 1, "Return": 5}]"#, "Porcupine"),
        (br#"{"operations": [{"client": 0, "call": 0, "return": 5}]}"#, "Porcupine"),
        (b"{:linear {:op {:process 1, :type :invoke}},\n :valid? false}", "results.edn"),
        (b"INFO jepsen.core: Running test:\n{:name \"x\"}\n", "no client operations"),
        (b"PK\x03\x04\xff\n0 :invoke :read nil\n", "archive"),
        (b"\x1f\x8b\x08\x00", "archive"),
        (b"JEPSEN\0\0\0\x01", "test.jepsen"),
        (b"\x89PNG\r\n", "binary"),
        (b"<!DOCTYPE html>\n<p>{:process 1}", "HTML"),
        (b"def on_start():\n    log(1)\n", "bivalent program"),
    ] {
        let text = String::from_utf8_lossy(bytes);
        let error = read(&text, None).expect_err(&text);
        assert!(error.to_string().contains(name), "{text}: {error}");
        assert_eq!(import(&text).err().map(|it| it.chinese()), Some(error.chinese()), "{text}");
        // A log with vector clocks opens as a trace.
        let expected = (name != "vector clocks").then(|| error.chinese());
        assert_eq!(Document::import(&text).err().map(|it| it.chinese()), expected, "{text}");
    }
}

fn exported(link: &str) -> String {
    let mut run = open(link).expect("the link opens");
    run.seek(40);
    json(&mut run, ENGLISH)
}

#[test]
fn file_given_to_the_wrong_command_names_the_right_one() {
    let error = read(&exported("#v1/paxos?n=3"), None).expect_err("a run").to_string();
    assert!(error.contains("`bivalent import`"), "{error}");
    for name in
        ["history-failed-write-read.edn", "jepsen-whole.log", "history-number-with-point.json"]
    {
        let error = import(&case(name)).err().map_or_default(|it| it.to_string());
        assert!(error.contains("history of operations. Check it with `bivalent check`"), "{error}");
    }
}

#[test]
fn run_in_a_markdown_fence_is_imported() {
    let run = exported("#v1/register?n=3");
    for text in [
        format!("```json\n{run}```\n"),
        format!("My run:\n\n```sh\nls\n```\n\n~~~\n{run}~~~\nThanks!"),
        "```\n#v1/register?n=3&at=40\n```".to_owned(),
    ] {
        let Ok(Document::Run(session)) = Document::import(&text) else { panic!("{text}") };
        assert_eq!(session.current_step(), import(&run).expect("it was exported").current_step());
    }
}

#[cfg(feature = "cli")]
mod command {
    use super::case;
    use std::io::Write;
    use std::process::{Command, Stdio};

    /// Runs a subcommand on standard input. Returns the exit code, and standard output followed by standard error.
    fn run(subcommand: &str, input: &[u8]) -> (Option<i32>, String) {
        let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
        command.args([subcommand, "-"]).stdin(Stdio::piped());
        let mut child =
            command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("it starts");
        child.stdin.take().expect("a pipe").write_all(input).expect("it reads");
        let output = child.wait_with_output().expect("it ends");
        let text = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
        (output.status.code(), text)
    }

    #[test]
    fn program_with_old_mac_line_ends_is_read_line_by_line() {
        let (code, text) = run("program", b"# distance\rdef on_start():\r    log(missing)\r");
        assert_eq!(code, Some(2));
        assert!(text.starts_with("-:3:9:") && text.contains("`missing`"), "{text}");
        assert_eq!(
            run("program", b"# distance\rdef on_start():\r    log(max(me, -me))\r").0,
            Some(0)
        );
    }

    #[test]
    fn check_labels_keys_and_explains_a_refused_initial_value() {
        let (code, text) = run("check", case("history-key-was-absent.edn").as_bytes());
        assert_eq!(code, Some(1));
        assert!(text.contains("  key 0\n") && text.contains("--initial"), "{text}");
    }

    #[test]
    fn check_reads_a_log_with_stray_bytes_and_names_an_archive() {
        let log = [case("jepsen-whole.log").as_bytes(), b"\xd5\xd2\xb2\xff\n"].concat();
        assert_eq!(run("check", &log).0, Some(1));
        let (code, text) = run("check", b"\x1f\x8b\x08\x08\xd5\xd2");
        assert!(code == Some(2) && text.contains("archive"), "{text}");
    }
}

#[test]
fn line_numbers_are_ignored() {
    let events = [
        "0 :invoke :write 1",
        ":nemesis :info :start nil",
        "0 :ok :write 1",
        "1 :invoke :read nil",
        "1 :ok :read nil",
    ];
    for separator in ["\t", ". ", ":", " | "] {
        let lines = (1..).zip(events).map(|(nth, event)| format!("  {nth}{separator}{event}\n"));
        assert_eq!(why(&lines.collect::<String>()), why(&events.join("\n")), "{separator}");
    }
}
