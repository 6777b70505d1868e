//! Turns the pending lines of a block into fields of its link, one stage at a time.

use super::captions::Steps;
use super::program::{Program, link_warnings};
use super::source::Source;
use crate::notation::shortened;
use crate::parts::HISTORIES;
use crate::session::packed_program;
use crate::what_if::{
    FailureSearch, FixError, OnProgress, SearchEnd, ShownCause, failure, search_for_failure,
};
use crate::{Document, LinkError, OpenError, Session};
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::{ScenarioError, SettingError};
use bivalent_history::lab;
use bivalent_protocols::python;
use bivalent_session::LoadError;
use bivalent_session::story;
use bivalent_wire::link::block::{
    Block, BlockError, BlockLines, FieldLine, Pending, unknown_setting,
};
use bivalent_wire::link::figure::{MAX_CAPTION_CHARS, MAX_ENTRIES};
use bivalent_wire::link::fragment::{LinkEncoding, LinkFragment};
use bivalent_wire::link::what_if::{JudgedFix, MAX_WHAT_IFS, WhatIf};
use bivalent_wire::property::NO_ERRORS;
use bivalent_wire::words::{Language, LocalizedError, Phrase};
use bivalent_wire::{DiagnosticView, HistoryView, RunWarning, StepNote, StuckCause, phrase};

/// The number of steps after its last intervention at which a run ends, unless it ends earlier.
const MAX_UNSCRIPTED_STEPS: u32 = 100;
/// The fields of every run's link that are not parameters.
const RUN_FIELDS: [&str; 2] = ["do", "at"];

const NO_COUNTEREXAMPLE: Phrase = phrase!(
    "the search found no counterexample: check the properties and the assumptions, or write the run with `do:`",
    "搜索没有找到反例：请检查性质和假设，或者用 `do:` 写出运行"
);
const POSSIBLE_RUN: Phrase = phrase!("One possible run", "一种可能的运行");
const NOT_SHOWN: Phrase =
    phrase!("Not shown, because this run does not fail.", "这次运行没有出错，所以不显示这条说明。");
const SEARCHED_INSTEAD: Phrase = phrase!(
    "This run no longer fails, so the editor searches instead. Before publishing, replace `do:` and `at:` by `run: counterexample`.",
    "这次运行已不再出错，所以编辑器改为搜索反例。发布之前，请把 `do:` 和 `at:` 换成 `run: counterexample`。"
);

pub type ReadFile<'a> = &'a dyn Fn(&str) -> Result<String, String>;

/// The origin of a figure's run.
pub enum Finding {
    /// The block describes its run, or takes the one without interventions.
    NotSearched,
    Failure,
    /// The run is stuck, but breaks nothing that its program promises.
    Stuck(StuckCause),
    NoFailure(Box<JudgedFix>),
}

/// A block on its way to a link. Its errors and warnings have the author's lines.
pub struct Resolver {
    pub source: Source,
    pub block: Block,
    /// The lines of the expanded source.
    pub lines: BlockLines,
    pub program: Option<Program>,
    pub figure_language: Language,
    /// True while the author is editing, when a figure with a warning is better than an error.
    pub is_lenient: bool,
    pub runtime_error: Option<BlockError>,
    /// The warnings that the searches and the figure's run have met.
    pub run_warnings: Vec<RunWarning>,
    /// True if a longer search for the figure's run would try nothing new.
    pub is_exhausted: bool,
    /// The steps of the figure, once its captions have been placed.
    pub steps: Option<Steps>,
    /// The language of errors and warnings.
    pub language: Language,
    pending: Pending,
    warnings: Vec<BlockError>,
}

impl Resolver {
    /// Parses a block, compiles its program and sets its fields.
    pub fn new(
        text: &str,
        language: Language,
        read_file: ReadFile<'_>,
    ) -> Result<Self, BlockError> {
        let mut resolver = Self::parse(text, language, read_file)?;
        resolver.set_start().map_err(|error| resolver.source.locate(error))?;
        Ok(resolver)
    }

    /// Parses a block and reads its program, which may have errors.
    pub fn parse(
        text: &str,
        language: Language,
        read_file: ReadFile<'_>,
    ) -> Result<Self, BlockError> {
        let source = Source::expand(text, language)?;
        let locate = |error| source.locate(error);
        let (mut block, lines) = Block::parse(&source.text, language).map_err(locate)?;
        let mut pending = std::mem::take(&mut block.pending);
        let program = pending.program.take().map(|it| Program::read(it, read_file));
        Ok(Self {
            program: program.transpose().map_err(locate)?,
            figure_language: block.language_or(language),
            is_lenient: false,
            runtime_error: None,
            run_warnings: Vec::new(),
            is_exhausted: false,
            steps: None,
            warnings: Vec::new(),
            source,
            block,
            lines,
            pending,
            language,
        })
    }

    fn set_start(&mut self) -> Result<(), BlockError> {
        let language = self.language;
        if let Some(program) = &self.program {
            if let Some(error) = program.errors(language).into_iter().next() {
                return Err(error);
            }
            let link = program.link(self.figure_language, language)?;
            self.block.set_run(&link, language).map_err(|why| self.at_run(why))?;
        }
        if !self.pending.fields.is_empty() {
            unpack(&mut self.block, language).map_err(|why| self.at_run(why))?;
            set_fields(&mut self.block, &self.pending.fields, language)?;
        }
        Ok(())
    }

    /// Finds the figure's run, and places its captions.
    pub fn find_run(&mut self, on_progress: OnProgress<'_>) -> Result<Finding, BlockError> {
        let finding = self.search(on_progress).and_then(|finding| {
            self.place_captions()?;
            Ok(finding)
        });
        finding.map_err(|error| self.source.locate(error))
    }

    fn search(&mut self, on_progress: OnProgress<'_>) -> Result<Finding, BlockError> {
        // The first run of a comparison need not fail, and its panels need no property.
        if self.is_lenient && self.program.is_some() && self.block.figure.comparison.is_none() {
            self.adapt_to_program().map_err(|why| self.at_run(why))?;
        }
        let Some(line) = self.pending.search else { return Ok(Finding::NotSearched) };
        let (language, error) = (self.language, |message| BlockError { line, message });

        let mut run = open(&self.block, language).map_err(error)?;
        run.seek(self.block.at().unwrap_or_else(|| last_intervention(&run)));
        let FailureSearch { end, observed, is_exhausted } =
            search_for_failure(&run.link().write(), on_progress, language).map_err(error)?;
        (self.run_warnings, self.is_exhausted) = (observed.warnings, is_exhausted);
        match end {
            SearchEnd::Failure(link) => {
                self.block.set_run(&link, language).map_err(error)?;
                Ok(Finding::Failure)
            }
            SearchEnd::Stuck(link, cause) => {
                self.block.set_run(&link, language).map_err(error)?;
                // A deadlock breaks no property, and their ticks would be taken for the result.
                if cause.deadlock_line.is_some() {
                    self.block.figure.properties = Some(Vec::new());
                }
                Ok(Finding::Stuck(cause))
            }
            SearchEnd::NoFailure(result) if self.is_lenient || self.source.is_bare() => {
                // No search proves a program that has read its clock, so its fixes may still matter.
                let keeps_fixes = run.driver().scope(language).reads_clocks;
                self.show_possible_run(result.status == VerdictStatus::Holds, keeps_fixes);
                Ok(Finding::NoFailure(result))
            }
            SearchEnd::NoFailure(..) => {
                // A warning that only the search has met may be the reason, and nothing else shows it.
                let mut message = NO_COUNTEREXAMPLE.say(language).to_owned();
                if let Some(warning) = self.run_warnings.first() {
                    message += phrase!(". ", "。").say(language);
                    message += &warning.describe(language);
                }
                Err(error(message))
            }
        }
    }

    /// Returns the figure's run at its last step, if that is a program's failure.
    pub fn failing_run(&self) -> Option<Box<Session>> {
        // Every what-if of a comparison is a panel, and its author has chosen them.
        if self.program.is_none() || self.block.figure.comparison.is_some() {
            return None;
        }
        let run = open_at_end(&mut self.block.clone(), self.language).ok()?;
        let fails = failure::violated(&run).is_some() || !failure::missed_goals(&run).is_empty();
        fails.then_some(run)
    }

    /// Adds the cause of the failure of `run` to the figure, if an experiment finds one.
    pub fn add_cause(&mut self, run: &Session, finding: &Finding) -> Option<ShownCause> {
        let cause = ShownCause::of(run, self.figure_language)?;
        let figure = &mut self.block.figure;
        cause.add_to(figure);

        // The author of a written run has chosen its what-ifs too.
        if matches!(finding, Finding::Failure) {
            let what_ifs = figure.what_ifs.get_or_insert_default();
            what_ifs.extend((what_ifs.len() < MAX_WHAT_IFS).then(|| cause.safe_run.clone()));
        }
        Some(cause)
    }

    /// Sets aside the lines that an edit of the program has outdated.
    fn adapt_to_program(&mut self) -> Result<(), String> {
        let run = open_at_end(&mut self.block.clone(), self.language)?;
        if !has_property(&run) {
            self.pending.search = None;
            if let Some(what_ifs) = &mut self.block.figure.what_ifs {
                what_ifs.retain(|it| !it.changes_settings());
            }
            return Ok(());
        }

        let script = self.pending.fields.iter().find(|field| field.key == "do");
        let has_fixes = self.block.figure.what_ifs.iter().flatten().any(WhatIf::changes_settings);
        let is_outdated =
            has_fixes && self.pending.search.is_none() && failure::property(&run).is_none();
        let Some(line) = script.filter(|_| is_outdated).map(|field| field.line) else {
            return Ok(());
        };
        self.warn(line, SEARCHED_INSTEAD);
        self.pending.search = Some(line);
        RUN_FIELDS.iter().for_each(|key| self.block.set_link_field(key, ""));
        self.remove_step_numbers();
        Ok(())
    }

    fn remove_step_numbers(&mut self) {
        let figure = &mut self.block.figure;
        (figure.from, figure.to, figure.poster) = (None, None, None);
        figure.captions.clear();
        figure.points.clear();
    }

    /// Removes all that was written about a failure.
    fn show_possible_run(&mut self, is_proved: bool, keeps_fixes: bool) {
        let is_step = |key: &str| key.starts_with(|c: char| c.is_ascii_digit());
        let numbered = self.lines.items.iter().filter(|(key, _)| is_step(key)).map(|it| it.1);
        let named = self.pending.captions.drain(..).map(|caption| caption.line);
        for line in numbered.chain(named).collect::<Vec<_>>() {
            self.warn(line, NOT_SHOWN);
        }

        self.remove_step_numbers();
        let figure = &mut self.block.figure;
        figure.title = Some(POSSIBLE_RUN.say(self.figure_language).to_owned());
        figure.about = None;
        if !keeps_fixes {
            figure.remove_what_ifs();
        }
        // A tick in this one run would be taken for the result of the search.
        if !is_proved {
            figure.properties = Some(Vec::new());
        }
    }

    fn place_captions(&mut self) -> Result<(), BlockError> {
        let generated = match self.pending.keeps_generated_captions {
            true => self.generated_captions().map_err(|why| self.at_run(why))?,
            false => Vec::new(),
        };
        if self.program.is_some() || !self.pending.captions.is_empty() {
            self.place_named_captions()?;
        } else {
            self.add_warnings_of_packed_program();
        }

        let figure = &mut self.block.figure;
        for StepNote { step, text } in generated {
            let is_free = figure.captions.iter().all(|caption| caption.step != step);
            if is_free && figure.captions.len() < MAX_ENTRIES {
                figure.set_caption(step, &shortened(&text, MAX_CAPTION_CHARS - 1));
            }
        }
        Ok(())
    }

    /// Adds the warnings that the run of a program in a link meets. Its errors are reported later.
    fn add_warnings_of_packed_program(&mut self) {
        if packed_program(&self.block.link()).is_some()
            && let Ok(run) = open_at_end(&mut self.block.clone(), self.language)
        {
            self.run_warnings.extend(run.run_warnings(self.language));
        }
    }

    /// Returns the captions that the figure would have without written ones.
    fn generated_captions(&mut self) -> Result<Vec<StepNote>, String> {
        let run = open_at_end(&mut self.block, self.language)?;
        let mut scenario = run.link().scenario;
        scenario.notes.clear();
        let told = story(scenario, Some(run.current_step()), self.figure_language);
        Ok(told.map_err(|error| OpenError::from(error).explain(self.language))?.captions)
    }

    fn place_named_captions(&mut self) -> Result<(), BlockError> {
        let steps = match history_of(&self.block, self.figure_language) {
            Some(history) => Steps::of_history(&history, &self.block.figure),
            None => self.play_run()?,
        };
        for caption in &self.pending.captions {
            match steps.place(caption, &mut self.block, self.language) {
                Err(error) if self.is_lenient => self.warnings.push(error),
                result => result?,
            }
        }
        self.steps = Some(steps);
        Ok(())
    }

    /// Plays the run to the figure's end, and notes a runtime error of its program.
    fn play_run(&mut self) -> Result<Steps, BlockError> {
        let language = self.language;
        let mut run = open_at_end(&mut self.block, language).map_err(|why| self.at_run(why))?;
        self.run_warnings.extend(run.run_warnings(language));
        if let Some(program) = &self.program {
            let error = program.runtime_error(&mut run, language);
            self.runtime_error = error.map(|error| self.source.locate(error));
        }

        let english = self.program.as_ref().map(|it| it.code(Language::English));
        Ok(Steps::of(&mut run, &self.block, self.figure_language, english.as_deref()))
    }

    /// Returns all errors of the compiler.
    pub fn program_errors(&self) -> Vec<BlockError> {
        let errors = self.program.iter().flat_map(|program| program.errors(self.language));
        errors.map(|error| self.source.locate(error)).collect()
    }

    /// Returns the warnings about the program or the notation: those of its compiler or reader, and
    /// those of its runs so far.
    pub fn program_warnings(&self) -> Vec<BlockError> {
        let mut of_runs: Vec<DiagnosticView> = Vec::new();
        for warning in self.run_warnings.iter().map(RunWarning::view) {
            of_runs.extend((!of_runs.contains(&warning)).then_some(warning));
        }

        let warnings = match &self.program {
            Some(program) => program.warnings(self.figure_language, &of_runs, self.language),
            None => link_warnings(&self.block.link(), self.run_line(), &of_runs, self.language),
        };
        let located = warnings.into_iter().map(|warning| self.source.locate(warning));
        self.source.warnings.iter().cloned().chain(located).collect()
    }

    /// Adds the warnings that the searches of judged fixes have met.
    pub fn add_warnings_of_fixes(&mut self, what_ifs: &[WhatIf]) {
        let checks = what_ifs.iter().filter_map(WhatIf::check).filter(|it| it.warning_line > 0);
        let warnings = checks
            .filter_map(|it| python::run_warning(it.warning_line, it.warning_kind, self.language));
        self.run_warnings.extend(warnings);
    }

    /// Returns the warnings about lines that were set aside.
    pub fn line_warnings(&self) -> impl Iterator<Item = BlockError> {
        self.warnings.iter().map(|warning| self.source.locate(warning.clone()))
    }

    pub fn locate_fix(&self, FixError { question, message }: FixError) -> BlockError {
        let line = self.lines.line_of(|key| Some(key) == question.as_deref());
        self.source.locate(BlockError { line, message })
    }

    fn warn(&mut self, line: usize, message: Phrase) {
        self.warnings.push(BlockError { line, message: message.say(self.language).to_owned() });
    }

    /// Returns the line of the link, or the one that starts the program or the trace.
    fn run_line(&self) -> usize {
        self.lines.link.or(self.lines.trace).unwrap_or(0)
    }

    fn at_run(&self, message: String) -> BlockError {
        BlockError { line: self.run_line(), message }
    }
}

/// True if a run checks more than that its program has no runtime errors.
pub fn has_property(run: &Session) -> bool {
    let state = run.machine().state();
    state.has_assertions() || state.monitors().iter().any(|monitor| monitor.name() != NO_ERRORS)
}

/// Returns the history that a block shows in place of a run.
fn history_of(block: &Block, language: Language) -> Option<HistoryView> {
    let link = block.link();
    LinkFragment::read(&link).ok().filter(|fragment| fragment.name() == lab::NAME)?;
    let Document::History(editor) = Document::open(&link).ok()? else { return None };
    Some(HISTORIES.require(&editor).view(language))
}

/// Makes the link readable, because a packed one has another syntax for interventions.
fn unpack(block: &mut Block, language: Language) -> Result<(), String> {
    if !block.is_packed() {
        return Ok(());
    }
    let document = Document::open(&block.link()).map_err(|error| error.explain(language))?;
    block.set_run(&document.link(LinkEncoding::Readable), language)
}

/// Sets fields of the link. An error names the first line with which the link has that error.
fn set_fields(
    block: &mut Block,
    fields: &[FieldLine],
    language: Language,
) -> Result<(), BlockError> {
    let mut partial = block.clone();
    fields.iter().for_each(|field| block.set_link_field(&field.key, &field.value));
    let Err(error) = Document::open(&block.link()) else { return Ok(()) };
    let culprit = fields.iter().find(|field| {
        partial.set_link_field(&field.key, &field.value);
        Document::open(&partial.link()).is_err_and(|other| other == error)
    });
    let message = match &error {
        OpenError::Run(LoadError::Link(LinkError::Scenario(ScenarioError::Setting(
            SettingError::Unknown { name, known },
        )))) => unknown_setting(name, &[&known[..], &RUN_FIELDS].concat(), language),
        _ => error.explain(language),
    };
    Err(BlockError { line: culprit.map_or(0, |field| field.line), message })
}

/// Opens the run at the figure's last step. A link without such a step gets one: the run lasts until
/// it has no more interventions, and has violated a property or settled.
fn open_at_end(block: &mut Block, language: Language) -> Result<Box<Session>, String> {
    let mut run = open(block, language)?;
    if let Some(end) = block.figure.to.or(block.at()) {
        run.seek(end);
        return Ok(run);
    }
    let scripted = last_intervention(&run).max(block.figure.from.unwrap_or(0));
    run.seek(scripted + MAX_UNSCRIPTED_STEPS);
    if let Some((_, step)) = run.first_property_with_status(VerdictStatus::Violated) {
        run.seek(step.max(scripted));
    }
    block.set_link_field("at", &run.current_step().to_string());
    Ok(run)
}

fn open(block: &Block, language: Language) -> Result<Box<Session>, String> {
    crate::open(&block.link()).map_err(|error| error.explain(language))
}

fn last_intervention(run: &Session) -> u32 {
    run.link().scenario.interventions.last().map_or(0, |last| last.step)
}
