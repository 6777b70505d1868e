//! Tests of user-written programs as protocols.

use super::{CODE, Own};
use bivalent_engine::check::Status;
use bivalent_engine::run::{Machine, Protocol, Scenario};
use bivalent_wire::fragment::pack;

fn run(source: &str, steps: u32) -> Machine<Own> {
    let mut scenario = Own.plain();
    scenario.set(CODE.name, &pack(source)).expect("it is packed as the page does it");
    let mut machine = Machine::new(Own, &scenario).expect("nothing is asked of a process");
    machine.seek(steps);
    machine
}

fn status(machine: &Machine<Own>, lane: &str) -> Option<Status> {
    machine.moment().statuses().find(|(name, _)| *name == lane).map(|(_, status)| status)
}

#[test]
fn programs_that_come_with_the_page_are_judged_as_they_say() {
    for built_in in Own.scenarios() {
        let mut machine = Machine::new(Own, &built_in.scenario).expect("it asks what can be asked");
        machine.seek(built_in.scenario.at);
        assert_eq!(machine.step(), built_in.scenario.at, "{}", built_in.name);
        let told: Vec<_> = machine.moment().statuses().collect();
        assert_eq!(told, built_in.expect, "{}", built_in.name);
    }
}

#[test]
fn a_mistake_that_shows_while_the_program_runs_stops_the_process_and_breaks_a_property() {
    let machine = run("seen = []\n\ndef on_start():\n    log(seen[2])\n", 5);
    assert_eq!(status(&machine, "no-errors"), Some(Status::Violated));
}

#[test]
fn a_program_that_cannot_be_read_runs_nowhere_and_says_so() {
    let machine = run("def on_start()\n    decide(1)\n", 5);
    assert_eq!(status(&machine, "no-errors"), Some(Status::Violated));
    assert_eq!(status(&machine, "agreement"), None);
}

#[test]
fn settings_of_a_program_are_parameters_and_go_with_it() {
    let mut scenario: Scenario = Own.plain();
    let set = |scenario: &mut Scenario, source: &str| scenario.set(CODE.name, &pack(source));
    set(&mut scenario, "patience: setting = 5\n").expect("it is a program");
    scenario.set("patience", "7").expect("the program has it");
    assert!(scenario.changed().contains(&("patience", "7".to_owned())));
    set(&mut scenario, "other: setting = 5\n").expect("it is a program");
    assert!(!scenario.changed().iter().any(|(name, _)| *name == "patience"));
    assert!(scenario.set("patience", "7").is_err());
}

#[test]
fn deliveries_in_different_orders_break_total_order() {
    let machine = run("def on_start():\n    deliver(me)\n", 5);
    assert_eq!(status(&machine, "total-order"), Some(Status::Violated));
}

#[test]
fn what_happened_before_is_known_through_messages_without_a_timestamp() {
    let source = "def on_start():\n    if me == 0:\n        stamp(5)\n        send(1, \"ask\")\n\n\
        def on_ask(sender):\n    send(2, \"tell\")\n\n\
        def on_tell(sender):\n    stamp(1)\n";
    assert_eq!(status(&run(source, 1), "clock-condition"), Some(Status::Holds));
    assert_eq!(status(&run(source, 5), "clock-condition"), Some(Status::Violated));
}
