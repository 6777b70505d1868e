//! Tests what the command and the history editor say about a history: orders, conflicts and reasons.

use bivalent::history::{ConsistencyModel, DEFAULT_LIMIT, read};
use bivalent::session::{Document, open};
use bivalent::wire::{Answer, ConsistencyVerdictView, HistoryView, VerdictStatus};
use bivalent::words::Language;

fn view(mut document: Document, language: Language) -> HistoryView {
    let Answer::History(view) = document.view(language) else { panic!("not a history") };
    *view
}

fn verdict(operations: &str, model: &str, language: Language) -> ConsistencyVerdictView {
    let document = Document::open(&format!("#v1/history?ops={operations}")).expect("a valid link");
    let HistoryView { properties, weaker, .. } = view(document, language);
    properties.into_iter().chain(weaker).find(|it| it.name == model).expect("a model's name")
}

#[test]
fn counter_reads_nil_only_until_the_first_addition_in_every_format() {
    for (operations, holds) in [
        ("read nil, add 2, read 2", true),
        ("read 0, read nil, add 2, add -2, read 0", true),
        ("add 2, read nil", false),
        ("add 0, read nil", false),
        ("add 2, add -2, read nil", false),
    ] {
        for layout in [
            "{:process 0, :type :TYPE, :f :NAME, :value VALUE}\n",
            "0\t:TYPE\t:NAME\tVALUE\n",
            "INFO  jepsen.util - 0\t:TYPE\t:NAME\tVALUE\n",
            "0\t:TYPE\t:NAME\t[3 VALUE]\n",
        ] {
            let events = |operation: &str| {
                let (name, value) = operation.split_once(' ').expect("a name and a value");
                let line = layout.replace("NAME", name);
                let argument = if name == "read" { "nil" } else { value };
                line.replace("TYPE", "invoke").replace("VALUE", argument)
                    + &line.replace("TYPE", "ok").replace("VALUE", value)
            };
            let text: String = operations.split(", ").map(events).collect();
            let record = read(&text, None).expect("a history");
            let copies =
                [record.json(), record.edn()].map(|it| read(&it, None).expect("an export"));
            let given =
                ["nil", "0"].map(|it| record.clone().beginning_with(it).expect("a counter"));
            for record in [record].iter().chain(&copies).chain(&given) {
                for model in ConsistencyModel::STRONG {
                    let status = record.judge(model, DEFAULT_LIMIT, Language::English).status;
                    assert_eq!(status == VerdictStatus::Holds, holds, "{text}");
                }
            }
        }
    }
}

#[test]
fn editor_gives_the_reason_in_both_languages() {
    let opposite = "0.w1.0-9;1.w2.0-9;2.r2.1-2;2.r1.3-4;3.r1.1-2;3.r2.3-4";
    for (operations, model, english, chinese) in [
        (
            "0.e1.0-1;1.e2.2-4;0.d2.3-5",
            "linearizable",
            "1 was enqueued before 2, so 2 cannot be dequeued first.",
            "1 先于 2 入队",
        ),
        (opposite, "sequential", "because client 2 saw 2 and then 1", "先看到 2，后看到 1"),
        (opposite, "sequential", "because client 3 saw 1 and then 2", "先看到 1，后看到 2"),
        (
            "0.w1.0-1;0.r0_b.2-3;1.w1_b.0-1;1.r0.2-3",
            "sequential",
            "client 0's read of 0 at b must precede client 1's write of 1 at b",
            "前者看到的是初始值",
        ),
        ("0.e1.0-1;1.d.2-3", "linearizable", "1 cannot have been dequeued", "还不可能出队"),
        ("0.p1.0-9;1.p2.0-9;2.r1.1-2;2.r2.3-4", "linearizable", "only 1 or 3", "1 或 3"),
        ("0.l.0-1;0.u.2-3;1.u.4-5", "linearizable", "while it was free", "空闲"),
        (
            "0.w1.0-1;0.w2.2-3;1.r2.4-5;1.r1.6-7",
            "monotonic_writes",
            "because client 1 saw 2 and then 1",
            "先看到 2，后看到 1",
        ),
    ] {
        for (language, expected) in [(Language::English, english), (Language::Chinese, chinese)] {
            let why = verdict(operations, model, language).why;
            assert!(why.contains(expected), "{operations}: {why}");
        }
    }
}

#[test]
fn interleaved_values_are_explained_by_their_operations() {
    for (operations, reason) in [
        (
            "0.w1.0-2;1.w2.0-4;0.r1.8-20;1.r2.15-16",
            "1 must come before 2, because client 0 wrote 1 before client 1 read 2. \
             But it must also come after 2, because client 1 wrote 2 before client 0 read 1.",
        ),
        (
            "0.w1.0-12;1.w2.5-20;2.r2.14-40;0.r1.28-35",
            "1 must come before 2, because client 0 wrote 1 before client 2 read 2. \
             But it must also come after 2, because client 1 wrote 2 before client 0 read 1.",
        ),
    ] {
        let why = verdict(operations, "linearizable", Language::English).why;
        assert!(why.contains(reason), "{operations}: {why}");
    }
}

#[test]
fn editor_marks_the_operations_that_the_command_lists() {
    let verdict = verdict("0.e1.0-1;1.e2.2-4;0.d2.3-5", "linearizable", Language::English);
    assert!(verdict.why.contains("these operations"), "{}", verdict.why);
    assert_eq!(verdict.conflict, [0, 1, 2]);
}

#[test]
fn violated_guarantee_is_not_followed_by_its_definition() {
    let why = verdict("0.w1.0-1;0.r0.2-3", "read_your_writes", Language::English).why;
    assert!(why.starts_with("A client did not see its own write. "), "{why}");
    assert!(!why.contains("A client sees"), "{why}");
}

#[test]
fn overwritten_value_is_explained_without_a_known_initial_value() {
    let text = "0 :invoke :write 4\n0 :ok :write 4\n0 :invoke :write 5\n0 :ok :write 5\n\
        0 :invoke :read nil\n0 :ok :read 4\n";
    let record = read(text, None).expect("a history");
    for model in [ConsistencyModel::Sequential, ConsistencyModel::WEAK[0]] {
        let why = record.judge(model, DEFAULT_LIMIT, Language::English).why;
        assert!(why.contains("write of 5 must precede client 0's write of 4"), "{why}");
    }
}

#[test]
fn history_that_is_not_drawn_lists_its_order() {
    let text = "1 :invoke :read nil\n0 :invoke :add :a\n0 :ok :add :a\n1 :ok :read [:a]\n";
    let view = view(Document::import(text).expect("a history"), Language::English);
    assert_eq!(view.listed, ["line 2: client 0 added \"a\"", "line 1: client 1 found \"a\""]);
}

#[test]
fn pbft_reason_names_no_operation_that_pbft_lacks() {
    let mut run = open("#v1/pbft?n=5&do=1:turn.0-1-2-3.reply").expect("a valid link");
    run.seek(100);
    let reasons = |language| {
        let properties = run.view(language).properties.into_iter();
        properties.map(|it| it.why).collect::<String>()
    };
    let [english, chinese] = [Language::English, Language::Chinese].map(reasons);
    assert!(english.contains("p4's update found 1"), "{english}");
    assert!(!english.contains("compare-and-set") && !chinese.contains("比较并交换"));
}

#[cfg(feature = "cli")]
#[test]
fn json_identifies_the_operations_of_a_link_by_position() {
    use serde_json::{Value, json};
    let mut command = std::process::Command::new(env!("CARGO_BIN_EXE_bivalent"));
    command.args(["check", "#v1/history?ops=0.w1.0-10;1.r0.15-25", "--sequential", "--json"]);
    let output = command.output().expect("the command starts");
    let all: Value = serde_json::from_slice(&output.stdout).expect("JSON");
    assert_eq!(all["linearizable_evidence"]["conflict"], json!([0, 1]));
    assert_eq!(all["linearizable_evidence"]["listed"][1]["index"], 1);
    assert_eq!(all["sequential_evidence"]["order"], json!([1, 0]));
    assert_eq!(all["sequential_evidence"]["ordered"][0]["action"], "read 0");
}

#[test]
fn search_that_runs_out_of_budget_blames_no_operation() {
    use bivalent::history::{ConsistencyModel, read};

    // One client counts up, reads an old value as its operation 40, and counts on.
    let swap = |n: u32| format!("0 :invoke :cas [{n} {0}]\n0 :ok :cas [{n} {0}]\n", n + 1);
    let [before, after]: [String; 2] = [0..40, 40..55].map(|all| all.map(swap).collect());
    let text = format!("{before}0 :invoke :read nil\n0 :ok :read 5\n{after}");
    let record = read(&text, None).expect("a history");

    let mut unexplained = 0;
    for limit in (1..60).map(|n| 10 * n * n) {
        let verdict = record.judge(ConsistencyModel::Sequential, limit, Language::English);
        if verdict.status == VerdictStatus::Violated {
            assert!(verdict.conflict.is_empty() || verdict.conflict.contains(&40), "{verdict:?}");
            unexplained += usize::from(verdict.conflict.is_empty());
        }
    }
    assert!(unexplained > 0);
}
