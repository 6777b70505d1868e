//! Reads the content files, which `docs/content.md` describes, and translates them to Rust.
//!
//! Only build scripts and tests use this crate. The programs contain constants and no parser.
//!
//! The content is data so that teachers can correct it. A small engine contains only the scenarios
//! of its own protocols.
//!
//! This crate checks only the form of a file. The tests with these words in their names check its
//! meaning:
//!
//! | Test | Checks |
//! |---|---|
//! | `content` | Parameters are valid, interventions are possible, counterparts exist |
//! | `expected_verdicts` | Each scenario has its verdicts |
//! | `every_caption` | Each caption is shown, and its `check` holds |
//! | `challenges` | Each challenge's moves win, but not without its bug, and doing nothing does not |
//! | `simulator::actions` | Each button reaches an outcome at the start, midway and at rest |
//! | `what_ifs` | Each what-if shares its first steps with its scenario, and its `check` holds |
//! | `exercises` | Each quiz's `check` holds, and each task's solution is accepted |
//! | `programs::` | Each case shows its failure, its false fixes are refuted, and its real ones are not |
//! | `gallery` | The groups, lessons and runs that the catalog and the topics name exist |

pub mod cases;
pub mod catalog;
pub mod challenges;
pub mod exercises;
mod file;
pub mod gallery;
pub mod ladder;
pub mod rules;
mod rust;
pub mod scenarios;
pub mod screen;

pub use file::{Content, Error, Text, folders_with, parse, read, read_or_default};
pub use rust::{generate, translate};
