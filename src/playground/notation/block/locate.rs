//! Traces the errors and warnings of a figure back to the lines of its block.

use crate::export::{ExportError, ExportWarning, FilmError, WarningSubject, figure_warnings};
use bivalent_protocols::diagram::trace::Trace;
use bivalent_wire::link::block::{Block, BlockError, BlockLines};
use bivalent_wire::say;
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
        ExportError::Figure(FilmError::Hidden { .. }) => key == "hide",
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

/// Returns the warnings about the runs and captions of a figure that has the steps `first` to `last`.
pub fn located_figure_warnings(
    block: &Block,
    lines: &BlockLines,
    link: &str,
    (first, last): (u32, u32),
    language: Language,
) -> Vec<BlockError> {
    let steps = block.figure.captions.iter().map(|caption| caption.step);
    let unseen = steps.filter(|step| !(first..=last).contains(step)).map(|step| BlockError {
        line: lines.line_of(|key| key == step.to_string()),
        message: say!(
            language,
            "the caption of step {step} is not shown: the figure has the steps {first} to {last}",
            "第 {step} 步的说明文字不会显示：插图只包含第 {first} 至 {last} 步"
        ),
    });
    let located = |ExportWarning { subject, text }| BlockError {
        line: lines.line_of(|key| match &subject {
            WarningSubject::Run => key == "do",
            WarningSubject::Hidden => key == "hide",
            WarningSubject::WhatIf { question } => key == question,
        }),
        message: text,
    };
    figure_warnings(link, None, language).into_iter().map(located).chain(unseen).collect()
}
