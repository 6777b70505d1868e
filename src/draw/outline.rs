//! The stage of a run without words: what a page shows while its program is loading.

use super::svg::number;
use bivalent_wire::View;
use std::fmt::Write;

/// The part of the square of places that is always shown, in either direction: without it a run whose
/// processes stand close together would be drawn as if they stood far apart.
const SHOWN: (i32, i32) = (250, 750);

/// From the least to the greatest place in one direction, and what is always shown.
pub fn span(places: impl Iterator<Item = i32> + Clone) -> (f64, f64) {
    let least = places.clone().min().unwrap_or(SHOWN.0).min(SHOWN.0);
    let greatest = places.max().unwrap_or(SHOWN.1).max(SHOWN.1);
    (f64::from(least), f64::from(greatest))
}

/// The processes as dots and the links between them. The style sheet says how thick both are, so that a
/// dot keeps its size in a larger picture.
pub fn outline(view: &View) -> String {
    let places: Vec<(i32, i32)> =
        view.processes.iter().map(|process| (process.x, process.y)).collect();
    let (west, east) = span(places.iter().map(|place| place.0));
    let (north, south) = span(places.iter().map(|place| place.1));
    let [width, height] = [east - west, south - north].map(number);
    let (mut links, mut dots) = (String::new(), String::new());
    for (nth, (x, y)) in places.iter().enumerate() {
        // Writing to a text cannot fail.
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
