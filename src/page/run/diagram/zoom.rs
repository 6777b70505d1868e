//! Chooses the magnification of the diagram on the simple screen.

use crate::components::fitted;
use crate::platform::{browser, media};
use bivalent_draw::{LayoutCache, Margins, Size};
use bivalent_wire::link::figure::TimeDirection;
use bivalent_wire::{DiagramAxis, RunView};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// The length along time from which a diagram is magnified.
const AMPLE_LENGTH: f64 = 520.0;

/// The room that the headings need across the lines, and that each line needs.
const MARGINS: f64 = 70.0;
const LINE_SPACING: f64 = 48.0;

/// The number of lines for which a lesson on a small phone has room beside the properties.
pub const FEW_LINES: usize = 4;

/// The smallest legible scale. A run that is too long for it follows the current step.
const MIN_ZOOM: f64 = 0.8;

/// The scales that [`fill`] tries, and the room that it keeps for the labels between two lines.
const FILLING_ZOOMS: [f64; 7] = [2.0, 1.8, 1.6, 1.4, 1.2, 1.0, 0.9];
const LABEL_SPACING: f64 = 110.0;

/// A diagram that is laid out in one direction and at one scale.
#[derive(Clone)]
pub struct Arrangement {
    /// True if the whole run is visible.
    pub fits: bool,
    pub index: Rc<LayoutCache>,
    pub time: TimeDirection,
    pub zoom: f64,
}

/// Returns the smallest scale at which a run's diagram is legible.
pub fn min_zoom(view: &RunView, slide_zoom: f64) -> f64 {
    if slide_zoom > 1.0 {
        return slide_zoom;
    }
    // The names and numbers of a sequence diagram can have the smallest font already.
    if view.trace.is_some() && media::is_narrow_layout() {
        return 1.0;
    }
    fitted::min_zoom(MIN_ZOOM)
}

/// Returns the largest arrangement that shows the whole run, or else one of at most natural size.
/// The width of `room` lies along time.
pub fn fit(
    room: Size,
    lines: usize,
    min_zoom: f64,
    max_zoom: f64,
    arrange: impl Fn(f64) -> Arrangement,
) -> Arrangement {
    let across = room.height / (MARGINS + LINE_SPACING * lines as f64);
    let largest = (room.width / AMPLE_LENGTH).max(1.0).min(across).clamp(min_zoom, max_zoom);
    let natural = min_zoom.max(1.0);
    let mut best = arrange(largest);
    if !best.fits && largest > natural {
        best = arrange(natural);
    }
    let smallest = (!best.fits && largest > min_zoom).then(|| arrange(min_zoom));
    smallest.filter(|arrangement| arrangement.fits).unwrap_or(best)
}

/// Returns the arrangement that fills the room best, for a short diagram that will not grow.
pub fn fill(room: Size, lines: usize, arrange: impl Fn(f64) -> Arrangement) -> Arrangement {
    let largest = (room.height / (LABEL_SPACING * lines as f64)).max(1.0);
    let zooms = FILLING_ZOOMS.into_iter().filter(|zoom| *zoom <= largest);
    zooms.map(&arrange).find(|arrangement| arrangement.fits).unwrap_or_else(|| arrange(MIN_ZOOM))
}

/// Returns the height in which a diagram can show all its `lines`.
pub fn least_height(axis: DiagramAxis, lines: usize) -> f64 {
    let Margins { above, below, row_height_range: (least, _), .. } =
        Margins::of(axis, TimeDirection::Across);
    (above + below + least * lines as f64) * fitted::min_zoom(MIN_ZOOM)
}

/// Tells the style sheet how high the card's pictures must be.
#[hook]
pub fn use_least_height(room: &NodeRef, height: f64) {
    use_effect_with((room.clone(), height.ceil()), |(room, height)| {
        let pictures = room.cast::<Element>().and_then(|it| it.closest(".card-pictures").ok()?);
        if let Some(pictures) = pictures.and_then(|it| it.dyn_into::<HtmlElement>().ok()) {
            browser::set_style(&pictures, "--diagram-height", &format!("{height}px"));
        }
    });
}
