//! `program`: checks the source file of a user-defined protocol and prints a URL that runs it.

use super::diagnostic::{self, BlockText};
use super::fixes::FixVerdict;
use super::{BAD_INPUT, CommandResult, OutputFormat, Report, files, markdown, print_notice, text};
use bivalent_history::FileKind;
use bivalent_history::lab::HistoryEditor;
use bivalent_playground::Session;
use bivalent_playground::export::{
    ProgramDiagnostics, ResolvedBlock, block_diagnostics, block_start, block_warnings,
    resolve_block, without_files,
};
use bivalent_playground::notation::fences::Fence;
use bivalent_playground::{Link, link_of, main_blocks};
use bivalent_protocols::python::{compile_errors, compile_warnings, scenario_of};
use bivalent_wire::link::block::{Block, BlockError, FixComment, is_bare_program, starts_function};
use bivalent_wire::link::fragment::{pack, seal};
use bivalent_wire::say;
use bivalent_wire::words::{Language, LocalizedError};
use bivalent_wire::{DiagnosticView, RunWarning};
use serde_json::json;
use std::error::Error;
use std::path::{Path, PathBuf};

#[derive(clap::Args)]
pub struct Arguments {
    /// The source file, in the language described in docs/own-protocol.md, or a Markdown file
    /// with a block; - for standard input
    file: PathBuf,
    /// Number of processes. Default: the number that the program declares, or 3
    #[arg(short, long, value_name = "N")]
    n: Option<String>,
    #[command(flatten)]
    format: OutputFormat,
}

/// The run that a command takes from a block.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum BlockRun {
    /// The program with its settings, from which a search starts.
    Start,
    /// The run that the figure shows, with its captions and judged fixes.
    Figure,
}

/// A text with a program or a block, and its origin.
pub struct ProgramText {
    pub name: String,
    /// The file, unless the text comes from a link. Such a text may come from anyone, so it cannot
    /// name other files.
    path: Option<PathBuf>,
    source: String,
    /// The block in the source; `None` if all of the source is Python.
    block: Option<BlockText>,
    /// The file of a history in the block, if its link holds only an excerpt.
    pub history_file: Option<Box<HistoryEditor>>,
    printed_warnings: Vec<DiagnosticView>,
}

/// A program's link, which is empty if it has errors. Lines are those of the file.
pub struct Checked {
    pub program: ProgramText,
    link: String,
    errors: Vec<DiagnosticView>,
    warnings: Vec<DiagnosticView>,
}

/// Checks the source of a user-defined protocol and prints a URL that runs it, or the errors found.
pub fn check_program(arguments: &Arguments, language: Language) -> CommandResult {
    let Checked { program, mut link, errors, warnings } = check_file(&arguments.file, language)?;
    if !errors.is_empty() {
        let messages = errors.iter().map(|error| program.format(error));
        let (text, notices) = match arguments.format.json {
            true => (text::format_json(&json!({ "mistakes": errors }))?, Vec::new()),
            false => (String::new(), messages.collect()),
        };
        return Ok(Report { text, notices, code: BAD_INPUT });
    }

    if let Some(n) = &arguments.n {
        let mut scenario = Link::read(&link)?.scenario;
        scenario.set("n", n).map_err(|error| error.explain(language))?;
        link = link_of(scenario);
    }
    let text = match arguments.format.json {
        true => text::format_json(&json!({ "link": link, "mistakes": [], "warnings": warnings }))?,
        false => format!("{}\n", seal(&link)),
    };
    let notices = warnings.iter().map(|it| program.format_warning(it, language)).collect();
    Ok(Report { text, notices, ..Report::default() })
}

/// Checks a file that is meant to be a program, whatever its name.
fn check_file(path: &Path, language: Language) -> Result<Checked, Box<dyn Error>> {
    let source = files::read_text(path, language)?;
    if let Some(checked) = check_if_program(path, &source, BlockRun::Start, language)? {
        return Ok(checked);
    }

    if has_extension(path, &["md", "markdown", "mdx"]) {
        let name = path.display();
        return Err(say!(
            language,
            "{name} has no ```bivalent block with a program",
            "{name} 里没有带程序的 ```bivalent 代码块"
        )
        .into());
    }
    ProgramText::of_file(path, &source, None).check_python(language)
}

/// Checks a file's program or main block. Returns `None` for a file of another kind.
pub fn check_if_program(
    path: &Path,
    source: &str,
    run: BlockRun,
    language: Language,
) -> Result<Option<Checked>, Box<dyn Error>> {
    let check_python = || ProgramText::of_file(path, source, None).check_python(language);

    // A link compiles too, as a comment. A valid program may quote a block in a docstring.
    let resembles_program = is_python(path) || source.lines().any(starts_function);
    if resembles_program && compile_errors(source, language).is_empty() {
        return check_python().map(Some);
    }

    if let Some(fence) = first_block(source, language) {
        let program = ProgramText::of_file(path, source, Some((&fence).into()));
        return Ok(Some(program.check_block(run, language)));
    }
    is_python(path).then(check_python).transpose()
}

/// Returns the first of a file's main blocks, and prints its line if there are others.
fn first_block(source: &str, language: Language) -> Option<Fence> {
    let blocks = main_blocks(source);
    let (count, line) = (blocks.len(), blocks.first()?.line);
    if count > 1 {
        print_notice(&say!(
            language,
            "This uses the block on line {line}, the first of {count}.",
            "文件中有 {count} 个可用的代码块，这里使用第 {line} 行的第一个。"
        ));
    }
    blocks.into_iter().next()
}

fn has_extension(path: &Path, extensions: &[&str]) -> bool {
    path.extension().is_some_and(|own| extensions.iter().any(|it| own.eq_ignore_ascii_case(it)))
}

pub fn is_python(path: &Path) -> bool {
    has_extension(path, &["py"])
}

/// Formats the compiler's warnings about the run's program and those `of_runs`, with their places in its
/// file if it has one. It omits those that were printed when the file was read.
pub fn format_warnings(
    run: &Session,
    program: Option<&ProgramText>,
    of_runs: &[RunWarning],
    language: Language,
) -> Vec<String> {
    if let Some(program) = program {
        let mut all = program.warnings(of_runs, language);
        all.retain(|warning| !program.printed_warnings.contains(warning));
        return all.iter().map(|warning| program.format_warning(warning, language)).collect();
    }

    let format = |DiagnosticView { line, text, .. }| {
        let text = text::replace_controls(&text);
        say!(language, "Warning: line {line}: {text}", "警告：第 {line} 行：{text}")
    };
    let of_runs: Vec<_> = of_runs.iter().map(RunWarning::view).collect();
    let mut all = run.driver().program_warnings(language);
    all.retain(|warning| !of_runs.contains(warning));
    all.into_iter().chain(of_runs).map(format).collect()
}

/// Returns the link that runs the text of an editor's link, and prints its errors and, if `warns`, its
/// warnings.
pub fn link_of_text(
    text: &str,
    run: BlockRun,
    warns: bool,
    language: Language,
) -> Result<String, Box<dyn Error>> {
    let name = say!(language, "the link's text", "链接中的文本");
    let block = Some(BlockText { text: text.to_owned(), offset: 0 });
    let program = ProgramText {
        name,
        path: None,
        source: text.to_owned(),
        block,
        history_file: None,
        printed_warnings: Vec::new(),
    };
    program.check_block(run, language).report(warns, language)
}

impl ProgramText {
    fn of_file(path: &Path, source: &str, block: Option<BlockText>) -> Self {
        let (name, path) = (path.display().to_string(), Some(path.to_owned()));
        Self {
            name,
            path,
            source: source.to_owned(),
            block,
            history_file: None,
            printed_warnings: Vec::new(),
        }
    }

    fn check_python(self, language: Language) -> Result<Checked, Box<dyn Error>> {
        let source = &self.source;
        let errors = compile_errors(source, language);
        if errors.is_empty() {
            let link = link_of(scenario_of(source).map_err(|error| error.explain(language))?);
            let warnings = self.warnings(&[], language);
            return Ok(Checked { program: self, link, errors, warnings });
        }

        // An invalid program may look like another file format, but those formats contain no `def`.
        if let Some(kind) = FileKind::of(source).filter(|_| !source.contains("def ")) {
            return Err(kind.explain(language).into());
        }
        Ok(Checked { program: self, link: String::new(), errors, warnings: Vec::new() })
    }

    fn check_block(mut self, run: BlockRun, language: Language) -> Checked {
        let ProgramDiagnostics { mut errors, mut warnings } = self.diagnostics(language);
        let link = match run {
            BlockRun::Start => {
                block_start(&self.as_block().text, language, &|file| self.read(file, language))
            }
            BlockRun::Figure => self.resolve(language).map(|figure| {
                (warnings, self.history_file) = (figure.warnings, figure.history_file);
                figure.link
            }),
        };
        if errors.is_empty() {
            errors.extend(link.clone().err());
        }

        let [errors, warnings] = [errors, warnings].map(|all| self.locate(all, language));
        Checked { program: self, link: link.unwrap_or_default(), errors, warnings }
    }

    /// Returns the warnings of the compiler, and those `of_runs` of the program.
    pub fn warnings(&self, of_runs: &[RunWarning], language: Language) -> Vec<DiagnosticView> {
        let Some(block) = &self.block else {
            let of_compiler = compile_warnings(&pack(&self.source), language);
            return of_compiler.into_iter().chain(of_runs.iter().map(RunWarning::view)).collect();
        };
        let all = block_warnings(&block.text, of_runs, language, &|file| self.read(file, language));
        self.locate(all, language)
    }

    /// Judges the fixes as the editor does. Prints a warning if that is impossible.
    pub fn judge_fixes(&self, language: Language) -> Vec<FixVerdict> {
        let BlockText { text, offset } = self.as_block();
        let has_fixes = match is_bare_program(&text) {
            true => text.lines().any(|line| FixComment::of(line).is_some()),
            false => {
                Block::parse(&text, language).is_ok_and(|(it, _)| it.figure.what_ifs.is_some())
            }
        };
        if !has_fixes {
            return Vec::new();
        }

        match self.resolve(language) {
            Ok(figure) => FixVerdict::all(&figure.link, &figure.lines, offset, language),
            Err(error) => {
                self.warn(&self.locate(vec![error], language), language);
                Vec::new()
            }
        }
    }

    /// Returns the text as the editor would get it. Python alone is a block too.
    fn as_block(&self) -> BlockText {
        self.block.clone().unwrap_or_else(|| BlockText { text: self.source.clone(), offset: 0 })
    }

    fn resolve(&self, language: Language) -> Result<ResolvedBlock, BlockError> {
        resolve_block(&self.as_block().text, language, &|file| self.read(file, language))
    }

    fn diagnostics(&self, language: Language) -> ProgramDiagnostics {
        block_diagnostics(&self.as_block().text, language, &|file| self.read(file, language))
    }

    /// Reads a file that the block names.
    fn read(&self, file: &str, language: Language) -> Result<String, String> {
        match &self.path {
            Some(path) => markdown::program_file::read(path, file, language),
            None => without_files(language),
        }
    }

    fn locate(&self, all: Vec<BlockError>, language: Language) -> Vec<DiagnosticView> {
        self.as_block().locate(all, &self.source, language)
    }

    fn format(&self, message: &DiagnosticView) -> String {
        diagnostic::format(&self.name, &self.source, message)
    }

    pub fn format_warning(&self, warning: &DiagnosticView, language: Language) -> String {
        say!(language, "Warning: ", "警告：") + &self.format(warning)
    }

    fn warn(&self, warnings: &[DiagnosticView], language: Language) {
        warnings.iter().for_each(|it| print_notice(&self.format_warning(it, language)));
    }
}

impl Checked {
    /// Replaces the ordinary run of a Python file by the figure that the editor shows for it.
    pub fn find_figure(&mut self, language: Language) {
        let program = &self.program;
        let is_python = program.block.is_none() && is_bare_program(&program.source);
        if !is_python || !self.errors.is_empty() {
            return;
        }
        match program.resolve(language) {
            Ok(figure) => {
                self.link = figure.link;
                self.warnings = program.locate(figure.warnings, language);
            }
            // The program is valid even if a comment `# fix:` is not, so its run remains.
            Err(error) => self.warnings.extend(program.locate(vec![error], language)),
        }
    }

    /// Prints the errors and, if `warns`, the warnings. Returns the link unless there are errors.
    pub fn report(&mut self, warns: bool, language: Language) -> Result<String, Box<dyn Error>> {
        if warns {
            self.program.printed_warnings.clone_from(&self.warnings);
            self.program.warn(&self.warnings, language);
        }
        self.errors.iter().for_each(|error| print_notice(&self.program.format(error)));

        if !self.errors.is_empty() {
            let name = &self.program.name;
            return Err(say!(language, "{name} does not compile", "{name} 无法编译").into());
        }
        Ok(self.link.clone())
    }
}
