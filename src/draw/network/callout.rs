//! The callouts of the network: the one that invites the first click on a process, and those that
//! name a gesture or its effect.

use super::layout::StageLayout;
use crate::scene::element::{
    SvgElement, circle_element, group_element, path_element, rect_element, text_element,
};
use crate::scene::geometry::{Point, Rect};
use crate::scene::path::arrowhead;
use crate::scene::ring_parts::towards;
use crate::scene::text::bold_width;
use bivalent_wire::{Gesture, ProcessStatus, RoleKind};

const FONT_SIZE: f64 = 12.5;
const HALF_HEIGHT: f64 = 12.0;
const PADDING: f64 = 9.0;

/// The distances from a process's outline to its ring, and to the callout.
const RING_GAP: f64 = 6.0;
const CALLOUT_GAP: f64 = 12.0;

/// The distance from the outline of a process to the ring of a win.
const WIN_RING_GAP: f64 = 8.0;

/// The further distance at which a callout clears a label of two lines.
const LABEL_DEPTH: f64 = 28.0;

/// The least distance from a callout to the edge of the stage.
const MARGIN: f64 = 3.0;

/// Returns a running server at the rim of the picture, where few messages pass.
pub fn invited_process(picture: &StageLayout) -> Option<u32> {
    let servers = picture.view.processes.iter().zip(&picture.points).filter(|(process, _)| {
        process.status == ProcessStatus::Up
            && process.role.as_ref().is_none_or(|role| role.kind != RoleKind::Client)
    });
    let outward = match &picture.view.overlay {
        Some(space) if space.is_tree => Point::new(-1.0, 0.0),
        Some(_) => Point::new(1.0, 0.6),
        None => Point::new(-0.1, 1.0),
    };
    let outermost = servers.max_by_key(|(_, at)| (at.x * outward.x + at.y * outward.y) as i32);
    outermost.map(|(process, _)| process.id)
}

/// Draws a ring around the invited process, and a callout with `text` that covers none of its links.
pub fn draw_invitation(picture: &StageLayout, id: u32, text: &str) -> Option<SvgElement> {
    let at = picture.position_of_process(id)?;
    let radius = picture.viewport.radius;
    let half_width = half_width(text);
    let reach = radius + CALLOUT_GAP;
    let offset = match &picture.view.overlay {
        Some(space) if space.is_tree => Point::new(half_width - radius, -reach - HALF_HEIGHT),
        Some(_) => Point::new(-reach - half_width, 0.0),
        None => Point::new(radius + RING_GAP + half_width, radius + RING_GAP - 1.0),
    };
    let area = Rect::from_centre(at, half_width, HALF_HEIGHT).translated_by(offset);
    let core = area.grown_by(-RING_GAP);
    let nearest =
        Point::new(at.x.clamp(core.min.x, core.max.x), at.y.clamp(core.min.y, core.max.y));
    let pointer = [
        circle_element("", radius + RING_GAP).translated_to(at),
        path_element("", arrowhead(nearest, towards(at, nearest, radius + RING_GAP), CALLOUT_GAP)),
    ];
    Some(callout(area, text).with_class("invitation").with_children(pointer))
}

/// Draws a ring around each process that a win is about, and `text`, if any, beside the first.
pub fn draw_win(picture: &StageLayout, processes: &[u32], text: &str) -> SvgElement {
    let radius = picture.viewport.radius + WIN_RING_GAP;
    let places: Vec<Point> =
        processes.iter().filter_map(|id| picture.position_of_process(*id)).collect();

    let rings = places.iter().map(|at| circle_element("win-ring", radius).translated_to(*at));
    let mut marks: Vec<SvgElement> = rings.collect();
    if let Some(first) = places.first().filter(|_| !text.is_empty()) {
        marks.push(draw_callout(picture, *first, radius + RING_GAP, text));
    }
    group_element("win").aria_hidden().with_children(marks)
}

/// Draws a callout at `clearance` from a point, if possible where it covers no process or label.
pub fn draw_callout(picture: &StageLayout, at: Point, clearance: f64, text: &str) -> SvgElement {
    let areas = areas_around(picture, at, clearance, text);
    let is_free = |area: &&Rect| !area.intersects_any(&picture.process_areas);
    let area = areas.iter().find(is_free).or(areas.first());
    callout(area.copied().unwrap_or_default(), text)
}

impl StageLayout {
    /// Draws callouts like [`draw_callout`], given as (point, text), but so that none covers another,
    /// or a message that can be delivered.
    pub fn draw_callouts(&self, callouts: &[(Point, &str)], clearance: f64) -> Vec<SvgElement> {
        let can_deliver =
            self.view.challenge.as_ref().is_some_and(|it| it.accepts(Gesture::Deliver));
        let messages = if can_deliver { self.message_areas() } else { Vec::new() };

        let mut placed: Vec<Rect> = Vec::new();
        for (at, text) in callouts {
            let covered = |area: &Rect| {
                let count =
                    |others: &[Rect]| others.iter().filter(|it| it.intersects(area)).count();
                (count(&placed), count(&messages), count(&self.process_areas))
            };

            // A callout may stand beyond its process's label, unless it would seem to be another's.
            let is_nearest = |area: &Rect| {
                self.points.iter().all(|other| area.distance_to(*at) <= area.distance_to(*other))
            };
            let near = areas_around(self, *at, clearance, text);
            let far = areas_around(self, *at, clearance + LABEL_DEPTH, text);
            let areas = near.into_iter().chain(far.into_iter().filter(is_nearest));
            let best = areas.min_by_key(covered);
            placed.push(best.unwrap_or_default());
        }
        placed.into_iter().zip(callouts).map(|(area, (_, text))| callout(area, text)).collect()
    }
}

/// Draws a callout above a point, or else beside it. It covers whatever is there, so that it does
/// not jump while the point moves.
pub(super) fn draw_callout_above(
    picture: &StageLayout,
    at: Point,
    clearance: f64,
    text: &str,
) -> SvgElement {
    let areas = areas_around(picture, at, clearance, text);
    callout(areas.first().copied().unwrap_or_default(), text)
}

/// Returns the areas for a callout that are inside the stage and clear of `at`, in order of
/// preference. If the stage is too small for any, returns one that is not clear.
fn areas_around(picture: &StageLayout, at: Point, clearance: f64, text: &str) -> Vec<Rect> {
    let half_width = half_width(text);
    let (across, down) = (clearance + half_width, clearance + HALF_HEIGHT);
    let offsets = [
        (0.0, -down),
        (half_width, -down),
        (-half_width, -down),
        (across, 0.0),
        (-across, 0.0),
        (0.0, down),
    ];

    let Rect { min, max } = picture.viewport.bounds().grown_by(-MARGIN);
    let areas = offsets.map(|(dx, dy)| {
        let x = (at.x + dx).min(max.x - half_width).max(min.x + half_width);
        let y = (at.y + dy).min(max.y - HALF_HEIGHT).max(min.y + HALF_HEIGHT);
        Rect::from_centre(Point::new(x, y), half_width, HALF_HEIGHT)
    });
    let is_clear = |area: &Rect| area.distance_to(at) > clearance - RING_GAP;
    let clear: Vec<Rect> = areas.into_iter().filter(is_clear).collect();
    if clear.is_empty() { vec![areas[0]] } else { clear }
}

fn half_width(text: &str) -> f64 {
    bold_width(text, FONT_SIZE) / 2.0 + PADDING
}

fn callout(area: Rect, text: &str) -> SvgElement {
    let Point { x, y } = area.centre();
    group_element("callout").aria_hidden().with_children([
        rect_element("", area, 7.0),
        text_element("", Point::new(x, y + 4.3), text),
    ])
}
