//! Tests of lessons, exercises and marking.

mod challenges;
pub mod content;
mod course;
mod harmless_edits;
mod history_challenges;
mod lessons;
mod mark;
mod non_solutions;
mod rules;
