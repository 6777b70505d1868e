//! Tests of user-written programs as protocols.

use super::{CODE, Own};
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::{Protocol, Scenario, TimeMachine};
use bivalent_wire::fragment::pack;

fn run(source: &str, steps: u32) -> TimeMachine<Own> {
    let mut scenario = Own.default_scenario();
    scenario.set(CODE.name, &pack(source)).expect("it is packed as the page does it");
    let mut machine = TimeMachine::new(Own, &scenario).expect("nothing is asked of a process");
    machine.seek(steps);
    machine
}

fn status(machine: &TimeMachine<Own>, property: &str) -> Option<VerdictStatus> {
    machine.state().statuses().find(|(name, _)| *name == property).map(|(_, status)| status)
}

#[test]
fn built_in_programs_have_their_expected_verdicts() {
    for built_in in Own.scenarios() {
        let mut machine =
            TimeMachine::new(Own, &built_in.scenario).expect("it asks what can be asked");
        machine.seek(built_in.scenario.at);
        assert_eq!(machine.step(), built_in.scenario.at, "{}", built_in.name);
        let statuses: Vec<_> = machine.state().statuses().collect();
        assert_eq!(statuses, built_in.expect, "{}", built_in.name);
    }
}

#[test]
fn runtime_error_violates_no_errors() {
    let machine = run("seen = []\n\ndef on_start():\n    log(seen[2])\n", 5);
    assert_eq!(status(&machine, "no-errors"), Some(VerdictStatus::Violated));
}

#[test]
fn syntax_error_violates_no_errors_and_disables_other_monitors() {
    let machine = run("def on_start()\n    decide(1)\n", 5);
    assert_eq!(status(&machine, "no-errors"), Some(VerdictStatus::Violated));
    assert_eq!(status(&machine, "agreement"), None);
}

#[test]
fn program_settings_are_parameters_until_the_program_changes() {
    let mut scenario: Scenario = Own.default_scenario();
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
    assert_eq!(status(&machine, "total-order"), Some(VerdictStatus::Violated));
}

#[test]
fn clock_condition_tracks_causality_through_unstamped_messages() {
    let source = "def on_start():\n    if me == 0:\n        stamp(5)\n        send(1, \"ask\")\n\n\
        def on_ask(sender):\n    send(2, \"tell\")\n\n\
        def on_tell(sender):\n    stamp(1)\n";
    assert_eq!(status(&run(source, 1), "clock-condition"), Some(VerdictStatus::Holds));
    assert_eq!(status(&run(source, 5), "clock-condition"), Some(VerdictStatus::Violated));
}
