//! Formats an error or a warning as compilers do: with its file, line and column, and its source.

use super::text::replace_controls;
use bivalent_playground::notation::fences::Fence;
use bivalent_protocols::python::{compile_errors, compile_warnings};
use bivalent_wire::DiagnosticView;
use bivalent_wire::link::block::{BlockError, starts_program};
use bivalent_wire::link::fragment::pack;
use bivalent_wire::words::Language;
use unicode_width::UnicodeWidthStr;

/// The length above which a line is not quoted. Such a line is usually a link.
const MAX_QUOTED_CHARS: usize = 200;

/// Formats a message about the file `name`, whose text is `source`. Line 0 is the whole file.
pub fn format(name: &str, source: &str, diagnostic: &DiagnosticView) -> String {
    let DiagnosticView { line, column, text } = diagnostic;
    let Some(index) = (*line as usize).checked_sub(1) else {
        return replace_controls(&format!("{name}: {text}"));
    };
    let message = replace_controls(&format!("{name}:{line}:{column}: {text}"));
    let code = replace_controls(source.lines().nth(index).unwrap_or_default());
    if code.trim().is_empty() || code.chars().count() > MAX_QUOTED_CHARS {
        return message;
    }

    let before: String = code.chars().take((*column as usize).saturating_sub(1)).collect();
    let margin = " ".repeat(line.to_string().len());
    let indent = " ".repeat(before.width());
    format!("{message}\n {line} | {code}\n {margin} | {indent}^")
}

/// The text of a block, which follows the line `offset` of its file.
#[derive(Clone)]
pub struct BlockText {
    pub text: String,
    pub offset: usize,
}

impl From<&Fence> for BlockText {
    fn from(fence: &Fence) -> Self {
        Self { text: fence.text.clone(), offset: fence.line }
    }
}

impl BlockText {
    /// Places messages about the block in its file, whose text is `source`.
    pub fn locate(
        &self,
        all: Vec<BlockError>,
        source: &str,
        language: Language,
    ) -> Vec<DiagnosticView> {
        if all.is_empty() {
            return Vec::new();
        }

        // A block's messages have only lines, so the columns come from the compiler.
        let lines: Vec<&str> = self.text.lines().collect();
        let header = lines.iter().position(|line| starts_program(line)).map_or(0, |it| it + 1);
        let program = lines[header..].join("\n");
        let mut compiled = compile_errors(&program, language);
        compiled.extend(compile_warnings(&pack(&program), language));

        let column = |BlockError { line, message }: &BlockError| {
            let same = compiled
                .iter()
                .find(|it| header + it.line as usize == *line && it.text == *message)?;
            // A block in a list or a quotation is indented.
            let index = line.checked_sub(1)?;
            let indent =
                source.lines().nth(self.offset + index)?.strip_suffix(*lines.get(index)?)?;
            Some(same.column + indent.chars().count() as u32)
        };
        let locate = |error: BlockError| DiagnosticView {
            line: (self.offset + error.line) as u32,
            column: column(&error).unwrap_or(1),
            text: error.message,
        };
        all.into_iter().map(locate).collect()
    }
}
