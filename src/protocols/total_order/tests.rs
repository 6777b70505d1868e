//! Tests of the common order and the message count.

use super::TotalOrder;
use super::messages::ReplicaOutput;
use super::process::Replica;
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::{LoggedEffect, Protocol, TimeMachine};
use bivalent_engine::sim::ProcessId;

/// Runs a scenario to its end.
fn run_to_end(set: &[(&str, &str)], interventions: &str) -> TimeMachine<TotalOrder> {
    let scenario = TotalOrder.scripted_scenario(set, interventions, 0);
    let mut machine = TimeMachine::new(TotalOrder, &scenario).expect("it is a run");
    while machine.advance() {}
    machine
}

fn replica(machine: &TimeMachine<TotalOrder>, p: u32) -> &Replica {
    &machine.engine().configuration().state_of(ProcessId(p)).process
}

#[test]
fn replicas_execute_in_timestamp_order_despite_reordering_and_duplicates() {
    for seed in 0..200u32 {
        let n = 1 + seed % 5;
        let seed_text = seed.to_string();
        let n_text = n.to_string();
        let set = [
            ("n", &*n_text),
            ("seed", &*seed_text),
            ("schedule", if seed % 2 == 0 { "async" } else { "timed" }),
            ("stamps", if seed % 3 == 0 { "physical" } else { "logical" }),
            ("dup", "200"),
            ("reorder", "400"),
        ];
        let machine = run_to_end(&set, "");
        let statuses: Vec<VerdictStatus> = machine.state().statuses().map(|(_, it)| it).collect();
        assert_eq!(statuses, [VerdictStatus::Holds; 5], "{set:?}");
        let log = &replica(&machine, 0).log;
        assert_eq!(log.len() as u32, 2 * n);
        assert!(log.is_sorted_by_key(|(stamp, _)| *stamp), "{set:?}");
        assert!((1..n).all(|p| &replica(&machine, p).log == log), "{set:?}");
    }
}

#[test]
fn each_command_costs_one_message_per_link() {
    for n in [1, 2, 3, 6] {
        let machine = run_to_end(&[("n", &n.to_string()), ("operations", "3")], "");
        let all = (0..=machine.step()).flat_map(|step| machine.log().effects(step));
        let (mut sent, mut commands) = (0, 0);
        for done in all {
            sent += u32::from(matches!(done, LoggedEffect::Sent { .. }));
            commands +=
                u32::from(matches!(done, LoggedEffect::Output(_, ReplicaOutput::Issued { .. })));
        }
        assert_eq!((sent, commands), (n * (n - 1) * 3 * n, 3 * n));
    }
}
