//! Resolves what a command is given: a link, or a file in any format that Bivalent opens.

use super::address::{is_bare_name, link_of_address};
use super::program::{self, BlockRun, ProgramText};
use super::{editor_link, files, print_notice};
use bivalent_history::FileKind;
use bivalent_history::lab::HistoryEditor;
use bivalent_playground::Document;
use bivalent_playground::notation::recognize;
use bivalent_wire::link::fragment::{LinkEncoding, LinkFragment};
use bivalent_wire::words::{Language, LocalizedError};
use bivalent_wire::{RunView, say};
use std::error::Error;
use std::path::{Path, PathBuf};

/// A command's argument, with the text of the file if it names one.
pub enum Source {
    Link(String),
    File { path: PathBuf, text: String },
}

impl Source {
    pub fn read(argument: &Path, language: Language) -> Result<Self, String> {
        if !names_file(argument) {
            return Ok(Self::Link(argument.to_string_lossy().into_owned()));
        }
        Ok(Self::File { path: argument.to_owned(), text: files::read_text(argument, language)? })
    }
}

/// True if an argument is a file, or is probably a missing one. A link may end in `.py` too.
fn names_file(argument: &Path) -> bool {
    if files::is_standard_stream(argument) || argument.exists() {
        return true;
    }
    let text = argument.to_string_lossy();
    let resembles_link = text.contains(['#', '?']) || text.contains("://");
    let has_file_syntax = argument.extension().is_some() || argument.has_root();
    has_file_syntax && !resembles_link && LinkFragment::read(&text).is_err()
}

/// What a command wants from its input.
#[derive(Clone, Copy)]
pub struct Options {
    pub run: BlockRun,
    /// True if a Python file stands for the editor's figure, and not for its ordinary run.
    pub finds_figure: bool,
    /// True if a program's warnings are printed.
    pub warns: bool,
    /// True if the command draws, and so can use a history that no link holds whole.
    pub draws: bool,
    /// The index of the diagram or execution, if a file has several.
    pub part: usize,
}

impl Default for Options {
    fn default() -> Self {
        Self { run: BlockRun::Figure, finds_figure: false, warns: true, draws: false, part: 0 }
    }
}

/// A resolved input.
pub enum Input {
    Link(String),
    /// The link of a file with a program or a block.
    Program(String, ProgramText),
    /// An imported file, which also knows its other parts.
    Imported(Document),
}

/// Resolves the input of any command. Prints the errors of a program or a block.
pub fn resolve(
    source: Source,
    options: Options,
    language: Language,
) -> Result<Input, Box<dyn Error>> {
    let Options { run, finds_figure, warns, draws, part } = options;
    let (path, text) = match source {
        Source::File { path, text } => (path, text),
        Source::Link(address) => {
            let resolved = editor_link::resolve(&address, run, warns, language)?;
            let link = resolved.unwrap_or_else(|| link_of_address(address.clone()));
            if is_bare_name(&address) && link != address {
                print_notice(&built_in_notice(&address, language));
            }
            return Ok(Input::Link(link));
        }
    };

    if let Some(mut checked) = program::check_if_program(&path, &text, run, language)? {
        if finds_figure {
            checked.find_figure(language);
        }
        return Ok(Input::Program(checked.report(warns, language)?, checked.program));
    }
    if let Some(link) = editor_link::resolve(text.trim(), run, warns, language)? {
        return Ok(Input::Link(link));
    }

    // A link holds only an excerpt of a recorded history.
    let head = &text[..text.floor_char_boundary(64 * 1024)];
    let is_history = FileKind::of(head) == Some(FileKind::History);
    if is_history && !draws && recognize(&text, 0, language).is_none() {
        return Err(FileKind::History.explain(language).into());
    }
    let document = Document::import_in(&text, part, language).map_err(|it| it.explain(language))?;
    Ok(Input::Imported(document))
}

/// Says that a name stands for a built-in example, because the user may have meant a file and
/// forgotten its extension.
fn built_in_notice(name: &str, language: Language) -> String {
    let entries = std::fs::read_dir(".").into_iter().flatten().flatten();
    let has_name =
        |path: &PathBuf| path.file_stem().is_some_and(|it| it.eq_ignore_ascii_case(name));
    let paths = entries.map(|entry| PathBuf::from(entry.file_name())).filter(has_name);
    let mut files: Vec<String> = paths.map(|path| path.display().to_string()).collect();
    files.sort();

    if files.is_empty() {
        return say!(
            language,
            "Opened the built-in example `{name}`.",
            "已打开内置示例 `{name}`。"
        );
    }
    let files = files.join(&say!(language, " or ", " 或 "));
    say!(
        language,
        "Opened the built-in example `{name}`, not {files}. To open a file, give its full name.",
        "已打开内置示例 `{name}`，而不是 {files}。要打开文件，请写出完整的文件名。"
    )
}

impl Input {
    /// Returns the editor that has the input's history file open, if there is one.
    pub fn history_file(&self) -> Option<HistoryEditor> {
        match self {
            Self::Link(_) => None,
            Self::Program(_, text) => text.history_file.as_deref().cloned(),
            Self::Imported(document) => document.history_editor().cloned(),
        }
    }

    pub fn into_document(self, language: Language) -> Result<Document, String> {
        match self {
            Self::Link(link) | Self::Program(link, _) => {
                Document::open(&link).map_err(|error| error.explain(language))
            }
            Self::Imported(document) => Ok(document),
        }
    }

    /// Returns the link, and a notice if it leaves out other parts of the file.
    pub fn into_link(self, language: Language) -> (String, Option<String>) {
        let mut document = match self {
            Self::Link(link) | Self::Program(link, _) => return (link, None),
            Self::Imported(document) => document,
        };
        let view = document.run(language).ok().map(|run| run.view_without_outcome(language));
        let notice = view.and_then(|view| other_parts(&view, language));
        (document.link(LinkEncoding::Readable), notice)
    }
}

/// Lists the diagrams or executions of an imported file, if it has several.
pub fn other_parts(view: &RunView, language: Language) -> Option<String> {
    let parts = (1..).zip(&view.outline.parts).map(|(nth, title)| format!("\n  {nth}  {title}"));
    let parts: String = parts.collect();
    (!parts.is_empty()).then(|| {
        say!(
            language,
            "This is the first of several diagrams or executions. `bivalent import --part N` prints the link of another:{parts}",
            "文件中有多张时序图或多次执行，这是第一个。`bivalent import --part N` 可以给出其他部分的链接：{parts}"
        )
    })
}
