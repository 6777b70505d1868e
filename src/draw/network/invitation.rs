//! The callout that invites the first click on a process.

use super::layout::StageLayout;
use crate::scene::element::{
    SvgElement, circle_element, group_element, path_element, rect_element, text_element,
};
use crate::scene::geometry::{Point, Rect};
use crate::scene::path::arrowhead;
use crate::scene::ring_parts::towards;
use crate::scene::text::bold_width;
use bivalent_wire::{ProcessStatus, RoleKind};

const FONT_SIZE: f64 = 12.5;
const HALF_HEIGHT: f64 = 12.0;
const PADDING: f64 = 9.0;

/// The distances from a process's outline to its ring, and to the callout.
const RING_GAP: f64 = 6.0;
const CALLOUT_GAP: f64 = 12.0;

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
    let half_width = bold_width(text, FONT_SIZE) / 2.0 + PADDING;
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
    let Point { x, y } = area.centre();
    Some(group_element("invitation").aria_hidden().with_children([
        circle_element("", radius + RING_GAP).translated_to(at),
        path_element("", arrowhead(nearest, towards(at, nearest, radius + RING_GAP), CALLOUT_GAP)),
        rect_element("", area, 7.0),
        text_element("", Point::new(x, y + 4.3), text),
    ]))
}
