//! The part of a run that the search for valencies covers.
//!
//! The search reorders messages and fires a few timers. It heals no link, and its timeouts do not
//! suffice to make up for crashes and losses, so after a fault it would rule out reachable values.

use super::valency::State;
use bivalent_engine::sim::Action;
use bivalent_session::OpenRun;
use bivalent_wire::{EventView, StatusChange};

/// Returns the step of the first fault among a run's events.
pub(super) fn first_fault(run: &OpenRun, events: &[EventView]) -> Option<u32> {
    let log = run.log();
    let is_fault = |event: &&EventView| {
        let cause = log.intervention(event.step);
        matches!(cause, Some(Action::CrashDuring(..) | Action::CrashDuringRestart(..)))
            || event.turn == Some(StatusChange::Crash)
            || !event.turned.is_empty()
            || event.received.iter().chain(&event.sends).any(|message| message.lost.is_some())
    };
    events.iter().find(is_fault).map(|event| event.step)
}

/// True if no link is cut or loses messages.
pub(super) fn has_reliable_links(state: &State) -> bool {
    let network = state.engine().network();
    let mut qualities = network.links.values().chain([&network.quality]);
    network.cuts.is_empty() && qualities.all(|quality| quality.loss == 0)
}
