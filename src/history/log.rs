//! Reads events from the logs of a Jepsen test: `history.txt`, `jepsen.log`, and the terminal
//! output.
//!
//! ```text
//! 3 :invoke :write 4
//! INFO  jepsen.util - 3 :ok :write 4
//! 2024-05-01 10:00:00,300{GMT} INFO [jepsen worker 0] jepsen.util: 3 :info :read nil :timeout
//! INFO [2026-05-01 10:00:00,300] jepsen worker 0 - jepsen.print 3 :fail :cas [4 5]
//! ```
//!
//! In all of them an event consists of a process, a type, an operation name, a value and an
//! optional error, separated by tabs and preceded by the logger's prefix. If a text has an event
//! from Jepsen's logger, all its other lines are skipped.

use super::HistoryError;
use super::action::{argument_count, returns_value};
use super::edn::{EdnForm, parse_line as forms, parse_number, reject_malformed};
use super::events::{EventPairer, EventType, JepsenEvent};
use bivalent_wire::notation::after_line_number;
use bivalent_wire::phrase;
use std::borrow::Cow;

/// The loggers of operations in older and newer versions of Jepsen.
const LOGGERS: [&str; 2] = ["jepsen.util", "jepsen.print"];

/// The message with which `jepsen.core` starts a test.
pub const TEST_START_MESSAGE: &str = "Running test";

/// The maximum length of the text that an error quotes.
const MAX_QUOTED_CHARS: usize = 40;

/// True if any line of the text is an event.
pub fn is_log(text: &str) -> bool {
    let is_logged = |line| message(line).is_some_and(|it| EventColumns::of(&it, true).is_some());
    text.split(['\n', '\r']).any(|line| is_event(line) || is_logged(line))
}

/// Returns whether a line is an event without a logger's prefix.
pub fn is_event(line: &str) -> bool {
    EventColumns::of(line, false).is_some_and(|it| EventType::from_name(it.kind).is_some())
}

/// Extracts the events of Jepsen's logger, or returns `None` if there are none. Other lines become empty, so that line
/// numbers stay the same.
///
/// # Errors
/// If the log has events of several tests, which must not be judged as one history.
pub fn extract_logged_events(text: &str) -> Result<Option<String>, HistoryError> {
    if !text.contains("jepsen.") {
        return Ok(None);
    }
    let mut events = String::new();
    let mut has_events = false;
    let mut next_test = None;
    for (at, line) in text.split('\n').enumerate() {
        if at > 0 {
            events.push('\n');
        }
        if let Some(event) = message(line).filter(|it| EventColumns::of(it, true).is_some()) {
            if let Some(line) = next_test {
                let expected = phrase!(
                    "the log of a single test (split the file at this line)",
                    "单次测试的日志（请在这一行处拆分文件）"
                );
                let found = TEST_START_MESSAGE.to_owned();
                return Err(HistoryError::Line { line, expected, found });
            }
            has_events = true;
            events += &event;
        } else if has_events && line.contains(TEST_START_MESSAGE) && line.contains("jepsen.core") {
            next_test = next_test.or(Some(at + 1));
        }
    }

    // `read_events` reports a last event that is cut.
    let last = text.rsplit('\n').next().and_then(message).filter(|_| events.ends_with('\n'));
    events.extend(last.filter(|it| begins_like_event(it)));
    Ok(has_events.then_some(events))
}

/// Returns the message of a line that one of [`LOGGERS`] wrote.
fn message(line: &str) -> Option<String> {
    if !LOGGERS.iter().any(|logger| line.contains(logger)) {
        return None;
    }
    let line = without_colors(line);
    let (before, rest) = LOGGERS.iter().find_map(|logger| line.split_once(logger))?;
    // `--logging-json` writes an object for each message.
    if before.starts_with('{') && before.ends_with('"') {
        let EdnForm::Map(mut map) = forms(&line, 1).into_iter().next()? else { return None };
        return Some(map.take("message")?.as_name()?.replace('\n', " "));
    }
    // An EDN or JSON history may quote a log in one of its values.
    if before.contains(":process") || before.contains("\"process\"") {
        return None;
    }
    let source_line = |rest: &str| rest.starts_with(|c: char| c.is_ascii_digit());
    let rest = match rest.strip_prefix(':') {
        Some(rest) if source_line(rest) => rest.trim_start_matches(|c: char| c.is_ascii_digit()),
        _ => rest,
    };
    let rest = rest.trim_prefix([':', ']']).trim_start();
    let rest = rest.strip_prefix("- ").or(rest.strip_prefix(": ")).unwrap_or(rest).trim_start();
    // Some forks put the event's time in brackets before it.
    let after_time = rest.strip_prefix('[').and_then(|rest| rest.split_once(']'));
    Some(after_time.map_or(rest, |(_, rest)| rest).to_owned())
}

/// Removes ANSI escape sequences.
fn without_colors(line: &str) -> Cow<'_, str> {
    let Some((first, rest)) = line.split_once("\u{1b}[") else { return line.into() };
    let mut plain = first.to_owned();
    for piece in rest.split("\u{1b}[") {
        plain += piece.split_once(|c: char| c.is_ascii_alphabetic()).map_or("", |(_, text)| text);
    }
    plain.into()
}

/// Parses the event lines of a Jepsen log and adds them to `events`. `is_logged` says that `text`
/// comes from [`extract_logged_events`], where a process may have any name.
///
/// # Errors
/// Returns an error with the line number of a malformed event.
pub fn read_events<'a>(
    text: &'a str,
    is_logged: bool,
    events: &mut EventPairer<'a>,
) -> Result<(), HistoryError> {
    for (at, text) in text.split_inclusive('\n').enumerate() {
        let line = at + 1;
        // The log of a test that was killed may end in the middle of an event.
        let may_be_cut = !text.ends_with('\n') && !events.is_empty();
        let Some(EventColumns { process, kind, name, is_quoted, rest }) =
            EventColumns::of(text, is_logged)
        else {
            reject_unread_invocation(text, line)?;
            if may_be_cut && begins_like_event(text) {
                events.cut_line = Some(line);
            }
            continue;
        };

        // If a spreadsheet has quoted every column, the value is inside the quotes.
        let (value, error) = match field(rest) {
            Some((value, rest)) if is_quoted => {
                (forms(value, line).into_iter().next(), forms(rest, line).into_iter().next())
            }
            _ => {
                let mut rest = forms(rest.trim_start_matches(is_separator), line).into_iter();
                let (value, mut error): (_, Vec<EdnForm>) = (rest.next(), rest.collect());
                // An error may be printed as plain words.
                (value, if error.len() > 1 { Some(EdnForm::List(error)) } else { error.pop() })
            }
        };
        let kind = EventType::parse_at_line(kind, line)?;
        let name = &name[1..];
        let needs_value = kind == EventType::Invoke
            || returns_value(name)
            || argument_count(name).is_none()
            || !rest.trim().is_empty();
        if may_be_cut && needs_value && value.is_none() {
            events.cut_line = Some(line);
            break;
        }

        // Without its value, a read would explain anything. The nemesis's values are never used.
        let process = forms(process, line).into_iter().next().unwrap_or(EdnForm::Nil);
        let is_used = matches!(kind, EventType::Invoke | EventType::Ok)
            && process.as_name() != Some("nemesis");
        if is_used && value.is_none() {
            reject_malformed(rest.trim_start_matches(is_separator), line)?;
        }
        let name = name.into();
        events.push(JepsenEvent {
            line,
            process,
            kind,
            name,
            value,
            error,
            ..Default::default()
        })?;
    }
    Ok(())
}

/// True if a line has only a process, or a process and then a keyword.
fn begins_like_event(line: &str) -> bool {
    let Some((process, rest)) = field(line) else { return false };
    match field(rest) {
        Some((kind, _)) => kind.starts_with(':'),
        None => parse_number(process).is_some(),
    }
}

/// Fails if a line that was not understood is an invocation, because skipping a client's operations
/// could change the verdict.
fn reject_unread_invocation(text: &str, line: usize) -> Result<(), HistoryError> {
    match text.split_once("\t:invoke\t:") {
        Some((process, _)) if !process.starts_with('#') => Err(HistoryError::Line {
            line,
            expected: phrase!(
                "a process number, or a name of one word that begins with a letter",
                "进程编号，或以字母开头且不含空格的名称"
            ),
            found: process.chars().take(MAX_QUOTED_CHARS).collect(),
        }),
        _ => Ok(()),
    }
}

/// The columns of an event line, with any separator.
struct EventColumns<'a> {
    process: &'a str,
    kind: &'a str,
    name: &'a str,
    is_quoted: bool,
    rest: &'a str,
}

impl<'a> EventColumns<'a> {
    /// Splits a line, which may begin with its line number.
    fn of(line: &'a str, is_logged: bool) -> Option<Self> {
        match Self::split(line, is_logged) {
            Some(event) if EventType::from_name(event.kind).is_some() => Some(event),
            other => after_line_number(line).and_then(|rest| Self::split(rest, false)).or(other),
        }
    }

    fn split(line: &'a str, is_logged: bool) -> Option<Self> {
        let (process, rest) = field(line)?;
        let (kind, rest) = field(rest)?;
        let (name, rest) = field(rest)?;
        let is_keyword = |word: &str| word.len() > 1 && word.starts_with(':');
        // Prose also begins with a word, so a name counts only before a known type of event.
        let is_name = process.starts_with(|c: char| c.is_alphabetic() || c == '_')
            && EventType::from_name(kind).is_some();
        let is_process =
            is_logged || is_name || is_keyword(process) || parse_number(process).is_some();
        let is_quoted = line.trim_start().starts_with('"');
        let is_event = is_process && is_keyword(kind) && is_keyword(name);
        is_event.then_some(Self { process, kind, name, is_quoted, rest })
    }
}

fn is_separator(c: char) -> bool {
    c.is_whitespace() || matches!(c, ',' | ';')
}

/// Splits off the next column of a line, without its quotes.
fn field(text: &str) -> Option<(&str, &str)> {
    let text = text.trim_start_matches(is_separator);
    match text.strip_prefix('"') {
        Some(quoted) => quoted.split_once('"'),
        None => {
            let end = text.find(is_separator).unwrap_or(text.len());
            (end > 0).then(|| text.split_at(end))
        }
    }
}
