//! Reads the content files, which `docs/content.md` describes, and translates them to Rust.
//!
//! Only build scripts and tests use this crate. The programs contain constants and no parser.
//!
//! The content is data so that teachers can correct it. A small engine contains only the scenarios
//! of its own protocols.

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

pub use file::{Content, Error, Text, folders_with, parse, read};
pub use rust::{generate, translate};
