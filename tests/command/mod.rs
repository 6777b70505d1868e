//! Tests of the `bivalent` command.

mod cli;
mod files;
mod samples;
