//! Writes a trace anew from what its figure shows, because the figure's link contains that text.
//!
//! The source is never read here, so a comment or an unknown statement cannot get through. Hidden
//! events remain as steps without texts, so that steps and participants keep their numbers.

use super::build::Numbering;
use super::syntax::first_word;
use super::write::{TraceWriter, escape};
use super::{OTHER_KIND, Trace, TraceMessage, TraceStep, arrow};
use bivalent_engine::sim::{Action, MessageId};
use bivalent_wire::view::trace::{ArrowStyle, NoteForm, SectionKind, Tint, TraceSection};
use std::collections::{BTreeMap, BTreeSet};

/// The parts of a trace that a figure leaves out.
#[derive(Default)]
pub struct Hidden {
    pub participants: BTreeSet<u32>,
    pub kinds: Vec<String>,
    /// The text of the messages of hidden kinds. A kind is a message's first word, so it must go too.
    pub placeholder: String,
    pub start: Start,
}

/// The beginning of a figure. The texts of earlier steps are left out.
#[derive(Clone, Copy, Default)]
pub struct Start {
    /// The first step that is played.
    pub played: u32,
    /// The first step that is drawn, which may lead up to that one.
    pub drawn: u32,
    /// True if a picture shows the messages in transit, however early they were sent.
    pub shows_transit: bool,
}

impl Start {
    /// Returns the beginning that shows all that either of the two does.
    pub fn union(self, other: Self) -> Self {
        Self {
            played: self.played.min(other.played),
            drawn: self.drawn.min(other.drawn),
            shows_transit: self.shows_transit || other.shows_transit,
        }
    }
}

impl Trace {
    /// Returns the participants that take part only after step `last`.
    pub fn later_participants(&self, last: u32) -> BTreeSet<u32> {
        let (mut shown, mut later) = (BTreeSet::new(), BTreeSet::new());
        for (number, step) in (1..).zip(&self.steps) {
            let all = if number <= last { &mut shown } else { &mut later };
            all.extend(step.process.iter().chain(&step.receivers).map(|p| p.0));
        }
        for section in &self.sections {
            if let SectionKind::Note(left, right) = section.kind {
                let all = if self.precedes_end(section, last) { &mut shown } else { &mut later };
                all.extend([left, right]);
            }
        }
        &later - &shown
    }

    /// Returns a diagram of the steps up to `last`, without the `hidden` names and texts.
    pub fn shown(&self, last: u32, hidden: &Hidden) -> String {
        let mut rewriter = Rewriter::new(self, last, hidden);
        let shown = self.sections.iter().filter(|section| self.precedes_end(section, last));
        let mut sections = shown.peekable();

        for number in 0..=last.min(self.last_step()) {
            if let Some(step) = self.step(number) {
                rewriter.step(number, step);
            }
            if let Some(caption) = self.captions.get(&number)
                && number >= hidden.start.played
            {
                rewriter.writer.directive("caption", caption);
            }
            while let Some(section) = sections.next_if(|section| section.after == number) {
                rewriter.section(section);
            }
        }
        rewriter.finish()
    }

    /// Returns the messages that no picture shows, because they precede the figure's start.
    fn earlier_messages(&self, start: Start, last: u32) -> BTreeSet<MessageId> {
        let steps = (1..=last).zip(&self.steps);
        let ends: BTreeMap<MessageId, u32> = steps
            .filter_map(|(number, it)| Some((it.action.affected_message()?, number)))
            .collect();

        // The description of a step quotes the message that ends in it.
        let is_shown_later =
            |id| ends.get(id).map_or(start.shows_transit, |end| *end >= start.played);
        let earlier = self.messages.iter().filter(|(_, message)| message.sent < start.drawn);
        earlier.filter(|(id, _)| !is_shown_later(*id)).map(|(id, _)| *id).collect()
    }

    /// True if a figure that ends at step `last` draws a section. It is drawn with the next step.
    fn precedes_end(&self, section: &TraceSection, last: u32) -> bool {
        section.after < last || last >= self.last_step()
    }
}

/// An arrow, as the step that draws it and its message. An internal event has no message.
type ArrowPlace = (u32, Option<MessageId>);

struct Rewriter<'a> {
    trace: &'a Trace,
    hidden: &'a Hidden,
    earlier_messages: BTreeSet<MessageId>,
    writer: TraceWriter,
    /// The statement that declares each participant.
    declarations: Vec<String>,
    /// The number of participants that have been declared.
    declared: u32,
    /// The messages that each step sends.
    sends: BTreeMap<u32, Vec<MessageId>>,
    /// The numbers of the messages that have been written.
    numbers: BTreeMap<MessageId, usize>,
    /// The `create` and `destroy` statements, each of which precedes the arrow that it belongs to.
    lifeline_ends: BTreeMap<ArrowPlace, Vec<SectionKind>>,
    numbering: Numbering,
    open_blocks: usize,
}

impl<'a> Rewriter<'a> {
    fn new(trace: &'a Trace, last: u32, hidden: &'a Hidden) -> Self {
        let (mut names, mut types) = (trace.names.clone(), trace.participant_types.clone());
        for &p in hidden.participants.range(..names.len() as u32) {
            (names[p as usize], types[p as usize]) = (format!("p{p}"), String::new());
        }
        let writer = TraceWriter::undeclared(trace.title.as_deref().unwrap_or_default(), &names);
        let declare = |p: u32| writer.declaration(p, &names[p as usize], &types[p as usize]);
        let declarations = (0..names.len() as u32).map(declare).collect();

        let mut sends = BTreeMap::<_, Vec<_>>::new();
        for (id, message) in &trace.messages {
            sends.entry(message.sent).or_default().push(*id);
        }

        let mut lifeline_ends = BTreeMap::<_, Vec<_>>::new();
        let mut first_created = names.len() as u32;
        for section in trace.sections.iter().filter(|section| trace.precedes_end(section, last)) {
            match section.kind {
                SectionKind::Create(p) => first_created = first_created.min(p),
                SectionKind::Destroy(_) => {}
                _ => continue,
            }
            let message = trace.step(section.after).and_then(|it| it.action.affected_message());
            let step = message.map_or(section.after, |id| trace.messages[&id].sent);
            lifeline_ends.entry((step, message)).or_default().push(section.kind);
        }

        let mut rewriter = Self {
            trace,
            hidden,
            earlier_messages: trace.earlier_messages(hidden.start, last),
            writer,
            declarations,
            declared: 0,
            sends,
            numbers: BTreeMap::new(),
            lifeline_ends,
            numbering: Numbering::default(),
            open_blocks: 0,
        };
        // Mermaid refuses to create a participant that has been declared.
        let grouped = trace.groups.iter().map(|group| group.last + 1).max().unwrap_or(0);
        rewriter.declare_before(first_created.max(grouped));
        if trace.log.is_some() {
            rewriter.writer.directive("log", "");
        }
        rewriter
    }

    fn finish(mut self) -> String {
        for _ in 0..self.open_blocks {
            self.writer.line("end".to_owned());
        }
        self.declare_before(self.declarations.len() as u32);
        self.writer.finish()
    }

    fn hides(&self, p: u32) -> bool {
        self.hidden.participants.contains(&p)
    }

    /// Declares the participants below `end`, with their boxes, unless that has happened.
    fn declare_before(&mut self, end: u32) {
        let groups = &self.trace.groups;
        for p in self.declared..end {
            if let Some(group) = groups.iter().find(|group| group.first == p) {
                let is_hidden = (group.first..=group.last).all(|member| self.hides(member));
                let title = escape(if is_hidden { "" } else { &group.title });
                let colour = group.tint.map_or("transparent".to_owned(), colour);
                self.writer.line(format!("box {colour} {title}"));
            }
            self.writer.line(self.declarations[p as usize].clone());
            if groups.iter().any(|group| group.last == p) {
                self.writer.line("end".to_owned());
            }
        }
        self.declared = self.declared.max(end);
    }

    fn step(&mut self, number: u32, step: &TraceStep) {
        if !step.is_continuation {
            self.writer.end_event();
        }
        self.writer.set_time(step.time);
        self.end_lifelines((number, None));

        let p = step.process.map_or(0, |p| p.0);
        match step.action {
            Action::Deliver(id) => self.writer.deliver(self.numbers[&id], p),
            Action::Drop(id) if self.trace.messages[&id].is_crossed => {
                self.writer.lose(self.numbers[&id]);
            }
            Action::Drop(id) => self.writer.directive("drop", &format!("m{}", self.numbers[&id])),
            Action::Crash(_) | Action::Recover(..) => {
                self.declare_before(p + 1);
                self.writer.set_down(p, matches!(step.action, Action::Crash(_)));
            }
            _ => {}
        }

        // The first statement of an event determines how it is drawn.
        let sends = self.sends.remove(&number).unwrap_or_default();
        let is_drawn = number >= self.hidden.start.drawn;
        let note = if is_drawn { self.note_of(p, step, &sends) } else { String::new() };
        let notes = &self.trace.notes;
        let form = notes.binary_search_by_key(&number, |it| it.step).ok().map(|it| &notes[it].form);
        let begins_with_note = match form {
            Some(NoteForm::Arrow(_)) => step.receivers.first() != step.process.as_ref(),
            Some(_) => true,
            None => matches!(step.action, Action::Input(..)) && sends.is_empty(),
        };
        if let Some(form) = begins_with_note.then(|| form.unwrap_or(&NoteForm::Over)) {
            self.note(p, form, &note);
        }
        sends.into_iter().for_each(|id| self.send(id));
        if !begins_with_note && !note.is_empty() {
            self.note(p, &NoteForm::Over, &note);
        }
    }

    /// Returns the text that takes the place of a message's own, if it is hidden.
    fn substitute(&self, id: MessageId) -> Option<&'a str> {
        let (trace, hidden) = (self.trace, self.hidden);
        let TraceMessage { to, kind, .. } = &trace.messages[&id];
        let kind = &trace.kinds[*kind].0;
        if self.hides(id.from.0) || self.hides(to.0) {
            return Some("");
        }
        let substitute = if kind == OTHER_KIND { "" } else { &hidden.placeholder };
        hidden.kinds.contains(kind).then_some(substitute)
    }

    /// Returns the note of a step of `p`. An event with only hidden messages is not drawn.
    fn note_of(&self, p: u32, step: &TraceStep, sends: &[MessageId]) -> String {
        let messages: Vec<_> =
            sends.iter().copied().chain(step.action.affected_message()).collect();
        let has_only_hidden =
            !messages.is_empty() && messages.iter().all(|id| self.substitute(*id).is_some());
        if self.hides(p) || has_only_hidden {
            return String::new();
        }

        // The arrow of a message to oneself adds its text to the note again.
        let mut note = step.note.clone();
        for message in sends.iter().map(|id| &self.trace.messages[id]) {
            if message.to.0 == p {
                note = note.replacen(&message.text, "", 1);
            }
        }
        note.trim().to_owned()
    }

    fn note(&mut self, p: u32, form: &NoteForm, text: &str) {
        let place = match form {
            NoteForm::Arrow(style) => return self.arrow((p, p), style, false, text),
            NoteForm::Left => "left of",
            NoteForm::Over => "over",
            NoteForm::Right => "right of",
        };
        self.declare_before(p + 1);
        self.writer.continue_at(p);
        self.writer.line(format!("Note {place} {}: {}", self.writer.id(p), with_breaks(text)));
    }

    fn send(&mut self, id: MessageId) {
        let TraceMessage { to, text, style, sent, is_crossed, .. } = &self.trace.messages[&id];
        let (ends, number) = ((id.from.0, to.0), self.numbers.len() + 1);
        self.numbers.insert(id, number);

        self.end_lifelines((*sent, Some(id)));
        let is_earlier = self.earlier_messages.contains(&id);
        let text = if is_earlier { "" } else { self.substitute(id).unwrap_or(text) };
        self.arrow(ends, style, *is_crossed, text);
        self.writer.delay(number, ends);
    }

    fn arrow(&mut self, (from, to): (u32, u32), style: &ArrowStyle, is_crossed: bool, text: &str) {
        self.declare_before(from.max(to) + 1);
        if self.numbering.take() != style.number {
            let start = style.number.as_deref().unwrap_or("off");
            self.writer.line(format!("autonumber {start}"));
            self.numbering.set(start);
            self.numbering.take();
        }

        self.writer.continue_at(from);
        let (sender, receiver) = (self.writer.id(from), self.writer.id(to));
        let sign = arrow::sign(style, is_crossed);
        self.writer.line(format!("{sender}{sign}{receiver}: {}", with_breaks(text)));
    }

    fn end_lifelines(&mut self, place: ArrowPlace) {
        for kind in self.lifeline_ends.remove(&place).unwrap_or_default() {
            if let SectionKind::Create(p) = kind {
                self.declare_before(p);
                self.writer.line(format!("create {}", self.declarations[p as usize]));
                self.declared = self.declared.max(p + 1);
            } else if let SectionKind::Destroy(p) = kind {
                self.writer.line(format!("destroy {}", self.writer.id(p)));
            }
        }
    }

    fn section(&mut self, TraceSection { kind, text, after, .. }: &TraceSection) {
        let is_earlier = after + 1 < self.hidden.start.drawn;
        let line = match *kind {
            SectionKind::Note(..) if is_earlier => return,
            SectionKind::Note(left, right) if (left..=right).all(|p| self.hides(p)) => return,
            SectionKind::Note(left, right) => {
                self.declare_before(right + 1);
                let (left, right) = (self.writer.id(left), self.writer.id(right));
                format!("Note over {left},{right}: {}", with_breaks(text))
            }
            // The text of a heading begins with its keyword.
            SectionKind::Open | SectionKind::Branch if is_earlier => first_word(text).0.to_owned(),
            SectionKind::Open | SectionKind::Branch => with_breaks(text),
            SectionKind::Shade(tint) => format!("rect {}", colour(tint)),
            SectionKind::Close => "end".to_owned(),
            SectionKind::Activate(p) => format!("activate {}", self.writer.id(p)),
            SectionKind::Deactivate(p) => format!("deactivate {}", self.writer.id(p)),
            SectionKind::Create(_) | SectionKind::Destroy(_) => return,
        };
        self.writer.line(line);

        match kind {
            SectionKind::Open | SectionKind::Shade(_) => self.open_blocks += 1,
            SectionKind::Close => self.open_blocks -= 1,
            _ => {}
        }
    }
}

/// Escapes a text, and keeps its line breaks.
fn with_breaks(text: &str) -> String {
    text.split('\n').map(escape).collect::<Vec<_>>().join("<br>")
}

/// Returns a light colour with a tint.
fn colour(tint: Tint) -> String {
    match tint {
        Tint::Grey => "hsl(0, 0%, 90%)".to_owned(),
        Tint::Hue(hue) => format!("hsl({}, 60%, 90%)", usize::from(hue) * 360 / Tint::HUES),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A diagram with every kind of statement.
    const SOURCE: &str = r#"---
title: All; of #35;it
---
sequenceDiagram
    %% @caption Before the start
    box rgb(0, 0, 255) Front: end
      actor A as Ann <3
      participant B@{ "type": "database" } as 数据库：主
    end
    box Plain
      participant Idle
    end
    autonumber 10 5
    A->>+B: one<br>and a half; 100%
    %% @delay first
    loop again
      B-->>B: two
      %% @delay own
      %% @also
      Note over B: beside
      rect red
        B-xC: three; C--)A: four
      end
      %% @at 12.5
      %% @deliver first
      %% @also
      B-|\A: answer
      %% @caption It arrives.
    end
    autonumber off
    alt either
      Note left of C: five
      %% @also
      C->A: to all
      %% @delay late
      %% @also
      C-//B: to all
      create participant D as Dan
      B->>-D: six
    else or
      D<<->>A: seven
      Note over A,D: eight
      A->>A: nine
    end
    %% @deliver own
    %% @drop late
    %% @crash C
    Note over C: down
    A->>C: into the void
    %% @recover C
    destroy D
    E->>D: ten
    Note over B,E: the end"#;

    /// Describes all that is drawn of a trace up to a step.
    fn drawn(trace: &Trace, last: u32) -> Vec<String> {
        let Trace { title, names, participant_types, groups, log, .. } = trace;
        let mut all = vec![format!("{:?}", (title, names, participant_types, groups, log))];
        for it in &trace.steps[..last as usize] {
            all.push(format!("{:?}", (&it.action, it.time, &it.note, it.is_continuation)));
        }
        for (id, it) in trace.messages.iter().filter(|(_, it)| it.sent <= last) {
            all.push(format!("{:?}", (id, it.to, it.sent, &it.text, &it.style)));
        }
        let notes: Vec<_> = trace.notes.iter().filter(|note| note.step <= last).collect();
        let sections: Vec<_> = trace.sections.iter().filter(|it| it.after < last).collect();
        all.push(format!("{:?}", (notes, sections, Vec::from_iter(trace.captions.range(..=last)))));
        all
    }

    #[test]
    fn every_cut_draws_the_same_steps_and_has_no_others() {
        for source in [SOURCE, include_str!("../fencing.mmd")] {
            let whole = Trace::parse(source).expect("a diagram");
            for last in 0..=whole.last_step() {
                let text = whole.shown(last, &Hidden::default());
                let cut = Trace::parse(&text).expect(&text);
                assert_eq!(cut.last_step(), last, "{text}");
                assert_eq!(drawn(&cut, last), drawn(&whole, last), "{text}");
            }

            let text = whole.shown(u32::MAX, &Hidden::default());
            assert_eq!(Trace::parse(&text).expect(&text).sections, whole.sections, "{text}");
        }
    }

    #[test]
    fn hiding_keeps_every_step() {
        let whole = Trace::parse(SOURCE).expect("a diagram");
        let actions =
            |trace: &Trace| Vec::from_iter(trace.steps.iter().map(|it| it.action.clone()));
        let kinds = Vec::from_iter(whole.kinds.iter().map(|(kind, _)| kind.clone()));
        for p in 0..whole.names.len() as u32 {
            for kinds in [Vec::new(), kinds.clone()] {
                let start = Start { played: 3 * p, drawn: 3 * p, shows_transit: false };
                let hidden =
                    Hidden { participants: [p].into(), kinds, placeholder: "x".into(), start };
                let text = whole.shown(u32::MAX, &hidden);
                assert_eq!(actions(&Trace::parse(&text).expect(&text)), actions(&whole), "{text}");
            }
        }
    }
}
