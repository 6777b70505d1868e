//! The words of a space-time diagram: the labels of events and arrows, notes and stops.
//!
//! Words stay upright, so this module works in the coordinates of the screen.

use super::bars::{self, Bar};
use super::layout::{DiagramLayout, MessageArrow};
use super::plan::crosses;
use super::tokens::TokenText;
use super::words::{NOTE_GAP, Words, is_token};
use crate::scene::geometry::{Point, Rect, Size, lerp, turned_area};
use crate::scene::shape::{Primitive, Shape, baseline_offset, rounded_box, value_shape};
use crate::scene::styles::shapes::{SMALL_FONT_SIZE, ShapeRole, ShapeTone};
use bivalent_wire::{BarTone, EventLabel, LabelTone, Stop, StopKind};
use std::collections::BTreeMap;

/// The minimum distance between two process lines at which words are drawn.
const MIN_ROW_HEIGHT: f64 = 24.0;

/// The maximum number of broadcasts whose arrows are labelled.
const MAX_ARROW_LABELS: usize = 80;

const STOP_RADIUS: f64 = 9.0;

/// The places on an arrow at which its label is tried, the middle first.
const ARROW_SPOTS: [f64; 9] = [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.18, 0.82];

/// The distances along time by which an arrow's words move off it if it has no room for them.
const ARROW_DETOURS: [f64; 3] = [0.0, -11.0, 11.0];

/// The distances by which a remark moves away from its event if the neighbours leave no room.
const REMARK_DETOURS: [f64; 3] = [0.0, 5.0, 14.0];

/// The room on each side of a formula, in pixels. Without it, two in a row would read as one.
const FORMULA_MARGIN: f64 = 5.0;

/// With at most this many arrows, each arrow of a broadcast shows its value.
const FEW_ARROWS: usize = 6;

/// A text beside an event.
#[derive(Clone, Copy)]
pub enum Remark<'a> {
    Words(&'a str),
    /// The calculation of a timestamp, which stays on one line.
    Formula(&'a str),
}

/// An event's label at its position.
pub struct PlacedLabel<'a> {
    pub step: u32,
    pub at: Point,
    pub label: &'a EventLabel,
    pub tone: ShapeTone,
    /// True if the bar of an operation stands for the label.
    pub is_in_bar: bool,
}

/// Places words so that they do not overlap. Those that are placed first have priority.
pub struct Annotations<'a> {
    layout: DiagramLayout<'a>,
    /// The areas of the words so far.
    pub taken: Vec<Rect>,
    /// The process lines and the straight pieces of the arrows, which words avoid where they can.
    pub lines: Vec<(Point, Point)>,
    /// The dots and bars, which words cover only if there is no other place.
    pub obstacles: Vec<Rect>,
    /// The labels of events that found no room.
    dropped: Vec<String>,
    /// The remarks and the texts of arrows, each with true if it is drawn at least once.
    asides: BTreeMap<String, bool>,
    /// The crosses of lost messages, which no words cover.
    crosses: Vec<Rect>,
    /// The shapes so far: backgrounds, boxes and texts.
    layers: [Vec<Shape>; 3],
}

/// Returns the roles of a label's box and of its text.
fn label_roles(tone: LabelTone, look: Option<u32>) -> (ShapeRole, ShapeRole) {
    match (tone, look) {
        (LabelTone::Fault, _) => (ShapeRole::FaultBox, ShapeRole::Warning),
        (LabelTone::Start, Some(value)) => (ShapeRole::ValueOutline(value), ShapeRole::Name),
        (_, Some(value)) => (ShapeRole::Value(value), ShapeRole::Number(value)),
        (LabelTone::Final, None) => (ShapeRole::Name, ShapeRole::CursorLabelText),
        (LabelTone::Clock, None) => (ShapeRole::Hollow, ShapeRole::Name),
        (_, None) => (ShapeRole::NameCircle, ShapeRole::Name),
    }
}

impl<'a> Annotations<'a> {
    pub fn new(layout: DiagramLayout<'a>, arrows: &[(MessageArrow<'a>, ShapeTone)]) -> Self {
        let drawn = arrows.iter().filter(|_| Self::has_room(layout)).take(400);
        let camera = layout.camera;
        let rows = (0..camera.rows).map(|row| camera.row_to_y(row));
        let crosses = arrows.iter().filter_map(|(arrow, _)| arrow.cross());
        let crosses = crosses.map(|area| turned_area(camera.time, area)).collect();
        let lines = drawn.flat_map(|(arrow, _)| arrow.pieces());
        let lines =
            lines.chain(rows.map(|y| (Point::new(0.0, y), Point::new(camera.size.width, y))));
        let lines = lines.map(|(a, b)| (a.turned(camera.time), b.turned(camera.time))).collect();
        Self {
            layout,
            taken: Vec::new(),
            lines,
            obstacles: Vec::new(),
            dropped: Vec::new(),
            asides: BTreeMap::new(),
            crosses,
            layers: Default::default(),
        }
    }

    /// False for a thumbnail or a view that is zoomed out too far.
    fn has_room(layout: DiagramLayout<'_>) -> bool {
        let camera = layout.camera;
        !layout.detail.is_zoomed_out
            && camera.row_height >= MIN_ROW_HEIGHT
            && !camera.is_thumbnail()
    }

    /// Returns the labels that found no room, and the other texts that found it nowhere.
    pub fn dropped(&self) -> Vec<String> {
        let asides = self.asides.iter().filter(|(_, is_drawn)| !**is_drawn).map(|(text, _)| text);
        self.dropped.iter().chain(asides).cloned().collect()
    }

    /// Like [`Self::reserve`], for a remark or the text of an arrow.
    fn reserve_aside(&mut self, text: &str, areas: &mut dyn Iterator<Item = Rect>) -> Option<Rect> {
        let area = self.reserve(areas);
        *self.asides.entry(text.to_owned()).or_default() |= area.is_some();
        area
    }

    /// Reserves the first free one of `areas` for the text of a program's arrow or band.
    pub fn reserve_first(
        &mut self,
        text: &TokenText,
        areas: impl IntoIterator<Item = Rect>,
    ) -> Option<Rect> {
        let area = areas.into_iter().find_map(|area| self.reserve(&mut std::iter::once(area)));
        self.dropped.extend(area.is_none().then(|| text.plain()));
        area
    }

    /// Like [`Self::reserve_first`], for the one that the fewest arrows cross.
    pub fn reserve_clearest(&mut self, text: &TokenText, areas: [Rect; 2]) -> Option<Rect> {
        self.reserve_aside(&text.plain(), &mut areas.into_iter())
    }

    /// Writes words around the first of `centres` that has room, if any has.
    pub fn aside(
        &mut self,
        words: &Words,
        centres: impl IntoIterator<Item = Point>,
        role: ShapeRole,
        tone: ShapeTone,
    ) {
        let mut areas = centres.into_iter().map(|centre| words.area(centre));
        if let Some(area) = areas.find_map(|area| self.reserve(&mut std::iter::once(area))) {
            self.write_on_background(words, area, role, tone);
        }
    }

    /// Writes the name of a mark around the clearest of `centres`, if any has room.
    pub fn beside(&mut self, words: &Words, centres: [Point; 6], tone: ShapeTone) {
        if let Some(area) = self.reserve(&mut centres.into_iter().map(|it| words.area(it))) {
            self.write_on_background(words, area, ShapeRole::Note, tone);
        }
    }

    /// Adds shapes above the boxes so far.
    pub fn extend(&mut self, shapes: impl IntoIterator<Item = Shape>) {
        self.layers[1].extend(shapes);
    }

    pub fn into_shapes(self) -> impl Iterator<Item = Shape> {
        self.layers.into_iter().flatten()
    }

    fn add(&mut self, layer: usize, role: ShapeRole, tone: ShapeTone, form: Primitive) {
        self.layers[layer].push(Shape { role, tone, form });
    }

    fn write(&mut self, words: &Words, at: Point, role: ShapeRole, tone: ShapeTone) {
        words.centred(at).for_each(|line| self.add(2, role, tone, line));
    }

    /// Writes words on a background, which keeps lines from striking them through.
    fn write_on_background(&mut self, words: &Words, area: Rect, role: ShapeRole, tone: ShapeTone) {
        let opaque = if matches!(tone, ShapeTone::OfStep(_)) { tone } else { ShapeTone::Plain };
        self.add(0, ShapeRole::Margin, opaque, rounded_box(area.grown_by(-1.0), 3.0));
        self.write(words, area.centre(), role, tone);
    }

    /// Adds a box with a text. The background keeps lines from showing through a dimmed box.
    fn add_box(
        &mut self,
        form: Primitive,
        (words, at): (&Words, Point),
        (body, ink): (ShapeRole, ShapeRole),
        tone: ShapeTone,
    ) {
        if !matches!(tone, ShapeTone::Plain | ShapeTone::OfStep(_)) {
            self.add(0, ShapeRole::Margin, ShapeTone::Plain, form.clone());
        }
        self.add(1, body, tone, form);
        self.write(words, at, ink, tone);
    }

    fn plot(&self) -> Rect {
        let camera = self.layout.camera;
        let (Size { width, height }, margins) = (camera.size, camera.margins);
        let plot = Rect::from_edges(margins.names, 0.0, width, height - margins.below);
        turned_area(camera.time, plot)
    }

    pub fn is_free(&self, area: &Rect) -> bool {
        Self::has_room(self.layout) && !area.intersects_any(&self.taken)
    }

    fn covers_cross(&self, area: &Rect) -> bool {
        area.intersects_any(&self.crosses)
    }

    /// Reserves the free one of `areas` that the fewest arrows cross, the first among equals.
    fn reserve(&mut self, areas: &mut dyn Iterator<Item = Rect>) -> Option<Rect> {
        let plot = self.plot();
        let free = areas.filter(|area| plot.contains(area) && self.is_free(area));
        let free = free.filter(|area| !self.covers_cross(area));
        let crossings = |area: &Rect| {
            self.lines.iter().filter(|(a, b)| crosses(*a, *b, *area)).count()
                + self.taken.iter().filter(|it| it.intersects(&area.grown_by(8.0))).count()
                + 6 * self.obstacles.iter().filter(|it| it.intersects(area)).count()
        };
        let area = free.min_by_key(crossings)?;
        self.taken.push(area.grown_by(1.0));
        Some(area)
    }

    /// Draws a label on its line. Without room for the words, only its value's symbol is drawn.
    /// Returns half the size of what was drawn.
    pub fn label(&mut self, placed: &PlacedLabel<'_>, text: &str) -> Option<Size> {
        let PlacedLabel { at, label, tone, .. } = *placed;
        let camera = self.layout.camera;
        if placed.is_in_bar {
            let half =
                bars::half_thickness(BarTone::Operation, true, camera.time, camera.row_height);
            return Some(Size::new(0.0, half).turned(camera.time));
        }
        let (mut words, half) = Words::of_label(label, camera.time, camera.row_height);
        if text != label.text {
            words = Words::line(text, words.size, true);
        }
        let area = Rect::around(at, half);
        let look = self.layout.look(label.mark);
        let roles = label_roles(label.tone, look);
        // Without a plan, nothing keeps a label away from the edges.
        let is_cut =
            (self.layout.plan().is_none() || camera.scale < 1.0) && !self.plot().contains(&area);
        let is_compressed = self.layout.plan().is_some() && camera.scale < 1.0;
        let is_blocked = is_compressed && self.covers_cross(&area) || !self.is_free(&area);
        if text.is_empty() || is_cut || is_blocked {
            self.dropped.extend((!text.is_empty()).then(|| text.to_owned()));
            let value = look?;
            let room = (self.layout.detail.spacing * 0.45).min(camera.row_height * 0.26);
            let radius = room.clamp(3.2, 7.0);
            if label.tone == LabelTone::Final {
                self.add(1, ShapeRole::Ring, tone, value_shape(value, at, radius * 1.45));
            }
            self.add(1, ShapeRole::Value(value), tone, value_shape(value, at, radius));
            return Some(Size::new(radius, radius));
        }
        self.taken.push(area.grown_by(1.0));
        let size = words.size;
        let is_letter = text.chars().count() == 1 && half.width <= half.height;
        let (form, centre) = match look.filter(|_| is_letter) {
            Some(value) => {
                let down = baseline_offset(value, 10.0) - size * 0.35;
                (value_shape(value, at, 9.5), Point::new(at.x, at.y + down))
            }
            None if label.tone == LabelTone::Plain => (rounded_box(area, 5.0), at),
            None => (rounded_box(area, half.height.min(16.0)), at),
        };
        if label.tone == LabelTone::Final && label.mark.is_some() {
            let ring = rounded_box(area.grown_by(0.8), half.height.min(16.0) + 0.8);
            self.add(1, ShapeRole::Ring, tone, ring);
        }
        self.add_box(form, (&words, centre), roles, tone);
        Some(half)
    }

    /// Keeps words off an event that has no words of its own.
    pub fn keep_clear(&mut self, at: Point, radius: f64) {
        self.taken.push(Rect::square(at, radius));
    }

    /// Draws a remark above, below or beside an event, `clearance` away from its centre.
    pub fn remark(
        &mut self,
        Point { x, y }: Point,
        clearance: Size,
        remark: Remark<'_>,
        role: ShapeRole,
        tone: ShapeTone,
    ) {
        let (Remark::Words(text) | Remark::Formula(text)) = remark;
        let plot = self.plot();
        if plot.distance_to(Point::new(x, y)) > 0.0 || !Self::has_room(self.layout) {
            return;
        }
        let is_bold = role != ShapeRole::Note;
        let size = if role == ShapeRole::Label { 12.0 } else { SMALL_FONT_SIZE };
        let mut line = Words::new(text, size, is_bold, 240.0);
        let wrapped = Words::new(text, size, is_bold, line.half.width * 1.4);
        let is_down = self.layout.camera.time.is_down();
        if !is_down && matches!(remark, Remark::Formula(_)) {
            line.half.width += FORMULA_MARGIN;
        }
        let around = |words: &Words, further: f64| {
            let half = words.half.width + 2.0;
            let inside = |x: f64| x.min(plot.max.x - half - 1.0).max(plot.min.x + half + 1.0);
            let side = clearance.width + half + 4.0;
            let down = clearance.height + words.half.height + 4.0 + further;
            let shifts = [0.0, half - 6.0, 6.0 - half, half + 4.0, -4.0 - half];
            let stacked = shifts.map(|dx| {
                [Point::new(inside(x + dx), y + down), Point::new(inside(x + dx), y - down)]
            });
            let mut spots = stacked.concat();
            spots.extend([Point::new(x + side, y), Point::new(x - side, y)]);
            spots.rotate_right(if is_down { 2 } else { 0 });
            spots.into_iter().map(|at| words.area(at)).collect::<Vec<_>>()
        };
        let may_wrap = is_down && matches!(remark, Remark::Words(_));
        for further in REMARK_DETOURS {
            let straight = around(&line, further);
            let others = around(&wrapped, further).into_iter().filter(|_| may_wrap);
            let mut areas = straight.iter().copied().chain(others);
            if let Some(area) = self.reserve_aside(text, &mut areas) {
                let words = if straight.contains(&area) { &line } else { &wrapped };
                return self.write_on_background(words, area, role, tone);
            }
        }
    }

    /// Draws a note with a tip that points at the area of its event.
    pub fn point_at(&mut self, event: Rect, text: &str, role: ShapeRole, tone: ShapeTone) {
        let (mut plot, at) = (self.plot(), event.centre());
        // The bracket of a violation stands after the lines.
        if let Some(plan) = self.layout.plan().filter(|_| !self.layout.camera.time.is_down()) {
            plot.max.x -= plan.end_room;
        }
        let words = Words::of_note(text, plot.size().width);
        let Size { width, height } = words.area(at).size().scaled_by(0.5);

        // The words may slide along their line, as long as the tip stays on them.
        let mut spots = Vec::new();
        for shift in [0.0, 0.5, -0.5, 1.0, -1.0].map(|part| part * (width - 8.0).max(0.0)) {
            let x = (at.x + shift).min(plot.max.x - width - 1.0).max(plot.min.x + width + 1.0);
            spots.push(Point::new(x, event.max.y + NOTE_GAP + height));
            spots.push(Point::new(x, event.min.y - NOTE_GAP - height));
        }
        if self.layout.camera.time.is_down() {
            let sides = [event.max.x + NOTE_GAP + width, event.min.x - NOTE_GAP - width];
            spots.splice(..0, sides.map(|x| Point::new(x, at.y)));
        }
        let mut areas = spots.into_iter().map(|centre| words.area(centre));
        let Some(area) = self.reserve_aside(text, &mut areas) else { return };

        let (tip, (dx, dy)) = match area.centre() {
            centre if centre.y > event.max.y => (Point::new(at.x, event.max.y), (0.0, 1.0)),
            centre if centre.y < event.min.y => (Point::new(at.x, event.min.y), (0.0, -1.0)),
            centre if centre.x > at.x => (Point::new(event.max.x, at.y), (1.0, 0.0)),
            _ => (Point::new(event.min.x, at.y), (-1.0, 0.0)),
        };
        let corner = |away: f64, aside: f64| {
            Point::new(tip.x + away * dx + aside * dy, tip.y + away * dy + aside * dx)
        };
        let corners = vec![corner(1.5, 0.0), corner(NOTE_GAP, 4.5), corner(NOTE_GAP, -4.5)];
        self.add(2, role, tone, Primitive::Polygon(corners));
        self.write_on_background(&words, area, role, tone);
    }

    /// Draws the letter of a stop beside its event. Returns its position.
    pub fn stop(
        &mut self,
        letter: char,
        stop: &Stop,
        event: Point,
        tone: ShapeTone,
    ) -> Option<Point> {
        let time = self.layout.camera.time;
        let disc = Rect::square(event, STOP_RADIUS);
        let around = |by: f64| disc.translated_by(Point::new(0.0, by).turned(time));
        let mut distances =
            [22.0, 29.0, 38.0, 50.0].into_iter().take(if time.is_down() { 4 } else { 2 });
        let at =
            distances.find_map(|by| self.reserve(&mut [-by, by].into_iter().map(around)))?.centre();
        let role =
            if stop.kind == StopKind::Cause { ShapeRole::Warning } else { ShapeRole::CursorLabel };
        let letter = Words::line(&letter.to_string(), SMALL_FONT_SIZE, true);
        let disc = Primitive::Circle(at, STOP_RADIUS);
        self.add_box(disc, (&letter, at), (role, ShapeRole::CursorLabelText), tone);
        Some(at)
    }

    /// Draws the texts that a bar has in turn at the free place nearest its middle. The last text of
    /// an operation goes beside a bar that is too short.
    pub fn bar_text(&mut self, bar: &Bar, area: Rect, texts: &[(&str, ShapeTone)]) {
        let camera = self.layout.camera;
        let Some(&(last, tone)) = texts.last().filter(|it| !it.0.is_empty()) else { return };
        let role = match bar.tone {
            BarTone::Holding => ShapeRole::CursorLabelText,
            BarTone::Error => ShapeRole::Warning,
            BarTone::Waiting | BarTone::Operation | BarTone::Value => ShapeRole::Name,
        };
        let Size { width, height } = area.size();
        for is_small in [false, true] {
            let wrap = |text: &str| match is_small {
                true => Words::new(text, 10.0, true, width - 4.0),
                false => bars::words(text, camera.time, camera.row_height),
            };
            let words = wrap(last);
            let spare = Size::new(width / 2.0 - words.half.width, height / 2.0 - words.half.height)
                .turned(camera.time);
            let stride = (spare.width / 60.0).max(3.0);
            let shifts = (0..=60).map(|nth| f64::from(nth) * stride);
            let shifts = shifts
                .take_while(|by| *by < spare.width - 1.0 && spare.height > -1.5)
                .flat_map(|by| [by, -by]);
            let middle = words.area(area.centre());
            let mut spots =
                shifts.map(|by| middle.translated_by(Point::new(by, 0.0).turned(camera.time)));
            if let Some(spot) = self.reserve(&mut spots) {
                return texts
                    .iter()
                    .for_each(|(text, tone)| self.write(&wrap(text), spot.centre(), role, *tone));
            }
        }
        if bar.tone == BarTone::Operation {
            let clearance = Size::new(width / 2.0, height / 2.0 - 2.0);
            self.remark(area.centre(), clearance, Remark::Words(last), ShapeRole::Label, tone);
        }
    }

    /// Labels one arrow of each broadcast.
    pub fn arrow_labels(&mut self, arrows: &[(MessageArrow<'a>, ShapeTone)], is_hidden: bool) {
        let labelled = arrows.iter().filter(|(arrow, tone)| {
            let is_data = arrow.is_timestamp || arrow.text.is_some_and(is_token);
            arrow.text.is_some() && (*tone != ShapeTone::Dimmed || is_data)
        });
        let mut broadcasts: Vec<Vec<&(MessageArrow<'a>, ShapeTone)>> = Vec::new();
        for one in labelled {
            let key = |arrow: &MessageArrow<'a>| (arrow.sent, arrow.sender, arrow.text);
            let is_apart = arrows.len() <= FEW_ARROWS
                && one.0.mark.is_some()
                && one.0.text.is_some_and(is_token);
            match broadcasts.iter().position(|all| !is_apart && key(&all[0].0) == key(&one.0)) {
                Some(index) => broadcasts[index].push(one),
                None if broadcasts.len() < MAX_ARROW_LABELS => broadcasts.push(vec![one]),
                None => {}
            }
        }
        let camera = self.layout.camera;
        for broadcast in broadcasts {
            let text = broadcast[0].0.text.unwrap_or_default();
            let is_timestamp = broadcast[0].0.is_timestamp;
            let text = if is_hidden && is_timestamp { "?" } else { text };
            let (words, is_long) =
                Words::of_arrow(text, is_timestamp, camera.time, camera.row_height);
            let detours = if self.layout.plan().is_some() { ARROW_DETOURS.len() } else { 1 };
            let found = ARROW_DETOURS.into_iter().take(detours).find_map(|shift| {
                let mut spots = Vec::new();
                for part in ARROW_SPOTS {
                    for (arrow, tone) in broadcast.iter().take(8) {
                        let areas = self.arrow_spots(arrow, part, shift, &words, is_long);
                        spots.extend(areas.into_iter().map(|area| (area, *tone)));
                    }
                }
                let chosen = self.reserve_aside(text, &mut spots.iter().map(|(area, _)| *area))?;
                spots.into_iter().find(|(area, _)| *area == chosen)
            });
            let Some((area, tone)) = found else { continue };
            if is_long {
                self.write_on_background(&words, area, ShapeRole::Label, tone);
                continue;
            }
            let roles = match self.layout.look(broadcast[0].0.mark) {
                Some(value) if is_token(text) => {
                    (ShapeRole::Value(value), ShapeRole::Number(value))
                }
                Some(value) => (ShapeRole::ValueOutline(value), ShapeRole::Name),
                None => (ShapeRole::NameBox, ShapeRole::Name),
            };
            self.add_box(rounded_box(area, 9.0), (&words, area.centre()), roles, tone);
        }
    }

    /// Returns the areas that an arrow's words can take at a fraction of its length, shifted along time.
    fn arrow_spots(
        &self,
        arrow: &MessageArrow<'_>,
        part: f64,
        shift: f64,
        words: &Words,
        is_long: bool,
    ) -> Vec<Rect> {
        let camera = self.layout.camera;
        let on_arrow = point_on(arrow, part);
        let point = Point::new(on_arrow.x + shift, on_arrow.y);
        let [Point { x, y }, from, to] =
            [point, arrow.from, arrow.to].map(|it| it.turned(camera.time));
        if !is_long {
            let area = Rect::from_centre(Point::new(x, y), (words.half.width + 6.0).max(10.0), 9.0);
            let off_line = (camera.row_to_y(camera.row_at(point.y)) - point.y).abs();
            let may_cover_line = camera.time.is_down() || shift != 0.0 && arrow.end.is_lost();
            let is_clear = (off_line > 15.0 || may_cover_line) && area.distance_to(to) > 7.0;
            return is_clear.then_some(area).into_iter().collect();
        }
        if !camera.time.is_down() {
            return vec![words.area(Point::new(x, y))];
        }
        // The plan leaves room before the tail, between the sender's line and the next.
        let line = self.layout.process_y(arrow.sender).unwrap_or(from.x);
        let gap =
            line + (camera.row_height / 2.0).max(words.half.width + 8.0).copysign(to.x - from.x);
        let is_flat = to.y - from.y < 60.0;
        let spots = [(if is_flat { x } else { gap }, 1.0), (gap, 1.0), (gap, 12.0), (gap, 19.0)];
        spots.map(|(x, up)| words.area(Point::new(x, from.y - words.half.height - up))).into()
    }
}

/// Returns the point at a fraction of an arrow's pieces.
fn point_on(arrow: &MessageArrow<'_>, part: f64) -> Point {
    let along = part * (arrow.via.len() + 1) as f64;
    let piece = arrow.pieces().nth(along as usize).unwrap_or((arrow.from, arrow.to));
    lerp(piece.0, piece.1, along - along.floor())
}
