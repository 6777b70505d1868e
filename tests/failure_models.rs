//! Tests that each process fails only as its failure model allows.

use bivalent::session::{Session, open};
use bivalent::wire::{Faults, Sought, Status};
use bivalent::words::{Explain, Language};

/// Failures of a process, from the most severe to the mildest.
const FAILURES: [&str; 4] =
    ["turn.0.silent", "crash.0;recover.0.nothing", "mute.0", "crash.0;recover.0"];

fn after(acts: &str) -> Box<Session> {
    let mut run = open("#v1/pbft?n=5").expect("a plain run opens");
    run.act(acts).unwrap_or_else(|error| panic!("{acts}: {error}"));
    run
}

#[test]
fn each_model_allows_its_failures_and_says_why_it_forbids_others() {
    for (model, allowed) in [
        ("any", [true, true, true, true]),
        ("amnesia", [false, true, true, true]),
        ("recovery", [false, false, true, true]),
        ("omission", [false, false, true, false]),
        ("stop", [false, false, false, false]),
        ("correct", [false, false, false, false]),
    ] {
        for (failure, is_allowed) in FAILURES.into_iter().zip(allowed) {
            let refused = after(&format!("fails.0.{model}")).act(failure).err();
            assert_eq!(refused.is_none(), is_allowed, "{model}, {failure}: {refused:?}");
            if let Some(why) = refused {
                let told = (why.to_string(), why.chinese());
                let says_why = told.0.contains("for good") || told.0.contains("does not fail");
                assert!(says_why && !told.1.contains("fail"), "{told:?}");
            }
        }
    }
}

#[test]
fn who_has_failed_already_keeps_its_model() {
    for failure in ["crash.0", "turn.0.silent"] {
        let refused = after(failure).act("fails.0.correct").expect_err("it is too late");
        assert!(refused.to_string().contains("has failed already"), "{refused}");
    }
}

#[test]
fn a_search_lets_each_process_fail_as_its_model_allows() {
    let searched = |acts: &str| {
        let mut run = open("#v1/paxos?n=3&learn=off&crashes=amnesia").expect("it opens");
        run.act(acts).expect("models can be set at the beginning");
        let faults = Faults { crashes: 1, ..Faults::default() };
        loop {
            let explored = run.explore(Sought::Violation, faults, 1_000_000, Language::English);
            let explored = explored.expect("it is small enough");
            if explored.way.is_some() || explored.told.is_some() {
                return explored;
            }
        }
    };
    let way = searched("join").way.expect("who forgets its promise breaks agreement");
    assert!(way.contains("crash"), "{way}");
    let kept = searched("fails.0.recovery;fails.1.recovery;fails.2.recovery");
    assert_eq!(kept.way, None);
    let told = kept.told.expect("it is over");
    assert!(told.contains("as its model allows"), "{told}");
}

#[test]
fn who_crashes_for_good_owes_no_decision() {
    let mut run = open("#v1/paxos?n=3&do=fails.2.stop;crash.2").expect("it opens");
    run.step(200);
    let verdicts = run.verdicts(Language::English);
    let (_, termination) = verdicts.iter().find(|(name, _)| *name == "termination").expect("asked");
    assert_eq!(termination.status, Status::Holds, "{}", termination.why);
}
