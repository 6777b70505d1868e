//! Cuts of a run: a prefix of each process's events, and whether it is consistent.

use super::layout::{Layout, Run};
use super::shape::Point;
use bivalent_wire::say;
use bivalent_wire::words::Language;
use bivalent_wire::{Axis, EventView, Passage};

/// The minimum distance between a cut and the last event inside it, in pixels.
const BEHIND: f64 = 5.0;

/// A cut, given by the last included step of each process.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cut(Vec<u32>);

/// A reordering of a run's events in which all events inside a consistent cut come first. The proof
/// of Theorem 1 of Chandy and Lamport (1985) reaches it by swapping adjacent events. No process can
/// distinguish it from the real order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Straight {
    /// The new position of each step.
    places: Vec<u32>,
    /// The position of the last event inside the cut.
    front: u32,
}

impl Straight {
    /// Returns the position of a step in this order.
    pub fn place(&self, step: u32) -> f64 {
        f64::from(self.places.get(step as usize).copied().unwrap_or(step))
    }
}

/// The messages that cross a cut.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Severed<'a> {
    /// Orphan messages: received inside the cut but sent outside it. They make the cut
    /// inconsistent.
    pub guilty: Vec<(&'a EventView, &'a Passage)>,
    /// The number of messages in transit at the cut.
    pub under_way: usize,
}

impl Cut {
    /// Creates a vertical cut just after `step`.
    pub fn behind(step: u32, processes: usize) -> Self {
        Self(vec![step; processes])
    }

    /// Returns a copy in which `step` is the last included step of `process`.
    pub fn moved(&self, process: u32, step: u32) -> Self {
        let mut cut = self.clone();
        if let Some(last) = cut.0.get_mut(process as usize) {
            *last = step;
        }
        cut
    }

    fn contains(&self, process: u32, step: u32) -> bool {
        self.0.get(process as usize).is_some_and(|last| step <= *last)
    }

    /// Returns the messages that cross the cut, among the loaded events.
    pub fn severed<'a>(&self, run: Run<'a>) -> Severed<'a> {
        let mut severed = Severed::default();
        for event in run.story.values() {
            for passage in event.received.iter().filter(|passage| passage.from != passage.to) {
                let is_sent = self.contains(passage.from, passage.sent_step);
                let has_come = self.contains(passage.to, event.step);
                if has_come && !is_sent && passage.lost.is_none() {
                    severed.guilty.push((event, passage));
                }
                severed.under_way += usize::from(is_sent && !has_come);
            }
        }
        let open = run.open().filter(|message| self.contains(message.from, message.sent_step));
        severed.under_way += open.count();
        severed
    }

    /// Reorders the run's events so that those inside the cut come first.
    pub fn straighten(&self, run: Run<'_>) -> Straight {
        let steps = run.end(Axis::Order) as u32;
        let first = self.0.iter().copied().min().unwrap_or_default();
        let is_within = |step: &u32| {
            let process = run.story.get(step).and_then(|event| event.process);
            // An event of no process is inside only if it is inside for every process.
            process.map_or(*step <= first, |process| self.contains(process, *step))
        };
        let (within, after): (Vec<u32>, Vec<u32>) = (0..=steps).partition(is_within);
        let mut places = vec![0; steps as usize + 1];
        for (place, step) in (0..).zip(within.iter().chain(&after)) {
            places[*step as usize] = place;
        }
        Straight { places, front: (within.len() as u32).saturating_sub(1) }
    }

    /// Returns the point at which the cut crosses a process's line.
    pub fn crossing(&self, layout: &Layout<'_>, process: u32) -> Option<Point> {
        let step = *self.0.get(process as usize)?;
        let x = layout.x(step).or_else(|| {
            let before = layout.run.story.range(..=step).next_back();
            before.and_then(|(step, _)| layout.x(step))
        })?;
        let behind = |x: f64| x + (layout.detail.spacing * 0.5).max(BEHIND);
        let x = match layout.run.slide {
            Some((Straight { front, .. }, part)) => {
                behind(x + (layout.camera.x(f64::from(*front)) - x) * part)
            }
            None => behind(x),
        };
        Some((x, layout.y(process)?))
    }
}

impl Severed<'_> {
    /// True if no message is received inside the cut and sent outside it.
    pub fn is_consistent(&self) -> bool {
        self.guilty.is_empty()
    }

    /// Describes whether the cut is consistent and, if not, names an orphan message.
    pub fn told(&self, run: Run<'_>, language: Language) -> String {
        let Some((event, passage)) = self.guilty.first() else {
            let count = self.under_way;
            let messages = if count == 1 { "message" } else { "messages" };
            return say!(
                language,
                "A consistent cut: there could have been such a moment, with {count} {messages} under way.",
                "一致割集：这样的时刻可能存在，当时有 {count} 条消息在途。"
            );
        };
        let (from, to) = (run.view.name(passage.from), run.view.name(passage.to));
        let (sent, came, text) = (passage.sent_step, event.step, &passage.text);
        say!(
            language,
            "Not a consistent cut: {to} has received “{text}” in step {came}, and {from} sends it only later, in step {sent}.",
            "不是一致割集：{to} 在第 {came} 步已收到“{text}”，而 {from} 要到之后的第 {sent} 步才发送它。"
        )
    }
}

#[cfg(test)]
mod tests {
    use super::super::{Index, Story};
    use super::*;
    use bivalent_wire::{ProcessView, View};

    /// p0 sends in step 1, and p1 receives that in step 3; p1 sends in step 2, and p0 receives that in step 4.
    fn crossed() -> (View, Story) {
        let passage = |from: u32, sent_step: u32| {
            let id = format!("{from}-1");
            Passage { id, from, to: 1 - from, sent_step, ..Passage::default() }
        };
        let event = |step, p, received| EventView {
            step,
            process: Some(p),
            received,
            ..EventView::default()
        };
        let all = [
            event(1, 0, None),
            event(2, 1, None),
            event(3, 1, Some(passage(0, 1))),
            event(4, 0, Some(passage(1, 2))),
        ];
        let processes = (0..2).map(|id| ProcessView { id, ..ProcessView::default() });
        let view = View { step: 4, steps: 4, processes: processes.collect(), ..View::default() };
        (view, all.into_iter().collect())
    }

    #[test]
    fn a_cut_is_consistent_unless_something_has_come_that_was_not_sent() {
        let (view, story) = crossed();
        let index = Index::new(&view, &story);
        let run = Run { view: &view, story: &story, index: &index, slide: None };
        let judged = |last: [u32; 2]| {
            let severed = Cut(last.into()).severed(run);
            (severed.guilty.len(), severed.under_way)
        };
        assert_eq!(judged([2, 2]), (0, 2), "both are under way");
        assert_eq!(judged([1, 3]), (0, 1));
        assert_eq!(judged([0, 3]), (1, 1), "p1 has what p0 has not sent");
        assert_eq!(judged([4, 4]), (0, 0));
        let told = Cut(vec![0, 3]).severed(run).told(run, Language::English);
        assert!(told.starts_with("Not a consistent cut: "), "{told}");
    }

    /// As in Chandy and Lamport's proof, the reordering never swaps a cause and its effect.
    #[test]
    fn the_events_of_a_consistent_cut_can_all_come_first() {
        let (view, story) = crossed();
        let index = Index::new(&view, &story);
        let run = Run { view: &view, story: &story, index: &index, slide: None };
        let mut tried = 0;
        for cut in (0..25).map(|both| Cut(vec![both / 5, both % 5])) {
            if !cut.severed(run).is_consistent() {
                continue;
            }
            let straight = cut.straighten(run);
            for event in story.values() {
                let place = straight.place(event.step);
                let is_first = place <= f64::from(straight.front);
                assert_eq!(is_first, cut.contains(event.process.unwrap_or_default(), event.step));
                let own = story.range(..event.step).filter(|(_, it)| it.process == event.process);
                let sent = event.received.iter().map(|passage| passage.sent_step);
                for cause in own.map(|(step, _)| step).chain(sent) {
                    assert!(straight.place(cause) < place, "{cut:?}: {cause} and {}", event.step);
                }
            }
            tried += 1;
        }
        assert!(tried > 10, "{tried}");
    }
}
