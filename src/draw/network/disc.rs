//! The disc of a process: its outline, its fill, and the name, decision and symbols on it.

use super::layout::StageLayout;
use super::viewport::StageViewport;
use crate::scene::element::{
    SvgElement, circle_element, mark_class, name_element, path_element, rect_element,
    shape_element, shortened_name, text_element,
};
use crate::scene::geometry::{Point, Rect};
use crate::scene::labels::value_name;
use crate::scene::path::round_to_tenths;
use crate::scene::shape::jagged_outline;
use crate::scene::text::{MIN_FONT_SIZE, bold_width};
use bivalent_wire::{ProcessStatus, ProcessView, RoleKind, RunView};

/// The least radius, in page pixels, of a disc that shows its decision.
pub(super) const MIN_RADIUS_FOR_VALUE: f64 = 18.0;

/// The most characters of a value that a disc shows.
const MAX_VALUE_LENGTH: usize = 2;

/// A smaller disc has no room for a crown above its name.
const MIN_RADIUS_FOR_CROWN: f64 = 16.0;

/// A smaller disc has no room for a bolt below its name.
const MIN_RADIUS_FOR_BOLT: f64 = 13.0;

/// A smaller node of an overlay has no room for a bolt.
const MIN_DOT_RADIUS_FOR_BOLT: f64 = 6.0;

/// The symbols of a leader, a crash and a permanent crash, for a disc of radius 30.
const CROWN_PATH: &str = "M-7 5L-9-5L-3.5-1L0-7L3.5-1L9-5L7 5z";
pub const BOLT_PATH: &str = "M3-12L-8 2h6l-2 10L8-3H1z";
const CROSS_PATH: &str = "M9 2l6 6m0-6l-6 6";

/// A process's disc, centred on the origin.
pub(super) struct Disc<'a> {
    pub view: &'a RunView,
    pub process: &'a ProcessView,
    pub viewport: &'a StageViewport,
    /// The value that fills the disc: a decision, or a request that the process has executed.
    pub value: Option<u32>,
}

impl<'a> Disc<'a> {
    pub fn new(picture: &'a StageLayout, process: &'a ProcessView) -> Self {
        let value = process.decided.or_else(|| picture.executed_by(process.id).first()?.fill);
        Self { view: &picture.view, process, viewport: &picture.viewport, value }
    }

    /// Returns the name of the process's decision, if the disc has room for it.
    pub fn shown_value(&self) -> Option<String> {
        let value = value_name(&self.view.values, self.value?);
        let is_large = self.viewport.radius * self.viewport.zoom >= MIN_RADIUS_FOR_VALUE;
        let is_short = value.chars().count() <= MAX_VALUE_LENGTH;
        (is_large && is_short && self.upper_name().is_some()).then_some(value)
    }

    /// Draws the outline and the fill. The keys let the page animate a change.
    pub fn draw_body(&self) -> Vec<SvgElement> {
        let radius = self.viewport.radius;
        let mut parts = vec![self.shape("body", radius).with_key("body")];
        if self.value.is_some() {
            parts.push(self.shape("decision", radius - 0.75).with_key("decision"));
        }
        if self.process.status == ProcessStatus::Paused {
            parts.push(circle_element("hatched", radius - 1.0).with_key("hatched"));
        }
        parts
    }

    /// Draws the name, with a crown above it, or with a bolt or room for the decision below it.
    pub fn draw_face(&self, is_down: bool) -> Vec<SvgElement> {
        let radius = self.viewport.radius;
        let is_decided = self.value.is_some();
        let has_crown = self.has_crown() && !is_down;

        let mut parts = Vec::new();
        if self.shown_value().is_some() {
            parts.extend(self.upper_name());
        } else if is_down && radius >= MIN_RADIUS_FOR_BOLT {
            parts.push(self.upper_name().unwrap_or_else(|| self.name(-radius * 0.15)));
            let (down, scale) = (radius * 0.42, radius / 34.0);
            parts.push(placed(path_element("crash-sign", BOLT_PATH), down, scale));
            if self.process.status == ProcessStatus::Stopped {
                parts.push(placed(path_element("crossed", CROSS_PATH), down, scale));
            }
        } else if has_crown && !is_decided && radius >= MIN_RADIUS_FOR_CROWN {
            let scale = (radius / 30.0).max(0.6);
            parts.push(placed(path_element("crown", CROWN_PATH), -radius * 0.42, scale));
            parts.push(self.name(radius * 0.24));
        } else {
            parts.push(self.name(0.0));
        }

        // A decision fills the disc, so the crown sits on top of it.
        if has_crown && is_decided {
            let scale = (radius / 24.0).max(0.6);
            parts.push(placed(path_element("crown on-top", CROWN_PATH), -radius - 3.0, scale));
        }
        parts
    }

    /// Draws the name of the decision, if the disc has room for it.
    pub fn draw_value(&self) -> Option<SvgElement> {
        let value = self.shown_value()?;
        let radius = self.viewport.radius;
        let size = (radius * 0.88).min(radius * 1.2 / bold_width(&value, 1.0));
        let text = text_element("decided-letter", Point::new(0.0, radius * 0.62), value)
            .with_class(&mark_class(&self.view.values, self.value));
        Some(text.with_attribute("font-size", size as u32))
    }

    /// Draws the bolt of an overlay's node, whose name is beside it.
    pub fn draw_lone_bolt(&self) -> Option<SvgElement> {
        let radius = self.viewport.radius;
        let bolt = placed(path_element("crash-sign", BOLT_PATH), 0.0, radius / 19.0);
        (radius >= MIN_DOT_RADIUS_FOR_BOLT).then_some(bolt)
    }

    /// Returns a circle, a square for a client, or a jagged shape for a process that is or was
    /// Byzantine.
    fn shape(&self, class: &str, radius: f64) -> SvgElement {
        if self.process.is_byzantine {
            // A small process needs longer spikes to be recognizable.
            let spikes = if self.viewport.radius < 13.0 { 1.4 } else { 1.1 };
            return shape_element(&jagged_outline(Point::ZERO, radius * spikes), class);
        }
        if role_kind(self.process) == RoleKind::Client {
            let square = Rect::square(Point::ZERO, radius * 0.8);
            return rect_element(class, square, radius * 0.2);
        }
        circle_element(class, radius)
    }

    fn has_crown(&self) -> bool {
        self.process.role.as_ref().is_some_and(|role| {
            matches!(role.kind, RoleKind::Leader | RoleKind::Candidate) && !role.is_unelected
        })
    }

    fn all_names(&self) -> Vec<&str> {
        self.view.processes.iter().map(|process| process.name.as_str()).collect()
    }

    /// Draws the name at its full size, `down` from the centre.
    fn name(&self, down: f64) -> SvgElement {
        name_element(&self.process.name, &self.all_names(), self.viewport.radius, down)
    }

    /// Draws the name small, in the upper half, if it fits there.
    fn upper_name(&self) -> Option<SvgElement> {
        let radius = self.viewport.radius;
        let name = shortened_name(&self.process.name, &self.all_names(), radius);
        let fitting = radius * 1.45 / bold_width(&name, 1.0);
        if fitting < MIN_FONT_SIZE {
            return None;
        }

        let size = (radius * 0.44).clamp(MIN_FONT_SIZE, fitting);
        let text = text_element("process-name", Point::new(0.0, -radius * 0.28), name);
        Some(text.with_attribute("font-size", size as u32))
    }
}

pub(super) fn role_kind(process: &ProcessView) -> RoleKind {
    process.role.as_ref().map_or_default(|role| role.kind)
}

/// Scales a symbol, and moves it `down` from the centre.
fn placed(symbol: SvgElement, down: f64, scale: f64) -> SvgElement {
    let [down, scale] = [down, scale].map(round_to_tenths);
    symbol.with_attribute("transform", format!("translate(0 {down}) scale({scale})"))
}
