//! Recognizes files that were given to the wrong reader, so that an error can name them.

use super::{HistoryError, log};
use bivalent_wire::words::{Language, LocalizedError, Phrase, clip};
use bivalent_wire::{phrase, say};
use std::fmt;

/// The number of bytes at the start of a file that are searched for signs of its kind.
const MAX_HEAD_BYTES: usize = 64 * 1024;

const UTF_8: Phrase =
    phrase!("text in UTF-8 (save the file as UTF-8)", " UTF-8 文本（请把文件另存为 UTF-8）");

/// Checks a decoded file, in which U+FFFD stands for bytes that could not be decoded.
///
/// # Errors
/// Returns an error that names the kind of a binary file, or the first line with such bytes.
pub fn check_encoding(text: &str) -> Result<(), HistoryError> {
    if let Some(kind) = FileKind::by_signature(text) {
        return Err(HistoryError::OtherKind(kind));
    }
    let is_garbled = |text: &str| text.contains('\u{fffd}') || text.contains('\0');
    if !is_garbled(text) {
        return Ok(());
    }

    // Other programs write to a Jepsen log too, in any encoding, but only its events are read.
    let events = log::extract_logged_events(text)?;
    let mut lines = (1..).zip(events.as_deref().unwrap_or(text).lines());
    match lines.find(|(_, line)| is_garbled(line)) {
        None => Ok(()),
        Some(_) if events.is_none() && text.contains('\0') => {
            Err(HistoryError::OtherKind(FileKind::Binary))
        }
        Some((line, found)) => {
            Err(HistoryError::Line { line, expected: UTF_8, found: clip(found.trim()) })
        }
    }
}

/// The kind of a file, as guessed from its content.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum FileKind {
    /// A run that Bivalent exported.
    Run,
    /// A history of operations in a supported format.
    History,
    /// A program in Bivalent's language.
    Program,
    /// A log of ShiViz or GoVector.
    VectorClocks,
    Tlc,
    Itf,
    MaelstromNode,
    Porcupine,
    JepsenResults,
    /// The log of a Jepsen test in which no client did anything.
    JepsenLog,
    /// `test.jepsen`, Jepsen's binary record of a test.
    JepsenStore,
    Markup,
    /// JSON or EDN of an unknown format.
    Data,
    Archive,
    Binary,
}

impl FileKind {
    /// Guesses the kind of a file from typical substrings. The guess is unreliable, so call this
    /// only after parsing the file has failed.
    pub fn of(text: &str) -> Option<Self> {
        if let Some(kind) = Self::by_signature(text) {
            return Some(kind);
        }
        let head = &text[..text.floor_char_boundary(MAX_HEAD_BYTES)];
        let has = |sign: &str| head.contains(sign);
        let any = |signs: &[&str]| signs.iter().any(|sign| has(sign));
        let has_key =
            |key: &str| any(&[&format!("\"{key}\""), &format!("'{key}'"), &format!(":{key} ")]);
        let has_line = |start: &str| head.lines().any(|line| line.starts_with(start));
        let start = head.trim_start_matches(|c: char| c.is_whitespace() || c == '\u{feff}');
        Some(match () {
            () if has("\0") => Self::Binary,
            () if ["<!", "<html", "<svg", "<?xml"].iter().any(|it| start.starts_with(it)) => {
                Self::Markup
            }
            () if has("\"bivalent-run\"") => Self::Run,
            () if has("\"bivalent-history\"") || log::is_log(text) => Self::History,
            () if has(log::TEST_START_MESSAGE) && has("jepsen.core") => Self::JepsenLog,
            () if has(":valid?") => Self::JepsenResults,
            () if has("\"#meta\"") || has_key("vars") && has_key("states") => Self::Itf,
            () if any(&["\"ClientId\"", "\"ClientID\""])
                || has_key("Call") && has_key("Return")
                || has_key("call") && has_key("return") =>
            {
                Self::Porcupine
            }
            () if has_key("process") && head.to_ascii_lowercase().contains("invoke")
                || has_key("client") && has_key("do") =>
            {
                Self::History
            }
            () if any(&["TLC2 Version", "@!@!@STARTMSG", "<Initial predicate>"])
                || has_line("/\\ ") && has("State ") =>
            {
                Self::Tlc
            }
            () if has_line("def on_") => Self::Program,
            () if has("(?<clock>") || head.lines().any(has_vector_clock) => Self::VectorClocks,
            () if has_key("host") && has_key("clock") => Self::VectorClocks,
            () if any(&["init_ok", "in_reply_to", "msg_id"])
                || has_key("src") && has_key("dest") && has_key("body") =>
            {
                Self::MaelstromNode
            }
            () => return None,
        })
    }

    /// Recognizes binary formats by their first bytes, decoded as UTF-8.
    /// An uncompressed archive may contain readable histories, so this check comes before reading.
    pub fn by_signature(text: &str) -> Option<Self> {
        const ARCHIVES: [&str; 7] = [
            "PK\u{3}\u{4}",
            "\u{1f}\u{fffd}",
            "BZh9",
            "\u{fffd}7zXZ",
            "7z\u{fffd}\u{fffd}",
            "(\u{fffd}/\u{fffd}",
            "Rar!\u{1a}",
        ];
        let starts = |signs: &[&str]| signs.iter().any(|sign| text.starts_with(sign));
        let is_tar = || {
            let header = &text[..text.floor_char_boundary(512)];
            header.contains("\0ustar")
        };
        if starts(&ARCHIVES) || is_tar() {
            Some(Self::Archive)
        } else if starts(&["JEPSEN\0"]) {
            Some(Self::JepsenStore)
        } else {
            starts(&["\u{fffd}PNG", "%PDF-", "GIF8", "\u{7f}ELF"]).then_some(Self::Binary)
        }
    }

    fn name(self) -> Phrase {
        match self {
            Self::Run => phrase!("a run exported from Bivalent", "从 Bivalent 导出的运行"),
            Self::History => phrase!("a history of operations", "操作历史"),
            Self::Program => phrase!("a program", "程序"),
            Self::VectorClocks => phrase!(
                "a log with vector clocks (ShiViz or GoVector)",
                "带向量时钟的日志（ShiViz 或 GoVector）"
            ),
            Self::Tlc => {
                phrase!("output of TLC, the TLA+ model checker", "模型检测器 TLC（TLA+）的输出")
            }
            Self::Itf => {
                phrase!("an ITF trace (Apalache or Quint)", "一份 ITF 轨迹（Apalache 或 Quint）")
            }
            Self::MaelstromNode => {
                phrase!("the log of a Maelstrom node", "某个 Maelstrom 节点的日志")
            }
            Self::Porcupine => phrase!("a list of Porcupine operations", "一份 Porcupine 操作列表"),
            Self::JepsenResults => {
                phrase!(
                    "the results of a Jepsen test (results.edn)",
                    "一次 Jepsen 测试的结果（results.edn）"
                )
            }
            Self::JepsenLog => phrase!(
                "the log of a Jepsen test with no client operations",
                "没有任何客户端操作的 Jepsen 测试日志"
            ),
            Self::JepsenStore => {
                phrase!(
                    "Jepsen's binary record of a test (test.jepsen)",
                    "一次 Jepsen 测试的二进制记录（test.jepsen）"
                )
            }
            Self::Markup => phrase!("HTML, SVG or XML", "网页、SVG 或 XML 文件"),
            Self::Data => {
                phrase!("JSON or EDN in an unknown format", "格式未知的 JSON 或 EDN 数据")
            }
            Self::Archive => phrase!(
                "an archive (zip, tar, gzip or an Office document)",
                "压缩包（zip、tar、gzip 或 Office 文档）"
            ),
            Self::Binary => phrase!("a binary file", "二进制文件"),
        }
    }

    fn advice(self) -> Phrase {
        match self {
            Self::Run => phrase!(
                "Open it with `bivalent import`. To check its reads and writes, give its link to `bivalent check`",
                "请用 `bivalent import` 打开它。要检查其中的读写，请把它的链接交给 `bivalent check`"
            ),
            Self::VectorClocks => phrase!(
                "`bivalent import` opens such logs if each clock follows its host, as in a {\"a\":2, \"b\":1}, or if each line is a JSON object with a clock of integers",
                "`bivalent import` 可以打开这种日志，每个时钟应写在主机名之后，例如 a {\"a\":2, \"b\":1}；也可以每行一个 JSON 对象，其中的时钟由整数组成"
            ),
            Self::History => {
                phrase!("Check it with `bivalent check`", "请用 `bivalent check` 检查它")
            }
            Self::Program => phrase!(
                "Give it to `bivalent program`, or paste it into the page's editor",
                "请把它交给 `bivalent program`，或粘贴到网页的编辑器中"
            ),
            Self::MaelstromNode | Self::JepsenResults | Self::JepsenStore => phrase!(
                "Bivalent does not read it. `bivalent check` and the page read history.edn, history.txt or jepsen.log of the same test",
                "Bivalent 不读取这种文件。`bivalent check` 和网页可以读取同一次测试的 history.edn、history.txt 或 jepsen.log"
            ),
            Self::JepsenLog => phrase!(
                "If the test ran, give its history.edn to `bivalent check` or the page",
                "如果测试确实运行过，请把它的 history.edn 交给 `bivalent check` 或网页"
            ),
            Self::Archive => phrase!(
                "Bivalent does not read it. Unpack it and open the file that you need, such as history.edn",
                "Bivalent 不读取这种文件。请先解压，再打开所需的文件，如 history.edn"
            ),
            Self::Markup => phrase!(
                "Bivalent does not read it, even if it has saved the file. To open a run again, save it as JSON. Of a Jepsen test, open history.edn",
                "Bivalent 不读取这种文件，即使是它自己保存的。要再次打开一次运行，请把它保存为 JSON；如果是 Jepsen 测试，请打开 history.edn"
            ),
            Self::Binary => phrase!(
                "Bivalent does not read it. If it is text, save it as UTF-8",
                "Bivalent 不读取这种文件。如果它是文本，请另存为 UTF-8"
            ),
            _ => phrase!(
                "Bivalent does not read it. It reads Jepsen's history.edn, history.txt and jepsen.log and its own JSON histories (`bivalent check`), and Mermaid sequence diagrams, vector-clock logs and the runs that it exports (`bivalent import`)",
                "Bivalent 不读取这种文件。它能读取 Jepsen 的 history.edn、history.txt、jepsen.log 和自己的 JSON 历史（`bivalent check`），以及 Mermaid 时序图、向量时钟日志和自己导出的运行（`bivalent import`）"
            ),
        }
    }

    fn message(self, language: Language) -> String {
        let name = self.name().say(language);
        let advice = self.advice().say(language);
        say!(language, "this looks like {name}. {advice}", "这个文件看起来是{name}。{advice}")
    }
}

impl fmt::Display for FileKind {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&self.message(Language::English))
    }
}

impl LocalizedError for FileKind {
    fn chinese(&self) -> String {
        self.message(Language::Chinese)
    }
}

/// Returns whether a line has a host name followed by a clock with an entry for it: `a {"a":2, "b":1}`.
fn has_vector_clock(line: &str) -> bool {
    let Some((before, rest)) = line.split_once('{') else { return false };
    let Some((clock, _)) = rest.split_once('}') else { return false };
    let host = |entry: &str| {
        let (host, count) = entry.rsplit_once(':')?;
        count.trim().parse::<u64>().ok()?;
        Some(host.trim_matches([' ', '"', '\\']).to_owned()).filter(|host| !host.is_empty())
    };
    let hosts: Option<Vec<String>> = clock.split(',').map(host).collect();
    let is_key = clock.contains(&format!("\"{}\":", before.trim()));
    is_key
        || !before.trim_end().ends_with(':')
            && hosts.is_some_and(|hosts| hosts.iter().any(|host| before.contains(host)))
}
