//! The figures of the Pastry paper.
//!
//! The published values are printed in the paper, or were read off its plots to about a hundredth
//! of the axis unit.

mod cost;
mod failures;
mod joins;
mod sizes;
mod steps;

use super::PaperFigure;
use bivalent_overlay::pastry::{Contact, Settings};

/// The citation of the Pastry paper.
const PAPER: &str = "Rowstron and Druschel, Pastry, Middleware 2001";

/// All figures, in the order of the paper.
pub(super) const FIGURES: [&[PaperFigure]; 4] =
    [sizes::FIGURES, joins::FIGURES, failures::FIGURES, cost::FIGURES];

/// The node that a joining node contacts first: the nearest of four random ones. This reproduces
/// figure 7 for the paper's "whole tables and fetch" (WTF) join method.
const CONTACT: Contact = Contact::NearestOf(4);

/// Returns the settings of most of the paper's experiments.
fn default_settings(seed: u64) -> Settings {
    Settings { seed, ..Settings::default() }
}
