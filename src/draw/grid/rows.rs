//! The rows of a grid: the name of each process, its cells and its markers.

use super::key::marker;
use super::{FONT_SIZE, GridPainter, column_count, tone_class, with_role};
use crate::scene::element::{
    SvgElement, circle_element, group_element, name_element, name_size, shape_element,
    text_element, tooltip_element,
};
use crate::scene::geometry::Point;
use crate::scene::labels::BYZANTINE_LABEL;
use crate::scene::shape::jagged_outline;
use crate::scene::text::{MIN_FONT_SIZE, bold_width};
use bivalent_wire::{GridRow, GridSymbol, GridView};

pub(super) const MAX_HEADER_WIDTH: f64 = 110.0;

/// Returns the width of the names, and of the roles beside them.
pub(super) fn header_width(grid: &GridView, width: f64, is_compact: bool) -> f64 {
    let has_text = |row: &GridRow| row.role.is_some() || name_size(&row.name, 12.0).is_none();
    match grid.rows.iter().any(has_text) {
        true if width < 240.0 => 32.0,
        true if is_compact => 100.0,
        true => MAX_HEADER_WIDTH,
        false => 44.0,
    }
}

impl GridPainter<'_> {
    pub(super) fn row(&self, nth: usize, row: &GridRow) -> SvgElement {
        let cells = self.groups.iter().flat_map(|placed| {
            (0..column_count(placed.group) as u32).map(move |column| {
                let mut cells = placed.group.cells.iter();
                let cell = cells.rfind(|it| (it.process, it.column) == (row.process, column));
                let drawn = self.cell(cell, self.area(placed, column, nth));
                let place = (placed.group.id, column, row.process);
                let link = self.grid.links.iter().find(|link| link.to == place);
                drawn
                    .with_class(link.map_or("", |link| tone_class(link.tone)))
                    .with_class_if(self.is_dimmed(placed.group), "dimmed")
            })
        });
        let markers = row.markers.iter().filter_map(|(symbol, id)| {
            let placed = self.groups.iter().find(|placed| placed.group.id == *id)?;
            let area = self.area(placed, 0, nth);
            let at = match symbol {
                GridSymbol::Bar => Point::new(area.max.x + self.gap.width / 2.0, area.centre().y),
                _ => Point::new(area.centre().x, area.max.y + 0.5),
            };
            Some(marker(*symbol, area.size().height / 2.0 + 1.0).translated_to(at))
        });
        let y =
            self.top + self.pitch.height * nth as f64 + (self.pitch.height - self.gap.height) / 2.0;
        group_element("log-row")
            .with_attribute("role", "row")
            .with_children([self.row_header(row, y)])
            .with_children(cells)
            .with_children([group_element("").aria_hidden().with_children(markers)])
    }

    fn row_header(&self, row: &GridRow, y: f64) -> SvgElement {
        let names: Vec<&str> = self.grid.rows.iter().map(|it| it.name.as_str()).collect();
        let radius = if self.is_compact { 12.5 } else { 15.0 };
        let body = match row.byzantine {
            true => shape_element(&jagged_outline(Point::ZERO, radius * 1.12), "body"),
            false => circle_element("body", radius),
        };
        let role = row.role.as_ref();
        let roles = self.grid.rows.iter().filter_map(|it| it.role.as_ref());
        let long_name = name_size(&row.name, radius).is_none().then(|| row.name.clone());
        let title = role.map(|role| role.label(roles.clone(), self.options.language));
        let term = role.and_then(|role| Some(role.term.as_ref()?.1.clone()));
        let lines: Vec<String> = [long_name, title, term].into_iter().flatten().collect();
        let shown = &lines[..lines.len().min(if self.is_compact { 1 } else { 2 })];
        let x = radius + 7.0;
        let line = |(nth, text): (usize, &String)| {
            let size = (self.left - radius - x - 5.0) / bold_width(text, 1.0);
            let y = 4.3 + (nth as f64 - (shown.len() - 1) as f64 / 2.0) * 15.0;
            let text =
                text_element(if nth == 0 { "role" } else { "role-term" }, Point::new(x, y), text);
            (size >= MIN_FONT_SIZE)
                .then(|| text.with_attribute("font-size", size.min(FONT_SIZE) as u32))
        };
        let byzantine = row.byzantine.then(|| BYZANTINE_LABEL.say(self.options.language));
        let about = [row.name.as_str()].into_iter().chain(byzantine);
        let about = about.chain(row.about.iter().map(String::as_str)).filter(|it| !it.is_empty());
        let about = about.collect::<Vec<_>>().join(", ");
        let name = name_element(&row.name, &names, radius, 0.0);
        with_role(group_element("replica"), "rowheader", &about)
            .with_class(&format!("status-{}", row.status))
            .with_class_if(row.leads && role.is_some(), "leader")
            .with_class_if(role.is_some_and(|role| role.is_replaced(roles)), "replaced")
            .with_attribute("data-replica", row.process)
            .translated_to(Point::new(radius + 2.0, y))
            .with_children([tooltip_element(about), body, name])
            .with_children(shown.iter().enumerate().filter_map(line))
    }
}
