//! Tests the memory limit: a run that grows without bound ends with a message, and other runs are
//! unaffected.

use bivalent::run::RunError;
use bivalent::session::{Link, MAX_STEPS, Session, open_at_start};
use bivalent::wire::link::fragment::pack;
use bivalent::words::Language;

fn run_to_end(link: &str) -> Box<Session> {
    let mut session =
        open_at_start(Link::read(link).expect("the link is valid")).expect("it starts");
    session.seek(MAX_STEPS);
    session
}

/// Returns the link of a program that executes `statement`, on line 5, forever.
fn program(n: u32, statement: &str) -> String {
    let source = format!(
        "big = [None] * 40000\ndef on_start():\n    send(me, \"m\", 0)\ndef on_m(sender, x):\n    {statement}\n    send(me, \"m\", 1)\n"
    );
    format!("#v1/own?n={n}&code={}", pack(&source))
}

#[test]
#[ignore = "slow"]
fn unbounded_growth_names_the_limit_and_the_line() {
    for statement in
        ["send([0] * 5000, \"m\", 0)", "send(everyone, \"m\", big)", "deliver(big)", "log(big)"]
    {
        let session = run_to_end(&program(2, statement));
        let message = session.memory_limit_warning(Language::English).unwrap_or_default();
        assert!(message.contains("300 MB") && message.contains("line 5"), "{statement}: {message}");
    }
}

#[test]
fn limit_ends_the_run_at_a_fixed_step_and_earlier_steps_stay_usable() {
    let mut session = run_to_end(&program(2, "send(everyone, \"m\", big)"));
    let (end, digest) = (session.current_step(), session.digest());
    assert_eq!(end, 78, "the step does not depend on the platform");
    assert_eq!(session.act("crash.0"), Err(RunError::MemoryLimit));
    session.seek(end - 1);
    assert_eq!(session.memory_limit_warning(Language::English), None);
    session.seek(end + 1);
    assert_eq!((session.current_step(), session.digest()), (end, digest));
    session.seek(1);
    assert_eq!(session.act("crash.0"), Ok(()));
}

#[test]
#[ignore = "slow"]
fn the_view_shows_the_limit_as_its_first_warning() {
    let view = run_to_end(&program(1, "log(big)")).view(Language::Chinese);
    assert!(view.quiescent && view.warnings[0].contains("300 MB"), "{:?}", view.warnings);
}

#[test]
fn the_limit_applies_within_the_start_step() {
    let source = "def on_start():\n    send([0] * 20, \"m\", [None] * 40000)\ndef on_m(sender, x):\n    pass\n";
    let session = run_to_end(&format!("#v1/own?n=100&code={}", pack(source)));
    let message = session.memory_limit_warning(Language::English).unwrap_or_default();
    assert!(message.contains("step 0") && message.contains("in flight: 160)"), "{message}");
}

#[cfg(feature = "cli")]
#[test]
fn commands_print_no_control_characters_of_a_program() {
    let text = "a\u{1b}[2J\u{9b}\u{7}b";
    let source =
        format!("x = 0\ndef on_start():\n    x = \"{text}\"\n    log(x)\n    assert False, x\n");
    let link = format!("#v1/own?n=1&code={}", pack(&source));
    let print = |arguments: &[&str]| {
        let mut command = std::process::Command::new(env!("CARGO_BIN_EXE_bivalent"));
        let output = command.args(arguments).arg(&link).output().expect("the command starts");
        assert!(output.status.success(), "{arguments:?}");
        let printed = String::from_utf8(output.stdout).expect("UTF-8");
        assert!(!printed.contains(|c: char| c.is_control() && c != '\n'), "{printed:?}");
        printed
    };
    assert!(print(&["run"]).contains("a\\u001b[2J"));
    print(&["explain"]);
    for format in ["text", "mermaid", "plantuml", "svg", "html", "json"] {
        print(&["export", "--format", format]);
    }
    let view: serde_json::Value = serde_json::from_str(&print(&["run", "--json"])).expect("JSON");
    assert!(view["happened"].as_str().is_some_and(|it| it.contains(text)), "{view}");
}
