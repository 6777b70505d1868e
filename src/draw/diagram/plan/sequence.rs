//! Arranges a trace in the order of its text. Each text has its own stretch of time, so none is
//! left out or covered.

use super::select::{arrow, main_label};
use super::{DiagramPlan, PlanArrow, PlanNode, PlanOptions, STUB_LENGTH};
use crate::diagram::layout::{ArrowEnd, DiagramInput};
use crate::diagram::words::{Words, longest_word};
use crate::scene::geometry::{Point, Rect, Size};
use crate::scene::text::text_width;
use bivalent_wire::trace::{SectionKind, TraceSection};
use bivalent_wire::{EventLabel, EventMessage, EventView, LabelTone, say};
use std::collections::BTreeMap;

const FONT_SIZE: f64 = 12.0;
/// The least distance along time between two things.
const GAP: f64 = 5.0;
/// The width that a text may take even if its lines are closer.
const TEXT_WIDTH: f64 = 210.0;
const MAX_NOTE_WIDTH: f64 = 380.0;
/// The indentation of a block within another.
const INDENT: f64 = 4.0;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TextKind {
    Message,
    Loss,
    Note,
    Heading,
}

/// A text of a trace. Its area is measured along time, and across from the edge of the first row.
#[derive(Clone, Debug, PartialEq)]
pub struct PlanText {
    pub(crate) words: Words,
    pub area: Rect,
    pub kind: TextKind,
    pub step: u32,
}

struct Arranger<'a> {
    run: DiagramInput<'a>,
    options: PlanOptions<'a>,
    plan: DiagramPlan,
    /// The index of each message's arrow.
    arrows: BTreeMap<&'a str, usize>,
    /// The position at which the current branch of each open block begins.
    blocks: Vec<f64>,
}

pub fn arrange<'a>(
    run: DiagramInput<'a>,
    events: &[&'a EventView],
    options: PlanOptions<'a>,
) -> DiagramPlan {
    let plan = DiagramPlan { length: -2.0 * GAP, ..DiagramPlan::default() };
    let mut arranger = Arranger { run, options, plan, arrows: BTreeMap::new(), blocks: Vec::new() };
    let outline = &run.view.outline;
    let first = *run.cache.planned_steps.start();
    let mut sections = outline.sections.iter().skip_while(|it| it.after + 1 < first).peekable();
    for (index, event) in events.iter().enumerate() {
        arranger.plan.end_bands_before(event.step, options.bands);
        while let Some(section) = sections.next_if(|it| it.after < event.step) {
            arranger.section(section, event.step);
        }
        arranger.event(event, events.get(index + 1).copied());
        if event.step as usize == outline.lines.len() {
            sections.by_ref().for_each(|section| arranger.section(section, event.step));
        }
    }
    while arranger.end_branch() {}
    arranger.plan.end_bands_before(u32::MAX, options.bands);
    arranger.plan
}

impl<'a> Arranger<'a> {
    fn line(&self, process: u32) -> Option<f64> {
        Some((self.run.row(process)? as f64 + 0.5) * self.options.row_height)
    }

    /// Returns the size of the picture across the lines.
    fn breadth(&self) -> f64 {
        self.run.cache.rows() as f64 * self.options.row_height
    }

    /// Returns the distance that texts keep from the edges, inside the open blocks.
    fn inset(&self) -> f64 {
        INDENT * self.blocks.len().min(6) as f64
    }

    /// Takes the next stretch of time, and returns its middle.
    fn take(&mut self, half: f64) -> f64 {
        self.plan.length += GAP + 2.0 * half;
        self.plan.length - half
    }

    /// Wraps a text, around the origin. If time runs down, it aims at `width`.
    fn measure(&self, text: &str, kind: TextKind, step: u32, width: f64) -> PlanText {
        let time = self.options.time;
        let padding =
            if kind == TextKind::Note { Size::new(7.0, 4.0) } else { Size::new(2.0, 0.0) };
        let is_bold = matches!(kind, TextKind::Heading | TextKind::Loss);
        // A text grows wider before it breaks a word or takes more than a few lines.
        let least = longest_word(text, FONT_SIZE, is_bold).max(text_width(text, FONT_SIZE) / 2.5);
        let width = match time.is_down() {
            true => width.max(least + 2.0 * padding.width).min(self.breadth() - 2.0 * self.inset()),
            false => TEXT_WIDTH,
        };
        let words = Words::within(text, FONT_SIZE, is_bold, width - 2.0 * padding.width);
        let half = Size::new(words.half.width + padding.width, words.half.height + padding.height)
            .turned(time);
        PlanText {
            words,
            area: Rect::from_centre(Point::ZERO, half.width, half.height),
            kind,
            step,
        }
    }

    /// Adds a text as near to `across` as the edges allow.
    fn put(&mut self, text: PlanText, position: f64, across: f64) {
        let reach = text.area.max.y + self.inset();
        let centre = Point::new(position, across.min(self.breadth() - reach).max(reach));
        self.plan.texts.push(PlanText { area: text.area.translated_by(centre), ..text });
    }

    fn put_next(&mut self, text: PlanText, across: f64) {
        let position = self.take(text.area.max.x);
        self.put(text, position, across);
    }

    fn section(&mut self, TraceSection { kind, text, .. }: &TraceSection, step: u32) {
        if let SectionKind::Note(first, last) = *kind {
            let mut lines = (first..=last).filter_map(|process| self.line(process));
            let Some(from) = lines.next() else { return };
            let span = lines.next_back().unwrap_or(from) - from;
            let mut note = self.measure(text, TextKind::Note, step, (span + 40.0).max(TEXT_WIDTH));
            let reach = note.area.max.y.max(span / 2.0 + 10.0);
            note.area = Rect::from_centre(Point::ZERO, note.area.max.x, reach);
            self.plan.length += GAP;
            return self.put_next(note, from + span / 2.0);
        }
        match kind {
            SectionKind::Open => self.plan.length += 2.0 * GAP,
            _ => _ = self.end_branch(),
        }
        if *kind != SectionKind::Close {
            self.blocks.push(self.plan.length);
            self.put_next(self.measure(text, TextKind::Heading, step, f64::MAX), 0.0);
        }
    }

    /// Frames the current branch of the innermost block. Returns false if there is none.
    fn end_branch(&mut self) -> bool {
        let Some(start) = self.blocks.pop() else { return false };
        let (end, inset) = (self.take(0.0), self.inset());
        self.plan.frames.push(Rect {
            min: Point::new(start, inset),
            max: Point::new(end, self.breadth() - inset),
        });
        true
    }

    fn event(&mut self, event: &'a EventView, next: Option<&EventView>) {
        let Some((process, line)) = event.process.and_then(|p| Some((p, self.line(p)?))) else {
            return event.sends.iter().for_each(|message| self.lose(message, event.step));
        };
        let run = self.run;
        let is_shown = |it: &&EventMessage| it.from != it.to && !run.hides_message(it);
        let sends: Vec<&EventMessage> = event.sends.iter().filter(is_shown).collect();
        let fault = main_label(event, process).filter(|label| label.tone == LabelTone::Fault);
        let note = event.labels.iter().find_map(|label| label.note.as_deref());
        let mut messages = event.received.iter().chain(&event.sends).peekable();
        if fault.is_none() && messages.peek().is_some() && messages.all(|it| run.hides_message(it))
        {
            return;
        }
        let label = self.options.clocks.label(run.events, event, fault);
        let label = label.map(|label| EventLabel { note: None, ..label });
        let mut node = PlanNode { step: event.step, process, label, ..PlanNode::default() };
        node.measure(run, self.options);
        let incoming = event.received.as_ref().and_then(|it| self.arrows.get(&*it.id).copied());
        let arriving = next.and_then(|it| it.received.as_ref());
        // A text stands above its arrow, unless another arrow or a note is in the way.
        let texts_lead = self.options.time.is_down() && incoming.is_none() && note.is_none();
        if texts_lead && !sends.is_empty() {
            self.message_texts(&sends, line, arriving);
            self.plan.length -= if node.has_box() { 2.0 } else { GAP };
        }
        let index = self.plan.nodes.len();
        if incoming.is_some_and(|it| self.plan.arrows[it].from + 1 < index) {
            // A late arrow is steep, and must clear the arrowhead before it.
            self.plan.length += 4.0 * GAP;
        }
        // A note goes on the side that no arrow uses.
        let other = event.received.as_ref().map(|it| it.from).or(sends.first().map(|it| it.to));
        self.node(node, line, note, other.and_then(|it| self.line(it)));
        if !texts_lead {
            self.message_texts(&sends, line, arriving);
        }
        if let Some(arrow) = incoming.map(|it| &mut self.plan.arrows[it]) {
            (arrow.to, arrow.ended, arrow.end) = (Some(index), event.step, ArrowEnd::Arrives);
        }
        if !sends.is_empty() && arriving.is_none() {
            self.plan.length =
                self.plan.length.max(self.plan.nodes[index].position + STUB_LENGTH + GAP);
        }
        for message in sends {
            self.arrows.insert(&message.id, self.plan.arrows.len());
            let open = arrow(message, index, event.step, ArrowEnd::InTransit(false));
            self.plan.arrows.push(PlanArrow { text: None, ..open });
        }
    }

    /// Adds an event with its note, which points away from the line at `other` if there is room.
    fn node(&mut self, mut node: PlanNode, line: f64, note: Option<&str>, other: Option<f64>) {
        let (centre, clearance) = (line + node.shift, node.half.height + GAP);
        let room = |side: f64| {
            (if side > 0.0 { self.breadth() - centre } else { centre }) - clearance - self.inset()
        };
        let away = other.map(|other| (line - other).signum()).filter(|it| room(*it) > TEXT_WIDTH);
        let side =
            away.unwrap_or(if room(1.0) + 1.0 >= room(-1.0).min(TEXT_WIDTH) { 1.0 } else { -1.0 });
        let width = room(side).min(MAX_NOTE_WIDTH);
        let is_beside = width > 100.0 && away.is_some() == other.is_some();
        let note = note.map(|it| {
            self.measure(
                it,
                TextKind::Note,
                node.step,
                if is_beside { width } else { MAX_NOTE_WIDTH },
            )
        });
        match note {
            Some(note) if is_beside && note.area.size().height <= width + 1.0 => {
                node.position = self.take(node.half.width.max(note.area.max.x));
                let across = centre + side * (clearance + note.area.max.y);
                self.put(note, node.position, across);
            }
            below => {
                node.position = self.take(node.half.width);
                below.into_iter().for_each(|note| self.put_next(note, line));
            }
        }
        self.plan.nodes.push(node);
    }

    /// Adds the texts of an event's messages, once for each multicast.
    fn message_texts(
        &mut self,
        sends: &[&EventMessage],
        from: f64,
        arriving: Option<&EventMessage>,
    ) {
        for alike in sends.chunk_by(|a, b| a.label.text == b.label.text) {
            let EventMessage { id, to, label, sent_step, .. } = alike[0];
            let (Some(text), Some(to)) = (&label.text, self.line(*to)) else { continue };
            let span = (to - from).abs();
            let text = self.measure(
                text,
                TextKind::Message,
                *sent_step,
                (span - 12.0).max(TEXT_WIDTH * 0.75),
            );
            // The text of a delayed message stays near its sender.
            let is_direct = arriving.is_some_and(|it| it.id == *id);
            let offset =
                if is_direct { span / 2.0 } else { (text.area.max.y + 8.0).min(span / 2.0) };
            self.put_next(text, from + offset.copysign(to - from));
        }
    }

    fn lose(&mut self, message: &EventMessage, step: u32) {
        let Some(arrow) = self.arrows.get(&*message.id).map(|it| &mut self.plan.arrows[*it]) else {
            return;
        };
        (arrow.ended, arrow.end) = (step, ArrowEnd::LostInTransit);
        let ends = self.line(message.from).zip(self.line(message.to));
        if let Some((from, to)) = ends.filter(|_| message.sent_step + 1 == step) {
            let word = say!(self.options.language, "lost", "丢失");
            self.plan.length -= 3.0;
            self.put_next(
                self.measure(&word, TextKind::Loss, step, TEXT_WIDTH),
                from + (to - from) * 0.6,
            );
        }
    }
}
