//! The link of a run: a readable, versioned encoding of its scenario.
//!
//! # Fields of version 1
//!
//! ```text
//! field     = parameter "=" value              ; n, seed, bug, ...: non-default values only
//!           / "name=" word                     ; the built-in scenario it started from
//!           / "event-clocks=" clock *( "." clock )  ; lamport, vector, hybrid; hidden for exercises
//!           / "do=" intervention *( ";" intervention )
//!           / "at=" step                       ; the step to open at
//!           / "d=" hex4 *( "." hex4 )          ; check digests
//!           / "notes=" note *( ";" note )
//!           / "fig-" word "=" value          ; the figure, see `bivalent_wire::link::figure`
//! intervention = [ step ":" ] verb *( "." argument )  ; 12:crash.0, in step order; the default
//!                                                     ; step follows the previous intervention
//! short     = steps since the previous one, a letter for the verb, arguments  ; 3c0: an intervention
//!                                                     ; in a packed link
//! note      = step ":" percent-encoded text
//! ```
//!
//! The `k`-th of `m` check digests is the digest of step `at * k / m`, truncated to 16 bits.
//! Another version of the program uses them to find where its replay diverges, and warns about it.
//!
//! [`LinkFragment`] parses the text around the fields.

mod error;
mod file;
mod saved;

pub use error::LoadError;
pub use file::RunFileError;
pub(crate) use file::{read_run_file, write_run_file};
pub(crate) use saved::SavedTree;
pub use saved::SavedTreeError;

use bivalent_engine::run::{
    BuiltInScenario, Intervention, InterventionError, MAX_INTERVENTIONS, MAX_STEPS, Protocol,
    Scenario, ScenarioError, letter_for_verb, verb_for_letter,
};
use bivalent_history::lab;
use bivalent_protocols::{AnyProtocol, python};
use bivalent_wire::link::figure::Figure;
use bivalent_wire::link::fragment::{self, FragmentError, LinkEncoding, LinkFragment};
use bivalent_wire::overlays::overlay::OVERLAY_NAMES;
use bivalent_wire::words::{Language, clip};
use percent_encoding::{NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

/// The maximum number of notes in a scenario URL, and of characters in each.
pub(crate) const MAX_NOTES: usize = 100;
const MAX_NOTE_CHARS: usize = 500;
/// The maximum number of digests that a scenario URL may carry for verifying its replay.
const MAX_CHECKS: usize = 64;
/// A scenario URL carries one digest for verifying its replay per `STEPS_PER_CHECK` steps, and at
/// most `MAX_CHECKS_WRITTEN`.
const STEPS_PER_CHECK: u32 = 16;
const MAX_CHECKS_WRITTEN: u32 = 6;

/// A parsed scenario URL: the scenario, and digests for verifying that it replays identically.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Link {
    pub scenario: Scenario,
    /// Digests of the run, evenly spaced up to the scenario's step `at`.
    pub checks: Vec<u16>,
}

/// Returns all names that a URL may open: the protocols, the overlay networks and the history
/// editor.
pub(crate) fn known_names() -> Vec<&'static str> {
    let protocols = AnyProtocol::linked().map(|one| one.info().name);
    let protocols = protocols.filter(|name| !OVERLAY_NAMES.contains(name));
    protocols.chain(OVERLAY_NAMES).chain([lab::NAME]).collect()
}

/// The reason why a scenario URL cannot be parsed. Each message says what is wrong and what was
/// expected.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum LinkError {
    #[error(transparent)]
    Fragment(#[from] FragmentError),
    /// The URL names a protocol that does not exist.
    #[error("there is no protocol `{name}`; there are: {known}", known = known_names().join(", "))]
    Protocol {
        /// The protocol name in the URL.
        name: String,
    },
    /// The URL is for an overlay network, not for a step-by-step run of a protocol.
    #[error(
        "`{name}` is an overlay, not a run of processes, and has no steps: the page and `bivalent run` open its links, and `bivalent overlay {name}` runs it at any size; for a run with steps, give `n`, as in #v1/{name}?n=8"
    )]
    Overlay { name: &'static str },
    /// The URL is for a history of operations, not for a step-by-step run of a protocol.
    #[error(
        "`{}` is a history of operations, not a run, and has no steps: the page and `bivalent run` open its links, and `bivalent check` checks files",
        lab::NAME
    )]
    History,
    /// A parameter is unknown or out of its range.
    #[error(transparent)]
    Scenario(#[from] ScenarioError),
    /// An injected fault or other user action in the `do` field cannot be parsed.
    #[error(transparent)]
    Act(#[from] InterventionError),
    /// The user actions in the `do` field are not in increasing step order.
    #[error("steps must increase, and step {0} in `do` does not")]
    Order(u32),
    /// A field is not a whole number in the allowed range.
    #[error("`{field}` must be a whole number between 0 and {high}, not `{text}`")]
    Number { field: &'static str, text: String, high: u32 },
    /// A field has the wrong syntax.
    #[error("`{field}`: expected {form}")]
    Form {
        field: &'static str,
        /// The expected syntax.
        form: &'static str,
    },
    /// A field has too many entries.
    #[error("`{field}` has too many entries: at most {most}")]
    TooMany { field: &'static str, most: usize },
}

impl Link {
    /// Parses a scenario URL, or just its fragment.
    ///
    /// # Errors
    /// Returns an error that says what is wrong and what was expected.
    pub fn read(text: &str) -> Result<Self, LinkError> {
        Self::of_fragment(&LinkFragment::read(text)?)
    }

    /// Parses the fields of a scenario URL's fragment.
    ///
    /// # Errors
    /// Returns an error that says what is wrong and what was expected.
    pub fn of_fragment(fragment: &LinkFragment) -> Result<Self, LinkError> {
        if fragment.is_large_overlay() {
            return Err(not_a_run(fragment.name()));
        }
        let fragment = fragment.with_words_of_runs();
        fragment.check_overlay_size()?;
        assemble(fragment.name(), fragment.fields(), fragment.form)
    }

    /// Adds a note at a step, truncated to the length that a scenario URL allows.
    pub(crate) fn add_note(&mut self, at: u32, text: &str) -> Result<(), LinkError> {
        let notes = &mut self.scenario.notes;
        check_step("notes", at)?;
        notes.insert(at, truncate_note(text));
        match notes.len() <= MAX_NOTES {
            true => Ok(()),
            false => Err(LinkError::TooMany { field: "notes", most: MAX_NOTES }),
        }
    }

    /// Returns the URL fragment in readable form, including `#`.
    pub fn write(&self) -> String {
        self.write_as(LinkEncoding::Readable)
    }

    /// Returns the URL fragment in the given encoding, including `#`.
    pub fn write_as(&self, form: LinkEncoding) -> String {
        fragment::write(form, self.scenario.protocol, &self.fields(form))
    }

    /// Returns the URL fragment for sharing: readable, or packed if the readable form is long.
    pub fn text(&self) -> String {
        fragment::shareable_link(|form| self.write_as(form))
    }

    /// Returns the digests for verifying the replay, each with the step at which it was taken.
    pub fn checked_steps(&self) -> impl Iterator<Item = (u32, u16)> {
        let at = u64::from(self.scenario.at);
        let count = self.checks.len() as u64;
        let step = move |k: u64| (at * (k + 1) / count.max(1)) as u32;
        self.checks.iter().enumerate().map(move |(k, &digest)| (step(k as u64), digest))
    }

    /// Returns the steps whose digests are written into a scenario URL that opens at step `at`.
    pub fn steps_to_check(at: u32) -> impl Iterator<Item = u32> {
        let count = if at == 0 { 0 } else { (at / STEPS_PER_CHECK).clamp(1, MAX_CHECKS_WRITTEN) };
        (1..=count).map(move |k| (u64::from(at) * u64::from(k) / u64::from(count)) as u32)
    }

    fn fields(&self, form: LinkEncoding) -> Vec<String> {
        let Scenario { name, interventions, notes, at, .. } = &self.scenario;
        let mut fields: Vec<String> =
            self.scenario.changed().iter().map(|(name, value)| format!("{name}={value}")).collect();
        fields.extend(name.iter().map(|name| format!("name={name}")));
        fields.extend(self.scenario.figure.fields());
        if !interventions.is_empty() {
            let before =
                [0].into_iter().chain(interventions.iter().map(|intervention| intervention.step));
            let acts = before
                .zip(interventions)
                .map(|(before, intervention)| write_intervention(before, intervention, form));
            fields.push(format!("do={}", acts.collect::<Vec<String>>().join(";")));
        }
        if *at > 0 {
            fields.push(format!("at={at}"));
        }
        if !self.checks.is_empty() {
            let checks: Vec<String> = self.checks.iter().map(|d| format!("{d:04x}")).collect();
            fields.push(format!("d={}", checks.join(".")));
        }
        if !notes.is_empty() {
            let note = |(step, text): (&u32, &String)| {
                format!("{step}:{}", utf8_percent_encode(text, NON_ALPHANUMERIC))
            };
            let notes: Vec<String> = notes.iter().map(note).collect();
            fields.push(format!("notes={}", notes.join(";")));
        }
        fields
    }
}

/// Formats an injected fault or other user action for a scenario URL. `before` is the step of the
/// previous action.
fn write_intervention(before: u32, intervention: &Intervention, form: LinkEncoding) -> String {
    let action = intervention.action.to_string();
    let since = intervention.step.saturating_sub(before);
    let (verb, arguments) = action.split_once('.').unwrap_or((&action, ""));
    match (form, letter_for_verb(verb)) {
        (LinkEncoding::Packed, Some(letter)) => format!("{since}{letter}{arguments}"),
        (LinkEncoding::Readable, _) if since == 1 => action,
        _ => intervention.to_string(),
    }
}

/// Parses an injected fault or other user action from a scenario URL. `before` is the step of the
/// previous action.
fn parse_intervention(
    before: u32,
    text: &str,
    form: LinkEncoding,
) -> Result<Intervention, LinkError> {
    if text.contains(':') {
        return Ok(text.parse()?);
    }
    if form == LinkEncoding::Readable {
        return Ok(Intervention { step: before.saturating_add(1), action: text.parse()? });
    }
    let digits = text.bytes().take_while(u8::is_ascii_digit).count();
    let (since, rest) = text.split_at(digits);
    let mut arguments = rest.chars();
    let letter = arguments.next().ok_or(FragmentError::Damaged)?;
    let since: u32 = since.parse().map_err(|_| FragmentError::Damaged)?;
    let verb = verb_for_letter(letter).ok_or(FragmentError::Damaged)?;
    let arguments = arguments.as_str();
    let dot = if arguments.is_empty() { "" } else { "." };
    Ok(format!("{}:{verb}{dot}{arguments}", before.saturating_add(since)).parse()?)
}

/// Builds the link of the protocol called `name` from the (name, value) fields of a URL.
fn assemble<'a>(
    name: &str,
    fields: impl Iterator<Item = (&'a str, &'a str)>,
    form: LinkEncoding,
) -> Result<Link, LinkError> {
    let mut link = default_link(name)?;
    let mut given = Vec::new();
    for (key, value) in fields {
        set_field(&mut link, key, value, form)?;
        given.push(key);
    }
    settle(&mut link, &given)?;
    Ok(link)
}

/// Lets the protocol complete and check a link, after the `given` fields have been set.
pub(crate) fn settle(link: &mut Link, given: &[&str]) -> Result<(), ScenarioError> {
    let protocol = AnyProtocol::from_name(link.scenario.protocol);
    Ok(protocol.map_or(Ok(()), |protocol| protocol.settle(&mut link.scenario, given))?)
}

/// Returns the scenario link, with default settings, of the protocol called `name`.
pub(crate) fn default_link(name: &str) -> Result<Link, LinkError> {
    let scenario = AnyProtocol::from_name(name).ok_or_else(|| not_a_run(name))?.default_scenario();
    Ok(Link { scenario, checks: Vec::new() })
}

fn not_a_run(name: &str) -> LinkError {
    match OVERLAY_NAMES.into_iter().find(|it| *it == name) {
        Some(name) => LinkError::Overlay { name },
        None if name == lab::NAME => LinkError::History,
        None => LinkError::Protocol { name: clip(name) },
    }
}

pub(crate) fn set_field(
    link: &mut Link,
    key: &str,
    value: &str,
    form: LinkEncoding,
) -> Result<(), LinkError> {
    match key {
        "name" => link.scenario.name = Some(fragment::scenario_name(value)?),
        "do" => link.scenario.interventions = parse_interventions(value, form)?,
        "at" => link.scenario.at = parse_step("at", value)?,
        "d" => link.checks = parse_checks(value)?,
        "notes" => {
            for note in entries("notes", value, MAX_NOTES)? {
                let (at, text) = note.split_once(':').ok_or(NOTE_SYNTAX_ERROR)?;
                let text = percent_decode_str(text).decode_utf8().map_err(|_| NOTE_SYNTAX_ERROR)?;
                link.scenario.notes.insert(parse_step("notes", at)?, truncate_note(&text));
            }
        }
        _ if Figure::has_field(key) => {
            link.scenario.figure.set(key, value).map_err(FragmentError::from)?;
        }
        _ => link.scenario.set(key, value)?,
    }
    Ok(())
}

/// Truncates a note to the length that a scenario URL allows, marking the cut with `…`.
pub(crate) fn truncate_note(text: &str) -> String {
    match text.char_indices().nth(MAX_NOTE_CHARS - 1) {
        Some((end, last)) if text.len() > end + last.len_utf8() => format!("{}…", &text[..end]),
        _ => text.to_owned(),
    }
}

const NOTE_SYNTAX_ERROR: LinkError =
    LinkError::Form { field: "notes", form: "STEP:TEXT, percent-encoded" };

fn parse_interventions(text: &str, form: LinkEncoding) -> Result<Vec<Intervention>, LinkError> {
    let mut all: Vec<Intervention> = Vec::new();
    for intervention in entries("do", text, MAX_INTERVENTIONS)? {
        push_intervention(&mut all, intervention, form)?;
    }
    Ok(all)
}

/// Parses the intervention that follows `all`, and appends it.
pub(crate) fn push_intervention(
    all: &mut Vec<Intervention>,
    text: &str,
    form: LinkEncoding,
) -> Result<(), LinkError> {
    let before = all.last().map(|last| last.step);
    let next = parse_intervention(before.unwrap_or(0), text, form)?;
    check_step("do", next.step)?;
    if before >= Some(next.step) {
        return Err(LinkError::Order(next.step));
    }
    all.push(next);
    Ok(())
}

fn parse_checks(text: &str) -> Result<Vec<u16>, LinkError> {
    let all: Vec<&str> = text.split('.').collect();
    if all.len() > MAX_CHECKS {
        return Err(LinkError::TooMany { field: "d", most: MAX_CHECKS });
    }
    let form =
        LinkError::Form { field: "d", form: "digests of four hexadecimal digits, as in 5f3c" };
    let is_form = |digest: &str| digest.len() == 4 && digest.bytes().all(|b| b.is_ascii_hexdigit());
    let read = |digest: &&str| u16::from_str_radix(digest, 16).ok().filter(|_| is_form(digest));
    all.iter().map(|digest| read(digest).ok_or_else(|| form.clone())).collect()
}

fn entries<'a>(
    field: &'static str,
    text: &'a str,
    most: usize,
) -> Result<impl Iterator<Item = &'a str>, LinkError> {
    let all = || text.split(';').filter(|entry| !entry.is_empty());
    if all().count() > most {
        return Err(LinkError::TooMany { field, most });
    }
    Ok(all())
}

fn parse_step(field: &'static str, text: &str) -> Result<u32, LinkError> {
    let high = MAX_STEPS;
    let bad = || LinkError::Number { field, text: clip(text), high };
    text.parse().ok().filter(|&step| step <= high).ok_or_else(bad)
}

fn check_step(field: &'static str, step: u32) -> Result<(), LinkError> {
    if step > MAX_STEPS {
        return Err(LinkError::Number { field, text: step.to_string(), high: MAX_STEPS });
    }
    Ok(())
}

/// Returns the URL fragment that opens a built-in scenario at step 0.
pub fn built_in_link(built_in: &BuiltInScenario, language: Language) -> String {
    let scenario = python::in_language(&built_in.scenario, language);
    built_in_link_at(&BuiltInScenario { scenario, ..built_in.clone() }, 0)
}

pub fn built_in_link_at(built_in: &BuiltInScenario, at: u32) -> String {
    let name = Some(built_in.name.to_owned());
    let scenario = Scenario { name, at, ..built_in.scenario.clone() };
    Link { scenario, checks: Vec::new() }.write()
}

/// Returns the shareable URL fragment that encodes a scenario.
pub fn link_of(scenario: Scenario) -> String {
    Link { scenario, checks: Vec::new() }.text()
}

pub(crate) fn find_protocol(name: &str) -> Result<AnyProtocol, LinkError> {
    AnyProtocol::from_name(name).ok_or_else(|| LinkError::Protocol { name: name.to_owned() })
}
