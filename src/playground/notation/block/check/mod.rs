//! Checks the editor's text in stages, so that each result can be shown as soon as it is known: the
//! errors, then the figure, then the cause of its failure, then the verdict on each fix that needs a
//! search.

mod status;
mod tracks;

use super::convert::to_block;
use super::resolver::{Finding, Resolver};
use super::{block_diagnostics, locate_figure_error, locate_figure_warning, without_files};
use crate::Session;
use crate::export::{FigureSource, Film, figure_warnings};
use crate::session::packed_program;
use crate::what_if::{Effort, FixError, OnProgress, ShownCause, judge, with_what_ifs};
use bivalent_wire::link::block::BlockError;
use bivalent_wire::link::figure::Figure;
use bivalent_wire::link::fragment::{unpack, unseal};
use bivalent_wire::link::what_if::{FixResult, WhatIf};
use bivalent_wire::words::Language;
use bivalent_wire::worker::check::{CheckedFigure, TextCheck};
use bivalent_wire::{ColourTheme, DiagnosticView};

/// A check that has a stage left.
pub struct TextChecker {
    resolver: Resolver,
    /// The part of the answer that is known before the search.
    compiled: TextCheck,
    /// The origin of the run, once it has been found.
    finding: Option<Finding>,
    /// The failing run, until its cause has been sought.
    unexplained: Option<Box<Session>>,
    cause: Option<ShownCause>,
    /// The what-ifs, with the results so far.
    judged: Vec<WhatIf>,
    /// The indices of the fixes that have only been replayed, last first.
    unsearched: Vec<usize>,
}

impl TextChecker {
    /// Parses and compiles a text. Returns the checker unless there are errors.
    pub fn start(text: &str, language: Language) -> (TextCheck, Option<Self>) {
        if text.trim().is_empty() {
            return (status::of_empty_text(language), None);
        }

        let converted = to_block(text, language);
        let text = converted.as_deref().unwrap_or(text);
        let read_file = |_: &str| without_files(language);
        let mut resolver = match Resolver::new(text, language, &read_file) {
            Ok(resolver) => resolver,
            Err(first) => {
                let mut errors = block_diagnostics(text, language, &read_file).errors;
                if errors.is_empty() {
                    errors.push(first);
                }
                let check = TextCheck { converted, ..TextCheck::default() };
                return (status::with_errors(check, errors, language), None);
            }
        };
        resolver.is_lenient = true;

        let mut start = resolver.block.clone();
        start.figure = Figure::default();
        let compiled = TextCheck {
            converted,
            header: resolver.source.header.clone(),
            program: packed_program(&start.link()).and_then(|code| unpack(&code).ok()),
            start: Some(start.link()),
            warnings: diagnostics(resolver.program_warnings()),
            has_more: true,
            ..TextCheck::default()
        };
        let checker = Self {
            resolver,
            compiled: compiled.clone(),
            finding: None,
            unexplained: None,
            cause: None,
            judged: Vec::new(),
            unsearched: Vec::new(),
        };
        (compiled, Some(checker))
    }

    /// Runs the next stage.
    pub fn advance(&mut self, on_progress: OnProgress<'_>) -> TextCheck {
        let stage = if self.finding.is_none() {
            self.find_run(on_progress)
        } else if let Some(run) = self.unexplained.take() {
            self.find_cause(&run);
            Ok(())
        } else {
            self.search_next_fix(on_progress)
        };
        stage.and_then(|()| self.record()).unwrap_or_else(|error| {
            status::with_errors(self.compiled.clone(), vec![error], self.resolver.language)
        })
    }

    fn find_run(&mut self, on_progress: OnProgress<'_>) -> Result<(), BlockError> {
        self.finding = Some(self.resolver.find_run(on_progress)?);
        // Every fix would fail for the same error, or hide it.
        if self.resolver.runtime_error.is_some() {
            self.resolver.block.figure.remove_what_ifs();
        }

        let count = self.resolver.block.figure.what_ifs.as_ref().map_or(0, Vec::len);
        for index in 0..count {
            let replayed = self.judge(index, Effort::Replay, on_progress)?;
            if replayed.check().is_some_and(|check| check.result == FixResult::NotProved) {
                self.unsearched.insert(0, index);
            }
            self.judged.push(replayed);
        }
        self.unexplained = self.resolver.failing_run();
        Ok(())
    }

    fn find_cause(&mut self, run: &Session) {
        let Some(finding) = &self.finding else { return };
        self.cause = self.resolver.add_cause(run, finding);

        let what_ifs = self.resolver.block.figure.what_ifs.iter().flatten();
        self.judged.extend(what_ifs.skip(self.judged.len()).cloned());
    }

    fn search_next_fix(&mut self, on_progress: OnProgress<'_>) -> Result<(), BlockError> {
        if let Some(index) = self.unsearched.pop() {
            self.judged[index] = self.judge(index, Effort::Search, on_progress)?;
            self.resolver.add_warnings_of_fixes(&self.judged[index..=index]);
        }
        Ok(())
    }

    fn judge(
        &self,
        index: usize,
        effort: Effort,
        on_progress: OnProgress<'_>,
    ) -> Result<WhatIf, BlockError> {
        let block = &self.resolver.block;
        let what_if =
            block.figure.what_ifs.iter().flatten().nth(index).cloned().unwrap_or_default();
        let question = Some(what_if.question.clone());
        judge(&block.link(), what_if, effort, on_progress, self.resolver.language)
            .map_err(|message| self.resolver.locate_fix(FixError { question, message }))
    }

    /// Records the figure with the results so far.
    fn record(&self) -> Result<TextCheck, BlockError> {
        let (resolver, language) = (&self.resolver, self.resolver.language);
        let Resolver { block, lines, source, .. } = resolver;
        let link = with_what_ifs(&block.link(), &self.judged, language)
            .map_err(|message| resolver.locate_fix(FixError { question: None, message }))?;
        let figure = FigureSource { link: &link, file: source.history_file.as_deref() };
        let film = Film::record_judged(figure, resolver.figure_language)
            .map_err(|error| source.locate(locate_figure_error(block, lines, &error, language)))?;
        let theme = block.theme_or(ColourTheme::Light);
        let mut files = film.files(theme, None);
        files
            .comparisons
            .extend(self.cause.as_ref().map(|it| it.comparison(resolver.figure_language)));

        let judges_fixes = !self.unsearched.is_empty();
        let has_more = judges_fixes || self.unexplained.is_some();
        let mut warnings = resolver.program_warnings();
        warnings.extend(resolver.line_warnings());
        if !has_more {
            let of_runs = figure_warnings(&link, None, language);
            for warning in of_runs.into_iter().chain(film.omission_warnings(language)) {
                warnings.push(source.locate(locate_figure_warning(lines, warning)));
            }
        }

        let safe_run = self.cause.as_ref().map(|cause| &cause.safe_run);
        let tracks = tracks::of_figure(&film, &link, safe_run, resolver, theme);
        let link = unseal(&files.link);
        let cause = self.cause.as_ref().map(|shown| shown.cause.text.clone());
        let check = TextCheck {
            warnings: diagnostics(warnings),
            figure: Some(CheckedFigure { title: film.title, link, files, cause, tracks }),
            has_more,
            judges_fixes,
            ..self.compiled.clone()
        };
        Ok(status::with_result(check, resolver, self.finding.as_ref()))
    }
}

/// Converts messages for the editor, which shows those about the whole text below its first line.
fn diagnostics(all: Vec<BlockError>) -> Vec<DiagnosticView> {
    let view = |BlockError { line, message }| DiagnosticView {
        line: line.max(1) as u32,
        column: 1,
        text: message,
    };
    all.into_iter().map(view).collect()
}
