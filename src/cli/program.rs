//! `program`: checks the source file of a user-defined protocol and prints a URL that runs it.

use super::{BAD_INPUT, CommandResult, OutputFormat, Report, files, markdown, print_notice, text};
use bivalent_history::FileKind;
use bivalent_playground::export::{
    ProgramDiagnostics, block_diagnostics, block_start, resolve_block, without_files,
};
use bivalent_playground::notation::fences::Fence;
use bivalent_playground::{Link, link_of, main_blocks};
use bivalent_protocols::own::{CODE, compile_errors, compile_warnings, scenario_of};
use bivalent_wire::DiagnosticView;
use bivalent_wire::block::{BlockError, starts_function};
use bivalent_wire::say;
use bivalent_wire::words::{Language, LocalizedError};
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

/// A program's link, which is empty if it has errors. Lines are those of the file.
#[derive(Default)]
pub struct Checked {
    link: String,
    errors: Vec<DiagnosticView>,
    warnings: Vec<DiagnosticView>,
}

/// Checks the source of a user-defined protocol and prints a URL that runs it, or the errors found.
pub fn check_program(arguments: &Arguments, language: Language) -> CommandResult {
    let Checked { mut link, errors, warnings } = check_file(&arguments.file, language)?;
    if !errors.is_empty() {
        let messages = errors.iter().map(|diagnostic| format_diagnostic(diagnostic, language));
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
        false => format!("{link}\n"),
    };
    let notices = warnings.iter().map(|it| format_warning(it, language)).collect();
    Ok(Report { text, notices, ..Report::default() })
}

/// Checks a file that is meant to be a program, whatever its name.
fn check_file(path: &Path, language: Language) -> Result<Checked, Box<dyn Error>> {
    let source = files::read_text(path)?;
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
    check_source(&source, language)
}

/// Checks a file's program or main block. Returns `None` for a file of another kind.
pub fn check_if_program(
    path: &Path,
    source: &str,
    run: BlockRun,
    language: Language,
) -> Result<Option<Checked>, Box<dyn Error>> {
    // A link compiles too, as a comment. A valid program may quote a block in a docstring.
    let resembles_program = is_python(path) || source.lines().any(starts_function);
    if resembles_program && compile_errors(source, language).is_empty() {
        return check_source(source, language).map(Some);
    }

    if let Some(Fence { line, text, .. }) = first_block(source, language) {
        let read_file = |file: &str| markdown::program_file::read(path, file, language);
        return Ok(Some(check_block(&read_file, line, &text, run, language)));
    }
    is_python(path).then(|| check_source(source, language)).transpose()
}

fn check_source(source: &str, language: Language) -> Result<Checked, Box<dyn Error>> {
    let errors = compile_errors(source, language);
    if errors.is_empty() {
        let scenario = scenario_of(source).map_err(|error| error.explain(language))?;
        let warnings = compile_warnings(scenario.settings.text_value(&CODE), language);
        return Ok(Checked { link: link_of(scenario), errors, warnings });
    }

    // An invalid program may look like another file format, but those formats contain no `def`.
    if let Some(kind) = FileKind::of(source).filter(|_| !source.contains("def ")) {
        return Err(kind.explain(language).into());
    }
    Ok(Checked { errors, ..Checked::default() })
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

fn check_block(
    read_file: &dyn Fn(&str) -> Result<String, String>,
    offset: usize,
    block: &str,
    run: BlockRun,
    language: Language,
) -> Checked {
    let link = match run {
        BlockRun::Start => block_start(block, language, read_file),
        BlockRun::Figure => resolve_block(block, language, read_file).map(|it| it.link),
    };
    let ProgramDiagnostics { mut errors, warnings } = block_diagnostics(block, language, read_file);
    if errors.is_empty() {
        errors.extend(link.clone().err());
    }

    let in_file = |all: Vec<BlockError>| {
        let locate = |BlockError { line, message }| DiagnosticView {
            line: (offset + line).max(1) as u32,
            column: 1,
            text: message,
        };
        all.into_iter().map(locate).collect()
    };
    Checked { link: link.unwrap_or_default(), errors: in_file(errors), warnings: in_file(warnings) }
}

fn has_extension(path: &Path, extensions: &[&str]) -> bool {
    path.extension().is_some_and(|own| extensions.iter().any(|it| own.eq_ignore_ascii_case(it)))
}

pub fn is_python(path: &Path) -> bool {
    has_extension(path, &["py"])
}

/// Returns the link that runs the text of an editor's link, and prints its errors and, if `warns`, its
/// warnings. Such a text may come from anyone, so it cannot name a file.
pub fn link_of_text(
    text: &str,
    run: BlockRun,
    warns: bool,
    language: Language,
) -> Result<String, Box<dyn Error>> {
    let name = say!(language, "the link's text", "链接中的文本");
    check_block(&|_| without_files(language), 0, text, run, language).report(&name, warns, language)
}

impl Checked {
    /// Prints the errors and, if `warns`, the warnings. Returns the link unless there are errors.
    pub fn report(
        self,
        name: &str,
        warns: bool,
        language: Language,
    ) -> Result<String, Box<dyn Error>> {
        if warns {
            self.warnings.iter().for_each(|it| print_notice(&format_warning(it, language)));
        }
        self.errors.iter().for_each(|it| print_notice(&format_diagnostic(it, language)));

        if !self.errors.is_empty() {
            return Err(say!(language, "{name} does not compile", "{name} 无法编译").into());
        }
        Ok(self.link)
    }
}

fn format_warning(diagnostic: &DiagnosticView, language: Language) -> String {
    say!(language, "Warning: ", "警告：") + &format_diagnostic(diagnostic, language)
}

fn format_diagnostic(diagnostic: &DiagnosticView, language: Language) -> String {
    let DiagnosticView { line, column, text } = diagnostic;
    let text = text::replace_controls(text);
    say!(language, "line {line}, column {column}: {text}", "第 {line} 行第 {column} 列：{text}")
}
