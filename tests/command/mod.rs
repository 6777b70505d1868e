//! Tests of the `bivalent` command.

mod addresses;
mod cli;
mod files;
mod programs;
mod samples;
mod writing;
