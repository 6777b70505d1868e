//! The side-by-side view of replicated logs that may diverge: one row per server, one box per
//! entry.

use bivalent_engine::check::Value;
use bivalent_engine::sim::ProcessId;
use bivalent_wire::words::{Language, Phrase, join_or_dash};
use bivalent_wire::{
    LogEntryView, LogRowView, ReplicaView, ReplicatedLogView, SummaryLineView, SummarySectionView,
    SummaryView,
};
use bivalent_wire::{phrase, say};

/// The maximum number of log indices shown.
pub const MAX_SHOWN_ENTRIES: u32 = 16;

/// The maximum number of terms in the one-line summary of a log.
const MAX_SUMMARY_TERMS: u32 = 12;

/// Formats the terms or ballots of the last log entries after index `after`, such as `1 1 · 2`.
pub fn format_terms(after: u32, length: u32, number: impl Fn(u32) -> Option<u32>) -> String {
    let hidden = length.saturating_sub(MAX_SUMMARY_TERMS).max(after);
    let shown = (hidden + 1..=length)
        .map(|index| number(index).map_or("·".to_owned(), |it| it.to_string()));
    let more = (hidden > 0).then(|| "…".to_owned());
    join_or_dash(more.into_iter().chain(shown), " ")
}

/// A question, its short answer, and the reasons.
pub type Question = (Phrase, String, Vec<SummaryLineView>);

/// Formats a short answer that lists processes or log indexes.
pub fn short_answer(mut items: Vec<String>, language: Language) -> String {
    items.dedup();
    match items.len() {
        0 => say!(language, "None", "无"),
        1..=5 => items.join(", "),
        count => say!(language, "{count} in all", "共 {count} 个"),
    }
}

/// Builds the "What could happen now?" panel from typical course questions and their answers at
/// this step. Omits questions without answers.
pub fn analysis_view(questions: [Question; 2], language: Language) -> SummaryView {
    let say = |title: Phrase| title.say(language).to_owned();
    let mut parts = Vec::new();
    for (title, answer, lines) in questions {
        if !lines.is_empty() {
            parts.push(SummarySectionView { title: say(title), answer: Some(answer), lines });
        }
    }
    let title = say!(language, "What could happen now?", "现在可能发生什么？");
    SummaryView { title, parts }
}

/// The labels of the two states of a log entry: appended, then committed.
const STAGES: [Phrase; 2] = [phrase!("in the log", "在日志中"), phrase!("committed", "已提交")];

/// One log entry of one server, for display.
pub struct LogCell {
    /// The term or ballot of the entry.
    pub number: u32,
    pub label: String,
    pub mark: Option<Value>,
    pub is_committed: bool,
    /// A remark to display if the log entry is unusual.
    pub note: Option<Phrase>,
}

/// The log of one server, for display.
pub struct LogRow<'a> {
    pub p: ProcessId,
    /// The server's role, as text.
    pub role: String,
    pub is_leader: bool,
    pub length: u32,
    pub commit_index: u32,
    /// The leader's (nextIndex, matchIndex) for this server.
    pub progress: Option<(u32, u32)>,
    pub cell: Box<dyn Fn(u32) -> Option<LogCell> + 'a>,
}

/// Builds the table that shows the last entries of all servers' logs side by side. The phrases are
/// the protocol's words for a term, a log index and the commit index.
pub fn log_table_view(
    [number, index, commit]: [Phrase; 3],
    logs: &[LogRow<'_>],
    language: Language,
) -> ReplicatedLogView {
    let last = logs.iter().map(|log| log.length).max().unwrap_or_default();
    let held = |cell: LogCell| LogEntryView {
        what: Some(cell.label),
        term: Some(cell.number),
        note: cell.note.map(|note| note.say(language).to_owned()),
        mark: cell.mark.map(|value| value.0),
        stage: 1 + u32::from(cell.is_committed),
        ..LogEntryView::default()
    };
    let row = |index| LogRowView {
        index,
        cells: logs.iter().map(|log| (log.cell)(index).map_or_default(held)).collect(),
    };
    let holder = |log: &LogRow<'_>| ReplicaView {
        process: log.p.0,
        part: log.role.clone(),
        leads: log.is_leader,
        commit_index: log.commit_index,
        progress: log.progress,
        ..ReplicaView::default()
    };
    ReplicatedLogView {
        title: phrase!("Logs", "日志").say(language).to_owned(),
        stages: STAGES.map(|stage| stage.say(language).to_owned()).into(),
        holders: logs.iter().map(holder).collect(),
        rows: (last.saturating_sub(MAX_SHOWN_ENTRIES) + 1..=last).map(row).collect(),
        focus: (last > 0).then_some(last),
        parts: true,
        number: number.say(language).to_owned(),
        index_title: index.say(language).to_owned(),
        commit_title: commit.say(language).to_owned(),
        ..ReplicatedLogView::default()
    }
}
