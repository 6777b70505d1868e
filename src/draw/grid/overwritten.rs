//! The mark of an overwritten log entry: an outline, and a note below the grid that names it.

use super::{FONT_SIZE, GridPainter, LINE_HEIGHT};
use crate::scene::element::{SvgElement, group_element, path_element, rect_element, text_element};
use crate::scene::geometry::Point;
use crate::scene::path::line_path;
use crate::scene::text::bold_width;
use bivalent_wire::say;

/// The distance from the line that leads to the cell to the note.
const GAP: f64 = 10.0;

impl GridPainter<'_> {
    /// Draws the mark with its note from `top` downwards, and up to `right` if it fits. Also
    /// returns its lower edge.
    pub(super) fn overwritten_mark(&self, top: f64, right: f64) -> Option<(SvgElement, f64)> {
        let entry = self.overwritten?;
        let placed = self.groups.iter().find(|placed| placed.group.id == entry.index)?;
        let row = self.row_of(entry.process)?;
        let outline = self.area(placed, 0, row).grown_by(2.0);

        let (language, name) = (self.options.language, &self.grid.rows[row].name);
        let before = say!(language, "{name} had\u{a0}", "{name} 此处原为");
        let after = say!(language, "\u{a0}here", "（已被覆盖）");
        let width = bold_width(&format!("{before}{}{after}", entry.command), FONT_SIZE);

        // The line runs down the gap before the column, and turns to the side that has room.
        let corner = Point::new(outline.min.x, top + LINE_HEIGHT / 2.0);
        let (end, left) = if corner.x + GAP + width <= right {
            (Point::new(corner.x + GAP - 3.0, corner.y), corner.x + GAP)
        } else if corner.x - GAP - width >= 0.0 {
            (Point::new(corner.x - GAP + 3.0, corner.y), corner.x - GAP - width)
        } else {
            (Point::new(corner.x, top), ((right - width) / 2.0).max(0.0))
        };
        let turn = Point::new(corner.x, end.y);
        let line =
            line_path(Point::new(corner.x, outline.centre().y), turn) + &line_path(turn, end);

        let span = |text: &str| SvgElement::new("tspan", "").with_text(text);
        let struck = span(&entry.command).with_attribute("text-decoration", "line-through");
        let spans = [span(&before), struck, span(&after)];
        let note = text_element("", Point::new(left, corner.y + 4.2), "").with_children(spans);

        let parts = [rect_element("", outline, 8.0), path_element("", line), note];
        Some((group_element("overwritten").with_children(parts), top + LINE_HEIGHT))
    }
}
