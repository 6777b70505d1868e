//! Checks the consistency claims of the module documentation under random delays, crashes and
//! message loss.

use super::PrimaryBackup;
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::{Protocol, TimeMachine};
use bivalent_testing::sample_size;

/// Returns the number of 60 faulty runs that violate linearizability, and the number that violate
/// sequential consistency.
fn count_violations(set: &[(&str, &str)]) -> [u32; 2] {
    let mut violated = [0, 0];
    for seed in 0..sample_size(20, 60) {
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
        let interventions = "40:crash.0;60:recover.0;90:crash.1;120:recover.1";
        let scenario = PrimaryBackup.scripted_scenario(&[&storm, set].concat(), interventions, 0);
        let mut machine =
            TimeMachine::new(PrimaryBackup, &scenario).expect("it is a run of a store");
        while machine.step() < 4000 && machine.advance() {}
        let statuses: Vec<_> = machine.state().statuses().collect();
        assert_eq!(statuses[2], ("termination", VerdictStatus::Holds), "{scenario:?}");
        for (count, (_, status)) in violated.iter_mut().zip(statuses) {
            *count += u32::from(status == VerdictStatus::Violated);
        }
    }
    violated
}

#[test]
fn consistency_depends_on_read_and_write_policy() {
    for waits in ["yes", "no"] {
        assert_eq!(count_violations(&[("waits", waits)]), [0, 0]);
    }
    let least = sample_size(1, 10);
    let [late, wrong] = count_violations(&[("waits", "yes"), ("bug", "own-copy")]);
    assert!(late > least && wrong == 0, "{late} and {wrong}");
    let [late, wrong] = count_violations(&[("bug", "own-copy")]);
    assert!(late > least && wrong > least, "{late} and {wrong}");
}
