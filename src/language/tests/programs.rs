//! Tests that the built-in examples are correct and that their exercises are not.

use crate::world::{World, exercise, source};
use bivalent_language::{EXAMPLES, Process, Quorum, Stimulus};
use bivalent_wire::words::Language;

#[test]
fn paxos_agrees_whatever_happens_unless_it_forgets_its_promises() {
    let paxos = source("paxos");
    for seed in 0..300 {
        let mut world = World::new(&paxos, 3, seed);
        world.loss = 5;
        world.storm(15);
        world.loss = usize::MAX;
        world.run(500);
        assert!(world.decisions.len() >= 3 && world.agrees(), "seed {seed}: {:?}", world.decisions);
    }
    let forgetful = paxos.replace("promised: disk", "promised");
    assert!((0..300).any(|seed| {
        let mut world = World::new(&forgetful, 3, seed);
        world.storm(30);
        !world.agrees()
    }));
}

#[test]
fn raft_has_one_leader_a_term_and_gathers_votes() {
    for seed in 0..100 {
        let mut world = World::new(&source("raft_election"), 5, seed);
        for _ in 0..40 {
            world.storm(1);
            assert!(world.holds(), "seed {seed}");
        }
        let is_full = |one: &Quorum| *one.name == *"vote" && one.have.len() >= 3 && one.need == 3;
        assert!((0..500).any(|_| {
            world.run(1);
            world.processes.iter().flat_map(Process::quorums).any(|one| is_full(&one))
        }));
    }
}

#[test]
fn two_phase_commit_does_what_everybody_votes() {
    let mut commit = World::new(&source("two_phase_commit"), 4, 1);
    commit.run(100);
    assert_eq!(commit.decisions, [1; 4]);
    let mut abort = World::new(&source("two_phase_commit").replace("= 0    ", "= 1    "), 4, 1);
    abort.run(100);
    assert_eq!(abort.decisions, [0; 4]);
}

#[test]
fn lamport_clocks_run() {
    let mut clocks = World::new(&source("lamport_clocks"), 3, 5);
    clocks.run(200);
    assert!((0..3).all(|p| clocks.show(p, "clock").parse::<u32>().is_ok_and(|clock| clock > 50)));
    assert!(clocks.clocks_are_right());
}

#[test]
fn a_broadcast_survives_losses_and_crashes() {
    for seed in 0..50 {
        let mut news = World::new(&source("broadcast"), 4, seed);
        news.loss = 2;
        news.react(0, Stimulus::Input("tell".into(), Some(7)));
        news.storm(5);
        news.run(400);
        assert!((0..4).all(|p| news.show(p, "known") == "{7}") && news.holds(), "seed {seed}");
    }
}

#[test]
fn a_failure_detector_stops_making_mistakes() {
    let mut detector = World::new(&source("failure_detector"), 3, 1);
    detector.run(500);
    assert_eq!(detector.show(0, "suspected"), "set()");
}

#[test]
fn the_highest_number_wins_in_a_ring() {
    for seed in 0..20 {
        let mut ring = World::new(&source("ring_election"), 5, seed);
        ring.run(100);
        assert!((0..5).all(|p| ring.show(p, "leader") == "4") && ring.holds());
    }
}

#[test]
fn messages_are_delivered_in_one_order() {
    for seed in 0..50 {
        let mut order = World::new(&source("total_order"), 4, seed);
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
        let mut raft = World::new(source, 3, seed);
        let is_right = (0..60).all(|value| {
            // Odd seeds crash a process after every few steps.
            raft.storm(if seed % 2 == 0 { value % 3 / 2 } else { 1 });
            raft.run(if seed % 2 == 0 { 10 } else { 0 });
            raft.react(value % 3, Stimulus::Input("command".into(), Some(value)));
            raft.delivers_in_order() && raft.holds()
        });
        *committed += raft.delivered[0].len();
        is_right
    })
}

#[test]
fn raft_commits_one_log_whatever_crashes_unless_it_forgets_its_votes() {
    let (raft, mut committed) = (source("raft_log"), 0);
    assert!(commits_one_log(&raft, &mut committed) && committed > 1000, "{committed}");
    for rule in ["voted_for: disk", "term: disk", "log: disk", " and theirs >= newest()"] {
        let broken =
            raft.replace(rule, rule.split(':').next().filter(|_| rule.contains(':')).unwrap_or(""));
        assert!(!commits_one_log(&broken, &mut committed), "{rule}");
    }
}

#[test]
fn exercises_run_and_lack_what_the_examples_have() {
    let disagrees = |source: &str, crashes| {
        (0..300).any(|seed| {
            let mut world = World::new(source, 3, seed);
            world.storm(crashes);
            world.run(100);
            !world.agrees()
        })
    };
    let two_leaders = |source: &str| {
        (0..300).any(|seed| {
            let mut world = World::new(source, 3, seed);
            (0..30).any(|_| {
                world.storm(1);
                !world.holds()
            })
        })
    };
    let wrong_clocks = |source: &str| {
        let mut world = World::new(source, 3, 5);
        world.run(200);
        !world.clocks_are_right()
    };
    for (name, crashes) in [("two_phase_commit", 0), ("paxos", 10)] {
        let opposed = |text: String| text.replace("against: setting = 0", "against: setting = 1");
        assert!(disagrees(&opposed(exercise(name)), crashes), "{name}");
        assert!(!disagrees(&opposed(source(name)), crashes), "{name}");
    }
    assert!(two_leaders(&exercise("raft_election")) && !two_leaders(&source("raft_election")));
    assert!(wrong_clocks(&exercise("lamport_clocks")) && !wrong_clocks(&source("lamport_clocks")));
}

#[test]
fn comments_are_in_one_language() {
    for example in EXAMPLES {
        let both = [Language::English, Language::Chinese].map(|language| {
            let exercise = example.exercise(language).unwrap_or_default();
            example.source(language) + &exercise
        });
        let chinese = |c: char| ('\u{4e00}'..='\u{9fff}').contains(&c);
        assert!(!both[0].contains(chinese) && both[1].contains(chinese), "{}", example.name);
        assert!(both.iter().all(|source| source.lines().all(|line| line.chars().count() <= 100)));
    }
}
