//! Drawing of very many messages: one SVG path per colour instead of one element per message.

use super::layout::{ChannelLayout, MessageToken, StageLayout};
use crate::scene::element::{SvgElement, group_element, mark_class, path_element, value_class};
use crate::scene::geometry::{Point, unit_direction};
use crate::scene::labels::value_look;
use crate::scene::path::{Tenths, append_polyline, line_path, round_to_tenths};
use crate::scene::shape::{Primitive, jagged_outline};
use crate::scene::styles::shapes::VALUE_COLOUR_COUNT;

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
        append_polyline(&[track.from, track.to], &mut tracks);
    }
    let colour = |nth: usize| if nth == 0 { String::new() } else { value_class(nth as u32 - 1) };
    let ways = path_element("ways", tracks).with_attribute("opacity", track_opacity(picture));
    let paths = batch_paths(picture, positions).into_iter().enumerate();
    group_element("crowd-of")
        .with_class_if(picture.emphasis.is_some(), "faded")
        .with_children([ways])
        .with_children(paths.map(|(nth, it)| path_element("points", it).with_class(&colour(nth))))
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
            let at = positions[token.message_index];
            append_marker(picture, channel, token, at, &mut paths[colour]);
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
    let ahead = unit_direction(channel.line.from, channel.line.to) * radius;
    let (base, aside) = (at - ahead * 0.8, Point::new(-ahead.y, ahead.x) * 0.75);
    append_polygon(&[at + ahead, base + aside, base - aside], to);
}

fn append_polygon(corners: &[Point], to: &mut String) {
    append_polyline(corners, to);
    to.push('z');
}
