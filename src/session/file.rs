//! Exports a run as a JSON file, which scripts can read and which can be imported again.
//!
//! # Format, version 1
//!
//! ```text
//! {
//!   "format": "bivalent-run", "version": 1,
//!   "engine": "0.1.0",           the version of the program that wrote it
//!   "language": "en",            the language of its texts
//!   "title": "...", "about": "...",
//!   "broken_rules": [...],       the seeded bugs, as in a view
//!   "link": "#v1/...",           the same run as a link
//!   "scenario": {
//!     "protocol": "paxos",
//!     "parameters": { "n": "3" },              non-default parameters, as in a link
//!     "name": "duel",                          the built-in scenario it started from, or null
//!     "do": ["12:crash.0"],                    the interventions: step, verb, arguments
//!     "at": 41,                                the step to open at
//!     "checks": ["5f3c"],                      check digests, as in a link
//!     "notes": [{ "step": 12, "text": "..." }]
//!   },
//!   "step": 41, "time": 137250, "digest": "16 hexadecimal digits",
//!   "verdicts": [...],           the properties at that step, as in a view
//!   "events": [...]              the event log, one event per step, as in a view
//! }
//! ```
//!
//! An import reads only `format`, `version` and `scenario`, since everything else is derived from
//! them. Missing fields of `scenario` take their defaults, and unknown fields are ignored.
//! `parameters`, `do` and `checks` are parsed by the same code as in a link.
//!
//! Files are untrusted input: their size is bounded, they are never evaluated, and they cannot
//! cause a panic.

use crate::link::{Link, LinkError};
use crate::{LoadError, Session, arrive};
use bivalent_history::FileKind;
use bivalent_protocols::own;
use bivalent_wire::fragment::BadFragment;
use bivalent_wire::words::Language;
use bivalent_wire::{EventView, Lane, Note, View};
use serde::{Deserialize, Serialize};
use std::borrow::Cow;
use std::collections::BTreeMap;

/// The value of the `format` field, which identifies these files.
const FORMAT: &str = "bivalent-run";
/// The version that is written, and the only one that is read.
const VERSION: u64 = 1;
/// The maximum file size, in bytes.
const MAX_FILE: usize = 32 * 1024 * 1024;
/// The maximum number of events in a file. The latest ones are kept.
const MOST_EVENTS: u32 = 10_000;
/// The maximum number of events requested from the session at once.
const PIECE: u32 = 4000;

/// The reason why a file cannot be imported as a run.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BadFile {
    /// The file exceeds the size limit.
    #[error("the file is too large: at most {} MiB", MAX_FILE / 1024 / 1024)]
    TooLarge,
    #[error("the file is empty")]
    Empty,
    /// The file is not valid JSON, or is truncated.
    #[error(
        "this is not a JSON file: something is wrong at line {line}, column {column}; it may have been cut off or changed"
    )]
    NotJson { line: usize, column: usize },
    /// The file is JSON but not an exported run.
    #[error("this is no run of Bivalent: `\"format\": \"{FORMAT}\"` is missing")]
    NotARun,
    /// The file has an unsupported format version.
    #[error("this file has version {0}; this page reads version {VERSION}: reload the page")]
    Version(u64),
    /// A field has the wrong type.
    #[error("in `scenario`, line {line}, column {column}: {what}")]
    Form { what: String, line: usize, column: usize },
    /// The scenario is invalid.
    #[error("in `scenario`: {0}")]
    Scenario(#[from] LinkError),
    /// The file was recognized as another kind of file.
    #[error("{0}")]
    OtherKind(FileKind),
}

/// A scenario as it is stored in a file.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct Told {
    protocol: String,
    parameters: BTreeMap<String, String>,
    name: Option<String>,
    r#do: Vec<String>,
    at: u32,
    checks: Vec<String>,
    notes: Vec<Note>,
}

/// The fields that are checked before the rest is parsed.
#[derive(Deserialize)]
struct Head {
    format: Option<serde_json::Value>,
    version: Option<u64>,
}

#[derive(Deserialize)]
struct Body {
    scenario: Told,
}

/// Returns the open run up to its current step as JSON, one event per line.
pub fn json(session: &mut Session, language: Language) -> String {
    let view = session.view(language);
    let events = events_of(session, MOST_EVENTS, language);
    let View { title, about, broken_rules, link, step, now, digest, lanes, .. } = &view;
    let told = told(&session.link());
    let line = |name: &str, value: &dyn Fn() -> String| format!("  \"{name}\": {}", value());
    let fields = [
        line("format", &|| text(FORMAT)),
        line("version", &|| VERSION.to_string()),
        line("engine", &|| text(env!("CARGO_PKG_VERSION"))),
        line("language", &|| text(&language)),
        line("title", &|| text(title)),
        line("about", &|| text(about)),
        line("broken_rules", &|| text(broken_rules)),
        line("link", &|| text(link)),
        line("scenario", &|| text(&told)),
        line("step", &|| step.to_string()),
        line("time", &|| now.to_string()),
        line("digest", &|| text(digest)),
        line("verdicts", &|| list(lanes.iter().map(text::<Lane>))),
        line("events", &|| list(events.iter().map(text::<EventView>))),
    ];
    format!("{{\n{}\n}}\n", fields.join(",\n"))
}

/// Returns the last `max_events` events up to the current step.
pub fn events_of(session: &Session, most: u32, language: Language) -> Vec<EventView> {
    let end = session.at() + 1;
    let first = end.saturating_sub(most);
    let pieces = (first..end).step_by(PIECE as usize);
    pieces.flat_map(|from| session.events(from, (from + PIECE).min(end), language).events).collect()
}

/// Opens a file written by [`json`], or a link, at the step that it specifies.
///
/// # Errors
/// Returns an error that says what is wrong and what was expected.
pub fn import(text: &str) -> Result<Box<Session>, LoadError> {
    let text = text.trim_start_matches('\u{feff}').trim();
    if text.is_empty() {
        return Err(BadFile::Empty.into());
    }
    if let Some(kind) = FileKind::by_signature(text) {
        return Err(BadFile::OtherKind(kind).into());
    }
    let body = unwrapped(text);
    let is_json = body.trim_start().starts_with('{');
    let link = match is_json {
        true => read(&body).map_err(LoadError::from),
        false => Link::read(&body).map_err(|error| {
            if error == BadFragment::NotALink.into() { no_json(text) } else { error.into() }
        }),
    };
    let is_link = !is_json && !text.contains('\n') && text.contains("#v1");
    let other_kind = || FileKind::of(text).filter(|kind| *kind != FileKind::Run && !is_link);
    arrive(link.map_err(|error| other_kind().map_or(error, |it| BadFile::OtherKind(it).into()))?)
}

/// Extracts a run or a link from a Markdown fence, and a run from the lines around it. Line numbers stay the same.
fn unwrapped(text: &str) -> Cow<'_, str> {
    let is_fence = |line: &&str| ["```", "~~~"].iter().any(|it| line.trim_start().starts_with(it));
    let is_run = |block: &str| block.contains(&format!("\"{FORMAT}\""));
    let has_run = is_run(text);
    if text.len() > MAX_FILE || !has_run && !is_fence(&text) {
        return text.into();
    }
    let lines: Vec<&str> = text.lines().collect();
    let mut above = 0;
    for block in lines.split(is_fence) {
        let is_start = |line: &&str| line.trim_start().starts_with('{') || !has_run;
        if let Some(start) = block.iter().position(is_start)
            && (!has_run || block.iter().any(|line| is_run(line)))
        {
            return ("\n".repeat(above + start) + &block[start..].join("\n")).into();
        }
        above += block.len() + 1;
    }
    text.into()
}

/// Returns the error for a text that is neither a link nor starts like a JSON object.
fn no_json(text: &str) -> LoadError {
    let error = serde_json::from_str::<serde::de::IgnoredAny>(text).err();
    error.map_or(BadFile::NotARun, |error| not_json(&error)).into()
}

fn not_json(error: &serde_json::Error) -> BadFile {
    BadFile::NotJson { line: error.line(), column: error.column() }
}

fn read(text: &str) -> Result<Link, BadFile> {
    if text.len() > MAX_FILE {
        return Err(BadFile::TooLarge);
    }
    // Check the format and version first, so that foreign files get a better error.
    let head: Head = serde_json::from_str(text).map_err(|error| match error.is_data() {
        true => BadFile::NotARun,
        false => not_json(&error),
    })?;
    if head.format != Some(FORMAT.into()) {
        return Err(BadFile::NotARun);
    }
    if head.version != Some(VERSION) {
        return Err(BadFile::Version(head.version.unwrap_or(0)));
    }
    let body: Body = serde_json::from_str(text).map_err(|error| BadFile::Form {
        what: error.to_string().split(" at line ").next().unwrap_or_default().to_owned(),
        line: error.line(),
        column: error.column(),
    })?;
    Ok(link(&body.scenario)?)
}

fn told(link: &Link) -> Told {
    let scenario = &link.scenario;
    let changed = scenario.changed();
    let note = |(step, text): (&u32, &String)| Note { step: *step, text: text.clone() };
    Told {
        protocol: scenario.protocol.to_owned(),
        parameters: changed.iter().map(|(k, v)| ((*k).to_owned(), v.to_string())).collect(),
        name: scenario.name.clone(),
        r#do: scenario.interventions.iter().map(ToString::to_string).collect(),
        at: scenario.at,
        checks: link.checks.iter().map(|digest| format!("{digest:04x}")).collect(),
        notes: scenario.notes.iter().map(note).collect(),
    }
}

fn link(told: &Told) -> Result<Link, LinkError> {
    let mut fields: Vec<(&str, String)> =
        told.parameters.iter().map(|(name, value)| (name.as_str(), value.clone())).collect();
    // The program comes first, because it defines which other parameters exist.
    fields.sort_by_key(|(name, _)| *name != own::CODE.name);
    fields.extend(told.name.iter().map(|name| ("name", name.clone())));
    fields.push(("do", told.r#do.join(";")));
    fields.push(("at", told.at.to_string()));
    if !told.checks.is_empty() {
        fields.push(("d", told.checks.join(".")));
    }
    let mut link = Link::of(&told.protocol, fields.iter().map(|(k, v)| (*k, v.as_str())))?;
    for Note { step, text } in &told.notes {
        link.note(*step, text)?;
    }
    Ok(link)
}

fn list(items: impl Iterator<Item = String>) -> String {
    let items: Vec<String> = items.map(|item| format!("    {item}")).collect();
    if items.is_empty() { "[]".to_owned() } else { format!("[\n{}\n  ]", items.join(",\n")) }
}

/// Serializes a value as JSON on one line. This cannot fail, since all maps here have string keys.
fn text<T: Serialize + ?Sized>(value: &T) -> String {
    serde_json::to_string(value).unwrap_or_default()
}
