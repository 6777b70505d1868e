//! A parser for EDN (Clojure's data notation, in which Jepsen writes) and JSON. One parser reads
//! both, so that every error in a history has a line number.
//!
//! Files contain much that no verdict needs, such as shell output from fault injection. So the
//! parser is lenient: unknown escapes, raw control characters and regular expressions are read as
//! strings. It is strict only about brackets and quotes, which delimit values.

use super::{HistoryError, number};
use bivalent_wire::phrase;
use bivalent_wire::words::{Phrase, clip};
use std::borrow::Cow;
use std::collections::BTreeSet;

/// The maximum nesting depth of lists and maps.
const MAX_DEPTH: usize = 32;

/// A parsed EDN or JSON value. Strings without escapes are borrowed from the input.
#[derive(Clone, Debug, Default)]
pub enum EdnForm<'a> {
    #[default]
    Nil,
    Bool(bool),
    Number(i64),
    /// The canonical spelling of a number that is not an `i64`.
    Decimal(Cow<'a, str>),
    Text(Cow<'a, str>),
    /// A keyword without its colon, or a symbol.
    Symbol(&'a str),
    List(Vec<EdnForm<'a>>),
    Set(Vec<EdnForm<'a>>),
    Map(EdnMap<'a>),
}

/// Sets and maps are equal in whichever order they are written.
impl PartialEq for EdnForm<'_> {
    fn eq(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Nil, Self::Nil) => true,
            (Self::Bool(one), Self::Bool(other)) => one == other,
            (Self::Number(one), Self::Number(other)) => one == other,
            (Self::Decimal(one), Self::Decimal(other)) => one == other,
            (Self::Text(one), Self::Text(other)) => one == other,
            (Self::Symbol(one), Self::Symbol(other)) => one == other,
            (Self::List(one), Self::List(other)) => one == other,
            (Self::Set(_), Self::Set(_)) | (Self::Map(_), Self::Map(_)) => {
                self.to_text("nil") == other.to_text("nil")
            }
            _ => false,
        }
    }
}

/// The fields of an EDN map or JSON object, and the line on which it starts.
#[derive(Clone, Debug, Default)]
pub struct EdnMap<'a> {
    pub line: usize,
    pub fields: Vec<(EdnForm<'a>, EdnForm<'a>)>,
}

impl<'a> EdnForm<'a> {
    /// Returns the content of a string, keyword or symbol, or the spelling of a decimal number.
    pub fn as_name(&self) -> Option<&str> {
        match self {
            Self::Text(text) | Self::Decimal(text) => Some(text),
            Self::Symbol(word) => Some(word),
            _ => None,
        }
    }

    pub fn into_name(self) -> Option<Cow<'a, str>> {
        match self {
            Self::Text(text) | Self::Decimal(text) => Some(text),
            Self::Symbol(word) => Some(word.into()),
            _ => None,
        }
    }

    pub fn as_bool(&self) -> Option<bool> {
        if let Self::Bool(truth) = self { Some(*truth) } else { None }
    }

    /// Returns the value as a `u64`, if it is a non-negative integer.
    pub fn as_u64(&self) -> Option<u64> {
        if let Self::Number(number) = self { (*number).try_into().ok() } else { None }
    }

    pub fn as_list(&self) -> Option<&[EdnForm<'a>]> {
        if let Self::List(all) = self { Some(all) } else { None }
    }

    /// Returns the items of a list or a set.
    pub fn as_collection(&self) -> Option<&[EdnForm<'a>]> {
        if let Self::List(all) | Self::Set(all) = self { Some(all) } else { None }
    }

    /// Formats the value as JSON or EDN. `nil` is the spelling of the null value, in which the two
    /// differ. Sets and maps are sorted, so that equal values have equal texts.
    pub fn to_text(&self, nil: &str) -> String {
        match self {
            Self::Nil => nil.to_owned(),
            Self::Bool(truth) => truth.to_string(),
            Self::Number(number) => number.to_string(),
            Self::Decimal(spelling) => spelling.to_string(),
            Self::Text(text) => serde_json::Value::from(&**text).to_string(),
            Self::Symbol(word) => serde_json::Value::from(*word).to_string(),
            Self::List(forms) => {
                let forms: Vec<String> = forms.iter().map(|form| form.to_text(nil)).collect();
                format!("[{}]", forms.join(", "))
            }
            Self::Set(forms) => format!("#{}", in_braces(forms.iter().map(|it| it.to_text(nil)))),
            Self::Map(map) => {
                let field = |(key, value): &(EdnForm, EdnForm)| {
                    format!("{} {}", key.to_text(nil), value.to_text(nil))
                };
                in_braces(map.fields.iter().map(field))
            }
        }
    }

    /// Returns the value as an error message quotes it, shortened if long.
    pub fn to_error_excerpt(&self) -> String {
        clip(&self.as_name().map_or_else(|| self.to_text("nil"), str::to_owned))
    }
}

/// Writes items between braces, in sorted order.
fn in_braces(items: impl Iterator<Item = String>) -> String {
    let sorted = Vec::from_iter(items.collect::<BTreeSet<_>>());
    format!("{{{}}}", sorted.join(", "))
}

impl<'a> EdnMap<'a> {
    pub fn get(&self, name: &str) -> Option<&EdnForm<'a>> {
        let named = |key: &EdnForm| key.as_name() == Some(name);
        self.fields.iter().find(|(key, _)| named(key)).map(|(_, value)| value)
    }

    pub fn take(&mut self, name: &str) -> Option<EdnForm<'a>> {
        let index = self.fields.iter().position(|(key, _)| key.as_name() == Some(name))?;
        Some(self.fields.swap_remove(index).1)
    }
}

/// Calls `visit` for each operation map in `text`, which starts at line `line`. The maps may be at
/// the top level, in a list, or in the `operations` or `history` list of an enclosing map, whose
/// other fields are returned. The maps are streamed, so the parsed file is never held in memory as
/// a whole.
pub fn for_each_map<'a>(
    text: &'a str,
    line: usize,
    mut visit: impl FnMut(EdnMap<'a>) -> Result<(), HistoryError>,
) -> Result<Option<EdnMap<'a>>, HistoryError> {
    let mut reader = EdnParser { rest: text, line };
    let mut head = None;
    while let Some(first) = reader.peek(0)? {
        if matches!(first, '[' | '(') {
            reader.visit_maps(1, &mut visit)?;
            continue;
        }
        let line = reader.line;
        if first == '#' && !reader.rest.starts_with("#{") {
            reader.skip_word();
            continue;
        }
        if first != '{' {
            let found = reader.form(0)?;
            return Err(not_a_map(line, &found));
        }
        let mut map = EdnMap { line, fields: Vec::new() };
        let mut has_operations = false;
        reader.fields(0, &mut |reader, key| {
            let is_list = matches!(key.as_name(), Some("operations" | "history"))
                && matches!(reader.peek(1)?, Some('[' | '('));
            if is_list {
                has_operations = true;
                return reader.visit_maps(2, &mut visit);
            }
            map.fields.push((key, reader.form(1)?));
            Ok(())
        })?;
        match has_operations {
            true => head = Some(map),
            false => visit(map)?,
        }
    }
    Ok(head)
}

const MAP: Phrase = phrase!("an operation in braces", "花括号中的一个操作");

fn not_a_map(line: usize, found: &EdnForm) -> HistoryError {
    HistoryError::Line { line, expected: MAP, found: found.to_error_excerpt() }
}

/// Parses as many EDN values as possible from one line of a log.
pub fn parse_line(text: &str, line: usize) -> Vec<EdnForm<'_>> {
    let mut reader = EdnParser { rest: text, line };
    let mut forms = Vec::new();
    while let Ok(Some(_)) = reader.peek(0)
        && let Ok(form) = reader.form(0)
    {
        forms.push(form);
    }
    forms
}

/// Parses all values of a text, which commas or semicolons may separate. Returns `None` if one is
/// malformed.
pub fn parse_all(text: &str) -> Option<Vec<EdnForm<'_>>> {
    let mut reader = EdnParser { rest: text, line: 1 };
    let mut forms = Vec::new();
    loop {
        reader.rest =
            reader.rest.trim_start_matches(|c: char| c.is_whitespace() || ",;".contains(c));
        if reader.rest.is_empty() {
            return Some(forms);
        }
        forms.push(reader.form(0).ok()?);
    }
}

/// Fails if one line of a log begins with a malformed value.
pub fn reject_malformed(text: &str, line: usize) -> Result<(), HistoryError> {
    let mut reader = EdnParser { rest: text, line };
    if reader.peek(0)?.is_some() {
        reader.form(0)?;
    }
    Ok(())
}

#[derive(Clone)]
struct EdnParser<'a> {
    rest: &'a str,
    line: usize,
}

/// An opening bracket whose closing one is still to come.
struct Bracket<'a> {
    /// The parser as it was at the bracket.
    start: EdnParser<'a>,
    closing: char,
}

const CLOSING: [char; 3] = [']', ')', '}'];

const DATA: Phrase = phrase!("a value", "一个值");

impl<'a> EdnParser<'a> {
    fn error<T>(&self, expected: Phrase) -> Result<T, HistoryError> {
        let found = clip(self.rest.lines().next().unwrap_or_default());
        Err(HistoryError::Line { line: self.line, expected, found })
    }

    fn skip(&mut self, bytes: usize) -> &'a str {
        let (skipped, rest) = self.rest.split_at(bytes);
        self.line += skipped.bytes().filter(|byte| *byte == b'\n').count();
        self.rest = rest;
        skipped
    }

    /// Skips a number, keyword or symbol, and returns it.
    fn skip_word(&mut self) -> &'a str {
        // Most words consist of these bytes alone, which need no decoding.
        let is_plain = |byte: &u8| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b':');
        let plain = self.rest.bytes().take_while(is_plain).count();
        let others = self.rest[plain..].chars().take_while(|c| !ends_word(*c));
        let length = plain + others.map(char::len_utf8).sum::<usize>();

        let (word, rest) = self.rest.split_at(length);
        self.rest = rest;
        word
    }

    /// Skips whitespace and comments, and returns the next character.
    // A call costs more than the usual single space, and LLVM ignores a mere hint.
    #[inline(always)]
    fn peek(&mut self, depth: usize) -> Result<Option<char>, HistoryError> {
        loop {
            let mut after = self.rest.chars();
            match after.next() {
                Some('\n') => self.line += 1,
                Some(',' | '\u{feff}') => {}
                Some(c) if c.is_whitespace() => {}
                Some(';' | '`' | '#') if self.skip_comment(depth)? => continue,
                next => return Ok(next),
            }
            self.rest = after.as_str();
        }
    }

    /// Skips a comment or a discarded form. Returns false if none begins here.
    #[cold]
    fn skip_comment(&mut self, depth: usize) -> Result<bool, HistoryError> {
        // Pasted text may include Markdown code fences.
        if self.rest.starts_with(';') || self.rest.starts_with("```") {
            self.skip(self.rest.find('\n').unwrap_or(self.rest.len()));
        } else if self.rest.starts_with("#_") {
            self.skip(2);
            self.form(depth + 1)?;
        } else {
            return Ok(false);
        }
        Ok(true)
    }

    fn form(&mut self, depth: usize) -> Result<EdnForm<'a>, HistoryError> {
        if depth == MAX_DEPTH {
            return self.error(phrase!("less deeply nested lists", "更少的嵌套层数"));
        }
        match self.peek(depth)? {
            None => self.error(DATA),
            Some('"') => self.string_literal().map(|text| EdnForm::Text(unescaped(text))),
            Some('{') => {
                let mut map = EdnMap { line: self.line, fields: Vec::new() };
                self.fields(depth, &mut |reader, key| {
                    map.fields.push((key, reader.form(depth + 1)?));
                    Ok(())
                })?;
                Ok(EdnForm::Map(map))
            }
            Some('[' | '(') => self.items(depth).map(EdnForm::List),
            Some('#') => self.tagged(depth),
            // A character literal: any character may follow the backslash.
            Some('\\') => {
                let after = self.rest[1..].chars().next().map_or(0, char::len_utf8);
                let word = &self.rest[1 + after..];
                let end = word.find(ends_word).unwrap_or(word.len());
                Ok(EdnForm::Symbol(&self.skip(1 + after + end)[1..]))
            }
            Some(':') => Ok(EdnForm::Symbol(&self.skip_word()[1..])),
            Some(_) => match self.skip_word() {
                "" => self.error(DATA),
                "nil" | "null" => Ok(EdnForm::Nil),
                "true" => Ok(EdnForm::Bool(true)),
                "false" => Ok(EdnForm::Bool(false)),
                word => Ok(parse_number(word).unwrap_or(EdnForm::Symbol(word))),
            },
        }
    }

    /// Parses a form that starts with `#`: a set, a regular expression, a symbolic number such as
    /// `##Inf`, a var such as `#'a/b`, or a tagged value.
    fn tagged(&mut self, depth: usize) -> Result<EdnForm<'a>, HistoryError> {
        self.skip(1);
        match self.rest.chars().next() {
            Some('{') => self.items(depth).map(EdnForm::Set),
            Some('"') => self.string_literal().map(|text| EdnForm::Text(text.into())),
            Some('#' | '\'') => Ok(EdnForm::Symbol(self.skip_word())),
            _ => {
                self.skip_word();
                self.form(depth + 1)
            }
        }
    }

    /// Skips the opening bracket that comes next.
    fn open(&mut self) -> Bracket<'a> {
        let start = self.clone();
        let closing = match self.skip(1) {
            "[" => ']',
            "(" => ')',
            _ => '}',
        };
        Bracket { start, closing }
    }

    /// Returns whether the closing bracket comes next.
    ///
    /// # Errors
    /// Returns an error at the opening bracket if another closing one comes, or the text ends. The
    /// lines in between were taken for its content, so the current line says nothing.
    fn is_at_end(&mut self, bracket: &Bracket<'a>, depth: usize) -> Result<bool, HistoryError> {
        match self.peek(depth)? {
            Some(next) if next == bracket.closing => Ok(true),
            Some(next) if !CLOSING.contains(&next) => Ok(false),
            _ => bracket.start.error(match bracket.closing {
                ']' => phrase!("a `]` that closes this `[`", "与这个 `[` 配对的 `]`"),
                ')' => phrase!("a `)` that closes this `(`", "与这个 `(` 配对的 `)`"),
                _ => phrase!("a `}` that closes this `{`", "与这个 `{` 配对的 `}`"),
            }),
        }
    }

    /// Parses the items of a list or a set.
    fn items(&mut self, depth: usize) -> Result<Vec<EdnForm<'a>>, HistoryError> {
        let bracket = self.open();
        let mut forms = Vec::new();
        while !self.is_at_end(&bracket, depth)? {
            forms.push(self.form(depth + 1)?);
        }
        self.skip(1);
        Ok(forms)
    }

    /// Calls `visit` for each map in a list.
    fn visit_maps(
        &mut self,
        depth: usize,
        visit: &mut impl FnMut(EdnMap<'a>) -> Result<(), HistoryError>,
    ) -> Result<(), HistoryError> {
        let bracket = self.open();
        loop {
            // A brace between two operations is one too many, and the list is not at fault.
            let is_stray = self.peek(depth)? == Some('}') && self.rest.contains(bracket.closing);
            if is_stray {
                return self.error(MAP);
            }
            if self.is_at_end(&bracket, depth)? {
                break;
            }

            let line = self.line;
            match self.form(depth)? {
                EdnForm::Map(map) => visit(map)?,
                other => return Err(not_a_map(line, &other)),
            }
        }
        self.skip(1);
        Ok(())
    }

    /// Calls `visit` with the key of each field of a map. `visit` must parse the value.
    fn fields(
        &mut self,
        depth: usize,
        visit: &mut dyn FnMut(&mut Self, EdnForm<'a>) -> Result<(), HistoryError>,
    ) -> Result<(), HistoryError> {
        let bracket = self.open();
        while !self.is_at_end(&bracket, depth)? {
            let key = self.form(depth + 1)?;
            // A colon after a string key is JSON's separator.
            if matches!(key, EdnForm::Text(_)) && self.peek(depth)? == Some(':') {
                self.skip(1);
            }
            if self.is_at_end(&bracket, depth)? {
                return self.error(DATA);
            }
            visit(self, key)?;
        }
        self.skip(1);
        Ok(())
    }

    /// Parses a string literal and returns the raw text between its quotes.
    fn string_literal(&mut self) -> Result<&'a str, HistoryError> {
        let mut end = 1;
        loop {
            match self.rest[end..].find(['"', '\\']) {
                None => {
                    return self
                        .error(phrase!("a string with a closing quote", "有结尾引号的字符串"));
                }
                Some(at) if self.rest[end + at..].starts_with('"') => {
                    end += at + 1;
                    return Ok(&self.skip(end)[1..end - 1]);
                }
                // Skip the escaped character.
                Some(at) => {
                    let escaped = self.rest[end + at + 1..].chars().next();
                    end += at + 1 + escaped.map_or(0, char::len_utf8);
                }
            }
        }
    }
}

/// Parses a number. Different spellings of one number give equal results.
pub fn parse_number(word: &str) -> Option<EdnForm<'static>> {
    if let Ok(number) = word.parse() {
        return Some(EdnForm::Number(number));
    }
    let text = number::canonical_spelling(word)?;
    Some(text.parse().map_or_else(|_| EdnForm::Decimal(text.into()), EdnForm::Number))
}

fn ends_word(c: char) -> bool {
    c.is_whitespace() || matches!(c, ',' | ';' | '"' | '(' | ')' | '[' | ']' | '{' | '}')
}

/// Resolves the escapes of JSON and EDN in a string. Unknown escapes are kept.
fn unescaped(text: &str) -> Cow<'_, str> {
    if !text.contains('\\') {
        return text.into();
    }
    let mut all = String::with_capacity(text.len());
    let mut rest = text;
    while let Some((before, after)) = rest.split_once('\\') {
        all.push_str(before);
        let escaped = after.chars().next();
        rest = &after[escaped.map_or(0, char::len_utf8)..];
        match escaped {
            Some('n') => all.push('\n'),
            Some('t') => all.push('\t'),
            Some('r') => all.push('\r'),
            Some('b') => all.push('\u{8}'),
            Some('f') => all.push('\u{c}'),
            Some(c @ ('"' | '\\' | '/')) => all.push(c),
            Some('u') if let Some((c, after)) = unicode(rest) => {
                all.push(c);
                rest = after;
            }
            Some(c) => all.extend(['\\', c]),
            None => all.push('\\'),
        }
    }
    all.push_str(rest);
    all.into()
}

/// Decodes four hexadecimal digits, or a surrogate pair of two such escapes. Returns the character
/// and the remaining text.
fn unicode(text: &str) -> Option<(char, &str)> {
    let unit = |text: &str| u16::from_str_radix(text.get(..4)?, 16).ok();
    let first = unit(text)?;
    let rest = &text[4..];
    let second = rest.strip_prefix("\\u").and_then(unit);
    let pair = second.and_then(|second| char::decode_utf16([first, second]).next()?.ok());
    match (char::from_u32(first.into()), pair) {
        (Some(one), _) => Some((one, rest)),
        (None, Some(pair)) => Some((pair, &rest[6..])),
        _ => Some((char::REPLACEMENT_CHARACTER, rest)),
    }
}
