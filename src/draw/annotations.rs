//! The annotations of a space-time diagram: phases, message names and the stops of a scenario.

use super::layout::DiagramLayout;
use super::shape::{Point, Primitive, Shape, TextAnchor, lerp};
use super::stage::{Rect, capitalized, text_width};
use super::style::{SMALL_FONT_SIZE, ShapeRole, ShapeTone};
use bivalent_wire::{EventView, Stop, StopKind};

/// The number of steps before the visible ones that are searched for the start of a phase.
const PHASE_LOOKBACK: u32 = 200;

/// The minimum distance between two process lines at which names and stops are drawn.
const MIN_ROW_HEIGHT: f64 = 30.0;

const MAX_MESSAGE_NAMES: usize = 40;
const PILL_RADIUS: f64 = 9.0;
const STOP_RADIUS: f64 = 9.0;

/// A quarter of the unit circle.
const QUARTER: [Point; 5] = [(0.0, 1.0), (0.38, 0.92), (0.71, 0.71), (0.92, 0.38), (1.0, 0.0)];

/// The steps in which the messages of one kind dominate.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Phase {
    /// The index in `RunView::kinds`.
    kind: usize,
    left: f64,
    right: f64,
}

/// Places annotations so that they do not overlap.
pub struct Annotations<'a> {
    layout: DiagramLayout<'a>,
    phases: Vec<Phase>,
    taken: Vec<Rect>,
}

fn shape(role: ShapeRole, tone: ShapeTone, form: Primitive) -> Shape {
    Shape { role, tone, form }
}

fn centred_text((x, y): Point, text: String, bold: bool) -> Primitive {
    let at = (x, y + SMALL_FONT_SIZE * 0.35);
    Primitive::Text { at, text, size: SMALL_FONT_SIZE, anchor: TextAnchor::Middle, bold }
}

/// Returns a rectangle with round ends.
fn pill(area: Rect) -> Primitive {
    let (x, y) = area.centre();
    let reach = area.size().0 / 2.0 - PILL_RADIUS;
    let lower = QUARTER.into_iter();
    let end = lower.clone().chain(lower.rev().skip(1).map(|(dx, dy)| (dx, -dy)));
    let half = |side: f64| {
        end.clone().map(move |(dx, dy)| {
            (x + side * (reach + dx * PILL_RADIUS), y + side * dy * PILL_RADIUS)
        })
    };
    Primitive::Polygon(half(1.0).chain(half(-1.0)).collect())
}

/// Divides the run into phases by message kind, as figures in papers do. A phase begins with the
/// first message of the next kind, and ends when another begins or its last message arrives.
fn phases(layout: DiagramLayout<'_>) -> Vec<Phase> {
    let view = layout.run.view;
    let mut phases: Vec<Phase> = Vec::new();
    // With a leader and terms, the kinds of message follow no fixed order.
    if view.ledger.as_ref().is_some_and(|log| log.parts) {
        return phases;
    }
    let mut steps = layout.visible_events().map(|event| event.step);
    let Some(first) = steps.next() else { return phases };
    let last = steps.last().unwrap_or(first);
    let half = layout.detail.spacing * 0.5;
    for (_, event) in layout.run.events.range(first.saturating_sub(PHASE_LOOKBACK)..=last) {
        let x = layout.event_x(event);
        for sent in &event.sends {
            let kind = view.kinds.iter().position(|(name, _)| *name == sent.kind);
            let previous = phases.last().map(|phase| phase.kind);
            let next = previous.map_or(0, |kind| kind + 1);
            if let Some(kind) =
                kind.filter(|kind| *kind == next || (*kind == 0 && previous != Some(0)))
            {
                phases
                    .last_mut()
                    .into_iter()
                    .for_each(|phase| phase.right = phase.right.min(x - half));
                phases.push(Phase { kind, left: x - half, right: x + half });
            }
        }
        if let Some(phase) = phases.last_mut() {
            let mut messages = event.sends.iter().chain(&event.received);
            if messages.any(|message| message.kind == view.kinds[phase.kind].0) {
                phase.right = phase.right.max(x + half);
            }
        }
    }
    if view.kinds.len() > 1 && phases.len() > 1 { phases } else { Vec::new() }
}

impl<'a> Annotations<'a> {
    /// Returns `None` for a thumbnail or a view that is zoomed out too far.
    pub fn new(layout: DiagramLayout<'a>) -> Option<Self> {
        let has_room =
            !layout.detail.is_zoomed_out && layout.camera.margins.below >= SMALL_FONT_SIZE;
        has_room.then(|| Self { layout, phases: phases(layout), taken: Vec::new() })
    }

    fn plot(&self) -> Rect {
        let camera = self.layout.camera;
        Rect {
            min: (camera.margins.names, 0.0),
            max: (camera.size.0, camera.size.1 - camera.margins.below),
        }
    }

    /// Reserves the first of `areas` that is free.
    fn reserve(&mut self, mut areas: &mut dyn Iterator<Item = Rect>) -> Option<Rect> {
        let plot = self.plot();
        let is_free =
            |area: &Rect| plot.contains(area) && !self.taken.iter().any(|it| it.intersects(area));
        let area = Iterator::find(&mut areas, is_free)?;
        self.taken.push(area.grown_by(1.0));
        Some(area)
    }

    /// Returns a band and a name for each visible phase.
    pub fn phases(&mut self) -> Vec<Shape> {
        let plot = self.plot();
        let mut bands = Vec::new();
        let mut names = Vec::new();
        for Phase { kind, left, right } in self.phases.clone() {
            let (left, right) = (left.max(plot.min.0), right.min(plot.max.0));
            if right <= left {
                continue;
            }
            let band = Primitive::Box((left + 1.0, 0.0), (right - left - 2.0, plot.max.1));
            bands.push(shape(ShapeRole::Phase, ShapeTone::Plain, band));
            let name = capitalized(&self.layout.run.view.kinds[kind].1);
            let half = text_width(&name, SMALL_FONT_SIZE) * 0.53 + 2.0;
            let x = f64::midpoint(left, right).min(plot.max.0 - half).max(plot.min.0 + half);
            // The names of narrow phases take turns in two lines, and move right if necessary.
            let lines = if self.layout.camera.row_to_y(0) > 36.0 { 2 } else { 1 };
            let position =
                |nth: u32| (x + f64::from(nth / lines) * 4.0, 9.0 + f64::from(nth % lines) * 15.0);
            let mut areas =
                (0..24 * lines).map(|nth| Rect::from_centre(position(nth), half - 0.01, 6.5));
            if let Some(area) = self.reserve(&mut areas) {
                names.push(shape(
                    ShapeRole::Name,
                    ShapeTone::Plain,
                    centred_text(area.centre(), name, true),
                ));
            }
        }
        bands.append(&mut names);
        bands
    }

    /// Returns the letter of each stop at its event and, if `has_titles`, its title nearby.
    pub fn stops(&mut self, tone: &dyn Fn(u32, u32) -> ShapeTone, has_titles: bool) -> Vec<Shape> {
        let layout = self.layout;
        let mut shapes = Vec::new();
        if layout.camera.row_height < MIN_ROW_HEIGHT {
            return shapes;
        }
        let mut titles = Vec::new();
        for (nth, stop) in layout.run.view.script.stops.iter().enumerate() {
            let Some(event) = layout.run.events.get(&stop.step) else { continue };
            let (x, y) = layout.event_point(event);
            // The letter replaces a plain dot, and lies beside any other symbol.
            let offsets = [0.0, -19.0, 19.0].into_iter().skip(usize::from(has_symbol(event)));
            let mut areas =
                offsets.map(|dy| Rect::from_centre((x, y + dy), STOP_RADIUS - 2.0, STOP_RADIUS));
            let Some(area) = self.reserve(&mut areas) else { continue };
            let (at, tone) = (area.centre(), tone(stop.step, stop.step));
            let is_cause = stop.kind == StopKind::Cause;
            let role = if is_cause { ShapeRole::Warning } else { ShapeRole::CursorLabel };
            let letter = centred_text(at, Stop::letter(nth).to_string(), true);
            shapes.push(shape(role, tone, Primitive::Circle(at, STOP_RADIUS)));
            shapes.push(shape(ShapeRole::CursorLabelText, ShapeTone::Plain, letter));
            titles.extend(has_titles.then_some((&stop.title, (x, y), tone)));
        }
        for (title, (x, y), tone) in titles {
            let half = text_width(title, SMALL_FONT_SIZE) * 0.53 + 2.0;
            let plot = self.plot();
            let x = x.min(plot.max.0 - half - 1.0).max(plot.min.0 + half + 1.0);
            let mut areas =
                [-20.0, 20.0].into_iter().map(|dy| Rect::from_centre((x, y + dy), half, 7.0));
            if let Some(area) = self.reserve(&mut areas) {
                shapes.push(shape(
                    ShapeRole::Label,
                    tone,
                    centred_text(area.centre(), title.clone(), true),
                ));
            }
        }
        shapes
    }

    /// Returns the name of each message on its arrow, where there is room. A broadcast is named once,
    /// and a message is not named within the phase of its kind.
    pub fn message_names(&mut self, tone: &dyn Fn(u32, u32) -> ShapeTone) -> Vec<Shape> {
        let layout = self.layout;
        let (kinds, row_height) = (&layout.run.view.kinds, layout.camera.row_height);
        let mut shapes = Vec::new();
        if kinds.len() < 2 || row_height < MIN_ROW_HEIGHT {
            return shapes;
        }
        let mut named: Vec<(u32, usize)> = Vec::new();
        for arrow in layout.visible_arrows().take(8 * MAX_MESSAGE_NAMES) {
            let Some(kind) = kinds.iter().position(|(name, _)| name == arrow.kind) else {
                continue;
            };
            let is_in_phase =
                |it: &Phase| it.kind == kind && (it.left..=it.right).contains(&arrow.from.0);
            let rise = (arrow.to.1 - arrow.from.1).abs();
            if named.contains(&(arrow.sent, kind))
                || self.phases.iter().any(is_in_phase)
                || rise < 1.0
            {
                continue;
            }
            let name = capitalized(&kinds[kind].1);
            let half = text_width(&name, SMALL_FONT_SIZE) * 0.52 + 7.0;
            // Names lie halfway between two process lines, clear of the events.
            let parts = (0..8)
                .map(|row| (f64::from(row) + 0.5) * row_height / rise)
                .filter(|part| *part < 1.0);
            let mut areas = parts
                .map(|part| Rect::from_centre(lerp(arrow.from, arrow.to, part), half, PILL_RADIUS));
            if let Some(area) = self.reserve(&mut areas) {
                let tone = tone(arrow.sent, arrow.ended);
                shapes.push(shape(ShapeRole::NameBox, tone, pill(area)));
                shapes.push(shape(
                    ShapeRole::AxisLabel,
                    tone,
                    centred_text(area.centre(), name, false),
                ));
                named.push((arrow.sent, kind));
            }
            if named.len() == MAX_MESSAGE_NAMES {
                break;
            }
        }
        shapes
    }
}

/// True if an event is drawn with more than a plain mark.
fn has_symbol(event: &EventView) -> bool {
    event.turn.is_some() || event.decided.is_some() || event.proposed.is_some()
}
