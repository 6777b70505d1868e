//! Finds the vector clock in one line of a log, and the hosts that the line mentions.

use serde::Deserialize;
use serde_json::{Map, Value};
use std::collections::BTreeMap;

/// The number of bytes before a clock in which its host is sought.
const MAX_HOST_DISTANCE: usize = 500;
/// The maximum length of a label such as `Clock = `, in bytes.
const MAX_LABEL_BYTES: usize = 40;

/// The usual names of a log's fields, without case and punctuation, the most specific first.
const CLOCK_FIELDS: [&str; 6] = ["vectorclock", "vclock", "vc", "clock", "vector", "vectortime"];
const HOST_FIELDS: [&str; 7] =
    ["host", "hostname", "node", "nodeid", "process", "processid", "pid"];
const TEXT_FIELDS: [&str; 6] = ["event", "message", "msg", "text", "description", "action"];

/// The positive entries of a vector clock.
pub type Clock = BTreeMap<String, u64>;

/// An occurrence of a clock's key in its line.
#[derive(Default)]
pub struct Mention<'a> {
    pub host: String,
    pub before: &'a str,
    /// The text between the host and the clock.
    pub between: &'a str,
}

/// An object of integers in a log, which may be the clock of an event.
#[derive(Default)]
pub struct Record<'a> {
    pub line: u32,
    pub clock: Clock,
    pub mentions: Vec<Mention<'a>>,
    /// True if a JSON field such as `host` gives the only mention.
    pub has_host_field: bool,
    /// The event's text, if the line is JSON.
    message: Option<String>,
    before: &'a str,
    after: &'a str,
    /// The neighbouring lines, unless they are bare records.
    pub previous: &'a str,
    pub next: &'a str,
}

impl Record<'_> {
    /// True if the line has only a host and a clock, and possibly a time.
    pub fn is_bare(&self) -> bool {
        let is_alone =
            |mention: &Mention| !has_letters(mention.before) && !has_letters(mention.between);
        self.message.is_none() && !has_words(self.after) && self.mentions.iter().any(is_alone)
    }

    /// True if the line is exactly `host {clock}`.
    pub fn is_govector_stamp(&self) -> bool {
        self.after.is_empty() && self.clock.contains_key(self.before.trim())
    }

    /// True if the clock comes with its host, and is not nested in a payload.
    pub fn is_stamp(&self) -> bool {
        let is_nested = self.before.matches('{').count() > self.before.matches('}').count();
        !self.mentions.is_empty() && !is_nested
    }

    /// Returns the event's text, given the mention of its host.
    pub fn text(&self, host: Option<&Mention>) -> String {
        const SEPARATORS: [char; 8] = ['"', ',', ':', '：', ']', '|', ' ', '\t'];
        let text = match (&self.message, host) {
            (Some(message), _) => message.as_str(),
            _ if has_words(self.after) => self.after.trim_start_matches(SEPARATORS),
            (_, None) => self.before,
            (_, Some(host)) if has_letters(host.between) => {
                host.between.trim_start_matches(SEPARATORS)
            }
            (_, Some(host)) => tlc_action(host.before).unwrap_or(host.before),
        };
        text.trim().to_owned()
    }
}

fn has_words(text: &str) -> bool {
    text.contains(char::is_alphanumeric)
}

fn has_letters(text: &str) -> bool {
    text.contains(char::is_alphabetic)
}

/// Returns the action in a line of TLC, such as `State 2: <Send line 8, ...>`.
fn tlc_action(line: &str) -> Option<&str> {
    Some(line.strip_prefix("State ")?.split_once('<')?.1.split_once(" line ")?.0)
}

/// Returns the records of a line; only a JSON array has several. `earlier` holds the two preceding
/// lines, unless they have clocks.
pub fn records<'a>(line: &'a str, earlier: [&'a str; 2]) -> Vec<Record<'a>> {
    let json = line.trim_matches(['[', ']', ',', ' ']);
    let objects: Vec<Map<String, Value>> = match json.starts_with('{') {
        true => {
            serde_json::from_str(&without_trailing_commas(&format!("[{json}]"))).unwrap_or_default()
        }
        false => Vec::new(),
    };
    let records: Vec<Record> = objects.iter().filter_map(json_record).collect();
    if records.is_empty() { Vec::from_iter(text_record(line, earlier)) } else { records }
}

/// Removes each comma before a closing bracket, which loggers that print JSON by hand often leave.
fn without_trailing_commas(json: &str) -> String {
    let mut strict = String::with_capacity(json.len());
    let (mut is_quoted, mut is_escaped) = (false, false);
    for (index, letter) in json.char_indices() {
        is_quoted ^= letter == '"' && !is_escaped;
        is_escaped = letter == '\\' && !is_escaped;
        if is_quoted || letter != ',' || !json[index + 1..].trim_start().starts_with(['}', ']']) {
            strict.push(letter);
        }
    }
    strict
}

fn field_name(key: &str) -> String {
    key.replace(|c: char| !c.is_alphanumeric(), "").to_lowercase()
}

fn json_record(object: &Map<String, Value>) -> Option<Record<'static>> {
    // Some loggers put the caller's fields into an object of their own.
    let nested = object.values().filter_map(Value::as_object).flatten();
    let fields: Vec<_> =
        object.iter().chain(nested).map(|(key, value)| (field_name(key), value)).collect();
    let named = |names: &'static [&str]| {
        let find = |name: &&str| fields.iter().find(|(key, _)| key == name);
        names.iter().filter_map(find).map(|(_, value)| *value)
    };
    let clock = named(&CLOCK_FIELDS).chain(object.values()).find_map(|value| match value {
        Value::String(text) => Some(parse_clock(text)?.0),
        _ => positive(Clock::deserialize(value).ok()?),
    })?;
    let mention = |value: &Value| {
        let host = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
        clock.contains_key(&host).then(|| Mention { host, ..Mention::default() })
    };
    let host = named(&HOST_FIELDS).find_map(mention);
    let has_host_field = host.is_some();
    let mentions = match host {
        Some(host) => vec![host],
        None => object.values().filter_map(mention).collect(),
    };
    let mut texts: Vec<&str> = named(&TEXT_FIELDS).filter_map(Value::as_str).collect();
    if texts.is_empty() {
        let is_text = |text: &&str| !clock.contains_key(*text) && parse_clock(text).is_none();
        texts.extend(object.values().filter_map(Value::as_str).filter(is_text));
    }
    let message = Some(texts.join(" "));
    Some(Record { clock, mentions, has_host_field, message, ..Record::default() })
}

fn text_record<'a>(line: &'a str, [heading, previous]: [&'a str; 2]) -> Option<Record<'a>> {
    let records = line.match_indices('{').filter_map(|(start, _)| {
        let (clock, after) = parse_clock(&line[start..])?;
        let before = &line[..start];
        let mut mentions = find_mentions(before, &clock);
        if mentions.is_empty() && is_label(before) && !has_words(after) {
            let below_heading = |mention| Mention { before: heading, between: "", ..mention };
            mentions.extend(find_mentions(previous, &clock).into_iter().map(below_heading));
        }
        Some(Record { clock, mentions, before, after, ..Record::default() })
    });
    // A payload can be an object of integers too, but the host is named before its keys are.
    records.min_by_key(|record| {
        record.mentions.iter().map(|mention| mention.before.len()).min().unwrap_or(usize::MAX)
    })
}

/// True if the start of a line is at most the name of a field, such as `Clock = `.
fn is_label(start: &str) -> bool {
    start.len() < MAX_LABEL_BYTES
        && start.split_whitespace().filter(|word| has_words(word)).count() <= 1
}

/// Parses the JSON object of integers with which `text` begins, and returns the text after it too.
fn parse_clock(text: &str) -> Option<(Clock, &str)> {
    let body = text.strip_prefix('{')?;
    let mut stream = serde_json::Deserializer::from_str(text).into_iter();
    if let Some(Ok(clock)) = stream.next() {
        return Some((positive(clock)?, &text[stream.byte_offset()..]));
    }
    let after = body[body.find(['{', '}'])?..].strip_prefix('}')?;
    let json = with_json_punctuation(&text[..text.len() - after.len()]);
    Some((positive(serde_json::from_str(&without_trailing_commas(&json)).ok()?)?, after))
}

/// Replaces quotes that are escaped, doubled, single or typographic, and full-width punctuation.
fn with_json_punctuation(text: &str) -> String {
    let pieces =
        text.split(['"', '\'', '“', '”', '‘', '’']).map(|piece| piece.trim_end_matches('\\'));
    let json = pieces.filter(|piece| !piece.is_empty()).collect::<Vec<_>>().join("\"");
    let json = json.replace('\\', "\\\\").replace(char::is_whitespace, " ");
    json.replace('：', ":").replace('，', ",")
}

fn positive(mut clock: Clock) -> Option<Clock> {
    clock.retain(|host, count| *count > 0 && !host.is_empty());
    (!clock.is_empty()).then_some(clock)
}

/// Returns the first and the last mention of each key of a clock in the text before it.
fn find_mentions<'a>(text: &'a str, clock: &Clock) -> Vec<Mention<'a>> {
    let text = text.trim_end();
    if clock.contains_key(text) {
        return vec![Mention { host: text.to_owned(), ..Mention::default() }];
    }
    let text = &text[text.floor_char_boundary(text.len().saturating_sub(MAX_HOST_DISTANCE))..];
    let mut mentions = Vec::new();
    for host in clock.keys() {
        let sides = |(start, _): (usize, _)| (&text[..start], &text[start + host.len()..]);
        let mut words = text.match_indices(host.as_str()).map(sides).filter(|(before, after)| {
            !before.ends_with(char::is_alphabetic) && !after.starts_with(char::is_alphanumeric)
        });
        for (before, after) in words.next().into_iter().chain(words.last()) {
            mentions.push(Mention { host: host.clone(), before, between: without_label(after) });
        }
    }
    mentions
}

/// Removes a final word such as `clock=`.
fn without_label(text: &str) -> &str {
    match text.rsplit_once(' ') {
        Some((rest, last)) if CLOCK_FIELDS.contains(&field_name(last).as_str()) => rest,
        _ => text,
    }
}
