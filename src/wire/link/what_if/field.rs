//! The link field `fig-if`, which describes an alternative by its differences from the original.
//!
//! ```text
//! what-if = question "/" fork *( "/" key "=" value )  ; the question is percent-encoded
//! ```
//!
//! Each field replaces the original's, and an empty value removes it. The exception is `do`, which
//! replaces only the interventions after the fork. In `notes`, the step `end` is the last one.
//! Of the figure's settings, only `fig-hide` can be replaced. `fig-checked` holds the [`FixCheck`].
//!
//! A panel of a comparison may instead have a percent-encoded `link`, and then inherits nothing.

use super::FixCheck;
use crate::StepNote;
use crate::link::figure::{
    HIDE, Inheritance, MAX_CAPTION_CHARS, MAX_STEP, MAX_TITLE_CHARS, Setting, decode, encode,
    format_list, parse_list, parse_number,
};
use crate::link::fragment::{self, LinkEncoding, LinkFragment};
use serde::{Deserialize, Serialize};
use std::fmt;

/// The maximum number of what-ifs in a link.
pub const MAX_WHAT_IFS: usize = 5;
const MAX_CHANGES: usize = 100;
const CHECKED: &str = "fig-checked";
/// The key of a panel's own link.
pub(crate) const OWN_LINK: &str = "link";
/// The start of a caption that belongs to the last step.
const AT_END: &str = "end:";

/// An alternative to a run or history.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct WhatIf {
    pub question: String,
    /// The number of steps that it shares with the original.
    pub fork: u32,
    /// The link fields that differ, as (key, value).
    pub changes: Vec<(String, String)>,
}

impl WhatIf {
    /// The parameter that lets a crash interrupt the start of a program. A search sets it, so it
    /// belongs to the run of a fix and not to its settings.
    pub const LATE_START: &str = "late-start";

    /// Parses the value of a `fig-if` field.
    pub fn parse(text: &str) -> Option<Self> {
        let mut parts = text.split('/');
        let question = decode(parts.next()?, MAX_TITLE_CHARS).filter(|it| !it.is_empty())?;
        let fork = parse_number(parts.next()?, MAX_STEP)?;
        let mut changes = Vec::new();
        for part in parts {
            let (key, value) = part.split_once('=')?;
            let is_replaceable = Setting::of_field(key)
                .is_some_and(|it| it.inheritance == Inheritance::UnlessReplaced);
            let is_known = is_changeable(key) || is_replaceable || key == CHECKED;
            if !is_known || changes.len() == MAX_CHANGES {
                return None;
            }
            changes.push((key.to_owned(), value.to_owned()));
        }

        let what_if = Self { question, fork, changes };
        let is_captioned_link = |(key, value): &(String, String)| {
            key == OWN_LINK || key == "notes" && value.starts_with(AT_END) && !value.contains(';')
        };
        let is_valid =
            what_if.own_link().is_none() || what_if.changes.iter().all(is_captioned_link);
        (is_valid && !what_if.changes.is_empty()).then_some(what_if)
    }

    /// Returns the link of a panel that does not derive from the original. A program may have a
    /// setting with the same key, whose value is no link.
    pub fn own_link(&self) -> Option<String> {
        decode(self.change(OWN_LINK)?, usize::MAX).filter(|link| link.starts_with("#v"))
    }

    /// Makes it a panel with its own link, which starts with `#`.
    pub fn set_own_link(&mut self, link: &str) {
        self.changes.retain(|(key, _)| key != OWN_LINK);
        self.changes.insert(0, (OWN_LINK.to_owned(), encode(link)));
    }

    /// Returns the caption that it gives the step `end`.
    pub fn end_caption(&self) -> Option<String> {
        let caption = self.change("notes")?.split(';').find_map(|it| it.strip_prefix(AT_END))?;
        decode(caption, MAX_CAPTION_CHARS)
    }

    /// Returns the differences between two readable links that share `fork` steps.
    pub fn between(
        original: &LinkFragment,
        changed: &LinkFragment,
        fork: u32,
        question: &str,
    ) -> Self {
        let removed = original.fields().filter(|(key, _)| changed.field(key).is_none());
        let mut changes = Vec::new();
        for (key, value) in changed.fields().chain(removed.map(|(key, _)| (key, ""))) {
            let before = original.field(key).unwrap_or_default();
            let value = match key {
                _ if !is_changeable(key) || (value == before && key != "at") => continue,
                "do" => entries(value, &|step, _| step > fork),
                "notes" => entries(value, &|step, note| {
                    step > fork && before.split(';').all(|old| old != note)
                }),
                _ => value.to_owned(),
            };
            changes.push((key.to_owned(), value));
        }
        Self { question: question.chars().take(MAX_TITLE_CHARS).collect(), fork, changes }
    }

    /// Returns the link of the alternative, whose title is the question. `original` is readable.
    pub fn link(&self, original: &LinkFragment) -> String {
        if let Some(link) = self.own_link() {
            return link;
        }

        let mut fields = vec![("fig-title", encode(&self.question))];
        for (key, value) in original.fields() {
            if self.inherits(key, value) {
                fields.push((key, value.to_owned()));
            }
        }
        for (key, value) in &self.changes {
            let value = match key.as_str() {
                "do" => self.interventions(original.field("do").unwrap_or_default(), value),
                "notes" => with_end_as_step(value),
                CHECKED => continue,
                _ => value.clone(),
            };
            // The order stays, because a program's code must precede its parameters.
            match fields.iter().position(|field| field.0 == key) {
                Some(index) if value.is_empty() => drop(fields.remove(index)),
                Some(index) => fields[index].1 = value,
                None if value.is_empty() => {}
                None => fields.push((key, value)),
            }
        }
        let fields: Vec<_> = fields.iter().map(|(key, value)| format!("{key}={value}")).collect();
        fragment::write(LinkEncoding::Readable, original.name(), &fields)
    }

    /// True if its link takes this field from the original's.
    fn inherits(&self, key: &str, value: &str) -> bool {
        // The digests belong to the original's run.
        let Some(setting) = Setting::of_field(key) else { return key != "d" };
        match setting.inheritance {
            Inheritance::Never => false,
            Inheritance::Always | Inheritance::UnlessReplaced => true,
            Inheritance::UpToFork => parse_number(value, self.fork).is_some(),
        }
    }

    /// Returns the words that it hides in place of the original's.
    pub fn hidden(&self) -> Option<Vec<String>> {
        parse_list(self.change(HIDE)?, usize::MAX)
    }

    /// Replaces the original's hidden words, or inherits them for `None`.
    pub fn set_hidden(&mut self, words: Option<&[String]>) {
        self.changes.retain(|(key, _)| key != HIDE);
        self.changes.extend(words.map(|words| (HIDE.to_owned(), format_list(words))));
    }

    /// Removes and returns the captions that name a step after `last` by its number.
    pub fn take_captions_after(&mut self, last: u32) -> Vec<StepNote> {
        let later = |note: &str| {
            let (step, text) = note.split_once(':')?;
            let step = step.parse().ok().filter(|step| *step > last)?;
            Some(StepNote { step, text: decode(text, MAX_CAPTION_CHARS)? })
        };

        let mut taken = Vec::new();
        for (_, notes) in self.changes.iter_mut().filter(|(key, _)| key == "notes") {
            taken.extend(notes.split(';').filter_map(later));
            *notes = entries(notes, &|_, note| later(note).is_none());
        }
        taken
    }

    /// True if it changes more than the interventions, the last step and the captions.
    pub fn changes_settings(&self) -> bool {
        self.settings_name().is_some()
    }

    /// Returns the names of the settings that it changes, which identify a fix in an address.
    pub fn settings_name(&self) -> Option<String> {
        let keys = self.changes.iter().map(|(key, _)| key.as_str());
        let settings: Vec<&str> = keys
            .filter(|key| !["do", "at", "notes", Self::LATE_START, CHECKED, HIDE].contains(key))
            .collect();
        (!settings.is_empty() && self.own_link().is_none()).then(|| settings.join("-"))
    }

    /// Returns the value that it gives a field.
    pub fn change(&self, key: &str) -> Option<&str> {
        self.changes.iter().find(|change| change.0 == key).map(|change| change.1.as_str())
    }

    /// Returns the stored result of the search. Its digest may belong to another program.
    pub fn check(&self) -> Option<FixCheck> {
        FixCheck::parse(self.change(CHECKED)?)
    }

    /// Replaces the run by `interventions` from step 0 to step `end`, and stores its result.
    pub fn set_judged_run(&mut self, interventions: &str, end: u32, check: FixCheck) {
        let run = [
            ("do", interventions.to_owned()),
            ("at", end.to_string()),
            (CHECKED, check.to_string()),
        ];
        self.changes.retain(|(key, _)| run.iter().all(|(replaced, _)| key != replaced));
        self.changes.extend(run.map(|(key, value)| (key.to_owned(), value)));
        self.fork = 0;
    }

    /// Removes the result of a search, and the run that it chose.
    pub fn remove_judged_run(&mut self) {
        if self.check().is_some() {
            self.changes.retain(|(key, _)| {
                !["do", "at", Self::LATE_START, CHECKED].contains(&key.as_str())
            });
            self.remove_numbered_captions();
            self.changes.retain(|(key, value)| key != "notes" || !value.is_empty());
        }
    }

    /// Removes the captions that name their step by its number.
    pub fn remove_numbered_captions(&mut self) {
        for (_, notes) in self.changes.iter_mut().filter(|(key, _)| key == "notes") {
            *notes = entries(notes, &|_, note| note.starts_with(AT_END));
        }
    }

    /// Joins the original's interventions up to the fork with the `own` ones after it.
    fn interventions(&self, original: &str, own: &str) -> String {
        let shared = entries(original, &|step, _| step <= self.fork);
        let has_step = own.is_empty() || own.starts_with(|c: char| c.is_ascii_digit());
        let step = if has_step { String::new() } else { format!("{}:", self.fork + 1) };
        format!("{shared};{step}{own}").trim_matches(';').to_owned()
    }
}

impl fmt::Display for WhatIf {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let question = if self.question.trim().is_empty() { "?" } else { &self.question };
        write!(f, "{}/{}", encode(question), self.fork)?;
        self.changes.iter().try_for_each(|(key, value)| write!(f, "/{key}={value}"))
    }
}

fn is_changeable(key: &str) -> bool {
    !key.starts_with("fig-") && !["", "d", "ask"].contains(&key)
}

/// Moves the caption of the end to a step that no run exceeds.
fn with_end_as_step(notes: &str) -> String {
    let with_step = |note: &str| match note.strip_prefix(AT_END) {
        Some(text) => format!("{MAX_STEP}:{text}"),
        None => note.to_owned(),
    };
    notes.split(';').map(with_step).collect::<Vec<_>>().join(";")
}

/// Returns the entries of a readable `do` or `notes` field that `keep` accepts, given their steps.
fn entries(field: &str, keep: &dyn Fn(u32, &str) -> bool) -> String {
    let mut step = 0_u32;
    let kept = field.split_terminator(';').filter(|entry| {
        let given = entry.split_once(':').and_then(|(step, _)| step.parse().ok());
        step = given.unwrap_or(step.saturating_add(1));
        keep(step, entry)
    });
    kept.collect::<Vec<_>>().join(";")
}
