//! The picture of logs that can part: a row for each server, a box for each entry.

use bivalent_engine::check::Value;
use bivalent_engine::sim::ProcessId;
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase, or_dash};
use bivalent_wire::{
    AccountView, ChapterView, HolderView, HoldingView, LedgerView, LineView, RowView,
};

/// The most places that are shown.
pub const MOST: u32 = 16;

/// The most numbers of a log that are shown at a glance.
const MOST_NUMBERS: u32 = 12;

/// The terms or ballots of a log's last entries, from behind an index on: `1 1 · 2`.
pub fn numbers(after: u32, length: u32, number: impl Fn(u32) -> Option<u32>) -> String {
    let hidden = length.saturating_sub(MOST_NUMBERS).max(after);
    let shown = (hidden + 1..=length)
        .map(|index| number(index).map_or("·".to_owned(), |it| it.to_string()));
    let more = (hidden > 0).then(|| "…".to_owned());
    let all: Vec<String> = more.into_iter().chain(shown).collect();
    or_dash((!all.is_empty()).then(|| all.join(" ")))
}

/// What courses ask of logs, with the answers of this step.
pub fn account(questions: [(Phrase, Vec<LineView>); 2], language: Language) -> AccountView {
    let say = |title: Phrase| title.say(language).to_owned();
    let answered = questions.into_iter().filter(|(_, lines)| !lines.is_empty());
    let parts = answered.map(|(title, lines)| ChapterView { title: say(title), lines }).collect();
    AccountView {
        title: say(phrase!("What could happen now?", "现在可能发生什么？")), parts
    }
}

/// What an entry has come through, in this order.
const STAGES: [Phrase; 2] = [phrase!("in the log", "在日志中"), phrase!("committed", "已提交")];

/// One entry of one server.
pub struct Cell {
    /// The term or the ballot under which it stands there.
    pub number: u32,
    pub what: String,
    pub mark: Option<Value>,
    pub is_committed: bool,
    /// What is odd about it.
    pub note: Option<Phrase>,
}

/// The log of a server.
pub struct Log<'a> {
    pub p: ProcessId,
    /// What the server is at, in words.
    pub part: String,
    pub leads: bool,
    pub length: u32,
    pub cell: Box<dyn Fn(u32) -> Option<Cell> + 'a>,
}

/// The last places of all logs. `number` is what the protocol calls the numbers of entries.
pub fn side_by_side(number: Phrase, logs: &[Log<'_>], language: Language) -> LedgerView {
    let last = logs.iter().map(|log| log.length).max().unwrap_or_default();
    let held = |cell: Cell| HoldingView {
        what: Some(cell.what),
        term: Some(cell.number),
        note: cell.note.map(|note| note.say(language).to_owned()),
        mark: cell.mark.map(|value| value.0),
        stage: 1 + u32::from(cell.is_committed),
        ..HoldingView::default()
    };
    let row = |place| RowView {
        place,
        cells: logs.iter().map(|log| (log.cell)(place).map(held).unwrap_or_default()).collect(),
    };
    let holder = |log: &Log<'_>| HolderView {
        process: log.p.0,
        part: log.part.clone(),
        leads: log.leads,
        room: (0, u32::MAX),
    };
    LedgerView {
        title: phrase!("Logs", "日志").say(language).to_owned(),
        stages: STAGES.map(|stage| stage.say(language).to_owned()).into(),
        holders: logs.iter().map(holder).collect(),
        rows: (last.saturating_sub(MOST) + 1..=last).map(row).collect(),
        focus: (last > 0).then_some(last),
        parts: true,
        number: number.say(language).to_owned(),
    }
}
