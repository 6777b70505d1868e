//! Diagnostics: errors and warnings with a source location, in both languages.

use crate::differences::runtime::Difference;
use bivalent_wire::say;
use bivalent_wire::words::{Language, LocalizedError, Phrase};
use std::fmt;
use std::hash::{Hash, Hasher};

/// A location in the source. Lines and columns count from 1.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SourceLocation {
    pub line: u32,
    pub column: u32,
}

impl SourceLocation {
    /// Returns the location of code that is generated for this line. Its column is 0.
    pub(crate) fn generated(self) -> Self {
        Self { column: 0, ..self }
    }

    pub(crate) fn is_generated(self) -> bool {
        self.line > 0 && self.column == 0
    }

    /// Returns the location `columns` further to the right.
    pub(crate) fn shifted_right(self, columns: usize) -> Self {
        Self { line: self.line, column: self.column + columns as u32 }
    }
}

/// A compile error, runtime error or warning in a program.
///
/// Its message names no other line, because the program may start in the middle of a file.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Diagnostic {
    pub at: SourceLocation,
    /// The English and Chinese messages. They are boxed because nearly every parser function
    /// returns this type.
    messages: Box<(String, String)>,
    /// True if the condition of an [`Assertion`](crate::Assertion) was evaluated, and is false.
    pub is_failed_assertion: bool,
    /// The limit of the interpreter that has caused a runtime error. Python would have gone on, so
    /// the error says nothing about the program.
    pub limit: Option<Difference>,
}

/// The digests of links depend on exactly these fields.
impl Hash for Diagnostic {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (self.at, &self.messages).hash(hasher);
    }
}

impl Diagnostic {
    #[inline(never)]
    pub(crate) fn new(
        at: SourceLocation,
        english: fmt::Arguments,
        chinese: fmt::Arguments,
    ) -> Self {
        let at = if at.is_generated() { at.shifted_right(1) } else { at };
        let messages = Box::new((fmt::format(english), fmt::format(chinese)));
        Self { at, messages, is_failed_assertion: false, limit: None }
    }

    /// Creates a diagnostic whose message is fixed.
    pub(crate) fn from_phrase(at: SourceLocation, message: Phrase) -> Self {
        let (en, zh) = (message.say(Language::English), message.say(Language::Chinese));
        Self::new(at, format_args!("{en}"), format_args!("{zh}"))
    }

    /// Marks a runtime error as caused by a limit of the interpreter.
    pub(crate) fn at_limit(self, limit: Difference) -> Self {
        Self { limit: Some(limit), ..self }
    }

    /// True if both diagnostics have the same message, regardless of location.
    pub(crate) fn has_same_message(&self, other: &Self) -> bool {
        self.messages.0 == other.messages.0
    }

    /// Returns the message without the location.
    pub fn message(&self, language: Language) -> &str {
        match language {
            Language::English => &self.messages.0,
            Language::Chinese => &self.messages.1,
        }
    }
}

impl fmt::Display for Diagnostic {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}, column {}: {}", self.at.line, self.at.column, self.messages.0)
    }
}

impl std::error::Error for Diagnostic {}

impl LocalizedError for Diagnostic {
    fn chinese(&self) -> String {
        format!("第 {} 行第 {} 列：{}", self.at.line, self.at.column, self.messages.1)
    }
}

/// Creates a [`Diagnostic`] with a message in both languages:
/// `diagnostic!(at, "There is no `{name}`.", "没有 `{name}`。")`. Translated arguments follow by name:
/// `kind = value.kind()`.
macro_rules! diagnostic {
    ($at:expr, $en:literal, $zh:literal $(, $name:ident = $phrase:expr)* $(,)?) => {
        $crate::diagnostic::Diagnostic::new(
            $at,
            format_args!($en $(, $name = $phrase.say(bivalent_wire::words::Language::English))*),
            format_args!($zh $(, $name = $phrase.say(bivalent_wire::words::Language::Chinese))*),
        )
    };
}

pub(crate) use diagnostic;

/// An optional spelling suggestion that is appended to a message, such as "Did you mean `ballot`?".
pub(crate) struct Suggestion<'a>(pub Option<&'a str>);

impl Suggestion<'_> {
    pub fn say(&self, language: Language) -> String {
        self.0.map_or_default(|other| {
            say!(language, " Did you mean `{other}`?", "是不是想写 `{other}`？")
        })
    }
}
