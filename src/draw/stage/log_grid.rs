//! The log grid: a row per replica and a cell per log entry.

use super::element::{
    SvgElement, circle_element, group_element, path_element, rect_element, shape_element,
    term_class, text_element, tooltip_element, value_class,
};
use super::geometry::Rect;
use super::process::{name_element, name_size};
use super::text::{bold_width, capitalized, text_width};
use crate::labels::BYZANTINE_LABEL;
use crate::shape::{Point, jagged_outline};
use bivalent_wire::words::Language;
use bivalent_wire::{LogEntryView, LogRowView, ReplicaView, ReplicatedLogView, say};

const FONT_SIZE: f64 = 12.0;

/// Below this width, or with more replicas than this, a cell has one line of text instead of two.
const COMPACT: (f64, usize) = (380.0, 7);

/// The range of column widths at which a cell shows its command.
const COLUMN_WIDTHS: (f64, f64) = (56.0, 92.0);

const HEADER_HEIGHT: f64 = 22.0;
const LEGEND_LINE_HEIGHT: f64 = 20.0;

/// The marker of the leader's nextIndex, centred below a cell.
const NEXT_INDEX_PATH: &str = "M0-3.5l4 6.5h-8z";

/// A drawing of a replicated log.
pub struct LogGrid {
    /// A group whose top left corner is the origin.
    pub element: SvgElement,
    pub size: Point,
}

/// A column of the grid: one log index, or a folded range of them.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Column<'a> {
    first: u32,
    last: u32,
    /// The entries at the last index; `None` beyond the end of all logs.
    row: Option<&'a LogRowView>,
}

struct GridPainter<'a> {
    log: &'a ReplicatedLogView,
    language: Language,
    columns: Vec<Column<'a>>,
    /// The width of the row headers.
    left: f64,
    /// The distances between two columns and between two rows.
    pitch: Point,
    /// The gaps between two columns and between two rows.
    gap: Point,
    is_compact: bool,
}

/// Draws the replicas' logs in a given width. The height depends on the number of replicas.
pub fn draw_log_grid(log: &ReplicatedLogView, width: f64, language: Language) -> LogGrid {
    let is_compact = width < COMPACT.0 || log.holders.len() > COMPACT.1;
    let has_text = |it: &ReplicaView| it.role.is_some() || name_size(&it.name, 12.0).is_none();
    let left = match log.holders.iter().any(has_text) {
        true if width < 240.0 => 32.0,
        true if is_compact => 100.0,
        true => 110.0,
        false => 44.0,
    };
    let room = (width - left).max(COLUMN_WIDTHS.0);
    let columns = columns(log, (room / COLUMN_WIDTHS.0) as usize);
    let across = (room / columns.len() as f64).min(COLUMN_WIDTHS.1);
    let gap = (if across < 34.0 { 3.0 } else { 8.0 }, if is_compact { 6.0 } else { 8.0 });
    let pitch = (across, if is_compact { 29.0 } else { 56.0 });
    let grid = GridPainter { log, language, columns, left, pitch, gap, is_compact };
    let table = group_element("logs")
        .with_attribute("role", "table")
        .with_attribute("aria-label", &log.title)
        .with_children([grid.header()])
        .with_children(log.holders.iter().enumerate().map(|(nth, it)| grid.row(nth, it)));
    let (legend, height) = grid.legend(HEADER_HEIGHT + pitch.1 * log.holders.len() as f64, width);
    LogGrid {
        element: group_element("log-grid").with_children([table, legend]),
        size: (width, height),
    }
}

fn is_final(log: &ReplicatedLogView, cell: &LogEntryView) -> bool {
    cell.stage as usize == log.stages.len()
}

/// True if an entry conflicts with another replica's entry at the same index.
fn conflicts(log: &ReplicatedLogView, row: &LogRowView, cell: &LogEntryView) -> bool {
    if log.parts {
        return cell.note.is_some();
    }
    // Where logs cannot diverge, the order of waiting entries may still change.
    let is_firm =
        |it: &LogEntryView| it.what.is_some() && (is_final(log, it) || !it.votes.is_empty());
    is_firm(cell) && row.cells.iter().any(|other| is_firm(other) && other.what != cell.what)
}

/// Chooses the columns. If more than `capacity` are needed, the common committed prefix is folded.
fn columns(log: &ReplicatedLogView, capacity: usize) -> Vec<Column<'_>> {
    let mut rows = &log.rows[..];
    // The leader's nextIndex can point one past the end.
    let spare = usize::from(log.parts);
    let is_common = |row: &&LogRowView| {
        row.cells.iter().all(|cell| is_final(log, cell) && !conflicts(log, row, cell))
    };
    let excess = (rows.len() + spare).saturating_sub(capacity);
    let folded = rows.iter().take_while(is_common).count().min(excess + 1);
    let mut columns = Vec::new();
    if folded > 1 {
        let row = &rows[folded - 1];
        columns.push(Column { first: rows[0].place, last: row.place, row: Some(row) });
        rows = &rows[folded..];
    }
    if !log.parts && columns.len() + rows.len() > capacity {
        // Without terms, a narrow cell says nothing. Show the first conflict or the current entry.
        let has_conflict =
            |row: &LogRowView| row.cells.iter().any(|cell| conflicts(log, row, cell));
        let focus = || rows.iter().position(|row| Some(row.place) == log.focus);
        let start = rows.iter().position(has_conflict).or_else(focus).unwrap_or(0);
        let count = capacity.min(rows.len());
        rows = &rows[start.min(rows.len() - count)..][..count];
        columns.clear();
    }
    columns.extend(rows.iter().map(|row| Column {
        first: row.place,
        last: row.place,
        row: Some(row),
    }));
    let least = if log.parts { capacity } else { capacity.min(3) };
    let next = columns.last().map_or(1, |column| column.last + 1);
    let empty = least.saturating_sub(columns.len()).max(spare) as u32;
    columns.extend((next..next + empty).map(|index| Column {
        first: index,
        last: index,
        row: None,
    }));
    columns
}

fn with_role(element: SvgElement, role: &str, label: &str) -> SvgElement {
    element.with_attribute("role", role).with_attribute("aria-label", label)
}

impl GridPainter<'_> {
    fn column_x(&self, nth: usize) -> f64 {
        self.left + self.pitch.0 * (nth as f64 + 0.5) - self.gap.0 / 2.0
    }

    fn header(&self) -> SvgElement {
        let title = capitalized(&self.log.index_title);
        let shown =
            if text_width(&title, FONT_SIZE) + 6.0 < self.left { title.as_str() } else { "" };
        let corner = text_element("index-title", (self.left - 8.0, 12.0), shown);
        let mut free_from = self.left - 6.0;
        let index = |(nth, column): (usize, &Column<'_>)| {
            let Column { first, last, .. } = *column;
            let full = if first == last { last.to_string() } else { format!("{first}–{last}") };
            let (x, half) = (self.column_x(nth), text_width(&full, FONT_SIZE) / 2.0);
            let fits = x - half >= free_from;
            if fits {
                free_from = x + half + 3.0;
            }
            let text = text_element("index", (x, 12.0), if fits { full.as_str() } else { "" });
            with_role(text, "columnheader", &full)
        };
        group_element("")
            .with_attribute("role", "row")
            .with_children([with_role(corner, "columnheader", &title)])
            .with_children(self.columns.iter().enumerate().map(index))
    }

    fn row(&self, nth: usize, replica: &ReplicaView) -> SvgElement {
        let half = ((self.pitch.0 - self.gap.0) / 2.0, (self.pitch.1 - self.gap.1) / 2.0);
        let cell = |(place, column): (usize, &Column<'_>)| {
            let area = Rect::from_centre((self.column_x(place), 0.0), half.0, half.1);
            self.cell(column, nth, area)
        };
        let place =
            |index: u32| self.columns.iter().position(|it| (it.first..=it.last).contains(&index));
        let below = |index: u32| Some((self.column_x(place(index)?), half.1 + 0.5));
        let bar = place(replica.commit_index).map(|place| {
            let x = self.column_x(place) + self.pitch.0 / 2.0;
            rect_element("commit-bar", Rect::from_centre((x, 0.0), 1.5, half.1 + 1.0), 1.5)
        });
        let mut marks = group_element("").aria_hidden().with_children(bar);
        if let Some((next, matched)) = replica.progress {
            let next =
                below(next).map(|at| path_element("next-index", NEXT_INDEX_PATH).translated_to(at));
            let matched =
                below(matched).map(|at| circle_element("match-index", 2.8).translated_to(at));
            marks = marks.with_children(next).with_children(matched);
        }
        group_element("log-row")
            .with_attribute("role", "row")
            .translated_to((0.0, HEADER_HEIGHT + self.pitch.1 * nth as f64 + half.1))
            .with_children([self.row_header(replica)])
            .with_children(self.columns.iter().enumerate().map(cell))
            .with_children([marks])
    }

    fn row_header(&self, replica: &ReplicaView) -> SvgElement {
        let radius = if self.is_compact { 12.5 } else { 15.0 };
        let body = match replica.byzantine {
            true => shape_element(&jagged_outline((0.0, 0.0), radius * 1.12), "body"),
            false => circle_element("body", radius),
        };
        let role = replica.role.as_ref();
        let long_name = name_size(&replica.name, radius).is_none().then(|| replica.name.clone());
        let title = role.map(|role| capitalized(&role.title));
        let term = role.and_then(|role| Some(role.term.as_ref()?.1.clone()));
        let lines: Vec<String> = [long_name, title, term].into_iter().flatten().collect();
        let shown = &lines[..lines.len().min(if self.is_compact { 1 } else { 2 })];
        let x = radius + 7.0;
        let line = |(nth, text): (usize, &String)| {
            let size = (self.left - radius - x - 5.0) / bold_width(text, 1.0);
            let y = 4.3 + (nth as f64 - (shown.len() - 1) as f64 / 2.0) * 15.0;
            let text = text_element(if nth == 0 { "role" } else { "role-term" }, (x, y), text);
            (size >= 8.0).then(|| text.with_attribute("font-size", size.min(FONT_SIZE) as u32))
        };
        let mut about = vec![replica.name.clone(), replica.part.clone()];
        about.extend(replica.byzantine.then(|| BYZANTINE_LABEL.say(self.language).to_owned()));
        about.push(format!("{} {}", self.log.commit_title, replica.commit_index));
        about.extend(
            replica
                .progress
                .map(|(next, matched)| format!("nextIndex {next}, matchIndex {matched}")),
        );
        about.retain(|part| !part.is_empty());
        let about = about.join(", ");
        with_role(group_element("replica"), "rowheader", &about)
            .with_class(&format!("status-{}", replica.status))
            .with_class_if(replica.leads, "leader")
            .with_attribute("data-replica", replica.process)
            .translated_to((radius + 2.0, 0.0))
            .with_children([tooltip_element(about), body, name_element(&replica.name, radius, 0.0)])
            .with_children(shown.iter().enumerate().filter_map(line))
    }

    fn cell(&self, column: &Column<'_>, replica: usize, area: Rect) -> SvgElement {
        let (log, language) = (self.log, self.language);
        let corner = (area.size().0 / 5.0).min(7.0);
        let found = column.row.and_then(|row| Some((row, row.cells.get(replica)?)));
        let Some((row, cell)) = found.filter(|(_, cell)| cell.stage > 0) else {
            return rect_element("no-entry", area, corner).with_attribute("role", "cell");
        };
        let stage = log.stages.get(cell.stage as usize - 1).cloned().unwrap_or_default();
        let what = cell.what.clone().unwrap_or_default();
        let count = column.last - column.first + 1;
        let (colour, first, second) = match cell.term {
            _ if count > 1 => {
                (term_class(0).to_owned(), count.to_string(), say!(language, "entries", "个条目"))
            }
            Some(term) => {
                let is_number = cell.mark.is_some_and(|value| value.to_string() == what);
                let command =
                    if is_number { say!(language, "cmd {what}", "命令 {what}") } else { what };
                (term_class(term).to_owned(), format!("{} {term}", log.number), command)
            }
            None => (cell.mark.map_or(term_class(0).to_owned(), value_class), what, stage.clone()),
        };
        let mut about = format!("{first} {second}");
        for part in [&stage].into_iter().filter(|it| **it != second).chain(&cell.note) {
            about = format!("{about}, {part}");
        }
        let short = cell.term.filter(|_| count == 1).map_or(first.clone(), |term| term.to_string());
        let differs = conflicts(log, row, cell);
        with_role(group_element("log-entry"), "cell", &about)
            .with_class(&colour)
            .with_class_if(is_final(log, cell), "committed")
            .with_children([tooltip_element(about), rect_element("entry-box", area, corner)])
            .with_children(
                differs.then(|| rect_element("conflict", area.grown_by(2.0), corner + 2.0)),
            )
            .with_children(self.cell_text(area, [first, short, second]))
    }

    /// Draws as much of a cell's text as fits: a heading or its short form, and a second part.
    fn cell_text(&self, area: Rect, [first, short, second]: [String; 3]) -> Vec<SvgElement> {
        let (x, room) = (area.centre().0, area.size().0 - 3.0);
        let fitted = |class, text: &str, at: Point| {
            let size = (room / bold_width(text, 1.0)).min(FONT_SIZE) as u32;
            (size >= 9).then(|| text_element(class, at, text).with_attribute("font-size", size))
        };
        let lead = bold_width(&short, FONT_SIZE);
        let rest = text_width(&second, 10.0);
        if self.is_compact && lead + 3.0 + rest <= room {
            let left = x - (lead + 3.0 + rest) / 2.0;
            let second = text_element("", (left + lead + 3.0 + rest / 2.0, 4.2), second);
            let short = fitted("heading", &short, (left + lead / 2.0, 4.2));
            return short.into_iter().chain([second.with_attribute("font-size", 10)]).collect();
        }
        let second = fitted("", &second, (x, 12.0)).filter(|_| !self.is_compact);
        let is_long = !self.is_compact && bold_width(&first, 11.0) <= room;
        let y = if second.is_some() { -3.5 } else { 4.2 };
        let heading = fitted("heading", if is_long { &first } else { &short }, (x, y));
        heading.into_iter().chain(second).collect()
    }

    /// Draws the legend from `top` downwards. Also returns its lower edge.
    fn legend(&self, top: f64, width: f64) -> (SvgElement, f64) {
        let (log, language) = (self.log, self.language);
        let key =
            |class, half| rect_element(class, Rect::from_centre((0.0, 0.0), half, 6.0), half / 2.0);
        let open = match log.parts {
            true => say!(language, "Not known to be committed", "未确认提交"),
            false => say!(language, "In progress", "进行中"),
        };
        let mut items = vec![
            (key("key-filled", 6.0), capitalized(log.stages.last().map_or("", String::as_str))),
            (key("key-open", 6.0), open),
            (key("commit-bar", 1.5), log.commit_title.clone()),
        ];
        if log.holders.iter().any(|replica| replica.progress.is_some()) {
            items.push((path_element("next-index", NEXT_INDEX_PATH), "nextIndex".to_owned()));
            items.push((circle_element("match-index", 2.8), "matchIndex".to_owned()));
        }
        if log.rows.iter().any(|row| row.cells.iter().any(|cell| conflicts(log, row, cell))) {
            items.push((key("conflict", 6.0), say!(language, "Conflict", "冲突")));
        }
        if log.parts && (self.is_compact || self.pitch.0 < 50.0) {
            items.push((text_element("key-number", (0.0, 4.2), "1"), capitalized(&log.number)));
        }
        let (mut x, mut y) = (2.0, top + LEGEND_LINE_HEIGHT / 2.0);
        let mut legend = group_element("log-legend").aria_hidden();
        for (symbol, text) in items {
            let wide = 17.0 + text_width(&text, FONT_SIZE);
            if x > 2.0 && x + wide > width {
                (x, y) = (2.0, y + LEGEND_LINE_HEIGHT);
            }
            let text = text_element("", (x + 17.0, y + 4.2), text);
            legend.children.extend([symbol.translated_to((x + 6.0, y)), text]);
            x += wide + 11.0;
        }
        // Room for a second line is always kept, so that nothing moves when a leader is elected.
        (legend, (y + LEGEND_LINE_HEIGHT / 2.0).max(top + 2.0 * LEGEND_LINE_HEIGHT))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the logs of two servers, of which the second knows `committed` entries as committed.
    fn log(length: u32, committed: u32) -> ReplicatedLogView {
        let cell = |stage| LogEntryView { term: Some(1), stage, ..LogEntryView::default() };
        let row = |place| LogRowView {
            place,
            cells: vec![cell(2), cell(1 + u32::from(place <= committed))],
        };
        let stages = vec![String::new(); 2];
        let rows = (1..=length).map(row).collect();
        ReplicatedLogView { stages, rows, parts: true, ..ReplicatedLogView::default() }
    }

    fn ranges(log: &ReplicatedLogView) -> Vec<(u32, u32)> {
        columns(log, 5).iter().map(|column| (column.first, column.last)).collect()
    }

    #[test]
    fn only_a_common_committed_prefix_is_folded() {
        assert_eq!(ranges(&log(2, 2)), [(1, 1), (2, 2), (3, 3), (4, 4), (5, 5)]);
        assert_eq!(ranges(&log(9, 9)), [(1, 6), (7, 7), (8, 8), (9, 9), (10, 10)]);
        assert_eq!(ranges(&log(9, 3))[..2], [(1, 3), (4, 4)]);
        let mut diverged = log(9, 9);
        diverged.rows[1].cells[1].note = Some("differs".to_owned());
        assert_eq!(ranges(&diverged).len(), 10);
    }
}
