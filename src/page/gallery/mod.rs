//! Navigation: the switcher with its search, an algorithm's lists, all lessons, the papers and the
//! fault-tolerance table.

pub mod bugs;
pub mod counterexample;
pub mod course;
pub mod data;
pub mod fault_tolerance;
mod filter;
pub mod lessons;
pub mod papers;
pub mod results;
pub mod scenarios;
pub mod stars;
pub mod switcher;
