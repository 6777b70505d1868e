//! Teaching material: lessons, exercises, challenges, tasks and the conditions that grade them.

pub mod challenge;
pub mod condition;
pub mod exercises;
pub mod lesson;
pub mod task;
