//! Teaching material: lessons, exercises, tasks and the conditions that grade them.

pub mod condition;
pub mod exercises;
pub mod lesson;
pub mod task;
