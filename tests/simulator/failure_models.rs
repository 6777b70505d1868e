//! Tests that each process fails only as its failure model allows.

use crate::support::exhaustive::explore;
use bivalent::session::{Session, open};
use bivalent::wire::{FaultBudget, SearchTarget, VerdictStatus};
use bivalent::words::{Language, LocalizedError};

/// Failures of a process, from the most severe to the mildest.
const FAILURES: [&str; 4] =
    ["turn.0.silent", "crash.0;recover.0.nothing", "mute.0", "crash.0;recover.0"];

fn after(interventions: &str) -> Box<Session> {
    let mut run = open("#v1/pbft?n=5").expect("a plain run opens");
    run.act(interventions).unwrap_or_else(|error| panic!("{interventions}: {error}"));
    run
}

#[test]
fn each_model_allows_its_failures_and_rejects_others_with_a_reason() {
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
                let description = (why.to_string(), why.chinese());
                let says_why =
                    description.0.contains("permanently") || description.0.contains("cannot fail");
                assert!(says_why && !description.1.contains("fail"), "{description:?}");
            }
        }
    }
}

#[test]
fn failed_process_cannot_change_its_model() {
    for failure in ["crash.0", "turn.0.silent"] {
        let refused = after(failure).act("fails.0.correct").expect_err("it is too late");
        assert!(refused.to_string().contains("has already failed"), "{refused}");
    }
}

#[test]
#[ignore = "slow"]
fn search_respects_each_process_failure_model() {
    let searched = |interventions: &str| {
        let mut run = open("#v1/paxos?n=3&learn=off&crashes=amnesia").expect("it opens");
        run.act(interventions).expect("models can be set at the beginning");
        let faults = FaultBudget { crashes: 1, ..FaultBudget::default() };
        explore(&run, SearchTarget::Violation, faults)
    };
    let trace = searched("join").trace.expect("who forgets its promise breaks agreement");
    assert!(trace.contains("crash"), "{trace}");
    let kept = searched("fails.0.recovery;fails.1.recovery;fails.2.recovery");
    assert_eq!(kept.trace, None);
    let description = kept.description.expect("it is over");
    assert!(description.contains("as its failure model allows"), "{description}");
}

#[test]
fn permanently_crashed_process_need_not_decide() {
    let mut run = open("#v1/paxos?n=3&do=fails.2.stop;crash.2").expect("it opens");
    run.step(200);
    let verdicts = run.verdicts(Language::English);
    let (_, termination) = verdicts.iter().find(|(name, _)| *name == "termination").expect("asked");
    assert_eq!(termination.status, VerdictStatus::Holds, "{}", termination.why);
}
