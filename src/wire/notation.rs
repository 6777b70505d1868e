//! Splits the notations of textbooks, which have one line per process, into rows and words.
//!
//! The text may come from a PDF, a Markdown table, a spreadsheet or a Chinese keyboard.

use crate::say;
use crate::words::{Language, Phrase, clip};
use std::collections::BTreeSet;

/// The maximum length of a text, in bytes.
pub const MAX_BYTES: usize = 64 * 1024;
/// The maximum length of the name of a process.
pub const MAX_NAME_CHARS: usize = 24;
const TAB_WIDTH: usize = 8;

/// A line that cannot be read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SyntaxError {
    pub line: usize,
    pub expected: Phrase,
    pub found: String,
}

/// Puts the line of an error before its reason, unless the error is about the whole text.
pub fn with_line(line: Option<u32>, reason: String, language: Language) -> String {
    match line {
        Some(line) => say!(language, "line {line}: {reason}", "第 {line} 行：{reason}"),
        None => reason,
    }
}

/// The unread part of a line.
#[derive(Clone, Copy)]
pub struct Scanner<'a> {
    pub line: usize,
    /// The number of characters before `rest`.
    pub column: usize,
    pub rest: &'a str,
}

impl<'a> Scanner<'a> {
    fn advance(&mut self, bytes: usize) -> &'a str {
        let (taken, rest) = self.rest.split_at(bytes);
        self.column += taken.chars().count();
        self.rest = rest;
        taken
    }

    pub fn take_while(&mut self, matches: impl Fn(char) -> bool) -> &'a str {
        self.advance(self.rest.find(|c| !matches(c)).unwrap_or(self.rest.len()))
    }

    /// Skips any of these characters.
    pub fn skip(&mut self, characters: &str) {
        self.take_while(|c| characters.contains(c));
    }

    /// Takes the first of `words` that comes next, in any case. Returns false if none does.
    pub fn take_any(&mut self, words: &[&str]) -> bool {
        let is_next = |word: &&&str| {
            self.rest.get(..word.len()).is_some_and(|it| it.eq_ignore_ascii_case(word))
        };
        words.iter().find(is_next).map(|word| self.advance(word.len())).is_some()
    }

    /// Takes a name or a number, without its quotes.
    pub fn word(&mut self) -> Option<&'a str> {
        self.skip("\"'");
        let digit_follows =
            |at: usize| self.rest[at + 1..].starts_with(|c: char| c.is_ascii_digit());
        let belongs = |&(at, c): &(usize, char)| match c {
            '-' => at == 0 && digit_follows(at),
            '.' => digit_follows(at),
            _ => c.is_alphanumeric() || "_⊥′".contains(c),
        };
        let end = self.rest.char_indices().find(|it| !belongs(it));
        let word = self.advance(end.map_or(self.rest.len(), |(at, _)| at));
        self.skip("\"");
        (!word.is_empty()).then_some(word)
    }

    /// Takes the spaces, punctuation and drawn lines between two entries.
    pub fn gap(&mut self) -> &'a str {
        self.take_while(|c| " ,;.、。…·-_|[]<>→▶►✓✗\"".contains(c))
    }

    /// Returns an error that quotes the next word.
    pub fn error(&self, expected: Phrase) -> SyntaxError {
        let found = clip(self.rest.split_whitespace().next().unwrap_or_default());
        SyntaxError { line: self.line, expected, found }
    }
}

/// Returns the text with plain characters in place of typographic ones, and without comments and
/// markup. Columns and line numbers stay the same. Text beyond [`MAX_BYTES`] is left out.
pub fn normalize(text: &str) -> String {
    let text = &text[..text.floor_char_boundary(MAX_BYTES)];
    let mut plain = String::new();
    for line in text.replace("\r\n", "\n").split(['\n', '\r']) {
        let mut column = 0;
        for c in line[..comment_start(line).unwrap_or(line.len())].chars() {
            let (c, count) = match c {
                '\t' => (' ', TAB_WIDTH - column % TAB_WIDTH),
                '\u{feff}' | '\u{200b}' | '*' | '`' | '$' => continue,
                '！'..='～' => (char::from((c as u32 - 0xfee0) as u8), 1),
                '₀'..='₉' => (char::from(b'0' + (c as u32 - '₀' as u32) as u8), 1),
                '–' | '—' | '−' | '─' => ('-', 1),
                '│' | '├' | '┤' => ('|', 1),
                '“' | '”' | '‘' | '’' | '\'' => ('"', 1),
                c if c.is_whitespace() => (' ', 1),
                c => (c, 1),
            };
            plain.extend(std::iter::repeat_n(c, count));
            column += count;
        }
        plain.push('\n');
    }
    plain
}

fn comment_start(line: &str) -> Option<usize> {
    // The sign in `Client #2:` belongs to the name.
    let name_end = line.find([':', '：']).unwrap_or(0);
    let is_name =
        |at: usize| at < name_end && line[at + 1..].starts_with(|c: char| c.is_ascii_digit());
    let hash = line.match_indices('#').map(|(at, _)| at).find(|at| !is_name(*at));
    [hash, line.find("//"), line.find('←')].into_iter().flatten().min()
}

/// Returns the rest of a line that begins with a number such as `7`, `7.`, `7:` or `(7)`.
pub fn after_line_number(line: &str) -> Option<&str> {
    let start = line.trim_start().trim_start_matches(['(', '"']);
    let rest = start.trim_start_matches(|c: char| c.is_ascii_digit());
    let is_number = rest.len() < start.len() && !rest.starts_with(char::is_alphanumeric);
    let after_sign = rest.strip_prefix(['.', ':', ')', '"', '、']);
    is_number.then(|| after_sign.or(rest.trim_start().strip_prefix("| ")).unwrap_or(rest))
}

/// One line, split into the name of a process and its entries.
#[derive(Clone, Copy)]
pub struct Row<'a> {
    /// Empty if the line begins with no name.
    pub name: &'a str,
    pub entries: Scanner<'a>,
    pub has_colon: bool,
}

/// Tests whether an entry of a notation comes next.
pub type IsEntry = fn(Scanner<'_>) -> bool;

impl<'a> Row<'a> {
    fn read(whole: Scanner<'a>, is_entry: IsEntry) -> Self {
        let mut start = whole;
        start.gap();
        let mut entries = start;
        let name = entries.take_while(|c| c.is_alphanumeric() || " _-".contains(c)).trim();
        if name.chars().count() <= MAX_NAME_CHARS && entries.take_any(&[":"]) {
            return Self { name, entries, has_colon: true };
        }
        // Without a colon, only the first cell of a table or a word like `A` or `S1` is a name.
        if whole.rest.contains("| ") && entries.rest.starts_with('|') && !is_entry(start) {
            return Self { name, entries, has_colon: false };
        }
        entries = start;
        match entries.word().filter(|word| stem(word) != *word && !is_entry(start)) {
            Some(name) => Self { name, entries, has_colon: false },
            None => Self { name: "", entries: whole, has_colon: false },
        }
    }

    pub fn begins_with(mut self, is_entry: IsEntry) -> bool {
        self.entries.gap();
        is_entry(self.entries)
    }

    /// True if any word after the name is an entry.
    pub fn contains(mut self, is_entry: IsEntry) -> bool {
        while !self.begins_with(is_entry) {
            self.entries.gap();
            if self.entries.take_while(|c| c != ' ').is_empty() {
                return false;
            }
        }
        true
    }
}

/// Returns the part of a name that it shares with the names of other processes.
pub fn stem(name: &str) -> &str {
    if name.len() == 1 { "" } else { name.trim_end_matches(|c: char| c.is_ascii_digit()) }
}

/// Returns all lines of a text that [`normalize`] has returned.
pub fn lines(text: &str, is_entry: IsEntry) -> impl Iterator<Item = Row<'_>> {
    let read = move |(line, rest)| Row::read(Scanner { line, column: 0, rest }, is_entry);
    (1..).zip(text.lines()).map(read)
}

/// Returns the lines of processes, without the prose around them. A line that only resembles the
/// others is included, so that a typing mistake does not drop a process.
pub fn process_lines(text: &str, is_entry: IsEntry) -> Vec<Row<'_>> {
    let mut all: Vec<Row> = lines(text, is_entry).collect();
    // Sentences about the table may begin with a name or with a quoted entry.
    let named: BTreeSet<&str> =
        all.iter().filter(|row| row.has_colon).map(|row| row.name).collect();
    all.retain(|row| {
        row.has_colon
            || match row.name {
                "" => !row.entries.rest.trim_start().starts_with('"'),
                name => !named.contains(name),
            }
    });
    let is_certain = |row: &Row| row.begins_with(is_entry);
    let (Some(first), Some(last)) =
        (all.iter().position(is_certain), all.iter().rposition(is_certain))
    else {
        return Vec::new();
    };
    let family = stem(all[first].name);
    let mut rows: Vec<Row> = Vec::new();
    for (index, row) in all.iter().enumerate() {
        let mut rest = row.entries;
        rest.gap();
        let is_labelled = row.has_colon || rest.rest.is_empty() || row.entries.rest.contains('|');
        let is_like_others = match family == all[first].name {
            // Names such as Alice and Bob have nothing in common.
            true => row.contains(is_entry) || index > first && rest.rest.is_empty(),
            false => stem(row.name).eq_ignore_ascii_case(family),
        };
        let is_between = (first..last).contains(&index);
        let is_named = !row.name.is_empty();
        if is_certain(row) || is_named && (is_between || is_labelled && is_like_others) {
            rows.push(*row);
        }
    }
    rows
}
