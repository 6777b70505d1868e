//! The symbols of a grid, and the key that explains them.

use super::{FONT_SIZE, GridPainter, GridPicture, LINE_HEIGHT};
use crate::scene::element::{
    SvgElement, circle_element, draw_value_badge, group_element, path_element, rect_element,
    text_element,
};
use crate::scene::geometry::{Point, Rect};
use crate::scene::text::text_width;
use crate::scene::wrap::wrap_text;
use bivalent_wire::{CellForm, GridSymbol};

pub(super) const CHECK_PATH: &str = "M-4.5 .5l3 3l6-7";

/// Draws a symbol around the origin. `height` is half the height of a bar.
pub(super) fn marker(symbol: GridSymbol, height: f64) -> SvgElement {
    let tile =
        |class, half| rect_element(class, Rect::from_centre(Point::ZERO, half, height), half / 2.0);
    match symbol {
        GridSymbol::Cell(CellForm::Plain) => text_element("key-number", Point::new(0.0, 4.2), "?"),
        GridSymbol::Cell(CellForm::Check) => path_element("check", CHECK_PATH),
        GridSymbol::Cell(CellForm::Badge | CellForm::Ringed) => circle_element("key-filled", 5.0),
        GridSymbol::Cell(CellForm::Tentative) => tile("key-open", 6.0),
        GridSymbol::Cell(CellForm::Final) => tile("key-filled", 6.0),
        GridSymbol::Quorum => group_element("quorum final").with_children([tile("", 4.5)]),
        GridSymbol::Link => group_element("grid-link stressed").with_children([
            path_element("link-line", "M-7 0H3"),
            path_element("link-head", "M8 0L1-3V3z"),
        ]),
        GridSymbol::Conflict => tile("conflict", 6.0),
        GridSymbol::Number => text_element("key-number", Point::new(0.0, 4.2), "1"),
        GridSymbol::Bar => tile("commit-bar", 1.5),
        GridSymbol::Triangle => path_element("next-index", "M0-3.5l4 6.5h-8z"),
        GridSymbol::Faint => path_element("check faint", CHECK_PATH),
        GridSymbol::Dot => circle_element("match-index", 2.8),
    }
}

/// Draws the key from `top` downwards. Also returns its lower edge.
pub(super) fn draw_key(painter: &GridPainter<'_>, top: f64) -> (SvgElement, f64) {
    let grid = painter.grid;
    let (mut x, mut y) = (2.0, top + LINE_HEIGHT / 2.0);
    let mut key = group_element("log-legend").aria_hidden();
    for (symbol, text) in &grid.key {
        let mut cells = grid.groups.iter().flat_map(|group| &group.cells);
        let sample = cells.find(|cell| *symbol == GridSymbol::Cell(cell.form));
        let drawn = match sample.map(|cell| (cell.form, cell.mark)) {
            Some((form @ (CellForm::Badge | CellForm::Ringed), Some(value))) => {
                let is_ringed = form == CellForm::Ringed;
                draw_value_badge(painter.options.values, value, Point::ZERO, 7.0, is_ringed)
            }
            _ => marker(*symbol, 6.0),
        };
        let wide = 20.0 + text_width(text, FONT_SIZE);
        if x > 2.0 && x + wide > painter.options.width {
            (x, y) = (2.0, y + LINE_HEIGHT);
        }
        let text = text_element("key-text", Point::new(x + 20.0, y + 4.2), text.as_str());
        key.children.extend([drawn.translated_to(Point::new(x + 7.0, y)), text]);
        x += wide + 8.0;
    }
    // Room for a second line is always kept, so that nothing moves when a symbol is added.
    (key, (y + LINE_HEIGHT / 2.0).max(top + 2.0 * LINE_HEIGHT))
}

impl GridPicture {
    /// Adds a legend below the grid.
    pub fn with_legend(mut self, legend: Option<&str>) -> Self {
        let Some(legend) = legend else { return self };
        for line in wrap_text(legend, FONT_SIZE, self.size.width - 2.0) {
            let baseline = Point::new(2.0, self.size.height + LINE_HEIGHT / 2.0 + 4.2);
            self.element.children.push(text_element("key-text", baseline, line.as_str()));
            self.size.height += LINE_HEIGHT;
        }
        self
    }
}
