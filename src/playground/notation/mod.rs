//! Recognizes texts that describe a run or a history. Paste, drop and `bivalent import` all use
//! [`recognize`].

pub(crate) mod block;
mod clocks;
pub mod fences;
mod hosts;
mod log;
mod log_line;
mod markdown;

use crate::OpenError;
use bivalent_history::FileKind;
use bivalent_protocols::diagram::trace::{Trace, TraceError};
use bivalent_protocols::diagram::{ABOUT, TEXT};
use bivalent_protocols::paxos::table;
use bivalent_session::LoadError;
use bivalent_session::{RunFileError, TracePart};
use bivalent_wire::link::fragment::{self, LinkEncoding};
use bivalent_wire::notation::with_line;
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::{Language, LocalizedError, Phrase};

/// Reads a Paxos table. Returns `None` for a text in another notation.
fn paxos_table(text: &str) -> Option<Result<String, NotationError>> {
    let explain = |error: table::TableError| {
        NotationError::new(Some(error.line as u32), |language| error.reason(language))
    };
    let is_table = table::is_table(text) && !bivalent_history::is_history(text);
    is_table.then(|| table::read(text).map(crate::link_of).map_err(explain))
}

/// The maximum size of a text that is searched for diagrams and clocks.
const MAX_BYTES: usize = 32 * 1024 * 1024;

const PLANTUML: Phrase = phrase!(
    "this is a PlantUML diagram, which Bivalent exports but does not import. Rewrite it as a Mermaid `sequenceDiagram`, with lines such as `A->>B: text`",
    "这是 PlantUML 图，Bivalent 只能导出这种格式，不能导入。请把它改写成 Mermaid 的 `sequenceDiagram`，每条消息写成 `A->>B: 文字`"
);

const OTHER_MERMAID: Phrase = phrase!(
    "of Mermaid's diagrams, Bivalent reads only sequence diagrams. Begin with the line `sequenceDiagram`, and write each message as `A->>B: text`",
    "在 Mermaid 的各种图中，Bivalent 只读取时序图。第一行请写 `sequenceDiagram`，每条消息写成 `A->>B: 文字`"
);

const UNKNOWN_FORMAT: Phrase = phrase!(
    "this text has no known format: expected a link, a run file, a Mermaid `sequenceDiagram`, vector clocks, a Paxos table or a history",
    "无法识别这段文本的格式：应为链接、运行文件、Mermaid 的 `sequenceDiagram`、向量时钟、Paxos 表格或操作历史"
);

/// A text that was converted to a link.
pub struct Recognized {
    /// The fragment of the link.
    pub link: String,
    /// The text's diagrams or executions, if it has several.
    pub parts: Vec<TracePart>,
}

/// Converts a text to a link, or returns `None` if it is in no known notation. Of several diagrams
/// or executions, the link opens the one with the index `part`. A block without `lang:` is in
/// `language`.
pub fn recognize(
    text: &str,
    part: usize,
    language: Language,
) -> Option<Result<Recognized, NotationError>> {
    let text = text.trim_start_matches('\u{feff}');
    if let Some(link) = block::read_pasted(text, language) {
        return Some(link.map(|link| Recognized { link, parts: Vec::new() }));
    }
    if let Some(parts) = traces(text) {
        let link = parts.and_then(|parts| link_to_part(parts, part));
        return Some(link.map_err(|error| NotationError::new(error.line, |it| error.reason(it))));
    }
    let link = paxos_table(text)?;
    Some(link.map(|link| Recognized { link, parts: Vec::new() }))
}

/// Replaces an error about JSON syntax by the list of notations, unless the text begins like JSON.
pub(crate) fn unrecognized(text: &str, error: OpenError) -> OpenError {
    // An exported diagram quotes its link, so its error can be of any kind.
    if head(text).lines().any(|line| line.trim_start().starts_with("@startuml")) {
        return NotationError::new(None, |language| PLANTUML.say(language).to_owned()).into();
    }

    let is_object = text.trim_start_matches('\u{feff}').trim_start().starts_with('{');
    if is_object || !matches!(error, OpenError::Run(LoadError::File(RunFileError::NotJson { .. })))
    {
        return error;
    }
    if let Some(error) = bivalent_history::unknown_operations(text) {
        return NotationError::new(None, |language| error.explain(language)).into();
    }

    let reason = if resembles_mermaid(head(text)) { OTHER_MERMAID } else { UNKNOWN_FORMAT };
    NotationError::new(None, |language| reason.say(language).to_owned()).into()
}

/// True if a text has the arrows of a Mermaid diagram.
fn resembles_mermaid(text: &str) -> bool {
    !text.contains("<!--") && ["->>", "-->"].iter().any(|arrow| text.contains(arrow))
}

/// Returns the diagrams of a text, or the executions of a log as diagrams; `None` if it has neither.
fn traces(text: &str) -> Option<Result<Vec<TracePart>, TraceError>> {
    if FileKind::by_signature(text).is_some() {
        return None;
    }
    if text.len() > MAX_BYTES {
        return traces(head(text)).map(|_| Err(TraceError::too_large()));
    }
    let clean = text.contains(['\r', '\u{1b}']).then(|| cleaned(text));
    let text = clean.as_deref().unwrap_or(text);
    let diagrams = markdown::diagrams(text);
    if !diagrams.is_empty() {
        return Some(Ok(diagrams));
    }

    // Other formats contain objects of integers too. Their typical words count only against a text
    // that lacks the structure of a log, because an event can say anything.
    let may_be_log = match FileKind::of(head(text)) {
        None | Some(FileKind::VectorClocks | FileKind::Tlc) => true,
        Some(FileKind::Binary | FileKind::Markup) => false,
        Some(_) => log::has_log_structure(head(text)),
    };
    if !may_be_log {
        return None;
    }
    match log::executions(text) {
        Ok(all) if all.is_empty() => None,
        all => Some(all.and_then(|all| all.iter().map(clocks::convert).collect())),
    }
}

/// Returns as much of a text as it takes to recognize its notation.
fn head(text: &str) -> &str {
    &text[..text.floor_char_boundary(64 * 1024)]
}

/// Returns a text with Unix line endings, and without a terminal's colour codes.
fn cleaned(text: &str) -> String {
    let mut pieces = text.split("\u{1b}[");
    let mut plain = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let rest = piece.trim_start_matches(|it: char| it.is_ascii_digit() || it == ';');
        plain += rest.strip_prefix('m').unwrap_or(piece);
    }
    plain.replace("\r\n", "\n").replace('\r', "\n")
}

fn link_to_part(mut parts: Vec<TracePart>, index: usize) -> Result<Recognized, TraceError> {
    let missing = phrase!("there is no such part: the file has …", "没有这一部分：文件中共有 … 个");
    let part =
        parts.get(index).ok_or_else(|| TraceError::new(missing, &parts.len().to_string()))?;
    let packed = part.pack()?;
    let end = Trace::load(&packed)?.last_step();
    let fields = [format!("{}={packed}", TEXT.name), format!("at={end}")];
    if parts.len() == 1 {
        parts.clear();
    }
    Ok(Recognized { link: fragment::write(LinkEncoding::Readable, ABOUT.name, &fields), parts })
}

/// Returns the packed diagram for the editor's text. A document or a log that was pasted there is
/// converted, and comes with its parts if it has several.
pub(crate) fn edited_trace(text: &str) -> Result<(String, Option<Vec<TracePart>>), TraceError> {
    Trace::pack(text).map(|packed| (packed, None)).or_else(|error| {
        let parts = traces(text).ok_or(error)??;
        Ok((parts[0].pack()?, Some(parts).filter(|parts| parts.len() > 1)))
    })
}

/// Cuts a text to `most` characters, and marks the cut.
pub(crate) fn shortened(text: &str, most: usize) -> String {
    text.char_indices()
        .nth(most)
        .map_or_else(|| text.to_owned(), |(end, _)| format!("{}…", &text[..end]))
}

/// An error in a text whose notation was recognized.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.message(Language::English))]
pub struct NotationError {
    line: Option<u32>,
    reasons: [String; 2],
}

impl NotationError {
    /// Creates an error at a line, counted from 1, or about the whole text.
    pub fn new(line: Option<u32>, explain: impl Fn(Language) -> String) -> Self {
        Self { line, reasons: [Language::English, Language::Chinese].map(explain) }
    }

    fn reason(&self, language: Language) -> String {
        let [en, zh] = &self.reasons;
        say!(language, "{en}", "{zh}")
    }

    fn message(&self, language: Language) -> String {
        with_line(self.line, self.reason(language), language)
    }
}

impl LocalizedError for NotationError {
    fn chinese(&self) -> String {
        self.message(Language::Chinese)
    }
}
