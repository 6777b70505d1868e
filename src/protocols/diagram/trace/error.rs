//! The errors in a trace.

use bivalent_engine::run::{SettingError, TextError};
use bivalent_wire::notation::with_line;
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase, clip};

/// An error in a diagram or a log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TraceError {
    /// The line, counted from 1, unless the error is about the whole text.
    pub line: Option<u32>,
    /// The message, in which `…` stands for `subject`.
    message: Phrase,
    subject: String,
}

impl TraceError {
    pub fn new(message: Phrase, subject: &str) -> Self {
        Self { line: None, message, subject: clip(subject) }
    }

    #[must_use]
    pub fn at(self, line: u32) -> Self {
        Self { line: Some(line), ..self }
    }

    pub fn too_large() -> Self {
        let message = phrase!(
            "the trace is too large: the limit is 10,000 steps, 100 participants and 2 MB of text (1 MB in a link). Open a part of it",
            "轨迹过大：最多 10,000 步、100 个参与者和 2 MB 文本（在链接中最多 1 MB）。请只打开其中一部分"
        );
        Self::new(message, "")
    }

    pub(super) fn damaged() -> Self {
        Self::new(phrase!("the diagram is truncated or damaged", "时序图被截断或已损坏"), "")
    }

    /// Returns the message without the line.
    pub fn reason(&self, language: Language) -> String {
        self.message.say(language).replace('…', &self.subject)
    }

    /// Returns the message with its line.
    pub fn explain(&self, language: Language) -> String {
        with_line(self.line, self.reason(language), language)
    }
}

impl From<TraceError> for TextError {
    fn from(error: TraceError) -> Self {
        Self::from_constraint(|language| error.explain(language))
    }
}

impl From<TraceError> for SettingError {
    fn from(error: TraceError) -> Self {
        let [en, zh] = [Language::English, Language::Chinese].map(|it| error.explain(it));
        Self::BreaksRule { name: super::super::TEXT.name, en, zh }
    }
}
