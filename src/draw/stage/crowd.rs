//! A crowd of messages: too many for an element each, so that one path has all of a colour.

use super::element::{Element, group, mark_class, path};
use super::geometry::{Tenths, Way, line, tenths};
use super::picture::{Lane, Picture, Token};
use crate::shape::{Form, Point, jagged};
use crate::style::VALUES;
use std::fmt::Write;

/// So many ways are drawn in full strength; of more each is fainter, so that what travels on them is seen.
const FAINT: f64 = 80.0;

/// How many paths [`points`] has: one for each colour, and one for messages that carry no value.
const PATHS: usize = VALUES as usize + 1;

/// A crowd where it is at a moment: the ways, and the paths whose `d` [`points`] gives for any moment.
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

/// A single way of a crowd, as a drawing has it in which each comes and goes for itself.
pub fn lone_way(picture: &Picture, lane: &Lane) -> Element {
    path("ways", line(lane.way.from, lane.way.to)).with("opacity", strength(picture))
}

fn strength(picture: &Picture) -> Tenths {
    tenths((FAINT / picture.lanes.len().max(1) as f64).clamp(0.2, 1.0))
}

/// All messages as one path for each colour: each a triangle that points the way it goes.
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

/// A single message of a crowd, around the point where it is.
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

/// So far ahead, in the direction of a way.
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

/// Writes to a text, which cannot fail.
fn put(text: &mut String, what: std::fmt::Arguments<'_>) {
    let _ = text.write_fmt(what);
}
