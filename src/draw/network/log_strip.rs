//! The last entries of a server's log, as a row of cells in its label.

use super::executed::{ExecutedRows, byzantine_log};
use crate::scene::element::{
    SvgElement, group_element, mark_class, rect_element, term_class, text_element,
};
use crate::scene::geometry::{Point, Rect, Size};
use crate::scene::labels::command_label;
use crate::scene::text::text_width;
use bivalent_wire::words::Language;
use bivalent_wire::{LogEntryView, LogRowView, ReplicatedLogView, RunView};

const FONT_SIZE: f64 = 11.0;
const CELL_HEIGHT: f64 = 15.0;
const PADDING: f64 = 5.0;
const GAP: f64 = 2.0;
const ELLIPSIS: &str = "…";

/// The number of cells that show their terms, and of the wider ones that name their commands.
const MAX_TERM_CELLS: usize = 5;
const MAX_COMMAND_CELLS: usize = 3;

/// With more servers than this, the labels have no room for commands.
const MAX_SERVERS_FOR_COMMANDS: usize = 3;

/// One server's entries at the indices that all servers show.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct LogStrip {
    /// True if the log has entries before the cells. Without a mark, those would seem overwritten.
    is_cut: bool,
    cells: Vec<Cell>,
}

#[derive(Clone, Debug, PartialEq)]
struct Cell {
    /// The width, which is the same at every server.
    width: f64,
    text: String,
    /// The CSS class of the entry's colour; `None` if the server has no entry at this index.
    colour: Option<String>,
    is_committed: bool,
    is_conflict: bool,
}

impl LogStrip {
    /// Returns the strip of a server of Raft or Multi-Paxos, unless all logs are empty. If it
    /// `is_short`, it names no commands.
    pub fn new(
        log: &ReplicatedLogView,
        process: u32,
        is_short: bool,
        language: Language,
    ) -> Option<Self> {
        if !log.parts || log.is_list || log.rows.is_empty() {
            return None;
        }
        let server = log.holders.iter().position(|holder| holder.process == process)?;

        let has_room = log.holders.len() <= MAX_SERVERS_FOR_COMMANDS;
        let text = |entry: &LogEntryView| match entry.term {
            Some(_) if has_room && !is_short => command_label(language, entry),
            term => term.map_or_default(|term| term.to_string()),
        };
        let cell = |row: &LogRowView| {
            let entry = &row.cells[server];
            let widths = row.cells.iter().map(|it| text_width(&text(it), FONT_SIZE));
            Cell {
                width: widths.fold(0.0, f64::max) + PADDING,
                text: text(entry),
                colour: entry.term.map(|term| term_class(term).to_owned()),
                is_committed: entry.stage as usize == log.stages.len(),
                is_conflict: is_conflict(entry),
            }
        };

        let count = if has_room { MAX_COMMAND_CELLS } else { MAX_TERM_CELLS };
        let first = first_shown(&log.rows, count);
        let cells = log.rows[first..].iter().take(count).map(cell).collect();
        Some(Self { is_cut: first > 0, cells })
    }

    /// Returns the strip of a correct replica of PBFT, unless it has no cell. If it `is_short`, it
    /// has no sequence numbers.
    pub fn of_requests(
        view: &RunView,
        shown: &ExecutedRows,
        process: u32,
        is_short: bool,
    ) -> Option<Self> {
        let log = byzantine_log(view)?;
        let replica = log.holders.iter().position(|it| it.process == process && !it.byzantine)?;
        let is_executed = |entry: &LogEntryView| entry.stage as usize == log.stages.len();

        let cell = |row: &LogRowView| {
            let text = |entry: &LogEntryView| match &entry.what {
                Some(name) if !is_short => format!("#{} {name}", row.index),
                name => name.clone().unwrap_or_default(),
            };
            let widths = row.cells.iter().map(|it| text_width(&text(it), FONT_SIZE));

            let entry = &row.cells[replica];
            // The null request has no value.
            let colour = match entry.mark {
                Some(_) => mark_class(&view.values, entry.mark),
                None => term_class(0).to_owned(),
            };
            Cell {
                width: widths.fold(0.0, f64::max) + PADDING,
                text: text(entry),
                colour: entry.what.is_some().then_some(colour),
                is_committed: is_executed(entry),
                is_conflict: is_executed(entry) && log.is_disputed(row),
            }
        };

        // An empty cell would suggest that a replica is behind, although it has a checkpoint.
        let is_discarded = |row: &LogRowView| {
            is_executed(&row.cells[replica]) && row.cells[replica].what.is_none()
        };
        let first = shown.rows.iter().rposition(is_discarded).map_or(0, |last| last + 1);
        let mut cells: Vec<Cell> = shown.rows[first..].iter().map(cell).collect();
        // A crashed replica will not fill its empty cells.
        if log.holders[replica].status.is_down() {
            while cells.pop_if(|cell| cell.colour.is_none()).is_some() {}
        }
        if !cells.is_empty() {
            return Some(Self { is_cut: shown.is_cut || first > 0, cells });
        }

        let executed = log.holders[replica].commit_index;
        (executed > 0).then(|| Self { is_cut: false, cells: vec![Cell::of_checkpoint(executed)] })
    }

    pub fn size(&self) -> Size {
        let width: f64 = self.cells.iter().map(|cell| cell.width + GAP).sum();
        Size::new(self.indent() + width - GAP, CELL_HEIGHT + GAP)
    }

    pub fn draw(&self, area: Rect) -> SvgElement {
        let mut strip = group_element("log-strip");
        if self.is_cut {
            let centre = Point::new(area.min.x + self.indent() / 2.0, area.centre().y);
            strip.children.push(text_element("strip-cut", centre, ELLIPSIS));
        }

        let mut left = area.min.x + self.indent();
        for cell in &self.cells {
            strip.children.push(cell.draw(Point::new(left + cell.width / 2.0, area.centre().y)));
            left += cell.width + GAP;
        }
        strip
    }

    fn indent(&self) -> f64 {
        if self.is_cut { text_width(ELLIPSIS, FONT_SIZE) + GAP } else { 0.0 }
    }
}

impl Cell {
    /// Returns the cell for the requests up to `last`, which a checkpoint has replaced.
    fn of_checkpoint(last: u32) -> Self {
        let text = if last == 1 { "#1".to_owned() } else { format!("#1–{last}") };
        Self {
            width: text_width(&text, FONT_SIZE) + PADDING,
            text,
            colour: Some(term_class(0).to_owned()),
            is_committed: true,
            is_conflict: false,
        }
    }

    fn draw(&self, centre: Point) -> SvgElement {
        let area = Rect::from_centre(centre, self.width / 2.0, CELL_HEIGHT / 2.0);
        let Some(colour) = &self.colour else { return rect_element("strip-gap", area, 2.5) };

        let text = text_element("", Point::new(centre.x, centre.y + 3.9), &self.text);
        group_element("strip-cell")
            .with_class(colour)
            .with_class(if self.is_committed { "is-committed" } else { "is-open" })
            .with_class_if(self.is_conflict, "is-conflict")
            .with_children([rect_element("", area, 2.5), text])
    }
}

/// True if an entry differs from the latest leader's. These logs have no other notes.
fn is_conflict(entry: &LogEntryView) -> bool {
    entry.note.is_some()
}

/// Returns the position of the last `count` rows, or of the first conflict if that is earlier.
fn first_shown(rows: &[LogRowView], count: usize) -> usize {
    let hidden = &rows[..rows.len().saturating_sub(count)];
    let conflict = hidden.iter().position(|row| row.cells.iter().any(is_conflict));
    conflict.unwrap_or(hidden.len())
}
