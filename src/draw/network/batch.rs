//! Drawing of very many messages: one SVG path per colour instead of one element per message.

use super::layout::{ChannelLayout, MessageToken, StageLayout};
use super::track::Track;
use crate::scene::element::{SvgElement, group_element, mark_class, path_element, value_class};
use crate::scene::geometry::Point;
use crate::scene::labels::value_look;
use crate::scene::path::{Tenths, line_path, round_to_tenths};
use crate::scene::shape::{Primitive, jagged_outline};
use crate::scene::styles::shapes::VALUE_COLOUR_COUNT;
use std::fmt::Write;

/// Up to this many tracks (lines along which messages travel) are drawn at full opacity. More are
/// drawn fainter, so that the messages stay visible.
const MAX_OPAQUE_TRACKS: f64 = 80.0;

/// The number of paths that [`batch_paths`] returns: one per colour, and one for messages without a
/// value.
const PATHS: usize = VALUE_COLOUR_COUNT as usize + 1;

/// Draws all messages at the given positions, and the lines along which they travel, as a few SVG
/// paths. For animation, [`batch_paths`] recomputes the paths' `d` attributes.
pub fn draw_message_batch(picture: &StageLayout, positions: &[Point]) -> SvgElement {
    let mut tracks = String::new();
    for ChannelLayout { line: track, .. } in &picture.channels {
        let [a, b, c, d] =
            [track.from.x, track.from.y, track.to.x, track.to.y].map(round_to_tenths);
        put(&mut tracks, format_args!("M{a} {b}L{c} {d}"));
    }
    let colour = |nth: usize| if nth == 0 { String::new() } else { value_class(nth as u32 - 1) };
    let points = batch_paths(picture, positions).into_iter().enumerate();
    group_element("crowd-of")
        .with_class_if(picture.emphasis.is_some(), "faded")
        .with_children([
            path_element("ways", tracks).with_attribute("opacity", track_opacity(picture))
        ])
        .with_children(
            points.map(|(nth, points)| path_element("points", points).with_class(&colour(nth))),
        )
}

/// Draws one channel's line in the simplified style of [`draw_message_batch`], so that it can
/// appear and disappear on its own.
pub fn draw_single_track(picture: &StageLayout, channel: &ChannelLayout) -> SvgElement {
    path_element("ways", line_path(channel.line.from, channel.line.to))
        .with_attribute("opacity", track_opacity(picture))
}

fn track_opacity(picture: &StageLayout) -> Tenths {
    round_to_tenths((MAX_OPAQUE_TRACKS / picture.channels.len().max(1) as f64).clamp(0.2, 1.0))
}

/// Returns one path per colour for all messages. Each message is a triangle that points in its
/// direction of travel.
pub fn batch_paths(picture: &StageLayout, positions: &[Point]) -> [String; PATHS] {
    let mut paths: [String; PATHS] = std::array::from_fn(|_| String::new());
    for channel in &picture.channels {
        for token in channel.tokens.iter().filter(|token| token.count > 0) {
            let message = &picture.view.messages[token.message_index];
            let look = message.mark.map(|value| value_look(&picture.view.values, value));
            let colour = look.map_or(0, |look| (look % VALUE_COLOUR_COUNT) as usize + 1);
            append_marker(
                picture,
                channel,
                token,
                positions[token.message_index],
                &mut paths[colour],
            );
        }
    }
    paths
}

/// Draws one message in the simplified style of [`draw_message_batch`], centred on the origin.
pub fn draw_single_marker(
    picture: &StageLayout,
    channel: &ChannelLayout,
    token: &MessageToken,
) -> SvgElement {
    let mut form = String::new();
    append_marker(picture, channel, token, Point::ZERO, &mut form);
    let value = picture.view.messages[token.message_index].mark;
    path_element("points", form).with_class(&mark_class(&picture.view.values, value))
}

fn append_marker(
    picture: &StageLayout,
    channel: &ChannelLayout,
    token: &MessageToken,
    at: Point,
    to: &mut String,
) {
    let radius = picture.radius;
    if picture.view.messages[token.message_index].forged {
        let Primitive::Polygon(corners) = jagged_outline(at, radius * 1.3) else { return };
        return append_polygon(&corners, to);
    }
    let Point { x, y } = at;
    let Point { x: ax, y: ay } = ahead(&channel.line, radius);
    let (bx, by) = (x - ax * 0.8, y - ay * 0.8);
    let (sx, sy) = (ay * 0.75, ax * 0.75);
    append_polygon(
        &[Point::new(x + ax, y + ay), Point::new(bx - sx, by + sy), Point::new(bx + sx, by - sy)],
        to,
    );
}

/// Returns a vector of length `by` in the direction of a track.
fn ahead(track: &Track, by: f64) -> Point {
    let length = track.length().max(0.1);
    Point::new((track.to.x - track.from.x) / length * by, (track.to.y - track.from.y) / length * by)
}

fn append_polygon(corners: &[Point], to: &mut String) {
    for (nth, Point { x, y }) in corners.iter().enumerate() {
        put(
            to,
            format_args!(
                "{}{} {}",
                if nth == 0 { "M" } else { "L" },
                round_to_tenths(*x),
                round_to_tenths(*y)
            ),
        );
    }
    to.push('z');
}

/// Appends formatted text. Writing to a `String` cannot fail.
fn put(text: &mut String, what: std::fmt::Arguments<'_>) {
    let _ = text.write_fmt(what);
}
