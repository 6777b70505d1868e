//! Teaching: lessons, questions, exercises and worksheets.
//!
//! `authoring/` has the forms in which a teacher writes a question; `question/` shows it to a student.

mod attempt;
pub mod authoring;
pub mod comparison;
pub mod exercises;
pub mod lesson;
mod print;
pub mod proof_figure;
pub mod question;
mod worksheet;
