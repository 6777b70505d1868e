//! Chooses the messages that made correct replicas execute different requests.

use bivalent_wire::{Emphasis, EventMessage, EventView, LogEntryView, RunView};
use std::collections::BTreeSet;

/// The part of a phase figure that proves a disagreement.
pub struct Evidence<'a> {
    /// The correct replicas that have executed a request at the disputed sequence number.
    pub replicas: Vec<u32>,
    /// The IDs of the messages that they have counted.
    pub messages: BTreeSet<&'a str>,
}

impl<'a> Evidence<'a> {
    /// Finds the evidence at a violation. `column_of` returns the column of a message of the figure.
    ///
    /// A disagreement between two views has none, because a figure shows only one of them.
    pub fn find(
        view: &RunView,
        events: &[&'a EventView],
        column_of: impl Fn(&EventMessage) -> Option<usize>,
    ) -> Option<Self> {
        let is_violation = matches!(view.emphasis(), Some(Emphasis::Violation(_)));
        let log = view.log.as_ref().filter(|_| is_violation && view.challenge.is_none())?;
        let row = log.rows.iter().find(|row| log.is_disputed(row))?;
        let entries: Vec<(u32, &LogEntryView)> = log.final_entries(row).collect();

        let (mut messages, mut executed) = (BTreeSet::new(), BTreeSet::new());
        let mut counted = BTreeSet::new();
        let past = events.iter().filter(|event| event.step <= view.step);
        for message in past.filter_map(|event| event.received.as_ref()) {
            let entry = entries.iter().find(|(replica, _)| *replica == message.to);
            let Some(((_, entry), column)) = entry.zip(column_of(message)) else { continue };
            // A Byzantine sender may repeat itself.
            if is_counted(message, column, entry)
                && counted.insert((message.from, message.to, column))
            {
                messages.insert(message.id.as_str());
                executed.insert(&entry.what);
            }
        }

        let replicas = entries.iter().map(|(replica, _)| *replica).collect();
        (executed.len() > 1).then_some(Self { replicas, messages })
    }
}

/// True if a message has advanced the entry of its receiver. The first column has the requests,
/// the second the proposal, and each later one the votes that complete a phase of the log.
fn is_counted(message: &EventMessage, column: usize, entry: &LogEntryView) -> bool {
    match column {
        0 => false,
        1 => entry.mark == message.mark || entry.votes.iter().any(|it| it.1.mark == message.mark),
        _ => entry.votes.iter().any(|(phase, votes)| {
            let is_vote = votes.mark == message.mark && votes.have.contains(&message.from);
            *phase as usize == column - 1 && is_vote
        }),
    }
}
