//! The regions around the sides of a partition, and the lines that labels avoid.

use super::layout::{StageLayout, is_partitioned, partition_groups};
use super::links::visible_links;
use super::viewport::StageViewport;
use crate::scene::element::{SvgElement, group_element, path_element, text_element};
use crate::scene::geometry::{
    Point, Rect, centroid, convex_hull, distance_to_segment, hull_contains, ring_offsets,
    spanning_tree,
};
use crate::scene::path::{line_path, polyline_path, round_to_tenths};
use crate::scene::text::text_width;
use bivalent_wire::words::{Language, list};
use bivalent_wire::{RunView, say};

/// The largest partition group whose members are named in its label.
const MAX_NAMED_MEMBERS: usize = 6;

/// The font size of the label of a partition's region.
const NAME_SIZE: f64 = 12.0;

/// The search for a position of a region's label around its centre: (rings, their spacing, points
/// per ring).
const NAME_RINGS: (u32, f64, u32) = (20, 8.0, 16);

/// The padding of a partition's region around its processes. It encloses their quorum rings but not
/// their labels.
const MARGIN: f64 = 13.0;

/// The distances from a link's centre line that the lines of messages, and their tokens, reach.
const LINE_REACH: f64 = 6.0;
const TOKEN_REACH: f64 = 14.0;

/// The distance to which messages extend sideways from a link.
const MESSAGE_CLEARANCE: f64 = 18.0;

/// Returns the sides of a partition that are cut off from the largest one, or all of them if no side
/// is the largest.
fn outlined_sides(view: &RunView) -> Vec<Vec<u32>> {
    // An overlay marks the sides at its nodes.
    if view.overlay.is_some() {
        return Vec::new();
    }

    let mut sides = partition_groups(view);
    let most = sides.iter().map(Vec::len).max().unwrap_or(0);
    if sides.iter().filter(|side| side.len() == most).count() == 1 {
        sides.retain(|side| side.len() < most);
    }
    sides
}

/// The links and the outlines of partitions, which labels avoid.
pub(super) struct Lines {
    links: Vec<(Point, Point)>,
    /// The segments around which the outlines run, at the distance `padding`.
    spines: Vec<(Point, Point)>,
    padding: f64,
}

impl Lines {
    pub fn new(picture: &StageLayout) -> Self {
        let StageLayout { view, points, .. } = picture;
        let padding = picture.viewport.radius + MARGIN;
        let groups = partition_groups(view);

        let mut links = Vec::new();
        for (a, b) in visible_links(view, picture.shows_all_links(), &groups) {
            if !is_partitioned(&groups, a, b) && !picture.omissions.hides_link(a, b) {
                links.extend(picture.position_of_process(a).zip(picture.position_of_process(b)));
            }
        }

        let mut spines = Vec::new();
        for side in outlined_sides(view) {
            spines.extend(region_spine(points, &side, padding).segments());
        }
        Self { links, spines, padding }
    }

    /// Returns 2 if a line crosses `area`, 1 if only passing tokens touch it, and otherwise 0.
    pub fn interference(&self, area: &Rect) -> u8 {
        let nearest = |segments: &[(Point, Point)]| {
            let distances = segments.iter().map(|(from, to)| area.distance_to_segment(*from, *to));
            distances.fold(f64::MAX, f64::min)
        };
        let to_link = nearest(&self.links);
        let is_crossed = to_link < LINE_REACH || nearest(&self.spines) < self.padding;
        u8::from(is_crossed) + u8::from(is_crossed || to_link < TOKEN_REACH)
    }
}

/// Draws a rounded region around each group of processes that is cut off.
pub(super) fn draw_regions(picture: &StageLayout) -> Option<SvgElement> {
    let wide = 2.0 * (picture.viewport.radius + MARGIN);

    let mut regions = group_element("regions");
    for side in outlined_sides(&picture.view) {
        let shape = region_spine(&picture.points, &side, wide / 2.0).path();
        let stroke = |class: &str, width: f64| {
            path_element(class, &shape).with_attribute("stroke-width", round_to_tenths(width))
        };
        let layers = [stroke("region-edge", wide + 2.5), stroke("region-inside", wide)];
        regions.children.push(group_element("region").with_children(layers));
    }
    (!regions.children.is_empty()).then_some(regions)
}

/// Draws the names of the regions that have room for one, and adds their areas to `taken`.
pub(super) fn place_region_names(picture: &StageLayout, taken: &mut Vec<Rect>) -> Vec<SvgElement> {
    let mut names = Vec::new();
    if picture.viewport.is_on_card {
        return names;
    }

    for side in outlined_sides(&picture.view) {
        let points = members(&picture.points, &side);
        let name = region_label(&picture.view, picture.language, &side);
        if let Some(position) = name_position(&picture.viewport, &points, &name, taken) {
            taken.push(name_bounds(position, &name));
            names.push(text_element("region-name", position, name));
        }
    }
    names
}

fn members(points: &[Point], group: &[u32]) -> Vec<Point> {
    group.iter().filter_map(|id| points.get(*id as usize).copied()).collect()
}

fn name_bounds(Point { x, y }: Point, words: &str) -> Rect {
    Rect::from_centre(Point::new(x, y - 4.0), text_width(words, NAME_SIZE) / 2.0, 8.0)
}

/// Finds a free position for a region's name: below its lowest process, near its centre or above
/// its highest process, preferably where none of its messages pass. Returns `None` if there is
/// none; the region's shape still shows its members.
fn name_position(
    frame: &StageViewport,
    points: &[Point],
    words: &str,
    taken: &[Rect],
) -> Option<Point> {
    let reach = frame.radius + MARGIN;
    let low = points.iter().copied().max_by(|a, b| a.y.total_cmp(&b.y))?;
    let high = points.iter().copied().min_by(|a, b| a.y.total_cmp(&b.y))?;
    let middle = centroid(points) + Point::new(0.0, 4.0);
    let around = [0.0, -20.0, 20.0, -40.0, 40.0].map(|by| Point::new(middle.x, middle.y + by));
    let between = pairs(points).map(|(a, b)| a.midpoint(b));
    let below = Point::new(low.x, low.y + reach + 15.0);
    let above = Point::new(high.x, high.y - reach - 7.0);
    let positions = [below].into_iter().chain(around).chain([above]).chain(between);
    let bounds = frame.content_area();
    let is_free = |position: &Point| {
        let name = name_bounds(*position, words);
        bounds.contains(&name) && !name.intersects_any(taken)
    };
    let free: Vec<Point> = positions.filter(is_free).collect();
    let is_passed = |&&Point { x, y }: &&Point| {
        let part = text_width(words, NAME_SIZE) * 0.35;
        let name = [x - part, x, x + part].map(|x| Point::new(x, y - 4.0));
        let passes =
            |a, b| name.iter().any(|at| distance_to_segment(*at, a, b) < MESSAGE_CLEARANCE);
        pairs(points).any(|(a, b)| passes(a, b))
    };
    let (rings, spacing, count) = NAME_RINGS;
    let mut on_rings = ring_offsets(rings, spacing, count).map(|offset| middle + offset);
    let preferred = free.iter().find(|position| !is_passed(position)).or(free.first());
    preferred.copied().or_else(|| on_rings.find(is_free))
}

/// Lists each pair of the points once.
fn pairs(points: &[Point]) -> impl Iterator<Item = (Point, Point)> {
    points.iter().enumerate().flat_map(|(nth, a)| points[nth + 1..].iter().map(|b| (*a, *b)))
}

/// The shape from which a wide round stroke makes the region of a partition's side.
enum Spine {
    Hull(Vec<Point>),
    Tree(Vec<(Point, Point)>),
}

impl Spine {
    fn segments(self) -> Vec<(Point, Point)> {
        match self {
            Self::Hull(corners) => {
                corners.iter().copied().zip(corners.iter().copied().cycle().skip(1)).collect()
            }
            Self::Tree(edges) => edges,
        }
    }

    fn path(&self) -> String {
        match self {
            // A single point is drawn only if the path is closed to a zero-length line.
            Self::Hull(corners) => polyline_path(corners) + "z",
            Self::Tree(edges) => edges.iter().map(|(from, to)| line_path(*from, *to)).collect(),
        }
    }
}

/// Returns the convex hull of a group if no other process is within `near` of it, and otherwise a
/// spanning tree.
fn region_spine(all: &[Point], group: &[u32], near: f64) -> Spine {
    let points = members(all, group);
    let corners = convex_hull(&points);
    let mut others = (0..).zip(all).filter(|(id, _)| !group.contains(id));
    if points.len() > 1 && others.any(|(_, at)| hull_contains(&corners, *at, near)) {
        return Spine::Tree(spanning_tree(&points));
    }
    Spine::Hull(corners)
}

fn region_label(view: &RunView, language: Language, group: &[u32]) -> String {
    if group.len() > MAX_NAMED_MEMBERS {
        let count = group.len();
        return say!(language, "partition of {count}", "分区：{count} 个进程");
    }
    let who = list(language, group.iter().map(|id| view.name(*id)));
    match group.len() {
        1 => say!(language, "{who} isolated", "{who} 被隔离"),
        _ => say!(language, "partition: {who}", "分区：{who}"),
    }
}
