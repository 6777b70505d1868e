//! Reduces the link of a run to what its figure shows.

use super::hide::{self, Item, Names};
use super::omitted::{self, Reason};
use super::{Extent, Reduction, traces};
use crate::export::{ExportError, MAX_EVENTS, WarningSubject};
use crate::{Session, recent_events};
use bivalent_wire::link::block::Block;
use bivalent_wire::view::trace::TEXT_FIELD;
use bivalent_wire::words::Language::{Chinese, English};
use bivalent_wire::{EventMessage, EventView};
use std::collections::BTreeSet;

/// Reduces the link that `run` was opened from. Returns true if it has only been given another text
/// of the same trace.
pub fn keep_shown(reduction: &mut Reduction<'_>, run: &mut Session) -> Result<bool, ExportError> {
    let (block, is_figure) = (&mut reduction.block, reduction.extent == Extent::Figure);
    let trace = run.trace();
    let last = match reduction.extent {
        Extent::UpTo(step) => step,
        // The run goes on when its question has been answered.
        Extent::Figure if block.has_question() => block.figure.to.unwrap_or(u32::MAX),
        Extent::Figure
            if trace.is_some()
                && let Some(at) = block.at() =>
        {
            end_trace_at(block, at)
        }
        Extent::Figure => run.shared_end(),
    };
    let scenario = run.link().scenario;
    let scripted = scenario.interventions.last().map_or(0, |it| it.step).max(scenario.at);

    let hides = !block.figure.hidden.is_empty() || !reduction.inherited.is_empty();
    let names = if hides { names(run, scripted) } else { Names::default() };
    let items = reduction.hidden_items(&names)?;

    keep_shown_texts(reduction, run, last);
    remove_hidden_points(&mut reduction.block, run, &items);

    // A built-in trace is public, and its figure's title and captions depend on its text.
    let mut what_ifs = reduction.block.figure.what_ifs.iter().flatten();
    let has_other_trace = what_ifs.any(|what_if| what_if.change(TEXT_FIELD).is_some());
    let is_built_in = scenario.name.is_some() && is_figure && !has_other_trace;
    if let Some(trace) = trace.filter(|_| !is_built_in) {
        run.seek(last);
        return traces::rewrite(reduction, run, trace, items);
    }

    hide::set_hidden(&mut reduction.block.figure, &items);
    if is_figure && last < scripted && !reduction.has_what_ifs() {
        run.seek(scripted);
        let later = later_values(&recent_events(run, MAX_EVENTS, English), last);
        reduction.block.figure.values.retain(|(value, _)| !later.contains(value));
    }
    Ok(false)
}

/// Makes the figure of a trace end at `at`, unless it has `to`, and returns its last step. A shared
/// run would play on to a later caption or poster, and take `at=0` for no end.
fn end_trace_at(block: &mut Block, at: u32) -> u32 {
    let figure = &mut block.figure;
    if let Some(to) = figure.to {
        return to;
    }

    figure.poster = figure.poster.map(|poster| poster.min(at));
    if at <= figure.from.unwrap_or(0) {
        figure.to = Some(at);
    }
    at
}

/// Removes the captions and the notes of the steps that a figure with the end `last` lacks.
fn keep_shown_texts(reduction: &mut Reduction<'_>, run: &mut Session, last: u32) {
    // The run may be over before that end.
    let figure = &reduction.block.figure;
    let latest = figure.captions.iter().chain(&figure.points).map(|note| note.step).max();
    let Some(latest) = latest else { return };
    run.seek(latest.min(last));
    let reached = run.current_step();

    let steps = reduction.first_step()..=reached;
    let reason = |step| Reason::outside(&steps, step);
    let points = &mut reduction.block.figure.points;
    reduction.omitted.extend(omitted::take(points, WarningSubject::Point, &reason));

    let is_trace = run.trace().is_some();
    if reduction.block.has_question() {
        // The answer may lead to steps that this run does not reach.
        reduction.keep_shown_captions(last);
    } else if is_trace {
        reduction.keep_shown_captions(reached);
    } else if reduction.extent == Extent::Figure {
        // A later caption has made the figure last this long, which it still must.
        let figure = &mut reduction.block.figure;
        if figure.captions.iter().any(|caption| caption.step > reached) {
            figure.to.get_or_insert(reached);
        }
        reduction.keep_shown_captions(reached);
    }
}

/// Removes the notes at the events that the diagram hides.
fn remove_hidden_points(block: &mut Block, run: &Session, hidden: &BTreeSet<Item>) {
    let is_hidden_message = |message: &EventMessage| {
        [Item::Process(message.from), Item::Process(message.to), Item::Kind(message.kind.clone())]
            .iter()
            .any(|item| hidden.contains(item))
    };
    let is_hidden = |event: &EventView| {
        let has_only_hidden_sends =
            !event.sends.is_empty() && event.sends.iter().all(is_hidden_message);
        event.process.is_some_and(|p| hidden.contains(&Item::Process(p)))
            || event.received.as_ref().map_or(has_only_hidden_sends, is_hidden_message)
    };

    block.figure.points.retain(|point| {
        !run.events(point.step, point.step + 1, English).events.iter().any(is_hidden)
    });
}

/// Returns every name that the author sees for a process, a kind of message or a program's timer,
/// up to step `end`.
fn names(run: &mut Session, end: u32) -> Names {
    let mut names = Names::default();
    run.seek(end);
    let mut timers = Vec::new();
    for language in [English, Chinese] {
        let view = run.view_without_outcome(language);
        timers.push(view.value_bands.map_or_default(|bands| bands.timers));
        names.shown.extend(view.processes.into_iter().map(|it| (it.name, Item::Process(it.id))));
        for (kind, title) in view.kinds {
            names.shown.extend([kind.clone(), title].map(|name| (name, Item::Kind(kind.clone()))));
        }
    }

    // A diagram knows a timer only by its name in the diagram's language, so either name hides both.
    for (english, chinese) in timers[0].iter().zip(&timers[1]) {
        for name in [&english.name, &chinese.name] {
            names
                .shown
                .extend([english, chinese].map(|it| (name.clone(), Item::Kind(it.name.clone()))));
        }
    }

    if let Some(trace) = run.trace() {
        names.add_trace(&trace);
    }
    names
}

/// Returns the values that are proposed after step `last`, and that no earlier event has.
fn later_values(events: &[EventView], last: u32) -> BTreeSet<u32> {
    let (earlier, later) = events.split_at(events.partition_point(|event| event.step <= last));
    let mut values: BTreeSet<u32> = later.iter().filter_map(|event| event.proposed).collect();
    for event in earlier {
        let carried = event.sends.iter().filter_map(|message| message.mark);
        for value in carried.chain(event.proposed).chain(event.decided) {
            values.remove(&value);
        }
    }
    values
}
