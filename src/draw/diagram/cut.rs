//! Cuts of a run: a prefix of each process's events, and whether it is consistent.

use super::layout::{CutReordering, DiagramInput, DiagramLayout};
use crate::scene::geometry::Point;
use bivalent_wire::say;
use bivalent_wire::words::Language;
use bivalent_wire::{DiagramAxis, EventMessage, EventView};

/// The minimum distance between a cut and the last event inside it, in pixels.
const MIN_OFFSET: f64 = 5.0;

/// A cut of a distributed run: a prefix of each process's events, given by its last included step.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cut(Vec<u32>);

/// The messages that cross a cut.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct CrossingMessages<'a> {
    /// Orphan messages: received inside the cut but sent outside it. They make the cut
    /// inconsistent.
    pub orphans: Vec<(&'a EventView, &'a EventMessage)>,
    /// The number of messages in transit at the cut.
    pub in_transit: usize,
}

impl Cut {
    /// Creates a vertical cut just after `step`.
    pub fn after_step(step: u32, processes: usize) -> Self {
        Self(vec![step; processes])
    }

    /// Returns a copy in which `step` is the last included step of `process`.
    pub fn with_last_step(&self, process: u32, step: u32) -> Self {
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
    pub fn crossing_messages<'a>(&self, run: DiagramInput<'a>) -> CrossingMessages<'a> {
        let mut crossing = CrossingMessages::default();
        for event in run.events.values() {
            for message in event.received.iter().filter(|message| message.from != message.to) {
                let is_sent = self.contains(message.from, message.sent_step);
                let has_come = self.contains(message.to, event.step);
                if has_come && !is_sent && message.lost.is_none() {
                    crossing.orphans.push((event, message));
                }
                crossing.in_transit += usize::from(is_sent && !has_come);
            }
        }
        let open =
            run.in_transit().filter(|message| self.contains(message.from, message.sent_step));
        crossing.in_transit += open.count();
        crossing
    }

    /// Reorders the run's events so that those inside the cut come first.
    pub fn reorder(&self, run: DiagramInput<'_>) -> CutReordering {
        let steps = run.end_position(DiagramAxis::Order) as u32;
        let first = self.0.iter().copied().min().unwrap_or_default();
        let is_within = |step: &u32| {
            let process = run.events.get(step).and_then(|event| event.process);
            // An event of no process is inside only if it is inside for every process.
            process.map_or(*step <= first, |process| self.contains(process, *step))
        };
        let (within, after): (Vec<u32>, Vec<u32>) = (0..=steps).partition(is_within);
        let mut positions = vec![0; steps as usize + 1];
        for (position, step) in (0..).zip(within.iter().chain(&after)) {
            positions[*step as usize] = position;
        }
        CutReordering { positions, boundary: (within.len() as u32).saturating_sub(1) }
    }

    /// Returns the point at which the cut crosses a process's line.
    pub fn crossing_point(&self, layout: &DiagramLayout<'_>, process: u32) -> Option<Point> {
        let step = *self.0.get(process as usize)?;
        let x = layout.step_x(step).or_else(|| {
            let before = layout.run.events.range(..=step).next_back();
            before.and_then(|(step, _)| layout.step_x(step))
        })?;
        let behind = |x: f64| x + (layout.detail.spacing * 0.5).max(MIN_OFFSET);
        let x = match layout.run.reordering {
            Some((CutReordering { boundary, .. }, part)) => {
                behind(x + (layout.camera.axis_to_x(f64::from(*boundary)) - x) * part)
            }
            None => behind(x),
        };
        Some(Point::new(x, layout.process_y(process)?))
    }
}

impl CrossingMessages<'_> {
    /// True if no message is received inside the cut and sent outside it.
    pub fn is_consistent(&self) -> bool {
        self.orphans.is_empty()
    }

    /// Describes whether the cut is consistent and, if not, names an orphan message.
    pub fn describe(&self, run: DiagramInput<'_>, language: Language) -> String {
        let Some((event, message)) = self.orphans.first() else {
            let count = self.in_transit;
            let messages = if count == 1 { "message" } else { "messages" };
            // The cut may contain branches that exclude each other, so it need not be a possible state.
            if run.view.outline.has_branches() {
                return say!(
                    language,
                    "No message is received before this cut and sent after it. It crosses {count} {messages}.",
                    "没有消息在割线之前收到、却在割线之后才发出。有 {count} 条消息穿过割线。"
                );
            }
            return say!(
                language,
                "A consistent cut: a possible global state, with {count} {messages} in flight.",
                "一致割：这是一个可能的全局状态，有 {count} 条消息在途。"
            );
        };
        let from = run.view.name(message.from);
        let to = run.view.name(message.to);
        let sent = message.sent_step;
        let came = event.step;
        let text = &message.text;
        say!(
            language,
            "Not a consistent cut: {to} received “{text}” at step {came}, but {from} sends it after the cut, at step {sent}.",
            "不是一致割：{to} 在第 {came} 步已收到“{text}”，而 {from} 要到之后的第 {sent} 步才发送它。"
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::diagram::event_cache::EventCache;
    use crate::diagram::layout::LayoutCache;
    use bivalent_wire::{ProcessView, RunView};

    /// p0 sends in step 1, and p1 receives that in step 3; p1 sends in step 2, and p0 receives that in step 4.
    fn crossed() -> (RunView, EventCache) {
        let message = |from: u32, sent_step: u32| {
            let id = format!("{from}-1");
            EventMessage { id, from, to: 1 - from, sent_step, ..EventMessage::default() }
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
            event(3, 1, Some(message(0, 1))),
            event(4, 0, Some(message(1, 2))),
        ];
        let processes = (0..2).map(|id| ProcessView { id, ..ProcessView::default() });
        let view =
            RunView { step: 4, steps: 4, processes: processes.collect(), ..RunView::default() };
        (view, all.into_iter().collect())
    }

    #[test]
    fn cut_is_consistent_without_orphan_messages() {
        let (view, events) = crossed();
        let index = LayoutCache::new(&view, &events);
        let run = DiagramInput { view: &view, events: &events, cache: &index, reordering: None };
        let judged = |last: [u32; 2]| {
            let crossing = Cut(last.into()).crossing_messages(run);
            (crossing.orphans.len(), crossing.in_transit)
        };
        assert_eq!(judged([2, 2]), (0, 2), "both are under way");
        assert_eq!(judged([1, 3]), (0, 1));
        assert_eq!(judged([0, 3]), (1, 1), "p1 has what p0 has not sent");
        assert_eq!(judged([4, 4]), (0, 0));
        let told = Cut(vec![0, 3]).crossing_messages(run).describe(run, Language::English);
        assert!(told.starts_with("Not a consistent cut: "), "{told}");
    }

    /// As in Chandy and Lamport's proof, the reordering never swaps a cause and its effect.
    #[test]
    fn reordering_of_consistent_cut_preserves_causality() {
        let (view, events) = crossed();
        let index = LayoutCache::new(&view, &events);
        let run = DiagramInput { view: &view, events: &events, cache: &index, reordering: None };
        let mut tried = 0;
        for cut in (0..25).map(|both| Cut(vec![both / 5, both % 5])) {
            if !cut.crossing_messages(run).is_consistent() {
                continue;
            }
            let straight = cut.reorder(run);
            for event in events.values() {
                let position = straight.position(event.step);
                let is_first = position <= f64::from(straight.boundary);
                assert_eq!(is_first, cut.contains(event.process.unwrap_or_default(), event.step));
                let own = events.range(..event.step).filter(|(_, it)| it.process == event.process);
                let sent = event.received.iter().map(|message| message.sent_step);
                for cause in own.map(|(step, _)| step).chain(sent) {
                    assert!(
                        straight.position(cause) < position,
                        "{cut:?}: {cause} and {}",
                        event.step
                    );
                }
            }
            tried += 1;
        }
        assert!(tried > 10, "{tried}");
    }
}
