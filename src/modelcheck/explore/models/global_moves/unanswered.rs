//! Looks for a run of a program that ends while a handler still waits.

use super::system::System;
use crate::explore::environment::Environment;
use crate::explore::requests::ClientRequests;
use crate::explore::rules::Rules;
use crate::explore::{FaultCounts, TargetKind};
use bivalent_engine::run::{Protocol, RunState};
use bivalent_protocols::own;
use bivalent_wire::property::NO_ERRORS;
use bivalent_wire::search::schedule::tuning::{MAX_LIVENESS_BYTES, MAX_PROGRAM_OPERATIONS};
use std::collections::{BTreeSet, VecDeque};

/// The number of states after which the search gives up.
const MAX_STATES: usize = 50_000;

/// Searches the runs without faults for one that ends with a process in which `wait_of` finds a
/// wait. Messages arrive and up to `timeouts` timers fire in any order,
/// but nothing is lost or duplicated, and nothing crashes.
pub fn find_endless_wait<P: Protocol, T>(
    start: &RunState<P>,
    timeouts: u8,
    wait_of: impl Fn(&P::Process) -> Option<T>,
) -> Option<T> {
    let mut system = system_without_faults(start, timeouts);
    let mut visited = BTreeSet::from([system.start.loop_fingerprint()]);
    let mut queue = VecDeque::from([system.start.clone()]);
    let mut moves = Vec::new();

    while let Some(state) = queue.pop_front() {
        // A runtime error stops its process, which is a fault.
        if system.cache.monitor_set(state.monitors).is_target {
            continue;
        }
        let has_ended = system.obligations(&state).next().is_none();
        let wait_at = |local: &u32| wait_of(&system.cache.process_state(*local).process);
        if has_ended && let Some(wait) = state.locals.iter().find_map(wait_at) {
            return Some(wait);
        }

        let is_full = visited.len() >= MAX_STATES || system.cache.bytes() > MAX_LIVENESS_BYTES;
        if is_full || system.cache.environment.is_out_of_operations() {
            return None;
        }
        system.list_moves(&state, &mut moves);
        for &one in &moves {
            let Some(next) = system.apply(&state, one) else { continue };
            if visited.insert(next.state.loop_fingerprint()) {
                queue.push_back(next.state);
            }
        }
    }
    None
}

/// Returns the runs with reliable links and no crashes. Its only target is a runtime error.
fn system_without_faults<P: Protocol>(start: &RunState<P>, timeouts: u8) -> System<P> {
    let no_errors = start.monitors().iter().filter(|monitor| monitor.name() == NO_ERRORS);
    let start = start.with_monitors(no_errors.cloned().collect());

    let budget = FaultCounts { timeouts, ..FaultCounts::NONE };
    let rules = Rules::new(&start, budget, TargetKind::Nontermination);
    let mut environment = Environment::from_engine(start.engine(), TargetKind::Violation);
    environment.max_operations = own::operation_count() + MAX_PROGRAM_OPERATIONS;
    System::new(&start, environment, rules, (&ClientRequests::default(), 0))
}
