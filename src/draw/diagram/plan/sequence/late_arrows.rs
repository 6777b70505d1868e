//! Keeps clear which text belongs to which arrow when messages overtake each other.

use super::{Arranger, GAP, LINE_CLEARANCE, TextKind, text_room};
use crate::diagram::layout::ArrowEnd;
use crate::diagram::plan::{PlanArrow, crosses};
use crate::scene::geometry::{Point, Rect};
use bivalent_wire::EventView;

/// The number of places between its two lines at which a text is tried.
const TEXT_PLACES: u32 = 12;

/// The text of a message, which may stand anywhere between the lines of its sender and receiver.
pub struct MovableText {
    /// The index in the plan's texts.
    pub index: usize,
    pub from: f64,
    pub to: f64,
}

impl Arranger<'_> {
    /// Repeats the text of a multicast where a copy arrives at `line`, if another message was in
    /// transit meanwhile. The one text at the sender does not tell those arrows apart.
    pub(super) fn label_late_copy(&mut self, event: &EventView, line: f64) {
        let Some(message) = &event.received else { return };
        let (Some(text), Some(from)) = (&message.label.text, self.line(message.from)) else {
            return;
        };
        let Some(&index) = self.arrows.get(message.id.as_str()) else { return };

        let arrows = &self.plan.arrows;
        let is_copy = |arrow: &&PlanArrow| arrow.from == arrows[index].from;
        let overlaps = |arrow: &PlanArrow| {
            matches!(arrow.end, ArrowEnd::InTransit(_)) || arrow.ended > message.sent_step
        };
        let is_multicast = arrows.iter().filter(is_copy).count() > 1;
        let has_company = arrows.iter().filter(|arrow| !is_copy(arrow)).any(overlaps);
        if !is_multicast || !has_company {
            return;
        }

        let span = (from - line).abs();
        let text = self.measure(text, TextKind::Message, event.step, text_room(span));
        let offset = (text.area.max.y + LINE_CLEARANCE).min(span / 2.0);
        self.plan.length -= 3.0 * GAP;
        self.put_next(text, line + offset.copysign(from - line));
    }

    /// Moves each text that the late arrow of another message crosses to the nearest free place.
    pub(super) fn move_texts_off_late_arrows(&mut self) {
        let point = |node: usize| {
            let node = &self.plan.nodes[node];
            Some(Point::new(node.position, self.line(node.process)?))
        };
        let late_arrow = |arrow: &PlanArrow| {
            let to = arrow.to.filter(|to| *to > arrow.from + 1)?;
            Some((self.plan.nodes[arrow.from].step, point(arrow.from)?, point(to)?))
        };
        let late: Vec<_> = self.plan.arrows.iter().filter_map(late_arrow).collect();

        for &MovableText { index, from, to } in &self.movable_texts {
            let text = &mut self.plan.texts[index];
            let (area, step) = (text.area, text.step);
            let is_free = |area: &Rect| {
                let mut others = late.iter().filter(|(sent, ..)| *sent != step);
                !others.any(|(_, tail, head)| crosses(*tail, *head, *area))
            };
            let leeway = (to - from).abs() - area.size().height - 2.0 * LINE_CLEARANCE;
            if is_free(&area) || leeway <= 0.0 {
                continue;
            }

            let first = from.min(to) + LINE_CLEARANCE - area.min.y;
            let shift = |nth: u32| first + leeway * f64::from(nth) / f64::from(TEXT_PLACES - 1);
            let moved = |by: f64| area.translated_by(Point::new(0.0, by));
            let free = (0..TEXT_PLACES).map(shift).filter(|by| is_free(&moved(*by)));
            text.area = free.min_by(|a, b| a.abs().total_cmp(&b.abs())).map_or(area, moved);
        }
    }
}
