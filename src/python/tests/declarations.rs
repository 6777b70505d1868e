//! Tests of declarations, fault attributes, client operations and keyed timers.

use crate::harness::{format_diagnostics, property_holds};
use bivalent_python::{
    Count, CrashModel, Effect, Faults, Problem, Process, Stimulus, Value, compile,
};

#[test]
fn declarations_are_parsed_and_are_not_variables() {
    let program = compile(
        "processes: assume = 7\nlinks: assume = \"FIFO\", \"lossy\"\n\
         crashes: assume = (1, \"crash-recovery\")\ntimers: assume = \"on time\"\n\
         traitors: assume = f\ncorrect: assume = 0, 2\nproblem: assume = \"atomic commit\"\n\
         f = (n - 1) // 3\ntimers = {}\n",
    )
    .expect("valid declarations");
    let declared = &program.declarations;
    assert_eq!((declared.processes, declared.on_time), (Some(7), Some(true)));
    assert_eq!(
        [declared.fifo, declared.lossy, declared.duplicating],
        [true, true, false].map(Some)
    );
    assert_eq!(declared.crashes, Some(Count::Number(1)));
    assert_eq!(declared.crash_model, Some(CrashModel::Recover));
    assert_eq!(declared.correct, [0, 2]);
    assert_eq!(declared.problem, Some(Problem::AtomicCommit));
    let process = Process::new(&program, 0, 7, &[]);
    let count = declared.byzantine.as_ref().expect("declared as traitors");
    assert_eq!(count.resolve(&program.variables, process.variables()), 2);
    assert!(program.variables.iter().all(|variable| variable.name != "links"));
}

#[test]
fn errors_say_what_to_write() {
    for (source, advice) in [
        ("link: assume = \"fifo\"", "Did you mean `links`?"),
        ("links: assume = \"relaible\"", "Did you mean `reliable`?"),
        ("links: assume = fifo", "in quotes"),
        ("links: assume = \"reliable\", \"lossy\"", "cannot be both"),
        ("links: assume", "like `links: assume = \"fifo\""),
        ("processes: assume = 0", "like `processes: assume = 4`"),
        ("processes: assume = 101", "at most 100"),
        ("crashes: assume = n - 1", "define a constant"),
        ("crashes: assume = me", "must be a setting"),
        ("byzantine: assume = 1\ntraitors: assume = 1", "already declared above"),
        ("processes: assume = 3\ncorrect: assume = 3", "3 is not a process"),
        ("def on_start():\n    respond(1)", "`def on_read():`"),
        ("def on_start():\n    set_timer(f\"t{me}\", 1)", "one timer per peer"),
        ("def on_t():\n    set_timer((\"t\", 1), 1)", "`def on_t(key):`"),
        ("def on_start():\n    set_timer((\"t\", -1), 1)\ndef on_t(k):\n    pass", "this is -1"),
    ] {
        let found = format_diagnostics(&format!("{source}\n"));
        assert!(found.contains(advice), "{source}: {found}");
    }
}

#[test]
fn timer_keys_are_passed_to_the_handler() {
    let program = compile("def on_retry(peer):\n    set_timer((\"retry\", peer + 1), 5)\n");
    let mut process = Process::new(&program.expect("a keyed timer"), 0, 3, &[]);
    let effects = process.react(Stimulus::Timer("retry".into(), [Some(1), None])).effects;
    let keys = [Some(2), None];
    assert_eq!(effects, [Effect::SetTimer { name: "retry".into(), keys, from: 5, to: 5 }]);
}

#[test]
fn own_names_hide_fault_attributes_and_new_builtins() {
    let holds = |prefix: &str| {
        let source =
            format!("{prefix}def always_up(processes):\n    return not processes[0].crashed\n");
        let program = compile(&source).expect("a valid program");
        let (process, property) = (Process::new(&program, 0, 1, &[]), &program.properties[0]);
        let view = process.view_with_faults(property, Faults { crashed: true, byzantine: false });
        property_holds(property, &process, vec![view])
    };
    assert_eq!(holds(""), Ok(false));
    assert_eq!(holds("crashed = False\n"), Ok(true));
    let program = compile("def respond(x):\n    deliver(x)\ndef on_start():\n    respond(1)\n");
    let mut process = Process::new(&program.expect("its own function"), 0, 1, &[]);
    assert_eq!(process.react(Stimulus::Start).effects, [Effect::Deliver(Value::Int(1))]);
}

#[test]
fn liveness_property_that_ignores_crashes_has_a_scope() {
    let program = compile(
        "crashes: assume = 1\nx = 0\n\
         def eventually_some(ps):\n    return all(p.x for p in ps[1:])\n\
         def eventually_all(ps): return all(p.x or p.crashed for p in ps)\n",
    )
    .expect("a valid program");
    let [some, all] = [0, 1].map(|index| &program.properties[index].scope);
    let process = Process::new(&program, 0, 3, &[]);
    assert!(some.is_positional && !some.covers(0, &process) && some.covers(1, &process));
    assert!(!all.is_positional && all.covers(0, &process) && all.reads.crashed);
}

#[test]
fn constant_selects_processes_like_a_number() {
    for (expression, covered) in [
        ("ps[FIRST].x", [true, false, false]),
        ("ps[LAST].x", [false, false, true]),
        ("all(p.x for p in ps[SECOND:])", [false, true, true]),
        ("all(p.x for p in ps[:LAST])", [true, true, false]),
        ("all(p.x for p in ps[1:LAST])", [false, true, false]),
        // Neither a negative index nor a local variable tells which processes are read.
        ("ps[BACK].x", [true; 3]),
        ("all(ps[FIRST].x for FIRST in range(3))", [true; 3]),
    ] {
        let source = format!(
            "crashes: assume = 1\nx = 0\nFIRST, SECOND = 0, 1\nLAST = n - 1\nBACK = -1\n\
             def eventually_x(ps):\n    return {expression}\n"
        );
        let program = compile(&source).expect("a valid program");
        let (scope, process) = (&program.properties[0].scope, Process::new(&program, 0, 3, &[]));
        assert_eq!([0, 1, 2].map(|p| scope.covers(p, &process)), covered, "{expression}");
    }
}
