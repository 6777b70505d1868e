//! Drawing of very many messages: one SVG path per colour instead of one element per message.

use super::element::{Element, group, mark_class, path};
use super::geometry::{Tenths, Way, line, tenths};
use super::picture::{Lane, Picture, Token};
use crate::shape::{Form, Point, jagged};
use crate::style::VALUES;
use std::fmt::Write;

/// Up to this many tracks are drawn at full opacity. More are drawn fainter, so that the messages
/// stay visible.
const FAINT: f64 = 80.0;

/// The number of paths that [`points`] returns: one per colour, and one for messages without a
/// value.
const PATHS: usize = VALUES as usize + 1;

/// Draws the tracks and all messages at the given positions. For animation, [`points`] recomputes
/// the paths' `d` attributes.
pub fn crowd(picture: &Picture, places: &[Point]) -> Element {
    let mut ways = String::new();
    for Lane { way, .. } in &picture.lanes {
        let [a, b, c, d] = [way.from.0, way.from.1, way.to.0, way.to.1].map(tenths);
        put(&mut ways, format_args!("M{a} {b}L{c} {d}"));
    }
    let colour = |nth: usize| if nth == 0 { String::new() } else { mark_class(nth as u32 - 1) };
    let points = points(picture, places).into_iter().enumerate();
    group("crowd-of")
        .holding([path("ways", ways).with("opacity", strength(picture))])
        .holding(points.map(|(nth, points)| path("points", points).class(&colour(nth))))
}

/// Draws one track in the style of a batch, for drawings in which tracks appear and disappear
/// separately.
pub fn lone_way(picture: &Picture, lane: &Lane) -> Element {
    path("ways", line(lane.way.from, lane.way.to)).with("opacity", strength(picture))
}

fn strength(picture: &Picture) -> Tenths {
    tenths((FAINT / picture.lanes.len().max(1) as f64).clamp(0.2, 1.0))
}

/// Returns one path per colour for all messages. Each message is a triangle that points in its
/// direction of travel.
pub fn points(picture: &Picture, places: &[Point]) -> [String; PATHS] {
    let mut paths: [String; PATHS] = std::array::from_fn(|_| String::new());
    for lane in &picture.lanes {
        for token in lane.tokens.iter().filter(|token| token.count > 0) {
            let message = &picture.view.messages[token.place];
            let colour = message.mark.map_or(0, |value| (value % VALUES) as usize + 1);
            point(picture, lane, token, places[token.place], &mut paths[colour]);
        }
    }
    paths
}

/// Draws one message in the style of a batch, centred on the origin.
pub fn lone_point(picture: &Picture, lane: &Lane, token: &Token) -> Element {
    let mut form = String::new();
    point(picture, lane, token, (0.0, 0.0), &mut form);
    let value = picture.view.messages[token.place].mark;
    path("points", form).class(&value.map(mark_class).unwrap_or_default())
}

fn point(picture: &Picture, lane: &Lane, token: &Token, at: Point, to: &mut String) {
    let radius = picture.radius;
    if picture.view.messages[token.place].forged {
        let Form::Polygon(corners) = jagged(at, radius * 1.3) else { return };
        return closed(&corners, to);
    }
    let (x, y) = at;
    let (ax, ay) = ahead(&lane.way, radius);
    let (bx, by) = (x - ax * 0.8, y - ay * 0.8);
    let (sx, sy) = (ay * 0.75, ax * 0.75);
    closed(&[(x + ax, y + ay), (bx - sx, by + sy), (bx + sx, by - sy)], to);
}

/// Returns a vector of length `by` in the direction of a track.
fn ahead(way: &Way, by: f64) -> Point {
    let length = way.length().max(0.1);
    ((way.to.0 - way.from.0) / length * by, (way.to.1 - way.from.1) / length * by)
}

fn closed(corners: &[Point], to: &mut String) {
    for (nth, (x, y)) in corners.iter().enumerate() {
        put(to, format_args!("{}{} {}", if nth == 0 { "M" } else { "L" }, tenths(*x), tenths(*y)));
    }
    to.push('z');
}

/// Appends formatted text. Writing to a `String` cannot fail.
fn put(text: &mut String, what: std::fmt::Arguments<'_>) {
    let _ = text.write_fmt(what);
}
