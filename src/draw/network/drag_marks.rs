//! The marks of a drag: the stretched links, the place that the process has left, the slow line,
//! and the change of latency.

use super::callout::draw_callout_above;
use super::drag::{Edge, ProcessDrag};
use super::layout::{StageLayout, is_partitioned, partition_groups};
use crate::scene::element::{
    SvgElement, circle_element, group_element, path_element, text_element,
};
use crate::scene::geometry::{Point, Rect, lerp};
use crate::scene::path::line_path;
use bivalent_wire::overlays::identifiers::PointerKind;
use bivalent_wire::say;

/// The part of an edge that is left free at each end of its slow line.
const LINE_INSET: f64 = 0.14;

/// The least distance from the centre of a dragged process to its callout, which clears a finger.
const FINGER_CLEARANCE: f64 = 34.0;

/// Draws the marks that lie below the processes, if one is dragged.
pub fn draw_drag_marks(picture: &StageLayout) -> Option<SvgElement> {
    let (drag, start) = picture.drag?;
    let ends = peers(picture, drag.id).into_iter().filter_map(|id| picture.position_of_process(id));
    let links: String = ends.map(|end| line_path(drag.at, end)).collect();

    let mut marks = vec![
        circle_element("home-spot", picture.viewport.radius).translated_to(start),
        path_element("stretched", links),
    ];
    if let Some(radius) = picture.near_line() {
        let line = circle_element("", radius).translated_to(start);
        let is_reached = !picture.drag_actions(drag).is_empty();
        let group = group_element("slow-line").with_class_if(is_reached, "reached");
        marks.push(group.with_children([line]));
    } else if picture.view.edge_lag > 0 {
        marks.push(slow_line(picture, drag));
    }
    Some(group_element("drag-marks").aria_hidden().with_children(marks))
}

/// Draws the callout that gives the effect of the drag, if a process is dragged.
pub fn draw_drag_callout(picture: &StageLayout) -> Option<SvgElement> {
    let (drag, _) = picture.drag?;
    let clearance = (picture.viewport.radius + 16.0).max(FINGER_CLEARANCE);
    Some(draw_callout_above(picture, drag.at, clearance, &describe_drag(picture, drag)))
}

fn describe_drag(picture: &StageLayout, drag: ProcessDrag) -> String {
    let language = picture.language;
    if picture.view.edge_lag == 0 {
        return say!(language, "Distance has no effect here", "这里的距离不影响运行");
    }
    let has_near_line = picture.near_line().is_some();
    if has_near_line && picture.drag_actions(drag).is_empty() {
        return say!(language, "Drag past the line", "拖到虚线之外");
    }
    if has_near_line && drag.lag == 0 {
        return say!(language, "Fast again", "恢复正常速度");
    }
    if drag.lag > 0 {
        return say!(language, "Very slow", "非常慢");
    }

    let change = drag.latency_change(&picture.view);
    let ms = (change.unsigned_abs() + 500) / 1000;
    if ms == 0 {
        say!(language, "About as fast", "快慢几乎不变")
    } else if change > 0 {
        say!(language, "{ms} ms slower", "慢 {ms} 毫秒")
    } else {
        say!(language, "{ms} ms faster", "快 {ms} 毫秒")
    }
}

/// Returns the processes that `id` has a link to. For an overlay's node, these are its neighbours
/// or its contacts.
fn peers(picture: &StageLayout, id: u32) -> Vec<u32> {
    let view = &picture.view;
    let node = view.overlay.as_ref().and_then(|space| space.nodes.get(id as usize));
    let is_linked = |other: u32| match node {
        Some(node) => node.pointers.iter().any(|pointer| {
            use PointerKind::{Contact, Leaf, Successor};
            pointer.to == other && matches!(pointer.kind, Successor | Leaf | Contact)
        }),
        None if view.topology.is_empty() => true,
        None => view.topology.contains(&(id, other)) || view.topology.contains(&(other, id)),
    };

    let groups = partition_groups(view);
    let others = view.processes.iter().map(|process| process.id).filter(|other| *other != id);
    others.filter(|other| is_linked(*other) && !is_partitioned(&groups, id, *other)).collect()
}

/// Draws the line at the nearest edge beyond which a process is slower than the timeouts.
fn slow_line(picture: &StageLayout, drag: ProcessDrag) -> SvgElement {
    let Rect { min, max } = picture.viewport.timely_area();
    let (top_right, bottom_left) = (Point::new(max.x, min.y), Point::new(min.x, max.y));
    let (first, last) = match drag.edge {
        Edge::Left => (min, bottom_left),
        Edge::Right => (top_right, max),
        Edge::Top => (min, top_right),
        Edge::Bottom => (bottom_left, max),
    };
    let (from, to) = (lerp(first, last, LINE_INSET), lerp(first, last, 1.0 - LINE_INSET));

    // The zone at a side can be narrower than the words, so they stand above its line.
    let words = say!(picture.language, "very slow", "非常慢");
    let (text, at, anchor) = match drag.edge {
        Edge::Left => (format!("← {words}"), Point::new(from.x - 14.0, from.y - 8.0), "start"),
        Edge::Right => (format!("{words} →"), Point::new(from.x + 14.0, from.y - 8.0), "end"),
        Edge::Top => (format!("{words} ↑"), Point::new(to.x, to.y - 7.0), "end"),
        Edge::Bottom => (format!("{words} ↓"), Point::new(to.x, to.y + 15.0), "end"),
    };
    group_element("slow-line").with_class_if(drag.lag > 0, "reached").with_children([
        path_element("", line_path(from, to)),
        text_element("", at, text).with_attribute("text-anchor", anchor),
    ])
}
