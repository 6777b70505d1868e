//! Experiments whose rows are measured one after another.

use super::{Experiment, Heading, ResultCell, ResultRow, ResultTable};
use bivalent_overlay::{Progress, Work};

/// One measurement that contributes rows to a figure.
pub(super) trait Measurement {
    /// Runs about `budget` steps.
    fn advance(&mut self, budget: u64) -> Progress;

    /// Returns the resulting rows, once the measurement is done.
    fn rows(&self) -> Vec<ResultRow>;
}

/// An experiment that fills one table from a sequence of measurements.
pub(super) struct MeasurementSeries {
    table: ResultTable,
    runs: Vec<Box<dyn Measurement>>,
    at: usize,
}

/// The number of progress units that each measurement contributes to the experiment's total.
const PROGRESS_UNITS: u64 = 1000;

impl MeasurementSeries {
    pub(super) fn start(
        columns: &[Heading],
        runs: Vec<Box<dyn Measurement>>,
    ) -> Box<dyn Experiment> {
        let table = ResultTable { columns: columns.to_vec(), ..ResultTable::default() };
        Box::new(Self { table, runs, at: 0 })
    }
}

impl Work for MeasurementSeries {
    fn advance(&mut self, budget: u64) -> Progress {
        let total = self.runs.len() as u64 * PROGRESS_UNITS;
        let Some(run) = self.runs.get_mut(self.at) else { return Progress { done: total, total } };
        let Progress { done, total: all } = run.advance(budget);
        let mut done_here =
            (u128::from(done) * u128::from(PROGRESS_UNITS) / u128::from(all.max(1))) as u64;
        if done >= all {
            self.table.rows.extend(run.rows());
            self.at += 1;
            done_here = 0;
        }
        Progress {
            done: self.at as u64 * PROGRESS_UNITS + done_here.min(PROGRESS_UNITS - 1),
            total,
        }
    }
}

impl Experiment for MeasurementSeries {
    fn table(&self) -> ResultTable {
        self.table.clone()
    }
}

/// Returns a cell without a published value.
pub(super) fn measured_cell(value: i64) -> ResultCell {
    ResultCell { measured: Some(value), ..ResultCell::default() }
}

/// Returns a cell with a measured value, a published value and a tolerance.
pub(super) fn compared_cell(value: i64, paper: i64, tolerance: i64) -> ResultCell {
    ResultCell { measured: Some(value), paper: Some(paper), tolerance: Some(tolerance) }
}

/// Returns a table cell with a measured value, and with a tolerance if there is a published value.
pub(super) fn optionally_compared_cell(
    value: i64,
    paper: Option<i64>,
    tolerance: i64,
) -> ResultCell {
    ResultCell { measured: Some(value), paper, tolerance: paper.map(|_| tolerance) }
}

pub(super) fn from_thousandths(value: u64) -> i64 {
    (value * 10) as i64
}

/// Converts an integer to a cell's fixed-point representation.
pub(super) fn from_integer(value: u64) -> i64 {
    value as i64 * ResultCell::ONE
}
