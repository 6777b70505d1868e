//! Tests of the common order and the message count.

use super::TotalOrder;
use super::messages::Notice;
use super::process::Replica;
use bivalent_engine::check::Status;
use bivalent_engine::run::{Happening, Machine, Protocol};
use bivalent_engine::sim::ProcessId;

/// Runs a scenario to its end.
fn ended(set: &[(&str, &str)], acts: &str) -> Machine<TotalOrder> {
    let scenario = TotalOrder.arranged(set, acts, 0);
    let mut machine = Machine::new(TotalOrder, &scenario).expect("it is a run");
    while machine.advance() {}
    machine
}

fn replica(machine: &Machine<TotalOrder>, p: u32) -> &Replica {
    &machine.engine().configuration().slot(ProcessId(p)).process
}

#[test]
fn all_execute_the_same_commands_by_timestamp_whatever_the_network_does() {
    for seed in 0..200u32 {
        let (n, seed_text) = (1 + seed % 5, seed.to_string());
        let n_text = n.to_string();
        let set = [
            ("n", &*n_text),
            ("seed", &*seed_text),
            ("schedule", if seed % 2 == 0 { "async" } else { "timed" }),
            ("stamps", if seed % 3 == 0 { "physical" } else { "logical" }),
            ("dup", "200"),
            ("reorder", "400"),
        ];
        let machine = ended(&set, "");
        let statuses: Vec<Status> = machine.moment().statuses().map(|(_, it)| it).collect();
        assert_eq!(statuses, [Status::Holds; 5], "{set:?}");
        let log = &replica(&machine, 0).log;
        assert_eq!(log.len() as u32, 2 * n);
        assert!(log.is_sorted_by_key(|(stamp, _)| *stamp), "{set:?}");
        assert!((1..n).all(|p| &replica(&machine, p).log == log), "{set:?}");
    }
}

#[test]
fn each_command_takes_a_message_on_every_link() {
    for n in [1, 2, 3, 6] {
        let machine = ended(&[("n", &n.to_string()), ("operations", "3")], "");
        let all = (0..=machine.step()).flat_map(|step| machine.log().done(step));
        let (mut sent, mut commands) = (0, 0);
        for done in all {
            sent += u32::from(matches!(done, Happening::Sent { .. }));
            commands += u32::from(matches!(done, Happening::Output(_, Notice::Issues { .. })));
        }
        assert_eq!((sent, commands), (n * (n - 1) * 3 * n, 3 * n));
    }
}
