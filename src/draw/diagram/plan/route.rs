//! Bends the arrows that would cross a label.

use super::{DiagramPlan, PlanArrow, PlanOptions};
use crate::diagram::layout::{ArrowEnd, DiagramInput};
use crate::scene::geometry::{Point, Rect};
use bivalent_wire::compact::CompactSort;

/// The number of straight pieces of a curve.
const PIECES: u32 = 12;

/// True if the line from `from` to `to` passes through `area`.
pub fn crosses(from: Point, to: Point, area: Rect) -> bool {
    let (mut enters, mut leaves) = (0.0_f64, 1.0_f64);
    for (start, end, low, high) in
        [(from.x, to.x, area.min.x, area.max.x), (from.y, to.y, area.min.y, area.max.y)]
    {
        let way = if end == start { 1e-9 } else { end - start };
        let (a, b) = ((low - start) / way, (high - start) / way);
        (enters, leaves) = (enters.max(a.min(b)), leaves.min(a.max(b)));
    }
    enters < leaves
}

impl PlanArrow {
    /// Returns the corners of the arrow's line between the centres of its events.
    pub(crate) fn path(&self, from: Point, to: Point) -> Vec<Point> {
        self.bend.map_or_else(|| vec![from, to], |bend| curve(from, to, bend))
    }
}

fn curve(from: Point, to: Point, [a, b]: [Point; 2]) -> Vec<Point> {
    let point = |piece: u32| {
        let s = f64::from(piece) / f64::from(PIECES);
        let cubic = |a: f64, b: f64| 3.0 * (1.0 - s) * s * ((1.0 - s) * a + s * b) + s * s * s;
        Point::new(
            from.x + (to.x - from.x) * cubic(a.x, b.x),
            from.y + (to.y - from.y) * cubic(a.y, b.y),
        )
    };
    (0..=PIECES).map(point).collect()
}

/// Returns the curves to try, the mildest first. Their control points are in order along time, so
/// no arrow runs backwards.
fn bends() -> Vec<[Point; 2]> {
    let along = [0.0, 0.25, 0.5, 0.75, 1.0];
    let mut all = Vec::new();
    for (nth, a) in along.into_iter().enumerate() {
        for b in &along[nth..] {
            let across = [(0.33, 0.67), (0.1, 0.9), (0.0, 0.4), (0.6, 1.0)];
            all.extend(across.map(|(c, d)| [Point::new(a, c), Point::new(*b, d)]));
        }
    }
    all.compact_sort_by_key(|[a, b]: &[Point; 2]| {
        (((a.x - a.y).abs() + (b.x - b.y).abs()) * 100.0) as u32
    });
    all
}

/// Gives each arrow near the current step the mildest curve that crosses the fewest labels.
pub fn bend_arrows(run: DiagramInput<'_>, plan: &mut DiagramPlan, options: PlanOptions<'_>) {
    let DiagramPlan { nodes, arrows, .. } = plan;
    let line = |process: u32| run.row(process).unwrap_or(0) as f64 * options.row_height;
    let point = |index: usize| Point::new(nodes[index].position, line(nodes[index].process));
    let played = nodes.iter().filter(|it| it.step <= run.view.step);
    let now = played.map(|it| it.position).fold(0.0, f64::max);
    let bends = bends();
    // The label of a program's arrow has its place on the straight line.
    for arrow in arrows.iter_mut().filter(|arrow| arrow.value_label.is_none()) {
        let from = point(arrow.from);
        let to = match arrow.to {
            Some(end) => point(end),
            None if arrow.end == ArrowEnd::LostInTransit => {
                let y = arrow.end.y(from.y, line(arrow.target()), options.row_height);
                Point::new(from.x + arrow.stub_length, y)
            }
            None => continue,
        };
        if (to.x - now).abs() > if options.is_figure { 4.0 } else { 2.0 } * options.width {
            continue;
        }
        // Nodes are in the order of their positions, and no label is wider than this margin.
        let first = nodes.partition_point(|node| node.position < from.x - 90.0);
        let last = nodes.partition_point(|node| node.position < to.x + 90.0);
        let hull = Rect::from_edges(from.x, from.y.min(to.y), to.x, from.y.max(to.y));
        let others = (first..last).filter(|index| *index != arrow.from && Some(*index) != arrow.to);
        let areas = others.filter_map(|index| {
            let area = nodes[index].area(point(index)).grown_by(1.0);
            (nodes[index].has_box() && area.intersects(&hull)).then_some(area)
        });
        let areas: Vec<Rect> = areas.collect();
        let hits = |path: &[Point]| {
            let is_hit = |area: &&Rect| path.array_windows().any(|&[a, b]| crosses(a, b, **area));
            areas.iter().filter(is_hit).count()
        };
        let mut fewest = hits(&[from, to]);
        for bend in &bends {
            if fewest == 0 {
                break;
            }
            let count = hits(&curve(from, to, *bend));
            if count < fewest {
                (fewest, arrow.bend) = (count, Some(*bend));
            }
        }
    }
}
