//! Conversion between the coordinates of processes and the pixels of a panel.

use super::disc::MIN_RADIUS_FOR_VALUE;
use super::drag::slow_side;
use crate::scene::geometry::{Point, Rect, Size, distance, ring_offsets};
use crate::scene::look::{Look, Surface};
use bivalent_wire::ProcessView;

/// The side length of the square in which processes are positioned.
const WORLD_SIZE: i32 = 1000;

/// The minimum distance between the centres of two processes, in radii, so that they do not
/// overlap.
const MIN_SEPARATION: f64 = 3.6;

/// The extent of the search for a free position for a process: (number of rings around the point,
/// points per ring).
const RINGS: (u32, u32) = (59, 24);

/// The height of the strip at the bottom that holds the legend and the scale bar.
const LEGEND_HEIGHT: f64 = 24.0;

/// The minimum size of a panel in which processes have full labels.
const ROOMY: Size = Size::new(420.0, 320.0);

/// A panel shorter than this is stretched horizontally, by at most the given factor.
const STRETCH: (f64, f64) = (420.0, 1.4);

/// On the simple screen, a narrower panel has shorter labels.
const NARROW_WIDTH: f64 = 440.0;

/// Up to this many processes, the discs of a card take room from its messages to show their values.
const MAX_TIGHT_PROCESSES: usize = 7;

/// The extra room between a slow process and the others, in process coordinates.
const SLOW_GAP: i32 = 120;

/// The coordinate range that is always shown on both axes. Without it, processes that are close
/// together would appear far apart.
const MIN_VISIBLE_RANGE: (i32, i32) = (250, 750);

/// The mapping from process coordinates to a panel. Distance represents latency, so both axes have
/// the same scale unless the panel is short.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct StageViewport {
    pub width: f64,
    pub height: f64,
    /// The number of page pixels per drawing pixel. A few processes in a large panel are magnified,
    /// including their labels.
    pub zoom: f64,
    /// The horizontal and vertical scale.
    scale: Point,
    left: f64,
    top: f64,
    pub radius: f64,
    /// True if the panel has room for full labels and the scale bar.
    pub has_side_space: bool,
    /// True on the simple screen, which has no legends and where a click acts at once.
    pub is_on_card: bool,
    pub(super) look: Look,
}

impl StageViewport {
    /// Creates a viewport that shows the processes as large as the panel and `max_zoom` allow.
    pub fn new(panel: Size, processes: &[ProcessView], look: Look, max_zoom: f64) -> Self {
        let is_on_card = look.surface != Surface::Workbench;
        let count = processes.len() as f64;
        let enough = if is_on_card {
            Size::new(400.0 + 30.0 * count.clamp(3.0, 8.0), 260.0 + 22.0 * count.clamp(3.0, 8.0))
        } else {
            Size::new(440.0 + 60.0 * count, 230.0 + 32.0 * count)
        };
        let zoom = enough.zoom_into(panel).clamp(1.0, max_zoom);

        let width = panel.width / zoom;
        let height = panel.height / zoom;
        let has_side_space = width >= ROOMY.width && height >= ROOMY.height;
        // A small card still has room for crowns and decisions, unless its processes are crowded.
        let least = if is_on_card { MIN_RADIUS_FOR_VALUE } else { 14.0 };
        let most = (width * 0.055).min(height * 0.072).clamp(least, 30.0);
        let beside = (width * 0.147).max(most + 30.0);
        let above = most + if height >= STRETCH.0 { 26.0 } else { 16.0 };
        // The lower corners of a triangle are too close to the sides for labels beside them.
        let wide_enough = if is_on_card { 1.55 } else { 1.7 };
        let has_labels_below =
            processes.len() <= 3 && height >= 240.0 && width < height * wide_enough;
        let labels = if has_side_space { 42.0 } else { 38.0 };
        let legend = if is_on_card { 6.0 } else { LEGEND_HEIGHT };
        let below = most + 12.0 + legend + if has_labels_below { labels } else { 0.0 };
        let all = processes.iter();
        let (west, east) = visible_range(all.clone().map(|it| it.x + slow_side(it).x * SLOW_GAP));
        let (north, south) = visible_range(all.map(|it| it.y + slow_side(it).y * SLOW_GAP));
        let across = ((width - 2.0 * beside) / (east - west)).max(0.05);
        let down = height - above - below;
        let vertical = across.min(down / (south - north)).max(0.05);
        let is_short = height < if is_on_card { ROOMY.height } else { STRETCH.0 };
        let stretch = if is_short { STRETCH.1 } else { 1.0 };
        let scale = Point::new(across.min(vertical * stretch), vertical);
        let room = vertical * f64::from(WORLD_SIZE);
        let share = room / (count.max(1.0) + 4.0);
        let may_be_tight = look.surface == Surface::Card && processes.len() <= MAX_TIGHT_PROCESSES;
        let tight = if may_be_tight { (share * 1.25).min(least) } else { 0.0 };
        let radius = (share * 0.8).max(tight).clamp(9.0, most);
        let left = (width - (east - west) * scale.x) / 2.0 - west * scale.x;
        let top = above + (down - (south - north) * vertical) / 2.0 - north * vertical;
        Self { width, height, zoom, scale, left, top, radius, has_side_space, is_on_card, look }
    }

    /// Maps the process coordinates `world` to the pixel `at`, with a horizontal and vertical scale.
    pub(super) fn map_world(&mut self, world: (i32, i32), at: Point, scale: Point) {
        self.scale = scale;
        self.left = at.x - f64::from(world.0) * scale.x;
        self.top = at.y - f64::from(world.1) * scale.y;
    }

    /// Returns the height above the legend.
    pub fn content_height(&self) -> f64 {
        if self.is_on_card { self.height } else { self.height - LEGEND_HEIGHT }
    }

    pub(super) fn bounds(&self) -> Rect {
        Rect::from_size(Size::new(self.width, self.height))
    }

    /// Returns the part of the panel above the legend.
    pub(super) fn content_area(&self) -> Rect {
        Rect::from_size(Size::new(self.width, self.content_height()))
    }

    /// True if there is room for only a few names of messages.
    pub(super) fn is_narrow(&self) -> bool {
        self.is_on_card && self.width < NARROW_WIDTH
    }

    /// Converts process coordinates to pixels.
    pub fn world_to_pixels(&self, x: i32, y: i32) -> Point {
        Point::new(self.left + f64::from(x) * self.scale.x, self.top + f64::from(y) * self.scale.y)
    }

    /// Converts pixels to process coordinates, clamped to `0..=WORLD_SIZE`.
    pub fn to_world(&self, Point { x, y }: Point) -> (i32, i32) {
        let place = |value: f64| (value.round() as i32).clamp(0, WORLD_SIZE);
        (place((x - self.left) / self.scale.x), place((y - self.top) / self.scale.y))
    }

    /// Returns the position nearest to `at` at which a process overlaps no other, if there is one.
    pub fn free_position(&self, others: &[Point], at: Point) -> Option<(i32, i32)> {
        let (rings, points) = RINGS;
        let offsets =
            [Point::ZERO].into_iter().chain(ring_offsets(rings, self.radius * 0.25, points));
        let mut positions = offsets.map(|offset| self.to_world(at + offset));
        let is_free = |&(x, y): &(i32, i32)| {
            let here = self.world_to_pixels(x, y);
            others.iter().all(|other| distance(here, *other) >= self.radius * MIN_SEPARATION)
        };
        positions.find(is_free)
    }

    /// Converts a horizontal distance in process coordinates to pixels.
    pub fn to_pixels(&self, positions: f64) -> f64 {
        positions * self.scale.x
    }

    /// Returns the position of a process, in pixels.
    pub fn process_position(&self, process: &ProcessView) -> Point {
        self.world_to_pixels(process.x, process.y)
    }
}

/// Returns the minimum and maximum of the coordinates, widened to include `MIN_VISIBLE_RANGE`.
fn visible_range(positions: impl Iterator<Item = i32> + Clone) -> (f64, f64) {
    let least = positions.clone().min().unwrap_or(MIN_VISIBLE_RANGE.0).min(MIN_VISIBLE_RANGE.0);
    let greatest = positions.max().unwrap_or(MIN_VISIBLE_RANGE.1).max(MIN_VISIBLE_RANGE.1);
    (f64::from(least), f64::from(greatest))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn free_position_avoids_other_processes() {
        let frame = StageViewport {
            width: 600.0,
            height: 600.0,
            zoom: 1.0,
            scale: Point::new(0.5, 0.5),
            left: 50.0,
            top: 50.0,
            radius: 20.0,
            has_side_space: false,
            is_on_card: false,
            look: Look::new(Surface::Workbench, &[]),
        };
        let others = [Point::new(50.0, 50.0), Point::new(300.0, 300.0)];
        assert_eq!(frame.free_position(&others, Point::new(450.0, 300.0)), Some((800, 500)));
        for at in [
            Point::new(50.0, 50.0),
            Point::new(300.0, 300.0),
            Point::new(310.0, 280.0),
            Point::ZERO,
        ] {
            let (x, y) = frame.free_position(&others, at).expect("there is much room");
            let here = frame.world_to_pixels(x, y);
            let apart = others.map(|other| distance(here, other));
            assert!(apart.iter().all(|apart| *apart >= 72.0), "{at:?}: {apart:?}");
            assert!(distance(here, at) < 160.0, "{at:?}: {here:?}");
        }
        let everywhere: Vec<Point> = (0..400)
            .map(|n| Point::new(f64::from(n % 20) * 30.0, f64::from(n / 20) * 30.0))
            .collect();
        assert_eq!(frame.free_position(&everywhere, Point::new(300.0, 300.0)), None);
    }
}
