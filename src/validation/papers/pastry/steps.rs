//! The steps that the Pastry experiments have in common.

use crate::papers::ProgressMeter;
use crate::papers::cells::from_ratio;
use bivalent_overlay::pastry::{Job, Joins, Lookups, Outcome, Pastry, Quality, Settings, quality};

/// Returns a network whose nodes are all up, with ideal tables.
pub(super) fn build_ideal(settings: Settings, nodes: u32, meter: ProgressMeter) -> Pastry {
    let mut pastry = Pastry::all_down(settings, nodes);
    pastry.start(|_| true);
    meter.complete(|budget| pastry.build(budget));
    pastry
}

/// Returns a network whose nodes have joined one by one, by the join protocol.
pub(super) fn build_by_joins(settings: Settings, nodes: u32, meter: ProgressMeter) -> Pastry {
    let mut pastry = Pastry::all_down(settings, nodes);
    let mut joins = Joins::all(&pastry, 1);
    meter.complete(|budget| joins.advance(&mut pastry, budget));
    pastry
}

/// Runs the lookups, and returns the measurements since the previous ones.
pub(super) fn look_up(pastry: &mut Pastry, mut lookups: Lookups, meter: ProgressMeter) -> Outcome {
    meter.complete(|budget| lookups.advance(pastry, budget));
    pastry.take_stats()
}

/// Compares the first `rows` rows of the routing tables with the ideal ones.
pub(super) fn compare_with_ideal(pastry: &Pastry, rows: u32, only_used: bool) -> Vec<Quality> {
    quality(pastry, &pastry.with_empty_tables().converged(), rows, only_used)
}

pub(super) fn mean_hops(outcome: &Outcome) -> i64 {
    from_ratio(outcome.lookups.hops.sum(), outcome.lookups.hops.total())
}
