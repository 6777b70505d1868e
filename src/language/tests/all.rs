//! The tests of the language.

mod diagnostics;
mod fuzz;
mod harness;
mod programs;
mod semantics;
mod warnings;
