//! Tests of the `bivalent` command.

mod addresses;
mod cli;
mod files;
mod interpreter;
mod programs;
mod samples;
mod writing;
