//! Keeps moving messages clickable and readable: apart from each other, inside the panel, and clear of
//! processes and buttons.

use super::layout::{MessageToken, StageLayout};
use super::motion::Playhead;
use super::pill::is_routine;
use super::track::Track;
use crate::scene::geometry::{Point, Rect, Size, point_at_turn, vector_length};
use bivalent_wire::compact::CompactSort;

/// The radius of a message's click target.
pub const HIT_RADIUS: f64 = 15.0;

/// The minimum distance from the centre of a message to the edge of the panel or to a button.
const MARGIN: f64 = 5.0;

/// The farthest a message moves perpendicular to its link, in pixels.
const MAX_SIDESTEP: u32 = 40;

/// The extent of the fallback search for a free message position: (number of rings, their spacing,
/// points per ring).
const RINGS: (u32, f64, u32) = (30, 6.0, 24);

impl StageLayout {
    /// Moves each message that could not be clicked to the nearest free point.
    ///
    /// Older messages keep their position. With too many messages there is no space for that, so
    /// [`Self::message_at`] picks the message nearest to the pointer.
    pub(super) fn separate_messages(&self, positions: &mut [Point]) {
        let mut tokens: Vec<(&Track, &MessageToken)> = Vec::with_capacity(positions.len());
        for channel in &self.channels {
            let drawn = channel.tokens.iter().filter(|token| token.count > 0);
            tokens.extend(drawn.map(|token| (&channel.line, token)));
        }
        // Circles that must not contain the centre of a message.
        let mut taken: Vec<(Point, f64)> = Vec::new();
        if !self.is_crowded() {
            tokens.compact_sort_by_key(|(_, it)| {
                (self.view.messages[it.message_index].sent_step, it.message_index)
            });
            taken.extend(self.points.iter().map(|at| (*at, self.viewport.radius + 1.0)));
        }
        let gap = HIT_RADIUS + 1.0;
        let panel =
            Rect { min: Point::ZERO, max: Point::new(self.viewport.width, self.viewport.height) };
        for (track, token) in tokens {
            let is_free = |at: &Point| {
                let core = Rect::from_centre(*at, MARGIN, MARGIN);
                panel.contains(&core)
                    && !self.buttons.iter().any(|button| button.intersects(&core))
                    && taken.iter().all(|(centre, radius)| distance(*at, *centre) >= *radius)
            };
            let wanted = positions[token.message_index];
            let at = candidates(track, wanted).find(is_free).unwrap_or(wanted);
            positions[token.message_index] = at;
            if !self.is_crowded() {
                taken.push((at, gap));
            }
        }
    }

    /// Returns, for each message, true if its label has no room at its position. Such a marker
    /// shows only its value until it has passed the obstacle.
    ///
    /// Waiting messages keep their labels, so that only moving ones change.
    pub fn shrunken_messages(&self, positions: &[Point], playhead: Playhead) -> Vec<bool> {
        let mut shrunken = vec![false; positions.len()];
        let mut areas = Vec::new();
        for is_waiting in [true, false] {
            for token in self.channels.iter().flat_map(|channel| &channel.tokens) {
                let (Some(pill), true) = (&token.pill, token.is_waiting(playhead) == is_waiting)
                else {
                    continue;
                };
                // A label may cover a routine message, or one that a chapter is not about.
                let message = &self.view.messages[token.message_index];
                if token.count == 1 && is_routine(message) || self.omissions.is_aside(message) {
                    shrunken[token.message_index] = true;
                    continue;
                }
                let area = pill.bounds(positions[token.message_index]);
                let mut others = areas.iter().chain(&self.taken);
                let covers = others.any(|other| area.intersects(other))
                    || self.points.iter().any(|at| area.distance_to(*at) < self.viewport.radius);
                match covers && !is_waiting {
                    true => shrunken[token.message_index] = true,
                    false => areas.push(area),
                }
            }
        }
        shrunken
    }

    /// Returns the areas of the message labels that are drawn at full size.
    pub fn shown_labels(&self, positions: &[Point], playhead: Playhead) -> Vec<Rect> {
        let shrunken = self.shrunken_messages(positions, playhead);
        let tokens = self.channels.iter().flat_map(|channel| &channel.tokens);
        let shown = tokens.filter(|token| !shrunken[token.message_index]);
        shown.filter_map(|it| Some(it.pill.as_ref()?.bounds(positions[it.message_index]))).collect()
    }

    /// Returns the index of the drawn message nearest to `at`, if `at` is within its click target.
    pub fn message_at(&self, positions: &[Point], at: Point) -> Option<usize> {
        self.message_within(HIT_RADIUS, positions, at)
    }

    /// Returns the index of the drawn message nearest to `at`, if it is at most `reach` away.
    pub fn message_within(&self, reach: f64, positions: &[Point], at: Point) -> Option<usize> {
        let drawn = self
            .channels
            .iter()
            .flat_map(|channel| &channel.tokens)
            .filter(|token| token.count > 0);
        let distances = drawn.filter_map(|it| {
            let centre = *positions.get(it.message_index)?;
            let Size { width, height } =
                self.shown_pill(it).map_or(Size::ZERO, |pill| pill.bounds(centre).size());
            let spine = Rect::from_centre(centre, (width - height).max(0.0) / 2.0, 0.0);
            // Where markers overlap, the nearer centre wins.
            Some((it.message_index, spine.distance_to(at) + distance(at, centre) / 1000.0))
        });
        let (index, nearest) = distances.min_by(|a, b| a.1.total_cmp(&b.1))?;
        (nearest <= reach).then_some(index)
    }
}

fn distance(a: Point, b: Point) -> f64 {
    vector_length(Point::new(a.x - b.x, a.y - b.y))
}

/// Lists positions for a message, best first. Steps of one pixel across the link keep its motion smooth.
fn candidates(track: &Track, Point { x, y }: Point) -> impl Iterator<Item = Point> {
    let size = track.length().max(0.1);
    let (dx, dy) = ((track.from.y - track.to.y) / size, (track.to.x - track.from.x) / size);
    let offsets = (0..=MAX_SIDESTEP).map(f64::from).flat_map(|offset| [offset, -offset]);
    let (rings, spacing, points) = RINGS;
    let on_ring = move |nth: u32| {
        let radius = f64::from(1 + nth / points) * spacing;
        let Point { x: dx, y: dy } = point_at_turn(f64::from(nth % points) / f64::from(points));
        Point::new(x + dx * radius, y + dy * radius)
    };
    let across = offsets.map(move |offset| Point::new(x + dx * offset, y + dy * offset));
    across.chain((0..rings * points).map(on_ring))
}
