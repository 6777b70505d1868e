//! Chooses the events and messages that a labelled diagram draws.

use super::value_events::ValueReader;
use super::{PlanArrow, PlanNode, PlanOptions, STUB_LENGTH};
use crate::diagram::layout::{ArrowEnd, DiagramInput};
use crate::diagram::partition::Sides;
use bivalent_wire::compact::CompactCollect;
use bivalent_wire::{
    BarChange, BarTone, EventKind, EventLabel, EventMessage, EventView, Gesture, LabelTone,
    StatusChange,
};
use std::collections::{BTreeMap, BTreeSet};

/// With more messages in transit than this, only those of the current step are drawn. A figure has
/// room for half as many.
const MAX_IN_TRANSIT: usize = 12;

/// Of a larger quorum of acknowledgements, the sparest selection has only the one that completes it.
const MAX_QUORUM: usize = 6;

/// The least important things that a selection includes. Every selection has the causes of its events.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Detail {
    /// Messages from labelled events that lead to nothing.
    Unused,
    /// Minor labels, and repeated losses.
    Minor,
    Essential,
}

/// An event of one process.
pub struct Event<'a> {
    pub node: PlanNode,
    /// The beginnings and ends of bars at this event, except those of values.
    pub bars: Vec<&'a BarChange>,
    /// True if a client invokes an operation at this event.
    pub invokes: bool,
    /// True if an operation returns at this event, or the process has another result.
    pub returns: bool,
    is_hidden: bool,
    trigger: Trigger,
    /// The number of times that a partition began or ended before the event.
    pub partitions: usize,
    received: Option<&'a EventMessage>,
    /// True if the event is drawn whatever it leads to.
    is_required: bool,
    /// True if the event's arrow ends at a later event instead.
    is_gathered: bool,
}

impl Event<'_> {
    /// True for two deliveries, two timeouts, or two requests or faults at the same time, unless a
    /// partition begins or ends between them. Two changes of bands keep their order.
    pub fn may_share_column(&self, other: &Self) -> bool {
        let are_changes = [self, other].iter().all(|it| it.node.values.segment.is_some());
        self.trigger == other.trigger && self.partitions == other.partitions && !are_changes
    }
}

/// The cause of an event.
#[derive(PartialEq)]
enum Trigger {
    Message,
    /// A timer or a random choice.
    Process,
    /// A request or a fault, with its virtual time.
    Outside(u64),
    /// A send that a challenge asks for, with its step. Its order may be what wins.
    Drawn(u32),
}

impl Trigger {
    fn of(event: &EventView, drawn_from: Option<u32>) -> Self {
        match event.kind {
            _ if event.received.is_some() => Self::Message,
            EventKind::Timer | EventKind::Choose => Self::Process,
            _ if drawn_from.is_some_and(|first| event.step >= first) => Self::Drawn(event.step),
            _ => Self::Outside(event.time),
        }
    }
}

/// All events of a window and the messages between them. Indexes refer to `events`.
pub struct EventGraph<'a> {
    pub events: Vec<Event<'a>>,
    pub arrows: Vec<PlanArrow>,
    /// For each event, the indexes of the arrows that end at it.
    pub incoming: Vec<Vec<usize>>,
    /// For each arrow, true if a filter hides it. It still orders the events.
    hidden: Vec<bool>,
    /// The indexes of the arrows that have not arrived, and are drawn in any case.
    required_stubs: BTreeSet<usize>,
    /// The number of times that a partition has begun or ended so far.
    partitions: usize,
    /// The first step at which the visitor can draw a message, if a challenge asks for one.
    drawn_from: Option<u32>,
    sides: Sides<'a>,
    values: Option<ValueReader<'a>>,
}

/// For each event and each arrow of a graph, true if it is drawn.
pub struct Selection {
    pub events: Vec<bool>,
    pub arrows: Vec<bool>,
}

pub fn arrow(message: &EventMessage, from: usize, ended: u32, end: ArrowEnd) -> PlanArrow {
    PlanArrow {
        id: message.id.clone(),
        kind: message.kind.clone(),
        from,
        receiver: message.to,
        ended,
        end,
        text: message.label.text.clone(),
        is_timestamp: message.label.is_timestamp,
        is_reply: message.label.is_reply,
        mark: message.mark,
        forged: message.forged,
        is_minor: message.label.is_minor,
        stub_length: STUB_LENGTH,
        ..PlanArrow::default()
    }
}

/// Returns the most important of a process's labels in a step.
pub fn main_label(event: &EventView, process: u32) -> Option<&EventLabel> {
    let rank = |label: &&EventLabel| match label.tone {
        _ if label.is_operation() => 0,
        _ if label.text.is_empty() => u8::from(label.mark.is_some()),
        _ if label.is_minor => 2,
        LabelTone::Fault => 5,
        LabelTone::Final => 4,
        _ => 3,
    };
    event.labels.iter().rev().filter(|label| label.process == process).max_by_key(rank)
}

/// Returns the labels of a process in a step that have words, and are worth their room.
fn worded_labels(event: &EventView, process: u32) -> impl Iterator<Item = &EventLabel> {
    let own = event.labels.iter().filter(move |label| label.process == process);
    own.filter(|label| !label.text.is_empty() && !label.is_minor && !label.is_operation())
}

/// Notes beside a label what it would hide: a timeout, a proposal or another value.
fn with_hidden_label(mut label: EventLabel, event: &EventView) -> EventLabel {
    let is_news = |other: &&EventLabel| match other.tone {
        _ if other.text == label.text => false,
        LabelTone::Start => other.mark.is_some() || event.kind == EventKind::Timer,
        _ => other.mark.is_some() && other.mark != label.mark && label.tone != LabelTone::Fault,
    };
    let hidden = worded_labels(event, label.process).find(is_news);
    if label.note.is_none() && label.tone != LabelTone::Clock {
        label.note = hidden.map(|other| other.text.clone());
    }
    label
}

/// Returns the labels of what a process did in a step, and of the crash that interrupted it.
fn interrupted(event: &EventView, process: u32) -> Option<(&EventLabel, &EventLabel)> {
    let crash = main_label(event, process).filter(|_| event.turn == Some(StatusChange::Crash))?;
    let others = worded_labels(event, process).filter(|label| label.tone != LabelTone::Fault);
    let done = others.min_by_key(|label| label.tone != LabelTone::Final)?;
    (crash.tone == LabelTone::Fault).then_some((done, crash))
}

/// True for a timeout without a label, such as that of a heartbeat.
fn is_routine(event: &EventView) -> bool {
    event.labels.is_empty() && event.kind == EventKind::Timer
}

/// True if a message from another process finds its receiver crashed.
fn is_lost_at_receiver(event: &EventView) -> bool {
    event.received.as_ref().is_some_and(|it| it.is_receiver_down && it.from != it.to)
}

/// Returns the processes on whose lines a step is drawn.
fn processes_of(event: &EventView) -> BTreeSet<u32> {
    let labelled = event.labels.iter().map(|label| label.process);
    let senders = event.sends.iter().filter(|_| event.kind == EventKind::Start).map(|it| it.from);
    let is_on_line = event.kind != EventKind::Lost || is_lost_at_receiver(event);
    let own = event.process.filter(|_| is_on_line);
    labelled.chain(senders).chain(own).collect()
}

impl<'a> EventGraph<'a> {
    pub fn new(run: DiagramInput<'a>, steps: &[&'a EventView], options: PlanOptions<'_>) -> Self {
        let challenge =
            run.view.challenge.as_ref().filter(|it| it.gestures.contains(&Gesture::Send));
        let mut graph = Self {
            events: Vec::new(),
            arrows: Vec::new(),
            incoming: Vec::new(),
            hidden: Vec::new(),
            required_stubs: BTreeSet::new(),
            partitions: 0,
            drawn_from: challenge.map(|challenge| challenge.start),
            sides: Sides::new(run),
            values: ValueReader::new(run, steps, options),
        };
        let mut senders: BTreeMap<&str, (usize, &EventMessage)> = BTreeMap::new();
        let mut seen = BTreeSet::new();
        // In a program, any message may matter.
        let is_plain_figure =
            options.is_figure && graph.values.is_none() && run.view.program.is_none();
        let mut waiting: BTreeMap<u32, Vec<usize>> = BTreeMap::new();
        for &event in steps {
            graph.partitions += usize::from(event.cut_off.is_some());
            event.cut_off.iter().for_each(|group| graph.sides.apply(group));
            let first = graph.events.len();
            let is_focused = options.focus.contains(&event.step);
            let is_stop = run.view.script.stops.iter().any(|stop| stop.step == event.step);
            let is_local =
                event.received.as_ref().is_some_and(|message| message.from == message.to);
            let is_current = event.step == run.view.step;
            let is_narrated = options.narrated.contains(&event.step);
            let is_marked = match options.is_figure {
                // A run ends at some step, which need not matter.
                true if is_plain_figure && is_current && is_routine(event) => false,
                true => is_narrated && !is_local && !run.hides_event(event),
                false => is_stop || is_current,
            };
            let is_cited = is_focused || options.cited.contains(&event.step);
            let has_note = options.notes(run).any(|note| note.step == event.step);
            let is_required = is_focused || has_note || is_marked && event.step > 0;
            let is_loss = is_lost_at_receiver(event);
            let processes = match &mut graph.values {
                Some(values) => values.advance(event, processes_of(event)),
                None => processes_of(event),
            };
            // A message arrives at the first event of its step.
            let (acting, others): (Vec<u32>, Vec<u32>) =
                processes.iter().partition(|it| event.process == Some(**it));
            for process in acting.into_iter().chain(others) {
                let is_loss = is_loss && event.process == Some(process);
                let mut results =
                    event.labels.iter().filter(|label| label.tone == LabelTone::Final);
                let cited = results.find(|label| is_cited && label.is_minor);
                let (done, crash) =
                    interrupted(event, process).filter(|_| graph.values.is_none()).unzip();
                let own = done.or(cited).or(main_label(event, process)).filter(|label| {
                    let is_new = seen.insert((process, label.text.as_str(), label.mark));
                    is_new || is_required || is_cited || !label.repeats
                });
                let label = options.clocks.label(run.events, event, own, options.timestamp_name());
                let label = label.map(|label| with_hidden_label(label, event));
                let mut label =
                    label.filter(|it| it.tone == LabelTone::Clock || !run.hides_event(event));
                let values = graph.values.as_mut().map(|values| {
                    label = label.take().and_then(|label| values.label(event, label));
                    values.node(event, process)
                });
                let node = PlanNode {
                    step: event.step,
                    process,
                    label: label.filter(|_| !is_loss),
                    is_focused,
                    is_loss,
                    values: values.unwrap_or_default(),
                    ..PlanNode::default()
                };
                graph.add(event, node, is_required || cited.is_some());
                if let Some(crash) = crash {
                    let (step, label) = (event.step, Some(crash.clone()));
                    let node = PlanNode { step, process, label, is_focused, ..PlanNode::default() };
                    graph.add(event, node, is_required);
                }
            }
            if let Some(message) = &event.received
                && let Some((from, _)) = senders.get(message.id.as_str())
            {
                match message.lost {
                    Some(_) if !is_loss => graph.add_loss(message, *from, event.step, is_required),
                    _ => graph.add_delivery(message, *from, first),
                }
            }
            for message in &event.sends {
                let own = (first..graph.events.len())
                    .find(|it| graph.events[*it].node.process == message.from);
                // A duplicate or a forgery leaves from the event that sent the original.
                let original = || senders.get(message.id.split('.').next()?).map(|(from, _)| *from);
                let from = own.filter(|_| message.sent_step == event.step).or_else(original);
                let from = from.unwrap_or_else(|| {
                    let node =
                        PlanNode { step: event.step, process: message.from, ..PlanNode::default() };
                    graph.add(event, node, false)
                });
                match message.lost {
                    None => _ = senders.insert(&message.id, (from, message)),
                    Some(_) => {
                        let is_dropped = event.kind == EventKind::Act && event.process.is_none();
                        let is_lost_later = is_required && message.sent_step < event.step;
                        graph.add_loss(message, from, event.step, is_dropped || is_lost_later);
                    }
                }
            }
            if let Some(process) = event.process.filter(|_| first < graph.events.len() && !is_loss)
            {
                graph.gather(event, first, waiting.entry(process).or_default());
                if event.kind == EventKind::Choose && graph.values.is_some() {
                    graph.complete_by_choice(first);
                }
            }
        }
        let in_transit = || run.in_transit().filter(|it| !run.hides_kind(&it.kind));
        let is_crowded =
            in_transit().count() > MAX_IN_TRANSIT / if is_plain_figure { 2 } else { 1 };
        for open in in_transit().filter(|_| options.focus.is_empty()) {
            let Some(&(from, message)) = senders.get(open.id.as_str()) else { continue };
            let is_new = open.sent_step == run.view.step && !is_plain_figure;
            let is_notable = is_new || open.held || graph.is_slow(message);
            if is_notable || !is_crowded {
                let is_required = is_notable || !message.label.is_minor && !is_plain_figure;
                let end = ArrowEnd::InTransit(open.held);
                graph.add_stub(message, from, run.view.step, end, is_required);
            }
        }
        for arrow in &mut graph.arrows {
            // An initial value has a colour on its line, but none in messages.
            let mut initial = steps.iter().take(1).flat_map(|event| &event.labels);
            let same_text = initial.find(|label| Some(&label.text) == arrow.text.as_ref());
            arrow.mark = arrow.mark.or(same_text.and_then(|label| label.mark));
            let label = graph.events[arrow.from].node.label.as_ref();
            let stamp = label.filter(|it| it.tone == LabelTone::Clock);
            if let Some(stamp) = stamp.filter(|_| options.clocks.is_any_shown()) {
                (arrow.text, arrow.mark) = (Some(stamp.text.clone()), None);
                arrow.is_timestamp = true;
                arrow.tokens.clear();
            }
        }
        graph.apply_filters(run);
        graph.mark_operations();
        graph
    }

    fn apply_filters(&mut self, run: DiagramInput<'_>) {
        for event in &mut self.events {
            event.is_hidden = run.row(event.node.process).is_none();
        }
        let is_hidden = |it: &PlanArrow| {
            let lacks_end = self.events[it.from].is_hidden || run.row(it.receiver).is_none();
            lacks_end || run.hides_kind(&it.kind)
        };
        self.hidden = self.arrows.iter().map(is_hidden).collect();
    }

    /// Marks the events within an operation that have no label of their own.
    fn mark_operations(&mut self) {
        let mut busy = BTreeSet::new();
        for Event { node, bars, .. } in &mut self.events {
            node.is_in_bar = match &node.label {
                Some(label) if label.is_operation() => true,
                Some(label) if !label.text.is_empty() || label.mark.is_some() => false,
                _ => busy.contains(&node.process),
            };
            match bars.last() {
                Some(BarChange::Open(BarTone::Operation, _)) => _ = busy.insert(node.process),
                Some(_) => _ = busy.remove(&node.process),
                None => {}
            }
        }
    }

    fn add(&mut self, event: &'a EventView, node: PlanNode, is_required: bool) -> usize {
        let received = event.received.as_ref();
        let own = event.labels.iter().filter(|label| label.process == node.process);
        let is_invocation = |label: &EventLabel| {
            label.tone == LabelTone::Start && (label.is_operation() || event.kind == EventKind::Act)
        };
        let invokes = own.clone().any(is_invocation);
        let returns = own.clone().any(|label| label.tone == LabelTone::Final);

        let bars = own.filter_map(|label| label.bar.as_ref());
        let bars = bars.filter(|bar| !matches!(bar, BarChange::Open(BarTone::Value, _)));
        let crash = (event.turn == Some(StatusChange::Crash)).then_some(&BarChange::Close);
        let bars = bars.chain(crash).collect();
        self.events.push(Event {
            node,
            bars,
            invokes,
            returns,
            is_hidden: false,
            trigger: Trigger::of(event, self.drawn_from),
            partitions: self.partitions,
            received,
            is_required,
            is_gathered: false,
        });
        self.incoming.push(Vec::new());
        self.events.len() - 1
    }

    fn add_delivery(&mut self, message: &EventMessage, from: usize, to: usize) {
        let PlanNode { step, is_loss, .. } = self.events[to].node;
        let end = if is_loss { ArrowEnd::LostAtReceiver } else { ArrowEnd::Arrives };
        self.events[to].is_required |= self.is_slow(message);
        self.incoming[to].push(self.arrows.len());
        self.add_arrow(PlanArrow { to: Some(to), ..arrow(message, from, step, end) }, message);
    }

    /// True if the arrow of a message has a duration. It explains the run, so it is always drawn.
    fn is_slow(&self, message: &EventMessage) -> bool {
        self.values.as_ref().is_some_and(|values| values.is_slow(message))
    }

    fn add_arrow(&mut self, mut arrow: PlanArrow, message: &EventMessage) {
        if arrow.end == ArrowEnd::LostInTransit {
            arrow.barrier = self.sides.first_beyond(message.from, message.to);
        }
        self.values.iter().for_each(|values| values.complete(&mut arrow, message));
        self.arrows.push(arrow);
    }

    fn add_loss(&mut self, message: &EventMessage, from: usize, step: u32, is_required: bool) {
        self.add_stub(message, from, step, ArrowEnd::LostInTransit, is_required);
    }

    /// Adds a message that has not arrived. It is drawn if its sender is, or if `is_required`.
    fn add_stub(
        &mut self,
        message: &EventMessage,
        from: usize,
        ended: u32,
        end: ArrowEnd,
        is_required: bool,
    ) {
        if message.from != message.to {
            self.events[from].is_required |= is_required;
            self.required_stubs.extend(is_required.then_some(self.arrows.len()));
            self.add_arrow(arrow(message, from, ended, end), message);
        }
    }

    /// Lets the deliveries without visible effect end at the next event that uses their kind and
    /// instance, so that a quorum becomes one point. An arrowhead only moves later, so the diagram
    /// shows no causal path that the run lacks.
    fn gather(&mut self, event: &EventView, index: usize, waiting: &mut Vec<usize>) {
        if event.turn == Some(StatusChange::Crash) {
            waiting.clear();
        }
        let Some(message) = event.received.as_ref().filter(|_| event.ignored.is_none()) else {
            return;
        };
        if !self.events[index].node.is_labelled() && event.sends.is_empty() {
            return waiting.push(index);
        }
        let is_alike = |it: &EventMessage| {
            it.kind == message.kind && it.label.instance == message.label.instance
        };
        let (used, rest): (Vec<usize>, Vec<usize>) =
            waiting.iter().partition(|it| self.events[**it].received.is_some_and(is_alike));
        *waiting = rest;
        let mut heard = BTreeSet::from([message.from]);
        for earlier in used.into_iter().rev() {
            let is_newest = self.events[earlier].received.is_some_and(|it| heard.insert(it.from));
            if is_newest && !self.events[earlier].is_required {
                self.events[earlier].is_gathered = true;
                self.move_arrowheads(earlier, index);
            }
        }
    }

    /// Lets a delivery end at the random choice that completes the program's reaction to it.
    fn complete_by_choice(&mut self, index: usize) {
        let process = self.events[index].node.process;
        let Some(earlier) = self.events[..index].iter().rposition(|it| it.node.process == process)
        else {
            return;
        };
        let Event { node, is_required, is_gathered, .. } = &mut self.events[earlier];
        let has_effect = node.values.segment.is_some()
            || node.label.as_ref().is_some_and(|it| !it.text.is_empty())
            || self.arrows.iter().any(|arrow| arrow.from == earlier);
        if !has_effect && !*is_required && !self.incoming[earlier].is_empty() {
            (node.label, *is_gathered) = (None, true);
            self.move_arrowheads(earlier, index);
        }
    }

    fn move_arrowheads(&mut self, from: usize, to: usize) {
        for arrow in std::mem::take(&mut self.incoming[from]) {
            self.arrows[arrow].to = Some(to);
            self.incoming[to].push(arrow);
        }
    }

    /// Selects backwards: an event stays if it is labelled or required, if it changes a band, if it
    /// is a timer that changes a variable, or if it sends a message to an event that stays.
    pub fn select(&self, detail: Detail) -> Selection {
        let stands_alone = |event: &Event<'_>| {
            let matters = |label: &EventLabel| !label.is_minor || detail != Detail::Essential;
            !event.is_hidden
                && (event.is_required
                    || event.node.values.segment.is_some()
                    || event.node.values.is_changed_by_timer
                    || event.node.label.as_ref().is_some_and(matters))
        };
        let is_crossing =
            |arrow: &PlanArrow| self.events[arrow.from].node.process != arrow.receiver;
        let mut kept: Vec<bool> = self.events.iter().map(stands_alone).collect();
        let mut arrows = vec![false; self.arrows.len()];
        for (index, event) in self.events.iter().enumerate().rev().filter(|(_, it)| !it.is_gathered)
        {
            let shown = self.incoming[index].iter().filter(|it| !self.hidden[**it]);
            let incoming = || shown.clone().map(|it| (*it, &self.arrows[*it]));
            let is_unused = |(_, arrow): (usize, &PlanArrow)| {
                !arrow.is_minor && is_crossing(arrow) && self.events[arrow.from].node.is_labelled()
            };
            kept[index] |= detail == Detail::Unused && incoming().any(is_unused);
            let is_kept = kept[index];
            let is_crowded = detail == Detail::Essential && incoming().count() > MAX_QUORUM;
            for (nth, arrow) in incoming().filter(|_| is_kept) {
                if !arrow.is_minor || !is_crowded || arrow.ended == event.node.step {
                    kept[arrow.from] = true;
                    arrows[nth] = is_crossing(arrow);
                }
            }
        }
        // An unlabelled event with messages only from and to its own process would be a bare dot.
        let mut events: Vec<bool> = self.events.iter().map(stands_alone).collect();
        for (arrow, _) in self.arrows.iter().zip(&arrows).filter(|(_, is_drawn)| **is_drawn) {
            [arrow.from].into_iter().chain(arrow.to).for_each(|end| events[end] = true);
        }
        let mut selection = Selection { events, arrows };
        self.select_undelivered(&mut selection, detail);
        selection
    }

    /// Adds the messages of the selected events that are lost or in transit. The sparest selection
    /// shows only once that a broadcast misses a process, until that process is reached again.
    fn select_undelivered(&self, Selection { events, arrows }: &mut Selection, detail: Detail) {
        let sender = |arrow: &PlanArrow| self.events[arrow.from].node.process;
        let is_delivered =
            |it: &&PlanArrow| it.end == ArrowEnd::Arrives && sender(it) != it.receiver;
        let heard: BTreeSet<usize> =
            self.arrows.iter().filter(is_delivered).map(|arrow| arrow.from).compact_collect();
        // The receivers that were missed, each with the sender, or with `None` if it had crashed.
        let mut missed = BTreeSet::new();
        for (nth, arrow) in self.arrows.iter().enumerate().filter(|(nth, _)| !self.hidden[*nth]) {
            let link = (arrow.receiver, Some(sender(arrow)));
            let is_new = match arrow.end {
                ArrowEnd::Arrives => {
                    missed.remove(&link);
                    missed.remove(&(arrow.receiver, None));
                    continue;
                }
                _ if self.required_stubs.contains(&nth) => true,
                _ if arrow.is_minor || !events[arrow.from] => continue,
                ArrowEnd::LostAtReceiver => missed.insert((arrow.receiver, None)),
                ArrowEnd::LostInTransit => missed.insert(link),
                ArrowEnd::InTransit(_) => true,
            };
            if is_new || detail != Detail::Essential || !heard.contains(&arrow.from) {
                arrows[nth] = true;
                arrow.to.into_iter().for_each(|cross| events[cross] = true);
            }
        }
    }
}
