//! Diagnostics: errors and warnings with a source location, in both languages.

use bivalent_wire::say;
use bivalent_wire::words::{Explain, Language};
use std::fmt;

/// A location in the source. Lines and columns count from 1.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Spot {
    pub line: u32,
    pub column: u32,
}

impl Spot {
    /// Returns the location `columns` further to the right.
    pub(crate) fn right(self, columns: usize) -> Self {
        Self { line: self.line, column: self.column + columns as u32 }
    }
}

/// A compile error, runtime error or warning in a program.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Mistake {
    pub at: Spot,
    /// The English and Chinese messages. They are boxed because nearly every parser function
    /// returns this type.
    sentences: Box<(String, String)>,
}

impl Mistake {
    #[inline(never)]
    pub(crate) fn new(at: Spot, english: fmt::Arguments, chinese: fmt::Arguments) -> Self {
        Self { at, sentences: Box::new((fmt::format(english), fmt::format(chinese))) }
    }

    /// True if both have the same message, regardless of location.
    pub(crate) fn is_same(&self, other: &Self) -> bool {
        self.sentences.0 == other.sentences.0
    }

    /// Returns the message without the location.
    pub fn sentence(&self, language: Language) -> &str {
        match language {
            Language::English => &self.sentences.0,
            Language::Chinese => &self.sentences.1,
        }
    }
}

impl fmt::Display for Mistake {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}, column {}: {}", self.at.line, self.at.column, self.sentences.0)
    }
}

impl std::error::Error for Mistake {}

impl Explain for Mistake {
    fn chinese(&self) -> String {
        format!("第 {} 行第 {} 列：{}", self.at.line, self.at.column, self.sentences.1)
    }
}

/// Creates a [`Diagnostic`] with a message in both languages:
/// `diagnostic!(at, "There is no `{name}`.", "没有 `{name}`。")`. Translated arguments follow by name:
/// `kind = value.kind()`.
macro_rules! mistake {
    ($at:expr, $en:literal, $zh:literal $(, $name:ident = $phrase:expr)* $(,)?) => {
        $crate::mistake::Mistake::new(
            $at,
            format_args!($en $(, $name = $phrase.say(bivalent_wire::words::Language::English))*),
            format_args!($zh $(, $name = $phrase.say(bivalent_wire::words::Language::Chinese))*),
        )
    };
}

pub(crate) use mistake;

/// An optional spelling suggestion that is appended to a message, such as "Did you mean `ballot`?".
pub(crate) struct Hint<'a>(pub Option<&'a str>);

impl Hint<'_> {
    pub fn say(&self, language: Language) -> String {
        self.0.map_or_else(String::new, |other| {
            say!(language, " Did you mean `{other}`?", "是不是想写 `{other}`？")
        })
    }
}
