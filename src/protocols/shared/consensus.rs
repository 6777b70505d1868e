//! The definitions that several protocols for single-value consensus share.

use bivalent_engine::check::Consensus;
use bivalent_engine::sim::{GlobalState, ProcessId};

/// Returns t, the number of faults tolerated among `n` processes: fewer than half. The other n - t
/// processes are a majority.
pub fn max_faults(n: u32) -> u32 {
    n.saturating_sub(1) / 2
}

/// True if a message in flight announces the decision to `p`.
pub fn is_decision_in_flight<P: Consensus>(all: &dyn GlobalState<P>, p: ProcessId) -> bool {
    all.messages_to(p).any(|it| P::announced_decision(it.message).is_some())
}
