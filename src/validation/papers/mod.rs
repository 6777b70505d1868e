//! Reproduces figures from the papers: their published values, the experiments and the tolerances.
//!
//! A [`PaperFigure`] is a description plus a function that runs its experiment. The integration tests
//! run small versions and `bivalent figures` runs the full ones. Both use the tolerances defined
//! here.

mod cells;
mod chord;
mod compare;
mod geometries;
mod kademlia;
mod meter;
mod one_hop;
mod pastry;
mod raft;

pub use meter::ProgressMeter;

use bivalent_wire::words::Phrase;

/// The scale at which an experiment is run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExperimentSize {
    /// The smallest scale that is still conclusive. It takes seconds in an unoptimized build.
    Small,
    /// The paper's own scale.
    Full,
}

/// A figure or table of a paper, with the experiment that reproduces it.
pub struct PaperFigure {
    /// The name used on the command line and in file names: `pastry-figure-4`.
    pub name: &'static str,
    pub title: Phrase,
    /// The citation of the paper.
    pub source: &'static str,
    /// The experimental setup, including how the paper was interpreted.
    pub setup: Phrase,
    /// The independent variable.
    pub x_axis: XAxis,
    experiment: fn(ExperimentSize, u64, ProgressMeter) -> ResultTable,
}

impl PaperFigure {
    /// Runs the experiment, and reports positions from 0 to [`ProgressMeter::END`] meanwhile.
    pub fn measure(&self, size: ExperimentSize, seed: u64, report: &dyn Fn(u64)) -> ResultTable {
        (self.experiment)(size, seed, ProgressMeter::new(report))
    }
}

/// The heading of a column or category.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Heading {
    pub title: Phrase,
    /// The name in JSON output, which must stay the same when the title is reworded.
    pub json_name: &'static str,
}

impl Heading {
    /// Creates a heading that is named after its English title.
    pub const fn new(title: Phrase) -> Self {
        Self { title, json_name: title.en }
    }

    pub const fn with_json_name(self, json_name: &'static str) -> Self {
        Self { json_name, ..self }
    }
}

/// The independent variable of a figure, with its label.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum XAxis {
    /// A number on a linear scale: `hops`, `row`.
    Linear(Phrase),
    /// A number on a logarithmic scale: `nodes`.
    Logarithmic(Phrase),
    /// Named categories. A row's x value is an index into the list.
    Categorical(Phrase, &'static [Heading]),
}

impl XAxis {
    /// Returns the axis label.
    pub const fn label(self) -> Phrase {
        match self {
            Self::Linear(axis) | Self::Logarithmic(axis) | Self::Categorical(axis, _) => axis,
        }
    }

    /// Returns the name of the category with index `at`, or `None` on a numeric axis.
    pub fn category(self, at: u64) -> Option<Heading> {
        match self {
            Self::Categorical(_, names) => names.get(at as usize).copied(),
            _ => None,
        }
    }
}

/// The measured and published values of a figure.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ResultTable {
    /// The column labels, without that of the x axis.
    pub columns: Vec<Heading>,
    /// One row per x value.
    pub rows: Vec<ResultRow>,
    /// Notes on which published values were not reproduced, and on how the paper had to be read to
    /// reproduce the rest.
    pub notes: Vec<Phrase>,
}

/// One row of a [`ResultTable`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ResultRow {
    /// The x value.
    pub at: u64,
    /// One cell per column.
    pub cells: Vec<ResultCell>,
}

/// A measured value and the published one, in ten-thousandths.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ResultCell {
    /// The measured value, or `None` if the row has none in this column.
    pub measured: Option<i64>,
    /// The published value, if there is one.
    pub paper: Option<i64>,
    /// The allowed absolute difference, or `None` if the values are not compared.
    pub tolerance: Option<i64>,
}

impl ResultCell {
    /// The fixed-point representation of 1: values are in ten-thousandths.
    pub const ONE: i64 = 10_000;

    /// True unless there is a tolerance and the measurement is missing or outside it.
    pub fn is_within_tolerance(&self) -> bool {
        match (self.measured, self.paper, self.tolerance) {
            (Some(measured), Some(paper), Some(tolerance)) => {
                measured.abs_diff(paper) <= tolerance as u64
            }
            (None, Some(_), Some(_)) => false,
            _ => true,
        }
    }
}

impl ResultTable {
    fn new(columns: &[Heading], rows: Vec<ResultRow>) -> Self {
        Self { columns: columns.to_vec(), rows, notes: Vec::new() }
    }

    /// Returns the cells that are outside their tolerance, with their x values and column indexes.
    pub fn cells_outside_tolerance(&self) -> Vec<(u64, usize, ResultCell)> {
        let cells = self.rows.iter().flat_map(|row| {
            row.cells.iter().enumerate().map(|(column, cell)| (row.at, column, *cell))
        });
        cells.filter(|(.., cell)| !cell.is_within_tolerance()).collect()
    }
}

/// Returns all figures in printing order, grouped by paper.
pub fn all_figures() -> impl Iterator<Item = &'static PaperFigure> {
    let others =
        [one_hop::FIGURES, chord::FIGURES, kademlia::FIGURES, compare::FIGURES, raft::FIGURES];
    pastry::FIGURES.into_iter().chain(others).flatten()
}
