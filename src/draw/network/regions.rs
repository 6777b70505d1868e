//! The regions around the sides of a partition, and the lines that labels avoid.

use super::layout::{StageLayout, is_partitioned, partition_groups};
use super::links::visible_links;
use super::viewport::StageViewport;
use crate::scene::element::{SvgElement, group_element, path_element, text_element};
use crate::scene::geometry::{
    Point, Rect, convex_hull, distance_to_segment, hull_contains, point_at_turn, spanning_tree,
};
use crate::scene::path::{line_path, round_to_tenths};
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
        regions.children.push(
            group_element("region").with_children([
                path_element("region-edge", &shape)
                    .with_attribute("stroke-width", round_to_tenths(wide + 2.5)),
                path_element("region-inside", &shape)
                    .with_attribute("stroke-width", round_to_tenths(wide)),
            ]),
        );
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
    let count = points.len() as f64;
    let sum =
        points.iter().fold(Point::ZERO, |sum, point| Point::new(sum.x + point.x, sum.y + point.y));
    let middle = Point::new(sum.x / count, sum.y / count + 4.0);
    let around = [0.0, -20.0, 20.0, -40.0, 40.0].map(|by| Point::new(middle.x, middle.y + by));
    let between = points.iter().enumerate().flat_map(|(nth, a)| {
        let half = move |b: &Point| Point::new(f64::midpoint(a.x, b.x), f64::midpoint(a.y, b.y));
        points[nth + 1..].iter().map(half)
    });
    let below = Point::new(low.x, low.y + reach + 15.0);
    let above = Point::new(high.x, high.y - reach - 7.0);
    let positions = [below].into_iter().chain(around).chain([above]).chain(between);
    let bounds = Rect { min: Point::ZERO, max: Point::new(frame.width, frame.content_height()) };
    let is_free = |position: &Point| {
        let name = name_bounds(*position, words);
        bounds.contains(&name) && !taken.iter().any(|other| other.intersects(&name))
    };
    let free: Vec<Point> = positions.filter(is_free).collect();
    let is_passed = |&&Point { x, y }: &&Point| {
        let part = text_width(words, NAME_SIZE) * 0.35;
        let name = [x - part, x, x + part].map(|x| Point::new(x, y - 4.0));
        let mut ways = points
            .iter()
            .enumerate()
            .flat_map(|(nth, a)| points[nth + 1..].iter().map(move |b| (*a, *b)));
        ways.any(|(a, b)| name.iter().any(|at| distance_to_segment(*at, a, b) < MESSAGE_CLEARANCE))
    };
    let (rings, spacing, count) = NAME_RINGS;
    let on_ring = |nth: u32| {
        let radius = f64::from(1 + nth / count) * spacing;
        let Point { x, y } = point_at_turn(f64::from(nth % count) / f64::from(count));
        Point::new(middle.x + x * radius, middle.y + y * radius)
    };
    let preferred = free.iter().find(|position| !is_passed(position)).or(free.first());
    preferred.copied().or_else(|| (0..rings * count).map(on_ring).find(is_free))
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
        let corner = |at: &Point| format!("{} {}", round_to_tenths(at.x), round_to_tenths(at.y));
        match self {
            // A single point is drawn only if the path is closed to a zero-length line.
            Self::Hull(corners) => {
                format!("M{}z", corners.iter().map(corner).collect::<Vec<_>>().join("L"))
            }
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
        let edges = spanning_tree(&points).into_iter().map(|(a, b)| (points[a], points[b]));
        return Spine::Tree(edges.collect());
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
