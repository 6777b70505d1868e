//! Creates the cells of result tables, whose values are in ten-thousandths.

use super::ResultCell;
use bivalent_overlay::measure::ratio;

/// Returns a cell without a published value.
pub(super) fn measured_cell(value: i64) -> ResultCell {
    ResultCell { measured: Some(value), ..ResultCell::default() }
}

/// Returns a cell with a measured value, a published value and a tolerance.
pub(super) fn compared_cell(value: i64, paper: i64, tolerance: i64) -> ResultCell {
    published_cell(value, paper, Some(tolerance))
}

/// Returns a cell with a measured and a published value, which are compared only if there is a
/// tolerance.
pub(super) fn published_cell(value: i64, paper: i64, tolerance: Option<i64>) -> ResultCell {
    ResultCell { measured: Some(value), paper: Some(paper), tolerance }
}

/// Returns a cell that compares a measured integer with a published one.
pub(super) fn compared_integers(value: u64, paper: u64, tolerance: u64) -> ResultCell {
    compared_cell(from_integer(value), from_integer(paper), from_integer(tolerance))
}

pub(super) fn from_thousandths(value: u64) -> i64 {
    (value * 10) as i64
}

/// Converts an integer to a cell's fixed-point representation.
pub(super) fn from_integer(value: u64) -> i64 {
    value as i64 * ResultCell::ONE
}

/// Converts `part / whole` to a cell's fixed-point representation.
pub(super) fn from_ratio(part: impl Into<u128>, whole: impl Into<u128>) -> i64 {
    ratio(part.into(), whole.into(), 10_000) as i64
}
