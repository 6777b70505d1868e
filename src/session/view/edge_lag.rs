//! The lag that a process gets when it is dragged to the edge of the stage.

use crate::actions::TIMELY;
use crate::recent::Latest;
use crate::run::Run;
use bivalent_engine::run::Protocol;

/// The number of steps of an undisturbed run whose timers count as the protocol's timeouts.
const TIMER_STEPS: u32 = 60;

/// The least lag at the edge. It exceeds the default timeouts that a run may not have set yet.
const MIN_EDGE_LAG_MS: u64 = 600;

/// The longest duration that a link can express.
const MAX_EDGE_LAG_MS: u64 = 3_600_000;

/// Lags are multiples of this, so that they do not depend on the draw of a random timeout.
const LAG_UNIT_MS: u64 = 200;

/// Returns the lag of a process at the edge of the stage, in milliseconds: twice the configured
/// timeout. It is 0 if a lag would have no effect.
pub(super) fn edge_lag(run: &Run, known: &Latest<u32, u32>) -> u32 {
    let is_timed = run.engine().is_timed();
    if !(is_timed || run.is_asynchronous_for_script()) || run.trace().is_some() {
        return 0;
    }

    known.get_or(run.branch_id(), || {
        let lag = (2 * configured_timeout_ms(run)).next_multiple_of(LAG_UNIT_MS);
        lag.clamp(MIN_EDGE_LAG_MS, MAX_EDGE_LAG_MS) as u32
    })
}

/// Returns the longest timer with which the run begins if nothing disturbs it. Many protocols and
/// all programs have no parameter for it, and the timers of the open run grow with every backoff.
fn configured_timeout_ms(run: &Run) -> u64 {
    let mut state = run.machine().nearest_state(0).with_monitors(Vec::new());
    for action in [TIMELY].iter().chain(&run.script.opening_requests) {
        if let Ok(action) = action.clone().try_map_input(|it| run.protocol().parse_input(&it)) {
            state.intervene(action);
        }
    }

    // A service that has no request sets no timer.
    let mut longest = run.scenario().settings.number("timeout").map_or(0, u64::from);
    for _ in 0..TIMER_STEPS {
        let (all, now) = (state.engine().configuration(), state.engine().now());
        for timer in all.process_ids().flat_map(|p| all.state_of(p).timers.iter()) {
            longest = longest.max(timer.due.since(now).0 / 1000);
        }
        if !state.step() {
            break;
        }
    }
    longest
}
