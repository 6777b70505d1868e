//! Separates the header of a table from the rows of students.

use super::folding::normalize_text;
use super::ids::{Id, has_digit, is_number};
use super::links::LinkKind;
use super::table::{Cell, Row};
use super::titles::ColumnRole;

/// The maximum number of rows of a header, and of rows in which the header of a table without links
/// is sought.
const MAX_ROWS: usize = 20;

/// The starts of cells in rows that platforms add below the titles or at the end: those of
/// Qualtrics, SurveyMonkey, Canvas and Moodle.
const FILLERS: [&str; 5] = [
    "{\"importid\"",
    "open-ended response",
    "points possible",
    "manual posting",
    "overall average",
];

/// The labels of a row that sums up the others.
const SUMMARIES: [&str; 12] = [
    "total",
    "totals",
    "grand total",
    "average",
    "合计",
    "总计",
    "总分",
    "平均",
    "平均分",
    "合計",
    "總計",
    "總分",
];

/// The header of a table. It has no lines if the table starts with a student.
#[derive(Default)]
pub struct Header {
    pub lines: Vec<usize>,
    /// The titles of each column, from the top.
    titles: Vec<Vec<String>>,
    pub roles: Vec<ColumnRole>,
    /// The column with the most solutions.
    pub answers: Option<usize>,
    /// The columns with any solution.
    pub has_solutions: Vec<bool>,
}

impl Header {
    /// Removes everything but the students from `rows`, and returns the header.
    pub fn take(rows: &mut Vec<Row>) -> Self {
        let width = rows.iter().map(|row| row.cells.len()).max().unwrap_or(0);
        let mut header = Self { titles: vec![Vec::new(); width], ..Self::default() };
        header.find_answers(rows);
        let (head, mut end) = find_titles(rows, header.answers, width);
        if let Some(head) = head {
            let limit = rows.len().min(head + MAX_ROWS);
            while end < limit && continues(&rows[end..], &header) {
                end += 1;
            }
            for row in &rows[head..end] {
                header.lines.push(row.line);
                let has_titles = !has_filler(row);
                for (titles, cell) in header.titles.iter_mut().zip(&row.cells) {
                    titles.extend(Some(cell.title()).filter(|it| has_titles && !it.is_empty()));
                }
            }
        }
        rows.drain(..end);
        let role = |titles: &Vec<String>| {
            let mut roles = titles.iter().rev().map(|title| ColumnRole::from_title(title));
            roles.find(|role| *role != ColumnRole::Unknown).unwrap_or(ColumnRole::Unknown)
        };
        header.roles = header.titles.iter().map(role).collect();
        rows.retain(|row| !header.is_repeated_by(row) && !is_summary(row));
        for (cell, role) in rows.iter_mut().flat_map(|row| row.cells.iter_mut().zip(&header.roles))
        {
            if *role == ColumnRole::RightAnswer {
                *cell = Cell::default();
            }
        }
        header.find_answers(rows);
        let titled = || header.roles.iter().rposition(|role| *role == ColumnRole::Answer);
        header.answers = header.answers.or_else(titled);
        header
    }

    /// Returns the most specific title of a column; empty if it has none.
    pub fn title(&self, column: usize) -> &str {
        self.titles[column].last().map_or("", String::as_str)
    }

    /// Finds a column by any of its titles, or by its number.
    pub fn find(&self, column: &str) -> Option<usize> {
        let wanted = normalize_text(column.trim());
        let has_title = |titles: &Vec<String>| titles.iter().any(|it| normalize_text(it) == wanted);
        let by_number = || wanted.parse::<usize>().ok()?.checked_sub(1);
        self.titles
            .iter()
            .position(has_title)
            .or_else(by_number)
            .filter(|it| *it < self.roles.len())
    }

    fn find_answers(&mut self, rows: &[Row]) {
        let mut counts = vec![(0, 0); self.titles.len()];
        for (column, cell) in rows.iter().flat_map(|row| row.cells.iter().enumerate()) {
            counts[column].0 += usize::from(cell.has(LinkKind::Solution));
            counts[column].1 += usize::from(!cell.links.is_empty());
        }
        let linked = (0..counts.len()).filter(|it| counts[*it].1 > 0);
        self.answers = linked.rev().max_by_key(|it| counts[*it]);
        self.has_solutions = counts.iter().map(|(solutions, _)| *solutions > 0).collect();
    }

    /// True for a row that a platform adds, and for the titles of a second export that was appended.
    fn is_repeated_by(&self, row: &Row) -> bool {
        let mut filled = row.cells.iter().zip(&self.titles).filter(|(cell, _)| cell.is_filled());
        let is_title = |(cell, titles): (&Cell, &Vec<String>)| titles.contains(&cell.title());
        !self.lines.is_empty()
            && has_no_submission(row)
            && (has_filler(row) || filled.all(is_title))
    }
}

fn is_summary(row: &Row) -> bool {
    let first = row.cells.iter().find(|cell| cell.is_filled());
    let label = first.map_or("", |cell| cell.text.trim_end_matches([':', '：']));
    has_no_submission(row) && SUMMARIES.iter().any(|it| it.eq_ignore_ascii_case(label))
}

fn is_filler(text: &str) -> bool {
    let starts = |filler: &&str| {
        text.get(..filler.len()).is_some_and(|start| start.eq_ignore_ascii_case(filler))
    };
    FILLERS.iter().any(starts)
}

fn has_filler(row: &Row) -> bool {
    row.cells.iter().any(|cell| is_filler(&cell.text))
}

fn has_no_submission(row: &Row) -> bool {
    row.cells.iter().all(|cell| cell.links.is_empty() || cell.is_question())
}

/// True if a cell holds a student number, an email address or a time, which no title does.
fn is_value(text: &str) -> bool {
    is_number(text) || Id::email(text).is_some() && !text.contains(' ') || is_time(text)
}

pub fn is_time(text: &str) -> bool {
    let is_clock = |it: &[u8; 3]| matches!(it, [b'0'..=b'9', b':', b'0'..=b'9']);
    text.starts_with(|c: char| c.is_ascii_digit()) && text.as_bytes().array_windows().any(is_clock)
}

fn has_role(row: &Row, test: fn(ColumnRole) -> bool) -> bool {
    let is_title = |cell: &Cell| {
        let role = ColumnRole::from_title(&cell.text);
        // "Student 1" is a name, and "1. Name" a title.
        let is_name = role == ColumnRole::FullName && cell.text.ends_with(char::is_numeric);
        cell.links.is_empty() && !is_name && test(role)
    };
    let is_known = |cell: &&Cell| ColumnRole::from_title(&cell.text) != ColumnRole::Unknown;
    let values = row.cells.iter().filter(|cell| is_value(&cell.text)).count();
    row.cells.iter().any(is_title)
        && values < row.cells.iter().filter(|cell| !is_value(&cell.text)).filter(is_known).count()
}

/// True if the first of `rows` has words where the next ones have numbers, addresses or times.
fn contrasts(rows: &[Row]) -> bool {
    let is_typed = |column: usize| {
        let below = rows[1..].iter().take(MAX_ROWS).map(|row| row.text(column));
        let below: Vec<&str> = below.filter(|text| !text.is_empty()).collect();
        below.iter().filter(|text| is_value(text)).count() * 2 > below.len()
    };
    let is_word = |text: &str| text.contains(char::is_alphabetic) && !has_digit(text);
    let first = &rows[0];
    !first.cells.iter().any(|cell| is_value(&cell.text))
        && (0..first.cells.len()).any(|column| is_word(first.text(column)) && is_typed(column))
}

/// Returns the index of the first row of titles, if any, and the index of the row after it.
fn find_titles(rows: &[Row], answers: Option<usize>, width: usize) -> (Option<usize>, usize) {
    let first = |test: fn(&Cell) -> bool| rows.iter().position(|row| row.cells.iter().any(test));
    let first = first(|cell| cell.has(LinkKind::Solution))
        .or_else(|| first(|cell| !cell.links.is_empty()).map(|row| row + 1));
    let above = &rows[..first.unwrap_or(rows.len().min(MAX_ROWS))];
    let filled = |row: &Row| row.cells.iter().filter(|cell| cell.is_filled()).count();
    // A student who submitted nothing has an empty cell where a header row has a title.
    let titles_answers = |row: &Row| {
        filled(row) > 1
            && match answers {
                Some(answers) => row.cells.get(answers).is_some_and(Cell::is_filled),
                None => has_role(row, |role| role == ColumnRole::Answer),
            }
    };
    let is_known = |at: &usize| {
        let row = &rows[*at];
        has_role(row, ColumnRole::identifies_student)
            && (titles_answers(row) || filled(row) > 1 && contrasts(&rows[*at..]))
    };
    let is_plain = |at: &usize| {
        let row = &rows[*at];
        titles_answers(row)
            && has_no_submission(row)
            && !row.cells.iter().any(|cell| is_value(&cell.text))
    };
    // A class list may have nothing but a column of names.
    let is_list = |at: &usize| has_role(&rows[*at], ColumnRole::identifies_student);
    let candidates = || 0..above.len();
    let head = candidates().find(is_known).or_else(|| candidates().find(is_plain));
    let head = head
        .or_else(|| candidates().take(1).filter(|_| width > 1 || first.is_none()).find(is_list));
    let is_heading = |row: &&Row| {
        let is_alone = width > 1 && row.cells.len() == 1 && row.cells[0].links.is_empty();
        is_alone || filled(row) == 1 && row.cells.iter().any(Cell::is_question)
    };
    (head, head.map_or_else(|| above.iter().take_while(is_heading).count(), |head| head + 1))
}

/// True if the first of `rows`, which follows a row of titles, has titles too.
fn continues(rows: &[Row], header: &Header) -> bool {
    let (row, answers) = (&rows[0], header.answers);
    let is_titled = |column: usize| {
        Some(column) != answers && ColumnRole::from_title(row.text(column)).identifies_student()
    };
    let titles = (0..row.cells.len()).filter(|column| is_titled(*column)).count();
    // Qualtrics has the questions in its second row, and their internal names in the third.
    let precedes_ids = rows.get(1).is_some_and(|next| next.text(0).starts_with("{\""));
    // A title that spans the columns of several tasks has a title for each one below it.
    let filled = || (0..row.cells.len()).filter(|column| row.cells[*column].is_filled());
    let titles_tasks = filled().count() > 1 && filled().all(|column| header.has_solutions[column]);
    has_no_submission(row)
        && (has_filler(row)
            || titles_tasks
            || precedes_ids
            || has_role(row, ColumnRole::identifies_student) && (titles > 1 || contrasts(rows)))
}
