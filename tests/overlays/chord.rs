//! Tests small versions of the Chord paper's figures (SIGCOMM 2001), and properties of the
//! message-based protocol. `bivalent figures` runs the full versions.

use bivalent::overlay::chord::node::{Bug, Config};
use bivalent::overlay::chord::{self, Chord};
use bivalent::overlay::dht::Workload;
use bivalent::papers::{ExperimentSize, ResultTable, all_figures};
use bivalent::sim::{KeyedRng, Time};

/// Runs the small version of a figure and asserts that it is within its tolerances.
fn figure(name: &str) -> ResultTable {
    let figure =
        all_figures().find(|figure| figure.name == name).expect("the figure is in the list");
    let table = figure.measure(ExperimentSize::Small, 1, &|_| {});
    assert!(!table.rows.is_empty(), "{name} measures nothing");
    assert_eq!(table.cells_outside_tolerance(), [], "{name} is too far from the paper's");
    assert!(table.rows.iter().any(|row| row.cells.iter().any(|cell| cell.tolerance.is_some())));
    table
}

#[test]
fn chord_figure_8_keys_per_node() {
    figure("chord-figure-8a");
    let table = figure("chord-figure-8b");
    let fullest = table.rows[0].cells[1].measured.expect("it was measured");
    assert!((3_500_000..6_500_000).contains(&fullest), "nine times the mean of 50, or near it");
}

#[test]
#[ignore = "slow"]
fn chord_figure_9_virtual_nodes_even_the_load_out() {
    figure("chord-figure-9");
}

#[test]
fn chord_figure_10_path_lengths() {
    figure("chord-figure-10a");
    figure("chord-figure-10b");
}

#[test]
#[ignore = "slow"]
fn chord_figure_11_failed_lookups_are_the_keys_lost() {
    figure("chord-figure-11");
}

#[test]
#[ignore = "slow"]
fn chord_figure_12_lookups_while_nodes_join_and_fail() {
    figure("chord-figure-12");
}

/// True if every member's successor and predecessor are its neighbours on the ring.
fn is_stabilized(ring: &Chord) -> bool {
    ring.members().iter().all(|node| {
        let next = ring.members().after(node);
        ring.network.peer(node).successor() == Some(next)
            && ring.network.peer(next).predecessor() == Some(node)
    })
}

#[test]
fn stabilization_repairs_the_ring_after_a_third_fails() {
    for seed in 0..3 {
        let mut ring = Chord::half_up(60, chord::config(20), Workload::NONE, seed).converged();
        let mut rng = KeyedRng::new(seed, 7);
        (0..120).filter(|_| rng.chance(330)).for_each(|node| ring.network.crash(node));
        assert!(!is_stabilized(&ring));
        ring.run_until(Time::millis(600_000), u64::MAX);
        assert!(is_stabilized(&ring), "seed {seed}");
    }
}

#[test]
fn joined_nodes_are_found_after_stabilization_only_with_notify() {
    for bug in [Bug::None, Bug::NoNotify] {
        let config = Config { bug, ..chord::config(20) };
        let mut ring = Chord::half_up(40, config, Workload::NONE, 5).converged();
        (0..80).step_by(3).for_each(|node| ring.network.join(node));
        ring.run_until(Time::millis(300_000), u64::MAX);
        assert_eq!(is_stabilized(&ring), bug == Bug::None);
        let members: Vec<u32> = ring.members().iter().collect();
        assert!(members.len() > 45);
        for &member in &members {
            ring.start_lookup(members[0], ring.population().id(member));
        }
        ring.run_until(Time::millis(303_000), u64::MAX);
        let lookups = &ring.stats().lookups;
        assert_eq!(lookups.total(), members.len() as u64);
        assert_eq!(lookups.failed > 0, bug == Bug::NoNotify, "{} failed", lookups.failed);
    }
}

#[test]
fn run_is_independent_of_the_step_budget() {
    let run = |budget| {
        let workload = Workload::churn(Time::millis(600_000)).with_lookups(Time::millis(1_000));
        let mut ring = Chord::half_up(60, chord::config(20), workload, 3);
        while !ring.run_until(Time::millis(120_000), budget).is_done() {}
        ring.stats().clone()
    };
    assert_eq!(run(u64::MAX), run(7));
}
