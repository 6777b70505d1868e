//! Draws the texts and the blocks of a trace where its plan has put them.

use super::DiagramPainter;
use crate::diagram::annotations::Annotations;
use crate::scene::geometry::{Point, Rect, turned_area};
use crate::scene::shape::Primitive;
use crate::scene::styles::shapes::ShapeRole;

impl DiagramPainter<'_> {
    pub(super) fn block_frames(&mut self) {
        let camera = self.camera();
        let top = camera.row_to_y(0) - camera.row_height / 2.0;
        for Rect { min, max } in self.layout.plan().into_iter().flat_map(|plan| &plan.frames) {
            let corners = [*min, Point::new(max.x, min.y), *max, Point::new(min.x, max.y)];
            let corners = corners.map(|Point { x, y }| Point::new(camera.axis_to_x(x), top + y));
            self.add(ShapeRole::ProcessUp, Primitive::Polygon(corners.into()));
        }
    }

    pub(super) fn trace_texts(&self, words: &mut Annotations<'_>) {
        let camera = self.camera();
        let top = camera.row_to_y(0) - camera.row_height / 2.0;
        for text in self.layout.plan().into_iter().flat_map(|plan| &plan.texts) {
            let position = text.area.centre().x;
            let area =
                text.area.translated_by(Point::new(camera.axis_to_x(position) - position, top));
            if area.max.x > 0.0 && area.min.x < camera.size.width {
                words.trace_text(
                    text,
                    turned_area(camera.time, area),
                    self.tone(text.step, text.step),
                );
            }
        }
    }
}
