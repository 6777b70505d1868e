//! A parser for EDN (Clojure's data notation, in which Jepsen writes) and JSON. One parser reads
//! both, so that every error in a history has a line number.
//!
//! Files contain much that no verdict needs, such as shell output from fault injection. So the
//! parser is lenient: unknown escapes, raw control characters and regular expressions are read as
//! strings. It is strict only about brackets and quotes, which delimit values.

use super::{BadHistory, number};
use bivalent_wire::phrase;
use bivalent_wire::words::{Phrase, clip};
use std::borrow::Cow;

/// The maximum nesting depth of lists and maps.
const DEEPEST: usize = 32;

/// A parsed EDN or JSON value. Strings without escapes are borrowed from the input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Form<'a> {
    Nil,
    Truth(bool),
    Number(i64),
    /// A string, or the canonical spelling of a number that is not an `i64`.
    Text(Cow<'a, str>),
    /// A keyword without its colon, or a symbol.
    Word(&'a str),
    List(Vec<Form<'a>>),
    Map(Map<'a>),
}

/// The fields of an EDN map or JSON object, and the line on which it starts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Map<'a> {
    pub line: usize,
    fields: Vec<(Form<'a>, Form<'a>)>,
}

impl<'a> Form<'a> {
    /// Returns the content of a string, keyword or symbol.
    pub fn name(&self) -> Option<&str> {
        match self {
            Self::Text(text) => Some(text),
            Self::Word(word) => Some(word),
            _ => None,
        }
    }

    pub fn into_name(self) -> Option<Cow<'a, str>> {
        match self {
            Self::Text(text) => Some(text),
            Self::Word(word) => Some(word.into()),
            _ => None,
        }
    }

    pub fn truth(&self) -> Option<bool> {
        if let Self::Truth(truth) = self { Some(*truth) } else { None }
    }

    /// The number, if it is a non-negative integer.
    pub fn unsigned(&self) -> Option<u64> {
        if let Self::Number(number) = self { (*number).try_into().ok() } else { None }
    }

    pub fn list(&self) -> Option<&[Form<'a>]> {
        if let Self::List(all) = self { Some(all) } else { None }
    }

    /// Formats the value as JSON or EDN. `nil` is the spelling of the null value, in which the two
    /// differ.
    pub fn write(&self, nothing: &str) -> String {
        match self {
            Self::Nil => nothing.to_owned(),
            Self::Truth(truth) => truth.to_string(),
            Self::Number(number) => number.to_string(),
            Self::Text(text) => serde_json::Value::from(&**text).to_string(),
            Self::Word(word) => serde_json::Value::from(*word).to_string(),
            Self::List(forms) => {
                let forms: Vec<String> = forms.iter().map(|form| form.write(nothing)).collect();
                format!("[{}]", forms.join(", "))
            }
            Self::Map(map) => {
                let field = |(key, value): &(Form, Form)| {
                    format!("{} {}", key.write(nothing), value.write(nothing))
                };
                format!("{{{}}}", map.fields.iter().map(field).collect::<Vec<_>>().join(", "))
            }
        }
    }

    /// Returns the value as an error message quotes it, shortened if long.
    pub fn quoted(&self) -> String {
        clip(&self.name().map_or_else(|| self.write("nil"), str::to_owned))
    }
}

impl<'a> Map<'a> {
    pub fn get(&self, name: &str) -> Option<&Form<'a>> {
        let named = |key: &Form| key.name() == Some(name);
        self.fields.iter().find(|(key, _)| named(key)).map(|(_, value)| value)
    }

    pub fn take(&mut self, name: &str) -> Option<Form<'a>> {
        let place = self.fields.iter().position(|(key, _)| key.name() == Some(name))?;
        Some(self.fields.swap_remove(place).1)
    }
}

/// Calls `visit` for each operation map in `text`, which starts at line `line`. The maps may be at
/// the top level, in a list, or in the `operations` or `history` list of an enclosing map, whose
/// other fields are returned. The maps are streamed, so the parsed file is never held in memory as
/// a whole.
pub fn each_map<'a>(
    text: &'a str,
    line: usize,
    mut take: impl FnMut(Map<'a>) -> Result<(), BadHistory>,
) -> Result<Option<Map<'a>>, BadHistory> {
    let mut reader = Reader { rest: text, line };
    let mut head = None;
    while let Some(first) = reader.peek(0)? {
        if let Some(end) = closing(first) {
            reader.skip(1);
            reader.each(end, 1, &mut take)?;
            continue;
        }
        let line = reader.line;
        if first == '#' && !reader.rest.starts_with("#{") {
            reader.skip_while(|c| !ends_word(c));
            continue;
        }
        if first != '{' {
            let found = reader.form(0)?;
            return Err(not_a_map(line, &found));
        }
        let mut map = Map { line, fields: Vec::new() };
        let mut has_operations = false;
        reader.fields(0, &mut |reader, key| {
            let is_list = matches!(key.name(), Some("operations" | "history"))
                && reader.peek(1)?.and_then(closing).is_some();
            if is_list {
                let end = if reader.rest.starts_with('[') { ']' } else { ')' };
                reader.skip(1);
                has_operations = true;
                return reader.each(end, 2, &mut take);
            }
            map.fields.push((key, reader.form(1)?));
            Ok(())
        })?;
        match has_operations {
            true => head = Some(map),
            false => take(map)?,
        }
    }
    Ok(head)
}

const MAP: Phrase = phrase!("an operation in braces", "花括号中的一个操作");

fn not_a_map(line: usize, found: &Form) -> BadHistory {
    BadHistory::Line { line, expected: MAP, found: found.quoted() }
}

fn closing(opening: char) -> Option<char> {
    match opening {
        '[' => Some(']'),
        '(' => Some(')'),
        _ => None,
    }
}

/// Parses as many forms as possible from one line of a log.
pub fn line(text: &str, line: usize) -> Vec<Form<'_>> {
    let mut reader = Reader { rest: text, line };
    let mut forms = Vec::new();
    while let Ok(Some(_)) = reader.peek(0)
        && let Ok(form) = reader.form(0)
    {
        forms.push(form);
    }
    forms
}

struct Reader<'a> {
    rest: &'a str,
    line: usize,
}

const DATA: Phrase = phrase!("a value", "一个值");

impl<'a> Reader<'a> {
    fn wrong<T>(&self, expected: Phrase) -> Result<T, BadHistory> {
        let found = clip(self.rest.lines().next().unwrap_or_default());
        Err(BadHistory::Line { line: self.line, expected, found })
    }

    fn skip(&mut self, bytes: usize) -> &'a str {
        let (skipped, rest) = self.rest.split_at(bytes);
        self.line += skipped.bytes().filter(|byte| *byte == b'\n').count();
        self.rest = rest;
        skipped
    }

    fn skip_while(&mut self, is_part: impl Fn(char) -> bool) -> &'a str {
        self.skip(self.rest.find(|c| !is_part(c)).unwrap_or(self.rest.len()))
    }

    /// Skips whitespace and comments, and returns the next character.
    fn peek(&mut self, depth: usize) -> Result<Option<char>, BadHistory> {
        loop {
            self.skip_while(|c| c.is_whitespace() || c == ',' || c == '\u{feff}');
            // Pasted text may include Markdown code fences.
            if self.rest.starts_with(';') || self.rest.starts_with("```") {
                self.skip_while(|c| c != '\n');
            } else if self.rest.starts_with("#_") {
                self.skip(2);
                self.form(depth + 1)?;
            } else {
                return Ok(self.rest.chars().next());
            }
        }
    }

    fn form(&mut self, depth: usize) -> Result<Form<'a>, BadHistory> {
        if depth == DEEPEST {
            return self.wrong(phrase!("fewer lists in one another", "更少的嵌套层数"));
        }
        match self.peek(depth)? {
            None => self.wrong(DATA),
            Some('"') => self.text().map(|text| Form::Text(unescaped(text))),
            Some('{') => {
                let mut map = Map { line: self.line, fields: Vec::new() };
                self.fields(depth, &mut |reader, key| {
                    map.fields.push((key, reader.form(depth + 1)?));
                    Ok(())
                })?;
                Ok(Form::Map(map))
            }
            Some('[') => self.list(']', depth),
            Some('(') => self.list(')', depth),
            Some('#') => self.tagged(depth),
            // A character literal: any character may follow the backslash.
            Some('\\') => {
                let after = self.rest[1..].chars().next().map_or(0, char::len_utf8);
                let word = &self.rest[1 + after..];
                let end = word.find(ends_word).unwrap_or(word.len());
                Ok(Form::Word(&self.skip(1 + after + end)[1..]))
            }
            Some(_) => match self.skip_while(|c| !ends_word(c)) {
                "" => self.wrong(DATA),
                "nil" | "null" => Ok(Form::Nil),
                "true" => Ok(Form::Truth(true)),
                "false" => Ok(Form::Truth(false)),
                word => Ok(number(word)
                    .unwrap_or_else(|| Form::Word(word.strip_prefix(':').unwrap_or(word)))),
            },
        }
    }

    /// Parses a form that starts with `#`: a set, a regular expression, a symbolic number such as
    /// `##Inf`, or a tagged value.
    fn tagged(&mut self, depth: usize) -> Result<Form<'a>, BadHistory> {
        self.skip(1);
        match self.rest.chars().next() {
            Some('{') => self.list('}', depth),
            Some('"') => self.text().map(|text| Form::Text(text.into())),
            Some('#') => Ok(Form::Word(self.skip_while(|c| !ends_word(c)))),
            _ => {
                self.skip_while(|c| !ends_word(c));
                self.form(depth + 1)
            }
        }
    }

    fn list(&mut self, end: char, depth: usize) -> Result<Form<'a>, BadHistory> {
        self.skip(1);
        let mut forms = Vec::new();
        while self.peek(depth)? != Some(end) {
            forms.push(self.form(depth + 1)?);
        }
        self.skip(1);
        Ok(Form::List(forms))
    }

    /// Calls `visit` for each map up to the closing bracket `end` of an opened list.
    fn each(
        &mut self,
        end: char,
        depth: usize,
        take: &mut impl FnMut(Map<'a>) -> Result<(), BadHistory>,
    ) -> Result<(), BadHistory> {
        while self.peek(depth)? != Some(end) {
            let line = self.line;
            match self.form(depth)? {
                Form::Map(map) => take(map)?,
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
        take: &mut dyn FnMut(&mut Self, Form<'a>) -> Result<(), BadHistory>,
    ) -> Result<(), BadHistory> {
        self.skip(1);
        while self.peek(depth)? != Some('}') {
            let key = self.form(depth + 1)?;
            // A colon after a string key is JSON's separator.
            if matches!(key, Form::Text(_)) && self.peek(depth)? == Some(':') {
                self.skip(1);
            }
            take(self, key)?;
        }
        self.skip(1);
        Ok(())
    }

    /// Parses a string literal and returns the raw text between its quotes.
    fn text(&mut self) -> Result<&'a str, BadHistory> {
        let mut end = 1;
        loop {
            match self.rest[end..].find(['"', '\\']) {
                None => return self.wrong(phrase!("a text that ends", "一段有结尾引号的文本")),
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

/// Reads a number. Equal numbers give equal forms, however they are spelled.
pub fn number(word: &str) -> Option<Form<'static>> {
    if let Ok(number) = word.parse() {
        return Some(Form::Number(number));
    }
    let text = number::canonical(word)?;
    Some(text.parse().map_or_else(|_| Form::Text(text.into()), Form::Number))
}

fn ends_word(c: char) -> bool {
    c.is_whitespace() || matches!(c, ',' | ';' | '"' | '(' | ')' | '[' | ']' | '{' | '}')
}

/// Resolves the escapes of JSON and EDN in a string. Unknown escapes are kept.
fn unescaped(text: &str) -> Cow<'_, str> {
    if !text.contains('\\') {
        return text.into();
    }
    let (mut all, mut rest) = (String::with_capacity(text.len()), text);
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
