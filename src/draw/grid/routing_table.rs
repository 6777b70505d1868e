//! The routing table of one node of a small overlay.

use super::{FONT_SIZE, GridPicture};
use crate::scene::element::{SvgElement, group_element, path_element, rect_element, text_element};
use crate::scene::geometry::{Point, Rect, Size};
use crate::scene::path::line_path;
use crate::scene::text::bold_width;
use crate::scene::wrap::wrap_text;
use bivalent_wire::overlays::identifiers::{LookupStatus, PeerCell, PeerTable};
use bivalent_wire::words::{Language, capitalize};
use bivalent_wire::{RunView, say};

const ROW_HEIGHT: f64 = 20.0;
const CELL_PADDING: f64 = 8.0;

/// The most by which a column is widened to fill the picture.
const MAX_SPARE_WIDTH: f64 = 44.0;

/// A longer table shows only the rows around the entry that a lookup uses, or else a stale one.
const MAX_ROWS: usize = 12;

/// Returns the node whose table a figure shows: one that evicts a contact or joins, or else the
/// sender of a lookup's latest hop, or its origin once it has ended.
pub fn routing_node(run: &RunView) -> u32 {
    let running = run.processes.iter().find(|node| !node.status.is_down());
    let fallback = running.map_or(0, |node| node.id);
    let Some(space) = &run.overlay else { return fallback };

    if let Some(eviction) = space.eviction() {
        return eviction.node;
    }
    if let Some(join) = &space.join {
        return join.node;
    }
    if let Some(node) = space.main_node().filter(|_| space.is_lookup_aside) {
        return node;
    }
    // A lookup of the new node's own identifier shows how the others route to it.
    let is_sought = |p: &u32| space.destination() == Some(space.nodes[*p as usize].id);
    if let Some(newcomer) = space.newcomer.filter(|p| !is_sought(p)) {
        return newcomer;
    }
    let Some(lookup) = &space.lookup else { return fallback };
    let latest = lookup.hops.last().filter(|_| lookup.status == LookupStatus::Running);
    latest.map_or(lookup.origin, |(sender, _)| *sender)
}

/// Draws the table by which [`routing_node`] routes. Columns that do not fit continue below.
pub fn draw_routing_table(run: &RunView, width: f64, language: Language) -> Option<GridPicture> {
    let node = routing_node(run);
    let space = run.overlay.as_ref()?;
    let tables =
        space.join.as_ref().map_or(&space.nodes.get(node as usize)?.tables, |join| &join.tables);
    let used = tables.iter().find(|table| table.rows.iter().any(|row| is_used(row)));
    let table = used.or(tables.first())?;
    let mut painter = TablePainter::new(run, width);
    // A new node copies all its tables.
    for table in if space.join.is_some() { &tables[..] } else { std::slice::from_ref(table) } {
        painter.table_of(node, table, language);
    }
    Some(painter.finish())
}

fn is_used(row: &[PeerCell]) -> bool {
    row.iter().any(|cell| cell.is_used)
}

fn is_stale(row: &[PeerCell]) -> bool {
    row.iter().any(|cell| cell.correction.is_some())
}

/// Returns the headings and the rows.
fn shown_rows(table: &PeerTable) -> Vec<Vec<PeerCell>> {
    let used = table.rows.iter().position(|row| is_used(row));
    let stale = table.rows.iter().position(|row| is_stale(row));
    let end = (used.or(stale).unwrap_or(0) + MAX_ROWS / 2).max(MAX_ROWS).min(table.rows.len());
    let start = end.saturating_sub(MAX_ROWS);
    let ellipsis = || vec![PeerCell::heading("…")];
    let mut rows: Vec<Vec<PeerCell>> = vec![table.columns.iter().map(PeerCell::heading).collect()];
    rows.extend((start > 0).then(ellipsis));
    rows.extend_from_slice(&table.rows[start..end]);
    rows.extend((end < table.rows.len()).then(ellipsis));
    rows.retain(|row| !row.is_empty());
    rows
}

/// Returns the rows with each correction in the cell of its entry.
fn corrected_beside(rows: &[Vec<PeerCell>], language: Language) -> Vec<Vec<PeerCell>> {
    let mut rows = rows.to_vec();
    for cell in rows.iter_mut().flatten() {
        if let Some(correct) = &cell.correction {
            cell.text += &say!(language, ", not {correct}", "，应为 {correct}");
        }
    }
    rows
}

/// Returns the rows with each correction below its entry, in an additional row.
fn corrected_below(rows: &[Vec<PeerCell>], language: Language) -> Vec<Vec<PeerCell>> {
    let correction = |cell: &PeerCell| {
        let text = match &cell.correction {
            Some(correct) => say!(language, "not {correct}", "应为 {correct}"),
            None => String::new(),
        };
        PeerCell { text, node: None, is_used: false, ..cell.clone() }
    };
    let mut corrected = Vec::new();
    for row in rows {
        corrected.push(row.clone());
        if is_stale(row) {
            corrected.push(row.iter().map(correction).collect());
        }
    }
    corrected
}

#[derive(Clone, Copy)]
struct Column {
    index: usize,
    width: f64,
}

fn total_width(columns: &[Column]) -> f64 {
    columns.iter().map(|column| column.width).sum()
}

/// Divides the columns into blocks of at most `width`. Each repeats the headings of the rows.
fn blocks(rows: &[Vec<PeerCell>], width: f64) -> Vec<Vec<Column>> {
    let measure = |index: usize| {
        let cells = rows.iter().filter_map(|row| row.get(index));
        let widest = cells.map(|cell| bold_width(&cell.text, FONT_SIZE)).fold(0.0, f64::max);
        Column { index, width: widest + CELL_PADDING }
    };
    let mut columns = (0..rows.iter().map(Vec::len).max().unwrap_or(0)).map(measure);
    let headings = if rows.iter().all(|row| row[0].is_heading) { columns.next() } else { None };
    let mut blocks: Vec<Vec<Column>> = Vec::new();
    for column in columns {
        match blocks.last_mut().filter(|block| total_width(block) + column.width <= width) {
            Some(block) => block.push(column),
            None => blocks.push(headings.into_iter().chain([column]).collect()),
        }
    }
    blocks
}

/// Draws titles and tables, one below the other.
pub(super) struct TablePainter<'a> {
    run: &'a RunView,
    parts: Vec<SvgElement>,
    width: f64,
    bottom: f64,
}

impl<'a> TablePainter<'a> {
    pub fn new(run: &'a RunView, width: f64) -> Self {
        Self { run, parts: Vec::new(), width, bottom: 0.0 }
    }

    pub fn title(&mut self, title: &str) {
        if !self.parts.is_empty() {
            self.bottom += ROW_HEIGHT / 2.0;
        }
        for line in wrap_text(title, FONT_SIZE, self.width) {
            self.bottom += ROW_HEIGHT;
            let at = Point::new(self.width / 2.0, self.bottom - 6.0);
            self.parts.push(text_element("group-title", at, line));
        }
    }

    pub fn table_of(&mut self, node: u32, table: &PeerTable, language: Language) {
        let (name, title) = (self.run.name(node), capitalize(&table.title));
        self.title(&say!(language, "{name}: {title}", "{name}：{title}"));

        let rows = shown_rows(table);
        let [beside, below] = [corrected_beside(&rows, language), corrected_below(&rows, language)];
        // A column that continues below the table is hard to match with its rows.
        let is_below_narrower =
            blocks(&below, self.width).len() < blocks(&beside, self.width).len();
        self.rows(if is_below_narrower { &below } else { &beside });
    }

    pub fn rows(&mut self, rows: &[Vec<PeerCell>]) {
        for columns in blocks(rows, self.width) {
            self.block(rows, &columns);
        }
    }

    pub fn finish(self) -> GridPicture {
        let size = Size::new(self.width, self.bottom);
        let element = group_element("node-table").with_attribute("font-size", FONT_SIZE);
        let element = element.with_children(self.parts);
        GridPicture { element, size, table_size: size, key: Vec::new() }
    }

    fn block(&mut self, rows: &[Vec<PeerCell>], columns: &[Column]) {
        let width = self.width;
        let count = columns.len() as f64;
        let spare = ((width - total_width(columns)) / count).min(MAX_SPARE_WIDTH);
        let left = (width - total_width(columns) - spare * count) / 2.0;
        for row in rows {
            let mut min = Point::new(left, self.bottom);
            self.bottom += ROW_HEIGHT;
            for column in columns {
                let max = Point::new(min.x + column.width + spare, self.bottom);
                if let Some(cell) = row.get(column.index) {
                    self.cell(cell, Rect { min, max });
                }
                min.x = max.x;
            }
            let rule = line_path(Point::new(left, self.bottom), Point::new(min.x, self.bottom));
            self.parts.push(path_element("row-rule", rule));
        }
    }

    fn cell(&mut self, cell: &PeerCell, area: Rect) {
        let node = cell.node.and_then(|node| self.run.process(node));
        let is_stale = cell.correction.is_some() || node.is_some_and(|node| node.status.is_down());
        let class = match node {
            _ if is_stale => "stale-entry",
            _ if cell.is_used => "used-entry",
            Some(_) => "known-entry",
            None => "column-title",
        };
        self.parts.extend(cell.is_used.then(|| rect_element("in-focus", area.grown_by(-1.0), 5.0)));
        let at = Point::new(area.centre().x, area.max.y - 6.0);
        self.parts.push(text_element(class, at, &cell.text));
    }
}
