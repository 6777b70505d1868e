//! Builds the part of a view that draws the network: its processes, messages and links.

use super::trace::describe_trace_network;
use super::{ViewCache, byzantine, grid, traffic};
use crate::describe::{process_summaries, replicated_log, role};
use crate::overlay::{SmallOverlay, latest_overlay_move};
use crate::run::{PreviousState, Run};
use bivalent_engine::run::{
    ProcessSummary, Protocol, ProtocolText, StateEntry, StepPreview, localize_options,
};
use bivalent_engine::sim::{
    Configuration, Envelope, LinkQuality, Network, Process, ProcessId, Time,
};
use bivalent_protocols::{AnyProcess, AnyProtocol};
use bivalent_wire::compact::{CompactCollect, CompactSort};
use bivalent_wire::words::Language;
use bivalent_wire::{
    LinkQualityView, MessageView, NetworkLinkView, NextStep, ProcessView, RunView, StateField,
    TimerView,
};
use std::collections::BTreeSet;

/// The maximum number of messages in transit that a view lists. A hundred processes can have fifty
/// thousand.
const MAX_MESSAGES: usize = 500;

/// Returns the part of a view that is needed to draw the network.
pub(crate) fn network_view(run: &mut Run, cache: &ViewCache, language: Language) -> RunView {
    let mut view = unnamed_network_view(run, cache, language);
    run.names().apply(&mut view);
    if let Some(trace) = run.trace() {
        describe_trace_network(&trace, &mut view, language);
    }
    view
}

pub(super) fn unnamed_network_view(
    run: &mut Run,
    cache: &ViewCache,
    language: Language,
) -> RunView {
    let processes = process_views(run, language);
    let machine = run.machine();
    let engine = machine.engine();
    let mut messages = message_views(run, language);
    traffic::mark_late_replies(&mut messages);
    traffic::mark_repeats(&mut messages, engine.network());

    RunView {
        step: machine.step(),
        now: engine.now().0,
        coming: machine.preview_next().map(coming),
        processes,
        messages,
        losses: traffic::losses(machine, latest_overlay_move(run), language),
        in_flight: engine.configuration().buffer.len() as u32,
        topology: topology(run.protocol(), engine.configuration()),
        cuts: engine.network().cuts.iter().map(|(a, b)| (a.0, b.0)).collect(),
        quality: quality(engine.network().quality, engine.network().extra_latency),
        links: links(engine.network()),
        base: engine.network().base.0,
        per_unit: engine.network().per_unit.0,
        kinds: localize_options(machine.message_kinds(), language),
        values: run.drawn_value_names(language),
        log: replicated_log(run.protocol(), engine, language),
        grid: grid::grid(machine, language),
        opens: run.protocol().info().presentation.opens,
        timed: engine.is_timed(),
        overlay: SmallOverlay::of(run).map(|overlay| overlay.view(&cache.choices, language)),
        ..RunView::default()
    }
}

/// Returns the process summaries of the previous step, to show what changed.
fn previous_summaries(run: &mut Run, language: Language) -> Option<Vec<ProcessSummary>> {
    let step = run.machine().step();
    let before = step.checked_sub(1)?;
    let branch = run.branch_id();
    let is_it = |earlier: &&PreviousState| earlier.branch == branch && earlier.step == before;
    if let Some(earlier) = run.previous.as_ref().filter(is_it) {
        return Some(process_summaries(run.protocol(), &earlier.configuration, language));
    }
    run.tree.current_run_mut().seek(before);
    run.remember_previous();
    run.tree.current_run_mut().seek(step);
    previous_summaries(run, language)
}

fn process_views(run: &mut Run, language: Language) -> Vec<ProcessView> {
    let before = previous_summaries(run, language);
    let now = process_summaries(run.protocol(), run.engine().configuration(), language);
    let show = |(i, summary): (usize, ProcessSummary)| {
        let before = before.as_ref().and_then(|all| all.get(i));
        process_view(run, ProcessId(i as u32), summary, before, language)
    };
    now.into_iter().enumerate().map(show).collect()
}

fn process_view(
    run: &Run,
    p: ProcessId,
    summary: ProcessSummary,
    before: Option<&ProcessSummary>,
    language: Language,
) -> ProcessView {
    let engine = run.engine();
    let slot = engine.configuration().state_of(p);
    let index = engine.position(p);
    let clock = engine.clock(p);
    let log = run.log();
    let timers = slot.timers.iter().map(|pending| TimerView {
        id: format!("{}-{}", p.0, pending.nth),
        title: run.protocol().timer_title_at(&slot.process, pending.timer).say(language).to_owned(),
        set: log.step_record(log.step_of_effect(pending.origin)).map_or(0, |step| step.time.0),
        due: pending.due.0,
        is_prominent: run.protocol().is_timer_prominent(pending.timer),
    });
    let options = slot.choices.first().copied().unwrap_or_default();
    let choices = (0..options).map(|option| run.protocol().describe_choice(p, option, language));
    ProcessView {
        id: p.0,
        name: p.to_string(),
        status: slot.status,
        status_title: slot.status.title().say(language).to_owned(),
        role: role(run.protocol(), engine, p, language),
        x: index.x,
        y: index.y,
        lag: (engine.network().lag(p).0 / 1000) as u32,
        clock: clock.reading(engine.now()).0,
        clock_offset: clock.offset,
        clock_drift: clock.drift,
        glance: fields(summary.highlights, before.map(|b| &b.highlights), language),
        caption: None,
        state: fields(summary.state, before.map(|b| &b.state), language),
        stable: fields(summary.stable, before.map(|b| &b.stable), language),
        timers: timers.collect(),
        choices: choices.collect(),
        // A quorum being collected is volatile state, so it is lost in a crash.
        gathering: summary.quorum.filter(|_| !slot.status.is_down()),
        decided: summary.decided.map(|v| v.0),
        doomed: engine.planned_crash(p),
        fails: engine.failure_model_of(p),
        is_byzantine: slot.byzantine.is_some(),
        behaviour: slot.behaviour().and_then(|index| {
            let name = *slot.process.behaviours().get(usize::from(index))?;
            Some((name.to_owned(), byzantine::behaviour_title(run.protocol(), name, language)))
        }),
        seen: byzantine::replayable_messages(run.protocol(), slot, language),
    }
}

fn message_views(run: &Run, language: Language) -> Vec<MessageView> {
    let engine = run.engine();
    let log = run.log();
    let show = |(key, envelope): (u32, &Envelope<_>)| {
        let flight = engine.delivery_state(key);
        let (kind, title) = run.protocol().kind(&envelope.message);
        MessageView {
            id: envelope.id.to_string(),
            from: envelope.id.from.0,
            to: envelope.to.0,
            kind: kind.to_owned(),
            title: title.say(language).to_owned(),
            text: run.protocol().describe_message(&envelope.message, language),
            mark: run.protocol().proposed_value(&envelope.message).map(|v| v.0),
            label: run.protocol().message_label(&envelope.message, language),
            sent: flight.sent.0,
            due: flight.due.0,
            held: flight.held,
            is_delayed: flight.is_delayed,
            sent_step: log.step_of_effect(flight.origin),
            forged: envelope.forged,
            lie: byzantine::lie(run, envelope, language),
            parts: byzantine::forgeable_fields(run, envelope, language),
        }
    };
    let buffer = &engine.configuration().buffer;
    let mut listed: Vec<_> = buffer.iter().collect();
    if listed.len() > MAX_MESSAGES {
        // Held messages come first, and then the next to arrive.
        let delivery = |key| engine.delivery_state(key);
        listed.compact_sort_by_key(|&(key, _)| (!delivery(key).held, delivery(key).due));
        listed.truncate(MAX_MESSAGES);
        listed.compact_sort_by_key(|&(key, _)| key);
    }
    listed.into_iter().map(show).collect()
}

fn fields(
    now: Vec<StateEntry>,
    before: Option<&Vec<StateEntry>>,
    language: Language,
) -> Vec<StateField> {
    let show = |entry: StateEntry| {
        let old = before.map(|all| all.iter().find(|old| old.name == entry.name));
        let old = old.map(|old| old.map(|old| old.value.clone()));
        let changed = old.as_ref().is_some_and(|old| old.as_ref() != Some(&entry.value));
        StateField {
            changed,
            was: old.flatten().filter(|_| changed),
            name: entry.name.say(language).to_owned(),
            title: entry.title.say(language).to_owned(),
            value: entry.value,
            mark: entry.proposed_value.map(|v| v.0),
        }
    };
    now.into_iter().map(show).collect()
}

fn coming(coming: StepPreview) -> NextStep {
    NextStep {
        time: coming.time.0,
        message: coming.message.map(|id| id.to_string()),
        timer: coming.timer.map(|id| id.to_string()),
        process: coming.process.map(|p| p.0),
        matters: coming.has_effect,
        violates: coming.violates,
    }
}

fn quality(quality: LinkQuality, slow: Time) -> LinkQualityView {
    let LinkQuality { loss, duplicate, reorder } = quality;
    let slow = u32::try_from(slow.0 / 1000).unwrap_or(u32::MAX);
    LinkQualityView { loss, duplicate, reorder, slow }
}

/// Returns the (sender, receiver) pairs that the protocol uses, or an empty list if it uses all
/// pairs.
fn topology(protocol: &AnyProtocol, configuration: &Configuration<AnyProcess>) -> Vec<(u32, u32)> {
    let n = configuration.process_count();
    let all = || configuration.process_ids();
    let pairs = all().flat_map(|from| all().map(move |to| (from, to)));
    let neighbours =
        |p| protocol.appearance(&configuration.state_of(p).process, Language::English).neighbours;
    let chosen: Vec<_> = all().map(neighbours).collect();
    let is_used = |&(from, to): &(ProcessId, ProcessId)| match chosen[from.0 as usize] {
        Some(neighbours) => neighbours.contains(to),
        None => protocol.sends(from, to, n),
    };
    let (used, unused): (Vec<_>, Vec<_>) = pairs.filter(|(from, to)| from != to).partition(is_used);
    if unused.is_empty() { Vec::new() } else { used.into_iter().map(|(a, b)| (a.0, b.0)).collect() }
}

/// Returns the network links that have their own fault rates or delay.
fn links(network: &Network) -> Vec<NetworkLinkView> {
    let own: BTreeSet<_> =
        network.links.keys().chain(network.link_extra_latency.keys()).compact_collect();
    let show = |&(from, to): &(ProcessId, ProcessId)| NetworkLinkView {
        from: from.0,
        to: to.0,
        quality: quality(network.quality(from, to), network.extra_latency(from, to)),
    };
    own.into_iter().map(show).collect()
}
