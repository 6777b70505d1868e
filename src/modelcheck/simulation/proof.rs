//! Proofs that a run never satisfies its liveness property.

use super::Ending;
use super::run::Run;
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::sim::{Action, ProcessStatus, TimerId, digest_of};
use std::collections::BTreeMap;

/// The number of steps in which a proof is sought.
const MAX_STEPS: u32 = 1_000;

/// Continues a run until it ends or closes a fair loop, or else until its property is impossible.
/// Returns `None` if none of that happens soon.
pub(super) fn prove(mut run: Run) -> Option<(Run, Ending)> {
    let mut visited: BTreeMap<u128, (u32, Vec<Action>)> = BTreeMap::new();
    let mut impossible = None;
    for _ in 0..MAX_STEPS {
        // A loop with a random choice may end with probability 1.
        if run.is_satisfied() || !run.processes(|it| !it.choices.is_empty()).is_empty() {
            visited.clear();
        } else if run.engine().is_quiescent() {
            return Some((run, Ending::Stuck));
        } else {
            let (step, pending) = (run.step_count(), pending_events(&run));
            let (first, before) =
                visited.entry(fingerprint(&run)).or_insert((step, pending.clone()));
            if *first < step && !pending.iter().any(|event| before.contains(event)) {
                return Some((run, Ending::Loop { steps: step - *first }));
            }
            if impossible.is_none() && run.status() == VerdictStatus::Impossible {
                impossible = Some((run.clone(), Ending::Impossible));
            }
        }
        if !run.step() {
            break;
        }
    }
    impossible
}

/// Returns the deliveries and timeouts that a fair run cannot postpone forever.
fn pending_events(run: &Run) -> Vec<Action> {
    let timers = run.processes(|it| it.status == ProcessStatus::Up).iter().flat_map(|process| {
        let timers = run.engine().configuration().state_of(process).timers.iter();
        timers.map(move |it| Action::Fire(TimerId { process, nth: it.nth }))
    });
    run.messages().map(Action::Deliver).chain(timers).collect()
}

/// Identifies the global state, including the order of the messages on each link.
fn fingerprint(run: &Run) -> u128 {
    let all = run.engine().configuration();
    let sorted: BTreeMap<_, _> =
        all.buffer.iter().map(|(_, it)| ((it.to, it.id), &it.message)).collect();
    digest_of(&(all.fingerprint(), sorted.into_values().collect::<Vec<_>>()))
}
