//! The viewport of a space-time diagram: scrolling and zoom.
//!
//! Coordinates and names are those of a diagram whose time runs to the right: x is time, and y
//! crosses the lines. If time runs down, the finished shapes and the pointer exchange their axes.

use super::names::NameBoxes;
use crate::scene::geometry::{Point, Size};
use crate::scene::text::text_width;
use crate::scene::wrap::max_text_width;
use bivalent_wire::link::figure::TimeDirection;
use bivalent_wire::{DiagramAxis, ProcessView, RoleKind, RunView};

/// The padding before the first step, in pixels.
pub const LEFT_PADDING: f64 = 18.0;

/// The distance from the edges at which a labelled event is wholly visible.
const LABEL_MARGIN: f64 = 56.0;

/// The margins around the process lines, in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Margins {
    /// The left margin, for the process names.
    pub names: f64,
    /// The top margin, for events that belong to no process.
    pub above: f64,
    /// The bottom margin, for the axis.
    pub below: f64,
    /// The minimum and maximum distance between two process lines.
    pub row_height_range: (f64, f64),
}

impl Margins {
    /// The margins of the web page's space-time diagram and of full-size pictures.
    pub const DEFAULT: Self =
        Self { names: 40.0, above: 20.0, below: 22.0, row_height_range: (14.0, 96.0) };

    /// The margins of a diagram that shows only the events that matter, and has no axis.
    pub const CAUSAL: Self =
        Self { names: 40.0, above: 14.0, below: 2.0, row_height_range: (30.0, 170.0) };

    /// Returns the margins of a full-size diagram.
    pub fn of(axis: DiagramAxis, time: TimeDirection) -> Self {
        let down = Self { names: 40.0, above: 6.0, below: 6.0, row_height_range: (30.0, 400.0) };
        match axis {
            DiagramAxis::Causal if time.is_down() => down,
            _ if time.is_down() => Self { above: 20.0, below: 60.0, ..down },
            DiagramAxis::Causal => Self::CAUSAL,
            _ => Self::DEFAULT,
        }
    }

    /// The margins of a thumbnail.
    pub const THUMBNAIL: Self =
        Self { names: 26.0, above: 10.0, below: 4.0, row_height_range: (3.0, 34.0) };
}

/// The initial distance between two steps, in pixels.
pub const DEFAULT_STEP_SPACING: f64 = 26.0;

/// The range of step spacings at which a scripted run is first shown, so that it fits if possible.
const SCRIPT_SPACINGS: (f64, f64) = (14.0, 44.0);

/// The maximum distance between two steps, in pixels.
const MAX_SPACING: f64 = 140.0;

/// The maximum number of steps in view. More would be illegible and slow to draw.
pub const MAX_VISIBLE_STEPS: u32 = 12_000;

/// The length of a run, in steps and in axis units.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct RunExtent {
    pub steps: f64,
    /// The length of the run in units of the horizontal axis: steps, Lamport time or microseconds.
    pub units: f64,
}

/// The viewport of a space-time diagram. It maps axis units and process rows to pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Camera {
    /// The quantity on the horizontal axis: step order, Lamport time or virtual time.
    pub axis: DiagramAxis,
    pub time: TimeDirection,
    /// The drawing's size along time and across the lines.
    pub size: Size,
    pub margins: Margins,
    /// The scale, in pixels per axis unit.
    pub scale: f64,
    /// The horizontal scroll offset, in pixels.
    pub left: f64,
    /// The vertical scroll offset, in pixels.
    pub top: f64,
    /// The distance between two process lines, in pixels.
    pub row_height: f64,
    /// The number of process lines.
    pub rows: usize,
}

impl Camera {
    /// Creates a camera that shows the start of the run.
    pub fn new(axis: DiagramAxis, size: Size, rows: usize, extent: RunExtent) -> Self {
        Self::directed(axis, TimeDirection::Across, size, rows, extent)
    }

    /// Creates a camera for a direction of time. `size` is the width and height on the screen.
    pub fn directed(
        axis: DiagramAxis,
        time: TimeDirection,
        size: Size,
        rows: usize,
        extent: RunExtent,
    ) -> Self {
        let (size, margins) = (size.turned(time), Margins::of(axis, time));
        let scale =
            if axis.shows_all() { DEFAULT_STEP_SPACING / units_per_step(extent) } else { 1.0 };
        let mut camera =
            Self { axis, time, size, margins, scale, left: 0.0, top: 0.0, row_height: 0.0, rows };
        camera.resize(size, rows);
        camera
    }

    /// Sets the size of the viewport and the number of process lines.
    pub fn resize(&mut self, size: Size, rows: usize) {
        (self.size, self.rows) = (size, rows);
        let (least, most) = self.margins.row_height_range;
        let available = size.height - self.margins.above - self.margins.below;
        self.row_height = (available / rows.max(1) as f64).clamp(least, most);
        self.top = self.top.clamp(0.0, self.max_top());
    }

    /// Resizes the viewport, but leaves the process lines where they are while they stay visible.
    pub fn resize_in_place(&mut self, size: Size, rows: usize) {
        let lowest = self.row_to_y(rows.saturating_sub(1));
        let spare = size.height - self.margins.below - lowest;
        let stays = (size.width, rows) == (self.size.width, self.rows)
            && (8.0..self.row_height * 1.5).contains(&spare);
        if stays { self.size = size } else { self.resize(size, rows) }
    }

    /// Widens the left margin for long process names.
    pub fn fit_names(&mut self, processes: &[ProcessView]) {
        let widths = processes.iter().map(|process| max_text_width(&process.name, 13.0) + 12.0);
        let least = if self.shows_roles(processes) { 56.0 } else { Margins::DEFAULT.names };
        self.margins.names = match self.time {
            _ if let Some(long) = NameBoxes::new(self, processes, None) => long.margin().max(least),
            TimeDirection::Across => widths.fold(least, f64::max),
            TimeDirection::Down => least.min(48.0),
        };
    }

    /// Widens the left margin for a run's names, and for the groups and actors of a trace.
    pub fn fit_header(&mut self, view: &RunView) {
        match view.trace.and_then(|_| NameBoxes::new(self, &view.processes, Some(&view.outline))) {
            Some(boxes) => self.margins.names = boxes.margin().max(Margins::DEFAULT.names),
            None => self.fit_names(&view.processes),
        }
    }

    /// Returns the font size at which all names fit side by side.
    pub(crate) fn fitting_name_size(&self, processes: &[ProcessView]) -> f64 {
        let widest = processes.iter().map(|it| text_width(&it.name, 1.06)).fold(1.0, f64::max);
        ((self.row_height - 2.0) / widest).floor()
    }

    /// True if the role of each process is written below its name, to tell clients from servers.
    pub(crate) fn shows_roles(&self, processes: &[ProcessView]) -> bool {
        let mut roles = processes.iter().filter_map(|process| process.role.as_ref());
        !self.axis.shows_all() && roles.any(|role| role.kind == RoleKind::Client)
    }

    pub(crate) fn is_thumbnail(&self) -> bool {
        self.margins.names < Margins::DEFAULT.names
    }

    /// Returns the width that a run can have without scrolling.
    pub fn fitting_width(&self) -> f64 {
        (self.plot_width() - LEFT_PADDING - 10.0).max(1.0)
    }

    /// Chooses the scale so that a script of `steps` steps fills the width, as far as it stays legible.
    pub fn fit_script(&mut self, steps: u32, extent: RunExtent) {
        let fitting = (self.plot_width() - 2.0 * LEFT_PADDING) / f64::from(steps.max(1));
        self.scale = fitting.clamp(SCRIPT_SPACINGS.0, SCRIPT_SPACINGS.1) / units_per_step(extent);
    }

    fn max_top(&self) -> f64 {
        let Margins { above, below, .. } = self.margins;
        (self.row_height * self.rows as f64 + above + below - self.size.height).max(0.0)
    }

    /// True if all process lines are visible.
    pub fn fits_in_height(&self) -> bool {
        self.max_top() <= 0.0
    }

    /// Returns the width available for the run, in pixels.
    pub fn plot_width(&self) -> f64 {
        (self.size.width - self.margins.names).max(1.0)
    }

    /// Returns the x coordinate of the axis origin, before scrolling.
    fn origin(&self) -> f64 {
        self.margins.names + LEFT_PADDING
    }

    /// Converts a position on the time axis to an x coordinate in pixels.
    pub fn axis_to_x(&self, unit: f64) -> f64 {
        self.origin() + unit * self.scale - self.left
    }

    /// Converts an x coordinate in pixels to a position on the time axis.
    pub fn x_to_axis(&self, x: f64) -> f64 {
        (x - self.origin() + self.left) / self.scale
    }

    /// Returns the y coordinate of a process line.
    pub fn row_to_y(&self, row: usize) -> f64 {
        self.margins.above + (row as f64 + 0.5) * self.row_height - self.top
    }

    /// Returns the process line nearest to `y`.
    pub fn row_at(&self, y: f64) -> usize {
        let row = ((y - self.margins.above + self.top) / self.row_height).floor().max(0.0);
        (row as usize).min(self.rows.saturating_sub(1))
    }

    /// Returns the axis positions of the left and right edges of the view.
    pub fn visible_axis_range(&self) -> (f64, f64) {
        (self.x_to_axis(self.margins.names), self.x_to_axis(self.size.width))
    }

    /// Returns the mean distance between two steps, in pixels.
    pub fn step_spacing(&self, extent: RunExtent) -> f64 {
        self.scale * units_per_step(extent)
    }

    fn clamp(&mut self, extent: RunExtent) {
        let long = extent.units * self.scale + 2.0 * LEFT_PADDING;
        // Allow the end of the run to scroll to the middle, so that there is visible space for
        // later steps.
        let spare = if self.axis.shows_all() { self.plot_width() * 0.5 } else { 12.0 };
        self.left = self.left.clamp(0.0, (long - self.plot_width() + spare).max(0.0));
        self.top = self.top.clamp(0.0, self.max_top());
    }

    /// Zooms by `factor`, keeping the point at `x` fixed.
    pub fn zoom(&mut self, factor: f64, x: f64, extent: RunExtent) {
        let x = x.max(self.margins.names);
        let unit = self.x_to_axis(x);
        self.scale = self.clamp_scale(self.scale * factor, extent);
        self.left = self.origin() + unit * self.scale - x;
        self.clamp(extent);
    }

    /// Clamps a scale to the allowed zoom range.
    fn clamp_scale(&self, scale: f64, extent: RunExtent) -> f64 {
        let step = units_per_step(extent);
        let farthest = self.plot_width() / f64::from(MAX_VISIBLE_STEPS);
        let fitting = (self.plot_width() - 2.0 * LEFT_PADDING).max(1.0) / extent.steps.max(1.0);
        scale.clamp(fitting.min(DEFAULT_STEP_SPACING).max(farthest) / step, MAX_SPACING / step)
    }

    /// Zooms in until steps are `spacing` pixels apart, then shows the whole run or the part around
    /// axis position `unit`. Never zooms out.
    pub fn ensure_spacing(&mut self, spacing: f64, unit: f64, extent: RunExtent) {
        let scale = self.clamp_scale(spacing / units_per_step(extent), extent);
        if scale > self.scale {
            self.scale = scale;
            self.show(unit, extent);
        }
    }

    /// Scrolls the view.
    pub fn pan(&mut self, Point { x: dx, y: dy }: Point, extent: RunExtent) {
        (self.left, self.top) = (self.left + dx, self.top + dy);
        self.clamp(extent);
    }

    /// Zooms out to show the whole run, or as much as possible around axis position `unit`.
    pub fn zoom_to_fit(&mut self, unit: f64, extent: RunExtent) {
        self.scale = self.clamp_scale(0.0, extent);
        self.show(unit, extent);
    }

    /// Scrolls to the start, or to axis position `unit` if the run does not fit.
    fn show(&mut self, unit: f64, extent: RunExtent) {
        (self.left, self.top) = (0.0, 0.0);
        if extent.units * self.scale + LEFT_PADDING > self.plot_width() {
            self.scroll_to_position(unit, extent);
        }
    }

    /// Scrolls horizontally to bring axis position `unit` into view.
    pub fn scroll_to_position(&mut self, unit: f64, extent: RunExtent) {
        let x = self.axis_to_x(unit) - self.margins.names;
        let available = self.plot_width();
        if !self.axis.shows_all() && extent.units * self.scale <= self.fitting_width() + 1.0 {
            self.left = 0.0;
        } else if !self.axis.shows_all() {
            // Labels are wide, and the events before the current one explain it.
            if !(LABEL_MARGIN..available - LABEL_MARGIN).contains(&x) {
                self.left += x - available * 0.8 + LABEL_MARGIN * 0.5;
            }
        } else if x < available * 0.05 || x > available * 0.9 {
            let fits_from_start = x + self.left <= available - LEFT_PADDING * 0.5;
            self.left = if fits_from_start { 0.0 } else { self.left + x - available * 0.7 };
        }
        self.clamp(extent);
    }

    /// Scrolls vertically to bring a process line into view.
    pub fn scroll_to_row(&mut self, row: usize, extent: RunExtent) {
        let y = self.row_to_y(row);
        let Margins { above, below, .. } = self.margins;
        let least = above + self.row_height * 0.5;
        let most = self.size.height - below - self.row_height * 0.5;
        self.top += (y - most).max(0.0) - (least - y).max(0.0);
        self.clamp(extent);
    }

    /// Switches to another time axis, so that position `unit` on the new axis appears where
    /// position `was` did on the old one.
    pub fn switch_axis(
        &mut self,
        axis: DiagramAxis,
        was: f64,
        unit: f64,
        before: RunExtent,
        extent: RunExtent,
    ) {
        let x = self.axis_to_x(was);
        let spacing = self.step_spacing(before);
        self.axis = axis;
        self.scale = self.clamp_scale(spacing / units_per_step(extent), extent);
        self.left = self.origin() + unit * self.scale - x;
        self.clamp(extent);
    }
}

/// Returns the mean number of axis units per step.
fn units_per_step(extent: RunExtent) -> f64 {
    (extent.units / extent.steps.max(1.0)).max(1e-3)
}

#[cfg(test)]
mod tests {
    use super::*;

    const EXTENT: RunExtent = RunExtent { steps: 1000.0, units: 1000.0 };

    fn camera() -> Camera {
        Camera::new(DiagramAxis::Order, Size::new(1040.0, 300.0), 5, EXTENT)
    }

    #[test]
    fn zoom_keeps_its_anchor_fixed() {
        let mut camera = camera();
        camera.pan(Point::new(2000.0, 0.0), EXTENT);
        let unit = camera.x_to_axis(500.0);
        camera.zoom(1.5, 500.0, EXTENT);
        assert!((camera.axis_to_x(unit) - 500.0).abs() < 1e-9);
        assert_eq!(camera.scale, DEFAULT_STEP_SPACING * 1.5);
    }

    #[test]
    fn fit_shows_whole_run_up_to_step_limit() {
        let mut camera = camera();
        camera.zoom_to_fit(1000.0, EXTENT);
        assert!(
            camera.axis_to_x(0.0) >= Margins::DEFAULT.names && camera.axis_to_x(1000.0) <= 1040.0
        );
        let long = RunExtent { steps: 100_000.0, units: 100_000.0 };
        camera.zoom_to_fit(50_000.0, long);
        let (from, to) = camera.visible_axis_range();
        assert!(to - from <= f64::from(MAX_VISIBLE_STEPS) + 1.0);
        assert!(from < 50_000.0 && to > 50_000.0);
    }

    #[test]
    fn ensure_spacing_only_zooms_in_and_keeps_short_run_visible() {
        let short = RunExtent { steps: 18.0, units: 18.0 };
        let mut camera = Camera::new(DiagramAxis::Order, Size::new(1040.0, 300.0), 4, short);
        camera.ensure_spacing(50.0, 18.0, short);
        assert_eq!((camera.scale, camera.left), (50.0, 0.0));
        camera.ensure_spacing(30.0, 18.0, short);
        assert_eq!(camera.scale, 50.0);
        camera.ensure_spacing(100.0, 18.0, short);
        assert!(camera.left > 0.0 && camera.axis_to_x(18.0) < camera.size.width, "{camera:?}");
    }

    #[test]
    fn pan_is_clamped_at_both_ends() {
        let mut camera = camera();
        camera.pan(Point::new(-500.0, -500.0), EXTENT);
        assert_eq!((camera.left, camera.top), (0.0, 0.0));
        camera.pan(Point::new(1e9, 1e9), EXTENT);
        assert!(
            camera.axis_to_x(1000.0) > Margins::DEFAULT.names
                && camera.axis_to_x(1000.0) < camera.size.width
        );
        assert_eq!(camera.top, 0.0, "five lines need no scrolling");
    }

    #[test]
    fn followed_step_is_visible_and_stays_fixed_on_axis_switch() {
        let mut camera = camera();
        camera.scroll_to_position(400.0, EXTENT);
        let x = camera.axis_to_x(400.0);
        assert!(x > Margins::DEFAULT.names && x < 1040.0);
        camera.scroll_to_position(401.0, EXTENT);
        assert_eq!(camera.axis_to_x(400.0), x, "what is in view does not move");
        let time = RunExtent { steps: 1000.0, units: 2_000_000.0 };
        camera.switch_axis(DiagramAxis::Time, 401.0, 900_000.0, EXTENT, time);
        assert!((camera.axis_to_x(900_000.0) - x - DEFAULT_STEP_SPACING).abs() < 1e-6);
        assert!((camera.step_spacing(time) - DEFAULT_STEP_SPACING).abs() < 1e-9);
    }

    #[test]
    fn many_rows_scroll_vertically() {
        let mut camera = Camera::new(DiagramAxis::Order, Size::new(1040.0, 300.0), 50, EXTENT);
        assert_eq!(camera.row_height, Margins::DEFAULT.row_height_range.0);
        camera.scroll_to_row(49, EXTENT);
        assert!(camera.row_to_y(49) < 300.0 - Margins::DEFAULT.below);
        assert_eq!(camera.row_at(camera.row_to_y(49)), 49);
        camera.scroll_to_row(0, EXTENT);
        assert_eq!(camera.top, 0.0);
    }
}
