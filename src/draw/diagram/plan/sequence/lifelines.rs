//! Arranges the marks on a trace's lifelines: activations, creation and destruction.

use super::{Arranger, GAP, Mark, TextKind};
use crate::scene::geometry::{Point, Rect};

const HALF_BAR_WIDTH: f64 = 5.0;
/// The distance by which a bar within another is shifted, and the number of times that it is.
const NESTING_SHIFT: f64 = 4.0;
const MAX_NESTING: usize = 4;
const CROSS_RADIUS: f64 = 7.0;

impl Arranger<'_> {
    /// Returns the position at which the latest arrow meets a line, if it does.
    fn end_of_latest_arrow(&self, process: u32) -> Option<f64> {
        let mut ends = self.plan.nodes[self.latest_arrow..].iter();
        ends.rfind(|node| node.process == process).map(|node| node.position)
    }

    pub(super) fn activate(&mut self, process: u32, step: u32) {
        let Some(line) = self.line(process) else { return };
        let depth = self.activations[process as usize].len().min(MAX_NESTING);
        let start = self.end_of_latest_arrow(process).unwrap_or(self.plan.length + GAP / 2.0);
        let centre = Point::new(start, line + depth as f64 * NESTING_SHIFT);
        let index =
            self.mark(Mark::Activation, Rect::from_centre(centre, 0.0, HALF_BAR_WIDTH), step);
        self.activations[process as usize].push(index);
    }

    pub(super) fn deactivate(&mut self, process: u32) {
        let Some(index) = self.activations[process as usize].pop() else { return };
        let end = self.end_of_latest_arrow(process).unwrap_or_else(|| self.take(0.0));
        let area = &mut self.plan.marks[index].area;
        area.max.x = end.max(area.min.x + 2.0 * GAP);
    }

    pub(super) fn end_activations(&mut self) {
        for index in self.activations.iter().flatten() {
            self.plan.marks[*index].area.max.x = self.plan.length + GAP;
        }
    }

    pub(super) fn create(&mut self, process: u32, step: u32) {
        let Some(line) = self.line(process) else { return };
        let start = Point::new(self.end_of_latest_arrow(process).unwrap_or(self.plan.length), line);
        self.mark(Mark::Creation(process), Rect { min: start, max: start }, step);
        let name = self.run.view.name(process);
        self.put_next(self.measure(&name, TextKind::Name, step, self.options.row_height), line);
    }

    pub(super) fn destroy(&mut self, process: u32, step: u32) {
        let Some(line) = self.line(process) else { return };
        while !self.activations[process as usize].is_empty() {
            self.deactivate(process);
        }
        let centre = Point::new(self.take(CROSS_RADIUS), line);
        let area = Rect::square(centre, CROSS_RADIUS);
        self.mark(Mark::Destruction(process), area, step);
    }
}
