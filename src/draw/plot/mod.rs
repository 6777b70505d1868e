//! Plots of measurements: the skew of physical clocks, and the lookups of a large overlay.

mod lookups;
mod skew;

pub use lookups::{HOPS_TITLE, IntervalSeries, draw_histogram, draw_measurements, draw_series};
pub use skew::{draw_skew, format_millis};

use crate::scene::element::{SvgElement, path_element};
use crate::scene::geometry::Point;
use crate::scene::path::polyline_path;

/// Draws straight lines through some points.
fn polyline(class: &str, points: impl IntoIterator<Item = Point>) -> SvgElement {
    path_element(class, polyline_path(&Vec::from_iter(points)))
}
