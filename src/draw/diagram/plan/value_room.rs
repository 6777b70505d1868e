//! Keeps room for the labels of a program's arrows while its events are placed.

use super::values::{ArrowSpot, ArrowText, half_thickness, shift_inside};
use super::{PlanArrow, PlanOptions};
use crate::diagram::tokens::TokenText;
use crate::scene::geometry::{Point, Rect};
use bivalent_wire::BandToken;
use bivalent_wire::compact::CompactSort;

/// The least distance between a label and other words.
const CLEARANCE: f64 = 2.5;

/// The least distance between a label and the end of its arrow.
const HEAD_ROOM: f64 = 4.0;

/// The distances from the middle of a gap between two lines at which a label is tried, in rows.
const OFFSETS: [f64; 5] = [0.0, -0.1, 0.1, -0.2, 0.2];

/// The fractions of an arrow that has not arrived at which its label is tried.
const STUB_FRACTIONS: [f64; 3] = [0.5, 0.4, 0.6];

/// The number of gaps in which the label of a long arrow is tried.
const MAX_GAPS: usize = 4;

/// The number of recent labels among which the same broadcast or quorum is sought.
const RECENT: usize = 64;

/// An arrow that needs room for its label.
pub struct Request<'a> {
    pub arrow: &'a PlanArrow,
    pub text: TokenText,
    pub from: Point,
    /// The arrow's end, if its event or cross were at position 0.
    pub to: Point,
}

/// A label with its area.
pub struct Grant {
    pub label: ArrowText,
    pub area: Rect,
}

/// The labels of the arrows so far. The first line is at y = 0.
pub struct LabelRoom<'a> {
    options: PlanOptions<'a>,
    rows: usize,
    pub areas: Vec<Rect>,
    /// The sending and receiving event of each label, with its tokens.
    labelled: Vec<(usize, Option<usize>, Vec<BandToken>)>,
}

pub fn touches(area: &Rect, others: &[Rect]) -> bool {
    area.grown_by(CLEARANCE).intersects_any(others)
}

/// True if a label touches no obstacle, and leaves the `head` of its arrow visible.
pub fn has_room(area: &Rect, head: Point, obstacles: &[Rect]) -> bool {
    area.distance_to(head) > HEAD_ROOM && !touches(area, obstacles)
}

impl<'a> LabelRoom<'a> {
    pub fn new(options: PlanOptions<'a>, rows: usize) -> Self {
        Self { options, rows, areas: Vec::new(), labelled: Vec::new() }
    }

    /// True for the first of the arrows with equal labels that leave one event or end at one.
    pub fn is_first(&mut self, arrow: &PlanArrow) -> bool {
        let is_known = self.labelled.iter().rev().take(RECENT).any(|(from, to, tokens)| {
            (*from == arrow.from || to.is_some() && *to == arrow.to) && *tokens == arrow.tokens
        });
        if !is_known {
            self.labelled.push((arrow.from, arrow.to, arrow.tokens.clone()));
        }
        !is_known
    }

    /// Finds a place for each label, if the arrows end at `position`. A label that would touch
    /// `obstacles` or an earlier one gets none.
    pub fn grant(
        &self,
        requests: &[Request<'_>],
        position: f64,
        mut obstacles: Vec<Rect>,
    ) -> Vec<Option<Grant>> {
        let grant = |request: &Request<'_>| {
            let to = Point::new(position + request.to.x, request.to.y);
            let area =
                |spot: &ArrowSpot| spot.area(&request.text, request.from, to, self.options.time);
            let mut better = self.spots(request, to);
            let nth = better.iter().position(|spot| has_room(&area(spot), to, &obstacles))?;
            let spot = better[nth];
            better.truncate(nth);
            obstacles.push(area(&spot));
            let label = ArrowText { text: request.text.clone(), spot, better };
            Some(Grant { label, area: area(&spot) })
        };
        requests.iter().map(grant).collect()
    }

    /// Returns the places for a label, the best first.
    fn spots(&self, request: &Request<'_>, to: Point) -> Vec<ArrowSpot> {
        let (PlanOptions { time, row_height, .. }, from) = (self.options, request.from);
        let fractions = match request.arrow.to {
            Some(_) => fractions_in_gaps(from.y / row_height, to.y / row_height),
            None => STUB_FRACTIONS.to_vec(),
        };
        let spot = |fraction: f64| {
            let area = ArrowSpot { fraction, shift: 0.0 }.area(&request.text, from, to, time);
            let shift = if time.is_down() {
                shift_inside(area, self.rows, row_height)
            } else {
                let y = area.centre().y;
                let off_line = y - (y / row_height).round() * row_height;
                let least = half_thickness(time, row_height) + area.size().height / 2.0 + CLEARANCE;
                (least.min(row_height / 2.0) - off_line.abs()).max(0.0).copysign(off_line)
            };
            ArrowSpot { fraction, shift }
        };
        fractions.into_iter().map(spot).collect()
    }
}

/// Returns the fractions at which an arrow between two rows is near the middle of a gap.
fn fractions_in_gaps(from: f64, to: f64) -> Vec<f64> {
    let (first, last) = (from.min(to).round() as usize, from.max(to).round() as usize);
    let middle = f64::midpoint(from, to);
    let mut gaps: Vec<f64> = (first..last).map(|row| row as f64 + 0.5).collect();
    gaps.compact_sort_by_key(|gap| ((gap - middle).abs() * 4.0).round() as u32);
    gaps.truncate(MAX_GAPS);
    let rows = OFFSETS.into_iter().flat_map(|offset| gaps.iter().map(move |gap| gap + offset));
    rows.map(|row| (row - from) / (to - from)).filter(|it| (0.05..0.95).contains(it)).collect()
}
