//! The invariants of an engine, which debug builds check after faults and every so many steps.

use super::Engine;
use super::queue::NOT_QUEUED;
use crate::sim::{Process, ProcessStatus};
use std::cmp::Reverse;

/// The least number of steps between two periodic checks.
const MIN_INTERVAL: u32 = 32;

impl<P: Process> Engine<P> {
    /// Checks the invariants if their turn has come. A check visits every pending event, so the
    /// interval grows with their number, and the cost per step stays small and constant.
    pub(super) fn check_invariants_periodically(&self) {
        if !cfg!(debug_assertions) || !self.env.step.is_multiple_of(MIN_INTERVAL) {
            return;
        }

        let size = self.env.queue.len() + self.env.deliveries.len() + self.env.sent.len();
        if (self.env.step as usize).is_multiple_of(size.next_power_of_two()) {
            self.check_invariants();
        }
    }

    /// Panics in a debug build if the environment contradicts the configuration. An event that is
    /// missing from the queue never happens, which would look like a fault of the algorithm.
    pub(super) fn check_invariants(&self) {
        if !cfg!(debug_assertions) {
            return;
        }

        let (all, env) = (&self.configuration, &self.env);
        let mut scheduled = 0;
        for (key, envelope) in all.buffer.iter() {
            let (id, delivery) = (envelope.id, env.deliveries[key as usize]);
            let is_sent = id.nth <= env.sent[id.from.0 as usize] && delivery.sent <= env.now;
            assert!(is_sent, "message {id} is in transit before it is sent");

            if delivery.ticket == NOT_QUEUED {
                let is_up = all.get(envelope.to).is_some_and(|it| it.status == ProcessStatus::Up);
                assert!(delivery.held || !is_up || env.network.fifo, "message {id} is forgotten");
            } else {
                assert!(!delivery.held, "message {id} is held, but scheduled");
                scheduled += 1;
            }
        }

        let mut choices = 0;
        for p in all.process_ids() {
            let state = all.state_of(p);
            let is_sorted = state.timers.is_sorted_by(|one, next| one.timer < next.timer);
            assert!(is_sorted, "the timers of {p} are out of order");

            let timers = state.timers.iter().filter(|it| it.ticket != NOT_QUEUED).count();
            let is_up = state.status == ProcessStatus::Up;
            assert!(!is_up || timers == state.timers.len(), "a timer of {p} is forgotten");
            scheduled += timers;
            choices += state.choices.len();
        }
        assert_eq!(choices, env.pending_choosers.len(), "every random choice awaits its turn");

        let entries = env.queue.iter().map(|Reverse(entry)| *entry);
        let queued = entries.filter_map(|(_, ticket, event)| self.process_of(event, ticket));
        assert_eq!(queued.count(), scheduled, "every scheduled event is in the queue once");
    }
}
