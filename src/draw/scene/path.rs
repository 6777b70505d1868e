//! Numbers and path data for SVG elements.

use super::geometry::{Point, point_at_turn};
use super::shape::{Primitive, arrowhead_shape};
use super::svg::{append_to_path, put};

/// A number rounded to one decimal place, for SVG attributes.
pub struct Tenths(i64);

impl std::fmt::Display for Tenths {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let sign = if self.0 < 0 { "-" } else { "" };
        let size = self.0.unsigned_abs();
        write!(f, "{sign}{}.{}", size / 10, size % 10)
    }
}

/// Rounds to one decimal place. This formats faster than a float, which matters because every
/// moving message is rewritten in every frame.
pub fn round_to_tenths(number: f64) -> Tenths {
    Tenths((number * 10.0).round() as i64)
}

/// Returns the path of a line between two points.
pub fn line_path(from: Point, to: Point) -> String {
    polyline_path(&[from, to])
}

/// Returns the path of straight lines through some points.
pub fn polyline_path(points: &[Point]) -> String {
    let mut path = String::new();
    append_polyline(points, &mut path);
    path
}

/// Appends straight lines through some points to path data.
pub fn append_polyline(points: &[Point], path: &mut String) {
    for (nth, point) in points.iter().enumerate() {
        let command = if nth == 0 { 'M' } else { 'L' };
        let [x, y] = [point.x, point.y].map(round_to_tenths);
        put(path, format_args!("{command}{x} {y}"));
    }
}

/// Returns the path of a circular arc between two angles, given in turns clockwise from the top.
pub fn arc_path(centre: Point, radius: f64, from: f64, to: f64) -> String {
    let [a, b] = [from, to].map(|turn| centre + point_at_turn(turn) * radius);
    let large = u8::from(to - from > 0.5);
    let [ax, ay, bx, by, radius] = [a.x, a.y, b.x, b.y, radius].map(round_to_tenths);
    format!("M{ax} {ay}A{radius} {radius} 0 {large} 1 {bx} {by}")
}

/// Returns the path of an arrowhead on the line from `from`, with its tip at `to`.
pub fn arrowhead(from: Point, to: Point, size: f64) -> String {
    primitive_path(&arrowhead_shape(from, to, size))
}

/// Returns the SVG path of a primitive.
pub fn primitive_path(form: &Primitive) -> String {
    let mut path = String::new();
    append_to_path(form, &mut path);
    path
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tenths_has_one_decimal_place() {
        let cases =
            [(0.0, "0.0"), (-0.04, "0.0"), (-0.25, "-0.3"), (12.34, "12.3"), (99.96, "100.0")];
        for (number, text) in cases {
            assert_eq!(round_to_tenths(number).to_string(), text);
        }
    }
}
