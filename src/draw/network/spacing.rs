//! Keeps moving messages clickable and readable: apart from each other, inside the panel, and clear of
//! processes and buttons.

use super::layout::{MessageToken, StageLayout};
use super::track::Track;
use crate::scene::geometry::{Point, Rect, distance, ring_offsets, unit_normal};
use bivalent_wire::compact::CompactSort;

/// The radius of a message's click target.
pub const HIT_RADIUS: f64 = 15.0;

/// The minimum distance from the centre of a message to a button, and to the edge of the panel.
const BUTTON_MARGIN: f64 = 5.0;
const EDGE_MARGIN: f64 = 14.0;

/// The farthest a message moves perpendicular to its link, in pixels.
const MAX_SIDESTEP: u32 = 40;

/// The extent of the fallback search for a free message position: (number of rings, their spacing,
/// points per ring).
const RINGS: (u32, f64, u32) = (30, 6.0, 24);

impl StageLayout {
    /// Moves each message that could not be clicked to the nearest free point.
    ///
    /// Older messages keep their position. With too many messages there is no space for that, so
    /// [`Self::message_within`] picks the message nearest to the pointer.
    pub(super) fn separate_messages(&self, positions: &mut [Point]) {
        let mut tokens: Vec<(&Track, &MessageToken)> = Vec::with_capacity(positions.len());
        for channel in &self.channels {
            let drawn = channel.tokens.iter().filter(|token| token.count > 0);
            tokens.extend(drawn.map(|token| (&channel.line, token)));
        }
        let is_spaced = !self.is_crowded();
        if is_spaced {
            tokens.compact_sort_by_key(|(_, it)| {
                (self.view.messages[it.message_index].sent_step, it.message_index)
            });
        }

        let panel = self.viewport.bounds().grown_by(-EDGE_MARGIN);
        let discs = if is_spaced { &self.points[..] } else { &[] };
        // The centre and the reach of each token that has its place.
        let mut taken: Vec<(Point, f64)> = Vec::new();
        for (track, token) in tokens {
            let reach = self.token_reach(&self.view.messages[token.message_index]);
            let is_free = |at: &Point| {
                let core = Rect::square(*at, BUTTON_MARGIN);
                panel.contains(&Rect { min: *at, max: *at })
                    && !core.intersects_any(&self.buttons)
                    && discs.iter().all(|disc| distance(*at, *disc) > self.viewport.radius + 1.0)
                    && taken.iter().all(|(centre, other)| distance(*at, *centre) >= reach + other)
            };
            let wanted = positions[token.message_index];
            let at = candidates(track, wanted).find(is_free).unwrap_or(wanted);
            positions[token.message_index] = at;
            if is_spaced {
                taken.push((at, reach));
            }
        }
    }

    /// Returns the index of the drawn message nearest to `at`, if it is at most `reach` away.
    pub fn message_within(&self, reach: f64, positions: &[Point], at: Point) -> Option<usize> {
        let distances = self.drawn_tokens().filter_map(|token| {
            Some((token.message_index, distance(at, *positions.get(token.message_index)?)))
        });
        let (index, nearest) = distances.min_by(|a, b| a.1.total_cmp(&b.1))?;
        (nearest <= reach).then_some(index)
    }
}

/// Lists positions for a message, best first. Steps of one pixel across the link keep its motion smooth.
fn candidates(track: &Track, wanted: Point) -> impl Iterator<Item = Point> {
    let normal = unit_normal(track.from, track.to);
    let offsets = (0..=MAX_SIDESTEP).map(f64::from).flat_map(|offset| [offset, -offset]);
    let (rings, spacing, points) = RINGS;
    let across = offsets.map(move |offset| normal * offset);
    across.chain(ring_offsets(rings, spacing, points)).map(move |offset| wanted + offset)
}
