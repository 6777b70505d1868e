//! Counts fair rounds, as a measure of how fair a run's schedule has been.

use bivalent_wire::{EventKind, EventView};
use std::collections::BTreeSet;

/// Returns the number of fair rounds before the first decision. A round ends when every message
/// that was in transit at its start has been delivered and every process has taken a step. A lost
/// message blocks the round forever.
pub fn fair_rounds(processes: u32, events: &[EventView]) -> u32 {
    let mut in_transit = BTreeSet::new();
    let mut awaited = BTreeSet::new();
    let mut idle: BTreeSet<u32> = (0..processes).collect();
    let mut rounds = 0;
    for event in events.iter().take_while(|event| event.decided.is_none()) {
        if event.kind == EventKind::Deliver
            && let Some(message) = &event.received
        {
            in_transit.remove(&message.id);
            awaited.remove(&message.id);
        }
        in_transit.extend(event.sends.iter().map(|message| &message.id));
        if matches!(event.kind, EventKind::Deliver | EventKind::Timer | EventKind::Choose) {
            event.process.map(|process| idle.remove(&process));
        }
        let is_over = awaited.is_empty() && idle.is_empty();
        if is_over || event.kind == EventKind::Start {
            rounds += u32::from(is_over);
            awaited.clone_from(&in_transit);
            idle = (0..processes).collect();
        }
    }
    rounds
}
