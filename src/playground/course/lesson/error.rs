//! The error that reading a lesson reports.

/// An error in a lesson file, with its line.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("line {line}: {what}")]
pub struct LessonError {
    /// The line number, from 1.
    pub line: usize,
    pub what: String,
}

impl LessonError {
    /// Creates an error at a line.
    pub fn at(line: usize, what: impl Into<String>) -> Self {
        Self { line, what: what.into() }
    }
}
