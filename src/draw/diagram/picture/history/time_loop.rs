//! Draws a conflict with real time on the timeline, as a loop of two arrows across a shaded gap.

use super::marks::{Ink, LABEL_SIZE, Marks, curve};
use super::{DiagramPicture, Scene};
use crate::diagram::words::Words;
use crate::scene::geometry::{Point, Rect, Size, lerp, turned_area};
use crate::scene::shape::{Primitive, Shape};
use crate::scene::styles::shapes::{SMALL_FONT_SIZE, ShapeRole, ShapeTone};
use bivalent_wire::{ArrowCause, OrderArrow, say};

/// The distances from the end of a bar at which an arrow may leave it, the best first.
const INSETS: [f64; 5] = [18.0, 7.0, 34.0, 56.0, 90.0];

/// The widths to which a label may be wrapped.
const LABEL_WIDTHS: [f64; 4] = [260.0, 150.0, 100.0, 70.0];

/// The costs of a label's place, as distances in pixels from what it names.
const OVERWRITING_COST: f64 = 10_000.0;
const COVERING_COST: f64 = 2000.0;
const CROSSING_COST: f64 = 600.0;
const LINE_COST: f64 = 45.0;
const AMBIGUITY_COST: f64 = 40.0;
const WRAPPING_COST: f64 = 7.0;

/// Returns the arrow of real time and the one against it, if the cycle is such a loop.
pub fn as_loop(arrows: &[OrderArrow]) -> Option<[&OrderArrow; 2]> {
    let [one, other] = arrows else { return None };
    [[one, other], [other, one]].into_iter().find(|it| it[0].cause == ArrowCause::RealTime)
}

/// Returns the paths from `first` to `second` and back, with time along x. `others` are the other bars.
fn paths(first: Rect, second: Rect, inset: f64, others: &[Rect]) -> [Vec<Point>; 2] {
    let inset = |bar: Rect| inset.min(bar.size().width * 0.75);
    let (leaves, returns) = (first.max.x - inset(first), second.min.x + inset(second));
    let (first_y, second_y) = (first.centre().y, second.centre().y);

    // On one line, the arrows bend to either side of it.
    if first_y == second_y {
        let middle = f64::midpoint(leaves, returns);
        let arc = |from: f64, to: f64, y: f64, bend: f64| {
            curve(Point::new(from, y), Point::new(middle, y + bend), Point::new(to, y))
        };
        return [arc(leaves, returns, first.max.y, 30.0), arc(returns, leaves, first.min.y, -30.0)];
    }

    let (first_side, second_side) = match first_y < second_y {
        true => (first.max.y, second.min.y),
        false => (first.min.y, second.max.y),
    };
    let (start, back) = (Point::new(leaves, first_side), Point::new(returns, second_side));

    // An arrow that would run along another bar on its target's line goes to the corner instead.
    let path = |from: Point, end: Point, side: f64| {
        let bend = Point::new(from.x, end.y);
        let is_blocked = others.iter().any(|bar| bar.distance_to_segment(bend, end) < 1.0);
        let corner = Point::new(end.x, side);
        match is_blocked {
            true => curve(from, lerp(Point::new(from.x, side), from, 0.3), corner),
            false => curve(from, bend, end),
        }
    };
    [
        path(start, Point::new(second.min.x, second_y), second_side),
        path(back, Point::new(first.max.x, first_y), first_side),
    ]
}

/// Finds places for labels. All coordinates are those of the screen.
struct LabelPlacer<'a> {
    picture: &'a mut DiagramPicture,
    marks: Marks,
    bounds: Rect,
    /// The bars and the words so far.
    taken: Vec<Rect>,
    paths: &'a [Vec<Point>],
}

fn distance_to_path(area: Rect, path: &[Point]) -> f64 {
    // Measuring the pieces is slower, and matters only near the path.
    let nearest = path.iter().map(|at| area.distance_to(*at)).fold(f64::MAX, f64::min);
    if nearest > 40.0 {
        return nearest;
    }
    path.array_windows().map(|&[a, b]| area.distance_to_segment(a, b)).fold(nearest, f64::min)
}

impl LabelPlacer<'_> {
    /// Writes a text at the best place around any of `anchors`. `own` is the path that it names.
    fn write(&mut self, text: &str, role: ShapeRole, anchors: &[Point], own: Option<usize>) {
        let size = if own.is_some() { LABEL_SIZE } else { SMALL_FONT_SIZE };
        let lines: Vec<(Point, Point)> = self.picture.layers()[0].iter().filter_map(line).collect();
        let mut best: Option<(f64, Words, Rect)> = None;
        let mut last_height = 0.0;
        for width in LABEL_WIDTHS {
            let words = Words::new(text, size, role == ShapeRole::Warning, width);
            if words.half.height == last_height {
                continue;
            }
            last_height = words.half.height;

            let wrapping = WRAPPING_COST * 2.0 * words.half.height / size;
            for (rank, anchor) in (0..).zip(anchors) {
                for area in self.places_around(*anchor, &words) {
                    let limit = best.as_ref().map_or(f64::MAX, |it| it.0);
                    let least = wrapping + f64::from(rank) + area.distance_to(*anchor);
                    if least >= limit {
                        continue;
                    }
                    let cost = least + self.cost(area, &lines, own);
                    if cost < limit {
                        best = Some((cost, words.clone(), area));
                    }
                }
            }
        }

        let Some((_, words, area)) = best else { return };

        // The reason stands on the arrows, so a note without a free place must not cover words.
        if own.is_none() && self.covers_words(area) {
            return;
        }

        self.picture.interrupt_lines(area.grown_by(1.0));
        self.taken.push(area);
        self.marks.write(role, &words, area.centre());
    }

    /// Returns the areas on a point and around it, moved into the picture.
    fn places_around(&self, anchor: Point, words: &Words) -> Vec<Rect> {
        let (across, down) = (words.half.width + 2.0, words.half.height);
        let Rect { min, max } = self.bounds;
        let place = |dx: f64, dy: f64, distance: f64| {
            let x = (anchor.x + dx * (across + distance)).min(max.x - across).max(min.x + across);
            let y = (anchor.y + dy * (down + distance)).min(max.y - down).max(min.y + down);
            words.area(Point::new(x, y))
        };

        let mut places = vec![place(0.0, 0.0, 0.0)];
        for distance in [4.0, 10.0, 20.0, 36.0, 56.0] {
            for (dx, dy) in [(1, 0), (-1, 0), (0, -1), (0, 1), (1, -1), (-1, 1), (1, 1), (-1, -1)] {
                places.push(place(dx.into(), dy.into(), distance));
            }
        }
        places
    }

    fn covers_words(&self, area: Rect) -> bool {
        let mut written = self.picture.word_areas.iter().chain(&self.marks.word_areas);
        written.any(|it| it.intersects(&area))
    }

    fn cost(&self, area: Rect, lines: &[(Point, Point)], own: Option<usize>) -> f64 {
        let covered = self.taken.iter().filter(|it| it.grown_by(1.5).intersects(&area)).count();
        let is_on_line = |(from, to): &&(Point, Point)| {
            Rect { min: *from, max: *to }.grown_by(1.5).intersects(&area)
        };
        let mut cost = COVERING_COST * covered as f64;
        if self.covers_words(area) {
            cost += OVERWRITING_COST;
        }

        // Between lines that run down, few labels have room.
        let line_cost = if self.picture.time.is_down() { LINE_COST / 4.0 } else { LINE_COST };
        cost += line_cost * lines.iter().filter(is_on_line).count() as f64;

        let distances = [0, 1].map(|nth| distance_to_path(area, &self.paths[nth]));
        cost += CROSSING_COST * distances.iter().filter(|it| **it < 2.0).count() as f64;
        let is_ambiguous = match own {
            Some(own) => distances[1 - own] < distances[own] + 4.0,
            // A note beside an arrow would be taken for its label.
            None => distances.iter().any(|it| *it < 10.0),
        };
        if is_ambiguous { cost + AMBIGUITY_COST } else { cost }
    }
}

/// Returns the ends of a client's line.
fn line(shape: &Shape) -> Option<(Point, Point)> {
    match shape.form {
        Primitive::Line(from, to) if shape.role == ShapeRole::ProcessUp => Some((from, to)),
        _ => None,
    }
}

impl DiagramPicture {
    /// Removes the parts of the clients' lines that lie in an area.
    fn interrupt_lines(&mut self, area: Rect) {
        let time = self.time;
        let Rect { min, max } = turned_area(time, area);
        for index in (0..self.layers[0]).rev() {
            let Some((from, to)) = line(&self.shapes[index]) else { continue };
            let (Point { x: start, y }, end) = (from.turned(time), to.turned(time).x);
            if y < min.y || max.y < y || end < min.x || max.x < start {
                continue;
            }

            let [before, after] =
                [min.x.max(start), max.x.min(end)].map(|x| Point::new(x, y).turned(time));
            self.shapes[index].form = Primitive::Line(from, before);
            let rest = Shape::plain(ShapeRole::ProcessUp, Primitive::Line(after, to));
            self.insert_behind(index + 1, rest);
        }
    }
}

impl Scene<'_> {
    /// Draws a loop on the timeline. `bars` are the areas of the operations, with time along x.
    pub(super) fn draw_loop(
        &self,
        picture: &mut DiagramPicture,
        arrows: [&OrderArrow; 2],
        bars: &[Rect],
    ) {
        let (time, camera) = (picture.time, picture.camera);
        let [first, second] = [arrows[0].from, arrows[0].to].map(|it| bars[it as usize]);
        let others: Vec<Rect> =
            bars.iter().copied().filter(|bar| *bar != first && *bar != second).collect();
        let choices = INSETS.map(|inset| {
            let mut paths = paths(first, second, inset, &others);
            paths.iter_mut().flatten().for_each(|at| *at = at.turned(time));
            paths
        });

        // An arrow may cross another operation, but should not cross its words.
        let paths = [0, 1].map(|nth| {
            let is_clear = |paths: &&[Vec<Point>; 2]| {
                picture.word_areas.iter().all(|area| distance_to_path(*area, &paths[nth]) > 0.0)
            };
            choices.iter().find(is_clear).unwrap_or(&choices[0])[nth].clone()
        });

        // The gap spans the lines of all clients.
        let clients = camera.row_to_y(self.cache().rows() - 1) + camera.row_height / 2.0;
        let gap = Rect::from_edges(first.max.x, 2.0, second.min.x, clients);
        let has_gap = gap.size().width > 0.0;
        if has_gap {
            let area = turned_area(time, gap);
            let form = Primitive::rectangle(area);
            let tone = ShapeTone::OfStep(self.view.step);
            picture.insert_behind(0, Shape { role: ShapeRole::BandFill, tone, form });
        }

        let Size { width, height } = camera.size;
        let inside = Rect::from_edges(camera.margins.names, 2.0, width - 2.0, height - 2.0);
        let mut taken = picture.word_areas.clone();
        taken.extend(bars.iter().map(|bar| turned_area(time, *bar)));
        let bounds = turned_area(time, inside);
        let mut placer =
            LabelPlacer { picture, marks: Marks::default(), bounds, taken, paths: &paths };

        // The longer label has the first choice.
        for nth in [1, 0] {
            let (ink, path) = (Ink::of(arrows[nth].cause), &paths[nth]);
            placer.marks.arrow(ink, path);
            let anchors = [7, 5, 9, 3, 11, 1].map(|it| path[it]);
            placer.write(&self.label(arrows[nth]), ink.fill, &anchors, Some(nth));
        }
        if has_gap {
            let ends = [gap.min.y + 8.0, gap.max.y - 8.0];
            let anchors = ends.map(|y| Point::new(gap.centre().x, y).turned(time));
            let name = say!(self.options.language, "real-time gap", "真实时间间隔");
            placer.write(&name, ShapeRole::AxisLabel, &anchors, None);
        }
        if let Some((write, note)) = self.origin_note(arrows[1]) {
            let bar = turned_area(time, bars[write as usize]);
            let Point { x, y } = bar.centre();
            let sides = [(x, bar.max.y), (x, bar.min.y), (bar.max.x, y), (bar.min.x, y)];
            placer.write(&note, ShapeRole::AxisLabel, &sides.map(|(x, y)| Point::new(x, y)), None);
        }

        let marks = placer.marks;
        picture.add_marks(marks, 0.0, self.view.step);
    }
}
