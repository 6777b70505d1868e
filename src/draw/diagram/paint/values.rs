//! Draws the values of a program: its bands, its timers, and the arguments on its arrows.

use super::DiagramPainter;
use crate::diagram::annotations::Annotations;
use crate::diagram::layout::MessageArrow;
use crate::diagram::plan::{ArrowSpot, NodeText, PlanNode, band_half_thickness, crosses, has_room};
use crate::diagram::tokens::{Part, outlined_box, surface};
use crate::scene::geometry::{Point, Rect, turned_area};
use crate::scene::shape::{Primitive, Shape, rounded_box};
use crate::scene::styles::shapes::{ShapeRole, ShapeTone};
use bivalent_wire::{BandSegment, ProcessStatus};
use std::collections::BTreeMap;

const CORNER_RADIUS: f64 = 5.0;
const SEGMENT_GAP: f64 = 1.5;

/// The distance by which a band extends beyond the view, so that its ends do not show.
const OVERHANG: f64 = 10.0;

/// The steps by which a text slides along its band, and their number at most.
const SLIDE: f64 = 4.0;
const MAX_SLIDES: u32 = 40;

/// The number of slides that are worth it to keep one arrow off a text.
const SLIDES_PER_ARROW: usize = 18;

/// The distances along an arrow at which its label is tried if the planned place is taken.
const DETOURS: [f64; 9] = [0.0, -0.08, 0.08, -0.16, 0.16, -0.26, 0.26, -0.36, 0.36];

/// A visible segment of a band. Coordinates are along time and across the lines.
pub(super) struct PlacedSegment<'a> {
    node: &'a PlanNode,
    segment: &'a BandSegment,
    /// The point of the event at which the segment begins.
    at: Point,
    area: Rect,
    /// The x coordinate of the next segment or label on the line.
    text_limit: f64,
}

/// Returns the background, tint and edge of a segment or of its box.
fn body(segment: &BandSegment, form: Primitive) -> Vec<Part> {
    if segment.status != ProcessStatus::Up {
        return vec![(ShapeRole::Margin, form.clone()), (ShapeRole::HollowBand, form)];
    }
    let edge = (ShapeRole::BandEdge, form.clone());
    surface(&form, segment.colour).into_iter().chain([edge]).collect()
}

/// Gives parts a tone. Backgrounds stay opaque, so that lines do not show through a dimmed box.
fn toned(parts: impl IntoIterator<Item = Part>, tone: ShapeTone) -> impl Iterator<Item = Shape> {
    parts.into_iter().map(move |(role, form)| match (role, tone) {
        (ShapeRole::Margin, ShapeTone::OfStep(_)) => Shape { role, tone, form },
        (ShapeRole::Margin, _) => Shape::plain(role, form),
        _ => Shape { role, tone, form },
    })
}

impl<'a> DiagramPainter<'a> {
    pub(super) fn segments(&self) -> Vec<PlacedSegment<'a>> {
        let (layout, camera) = (self.layout, self.camera());
        let half = band_half_thickness(camera.time, camera.row_height);
        let mut all = Vec::new();
        // For each process: where its next segment begins, and its next segment or label.
        let mut next: BTreeMap<u32, (f64, f64)> = BTreeMap::new();
        for node in layout.plan().into_iter().flat_map(|plan| plan.nodes.iter().rev()) {
            let at = layout.node_point(node);
            let (end, text_limit) = next.entry(node.process).or_insert((self.end(), self.end()));
            if let Some(segment) = &node.values.segment {
                let (from, to) =
                    (at.x.max(self.left() - OVERHANG), end.min(self.right() + OVERHANG));
                let area = Rect::from_edges(from, at.y - half, to, at.y + half);
                if area.size().width > 0.0 && !segment.tokens.is_empty() {
                    all.push(PlacedSegment { node, segment, at, area, text_limit: *text_limit });
                }
                (*end, *text_limit) = (at.x - SEGMENT_GAP, at.x);
            }
            if node.has_box() {
                *text_limit = at.x - node.half.width;
            }
        }
        all.reverse();
        all
    }

    /// Returns the role and tone of the outline around the states that make a property false.
    fn outline(&self, segment: &BandSegment) -> Option<(ShapeRole, ShapeTone)> {
        let failure = self.failure().filter(|_| segment.is_outlined)?;
        Some((Self::outline_role(failure.is_liveness), self.lasting_tone(failure.step)))
    }

    pub(super) fn bands(&mut self, segments: &[PlacedSegment<'a>]) {
        let is_down = self.camera().time.is_down();
        let outline = |area: Rect| {
            let radius = if is_down { 2.0 } else { CORNER_RADIUS };
            rounded_box(area, radius.min(area.size().width / 2.0))
        };
        for PlacedSegment { segment, area, at, node, .. } in segments {
            let mut parts = body(segment, outline(*area));
            if segment.status == ProcessStatus::Paused {
                let role = if is_down { ShapeRole::Pause } else { ShapeRole::PausedBand };
                let ends = [area.min.x + 3.0, area.max.x - 3.0].map(|x| Point::new(x, at.y));
                parts.push((role, Primitive::Line(ends[0], ends[1])));
            }
            self.extend(toned(parts, self.lasting_tone(node.step)));
        }
        for PlacedSegment { segment, area, .. } in segments {
            let shape = |(role, tone)| Shape { role, tone, form: outline(*area) };
            self.extend(self.outline(segment).map(shape));
        }
    }

    /// Writes the texts of bands, arrows and timers.
    pub(super) fn value_texts(
        &self,
        words: &mut Annotations<'a>,
        segments: &[PlacedSegment<'a>],
        arrows: &[(MessageArrow<'a>, ShapeTone)],
    ) {
        let time = self.camera().time;
        for placed in segments {
            match &placed.node.values.text {
                Some(text) if time.is_down() => self.band_box(words, placed, text),
                Some(text) => self.band_text(words, placed, text),
                None => {}
            }
        }
        self.arrow_texts(words, arrows);
        for (node, at) in self.layout.visible_nodes() {
            let Some(NodeText { text, area }) = &node.values.note else { continue };
            let opposite = area.translated_by(Point::new(0.0, -2.0 * area.centre().y));
            let spots = [*area, opposite].map(|it| turned_area(time, it.translated_by(at)));
            if let Some(area) = words.reserve_clearest(text, spots) {
                let background = [(ShapeRole::Margin, rounded_box(area, 3.0))];
                let parts = background.into_iter().chain(text.parts(area.centre()));
                words.extend(toned(parts, self.node_tone(node)));
            }
        }
    }

    /// Draws each arrow's label at its best place that nothing else needs.
    fn arrow_texts(&self, words: &mut Annotations<'a>, arrows: &[(MessageArrow<'a>, ShapeTone)]) {
        let time = self.camera().time;
        let labelled = arrows.iter().filter_map(|(it, tone)| Some((it, it.value_label?, *tone)));
        let planned = labelled
            .clone()
            .map(|(it, label, _)| label.spot.area(&label.text, it.from, it.to, time));
        let nodes = self.layout.visible_nodes();
        let notes =
            nodes.filter_map(|(it, at)| Some(it.values.note.as_ref()?.area.translated_by(at)));
        let needed: Vec<Rect> = planned.chain(notes).collect();
        for (nth, (arrow, label, tone)) in labelled.enumerate() {
            let area = |spot: &ArrowSpot| spot.area(&label.text, arrow.from, arrow.to, time);
            let better = label.better.iter().map(area);
            let better = better.filter(|it| has_room(it, arrow.to, &needed[nth + 1..]));
            let fractions = DETOURS.map(|by| (label.spot.fraction + by).clamp(0.05, 0.95));
            let detours = fractions.map(|fraction| area(&ArrowSpot { fraction, ..label.spot }));
            let spots = better.chain(detours).map(|it| turned_area(time, it));
            if let Some(area) = words.reserve_first(&label.text, spots) {
                let pill = outlined_box(area, 9.0, arrow.colour);
                words.extend(toned(pill.into_iter().chain(label.text.parts(area.centre())), tone));
            }
        }
    }

    /// Draws the box that begins a segment if time runs down.
    fn band_box(&self, words: &mut Annotations<'a>, placed: &PlacedSegment<'a>, text: &NodeText) {
        let area = turned_area(self.camera().time, text.area.translated_by(placed.at));
        if words.reserve_first(&text.text, Some(area)).is_none() {
            return;
        }
        let form = rounded_box(area, CORNER_RADIUS);
        let parts =
            body(placed.segment, form.clone()).into_iter().chain(text.text.parts(area.centre()));
        words.extend(toned(parts, self.lasting_tone(placed.node.step)));
        words.extend(self.outline(placed.segment).map(|(role, tone)| Shape { role, tone, form }));
    }

    /// Writes a segment's text on its band, as early as the arrows allow.
    fn band_text(&self, words: &mut Annotations<'a>, placed: &PlacedSegment<'a>, text: &NodeText) {
        let PlacedSegment { node, segment, at, text_limit, .. } = *placed;
        let first = text.area.translated_by(at).grown_by(-1.0);
        let hidden = (self.left() + 2.0 - first.min.x).max(0.0);
        let slid = |nth: u32| first.translated_by(Point::new(hidden + f64::from(nth) * SLIDE, 0.0));
        let spots = (0..MAX_SLIDES).map(slid).take_while(|area| area.max.x <= text_limit + 1.0);
        let crossings = |area: &Rect| {
            let arrows = words.lines.iter().filter(|(a, b)| a.y != b.y);
            arrows.filter(|(a, b)| crosses(*a, *b, area.grown_by(-2.0))).count()
        };
        let best =
            spots.enumerate().min_by_key(|(nth, area)| nth + SLIDES_PER_ARROW * crossings(area));
        let is_crossed = best.is_some_and(|(_, area)| crossings(&area) > 0);
        let Some(area) = words.reserve_first(&text.text, best.map(|(_, area)| area)) else {
            return;
        };
        let patch =
            rounded_box(Rect::from_centre(area.centre(), text.text.half.width + 2.0, 7.0), 2.0);
        let background = match segment.status {
            ProcessStatus::Up if is_crossed => surface(&patch, segment.colour).to_vec(),
            ProcessStatus::Up => Vec::new(),
            _ => vec![(ShapeRole::Margin, patch)],
        };
        let parts = background.into_iter().chain(text.text.parts(area.centre()));
        words.extend(toned(parts, self.lasting_tone(node.step)));
    }
}
