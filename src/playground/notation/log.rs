//! Reads the events of a log with vector clocks, as ShiViz and GoVector define it.

use super::hosts::{self, Host};
use super::log_line::{self, Clock, Record};
use bivalent_protocols::diagram::trace::{MAX_STEPS, TraceError};

/// The maximum number of events in all executions of a log.
const MAX_EVENTS: usize = 10 * MAX_STEPS;

pub struct LogEvent {
    pub line: u32,
    pub host: String,
    pub clock: Clock,
    pub text: String,
}

pub struct Execution<'a> {
    pub title: &'a str,
    pub events: Vec<LogEvent>,
    /// The lines whose clocks are no events.
    pub skipped: Vec<u32>,
}

/// The lines of one execution, before their hosts are known.
#[derive(Default)]
struct Section<'a> {
    title: &'a str,
    records: Vec<Record<'a>>,
    skipped: Vec<u32>,
}

/// Returns the executions that have events. Those of one name are joined, because each host may
/// have its own file.
pub fn executions(text: &str) -> Result<Vec<Execution<'_>>, TraceError> {
    let mut all: Vec<Execution> = sections(text)?.into_iter().map(execution).collect();
    all.retain(|execution| !execution.events.is_empty());
    let is_too_large = all.iter().any(|execution| execution.events.len() > MAX_STEPS);
    if is_too_large { Err(TraceError::too_large()) } else { Ok(all) }
}

/// True if a text has a line in GoVector's format, or a host with its clock for every second line.
pub fn has_log_structure(text: &str) -> bool {
    let (mut lines, mut events) = (0, 0);
    for line in text.lines().map(str::trim).filter(|line| !line.is_empty()) {
        let records = log_line::records(line, ["", ""]);
        if records.iter().any(Record::is_govector_stamp) {
            return true;
        }
        lines += 1;
        events += records.iter().filter(|record| record.is_stamp()).count();
    }
    events > 1 && 2 * events >= lines
}

fn sections(text: &str) -> Result<Vec<Section<'_>>, TraceError> {
    let mut all = vec![Section::default()];
    let mut indexes = std::collections::BTreeMap::new();
    let mut current = 0;
    let mut count = 0;
    let mut earlier = ["", ""];
    let mut follows_record = false;
    // A log may begin with the regular expressions that ShiViz needs.
    let lines = (1..).zip(text.lines().map(str::trim));
    for (number, line) in lines.filter(|(_, line)| !line.is_empty() && !line.contains("(?<")) {
        let title = line.strip_circumfix("=== ", " ===");
        if let Some(title) = title.map(str::trim) {
            current = *indexes.entry(title).or_insert_with(|| {
                all.push(Section { title, ..Section::default() });
                all.len() - 1
            });
            (earlier, follows_record) = (["", ""], false);
            continue;
        }
        let Section { records, skipped, .. } = &mut all[current];
        let found = log_line::records(line, if follows_record { ["", ""] } else { earlier });
        let as_text = if found.iter().any(Record::is_bare) { "" } else { line };
        if let Some(last) = records.last_mut().filter(|_| follows_record) {
            last.next = as_text;
        }
        let is_json_log = records.last().is_some_and(|last| last.has_host_field);
        let is_broken = || is_broken_clock(line) || is_json_log && is_broken_json(line);
        if found.iter().all(|record| record.mentions.is_empty()) && is_broken() {
            skipped.push(number);
        }
        follows_record = !found.is_empty();
        count += found.len();
        for mut record in found {
            record.line = number;
            record.previous = earlier[1];
            records.push(record);
        }
        earlier = [earlier[1], as_text];
        if count + all.len() > MAX_EVENTS {
            return Err(TraceError::too_large());
        }
    }
    Ok(all)
}

/// True if a line begins like `a {"a":`, as the last line of a truncated log may.
fn is_broken_clock(line: &str) -> bool {
    line.split_once(" {").is_some_and(|(host, rest)| rest.contains(&format!("\"{host}\"")))
}

fn is_broken_json(line: &str) -> bool {
    let mut values = serde_json::Deserializer::from_str(line).into_iter::<serde_json::Value>();
    line.starts_with('{') && matches!(values.next(), Some(Err(_)))
}

/// Gives each event its host, and a text from its own line or, if that is bare, from a neighbour.
fn execution(Section { title, mut records, mut skipped }: Section<'_>) -> Execution<'_> {
    let has_mention = |record: &Record| !record.mentions.is_empty();
    let bare = records.iter().filter(|record| record.is_bare()).count();
    if bare > 0 && 2 * bare >= records.iter().filter(|record| has_mention(record)).count() {
        let others = records.extract_if(.., |record| !record.is_bare());
        skipped.extend(others.filter(has_mention).map(|record| record.line));
    }
    let is_complete = hosts::is_complete(&records);
    records.retain(|record| is_complete || has_mention(record));
    let text_leads = records.first().is_some_and(|first| !first.previous.is_empty())
        && records.last().is_some_and(|last| last.next.is_empty());
    let event = |(record, host): (&Record, Host)| LogEvent {
        line: record.line,
        host: host.name.to_owned(),
        clock: record.clock.clone(),
        text: match record.is_bare() {
            true if text_leads => record.previous.to_owned(),
            true => record.next.to_owned(),
            false => record.text(host.mention),
        },
    };
    let events = records.iter().zip(hosts::choose(&records, is_complete)).map(event).collect();
    Execution { title, events, skipped }
}
