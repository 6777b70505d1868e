//! The words of a space-time diagram: the labels of events and arrows, notes, stops and headings.

use super::bars::Bar;
use super::layout::{DiagramLayout, MessageArrow};
use super::plan::{crosses, font_size, half_size};
use super::shape::{
    Point, Primitive, Shape, TextAnchor, baseline_offset, lerp, rounded_box, value_shape,
};
use super::stage::{Rect, sentence_case, text_width};
use super::style::{SMALL_FONT_SIZE, ShapeRole, ShapeTone};
use bivalent_wire::{BarTone, EventLabel, LabelTone, Stop, StopKind};

/// The minimum distance between two process lines at which words are drawn.
const MIN_ROW_HEIGHT: f64 = 24.0;

/// The maximum number of broadcasts whose arrows are labelled.
const MAX_ARROW_LABELS: usize = 40;

const STOP_RADIUS: f64 = 9.0;

/// The places on an arrow at which its label is tried, the middle first.
const ARROW_SPOTS: [f64; 9] = [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.18, 0.82];

/// An event's label at its position.
pub struct PlacedLabel<'a> {
    pub step: u32,
    pub at: Point,
    pub label: &'a EventLabel,
    pub tone: ShapeTone,
}

/// Places words so that they do not overlap. Those that are placed first have priority.
pub struct Annotations<'a> {
    layout: DiagramLayout<'a>,
    /// The areas of the words so far.
    pub taken: Vec<Rect>,
    /// The straight pieces of the arrows, which words avoid where they can.
    lines: Vec<(Point, Point)>,
    /// The shapes so far: backgrounds, boxes and texts.
    layers: [Vec<Shape>; 3],
}

fn centred_text((x, y): Point, text: &str, size: f64, bold: bool) -> Primitive {
    let (at, text) = ((x, y + size * 0.35), text.to_owned());
    Primitive::Text { at, text, size, anchor: TextAnchor::Middle, bold }
}

/// Returns the roles of a label's box and of its text.
fn label_roles(label: &EventLabel) -> (ShapeRole, ShapeRole) {
    match (label.tone, label.mark) {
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
        let lines = drawn.flat_map(|(arrow, _)| arrow.pieces()).collect();
        Self { layout, taken: Vec::new(), lines, layers: Default::default() }
    }

    /// False for a thumbnail or a view that is zoomed out too far.
    fn has_room(layout: DiagramLayout<'_>) -> bool {
        let camera = layout.camera;
        !layout.detail.is_zoomed_out
            && camera.row_height >= MIN_ROW_HEIGHT
            && !camera.is_thumbnail()
    }

    pub fn into_shapes(self) -> impl Iterator<Item = Shape> {
        self.layers.into_iter().flatten()
    }

    fn add(&mut self, layer: usize, role: ShapeRole, tone: ShapeTone, form: Primitive) {
        self.layers[layer].push(Shape { role, tone, form });
    }

    /// Adds a box with a text. The background keeps lines from showing through a dimmed box.
    fn add_box(
        &mut self,
        form: Primitive,
        text: Primitive,
        (body, ink): (ShapeRole, ShapeRole),
        tone: ShapeTone,
    ) {
        if !matches!(tone, ShapeTone::Plain | ShapeTone::OfStep(_)) {
            self.add(0, ShapeRole::Margin, ShapeTone::Plain, form.clone());
        }
        self.add(1, body, tone, form);
        self.add(2, ink, tone, text);
    }

    fn plot(&self) -> Rect {
        let camera = self.layout.camera;
        Rect {
            min: (camera.margins.names, 0.0),
            max: (camera.size.0, camera.size.1 - camera.margins.below),
        }
    }

    fn is_free(&self, area: &Rect) -> bool {
        Self::has_room(self.layout) && !self.taken.iter().any(|it| it.intersects(area))
    }

    /// Reserves the free one of `areas` that the fewest arrows cross, the first among equals.
    fn reserve(&mut self, areas: &mut dyn Iterator<Item = Rect>) -> Option<Rect> {
        let plot = self.plot();
        let free = areas.filter(|area| plot.contains(area) && self.is_free(area));
        let crossings =
            |area: &Rect| self.lines.iter().filter(|(a, b)| crosses(*a, *b, *area)).count();
        let area = free.min_by_key(crossings)?;
        self.taken.push(area.grown_by(1.0));
        Some(area)
    }

    /// Draws a label on its line. Without room for the words, only its value's symbol is drawn.
    /// Returns half the size of what was drawn.
    pub fn label(&mut self, placed: &PlacedLabel<'_>, text: &str) -> Option<Point> {
        let PlacedLabel { at, label, tone, .. } = *placed;
        let half = half_size(Some(label));
        let area = Rect::from_centre(at, half.0, half.1);
        let roles = label_roles(label);
        if text.is_empty() || !self.is_free(&area) {
            let value = label.mark?;
            let radius = (self.layout.detail.spacing * 0.45)
                .min(self.layout.camera.row_height * 0.26)
                .clamp(3.2, 7.0);
            if label.tone == LabelTone::Final {
                self.add(1, ShapeRole::Ring, tone, value_shape(value, at, radius * 1.45));
            }
            self.add(1, ShapeRole::Value(value), tone, value_shape(value, at, radius));
            return Some((radius, radius));
        }
        self.taken.push(area.grown_by(1.0));
        let size = font_size(label);
        let (form, centre) =
            match label.mark.filter(|_| text.chars().count() == 1 && half.0 <= half.1) {
                Some(value) => {
                    let down = baseline_offset(value, 10.0) - size * 0.35;
                    (value_shape(value, at, 9.5), (at.0, at.1 + down))
                }
                None => {
                    let corner = if label.tone == LabelTone::Plain { 5.0 } else { half.1 };
                    (rounded_box(area, corner), at)
                }
            };
        if label.tone == LabelTone::Final && label.mark.is_some() {
            self.add(1, ShapeRole::Ring, tone, rounded_box(area.grown_by(2.5), half.1 + 2.5));
        }
        self.add_box(form, centred_text(centre, text, size, true), roles, tone);
        Some(half)
    }

    /// Keeps words off an event that has no words of its own.
    pub fn keep_clear(&mut self, at: Point, radius: f64) {
        self.taken.push(Rect::from_centre(at, radius, radius));
    }

    /// Draws a remark above, below or beside an event, `clearance` away from its centre.
    pub fn remark(
        &mut self,
        (x, y): Point,
        clearance: Point,
        text: &str,
        role: ShapeRole,
        tone: ShapeTone,
    ) {
        let is_bold = role != ShapeRole::Note;
        let half = text_width(text, SMALL_FONT_SIZE) * if is_bold { 0.53 } else { 0.5 } + 2.0;
        let plot = self.plot();
        let inside = |x: f64| x.min(plot.max.0 - half - 1.0).max(plot.min.0 + half + 1.0);
        let down = clearance.1 + 11.0;
        let shifts = [0.0, half - 6.0, 6.0 - half];
        let spots = shifts
            .into_iter()
            .flat_map(|dx| [(inside(x + dx), y + down), (inside(x + dx), y - down)]);
        let spots = spots.chain([(x + clearance.0 + half + 4.0, y)]);
        let mut areas = spots.map(|at| Rect::from_centre(at, half, 7.0));
        if let Some(area) = plot
            .contains(&Rect::from_centre((x, y), 0.0, 0.0))
            .then(|| self.reserve(&mut areas))
            .flatten()
        {
            self.add(2, role, tone, centred_text(area.centre(), text, SMALL_FONT_SIZE, is_bold));
        }
    }

    /// Draws the letter of a stop on its event or, if that is taken, beside it. Returns its position.
    pub fn stop(
        &mut self,
        nth: usize,
        stop: &Stop,
        (x, y): Point,
        tone: ShapeTone,
    ) -> Option<Point> {
        let around = |dy: f64| Rect::from_centre((x, y + dy), STOP_RADIUS, STOP_RADIUS);
        let on_event = self.reserve(&mut [around(0.0)].into_iter());
        let beside = |it: &mut Self, by: f64| it.reserve(&mut [-by, by].into_iter().map(around));
        let at = on_event.or_else(|| beside(self, 22.0)).or_else(|| beside(self, 29.0))?.centre();
        let role =
            if stop.kind == StopKind::Cause { ShapeRole::Warning } else { ShapeRole::CursorLabel };
        let letter = centred_text(at, &Stop::letter(nth).to_string(), SMALL_FONT_SIZE, true);
        self.add_box(
            Primitive::Circle(at, STOP_RADIUS),
            letter,
            (role, ShapeRole::CursorLabelText),
            tone,
        );
        Some(at)
    }

    /// Draws the text of a bar at the last free place on it.
    pub fn bar_text(&mut self, bar: &Bar<'_>, tone: ShapeTone) {
        let half = text_width(bar.text, SMALL_FONT_SIZE) * 0.53 + 2.0;
        let (first, last) =
            (bar.span.0 + half + 2.0, bar.span.1.min(self.plot().max.0) - half - 6.0);
        let spots = (0..80).map(|nth| last - f64::from(nth) * 8.0).take_while(|x| *x >= first);
        let mut areas = spots.map(|x| Rect::from_centre((x, bar.y), half, 7.0));
        let Some(area) = (!bar.text.is_empty()).then(|| self.reserve(&mut areas)).flatten() else {
            return;
        };
        let role = match bar.tone {
            BarTone::Holding => ShapeRole::CursorLabelText,
            BarTone::Error => ShapeRole::Warning,
            BarTone::Waiting | BarTone::Value => ShapeRole::Name,
        };
        self.add(2, role, tone, centred_text(area.centre(), bar.text, SMALL_FONT_SIZE, true));
    }

    /// Labels one arrow of each broadcast, at the free spot nearest its middle.
    pub fn arrow_labels(&mut self, arrows: &[(MessageArrow<'a>, ShapeTone)], is_hidden: bool) {
        let is_stamp = |text: &str| text.starts_with(|c: char| c.is_ascii_digit() || c == '(');
        let labelled = arrows.iter().filter(|(arrow, tone)| {
            arrow.text.is_some_and(|text| *tone != ShapeTone::Dimmed || is_stamp(text))
        });
        let mut broadcasts: Vec<Vec<&(MessageArrow<'a>, ShapeTone)>> = Vec::new();
        for one in labelled {
            let key = |arrow: &MessageArrow<'a>| (arrow.sent, arrow.sender, arrow.text);
            match broadcasts.iter().position(|all| key(&all[0].0) == key(&one.0)) {
                Some(index) => broadcasts[index].push(one),
                None if broadcasts.len() < MAX_ARROW_LABELS => broadcasts.push(vec![one]),
                None => {}
            }
        }
        let camera = self.layout.camera;
        for broadcast in broadcasts {
            let text = sentence_case(broadcast[0].0.text.unwrap_or_default());
            let is_stamp = is_stamp(&text);
            let text = if is_hidden && is_stamp { "?".to_owned() } else { text };
            let half = (text_width(&text, SMALL_FONT_SIZE) * 0.52 + 7.0).max(10.0);
            let spots = ARROW_SPOTS.iter().flat_map(|part| {
                broadcast.iter().take(8).map(move |it| (it, point_on(&it.0, *part)))
            });
            let is_between = |at: Point| (camera.row_to_y(camera.row_at(at.1)) - at.1).abs() > 15.0;
            let is_clear = |arrow: &MessageArrow<'_>, area: Rect| area.distance_to(arrow.to) > 7.0;
            let spots = spots.map(|(it, at)| (it, Rect::from_centre(at, half, 9.0)));
            let spots: Vec<_> = spots
                .filter(|(it, area)| is_between(area.centre()) && is_clear(&it.0, *area))
                .collect();
            let Some(area) = self.reserve(&mut spots.iter().map(|(_, area)| *area)) else {
                continue;
            };
            let tone =
                spots.iter().find(|(_, it)| *it == area).map_or(ShapeTone::Plain, |(it, _)| it.1);
            let roles = match broadcast[0].0.mark {
                Some(value) => (ShapeRole::ValueOutline(value), ShapeRole::Name),
                None => (ShapeRole::NameBox, ShapeRole::Name),
            };
            let words = centred_text(area.centre(), &text, SMALL_FONT_SIZE, is_stamp);
            self.add_box(rounded_box(area, 9.0), words, roles, tone);
        }
    }

    /// Draws the title and purpose of each phase above its column.
    pub fn headings(&mut self) {
        let camera = self.layout.camera;
        for (nth, heading) in
            self.layout.plan().into_iter().flat_map(|plan| &plan.headings).enumerate()
        {
            let (left, right) =
                (camera.axis_to_x(heading.span.0), camera.axis_to_x(heading.span.1));
            let (x, room) = (f64::midpoint(left, right), right - left - 4.0);
            let role = ShapeRole::PhaseHead(nth as u8);
            let size = (room / text_width(&heading.title, 1.0)).clamp(9.0, 13.0).floor();
            self.add(
                0,
                ShapeRole::Margin,
                ShapeTone::Plain,
                Primitive::Box((left, 0.0), (right - left, 38.0)),
            );
            self.add(1, role, ShapeTone::Plain, Primitive::Box((left + 2.0, 36.0), (room, 2.5)));
            self.add(
                2,
                role,
                ShapeTone::Plain,
                centred_text((x, 10.0), &heading.title, size, true),
            );
            if text_width(&heading.about, SMALL_FONT_SIZE) <= room {
                let about = centred_text((x, 26.0), &heading.about, SMALL_FONT_SIZE, false);
                self.add(2, ShapeRole::AxisLabel, ShapeTone::Plain, about);
            }
            self.taken.push(Rect { min: (left, 0.0), max: (right, 39.0) });
        }
    }
}

/// Returns the point at a fraction of an arrow's pieces.
fn point_on(arrow: &MessageArrow<'_>, part: f64) -> Point {
    let along = part * (arrow.via.len() + 1) as f64;
    let piece = arrow.pieces().nth(along as usize).unwrap_or((arrow.from, arrow.to));
    lerp(piece.0, piece.1, along - along.floor())
}
