//! Tests small versions of the Chord paper's figures (SIGCOMM 2001), and properties of the
//! message-based protocol. `bivalent figures` runs the full versions.

use bivalent::overlay::chord::{Live, Settings};
use bivalent::papers::{ExperimentSize, ResultTable, all_figures};
use bivalent::sim::{KeyedRng, Time};

/// Runs the small version of a figure and asserts that it is within its tolerances.
fn figure(name: &str) -> ResultTable {
    let figure =
        all_figures().find(|figure| figure.name == name).expect("the figure is in the list");
    let mut experiment = (figure.start)(ExperimentSize::Small, 1);
    experiment.finish();
    let table = experiment.table();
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
fn chord_figure_9_virtual_nodes_even_the_load_out() {
    figure("chord-figure-9");
}

#[test]
fn chord_figure_10_path_lengths() {
    figure("chord-figure-10a");
    figure("chord-figure-10b");
}

#[test]
fn chord_figure_11_failed_lookups_are_the_keys_lost() {
    figure("chord-figure-11");
}

#[test]
fn chord_figure_12_lookups_while_nodes_join_and_fail() {
    figure("chord-figure-12");
}

/// True if every member's successor and predecessor are its neighbours on the ring.
fn is_stabilized(ring: &Live) -> bool {
    let members: Vec<u32> = (0..ring.pool()).filter(|&node| ring.is_member(node)).collect();
    (0..members.len()).all(|index| {
        let (node, next) = (members[index], members[(index + 1) % members.len()]);
        ring.successor(node) == Some(next) && ring.predecessor(next) == Some(node)
    })
}

fn without_churn(nodes: u32, seed: u64) -> Settings {
    Settings {
        nodes,
        session: Time::NEVER,
        lookup_every: Time::NEVER,
        ..Settings::figure_12(0, seed)
    }
}

#[test]
fn stabilization_repairs_the_ring_after_a_third_fails() {
    for seed in 0..3 {
        let mut ring = Live::new(without_churn(60, seed));
        let mut rng = KeyedRng::new(seed, 7);
        for node in 0..ring.pool() {
            if rng.chance(330) {
                ring.kill(node);
            }
        }
        assert!(!is_stabilized(&ring));
        ring.run_until(Time::millis(600_000), u64::MAX);
        assert!(is_stabilized(&ring), "seed {seed}");
    }
}

#[test]
fn joined_nodes_are_found_after_stabilization_only_with_notify() {
    for without_notify in [false, true] {
        let mut ring = Live::new(Settings { without_notify, ..without_churn(40, 5) });
        for node in (0..ring.pool()).filter(|node| node % 3 == 0) {
            ring.come(node);
        }
        ring.run_until(Time::millis(300_000), u64::MAX);
        assert_eq!(is_stabilized(&ring), !without_notify);
        let members: Vec<u32> = (0..ring.pool()).filter(|&node| ring.is_member(node)).collect();
        assert!(members.len() > 45);
        for &member in &members {
            ring.look_up(members[0], ring.id(member));
        }
        ring.run_until(ring.now() + Time::millis(3_000), u64::MAX);
        let wrong = ring.counts().wrong + ring.counts().met_dead;
        assert_eq!(ring.counts().lookups, members.len() as u64);
        assert_eq!(wrong > 0, without_notify, "{wrong} of {}", members.len());
    }
}

#[test]
fn run_is_independent_of_the_step_budget() {
    let run = |budget| {
        let mut ring = Live::new(Settings { nodes: 60, ..Settings::figure_12(100, 3) });
        while !ring.run_until(Time::millis(120_000), budget).is_done() {}
        ring.counts().clone()
    };
    assert_eq!(run(u64::MAX), run(7));
}
