//! A clause that can still become a sentence, a title or part of either.

use super::Language;
use crate::intervention::ProcessId;
use crate::say;
use std::fmt;

/// A clause without a capital or a full stop: `the transaction aborts`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Clause {
    /// The process with which the clause begins, if a following clause may leave it out.
    subject: Option<ProcessId>,
    /// The words after the subject.
    text: String,
    starts_with_name: bool,
}

impl Clause {
    pub fn new(text: impl Into<String>) -> Self {
        Self { text: text.into(), ..Self::default() }
    }

    /// Creates a clause that begins with a name, whose case must not change.
    pub fn starting_with_name(text: String) -> Self {
        Self { starts_with_name: true, ..Self::new(text) }
    }

    /// Creates a clause about one process.
    pub fn about(subject: ProcessId, predicate: String) -> Self {
        Self { subject: Some(subject), ..Self::starting_with_name(predicate) }
    }

    /// Returns this clause with more words at its end.
    pub fn followed_by(&self, words: &str) -> Self {
        Self { text: self.text.clone() + words, ..self.clone() }
    }

    /// Returns the text that follows `previous` in one sentence, without a subject that they share.
    pub fn after(&self, previous: &Self) -> String {
        let shares_subject = self.subject.is_some() && self.subject == previous.subject;
        if shares_subject { self.text.clone() } else { self.to_string() }
    }

    pub fn title(&self) -> String {
        if self.starts_with_name { self.to_string() } else { capitalize(&self.text) }
    }

    pub fn sentence(&self, language: Language) -> String {
        let title = self.title();
        say!(language, "{title}.", "{title}。")
    }
}

impl fmt::Display for Clause {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.subject {
            Some(subject) => write!(f, "{subject} {}", self.text),
            None => f.write_str(&self.text),
        }
    }
}

/// Capitalizes a text, unless it starts with the name of a process or a key, such as `p0`.
pub fn capitalize(text: &str) -> String {
    let mut text = text.to_owned();
    let is_name = text.as_bytes().get(1).is_some_and(u8::is_ascii_digit);
    if let Some(first) = text.get_mut(..1).filter(|_| !is_name) {
        first.make_ascii_uppercase();
    }
    text
}

/// Returns the form of an English word that agrees with a count.
pub fn agreeing<'a>(count: u32, singular: &'a str, plural: &'a str) -> &'a str {
    if count == 1 { singular } else { plural }
}

/// Writes a count, as a word if English does so.
pub fn spell_count(count: u32, language: Language) -> String {
    const WORDS: [&str; 10] =
        ["none", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];
    match WORDS.get(count as usize) {
        Some(word) if language == Language::English => (*word).to_owned(),
        _ => count.to_string(),
    }
}
