//! The program of a block, and the places of its errors.

use crate::session::packed_program;
use crate::{Link, Session};
use bivalent_engine::check::VerdictStatus;
use bivalent_protocols::python;
use bivalent_wire::link::block::{BlockError, ProgramLine, ProgramSource};
use bivalent_wire::link::fragment::pack;
use bivalent_wire::property::NO_ERRORS;
use bivalent_wire::words::{Language, LocalizedError};
use bivalent_wire::{DiagnosticView, say};

/// A program with its texts in both languages.
pub struct Program {
    source: String,
    /// The line of the block that names or starts it.
    line: usize,
    file: Option<String>,
}

impl Program {
    /// Reads a program, which may have errors.
    pub fn read(
        ProgramLine { line, source }: ProgramLine,
        read_file: &dyn Fn(&str) -> Result<String, String>,
    ) -> Result<Self, BlockError> {
        Ok(match source {
            ProgramSource::Inline(source) => Self { source, line, file: None },
            ProgramSource::File(file) => {
                let source = read_file(&file)
                    .map_err(|why| BlockError { line, message: format!("{file}: {why}") })?;
                let source = source.replace("\r\n", "\n").replace('\r', "\n");
                Self { source, line, file: Some(file) }
            }
        })
    }

    pub fn errors(&self, language: Language) -> Vec<BlockError> {
        let errors = python::compile_errors(&self.source, language);
        errors.iter().map(|it| self.locate(it.line, &it.text)).collect()
    }

    /// Returns the link that runs it with its texts in `texts`. An error is in `language`.
    pub fn link(&self, texts: Language, language: Language) -> Result<String, BlockError> {
        let scenario = python::scenario_of(&python::source_in_language(&self.source, texts))
            .map_err(|error| BlockError { line: self.line, message: error.explain(language) })?;
        Ok(Link { scenario, checks: Vec::new() }.write())
    }

    /// Returns the link's field `code` with the texts in `language`.
    pub fn code(&self, language: Language) -> String {
        pack(&python::source_in_language(&self.source, language))
    }

    /// Returns the compiler's warnings about the program with its texts in `texts`, and those `of_runs`.
    pub fn warnings(
        &self,
        texts: Language,
        of_runs: &[DiagnosticView],
        language: Language,
    ) -> Vec<BlockError> {
        let warnings = python::compile_warnings(&self.code(texts), language);
        warnings.iter().chain(of_runs).map(|it| self.locate(it.line, &it.text)).collect()
    }

    /// Returns the runtime error of `run`, if it has one other than a failed assertion.
    pub fn runtime_error(&self, run: &mut Session, language: Language) -> Option<BlockError> {
        run.first_property_with_status(VerdictStatus::Violated)
            .filter(|(name, _)| *name == NO_ERRORS)?;
        if !run.has_runtime_error() {
            return None;
        }
        let error = run.view_without_outcome(language).script.violation?.data_flow?.check?;
        Some(self.locate(error.line, &error.text))
    }

    /// Places a message about a line of the program.
    fn locate(&self, line: u32, text: &str) -> BlockError {
        match &self.file {
            Some(file) => BlockError { line: self.line, message: format!("{file}:{line}: {text}") },
            None => BlockError { line: self.line + line as usize, message: text.to_owned() },
        }
    }
}

/// Works like [`Program::warnings`] for the program in a link, which is on `line` of its block.
pub fn link_warnings(
    link: &str,
    line: usize,
    of_runs: &[DiagnosticView],
    language: Language,
) -> Vec<BlockError> {
    let Some(code) = packed_program(link) else { return Vec::new() };
    let warnings = python::compile_warnings(&code, language);
    let locate = |DiagnosticView { line: number, text, .. }| BlockError {
        line,
        message: say!(
            language,
            "line {number} of the program: {text}",
            "程序第 {number} 行：{text}"
        ),
    };
    warnings.into_iter().chain(of_runs.iter().cloned()).map(locate).collect()
}
