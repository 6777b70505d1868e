//! Tests small versions of the Raft paper's figures. `bivalent figures raft` runs the full
//! versions.

use bivalent::papers::{ExperimentSize, all_figures};

#[test]
fn votes_message_counts_and_downtime_match_the_paper() {
    let figures: Vec<_> = all_figures().filter(|figure| figure.name.starts_with("raft")).collect();
    assert_eq!(figures.len(), 3);
    for figure in figures {
        let table = figure.measure(ExperimentSize::Small, 1, &|_| {});
        assert!(table.rows.iter().any(|row| row.cells.iter().any(|cell| cell.tolerance.is_some())));
        assert_eq!(
            table.cells_outside_tolerance(),
            [],
            "{} is too far from the paper's",
            figure.name
        );
    }
}
