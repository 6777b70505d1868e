//! Plots of measurements: the skew of physical clocks, and the lookups of a large overlay.

mod lookups;
mod skew;

pub use lookups::{HOPS_TITLE, IntervalSeries, draw_histogram, draw_measurements, draw_series};
pub use skew::{draw_skew, format_millis};

use crate::scene::element::{SvgElement, path_element};
use crate::scene::geometry::Point;
use crate::scene::path::round_to_tenths;

/// Draws straight lines through some points.
fn polyline(class: &str, points: impl IntoIterator<Item = Point>) -> SvgElement {
    let mut data = String::new();
    for Point { x, y } in points {
        let letter = if data.is_empty() { 'M' } else { 'L' };
        data += &format!("{letter}{} {}", round_to_tenths(x), round_to_tenths(y));
    }
    path_element(class, data)
}
