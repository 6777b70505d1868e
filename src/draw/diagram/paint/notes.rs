//! Writes the notes that point at events, and names the marks that a figure has no key for.

use super::DiagramPainter;
use crate::diagram::annotations::Annotations;
use crate::diagram::layout::{ArrowEnd, MessageArrow};
use crate::diagram::plan::PlanNode;
use crate::diagram::words::Words;
use crate::scene::geometry::{Point, Rect, turned_area};
use crate::scene::styles::shapes::{SMALL_FONT_SIZE, ShapeRole, ShapeTone};
use bivalent_wire::say;

/// The distance from a mark to its name.
const NAME_GAP: f64 = 7.0;

impl<'a> DiagramPainter<'a> {
    pub(super) fn point_at_events(&self, words: &mut Annotations<'a>) {
        let is_violated = self.layout.run.view.failure().is_some();
        for note in self.layout.plan().into_iter().flat_map(|plan| &plan.notes) {
            let Some(event) = self.area_of(note.step) else { continue };
            let blames = is_violated && !note.is_authors;
            let role = if blames { ShapeRole::Warning } else { ShapeRole::CursorLabel };
            words.point_at(event, &note.text, role, self.lasting_tone(note.since));
        }
    }

    /// Returns the area on the screen of a step's event, or else of the end of its message.
    fn area_of(&self, step: u32) -> Option<Rect> {
        let area = self.layout.area_of_step(step).or_else(|| {
            let arrow = self.layout.visible_arrows().find(|it| it.ended == step)?;
            Some(Rect::square(arrow.to, 5.0))
        })?;
        Some(turned_area(self.camera().time, area))
    }

    /// Names one message that is in transit and one that is ignored, where there is room.
    pub(super) fn name_marks(
        &self,
        words: &mut Annotations<'a>,
        arrows: &[(MessageArrow<'a>, ShapeTone)],
    ) {
        let Some(plan) = self.layout.plan().filter(|_| self.marks.is_recorded) else { return };
        let mut name = |text: String, at: Point, tone: ShapeTone| {
            let text = Words::line(&text, SMALL_FONT_SIZE, false);
            let Point { x, y } = at.turned(self.camera().time);
            let (dx, dy) = (text.half.width + NAME_GAP, text.half.height + NAME_GAP);
            let spots = [(0.0, dy), (0.0, -dy), (dx, 0.0), (-dx, 0.0), (-dx, dy), (-dx, -dy)];
            words.beside(&text, spots.map(|(dx, dy)| Point::new(x + dx, y + dy)), tone);
        };

        let in_transit = arrows.iter().find(|(it, _)| matches!(it.end, ArrowEnd::InTransit(_)));
        if let Some((arrow, tone)) = in_transit {
            name(say!(plan.language, "in transit", "在途"), arrow.to, *tone);
        }

        let is_hollow = |node: &PlanNode| {
            let event = self.layout.run.events.get(&node.step);
            let is_bare = node.label.is_none() && !node.is_in_bar && !node.values.is_on_band;
            is_bare && !node.is_loss && event.is_some_and(|it| it.ignored.is_some())
        };
        if let Some((node, at)) = self.layout.visible_nodes().find(|(node, _)| is_hollow(node)) {
            name(say!(plan.language, "ignored", "被忽略"), at, self.tone(node.step, node.step));
        }
    }
}
