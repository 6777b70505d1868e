//! The cells of a grid.

use super::key::marker;
use super::{FONT_SIZE, GridPainter, fitted, with_role};
use crate::scene::element::{
    SvgElement, draw_value_badge, group_element, mark_class, rect_element, term_class,
    text_element, tooltip_element,
};
use crate::scene::geometry::{Point, Rect};
use crate::scene::labels::value_name;
use crate::scene::text::{MIN_FONT_SIZE, bold_width, text_width};
use bivalent_wire::{CellForm, GridCell, GridSymbol};

impl GridPainter<'_> {
    pub(super) fn cell(&self, cell: Option<&GridCell>, area: Rect) -> SvgElement {
        let corner = (area.size().width / 5.0).min(7.0);
        let Some(cell) = cell else {
            return rect_element("no-entry", area, corner).with_attribute("role", "cell");
        };
        let name = cell.mark.map(|value| value_name(self.options.values, value));
        let text = if cell.text.is_empty() { name.unwrap_or_default() } else { cell.text.clone() };
        let summary = format!("{text} {}", cell.note);
        let about = if cell.about.is_empty() { summary } else { cell.about.clone() };
        let is_coloured = matches!(cell.form, CellForm::Tentative | CellForm::Final);
        let is_focused = cell.step.is_some_and(|step| self.options.focus.contains(&step));
        let ring = |class| rect_element(class, area.grown_by(2.0), corner + 2.0);
        let background =
            rect_element(if is_coloured { "entry-box" } else { "no-entry" }, area, corner);
        self.coloured(with_role(group_element("log-entry"), "cell", about.trim()), cell)
            .with_class_if(cell.is_faint, "faint")
            .with_children([tooltip_element(about), background])
            .with_children(cell.is_conflict.then(|| ring("conflict")))
            .with_children(is_focused.then(|| rect_element("in-focus", area, corner)))
            .with_children(self.content(cell, &text, area))
            .with_children(self.button(cell, area))
    }

    /// Adds the classes that give a cell its colour.
    pub(super) fn coloured(&self, element: SvgElement, cell: &GridCell) -> SvgElement {
        let colour = match (cell.term, cell.mark) {
            (None, Some(_)) => mark_class(self.options.values, cell.mark),
            (term, _) => term_class(term.unwrap_or(0)).to_owned(),
        };
        element.with_class(&colour).with_class_if(cell.form == CellForm::Final, "committed")
    }

    /// Draws the target of a cell's click. It covers the gaps too, because the cells may be narrow.
    fn button(&self, cell: &GridCell, area: Rect) -> Option<SvgElement> {
        let click = cell.click.as_ref()?;
        let target =
            Rect::from_centre(area.centre(), self.pitch.width / 2.0, self.pitch.height / 2.0);

        // The Tab key stops once in each row, and the arrow keys move along it.
        let button = with_role(rect_element("cell-button", target, 4.0), "button", &click.label)
            .with_attribute("tabindex", if cell.column == 0 { "0" } else { "-1" })
            .with_attribute("data-act", click.act.as_str());
        Some(button)
    }

    fn content(&self, cell: &GridCell, text: &str, area: Rect) -> Vec<SvgElement> {
        let (Point { x, y }, room) = (area.centre(), area.size().width - 3.0);
        let (note, at) = match self.is_compact {
            true => (
                fitted_note(cell, Point::new(x + 9.0, y + 4.0), room - 18.0),
                Point::new(area.min.x + 11.0, y),
            ),
            false => (fitted_note(cell, Point::new(x, y + 14.0), room), Point::new(x, y - 7.0)),
        };
        let at = if note.is_some() { at } else { Point::new(x, y) };
        let has_words = !cell.text.is_empty() && bold_width(&cell.text, MIN_FONT_SIZE) <= room;
        let symbol = match (cell.form, cell.mark) {
            (CellForm::Check, _) => marker(GridSymbol::Cell(cell.form), 0.0).translated_to(at),
            (CellForm::Badge | CellForm::Ringed, Some(value)) if !has_words => {
                draw_value_badge(self.options.values, value, at, 8.0, cell.form == CellForm::Ringed)
            }
            _ => return self.text(cell, text, area),
        };
        [symbol.with_class_if(cell.is_faint, "dimmed")].into_iter().chain(note).collect()
    }

    /// Draws as much of a cell's text as fits: the main text or its short form, and the note.
    fn text(&self, cell: &GridCell, text: &str, area: Rect) -> Vec<SvgElement> {
        let (Point { x, y }, room) = (area.centre(), area.size().width - 3.0);
        let short = cell.short.as_deref().unwrap_or(text);
        if self.is_compact
            && let Some(both) = compact_text(cell, short, area)
        {
            return both;
        }

        let note = fitted_note(cell, Point::new(x, y + 12.0), room).filter(|_| !self.is_compact);
        let is_long = !self.is_compact && bold_width(text, 11.0) <= room;
        let baseline = Point::new(x, y + if note.is_some() { -3.5 } else { 4.2 });
        let heading = fitted("heading", if is_long { text } else { short }, baseline, room);

        // The badge of a value stands in for a name that is too long.
        let badge = || {
            let value = cell.mark.filter(|_| cell.text.is_empty())?;
            let at = Point::new(x, baseline.y - 4.2);
            Some(draw_value_badge(self.options.values, value, at, 8.0, false))
        };
        heading.or_else(badge).into_iter().chain(note).collect()
    }
}

/// Draws a cell's note, or else its short form.
fn fitted_note(cell: &GridCell, at: Point, room: f64) -> Option<SvgElement> {
    fitted("", &cell.note, at, room).or_else(|| fitted("", cell.short_note.as_ref()?, at, room))
}

/// Draws the heading and the note of a low cell: side by side, or else in two tight lines.
fn compact_text(cell: &GridCell, heading: &str, area: Rect) -> Option<Vec<SvgElement>> {
    let (Point { x, y }, room) = (area.centre(), area.size().width - 3.0);
    let small = |class, text: &str, at| {
        text_element(class, at, text).with_attribute("font-size", MIN_FONT_SIZE as u32)
    };

    let lead = bold_width(heading, FONT_SIZE);
    let width = lead + 3.0 + text_width(&cell.note, MIN_FONT_SIZE);
    if !cell.note.is_empty() && width <= room {
        let left = x - width / 2.0;
        let heading = fitted("heading", heading, Point::new(left + lead / 2.0, y + 4.2), room);
        let note = small("", &cell.note, Point::new(x + (lead + 3.0) / 2.0, y + 4.2));
        return Some(heading.into_iter().chain([note]).collect());
    }

    // Side by side, two numbers would read as one.
    let fits = |text: &str| text_width(text, MIN_FONT_SIZE) <= room;
    let notes = [&cell.note, cell.short_note.as_ref()?];
    let note = notes.into_iter().find(|note| fits(note) && fits(heading))?;
    Some(vec![
        small("heading", heading, Point::new(x, y - 1.5)),
        small("", note, Point::new(x, y + 8.5)),
    ])
}
