//! The grid: a row per process, and a group of columns per ballot, round or log index.

mod cell;
mod key;
mod log;
mod overwritten;
mod route;
mod routing_table;
mod rows;

pub use log::{draw_log_grid, unfolded_log_width};
pub use route::draw_route;
pub use routing_table::{draw_routing_table, routing_node};

use crate::scene::element::{
    SvgElement, draw_value_badge, group_element, path_element, rect_element, text_element,
    tooltip_element,
};
use crate::scene::geometry::{Point, Rect, Size};
use crate::scene::key::KeyEntry;
use crate::scene::labels::value_name;
use crate::scene::look::Look;
use crate::scene::path::{arrowhead, line_path};
use crate::scene::text::{MIN_FONT_SIZE, bold_width, text_width};
use crate::scene::wrap::wrap_text;
use bivalent_wire::compact::CompactSort;
use bivalent_wire::words::Language;
use bivalent_wire::{
    GridGroup, GridLink, GridQuorum, GridRemark, GridView, LabelTone, OverwrittenEntry, say,
};

const FONT_SIZE: f64 = 12.0;

/// The narrowest column for which groups are folded, and the widest.
const COLUMN_WIDTHS: (f64, f64) = (46.0, 92.0);

/// The width that the column in focus keeps in a long log, so that it shows a command's number.
const FOCUS_WIDTH: f64 = 28.0;

/// With more rows than this, a cell has one line of text instead of two.
const MAX_TALL_ROWS: usize = 7;

/// The width below which a cell has one line of text too.
const COMPACT_WIDTH: f64 = 380.0;

/// The space between two groups of several columns, and in place of folded groups.
const GROUP_GAP: f64 = 12.0;

const LINE_HEIGHT: f64 = 20.0;

/// The radius of the corners of a quorum's outline.
const QUORUM_RADIUS: f64 = 9.0;

/// The height of two remarks, so that a centred grid does not move when the second appears.
const FOOTER_HEIGHT: f64 = 50.0;

/// A drawing of a grid.
pub struct GridPicture {
    /// A group whose top left corner is the origin.
    pub element: SvgElement,
    pub size: Size,
    /// The size that a card centres: without the unused width, and with room for two remarks.
    pub table_size: Size,
    /// The symbols that need an explanation.
    pub key: Vec<KeyEntry>,
}

/// The circumstances in which a grid is drawn.
#[derive(Clone, Copy)]
pub struct GridOptions<'a> {
    pub width: f64,
    pub look: Look,
    /// The names of values, by number.
    pub values: &'a [String],
    /// The steps whose cells are highlighted. If no cell has one of them, nothing is dimmed.
    pub focus: &'a [u32],
    pub language: Language,
}

/// A group that is drawn, with the left edge of its first column.
struct Placed<'a> {
    group: &'a GridGroup,
    left: f64,
    /// The distance between two of its columns.
    across: f64,
    /// The number of folded groups just before it.
    folded: usize,
}

struct GridPainter<'a> {
    grid: &'a GridView,
    options: GridOptions<'a>,
    groups: Vec<Placed<'a>>,
    /// The width of the row headers.
    left: f64,
    /// The top edge of the first row.
    top: f64,
    /// The distances between two columns and between two rows.
    pitch: Size,
    /// The gaps between two cells.
    gap: Size,
    is_compact: bool,
    overwritten: Option<&'a OverwrittenEntry>,
}

/// Draws a grid in a given width. The height depends on the number of rows.
pub fn draw_grid(grid: &GridView, options: GridOptions<'_>) -> GridPicture {
    let is_compact = options.width < COMPACT_WIDTH || grid.rows.len() > MAX_TALL_ROWS;
    let left = rows::header_width(grid, options.width, is_compact);
    let shown = choose_groups(grid, options.width - left, options.focus);
    GridPainter::new(grid, options, &shown, None, is_compact).draw()
}

/// Returns the width at which no group of a grid is folded.
pub fn unfolded_grid_width(grid: &GridView) -> f64 {
    rows::header_width(grid, f64::MAX, false) + grid.groups.iter().map(least_width).sum::<f64>()
}

fn least_width(group: &GridGroup) -> f64 {
    column_count(group) as f64 * COLUMN_WIDTHS.0 + GROUP_GAP
}

fn column_count(group: &GridGroup) -> usize {
    group.columns.len().max(1)
}

/// True if a step of the focus filled a cell of the group or completed one of its quorums.
fn is_in_focus(group: &GridGroup, focus: &[u32]) -> bool {
    let cells = group.cells.iter().filter_map(|cell| cell.step);
    cells.chain(group.quorums.iter().map(|quorum| quorum.step)).any(|step| focus.contains(&step))
}

/// Returns the indexes of the groups that fit `room`. Conflicts come first, then the pinned group,
/// the last group, the first outcome, the focus and the other groups from the right.
fn choose_groups(grid: &GridView, room: f64, focus: &[u32]) -> Vec<usize> {
    let has =
        |index: &usize, is: fn(&GridQuorum) -> bool| grid.groups[*index].quorums.iter().any(is);
    let all = || 0..grid.groups.len();
    let wanted = (all().filter(|index| has(index, |quorum| quorum.is_conflict)).take(2))
        .chain(all().find(|index| grid.pinned == Some(grid.groups[*index].id)))
        .chain(all().next_back())
        .chain(all().find(|index| has(index, |quorum| quorum.outcome.is_some())))
        .chain(all().filter(|index| is_in_focus(&grid.groups[*index], focus)))
        .chain(all().rev());
    let (mut shown, mut used) = (Vec::new(), 0.0);
    for index in wanted {
        let width = least_width(&grid.groups[index]);
        if !shown.contains(&index) && (shown.is_empty() || used + width <= room + GROUP_GAP) {
            shown.push(index);
            used += width;
        }
    }
    shown.compact_sort();
    shown
}

fn with_role(element: SvgElement, role: &str, label: &str) -> SvgElement {
    element.with_attribute("role", role).with_attribute("aria-label", label)
}

/// Returns a centred text at the largest size up to [`FONT_SIZE`] that fits, if that is legible.
fn fitted(class: &str, text: &str, at: Point, room: f64) -> Option<SvgElement> {
    let size = (room / bold_width(text, 1.0)).min(FONT_SIZE) as u32;
    (f64::from(size) >= MIN_FONT_SIZE && !text.is_empty())
        .then(|| text_element(class, at, text).with_attribute("font-size", size))
}

fn tone_class(tone: LabelTone) -> &'static str {
    match tone {
        LabelTone::Plain | LabelTone::Clock => "",
        LabelTone::Start => "stressed",
        LabelTone::Final => "final",
        LabelTone::Fault => "wrong",
    }
}

impl<'a> GridPainter<'a> {
    /// Places the groups with the indexes `shown`. That with the ID `widened` is never too narrow.
    fn new(
        grid: &'a GridView,
        options: GridOptions<'a>,
        shown: &[usize],
        widened: Option<u32>,
        is_compact: bool,
    ) -> Self {
        let left = rows::header_width(grid, options.width, is_compact);
        let all = || shown.iter().map(|index| &grid.groups[*index]);
        let columns = all().map(column_count).sum::<usize>().max(1);
        let between = if columns > shown.len() { GROUP_GAP } else { 0.0 };
        let folded = |nth: usize| shown[nth] - nth.checked_sub(1).map_or(0, |it| shown[it] + 1);
        let before = |nth: usize| match nth {
            _ if folded(nth) > 0 => GROUP_GAP,
            0 => 0.0,
            _ => between,
        };
        let room = options.width - left - (0..shown.len()).map(before).sum::<f64>();
        let across = (room.max(COLUMN_WIDTHS.0) / columns as f64).min(COLUMN_WIDTHS.1);
        let widened = widened.filter(|_| across < FOCUS_WIDTH);
        let others = (across * columns as f64 - FOCUS_WIDTH) / (columns - 1).max(1) as f64;
        let across = if widened.is_some() { others } else { across };

        let mut x = left;
        let mut place = |(nth, group): (usize, &'a GridGroup)| {
            let left = x + before(nth);
            let across = if widened == Some(group.id) { FOCUS_WIDTH } else { across };
            x = left + across * column_count(group) as f64;
            Placed { group, left, across, folded: folded(nth) }
        };
        let lines = usize::from(all().any(|group| !group.title.is_empty()))
            + usize::from(all().any(|group| group.subtitle.is_some()))
            + usize::from(all().flat_map(|group| &group.columns).any(|it| !it.is_empty()));
        let has_roles = grid.rows.iter().any(|row| row.role.is_some());
        let down = match is_compact {
            true => 29.0,
            false if has_roles => 56.0,
            false => 48.0,
        };
        let gap_across = if across < 34.0 { 3.0 } else { 8.0 };
        Self {
            grid,
            options,
            groups: all().enumerate().map(&mut place).collect(),
            left,
            top: 3.0 + LINE_HEIGHT * lines.max(1) as f64,
            pitch: Size::new(across, down),
            gap: Size::new(gap_across, if is_compact { 6.0 } else { 8.0 }),
            is_compact,
            overwritten: None,
        }
    }

    fn draw(&self) -> GridPicture {
        let rows = self.grid.rows.iter().enumerate().map(|(nth, row)| self.row(nth, row));
        let table = with_role(group_element("logs"), "table", &self.grid.title)
            .with_children([self.header()])
            .with_children(rows);
        let quorums = self.groups.iter().flat_map(|placed| {
            placed.group.quorums.iter().map(move |quorum| self.quorum(placed, quorum))
        });
        let lines = group_element("")
            .aria_hidden()
            .with_children(self.grid.links.iter().filter_map(|link| self.link(link)))
            .with_children(quorums)
            .with_children(self.placeholder());
        let rows_end = self.top + self.pitch.height * self.grid.rows.len() as f64;
        let (footer, bottom) = self.footer(rows_end);
        let reserved = if bottom > rows_end { FOOTER_HEIGHT } else { 0.0 };
        let right = self.groups.last().map(|last| last.left + self.span(last).1);
        let used_width = right.unwrap_or(self.options.width);
        let (mark, mark_end) = self.overwritten_mark(bottom, used_width).unzip();
        let height = mark_end.unwrap_or(bottom);
        let grid = group_element("log-grid").with_children([table, lines, footer]);
        GridPicture {
            element: grid.with_children(mark),
            size: Size::new(self.options.width, height),
            table_size: Size::new(used_width, height.max(rows_end + reserved)),
            key: self.key(),
        }
    }

    /// Returns the area of a cell in the row with index `row`.
    fn area(&self, placed: &Placed<'_>, column: u32, row: usize) -> Rect {
        let x = placed.left + placed.across * (f64::from(column) + 0.5) - self.gap.width / 2.0;
        let (width, height) = (placed.across, self.pitch.height);
        let half = Size::new(width - self.gap.width, height - self.gap.height).scaled_by(0.5);
        Rect::around(Point::new(x, self.top + height * row as f64 + half.height), half)
    }

    /// Returns the centre and the width of a group.
    fn span(&self, placed: &Placed<'_>) -> (f64, f64) {
        let width = placed.across * column_count(placed.group) as f64;
        (placed.left + (width - self.gap.width) / 2.0, width)
    }

    fn row_of(&self, process: u32) -> Option<usize> {
        self.grid.rows.iter().position(|row| row.process == process)
    }

    /// True if other groups are in focus, and this one is not and has no outcome.
    fn is_dimmed(&self, group: &GridGroup) -> bool {
        let focus = self.options.focus;
        group.quorums.iter().all(|quorum| quorum.outcome.is_none())
            && !is_in_focus(group, focus)
            && self.groups.iter().any(|it| is_in_focus(it.group, focus))
    }

    fn header(&self) -> SvgElement {
        let corner = &self.grid.corner;
        let shown = if text_width(corner, FONT_SIZE) + 6.0 < self.left { corner } else { "" };
        let name = match corner.is_empty() {
            true => say!(self.options.language, "Process", "进程"),
            false => corner.clone(),
        };
        let first = text_element("index-title", Point::new(self.left - 8.0, 12.0), shown);
        let mut header = group_element("")
            .with_attribute("role", "row")
            .with_children([with_role(first, "columnheader", &name)]);
        let mut free_from = self.left - 6.0;
        for placed in &self.groups {
            let GridGroup { title, subtitle, columns, .. } = placed.group;
            let (x, width) = self.span(placed);
            let mut above = Vec::new();
            // The titles of narrow columns take turns.
            let half = text_width(title, FONT_SIZE) / 2.0;
            if column_count(placed.group) > 1 {
                above.extend(fitted("group-title", title, Point::new(x, 12.0), width));
            } else if x - half >= free_from {
                free_from = x + half + 3.0;
                above.push(text_element("index", Point::new(x, 12.0), title.as_str()));
            }
            let second_line = Point::new(x, 28.0);
            above.extend(subtitle.iter().map(|it| self.remark(it, second_line, width + 6.0)));
            if placed.folded > 0 {
                above.push(self.fold_mark(placed));
            }
            let spoken_subtitle = subtitle.as_ref().map_or_default(|it| self.spoken(it));
            for column in 0..column_count(placed.group) {
                let name = columns.get(column).map_or("", String::as_str);
                let at = Point::new(self.area(placed, column as u32, 0).centre().x, self.top - 9.0);
                let parts = [title.as_str(), spoken_subtitle.as_str(), name];
                let parts: Vec<&str> = parts.into_iter().filter(|it| !it.is_empty()).collect();
                let cell = with_role(group_element(""), "columnheader", &parts.join(", "))
                    .with_children(std::mem::take(&mut above))
                    .with_children(fitted("column-title", name, at, self.pitch.width));
                header.children.push(cell);
            }
        }
        header
    }

    /// Returns a remark as a screen reader says it, with the value of its badge.
    fn spoken(&self, GridRemark { text, mark, .. }: &GridRemark) -> String {
        match mark {
            Some(value) => format!("{text} {}", value_name(self.options.values, *value)),
            None => text.clone(),
        }
    }

    fn fold_mark(&self, placed: &Placed<'_>) -> SvgElement {
        let count = placed.folded;
        let about = say!(self.options.language, "{count} more not shown", "另有 {count} 组未显示");
        let x = placed.left - (GROUP_GAP + self.gap.width) / 2.0;
        let bottom = self.top + self.pitch.height * self.grid.rows.len() as f64 - self.gap.height;
        let line = path_element("fold", line_path(Point::new(x, self.top), Point::new(x, bottom)));
        group_element("").with_children([tooltip_element(about), line])
    }

    /// Draws a line of text and its badge, centred at `at`.
    fn remark(&self, remark: &GridRemark, Point { x, y }: Point, room: f64) -> SvgElement {
        let is_boxed = matches!(remark.tone, LabelTone::Final | LabelTone::Fault);
        let badge = if remark.mark.is_some() { 25.0 } else { 0.0 };
        let room = room - badge - if is_boxed { 12.0 } else { 0.0 };
        let measure = if remark.tone == LabelTone::Plain { text_width } else { bold_width };
        let size = (room / measure(&remark.text, 1.0)).clamp(MIN_FONT_SIZE, FONT_SIZE).floor();
        let width = measure(&remark.text, size);
        let frame = Rect::from_centre(Point::new(x, y), (width + badge) / 2.0 + 6.0, 10.0);
        let baseline = Point::new(x - badge / 2.0, y + size * 0.35);
        let text = text_element("remark-text", baseline, &remark.text);
        let at = Point::new(x + (width + badge) / 2.0 - 8.0, y);
        let mark = remark.mark.map(|it| draw_value_badge(self.options.values, it, at, 8.0, false));
        group_element("remark")
            .with_class(tone_class(remark.tone))
            .with_children(is_boxed.then(|| rect_element("remark-box", frame, 6.0)))
            .with_children([text.with_attribute("font-size", size)])
            .with_children(mark)
    }

    /// Draws the remarks below the groups from `top` downwards. Also returns their lower edge.
    fn footer(&self, top: f64) -> (SvgElement, f64) {
        let (mut footer, mut bottom) = (group_element(""), top);
        for placed in &self.groups {
            let (x, width) = self.span(placed);
            let mut y = top;
            for remark in &placed.group.footer {
                let fits = remark.mark.is_some() || bold_width(&remark.text, 10.0) <= width;
                let lines = match fits {
                    true => vec![remark.text.clone()],
                    false => wrap_text(&remark.text, 10.0, width),
                };
                for text in lines {
                    let line = GridRemark { text, ..remark.clone() };
                    footer.children.push(self.remark(&line, Point::new(x, y + 11.0), width + 4.0));
                    y += LINE_HEIGHT + 3.0;
                }
            }
            bottom = bottom.max(y + 4.0 * f64::from(y > top));
        }
        (footer, bottom)
    }

    /// Outlines each run of adjacent members, joins the outlines along their left sides, and writes
    /// the quorum's title on the last.
    fn quorum(&self, placed: &Placed<'_>, quorum: &GridQuorum) -> SvgElement {
        let mut rows: Vec<usize> = quorum.members.iter().filter_map(|p| self.row_of(*p)).collect();
        rows.compact_sort();

        let margin = (self.gap.height / 2.0 - 1.0).min(self.gap.width / 2.0);
        let around = |run: &[usize]| {
            let [first, last] =
                [run[0], run[run.len() - 1]].map(|row| self.area(placed, quorum.column, row));
            Rect { min: first.min, max: last.max }.grown_by(margin)
        };
        let runs: Vec<Rect> = rows.chunk_by(|a, b| a + 1 == *b).map(around).collect();
        let joins = runs.array_windows().map(|&[a, b]| {
            let top = Point::new(a.min.x, a.max.y - QUORUM_RADIUS);
            path_element("", line_path(top, Point::new(top.x, b.min.y + QUORUM_RADIUS)))
        });

        // On one part of a divided outline, the bare title would seem to be about that part.
        let (name, count, all) = (&self.grid.quorum_title, rows.len(), self.grid.rows.len());
        let counted =
            say!(self.options.language, "{name}: {count} of {all}", "{name}：{count}/{all}");
        let is_counted = runs.len() > 1 && text_width(&counted, MIN_FONT_SIZE) <= placed.across;
        let title = if is_counted { &counted } else { name };
        let half = text_width(title, MIN_FONT_SIZE) / 2.0 + 2.0;
        let title = runs.last().filter(|_| !name.is_empty()).map(|run| {
            let Point { x, y } = Point::new(run.centre().x, run.max.y);
            let text = text_element("", Point::new(x, y + 3.2), title);
            group_element("outline-title").with_children([
                rect_element("", Rect::from_centre(Point::new(x, y), half, 5.5), 4.0),
                text.with_attribute("font-size", MIN_FONT_SIZE as u32),
            ])
        });
        group_element("quorum")
            .with_class_if(quorum.outcome.is_some(), "final")
            .with_class_if(quorum.is_conflict, "wrong")
            .with_class_if(self.is_dimmed(placed.group), "dimmed")
            .with_children(runs.iter().map(|run| rect_element("", *run, QUORUM_RADIUS)))
            .with_children(joins)
            .with_children(title)
    }

    fn link(&self, link: &GridLink) -> Option<SvgElement> {
        let area = |(id, column, process): (u32, u32, u32)| {
            let placed = self.groups.iter().find(|placed| placed.group.id == id)?;
            Some(self.area(placed, column, self.row_of(process)?))
        };
        let (from, to) = (area(link.from)?, area(link.to)?);
        let tip = Point::new(to.min.x + 4.0, to.centre().y);
        // A link that passes other cells runs along the gap below them.
        let is_direct = to.min.x - from.max.x < self.pitch.width;
        let start = Point::new(from.max.x, from.centre().y);
        let turn = to.min.x - self.gap.width;
        let mut corners = vec![start];
        if is_direct {
            corners.extend([start.y, tip.y].map(|y| Point::new(turn.max(start.x), y)));
        } else {
            let (out, below) = (start.x + self.gap.width / 2.0, from.max.y + self.gap.height / 2.0);
            corners.extend([start.y, below].map(|y| Point::new(out, y)));
            corners.extend([below, tip.y].map(|y| Point::new(turn, y)));
        }
        corners.push(tip);
        let line: String = corners.array_windows().map(|&[a, b]| line_path(a, b)).collect();
        let head = arrowhead(Point::new(tip.x - 10.0, tip.y), tip, 7.0);
        let parts = [path_element("link-line", line), path_element("link-head", head)];
        Some(group_element("grid-link").with_class(tone_class(link.tone)).with_children(parts))
    }

    fn placeholder(&self) -> Vec<SvgElement> {
        let text = if self.groups.is_empty() { self.grid.placeholder.as_str() } else { "" };
        let lines = wrap_text(text, FONT_SIZE, self.options.width - self.left - 16.0);
        let at =
            |nth: usize| Point::new(self.left + 8.0, self.top + LINE_HEIGHT * (nth + 1) as f64);
        (0..).zip(lines).map(|(nth, line)| text_element("placeholder", at(nth), line)).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn folding_keeps_the_outcome_and_the_latest_groups() {
        let mut grid = GridView::new("", 0..3);
        for id in 0..9 {
            grid.group(id, || GridGroup {
                columns: vec![String::new(); 2],
                ..GridGroup::default()
            });
        }
        assert_eq!(choose_groups(&grid, 320.0, &[]), [6, 7, 8]);
        let outcome = Some("chosen".to_owned());
        grid.groups[2].quorums.push(GridQuorum { outcome, step: 5, ..GridQuorum::default() });
        assert_eq!(choose_groups(&grid, 320.0, &[]), [2, 7, 8]);
        grid.groups[0].quorums.push(GridQuorum { step: 3, ..GridQuorum::default() });
        assert_eq!(choose_groups(&grid, 320.0, &[3]), [0, 2, 8]);
        assert_eq!(choose_groups(&grid, 10.0, &[3]), [8]);
    }
}
