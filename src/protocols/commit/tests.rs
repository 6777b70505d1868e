//! Tests of two-phase commit.

use super::TwoPhaseCommit;
use bivalent_engine::check::Status;
use bivalent_engine::run::{Machine, Protocol};
use bivalent_wire::words::Language;

/// Runs a scenario. Returns the final status of each property and the outcome at each process.
fn end(set: &[(&str, &str)], acts: &str) -> (Vec<(&'static str, Status)>, Vec<Option<u32>>) {
    let scenario = TwoPhaseCommit.arranged(set, acts, 0);
    let mut machine = Machine::new(TwoPhaseCommit, &scenario).expect("it is a run");
    while machine.step() < 3_000 && machine.advance() {}
    let configuration = machine.engine().configuration();
    let outcome = |p| super::outcome(&configuration.slot(p).stable).map(|it| it as u32);
    (machine.moment().statuses().collect(), configuration.ids().map(outcome).collect())
}

fn status(lanes: &[(&'static str, Status)], name: &str) -> Status {
    lanes.iter().find(|(lane, _)| *lane == name).expect("there is this lane").1
}

#[test]
fn all_commit_exactly_if_all_can() {
    for n in ["1", "2", "5", "9"] {
        for against in ["0", "1"] {
            for seed in ["1", "2", "3"] {
                let (lanes, ends) = end(&[("n", n), ("against", against), ("seed", seed)], "");
                let outcome = u32::from(against == "0");
                assert!(ends.iter().all(|it| *it == Some(outcome)), "{n} {against}: {ends:?}");
                assert!(lanes.iter().all(|(_, it)| *it == Status::Holds), "{n}: {lanes:?}");
            }
        }
    }
}

#[test]
fn storms_break_nothing_and_all_end_once_everybody_is_back() {
    let back = "4000:join;link.all.0.0.0;recover.0;recover.1;recover.2;recover.3";
    for seed in 0..200 {
        let seed = seed.to_string();
        let set = [("n", "4"), ("storm", "20"), ("loss", "150"), ("dup", "100"), ("seed", &*seed)];
        let scenario = TwoPhaseCommit.arranged(&set, back, 0);
        let mut machine = Machine::new(TwoPhaseCommit, &scenario).expect("it is a run");
        while machine.step() < 8_000 && machine.advance() {}
        let lanes: Vec<_> = machine.moment().statuses().collect();
        let has_ended = status(&lanes, "termination") == Status::Holds;
        let is_kept =
            ["agreement", "unanimity"].iter().all(|it| status(&lanes, it) == Status::Holds);
        let why = machine.lanes(Language::English);
        assert!(has_ended && is_kept, "{seed}: {why:?}");
    }
}

#[test]
fn who_is_blocked_waits_for_the_coordinator_and_an_operator_can_end_it() {
    let blocked = "3:crash.0";
    let (lanes, ends) = end(&[("n", "3")], blocked);
    assert_eq!((status(&lanes, "termination"), ends), (Status::Pending, vec![None; 3]));
    let (_, ends) = end(&[("n", "3")], &format!("{blocked};60:recover.0"));
    assert_eq!(ends, [Some(0); 3], "what is not in the log was not decided");
    let (lanes, ends) =
        end(&[("n", "3"), ("crashes", "stop")], &format!("{blocked};60:ask.1.commit;ask.2.commit"));
    assert_eq!(ends, [None, Some(1), Some(1)]);
    assert_eq!(status(&lanes, "assumptions"), Status::Impossible);
}
