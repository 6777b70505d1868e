//! Fetches the run's event log on demand.
//!
//! The response to a command that moves the run includes the events around the current step. Other
//! events that a view needs are fetched in chunks.

use bivalent_draw::{EventCache, MAX_VISIBLE_STEPS, STEPS_PER_CHUNK};
use bivalent_wire::EventBatch;
use std::collections::BTreeMap;

/// The maximum number of steps whose events one panel may request.
pub const MAX_REQUESTED_STEPS: u32 = 2 * MAX_VISIBLE_STEPS;

/// The number of cached chunks of events kept on each side of the latest fetch in a very long run.
/// This is more than all panels together request.
const RETAINED_CHUNKS: u32 = 2 * MAX_REQUESTED_STEPS / STEPS_PER_CHUNK;

/// A panel that needs events from the run's event log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum EventConsumer {
    Diagram,
    Inspector,
    List,
}

/// Decides which events are fetched next.
#[derive(Debug, Default)]
pub struct EventFetcher {
    /// The inclusive step ranges that each view displays.
    wanted: BTreeMap<EventConsumer, Vec<(u32, u32)>>,
    last_request: Option<(u32, u32)>,
}

impl EventFetcher {
    /// Sets the step ranges that the panel `consumer` displays. Returns true if they changed.
    pub fn set_displayed_ranges(
        &mut self,
        consumer: EventConsumer,
        steps: Vec<(u32, u32)>,
    ) -> bool {
        let before = self.wanted.insert(consumer, steps);
        before.as_ref() != self.wanted.get(&consumer)
    }

    /// Returns the next half-open step range to fetch: displayed steps first, then the rest if
    /// `is_idle`. The same range is not returned twice in a row unless [`EventFetcher::reset`] is
    /// called.
    pub fn next_range(
        &mut self,
        known: &EventCache,
        steps: u32,
        is_idle: bool,
    ) -> Option<(u32, u32)> {
        let rest = (is_idle && steps <= MAX_VISIBLE_STEPS).then_some((0, steps));
        let wanted = self.wanted.values().flatten().copied().chain(rest);
        let piece = |(from, to): (u32, u32)| {
            let (first, last) = known.missing_range(from, to.min(steps))?;
            Some((first, (last + 1).min(first - first % STEPS_PER_CHUNK + STEPS_PER_CHUNK)))
        };
        let next = wanted.filter_map(piece).next();
        if self.last_request == next {
            return None;
        }
        self.last_request = next;
        next
    }

    /// Allows the latest range to be requested again, after the log has changed.
    pub fn reset(&mut self) {
        self.last_request = None;
    }
}

/// Adds fetched events to the cache. In a very long run, evicts cached chunks far from the new
/// events.
pub fn add_to_cache(known: &mut EventCache, events: EventBatch) {
    known.extend(events.events);
    if known.len() > (2 * RETAINED_CHUNKS * STEPS_PER_CHUNK) as usize {
        let middle = events.from / STEPS_PER_CHUNK;
        known.retain_chunks(middle.saturating_sub(RETAINED_CHUNKS)..=middle + RETAINED_CHUNKS);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivalent_draw::{CausalCone, CausalRelation};
    use bivalent_wire::EventView;

    fn events(from: u32, to: u32) -> EventBatch {
        let event = |step| EventView { step, ..EventView::default() };
        EventBatch { branch: 0, from, events: (from..to).map(event).collect() }
    }

    #[test]
    fn displayed_steps_are_fetched_first_and_the_rest_when_idle() {
        let mut fetcher = EventFetcher::default();
        let mut known = EventCache::default();
        add_to_cache(&mut known, events(4500, 5001));
        assert!(fetcher.set_displayed_ranges(EventConsumer::Diagram, vec![(700, 900)]));
        assert!(
            !fetcher.set_displayed_ranges(EventConsumer::Diagram, vec![(700, 900)]),
            "nothing new"
        );
        let mut pieces = Vec::new();
        while let Some((from, to)) = fetcher.next_range(&known, 5000, false) {
            pieces.push((from, to));
            add_to_cache(&mut known, events(from, to));
        }
        assert_eq!(pieces, [(700, 768), (768, 901)]);
        while let Some((from, to)) = fetcher.next_range(&known, 5000, true) {
            assert!(to - from <= STEPS_PER_CHUNK, "{from}..{to} is no small piece");
            add_to_cache(&mut known, events(from, to));
        }
        assert_eq!(known.len(), 5001);
    }

    #[test]
    fn pending_range_is_not_requested_twice() {
        let mut fetcher = EventFetcher::default();
        let known = EventCache::default();
        assert_eq!(fetcher.next_range(&known, 9, true), Some((0, 10)));
        assert_eq!(fetcher.next_range(&known, 9, true), None);
        fetcher.reset();
        assert_eq!(fetcher.next_range(&known, 9, true), Some((0, 10)));
    }

    #[test]
    fn long_log_evicts_distant_chunks() {
        let mut known = EventCache::default();
        for from in (0..200_000).step_by(STEPS_PER_CHUNK as usize) {
            add_to_cache(&mut known, events(from, from + STEPS_PER_CHUNK));
        }
        assert!(known.len() <= ((2 * RETAINED_CHUNKS + 2) * STEPS_PER_CHUNK) as usize);
        assert!(known.contains_step(&199_999));
    }

    #[test]
    fn causal_cone_lists_past_and_future_steps() {
        let causes: [&[u32]; 5] = [&[], &[0], &[0], &[1, 2], &[3]];
        let mut known = EventCache::default();
        for (step, causes) in (0..).zip(causes) {
            let causes = causes.to_vec();
            let process = Some(0);
            known.insert(EventView { step, causes, process, ..EventView::default() });
        }
        let cone = CausalCone::new(&known, 1);
        let of = |relation| Vec::from_iter((0..5).filter(|step| cone.relation(*step) == relation));
        assert_eq!((of(CausalRelation::Past), of(CausalRelation::Future)), (vec![0], vec![3, 4]));
    }
}
