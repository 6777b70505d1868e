//! Tests of lessons, exercises and marking.

pub mod content;
mod course;
mod lessons;
mod mark;
