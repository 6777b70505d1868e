//! Lamport's space-time diagram: a line per process and an arrow per message, with time running to
//! the right.

use super::camera::Camera;
use super::clocks::Timestamps;
use super::cut::Cut;
use super::layout::{Fate, Layout, Run, Way};
use super::shape::{
    Anchor, Form, Point, Shape, aside, bar, between, cross, diamond, direction, head, jagged,
    lowered, short_of, square, triangle, value_form, zigzag,
};
use super::story::{Cone, Relation};
use super::style::{Role, Tone};
use super::words::on_badge;
use super::wrap::width;
use bivalent_wire::{Axis, EventKind, EventView, Turn};
use std::collections::BTreeMap;

/// The font size of process names.
const NAME: f64 = 13.0;

/// The font size of small labels.
pub const SMALL: f64 = 11.0;

/// The amplitude of the zigzag that marks Byzantine processes and forged messages.
const TEETH: f64 = 2.4;

/// The minimum row height at which timestamps are drawn.
const STAMPED: f64 = 20.0;

/// The placeholder for a hidden timestamp.
const HIDDEN: &str = "?";

/// The minimum distance between two axis labels.
const APART: f64 = 76.0;

/// The highlights and optional layers of a space-time diagram.
#[derive(Clone, Copy, Debug, Default)]
pub struct Marks<'a> {
    /// The event under the pointer, with its causal past and future.
    pub cone: Option<&'a Cone>,
    /// The steps highlighted as evidence for a verdict.
    pub lit: &'a [u32],
    /// The ID of the selected message.
    pub chosen: Option<&'a str>,
    /// The preview of the arrow that is being dragged.
    pub ghost: Option<&'a Ghost>,
    /// The timestamps of the selected clocks.
    pub clocks: Option<&'a Timestamps>,
    /// True if timestamps are hidden, except at the event under the pointer.
    pub hides: bool,
    /// A cut through the run.
    pub cut: Option<&'a Cut>,
    /// True to mark the current step. False for a picture that ends there.
    pub present: bool,
}

/// The preview of an arrow that is being dragged to another arrival step.
#[derive(Clone, Debug, PartialEq)]
pub struct Ghost {
    pub message: String,
    /// The x coordinate of the arrow's tail.
    pub tail: f64,
    pub from: u32,
    pub to: u32,
    /// The x coordinate of the arrow's head.
    pub x: f64,
    /// True if the message cannot arrive there.
    pub barred: bool,
    /// A label that says what would happen, or why the move is impossible.
    pub words: String,
}

/// Draws a run as seen through `camera`. Returns the shapes in painting order.
pub fn diagram(run: Run<'_>, camera: &Camera, marks: &Marks<'_>) -> Vec<Shape> {
    let layout = Layout::new(run, camera);
    let mut drawing = Drawing { layout, marks, shapes: Vec::new() };
    drawing.barred();
    drawing.phases();
    drawing.lives();
    drawing.ways();
    drawing.events();
    drawing.timestamps();
    drawing.cut();
    drawing.ghost();
    drawing.margins();
    drawing.shapes
}

struct Drawing<'a> {
    layout: Layout<'a>,
    marks: &'a Marks<'a>,
    shapes: Vec<Shape>,
}

/// The process state that a segment of its line shows.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Being {
    Up,
    Down,
    Paused,
}

fn text(role: Role, at: Point, text: String, size: f64, anchor: Anchor) -> Shape {
    let form = Form::Text { at, text, size, anchor, bold: false };
    Shape { role, tone: Tone::Plain, form }
}

impl<'a> Drawing<'a> {
    fn add(&mut self, role: Role, form: Form) {
        self.shapes.push(Shape { role, tone: Tone::Plain, form });
    }

    fn camera(&self) -> &'a Camera {
        self.layout.camera
    }

    /// Returns the y coordinate of the bottom of the plot area.
    fn floor(&self) -> f64 {
        self.camera().size.1 - self.camera().margins.below
    }

    /// Returns the x coordinate of the left edge of the plot area.
    fn left(&self) -> f64 {
        self.camera().margins.names
    }

    fn right(&self) -> f64 {
        self.camera().size.0
    }

    /// Returns the tone of an event or message that spans the given steps.
    fn tone(&self, began: u32, ended: u32) -> Tone {
        let Some(cone) = self.marks.cone else {
            let is_later = self.marks.present && ended > self.layout.run.view.step;
            return if is_later { Tone::Later } else { Tone::Plain };
        };
        match (cone.of(began), cone.of(ended)) {
            (Relation::Same, Relation::Same) => Tone::Plain,
            (Relation::Past, Relation::Past | Relation::Same) => Tone::Past,
            (Relation::Future | Relation::Same, Relation::Future) => Tone::Future,
            _ => Tone::Apart,
        }
    }

    /// Divides the run into phases by message kind, as figures in papers do. A phase begins with
    /// the first message of the next kind.
    fn phases(&mut self) {
        let (layout, kinds) = (self.layout, &self.layout.run.view.kinds);
        // Thumbnails have neither an axis nor phases.
        if layout.detail.far || self.camera().margins.below < SMALL {
            return;
        }
        let mut phases: Vec<(f64, usize)> = Vec::new();
        for event in layout.events() {
            for sent in &event.sends {
                let kind = kinds.iter().position(|(name, _)| *name == sent.kind);
                let last = phases.last().map(|(_, kind)| *kind);
                let next = last.map_or(0, |kind| kind + 1);
                let begins = kind.filter(|kind| *kind == next || (*kind == 0 && last != Some(0)));
                phases.extend(begins.map(|kind| (layout.x_of(event), kind)));
            }
        }
        if phases.len() < 2 {
            return;
        }
        let ends = phases.iter().skip(1).map(|(x, _)| *x).chain([self.right()]);
        for ((x, kind), end) in phases.iter().zip(ends.collect::<Vec<_>>()) {
            let name = &kinds[*kind].1;
            let x = (x - layout.detail.spacing * 0.5).max(self.left());
            if x + width(name, SMALL) < end {
                self.add(Role::Rule, Form::Line((x, 4.0), (x, self.floor())));
                let at = (x + 4.0, SMALL + 1.0);
                self.shapes.push(text(Role::Scale, at, name.clone(), SMALL, Anchor::Start));
            }
        }
    }

    // Process lines.

    fn lives(&mut self) {
        let rows = self.camera().rows;
        let (turns, treasons) = (self.turns(), self.treasons());
        self.cut_offs();
        let end = self.camera().x(self.layout.run.end(self.camera().axis));
        let first = self.shapes.len();
        for row in 0..rows {
            let Some(process) = self.layout.run.process_at(row) else { continue };
            let y = self.camera().y(row);
            let (mut from, mut being) = (self.camera().x(0.0), Being::Up);
            for (x, next) in turns.get(&process).into_iter().flatten() {
                self.life(being, from, *x, y);
                (from, being) = (*x, *next);
            }
            self.life(being, from, end, y);
            if let Some(since) = treasons.get(&process) {
                let (from, to) = (since.max(self.left()), end.min(self.right()));
                if to > from {
                    let teeth = zigzag((from, y), (to, y), TEETH);
                    teeth.into_iter().for_each(|tooth| self.add(Role::Treason, tooth));
                }
            }
            if self.marks.present {
                self.stretch(Role::Unknown, end, self.right(), y);
            }
        }
        // Group shapes of the same style, so that they are drawn in one batch.
        self.shapes[first..].sort_by_key(|shape| shape.role);
    }

    /// Returns the x coordinates at which each process crashed, recovered, paused or resumed.
    fn turns(&self) -> BTreeMap<u32, Vec<(f64, Being)>> {
        let mut turns: BTreeMap<u32, Vec<(f64, Being)>> = BTreeMap::new();
        for event in self.turning() {
            let being = match event.turn {
                Some(Turn::Crash) => Being::Down,
                Some(Turn::Pause) => Being::Paused,
                Some(_) => Being::Up,
                None => continue,
            };
            if let Some(process) = event.process {
                turns.entry(process).or_default().push((self.layout.x_of(event), being));
            }
        }
        turns
    }

    /// Returns the x coordinate at which each Byzantine process became Byzantine.
    fn treasons(&self) -> BTreeMap<u32, f64> {
        let mut since = BTreeMap::new();
        for event in self.turning() {
            for process in &event.turned {
                since.entry(*process).or_insert(self.layout.x_of(event));
            }
        }
        since
    }

    /// Returns the events that change a process's status, make it Byzantine or change a partition.
    fn turning(&self) -> impl Iterator<Item = &'a EventView> {
        let story = self.layout.run.story;
        let steps = story.chunks().flat_map(|(_, chunk)| &chunk.turns);
        steps.filter_map(|step| story.get(step)).map(|event| &**event)
    }

    fn life(&mut self, being: Being, from: f64, to: f64, y: f64) {
        match being {
            Being::Up => self.stretch(Role::Life, from, to, y),
            Being::Down => self.stretch(Role::Death, from, to, y),
            Being::Paused => {
                self.stretch(Role::Life, from, to, y);
                self.stretch(Role::Pause, from, to, y);
            }
        }
    }

    fn stretch(&mut self, role: Role, from: f64, to: f64, y: f64) {
        let (from, to) = (from.max(self.left() - 10.0), to.min(self.right() + 10.0));
        if to > from {
            self.add(role, Form::Line((from, y), (to, y)));
        }
    }

    /// Shades the rows of partitioned processes for the duration of the partition.
    fn cut_offs(&mut self) {
        let end = self.camera().x(self.layout.run.end(self.camera().axis));
        let mut since: BTreeMap<u32, f64> = BTreeMap::new();
        let mut spans = Vec::new();
        for event in self.turning() {
            let Some(group) = &event.cut_off else { continue };
            let x = self.layout.x_of(event);
            if group.is_empty() {
                spans.extend(std::mem::take(&mut since).into_iter().map(|(p, from)| (p, from, x)));
            } else {
                for process in group {
                    since.entry(*process).or_insert(x);
                }
            }
        }
        spans.extend(since.into_iter().map(|(process, from)| (process, from, end)));
        for (process, from, to) in spans {
            let (from, to) = (from.max(self.left()), to.min(self.right()));
            let Some(y) = self.layout.y(process).filter(|_| to > from) else { continue };
            let high = self.camera().row;
            self.add(Role::CutOff, Form::Box((from, y - high * 0.42), (to - from, high * 0.84)));
        }
    }

    // Messages.

    fn ways(&mut self) {
        let detail = self.layout.detail;
        let near = self.marks.cone.map(|cone| cone.step);
        let mut ways = Vec::new();
        for way in self.layout.ways() {
            let is_chosen = self.marks.chosen == Some(way.id);
            let touches = near == Some(way.sent) || near == Some(way.ended) || is_chosen;
            if touches || way.ended % detail.thin == 0 {
                let is_carried = self.marks.ghost.is_some_and(|ghost| ghost.message == way.id);
                let tone = if is_carried { Tone::Apart } else { self.tone(way.sent, way.ended) };
                self.way(&way, tone, is_chosen, &mut ways);
            }
        }
        ways.sort_by_key(|shape: &Shape| (shape.tone, shape.role));
        self.shapes.append(&mut ways);
    }

    fn way(&self, way: &Way<'_>, tone: Tone, is_chosen: bool, to: &mut Vec<Shape>) {
        let detail = self.layout.detail;
        let mut add = |role, form| to.push(Shape { role, tone, form });
        let (from, lost) = (way.from, matches!(way.fate, Fate::LostThere | Fate::LostHere));
        let gap = match way.fate {
            Fate::Arrives => detail.dot + 1.0,
            Fate::LostThere => detail.dot + 5.0,
            _ => 0.0,
        };
        let end = short_of(from, way.to, gap);
        if is_chosen {
            add(Role::Chosen, Form::Line(from, end));
            add(Role::Chosen, Form::Circle(way.to, detail.dot + 7.0));
        }
        if detail.far && !is_chosen {
            add(Role::Thread, Form::Line(from, way.to));
            return;
        }
        let role = if matches!(way.fate, Fate::UnderWay(_)) { Role::UnderWay } else { Role::Arrow };
        // End the line inside the arrowhead, so that it does not blunt the tip.
        let neck = if lost { end } else { short_of(from, end, detail.head * 0.6) };
        if way.forged {
            zigzag(from, neck, TEETH * 0.75).into_iter().for_each(|tooth| add(role, tooth));
        } else if way.is_copy() {
            add(role, aside(from, neck, 1.6));
            add(role, aside(from, neck, -1.6));
        } else {
            add(role, Form::Line(from, neck));
        }
        if lost {
            add(Role::Loss, bar(from, end, detail.head * 0.7));
        } else {
            add(Role::Head, head(from, end, detail.head));
        }
        if way.fate == Fate::UnderWay(true) {
            add(Role::Clasp, clasp(from, end, detail.head));
        }
        if let Some(mark) = way.mark.filter(|_| detail.spacing >= 14.0) {
            let at = between(from, end, 0.5);
            to.push(Shape { role: Role::Value(mark), tone, form: value_form(mark, at, 3.6) });
        }
    }

    // Events.

    fn events(&mut self) {
        if self.marks.present {
            let (x, floor) = (self.layout.present(), self.floor());
            self.add(Role::Cursor, Form::Line((x, 4.0), (x, floor)));
        }
        if self.layout.detail.far {
            self.ticks();
        } else {
            self.dots();
        }
        self.badges();
        self.rings();
    }

    /// Draws events as ticks when zoomed out. Events less than a pixel apart merge.
    fn ticks(&mut self) {
        let mut ticks: BTreeMap<(Tone, u64), Vec<(f64, f64)>> = BTreeMap::new();
        for event in self.layout.events().filter(|event| is_drawn(event)) {
            let (x, y) = self.layout.point(event);
            let spans = ticks.entry((self.tone(event.step, event.step), y.to_bits())).or_default();
            match spans.last_mut() {
                Some((_, end)) if x - *end < 1.0 => *end = end.max(x),
                _ => spans.push((x, x)),
            }
        }
        let high = (self.camera().row * 0.26).min(7.0);
        for ((tone, y), spans) in ticks {
            let y = f64::from_bits(y);
            for (from, to) in spans {
                let (corner, sides) = ((from - 0.5, y - high * 0.5), (to - from + 1.0, high));
                self.shapes.push(Shape { role: Role::Tick, tone, form: Form::Box(corner, sides) });
            }
        }
    }

    fn dots(&mut self) {
        let mut dots = Vec::new();
        for event in self.layout.events() {
            let tone = self.tone(event.step, event.step);
            let mut add = |role, form| dots.push(Shape { role, tone, form });
            if event.kind == EventKind::Start {
                let (x, high) = (self.layout.x_of(event), self.layout.detail.dot * 1.6);
                for row in 0..self.camera().rows {
                    let y = self.camera().y(row);
                    add(Role::Cross, Form::Line((x, y - high), (x, y + high)));
                }
            } else {
                let at = self.layout.point(event);
                face(event, at, self.layout.detail.dot, &mut add);
            }
        }
        dots.sort_by_key(|shape| (shape.tone, shape.role));
        self.shapes.append(&mut dots);
    }

    /// Draws badges for decisions at any zoom, and for proposals when zoomed in.
    fn badges(&mut self) {
        let detail = self.layout.detail;
        let radius = (detail.spacing * 0.45).clamp(3.2, 8.0).min(self.camera().row * 0.26);
        let mut badges = Vec::new();
        for event in self.layout.events() {
            // The start step has no badge, because several processes may propose in it.
            let proposed = event.proposed.filter(|_| !detail.far && event.process.is_some());
            let value = event.decided.or(proposed);
            let Some(value) = value else { continue };
            let (at, tone) = (self.layout.point(event), self.tone(event.step, event.step));
            let decided = event.decided.is_some();
            badge(
                (value, on_badge(&self.layout.run.view.values, value)),
                at,
                if decided { radius } else { radius * 0.8 },
                decided,
                &mut |role, form| {
                    badges.push(Shape { role, tone, form });
                },
            );
        }
        badges.sort_by_key(|shape| shape.tone);
        self.shapes.append(&mut badges);
    }

    /// Draws rings around the hovered event, the current event and the witnesses of a verdict.
    fn rings(&mut self) {
        let radius = self.layout.detail.dot + 5.0;
        let now = self.marks.present.then_some(self.layout.run.view.step);
        let pointed = self.marks.cone.map(|cone| cone.step);
        let lit = self.marks.lit.iter().map(|step| (Role::Witness, *step, radius + 1.5));
        let rings = now.iter().chain(&pointed).map(|step| (Role::Pointed, *step, radius));
        for (role, step, radius) in lit.chain(rings).collect::<Vec<_>>() {
            let event =
                self.layout.run.story.get(&step).filter(|event| event.kind != EventKind::Start);
            if let Some(event) = event {
                let large = event.decided.map_or(0.0, |_| 6.0);
                self.add(role, Form::Circle(self.layout.point(event), radius + large));
            }
        }
    }

    /// Draws each event's timestamp, from the selected clocks or the protocol's own, on the side of
    /// the line away from its arrow.
    fn timestamps(&mut self) {
        let (layout, dot) = (self.layout, self.layout.detail.dot);
        if layout.detail.far || self.camera().row < STAMPED {
            return;
        }
        // Stay within half a row, and clear the ring of the current event if possible.
        let gap = (self.camera().row * 0.5 - dot - 8.0).clamp(2.0, 7.0);
        let pointed = self.marks.cone.map(|cone| cone.step);
        // The right edge of the last label, by line and side. If two labels overlap, the first
        // wins.
        let mut ends: BTreeMap<(u32, bool), f64> = BTreeMap::new();
        for event in layout.events() {
            let chosen = self.marks.clocks.and_then(|clocks| clocks.text(event));
            let is_chosen = chosen.is_some();
            let clock = chosen.or_else(|| event.clock.map(|clock| clock.to_string()));
            let Some((clock, process)) = clock.zip(event.process) else { continue };
            let is_hidden = self.marks.hides && pointed != Some(event.step);
            let number = if is_hidden { HIDDEN.to_owned() } else { clock };
            let (x, y) = layout.point(event);
            let half = width(&number, SMALL) * 0.5;
            let other = event.received.as_ref().map(|passage| passage.from);
            let other = other.or_else(|| event.sends.first().map(|passage| passage.to));
            let is_arrow_above =
                other.and_then(|other| layout.y(other)).is_some_and(|other| other < y);
            let mut has_room = |is_below: bool| {
                // The protocol's own timestamps are short and never switch sides.
                let end = ends.entry((process, is_below && is_chosen)).or_insert(f64::MIN);
                let has_room = x - half >= *end + 2.0;
                if has_room {
                    *end = x + half;
                }
                has_room
            };
            let is_below = match has_room(is_arrow_above) {
                true => is_arrow_above,
                false if is_chosen && has_room(!is_arrow_above) => !is_arrow_above,
                false => continue,
            };
            let below = (y + dot + gap + 8.0).min(self.floor() - 2.0);
            let y = if is_below { below } else { y - dot - gap };
            let form = Form::Text {
                at: (x, y),
                text: number,
                size: SMALL,
                anchor: Anchor::Middle,
                bold: true,
            };
            self.shapes.push(Shape {
                role: Role::Label,
                tone: self.tone(event.step, event.step),
                form,
            });
        }
    }

    /// Draws the cut across all lines and marks its orphan messages.
    fn cut(&mut self) {
        let Some(cut) = self.marks.cut else { return };
        let layout = self.layout;
        for (event, passage) in cut.severed(layout.run).guilty {
            let from = layout.x(passage.sent_step).zip(layout.y(passage.from));
            let to = layout.point(event);
            from.into_iter().for_each(|from| self.add(Role::Barred, Form::Line(from, to)));
        }
        let high = self.camera().row * 0.3;
        let all = (0..self.camera().rows).filter_map(|row| layout.run.process_at(row));
        let mut last = None;
        for (x, y) in all.filter_map(|process| cut.crossing(&layout, process)) {
            let from = last.replace((x, y + high));
            from.into_iter().for_each(|from| self.add(Role::Cut, Form::Line(from, (x, y - high))));
            self.add(Role::Cut, Form::Line((x, y - high), (x, y + high)));
        }
    }

    // The dragged arrow.

    /// Shades the part of the receiver's line before the send, where the arrow cannot end.
    fn barred(&mut self) {
        // A new message that is being drawn can end anywhere.
        let Some(ghost) = self.marks.ghost.filter(|ghost| !ghost.message.is_empty()) else {
            return;
        };
        let (left, high) = (self.left(), self.camera().row);
        let Some(to) = self.layout.y(ghost.to).filter(|_| ghost.tail > left) else { return };
        let (corner, sides) = ((left, to - high * 0.42), (ghost.tail - left, high * 0.84));
        self.add(Role::BarredGround, Form::Box(corner, sides));
    }

    fn ghost(&mut self) {
        let Some(ghost) = self.marks.ghost else { return };
        let rows = self.layout.y(ghost.from).zip(self.layout.y(ghost.to));
        let Some((from, to)) = rows else { return };
        let role = if ghost.barred { Role::Barred } else { Role::Ghost };
        let (start, tip) = ((ghost.tail, from), (ghost.x, to));
        self.add(role, Form::Line(start, tip));
        if ghost.barred {
            cross(tip, 6.0).into_iter().for_each(|form| self.add(Role::Barred, form));
        } else {
            self.add(Role::Flag, head(start, tip, 10.0));
        }
        let is_low = to + 22.0 > self.floor();
        let y = if is_low || from > to { to - 12.0 } else { to + 20.0 };
        let is_right = ghost.x > self.right() - 220.0;
        let (anchor, x) =
            if is_right { (Anchor::End, ghost.x - 8.0) } else { (Anchor::Start, ghost.x + 8.0) };
        self.shapes.push(text(Role::Label, (x, y), ghost.words.clone(), 12.0, anchor));
    }

    // Margins and axis.

    fn margins(&mut self) {
        let (right, floor, bottom) = (self.right(), self.floor(), self.camera().size.1);
        self.add(Role::Ground, Form::Box((0.0, floor), (right, bottom - floor)));
        if bottom - floor > SMALL {
            self.add(Role::Rule, Form::Line((self.left(), floor), (right, floor)));
            self.scale();
        }
        if self.marks.present {
            self.flag();
        }
        self.add(Role::Ground, Form::Box((0.0, 0.0), (self.left(), bottom)));
        let size = NAME.min(self.left() * 0.42);
        if self.camera().row < size {
            return;
        }
        for (row, process) in self.layout.run.view.processes.iter().enumerate() {
            let y = self.camera().y(row);
            if y > 0.0 && y < floor {
                let at = (self.left() - size * 0.6, y + size * 0.34);
                if process.traitor {
                    let middle = (at.0 - process.name.chars().count() as f64 * size * 0.3, y);
                    self.add(Role::Treason, jagged(middle, size * 1.05));
                }
                self.shapes.push(text(Role::Name, at, process.name.clone(), size, Anchor::End));
            }
        }
    }

    fn scale(&mut self) {
        let camera = self.camera();
        let step = round_step(APART / camera.per, camera.axis);
        let (from, to) = camera.window();
        let (floor, first) = (self.floor(), (from.max(0.0) / step).ceil() as u64);
        let last = (to.min(self.layout.run.end(camera.axis)) / step).floor().max(0.0) as u64;
        for nth in first..=last.min(first + 1000) {
            let unit = nth as f64 * step;
            let x = camera.x(unit);
            self.add(Role::Rule, Form::Line((x, floor), (x, floor + 4.0)));
            let at = (x, floor + 15.0);
            let number = number(unit, camera.axis);
            self.shapes.push(text(Role::Scale, at, number, SMALL, Anchor::Middle));
        }
    }

    /// Draws the label of the current step on the axis.
    fn flag(&mut self) {
        let (x, floor) = (self.layout.present(), self.floor());
        let name = number(self.layout.run.present(self.camera().axis), self.camera().axis);
        let wide = name.chars().count() as f64 * 6.6 + 10.0;
        let left = x - wide * 0.5;
        if left + wide < self.left() || left > self.right() {
            return;
        }
        self.add(Role::Flag, Form::Box((left, floor + 2.0), (wide, 17.0)));
        let at = (x, floor + 15.0);
        self.shapes.push(text(Role::FlagText, at, name, SMALL, Anchor::Middle));
    }
}

/// Returns the bar in front of the arrow of a held message.
fn clasp(from: Point, end: Point, size: f64) -> Form {
    let (ux, uy) = direction(from, end);
    let (out, side) = (size * 0.5, size * 0.8);
    let tip = (end.0 + ux * out, end.1 + uy * out);
    bar(from, tip, side)
}

/// True if the event has a mark on a process line. Idle steps and the start have none.
fn is_drawn(event: &EventView) -> bool {
    !matches!(event.kind, EventKind::Idle | EventKind::Start)
}

/// Draws the symbol of an event, which depends on its kind.
fn face(event: &EventView, at: Point, radius: f64, add: &mut impl FnMut(Role, Form)) {
    match (event.turn, event.kind) {
        (Some(Turn::Crash), _) => {
            cross(at, radius * 1.25).into_iter().for_each(|form| add(Role::Cross, form));
        }
        (Some(Turn::Recover), _) => add(Role::Dot, triangle(at, radius)),
        (_, EventKind::Idle) => {}
        (_, EventKind::Refused) => add(Role::Hollow, square(at, radius)),
        (_, EventKind::Act) => add(Role::Dot, square(at, radius)),
        (_, EventKind::Timer | EventKind::Choose) => add(Role::Dot, diamond(at, radius)),
        // The bar at the end of its arrow already shows the loss.
        (_, EventKind::Lost) => add(Role::Dot, Form::Circle(at, radius * 0.4)),
        _ if event.ignored.is_some() => add(Role::Hollow, Form::Circle(at, radius * 0.9)),
        _ => add(Role::Dot, Form::Circle(at, radius)),
    }
}

/// Draws a value's badge. `double` adds the ring that marks a decision.
fn badge(
    (value, text): (u32, String),
    at: Point,
    radius: f64,
    double: bool,
    add: &mut impl FnMut(Role, Form),
) {
    if double {
        add(Role::Ring, value_form(value, at, radius * 1.45));
    }
    add(Role::Value(value), value_form(value, at, radius));
    if radius >= 6.0 {
        let form = Form::Text {
            at: (at.0, at.1 + lowered(value, radius)),
            text,
            size: radius * 1.3,
            anchor: Anchor::Middle,
            bold: true,
        };
        add(Role::Number(value), form);
    }
}

/// Returns the smallest round tick interval that is at least `least` units.
fn round_step(least: f64, axis: Axis) -> f64 {
    let smallest = if axis == Axis::Time { 100.0 } else { 1.0 };
    let mut step: f64 = smallest;
    for factor in [2.0, 2.5, 2.0].into_iter().cycle() {
        if step >= least || step > 1e15 {
            break;
        }
        // 1, 2, 5, 10, 20, 50, ...
        step *= factor;
    }
    step
}

/// Formats an axis position compactly.
fn number(unit: f64, axis: Axis) -> String {
    if axis != Axis::Time {
        return format!("{}", unit.round() as i64);
    }
    // Truncate instead of rounding, as everywhere else that a time is displayed.
    let tenths = unit.round() as i64 / 100;
    match (tenths / 10, tenths % 10) {
        (ms, 0) => format!("{ms} ms"),
        (ms, tenth) => format!("{ms}.{tenth} ms"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_axis_counts_in_round_numbers() {
        let steps: Vec<f64> = [0.3, 1.5, 3.0, 7.0, 11.0, 49.0, 51.0]
            .map(|least| round_step(least, Axis::Order))
            .into();
        assert_eq!(steps, [1.0, 2.0, 5.0, 10.0, 20.0, 50.0, 100.0]);
        assert_eq!(number(1500.0, Axis::Time), "1.5 ms");
        assert_eq!(number(20_000.0, Axis::Time), "20 ms");
        assert_eq!(number(255_381.0, Axis::Time), "255.3 ms");
        assert_eq!(number(41.0, Axis::Lamport), "41");
    }
}
