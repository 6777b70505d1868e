//! Hit testing and keyboard navigation in the space-time diagram.

use super::camera::Camera;
use super::layout::{ArrowEnd, DiagramInput, DiagramLayout};
use crate::scene::geometry::{Point, distance, distance_to_segment, point_before_end};
use bivalent_wire::{EventKind, EventView};
use std::rc::Rc;

/// The element of the diagram under the pointer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DiagramHit {
    /// The event at the given step.
    Event(u32),
    /// The head of a message's arrow.
    Tip(String),
    Arrow(String),
}

/// The maximum distance at which the pointer hits an arrow, in pixels.
const ARROW_TOLERANCE: f64 = 5.0;

/// The length of the draggable end of an arrow, in pixels.
const TIP_LENGTH: f64 = 18.0;

/// Returns the event or message arrow nearest to `at`, within `reach` pixels. An event wins over an
/// arrow at a similar distance.
pub fn hit_test(
    run: DiagramInput<'_>,
    camera: &Camera,
    at: Point,
    reach: f64,
) -> Option<DiagramHit> {
    let layout = DiagramLayout::new(run, camera);
    let event = nearest_event(&layout, at).filter(|(_, off)| *off <= reach);
    if let Some((step, _)) = event.filter(|(_, off)| *off <= layout.detail.dot + 2.0) {
        return Some(DiagramHit::Event(step));
    }
    let way = if layout.detail.is_zoomed_out { None } else { nearest_arrow(&layout, at, reach) };
    match (way, event) {
        (Some((DiagramHit::Arrow(_), off)), Some((step, near)))
            if near <= off + ARROW_TOLERANCE =>
        {
            Some(DiagramHit::Event(step))
        }
        (Some((hit, _)), _) => Some(hit),
        (None, event) => event.map(|(step, _)| DiagramHit::Event(step)),
    }
}

fn nearest_event(layout: &DiagramLayout<'_>, at: Point) -> Option<(u32, f64)> {
    if layout.plan().is_some() {
        let distances = layout
            .visible_nodes()
            .map(|(node, centre)| (node.step, node.area(centre).grown_by(-4.5).distance_to(at)));
        return distances.min_by(|a, b| a.1.total_cmp(&b.1));
    }

    let measure = |event: &EventView| {
        let mut point = layout.event_point(event);
        // The start is drawn on every line.
        if event.kind == EventKind::Start {
            point.y = layout.camera.row_to_y(layout.camera.row_at(at.y));
        }
        (event.step, distance(point, at))
    };
    let drawn = layout.visible_events().filter(|event| event.kind != EventKind::Idle);
    drawn.map(measure).min_by(|a, b| a.1.total_cmp(&b.1))
}

fn nearest_arrow(layout: &DiagramLayout<'_>, at: Point, reach: f64) -> Option<(DiagramHit, f64)> {
    let mut hits = Vec::new();
    for way in layout.visible_arrows() {
        let tip = point_before_end(way.via.last().copied().unwrap_or(way.from), way.to, TIP_LENGTH);
        let at_tip = distance_to_segment(at, tip, way.to);
        let at_way =
            way.pieces().map(|(a, b)| distance_to_segment(at, a, b)).fold(f64::MAX, f64::min);
        let can_move = way.end != ArrowEnd::LostInTransit;
        if can_move && at_tip <= reach.max(8.0) * 0.75 {
            hits.push((DiagramHit::Tip(way.id.to_owned()), at_tip));
        } else if at_way <= ARROW_TOLERANCE {
            hits.push((DiagramHit::Arrow(way.id.to_owned()), at_way));
        }
    }

    // Prefer the head of an arrow to the shaft of another.
    let rank = |(hit, off): &(DiagramHit, f64)| match hit {
        DiagramHit::Tip(_) => off - 20.0,
        _ => *off,
    };
    hits.into_iter().min_by(|a, b| rank(a).total_cmp(&rank(b)))
}

/// The direction of an arrow key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NavigationDirection {
    /// To the previous event of the same process.
    Back,
    Forward,
    /// To the nearest event of the process above.
    Up,
    /// To the nearest event of the process below.
    Down,
}

/// Returns the step of the event that an arrow key selects, starting from the event at `step`.
pub fn find_neighbour_event(
    run: DiagramInput<'_>,
    camera: &Camera,
    step: u32,
    direction: NavigationDirection,
) -> Option<u32> {
    use NavigationDirection::{Back, Down, Forward, Up};

    let event = run.events.get(&step);
    let row = event.and_then(|event| event.process).and_then(|process| run.row(process));
    let is_in = |row: usize| move |it: &(u32, &Rc<EventView>)| is_drawn_in(run, camera, it.1, row);
    let loaded = |step: u32| run.events.contains_step(&step).then_some(step);
    match (direction, row) {
        (Back, Some(row)) => run.events.range(..step).rfind(is_in(row)).map(|(step, _)| step),
        (Forward, Some(row)) => run.events.range(step + 1..).find(is_in(row)).map(|(step, _)| step),
        // From an event of no process, move to the adjacent step of any process.
        (Back, None) => loaded(step.checked_sub(1)?),
        (Forward, None) => loaded(step + 1),
        (Up, row) => nearest_at(run, camera, step, row?.checked_sub(1)?),
        (Down, row) => {
            let row = row.map_or(0, |row| row + 1);
            (row < camera.rows).then(|| nearest_at(run, camera, step, row))?
        }
    }
}

fn is_drawn_in(run: DiagramInput<'_>, camera: &Camera, event: &EventView, row: usize) -> bool {
    event.process.and_then(|process| run.row(process)) == Some(row)
        && (camera.axis.shows_all() || run.cache.plan.nodes.iter().any(|it| it.step == event.step))
}

/// Returns the event in `row` that is nearest to `step` along the axis.
fn nearest_at(run: DiagramInput<'_>, camera: &Camera, step: u32, row: usize) -> Option<u32> {
    let here = run.step_axis_position(camera.axis, step)?;
    let at_row = run.events.values().filter(|event| is_drawn_in(run, camera, event, row));
    let off = |event: &EventView| (run.event_axis_position(camera.axis, event) - here).abs();
    let nearest = at_row.min_by(|a, b| off(a).total_cmp(&off(b)));
    nearest.map(|event| event.step)
}
