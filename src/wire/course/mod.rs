//! Lessons, exercises, questions and worksheets.

pub(crate) mod exercise;
pub(crate) mod lesson;
pub(crate) mod question;
pub(crate) mod task;
pub(crate) mod worksheet;
