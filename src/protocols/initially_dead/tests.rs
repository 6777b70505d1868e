//! Tests that the protocol terminates if all faulty processes are dead from the start.

use super::InitiallyDead;
use bivalent_engine::check::Status;
use bivalent_engine::run::{Machine, Protocol};

fn end(set: &[(&str, &str)], acts: &str) -> (Vec<(&'static str, Status)>, u32) {
    let scenario = InitiallyDead.arranged(set, acts, 0);
    let mut machine = Machine::new(InitiallyDead, &scenario).expect("it is a run");
    while machine.step() < 20_000 && machine.advance() {}
    (machine.moment().statuses().collect(), machine.step())
}

#[test]
fn all_who_live_decide_in_any_order_and_with_any_minority_dead() {
    for seed in 0..60 {
        let seed = seed.to_string();
        for (n, dead) in
            [("3", "1:crash.0"), ("5", "1:crash.1;crash.4"), ("6", "1:crash.0;crash.5"), ("5", "")]
        {
            let dead_from_the_beginning = ("crashes", "stop.lost.lost.lost");
            let set = [("n", n), ("schedule", "async"), ("seed", &*seed), dead_from_the_beginning];
            let (lanes, _) = end(&set, dead);
            assert!(lanes.iter().all(|(_, it)| *it == Status::Holds), "{seed} {n}: {lanes:?}");
        }
        let (lanes, _) = end(&[("n", "5"), ("loss", "200"), ("dup", "200"), ("seed", &*seed)], "");
        assert!(lanes.iter().all(|(_, it)| *it == Status::Holds), "{seed}: {lanes:?}");
    }
}

#[test]
fn the_living_send_two_messages_to_everybody() {
    for n in [3, 4, 7] {
        let (_, steps) = end(&[("n", &n.to_string())], "");
        assert_eq!(steps, 2 * n * (n - 1), "each arrives in a step");
    }
}
