//! Tests the semantics that CPython cannot confirm: the differences, and the effects.

use crate::harness::{Simulator, body_diagnostics, format_diagnostics, property_holds};
use bivalent_python::{Effect, Faults, Process, Stimulus, compile, operation_count};
use std::path::Path;

/// The differences that the manual lists.
#[test]
fn version_1_keeps_its_differences_from_python() {
    for line in [
        "list({2, 1}) == [1, 2] and range(2) == [0, 1]",
        "1 not in [True] and [0] != [False] and max([None, 1]) == 1 and (value,) is (5,)",
        "f\"{value}}}\" == \"5}}\" and [0, x for x in (1, 2)] == [0, [1, 2]]",
    ] {
        assert_eq!(body_diagnostics(&format!("assert {line}")), "", "{line}");
    }
}

#[test]
fn own_names_precede_built_in_functions() {
    let source = "log = []\nnext = 1\nzip = lambda x: -x\ndef abs(x):\n    return 7\n\
        def on_start():\n    log(next)\n    assert abs(1) == 7 and zip(1) == -1\n";
    assert_eq!(format_diagnostics(source), "");
}

fn start_effects(source: &str) -> Vec<Effect> {
    let program = compile(source).unwrap_or_else(|errors| panic!("{errors:?}"));
    let mut process = Process::new(&program, 0, 3, &[]);
    let effects = process.react(Stimulus::Start).effects;
    assert_eq!(process.failure(), None);
    effects
}

#[test]
fn all_forms_of_send_build_the_same_message() {
    let effects = |call: &str| {
        start_effects(&format!(
            "VOTE = 'vote'\ndef on_vote(sender, term, granted=True):\n    pass\n\
             def tell(kind, *fields):\n    send(1, kind, *fields)\ndef on_start():\n    {call}\n"
        ))
    };
    let expected = effects("send(1, 'vote', 4, True)");
    for call in ["send(1, VOTE, 4)", "send(1, 'vote', granted=True, term=4)", "tell('vote', 4)"] {
        assert_eq!(effects(call), expected, "{call}");
    }
}

#[test]
fn random_functions_become_choices_or_timer_ranges() {
    let effects = |call: &str| {
        start_effects(&format!(
            "import random\ndef on_t():\n    pass\ndef on_start():\n    {call}\n"
        ))
    };
    assert_eq!(effects("set_timer('t', random.randint(5, 9))"), effects("set_timer('t', 5, 9)"));
    assert_eq!(effects("print(random.randint(1, 6))"), [Effect::Choose(6)]);
    assert_eq!(effects("random.sample(everyone, 2)"), [Effect::Choose(3)]);
    assert_eq!(effects("print(1, 'a', [2])"), [Effect::Log("1 a [2]".into())]);
}

#[test]
fn property_reads_attributes_through_function_values() {
    let source = "term = 0\nvote = 0\nby_term = lambda p: p.term\ndef by_vote(p):\n    return p.vote\n\
        def always_x(ps):\n    return max(ps, key=by_term) == max(ps, key=by_vote)\n";
    assert!(Simulator::new(source, 3, 0).first_property_holds());
}

#[test]
fn textbook_programs_are_accepted_as_first_written() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let files = root.join("tests/programs/textbook").read_dir().expect("the samples");
    let paths = files.map(|file| file.expect("a file").path());
    let paths: Vec<_> =
        paths.filter(|path| path.extension().is_some_and(|it| it == "py")).collect();
    assert!(paths.len() > 30);
    for path in paths {
        let program = compile(&std::fs::read_to_string(&path).expect("a program"));
        let warned = program.map(|it| it.warnings.iter().map(|it| it.at.line).collect::<Vec<_>>());
        assert_eq!(warned, Ok(Vec::new()), "{path:?}");
    }
}

#[test]
fn repeated_property_gives_the_same_result_and_operation_count() {
    let evaluate = |source: &str, me, n| {
        let program = compile(source).expect("a valid program");
        let (property, process) = (&program.properties[0], Process::new(&program, me, n, &[]));
        let views = vec![process.view_with_faults(property, Faults::default())];
        let before = operation_count();
        (property_holds(property, &process, views), operation_count() - before)
    };
    let source = "x = me\ndef always_small(processes):\n    return processes[0].x + 2 < n\n";
    let first = evaluate(source, 0, 3);
    assert!(first.0 == Ok(true) && first.1 > 0);
    assert_eq!(evaluate(source, 0, 3), first);
    assert_eq!(evaluate(source, 0, 2).0, Ok(false));
    assert_eq!(evaluate(source, 1, 3).0, Ok(false));
    assert_eq!(evaluate(&source.replace('+', "-"), 1, 3).0, Ok(true));
}
