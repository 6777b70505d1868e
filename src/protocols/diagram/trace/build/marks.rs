//! Records the marks of a diagram: numbers, activations, shades and groups. None adds a step or a
//! participant, so they do not change the run.

use super::super::colour::split_colour;
use super::{Arrow, Builder, OpenArrow, one_line, thousandths};
use bivalent_engine::sim::MessageId;
use bivalent_wire::view::trace::{NoteForm, ParticipantGroup, SectionKind, Tint, TraceNote};
use std::collections::BTreeMap;
use std::mem::take;

/// The number 1, in the thousandths in which arrows are numbered.
const ONE: u64 = 1000;

/// The kinds of block that `end` closes.
pub enum Block {
    Frame,
    Shade,
    Group(ParticipantGroup),
}

/// A mark on the lifeline of a participant, which the text may not have introduced yet.
struct LifelineMark<'a> {
    id: &'a str,
    kind: fn(u32) -> SectionKind,
}

#[derive(Default)]
pub struct Marks<'a> {
    pub numbering: Numbering,
    of_next_arrow: Vec<LifelineMark<'a>>,
    /// The marks that take effect when a message ends.
    of_messages: BTreeMap<MessageId, Vec<LifelineMark<'a>>>,
    /// The marks that have a section, each with its index.
    placed: Vec<(usize, LifelineMark<'a>)>,
}

/// The state of `autonumber`. As in Mermaid, arrows count even while it is off.
pub struct Numbering {
    is_on: bool,
    next: u64,
    increment: u64,
}

impl Default for Numbering {
    fn default() -> Self {
        Self { is_on: false, next: ONE, increment: ONE }
    }
}

impl Numbering {
    pub fn set(&mut self, arguments: &str) {
        self.is_on = !arguments.eq_ignore_ascii_case("off");
        let mut numbers = arguments.split_whitespace().map_while(thousandths);
        if let Some(first) = numbers.next() {
            (self.next, self.increment) = (first, numbers.next().unwrap_or(ONE));
        }
    }

    /// Counts an arrow, and returns its number if that is shown.
    pub fn take(&mut self) -> Option<String> {
        let number = format!("{}.{:03}", self.next / ONE, self.next % ONE);
        self.next += self.increment;
        self.is_on.then(|| number.trim_end_matches('0').trim_end_matches('.').to_owned())
    }
}

impl<'a> Builder<'a> {
    pub(super) fn open_shade(&mut self, colour: &str) {
        self.blocks.push((self.line, Block::Shade));
        self.section(SectionKind::Shade(split_colour(colour).0.unwrap_or(Tint::Grey)), "");
    }

    pub(super) fn open_group(&mut self, heading: &str) {
        let (tint, title) = split_colour(heading);
        let empty = ParticipantGroup { title: one_line(title), tint, first: u32::MAX, last: 0 };
        self.blocks.push((self.line, Block::Group(empty)));
    }

    /// Adds a group, unless it is empty or overlaps another.
    pub(super) fn close_group(&mut self, group: ParticipantGroup) {
        let is_apart =
            |other: &ParticipantGroup| other.last < group.first || group.last < other.first;
        if group.first <= group.last && self.trace.groups.iter().all(is_apart) {
            self.trace.groups.push(group);
        }
    }

    /// Gives the next event a form, unless `@also` joins it to another or no author chose the form.
    pub(super) fn mark_next_event(&mut self, form: NoteForm) {
        if !self.joins && self.trace.log.is_none() {
            self.trace.notes.push(TraceNote { step: self.trace.last_step() + 1, form });
        }
    }

    /// Marks a lifeline after the latest step. [`Self::finish_marks`] fills in the participant.
    pub(super) fn mark(&mut self, id: &'a str, kind: fn(u32) -> SectionKind) {
        self.marks.placed.push((self.trace.sections.len(), LifelineMark { id, kind }));
        self.section(kind(0), "");
    }

    fn mark_all(&mut self, marks: Vec<LifelineMark<'a>>) {
        for LifelineMark { id, kind } in marks {
            self.mark(id, kind);
        }
    }

    pub(super) fn mark_next_arrow(&mut self, id: &'a str, kind: fn(u32) -> SectionKind) {
        self.marks.of_next_arrow.push(LifelineMark { id, kind });
    }

    /// Handles the marks of the open arrow.
    pub(super) fn mark_departure(&mut self, arrow: Arrow<'a>) {
        if let Some(id) = arrow.deactivated {
            self.mark(id, SectionKind::Deactivate);
        }
        let mut marks = take(&mut self.marks.of_next_arrow);
        marks.extend(arrow.activated.map(|id| LifelineMark { id, kind: SectionKind::Activate }));
        match self.open_arrow {
            Some(OpenArrow::Message(id)) => _ = self.marks.of_messages.insert(id, marks),
            _ => self.mark_all(marks),
        }
    }

    pub(super) fn mark_arrival(&mut self, id: MessageId) {
        let marks = self.marks.of_messages.remove(&id).unwrap_or_default();
        self.mark_all(marks);
    }

    /// Gives each mark its participant, and removes those that name none.
    pub(super) fn finish_marks(&mut self) {
        let waiting = take(&mut self.marks.of_next_arrow);
        self.mark_all(waiting);
        let mut marks = self.marks.placed.iter().peekable();
        for (index, mut section) in take(&mut self.trace.sections).into_iter().enumerate() {
            if let Some((_, mark)) = marks.next_if(|(marked, _)| *marked == index) {
                let Some(p) = self.participants.iter().position(|known| known.id == mark.id) else {
                    continue;
                };
                section.kind = (mark.kind)(p as u32);
            }
            self.trace.sections.push(section);
        }
    }
}
