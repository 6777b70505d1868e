//! Traces the errors and warnings of a figure back to the lines of its block.

use crate::export::{ExportError, ExportWarning, FilmError, WarningSubject};
use bivalent_protocols::diagram::trace::Trace;
use bivalent_wire::link::block::{Block, BlockError, BlockLines, POINT_AT};
use bivalent_wire::words::{Language, LocalizedError};

/// Places the reason why a block's figure cannot be recorded.
pub fn locate_figure_error(
    block: &Block,
    lines: &BlockLines,
    error: &ExportError,
    language: Language,
) -> BlockError {
    if let Some(Err(error)) = block.trace.as_deref().map(Trace::parse)
        && let Some(start) = lines.trace
    {
        let line = start + error.line.unwrap_or(1) as usize - 1;
        return BlockError { line, message: error.reason(language) };
    }
    let line = lines.line_of(|key| match error {
        ExportError::Figure(FilmError::View(_)) => key == "view",
        ExportError::Figure(FilmError::Property { .. }) => key == "show",
        ExportError::Figure(FilmError::Hidden { .. } | FilmError::Ambiguous { .. }) => {
            key == "hide"
        }
        ExportError::Figure(FilmError::Order { .. } | FilmError::Length(_)) => key == "from",
        ExportError::Figure(FilmError::WhatIf(why)) => why.contains(&format!("“{key}”")),
        ExportError::Figure(FilmError::NothingToCompare) => key == "compare",
        ExportError::Figure(FilmError::NoComparison(label)) => key == label,
        ExportError::Figure(FilmError::Panel { label, .. }) => {
            key == label || key == "do" && block.figure.comparison.as_ref() == Some(label)
        }
        _ => false,
    });
    BlockError { line, message: error.explain(language) }
}

/// Places a warning about a block's figure.
pub fn locate_figure_warning(
    lines: &BlockLines,
    ExportWarning { subject, text }: ExportWarning,
) -> BlockError {
    let key = match subject {
        WarningSubject::Run => "do".to_owned(),
        WarningSubject::Caption(step) => step.to_string(),
        WarningSubject::Point(step) => format!("{POINT_AT} {step}"),
        WarningSubject::WhatIf { question } => question,
    };
    BlockError { line: lines.line_of(|other| other == key), message: text }
}
