//! The link of a run: a scenario, readable and versioned.
//!
//! # Fields of version 1
//!
//! ```text
//! field     = parameter "=" value              ; n, seed, bug, ...: what is not by default
//!           / "name=" word                     ; the built-in scenario that it began as
//!           / "event-clocks=" clock *( "." clock )  ; lamport, vector, hybrid, and hidden if they are to be worked out
//!           / "do=" act *( ";" act )           ; what was done
//!           / "at=" step                       ; the step to look at
//!           / "d=" hex4 *( "." hex4 )          ; check digests
//!           / "notes=" note *( ";" note )
//! act       = [ step ":" ] verb *( "." argument )  ; 12:crash.0, in the order of steps; without
//!                                                  ; a step: the one after that of the act before
//! short     = steps since the act before, a letter for the verb, arguments  ; 3c0, see `run/intervention.rs`:
//!                                                  ; an act of a packed link
//! note      = step ":" percent-encoded text
//! ```
//!
//! The `k`-th of `m` check digests is that of step `at * k / m`, cut to 16 bits. A reader of another
//! version finds by them from where on it replays differently, and says so.
//!
//! [`Fragment`] reads the text around the fields.

use bivalent_engine::run::{
    BadIntervention, BadScenario, BuiltIn, Intervention, MAX_INTERVENTIONS, MAX_STEPS, Protocol,
    Scenario, letter_of, verb_of,
};
use bivalent_history::lab;
use bivalent_protocols::{AnyProtocol, own};
use bivalent_wire::fragment::{self, BadFragment, Form, Fragment};
use bivalent_wire::overlay::OVERLAY_NAMES;
use bivalent_wire::words::{Language, clip};
use percent_encoding::{NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

/// The most notes in a link, and the most characters in each.
pub(super) const MAX_NOTES: usize = 100;
const MAX_NOTE: usize = 500;
/// The most check digests in a link.
const MAX_CHECKS: usize = 64;
/// A check digest is written for about so many steps, and at most so many in all.
const STEPS_A_CHECK: u32 = 16;
const CHECKS_WRITTEN: u32 = 6;

/// What a link says: a scenario, and how its run is to be recognised.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Link {
    pub scenario: Scenario,
    /// Check digests, evenly spread up to the step that is to be looked at.
    pub checks: Vec<u16>,
}

/// Whatever a link may open: the protocols, the overlays, and a history of operations.
pub(super) fn known() -> Vec<&'static str> {
    let protocols = AnyProtocol::ALL.iter().map(|one| one.about().name);
    protocols.chain(OVERLAY_NAMES).chain([lab::NAME]).collect()
}

/// Why a link cannot be read. Each says what is wrong and what is expected.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum LinkError {
    #[error(transparent)]
    Fragment(#[from] BadFragment),
    /// There is no such protocol.
    #[error("there is no protocol `{name}`; there are: {known}", known = known().join(", "))]
    Protocol {
        /// The one asked for.
        name: String,
    },
    /// It leads to an overlay, where a run of processes is asked for.
    #[error(
        "`{name}` is an overlay, not a run of processes, and has no steps: the page and `bivalent run` open its links, and `bivalent overlay {name}` runs it at any size"
    )]
    Overlay { name: &'static str },
    /// It leads to a history of operations, where a run is asked for.
    #[error(
        "`{}` is a history of operations, not a run, and has no steps: the page and `bivalent run` open its links, and `bivalent check` judges files",
        lab::NAME
    )]
    History,
    /// A parameter is unknown or out of its range.
    #[error(transparent)]
    Scenario(#[from] BadScenario),
    /// Something was done that cannot be.
    #[error(transparent)]
    Act(#[from] BadIntervention),
    /// Interventions are not in the order of their steps.
    #[error("steps must increase, and step {0} in `do` does not")]
    Order(u32),
    /// A number was expected.
    #[error("`{field}` must be a whole number between 0 and {high}, not `{text}`")]
    Number { field: &'static str, text: String, high: u32 },
    /// A field has another form.
    #[error("`{field}`: expected {form}")]
    Form {
        field: &'static str,
        /// The form it should have.
        form: &'static str,
    },
    /// There are too many of something.
    #[error("`{field}` has too many entries: at most {most}")]
    TooMany { field: &'static str, most: usize },
}

impl Link {
    /// Reads a link: a whole URL or its fragment.
    ///
    /// # Errors
    /// What is wrong, and what is expected.
    pub fn read(text: &str) -> Result<Self, LinkError> {
        Self::of_fragment(&Fragment::read(text)?)
    }

    /// Reads the text of a link.
    ///
    /// # Errors
    /// What is wrong, and what is expected.
    pub fn of_fragment(fragment: &Fragment) -> Result<Self, LinkError> {
        assemble(fragment.name(), fragment.fields(), fragment.form)
    }

    /// The link of a protocol with these fields, each its name and what stands after its `=`.
    pub(super) fn of<'a>(
        protocol: &str,
        fields: impl Iterator<Item = (&'a str, &'a str)>,
    ) -> Result<Self, LinkError> {
        assemble(protocol, fields, Form::Readable)
    }

    /// Adds a note, in the length that a link carries.
    pub(super) fn note(&mut self, at: u32, text: &str) -> Result<(), LinkError> {
        let notes = &mut self.scenario.notes;
        if at > MAX_STEPS {
            return Err(LinkError::Number {
                field: "notes",
                text: at.to_string(),
                high: MAX_STEPS,
            });
        }
        notes.insert(at, note_text(text));
        match notes.len() <= MAX_NOTES {
            true => Ok(()),
            false => Err(LinkError::TooMany { field: "notes", most: MAX_NOTES }),
        }
    }

    /// The readable form: the fragment, `#` included.
    pub fn write(&self) -> String {
        self.write_as(Form::Readable)
    }

    /// The fragment in one form, `#` included.
    pub fn write_as(&self, form: Form) -> String {
        fragment::write(form, self.scenario.protocol, &self.fields(form))
    }

    /// The form to give to somebody: readable, unless that is long.
    pub fn text(&self) -> String {
        fragment::offer(|form| self.write_as(form))
    }

    /// The steps to which the check digests belong.
    pub fn checked_steps(&self) -> impl Iterator<Item = (u32, u16)> {
        let (at, count) = (u64::from(self.scenario.at), self.checks.len() as u64);
        let step = move |k: u64| (at * (k + 1) / count.max(1)) as u32;
        self.checks.iter().enumerate().map(move |(k, &digest)| (step(k as u64), digest))
    }

    /// The steps whose digests a link that looks at step `at` carries.
    pub fn steps_to_check(at: u32) -> impl Iterator<Item = u32> {
        let count = if at == 0 { 0 } else { (at / STEPS_A_CHECK).clamp(1, CHECKS_WRITTEN) };
        (1..=count).map(move |k| (u64::from(at) * u64::from(k) / u64::from(count)) as u32)
    }

    fn fields(&self, form: Form) -> Vec<String> {
        let Scenario { name, interventions, notes, at, .. } = &self.scenario;
        let mut fields: Vec<String> =
            self.scenario.changed().iter().map(|(name, value)| format!("{name}={value}")).collect();
        fields.extend(name.iter().map(|name| format!("name={name}")));
        if !interventions.is_empty() {
            let before = [0].into_iter().chain(interventions.iter().map(|act| act.step));
            let acts = before.zip(interventions).map(|(before, act)| write_act(before, act, form));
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

/// An act as it stands in a link after one at step `before`.
fn write_act(before: u32, act: &Intervention, form: Form) -> String {
    let doing = act.action.to_string();
    let since = act.step.saturating_sub(before);
    let (verb, arguments) = doing.split_once('.').unwrap_or((&doing, ""));
    match (form, letter_of(verb)) {
        (Form::Packed, Some(letter)) => format!("{since}{letter}{arguments}"),
        (Form::Readable, _) if since == 1 => doing,
        _ => act.to_string(),
    }
}

/// Reads an act that stands in a link after one at step `before`.
pub(super) fn read_act(before: u32, text: &str, form: Form) -> Result<Intervention, LinkError> {
    if text.contains(':') {
        return Ok(text.parse()?);
    }
    if form == Form::Readable {
        return Ok(Intervention { step: before.saturating_add(1), action: text.parse()? });
    }
    let digits = text.bytes().take_while(u8::is_ascii_digit).count();
    let (since, rest) = text.split_at(digits);
    let mut arguments = rest.chars();
    let letter = arguments.next().ok_or(BadFragment::Damaged)?;
    let since: u32 = since.parse().map_err(|_| BadFragment::Damaged)?;
    let verb = verb_of(letter).ok_or(BadFragment::Damaged)?;
    let arguments = arguments.as_str();
    let dot = if arguments.is_empty() { "" } else { "." };
    Ok(format!("{}:{verb}{dot}{arguments}", before.saturating_add(since)).parse()?)
}

fn assemble<'a>(
    name: &str,
    fields: impl Iterator<Item = (&'a str, &'a str)>,
    form: Form,
) -> Result<Link, LinkError> {
    let mut link = plain(name)?;
    for (key, value) in fields {
        set(&mut link, key, value, form)?;
    }
    Ok(link)
}

/// The plain scenario of a protocol.
pub(super) fn plain(name: &str) -> Result<Link, LinkError> {
    let unknown = || match OVERLAY_NAMES.into_iter().find(|it| *it == name) {
        Some(name) => LinkError::Overlay { name },
        None if name == lab::NAME => LinkError::History,
        None => LinkError::Protocol { name: clip(name) },
    };
    let scenario = AnyProtocol::named(name).ok_or_else(unknown)?.plain();
    Ok(Link { scenario, checks: Vec::new() })
}

pub(super) fn set(link: &mut Link, key: &str, value: &str, form: Form) -> Result<(), LinkError> {
    match key {
        "name" => link.scenario.name = Some(fragment::scenario_name(value)?),
        "do" => link.scenario.interventions = acts(value, form)?,
        "at" => link.scenario.at = step("at", value)?,
        "d" => link.checks = checks(value)?,
        "notes" => {
            for note in entries("notes", value, MAX_NOTES)? {
                let (at, text) = note.split_once(':').ok_or(NOTE)?;
                let text = percent_decode_str(text).decode_utf8().map_err(|_| NOTE)?;
                link.scenario.notes.insert(step("notes", at)?, note_text(&text));
            }
        }
        _ => link.scenario.set(key, value)?,
    }
    Ok(())
}

/// The text of a note in the length that a link carries; one that was cut ends in `…`.
pub(super) fn note_text(text: &str) -> String {
    match text.char_indices().nth(MAX_NOTE - 1) {
        Some((end, last)) if text.len() > end + last.len_utf8() => format!("{}…", &text[..end]),
        _ => text.to_owned(),
    }
}

const NOTE: LinkError = LinkError::Form { field: "notes", form: "STEP:TEXT, percent-encoded" };

fn acts(text: &str, form: Form) -> Result<Vec<Intervention>, LinkError> {
    let mut all: Vec<Intervention> = Vec::new();
    for act in entries("do", text, MAX_INTERVENTIONS)? {
        let one = read_act(all.last().map_or(0, |last| last.step), act, form)?;
        if one.step > MAX_STEPS {
            return Err(LinkError::Number {
                field: "do",
                text: one.step.to_string(),
                high: MAX_STEPS,
            });
        }
        if all.last().is_some_and(|last| last.step >= one.step) {
            return Err(LinkError::Order(one.step));
        }
        all.push(one);
    }
    Ok(all)
}

fn checks(text: &str) -> Result<Vec<u16>, LinkError> {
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

fn step(field: &'static str, text: &str) -> Result<u32, LinkError> {
    let high = MAX_STEPS;
    let bad = || LinkError::Number { field, text: clip(text), high };
    text.parse().ok().filter(|&step| step <= high).ok_or_else(bad)
}

/// The link of a scenario, at its beginning.
pub fn built_in_link(built_in: &BuiltIn, language: Language) -> String {
    let scenario = own::in_language(&built_in.scenario, language);
    built_in_link_at(&BuiltIn { scenario, ..built_in.clone() }, 0)
}

pub fn built_in_link_at(built_in: &BuiltIn, at: u32) -> String {
    let name = Some(built_in.name.to_owned());
    let scenario = Scenario { name, at, ..built_in.scenario.clone() };
    Link { scenario, checks: Vec::new() }.write()
}
