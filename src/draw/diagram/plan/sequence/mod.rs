//! Arranges a trace in the order of its text. Each text has its own stretch of time, so none is
//! left out or covered.

mod blocks;
mod late_arrows;
mod lifelines;
mod notes;

use super::select::{arrow, main_label};
use super::{DiagramPlan, PlanArrow, PlanNode, PlanOptions, STUB_LENGTH};
use crate::diagram::layout::{ArrowEnd, DiagramInput};
use crate::diagram::words::{Words, longest_word};
use crate::scene::geometry::{Point, Rect, Size};
use crate::scene::text::text_width;
use bivalent_wire::view::trace::{ArrowHead, NoteForm, SectionKind, Tint, TraceSection};
use bivalent_wire::{EventLabel, EventMessage, EventView, LabelTone, say};
use blocks::Block;
use late_arrows::MovableText;
use std::collections::BTreeMap;

const FONT_SIZE: f64 = 12.0;
/// The font size between lines that are far apart, and their least distance.
const LARGE_FONT_SIZE: f64 = 14.0;
const LARGE_FONT_SPAN: f64 = 280.0;
/// The least distance along time between two things.
const GAP: f64 = 5.0;
/// The position at which a plan begins.
const START: f64 = -2.0 * GAP;
/// The width that a text may take even if its lines are closer.
const TEXT_WIDTH: f64 = 210.0;
/// The distance between two lines from which the text of a message is wrapped to fit between them.
const ROOMY_SPAN: f64 = 110.0;
/// The distance that such a text keeps from both lines, which clears their activation bars.
const LINE_CLEARANCE: f64 = 9.0;
/// The distance along time between the ends of an arrow that is not delayed.
const SLANT: f64 = 7.0;
const NUMBER_FONT_SIZE: f64 = 10.0;
const NUMBER_RADIUS: f64 = 8.0;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TextKind {
    Message,
    Loss,
    Note,
    /// The first word of a block, such as `loop`.
    Keyword,
    /// The words after it.
    Heading,
    /// The number of an arrow, which covers the dot of its sender.
    Number,
    /// The name of a participant where it is created.
    Name,
}

/// A text of a trace. Its area is measured along time, and across from the edge of the first row.
#[derive(Clone, Debug, PartialEq)]
pub struct PlanText {
    pub(crate) words: Words,
    pub area: Rect,
    pub kind: TextKind,
    pub step: u32,
    /// The shades behind the text, the outermost first.
    pub shades: Vec<Tint>,
}

/// An arrow that returns to its sender.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct LoopArrow {
    pub head: ArrowHead,
    pub is_dashed: bool,
    /// 1 if it points towards the next line, and -1 if towards the previous.
    pub side: f64,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Mark {
    Frame,
    Divider,
    Shade(Tint),
    Activation,
    Loop(LoopArrow),
    /// The start of this process's line.
    Creation(u32),
    Destruction(u32),
}

/// A part of a trace that has no text. Its area is measured like that of a [`PlanText`].
#[derive(Clone, Debug, PartialEq)]
pub struct PlanMark {
    pub mark: Mark,
    pub area: Rect,
    pub step: u32,
}

struct Arranger<'a> {
    run: DiagramInput<'a>,
    options: PlanOptions<'a>,
    plan: DiagramPlan,
    /// The index of each message's arrow.
    arrows: BTreeMap<&'a str, usize>,
    blocks: Vec<Block>,
    /// The indexes of the marks of each process's open activations.
    activations: Vec<Vec<usize>>,
    /// The index of the first node of the latest arrow. An activation begins or ends at such a node.
    latest_arrow: usize,
    /// The texts of messages, which may move aside for a late arrow.
    movable_texts: Vec<MovableText>,
}

pub fn arrange<'a>(
    run: DiagramInput<'a>,
    events: &[&'a EventView],
    options: PlanOptions<'a>,
) -> DiagramPlan {
    let mut arranger = Arranger {
        run,
        options,
        plan: DiagramPlan::default(),
        arrows: BTreeMap::new(),
        blocks: Vec::new(),
        activations: vec![Vec::new(); run.view.processes.len()],
        latest_arrow: 0,
        movable_texts: Vec::new(),
    };
    let outline = &run.view.outline;
    let first = *run.cache.planned_steps.start();
    let mut sections = outline.sections.iter().peekable();
    // Blocks and activations that begin before the plan may still be open.
    while let Some(section) = sections.next_if(|section| section.after + 1 < first) {
        arranger.section(&TraceSection { text: String::new(), ..*section }, first);
    }
    arranger.forget_length();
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
    while arranger.close_block() {}
    arranger.end_activations();
    arranger.move_texts_off_late_arrows();
    let matters = |it: &PlanMark| it.area.max.x > START || matches!(it.mark, Mark::Destruction(_));
    arranger.plan.marks.retain(matters);
    arranger.plan.end_bands_before(u32::MAX, options.bands);
    arranger.plan
}

impl<'a> Arranger<'a> {
    /// Moves all marks so far to the start of the plan, and drops their texts.
    fn forget_length(&mut self) {
        self.plan.length = START;
        self.plan.texts.clear();
        for PlanMark { area, .. } in &mut self.plan.marks {
            (area.min.x, area.max.x) = (START, START);
        }
    }

    /// Adds a mark, and returns its index.
    fn mark(&mut self, mark: Mark, area: Rect, step: u32) -> usize {
        self.plan.marks.push(PlanMark { mark, area, step });
        self.plan.marks.len() - 1
    }

    fn line(&self, process: u32) -> Option<f64> {
        Some((self.run.row(process)? as f64 + 0.5) * self.options.row_height)
    }

    /// Returns the size of the picture across the lines.
    fn breadth(&self) -> f64 {
        self.run.cache.rows() as f64 * self.options.row_height
    }

    /// Takes the next stretch of time, and returns its middle.
    fn take(&mut self, half: f64) -> f64 {
        self.plan.length += GAP + 2.0 * half;
        self.plan.length - half
    }

    /// Wraps a text, around the origin. If time runs down, it aims at `width`.
    fn measure(&self, text: &str, kind: TextKind, step: u32, width: f64) -> PlanText {
        let time = self.options.time;
        let is_roomy = time.is_down()
            && self.options.row_height >= LARGE_FONT_SPAN
            && !self.run.view.outline.is_log;
        let size = if is_roomy { LARGE_FONT_SIZE } else { FONT_SIZE };
        let padding = match kind {
            TextKind::Note | TextKind::Name => Size::new(7.0, 4.0),
            TextKind::Keyword => Size::new(5.0, 1.0),
            _ => Size::new(2.0, 0.0),
        };
        let is_bold = matches!(kind, TextKind::Keyword | TextKind::Loss);
        // A text grows wider before it breaks a word or takes more than a few lines.
        let longest_line = text.lines().map(|line| text_width(line, size)).fold(0.0, f64::max);
        let is_wrapped_by_author = text.contains('\n') && longest_line < self.breadth() / 2.0;
        let line = if is_wrapped_by_author { longest_line * 1.1 } else { longest_line / 2.5 };
        let least = longest_word(text, size, is_bold).max(line);
        let width = match time.is_down() {
            true if kind == TextKind::Heading => width,
            true => width.max(least + 2.0 * padding.width).min(self.breadth() - 2.0 * self.inset()),
            false => TEXT_WIDTH,
        };
        let words = Words::within(text, size, is_bold, width - 2.0 * padding.width);
        let half = Size::new(words.half.width + padding.width, words.half.height + padding.height)
            .turned(time);
        PlanText { words, area: Rect::around(Point::ZERO, half), kind, step, shades: self.shades() }
    }

    /// Adds a text as near to `across` as the edges allow.
    fn put(&mut self, text: PlanText, position: f64, across: f64) {
        let reach = text.area.max.y + self.inset();
        let centre = Point::new(position, across.min(self.breadth() - reach).max(reach));
        let area = text.area.translated_by(centre);
        self.enclose(area.min.y, area.max.y);
        self.plan.texts.push(PlanText { area, ..text });
    }

    fn put_next(&mut self, text: PlanText, across: f64) {
        let position = self.take(text.area.max.x);
        self.put(text, position, across);
    }

    /// Adds a section that precedes `step`.
    fn section(&mut self, TraceSection { kind, text, after }: &TraceSection, step: u32) {
        match *kind {
            SectionKind::Activate(process) => return self.activate(process, *after),
            SectionKind::Deactivate(process) => return self.deactivate(process),
            SectionKind::Create(process) => self.create(process, *after),
            SectionKind::Destroy(process) => self.destroy(process, *after),
            SectionKind::Note(first, last) => self.spanning_note(first..=last, text, step),
            SectionKind::Open => self.open_block(Mark::Frame, text, step),
            SectionKind::Shade(tint) => self.open_block(Mark::Shade(tint), text, step),
            SectionKind::Branch => self.begin_branch(Mark::Divider, text, step),
            SectionKind::Close => _ = self.close_block(),
        }
        self.latest_arrow = self.plan.nodes.len();
    }

    fn number_of(&self, message: &EventMessage) -> Option<&'a str> {
        self.run.view.outline.arrow(&message.id)?.number.as_deref()
    }

    /// Returns the badge of a number, around the origin.
    fn badge(&self, number: &str, step: u32) -> PlanText {
        let words = Words::line(number, NUMBER_FONT_SIZE, false);
        let half = Size::new((words.half.width + 1.5).max(NUMBER_RADIUS), NUMBER_RADIUS)
            .turned(self.options.time);
        let area = Rect::around(Point::ZERO, half);
        PlanText { words, area, kind: TextKind::Number, step, shades: Vec::new() }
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
        let label =
            self.options.clocks.label(run.events, event, fault, self.options.timestamp_name());
        let label = label.map(|label| EventLabel { note: None, ..label });
        let mut node = PlanNode { step: event.step, process, label, ..PlanNode::default() };
        node.measure(run, self.options);
        let form = run.view.outline.note(event.step).filter(|_| sends.is_empty());
        let number = match (form, &sends[..]) {
            (Some(NoteForm::Arrow(style)), _) => style.number.as_deref(),
            (_, [only]) => self.number_of(only),
            _ => None,
        };
        // A timestamp takes the place of the badge, and the number then leads the text.
        let badge =
            number.filter(|_| node.label.is_none()).map(|number| self.badge(number, event.step));
        if let Some(PlanText { area, .. }) = &badge {
            node.half = area.size().scaled_by(0.5);
        }
        let has_badge = badge.is_some();
        let incoming = event.received.as_ref().and_then(|it| self.arrows.get(&*it.id).copied());
        let arriving = next.and_then(|it| it.received.as_ref());
        // A text stands above its arrow, unless another arrow or a note is in the way.
        let texts_lead = self.options.time.is_down() && incoming.is_none() && note.is_none();
        if texts_lead && !sends.is_empty() {
            self.message_texts(&sends, line, arriving, has_badge);
            // Beside its sender, a text can come closer to the arrow.
            let own = self.plan.texts.last().filter(|text| text.step == event.step);
            let offset = own.map(|it| it.area.distance_to(Point::new(it.area.max.x, line)));
            let is_beside = offset.is_some_and(|offset| offset > node.half.height);
            self.plan.length -= match node.label {
                Some(_) => 2.0,
                None if is_beside => GAP + node.half.width - 2.0,
                None => GAP,
            };
        }
        let index = self.plan.nodes.len();
        let is_late = incoming.is_some_and(|it| self.plan.arrows[it].from + 1 < index);
        let is_bare = note.is_none() && node.label.is_none();
        if is_late {
            // A late arrow is steep, and must clear the arrowhead before it.
            self.plan.length += 4.0 * GAP;
            self.label_late_copy(event, line);
        } else if incoming.is_some() && self.options.time.is_down() && is_bare {
            self.flatten_arrow(&node);
        }
        if incoming.is_none() || is_late {
            self.latest_arrow = index;
        }
        // A note goes on the side that no arrow uses.
        let other = event.received.as_ref().map(|it| it.from).or(sends.first().map(|it| it.to));
        let other_line = other.and_then(|other| self.line(other));
        node.position = match form {
            Some(NoteForm::Arrow(style)) => {
                let text = numbered(number.filter(|_| !has_badge), note.unwrap_or_default());
                self.returning_arrow(&node, line, style, &text)
            }
            _ => self.noted_event(&node, line, note, form, other_line),
        };
        if form.is_some() {
            self.latest_arrow = index + 1;
        }
        if let Some(badge) = badge {
            let area = badge.area.translated_by(Point::new(node.position, line));
            self.plan.texts.push(PlanText { area, ..badge });
        }
        let area = node.area(Point::new(node.position, line)).grown_by(2.0 * GAP);
        self.enclose(area.min.y, area.max.y);
        self.plan.nodes.push(node);
        if !texts_lead {
            self.message_texts(&sends, line, arriving, has_badge);
        }
        if let Some(arrow) = incoming.map(|it| &mut self.plan.arrows[it]) {
            (arrow.to, arrow.ended, arrow.end) = (Some(index), event.step, ArrowEnd::Arrives);
        }
        if !sends.is_empty() && arriving.is_none() {
            self.plan.length =
                self.plan.length.max(self.plan.nodes[index].position + STUB_LENGTH + GAP);
        }
        for message in sends {
            let target = self.line(message.to).unwrap_or(line);
            self.enclose(target - 2.0 * GAP, target + 2.0 * GAP);
            self.arrows.insert(&message.id, self.plan.arrows.len());
            let open = arrow(message, index, event.step, ArrowEnd::InTransit(false));
            self.plan.arrows.push(PlanArrow { text: None, ..open });
        }
    }

    /// Brings a delivery as near to its send as it can be, so that the arrow stays close to its text.
    fn flatten_arrow(&mut self, delivery: &PlanNode) {
        let Some(send) = self.plan.nodes.last() else { return };
        let is_adjacent = self.plan.length < send.position + send.half.width + 1.0;
        if is_adjacent && send.label.is_none() {
            self.plan.length = send.position + SLANT - GAP - delivery.half.width;
        }
    }

    /// Adds the texts of an event's messages, once for each multicast.
    fn message_texts(
        &mut self,
        sends: &[&EventMessage],
        from: f64,
        arriving: Option<&EventMessage>,
        has_badge: bool,
    ) {
        for alike in sends.chunk_by(|a, b| a.label.text == b.label.text) {
            let EventMessage { id, to, label, sent_step, .. } = alike[0];
            let numbers: Vec<&str> =
                alike.iter().filter_map(|message| self.number_of(message)).collect();
            let numbers = (!has_badge && !numbers.is_empty()).then(|| numbers.join(", "));
            let text = numbered(numbers.as_deref(), label.text.as_deref().unwrap_or_default());
            let Some(to) = self.line(*to).filter(|_| !text.is_empty()) else {
                self.plan.length += 2.0 * GAP;
                continue;
            };
            let span = (to - from).abs();
            let text = self.measure(&text, TextKind::Message, *sent_step, text_room(span));
            self.plan.length += GAP;
            // The text of a delayed message stays near its sender.
            let is_direct = arriving.is_some_and(|it| it.id == *id);
            let offset =
                if is_direct { span / 2.0 } else { (text.area.max.y + 8.0).min(span / 2.0) };
            self.put_next(text, from + offset.copysign(to - from));
            self.movable_texts.push(MovableText { index: self.plan.texts.len() - 1, from, to });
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
            let text = self.measure(&word, TextKind::Loss, step, TEXT_WIDTH);
            self.put_next(text, to - (self.options.row_height / 2.0).copysign(to - from));
        }
    }
}

/// Returns the width at which the text of a message is wrapped, given the distance of its lines.
fn text_room(span: f64) -> f64 {
    if span < ROOMY_SPAN { TEXT_WIDTH * 0.75 } else { span - 2.0 * LINE_CLEARANCE }
}

fn numbered(number: Option<&str>, text: &str) -> String {
    number.map_or_else(|| text.to_owned(), |number| format!("({number}) {text}"))
}
