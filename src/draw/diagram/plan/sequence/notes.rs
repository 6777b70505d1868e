//! Arranges the notes of a trace, and the arrows that return to their sender.

use super::{Arranger, GAP, LoopArrow, Mark, PlanNode, TEXT_WIDTH, TextKind};
use crate::scene::geometry::{Point, Rect};
use bivalent_wire::view::trace::{ArrowStyle, NoteForm};
use std::ops::RangeInclusive;

const MAX_NOTE_WIDTH: f64 = 380.0;
const MAX_LOG_LINE_WIDTH: f64 = 800.0;
/// The least room in which a text stands beside its event.
const MIN_SIDE_WIDTH: f64 = 100.0;
/// The size of a returning arrow along time, and beyond its event across the lines.
const LOOP_LENGTH: f64 = 10.0;
const LOOP_REACH: f64 = 18.0;

impl Arranger<'_> {
    /// Returns the room from a point to the edge on one side, which is 1 or -1.
    fn room(&self, across: f64, side: f64) -> f64 {
        (if side > 0.0 { self.breadth() - across } else { across }) - self.inset()
    }

    /// Returns the side towards the next line, unless it has less room than both `width` and the other.
    fn roomy_side(&self, across: f64, width: f64) -> f64 {
        if self.room(across, 1.0) + 1.0 >= self.room(across, -1.0).min(width) { 1.0 } else { -1.0 }
    }

    pub(super) fn spanning_note(&mut self, processes: RangeInclusive<u32>, text: &str, step: u32) {
        let mut lines = processes.filter_map(|process| self.line(process));
        let Some(from) = lines.next() else { return };
        let span = lines.next_back().unwrap_or(from) - from;
        let mut note = self.measure(text, TextKind::Note, step, (span + 40.0).max(TEXT_WIDTH));
        let reach = note.area.max.y.max(span / 2.0 + 10.0);
        note.area = Rect::from_centre(Point::ZERO, note.area.max.x, reach);
        self.plan.length += GAP;
        self.put_next(note, from + span / 2.0);
    }

    /// Takes the time for an event and its note, and returns the event's position. Without a form,
    /// the note points away from the line at `other` if there is room.
    pub(super) fn noted_event(
        &mut self,
        node: &PlanNode,
        line: f64,
        note: Option<&str>,
        form: Option<&NoteForm>,
        other: Option<f64>,
    ) -> f64 {
        let Some(note) = note else { return self.take(node.half.width) };
        let (centre, clearance) = (line + node.shift, node.half.height + GAP);
        let side = match (form, other) {
            (Some(NoteForm::Left), _) => Some(-1.0),
            (Some(NoteForm::Right), _) => Some(1.0),
            (Some(_), _) => None,
            (None, Some(other)) => {
                Some((line - other).signum()).filter(|side| self.room(centre, *side) > TEXT_WIDTH)
            }
            (None, None) => Some(self.roomy_side(centre, TEXT_WIDTH)),
        };
        if let Some(side) = side {
            let most =
                if self.run.view.outline.is_log { MAX_LOG_LINE_WIDTH } else { MAX_NOTE_WIDTH };
            let width = (self.room(centre, side) - clearance).min(most);
            let text = self.measure(note, TextKind::Note, node.step, width);
            if text.area.size().height <= width + 1.0 {
                let position = self.take(node.half.width.max(text.area.max.x));
                let across = centre + side * (clearance + text.area.max.y);
                self.put(text, position, across);
                return position;
            }
        }
        let position = self.take(node.half.width);
        // A note that reached the next line would seem to be about both.
        let own_width = (1.5 * self.options.row_height).clamp(MIN_SIDE_WIDTH, MAX_NOTE_WIDTH);
        let width = if form.is_some() { own_width } else { MAX_NOTE_WIDTH };
        self.plan.length -= if form.is_some() && !node.has_box() { GAP } else { 0.0 };
        let text = self.measure(note, TextKind::Note, node.step, width);
        self.put_next(text, line);
        position
    }

    /// Takes the time for an arrow to oneself and its text, and returns the position of its event.
    pub(super) fn returning_arrow(
        &mut self,
        node: &PlanNode,
        line: f64,
        style: &ArrowStyle,
        words: &str,
    ) -> f64 {
        let reach = node.half.height + node.shift.abs() + LOOP_REACH;
        let clearance = reach + GAP / 2.0;
        let width = (self.options.row_height - clearance - GAP).max(1.5 * MIN_SIDE_WIDTH);
        let text = self.measure(words, TextKind::Message, node.step, width);
        let needed = clearance + text.area.size().height;
        let side = self.roomy_side(line, needed);
        let half = node.half.width + LOOP_LENGTH / 2.0;
        self.plan.length += GAP;
        let middle = if needed <= self.room(line, side) {
            let middle = self.take(half.max(text.area.max.x));
            let across = line + side * (clearance + text.area.max.y);
            self.put(text, middle + GAP / 2.0, across);
            middle
        } else {
            self.put_next(text, line);
            self.take(half)
        };
        self.plan.length += GAP;
        let (position, far) = (middle - LOOP_LENGTH / 2.0, line + side * reach);
        let area = Rect::from_edges(position, line.min(far), middle + half, line.max(far));
        self.enclose(area.min.y, area.max.y);
        let arrow = LoopArrow { head: style.head, is_dashed: style.is_dashed, side };
        self.mark(Mark::Loop(arrow), area, node.step);
        position
    }
}
