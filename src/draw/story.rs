//! The page's cache of a run's event log, and the happened-before relation on it.

use bivalent_wire::EventView;
use std::ops::{Bound, RangeBounds};
use std::rc::Rc;

/// The number of steps in a chunk, the unit in which events are fetched, evicted and copied.
pub const CHUNK: u32 = 256;

/// The loaded events of a run, by step.
///
/// Events are stored in chunks that clones share, so adding an event to a clone copies only one
/// chunk, however long the run is.
#[derive(Clone, Debug, Default)]
pub struct Story {
    chunks: Vec<Option<Rc<Chunk>>>,
    len: usize,
}

/// The events of [`CHUNK`] consecutive steps, with bounds that allow skipping chunks outside the
/// view.
#[derive(Clone, Debug)]
pub struct Chunk {
    events: Vec<Option<Rc<EventView>>>,
    /// The earliest send step of any message that arrives or is lost in this chunk.
    pub earliest_send: u32,
    /// The minimum and maximum virtual time.
    pub times: (u64, u64),
    /// The minimum and maximum Lamport time.
    pub lamports: (u32, u32),
    /// The steps in which a process crashed, recovered, paused, resumed or became Byzantine, or a
    /// partition began or healed.
    pub turns: Vec<u32>,
}

impl Default for Chunk {
    fn default() -> Self {
        Self {
            events: vec![None; CHUNK as usize],
            earliest_send: u32::MAX,
            times: (u64::MAX, 0),
            lamports: (u32::MAX, 0),
            turns: Vec::new(),
        }
    }
}

impl Chunk {
    fn note(&mut self, event: &EventView) {
        let sent = event.received.iter().chain(&event.sends).map(|passage| passage.sent_step);
        self.earliest_send = sent.fold(self.earliest_send, u32::min);
        self.times = (self.times.0.min(event.time), self.times.1.max(event.time));
        let (least, most) = self.lamports;
        self.lamports = (least.min(event.lamport), most.max(event.lamport));
        if event.turn.is_some() || event.cut_off.is_some() || !event.turned.is_empty() {
            let place = self.turns.partition_point(|step| *step < event.step);
            if self.turns.get(place) != Some(&event.step) {
                self.turns.insert(place, event.step);
            }
        }
    }

    /// Returns the chunk's events in step order.
    pub fn events(&self) -> impl Iterator<Item = &EventView> {
        self.events.iter().flatten().map(|event| &**event)
    }
}

impl Extend<EventView> for Story {
    fn extend<I: IntoIterator<Item = EventView>>(&mut self, events: I) {
        events.into_iter().for_each(|event| self.insert(event));
    }
}

impl FromIterator<EventView> for Story {
    fn from_iter<I: IntoIterator<Item = EventView>>(events: I) -> Self {
        let mut story = Self::default();
        story.extend(events);
        story
    }
}

fn place(step: u32) -> (usize, usize) {
    ((step / CHUNK) as usize, (step % CHUNK) as usize)
}

impl Story {
    /// Returns the event of a step, if it is loaded.
    pub fn get(&self, step: &u32) -> Option<&Rc<EventView>> {
        let (chunk, inside) = place(*step);
        self.chunks.get(chunk)?.as_ref()?.events.get(inside)?.as_ref()
    }

    /// True if the event of a step is loaded.
    pub fn contains_key(&self, step: &u32) -> bool {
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
        self.chunks.len() as u32 * CHUNK
    }

    /// Inserts an event, replacing any event of the same step.
    pub fn insert(&mut self, event: EventView) {
        let (number, inside) = place(event.step);
        if self.chunks.len() <= number {
            self.chunks.resize(number + 1, None);
        }
        let chunk = Rc::make_mut(self.chunks[number].get_or_insert_default());
        chunk.note(&event);
        if chunk.events[inside].replace(Rc::new(event)).is_none() {
            self.len += 1;
        }
    }

    /// Removes the events after `step`.
    pub fn forget_after(&mut self, step: u32) {
        let (number, inside) = place(step);
        self.chunks.truncate(number + 1);
        if let Some(Some(cut)) = self.chunks.get_mut(number) {
            let kept = cut.events.iter().take(inside + 1).flatten().cloned().collect::<Vec<_>>();
            let mut chunk = Chunk::default();
            for event in kept {
                chunk.note(&event);
                let (_, inside) = place(event.step);
                chunk.events[inside] = Some(event);
            }
            *cut = Rc::new(chunk);
        }
        self.count();
    }

    /// Evicts all chunks whose numbers are not in `keep`.
    pub fn keep_chunks(&mut self, keep: impl RangeBounds<u32>) {
        for (number, chunk) in (0..).zip(&mut self.chunks) {
            if !keep.contains(&number) {
                *chunk = None;
            }
        }
        self.count();
    }

    fn count(&mut self) {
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
    pub fn chunks(&self) -> impl Iterator<Item = (u32, &Chunk)> {
        let numbered = (0..).zip(&self.chunks);
        numbered.filter_map(|(number, chunk)| Some((number, &**chunk.as_ref()?)))
    }

    /// Returns the first and last step in `from..=to` that is not loaded, if any.
    pub fn lacks(&self, from: u32, to: u32) -> Option<(u32, u32)> {
        let mut lacking = (from..=to).filter(|step| !self.contains_key(step));
        let first = lacking.next()?;
        Some((first, lacking.next_back().unwrap_or(first)))
    }
}

/// The happened-before relation of an event to a reference event.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Relation {
    /// Neither happened before the other.
    #[default]
    Apart,
    /// It happened before the reference event.
    Past,
    /// The reference event happened before it.
    Future,
    /// It is the reference event.
    Same,
}

/// The causal past and future of one event, under Lamport's happened-before relation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cone {
    pub step: u32,
    relations: Vec<Relation>,
    /// The number of events in its causal past.
    pub past: usize,
    /// The number of events in its causal future.
    pub future: usize,
    /// The number of process events that are concurrent with it.
    pub apart: usize,
}

impl Cone {
    /// Computes the cone of the event of `step`, among the loaded events.
    pub fn new(story: &Story, step: u32) -> Self {
        let mut relations = vec![Relation::Apart; story.end().max(step + 1) as usize];
        mark_past(story, step, &mut relations);
        relations[step as usize] = Relation::Same;
        mark_future(story, step, &mut relations);
        let mut cone = Self { step, relations, past: 0, future: 0, apart: 0 };
        for event in story.values() {
            match cone.of(event.step) {
                Relation::Past => cone.past += 1,
                Relation::Future => cone.future += 1,
                Relation::Apart if event.process.is_some() => cone.apart += 1,
                _ => {}
            }
        }
        cone
    }

    /// Returns the relation of the event of `step` to the cone's event.
    pub fn of(&self, step: u32) -> Relation {
        self.relations.get(step as usize).copied().unwrap_or_default()
    }
}

fn mark_past(story: &Story, step: u32, relations: &mut [Relation]) {
    let mut open = vec![step];
    while let Some(step) = open.pop() {
        for cause in story.get(&step).into_iter().flat_map(|event| &event.causes) {
            if relations[*cause as usize] == Relation::Apart {
                relations[*cause as usize] = Relation::Past;
                open.push(*cause);
            }
        }
    }
}

fn mark_future(story: &Story, step: u32, relations: &mut [Relation]) {
    let follows = |relation| matches!(relation, Relation::Future | Relation::Same);
    for (later, event) in story.range(step + 1..) {
        if event.causes.iter().any(|cause| follows(relations[*cause as usize])) {
            relations[later as usize] = Relation::Future;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivalent_wire::Turn;

    fn story(causes: &[&[u32]]) -> Story {
        let mut story = Story::default();
        for (step, causes) in (0..).zip(causes) {
            let (process, causes) = (Some(0), causes.to_vec());
            story.insert(EventView { step, process, causes, ..EventView::default() });
        }
        story
    }

    #[test]
    fn a_cone_follows_causes_both_ways() {
        let cone = Cone::new(&story(&[&[], &[], &[], &[1], &[2], &[3, 2], &[4]]), 3);
        let relations: Vec<Relation> = (0..7).map(|step| cone.of(step)).collect();
        use Relation::{Apart, Future, Past, Same};
        assert_eq!(relations, [Apart, Past, Apart, Same, Apart, Future, Apart]);
        assert_eq!((cone.past, cone.future, cone.apart), (1, 1, 4));
    }

    #[test]
    fn what_is_not_known_is_neither_counted_nor_an_end() {
        let mut story = story(&[&[], &[0]]);
        let causes = vec![1, 300];
        story.insert(EventView { step: 600, causes, process: Some(1), ..EventView::default() });
        let cone = Cone::new(&story, 600);
        assert_eq!((cone.past, cone.future, cone.apart), (2, 0, 0));
        assert_eq!(story.len(), 3);
        assert_eq!(story.lacks(0, 2), Some((2, 2)));
        assert_eq!(story.lacks(0, 1), None);
        assert_eq!(story.lacks(0, 601), Some((2, 601)));
    }

    #[test]
    fn a_copy_that_forgets_leaves_the_original_as_it_is() {
        let all: Vec<&[u32]> = vec![&[]; 600];
        let story = story(&all);
        let mut shorter = story.clone();
        shorter.forget_after(299);
        assert_eq!((story.len(), shorter.len()), (600, 300));
        assert_eq!(shorter.range(298..).map(|(step, _)| step).collect::<Vec<_>>(), [298, 299]);
        let mut middle = story.clone();
        middle.keep_chunks(1..=1);
        assert_eq!((middle.len(), middle.values().count()), (256, 256));
    }

    #[test]
    fn a_chunk_knows_what_lies_in_it() {
        let mut story = story(&[&[], &[]]);
        let turn = Some(Turn::Crash);
        let event = EventView { step: 1, time: 70, lamport: 3, turn, ..EventView::default() };
        story.insert(event.clone());
        story.insert(event);
        let (_, chunk) = story.chunks().next().expect("there is one");
        assert_eq!((chunk.times, chunk.lamports), ((0, 70), (0, 3)));
        assert_eq!(chunk.turns, [1]);
    }
}
