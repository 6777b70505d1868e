//! Dragging a process. Its position sets its latencies, and at the edge of the stage it becomes
//! slower than the protocol's timeouts.

use super::layout::StageLayout;
use super::viewport::StageViewport;
use crate::scene::element::{SvgElement, group_element, path_element, rect_element};
use crate::scene::geometry::{Point, Rect};
use crate::scene::path::round_to_tenths;
use crate::scene::ring_parts::distance;
use bivalent_wire::intervention::{Action, CanvasPosition, ProcessId, Time};
use bivalent_wire::{ProcessView, RunView};

/// The width of the edge zone at each side, as a fraction of the stage's width.
const ZONE_SHARE: f64 = 0.09;

/// The height of the edge zone at the top and at the bottom.
const ZONE_HEIGHT: f64 = 22.0;

/// The least distance between a process's outline and the edge of the stage.
const EDGE_GAP: f64 = 12.0;

/// The place to which the user drags a process.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ProcessDrag {
    pub id: u32,
    /// The position that determines the latencies.
    pub position: CanvasPosition,
    /// The point at which the process is drawn, which may lie beyond all positions.
    pub at: Point,
    /// The lag that the process gets there, in milliseconds.
    pub lag: u32,
}

impl ProcessDrag {
    /// Returns the interventions that complete the drag.
    pub fn actions(&self, view: &RunView) -> Vec<Action> {
        let p = ProcessId(self.id);
        let mut actions = vec![Action::Move(p, self.position)];
        if view.process(self.id).is_some_and(|process| process.lag != self.lag) {
            actions.push(Action::Lag(p, Time::millis(self.lag.into())));
        }
        actions
    }
}

/// Returns the unit step towards the edge at which a slow process is drawn; zero for any other.
pub(super) fn slow_side(process: &ProcessView) -> CanvasPosition {
    let [x, y] = [process.x, process.y].map(|coordinate| coordinate - CanvasPosition::SIZE / 2);
    match x.abs() >= y.abs() {
        _ if process.lag == 0 => CanvasPosition::default(),
        true => CanvasPosition { x: x.signum(), y: 0 },
        false => CanvasPosition { x: 0, y: y.signum() },
    }
}

fn is_on_border(CanvasPosition { x, y }: CanvasPosition) -> bool {
    x.min(y) <= 0 || x.max(y) >= CanvasPosition::SIZE
}

impl StageViewport {
    /// Returns the area that the edge zone surrounds.
    fn timely_area(&self) -> Rect {
        let half_width = self.width * (0.5 - ZONE_SHARE);
        Rect::from_centre(self.bounds().centre(), half_width, self.height / 2.0 - ZONE_HEIGHT)
    }

    /// Returns the nearest point at which a whole process is visible.
    fn keep_inside(&self, Point { x, y }: Point) -> Point {
        let Rect { min, max } = self.bounds().grown_by(-self.radius - EDGE_GAP);
        Point::new(x.max(min.x).min(max.x), y.max(min.y).min(max.y))
    }
}

impl StageLayout {
    /// Returns the result of dragging a process to `pointer`; `None` if no position is free.
    pub fn drag_to(&self, id: u32, pointer: Point) -> Option<ProcessDrag> {
        let is_at_edge = self.viewport.timely_area().distance_to(pointer) > 0.0;
        let mut drag = self.drag_near(id, pointer, is_at_edge)?;
        if is_at_edge || is_on_border(drag.position) {
            drag.at = self.viewport.keep_inside(pointer);
        }
        Some(drag)
    }

    /// Returns the result of moving a process by an offset, as the arrow keys do. The last position
    /// in any direction counts as the edge.
    pub fn drag_by(&self, id: u32, offset: CanvasPosition) -> Option<ProcessDrag> {
        let process = self.view.process(id)?;
        let target = CanvasPosition { x: process.x + offset.x, y: process.y + offset.y };
        self.drag_near(id, self.viewport.world_to_pixels(target.x, target.y), is_on_border(target))
    }

    fn drag_near(&self, id: u32, target: Point, is_at_edge: bool) -> Option<ProcessDrag> {
        let mut others = Vec::new();
        for (other, at) in self.view.processes.iter().zip(&self.points) {
            if other.id != id {
                others.push(*at);
                // A slow process keeps the position to which it returns.
                others.extend((other.lag > 0).then(|| self.viewport.process_position(other)));
            }
        }
        let (x, y) = self.viewport.to_world(target);
        let (x, y) = self.viewport.free_position(&others, self.viewport.world_to_pixels(x, y))?;
        let lag = match self.view.process(id)?.lag {
            _ if !is_at_edge => 0,
            0 => self.view.edge_lag,
            current => current,
        };
        let at = self.viewport.world_to_pixels(x, y);
        Some(ProcessDrag { id, position: CanvasPosition { x, y }, at, lag })
    }

    /// Moves each slow process to the nearest edge, if there is room.
    pub(super) fn move_slow_processes(&mut self, drag: Option<ProcessDrag>) {
        let StageViewport { width, height, radius, .. } = self.viewport;
        for (index, process) in self.view.processes.iter().enumerate() {
            let node = self.view.overlay.as_ref().and_then(|space| space.nodes.get(index));
            let is_dragged = drag.is_some_and(|drag| drag.id == process.id);
            if process.lag == 0 || is_dragged || node.is_some_and(|node| !node.is_moved) {
                continue;
            }
            let (at, side) = (self.points[index], slow_side(process));
            let beyond =
                Point::new(at.x + f64::from(side.x) * width, at.y + f64::from(side.y) * height);
            let edge = self.viewport.keep_inside(beyond);
            let area = Rect::from_centre(edge, radius, radius);
            if self.points.iter().all(|other| *other == at || distance(*other, edge) > 2.0 * radius)
                && !self.taken.iter().any(|taken| taken.intersects(&area))
            {
                self.points[index] = edge;
            }
        }
    }
}

/// Shades the zone in which a dragged process becomes slow, if latencies affect the run.
pub fn draw_edge_zone(picture: &StageLayout, drag: ProcessDrag) -> Option<SvgElement> {
    let outline = |Rect { min, max }: Rect| {
        let [left, top, right, bottom] = [min.x, min.y, max.x, max.y].map(round_to_tenths);
        format!("M{left} {top}H{right}V{bottom}H{left}z")
    };
    let inner = picture.viewport.timely_area();
    let frame = path_element("", outline(picture.viewport.bounds()) + &outline(inner));
    let zone = group_element("edge-zone").with_class_if(drag.lag > 0, "reached").aria_hidden();
    (picture.view.edge_lag > 0).then(|| zone.with_children([frame, rect_element("", inner, 0.0)]))
}
