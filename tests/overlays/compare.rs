//! Tests small versions of the comparison of four overlays on the same nodes, keys, churn and
//! failures. `bivalent figures compare` runs the full versions.

use bivalent::papers::{ExperimentSize, ResultTable, all_figures};

fn figure(name: &str) -> ResultTable {
    let figure =
        all_figures().find(|figure| figure.name == name).expect("the figure is in the list");
    figure.measure(ExperimentSize::Small, 1, &|_| {})
}

/// Returns the measured values of one column.
fn column(table: &ResultTable, column: usize) -> Vec<i64> {
    table.rows.iter().filter_map(|row| row.cells[column].measured).collect()
}

#[test]
fn more_routing_state_gives_fewer_hops() {
    let table = figure("compare-life");
    let [hops, stretch, state] = [0, 1, 2].map(|nth| column(&table, nth));
    let [pastry, one_hop, chord, kademlia] = hops[..] else { panic!("four: {hops:?}") };
    assert!(one_hop < pastry && pastry < chord && kademlia < chord, "{hops:?}");
    // Pastry routes by proximity, and One-Hop routes directly, so both have less stretch than
    // Chord.
    assert!(stretch[0] < stretch[2] && stretch[1] < stretch[2], "{stretch:?}");
    assert!(state[1] > state[2], "everybody is more than a few fingers: {state:?}");
    let [failed, upkeep, lookups] = [5, 6, 7].map(|nth| column(&table, nth));
    assert!(failed.iter().all(|failed| *failed < 500), "one in twenty failed: {failed:?}");
    assert!(upkeep.iter().chain(&lookups).all(|bytes| *bytes > 0), "{upkeep:?} {lookups:?}");
}

#[test]
#[ignore = "slow"]
fn shorter_sessions_cost_every_overlay_more() {
    let table = figure("compare-churn");
    for overlay in 4..8 {
        let upkeep = column(&table, overlay);
        assert!(upkeep[0] > upkeep[1], "overlay {overlay}: {upkeep:?}");
    }
}

#[test]
fn nearly_all_lookups_succeed_with_a_tenth_of_nodes_failed() {
    let table = figure("compare-rest");
    let [delayed, failed] = [4, 5].map(|nth| column(&table, nth));
    assert!(delayed.iter().all(|met| *met > 500), "somebody met nobody dead: {delayed:?}");
    assert!(failed.iter().all(|failed| *failed < 200), "{failed:?}");
}
