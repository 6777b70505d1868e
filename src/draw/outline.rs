//! A placeholder picture of a run's processes, without text, shown while the application loads.

use super::svg::number;
use bivalent_wire::View;
use std::fmt::Write;

/// The coordinate range that is always shown on both axes. Without it, processes that are close
/// together would appear far apart.
const SHOWN: (i32, i32) = (250, 750);

/// Returns the range of these coordinates, extended to the minimum visible range.
pub fn span(places: impl Iterator<Item = i32> + Clone) -> (f64, f64) {
    let least = places.clone().min().unwrap_or(SHOWN.0).min(SHOWN.0);
    let greatest = places.max().unwrap_or(SHOWN.1).max(SHOWN.1);
    (f64::from(least), f64::from(greatest))
}

/// Renders the processes as dots joined by links. The style sheet sets the stroke widths, so that
/// dots keep their size when the picture is scaled.
pub fn outline(view: &View) -> String {
    let places: Vec<(i32, i32)> =
        view.processes.iter().map(|process| (process.x, process.y)).collect();
    let (west, east) = span(places.iter().map(|place| place.0));
    let (north, south) = span(places.iter().map(|place| place.1));
    let [width, height] = [east - west, south - north].map(number);
    let (mut links, mut dots) = (String::new(), String::new());
    for (nth, (x, y)) in places.iter().enumerate() {
        // Writing to a `String` cannot fail.
        let _ = write!(dots, "M{x} {y}h0");
        for (other_x, other_y) in &places[nth + 1..] {
            let _ = write!(links, "M{x} {y}L{other_x} {other_y}");
        }
    }
    format!(
        "<svg viewBox=\"{} {} {width} {height}\"><path class=\"link\" d=\"{links}\"/>\
         <path class=\"dot\" d=\"{dots}\"/></svg>\n",
        number(west),
        number(north)
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivalent_wire::ProcessView;

    #[test]
    fn every_process_has_a_dot_and_a_link_to_each_other_one() {
        let process = |(x, y)| ProcessView { x, y, ..ProcessView::default() };
        let processes = [(500, 150), (797, 665), (203, 665)].map(process).to_vec();
        let drawn = outline(&View { processes, ..View::default() });
        assert_eq!((drawn.matches("h0").count(), drawn.matches('L').count()), (3, 3));
        assert!(drawn.len() < 2_000, "{} bytes", drawn.len());
    }
}
