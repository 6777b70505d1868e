//! A placeholder picture of a run's processes, without text, shown while the application loads.

use crate::scene::svg::format_number;
use bivalent_wire::RunView;
use std::fmt::Write;

/// The coordinate range that is always shown on both axes. Without it, processes that are close
/// together would appear far apart.
const MIN_VISIBLE_RANGE: (i32, i32) = (250, 750);

/// Returns the minimum and maximum of the coordinates, widened to include `MIN_VISIBLE_RANGE`.
pub fn visible_range(positions: impl Iterator<Item = i32> + Clone) -> (f64, f64) {
    let least = positions.clone().min().unwrap_or(MIN_VISIBLE_RANGE.0).min(MIN_VISIBLE_RANGE.0);
    let greatest = positions.max().unwrap_or(MIN_VISIBLE_RANGE.1).max(MIN_VISIBLE_RANGE.1);
    (f64::from(least), f64::from(greatest))
}

/// Renders the processes as dots joined by links. The style sheet sets the stroke widths, so that
/// dots keep their size when the picture is scaled.
pub fn placeholder_svg(view: &RunView) -> String {
    let positions: Vec<(i32, i32)> =
        view.processes.iter().map(|process| (process.x, process.y)).collect();
    let (west, east) = visible_range(positions.iter().map(|position| position.0));
    let (north, south) = visible_range(positions.iter().map(|position| position.1));
    let [width, height] = [east - west, south - north].map(format_number);
    let mut links = String::new();
    let mut dots = String::new();
    for (nth, (x, y)) in positions.iter().enumerate() {
        // Writing to a `String` cannot fail.
        let _ = write!(dots, "M{x} {y}h0");
        for (other_x, other_y) in &positions[nth + 1..] {
            let _ = write!(links, "M{x} {y}L{other_x} {other_y}");
        }
    }
    format!(
        "<svg viewBox=\"{} {} {width} {height}\" preserveAspectRatio=\"none\">\
         <path class=\"link\" d=\"{links}\"/><path class=\"dot\" d=\"{dots}\"/></svg>\n",
        format_number(west),
        format_number(north)
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivalent_wire::ProcessView;

    #[test]
    fn placeholder_has_all_dots_and_links() {
        let process = |(x, y)| ProcessView { x, y, ..ProcessView::default() };
        let processes = [(500, 150), (797, 665), (203, 665)].map(process).to_vec();
        let drawn = placeholder_svg(&RunView { processes, ..RunView::default() });
        assert_eq!((drawn.matches("h0").count(), drawn.matches('L').count()), (3, 3));
        assert!(drawn.len() < 2_000, "{} bytes", drawn.len());
    }
}
