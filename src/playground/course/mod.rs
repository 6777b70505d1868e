//! Teaching material: lessons, exercises, tasks and the conditions that grade them.

pub mod condition;
#[cfg(feature = "cli")]
pub mod exercises;
#[cfg(feature = "cli")]
pub mod lesson;
pub mod task;
