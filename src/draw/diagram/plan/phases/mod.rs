//! Arranges one instance of a protocol with a column per kind of message, as papers draw it.

mod evidence;
mod wording;

use super::select::arrow;
use super::{DiagramPlan, PhaseHeading, PlanArrow, PlanNode, PlanOptions};
use crate::diagram::camera::LEFT_PADDING;
use crate::diagram::layout::{ArrowEnd, DiagramInput};
use crate::scene::text::text_width;
use bivalent_wire::compact::CompactSort;
use bivalent_wire::words::capitalize;
use bivalent_wire::{
    Emphasis, EventLabel, EventMessage, EventView, LabelTone, PhaseView, ProcessView, RunView,
};
use evidence::Evidence;
use std::collections::{BTreeMap, BTreeSet};

/// The room after the last column.
const END_MARGIN: f64 = 14.0;

/// The distance from a cross on a crashed process's line to the end of its column.
const CROSS_MARGIN: f64 = 19.0;

/// The room on each side of a crash at the start of a figure.
const CRASH_GAP: f64 = 8.0;

/// The part of its column that a message covers if it does not reach its receiver.
const STUB_FRACTION: f64 = 0.6;

fn messages(event: &EventView) -> impl Iterator<Item = &EventMessage> {
    event.received.iter().chain(&event.sends)
}

/// Returns the instance and the kind of a message.
fn phase_of(message: &EventMessage) -> Option<(&str, &str)> {
    Some((message.label.instance.as_deref()?, &message.kind))
}

/// Returns the instance and the kind of message that each of an event's labels follows.
fn labelled(event: &EventView) -> impl Iterator<Item = (&str, &str)> {
    event.labels.iter().filter_map(|it| it.phase.as_ref()).map(|(name, kind)| (&**name, &**kind))
}

/// The instances of a window, in the order in which they began.
struct Instances<'a> {
    /// Each instance with the index of its figure in `RunView::phases`.
    all: Vec<(&'a str, usize)>,
    /// The pairs of an instance and another one that belongs in its figure.
    related: BTreeSet<(&'a str, &'a str)>,
    /// The instances that have caused a related instance's messages of a kind. A request can be
    /// proposed in several slots, but its replies belong only to those that executed it.
    causes: BTreeMap<(&'a str, &'a str), Vec<&'a str>>,
}

impl<'a> Instances<'a> {
    fn new(figures: &[Vec<PhaseView>], events: &[&'a EventView]) -> Self {
        let (mut all, mut related, mut seen) = (Vec::new(), BTreeSet::new(), BTreeSet::new());
        for message in events.iter().flat_map(|event| &event.sends) {
            let figure =
                figures.iter().position(|it| it.iter().any(|phase| phase.kind == message.kind));
            let Some((name, figure)) = message.label.instance.as_deref().zip(figure) else {
                continue;
            };
            related.extend(message.label.related.as_deref().map(|other| (name, other)));
            if seen.insert(name) {
                all.push((name, figure));
            }
        }
        let parts: BTreeSet<&str> = related.iter().map(|(_, other)| *other).collect();
        all.retain(|(name, _)| !parts.contains(name));
        let mut causes: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for event in events {
            for (name, _) in labelled(event) {
                let sent = event.sends.iter().filter_map(phase_of);
                for phase in sent.filter(|(other, _)| related.contains(&(name, *other))) {
                    causes.entry(phase).or_default().push(name);
                }
            }
        }
        Self { all, related, causes }
    }

    fn includes(&self, instance: &str, phase @ (other, _): (&str, &str)) -> bool {
        other == instance
            || self.related.contains(&(instance, other))
                && self.causes.get(&phase).is_none_or(|causes| causes.contains(&instance))
    }

    /// Returns the first instance of the latest event up to `step` that belongs to one. If `is_labelled`,
    /// only labels count, so that late and ignored messages do not change the figure.
    fn at(&self, events: &[&EventView], step: u32, is_labelled: bool) -> Option<usize> {
        events.iter().rev().filter(|event| event.step <= step).find_map(|event| {
            let sent = messages(event).filter(|_| !is_labelled).filter_map(phase_of);
            let mut phases = labelled(event).chain(sent);
            phases.find_map(|phase| self.all.iter().position(|(it, _)| self.includes(it, phase)))
        })
    }

    /// Returns the first instance in which one step sent different values in the same phase, or a
    /// forgery changed a value.
    fn first_equivocated(&self, events: &[&EventView]) -> Option<usize> {
        let mut originals = BTreeMap::new();
        for event in events {
            let mut values = BTreeMap::new();
            for message in &event.sends {
                let Some(phase) = phase_of(message) else { continue };
                let first = *values.entry(phase).or_insert(message.mark);
                let original = *originals.entry((&message.id, phase)).or_insert(message.mark);
                if message.mark != first || message.mark != original {
                    return self.all.iter().position(|(name, _)| self.includes(name, phase));
                }
            }
        }
        None
    }
}

/// True at the step that wins a challenge. It may come long after a lie, which its picture must
/// still show.
fn is_win(view: &RunView) -> bool {
    let verdict = view.challenge.as_ref().and_then(|challenge| challenge.verdict.as_ref());
    verdict.is_some_and(|it| it.is_solved && it.step == view.step)
}

/// Returns the last step that the verdict cites, while the view shows a violation.
fn violating_step(view: &RunView) -> Option<u32> {
    let is_shown = matches!(view.emphasis(), Some(Emphasis::Violation(_)));
    view.failure().filter(|_| is_shown)?.witness.iter().copied().max()
}

pub fn arrange(
    run: DiagramInput<'_>,
    events: &[&EventView],
    options: PlanOptions<'_>,
) -> DiagramPlan {
    let instances = Instances::new(&run.view.phases, events);
    let named = |wanted: Option<&str>| instances.all.iter().position(|(it, _)| Some(*it) == wanted);
    let focused = options.focus.iter().max().and_then(|step| instances.at(events, *step, false));
    let equivocated = || is_win(run.view).then(|| instances.first_equivocated(events)).flatten();
    let instance = named(options.instance)
        .or_else(equivocated)
        .or(focused)
        .or_else(|| named(run.view.script.attempt.as_deref()))
        .or_else(|| instances.at(events, violating_step(run.view)?, false))
        .or_else(|| instances.at(events, run.view.step, true))
        .unwrap_or(0);
    let (name, figure) = instances.all.get(instance).copied().unwrap_or_default();
    let phases = run.view.phases.get(figure).map_or(&[][..], Vec::as_slice);
    let column = |kind: &str| phases.iter().position(|phase| phase.kind == kind);
    let column_of = |message: &EventMessage| {
        let is_included = phase_of(message).is_some_and(|it| instances.includes(name, it));
        column(&message.kind).filter(|_| is_included)
    };
    let evidence =
        options.is_plain_card.then(|| Evidence::find(run.view, events, column_of)).flatten();
    let headings = headings(run, phases, options);
    let mut figure = Figure { headings: &headings, focus: options.focus, ..Figure::default() };
    let open: BTreeMap<&str, bool> = run.in_transit().map(|it| (it.id.as_str(), it.held)).collect();
    for event in events {
        for label in event.labels.iter().filter(|it| run.row(it.process).is_some()) {
            let Some((_, kind)) =
                label.phase.as_ref().filter(|it| instances.includes(name, (&it.0, &it.1)))
            else {
                continue;
            };
            let edge = column(kind).map_or(0, |it| it + 1);
            let is_needed = edge == 0 || options.focus.contains(&event.step);
            if evidence
                .as_ref()
                .is_some_and(|it| !is_needed && !it.replicas.contains(&label.process))
            {
                continue;
            }
            let node = figure.node(label.process, edge, event.step);
            figure.nodes[node].label = Some(label.clone());
            figure.nodes[node].completes =
                label.meaning.as_ref().and(column(kind)).map(|it| it as u8);
            figure.nodes[node].step = event.step;
        }
        for message in messages(event).filter(|it| it.from != it.to && !run.hides_message(it)) {
            // A forgery takes the place of its original, even if it belongs to another instance.
            if message.forged {
                figure.arrows.retain(|arrow| arrow.id != message.id);
            }
            let Some(column) = column_of(message) else { continue };
            if evidence.as_ref().is_some_and(|it| column > 0 && !it.messages.contains(&*message.id))
            {
                continue;
            }
            let is_received = event.received.as_ref().is_some_and(|it| std::ptr::eq(it, message));
            let (ended, end) = match open.get(message.id.as_str()) {
                _ if message.is_receiver_down => (event.step, ArrowEnd::LostAtReceiver),
                _ if message.lost.is_some() => (event.step, ArrowEnd::LostInTransit),
                _ if is_received => (event.step, ArrowEnd::Arrives),
                Some(is_held) => (run.view.step, ArrowEnd::InTransit(*is_held)),
                None => continue,
            };
            let first = events.first().map_or(0, |event| event.step);
            let from = figure.node(message.from, column, message.sent_step.max(first));
            if message.forged {
                figure.nodes[from].step = message.sent_step.max(first);
            }
            let to = (end == ArrowEnd::Arrives).then(|| figure.node(message.to, column + 1, ended));
            let (left, right) = headings[column].span;
            let stub_length = match end {
                ArrowEnd::LostAtReceiver => right - left - CROSS_MARGIN,
                _ => (right - left) * STUB_FRACTION,
            };
            figure.arrows.push(PlanArrow {
                to,
                stub_length,
                text: None,
                ..arrow(message, from, ended, end)
            });
        }
    }
    let Figure { mut nodes, mut arrows, .. } = figure;
    // Nothing that is left of the figure is dimmed.
    nodes.iter_mut().for_each(|node| node.is_focused |= evidence.is_some());
    mark_conflicts(
        &mut arrows,
        &phases.iter().map(|phase| phase.kind.as_str()).collect::<Vec<_>>(),
    );
    wording::reword(run, &mut nodes, &mut arrows, options);
    let first_column = headings.first().map_or(0.0, |heading| heading.span.1);
    let position = first_column * 0.3;
    let faults =
        run.view.processes.iter().filter(|it| options.is_figure && run.row(it.id).is_some());
    let first_fault = nodes.len();
    nodes.extend(faults.filter_map(|it| Some(PlanNode { position, ..fault(it, events)? })));
    nodes.iter_mut().for_each(|node| node.measure(run, options));
    put_crashes_first(run, &mut nodes, &mut arrows, first_fault, first_column);
    DiagramPlan {
        nodes,
        arrows,
        length: headings.last().map_or(0.0, |heading| heading.span.1) + END_MARGIN,
        instances: instances.all.iter().map(|(name, _)| (*name).to_owned()).collect(),
        instance,
        is_evidence: evidence.is_some(),
        headings,
        ..DiagramPlan::default()
    }
}

/// Moves the crashes that precede events at the figure's start there, and those events after them.
/// The nodes from `first_fault` on are faults, and the first column has the length `room`.
fn put_crashes_first(
    run: DiagramInput<'_>,
    nodes: &mut [PlanNode],
    arrows: &mut [PlanArrow],
    first_fault: usize,
    room: f64,
) {
    let (events, faults) = nodes.split_at_mut(first_fault);
    let is_at_start = |node: &PlanNode| node.position == 0.0;
    let Some(last) = events.iter().filter(|it| is_at_start(it)).map(|it| it.step).max() else {
        return;
    };

    let is_down =
        |node: &PlanNode| run.view.process(node.process).is_some_and(|it| it.status.is_down());
    let mut crashes: Vec<_> =
        faults.iter_mut().filter(|it| is_down(it) && it.step < last).collect();
    let Some(first_crash) = crashes.iter().map(|crash| crash.step).min() else { return };
    let mut indent: f64 = 0.0;
    for crash in &mut crashes {
        crash.position = (crash.half.width - LEFT_PADDING + CRASH_GAP).max(0.0);
        indent = indent.max(crash.position + crash.half.width + CRASH_GAP).min(room / 2.0);
    }

    let is_later = |node: &PlanNode| is_at_start(node) && node.step > first_crash;
    for arrow in arrows.iter_mut().filter(|arrow| is_later(&events[arrow.from])) {
        arrow.stub_length -= match arrow.end {
            ArrowEnd::LostAtReceiver => indent,
            _ => indent * STUB_FRACTION,
        };
    }
    events.iter_mut().filter(|node| is_later(node)).for_each(|node| node.position = indent);
}

/// Returns the event that names the fault of a Byzantine or crashed process.
fn fault(process: &ProcessView, events: &[&EventView]) -> Option<PlanNode> {
    let is_fault = |it: &&EventLabel| it.process == process.id && it.tone == LabelTone::Fault;
    let mut latest =
        events.iter().rev().filter(|_| process.is_byzantine || process.status.is_down());
    let (step, label) = latest.find_map(|it| Some((it.step, it.labels.iter().find(is_fault)?)))?;
    let behaviour = process.behaviour.as_ref().filter(|(_, title)| text_width(title, 12.0) < 60.0);
    let label = Some(EventLabel::fault(behaviour.map_or(&label.text, |(_, title)| title)));
    Some(PlanNode { step, process: process.id, label, ..PlanNode::default() })
}

/// Divides the length among the phases, giving each at least the room for its title.
fn headings(
    run: DiagramInput<'_>,
    phases: &[PhaseView],
    options: PlanOptions<'_>,
) -> Vec<PhaseHeading> {
    let width = options.width - END_MARGIN;
    let title = |phase: &PhaseView| {
        let kind = run.view.kinds.iter().find(|(name, _)| *name == phase.kind);
        capitalize(kind.map_or(&phase.kind, |(_, title)| title))
    };
    let least = |phase: &PhaseView| {
        if options.time.is_down() { 52.0 } else { text_width(&title(phase), 10.0) + 6.0 }
    };
    let spare =
        (width - phases.iter().map(least).sum::<f64>()).max(0.0) / phases.len().max(1) as f64;
    let mut edge = 0.0;
    let heading = |phase: &PhaseView| {
        let left = edge;
        edge += least(phase) + spare;
        PhaseHeading {
            kind: phase.kind.clone(),
            title: title(phase),
            about: phase.about.clone(),
            span: (left, edge),
        }
    };
    phases.iter().map(heading).collect()
}

/// Marks the arrows that carry another value than most arrows do.
fn mark_conflicts(arrows: &mut [PlanArrow], kinds: &[&str]) {
    let mut counts: Vec<(usize, u32)> = Vec::new();
    for mark in
        arrows.iter().filter(|it| kinds.first() != Some(&it.kind.as_str())).filter_map(|it| it.mark)
    {
        match counts.iter_mut().find(|(_, known)| *known == mark) {
            Some((count, _)) => *count += 1,
            None => counts.push((1, mark)),
        }
    }
    counts.compact_sort();
    let usual = counts.last().map(|(_, mark)| *mark);
    for arrow in arrows.iter_mut().filter(|_| usual.is_some()) {
        arrow.is_conflicting = arrow.mark.is_some() && arrow.mark != usual;
    }
}

#[derive(Default)]
struct Figure<'a> {
    headings: &'a [PhaseHeading],
    focus: &'a [u32],
    nodes: Vec<PlanNode>,
    arrows: Vec<PlanArrow>,
    /// The index of the node of each process and column.
    indexes: BTreeMap<(u32, usize), usize>,
}

impl Figure<'_> {
    /// Returns the index of the node at the left edge of a column. It begins to exist at `step`.
    fn node(&mut self, process: u32, column: usize, step: u32) -> usize {
        let before = column.checked_sub(1).and_then(|it| self.headings.get(it));
        let position = before.map_or(0.0, |heading| heading.span.1);
        let index = *self.indexes.entry((process, column)).or_insert(self.nodes.len());
        if index == self.nodes.len() {
            self.nodes.push(PlanNode { step, process, position, ..PlanNode::default() });
        }
        self.nodes[index].is_focused |= self.focus.contains(&step);
        index
    }
}
