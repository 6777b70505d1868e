//! The JSON file of a run, which scripts can read and which can be imported again.
//!
//! # Format, version 1
//!
//! ```text
//! {
//!   "format": "bivalent-run", "version": 1,
//!   "engine": "0.1.0",           the version of the program that wrote it
//!   "language": "en",            the language of its texts
//!   "title": "...", "about": "...",
//!   "broken_rules": [...],       the injected bugs, as in a view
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
//!   "events": [...]              the event log, one event per step, as in a view; each has a
//!                                "vector" if the link shows vector clocks
//! }
//! ```
//!
//! An import reads only `format`, `version` and `scenario`, since everything else is derived from
//! them. Missing fields of `scenario` take their defaults, and unknown fields are ignored.
//! `parameters`, `do` and `checks` are parsed by the same code as in a link.
//!
//! Files are untrusted input: their size is bounded, they are never evaluated, and they cannot
//! cause a panic.

use super::error::LoadError;
use super::{Link, LinkError, assemble};
use bivalent_history::FileKind;
use bivalent_protocols::python;
use bivalent_wire::compact::CompactSort;
use bivalent_wire::link::fragment::{FragmentError, LinkEncoding, seal};
use bivalent_wire::words::Language;
use bivalent_wire::{EventView, PropertyStatus, RunView, StepNote};
use serde::{Deserialize, Serialize};
use std::borrow::Cow;
use std::collections::BTreeMap;

/// The value of the `format` field, which identifies a JSON file as an exported run.
const FORMAT: &str = "bivalent-run";
/// The file format version that is written, and the only one that is read.
const VERSION: u64 = 1;
/// The maximum file size, in bytes.
const MAX_FILE_BYTES: usize = 32 * 1024 * 1024;
/// The reason why a file cannot be imported as a run.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RunFileError {
    /// The file exceeds the size limit.
    #[error("the file is too large: at most {} MiB", MAX_FILE_BYTES / 1024 / 1024)]
    TooLarge,
    #[error("the file is empty")]
    Empty,
    /// The file is not valid JSON, or is truncated.
    #[error(
        "this is not a JSON file: syntax error at line {line}, column {column}; it may have been truncated or changed"
    )]
    NotJson { line: usize, column: usize },
    /// The file is JSON but not an exported run.
    #[error("this is not a Bivalent run: `\"format\": \"{FORMAT}\"` is missing")]
    NotARun,
    /// The file has an unsupported format version; 0 if `version` is missing or no whole number.
    #[error("{}", describe_version(*.0))]
    Version(u64),
    /// A field has the wrong type.
    #[error("in `scenario`, line {line}, column {column}: {what}")]
    Form { what: String, line: usize, column: usize },
    /// The file's `scenario` field is invalid.
    #[error("in `scenario`: {0}")]
    Scenario(#[from] LinkError),
    /// The file is in another recognized format, and is not an exported run.
    #[error("{0}")]
    OtherKind(FileKind),
}

fn describe_version(version: u64) -> String {
    match version {
        0 => format!("`version` must be a whole number from 1, as in `\"version\": {VERSION}`"),
        _ => format!(
            "this file has version {version}; this page reads version {VERSION}: reload the page"
        ),
    }
}

/// A scenario as it is stored in a file.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct ScenarioJson {
    protocol: String,
    parameters: BTreeMap<String, String>,
    name: Option<String>,
    r#do: Vec<String>,
    at: u32,
    checks: Vec<String>,
    notes: Vec<StepNote>,
}

/// The fields that are checked before the rest is parsed.
#[derive(Deserialize)]
struct FileHeader {
    format: Option<serde_json::Value>,
    version: Option<serde_json::Value>,
}

#[derive(Deserialize)]
struct FileBody {
    scenario: ScenarioJson,
}

#[derive(Serialize)]
struct EventJson<'a> {
    #[serde(flatten)]
    event: &'a EventView,
    #[serde(skip_serializing_if = "Option::is_none")]
    vector: Option<Vec<u32>>,
}

/// Returns the file of a run that has this view, this link and these events, one event per line.
/// `vector` gives the events' vector timestamps.
pub(crate) fn write_run_file(
    view: &RunView,
    parsed_link: &Link,
    events: &[EventView],
    vector: &dyn Fn(&EventView) -> Option<Vec<u32>>,
    language: Language,
) -> String {
    let RunView { title, about, broken_rules, link, step, now, digest, properties, .. } = view;
    let title = parsed_link.scenario.figure.title.as_ref().unwrap_or(title);
    let stored = to_scenario_json(parsed_link);
    let events = events.iter().map(|event| to_json(&EventJson { event, vector: vector(event) }));
    let line = |name: &str, value: String| format!("  \"{name}\": {value}");
    let fields = [
        line("format", to_json(FORMAT)),
        line("version", VERSION.to_string()),
        line("engine", to_json(env!("CARGO_PKG_VERSION"))),
        line("language", to_json(&language)),
        line("title", to_json(title)),
        line("about", to_json(about)),
        line("broken_rules", to_json(broken_rules)),
        line("link", to_json(&seal(link))),
        line("scenario", to_json(&stored)),
        line("step", step.to_string()),
        line("time", now.to_string()),
        line("digest", to_json(digest)),
        line("verdicts", list(properties.iter().map(to_json::<PropertyStatus>))),
        line("events", list(events)),
    ];
    format!("{{\n{}\n}}\n", fields.join(",\n"))
}

/// Returns the link of a file that [`write_run_file`] has written, or of a text that is a link.
pub(crate) fn read_run_file(text: &str) -> Result<Link, LoadError> {
    let text = text.trim_start_matches('\u{feff}').trim();
    if text.is_empty() {
        return Err(RunFileError::Empty.into());
    }
    if let Some(kind) = FileKind::by_signature(text) {
        return Err(RunFileError::OtherKind(kind).into());
    }
    let body = strip_wrapping(text);
    let is_json = body.trim_start().starts_with('{');
    let link = match is_json {
        true => read(&body).map_err(LoadError::from),
        false => Link::read(&body).map_err(|error| {
            if error == FragmentError::NotALink.into() {
                unrecognized_text_error(text)
            } else {
                error.into()
            }
        }),
    };
    let is_link = !is_json && !text.contains('\n') && text.contains("#v1");
    let other_kind = || FileKind::of(text).filter(|kind| *kind != FileKind::Run && !is_link);
    link.map_err(|error| other_kind().map_or(error, |it| RunFileError::OtherKind(it).into()))
}

/// Extracts an exported run or a scenario URL from a Markdown code fence, and an exported run from
/// surrounding text. Line numbers are preserved for error messages.
fn strip_wrapping(text: &str) -> Cow<'_, str> {
    let is_fence = |line: &&str| ["```", "~~~"].iter().any(|it| line.trim_start().starts_with(it));
    let is_run = |block: &str| block.contains(&format!("\"{FORMAT}\""));
    let has_run = is_run(text);
    if text.len() > MAX_FILE_BYTES || !has_run && !is_fence(&text) {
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

/// Returns the error for a text that is not a scenario URL and does not start like a JSON object.
fn unrecognized_text_error(text: &str) -> LoadError {
    let error = serde_json::from_str::<serde::de::IgnoredAny>(text).err();
    error.map_or(RunFileError::NotARun, |error| not_json(&error)).into()
}

fn not_json(error: &serde_json::Error) -> RunFileError {
    RunFileError::NotJson { line: error.line(), column: error.column() }
}

fn read(text: &str) -> Result<Link, RunFileError> {
    if text.len() > MAX_FILE_BYTES {
        return Err(RunFileError::TooLarge);
    }
    // Check the format and version first, so that foreign files get a better error.
    let head: FileHeader = serde_json::from_str(text).map_err(|error| match error.is_data() {
        true => RunFileError::NotARun,
        false => not_json(&error),
    })?;
    if head.format != Some(FORMAT.into()) {
        return Err(RunFileError::NotARun);
    }
    let version = head.version.as_ref().and_then(serde_json::Value::as_u64).unwrap_or(0);
    if version != VERSION {
        return Err(RunFileError::Version(version));
    }
    let body: FileBody = serde_json::from_str(text).map_err(|error| RunFileError::Form {
        what: error.to_string().split(" at line ").next().unwrap_or_default().to_owned(),
        line: error.line(),
        column: error.column(),
    })?;
    Ok(to_link(&body.scenario)?)
}

fn to_scenario_json(link: &Link) -> ScenarioJson {
    let scenario = &link.scenario;
    let changed = scenario.changed();
    let figure = scenario.figure.fields();
    let figure = figure.iter().filter_map(|field| field.split_once('='));
    let mut parameters = BTreeMap::<String, String>::new();
    for (name, value) in changed.iter().map(|(name, value)| (*name, value.as_str())).chain(figure) {
        // Only `fig-if` is repeated.
        let joined = parameters.get(name).map_or(value.to_owned(), |it| format!("{it}&{value}"));
        parameters.insert(name.to_owned(), joined);
    }
    let note = |(step, text): (&u32, &String)| StepNote { step: *step, text: text.clone() };
    ScenarioJson {
        protocol: scenario.protocol.to_owned(),
        parameters,
        name: scenario.name.clone(),
        r#do: scenario.interventions.iter().map(ToString::to_string).collect(),
        at: scenario.at,
        checks: link.checks.iter().map(|digest| format!("{digest:04x}")).collect(),
        notes: scenario.notes.iter().map(note).collect(),
    }
}

fn to_link(stored: &ScenarioJson) -> Result<Link, LinkError> {
    let mut fields: Vec<(&str, String)> =
        stored.parameters.iter().map(|(name, value)| (name.as_str(), value.clone())).collect();
    // The program comes first, because it defines which other parameters exist.
    fields.compact_sort_by_key(|(name, _)| *name != python::CODE.name);
    fields.extend(stored.name.iter().map(|name| ("name", name.clone())));
    fields.push(("do", stored.r#do.join(";")));
    fields.push(("at", stored.at.to_string()));
    if !stored.checks.is_empty() {
        fields.push(("d", stored.checks.join(".")));
    }
    let fields = fields.iter().map(|(name, value)| (*name, value.as_str()));
    let mut link = assemble(&stored.protocol, fields, LinkEncoding::Readable)?;
    for StepNote { step, text } in &stored.notes {
        link.add_note(*step, text)?;
    }
    Ok(link)
}

fn list(items: impl Iterator<Item = String>) -> String {
    let items: Vec<String> = items.map(|item| format!("    {item}")).collect();
    if items.is_empty() { "[]".to_owned() } else { format!("[\n{}\n  ]", items.join(",\n")) }
}

/// Serializes a value as JSON on one line.
fn to_json<T: Serialize + ?Sized>(value: &T) -> String {
    serde_json::to_string(value).expect("all maps here have string keys")
}
