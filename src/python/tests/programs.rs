//! Tests that the built-in examples are correct and that their exercises are not.

use crate::harness::{Simulator, example_source, exercise_source, library_names};
use bivalent_python::{Process, Quorum, Stimulus};
use bivalent_testing::sample_size;

#[test]
fn paxos_agrees_under_faults_only_if_promises_are_persisted() {
    let paxos = example_source("paxos");
    for seed in 0..sample_size(30, 300) {
        let mut simulator = Simulator::new(&paxos, 3, seed);
        simulator.loss = 5;
        simulator.run_with_crashes(15);
        simulator.loss = usize::MAX;
        simulator.run(500);
        assert!(
            simulator.decisions.len() >= 3 && simulator.has_agreement(),
            "seed {seed}: {:?}",
            simulator.decisions
        );
    }
    let forgetful = paxos.replace("promised: disk", "promised");
    assert!((0..300).any(|seed| {
        let mut simulator = Simulator::new(&forgetful, 3, seed);
        simulator.run_with_crashes(30);
        !simulator.has_agreement()
    }));
}

#[test]
fn raft_elects_at_most_one_leader_per_term_and_reports_its_quorum() {
    for seed in 0..100 {
        let mut simulator = Simulator::new(&example_source("raft-election"), 5, seed);
        for _ in 0..40 {
            simulator.run_with_crashes(1);
            assert!(simulator.first_property_holds(), "seed {seed}");
        }
        let is_full = |one: &Quorum| *one.name == *"vote" && one.have.len() >= 3 && one.need == 3;
        assert!((0..500).any(|_| {
            simulator.run(1);
            simulator.processes.iter().flat_map(Process::quorums).any(|one| is_full(&one))
        }));
    }
}

/// Makes p0 vote no in a program of two-phase commit.
fn with_veto(source: &str) -> String {
    source.replace("choice([0, 1]) if may_veto", "0 if me == 0")
}

#[test]
fn two_phase_commit_commits_only_if_all_vote_yes() {
    let mut commit = Simulator::new(&example_source("two-phase-commit"), 4, 1);
    commit.run(100);
    assert_eq!(commit.decisions, [1; 4]);
    let mut abort = Simulator::new(&with_veto(&example_source("two-phase-commit")), 4, 1);
    abort.run(100);
    assert_eq!(abort.decisions, [0; 4]);
}

#[test]
fn lamport_clocks_satisfy_the_clock_condition() {
    let mut clocks = Simulator::new(&example_source("lamport-clocks"), 3, 5);
    clocks.run(200);
    assert!(
        (0..3).all(|p| clocks
            .format_variable(p, "clock")
            .parse::<u32>()
            .is_ok_and(|clock| clock > 50))
    );
    assert!(clocks.clock_condition_holds());
}

#[test]
fn broadcast_survives_message_loss_and_crashes() {
    for seed in 0..50 {
        let mut news = Simulator::new(&example_source("broadcast"), 4, seed);
        news.loss = 2;
        news.react(0, Stimulus::Input("tell".into(), Some(7)));
        news.run_with_crashes(5);
        news.run(400);
        assert!(
            (0..4).all(|p| news.format_variable(p, "known") == "{7}")
                && news.first_property_holds(),
            "seed {seed}"
        );
    }
}

#[test]
fn failure_detector_is_eventually_accurate() {
    let mut detector = Simulator::new(&example_source("failure-detector"), 3, 1);
    detector.run(500);
    assert_eq!(detector.format_variable(0, "suspected"), "set()");
}

#[test]
fn ring_election_elects_the_highest_id() {
    for seed in 0..20 {
        let mut ring = Simulator::new(&example_source("ring-election"), 5, seed);
        ring.run(100);
        assert!(
            (0..5).all(|p| ring.format_variable(p, "leader") == "4") && ring.first_property_holds()
        );
    }
}

#[test]
fn total_order_broadcast_delivers_in_one_order() {
    for seed in 0..50 {
        let mut order = Simulator::new(&example_source("total-order"), 4, seed);
        for value in 0..20 {
            order.react(value % 4, Stimulus::Input("say".into(), Some(value)));
            order.run(3);
        }
        order.run(1000);
        assert!(order.delivered[3].len() == 20 && order.delivers_in_order(), "seed {seed}");
    }
}

/// True if all Raft servers commit the same log under frequent crashes. Adds the number of
/// committed entries to `committed`.
fn commits_one_log(source: &str, committed: &mut usize) -> bool {
    (0..200).all(|seed| {
        let mut raft = Simulator::new(source, 3, seed);
        let is_right = (0..60).all(|value| {
            // Odd seeds crash a process after every few steps.
            raft.run_with_crashes(if seed % 2 == 0 { value % 3 / 2 } else { 1 });
            raft.run(if seed % 2 == 0 { 10 } else { 0 });
            raft.react(value % 3, Stimulus::Input("command".into(), Some(value)));
            raft.delivers_in_order() && raft.first_property_holds()
        });
        *committed += raft.delivered[0].len();
        is_right
    })
}

#[test]
#[ignore = "slow"]
fn raft_log_is_safe_only_with_persistence_and_the_election_restriction() {
    let raft = example_source("raft-log");
    let mut committed = 0;
    assert!(commits_one_log(&raft, &mut committed) && committed > 1000, "{committed}");
    for rule in ["voted_for: disk", "term: disk", "log: disk", " and theirs >= newest()"] {
        let broken =
            raft.replace(rule, rule.split(':').next().filter(|_| rule.contains(':')).unwrap_or(""));
        assert!(!commits_one_log(&broken, &mut committed), "{rule}");
    }
}

#[test]
#[ignore = "slow"]
fn exercises_violate_the_properties_that_the_examples_satisfy() {
    let disagrees = |source: &str, crashes| {
        (0..300).any(|seed| {
            let mut simulator = Simulator::new(source, 3, seed);
            simulator.run_with_crashes(crashes);
            simulator.run(100);
            !simulator.has_agreement()
        })
    };
    let two_leaders = |source: &str| {
        (0..300).any(|seed| {
            let mut simulator = Simulator::new(source, 3, seed);
            (0..30).any(|_| {
                simulator.run_with_crashes(1);
                !simulator.first_property_holds()
            })
        })
    };
    let wrong_clocks = |source: &str| {
        let mut simulator = Simulator::new(source, 3, 5);
        simulator.run(200);
        !simulator.clock_condition_holds()
    };
    for (name, crashes) in [("two-phase-commit", 0), ("paxos", 10)] {
        assert!(disagrees(&with_veto(&exercise_source(name)), crashes), "{name}");
        assert!(!disagrees(&with_veto(&example_source(name)), crashes), "{name}");
    }
    assert!(
        two_leaders(&exercise_source("raft-election"))
            && !two_leaders(&example_source("raft-election"))
    );
    assert!(
        wrong_clocks(&exercise_source("lamport-clocks"))
            && !wrong_clocks(&example_source("lamport-clocks"))
    );
}

#[test]
fn editor_and_manual_list_every_built_in_name() {
    let root = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let read = |path: &str| std::fs::read_to_string(root.join(path)).expect("a file");
    let manual = read("docs/python.md") + &read("docs/own-protocol.md");
    let editor = read("www/editor/words.js");
    for text in [&manual, &editor] {
        let words: Vec<&str> = text.split(|c: char| !c.is_alphanumeric() && c != '_').collect();
        let missing: Vec<&str> = library_names().filter(|name| !words.contains(name)).collect();
        assert_eq!(missing, [""; 0]);
    }
    for (subject, _, options) in bivalent_python::DECLARATION_SUBJECTS {
        assert!(editor.contains(&format!("{subject}: {options:?},")), "{subject}");
    }
}
