//! The symbols of a grid, and the key that explains them.

use super::{GridPainter, GridPicture, LINE_HEIGHT};
use crate::scene::element::{
    SvgElement, circle_element, draw_value_badge, group_element, path_element, rect_element,
    text_element,
};
use crate::scene::geometry::{Point, Rect, Size};
use crate::scene::key::{KeyEntry, draw_key, no_symbol};
use bivalent_wire::{CellForm, GridCell, GridSymbol};

/// Draws a symbol around the origin. `height` is half the height of a bar.
pub(super) fn marker(symbol: GridSymbol, height: f64) -> SvgElement {
    let tile =
        |class, half| rect_element(class, Rect::from_centre(Point::ZERO, half, height), half / 2.0);
    match symbol {
        GridSymbol::Cell(CellForm::Plain) => text_element("key-number", Point::new(0.0, 4.2), "?"),
        GridSymbol::Cell(CellForm::Check) => path_element("check", "M-4.5 .5l3 3l6-7"),
        GridSymbol::Cell(CellForm::Badge | CellForm::Ringed) => circle_element("key-filled", 5.0),
        GridSymbol::Cell(CellForm::Tentative) => tile("key-open", 6.0),
        GridSymbol::Cell(CellForm::Final) => tile("key-filled", 6.0),
        GridSymbol::Link => group_element("grid-link").with_children([
            path_element("link-line", "M-7 0H3"),
            path_element("link-head", "M8 0L1-3V3z"),
        ]),
        GridSymbol::Conflict => tile("conflict", 6.0),
        GridSymbol::Word => no_symbol(),
        GridSymbol::Number => {
            text_element("key-number", Point::new(0.0, 4.2), "1").with_attribute("font-size", 12)
        }
        GridSymbol::Bar => tile("commit-bar", 1.5),
        GridSymbol::Triangle => path_element("next-index", "M0-3.5l4 6.5h-8z"),
        GridSymbol::Dot => circle_element("match-index", 2.8),
    }
}

impl GridPainter<'_> {
    /// Returns the entries of the grid's key for the symbols that it shows.
    pub(super) fn key(&self) -> Vec<KeyEntry> {
        let entry =
            |(symbol, text): &(GridSymbol, String)| Some((self.sample(*symbol)?, text.clone()));
        self.grid.key.iter().filter_map(entry).collect()
    }

    /// Draws a symbol as it looks in the grid. Returns `None` if it is not there.
    fn sample(&self, symbol: GridSymbol) -> Option<SvgElement> {
        let mut cells = self.groups.iter().flat_map(|placed| &placed.group.cells);
        match symbol {
            GridSymbol::Cell(form) => {
                cells.rfind(|it| it.form == form).map(|it| self.sample_of(it))
            }
            GridSymbol::Link if self.grid.links.is_empty() => None,
            _ => Some(marker(symbol, 6.0)),
        }
    }

    fn sample_of(&self, cell: &GridCell) -> SvgElement {
        match (cell.form, cell.mark) {
            (CellForm::Badge | CellForm::Ringed, Some(value)) => {
                let is_ringed = cell.form == CellForm::Ringed;
                draw_value_badge(self.options.values, value, Point::ZERO, 7.0, is_ringed)
            }
            (CellForm::Tentative | CellForm::Final, _) => {
                let tile = rect_element("entry-box", Rect::from_centre(Point::ZERO, 7.0, 6.0), 3.0);
                self.coloured(group_element(""), cell).with_children([tile])
            }
            (form, _) => marker(GridSymbol::Cell(form), 6.0),
        }
    }
}

impl GridPicture {
    /// Draws the key below the grid.
    pub fn with_key(mut self) -> Self {
        if self.key.is_empty() {
            return self;
        }

        let (key, height) = draw_key(std::mem::take(&mut self.key), self.size.width);
        self.element.children.push(key.translated_to(Point::new(0.0, self.size.height)));

        // Room for a second line is always kept, so that nothing moves when a symbol is added.
        self.size.height += height.max(2.0 * LINE_HEIGHT);
        self.table_size = Size::new(self.size.width, self.size.height.max(self.table_size.height));
        self
    }
}
