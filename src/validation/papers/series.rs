//! Experiments whose rows are measured one after another.

use super::{Cell, Experiment, Row, Table};
use bivalent_overlay::{Progress, Work};
use bivalent_wire::words::Phrase;

/// One measurement that contributes rows to a figure.
pub(super) trait Run {
    /// Runs about `budget` steps.
    fn advance(&mut self, budget: u64) -> Progress;

    /// Returns the resulting rows, once the measurement is done.
    fn rows(&self) -> Vec<Row>;
}

/// An experiment that fills one table from a sequence of measurements.
pub(super) struct Series {
    table: Table,
    runs: Vec<Box<dyn Run>>,
    at: usize,
}

/// The units of progress per measurement.
const FINE: u64 = 1000;

impl Series {
    pub(super) fn start(columns: &[Phrase], runs: Vec<Box<dyn Run>>) -> Box<dyn Experiment> {
        let table = Table { columns: columns.to_vec(), ..Table::default() };
        Box::new(Self { table, runs, at: 0 })
    }
}

impl Work for Series {
    fn advance(&mut self, budget: u64) -> Progress {
        let total = self.runs.len() as u64 * FINE;
        let Some(run) = self.runs.get_mut(self.at) else { return Progress { done: total, total } };
        let Progress { done, total: all } = run.advance(budget);
        let mut done_here = (u128::from(done) * u128::from(FINE) / u128::from(all.max(1))) as u64;
        if done >= all {
            self.table.rows.extend(run.rows());
            self.at += 1;
            done_here = 0;
        }
        Progress { done: self.at as u64 * FINE + done_here.min(FINE - 1), total }
    }
}

impl Experiment for Series {
    fn table(&self) -> Table {
        self.table.clone()
    }
}

/// Returns a cell without a published value.
pub(super) fn measured(value: i64) -> Cell {
    Cell { measured: Some(value), ..Cell::default() }
}

/// Returns a cell with a measured value, a published value and a tolerance.
pub(super) fn beside(value: i64, paper: i64, within: i64) -> Cell {
    Cell { measured: Some(value), paper: Some(paper), within: Some(within) }
}

/// Like `compared`, but the published value is optional.
pub(super) fn beside_any(value: i64, paper: Option<i64>, within: i64) -> Cell {
    Cell { measured: Some(value), paper, within: paper.map(|_| within) }
}

pub(super) fn from_thousandths(value: u64) -> i64 {
    (value * 10) as i64
}

/// Converts an integer to a cell's fixed-point representation.
pub(super) fn whole(value: u64) -> i64 {
    value as i64 * Cell::ONE
}
