//! Checks the consistency claims of the module documentation under random delays, crashes and
//! message loss.

use super::PrimaryBackup;
use bivalent_engine::check::Status;
use bivalent_engine::run::{Machine, Protocol};

/// Returns the number of 60 faulty runs that violate linearizability, and the number that violate
/// sequential consistency.
fn violated(set: &[(&str, &str)]) -> [u32; 2] {
    let mut violated = [0, 0];
    for seed in 0..60 {
        let seed = seed.to_string();
        let storm = [
            ("seed", seed.as_str()),
            ("n", "4"),
            ("operations", "12"),
            ("pause", "1"),
            ("jitter", "200"),
            ("loss", "100"),
            ("dup", "100"),
        ];
        let acts = "40:crash.0;60:recover.0;90:crash.1;120:recover.1";
        let scenario = PrimaryBackup.arranged(&[&storm, set].concat(), acts, 0);
        let mut machine = Machine::new(PrimaryBackup, &scenario).expect("it is a run of a store");
        while machine.step() < 4000 && machine.advance() {}
        let lanes: Vec<_> = machine.moment().statuses().collect();
        assert_eq!(lanes[2], ("termination", Status::Holds), "{scenario:?}");
        for (count, (_, status)) in violated.iter_mut().zip(lanes) {
            *count += u32::from(status == Status::Violated);
        }
    }
    violated
}

#[test]
fn what_clients_see_depends_on_whom_they_ask_and_for_whom_they_wait() {
    for waits in ["yes", "no"] {
        assert_eq!(violated(&[("waits", waits)]), [0, 0]);
    }
    let [late, wrong] = violated(&[("waits", "yes"), ("bug", "own-copy")]);
    assert!(late > 10 && wrong == 0, "{late} and {wrong} of 60");
    let [late, wrong] = violated(&[("bug", "own-copy")]);
    assert!(late > 10 && wrong > 10, "{late} and {wrong} of 60");
}
