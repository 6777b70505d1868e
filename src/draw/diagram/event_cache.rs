//! The page's cache of a run's event log, and the happened-before relation on it.

use bivalent_wire::EventView;
use std::ops::{Bound, RangeBounds};
use std::rc::Rc;

/// The number of steps in a chunk, the unit in which events are fetched, evicted and copied.
pub const STEPS_PER_CHUNK: u32 = 256;

/// The loaded events of a run, by step.
///
/// Events are stored in chunks that clones share, so adding an event to a clone copies only one
/// chunk, however long the run is.
#[derive(Clone, Debug, Default)]
pub struct EventCache {
    chunks: Vec<Option<Rc<EventChunk>>>,
    len: usize,
}

/// The events of [`STEPS_PER_CHUNK`] consecutive steps, with time bounds that allow skipping chunks
/// outside the view.
#[derive(Clone, Debug)]
pub struct EventChunk {
    events: Vec<Option<Rc<EventView>>>,
    /// The earliest send step of any message that arrives or is lost in this chunk.
    pub earliest_send: u32,
    /// The minimum and maximum virtual time of the chunk's events.
    pub time_range: (u64, u64),
    /// The minimum and maximum Lamport time of the chunk's events.
    pub lamport_range: (u32, u32),
    /// The steps in which a process crashed, recovered, paused, resumed or became Byzantine, or a
    /// partition began or healed.
    pub status_steps: Vec<u32>,
}

impl Default for EventChunk {
    fn default() -> Self {
        Self {
            events: vec![None; STEPS_PER_CHUNK as usize],
            earliest_send: u32::MAX,
            time_range: (u64::MAX, 0),
            lamport_range: (u32::MAX, 0),
            status_steps: Vec::new(),
        }
    }
}

impl EventChunk {
    fn update_bounds(&mut self, event: &EventView) {
        let sent = event.received.iter().chain(&event.sends).map(|message| message.sent_step);
        self.earliest_send = sent.fold(self.earliest_send, u32::min);
        self.time_range = (self.time_range.0.min(event.time), self.time_range.1.max(event.time));
        let (least, most) = self.lamport_range;
        self.lamport_range = (least.min(event.lamport), most.max(event.lamport));
        if event.turn.is_some() || event.cut_off.is_some() || !event.turned.is_empty() {
            let index = self.status_steps.partition_point(|step| *step < event.step);
            if self.status_steps.get(index) != Some(&event.step) {
                self.status_steps.insert(index, event.step);
            }
        }
    }

    /// Returns the chunk's events in step order.
    pub fn events(&self) -> impl Iterator<Item = &EventView> {
        self.events.iter().flatten().map(|event| &**event)
    }
}

impl Extend<EventView> for EventCache {
    fn extend<I: IntoIterator<Item = EventView>>(&mut self, events: I) {
        events.into_iter().for_each(|event| self.insert(event));
    }
}

impl FromIterator<EventView> for EventCache {
    fn from_iter<I: IntoIterator<Item = EventView>>(events: I) -> Self {
        let mut cache = Self::default();
        cache.extend(events);
        cache
    }
}

fn locate(step: u32) -> (usize, usize) {
    ((step / STEPS_PER_CHUNK) as usize, (step % STEPS_PER_CHUNK) as usize)
}

impl EventCache {
    /// Returns the event of a step, if it is loaded.
    pub fn get(&self, step: &u32) -> Option<&Rc<EventView>> {
        let (chunk, inside) = locate(*step);
        self.chunks.get(chunk)?.as_ref()?.events.get(inside)?.as_ref()
    }

    /// True if the event of a step is loaded.
    pub fn contains_step(&self, step: &u32) -> bool {
        self.get(step).is_some()
    }

    /// Returns the number of loaded events.
    pub fn len(&self) -> usize {
        self.len
    }

    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Returns an exclusive upper bound of the loaded steps.
    fn end(&self) -> u32 {
        self.chunks.len() as u32 * STEPS_PER_CHUNK
    }

    /// Inserts an event, replacing any event of the same step.
    pub fn insert(&mut self, event: EventView) {
        let (number, inside) = locate(event.step);
        if self.chunks.len() <= number {
            self.chunks.resize(number + 1, None);
        }
        let chunk = Rc::make_mut(self.chunks[number].get_or_insert_default());
        chunk.update_bounds(&event);
        if chunk.events[inside].replace(Rc::new(event)).is_none() {
            self.len += 1;
        }
    }

    /// Removes the events after `step`.
    pub fn truncate_after(&mut self, step: u32) {
        let (number, inside) = locate(step);
        self.chunks.truncate(number + 1);
        if let Some(Some(cut)) = self.chunks.get_mut(number) {
            let kept = cut.events.iter().take(inside + 1).flatten().cloned().collect::<Vec<_>>();
            let mut chunk = EventChunk::default();
            for event in kept {
                chunk.update_bounds(&event);
                let (_, inside) = locate(event.step);
                chunk.events[inside] = Some(event);
            }
            *cut = Rc::new(chunk);
        }
        self.recount();
    }

    /// Evicts all chunks whose numbers are not in `keep`.
    pub fn retain_chunks(&mut self, keep: impl RangeBounds<u32>) {
        for (number, chunk) in (0..).zip(&mut self.chunks) {
            if !keep.contains(&number) {
                *chunk = None;
            }
        }
        self.recount();
    }

    fn recount(&mut self) {
        self.len = self.chunks().map(|(_, chunk)| chunk.events().count()).sum();
    }

    /// Returns the loaded events in a range of steps.
    pub fn range(
        &self,
        steps: impl RangeBounds<u32>,
    ) -> impl DoubleEndedIterator<Item = (u32, &Rc<EventView>)> {
        let from = match steps.start_bound() {
            Bound::Included(from) => *from,
            Bound::Excluded(before) => before.saturating_add(1),
            Bound::Unbounded => 0,
        };
        let to = match steps.end_bound() {
            Bound::Included(last) => last.saturating_add(1),
            Bound::Excluded(end) => *end,
            Bound::Unbounded => u32::MAX,
        };
        (from..to.min(self.end())).filter_map(|step| Some((step, self.get(&step)?)))
    }

    /// Returns all loaded events.
    pub fn values(&self) -> impl DoubleEndedIterator<Item = &Rc<EventView>> {
        self.range(..).map(|(_, event)| event)
    }

    /// Returns the loaded chunks with their numbers.
    pub fn chunks(&self) -> impl Iterator<Item = (u32, &EventChunk)> {
        let numbered = (0..).zip(&self.chunks);
        numbered.filter_map(|(number, chunk)| Some((number, &**chunk.as_ref()?)))
    }

    /// Returns the events that change a process's status, make it Byzantine or change a partition.
    pub(crate) fn status_events(&self) -> impl Iterator<Item = &EventView> {
        let steps = self.chunks().flat_map(|(_, chunk)| &chunk.status_steps);
        steps.filter_map(|step| self.get(step)).map(|event| &**event)
    }

    /// Returns the first and last step in `from..=to` that is not loaded, if any.
    pub fn missing_range(&self, from: u32, to: u32) -> Option<(u32, u32)> {
        let mut lacking = (from..=to).filter(|step| !self.contains_step(step));
        let first = lacking.next()?;
        Some((first, lacking.next_back().unwrap_or(first)))
    }
}

/// The happened-before relation of an event to a reference event.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum CausalRelation {
    /// Neither happened before the other.
    #[default]
    Concurrent,
    /// The event happened before the reference event.
    Past,
    /// The reference event happened before the event.
    Future,
    /// The event is the reference event itself.
    Same,
}

/// The causal past and future of one event, under Lamport's happened-before relation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CausalCone {
    pub step: u32,
    relations: Vec<CausalRelation>,
}

/// The numbers of events before, after and concurrent with one event.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct CausalCounts {
    pub past: usize,
    pub future: usize,
    pub concurrent: usize,
}

impl CausalCone {
    /// Computes the causal past and future of the event at `step`, among the loaded events.
    pub fn new(cache: &EventCache, step: u32) -> Self {
        let mut relations = vec![CausalRelation::Concurrent; cache.end().max(step + 1) as usize];
        mark_past(cache, step, &mut relations);
        relations[step as usize] = CausalRelation::Same;
        mark_future(cache, step, &mut relations);
        Self { step, relations }
    }

    /// Counts the events at `steps` by their relation to the reference event.
    pub fn count(&self, steps: impl IntoIterator<Item = u32>) -> CausalCounts {
        let mut counts = CausalCounts::default();
        for step in steps {
            match self.relation(step) {
                CausalRelation::Past => counts.past += 1,
                CausalRelation::Future => counts.future += 1,
                CausalRelation::Concurrent => counts.concurrent += 1,
                CausalRelation::Same => {}
            }
        }
        counts
    }

    /// Returns the happened-before relation of the event at `step` to the reference event, at
    /// `self.step`.
    pub fn relation(&self, step: u32) -> CausalRelation {
        self.relations.get(step as usize).copied().unwrap_or_default()
    }
}

fn mark_past(cache: &EventCache, step: u32, relations: &mut [CausalRelation]) {
    let mut open = vec![step];
    while let Some(step) = open.pop() {
        for cause in cache.get(&step).into_iter().flat_map(|event| &event.causes) {
            if relations[*cause as usize] == CausalRelation::Concurrent {
                relations[*cause as usize] = CausalRelation::Past;
                open.push(*cause);
            }
        }
    }
}

fn mark_future(cache: &EventCache, step: u32, relations: &mut [CausalRelation]) {
    let follows = |relation| matches!(relation, CausalRelation::Future | CausalRelation::Same);
    for (later, event) in cache.range(step + 1..) {
        if event.causes.iter().any(|cause| follows(relations[*cause as usize])) {
            relations[later as usize] = CausalRelation::Future;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivalent_wire::StatusChange;

    fn cache_with_causes(causes: &[&[u32]]) -> EventCache {
        let mut cache = EventCache::default();
        for (step, causes) in (0..).zip(causes) {
            let process = Some(0);
            let causes = causes.to_vec();
            cache.insert(EventView { step, process, causes, ..EventView::default() });
        }
        cache
    }

    #[test]
    fn cone_contains_causal_past_and_future() {
        let cone =
            CausalCone::new(&cache_with_causes(&[&[], &[], &[], &[1], &[2], &[3, 2], &[4]]), 3);
        let relations: Vec<CausalRelation> = (0..7).map(|step| cone.relation(step)).collect();
        use CausalRelation::{Concurrent, Future, Past, Same};
        assert_eq!(relations, [Concurrent, Past, Concurrent, Same, Concurrent, Future, Concurrent]);
        assert_eq!(cone.count(0..7), CausalCounts { past: 1, future: 1, concurrent: 4 });
    }

    #[test]
    fn cone_skips_events_that_are_not_loaded() {
        let mut cache = cache_with_causes(&[&[], &[0]]);
        let causes = vec![1, 300];
        cache.insert(EventView { step: 600, causes, process: Some(1), ..EventView::default() });
        let cone = CausalCone::new(&cache, 600);
        assert_eq!(cone.count([0, 1, 600]), CausalCounts { past: 2, future: 0, concurrent: 0 });
        assert_eq!(cache.len(), 3);
        assert_eq!(cache.missing_range(0, 2), Some((2, 2)));
        assert_eq!(cache.missing_range(0, 1), None);
        assert_eq!(cache.missing_range(0, 601), Some((2, 601)));
    }

    #[test]
    fn evicting_from_clone_leaves_original_intact() {
        let all: Vec<&[u32]> = vec![&[]; 600];
        let cache = cache_with_causes(&all);
        let mut shorter = cache.clone();
        shorter.truncate_after(299);
        assert_eq!((cache.len(), shorter.len()), (600, 300));
        assert_eq!(shorter.range(298..).map(|(step, _)| step).collect::<Vec<_>>(), [298, 299]);
        let mut middle = cache.clone();
        middle.retain_chunks(1..=1);
        assert_eq!((middle.len(), middle.values().count()), (256, 256));
    }

    #[test]
    fn chunk_tracks_bounds_and_status_changes() {
        let mut cache = cache_with_causes(&[&[], &[]]);
        let turn = Some(StatusChange::Crash);
        let event = EventView { step: 1, time: 70, lamport: 3, turn, ..EventView::default() };
        cache.insert(event.clone());
        cache.insert(event);
        let (_, chunk) = cache.chunks().next().expect("there is one");
        assert_eq!((chunk.time_range, chunk.lamport_range), ((0, 70), (0, 3)));
        assert_eq!(chunk.status_steps, [1]);
    }
}
