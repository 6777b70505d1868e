//! Runs the exhaustive search of `bivalent explore` with explicit bounds.

use bivalent::session::{Cluster, ParallelOptions, SearchProgress, Session};
use bivalent::wire::{ExplorationStatus, FaultBudget, SearchTarget};
use bivalent::words::Language::English;
use bivalent::words::Phrase;

/// Returns the command's options without further flags.
pub fn options(target: SearchTarget, faults: FaultBudget) -> ParallelOptions {
    ParallelOptions { target, faults, strategy: None, finds_shortest: false, max_bytes: 2 << 30 }
}

/// Searches from the current step of a run, and interrupts the search after about `max_states`.
pub fn search(
    run: &Session,
    options: ParallelOptions,
    max_states: u64,
) -> Result<ExplorationStatus, Phrase> {
    let mut goes_on = |progress: SearchProgress| progress.states < max_states;
    let result =
        run.driver().search_in_parallel(options, Cluster::default(), English, &mut goes_on);
    result.map(|it| it.status)
}

/// Searches from the current step of a run, until there is a first result.
pub fn explore(run: &Session, target: SearchTarget, faults: FaultBudget) -> ExplorationStatus {
    search(run, options(target, faults), u64::MAX).expect("the search can start")
}
