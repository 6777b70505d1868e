//! Points the pictures at a chapter: its messages stay lit, and its attempt or log entry stays in
//! view.

use super::Told;
use crate::outcome::{Answer, Overwrite, logs};
use crate::run::{Cursor, Run};
use bivalent_engine::check::Value;
use bivalent_engine::run::{Protocol, ProtocolText, Purpose};
use bivalent_wire::compact::{CompactCollect, CompactSort};
use bivalent_wire::words::Language;
use bivalent_wire::{LogEntryView, LogRowView, MessageView, ReplicatedLogView, RunEnds, RunView};
use std::cmp::Reverse;
use std::collections::BTreeSet;

/// The number of messages that stay lit while playback holds at a chapter.
const MAX_LIT: usize = 10;

/// Returns the request that a client has had answered, if the protocol orders several at once.
pub(super) fn answered_request(replay: &Run, answer: Answer) -> Option<Value> {
    if !replay.protocol().info().presentation.has_phases() {
        return None;
    }

    let log = replay.log();
    let earlier = (0..answer.step.min(log.last_step())).rev().flat_map(|step| log.reactions(step));
    let mut sent = earlier.filter(|it| it.process == answer.at.process).flat_map(|it| it.sent);
    sent.find_map(|(_, message)| replay.protocol().proposed_value(message))
}

/// Notes the log entry that the step of a chapter writes, and the command that it overwrites.
pub(super) fn find_entries(replay: &Run, told: &mut Told, language: Language) {
    let step = told.stop.step;
    if replay.goal().purpose != Purpose::Log || step == 0 {
        return;
    }

    let after = Cursor::at(replay, step);
    let before = Cursor::at(replay, step - 1).following(&after);
    let both = logs(&before, language).zip(logs(&after, language));
    told.log_index = both.and_then(|(old, new)| first_written(&old, &new));

    told.overwritten =
        Overwrite::find(replay, before, step, None, language).map(|it| it.entry(language));
    replay.names().apply(&mut told.overwritten);
}

/// Returns the first index at which some replica has a new entry.
fn first_written(old: &ReplicatedLogView, new: &ReplicatedLogView) -> Option<u32> {
    let content = |entry: &LogEntryView| (entry.term, entry.mark);
    let is_written = |row: &&LogRowView| match old.rows.iter().find(|it| it.index == row.index) {
        Some(was) => !was.cells.iter().map(content).eq(row.cells.iter().map(content)),
        None => true,
    };
    new.rows.iter().find(is_written).map(|row| row.index)
}

/// Keeps the entry of the chapter at `step` in view. An overwritten one stays marked for the rest
/// of the latest move, which has its result at step `result`.
fn focus_log(log: &mut ReplicatedLogView, chapters: &[&Told], step: u32, result: u32) {
    let is_marked = |told: &Told| {
        told.stop.step == step || told.is_latest() && (told.stop.step..result).contains(&step)
    };
    let mut marked = chapters.iter().filter(|told| is_marked(told));
    if let Some(entry) = marked.clone().rev().find_map(|told| told.overwritten.as_ref()) {
        log.focus = Some(entry.index);
        log.overwritten = Some(entry.clone());
    } else if let Some(told) = marked.find(|told| told.stop.step == step && step != result) {
        log.focus = told.log_index.or(log.focus);
    }
}

/// Fades the messages that the coming chapter is not about, and names the attempt to show. The
/// latest move has its result at step `result`, which answers the request `awaited`.
pub(super) fn add_spotlight(
    run: &Run,
    view: &mut RunView,
    chapters: &[&Told],
    (result, awaited): (u32, Option<Value>),
    language: Language,
) {
    let step = view.step;
    let explained = || chapters.iter().filter(|told| told.kind.is_some());
    let coming = explained().find(|told| (told.since..=told.stop.step).contains(&step));
    let latest = explained().filter(|told| told.is_latest());
    let main = latest.min_by_key(|told| told.kind.map(|kind| kind.rank));

    // After the result, the pictures follow the run's other requests again.
    let shown = coming.or(main.filter(|_| step == result));
    view.script.attempt = shown.and_then(|told| told.attempt.clone()).map(|it| run.with_names(it));
    if let Some((grid, attempt)) = view.grid.as_mut().zip(view.script.attempt.as_ref()) {
        let group = grid.groups.iter().find(|group| group.attempt.as_ref() == Some(attempt));
        grid.pinned = group.map(|group| group.id);
    }
    if let Some(log) = &mut view.log {
        focus_log(log, chapters, step, result);
    }

    // Whoever has chosen the order of events has also chosen what to look at.
    if !view.timed {
        return;
    }
    let is_after_last = main.is_some_and(|main| (main.since..result).contains(&step));
    let lit = match (coming, awaited) {
        (Some(told), _) if ends_before(run, told.stop.step) => return,
        (Some(told), _) => messages_about(run, told, view, language),
        (None, Some(request)) if is_after_last && !ends_before(run, result) => {
            let request = run.names().number(request.0);
            let is_other = |it: &MessageView| it.mark.is_some_and(|mark| mark != request);
            view.messages.iter().filter(|it| !is_other(it)).collect()
        }
        (None, _) => return,
    };

    let is_heard = |it: &MessageView| view.process(it.to).is_some_and(|to| !to.status.is_down());
    let mut lit: Vec<&MessageView> = lit.into_iter().filter(|it| is_heard(it)).collect();
    if coming.is_some_and(|told| told.stop.step == step) {
        lit.compact_sort_by_key(|message| Reverse(message.sent_step));
        lit.truncate(MAX_LIT);
    }

    // A message that the user has held or delayed is part of the move.
    let lit: BTreeSet<&str> = lit.iter().map(|message| message.id.as_str()).compact_collect();
    let faded =
        view.messages.iter().filter(|it| !lit.contains(&*it.id) && !it.held && !it.is_delayed);
    view.script.faded = Some(faded.map(|message| message.id.clone()).collect());
}

/// True if the run is that of a link or a figure whose author has ended it before `step`.
fn ends_before(run: &Run, step: u32) -> bool {
    let end = RunEnds::written(&run.figure(), run.link_step).unwrap_or(0);
    end > 0 && (run.current_step()..step).contains(&end) && !run.has_acted()
}

/// Returns the messages of the kinds that a chapter names. Of each kind, those of its attempt
/// take the place of all others. At a chapter about a ballot, no other ballot's message is lit.
fn messages_about<'a>(
    run: &Run,
    told: &Told,
    view: &'a RunView,
    language: Language,
) -> Vec<&'a MessageView> {
    let Some(kind) = told.kind else { return Vec::new() };
    let is_reached = view.step == told.stop.step;
    let kinds = if is_reached { kind.at } else { kind.before };
    let is_about_ballot = is_reached && view.grid.is_some() && told.attempt.is_some();

    let instance = |message| run.protocol().arrow_label(message, language).instance;
    let in_flight = run.engine().configuration().buffer.iter().map(|(_, envelope)| envelope);
    let in_attempt = in_flight.filter(|it| instance(&it.message) == told.attempt);
    let of_attempt: BTreeSet<String> = in_attempt.map(|it| it.id.to_string()).compact_collect();

    let mut lit = Vec::new();
    for kind in kinds {
        let all = || view.messages.iter().filter(|message| message.kind == *kind);
        let has_attempt = is_about_ballot || all().any(|message| of_attempt.contains(&message.id));
        lit.extend(all().filter(|message| !has_attempt || of_attempt.contains(&message.id)));
    }
    lit
}
