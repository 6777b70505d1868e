//! Chooses the columns that identify students, by their titles and by their values.

use super::folding::normalize_text;
use super::header::{Header, is_time};
use super::ids::{Id, IdKind, has_digit, is_number, is_placeholder, is_rounded};
use super::links::{self, FoundLink, LinkKind};
use super::names::{canonical_name, count_people, is_han, is_same_name};
use super::table::{Cell, MissingColumn, Row, StudentRow};
use super::titles::{ColumnRole, name_columns};
use bivalent_wire::say;
use bivalent_wire::words::{Language, clip, list};
use std::collections::{BTreeMap, BTreeSet};

/// The number of rows from which the contents of a column are inferred.
const SAMPLE: usize = 2000;

/// The columns named by `--name` and `--id`, each by its title or number.
#[derive(Clone, Copy)]
pub struct ChosenColumns<'a> {
    pub name: Option<&'a str>,
    pub id: Option<&'a str>,
}

/// How a table was understood.
#[derive(Debug, Default)]
pub struct Layout {
    header_lines: Vec<usize>,
    pub titles: Vec<String>,
    names: Vec<usize>,
    ids: Vec<(usize, IdKind)>,
    /// The columns of identifiers that `--id` overrides.
    aliases: Vec<(usize, IdKind)>,
    answers: Vec<usize>,
    /// Columns that are titled as identifiers, but in which different students have one value.
    ignored: Vec<usize>,
    /// A column of student numbers in which a spreadsheet has dropped digits.
    rounded: Option<usize>,
    /// Columns that would identify the students, but do not tell them apart.
    ambiguous: Vec<usize>,
    /// True if the table is a list of students, even if it has no links.
    pub lists_students: bool,
}

impl Layout {
    fn labels(&self, columns: &[usize], language: Language) -> String {
        let label = |column: &usize| match (column + 1, clip(&self.titles[*column])) {
            (number, title) if title.is_empty() => {
                say!(language, "column {number}", "第 {number} 列")
            }
            (number, title) => {
                say!(language, "\"{title}\" (column {number})", "“{title}”（第 {number} 列）")
            }
        };
        match columns {
            [] => say!(language, "none", "无"),
            _ => list(language, columns.iter().map(label)),
        }
    }

    /// True if a column holds the solutions, or if the output repeats it as the name or the id.
    pub fn is_in_output(&self, column: usize, has_ids: bool) -> bool {
        let is_only_id = matches!(self.ids[..], [(only, _)] if only == column);
        self.answers.contains(&column) || self.names == [column] || has_ids && is_only_id
    }

    /// Reports the header and the columns that were chosen, in a few lines.
    pub fn describe(&self, file: &str, language: Language) -> Vec<String> {
        let titles = self.titles.iter().filter(|title| !title.is_empty()).map(|title| clip(title));
        let titles = titles.collect::<Vec<_>>().join(" | ");
        let lines = list(language, &self.header_lines);
        let ids: Vec<usize> = self.ids.iter().map(|(column, _)| *column).collect();
        let [names, ids, answers] =
            [&self.names, &ids, &self.answers].map(|columns| self.labels(columns, language));
        let mut report = vec![
            match self.header_lines.len() {
                0 => say!(language, "{file}: no header row", "{file}：没有表头"),
                count => {
                    let line = if count == 1 { "line" } else { "lines" };
                    say!(
                        language,
                        "{file}: header in {line} {lines}: {titles}",
                        "{file}：表头在第 {lines} 行：{titles}"
                    )
                }
            },
            say!(
                language,
                "{file}: name: {names}; id: {ids}; solutions: {answers}",
                "{file}：姓名：{names}；学号或账号：{ids}；解答：{answers}"
            ),
        ];
        if !self.ignored.is_empty() {
            let columns = self.labels(&self.ignored, language);
            report.push(say!(
                language,
                "{file}: ignored {columns}, in which different students have the same value",
                "{file}：已忽略{columns}，因为其中不同的学生有相同的值"
            ));
        }
        if let Some(column) = self.rounded {
            let column = self.labels(&[column], language);
            report.push(say!(
                language,
                "{file}: ignored numbers such as 2.026E+11 in {column}, which a spreadsheet has rounded; export the column as text",
                "{file}：已忽略{column}中形如 2.026E+11 的数字，它们被电子表格舍入了；请将该列导出为文本"
            ));
        }
        report
    }

    /// Returns the reason why the table's rows cannot be totalled, if there is one.
    pub fn refusal(&self, file: &str, language: Language) -> Option<String> {
        let columns = self.labels(&self.ambiguous, language);
        let all = (1..).zip(&self.titles).map(|(number, it)| format!("{number} {}", clip(it)));
        let all = all.map(|it| it.trim_end().to_owned()).collect::<Vec<_>>().join(", ");
        (!self.ambiguous.is_empty()).then(|| {
            say!(
                language,
                "{file}: the values in {columns} do not tell students apart; choose columns with --id and --name from: {all}",
                "{file}：{columns}中的值无法区分学生；请用 --id 和 --name 从这些列中选择：{all}"
            )
        })
    }
}

/// The first rows of a table, by column.
struct Sample<'a> {
    header: &'a Header,
    /// The columns that have text and no solutions, each with its non-empty cells by row.
    columns: BTreeMap<usize, BTreeMap<usize, &'a str>>,
    /// The signature of each row's first signed solution; empty if there is none.
    signatures: Vec<String>,
}

impl<'a> Sample<'a> {
    fn new(header: &'a Header, rows: &'a [Row]) -> Self {
        let rows = &rows[..rows.len().min(SAMPLE)];
        let mut columns: BTreeMap<usize, BTreeMap<usize, &str>> = BTreeMap::new();
        for (nth, row) in rows.iter().enumerate() {
            for column in (0..row.cells.len()).filter(|it| !is_answer(header, *it)) {
                if !is_placeholder(row.text(column)) {
                    columns.entry(column).or_default().insert(nth, row.text(column));
                }
            }
        }
        let signature = |row: &Row| {
            let mut all = row.cells.iter().flat_map(|cell| &cell.links);
            all.find_map(|found| links::signature(&found.link)).unwrap_or_default()
        };
        Self { header, columns, signatures: rows.iter().map(signature).collect() }
    }

    fn role(&self, column: usize) -> ColumnRole {
        self.header.roles[column]
    }

    fn values(&self, column: usize) -> impl Iterator<Item = &'a str> {
        self.columns.get(&column).into_iter().flat_map(|cells| cells.values().copied())
    }

    /// True if most values of a column pass a test.
    fn mostly(&self, column: usize, test: impl Fn(&str) -> bool) -> bool {
        self.values(column).filter(|text| test(text)).count() * 2 > self.values(column).count()
    }

    fn distinct(&self, column: usize) -> usize {
        self.values(column).map(canonical_name).collect::<BTreeSet<_>>().len()
    }

    /// Returns the text of `columns` in each row.
    fn texts(&self, columns: &[usize]) -> Vec<String> {
        let text = |row: usize| {
            let cells = columns.iter().filter_map(|it| self.columns.get(it)?.get(&row).copied());
            cells.collect::<Vec<_>>().join(" ")
        };
        (0..self.signatures.len()).map(text).collect()
    }

    /// True if at least half of the signed solutions are signed with the value of this column.
    fn matches_signatures(&self, column: usize) -> bool {
        let cells = self.columns.get(&column).into_iter().flatten();
        let is_signed = |(row, text): &(&usize, &&str)| {
            let signed = &self.signatures[**row];
            let is_number = |id: &Id| Id::read(text, &id.kind).is_some_and(|it| it.key == id.key);
            canonical_name(text) == canonical_name(signed)
                || text.len() > 3 && is_same_name(text, signed)
                || Id::split_from_name(signed).1.iter().any(is_number)
        };
        let matches = cells.filter(is_signed).count();
        matches > 0 && matches * 2 >= self.signatures.iter().filter(|it| !it.is_empty()).count()
    }

    /// True if a column numbers the rows, as the "ID" of Microsoft Forms does.
    fn is_counter(&self, column: usize) -> bool {
        let number = |text| Id::read(text, &IdKind::Number)?.key.parse::<usize>().ok();
        let Some(all) = self.values(column).map(number).collect::<Option<Vec<_>>>() else {
            return false;
        };
        let is_dense = all.iter().all(|number| *number <= 2 * all.len());
        let is_sorted = all.is_sorted() || all.iter().rev().is_sorted();
        all.iter().any(|number| *number < 1000)
            && self.distinct(column) == all.len()
            && (is_dense || is_sorted)
    }

    /// Returns the columns of identifiers, the likeliest student number first. Each comes with
    /// whether its title says what it is.
    fn id_columns(&self) -> Vec<(usize, IdKind, bool)> {
        use ColumnRole::{Answer, Email, StudentNumber, Unknown, UserName};
        let mut found = Vec::new();
        for column in self.columns.keys().copied() {
            let role = self.role(column);
            let is_untitled = matches!(role, Unknown | Answer);
            let is_email = self.mostly(column, |it| it.len() < 100 && Id::email(it).is_some());
            let has_digits = self.mostly(column, has_digit);
            let has_numbers = self.mostly(column, is_number);
            let (rank, kind) = match role {
                Email => (5, IdKind::Email),
                _ if is_email
                    && (is_untitled
                        || matches!(role, StudentNumber | UserName | ColumnRole::Id)) =>
                {
                    (5, IdKind::Email)
                }
                StudentNumber => (0, IdKind::Number),
                UserName if has_numbers => (2, IdKind::Number),
                UserName => (6, self.own_kind(column)),
                ColumnRole::Id if has_digits && !self.is_counter(column) => (3, IdKind::Number),
                _ if is_untitled && has_digits && self.matches_signatures(column) => {
                    (1, IdKind::Number)
                }
                _ if is_untitled && has_numbers => (4, IdKind::Number),
                _ => continue,
            };
            let is_titled = is_email || matches!(role, StudentNumber | UserName | Email);
            found.push((rank, column, kind, is_titled || has_numbers && role == ColumnRole::Id));
        }
        found.sort();
        found.into_iter().map(|(_, column, kind, is_titled)| (column, kind, is_titled)).collect()
    }

    fn own_kind(&self, column: usize) -> IdKind {
        IdKind::Other(normalize_text(self.header.title(column)))
    }

    /// Returns the columns whose titles say that they hold the name.
    fn titled_names(&self) -> Vec<usize> {
        use ColumnRole::{FamilyName, FullName, GivenName, Name};
        let titled = self.columns.iter().map(|(at, cells)| (*at, self.role(*at), cells.len()));
        let titled: Vec<_> =
            titled.filter(|it| matches!(it.1, FamilyName | FullName | GivenName | Name)).collect();
        // Forms have columns for the names of signed-in users, which may be almost empty.
        let most = titled.iter().map(|it| it.2).max().unwrap_or(0);
        let filled = titled.iter().filter(|it| it.2 * 2 > most).map(|it| (it.0, it.1));
        name_columns(&filled.collect::<Vec<_>>())
    }

    fn has_names(&self, column: usize) -> bool {
        self.mostly(column, looks_like_name)
    }

    /// Returns the column that most resembles the students' names, other than those in `taken`.
    fn guess_name(&self, taken: &[usize]) -> Option<usize> {
        use ColumnRole::{Answer, OtherName, Unknown};
        let is_short = |text: &str| text.split_whitespace().count() <= 4 && !is_time(text);
        let rank = |column: usize| {
            let is_signed = self.matches_signatures(column);
            let is_filled = self.values(column).count() * 2 > self.signatures.len();
            let is_plausible = matches!(self.role(column), OtherName | Unknown | Answer)
                && is_filled
                && self.mostly(column, is_short)
                && (!self.is_counter(column) || self.columns.len() == 1);
            let is_titled = self.role(column) == OtherName;
            (is_signed || is_plausible).then(|| {
                ((is_signed, self.has_names(column), self.distinct(column), is_titled), column)
            })
        };
        let free = self.columns.keys().copied().filter(|column| !taken.contains(column));
        free.rev().filter_map(rank).max_by_key(|(rank, _)| *rank).map(|(_, column)| column)
    }

    /// True if the rows that have one value in `keys` come from one person, as far as the names in
    /// `witnesses` or else the signatures show. A titled column may have a few typing errors.
    fn tells_apart(&self, keys: &[String], witnesses: &[String], is_titled: bool) -> bool {
        // A signature that occurs with several values was copied.
        let mut values: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
        for (key, signed) in keys.iter().zip(&self.signatures) {
            values.entry(signed).or_default().insert(key);
        }
        let mut groups: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
        for ((key, name), signed) in keys.iter().zip(witnesses).zip(&self.signatures) {
            let is_signed = name.is_empty() && values[signed.as_str()].len() == 1;
            groups.entry(key).or_default().insert(if is_signed { signed } else { name });
        }
        groups.remove("");
        let people = groups.values().map(|names| count_people(names.iter().copied()).max(1));
        let merged = people.sum::<usize>() - groups.len();
        match is_titled {
            true => merged < 2 || merged * 3 <= groups.len(),
            false => merged * 10 <= groups.len(),
        }
    }

    fn keys(&self, column: usize, kind: &IdKind) -> Vec<String> {
        let key = |text: &String| Id::read(text, kind).map_or_default(|id| id.key);
        self.texts(&[column]).iter().map(key).collect()
    }
}

/// True for a few capitalised words, or a few Chinese characters.
fn looks_like_name(text: &str) -> bool {
    let words: Vec<&str> = text.split_whitespace().collect();
    let is_capitalised = |word: &&str| word.starts_with(char::is_uppercase);
    let is_chinese = (2..=4).contains(&text.chars().filter(|c| is_han(*c)).count());
    let is_written =
        words.first().is_some_and(is_capitalised) && words.last().is_some_and(is_capitalised);
    !has_digit(text) && words.len() <= 5 && (is_chinese || is_written)
}

fn is_answer(header: &Header, column: usize) -> bool {
    header.answers == Some(column) || header.has_solutions[column]
}

impl Layout {
    /// Chooses the columns of a table.
    ///
    /// # Errors
    /// Returns an error if a chosen column does not exist.
    pub fn choose(
        header: &Header,
        rows: &[Row],
        chosen: ChosenColumns,
    ) -> Result<Self, MissingColumn> {
        let all = || 0..header.roles.len();
        let titles: Vec<String> = all().map(|column| header.title(column).to_owned()).collect();
        let find = |column: &str| {
            let missing = || MissingColumn { column: column.to_owned(), titles: titles.clone() };
            header.find(column).ok_or_else(missing)
        };
        let (name, id) = (chosen.name.map(find).transpose()?, chosen.id.map(find).transpose()?);
        let answers = all().filter(|column| is_answer(header, *column)).collect();
        let mut layout =
            Self { header_lines: header.lines.clone(), titles, answers, ..Self::default() };
        let sample = Sample::new(header, rows);
        let candidates = sample.id_columns();
        let taken: Vec<usize> = candidates.iter().map(|it| it.0).chain(id).collect();
        let titled = sample.titled_names();
        let inferred = if titled.is_empty() {
            Vec::from_iter(sample.guess_name(&taken))
        } else {
            titled.clone()
        };
        // Only a column that is known to hold names can show that another one merges students.
        let is_known =
            |column: &usize| sample.has_names(*column) || sample.matches_signatures(*column);
        let known =
            if !titled.is_empty() || inferred.iter().all(is_known) { &inferred[..] } else { &[] };
        layout.names = name.map_or_else(|| inferred.clone(), |name| vec![name]);
        let witnesses = if name.is_some() { layout.names.clone() } else { known.to_vec() };
        layout.choose_ids(&sample, candidates, id, &witnesses);
        let has_ids = !layout.ids.is_empty();
        layout.lists_students = has_ids
            || !header.lines.is_empty()
                && !layout.names.is_empty()
                && (!titled.is_empty() || name.is_some() || header.answers.is_some());
        if has_ids && name.is_none() && titled.is_empty() {
            // A guessed name is only a label here, and a wrong one would mislead.
            let students = layout.ids.iter().map(|it| sample.distinct(it.0)).max().unwrap_or(0);
            layout.names.retain(|it| known.contains(it) && sample.distinct(*it) * 2 > students);
        }
        if !has_ids && id.is_none() {
            layout.ambiguous = ambiguous_names(&sample, &layout, name, known);
        }
        Ok(layout)
    }

    fn choose_ids(
        &mut self,
        sample: &Sample,
        mut candidates: Vec<(usize, IdKind, bool)>,
        chosen: Option<usize>,
        names: &[usize],
    ) {
        let emails = candidates.iter().find(|it| it.1 == IdKind::Email).map(|it| it.0);
        let tells_apart = |column: usize, kind: &IdKind, is_titled: bool| {
            let emails = Vec::from_iter(emails.filter(|it| *it != column));
            let witnesses = sample.texts(if names.is_empty() { &emails } else { names });
            sample.tells_apart(&sample.keys(column, kind), &witnesses, is_titled)
        };
        if let Some(column) = chosen {
            let is_titled = candidates.iter().any(|it| it.0 == column && it.2);
            let keys = sample.keys(column, &IdKind::Number);
            self.rounded = sample.values(column).any(is_rounded).then_some(column);
            let is_empty = !keys.is_empty() && keys.iter().all(String::is_empty);
            match !is_empty && tells_apart(column, &IdKind::Number, is_titled) {
                true => self.ids.push((column, IdKind::Number)),
                false => self.ambiguous.push(column),
            }
            candidates.retain(|it| it.0 != column);
            self.aliases = candidates.into_iter().map(|(column, kind, _)| (column, kind)).collect();
            return;
        }
        for (column, kind, is_titled) in candidates {
            let has_number = self.ids.iter().any(|(_, kind)| *kind == IdKind::Number);
            if sample.values(column).any(is_rounded) {
                self.rounded = Some(column);
            }
            if sample.keys(column, &kind).iter().all(String::is_empty) {
                continue;
            }
            if !tells_apart(column, &kind, is_titled) {
                self.ignored.extend(is_titled.then_some(column));
            } else if kind != IdKind::Number || !has_number {
                self.ids.push((column, kind));
            } else if sample.role(column).identifies_student() {
                self.ids.push((column, sample.own_kind(column)));
            }
        }
        self.ids.sort();
    }

    pub fn entry(&self, row: Row) -> StudentRow {
        let Self { names, ids, aliases, answers, .. } = self;
        let name = names.iter().map(|column| row.text(*column)).filter(|it| !is_placeholder(it));
        let name = name.flat_map(str::split_whitespace).collect::<Vec<_>>().join(" ");
        let read = |columns: &[(usize, IdKind)]| {
            columns.iter().filter_map(|(at, kind)| Id::read(row.text(*at), kind)).collect()
        };
        let (ids, aliases) = (read(ids), read(aliases));
        let mut entry = StudentRow { line: row.line, name, ids, aliases, ..StudentRow::default() };
        let has_solution = row.cells.iter().any(|cell| cell.has(LinkKind::Solution));
        for (column, Cell { text, links }) in row.cells.into_iter().enumerate() {
            let is_answer = answers.binary_search(&column).is_ok();
            entry.texts.extend((!text.is_empty()).then(|| (column, text.clone())));
            if links.is_empty() {
                entry.has_text |= is_answer && !is_placeholder(&text);
                entry.other_cells.extend((!text.is_empty()).then_some(text));
            }
            // Reports repeat the question, with the link of the task, in every row.
            let is_handed_in =
                |it: &FoundLink| it.kind != LinkKind::Task || is_answer && !has_solution;
            entry.links.extend(links.into_iter().filter(is_handed_in).map(|found| found.link));
        }
        entry
    }
}

/// Checks a table without identifiers. Returns the columns that fail to tell its students apart.
/// `known` are the columns that are known to hold names.
fn ambiguous_names(
    sample: &Sample,
    layout: &Layout,
    chosen: Option<usize>,
    known: &[usize],
) -> Vec<usize> {
    use ColumnRole::{FamilyName, FullName, GivenName, Name, Time};
    let Some(&first) = layout.names.first() else {
        // The signatures identify the students, if there are enough of them.
        let has_text = |it: &usize| sample.role(*it) != Time && !sample.mostly(*it, is_time);
        let is_unsigned = sample.signatures.len() > 1 && sample.signatures.contains(&String::new());
        let columns = sample.columns.keys().copied().filter(|it| is_unsigned && has_text(it));
        return columns.collect();
    };
    let keys: Vec<String> =
        sample.texts(&layout.names).iter().map(|it| canonical_name(it)).collect();
    let is_signed = sample.matches_signatures(first);
    let has_codes = sample.mostly(first, |text| has_digit(text) && text.len() < 5);
    let is_titled = is_signed
        || !has_codes && matches!(sample.role(first), FamilyName | FullName | GivenName | Name);
    let others = if is_titled || known == layout.names { &[] } else { known };
    let (rows, distinct) = (sample.values(first).count(), sample.distinct(first));
    // Without a title or signatures, repeated values may be groups as well as second attempts.
    let is_repetitive = distinct < rows && (distinct * 2 <= rows || has_codes);
    let is_unsure = chosen.is_none() && !is_titled && is_repetitive;
    match is_unsure || !sample.tells_apart(&keys, &sample.texts(others), is_titled) {
        true => layout.names.clone(),
        false => Vec::new(),
    }
}
