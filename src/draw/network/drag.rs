//! Dragging a process. Its position sets its latencies, and at the edge of the stage it becomes
//! slower than the protocol's timeouts.

use super::layout::StageLayout;
use super::viewport::StageViewport;
use crate::scene::geometry::{Point, Rect, distance};
use bivalent_wire::intervention::{Action, CanvasPosition, ProcessId, Time};
use bivalent_wire::{ProcessView, RunView};

/// The distance of the slow line from each side, as a fraction of the stage's width.
const SLOW_LINE_SHARE: f64 = 0.09;

/// The distance of the slow line from the top and from the bottom.
const SLOW_LINE_MARGIN: f64 = 22.0;

/// The least distance between a process's outline and the edge of the stage. A partition's outline
/// fits into it.
const EDGE_GAP: f64 = 16.0;

/// The distance of a challenge's slow line from the process, in radii and at least in pixels.
const NEAR_LINE_RADII: f64 = 2.0;
const NEAR_LINE_MIN: f64 = 48.0;

/// An edge of the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Edge {
    Left,
    Right,
    Top,
    Bottom,
}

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
    /// The edge whose slow line is nearest, or has been crossed.
    pub(super) edge: Edge,
}

impl ProcessDrag {
    /// Returns the mean change of the latencies between the process and the others, in microseconds.
    pub fn latency_change(&self, view: &RunView) -> i64 {
        let Some(process) = view.process(self.id) else { return 0 };
        let start = CanvasPosition { x: process.x, y: process.y };

        let mut farther = 0;
        for other in view.processes.iter().filter(|other| other.id != self.id) {
            let other = CanvasPosition { x: other.x, y: other.y };
            farther += self.position.distance(other) as i64 - start.distance(other) as i64;
        }
        let others = (view.processes.len() as i64 - 1).max(1);
        let lag = i64::from(self.lag) - i64::from(process.lag);
        farther * view.per_unit as i64 / others + lag * 1000
    }
}

/// Returns the unit step towards the edge at which a slow process is drawn; zero for any other.
pub(super) fn slow_side(process: &ProcessView) -> CanvasPosition {
    if process.lag == 0 { CanvasPosition::default() } else { nearest_side(process) }
}

/// Returns the unit step towards the edge that is nearest to a process.
fn nearest_side(process: &ProcessView) -> CanvasPosition {
    let [x, y] = [process.x, process.y].map(|coordinate| coordinate - CanvasPosition::SIZE / 2);
    match x.abs() >= y.abs() {
        true => CanvasPosition { x: x.signum(), y: 0 },
        false => CanvasPosition { x: 0, y: y.signum() },
    }
}

fn is_on_border(CanvasPosition { x, y }: CanvasPosition) -> bool {
    x.min(y) <= 0 || x.max(y) >= CanvasPosition::SIZE
}

impl StageViewport {
    /// Returns the area within the slow line. A process that is dragged out of it gets a lag.
    pub(super) fn timely_area(&self) -> Rect {
        let half_width = self.width * (0.5 - SLOW_LINE_SHARE);
        Rect::from_centre(self.bounds().centre(), half_width, self.height / 2.0 - SLOW_LINE_MARGIN)
    }

    /// Returns the edge whose slow line a point is nearest to, or farthest beyond.
    fn nearest_edge(&self, Point { x, y }: Point) -> Edge {
        let Rect { min, max } = self.timely_area();
        let distances = [
            (Edge::Left, x - min.x),
            (Edge::Right, max.x - x),
            (Edge::Top, y - min.y),
            (Edge::Bottom, max.y - y),
        ];
        distances.into_iter().min_by(|a, b| a.1.total_cmp(&b.1)).map_or(Edge::Left, |it| it.0)
    }

    /// Returns the nearest point at which a whole process is visible.
    fn keep_inside(&self, Point { x, y }: Point) -> Point {
        let Rect { min, max } = self.bounds().grown_by(-self.radius - EDGE_GAP);
        Point::new(x.max(min.x).min(max.x), y.max(min.y).min(max.y))
    }
}

impl StageLayout {
    /// Returns the radius of the slow line if that is a circle around the dragged process's place.
    ///
    /// It is in a challenge with a budget. There a drag is a move only if it crosses the line, and then
    /// it changes nothing but the lag.
    pub(super) fn near_line(&self) -> Option<f64> {
        let has_budget = self.view.challenge.as_ref().is_some_and(|it| it.budget.is_some());
        let radius = (NEAR_LINE_RADII * self.viewport.radius).max(NEAR_LINE_MIN);
        (has_budget && self.viewport.is_on_card).then_some(radius)
    }

    /// Returns the interventions that complete a drag. There are none if it is no move.
    pub fn drag_actions(&self, drag: ProcessDrag) -> Vec<Action> {
        let p = ProcessId(drag.id);
        let mut actions = Vec::new();
        if self.near_line().is_none() {
            actions.push(Action::Move(p, drag.position));
        }
        if self.view.process(drag.id).is_some_and(|process| process.lag != drag.lag) {
            actions.push(Action::Lag(p, Time::millis(drag.lag.into())));
        }
        actions
    }

    /// Returns a drag that leaves the position as it is. Across the line, a slow process becomes
    /// timely again, and any other slow.
    fn drag_in_place(&self, id: u32, at: Point, is_across: bool) -> Option<ProcessDrag> {
        let process = self.view.process(id)?;
        let lag = match process.lag {
            current if !is_across => current,
            0 => self.view.edge_lag,
            _ => 0,
        };
        let position = CanvasPosition { x: process.x, y: process.y };
        Some(ProcessDrag { id, position, at, lag, edge: self.viewport.nearest_edge(at) })
    }

    /// Returns the place of a process, from which a drag may have lifted it.
    fn home_of(&self, id: u32) -> Option<Point> {
        match self.drag {
            Some((drag, home)) if drag.id == id => Some(home),
            _ => self.position_of_process(id),
        }
    }

    /// Returns the result of dragging a process to `pointer`; `None` if no position is free.
    pub fn drag_to(&self, id: u32, pointer: Point) -> Option<ProcessDrag> {
        if let Some(radius) = self.near_line() {
            let is_across = distance(self.home_of(id)?, pointer) > radius;
            return self.drag_in_place(id, self.viewport.keep_inside(pointer), is_across);
        }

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
        if self.near_line().is_some() {
            return self.drag_in_place(id, self.home_of(id)?, true);
        }

        let process = self.view.process(id)?;
        let target = CanvasPosition { x: process.x + offset.x, y: process.y + offset.y };
        self.drag_near(id, self.viewport.world_to_pixels(target.x, target.y), is_on_border(target))
    }

    /// Returns the result of moving a process to its nearest edge, where it is slow.
    pub fn drag_to_edge(&self, id: u32) -> Option<ProcessDrag> {
        let side = nearest_side(self.view.process(id)?);
        let far = CanvasPosition::SIZE;
        self.drag_by(id, CanvasPosition { x: side.x * far, y: side.y * far })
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
        let edge = self.viewport.nearest_edge(target);
        Some(ProcessDrag { id, position: CanvasPosition { x, y }, at, lag, edge })
    }

    /// Moves a dragged process away from its place. Its label moves with it.
    pub(super) fn lift_process(&mut self, drag: ProcessDrag) {
        let index = drag.id as usize;
        let Some(point) = self.points.get_mut(index) else { return };
        self.drag = Some((drag, std::mem::replace(point, drag.at)));
        if let Some(layout) = &mut self.id_layout {
            layout.is_home[index] = false;
        }
    }

    pub(super) fn is_dragged(&self, id: u32) -> bool {
        self.drag.is_some_and(|(drag, _)| drag.id == id)
    }

    /// Moves each slow process to the nearest edge, if there is room.
    pub(super) fn move_slow_processes(&mut self) {
        let StageViewport { width, height, radius, .. } = self.viewport;
        for (index, process) in self.view.processes.iter().enumerate() {
            let node = self.view.overlay.as_ref().and_then(|space| space.nodes.get(index));
            if process.lag == 0 || node.is_some_and(|node| !node.is_moved) {
                continue;
            }
            let (at, side) = (self.points[index], slow_side(process));
            let beyond =
                Point::new(at.x + f64::from(side.x) * width, at.y + f64::from(side.y) * height);
            let edge = self.viewport.keep_inside(beyond);
            let area = Rect::square(edge, radius);
            let is_apart = |other: &Point| *other == at || distance(*other, edge) > 2.0 * radius;
            if self.points.iter().all(is_apart) && !area.intersects_any(&self.taken) {
                self.points[index] = edge;
            }
        }
    }
}
