//! The preview of an arrow that the user is dragging.

use super::DiagramPainter;
use crate::diagram::words::Words;
use crate::scene::geometry::{Point, Size};
use crate::scene::shape::{Primitive, arrowhead_shape, cross};
use crate::scene::styles::shapes::ShapeRole;

impl DiagramPainter<'_> {
    /// Shades the part of the receiver's line before the dragged message was sent, where it cannot
    /// arrive.
    pub(super) fn blocked_area(&mut self) {
        // A new message that is being drawn can end anywhere.
        let Some(ghost) = self.marks.drag_preview.filter(|ghost| !ghost.message.is_empty()) else {
            return;
        };
        let left = self.left();
        let high = self.camera().row_height;
        let Some(to) = self.layout.process_y(ghost.to).filter(|_| ghost.tail > left) else {
            return;
        };
        let corner = Point::new(left, to - high * 0.42);
        let sides = Size::new(ghost.tail - left, high * 0.84);
        self.add(ShapeRole::BlockedArea, Primitive::Box(corner, sides));
    }

    pub(super) fn drag_preview(&mut self) {
        let Some(ghost) = self.marks.drag_preview else { return };
        let rows = self.layout.process_y(ghost.from).zip(self.layout.process_y(ghost.to));
        let Some((from, to)) = rows else { return };
        let role = if ghost.is_blocked { ShapeRole::Blocked } else { ShapeRole::DragPreview };
        let start = Point::new(ghost.tail, from);
        let tip = Point::new(ghost.x, to);
        self.add_line(role, start, tip);
        if ghost.is_blocked {
            cross(tip, 6.0).into_iter().for_each(|form| self.add(ShapeRole::Blocked, form));
        } else {
            self.add(ShapeRole::CursorLabel, arrowhead_shape(start, tip, 10.0));
        }
        let is_low = to + 22.0 > self.plot_bottom();
        let y = if is_low || from > to { to - 12.0 } else { to + 20.0 };
        let time = self.camera().time;
        let (x, y) = if time.is_down() { (to, ghost.x + 20.0) } else { (ghost.x, y - 4.0) };
        let width = self.camera().size.turned(time).width;
        let words = Words::new(&ghost.label, 12.0, false, width - 60.0);
        let half = words.half.width + 8.0;
        self.write(ShapeRole::Label, &words, Point::new((x + half).min(width - half), y));
    }
}
