//! Searches programs that await, and checks what a reader sees of their runs.

use bivalent::export::{ResolvedBlock, resolve_block};
use bivalent::session::open;
use bivalent::wire::RunView;
use bivalent::words::Language::{self, Chinese, English};

/// The races with a property that fails, in `tests/programs/calls`.
pub const RACES: [&str; 11] = [
    "cache",
    "fencing",
    "idempotency",
    "lease",
    "lost-update",
    "outbox",
    "oversell",
    "quorums",
    "retry",
    "unlock",
    "write-skew",
];

fn source(name: &str) -> String {
    let path = format!("{}/tests/programs/calls/{name}.py", env!("CARGO_MANIFEST_DIR"));
    std::fs::read_to_string(&path).expect(&path)
}

/// Resolves a block with the counterexample of a program, and these further lines.
pub fn counterexample(name: &str, lines: &str, language: Language) -> ResolvedBlock {
    let block = format!("run: counterexample\n{lines}program:\n{}", source(name));
    resolve_block(&block, language, &|_| unreachable!()).expect(name)
}

/// Returns the view of each step of a link's run.
fn views(link: &str, language: Language) -> Vec<RunView> {
    let mut run = open(link).expect("a valid link");
    let last = run.view(language).target;
    let view = |step| {
        run.seek(step);
        run.view(language)
    };
    (0..=last).map(view).collect()
}

/// The settings of a program, and the number of states in its proof. `None` means that it fails.
/// The numbers are those of the same programs with one handler for each reply.
#[cfg(feature = "cli")]
const VERDICTS: [(&str, &str, Option<u64>); 37] = [
    ("cache", "delete_first=on", None),
    ("cache", "delete_again=on", None),
    ("cache", "leases=on", Some(37)),
    ("fencing", "check_first=on", None),
    ("fencing", "fence_writes=on", None),
    ("fencing", "fence_reads_too=on", Some(139)),
    ("idempotency", "look_up_first=on", None),
    ("idempotency", "look_up_first=on&insert_first=on", None),
    ("idempotency", "look_up_first=on&unique_key=on", None),
    ("idempotency", "insert_first=on&unique_key=on", Some(128)),
    ("lease", "longer_lease=on", None),
    ("lease", "check_first=on", None),
    ("lease", "fencing=on", Some(122)),
    ("lost-update", "read_again=on", None),
    ("lost-update", "compare_and_set=on", Some(41)),
    ("outbox", "publish_first=on", None),
    ("outbox", "use_outbox=on", Some(416)),
    ("oversell", "transaction=on", None),
    ("oversell", "local_mutex=on", None),
    ("oversell", "for_update=on", Some(37)),
    ("oversell", "where_in_stock=on", Some(33)),
    ("quorums", "wait_first=on", None),
    ("quorums", "read_quorum=2", Some(353)),
    ("retry", "wait_longer=on", None),
    ("retry", "ask_first=on", None),
    ("retry", "idempotency_key=on", Some(29)),
    ("unlock", "longer_expiry=on", None),
    ("unlock", "get_then_delete=on", None),
    ("unlock", "compare_and_delete=on", Some(90)),
    ("write-skew", "lock_own_row=on", None),
    ("write-skew", "validate_reads=on", Some(19)),
    ("duplicate-request", "", None),
    ("duplicate-reply", "", Some(u64::MAX)),
    ("late-reply", "", Some(u64::MAX)),
    ("restart", "", Some(u64::MAX)),
    ("two-at-once", "", Some(u64::MAX)),
    ("endless", "", Some(28)),
];

#[cfg(feature = "cli")]
#[test]
#[ignore = "more"]
fn searches_give_the_known_verdicts_without_more_states() {
    use bivalent::wire::link::fragment::pack;
    use std::process::Command;

    for (name, settings, proof) in VERDICTS {
        let source = source(name);
        let link = format!("#v1/own?code={}&{settings}", pack(&source));
        let crashes = source.split("crashes: assume = ").nth(1).map_or("0", |rest| &rest[..1]);
        let duplicates = if source.contains("\"duplicating\"") { "2" } else { "0" };

        let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
        command.args(["explore", link.trim_end_matches('&'), "--json", "--seconds", "600"]);
        // Only the automatic search finds runs that end without their goal.
        if proof.is_some() {
            command.args(["--workers", "1", "--timeouts", "30"]);
            command.args(["--crashes", crashes, "--duplicates", duplicates]);
        }
        let output = command.output().expect("the command starts");
        assert_eq!(output.status.code(), Some(proof.is_none().into()), "{name} {settings}");

        let result: serde_json::Value = serde_json::from_slice(&output.stdout).expect("JSON");
        if let Some(known) = proof {
            let states = result["distinct_states"].as_u64().expect("a count");
            assert!(states <= known.saturating_add(known / 5), "{name} {settings}: {states}");
        }
    }
}

#[test]
#[ignore = "more"]
fn no_generated_name_reaches_a_reader() {
    for (name, language) in RACES.into_iter().zip([English, Chinese].into_iter().cycle()) {
        for view in views(&counterexample(name, "", language).link, language) {
            let RunView { happened, script, processes, value_bands, messages, .. } = view;
            let stops: Vec<_> = script.stops.iter().map(|it| (&it.title, &it.caption)).collect();
            let shown = format!("{happened}{stops:?}{processes:?}{value_bands:?}{messages:?}");
            for generated in ["await ", "call number", "<function", "name: \"\""] {
                assert!(!shown.contains(generated), "{name}: {generated} in {shown}");
            }
        }
    }
}

#[test]
fn a_reply_is_a_key_step_with_its_line_and_a_caption_can_name_it() {
    let resolved = counterexample("cache", "Database answers select with 10: Old.\n", English);
    let end = views(&resolved.link, English).pop().expect("a view");
    let flow = end.script.violation.and_then(|it| it.data_flow).expect("a data flow");
    let reply = flow.lines.iter().find(|it| it.text == "Database answers select with 10");
    let reply = reply.expect("the reply is a key step");
    assert_eq!(reply.code, "return price");
    assert_eq!(resolved.block.figure.captions[0].step, reply.step);
}

#[test]
fn a_run_that_ends_without_its_goal_names_the_await_that_never_ends() {
    let end = views(&counterexample("no-reply", "", English).link, English).pop().expect("a view");
    assert_eq!(end.script.violation, None);
    let flow = end.script.missed_goal.and_then(|it| it.data_flow).expect("a data flow");
    let last = flow.lines.last().expect("a key step");
    assert_eq!(
        (&*last.text, &*last.code),
        ("a handler of p0 waits forever", "await call(1, \"work\")")
    );
    assert!(end.script.stops.iter().any(|stop| stop.title.contains("waits forever")));
}

#[test]
fn steps_are_described_with_the_labels_of_the_program() {
    let source = r#"
processes: assume = 2
async def on_start():
    if me == 0:
        try:
            await call(1, "look_up", "order", timeout=100)
        except TimeoutError:
            pass
def on_look_up(sender, key):
    return "paid"
chinese: show = {"look_up": "查询", "order": "订单", "paid": "已付款"}
"#;
    let code = bivalent::wire::link::fragment::pack(source);
    let link = format!("#v1/own?code={code}&do=next.0-1;fire.0-1;next.1-1&at=3");
    let steps = |language| {
        let mut run = open(&link).expect("a valid link");
        run.seek(3);
        let events = run.events(0, 4, language).events;
        events.into_iter().map(|event| event.text).collect::<String>()
    };

    let chinese = steps(Chinese);
    for words in ["“查询（订单）”", "对“查询”回复“已付款”", "（查询超时）", "查询的回复"]
    {
        assert!(chinese.contains(words), "{words} in {chinese}");
    }
    let english = steps(English);
    assert!(english.contains("answers look up with paid"), "{english}");
}
