//! Lamport, vector and hybrid logical timestamps for the events of a run of any protocol.
//!
//! A vector clock (Fidge 1988, Mattern 1988) counts, for each process, its events in the causal
//! past of an event, including the event itself. A hybrid logical clock (Kulkarni, Demirbas,
//! Madeppa, Avva, Leone 2014) stays as close to the physical clocks as they are to each other.

use super::event_cache::{CausalRelation, EventCache};
use crate::scene::styles::shapes::SMALL_FONT_SIZE;
use crate::scene::wrap::max_text_width;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{EventLabel, EventView, HybridTimestamp, LabelTone, ShownClocks};
use bivalent_wire::{phrase, say};
use std::collections::BTreeSet;

/// The separator between the timestamps of different clocks.
const SEPARATOR: &str = " · ";

const LAMPORT: Phrase = phrase!("Lamport", "Lamport");
const HYBRID: Phrase = phrase!("Hybrid", "混合");

/// The logical-clock timestamps that label a run's events, for the steps loaded so far.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Timestamps {
    clocks: ShownClocks,
    /// The steps that the protocol's own Lamport clocks do not count as events.
    uncounted: BTreeSet<u32>,
    /// The vector timestamps, by step.
    vectors: Vec<Vec<u32>>,
    hybrids: Vec<HybridTimestamp>,
    /// The width of a typical label, in pixels.
    width: f64,
}

/// Computes the hybrid logical clock timestamp of each loaded step of a run. `tick` is the
/// resolution of the physical clocks, in microseconds.
pub fn hybrid_timestamps(events: &EventCache, tick: u64) -> Vec<HybridTimestamp> {
    let mut stamps: Vec<HybridTimestamp> = Vec::new();
    for (step, event) in events.range(..) {
        if step as usize != stamps.len() {
            break;
        }
        let known = event.causes.iter().filter_map(|cause| stamps.get(*cause as usize));
        let latest = known.max().copied().unwrap_or_default();
        let own = event.reading.unwrap_or(event.time) / tick;
        // Duplicating a message is not an event of a process, so the copy keeps the original's
        // timestamp.
        stamps.push(if event.process.is_some() { latest.next(own) } else { latest });
    }
    stamps
}

impl Timestamps {
    pub fn new(story: &EventCache, processes: usize, clocks: ShownClocks) -> Self {
        let logical = story.values().filter(|_| clocks.lamport || clocks.vector);
        let uncounted: BTreeSet<u32> =
            logical.filter(|event| !has_timestamp(story, event)).map(|event| event.step).collect();
        let mut vectors: Vec<Vec<u32>> = Vec::new();
        let events = story.range(..).filter(|_| clocks.vector);
        for (step, event) in events {
            if step as usize != vectors.len() {
                break;
            }
            let mut vector = vec![0; processes];
            for known in event.causes.iter().filter_map(|cause| vectors.get(*cause as usize)) {
                vector.iter_mut().zip(known).for_each(|(own, other)| *own = (*own).max(*other));
            }
            if let Some(own) = event.process.and_then(|p| vector.get_mut(p as usize)) {
                *own += u32::from(!uncounted.contains(&step));
            }
            vectors.push(vector);
        }
        let hybrids = if clocks.hybrid {
            hybrid_timestamps(story, HybridTimestamp::TICK)
        } else {
            Vec::new()
        };
        let sample = [
            clocks.lamport.then(|| "10".to_owned()),
            clocks.vector.then(|| format_vector(&vec![1; processes])),
            clocks.hybrid.then(|| "100+1".to_owned()),
        ];
        let sample: Vec<String> = sample.into_iter().flatten().collect();
        let width = max_text_width(&sample.join(SEPARATOR), SMALL_FONT_SIZE);
        Self { clocks, uncounted, vectors, hybrids, width }
    }

    /// Returns the distance between steps, in pixels, at which most timestamp labels fit without
    /// overlapping.
    pub fn required_step_spacing(&self) -> f64 {
        self.width * 0.6
    }

    /// Returns the timestamp label of an event, or `None` if no selected clock gives it a
    /// timestamp.
    pub fn format_label(&self, event: &EventView) -> Option<String> {
        event.process?;
        let counts = !self.uncounted.contains(&event.step);
        let lamport = (counts && self.clocks.lamport).then(|| event.lamport.to_string());
        let vector = self.vector(event).map(format_vector);
        let hybrid = self.hybrids.get(event.step as usize).map(HybridTimestamp::to_string);
        let all: Vec<String> = lamport.into_iter().chain(vector).chain(hybrid).collect();
        (!all.is_empty()).then(|| all.join(SEPARATOR))
    }

    /// Returns the vector timestamp of an event, if that clock is selected and counts the event.
    pub fn vector(&self, event: &EventView) -> Option<&[u32]> {
        event.process.filter(|_| !self.uncounted.contains(&event.step))?;
        self.vectors.get(event.step as usize).map(Vec::as_slice)
    }

    /// True if the user has selected a clock.
    pub fn is_any_shown(&self) -> bool {
        self.clocks.any()
    }

    /// Returns the label of an event: its timestamp if a clock is selected, and otherwise `own`. The
    /// note of a timestamp shows how the receiver computed it. The first has `name` instead.
    pub(crate) fn label(
        &self,
        events: &EventCache,
        event: &EventView,
        own: Option<&EventLabel>,
        name: Option<&str>,
    ) -> Option<EventLabel> {
        let is_fault = own.is_some_and(|label| label.tone == LabelTone::Fault);
        let stamp = self.format_label(event).filter(|_| !is_fault).map(|text| EventLabel {
            process: event.process.unwrap_or_default(),
            tone: LabelTone::Clock,
            ..EventLabel::new(text)
        });
        let mut label = stamp.or_else(|| own.cloned())?;
        if label.tone == LabelTone::Clock {
            let is_stamped = |it: &EventView| {
                it.labels.iter().any(|own| own.tone == LabelTone::Clock)
                    || self.format_label(it).is_some()
            };
            let is_first =
                events.values().find(|it| is_stamped(it)).is_some_and(|it| it.step == event.step);
            let name = name.filter(|_| is_first).map(str::to_owned);
            label.note = self.formula(events, event).or(name);
        }
        Some(label)
    }

    /// Returns the calculation of a receive event's timestamp, if the event follows the rule.
    fn formula(&self, events: &EventCache, event: &EventView) -> Option<String> {
        let sent = events.get(&event.received.as_ref()?.sent_step)?;
        let mut causes = event.causes.iter().filter_map(|cause| events.get(cause));
        let previous = causes.rfind(|cause| cause.process == event.process);
        if self.clocks.vector && !self.clocks.lamport {
            let carried = self.vectors.get(sent.step as usize)?;
            let own = previous.and_then(|it| self.vectors.get(it.step as usize).cloned());
            let own = format_vector(&own.unwrap_or_else(|| vec![0; carried.len()]));
            let mut unit = vec![0; carried.len()];
            *unit.get_mut(event.process? as usize)? = 1;
            let (carried, unit) = (format_vector(carried), format_vector(&unit));
            return Some(format!("max({own}, {carried}) + {unit}"));
        }
        let (own, carried) = (previous.map_or(0, |it| it.lamport), sent.lamport);
        let is_shown = self.clocks.lamport || !self.clocks.any();
        (is_shown && event.lamport == own.max(carried) + 1)
            .then(|| format!("max({own}, {carried}) + 1"))
    }

    /// Explains, for each selected clock, what its timestamps reveal about the order of two events.
    pub fn explain_order(
        &self,
        [one, other]: [&EventView; 2],
        relation: CausalRelation,
        language: Language,
    ) -> Vec<String> {
        if one.process.is_none() || other.process.is_none() || relation == CausalRelation::Same {
            return Vec::new();
        }
        let is_concurrent = relation == CausalRelation::Concurrent;
        let rank = |event: &EventView| if is_concurrent { event.lamport } else { event.step };
        let [first, second] = if rank(one) <= rank(other) { [one, other] } else { [other, one] };
        let counts = [one, other].iter().all(|event| !self.uncounted.contains(&event.step));
        let lamport = (counts && self.clocks.lamport).then(|| {
            let [a, b] = [first.lamport, second.lamport];
            match is_concurrent || a < b {
                true => explain_scalar_order(LAMPORT, [a.to_string(), b.to_string()], language),
                false => say!(
                    language,
                    "Lamport: the event with {a} happened before the one with {b}, but its timestamp is not smaller.",
                    "Lamport：时间戳为 {a} 的事件先于时间戳为 {b} 的事件发生，但它的时间戳并不更小。"
                ),
            }
        });
        let vector = |event: &EventView| self.vectors.get(event.step as usize).filter(|_| counts);
        let vectors = vector(first).zip(vector(second)).map(|(a, b)| {
            let is_before = a.iter().zip(b).all(|(a, b)| a <= b);
            let (a, b) = (format_vector(a), format_vector(b));
            match is_before {
                true => say!(
                    language,
                    "Vectors: no entry of {a} is greater than in {b}, so one happened before the other.",
                    "向量：{a} 的每个分量都不大于 {b}，所以前者先于后者发生。"
                ),
                false => say!(
                    language,
                    "Vectors: {a} and {b} each have a greater entry, so the events are concurrent.",
                    "向量：{a} 和 {b} 各有较大的分量，所以二者并发。"
                ),
            }
        });
        let hybrid = |event: &EventView| self.hybrids.get(event.step as usize);
        let hybrids = hybrid(first).zip(hybrid(second)).map(|(a, b)| {
            let stamps = [a.min(b), a.max(b)].map(HybridTimestamp::to_string);
            explain_scalar_order(HYBRID, stamps, language)
        });
        lamport.into_iter().chain(vectors).chain(hybrids).collect()
    }
}

/// True if a step has a timestamp of its own: its process stamped it or advanced its Lamport clock.
fn has_timestamp(events: &EventCache, event: &EventView) -> bool {
    let mut causes = event.causes.iter().filter_map(|cause| events.get(cause));
    let previous = causes.rfind(|cause| cause.process == event.process);
    event.clock.is_some() || event.lamport > previous.map_or(0, |previous| previous.lamport)
}

/// Explains what two scalar timestamps (the lower one first) reveal about causality.
fn explain_scalar_order(clock: Phrase, [a, b]: [String; 2], language: Language) -> String {
    let clock = clock.say(language);
    match a == b {
        true => say!(
            language,
            "{clock}: {a} = {b}, so neither happened before the other.",
            "{clock}：{a} = {b}，所以二者没有先后关系。"
        ),
        false => say!(
            language,
            "{clock}: {a} < {b}, which does not imply that one happened before the other.",
            "{clock}：{a} < {b}，不能据此断定前者先于后者。"
        ),
    }
}

fn format_vector(vector: &[u32]) -> String {
    let all: Vec<String> = vector.iter().map(u32::to_string).collect();
    format!("({})", all.join(","))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Nine messages between four nodes, from an exercise of Cambridge's distributed systems
    /// course. Each node's events are listed in order: a positive number sends that message, a
    /// negative one receives it.
    const ORDER: [(u32, &[i32]); 4] = [
        (0, &[1, 2, 3, -7, 8]),
        (1, &[-1, 4, 5, -8, -9]),
        (2, &[-2, -5, 6, 7, 9]),
        (3, &[-3, -4, -6]),
    ];

    /// The Lamport and vector timestamp of each receive event, from the model answer.
    const RECEIVED: [(u32, [u32; 4]); 9] = [
        (2, [1, 1, 0, 0]),
        (3, [2, 0, 1, 0]),
        (4, [3, 0, 0, 1]),
        (5, [3, 2, 0, 2]),
        (5, [2, 3, 2, 0]),
        (7, [3, 3, 3, 3]),
        (8, [4, 3, 4, 0]),
        (10, [5, 4, 4, 0]),
        (11, [5, 5, 5, 0]),
    ];

    /// Runs the exercise: each node takes its next step as soon as it can.
    fn exercise() -> (EventCache, Vec<u32>) {
        let mut events = EventCache::default();
        let mut sent = [0_u32; 10];
        let mut received = vec![0; 9];
        events.insert(EventView::default());
        let mut next = [0; 4];
        let mut last = [0_u32; 4];
        let mut step = 0;
        while next.iter().zip(ORDER).any(|(next, (_, all))| *next < all.len()) {
            for (p, all) in ORDER {
                let at = p as usize;
                let Some(message) = all.get(next[at]) else { continue };
                let origin = sent[message.unsigned_abs() as usize];
                if *message < 0 && origin == 0 {
                    continue;
                }
                (step, next[at]) = (step + 1, next[at] + 1);
                let mut causes = vec![last[at]];
                if *message < 0 {
                    causes.push(origin);
                    received[message.unsigned_abs() as usize - 1] = step;
                } else {
                    sent[*message as usize] = step;
                }
                last[at] = step;
                let before = causes.iter().filter_map(|cause| events.get(cause));
                let lamport = 1 + before.map(|event| event.lamport).max().unwrap_or(0);
                events.insert(EventView {
                    step,
                    process: Some(p),
                    causes,
                    lamport,
                    ..EventView::default()
                });
            }
        }
        (events, received)
    }

    #[test]
    fn timestamps_match_model_answer() {
        let (events, received) = exercise();
        let both = Timestamps::new(
            &events,
            4,
            ShownClocks { lamport: true, vector: true, ..ShownClocks::default() },
        );
        for (step, (lamport, vector)) in received.iter().zip(RECEIVED) {
            let event = events.get(step).expect("it is known");
            let expected = format!("{lamport} · {}", format_vector(&vector));
            assert_eq!(both.format_label(event), Some(expected), "step {step}");
        }
    }

    #[test]
    fn vector_clocks_detect_concurrency() {
        let (events, _) = exercise();
        let both = Timestamps::new(
            &events,
            4,
            ShownClocks { lamport: true, vector: true, ..ShownClocks::default() },
        );
        for one in events.values() {
            let cone = crate::CausalCone::new(&events, one.step);
            for other in events.values() {
                let relation = cone.relation(other.step);
                let explanation = both.explain_order([one, other], relation, Language::English);
                let Some(explanation) = explanation.get(1) else { continue };
                assert_eq!(
                    explanation.contains("concurrent"),
                    relation == CausalRelation::Concurrent,
                    "{explanation}"
                );
            }
        }
    }
}
