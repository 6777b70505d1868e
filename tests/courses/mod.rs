//! Tests of lessons, exercises and marking.

mod challenges;
pub mod content;
mod course;
mod lessons;
mod mark;
