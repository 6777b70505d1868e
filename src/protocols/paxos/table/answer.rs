//! The conclusion of a table, by which two readings of an ambiguous text are compared.

use super::super::outlook;
use super::replay::TableRun;
use super::{Event, Table, promises};
use bivalent_engine::check::Value;
use bivalent_wire::words::Language;
use std::collections::BTreeSet;

/// The conclusion of a table about its values.
#[derive(PartialEq)]
pub enum Answer {
    Chosen(BTreeSet<Value>),
    /// The values that can still be chosen, as the summary lists them.
    Open(Option<String>),
    Forbidden,
}

impl Answer {
    /// Replays a table as it was written.
    pub fn of(table: Table) -> Self {
        let Ok(table) = promises::infer(table) else { return Self::Forbidden };
        let replay = TableRun::of(&table, table.bug);
        if !replay.is_complete() {
            return Self::Forbidden;
        }

        let mut chosen = BTreeSet::new();
        for (&ballot, &value) in &replay.proposed {
            let is_vote = |event| matches!(event, Event::Accept(of, _) if of == ballot);
            if table.granting(is_vote) >= replay.majority() {
                chosen.insert(value);
            }
        }
        if !chosen.is_empty() {
            return Self::Chosen(chosen);
        }

        let summary = outlook::summary(&replay.engine, None, Language::English);
        Self::Open(summary.and_then(|summary| summary.parts.into_iter().next()?.answer))
    }
}
