//! Runs an exhaustive search on one thread.

use bivalent::session::Session;
use bivalent::wire::{ExplorationStatus, FaultBudget, SearchTarget};
use bivalent::words::Language::English;

/// Searches from the current step of a run, until there is a first result.
pub fn explore(run: &Session, target: SearchTarget, faults: FaultBudget) -> ExplorationStatus {
    let driver = run.driver();
    let mut paused = None;
    loop {
        let status = driver.advance_exhaustive(&mut paused, target, faults, 50_000, English);
        let status = status.expect("the search can start");
        if status.description.is_some() {
            return status;
        }
    }
}
