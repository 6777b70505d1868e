//! Replicated logs as grids.

use super::{COMPACT_WIDTH, GridOptions, GridPainter, GridPicture, MAX_TALL_ROWS, rows};
use crate::scene::labels::command_label;
use crate::scene::look::Surface;
use crate::scene::text::bold_width;
use bivalent_wire::words::{Language, capitalize};
use bivalent_wire::{
    CellForm, GridCell, GridGroup, GridRow, GridSymbol, GridView, LogEntryView, LogRowView,
    ReplicaView, ReplicatedLogView, say,
};

/// The column width from which a cell shows its command.
const COMMAND_WIDTH: f64 = 56.0;

/// A column of the grid: one log index, or a folded range of them.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Column<'a> {
    first: u32,
    last: u32,
    /// The entries at the last index; `None` beyond the end of all logs.
    row: Option<&'a LogRowView>,
}

/// Draws the replicas' logs in a given width.
pub fn draw_log_grid(log: &ReplicatedLogView, options: GridOptions<'_>) -> GridPicture {
    let GridOptions { width, look, language, .. } = options;
    let has_index_marks = look.has_details() || look.surface == Surface::Lesson;
    let is_compact = width < COMPACT_WIDTH || log.holders.len() > MAX_TALL_ROWS;
    let mut grid = GridView {
        title: log.title.clone(),
        corner: if log.is_list { log.index_title.clone() } else { capitalize(&log.index_title) },
        rows: log.holders.iter().map(row_of).collect(),
        ..GridView::default()
    };
    let room = (width - rows::header_width(&grid, width, is_compact)).max(COMMAND_WIDTH);
    let columns = columns(log, (room / column_width(log)).max(1.0) as usize);
    for (row, replica) in grid.rows.iter_mut().zip(&log.holders) {
        let mut markers = vec![(GridSymbol::Bar, replica.commit_index)];
        row.about.push(format!("{} {}", log.commit_title, replica.commit_index));
        if let Some((next, matched)) = replica.progress.filter(|_| has_index_marks) {
            markers.extend([(GridSymbol::Triangle, next), (GridSymbol::Dot, matched)]);
            row.about.push(format!("nextIndex {next}, matchIndex {matched}"));
        }
        let group = |index| columns.iter().find(|it| (it.first..=it.last).contains(&index));
        let placed = markers.into_iter().filter_map(|(it, index)| Some((it, group(index)?.last)));
        row.markers = placed.collect();
    }
    grid.groups = columns.iter().map(|column| entries(log, column, language)).collect();
    grid.key = key(log, is_compact || room / (columns.len() as f64) < 50.0, language);
    if look.surface != Surface::Lesson && grid.groups.iter().any(has_command) {
        let text = say!(
            language,
            "cmd: a command, whose number is only a name",
            "命令的编号仅用于区分命令"
        );
        grid.key.push((GridSymbol::Word, text));
    }
    if !has_index_marks {
        grid.key.retain(|(symbol, _)| !matches!(symbol, GridSymbol::Triangle | GridSymbol::Dot));
    }

    // The text of a lesson is about terms, for which a bare number would be mistaken.
    if look.surface == Surface::Lesson {
        let cells = grid.groups.iter_mut().flat_map(|group| &mut group.cells);
        cells.for_each(|cell| cell.short_note = None);
    }

    // An outcome names the command in focus.
    let widened = grid.groups.iter().find(|it| has_command(it) && Some(it.id) == log.focus);
    let all = Vec::from_iter(0..grid.groups.len());
    let painter = GridPainter::new(&grid, options, &all, widened.map(|it| it.id), is_compact);
    GridPainter { overwritten: log.overwritten.as_ref(), ..painter }.draw()
}

/// True if a cell names a command by its number.
fn has_command(group: &GridGroup) -> bool {
    group.cells.iter().any(|cell| cell.short_note.is_some())
}

fn column_width(log: &ReplicatedLogView) -> f64 {
    let texts = log.rows.iter().flat_map(|row| &row.cells).filter_map(|cell| cell.what.as_ref());
    let widths = texts.filter(|_| log.is_list).map(|text| bold_width(text, 13.0) + 20.0);
    widths.fold(COMMAND_WIDTH, f64::max)
}

/// Returns the width at which every entry of a log has a column, and the next index too.
pub fn unfolded_log_width(log: &ReplicatedLogView) -> f64 {
    rows::MAX_HEADER_WIDTH + column_width(log) * (log.rows.len() + 1) as f64
}

fn row_of(replica: &ReplicaView) -> GridRow {
    GridRow {
        process: replica.process,
        name: replica.name.clone(),
        role: replica.role.clone(),
        status: replica.status,
        byzantine: replica.byzantine,
        leads: replica.leads,
        about: vec![replica.part.clone()],
        markers: Vec::new(),
    }
}

/// Returns the entries of all replicas in one column.
fn entries(log: &ReplicatedLogView, column: &Column<'_>, language: Language) -> GridGroup {
    let Column { first, last, row } = *column;
    let [from, to] = [first, last].map(|index| index - u32::from(log.is_list));
    let title = if from == to { to.to_string() } else { format!("{from}–{to}") };
    let cells = row.into_iter().flat_map(|row| {
        let held = log.holders.iter().zip(&row.cells).filter(|(_, entry)| entry.stage > 0);
        held.map(move |(replica, it)| GridCell {
            process: replica.process,
            is_conflict: conflicts(log, row, it),
            ..entry(log, it, last - first + 1, language)
        })
    });
    GridGroup { id: last, title, cells: cells.collect(), ..GridGroup::default() }
}

/// Returns the cell of an entry, or of `count` entries that end with it.
fn entry(
    log: &ReplicatedLogView,
    entry: &LogEntryView,
    count: u32,
    language: Language,
) -> GridCell {
    let stage = log.stages.get(entry.stage as usize - 1).cloned().unwrap_or_default();
    let what = entry.what.clone().unwrap_or_default();
    let (text, note) = match entry.term {
        // A narrow cell omits the note, and a bare count would then read as a term.
        _ if count > 1 && log.parts => {
            (say!(language, "{count} entries", "{count} 个条目"), String::new())
        }
        _ if count > 1 => (count.to_string(), say!(language, "entries", "个条目")),
        _ if log.is_list => (what, String::new()),
        Some(term) => (format!("{} {term}", log.number), command_label(language, entry)),
        None => (what, stage.clone()),
    };
    let mut about = format!("{text} {note}");
    for part in [&stage].into_iter().filter(|it| **it != note).chain(&entry.note) {
        about = format!("{about}, {part}");
    }
    let term = entry.term.filter(|_| count == 1);
    let command = entry.mark.filter(|_| term.is_some()).map(|value| value.to_string());
    let short_note = command.filter(|number| note.ends_with(&format!(" {number}")));
    GridCell {
        form: if is_final(log, entry) { CellForm::Final } else { CellForm::Tentative },
        text,
        short: match term {
            _ if log.is_list => None,
            // The header gives the range.
            None => (count > 1 && log.parts).then(|| "…".to_owned()),
            Some(term) => Some(term.to_string()),
        },
        note,
        short_note,
        mark: entry.mark.filter(|_| count == 1),
        term,
        about,
        ..GridCell::default()
    }
}

/// Returns the key. In narrow cells, a bare number stands for the term.
fn key(log: &ReplicatedLogView, is_narrow: bool, language: Language) -> Vec<(GridSymbol, String)> {
    if log.is_list && log.commit_title.is_empty() {
        return Vec::new();
    }
    let open = match log.parts {
        true => say!(language, "Dashed: not known to be committed", "虚线：未确认提交"),
        false => say!(language, "Dashed: in progress", "虚线：进行中"),
    };
    let done = log.stages.last().map_or("", String::as_str);
    let mut key = vec![
        (GridSymbol::Cell(CellForm::Final), say!(language, "Solid: {done}", "实色：{done}")),
        (GridSymbol::Cell(CellForm::Tentative), open),
        (GridSymbol::Bar, log.commit_title.clone()),
    ];
    if log.holders.iter().any(|replica| replica.progress.is_some()) {
        key.push((GridSymbol::Triangle, say!(language, "nextIndex", "下一个索引")));
        key.push((GridSymbol::Dot, say!(language, "matchIndex", "已匹配索引")));
    }
    if log.rows.iter().any(|row| row.cells.iter().any(|cell| conflicts(log, row, cell))) {
        key.push((GridSymbol::Conflict, say!(language, "Conflict", "冲突")));
    }
    if log.parts && is_narrow && !log.is_list {
        key.push((GridSymbol::Number, capitalize(&log.number)));
    }
    key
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
    let is_firm = |it: &LogEntryView| it.what.is_some() && (is_final(log, it) || it.is_proposed);
    is_firm(cell) && row.cells.iter().any(|other| is_firm(other) && other.what != cell.what)
}

/// Chooses the columns. If more than `capacity` are needed, the common committed prefix is folded,
/// except for the entry in focus.
fn columns(log: &ReplicatedLogView, capacity: usize) -> Vec<Column<'_>> {
    let mut rows = &log.rows[..];
    // The leader's nextIndex can point one past the end.
    let spare = usize::from(log.parts && !log.is_list);
    let is_common = |row: &LogRowView| {
        row.cells.iter().all(|cell| is_final(log, cell) && !conflicts(log, row, cell))
    };
    let is_foldable = |row: &&LogRowView| is_common(row) && Some(row.index) != log.focus;

    let mut columns = Vec::new();
    while rows.first().is_some_and(is_common) {
        let excess = (columns.len() + rows.len() + spare).saturating_sub(capacity);
        if excess == 0 {
            break;
        }
        let count = rows.iter().take_while(is_foldable).count().clamp(1, excess + 1);
        let last = &rows[count - 1];
        columns.push(Column { first: rows[0].index, last: last.index, row: Some(last) });
        rows = &rows[count..];
    }
    if (log.is_list || !log.parts) && columns.len() + rows.len() > capacity {
        // Without terms, a narrow cell says nothing. Show the first conflict or the current entry.
        let folded = columns.first().filter(|it| it.first < it.last).map_or(0, |it| it.last);
        rows = &log.rows[log.rows.partition_point(|row| row.index <= folded)..];
        let has_conflict =
            |row: &LogRowView| row.cells.iter().any(|cell| conflicts(log, row, cell));
        let focus = || rows.iter().position(|row| Some(row.index) == log.focus);
        let start = rows.iter().position(has_conflict).or_else(focus).unwrap_or(0);
        let count = capacity.min(rows.len());
        rows = &rows[start.min(rows.len() - count)..][..count];
        columns.clear();
    }
    let single = |index, row| Column { first: index, last: index, row };
    columns.extend(rows.iter().map(|row| single(row.index, Some(row))));
    let least = if log.parts { capacity } else { capacity.min(3) };
    let next = columns.last().map_or(1, |column| column.last + 1);
    let empty = least.saturating_sub(columns.len()).max(spare) as u32;
    columns.extend((next..next + empty).map(|index| single(index, None)));
    columns
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the logs of two servers, of which the second knows `committed` entries as committed.
    fn log(length: u32, committed: u32) -> ReplicatedLogView {
        let cell = |stage| LogEntryView { term: Some(1), stage, ..LogEntryView::default() };
        let row = |index| LogRowView {
            index,
            cells: vec![cell(2), cell(1 + u32::from(index <= committed))],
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

    #[test]
    fn entry_in_focus_is_never_folded() {
        for focus in 1..=9 {
            let ranges = ranges(&ReplicatedLogView { focus: Some(focus), ..log(9, 9) });
            assert!(ranges.contains(&(focus, focus)) && ranges.len() == 5, "{ranges:?}");
        }
    }
}
