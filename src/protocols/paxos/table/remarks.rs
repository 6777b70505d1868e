//! Checks that the result of a table does not depend on the remarks that its parser skips.
//!
//! A remark such as `(in flight)` may say that its entry has not happened.

use super::super::outlook;
use super::replay::TableRun;
use super::{Event, Table, TableError, promises};
use bivalent_engine::check::Value;
use bivalent_wire::say;
use bivalent_wire::words::Language;
use std::collections::BTreeSet;

/// The conclusion of a table about its values.
#[derive(PartialEq)]
enum Answer {
    Chosen(BTreeSet<Value>),
    /// The values that can still be chosen, as the summary lists them.
    Open(Option<String>),
    Forbidden,
}

/// Fails if the answer changes without an entry that has a remark, or without all up to it.
pub fn check(table: &Table) -> Result<(), TableError> {
    let (mut doubted, mut written) = (Vec::new(), None);
    for (index, entry) in table.entries.iter().enumerate() {
        let Some(remark) = &entry.remark else { continue };
        doubted.push(index);

        let written = written.get_or_insert_with(|| answer_without(table, &[]));
        let is_harmless = |left_out: &[usize]| answer_without(table, left_out) == *written;
        if is_harmless(&[index]) && is_harmless(&doubted) {
            continue;
        }

        let text = &entry.text;
        return Err(TableError::new(entry.line, |language| {
            say!(
                language,
                "the remark `{remark}` may mean that `{text}` has not happened, which would change the result. Delete the entry or the remark",
                "备注 `{remark}` 可能表示 `{text}` 没有发生，而这会改变结果。请删除这个表项或这条备注"
            )
        }));
    }
    Ok(())
}

/// Replays a table without the entries of these indices.
fn answer_without(table: &Table, left_out: &[usize]) -> Answer {
    let mut table = table.clone();
    for index in left_out.iter().rev() {
        table.entries.remove(*index);
    }
    let Ok(table) = promises::infer(table) else { return Answer::Forbidden };
    let replay = TableRun::of(&table, table.bug);
    if !replay.is_complete() {
        return Answer::Forbidden;
    }

    let mut chosen = BTreeSet::new();
    for (&ballot, &value) in &replay.proposed {
        let is_vote = |event| matches!(event, Event::Accept(of, _) if of == ballot);
        if table.granting(is_vote) >= replay.majority() {
            chosen.insert(value);
        }
    }
    if !chosen.is_empty() {
        return Answer::Chosen(chosen);
    }

    let summary = outlook::summary(&replay.engine, None, Language::English);
    Answer::Open(summary.and_then(|summary| summary.parts.into_iter().next()?.answer))
}
