//! Chooses the request that the disc of a PBFT replica shows.

use bivalent_wire::{LogEntryView, LogRowView, ReplicatedLogView, RunView};

/// A request that a replica has executed.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Executed {
    pub process: u32,
    pub sequence: u32,
    pub name: String,
    /// The value that gives the request its colour. The null request has none.
    pub mark: Option<u32>,
}

/// Returns what the correct replicas have executed at one sequence number: the first at which they
/// disagree, or else the latest that does not repeat the request before it.
pub(super) fn executed_requests(view: &RunView) -> Vec<Executed> {
    let is_byzantine_protocol = view.tolerated.is_some();
    let Some(log) = view.ledger.as_ref().filter(|log| is_byzantine_protocol && !log.parts) else {
        return Vec::new();
    };

    let mut latest: Vec<Executed> = Vec::new();
    for row in &log.rows {
        let request = |(process, entry): (u32, &LogEntryView)| {
            let name = entry.what.clone()?;
            Some(Executed { process, sequence: row.place, name, mark: entry.mark })
        };
        let requests: Vec<Executed> = executed_entries(log, row).filter_map(request).collect();
        if requests.iter().any(|it| it.name != requests[0].name) {
            return requests;
        }

        // A replica that has discarded the entry at a checkpoint would seem to be behind.
        let is_complete = requests.len() == executed_entries(log, row).count();
        // A lying primary can give one request two numbers. The replicas skip the second.
        let is_new = |it: &Executed| latest.first().is_none_or(|last| last.name != it.name);
        if is_complete && requests.first().is_some_and(is_new) {
            latest = requests;
        }
    }
    latest
}

/// Returns the correct replicas that have executed a sequence number, each with its entry.
fn executed_entries<'a>(
    log: &'a ReplicatedLogView,
    row: &'a LogRowView,
) -> impl Iterator<Item = (u32, &'a LogEntryView)> {
    let all = log.holders.iter().zip(&row.cells);
    all.filter(|(replica, entry)| !replica.byzantine && entry.stage as usize == log.stages.len())
        .map(|(replica, entry)| (replica.process, entry))
}
