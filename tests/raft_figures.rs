//! Tests small versions of the Raft paper's figures. `bivalent figures raft` runs the full
//! versions.

use bivalent::papers::{Size, all};

#[test]
fn votes_messages_and_time_without_a_leader_are_those_of_the_paper() {
    let figures: Vec<_> = all().filter(|figure| figure.name.starts_with("raft")).collect();
    assert_eq!(figures.len(), 3);
    for figure in figures {
        let mut experiment = (figure.start)(Size::Small, 1);
        experiment.finish();
        let table = experiment.table();
        assert!(table.rows.iter().any(|row| row.cells.iter().any(|cell| cell.within.is_some())));
        assert_eq!(table.disagreements(), [], "{} is too far from the paper's", figure.name);
    }
}
