//! Chooses the requests that the replicas of PBFT show, in their logs and on their discs.

use bivalent_wire::{LogEntryView, LogRowView, ReplicatedLogView, RunView};

/// The number of sequence numbers that a replica shows.
const MAX_SHOWN: usize = 3;

/// The sequence numbers that all correct replicas show.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct ExecutedRows {
    pub rows: Vec<LogRowView>,
    /// True if earlier requests are left out.
    pub is_cut: bool,
    /// True if the first row fills the discs: it has the only request, or replicas disagree on it.
    fills_discs: bool,
}

/// A request that a replica has executed.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Executed<'a> {
    pub sequence: u32,
    pub name: &'a str,
    /// The value with which the request fills the replica's disc, if it does.
    pub fill: Option<u32>,
}

/// Returns the log, if it is that of a protocol with Byzantine faults.
pub(super) fn byzantine_log(view: &RunView) -> Option<&ReplicatedLogView> {
    view.log.as_ref().filter(|log| view.tolerated.is_some() && !log.parts)
}

impl ExecutedRows {
    /// Chooses the last sequence numbers that some correct replica has executed, or else starts at
    /// the first on which they disagree.
    pub fn new(view: &RunView) -> Self {
        let Some(log) = byzantine_log(view) else { return Self::default() };

        let mut rows: Vec<&LogRowView> = Vec::new();
        let mut has_discarded = log.rows.first().is_some_and(|row| row.index > 1);
        for row in &log.rows {
            let Some(name) = executed_name(log, row) else {
                has_discarded |= log.final_entries(row).next().is_some();
                continue;
            };

            // A lying primary can give one request two numbers. The replicas skip the second.
            let is_repeated =
                rows.last().is_some_and(|last| executed_name(log, last) == Some(name));
            if !is_repeated || log.is_disputed(row) {
                rows.push(row);
            }
        }

        let disputed = rows.iter().position(|row| log.is_disputed(row));
        let first = disputed.unwrap_or(rows.len().saturating_sub(MAX_SHOWN));
        Self {
            rows: rows.iter().skip(first).take(MAX_SHOWN).map(|row| (*row).clone()).collect(),
            is_cut: has_discarded || first > 0,
            fills_discs: disputed.is_some() || rows.len() == 1 && !has_discarded,
        }
    }

    /// Returns the shown requests that a correct replica has executed.
    pub fn by<'a>(&'a self, view: &'a RunView, process: u32) -> Vec<Executed<'a>> {
        let executed = |(nth, row): (usize, &'a LogRowView)| {
            let (_, entry) = byzantine_log(view)?.final_entries(row).find(|it| it.0 == process)?;
            let LogEntryView { what, mark, .. } = entry;
            let fill = mark.filter(|_| nth == 0 && self.fills_discs);
            Some(Executed { sequence: row.index, name: what.as_deref()?, fill })
        };
        self.rows.iter().enumerate().filter_map(executed).collect()
    }
}

/// Returns the request that a correct replica has executed in a row, unless all have discarded it.
pub(super) fn executed_name<'a>(
    log: &'a ReplicatedLogView,
    row: &'a LogRowView,
) -> Option<&'a str> {
    log.final_entries(row).find_map(|(_, entry)| entry.what.as_deref())
}
