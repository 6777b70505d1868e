//! A magnified part of one slice, inside a ring whose nodes are too many to draw. Each row is a unit.

use super::hierarchy::nodes_of;
use super::large_overlay::LargeOverlay;
use crate::scene::element::{
    SvgElement, circle_element, group_element, path_element, rect_element, text_element,
};
use crate::scene::geometry::{Point, Rect};
use crate::scene::path::{arrowhead, line_path};
use crate::scene::ring_parts::{RingPainter, Symbol};
use crate::scene::shape::Primitive;
use crate::scene::svg::append_to_path;
use bivalent_wire::overlays::overlay::{MembershipEventView, RingUnitView};
use bivalent_wire::say;

/// The radius of the smallest ring that has room for the detail.
const MIN_RING_RADIUS: f64 = 100.0;
const MAX_ROWS: usize = 5;
const ROW_HEIGHT: f64 = 25.0;
const TITLE_HEIGHT: f64 = 26.0;
/// The room for the slice leader and its arrows, left of the rows.
const LEADER_WIDTH: f64 = 34.0;
const PADDING: f64 = 10.0;
/// The maximum number of nodes on each side of a unit leader. Of more, an even sample is drawn.
const MAX_SIDE_NODES: usize = 20;
/// The distance from a unit leader's centre at which its neighbours begin.
const LEADER_GAP: f64 = 7.0;

/// A unit's leader, with the nodes before and after it, nearest first.
struct Row {
    leader: u32,
    sides: [Vec<u32>; 2],
}

impl Row {
    fn new(unit: &RingUnitView, event: &MembershipEventView) -> Option<Self> {
        let is_present = |node: &u32| event.knows(*node, event.at).is_some();
        let leader = unit.leader.filter(is_present)?;
        let before: Vec<u32> = (unit.first..leader).rev().filter(is_present).collect();
        let after: Vec<u32> = (leader + 1..nodes_of(unit).end).filter(is_present).collect();
        let stride = before.len().max(after.len()).div_ceil(MAX_SIDE_NODES).max(1);
        Some(Self {
            leader,
            sides: [before, after].map(|side| side.into_iter().step_by(stride).collect()),
        })
    }
}

impl LargeOverlay<'_> {
    /// Draws the first units of the slice in which the event happened.
    pub(super) fn slice_detail(&self, pen: &mut RingPainter, event: &MembershipEventView) {
        let own = self.view.arcs.iter().find(|unit| nodes_of(unit).contains(&event.node));
        let Some(own) = own.filter(|_| self.radius >= MIN_RING_RADIUS) else { return };
        let units = self.view.arcs.iter().filter(|unit| unit.slice == own.slice);
        let room = ((0.6 * self.radius / ROW_HEIGHT) as usize).min(MAX_ROWS);
        let rows: Vec<Row> =
            units.clone().filter_map(|unit| Row::new(unit, event)).take(room).collect();

        let height = TITLE_HEIGHT + ROW_HEIGHT * rows.len() as f64 + PADDING;
        let frame = Rect::from_centre(self.centre, (0.68 * self.radius).min(160.0), height / 2.0);
        let (slice, shown, all) = (own.slice + 1, rows.len(), units.count());
        let title = say!(
            self.language,
            "Slice {slice}: {shown} of {all} units",
            "切片 {slice}：{shown}/{all} 个单元"
        );
        let mut parts = vec![
            rect_element("id-detail", frame, 8.0),
            text_element("id-label id-title", Point::new(self.centre.x, frame.min.y + 18.0), title),
        ];

        let source = Point::new(frame.min.x + PADDING + 4.0, self.centre.y + TITLE_HEIGHT / 2.0);
        let (left, right) = (frame.min.x + LEADER_WIDTH, frame.max.x - PADDING);
        let longest = rows.iter().flat_map(|row| &row.sides).map(Vec::len).max().unwrap_or(0);
        let spacing = ((right - left) / 2.0 - LEADER_GAP) / (longest + 1) as f64;
        for (number, row) in (1..).zip(&rows) {
            let y = frame.min.y + TITLE_HEIGHT + ROW_HEIGHT * f64::from(number) - 7.0;
            let at = Point::new(f64::midpoint(left, right), y);
            parts.extend(self.unit_row(row, event, at, spacing));
            if event.knows(row.leader, self.time()) == Some(true) {
                parts.push(unit_update(source, left, at));
            }
        }
        parts.push(circle_element("id-slice-leader", 6.0).translated_to(source));
        pen.taken.push(frame);
        pen.labels.push(group_element("").with_children(parts));
    }

    /// Draws a unit whose leader is at a point.
    fn unit_row(
        &self,
        row: &Row,
        event: &MembershipEventView,
        at: Point,
        spacing: f64,
    ) -> Vec<SvgElement> {
        let beside = |direction: f64, rank: usize| {
            Point::new(at.x + direction * (LEADER_GAP + spacing * (rank + 1) as f64), at.y)
        };
        let (mut informed, mut unaware) = (String::new(), String::new());
        let mut dot = |node: u32, at: Point, radius: f64| {
            let knows = event.knows(node, self.time()) == Some(true);
            let path = if knows { &mut informed } else { &mut unaware };
            append_to_path(&Primitive::Circle(at, radius), path);
        };
        dot(row.leader, at, 4.0);
        for (direction, side) in [-1.0, 1.0].into_iter().zip(&row.sides) {
            for (rank, node) in side.iter().enumerate() {
                dot(*node, beside(direction, rank), (0.38 * spacing).min(3.5));
            }
        }
        let band = line_path(beside(-1.0, row.sides[0].len()), beside(1.0, row.sides[1].len()));
        let mut parts = vec![
            path_element("id-unit", band).with_attribute("stroke-width", 12),
            path_element("id-unaware", unaware),
            path_element("id-known", informed),
        ];
        parts.extend(Symbol::DoubleCircle.draw().map(|circles| circles.translated_to(at)));
        parts
    }
}

/// Draws the arrow from the slice leader to a unit leader. From `left` on, it runs above the unit.
fn unit_update(source: Point, left: f64, leader: Point) -> SvgElement {
    let lane = leader.y - ROW_HEIGHT / 2.0;
    let (neck, tip) =
        (Point::new(leader.x - 13.0, lane), Point::new(leader.x - 5.0, leader.y - 5.0));
    let corners = [source, Point::new(left, lane), neck, tip];
    let line: String = corners.array_windows().map(|&[a, b]| line_path(a, b)).collect();
    let parts = [path_element("id-line", line), path_element("id-head", arrowhead(neck, tip, 6.0))];
    group_element("id-pointer id-trail id-thin").with_children(parts)
}
