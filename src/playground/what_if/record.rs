//! Describes an author's changes to a run or history as a what-if.

use super::{fix, open, read, wording};
use crate::{Document, Session};
use bivalent_wire::link::fragment::LinkEncoding;
use bivalent_wire::link::what_if::WhatIf;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{HistoryView, OperationView, RunView, phrase, say};

const UNCHANGED: Phrase = phrase!(
    "Nothing differs from the original yet. Intervene, or change a setting or an operation.",
    "还没有任何改动。请先进行干预，或者修改设置或操作。"
);

/// Returns the what-if that turns the link `original` into the link `changed`. A fix is judged.
pub(crate) fn record(original: &str, changed: &str, language: Language) -> Result<WhatIf, String> {
    let (mut original, mut changed) = (open(original, language)?, open(changed, language)?);
    let link = original.link(LinkEncoding::Readable);
    let before = read(&link, language)?;
    let difference = match (&mut original, &mut changed) {
        (Document::Run(original), Document::Run(changed)) => of_runs(original, changed, language),
        (Document::History(original), Document::History(changed)) => {
            of_histories(&original.view(language), &changed.view(language), language)
        }
        _ => None,
    };
    let after = read(&changed.link(LinkEncoding::Readable), language)?;
    let (fork, question) = difference
        .filter(|_| before.name() == after.name())
        .ok_or_else(|| UNCHANGED.say(language).to_owned())?;
    let what_if = WhatIf::between(&before, &after, fork, &question);
    fix::judge(&link, what_if, fix::Effort::Search, &|_| {}, language)
}

/// Returns the fork and a question, and moves `changed` to the what-if's last step.
fn of_runs(
    original: &mut Session,
    changed: &mut Session,
    language: Language,
) -> Option<(u32, String)> {
    let (ours, theirs) = (original.link().scenario, changed.link().scenario);
    let has_same_settings = ours.parts_from(&theirs)? > 0;
    let mut replanned = ours.clone();
    replanned.interventions.clone_from(&theirs.interventions);
    let shared = ours.parts_from(&replanned).map_or(ours.at, |step| ours.at.min(step - 1));

    // The author need not play on, so the what-if lasts at least as long as the original.
    let last = theirs.interventions.last().map_or(0, |it| it.step);
    let least = theirs.at.max(ours.at).max(last);
    let has_played = theirs.at >= ours.at && theirs.at > last;
    let is_scripted = has_same_settings
        && theirs.interventions.last().map(|it| &it.action)
            == ours.interventions.iter().rfind(|it| it.step == ours.at).map(|it| &it.action);
    let plays_on = !has_played && !is_scripted;
    let wanted = if plays_on { least.max(changed.outcomes().ending_step()) } else { least };
    changed.seek(wanted);
    let end = changed.current_step();

    let [before, after] =
        [&*original, &*changed].map(|it| it.events(1, shared + 1, language).events);
    let fork = before.iter().zip(&after).take_while(|(a, b)| a.text == b.text).count() as u32;
    let question = match has_same_settings {
        true => theirs.interventions.iter().filter(|it| it.step > fork).take(1).find_map(|first| {
            changed.seek(first.step - 1);
            let view = changed.network_view(language);
            let of_fault = wording::fault(&first.action, &view, language).map(|(_, it)| it);
            of_fault.or_else(|| wording::repair(&first.action, &view, language))
        }),
        false => of_settings(&original.view(language), &changed.view(language), language),
    };
    changed.seek(end);
    let other = || say!(language, "What if the run goes another way?", "如果运行换一种走向呢？");
    Some((fork, question.unwrap_or_else(other)))
}

fn of_settings(original: &RunView, changed: &RunView, language: Language) -> Option<String> {
    if original.broken_rules != changed.broken_rules {
        return Some(match changed.broken_rules.is_empty() {
            true => say!(language, "What if the bug is fixed?", "如果修复这个缺陷呢？"),
            false => say!(language, "What if the algorithm has a bug?", "如果算法有缺陷呢？"),
        });
    }
    let mut pairs = original.parameters.iter().zip(&changed.parameters);
    let (_, parameter) = pairs.find(|(old, new)| old.value != new.value)?;
    let (title, value) = (&parameter.title, &parameter.value);
    Some(say!(language, "What if “{title}” is {value}?", "如果“{title}”是 {value} 呢？"))
}

/// Returns the number of operations that start before the first difference, and a question.
fn of_histories(
    original: &HistoryView,
    changed: &HistoryView,
    language: Language,
) -> Option<(u32, String)> {
    let first_new = |ours: &HistoryView, theirs: &HistoryView| {
        let known: Vec<String> = theirs.operations.iter().map(OperationView::text).collect();
        let new = ours.operations.iter().filter(|it| !known.contains(&it.text()));
        new.min_by_key(|it| it.start).cloned()
    };
    let (added, removed) = (first_new(changed, original), first_new(original, changed));
    let start = added.iter().chain(&removed).map(|it| it.start).min()?;
    let fork = changed.operations.iter().filter(|it| it.start < start).count() as u32;
    let question = match added.as_ref().map(|it| it.description.trim_end_matches(['.', '。'])) {
        Some(told) => say!(language, "What if {told}?", "如果{told}呢？"),
        None => say!(language, "What if an operation is missing?", "如果少一个操作呢？"),
    };
    Some((fork, question))
}
