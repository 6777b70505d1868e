//! Reproduces figures from the papers: their published values, the experiments and the tolerances.
//!
//! A [`Figure`] is a description plus a function that starts its experiment. The integration tests
//! run small versions and `bivalent figures` runs the full ones. Both use the tolerances defined
//! here.

mod chord;
mod compare;
mod geometries;
mod kademlia;
mod one_hop;
mod pastry;
mod raft;
mod series;

use bivalent_overlay::Work;
use bivalent_wire::words::Phrase;

/// The scale at which an experiment is run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Size {
    /// The smallest scale that is still conclusive: seconds in an unoptimized build.
    Small,
    /// The paper's own scale.
    Whole,
}

/// A figure or table of a paper, with the experiment that reproduces it.
pub struct Figure {
    /// The name used on the command line and in file names: `pastry-figure-4`.
    pub name: &'static str,
    pub title: Phrase,
    /// The citation.
    pub source: &'static str,
    /// The experimental setup, including how the paper was interpreted.
    pub setup: Phrase,
    /// The independent variable.
    pub over: Over,
    /// Starts the experiment at a given scale and seed.
    pub start: fn(Size, u64) -> Box<dyn Experiment>,
}

/// The independent variable of a figure, with its label.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Over {
    /// A number on a linear scale: `hops`, `row`.
    Number(Phrase),
    /// A number on a logarithmic scale: `nodes`.
    Magnitude(Phrase),
    /// Named categories. A row's x value is an index into the list.
    Names(Phrase, &'static [Phrase]),
}

impl Over {
    /// Returns the axis label.
    pub const fn axis(self) -> Phrase {
        match self {
            Self::Number(axis) | Self::Magnitude(axis) | Self::Names(axis, _) => axis,
        }
    }

    /// Returns the name of category `at`, or `None` on a numeric axis.
    pub fn name(self, at: u64) -> Option<Phrase> {
        match self {
            Self::Names(_, names) => names.get(at as usize).copied(),
            _ => None,
        }
    }
}

/// A running experiment.
pub trait Experiment: Work {
    /// Returns the results so far.
    fn table(&self) -> Table;
}

/// The measured and published values of a figure.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Table {
    /// The column labels, without that of the x axis.
    pub columns: Vec<Phrase>,
    /// One row per x value.
    pub rows: Vec<Row>,
    /// Notes on what does not reproduce, and on the interpretation that does.
    pub notes: Vec<Phrase>,
}

/// One row of a [`ResultTable`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// The x value.
    pub at: u64,
    /// One cell per column.
    pub cells: Vec<Cell>,
}

/// A measured value and the published one, in ten-thousandths.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Cell {
    /// The measured value, or `None` if it is not yet measured.
    pub measured: Option<i64>,
    /// The published value, if there is one.
    pub paper: Option<i64>,
    /// The allowed absolute difference, or `None` if the values are not compared.
    pub within: Option<i64>,
}

impl Cell {
    /// The fixed-point representation of 1: values are in ten-thousandths.
    pub const ONE: i64 = 10_000;

    /// True unless there is a tolerance and the measurement is missing or outside it.
    pub fn agrees(&self) -> bool {
        match (self.measured, self.paper, self.within) {
            (Some(measured), Some(paper), Some(within)) => {
                measured.abs_diff(paper) <= within as u64
            }
            (None, Some(_), Some(_)) => false,
            _ => true,
        }
    }
}

impl Table {
    /// Returns the cells that are outside their tolerance, with their x values and column indexes.
    pub fn disagreements(&self) -> Vec<(u64, usize, Cell)> {
        let cells = self.rows.iter().flat_map(|row| {
            row.cells.iter().enumerate().map(|(column, cell)| (row.at, column, *cell))
        });
        cells.filter(|(.., cell)| !cell.agrees()).collect()
    }
}

/// Returns all figures in printing order, grouped by paper.
pub fn all() -> impl Iterator<Item = &'static Figure> {
    let others =
        [one_hop::FIGURES, chord::FIGURES, kademlia::FIGURES, compare::FIGURES, raft::FIGURES];
    pastry::FIGURES.into_iter().chain(others).flatten()
}
