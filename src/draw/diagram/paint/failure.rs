//! Draws the marks of a partition, and the bracket that joins the processes of a violation.

use super::DiagramPainter;
use crate::diagram::annotations::Annotations;
use crate::diagram::partition::{Wall, walls};
use crate::diagram::plan::band_half_thickness;
use crate::diagram::words::Words;
use crate::scene::geometry::Point;
use crate::scene::shape::{Primitive, Shape, cross, zigzag};
use crate::scene::styles::shapes::{ShapeRole, ShapeTone};
use bivalent_wire::{BandFailure, EventView, say};

/// The amplitude of a wall's zigzag.
const WALL_SIZE: f64 = 3.0;

/// The distance by which a wall extends beyond the last message that it stops.
const WALL_OVERHANG: f64 = 10.0;

/// The distance between two places at which a wall's name is tried, and their number.
const NAME_STRIDE: f64 = 8.0;
const NAME_SPOTS: u32 = 40;

/// The distance from the end of the lines to the bracket, and the radius of its cross.
const BRACKET_DEPTH: f64 = 11.0;
const BADGE_RADIUS: f64 = 8.5;

const FONT_SIZE: f64 = 12.0;

/// The visible part of a wall. Coordinates are along time and across the lines.
pub(super) struct PlacedWall {
    from: Point,
    to: Point,
    tone: ShapeTone,
}

impl<'a> DiagramPainter<'a> {
    pub(super) fn placed_walls(&self) -> Vec<PlacedWall> {
        let (layout, camera) = (self.layout, self.camera());
        let place = |Wall { row, begins, ends }: Wall<'_>| {
            let healed = ends.map_or(self.end(), |healing| self.end_of_wall(healing));
            let y = camera.row_to_y(row) + camera.row_height / 2.0;
            let from = Point::new(layout.event_x(begins).max(self.left()), y);
            let to = Point::new(healed.min(self.right()), y);
            (to.x > from.x).then(|| PlacedWall { from, to, tone: self.lasting_tone(begins.step) })
        };
        walls(layout.run, layout.run.events.status_events()).into_iter().filter_map(place).collect()
    }

    /// Returns the x coordinate at which a wall ends: after `healing` and the messages that it stops.
    fn end_of_wall(&self, healing: &EventView) -> f64 {
        let healed = self.layout.event_x(healing);
        let Some(plan) = self.layout.plan() else { return healed };
        let stopped =
            plan.arrows.iter().filter(|it| it.barrier.is_some() && it.ended < healing.step);
        let ends = stopped.map(|it| plan.nodes[it.from].position + it.stub_length + WALL_OVERHANG);
        ends.map(|end| self.camera().axis_to_x(end)).fold(healed, f64::max)
    }

    pub(super) fn walls(&mut self, walls: &[PlacedWall]) {
        for &PlacedWall { from, to, tone } in walls {
            let teeth = zigzag(from, to, WALL_SIZE).into_iter();
            self.extend(teeth.map(|form| Shape { role: ShapeRole::Partition, tone, form }));
        }
    }

    /// Writes on the walls of a program or a figure what they are.
    pub(super) fn name_walls(&self, words: &mut Annotations<'a>, walls: &[PlacedWall]) {
        let is_named = self.layout.has_values() || self.marks.is_recorded;
        let Some(plan) = self.layout.plan().filter(|_| is_named) else { return };
        let time = self.camera().time;
        let name = Words::line(&say!(plan.language, "partition", "网络分区"), FONT_SIZE, false);
        let half = name.half.turned(time).width;
        for &PlacedWall { from, to, tone } in walls {
            let centres = (1..NAME_SPOTS).map(|nth| from.x + half + f64::from(nth) * NAME_STRIDE);
            let centres = centres.take_while(|x| x + half < to.x);
            let spots = centres.map(|x| Point::new(x, from.y).turned(time));
            words.aside(&name, spots, ShapeRole::AxisLabel, tone);
        }
    }

    /// Returns the failure of a program, if the plan reaches it.
    pub(super) fn failure(&self) -> Option<&'a BandFailure> {
        self.layout.plan().and(self.layout.run.failure())
    }

    pub(super) fn outline_role(is_liveness: bool) -> ShapeRole {
        if is_liveness { ShapeRole::DashedOutline } else { ShapeRole::Outline }
    }

    /// Says that a run has ended while a liveness property is false.
    pub(super) fn name_ending(&self, words: &mut Annotations<'a>) {
        let Some((failure, plan)) = self.failure().zip(self.layout.plan()) else { return };
        if !failure.is_liveness {
            return;
        }
        let camera = self.camera();
        let text = say!(plan.language, "nothing more happens", "之后再无事件发生");
        let text = Words::line(&text, FONT_SIZE, true);
        let (first, last) = (camera.row_to_y(0), camera.row_to_y(camera.rows.saturating_sub(1)));
        let spots = if camera.time.is_down() {
            let beyond = self.end() + BRACKET_DEPTH + BADGE_RADIUS + text.half.height + 4.0;
            vec![Point::new(f64::midpoint(first, last), beyond)]
        } else {
            let away = band_half_thickness(camera.time, camera.row_height) + text.half.height + 5.0;
            let x = self.end() + BRACKET_DEPTH - text.half.width;
            vec![Point::new(x, last + away), Point::new(x, first - away)]
        };
        words.aside(&text, spots, ShapeRole::Warning, self.lasting_tone(failure.step));
    }

    /// Joins the ends of some lines with a bracket and a cross. `cited` are the processes whose events
    /// are outlined as evidence.
    pub(super) fn bracket(&mut self, cited: &[u32]) {
        let layout = self.layout;
        let Some(plan) = layout.plan().filter(|plan| plan.end_room > 0.0) else { return };
        let failure = self.failure().filter(|it| !it.processes.is_empty());
        let (processes, step) =
            failure.map_or((cited, layout.run.view.step), |it| (&it.processes[..], it.step));
        // The end of a band that has changed since is not what the property read.
        let mut later = plan.nodes.iter().filter(|node| node.step > step);
        if later.any(|node| node.values.segment.is_some() && processes.contains(&node.process)) {
            return;
        }
        let lines: Vec<f64> = processes.iter().filter_map(|it| layout.process_y(*it)).collect();
        let Some(first) = lines.iter().copied().reduce(f64::min) else { return };
        let last = lines.iter().copied().fold(first, f64::max);
        let (end, tone) = (self.end(), self.lasting_tone(step));
        let corner = |y: f64| Point::new(end + BRACKET_DEPTH, y);
        let arms = lines.iter().map(|y| Primitive::Line(Point::new(end - 1.0, *y), corner(*y)));
        let back = Primitive::Line(corner(first), corner(last));
        let centre = corner((last - self.camera().row_height / 2.0).max(first));
        let parts = arms
            .map(|form| (ShapeRole::Outline, form))
            .chain([(Self::outline_role(failure.is_some_and(|it| it.is_liveness)), back)])
            .chain([(ShapeRole::Warning, Primitive::Circle(centre, BADGE_RADIUS))])
            .chain(cross(centre, 3.8).map(|form| (ShapeRole::BadgeCross, form)));
        self.extend(parts.map(|(role, form)| Shape { role, tone, form }));
    }
}
