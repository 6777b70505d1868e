//! `program`: checks the source file of a user-defined protocol and prints a URL that runs it.

use super::markdown::fences::Fence;
use super::markdown::{self, fences};
use super::{BAD_INPUT, CommandResult, OutputFormat, Report, import, print_notice, text};
use bivalent_history::FileKind;
use bivalent_playground::export::{
    ProgramDiagnostics, block_diagnostics, block_start, resolve_block, without_files,
};
use bivalent_playground::{Link, link_of};
use bivalent_protocols::own::{CODE, compile_errors, compile_warnings, scenario_of};
use bivalent_wire::block::{BlockError, is_bare_program, program_file, starts_program};
use bivalent_wire::fragment::LinkFragment;
use bivalent_wire::say;
use bivalent_wire::words::{Language, LocalizedError};
use bivalent_wire::{DiagnosticView, EditorLink};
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
struct Checked {
    link: String,
    errors: Vec<DiagnosticView>,
    warnings: Vec<DiagnosticView>,
}

/// Checks the source of a user-defined protocol and prints a URL that runs it, or the errors found.
pub fn check_program(arguments: &Arguments, language: Language) -> CommandResult {
    let Checked { mut link, errors, warnings } =
        check_file(&arguments.file, BlockRun::Start, language)?;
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

fn check_file(path: &Path, run: BlockRun, language: Language) -> Result<Checked, Box<dyn Error>> {
    let name = path.display();
    let source = import::read_text(path).map_err(|error| format!("cannot read {name}: {error}"))?;
    let errors = compile_errors(&source, language);
    if errors.is_empty() {
        let scenario = scenario_of(&source).map_err(|error| error.explain(language))?;
        let warnings = compile_warnings(scenario.settings.text_value(&CODE), language);
        return Ok(Checked { link: link_of(scenario), errors, warnings });
    }

    if let Some((offset, block)) = find_block(&source, language) {
        let read_file = |file: &str| markdown::program_file::read(path, file, language);
        return Ok(check_block(&read_file, offset, &block, run, language));
    }
    if is_markdown(path) {
        return Err(say!(
            language,
            "{name} has no ```bivalent block with a program",
            "{name} 里没有带程序的 ```bivalent 代码块"
        )
        .into());
    }
    // An invalid program may look like another file format, but those formats contain no `def`.
    if let Some(kind) = FileKind::of(&source).filter(|_| !source.contains("def ")) {
        return Err(kind.explain(language).into());
    }
    Ok(Checked { errors, ..Checked::default() })
}

/// Returns the first block that has a program, and the number of lines before it. A file that is
/// one block needs no fences.
fn find_block(source: &str, language: Language) -> Option<(usize, String)> {
    let has_program = |line: &str| starts_program(line) || program_file(line).is_some();
    let mut fences = fences::find(source, false).fences;
    let has_editor_link = |line: &str| EditorLink::read(line).is_some();
    fences.retain(|Fence { text, .. }| {
        is_bare_program(text) || text.lines().any(|line| has_program(line) || has_editor_link(line))
    });

    let (count, mut fences) = (fences.len(), fences.into_iter());
    let Some(Fence { line, text, .. }) = fences.next() else {
        return source.lines().any(starts_program).then(|| (0, source.to_owned()));
    };
    if count > 1 {
        print_notice(&say!(
            language,
            "This uses the block on line {line}, the first of {count} with a program.",
            "文件中有 {count} 个带程序的代码块，这里使用第 {line} 行的第一个。"
        ));
    }
    Some((line, text))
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

pub fn is_markdown(path: &Path) -> bool {
    has_extension(path, &["md", "markdown", "mdx"])
}

/// True if an argument names a file with a program. A link may end in `.py` too.
pub fn is_source_file(argument: &str) -> bool {
    let path = Path::new(argument);
    let is_named_so = has_extension(path, &["py"]) || is_markdown(path);
    is_named_so && (path.is_file() || LinkFragment::read(argument).is_err())
}

/// Returns the link that runs a file's program, and prints its errors and, if `warns`, its warnings.
pub fn link_of_file(
    file: &str,
    run: BlockRun,
    warns: bool,
    language: Language,
) -> Result<String, Box<dyn Error>> {
    check_file(Path::new(file), run, language)?.report(file, warns, language)
}

/// Like [`link_of_file`], for the text of a link. Such a text may come from anyone, so it cannot
/// name a file.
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
    fn report(self, name: &str, warns: bool, language: Language) -> Result<String, Box<dyn Error>> {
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
