//! The legend of a ring, in the room below it and in its corners.

use super::{FONT_SIZE, RingPainter};
use crate::scene::element::{
    SvgElement, circle_element, group_element, path_element, rect_element, text_element,
};
use crate::scene::geometry::{Point, Rect};
use crate::scene::text::text_width;

const ROW_HEIGHT: f64 = 17.0;
const MARGIN: f64 = 10.0;

/// A sample of a mark, with its CSS class.
#[derive(Clone, Copy)]
pub enum Symbol<'a> {
    None,
    Disc(&'a str),
    Square(&'a str),
    Band(&'a str),
    DoubleCircle,
}

impl Symbol<'_> {
    pub fn draw(self) -> Option<SvgElement> {
        Some(match self {
            Self::None => return None,
            Self::Disc(class) => circle_element(class, 5.5),
            Self::Square(class) => {
                rect_element(class, Rect::from_centre(Point::ZERO, 4.0, 4.0), 1.5)
            }
            Self::Band(class) => path_element(class, "M-7 0h14").with_attribute("stroke-width", 10),
            Self::DoubleCircle => group_element("id-unit-leader")
                .with_children([4.0, 6.5].map(|it| circle_element("", it))),
        })
    }
}

impl RingPainter {
    /// Adds an entry to the legend, if there is room.
    pub fn explain(&mut self, symbol: Symbol<'_>, text: &str) {
        if self.hides_legend {
            return;
        }
        let symbol = symbol.draw();
        let indent = if symbol.is_some() { 18.0 } else { 12.0 };
        let (width, Point { x: right, y: bottom }) =
            (indent + text_width(text, FONT_SIZE) + 6.0, self.panel.max);
        let columns = ((right - MARGIN - width) / 4.0).max(0.0) as u32;
        let rows = [1.0, 2.0, 3.0].map(|row| bottom - 2.0 - row * ROW_HEIGHT);
        let tops = rows.into_iter().chain([2.0, 2.0 + ROW_HEIGHT]);
        let mut areas = tops.flat_map(|top| {
            let lefts = (0..columns).map(|column| MARGIN + 4.0 * f64::from(column));
            lefts.map(move |left| Rect::from_edges(left, top, left + width, top + ROW_HEIGHT - 1.0))
        });
        let is_clear = |area: &Rect| area.distance_to(self.centre) > self.radius + self.rim - 4.0;
        let Some(area) = areas.find(|area| is_clear(area) && self.is_free(area)) else { return };
        let (x, y) = (area.min.x, area.centre().y);
        self.taken.push(area);
        self.labels.extend(symbol.map(|symbol| symbol.translated_to(Point::new(x + 7.0, y))));
        self.labels.push(text_element("id-caption", Point::new(x + indent, y + 4.0), text));
    }
}
