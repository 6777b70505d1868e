//! The callout that invites the first click on a process.

use super::layout::StageLayout;
use crate::scene::element::{
    SvgElement, circle_element, group_element, path_element, rect_element, text_element,
};
use crate::scene::geometry::{Point, Rect};
use crate::scene::path::arrowhead;
use crate::scene::text::bold_width;
use bivalent_wire::{ProcessStatus, RoleKind};

const FONT_SIZE: f64 = 13.0;
const HALF_HEIGHT: f64 = 14.0;
const PADDING: f64 = 10.0;

/// The distances from a process's outline to its ring, to the callout's tip and to its box.
const RING_GAP: f64 = 6.0;
const TIP_GAP: f64 = 11.0;
const BOX_GAP: f64 = 19.0;

/// Returns the lowest running server, and of several the leftmost. Few messages pass there.
pub fn invited_process(picture: &StageLayout) -> Option<u32> {
    let servers = picture.view.processes.iter().zip(&picture.points).filter(|(process, _)| {
        process.status == ProcessStatus::Up
            && process.role.as_ref().is_none_or(|role| role.kind != RoleKind::Client)
    });
    servers.max_by_key(|(_, at)| (at.y as i32, -at.x as i32)).map(|(process, _)| process.id)
}

/// Draws a ring around a process, and a callout with `text` beside it.
pub fn draw_invitation(picture: &StageLayout, id: u32, text: &str) -> Option<SvgElement> {
    let at = picture.position_of_process(id)?;
    let radius = picture.viewport.radius;
    let half_width = bold_width(text, FONT_SIZE) / 2.0 + PADDING;
    let area = |direction: Point| {
        let x = at.x + direction.x * (radius + BOX_GAP + half_width);
        let y = at.y + direction.y * (radius + BOX_GAP + HALF_HEIGHT);
        Rect::from_centre(Point::new(x, y), half_width, HALF_HEIGHT)
    };
    let [right, below, above] = [Point::new(1.0, 0.0), Point::new(0.0, 1.0), Point::new(0.0, -1.0)];
    let is_free = |direction: &Point| picture.is_free(&area(*direction), &[]);
    let direction = [right, below].into_iter().find(is_free).unwrap_or(above);
    let outward = |gap: f64| {
        Point::new(at.x + direction.x * (radius + gap), at.y + direction.y * (radius + gap))
    };
    let Point { x, y } = area(direction).centre();
    Some(group_element("invitation").aria_hidden().with_children([
        circle_element("", radius + RING_GAP).translated_to(at),
        path_element("", arrowhead(outward(BOX_GAP), outward(TIP_GAP), HALF_HEIGHT)),
        rect_element("", area(direction), 7.0),
        text_element("", Point::new(x, y + 4.5), text),
    ]))
}
