//! Tests of the `bivalent` command.

mod cases;
mod cli;
