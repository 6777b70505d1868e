//! Resolves a fenced block to an ordinary link: compiles its program, finds its run, places its
//! captions and judges its fixes.

mod captions;
mod check;
mod convert;
mod imported;
mod locate;
mod pasted;
mod program;
mod resolver;
mod source;

pub(crate) use check::TextChecker;
pub use convert::to_block;
pub use locate::{locate_figure_error, locate_figure_warning};
pub use pasted::main_blocks;
pub(super) use pasted::read_pasted;
pub(crate) use resolver::has_property;

use self::resolver::{Finding, ReadFile, Resolver};
use crate::export::{Extent, FigureSource, Film, outgoing_link};
use crate::what_if::judge_all;
use bivalent_history::lab::HistoryEditor;
use bivalent_wire::link::block::{Block, BlockError, BlockLines};
use bivalent_wire::link::figure::Figure;
use bivalent_wire::link::fragment::unseal;
use bivalent_wire::link::what_if::JudgedFix;
use bivalent_wire::words::{Language, join_sentences};
use bivalent_wire::{RunWarning, SearchSummary, StuckCause, say};

/// A block without pending lines.
#[derive(Clone, Debug)]
pub struct ResolvedBlock {
    pub block: Block,
    pub lines: BlockLines,
    /// The fragment of the link that opens the figure, with the judgements of its fixes. It has the
    /// source of a trace only if the figure shows all of it.
    pub link: String,
    /// The link with all that the author wrote, which the warnings are about.
    pub source_link: String,
    /// The link to publish.
    pub outgoing_link: String,
    /// The file of a history of which `link` holds only an excerpt, without its hidden names.
    pub history_file: Option<Box<HistoryEditor>>,
    /// The language of the figure.
    pub language: Language,
    /// The warnings about the program or the notation, and about the texts that the figure omits.
    pub warnings: Vec<BlockError>,
}

/// Resolves the text between the fences. `read_file` returns the source of a program that the block
/// names. Messages are in `language`, and so is the figure unless the block has a line `lang:`.
///
/// Searches are limited by work, so the same input gives the same link on every machine.
///
/// # Errors
/// Returns the first error, with its line in the block.
pub fn resolve_block(
    text: &str,
    language: Language,
    read_file: ReadFile<'_>,
) -> Result<ResolvedBlock, BlockError> {
    let mut resolver = Resolver::new(text, language, read_file)?;
    let finding = resolver.find_run(&|_| {})?;
    if let Some(run) = resolver.failing_run() {
        resolver.add_cause(&run, &finding);
    }
    let link = judge_all(&resolver.block.link(), language).map_err(|it| resolver.locate_fix(it))?;

    resolver.add_warnings_of_fixes(&Figure::of_link(&link).what_ifs.unwrap_or_default());
    let mut warnings = resolver.program_warnings();
    warnings.extend(resolver.runtime_error.take());
    if let Finding::Stuck(cause @ StuckCause { deadlock_line: Some(_), .. }) = &finding {
        let SearchSummary { headline, text, .. } =
            SearchSummary::of_stuck_run(Some(cause), language);
        let message = join_sentences(&[&headline, &text], language);
        warnings.push(BlockError { line: 0, message });
    }
    if let Finding::NoFailure(result) = finding {
        let subject = say!(language, "There is no counterexample to show.", "没有可以展示的反例。");
        let JudgedFix { headline, bounds, unreached, .. } = *result;
        let message = join_sentences(&[&subject, &headline, &bounds, &unreached], language);
        warnings.push(BlockError { line: 0, message });
    }
    let lines = resolver.source.locate_all(&resolver.lines);
    let locate = |error| locate_figure_error(&resolver.block, &lines, &error, language);
    let source = FigureSource { link: &link, file: resolver.source.history_file.as_deref() };
    let outgoing = outgoing_link(source, Extent::Figure).map_err(locate)?;
    let omissions = outgoing.warnings(language).into_iter();
    warnings.extend(omissions.map(|warning| locate_figure_warning(&lines, warning)));

    // Later only the link is left, and an error in a panel could not name its line.
    if resolver.block.figure.comparison.is_some() {
        Film::record_judged(source, language).map_err(locate)?;
    }
    Ok(ResolvedBlock {
        block: resolver.block,
        lines,
        link: if outgoing.omits { unseal(&outgoing.link) } else { link.clone() },
        source_link: link,
        outgoing_link: outgoing.link,
        history_file: outgoing.file,
        language: resolver.figure_language,
        warnings,
    })
}

/// Returns the link of a block that names no file and has no fixes to judge.
pub(crate) fn block_link(text: &str, language: Language) -> Result<String, BlockError> {
    let read_file = |_: &str| without_files(language);
    let mut resolver = Resolver::new(text, language, &read_file)?;
    resolver.find_run(&|_| {})?;
    Ok(resolver.block.link())
}

/// Returns the link of a block's run with its settings and its title, but without a search, captions
/// or what-ifs. The arguments are those of [`resolve_block`].
///
/// # Errors
/// Returns the first error, with its line in the block.
pub fn block_start(
    text: &str,
    language: Language,
    read_file: ReadFile<'_>,
) -> Result<String, BlockError> {
    let Resolver { mut block, .. } = Resolver::new(text, language, read_file)?;
    block.figure = Figure { title: block.figure.title.take(), ..Figure::default() };
    Ok(block.link())
}

/// What the compiler says about the program of a block.
#[derive(Clone, Debug, Default)]
pub struct ProgramDiagnostics {
    pub errors: Vec<BlockError>,
    pub warnings: Vec<BlockError>,
}

/// Compiles the program of a block. If [`resolve_block`] has refused the block, this gives all its
/// errors, or else the warnings, which often explain why.
pub fn block_diagnostics(
    text: &str,
    language: Language,
    read_file: ReadFile<'_>,
) -> ProgramDiagnostics {
    let Ok(resolver) = Resolver::parse(text, language, read_file) else {
        return ProgramDiagnostics::default();
    };
    ProgramDiagnostics { errors: resolver.program_errors(), warnings: resolver.program_warnings() }
}

/// Returns the compiler's warnings about the program of a block, and those `of_runs` of it.
pub fn block_warnings(
    text: &str,
    of_runs: &[RunWarning],
    language: Language,
    read_file: ReadFile<'_>,
) -> Vec<BlockError> {
    let Ok(mut resolver) = Resolver::parse(text, language, read_file) else { return Vec::new() };
    resolver.run_warnings = of_runs.to_vec();
    resolver.program_warnings()
}

/// Refuses to read a program's file. It is the `read_file` of [`resolve_block`] in a browser.
///
/// # Errors
/// Always.
pub fn without_files(language: Language) -> Result<String, String> {
    Err(say!(
        language,
        "only `bivalent markdown` reads files: put the program at the end of the block, after a line `program:`",
        "只有 `bivalent markdown` 命令会读取文件：请在代码块末尾加一行 `program:`，把程序写在它后面"
    ))
}
