//! Fetches the run's event log on demand.
//!
//! The response to a command that moves the run includes the events around the current step. Other
//! events that a view needs are fetched in chunks.

use bivalent_draw::{CHUNK, Cone, MOST_STEPS, Relation, Story};
use bivalent_wire::Events;
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of steps for which one view may request events.
pub const MOST_WANTED: u32 = 2 * MOST_STEPS;

/// The number of chunks retained on each side of the latest fetch in a very long run. This is more
/// than all views together request.
const KEPT: u32 = 2 * MOST_WANTED / CHUNK;

/// A view that displays events.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Consumer {
    Diagram,
    Inspector,
    List,
}

/// Decides which events are fetched next.
#[derive(Debug, Default)]
pub struct Fetcher {
    /// The inclusive step ranges that each view displays.
    wanted: BTreeMap<Consumer, Vec<(u32, u32)>>,
    last: Option<(u32, u32)>,
}

impl Fetcher {
    /// Sets the step ranges that a view displays. Returns true if they changed.
    pub fn want(&mut self, consumer: Consumer, steps: Vec<(u32, u32)>) -> bool {
        let before = self.wanted.insert(consumer, steps);
        before.as_ref() != self.wanted.get(&consumer)
    }

    /// Returns the next half-open step range to fetch: displayed steps first, then the rest if
    /// `is_idle`. The same range is not returned twice in a row unless [`Fetcher::start_over`] is
    /// called.
    pub fn next(&mut self, known: &Story, steps: u32, is_idle: bool) -> Option<(u32, u32)> {
        let rest = (is_idle && steps <= MOST_STEPS).then_some((0, steps));
        let wanted = self.wanted.values().flatten().copied().chain(rest);
        let piece = |(from, to): (u32, u32)| {
            let (first, last) = known.lacks(from, to.min(steps))?;
            Some((first, (last + 1).min(first - first % CHUNK + CHUNK)))
        };
        let next = wanted.filter_map(piece).next();
        if self.last == next {
            return None;
        }
        self.last = next;
        next
    }

    /// Allows the latest range to be requested again, after the log has changed.
    pub fn start_over(&mut self) {
        self.last = None;
    }
}

/// Adds events to the log. In a very long run, chunks far from them are evicted.
pub fn add(known: &mut Story, events: Events) {
    known.extend(events.events);
    if known.len() > (2 * KEPT * CHUNK) as usize {
        let middle = events.from / CHUNK;
        known.keep_chunks(middle.saturating_sub(KEPT)..=middle + KEPT);
    }
}

/// Returns the steps in the causal past and in the causal future of `step`.
pub fn cone(known: &Story, step: u32) -> (BTreeSet<u32>, BTreeSet<u32>) {
    let cone = Cone::new(known, step);
    let of = |relation| {
        let steps = known.range(..).map(|(step, _)| step);
        steps.filter(|step| cone.of(*step) == relation).collect()
    };
    (of(Relation::Past), of(Relation::Future))
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivalent_wire::EventView;

    fn events(from: u32, to: u32) -> Events {
        let event = |step| EventView { step, ..EventView::default() };
        Events { branch: 0, from, events: (from..to).map(event).collect() }
    }

    #[test]
    fn what_somebody_looks_at_is_fetched_first_piece_by_piece_and_the_rest_when_there_is_time() {
        let (mut fetcher, mut known) = (Fetcher::default(), Story::default());
        add(&mut known, events(4500, 5001));
        assert!(fetcher.want(Consumer::Diagram, vec![(700, 900)]));
        assert!(!fetcher.want(Consumer::Diagram, vec![(700, 900)]), "nothing new");
        let mut pieces = Vec::new();
        while let Some((from, to)) = fetcher.next(&known, 5000, false) {
            pieces.push((from, to));
            add(&mut known, events(from, to));
        }
        assert_eq!(pieces, [(700, 768), (768, 901)]);
        while let Some((from, to)) = fetcher.next(&known, 5000, true) {
            assert!(to - from <= CHUNK, "{from}..{to} is no small piece");
            add(&mut known, events(from, to));
        }
        assert_eq!(known.len(), 5001);
    }

    #[test]
    fn nothing_is_asked_for_twice_while_the_answer_is_awaited() {
        let (mut fetcher, known) = (Fetcher::default(), Story::default());
        assert_eq!(fetcher.next(&known, 9, true), Some((0, 10)));
        assert_eq!(fetcher.next(&known, 9, true), None);
        fetcher.start_over();
        assert_eq!(fetcher.next(&known, 9, true), Some((0, 10)));
    }

    #[test]
    fn of_a_very_long_run_only_what_is_near_is_kept() {
        let mut known = Story::default();
        for from in (0..200_000).step_by(CHUNK as usize) {
            add(&mut known, events(from, from + CHUNK));
        }
        assert!(known.len() <= ((2 * KEPT + 2) * CHUNK) as usize);
        assert!(known.contains_key(&199_999));
    }

    #[test]
    fn a_cone_is_two_sets_of_steps() {
        let causes: [&[u32]; 5] = [&[], &[0], &[0], &[1, 2], &[3]];
        let mut known = Story::default();
        for (step, causes) in (0..).zip(causes) {
            let (causes, process) = (causes.to_vec(), Some(0));
            known.insert(EventView { step, causes, process, ..EventView::default() });
        }
        assert_eq!(cone(&known, 1), (BTreeSet::from([0]), BTreeSet::from([3, 4])));
    }
}
