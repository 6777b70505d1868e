//! Reduces the link of a run to what its figure shows.

use super::Extent;
use super::hide::{self, Item};
use crate::export::{ExportError, MAX_EVENTS};
use crate::notation::NotationError;
use crate::{Link, LinkError, OpenError, Session, open_at_link_step, recent_events};
use bivalent_protocols::diagram::trace::{Hidden, OTHER_KIND, Trace};
use bivalent_wire::link::block::Block;
use bivalent_wire::link::fragment::LinkFragment;
use bivalent_wire::link::what_if::WhatIf;
use bivalent_wire::view::trace::TEXT_FIELD;
use bivalent_wire::words::Language::{Chinese, English};
use bivalent_wire::{EventMessage, EventView};
use std::collections::BTreeSet;
use std::sync::Arc;

/// Reduces `block`, which `run` was opened from. Returns true if it has only been given another
/// text of the same trace.
pub fn keep_shown(
    block: &mut Block,
    run: &mut Session,
    extent: Extent,
) -> Result<bool, ExportError> {
    let last = match extent {
        Extent::UpTo(step) => step,
        // The run goes on when its question has been answered.
        Extent::Figure if block.has_question() => block.figure.to.unwrap_or(u32::MAX),
        Extent::Figure => run.shared_end(),
    };
    let scenario = run.link().scenario;
    let scripted = scenario.interventions.last().map_or(0, |it| it.step).max(scenario.at);

    let names = names(block, run, scripted);
    let items = hide::resolve(&block.figure.hidden, &names)?;

    keep_shown_points(block, run, last, &items);

    // A built-in trace is public, and its figure's title and captions depend on its text.
    let is_built_in = scenario.name.is_some() && extent == Extent::Figure;
    if let Some(trace) = run.trace().filter(|_| !is_built_in) {
        run.seek(last);
        let placeholder = unused_word(&names, &items);
        return rewrite_traces(block, run, trace, &items, placeholder);
    }

    set_hidden(block, &items);
    let has_what_ifs = block.figure.what_ifs.as_ref().is_some_and(|all| !all.is_empty());
    if extent == Extent::Figure && last < scripted && !has_what_ifs {
        run.seek(scripted);
        let later = later_values(&recent_events(run, MAX_EVENTS, English), last);
        block.figure.values.retain(|(value, _)| !later.contains(value));
    }
    Ok(false)
}

/// Removes the notes at events that come after step `last`, or that the diagram hides.
fn keep_shown_points(block: &mut Block, run: &mut Session, last: u32, hidden: &BTreeSet<Item>) {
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
        let step = point.step;
        let is_reached = step <= last && {
            run.seek(step);
            run.current_step() == step
        };
        is_reached && !run.events(step, step + 1, English).events.iter().any(is_hidden)
    });
}

/// Returns every name that the author sees for a process, a kind of message or a program's timer,
/// up to step `end`.
fn names(block: &Block, run: &mut Session, end: u32) -> Vec<(String, Item)> {
    let mut names = Vec::new();
    if block.figure.hidden.is_empty() {
        return names;
    }

    run.seek(end);
    let mut timers = Vec::new();
    for language in [English, Chinese] {
        let view = run.view_without_outcome(language);
        timers.push(view.value_bands.map_or_default(|bands| bands.timers));
        names.extend(view.processes.into_iter().map(|it| (it.name, Item::Process(it.id))));
        for (kind, title) in view.kinds {
            names.extend([kind.clone(), title].map(|name| (name, Item::Kind(kind.clone()))));
        }
    }

    // A diagram knows a timer only by its name in the diagram's language, so either name hides both.
    for (english, chinese) in timers[0].iter().zip(&timers[1]) {
        for name in [&english.name, &chinese.name] {
            names.extend([english, chinese].map(|it| (name.clone(), Item::Kind(it.name.clone()))));
        }
    }

    if let Some(trace) = run.trace() {
        let written = (0..).zip(&trace.names).chain((0..).zip(&trace.ids));
        names.extend(written.map(|(p, name)| (name.clone(), Item::Process(p))));
    }
    names
}

/// Hides exactly `items`, and takes their names from the processes among them.
pub fn set_hidden(block: &mut Block, items: &BTreeSet<Item>) {
    let words: Vec<String> = items.iter().map(Item::word).collect();
    let figure = &mut block.figure;
    if BTreeSet::from_iter(&words) != BTreeSet::from_iter(&figure.hidden) {
        figure.hidden = words;
    }
    for (p, name) in (0..).zip(&mut figure.names) {
        if items.contains(&Item::Process(p)) {
            name.clear();
        }
    }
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

/// Returns a word that names nothing but hidden items.
fn unused_word(names: &[(String, Item)], hidden: &BTreeSet<Item>) -> String {
    let mut word = "hidden".to_owned();
    while names.iter().any(|(name, item)| *name == word && !hidden.contains(item)) {
        word.push('_');
    }
    word
}

/// Writes the figure's trace up to the current step, and those of its what-ifs. Returns true if
/// they omit no event.
fn rewrite_traces(
    block: &mut Block,
    run: &Session,
    trace: Arc<Trace>,
    items: &BTreeSet<Item>,
    placeholder: String,
) -> Result<bool, ExportError> {
    let shown_end = run.current_step();
    let mut what_ifs = block.figure.what_ifs.take();
    let (last, others) = traces_of_what_ifs(run, what_ifs.as_deref_mut().unwrap_or_default())?;

    // All tracks share the list of hidden participants.
    let mut hidden =
        Hidden { participants: trace.later_participants(last), kinds: Vec::new(), placeholder };
    for (_, other, end) in &others {
        let later = other.later_participants(*end);
        hidden.participants.retain(|p| later.contains(p) || *p as usize >= other.names.len());
    }
    for item in items {
        match item {
            Item::Process(p) => _ = hidden.participants.insert(*p),
            Item::Kind(kind) => hidden.kinds.push(kind.clone()),
        }
    }

    let mut is_whole = items.is_empty() && last == trace.last_step();
    for (text, other, end) in others {
        is_whole &= end == other.last_step();
        *text = write(&other, end, &hidden)?.0;
    }
    let (_, written) = write(&trace, last, &hidden)?;
    block.figure.what_ifs = what_ifs;
    block.set_link_field(TEXT_FIELD, "");
    block.trace = Some(written.source.clone());

    let mut items: BTreeSet<Item> = hidden.participants.into_iter().map(Item::Process).collect();
    let hides_others = hidden.kinds.iter().any(|kind| kind == OTHER_KIND);
    for (kind, _) in written.kinds.iter().filter(|_| !hidden.kinds.is_empty()) {
        if *kind == hidden.placeholder || kind == OTHER_KIND && hides_others {
            items.insert(Item::Kind(kind.clone()));
        }
    }
    set_hidden(block, &items);

    if block.at().is_some_and(|at| at > last) {
        block.set_link_field("at", &shown_end.to_string());
    }
    if last < trace.last_step() {
        block.figure.captions.retain(|caption| caption.step <= shown_end);
    }
    Ok(is_whole)
}

/// The text of a what-if's own trace in its link, that trace, and its last step.
type OtherTrace<'a> = (&'a mut String, Arc<Trace>, u32);

/// Returns the last step that any track shows of the open trace, and the other traces.
fn traces_of_what_ifs<'a>(
    run: &Session,
    what_ifs: &'a mut [WhatIf],
) -> Result<(u32, Vec<OtherTrace<'a>>), OpenError> {
    let (mut last, mut others) = (run.current_step(), Vec::new());
    let original = LinkFragment::read(&run.link().write()).map_err(LinkError::from)?;
    for what_if in what_ifs.iter_mut().filter(|it| it.own_link().is_none()) {
        let mut changed = open_at_link_step(Link::read(&what_if.link(&original))?)?;
        let end = changed.shared_end();
        changed.seek(end);

        let text = what_if.changes.iter_mut().find(|(key, _)| key == TEXT_FIELD);
        match text.zip(changed.trace()) {
            Some(((_, text), trace)) => others.push((text, trace, changed.current_step())),
            None => last = last.max(changed.current_step()),
        }
    }
    Ok((last, others))
}

/// Returns what a figure shows of a trace, packed and parsed.
fn write(trace: &Trace, last: u32, hidden: &Hidden) -> Result<(String, Arc<Trace>), OpenError> {
    let packed = Trace::pack(&trace.shown(last, hidden));
    let written = packed.and_then(|packed| Trace::load(&packed).map(|trace| (packed, trace)));
    Ok(written.map_err(|error| NotationError::new(None, |language| error.reason(language)))?)
}
