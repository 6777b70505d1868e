//! Checks that the result of a table does not depend on the remarks that its parser skips.
//!
//! A remark such as `(in flight)` may say that its entry has not happened.

use super::answer::Answer;
use super::{Table, TableError};
use bivalent_wire::say;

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
    Answer::of(table)
}
