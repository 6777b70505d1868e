//! Tests of user-written programs as protocols.

use super::{CODE, Python};
use bivalent_engine::check::VerdictStatus::{self, Holds, Pending, Unknown, Violated};
use bivalent_engine::run::{Protocol, Scenario, TimeMachine};
use bivalent_wire::link::fragment::pack;
use bivalent_wire::words::Language;

fn run(source: &str, steps: u32) -> TimeMachine<Python> {
    let mut scenario = Python.default_scenario();
    scenario.set(CODE.name, &pack(source)).expect("it is packed as the page does it");
    let mut machine = TimeMachine::new(Python, &scenario).expect("nothing is asked of a process");
    machine.seek(steps);
    machine
}

fn status(machine: &TimeMachine<Python>, property: &str) -> Option<VerdictStatus> {
    machine.state().statuses().find(|(name, _)| *name == property).map(|(_, status)| status)
}

#[test]
fn built_in_programs_have_their_expected_verdicts() {
    for built_in in Python.scenarios() {
        let mut machine =
            TimeMachine::new(Python, &built_in.scenario).expect("it asks what can be asked");
        machine.seek(built_in.scenario.at);
        assert_eq!(machine.step(), built_in.scenario.at, "{}", built_in.name);
        let statuses: Vec<_> = machine.state().statuses().collect();
        assert_eq!(statuses, built_in.expect, "{}", built_in.name);
    }
}

#[test]
fn runtime_error_violates_no_errors() {
    let machine = run("seen = []\n\ndef on_start():\n    log(seen[2])\n", 5);
    assert_eq!(status(&machine, "no-errors"), Some(Violated));
}

/// Returns the title of *no errors*, and the line of its failed assertion.
fn assertion(body: &str) -> (&'static str, Option<u32>) {
    let machine = run(&format!("seen = [1]\ndef on_start():\n    {body}\n"), 0);
    let monitor = machine.state().monitors().last().expect("a monitor");
    assert_eq!(monitor.name(), "no-errors");
    (monitor.title().en, monitor.failed_assertion())
}

#[test]
fn assertion_is_titled_by_its_literal_message_or_its_condition() {
    for (statement, title) in [
        ("assert not seen, \"Nothing is seen.\"", "“Nothing is seen”"),
        ("assert seen == [1, 2], f\"Seen: {seen}\"", "“seen == [1, 2]”"),
        ("log(1); assert '#,' in seen; log(2)  # why", "“'#,' in seen”"),
        ("assert (seen[0] > 1 and  # why\n        seen)", "“(seen[0] > 1 and seen)”"),
        ("assert seen, 'First'; assert not seen, 'Second'", "“Second”"),
    ] {
        assert_eq!(assertion(statement), (title, Some(3)));
    }
    assert_eq!(assertion("assert seen, 'Seen'"), ("“Seen”", None));
    assert_eq!(assertion("assert seen; assert me < n"), ("“every assertion holds”", None));
}

#[test]
fn other_errors_are_no_failed_assertions() {
    for statement in
        ["assert seen[5], 'Seen'", "assert not seen, seen[5]", "raise ValueError('no')"]
    {
        assert_eq!(assertion(statement), ("“no errors”", None), "{statement}");
    }
}

#[test]
fn only_an_eventual_goal_survives_an_error() {
    for (name, result, expected) in [
        ("eventually_seen", "goal", [Pending, Holds]),
        ("eventually_always_seen", "goal", [Pending, Holds]),
        ("leads_to_seen", "True, goal", [Violated, Violated]),
        ("always_seen", "goal", [Violated, Violated]),
    ] {
        let source = format!(
            "seen = []\ndef on_start():\n    send(0, \"put\")\ndef on_put(sender):\n    seen.append(1)\n\
            def {name}(processes):\n    goal = processes[0].seen[0] == 1\n    return {result}\n"
        );
        let statuses = [0, 9].map(|steps| status(&run(&source, steps), name));
        assert_eq!(statuses, expected.map(Some), "{name}");
    }
}

#[test]
fn syntax_error_violates_no_errors_and_disables_other_monitors() {
    let machine = run("def on_start()\n    decide(1)\n", 5);
    assert_eq!(status(&machine, "no-errors"), Some(Violated));
    assert_eq!(status(&machine, "agreement"), None);
}

#[test]
fn program_settings_are_parameters_until_the_program_changes() {
    let mut scenario: Scenario = Python.default_scenario();
    let set = |scenario: &mut Scenario, source: &str| scenario.set(CODE.name, &pack(source));
    set(&mut scenario, "patience: setting = 5\n").expect("it is a program");
    scenario.set("patience", "7").expect("the program has it");
    assert!(scenario.changed().contains(&("patience", "7".to_owned())));
    set(&mut scenario, "other: setting = 5\n").expect("it is a program");
    assert!(!scenario.changed().iter().any(|(name, _)| *name == "patience"));
    assert!(scenario.set("patience", "7").is_err());
}

#[test]
fn conflicting_deliveries_violate_total_order() {
    let machine = run("def on_start():\n    deliver(me)\n", 5);
    assert_eq!(status(&machine, "total-order"), Some(Violated));
}

#[test]
fn clock_condition_tracks_causality_through_unstamped_messages() {
    let source = "def on_start():\n    if me == 0:\n        stamp(5)\n        send(1, \"ask\")\n\n\
        def on_ask(sender):\n    send(2, \"tell\")\n\n\
        def on_tell(sender):\n    stamp(1)\n";
    assert_eq!(status(&run(source, 1), "clock-condition"), Some(Holds));
    assert_eq!(status(&run(source, 5), "clock-condition"), Some(Violated));
}

/// Runs a source file with its declared defaults and the given interventions.
fn run_declared(source: &str, interventions: &str, steps: u32) -> TimeMachine<Python> {
    let scenario = Python.scripted_scenario(&[(CODE.name, &pack(source))], interventions, steps);
    let mut machine = TimeMachine::new(Python, &scenario).expect("valid inputs");
    machine.seek(steps);
    assert!(super::compile_errors(source, Language::English).is_empty(), "{source}");
    machine
}

#[test]
fn declarations_are_defaults_that_follow_edits() {
    let mut scenario = Python.default_scenario();
    let mut edit = |name: &str, value: &str| {
        let value = if name == CODE.name { pack(value) } else { value.to_owned() };
        scenario.set(name, &value).expect("a valid parameter");
        Python.settle(&mut scenario, &[name]).expect("no contradiction");
        let written = scenario.changed().into_iter().filter(|(name, _)| *name != CODE.name);
        written.map(|(name, value)| format!("{name}={value}")).collect::<Vec<_>>().join("&")
    };
    assert_eq!(edit("code", "processes: assume = 4\nlinks: assume = \"fifo\"\n"), "n=4&fifo=1");
    assert_eq!(edit("n", "5"), "n=5&fifo=1");
    assert_eq!(edit("code", "processes: assume = 4\nlinks: assume = \"fi\n"), "n=5&fifo=1");
    assert_eq!(edit("code", "processes: assume = 4\n"), "n=5");
    assert!(edit("code", "crashes: assume = 1\n").starts_with("n=3&crashes=stop"));
}

#[test]
fn timers_on_time_wait_for_messages_unless_the_user_delays_them() {
    let source = "timers: assume = \"on time\"\nheard = 0\nrounds = 0\n\
        def on_start():\n    send(others, \"hello\")\n    set_timer(\"tick\", 1)\n\
        def on_hello(sender):\n    heard += 1\n\
        def on_tick():\n    rounds += 1\n    assert heard == rounds * (n - 1)\n    on_start()\n";
    assert_eq!(status(&run_declared(source, "", 200), "no-errors"), Some(Holds));
    assert_eq!(status(&run_declared(source, "delay.0-1.500", 20), "no-errors"), Some(Violated));
    let undeclared = source.replace("on time", "any time");
    assert_eq!(status(&run_declared(&undeclared, "", 20), "no-errors"), Some(Violated));
}

#[test]
fn properties_skip_byzantine_processes_and_see_crashes() {
    let source = "byzantine: assume = 1\ngot = None\n\
        def on_start():\n    if me == 0:\n        propose(1)\n        send(everyone, \"order\", (7, 1))\n\
        def on_order(sender, pair):\n    got = pair[1]\n    decide(got)\n\
        def never_zero(processes):\n    return any(p.got == 0 for p in processes)\n\
        def never_down(processes):\n    return any(p.crashed for p in processes)\n";
    let statuses = |interventions| {
        let machine = run_declared(source, interventions, 9);
        ["agreement", "validity", "never_zero", "never_down"]
            .map(|name| status(&machine, name) == Some(Holds))
    };
    assert_eq!(statuses("turn.0.hand;forge.0-1.pair-b.0"), [true; 4]);
    assert_eq!(statuses("turn.0.hand;forge.0-2.pair-b.0"), [false, true, false, true]);
    assert_eq!(statuses("crash.1"), [true, true, true, false]);
}

#[test]
fn forged_counter_still_counts_missing_keys_as_zero() {
    let source = "from collections import Counter\nbyzantine: assume = 1\ngot = None\n\
        def on_start():\n    if me == 0:\n        send(1, \"tally\", Counter([7]))\n\
        def on_tally(sender, votes):\n    got = votes[7] + votes[8]\n\
        def eventually_five(processes):\n    return processes[1].got == 5\n";
    let machine = run_declared(source, "turn.0.hand;forge.0-1.votes-a.5", 9);
    assert_eq!(status(&machine, "eventually_five"), Some(Holds));
}

#[test]
fn client_history_is_checked_for_linearizability() {
    let source = "processes: assume = 2\nstored = 0\n\
        def on_write(value):\n    stored = value\n    respond()\n\
        def on_read():\n    respond(stored)\n";
    let linearizable = |inputs| status(&run_declared(source, inputs, 2), "linearizable");
    assert_eq!(linearizable("ask.0.write.5;ask.0.read"), Some(Holds));
    assert_eq!(linearizable("ask.0.write.5;ask.1.read"), Some(Violated));
    let twice = run_declared(&format!("{source}    respond(0)\n"), "ask.0.read", 1);
    assert_eq!(status(&twice, "no-errors"), Some(Violated));
}

#[test]
fn reliable_broadcast_has_its_own_properties() {
    let source = "problem: assume = \"reliable broadcast\"\ncrashes: assume = 1\n\
        def on_start():\n    submit(me)\n    send(everyone, \"data\", me)\n\
        def on_data(sender, m):\n    deliver(m)\n";
    let statuses = |interventions| {
        let machine = run_declared(source, interventions, 20);
        assert_eq!(status(&machine, "total-order"), None);
        ["integrity", "validity", "agreement"]
            .map(|name| status(&machine, &format!("delivery-{name}")))
    };
    assert_eq!(statuses(""), [Holds; 3].map(Some));
    assert_eq!(statuses("drop.0-3"), [Holds, Pending, Pending].map(Some));
    assert_eq!(statuses("drop.0-3;crash.0"), [Holds, Holds, Pending].map(Some));
    assert_eq!(statuses("dup.0-3"), [Violated, Holds, Holds].map(Some));
}

#[test]
fn atomic_commit_may_abort_only_with_a_reason() {
    let validity = |vote: &str, outcome: u32, interventions| {
        let source = format!(
            "problem: assume = \"atomic commit\"\nlinks: assume = \"reliable\"\ntimers: assume = \"on time\"\n\
            def on_start():\n    propose({vote})\n    set_timer(\"end\", 5)\ndef on_end():\n    decide({outcome})\n"
        );
        status(&run_declared(&source, interventions, 5), "validity")
    };
    assert_eq!(validity("1", 1, ""), Some(Holds));
    assert_eq!(validity("1", 0, ""), Some(Violated));
    assert_eq!(validity("1", 0, "crash.2"), Some(Holds));
    assert_eq!(validity("me % 2", 0, ""), Some(Holds));
    assert_eq!(validity("me % 2", 1, ""), Some(Violated));
}

#[test]
fn keyed_timers_are_separate_and_limited() {
    let source = |count: u32| {
        format!(
            "processes: assume = 1\nfired = set()\n\
            def on_start():\n    for k in range({count}):\n        set_timer((\"t\", k), 5)\n    cancel_timer((\"t\", 1))\n\
            def on_t(k):\n    fired.add(k)\n\
            def eventually_both(processes):\n    return processes[0].fired == {{0, 2}}\n"
        )
    };
    assert_eq!(status(&run_declared(&source(3), "", 9), "eventually_both"), Some(Holds));
    assert_eq!(status(&run_declared(&source(257), "", 0), "no-errors"), Some(Unknown));
}

#[test]
fn only_a_property_that_reads_a_process_which_may_fail_has_a_warning() {
    for (fault, property) in
        [("crashes", "eventually_x"), ("byzantine", "eventually_x"), ("byzantine", "never_x")]
    {
        for (correct, read, has_warning) in [
            ("", "processes[0].x", true),
            ("correct: assume = 0", "processes[0].x", false),
            ("correct: assume = 0", "processes[CLIENT].x", false),
            ("correct: assume = 0", "processes[1].x", true),
            ("correct: assume = 1, 2", "all(p.x for p in processes[1:])", false),
            ("correct: assume = 1", "all(p.x for p in processes[1:])", true),
        ] {
            let source = format!(
                "{fault}: assume = 1\n{correct}\nCLIENT = 0\nx = 0\ndef {property}(processes):\n    return {read}\n"
            );
            assert_eq!(super::compile_errors(&source, Language::English), [], "{source}");
            let warnings = super::compile_warnings(&pack(&source), Language::English);
            let is_warned = warnings.iter().any(|it| it.text.contains("is not checked once"));
            assert_eq!(is_warned, has_warning, "{source}");
        }
    }
}
