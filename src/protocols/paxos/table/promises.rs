//! Infers the promises of a table that lists only votes.

use super::{Entry, Event, MAX_ENTRIES, Table};
use bivalent_engine::check::Ballot;
use bivalent_engine::sim::ProcessId;
use bivalent_wire::notation::SyntaxError;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use std::collections::BTreeSet;

const FEWER_BALLOTS: Phrase = phrase!(
    "fewer ballots, or their promises such as p1 (inferring them gives more than 200 entries)",
    "更少的轮次，或者写出 p1 这样的承诺（自动补全会超过 200 个表项）"
);

/// Lets every acceptor promise every ballot, as late as its votes allow. This rules out none of the
/// votes, and leaves each proposer every majority to choose from.
pub fn infer(table: Table) -> Result<Table, SyntaxError> {
    let has_promise = table.entries.iter().any(|entry| matches!(entry.event, Event::Prepare(_)));
    let Some(last) = table.entries.last().filter(|_| !has_promise) else { return Ok(table) };
    let ballots: BTreeSet<Ballot> =
        table.entries.iter().filter_map(|entry| entry.event.ballot()).collect();
    let mut entries = Vec::new();
    for acceptor in (0..table.names.len() as u32).map(ProcessId) {
        let promise = |ballot: &Ballot, place: &Entry| Entry {
            acceptor,
            event: Event::Prepare(*ballot),
            is_rejected: false,
            text: format!("p{ballot}"),
            remark: None,
            ..*place
        };
        let mut open = ballots.iter().peekable();
        let mut row = table.entries.iter().filter(|entry| entry.acceptor == acceptor).peekable();
        while let Some(entry) = row.next() {
            let highest = match entry.event {
                Event::Accept(ballot, _) if entry.is_rejected => {
                    ballots.range(ballot..).nth(1).copied()
                }
                Event::Crash if row.peek().is_none() => ballots.last().copied(),
                event => event.ballot(),
            };
            while let Some(ballot) = open.next_if(|ballot| Some(**ballot) <= highest) {
                entries.push(promise(ballot, entry));
            }
            entries.push(entry.clone());
        }
        entries.extend(open.map(|ballot| promise(ballot, last)));
    }
    if entries.len() > MAX_ENTRIES {
        let found = last.text.clone();
        return Err(SyntaxError { line: last.line, expected: FEWER_BALLOTS, found });
    }
    Ok(Table { entries, has_inferred_promises: true, ..table })
}
